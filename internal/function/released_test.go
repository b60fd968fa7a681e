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
	"bytes"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/encoding/protojson"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/release"
)

// A releasedRun is a request to a release's function, and the specs that it composed.
type releasedRun struct {
	Case    string                     `json:"case"`
	Request json.RawMessage            `json:"request"`
	Specs   map[string]json.RawMessage `json:"specs"`
}

// correct applies the intended differences from the releases. The changelog must name each.
func (r releasedRun) correct() {
	maps.DeleteFunc(r.Specs, isUsageOfAccess)
	maps.DeleteFunc(r.Specs, isForOwner)
	for name, spec := range r.Specs {
		// A Subscription that is not deployed yet gets the policy that means what Never meant then.
		if name == "subscription" && !bytes.Contains(r.Request, []byte(`"deployed":true`)) {
			spec = bytes.Replace(spec, []byte(`"adoptionPolicy":"Never"`), []byte(`"adoptionPolicy":"IfExclusive"`), 1)
		}
		// A budget asks for uncompressed answers.
		const cost = `{"name":"llm-cost","version":"v1"}`
		const identity = `{"name":"set-headers","params":{"request":{"headers":[{"name":"Accept-Encoding","value":"identity"}]}},"version":"v1"}`
		r.Specs[name] = bytes.Replace(spec, []byte(cost+"]"), []byte(cost+","+identity+"]"), 1)
	}
}

// isUsageOfAccess matches the Usage that each access had. The product has one for all now.
func isUsageOfAccess(name string, _ json.RawMessage) bool {
	return strings.HasPrefix(name, prefixUsage) && !strings.HasPrefix(name, prefixAPIUsage)
}

// isForOwner matches the roster and the Usage of a denied request, which releases up to v0.5.0 lack.
// In v0.6.0, that Usage blocked the product's deletion.
func isForOwner(name string, spec json.RawMessage) bool {
	return name == nameRoster || bytes.Contains(spec, []byte("has a denied request"))
}

// For settled products and accesses, today's function composes the resources that every
// release did, with the same specs. Any difference would be a write at the gateway.
func TestReleasedComposites(t *testing.T) {
	current := func() []byte {
		cases := map[string]testArgs{}
		for _, xr := range []string{"access", "legacyAccess"} {
			cases[xr+"/approved"] = teamCase{access: []string{wantsGold}, product: []string{approved}, subscription: []string{specGold, hasGold}}.args(t, xr)
			cases[xr+"/approval-pending"] = teamCase{access: []string{wantsGold}}.args(t, xr)
			onGold := func(product string, subscription ...string) testArgs {
				return teamCase{access: []string{wantsGold}, product: []string{product}, subscription: append([]string{specGold, hasGold}, subscription...)}.args(t, xr)
			}
			cases[xr+"/denied"] = teamCase{access: []string{wantsGold}, product: []string{denied("gold")}}.args(t, xr)
			cases[xr+"/denied-in-use"] = onGold(denied("gold"))
			cases[xr+"/approval-expires"] = onGold(approvedUntil(future), recorded(grant.AnnotationApprovedUntil, future))
			cases[xr+"/approval-expired"] = onGold(approvedUntil(past), recorded(grant.AnnotationApprovedUntil, past))
			cases[xr+"/deprecated"] = teamCase{product: []string{deprecatedV1(distantSunset)}, subscription: []string{recorded(grant.AnnotationSunset, future)}}.args(t, xr)
			cases[xr+"/model"] = settledModelAccess(t, xr)
		}
		cases["product/denial-expiry-deprecation"] = productWithDecisions(t)
		cases["product/external-name"] = testArgs{
			XR: "product", Change: patch(t, `spec: {apis: [{name: v1, externalName: old, forProvider: {}}]}`),
			Observed: map[string]testObserved{"api-v1": {testObject: patched(t, "apiV1", owns("old"))}},
		}
		cases["product/model"] = testArgs{XR: "modelProduct", Observed: settledProduct(t), Required: map[string][]testObject{requireProvider: {{Is: "llmProvider"}}}}
		for _, name := range []string{"access/in-force", "access/own-token", "access/suspended", "access/legacy", "product/ready", "product/protected", "product/plan-shared"} {
			content, err := os.ReadFile(filepath.Join("testdata", name+".yaml"))
			if err != nil {
				t.Fatal(err)
			}
			tc := testCase{}
			if err := yaml.Unmarshal(content, &tc); err != nil {
				t.Fatal(err)
			}
			cases[name] = tc.Args
		}
		var out bytes.Buffer
		for _, name := range slices.Sorted(maps.Keys(cases)) {
			req, err := protojson.Marshal(request(t, cases[name]))
			if err != nil {
				t.Fatal(err)
			}
			if err := json.NewEncoder(&out).Encode(releasedRun{Case: name, Request: req, Specs: composedSpecs(t, req)}); err != nil {
				t.Fatal(err)
			}
		}
		return out.Bytes()
	}
	release.Each(t, "composites.jsonl", current, func(t *testing.T, frozen []byte) {
		t.Helper()
		for line := range bytes.Lines(frozen) {
			run := releasedRun{}
			if err := json.Unmarshal(line, &run); err != nil {
				t.Fatal(err)
			}
			run.correct()
			now := composedSpecs(t, run.Request)
			maps.DeleteFunc(now, isForOwner)
			// Releases up to v0.7.0 lack this ConfigMap. TestReleasedTerms compares it.
			delete(now, nameTerms)
			delete(run.Specs, nameTerms)
			if diff := cmp.Diff(run.Specs, now); diff != "" {
				t.Errorf("%s: -released, +now:\n%s", run.Case, diff)
			}
		}
	})
}

// The plugin reads the owner's list that the function of an earlier release has written, and loses no field.
func TestReleasedRosters(t *testing.T) {
	current := func() []byte {
		asksGold, expires := teamCase{access: []string{wantsGold, `spec: {purpose: demo}`}}, approvedUntil(future)
		var out bytes.Buffer
		for _, tc := range []struct {
			product string
			holder  testObject
		}{
			{asIs, composedBy(t, teamCase{})},
			{denied("bronze"), composedBy(t, teamCase{}, `status: {atProvider: {status: INACTIVE}}`)},
			{denied("gold"), composedBy(t, teamCase{}, `status: null`)},
			{expires, composedBy(t, teamCase{access: []string{wantsGold}, product: []string{expires}}, hasGold)},
		} {
			rsp := runArgs(t, testArgs{
				XR: "openProduct", Change: patched(t, "", tc.product, `metadata: {generation: 7}`).Change,
				Required: map[string][]testObject{requireAccesses: nil, requireOtherAccesses: {tc.holder}, requireRequests: {requestOf(t, asksGold)}},
			})
			if err := json.NewEncoder(&out).Encode(composedIn(rsp, nameRoster)); err != nil {
				t.Fatal(err)
			}
		}
		return out.Bytes()
	}
	release.Each(t, "rosters.jsonl", current, func(t *testing.T, frozen []byte) {
		t.Helper()
		for line := range bytes.Lines(frozen) {
			stored, roster := corev1.ConfigMap{}, grant.Roster{}
			if err := json.Unmarshal(line, &stored); err != nil {
				t.Fatal(err)
			}
			if want := grant.RosterName(stored.Labels[grant.LabelProduct]); stored.Name != want {
				t.Errorf("the list is in ConfigMap %s, but the plugin reads %s", stored.Name, want)
			}
			if err := json.Unmarshal([]byte(stored.Data[grant.RosterKey]), &roster); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(stored.Data[grant.RosterKey], encodeRoster(roster.Generation, roster.Accesses, roster.Former)); diff != "" {
				t.Errorf("-released, +read:\n%s", diff)
			}
		}
	})
}

// An unchanged product keeps the ConfigMap with the digest of its terms. Another digest would reconcile all accesses.
func TestReleasedTerms(t *testing.T) {
	current := func() []byte {
		args := productWithDecisions(t)
		// The digest covers the status of the APIs and plans, which have only now settled.
		args.Observed[nameTerms] = testObserved{testObject: settled(t, composedIn(runArgs(t, args), nameTerms))}
		return requestLine(t, args)
	}
	release.Each(t, "terms.jsonl", current, func(t *testing.T, frozen []byte) {
		t.Helper()
		for _, req := range parseRequests(t, frozen) {
			rsp, err := (&Function{}).RunFunction(t.Context(), req)
			if err != nil {
				t.Fatal(err)
			}
			stored := req.GetObserved().GetResources()[nameTerms].GetResource().AsMap()
			for _, path := range [][]string{{"metadata", "name"}, {"data", keyDigest}} {
				if was, is := text(stored, path...), text(composedIn(rsp, nameTerms), path...); was == "" || is != was {
					t.Errorf("the ConfigMap's %s is %q, and was %q", strings.Join(path, "."), is, was)
				}
			}
		}
	})
}

// The provider and the function are upgraded one after the other, so both must agree with a release's status.grant.
// The provider leaves it unchanged, and a settled access does not start to watch its product.
func TestReleasedGrants(t *testing.T) {
	current := func() []byte {
		tc := teamCase{
			access:  []string{wantsGold},
			product: []string{approvedUntil(future), denied("bronze")},
			subscription: []string{
				specGold, hasGold, `spec: {expiresAt: "` + future + `"}`,
				recorded(grant.AnnotationAccess, "web-shop"), recorded(grant.AnnotationApprovedUntil, future),
			},
		}
		req := request(t, tc.args(t, "access"))
		granted, err := json.Marshal(providersVeto(t, req).Grant)
		if err != nil {
			t.Fatal(err)
		}
		var product compositeResource[productSpec, productStatus]
		if err := decode(requiredIn(req, requireProduct), &product); err != nil {
			t.Fatal(err)
		}
		tc.subscription = append(tc.subscription, `status: {grant: `+string(granted)+`}`)
		args := tc.args(t, "access")
		terms := composedIn(runArgs(t, testArgs{XR: "openProduct"}), nameTerms)
		terms["data"] = map[string]any{keyDigest: termsDigest(product.Spec, product.Status)}
		args.Required[requireTerms] = []testObject{settled(t, terms)}
		return requestLine(t, args)
	}
	release.Each(t, "grants.jsonl", current, func(t *testing.T, frozen []byte) {
		t.Helper()
		for _, req := range parseRequests(t, frozen) {
			if v := providersVeto(t, req); v.Outdated || v.Grant == nil || v.Grant.ApprovedUntil != future {
				t.Errorf("want status.grant unchanged, with an approval until %s; got %+v", future, v.Grant)
			}
			watched := reconcile(t, req, reconcile(t, req, nil)).GetRequirements().GetResources()
			terms := text(requiredIn(req, requireTerms), "metadata", "name")
			if watched[requireProduct] != nil || watched[requireTerms].GetMatchName() != terms {
				t.Errorf("want the access to watch ConfigMap %s instead of its product, got %v", terms, watched)
			}
		}
	})
}

func requiredIn(req *fnv1.RunFunctionRequest, name string) map[string]any {
	return req.GetRequiredResources()[name].GetItems()[0].GetResource().AsMap()
}

// providersVeto returns the provider's answer about the Subscription in the request for an access.
func providersVeto(t *testing.T, req *fnv1.RunFunctionRequest) selfservice.Veto {
	t.Helper()
	namespace := &unstructured.Unstructured{Object: requiredIn(req, requireNamespace)}
	all, s := selfservice.NewCache(fake.NewClientBuilder().WithObjects(namespace).Build(), clock.RealClock{}), &v1alpha1.Subscription{}
	if err := all.SetProduct(&unstructured.Unstructured{Object: requiredIn(req, requireProduct)}); err != nil {
		t.Fatal(err)
	}
	if err := decode(req.GetObserved().GetResources()[nameSubscription].GetResource().AsMap(), s); err != nil {
		t.Fatal(err)
	}
	return all.Judge(t.Context(), s)
}

func requestLine(t *testing.T, args testArgs) []byte {
	t.Helper()
	var out bytes.Buffer
	req, err := protojson.Marshal(request(t, args))
	if err == nil {
		err = json.Compact(&out, req) // The spaces of protojson differ between builds.
	}
	if err != nil {
		t.Fatal(err)
	}
	return append(out.Bytes(), '\n')
}

func parseRequests(t *testing.T, lines []byte) (all []*fnv1.RunFunctionRequest) {
	t.Helper()
	for line := range bytes.Lines(lines) {
		req := &fnv1.RunFunctionRequest{}
		if err := protojson.Unmarshal(line, req); err != nil {
			t.Fatal(err)
		}
		all = append(all, req)
	}
	return all
}

// distantSunset is a deprecation whose sunset no test run reaches, because the function reads the real clock.
const distantSunset = `{sunset: "` + future + `", successor: v2, link: "https://example.org/books/v1"}`

// productWithDecisions returns a settled product with a denial, an expiring approval and a deprecated API.
func productWithDecisions(t *testing.T) testArgs {
	t.Helper()
	args := testArgs{
		XR: "product",
		Change: patched(t, "", approvedUntil(future), `spec: {denials: [{namespace: shop, name: kiosk, plan: gold, reason: Ask for bronze.}]}`, `
spec:
  apis:
  - name: v1
    deprecation: `+distantSunset+`
    forProvider: {displayName: Books, version: v1.0, context: /books/v1, upstream: {main: {url: http://books}}, operations: [{method: GET, path: /}]}
  - name: v2
    forProvider: {displayName: Books, version: v2.0, context: /books/v2, upstream: {main: {url: http://books}}, operations: [{method: GET, path: /}]}
  plans:
  - {name: gold, approval: Manual, forProvider: {throttleLimitCount: 10000, throttleLimitUnit: Hour}}
  - {name: bronze, forProvider: {planName: Bronze, throttleLimitCount: 100, throttleLimitUnit: Hour}}
`).Change,
		// Without this record, the header Deprecation would have the time of the test run.
		Observed: map[string]testObserved{"api-v1": {testObject: patched(t, "apiV1", recorded(AnnotationDeprecatedAt, past))}},
	}
	for name, r := range runArgs(t, args).GetDesired().GetResources() {
		args.Observed[name] = testObserved{testObject: settled(t, r.GetResource().AsMap())}
	}
	return args
}

// settledModelAccess returns an approved access to the model product, whose key is in force.
func settledModelAccess(t *testing.T, xr string) testArgs {
	t.Helper()
	handle := proxyName("platform", "chat", grant.Request{Namespace: "shop", Name: "web-shop"})
	product, proxy := []testObject{{Is: "modelProduct"}}, settled(t, settledProduct(t)[theProxy].Change, `status: {atProvider: {id: `+handle+`}}`)
	args := testArgs{
		XR:       xr,
		Change:   patch(t, `spec: {productRef: {namespace: platform, name: chat}, api: null, plan: small}`),
		Required: map[string][]testObject{requireProduct: product, requireCurrentProduct: product, requireProxy: {proxy}},
	}
	key := composedIn(runArgs(t, args), nameKey)
	args.Observed = map[string]testObserved{
		nameKey: {testObject: settled(t, key), Keys: []string{keyAPIKey}, Details: map[string]string{keyName: text(key, "metadata", "name"), keyParentID: handle}},
	}
	return args
}

// composedSpecs runs the function, and returns the specs of the desired resources by name.
func composedSpecs(t *testing.T, requestJSON []byte) map[string]json.RawMessage {
	t.Helper()
	req := &fnv1.RunFunctionRequest{}
	if err := protojson.Unmarshal(requestJSON, req); err != nil {
		t.Fatal(err)
	}
	rsp, err := (&Function{}).RunFunction(t.Context(), req)
	if err != nil {
		t.Fatal(err)
	}
	specs := map[string]json.RawMessage{}
	for name, r := range rsp.GetDesired().GetResources() {
		if specs[name], err = json.Marshal(r.GetResource().AsMap()["spec"]); err != nil {
			t.Fatal(err)
		}
	}
	maps.DeleteFunc(specs, isUsageOfAccess)
	return specs
}
