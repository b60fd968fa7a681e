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
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

func TestCatalogue(t *testing.T) {
	at := func(is, observed string) testObserved {
		return testObserved{testObject: testObject{Is: is, Change: patch(t, `status: {atProvider: `+observed+`}`)}}
	}
	status := statusIn(runArgs(t, testArgs{
		XR:     "product",
		Change: patch(t, `spec: {plans: [{name: gold, approval: Manual}, {name: bronze}, {name: new}, {name: free, subscriptionPlanRef: {name: shared}}]}`),
		Observed: map[string]testObserved{
			"api-v1":      at("apiV1", `{id: books.v1, context: /books/v1.0}`),
			"plan-bronze": at("planBronze", `{id: plan-id-1, throttleLimitCount: 100, throttleLimitUnit: Min}`),
			"plan-gold":   at("planGold", `{id: plan-id-2, throttleLimitCount: 30000000, throttleLimitUnit: Month}`),
		},
		Required: map[string][]testObject{"plan-free": {{Is: "goldAtGateway"}}},
	}))
	want := map[string]any{"apis": "v1, v2", "plans": "bronze (100/Min), free (unlimited), gold (30000000/Month, needs approval), new (not ready)"}
	if diff := cmp.Diff(want, fields(status, "catalogue")); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
	var read productStatus
	if err := decode(status, &read); err != nil {
		t.Fatal(err)
	}
	if api := partOf(read.APIs, "books.v1"); api.ID != "books.v1" || api.Context != "/books/v1.0" || api.Header != defaultHeader {
		t.Errorf("an access reads %+v", api)
	}
	if deployed, missing := partOf(read.Plans, "shared"), partOf(read.APIs, "books.v2"); deployed.ID != "plan-id-2" || missing.ID != "" {
		t.Errorf("an access reads %+v and %+v", deployed, missing)
	}
}

func TestCatalogueShowsAllWindows(t *testing.T) {
	status := statusIn(runArgs(t, testArgs{
		XR: "product", Change: patch(t, `spec: {plans: [{name: gold}]}`),
		Observed: map[string]testObserved{"plan-gold": {testObject: testObject{Is: "planGold", Change: patch(t, `status: {atProvider: {id: plan-id-2, throttleLimitCount: 100, throttleLimitUnit: Min,
  conditions: [{type: request-count, params: {limits: [{count: 100, timeAmount: 1, timeUnit: MINUTE}, {count: 1000, timeAmount: 7, timeUnit: DAY}]}}]}}`)}}},
	}))
	if got, want := text(status, "catalogue", "plans"), "gold (100/Min and 1000/7Day)"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// An access's Secret gets the header that the gateway reads, whatever the RestApi's spec asks for.
func TestUnappliedHeaderIsNotOffered(t *testing.T) {
	const edited = `metadata: {generation: 2}, spec: {forProvider: {policies: [{name: subscription-validation, params: {subscriptionKeyHeader: New}}]}}`
	for name, tc := range map[string]struct{ observed, applied, context, header string }{
		"Refused":         {`, subscriptionKeyHeader: Old`, `status: "False"`, "/old", "Old"},
		"Expression":      {`, subscriptionKeyHeader: ""`, `status: "False"`, "/old", ""},
		"ReleasedRefused": {``, `status: "False"`, "", ""},
		"ReleasedPaused":  {``, `status: "True", observedGeneration: 1`, "", ""},
		"ReleasedApplied": {``, `status: "True", observedGeneration: 2`, "/old", "New"},
	} {
		api := patch(t, fmt.Sprintf(`{%s, status: {atProvider: {id: books, context: /old%s}, conditions: [{type: Applied, %s}]}}`, edited, tc.observed, tc.applied))
		if got := apiDetails(api); got["id"] != "books" || got["context"] != tc.context || got["header"] != tc.header {
			t.Errorf("%s: the product offers %v", name, got)
		}
	}
}

func TestTokenHeader(t *testing.T) {
	for api, want := range map[string]string{
		`policies: [{name: subscription-validation}]`: defaultHeader,
		`policies: [{name: other, params: {subscriptionKeyHeader: A}}, {name: subscription-validation, params: {subscriptionKeyHeader: X-Key}}]`: "X-Key",
		`operations: [{}, {policies: [{name: subscription-validation, params: {subscriptionKeyHeader: X-Key}}]}]`:                                "X-Key",
		`policies: [{name: subscription-validation, params: {subscriptionKeyHeader: '{{ env "HEADER" }}'}}]`:                                     "",
	} {
		if got := tokenHeader(patch(t, api)); got != want {
			t.Errorf("%s: want %q, got %q", api, want, got)
		}
	}
}

// The status lists the oldest requests that still wait, and counts all of them.
func TestWaiting(t *testing.T) {
	request := func(name, plan string, second int) testObject {
		return testObject{Is: "usage", Change: patch(t, fmt.Sprintf(`metadata: {creationTimestamp: "2020-01-01T00:00:%02dZ", annotations: {%s: %s, %s: %s}}`,
			second, grant.AnnotationAccess, name, grant.AnnotationPlan, plan))}
	}
	requests := []testObject{request("web-shop", "gold", 0), request("automatic", "bronze", 0), request("app-1", "gold", 59)}
	for i := 30; i > 0; i-- {
		requests = append(requests, request(fmt.Sprintf("app-%d", i), "gold", i))
	}
	rsp := runArgs(t, testArgs{XR: "openProduct", Change: patch(t, approved), Required: map[string][]testObject{requireRequests: requests, requireAccesses: nil}})
	waiting := objects(statusIn(rsp), "waiting")
	if total := statusIn(rsp)["waitingCount"]; len(waiting) != maxWaiting || total != 30.0 {
		t.Fatalf("%d of %v requests are listed", len(waiting), total)
	}
	if diff := cmp.Diff(map[string]any{"namespace": "shop", "name": "app-1", "plan": "gold"}, waiting[0]); diff != "" {
		t.Errorf("the oldest request: -want, +got:\n%s", diff)
	}

	if since := statusIn(rsp)["waitingSince"]; since != "2020-01-01T00:00:01Z" {
		t.Errorf("the oldest request was made at %v", since)
	}

	// The product's selector matches the Usage of a waiting access.
	usage := teamCase{access: []string{wantsGold}}.run(t, "access").GetDesired().GetResources()[prefixRequest+"platform/books"].GetResource().AsMap()
	for key, want := range rsp.GetRequirements().GetResources()[requireRequests].GetMatchLabels().GetLabels() {
		if got := text(usage, "metadata", "labels", key); got != want {
			t.Errorf("label %s: want %q, got %q", key, want, got)
		}
	}
}

// A removed API or plan stays for an access in another namespace, even if their IDs tell nothing.
func TestUsersInOtherNamespaces(t *testing.T) {
	rsp := runArgs(t, testArgs{
		XR: "product", Change: patch(t, `spec: {apis: [{name: v2, forProvider: {}}], plans: [{name: gold}]}`),
		Observed: map[string]testObserved{"api-v1": {testObject: testObject{Is: "apiV1"}}},
		Required: map[string][]testObject{requireAccesses: nil, requireOtherAccesses: {
			{Is: "teamSubscription", Change: patch(t, `{spec: {forProvider: {apiId: handle}}, status: null}`)},
		}},
	})
	for _, want := range []string{`API "v1" is kept: 1 access uses it`, `plan "bronze" is kept: 1 access uses it`} {
		if got := conditionIn(rsp, TypeWithdrawn).GetMessage(); !strings.Contains(got, want) {
			t.Errorf("want %q in %q", want, got)
		}
	}
}
