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
	"slices"
	"strings"
	"testing"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

// patch parses a merge patch for an object of testdata/objects.yaml.
func patch(t *testing.T, text string) map[string]any {
	t.Helper()
	var p map[string]any
	if err := yaml.Unmarshal([]byte(text), &p); err != nil {
		t.Fatal(err)
	}
	return p
}

func runArgs(t *testing.T, args testArgs) *fnv1.RunFunctionResponse {
	t.Helper()
	got, err := (&Function{}).RunFunction(t.Context(), request(t, args))
	if err != nil {
		t.Fatal(err)
	}
	return got
}

// The status of an access, and of a claim, is what the gateway has, not what is asked for.
func TestStatusIsWhatIsApplied(t *testing.T) {
	const (
		asksGold = `
metadata: {generation: 3, annotations: {access.apiplatform.crossplane.io/plan: gold}}
spec: {forProvider: {subscriptionPlanIdRef: {name: books.gold}}}
`
		refused     = `status: {conditions: [{type: Applied, status: "False", reason: LegacyGateway, observedGeneration: 3}]}`
		onlyGold    = `spec: {plans: [{name: gold}]}`
		wasAsBefore = "\nstatus: {plan: gold, secret: {name: web-shop, token: Generated}}"
	)
	type shown struct{ Plan, Secret, Token, PlanRef string }
	cases := map[string]struct {
		access, subscription, product string
		unpublished                   bool
		want                          shown
	}{
		"NotPassedOnYet": {access: `spec: {plan: gold}`, want: shown{"bronze", "web-shop", tokenGenerated, "books.gold"}},
		"Pending":        {access: `spec: {plan: gold}`, subscription: asksGold, want: shown{"bronze", "web-shop", tokenGenerated, "books.gold"}},
		"Refused": {
			access: `spec: {plan: gold}` + wasAsBefore, subscription: asksGold + refused,
			want: shown{"bronze", "web-shop", tokenGenerated, "books.gold"},
		},
		"Applied": {
			access: `spec: {plan: gold}`, subscription: asksGold + `status: {conditions: [{type: Applied, status: "True", observedGeneration: 3}]}`,
			want: shown{"gold", "web-shop", tokenGenerated, "books.gold"},
		},
		"SharedPlan": {
			access: `spec: {plan: gold}`, subscription: asksGold + refused, product: `spec: {plans: [{name: gold}, {name: basic, subscriptionPlanRef: {name: books.bronze}}]}`,
			want: shown{"basic", "web-shop", tokenGenerated, "books.gold"},
		},
		"WithdrawnPlan":       {access: `spec: {plan: gold}`, subscription: asksGold + refused, product: onlyGold, want: shown{"bronze", "web-shop", tokenGenerated, "books.gold"}},
		"BackToWithdrawnPlan": {subscription: asksGold + refused, product: onlyGold, want: shown{"bronze", "web-shop", tokenGenerated, "books.bronze"}},
		"ForeignPlan": {
			subscription: `status: {atProvider: {subscriptionPlanId: other-id, subscriptionPlanName: null}, conditions: []}`,
			want:         shown{"other-id", "web-shop", tokenGenerated, "books.bronze"},
		},
		"KnownByName": {
			subscription: `status: {atProvider: {subscriptionPlanId: other-id, subscriptionPlanName: books.gold}, conditions: []}`,
			want:         shown{"gold", "web-shop", tokenGenerated, "books.bronze"},
		},
		"NotCreated": {subscription: `status: null`, want: shown{"", "web-shop", tokenGenerated, "books.bronze"}},
		"OwnTokenRefused": {
			access:       `spec: {tokenSecretRef: {name: mine}}` + wasAsBefore,
			subscription: "metadata: {generation: 3}\nspec: {forProvider: {subscriptionTokenSecretRef: {name: mine}}}\n" + refused,
			want:         shown{"bronze", "web-shop", tokenGenerated, "books.bronze"},
		},
		"OwnTokenApplied": {
			access:       `spec: {tokenSecretRef: {name: mine}}` + wasAsBefore,
			subscription: `spec: {forProvider: {subscriptionTokenSecretRef: {name: mine}}}`,
			want:         shown{"bronze", "web-shop", tokenOwn, "books.bronze"},
		},
		"OtherSecretRefused": {
			access: `spec: {secretName: taken}` + wasAsBefore, subscription: `spec: {writeConnectionSecretToRef: {name: taken}}`, unpublished: true,
			want: shown{"bronze", "web-shop", tokenGenerated, "books.bronze"},
		},
		"OtherSecretWritten": {
			access: `spec: {secretName: other}` + wasAsBefore, subscription: `spec: {writeConnectionSecretToRef: {name: other}}`,
			want: shown{"bronze", "other", tokenGenerated, "books.bronze"},
		},
	}
	for name, tc := range cases {
		for _, xr := range []string{"access", "legacyAccess"} {
			t.Run(name+"/"+xr, func(t *testing.T) {
				sub := testObserved{testObject: testObject{Is: "subscription", Change: patch(t, tc.subscription)}}
				if !tc.unpublished {
					sub.Keys = []string{keyToken, keySubscriptionID, keyAPIID}
				}
				desired := runArgs(t, testArgs{
					XR: xr, Change: patch(t, tc.access),
					Observed: map[string]testObserved{nameSubscription: sub},
					Required: map[string][]testObject{
						requireProduct: {{Is: "product", Change: patch(t, tc.product)}},
						requirePlans:   {{Is: "goldAtGateway"}, {Is: "bronzeAtGateway"}},
					},
				}).GetDesired()
				status := fields(desired.GetComposite().GetResource().AsMap(), "status")
				got := shown{
					text(status, "plan"), text(status, "secret", "name"), text(status, "secret", "token"),
					text(desired.GetResources()[nameSubscription].GetResource().AsMap(), "spec", "forProvider", "subscriptionPlanIdRef", "name"),
				}
				if diff := cmp.Diff(tc.want, got); diff != "" {
					t.Errorf("-want, +got:\n%s", diff)
				}
				if summary := text(status, "summary"); !strings.HasPrefix(summary, tc.want.Plan) {
					t.Errorf("the summary is %q", summary)
				}
			})
		}
	}
}

// A product is protected once its Usage is ready, not once that is asked for.
func TestProtectedOnceTheUsageIsReady(t *testing.T) {
	for want, observed := range map[fnv1.Status]map[string]testObserved{
		fnv1.Status_STATUS_CONDITION_UNKNOWN: nil,
		fnv1.Status_STATUS_CONDITION_TRUE:    {nameProtection: {testObject: testObject{Is: "usage"}}},
	} {
		conditions := runArgs(t, testArgs{XR: "product", Change: patch(t, `spec: {protected: true}`), Observed: observed}).GetConditions()
		if got := conditions[slices.IndexFunc(conditions, func(c *fnv1.Condition) bool { return c.GetType() == TypeProtected })]; got.GetStatus() != want {
			t.Errorf("want %s %s, got %v", TypeProtected, want, got)
		}
	}
}
