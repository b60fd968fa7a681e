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

package conformance

import (
	"cmp"
	"context"
	"fmt"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func guardChecks() []check {
	return []check{{fact: "the provider finds a conflict where two objects take each other's calls, and nowhere else", refusedByEnvoy: true, run: checkRouteGuard}}
}

// checkRouteGuard deploys pairs of objects whose routes are spelled alike, and compares the provider's
// verdict on each pair with what the router does. The emulator must do the same as a real router.
func checkRouteGuard(t *testing.T, g *gatewayUnderTest) {
	const pairsInBatch = 25
	batches, draw := 2, newDice(t)
	if g.emulator == nil {
		batches = 20
	}
	conflicts := 0
	for range batches {
		t.Run("batch", func(t *testing.T) {
			pairs := make([]pair, pairsInBatch)
			for i := range pairs {
				pairs[i] = draw.pair(g.name())
			}
			results := g.try(t, pairs)
			for i, p := range pairs {
				if problem := p.judge(results[i]); problem != "" {
					t.Errorf("%s:\n%s", problem, p)
				}
				if results[i].conflict {
					conflicts++
				}
			}
			if g.emulator == nil {
				for i, emulated := range startEmulator(t).try(t, pairs) {
					wantEqual(t, "the emulator's answers to\n"+pairs[i].String(), results[i].alone, emulated.alone)
				}
			}
		})
	}
	t.Logf("%d of %d pairs conflict", conflicts, batches*pairsInBatch)
}

func startEmulator(t *testing.T) *gatewayUnderTest {
	t.Helper()
	admin := login{"admin", "pa55word"}
	s, err := emulator.Start(context.WithoutCancel(t.Context()), emulator.Options{
		Users: []emulator.User{{Name: admin.name, Password: admin.password, Roles: []emulator.Role{emulator.RoleAdmin}}},
	})
	succeeded(t, err)
	t.Cleanup(s.Close)
	return newGatewayUnderTest(t, target{url: s.URL(), admin: admin, emulator: s})
}

// A spelling is an object with one route, or with one beside an LLM object's /*.
type spelling struct {
	kind   string
	fields obj
	calls  []ownCall
}

// An ownCall is a call that one route is written for. No narrower route matches it.
type ownCall struct {
	emulator.Call

	// mark is the header X-Key that the route sets, if the object has another route too.
	mark string
}

type pair [2]spelling

func (p pair) String() string {
	return fmt.Sprintf("  %s %v\n  %s %v", p[0].kind, p[0].fields, p[1].kind, p[1].fields)
}

func (p pair) calls() []ownCall { return slices.Concat(p[0].calls, p[1].calls) }

// A delivery says which object's policies and backend got a call. It is zero if none did.
type delivery struct{ Chain, Backend, Mark string }

// A trial has the deliveries of a pair's calls with either object alone and with both.
type trial struct {
	alone    [2][]delivery
	together []delivery
	conflict bool
}

// judge returns what is wrong with the provider's verdict, or "".
func (p pair) judge(r trial) string {
	calls, n := p.calls(), len(p[0].calls)
	// takes reports whether the route that is written for one call takes another.
	takes := func(own, other int) bool {
		d := r.alone[min(own/n, 1)][other]
		return d.Chain != "" && d.Mark == calls[own].mark
	}
	same, allWork := false, true
	for a := range calls {
		allWork = allWork && takes(a, a)
		for b := n; a < n && b < len(calls); b++ {
			same = same || takes(a, a) && takes(b, b) && takes(a, b) && takes(b, a)
		}
		if d := r.together[a]; !r.conflict && d != r.alone[0][a] && d != r.alone[1][a] {
			return fmt.Sprintf("no conflict is found, and %s gets %+v", calls[a].Path, d)
		}
	}
	switch {
	case same && !r.conflict:
		return "no conflict is found, and each takes the other's calls"
	case r.conflict && !same && allWork: // A route that takes no call has none to lose by a conflict.
		return "a conflict is found, and each has calls of its own"
	}
	return ""
}

// try deploys the first object of each pair, then the second too, and then deletes the first.
func (g *gatewayUnderTest) try(t *testing.T, pairs []pair) []trial {
	t.Helper()
	kinds := map[string]routed{}
	for _, kind := range []string{"RestApi", "Mcp", "LlmProvider", "LlmProxy"} {
		kinds[kind] = g.routed(t, kind)
	}
	handles, sides, trials := make([][2]string, len(pairs)), map[string]string{}, make([]trial, len(pairs))
	create := func(side int) {
		for i, p := range pairs {
			handles[i][side] = kinds[p[side].kind].create(t, func(spec obj) { maps.Copy(spec, p[side].fields) })
			sides[handles[i][side]] = strconv.Itoa(side)
		}
	}
	deliveries := func(p pair) (all []delivery) {
		for _, c := range p.calls() {
			a := g.call(t, c.Call)
			backend, _, _ := strings.Cut(a.UpstreamURL, ".")
			all = append(all, delivery{sides[a.ChainHandle], backend, a.UpstreamHeader.Get("X-Key")})
		}
		return all
	}

	create(0)
	for i, p := range pairs {
		trials[i].alone[0] = deliveries(p)
	}
	create(1)
	listed := g.listRouted(t)
	for i, p := range pairs {
		a, b := listed[handles[i][0]], listed[handles[i][1]]
		trials[i].conflict = len(routing.Conflicts(routing.IDOf(a), a.Routes, slices.Values([]gateway.Routed{b}))) > 0
		trials[i].together = deliveries(p)
	}
	for i, p := range pairs {
		g.want(t, http.StatusOK, http.MethodDelete, kinds[p[0].kind].path+"/"+handles[i][0], nil)
	}
	for i, p := range pairs {
		trials[i].alone[1] = deliveries(p)
	}
	return trials
}

// listRouted returns the routes that the provider reads from the gateway's lists, by handle.
func (g *gatewayUnderTest) listRouted(t *testing.T) map[string]gateway.Routed {
	t.Helper()
	all, client := map[string]gateway.Routed{}, g.typed(t, g.admin)
	for _, kind := range gateway.RoutedKinds() {
		listed, err := client.ListRouted(t.Context(), kind)
		if !gateway.LacksKind(err) {
			succeeded(t, err)
		}
		for _, a := range listed {
			all[a.Metadata.Name] = a
		}
	}
	return all
}

type dice struct{ *rand.Rand }

// newDice follows RAPID_SEED, as the other property tests do. Each of the emulator's variants gets
// other cases.
func newDice(t *testing.T) dice {
	t.Helper()
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("RAPID_SEED"), "1"), 10, 64)
	succeeded(t, err)
	if seed == 0 {
		seed = rand.Uint64()
	}
	t.Logf("RAPID_SEED=%d", seed)
	name := fnv.New64()
	_, _ = name.Write([]byte(t.Name()))
	return dice{rand.New(rand.NewPCG(seed, name.Sum64()))}
}

func oneOf[T any](d dice, choices ...T) T { return choices[d.IntN(len(choices))] }

// A family has spellings that are the same, or nearly.
type family []string

var (
	segmentFamilies = []family{
		{"books", "books", "books", "Books", "/books", "%62ooks"},
		{"v1.0", "$version"},
		{"mcp"},
		{"{id}", "{isbn}", "{id}", "{a}{b}", "{a}.{b}", "{f:json|xml}", "*"},
		{"{id}.json", "{name}.json", "{id}.xml"},
		{"v{major}", "v{n}"},
	}
	endFamilies = []family{{""}, {"", "/"}, {"", "/"}, {"/*"}, {"", "/", "//", "/*", "/*/"}}
	// HOST stands for a name of the pair's own. A sandbox host follows a plus.
	hostFamilies = []family{
		{""}, {"", "*"}, {"", "*"},
		{"HOST", "UPPER", "HOST:*", "HOST:8080", "a.HOST; HOST", "*.HOST", "b.HOST+HOST"},
		{"sandbox-*", "b.HOST+", ""},
	}
	// A tilde introduces a regular expression.
	headerFamilies = []family{
		{""}, {""}, {""},
		{"X-V=v1", "x-v=v1", "X-V=V1", "X-V~v1", "X-V~^v1$", "X-V~v.", "X-V~^v.$", "X-V=v1 X-V=v1", ""},
		{"X-V=v1 X-W=w", "X-W=w X-V=v1", "X-V=v1"},
	}
	parameter = regexp.MustCompile(`\{[^}]*\}`)
)

// pair returns two objects whose paths begin with a name, and go on with members of the same families.
func (d dice) pair(name string) (p pair) {
	segments := make([]family, d.IntN(3))
	for i := range segments {
		segments[i] = oneOf(d, segmentFamilies...)
	}
	end, hosts, headers := oneOf(d, endFamilies...), oneOf(d, hostFamilies...), oneOf(d, headerFamilies...)
	for side := range p {
		path := "/" + name
		for _, f := range segments {
			path += "/" + oneOf(d, f...)
		}
		path += oneOf(d, end...)
		s, backend := &p[side], obj{"url": fmt.Sprintf("http://backend%d.example.com", side)}
		switch header := oneOf(d, headers...); {
		case header != "" || d.IntN(2) == 0:
			*s = d.api(path, header, backend)
		case strings.HasSuffix(path, "/mcp") && !strings.HasSuffix(path, "//mcp"):
			context := strings.TrimSuffix(path, "/mcp")
			*s = spelling{"Mcp", obj{"context": context, "upstream": backend}, callsOf(context, "/mcp", "")}
		default:
			*s = d.llm(path, backend)
		}
		s.serveUnder(strings.NewReplacer("HOST", name+".example.com", "UPPER", name+".EXAMPLE.com").Replace(oneOf(d, hosts...)), backend)
	}
	return p
}

// split cuts a path at a slash, or at its end, into a context and the rest.
func (d dice) split(path string, valid func(context string) bool) (context, rest string) {
	for {
		at := d.IntN(len(path) + 1)
		if context, rest = path[:at], cmp.Or(path[at:], "/"); rest[0] == '/' && valid(context) {
			return cmp.Or(context, "/"), rest
		}
	}
}

func (d dice) api(path, headers string, backend obj) spelling {
	context, rest := d.split(path, func(context string) bool { return !strings.HasSuffix(context, "/") })
	method, calls := oneOf(d, append(slices.Repeat([]string{"GET"}, 20), "get")...), callsOf(context, rest, "")
	operation, matches, sent := obj{"method": method, "path": rest}, []obj{}, http.Header{}
	for text := range strings.FieldsSeq(headers) {
		match := obj{"name": text[:3], "value": text[4:]}
		if text[3] == '~' {
			match["type"] = "RegularExpression"
		}
		matches = append(matches, match)
		sent.Set(text[:3], strings.ReplaceAll(strings.Trim(text[4:], "^$"), ".", "z"))
	}
	if headers != "" || d.IntN(2) == 0 {
		by := oneOf(d, obj{"value": rest}, obj{"value": rest, "type": "Exact"}, obj{"value": rest, "type": "PathPrefix"})
		operation = obj{"match": obj{"method": method, "path": by, "headers": matches}}
	}
	for i := range calls {
		calls[i].Header = sent
	}
	return spelling{"RestApi", obj{"context": context, "upstream": obj{"main": backend}, "operations": []obj{operation}}, calls}
}

// llm leaves out the root context, whose /* would take the calls of the other pairs.
func (d dice) llm(path string, backend obj) spelling {
	context, rest := d.split(path, func(context string) bool { return context != "" })
	if rest != "/" && rest != "/*" && d.IntN(8) == 0 {
		context, rest = context+"/", rest[1:]
	}
	s := spelling{oneOf(d, "LlmProvider", "LlmProvider", "LlmProxy"), obj{"context": context}, callsOf(context, "/*", "")}
	// A gateway does not cut a context with parameters off the path, so a proxy would miss its provider.
	if s.kind == "LlmProvider" || strings.Contains(context, "{") {
		s.kind, s.fields["upstream"] = "LlmProvider", backend
	}
	switch {
	case s.kind == "LlmProvider" && d.IntN(2) == 0:
		s.fields["accessControl"], s.calls = obj{"mode": "deny_all", "exceptions": []obj{{"path": rest, "methods": []string{"GET"}}}}, callsOf(context, rest, "")
	case rest != "/*":
		s.fields["operationPolicies"], s.calls = []obj{onPath(setsHeader("X-Key", "path"), rest, "GET")}, append(s.calls, callsOf(context, rest, "path")...)
	}
	return s
}

// callsOf returns the calls that a path is written for. The path / stands for the context too.
func callsOf(context, path, mark string) (calls []ownCall) {
	if context = strings.ReplaceAll(context, "$version", "v1.0"); context == "/" {
		context = ""
	}
	paths := []string{context + path}
	if prefix, wildcard := strings.CutSuffix(path, "/*"); wildcard {
		paths[0] = context + prefix + "/z/z/z/z"
	} else if path == "/" {
		paths = append(paths, context)
	}
	for _, p := range paths {
		calls = append(calls, ownCall{emulator.Call{Path: parameter.ReplaceAllString(p, "zz")}, mark})
	}
	return calls
}

// serveUnder sets the hosts, and repeats the calls for each. Only an API has a sandbox host.
func (s *spelling) serveUnder(hosts string, backend obj) {
	main, sandbox, hasSandbox := strings.Cut(hosts, "+")
	all := strings.Split(main, ";")
	switch {
	case main == "":
	case s.kind != "RestApi":
		s.fields["vhost"] = main
	case hasSandbox:
		vhosts := obj{"main": main}
		if sandbox != "" {
			vhosts["sandbox"] = sandbox
		}
		s.fields["vhosts"], s.fields["upstream"], all = vhosts, obj{"main": backend, "sandbox": backend}, append(all, cmp.Or(sandbox, "sandbox-*"))
	default:
		s.fields["vhosts"] = obj{"main": main}
	}
	var calls []ownCall
	for _, host := range all {
		host = strings.TrimSpace(host)
		// A host without a port stands for all ports.
		if strings.HasSuffix(host, "*") || strings.HasPrefix(host, "*") {
			host = strings.ReplaceAll(host, "*", "9")
		} else if host != "" && !strings.Contains(host, ":") {
			host += ":9"
		}
		for _, c := range s.calls {
			c.Host = host
			calls = append(calls, c)
		}
	}
	s.calls = calls
}
