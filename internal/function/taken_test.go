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
	"maps"
	"slices"
	"strings"
	"testing"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

const notComposed = `metadata: {annotations: null}`

func looksUpName(requirement string) bool {
	return strings.HasPrefix(requirement, requireNamePrefix) || requirement == requireReferredAPI || requirement == requireReferredPlan
}

func lookedUpNames(rsp *fnv1.RunFunctionResponse) (names []string) {
	for requirement, s := range rsp.GetRequirements().GetResources() {
		if looksUpName(requirement) {
			names = append(names, s.GetKind()+" "+s.GetNamespace()+"/"+s.GetMatchName())
		}
	}
	slices.Sort(names)
	return names
}

// withExisting runs the function in a cluster that already has some of the objects which it composes.
func withExisting(t *testing.T, args testArgs, change string, names ...string) (free, rsp *fnv1.RunFunctionResponse) {
	t.Helper()
	free = reconcile(t, request(t, args), nil)
	args.Required = maps.Collect(maps.All(args.Required))
	for _, name := range names {
		args.Required[requireNamePrefix+name] = []testObject{settled(t, composedIn(free, name), change)}
	}
	return free, reconcile(t, request(t, args), nil)
}

func leftOut(free, rsp *fnv1.RunFunctionResponse) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(free.GetDesired().GetResources())), func(name string) bool {
		return rsp.GetDesired().GetResources()[name] != nil
	})
}

// contract: R15
func TestTakenNames(t *testing.T) {
	product, model := testArgs{XR: "product"}, testArgs{XR: "modelProduct", Required: map[string][]testObject{requireProvider: {{Is: "llmProvider"}}}}
	modelAccess := settledModelAccess(t, "access")
	modelAccess.Observed = nil
	const providerKey = prefixProviderKey + "gpt"
	for name, tc := range map[string]struct {
		args testArgs
		// The function leaves out the taken resources, and those that depend on them.
		taken, dependent []string
		says             string
	}{
		"API":  {product, []string{"api-v1"}, []string{"usage-of-api-v1"}, `RestApi "books.v1" already exists`},
		"Plan": {product, []string{"plan-gold"}, nil, `SubscriptionPlan "books.gold" already exists`},
		"AllPlans": {product, []string{"plan-bronze", "plan-gold"}, []string{"api-v1", "api-v2", "usage-of-api-v1", "usage-of-api-v2"},
			`SubscriptionPlan "books.bronze" already exists`},
		"Roster":      {product, []string{nameRoster}, nil, `ConfigMap "apiplatform-accesses-books" already exists`},
		"Terms":       {product, []string{nameTerms}, nil, `ConfigMap "apiplatform-terms-books" already exists`},
		"Proxy":       {model, []string{theProxy}, nil, `LlmProxy "chat-shop-web-shop-28137e63d74cab4a" already exists`},
		"ProviderKey": {model, []string{providerKey}, []string{theProxy}, `ApiKey "chat-provider-99b2fe3d05dccb6d" already exists`},
		"TeamsKey":    {modelAccess, []string{nameKey}, nil, `already exists, and no composition made it`},
	} {
		t.Run(name, func(t *testing.T) {
			free, rsp := withExisting(t, tc.args, notComposed, tc.taken...)
			if diff := cmp.Diff(slices.Sorted(slices.Values(slices.Concat(tc.taken, tc.dependent))), leftOut(free, rsp)); diff != "" {
				t.Errorf("left out (-want +got):\n%s", diff)
			}
			if status := statusIn(rsp); readyIn(rsp) || status["reason"] != reasonConflict || !strings.Contains(text(status, "message"), tc.says) {
				t.Errorf("Ready is %t, and status says %s: %s", readyIn(rsp), status["reason"], status["message"])
			}
			if free, restored := withExisting(t, tc.args, `{}`, tc.taken...); len(leftOut(free, restored)) > 0 {
				t.Errorf("restored resources are left out: %v", leftOut(free, restored))
			}
		})
	}
}

// contract: R15
func TestAPIsDoNotStartToOfferATakenPlan(t *testing.T) {
	for name, tc := range map[string]struct {
		observed map[string]testObserved
		want     []string
	}{
		"New":           {want: []string{"books.bronze"}},
		"OfferedBefore": {map[string]testObserved{"api-v1": {testObject: testObject{Is: "apiV1"}}}, []string{"books.bronze", "books.gold"}},
	} {
		_, rsp := withExisting(t, testArgs{XR: "product", Observed: tc.observed}, notComposed, "plan-gold")
		var got []string
		for _, ref := range objects(composedIn(rsp, "api-v1"), "spec", "forProvider", "subscriptionPlanRefs") {
			got = append(got, text(ref, "name"))
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: the API offers %v, want %v", name, got, tc.want)
		}
	}
}

// The APIs need a plan, or they would accept every plan of the gateway.
//
// contract: R15
func TestPlanRenamedToATakenNameStays(t *testing.T) {
	args := testArgs{XR: "product", Required: map[string][]testObject{requireAccesses: nil}}
	before := reconcile(t, request(t, args), nil)
	args.Change, args.Observed = patch(t, `spec: {plans: [{name: silver, forProvider: {}}]}`), map[string]testObserved{}
	for _, name := range []string{"api-v1", "plan-bronze", "plan-gold"} {
		args.Observed[name] = testObserved{testObject: settled(t, composedIn(before, name))}
	}
	_, rsp := withExisting(t, args, notComposed, "plan-silver")
	refs := objects(composedIn(rsp, "api-v1"), "spec", "forProvider", "subscriptionPlanRefs")
	if len(refs) != 2 || len(composedIn(rsp, "plan-bronze")) == 0 {
		t.Errorf("the API offers %v, and the former plan is %v", refs, composedIn(rsp, "plan-bronze"))
	}
}

// contract: R15
func TestNoAccessToATakenName(t *testing.T) {
	foreign := []testObject{patched(t, "settled", notComposed)}
	for _, requirement := range []string{requireReferredAPI, requireReferredPlan} {
		args := testArgs{XR: "access", Required: map[string][]testObject{requireProduct: {{Is: "product"}}, requirement: foreign}}
		if rsp := reconcile(t, request(t, args), nil); len(composedIn(rsp, nameSubscription)) > 0 || conditionIn(rsp, TypeAccepted).GetReason() != reasonProductNotReady {
			t.Errorf("%s: a new access says %v", requirement, conditionIn(rsp, TypeAccepted))
		}
	}

	rsp := reconcile(t, request(t, testArgs{
		XR: "access", Change: patch(t, `spec: {plan: gold, suspended: true}`),
		Observed: map[string]testObserved{nameSubscription: {testObject: testObject{Is: "subscription"}}},
		Required: map[string][]testObject{requireProduct: {{Is: "product"}}, requireReferredPlan: foreign},
	}), nil)
	if got := fields(composedIn(rsp, nameSubscription), "spec", "forProvider"); text(got, "subscriptionPlanIdRef", "name") != "books.bronze" || got["status"] != string(grant.Inactive) {
		t.Errorf("an access that asks for a taken plan and a suspension gets %v", got)
	}

	model := settledModelAccess(t, "access")
	model.Observed, model.Required[requireProxy] = nil, []testObject{settled(t, model.Required[requireProxy][0].Change, notComposed)}
	if rsp := reconcile(t, request(t, model), nil); len(composedIn(rsp, nameKey)) > 0 {
		t.Error("an access gets a key for somebody else's LlmProxy")
	}
}

// contract: R15
func TestOnlyNewNamesAreLookedUp(t *testing.T) {
	const withIDs = `status: {apis: [{name: v1, restApi: books.v1, id: books.v1}], plans: [{name: bronze, subscriptionPlan: books.bronze, id: plan-id-1}]}`
	for name, tc := range map[string]struct {
		args testArgs
		want []string
	}{
		"NewProduct": {testArgs{XR: "product", Required: map[string][]testObject{requireAccesses: nil}}, []string{
			"ConfigMap shop/apiplatform-accesses-books", "ConfigMap shop/apiplatform-terms-books",
			"RestApi shop/books.v1", "RestApi shop/books.v2", "SubscriptionPlan shop/books.bronze", "SubscriptionPlan shop/books.gold",
		}},
		"AccessToNewProduct":   {testArgs{XR: "access", Required: map[string][]testObject{requireProduct: {{Is: "product"}}}}, []string{"RestApi shop/books.v1", "SubscriptionPlan shop/books.bronze"}},
		"AccessToReadyProduct": {args: testArgs{XR: "access", Required: map[string][]testObject{requireProduct: {patched(t, "product", withIDs)}}}},
		"AccessFromElsewhere":  {args: teamCase{}.args(t, "access")},
		"SettledProduct":       {args: productWithDecisions(t)},
		"SettledAccess":        {args: settledAccess()},
		"SettledModelAccess":   {args: settledModelAccess(t, "access")},
	} {
		if diff := cmp.Diff(tc.want, lookedUpNames(runArgs(t, tc.args))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
