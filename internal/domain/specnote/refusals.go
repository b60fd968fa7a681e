/*
Copyright 2026 The Crossplane Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package specnote

import (
	"cmp"
	"fmt"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Envoy takes the routes of all APIs in one update, and their backends in another. It refuses a whole update for one
// fault, and the gateway's controller does not look for those. hack/tools/xds has Envoy's rules, and
// test/conformance compares them with these.
const (
	refusesRoutes   = ", which makes the router refuse the routes of all APIs"
	refusesBackends = ", which makes the router refuse the backends of all APIs"

	// lineBreaks are the characters that Envoy allows in no host or rewritten path.
	lineBreaks = "\x00\r\n"
)

// A refusal is a note on a value for which the router refuses an update.
type refusal struct {
	Note

	// value recognizes the fault in another spec. No message shows it.
	value string
}

func refuse(field, value, effect, correction string) refusal {
	return refusal{Note{Effect: effect, Correction: correction}.at(field), value}
}

func refusalsOf(spec gateway.AnySpec) []refusal {
	served := spec.Served()
	return slices.Concat(refusedHeaders(spec), refusedBackends(spec), refusedPaths(spec, served), refusedHosts(spec, served), refusedTimeouts(spec))
}

func refusedByRouter(spec gateway.AnySpec) []Note { return NewRefusals(spec, nil) }

// NewRefusals returns a note for each value that a write would bring to the router, and for which the router would
// refuse the routes or backends of all artifacts. One that the router has already must not hold back edits such as a
// new authentication policy. Deployed is the spec that the router has of the artifact, or nil.
func NewRefusals(desired, deployed gateway.AnySpec) (notes []Note) {
	found := refusalsOf(desired)
	var existing []refusal
	if len(found) > 0 && deployed != nil {
		existing = refusalsOf(deployed)
	}
	for _, r := range found {
		if !slices.ContainsFunc(existing, func(e refusal) bool { return e.Effect == r.Effect && e.value == r.value }) {
			notes = append(notes, r.Note)
		}
	}
	return notes
}

var tooLarge = fmt.Sprintf("compiles to more than the %d instructions that RE2 may have by default%s", routing.MaxProgramSize, refusesRoutes)

// DependsOnRouter reports whether a note from NewRefusals rests on a limit that the gateway's operator can raise. The
// management API does not show that limit, so the spec may work.
func DependsOnRouter(n Note) bool { return n.Effect == tooLarge }

func refusedHeaders(spec gateway.AnySpec) (found []refusal) {
	api, _ := spec.(gateway.RestAPISpec)
	for i, o := range api.Operations {
		for j, h := range cmp.Or(o.Match, &gateway.OperationMatch{}).Headers {
			if effect, correction := expressionFault(h); effect != "" {
				found = append(found, refuse(fmt.Sprintf("operations[%d].match.headers[%d].value", i, j), h.Value, effect, correction))
			}
		}
	}
	return found
}

func expressionFault(h gateway.HeaderMatch) (effect, correction string) {
	if h.Type != gateway.MatchExpression || strings.Contains(h.Value, translate.ExpressionStart) {
		return "", ""
	}
	switch fault := h.SyntaxError(); {
	case fault != "":
		return "does not compile (" + fault + ")" + refusesRoutes,
			"use the syntax of RE2, which has no lookahead, lookbehind or backreference; to exclude a value, give it an operation of its own"
	case h.Value == "":
		return "is an empty expression" + refusesRoutes, "write .* for any value, or use the type Exact for an empty one"
	case routing.HasForeignClass(h.Value):
		return "does not compile (unknown Unicode class)" + refusesRoutes, `use a short name or a script, as in \p{Nd} or \p{Greek}, or a range such as [a-z]`
	case routing.ProgramSize(h.Value) > routing.MaxProgramSize:
		return tooLarge, `write + in place of a count such as {1,64}, and a range such as [a-z] in place of a class such as \pL`
	}
	return "", ""
}

func refusedBackends(spec gateway.AnySpec) (found []refusal) {
	const lineBreakInPath = "has a line break or a null byte in its path" + refusesRoutes
	definitions, referenced := spec.Summary().UpstreamDefinitions, map[string]bool{}
	check := func(field, address string, inPool bool) {
		// The gateway itself refuses a malformed URL.
		u, err := url.Parse(translate.WithoutUnknownValues(strings.TrimSpace(address)))
		if err != nil || u.Host == "" {
			return
		}
		switch {
		case u.Hostname() == "":
			found = append(found, refuse(field, u.Host, hasNoHost+refusesBackends, completeURL))
		case sentPort(u, inPool) > math.MaxUint16 && strings.Contains(address, ":"+u.Port()): // Or else a variable has a part in it.
			found = append(found, refuse(field, u.Host, "has a port above 65535"+refusesBackends, "correct the port"))
		}
		// The gateway decodes escapes, and cannot put text that is not UTF-8 into an update.
		switch {
		case !utf8.ValidString(u.Hostname() + "/" + u.Path):
			found = append(found, refuse(field, u.Host+u.Path, "has an escape that is not UTF-8, such as %E9, which keeps the gateway from updating the router for any API",
				"use UTF-8, as in %C3%A9, or escape the path twice, as in %25E9"))
		case strings.ContainsAny(u.Path, lineBreaks):
			found = append(found, refuse(field, u.Path, lineBreakInPath, "remove %0A, %0D and %00, or escape them twice, as in %250A"))
		}
	}
	for _, b := range backendsOf(spec) {
		check(b.field+".url", b.URL, false)
		referenced[b.Ref] = true
	}
	for i, d := range definitions {
		for j, target := range d.Upstreams {
			check(fmt.Sprintf("upstreamDefinitions[%d].upstreams[%d].url", i, j), target.URL, len(d.Upstreams) > 1)
		}
		if referenced[d.Name] && strings.ContainsAny(d.BasePath, lineBreaks) {
			found = append(found, refuse(fmt.Sprintf("upstreamDefinitions[%d].basePath", i), d.BasePath, lineBreakInPath, "remove it; a block of YAML ends in a line break, unless it starts with |-"))
		}
	}
	return found
}

// sentPort returns the port that the router gets, or 0 for the scheme's own. Of a number that needs more than 32
// bits, the gateway sends the last 32 in a pool of several URLs, and otherwise nothing.
func sentPort(u *url.URL, inPool bool) int64 {
	port, err := strconv.ParseInt(u.Port(), 10, 64)
	if err != nil || port > math.MaxUint32 && !inPool {
		return 0
	}
	return port & math.MaxUint32
}

// pathField names the field that an operation's path comes from.
func pathField(spec gateway.AnySpec, i int, o gateway.ServedOperation) string {
	api, ok := spec.(gateway.RestAPISpec)
	switch {
	case !ok:
		return fmt.Sprintf("the path %q", o.Path)
	case api.Operations[i].Match != nil:
		return fmt.Sprintf("spec.forProvider.operations[%d].match.path.value", i)
	}
	return fmt.Sprintf("spec.forProvider.operations[%d].path", i)
}

func refusedPaths(spec gateway.AnySpec, served []gateway.ServedOperation) (found []refusal) {
	context := routing.ContextOf(spec)
	for i, o := range served {
		// The provider asks at each reconcile, so a path that cannot be too large is not parsed.
		const perParameter = 10
		if path := context + o.Path; len(path)+perParameter*(strings.Count(path, "{")+1) <= routing.MaxProgramSize || routing.HasVariable(path) {
			continue
		}
		if routing.ProgramSize(routing.PathExpression(context, o.Path)) > routing.MaxProgramSize {
			found = append(found, refusal{Note{Field: pathField(spec, i, o), Effect: tooLarge, Correction: "use fewer parameters, or less text after the first"}, o.Path})
		}
	}
	return found
}

// refusedHosts finds the virtual hosts of one spec that Envoy refuses. Package routing compares those of several.
func refusedHosts(spec gateway.AnySpec, served []gateway.ServedOperation) (found []refusal) {
	// The gateway always has the host *.
	spellings := map[string]string{"*": "*"}
	check := func(field, host, effect, correction string) {
		plain := routing.PlainSpelling(strings.TrimSpace(host))
		if first, ok := spellings[plain]; ok && first != host || plain == "" || strings.ContainsAny(plain, lineBreaks) {
			found = append(found, refusal{Note{Field: field, Effect: effect + refusesRoutes, Correction: correction}, plain})
		} else {
			spellings[plain] = host
		}
	}
	field := "spec.forProvider.vhost"
	if kindOf(spec) == gateway.KindRestAPI {
		field += "s"
	}
	for _, host := range gateway.Spellings(spec) {
		check(field, host, "has a second spelling of a host", "write each host in lower case and without :*, because a host without a port stands for all ports")
	}
	// The gateway names a route method|path|host, and reads the host back from that name.
	context := routing.ContextOf(spec)
	for i, o := range served {
		if _, rest, ok := strings.Cut(context+o.Path, "|"); ok && !routing.HasVariable(context+o.Path) {
			field := "spec.forProvider.context"
			if !strings.Contains(context, "|") {
				field = pathField(spec, i, o)
			}
			host, _, _ := strings.Cut(rest, "|")
			check(field, host, "has a |, and the gateway takes what follows it for a host that is empty, invalid or spelled twice", "remove the |, and give each alternative a path of its own")
		}
	}
	return found
}

// longestTimeout is Envoy's limit, about 292 years. The gateway's own is a second more.
const longestTimeout = math.MaxInt64/time.Second*time.Second - 1

func refusedTimeouts(spec gateway.AnySpec) (found []refusal) {
	check := func(field, timeout, refuses, correction string) {
		if exceeds(timeout, longestTimeout) {
			found = append(found, refuse(field, timeout, "is longer than 292 years"+refuses, correction))
		}
	}
	checkResilience := func(field string, r *gateway.Resilience) {
		if r != nil {
			check(field+".timeout", r.Timeout, refusesRoutes, "write 0s for no limit")
			check(field+".idleTimeout", r.IdleTimeout, refusesRoutes, "write 0s for no limit")
		}
	}
	s := spec.Summary()
	checkResilience("resilience", s.Resilience)
	api, _ := spec.(gateway.RestAPISpec)
	for i, o := range api.Operations {
		if o.Resilience != nil {
			checkResilience(fmt.Sprintf("operations[%d].resilience", i), o.Resilience)
		}
	}
	for i, d := range s.UpstreamDefinitions {
		if d.Timeout != nil {
			check(fmt.Sprintf("upstreamDefinitions[%d].timeout.connect", i), d.Timeout.Connect, refusesBackends, "write a shorter timeout")
		}
	}
	return found
}
