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

package function

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const theProxy = prefixProxy + "shop/web-shop"

// patched joins merge patches into one, which keeps their nulls.
func patched(t *testing.T, is string, patches ...string) testObject {
	t.Helper()
	o := testObject{Is: is, Change: map[string]any{}}
	for _, p := range patches {
		o.Change = joined(o.Change, patch(t, p))
	}
	return o
}

func joined(first, second map[string]any) map[string]any {
	both := maps.Clone(first)
	for name, value := range second {
		a, _ := both[name].(map[string]any)
		if b, ok := value.(map[string]any); ok && a != nil {
			value = joined(a, b)
		}
		both[name] = value
	}
	return both
}

// settled returns a desired managed resource as the provider leaves it.
func settled(t *testing.T, desired map[string]any, patches ...string) testObject {
	t.Helper()
	o := patched(t, "settled", patches...)
	o.Change = joined(desired, o.Change)
	return o
}

func modelProduct(t *testing.T, observed map[string]testObserved, product []string, provider ...string) *fnv1.RunFunctionResponse {
	t.Helper()
	return runArgs(t, testArgs{XR: "modelProduct", Change: patched(t, "", product...).Change, Observed: observed,
		Required: map[string][]testObject{requireProvider: {patched(t, "llmProvider", provider...)}}})
}

// settledProduct returns the resources of the product, after the provider has applied them.
func settledProduct(t *testing.T) map[string]testObserved {
	t.Helper()
	all := map[string]testObserved{}
	for name, r := range modelProduct(t, nil, nil).GetDesired().GetResources() {
		all[name] = testObserved{testObject: settled(t, r.GetResource().AsMap())}
	}
	return all
}

// The real policies need exactly these parameters, in this order; the emulator is less strict. The
// names are permanent, since the gateway has objects under them.
//
// contract: R9
func TestProxy(t *testing.T) {
	want := patch(t, `
displayName: chat-shop-web-shop-28137e63d74cab4a
version: v1.0
context: /llm/shop/web-shop
provider:
  idRef: {name: gpt}
  auth: {header: X-Provider-Key, apiKeyRef: {name: chat-provider-99b2fe3d05dccb6d}}
globalPolicies:
- {name: api-key-auth, version: v1, params: {key: Authorization, in: header, valuePrefix: "Bearer "}}
- name: advanced-ratelimit
  version: v1
  params:
    quotas: [{name: requests, limits: [{limit: 10, duration: 1m}], keyExtraction: [{type: apiname}, {type: constant, key: requests}]}]
    onRateLimitExceeded: {statusCode: 429}
- {name: token-based-ratelimit, version: v1, params: {totalTokenLimits: [{count: 50000000, duration: 24h}]}}
- {name: llm-cost-based-ratelimit, version: v1, params: {budgetLimits: [{amount: 2.5, duration: 720h}]}}
- {name: llm-cost, version: v1}
- {name: set-headers, version: v1, params: {request: {headers: [{name: Accept-Encoding, value: identity}]}}}
`)
	rsp := modelProduct(t, nil, nil)
	if diff := cmp.Diff(want, fields(composedIn(rsp, theProxy), "spec", "forProvider")); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
	const catalogue = "large (900 tokens/1h, needs approval), small (10 requests/1m, 50000000 tokens/24h, $2.5/720h, needs approval)"
	if got := text(statusIn(rsp), "catalogue", "plans"); got != catalogue {
		t.Errorf("the catalogue has %q", got)
	}
	if got := conditionIn(rsp, TypePlansReady).GetMessage(); !strings.HasPrefix(got, `plan "large": a streamed answer`) {
		t.Errorf("want a warning of the plan without requests, got %q", got)
	}
}

// A proxy whose release did not ask for identity is updated in place, so its key stays.
//
// contract: R9
func TestBudgetCountsCompressedAnswers(t *testing.T) {
	const tokens, dollars = `tokens: [{count: 50, per: 8760h}]`, `tokens: [{count: 5000, per: 8760h}], usd: [{amount: 0.0004, per: 8760h}]`
	plan := func(name, budget string) []string {
		return []string{`spec: {plans: [{name: ` + name + `, approval: Manual, budget: {` + budget + `}}]}`}
	}
	cases := map[string]struct{ before, after []string }{
		"Tokens":        {plan("small", tokens), plan("small", tokens)},
		"Dollars":       {plan("small", dollars), plan("small", dollars)},
		"PlanWithdrawn": {plan("small", tokens), plan("other", tokens)},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			g := emulator.New(emulator.Options{})
			g.AddLLMProvider("gpt", "openai")
			released := composedIn(modelProduct(t, nil, tc.before), theProxy)
			spec, handle := fields(released, "spec", "forProvider"), text(released, "metadata", "name")
			policies, _ := spec["globalPolicies"].([]any)
			spec["globalPolicies"] = slices.DeleteFunc(policies, func(p any) bool { return p.(map[string]any)["name"] == "set-headers" })
			send := func(method, path string, proxy map[string]any) {
				t.Helper()
				if status, answer := g.Do(method, path, map[string]any{
					"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "LlmProxy", "metadata": map[string]any{"name": text(proxy, "metadata", "name")},
					"spec": with(fields(proxy, "spec", "forProvider"), "provider", map[string]any{"id": "gpt"}),
				}); status >= http.StatusMultipleChoices {
					t.Fatal(status, answer)
				}
			}
			send(http.MethodPost, "/llm-proxies", released)
			g.AddAPIKey("/llm-proxies/"+handle, "team", "team-key")

			next := func(proxy map[string]any) map[string]any {
				return composedIn(modelProduct(t, map[string]testObserved{theProxy: {testObject: settled(t, proxy)}}, tc.after), theProxy)
			}
			upgraded := next(released)
			if diff := cmp.Diff(upgraded, next(upgraded)); diff != "" {
				t.Errorf("the proxy keeps changing:\n%s", diff)
			}
			send(http.MethodPut, "/llm-proxies/"+handle, upgraded)
			for i, accepted := range []string{"deflate", "gzip", "deflate"} {
				chat := emulator.Chat("/llm/shop/web-shop", "team-key")
				chat.Header.Set("Accept-Encoding", accepted)
				if a, want := g.Call(chat), []int{http.StatusOK, http.StatusOK, http.StatusTooManyRequests}[i]; a.Status != want || a.Corrupt {
					t.Errorf("chat %d in %s: status %d, want %d; corrupt: %t", i+1, accepted, a.Status, want, a.Corrupt)
				}
			}
		})
	}
}

// contract: R9, U12
func TestModelProduct(t *testing.T) {
	type outcome struct {
		// Reason is that of ModelReady, and Proxies are the plans of the composed proxies.
		Reason, Proxies string
		Ready           bool
	}
	approvals := func(entries string) []string { return []string{`spec: {approvals: [` + entries + `]}`} }
	const guard = `spec: {forProvider: {globalPolicies: [{name: api-key-auth, params: {key: K, in: header}, %s}]}}`
	cases := map[string]struct {
		reason            string
		product, provider []string
		proxy             string
		want              outcome
	}{
		"Settled":     {reason: "Nothing changes at rest.", want: outcome{reasonReady, "small", true}},
		"Open":        {reason: "The proxies stay, since their teams did nothing wrong.", provider: []string{`spec: {forProvider: {globalPolicies: null}}`}, want: outcome{reasonProviderOpen, "small", false}},
		"Conditional": {reason: "A caller may evade a condition.", provider: []string{fmt.Sprintf(guard, `executionCondition: "false"`)}, want: outcome{reasonProviderOpen, "small", false}},
		"GuardNotApplied": {reason: "The gateway may still have the open spec.",
			provider: []string{`status: {conditions: [{type: Ready, status: "True"}, {type: Applied, status: "False", reason: Refused}]}`}, want: outcome{reasonNotReady, "small", false}},
		"ProxyRefused": {reason: "The gateway lacks a policy.", proxy: `status: {conditions: [{type: Applied, status: "False", reason: Refused}]}`, want: outcome{reasonNotReady, "small", false}},
		"CostNotCounted": {reason: "The owner is told, and the teams keep their access.",
			proxy: `status: {conditions: [{type: Ready, status: "True"}, {type: Applied, status: "True", reason: CostNotCounted}]}`, want: outcome{"CostNotCounted", "small", true}},
		"Outage": {reason: "Calls pass while the management API is down.",
			proxy: `status: {conditions: [{type: Ready, status: "True"}, {type: Applied, status: Unknown, reason: GatewayUnavailable}]}`, want: outcome{"GatewayUnavailable", "small", true}},
		"Withdrawn": {reason: "The proxy goes with its approval.", product: approvals(``), want: outcome{reasonReady, "", true}},
		"TwoApprovals": {reason: "An access has one budget.",
			product: approvals(`{namespace: shop, name: web-shop, plan: small}, {namespace: shop, name: web-shop, plan: large}`), want: outcome{reasonNotReady, "large", false}},
		"Typos": {reason: "No proxy is without a budget, or has a name that no access can have.",
			product: approvals(`{namespace: shop, name: web-shop, plan: smal}, {namespace: shop, name: other, plan: smal}, {namespace: shop, name: '{{ env "X" }}', plan: small}`),
			want:    outcome{reasonReady, "small", true}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			observed := settledProduct(t)
			if tc.proxy != "" {
				observed[theProxy] = testObserved{testObject: settled(t, observed[theProxy].Change, tc.proxy)}
			}
			rsp := modelProduct(t, observed, tc.product, tc.provider...)
			got := outcome{Reason: conditionIn(rsp, TypeModelReady).GetReason(), Ready: readyIn(rsp)}
			for _, name := range slices.Sorted(maps.Keys(rsp.GetDesired().GetResources())) {
				got.Proxies += text(composedIn(rsp, name), "metadata", "annotations", grant.AnnotationPlan)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// A mistyped providerRef must not delete the key that the gateway's proxies still send.
func TestFormerProviderKey(t *testing.T) {
	observed := settledProduct(t)
	rsp := runArgs(t, testArgs{XR: "modelProduct", Change: patch(t, `spec: {llm: {providerRef: {name: gtp}}}`), Observed: observed, Required: map[string][]testObject{requireProvider: nil}})
	if diff := cmp.Diff(observed[prefixProviderKey+"gpt"].Change["spec"], composedIn(rsp, prefixProviderKey+"gpt")["spec"]); diff != "" {
		t.Errorf("-before, +after:\n%s", diff)
	}
	observed[prefixProviderKey+"gtp"] = observed[prefixProviderKey+"gpt"]
	if left := composedIn(modelProduct(t, observed, nil), prefixProviderKey+"gtp"); len(left) > 0 {
		t.Error("the other key stays after the proxies have moved")
	}
}

// contract: R9
func TestModelAccess(t *testing.T) {
	type outcome struct {
		// Accepted and Applied are the reasons of these conditions. Key says whether the desired ApiKey works.
		Accepted, Applied, Key string
		Ready, Waits           bool
	}
	const (
		suspended   = `{spec: {suspended: true}, status: {atProvider: {creationStamp: null}, conditions: [{type: Ready, status: "True"}, {type: Applied, status: "False", reason: Suspended}]}}`
		expired     = `{spec: {forProvider: {expiresAt: "` + past + `"}}, status: {atProvider: {creationStamp: null}, conditions: [{type: Ready, status: "True"}, {type: Applied, status: "False", reason: Expired}]}}`
		unapproved  = `spec: {approvals: []}`
		wantsLarge  = `spec: {plan: large}`
		largeDenied = `spec: {denials: [{namespace: shop, name: web-shop, plan: large}]}`
	)
	has := []string{asIs}
	cases := map[string]struct {
		reason string
		// key and proxy are nil if there is none.
		access, product, key, proxy []string
		want                        outcome
	}{
		"Pending":             {reason: "Every plan needs approval. A suspended ApiKey ends a key from before a rebuild.", product: []string{unapproved}, want: outcome{Accepted: grant.ReasonApprovalPending, Applied: reasonNotAccepted, Key: "off", Waits: true}},
		"OtherPlan":           {reason: "An approval is for one plan.", access: []string{wantsLarge}, proxy: has, want: outcome{Accepted: grant.ReasonApprovalPending, Applied: reasonNotAccepted, Key: "off", Waits: true}},
		"ProxyForeign":        {reason: "Another client has the handle.", proxy: []string{`status: {deployed: false}`}, want: outcome{Accepted: reasonProductNotReady, Applied: reasonNotAccepted}},
		"ApprovedBeforeProxy": {reason: "The suspended ApiKey stays off until the proxy owns its handle.", key: []string{takesOver}, want: outcome{Accepted: reasonProductNotReady, Applied: reasonNotAccepted, Key: "off"}},
		"ApprovedWithProxy":   {reason: "Then it is the access's key.", key: []string{takesOver}, proxy: has, want: outcome{Accepted: reasonAccepted, Applied: reasonCreating, Key: "on"}},
		"ForAPIs":             {reason: "No field is ignored.", access: []string{`spec: {tokenSecretRef: {name: a}}`}, proxy: has, want: outcome{Accepted: reasonNotForModels, Applied: reasonNotAccepted}},
		"New":                 {reason: "The key follows the proxy.", proxy: has, want: outcome{Accepted: reasonAccepted, Applied: reasonCreating, Key: "on"}},
		"Settled":             {reason: "Nothing changes at rest.", key: has, proxy: has, want: outcome{reasonAccepted, "Applied", "on", true, false}},
		"ProxyBroken": {reason: "A key is of no use without its proxy.", key: has, proxy: []string{`status: {conditions: [{type: Applied, status: "False", reason: KeyMissing}]}`},
			want: outcome{Accepted: reasonAccepted, Applied: reasonProductNotReady, Key: "on"}},
		"MovePending": {reason: "The key stays.", access: []string{wantsLarge}, key: has, proxy: has, want: outcome{Accepted: grant.ReasonApprovalPending, Applied: "Applied", Key: "on", Waits: true}},
		"MoveDenied":  {reason: "Also after a denial.", access: []string{wantsLarge}, product: []string{largeDenied}, key: has, proxy: has, want: outcome{Accepted: grant.ReasonDenied, Applied: "Applied", Key: "on"}},
		"DeniedAfterApproval": {reason: "A denial wins over an approval.", product: []string{denied("small")}, key: has, proxy: has,
			want: outcome{Accepted: grant.ReasonDenied, Applied: reasonPending, Key: "off"}},
		"DeniedAndApproved": {reason: "The approval's proxy gets no key.", product: []string{denied("small")}, proxy: has, want: outcome{Accepted: grant.ReasonDenied, Applied: reasonNotAccepted, Key: "off"}},
		"OwnerMovesFirst": {reason: "The approval's plan counts, so no call is refused.", product: []string{`spec: {approvals: [{namespace: shop, name: web-shop, plan: large}]}`}, key: has, proxy: has,
			want: outcome{Accepted: grant.ReasonApprovalPending, Applied: reasonPending, Key: "on", Waits: true}},
		"Withdrawn": {reason: "The ApiKey stays, and with it the value.", product: []string{unapproved}, key: has,
			want: outcome{Accepted: grant.ReasonApprovalWithdrawn, Applied: reasonPending, Key: "off", Waits: true}},
		"Fleeing": {reason: "The key's product decides, whichever product the spec names.", access: []string{`spec: {productRef: {name: other}}`}, product: []string{unapproved}, key: has,
			want: outcome{Accepted: grant.ReasonApprovalWithdrawn, Applied: reasonPending, Key: "off"}},
		"Closed": {reason: "So does its selector.", product: []string{`spec: {allowedNamespaces: null}`}, key: has, proxy: has,
			want: outcome{Accepted: grant.ReasonNamespaceNotAllowed, Applied: reasonPending, Key: "off"}},
		"Expires": {reason: "The gateway gets the time.", product: []string{`spec: {approvals: [{namespace: shop, name: web-shop, plan: small, expiresAt: "` + future + `"}]}`}, proxy: has,
			want: outcome{Accepted: reasonAccepted, Applied: reasonCreating, Key: "on" + future}},
		"Suspended": {reason: "The team's own suspension is as the spec asks.", access: []string{`spec: {suspended: true}`}, key: []string{suspended}, proxy: has,
			want: outcome{reasonAccepted, reasonSuspended, "off", true, false}},
		"Expired": {reason: "So is its own expiry.", access: []string{`spec: {expiresAt: "` + past + `"}`}, key: []string{expired}, proxy: has,
			want: outcome{reasonAccepted, reasonExpired, "on" + past, true, false}},
		"Resumed": {reason: "The key is not back yet.", key: []string{suspended}, proxy: has, want: outcome{Accepted: reasonAccepted, Applied: reasonPending, Key: "on"}},
		"StillAccepted": {reason: "A suspension is not done while the gateway has the key.", access: []string{`spec: {suspended: true}`},
			key: []string{suspended, `status: {atProvider: {creationStamp: "2020-01-01T00:00:00.000000Z"}}`}, proxy: has, want: outcome{Accepted: reasonAccepted, Applied: reasonPending, Key: "off"}},
	}
	handle := proxyName("platform", "chat", grant.Request{Namespace: "shop", Name: "web-shop"})
	proxy := func(patches ...string) []testObject {
		return []testObject{settled(t, settledProduct(t)[theProxy].Change, append([]string{`status: {atProvider: {id: ` + handle + `}}`}, patches...)...)}
	}
	for name, tc := range cases {
		for _, xr := range []string{"access", "legacyAccess"} {
			t.Run(name+"/"+xr, func(t *testing.T) {
				const toChat = `spec: {productRef: {namespace: platform, name: chat}, api: null, plan: small}`
				args := testArgs{XR: xr, Change: patch(t, toChat), Required: map[string][]testObject{requireProduct: {{Is: "modelProduct"}}, requireProxy: proxy()}}
				if tc.key != nil {
					key := composedIn(runArgs(t, args), nameKey)
					args.Observed = map[string]testObserved{
						nameKey: {testObject: settled(t, key, tc.key...), Keys: []string{keyAPIKey}, Details: map[string]string{keyName: text(key, "metadata", "name"), keyParentID: handle}},
					}
				}
				for _, p := range tc.access {
					maps.Copy(args.Change["spec"].(map[string]any), fields(patch(t, p), "spec"))
				}
				product := []testObject{patched(t, "modelProduct", tc.product...)}
				args.Required = map[string][]testObject{requireProduct: product, requireCurrentProduct: product, requireProxy: nil}
				if tc.proxy != nil {
					args.Required[requireProxy] = proxy(tc.proxy...)
				}
				rsp := runArgs(t, args)
				got := outcome{
					Accepted: conditionIn(rsp, TypeAccepted).GetReason(), Applied: conditionIn(rsp, TypeApplied).GetReason(),
					Ready: readyIn(rsp), Waits: waitsIn(rsp, "platform/chat"),
				}
				if spec := fields(composedIn(rsp, nameKey), "spec"); spec != nil {
					got.Key = map[bool]string{false: "on", true: "off"}[flag(spec, "suspended")] + text(spec, "forProvider", "expiresAt")
					if parent := text(spec, "forProvider", "parent", "id"); parent != handle {
						t.Errorf("the key is for %q", parent)
					}
				}
				if diff := cmp.Diff(tc.want, got); diff != "" {
					t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
				}
				if strings.Contains(rsp.String(), theToken) {
					t.Error("the response holds the key")
				}
			})
		}
	}
}

// No two accesses share a proxy, and the gateway takes every name.
func TestProxyNames(t *testing.T) {
	word := rapid.StringMatching(`[ab]([-.]?[ab]){0,30}`)
	rapid.Check(t, func(t *rapid.T) {
		a, b := rapid.SliceOfN(word, 4, 4).Draw(t, "a"), rapid.SliceOfN(word, 4, 4).Draw(t, "b")
		name := func(w []string) string { return proxyName(w[0], w[1], grant.Request{Namespace: w[2], Name: w[3]}) }
		if (name(a) == name(b)) != slices.Equal(a, b) || len(name(a)) > 53 || strings.Contains(name(a), "--") || strings.Contains(name(a), ".") {
			t.Errorf("the names are %q and %q", name(a), name(b))
		}
	})
}

// The gateway's LLM provider would refuse every call with a header that only the spec has.
func TestProxyKeepsHeaderUntilProviderHasTheNewOne(t *testing.T) {
	const edit = `spec: {forProvider: {globalPolicies: [{name: api-key-auth, params: {key: X-New, in: header}}]}}`
	for applied, want := range map[string]string{isFalse: "X-Provider-Key", isTrue: "X-New"} {
		rsp := modelProduct(t, settledProduct(t), nil, edit, `status: {conditions: [{type: Applied, status: "`+applied+`"}]}`)
		if got := text(composedIn(rsp, theProxy), "spec", "forProvider", "provider", "auth", "header"); got != want {
			t.Errorf("Applied=%s: want %s, got %s", applied, want, got)
		}
	}
}

func TestProxyTimeouts(t *testing.T) {
	for given, want := range map[string]map[string]any{
		`{timeout: 10m, idleTimeout: 0s}`: {"timeout": "10m", "idleTimeout": "0s"},
		`{timeout: 90s}`:                  {"timeout": "90s"},
		`{}`:                              nil,
	} {
		rsp := modelProduct(t, settledProduct(t), []string{`spec: {llm: {resilience: ` + given + `}}`})
		if diff := cmp.Diff(want, fields(composedIn(rsp, theProxy), "spec", "forProvider", "resilience")); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", given, diff)
		}
	}
}
