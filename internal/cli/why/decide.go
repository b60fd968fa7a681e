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

package why

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Verdict is what the gateway will do with a call.
type Verdict string

// The verdicts.
const (
	Passes  Verdict = "passes"
	Refused Verdict = "refused"
	Unknown Verdict = "unknown"
)

// A Report is the command's result.
type Report struct {
	Verdict Verdict `json:"verdict"`
	// Status is set if the gateway answers by itself. With the verdict Unknown, it and the reason hold
	// only if nothing that is unknown decides otherwise.
	Status int    `json:"status,omitempty"`
	Reason string `json:"reason,omitempty"`
	Fix    string `json:"fix,omitempty"`

	Route    string   `json:"route,omitempty"`
	Nearest  string   `json:"nearest,omitempty"`
	Policies []string `json:"policies,omitempty"`
	Expects  []string `json:"expects,omitempty"`
	Callers  []string `json:"callers,omitempty"`
	Plan     string   `json:"plan,omitempty"`
	Backend  string   `json:"backend,omitempty"`
	Unknown  []string `json:"unknown,omitempty"`

	// Notes say what a restart of the controller, which nothing shows, would do to the call, and whether its plan's
	// limits may go unenforced. They change no verdict.
	Notes []string `json:"notes,omitempty"`
}

// answer and doubt do nothing once the call has its answer, since later policies do not run.
func (r *Report) answer(status int, reason, fix string) {
	if r.Status == 0 {
		r.Status, r.Reason, r.Fix = status, reason, fix
	}
}

func (r *Report) doubt(texts ...string) {
	for _, text := range texts {
		if r.Status == 0 && text != "" && !slices.Contains(r.Unknown, text) {
			r.Unknown = append(r.Unknown, text)
		}
	}
}

const (
	policyToken = "subscription-validation"
	policyKey   = "api-key-auth"
)

const reachesBackend = "the call goes to the backend, unless a rate limit is spent (429) or the backend is down (503)"

func decide(c call, f *facts) *Report {
	r, all := &Report{}, routesOf(f.artifacts)
	r.doubt(f.unseenRoutes(c, all)...)
	var onLimits []string
	if best, vhost := takers(c, all); len(best) > 0 && best[0].of.Kind == gateway.KindModelEndpoint {
		r.Route = best[0].String()
		f.judgeRivals(r, best)
		r.doubt("the keys and Models of a model endpoint are beyond this command")
	} else if len(best) > 0 {
		r.Route, r.Notes = best[0].String(), f.restartNotes(best[0].of)
		f.judgeRivals(r, best)
		r.doubt(best[0].of.skippedPolicy())
		f.judgePolicies(r, c, best[0])
		if r.Status == 0 {
			r.Backend = f.backendOf(best[0], c)
			if n := specnote.OfLimitsIn(best[0].Policies).String(); n != "" {
				onLimits = []string{n}
			}
		}
	} else if near, miss, ok := nearest(c, all, vhost); ok {
		r.Nearest = near.String()
		r.answer(http.StatusNotFound, miss.reason, miss.fix)
	} else {
		r.answer(http.StatusNotFound, "the path is in the context of no API", "correct the path, or check that the API's resource is Ready and uses this gateway")
	}
	switch {
	case len(r.Unknown) > 0:
		r.Verdict = Unknown
	case r.Status >= http.StatusBadRequest:
		r.Verdict = Refused
	case len(r.Notes) > 0:
		r.Verdict, r.Reason = Passes, cmp.Or(r.Reason, reachesBackend)+"; it can fail after a restart of the gateway's controller, as the note says"
	default:
		r.Verdict, r.Reason = Passes, cmp.Or(r.Reason, reachesBackend)
	}
	r.Notes = append(r.Notes, onLimits...)
	return r
}

// unseenRoutes names the routes that could take the call, and that the management API does not show.
func (f *facts) unseenRoutes(c call, all []route) (doubts []string) {
	if c.path == routing.JWKSPath {
		doubts = append(doubts, routing.JWKSRule)
	}
	for _, kind := range slices.Sorted(maps.Keys(f.failed)) {
		doubts = append(doubts, fmt.Sprintf("the routes of the kind %s cannot be listed: %s", kind, f.failed[kind]))
	}
	for _, r := range all {
		literal, _, inPath := strings.Cut(r.Key.Path, translate.ExpressionStart)
		if r.of.Deployed && (inPath && strings.HasPrefix(c.path, literal) || strings.Contains(r.Key.Host, translate.ExpressionStart)) {
			doubts = append(doubts, fmt.Sprintf("%s has an expression in a path or host, which only the gateway can evaluate", routing.IDOf(r.of.Routed)))
		}
	}
	return doubts
}

// judgeRivals reports what can give the call other policies than those of the first route.
func (f *facts) judgeRivals(r *Report, best []route) {
	first := best[0]
	var others []gateway.Routed
	for _, a := range f.artifacts {
		others = append(others, a.Routed)
	}
	for _, twin := range routing.Conflicts(routing.IDOf(first.of.Routed), []gateway.Route{first.Key}, slices.Values(others)) {
		r.doubt(fmt.Sprintf("%s has this route too, and the gateway runs the policies of either; %s", routing.IDOf(twin.With), twin.Remedy()))
	}
	for _, other := range best[1:] {
		switch {
		case other.of != first.of && other.Key == first.Key: // A twin.
		case other.of != first.of || !reflect.DeepEqual(other.Policies, first.Policies):
			r.doubt(fmt.Sprintf("the router may as well choose %s %s", other, other.Name))
		}
	}
	if fields := first.of.unknownFields; len(fields) > 0 {
		r.doubt("the route's object has fields that this version does not know: " + strings.Join(fields, ", "))
	}
}

// params are those that the policies for tokens and keys, and the policy respond, are known to have.
type params struct {
	SubscriptionKeyHeader, Key, In, ValuePrefix, Issuer string
	StatusCode                                          int
}

func paramsOf(p gateway.Policy) (known params, ok bool) {
	err := json.Unmarshal([]byte(cmp.Or(string(p.Params), "{}")), &known)
	return known, err == nil && !strings.Contains(fmt.Sprint(known), translate.ExpressionStart)
}

// neverRefuse are the policies that let every call go on as it is.
var neverRefuse = []string{"log-message", "analytics-header-filter", "llm-cost", "host-rewrite"}

func hasKnownVersion(p gateway.Policy) bool {
	return slices.Contains([]string{"", "v0", "v1"}, p.Version) || p.Name == policyToken && p.Version == translate.SubscriptionV2
}

func isCORS(p gateway.Policy) bool { return p.Name == "cors" }

func (f *facts) judgePolicies(r *Report, c call, rt route) {
	// An earlier policy may add or remove a credential.
	changedBy := ""
	for i, p := range rt.Policies {
		r.Policies = append(r.Policies, strings.TrimSpace(p.Name+" "+p.Version))
		known, readable := paramsOf(p)
		guards := p.Name == policyToken || p.Name == policyKey
		switch {
		case p.Name == "set-headers" || p.Name == "remove-headers":
			changedBy += strings.ToLower(string(p.Params))
		case slices.Contains(neverRefuse, p.Name), strings.HasSuffix(p.Name, "-ratelimit"), isCORS(p) && c.method != http.MethodOptions:
		case !guards && p.Name != "respond", !hasKnownVersion(p):
			r.doubt(fmt.Sprintf("the policy %s is beyond this command, and may answer the call", r.Policies[i]))
		case !readable:
			r.doubt(fmt.Sprintf("only the gateway can work out the params of the policy %s", p.Name))
		default:
			if f.is110 && slices.ContainsFunc(rt.Policies[i+1:], func(later gateway.Policy) bool { return later.Name == p.Name }) {
				r.doubt(fmt.Sprintf("gateway 1.1.0 may run a later policy %s in place of the first", p.Name))
			}
			o := outcome{status: cmp.Or(known.StatusCode, http.StatusOK), reason: "the policy respond answers the call"}
			if guards {
				o = f.judgeGuard(r, c, rt, p.Name, known, changedBy)
				// A browser sends no credential with a preflight, so the caller can do nothing about this refusal.
				if c.method == http.MethodOptions && f.caller == nil && slices.ContainsFunc(rt.Policies[i+1:], isCORS) {
					o.fix = rt.of.edit("for a browser's preflight, put the policy cors before " + p.Name)
				}
			} else if o.status >= http.StatusBadRequest {
				o.fix = rt.of.edit("remove that policy")
			}
			// A check that the caller passes does no harm, whether it runs or not.
			if p.ExecutionCondition != "" && (o.status != 0 || len(o.doubts) > 0) {
				r.doubt(fmt.Sprintf("the policy %s has an executionCondition, which is beyond this command", p.Name))
			}
			r.doubt(o.doubts...)
			r.answer(o.status, o.reason, o.fix)
		}
	}
	if rt.Denied {
		r.answer(http.StatusNotFound, "the access control denies this method and path", rt.of.edit("allow them under accessControl"))
	}
	if rt.of.Kind == gateway.KindLLMProxy {
		r.doubt("the proxy passes the call on to an LLM provider, whose access control and policies may refuse it")
	}
}

// judgeGuard judges a policy that asks for a token or key. ChangedBy has the params of the earlier policies
// that change headers, in lower case.
func (f *facts) judgeGuard(r *Report, c call, rt route, policy string, p params, changedBy string) (o outcome) {
	g := guard{facts: f, artifact: rt.of, kind: gateway.KindSubscription, noun: "token", status: http.StatusForbidden}
	g.needsBoth = slices.ContainsFunc(rt.Policies, func(other gateway.Policy) bool {
		return other.Name != policy && (other.Name == policyToken || other.Name == policyKey)
	})
	name := cmp.Or(p.SubscriptionKeyHeader, "Subscription-Key")
	place, sent := "the header "+name, c.header.Get(name)
	if policy == policyKey {
		g.kind, g.noun, g.status, name = gateway.KindAPIKey, "key", http.StatusUnauthorized, cmp.Or(p.Key, "API-Key")
		if place, sent = "the header "+name, c.header.Get(name); p.In == "query" {
			place, sent = "the query parameter "+name, c.query.Get(name)
		}
		if p.ValuePrefix != "" {
			place += fmt.Sprintf(", after %q", p.ValuePrefix)
		}
	}
	r.Expects = append(r.Expects, fmt.Sprintf("a %s in %s", g.noun, place))
	if policy == policyToken && rt.of.Kind.IsSingleEndpoint() {
		return g.refuse(fmt.Sprintf("the route asks for a token, but a %s takes no subscriptions", rt.of.Kind),
			rt.of.edit("replace the policy "+policyToken+" with "+policyKey)+", and give the caller an ApiKey")
	}
	if f.caller != nil {
		o = g.judge(r)
	} else if o = g.refuse("the call has no "+g.noun, "send one in "+place+"; to check it, add --credential-stdin"); sent != "" {
		o.doubts = append(o.doubts, "a credential in an argument is ignored; pass it with --credential-stdin")
	}
	if p.Issuer != "" && o.status == 0 {
		o.doubts = append(o.doubts, fmt.Sprintf("the policy wants the issuer %q, and the gateway does not reveal a key's issuer", p.Issuer))
	}
	if strings.Contains(changedBy, strings.ToLower(name)) || strings.Contains(changedBy, translate.ExpressionStart) {
		o.doubts = append(o.doubts, "an earlier policy may set or remove the header "+name)
	}
	return o
}
