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

package commits

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const productCRD = "testdata/apiproducts.yaml"

const (
	protectedProduct = `
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata: {name: maps}
spec:
  protected: true
  apis:
  - name: v1
    forProvider:
      displayName: Maps
      version: v1.0
      context: /maps
      upstream: {main: {url: "https://maps.example.org"}}
      operations: [{method: GET, path: /}]
      policies: [{name: subscription-validation, version: v1}]
  plans: [{name: free, forProvider: {}}]
`
	importedPartner = `
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata: {name: the-partner, annotations: {crossplane.io/external-name: made-by-hand}}
spec:
  forProvider: {apiIdRef: {name: the-api}, applicationId: partner, subscriptionTokenSecretRef: {name: values, key: token}}
`
	// The Subscription has its plan's name, so that one commit.waits names both.
	subscriberOfObservedPlan = `
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata: {name: platinum}
spec:
  forProvider: {apiIdRef: {name: the-api}, subscriptionPlanIdRef: {name: platinum}, applicationId: team}
  writeConnectionSecretToRef: {name: team}
`
	planOfPlatform = `
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata: {name: platform}
spec: {adoptionPolicy: IfUnique, forProvider: {planName: Platinum}}
`
)

// gateCommits returns the commits at which diff has to stop a loss, warn of one, or leave the way back open.
func gateCommits(t *testing.T) map[string]commit {
	t.Helper()
	partner := parse(t, importedPartner)
	api := estate(t).around(t, "the-partner").without(partner).patch(t, "the-api", `spec: {forProvider: {subscriptionPlanRefs: []}}`)

	imported := api.with(partner)
	mistyped := commit{content: imported.replace(t, "token-of-a-partner", "another-token"), fails: "the-partner", calls: map[string]string{"the-partner": refused}}

	observed := api.with(example(t, "subscriptionplan/observe.yaml")).with(parse(t, subscriberOfObservedPlan))
	books := estate(t).around(t, "the-partner")
	withoutAPI := commit{
		content: books.only(func(o *unstructured.Unstructured) bool { return o.GetName() != "the-api" }),
		waits:   "the-partner", calls: map[string]string{"the-partner": refused},
	}
	return map[string]commit{
		"Revert-prune-of-api-with-a-customer": {
			history: after(books), atGateway: addCustomer, lastCommits: []commit{withoutAPI},
			content: books, passesGate: true, gate: "resume", diffSays: "it was soft-deleted", keepsCredentials: true,
			finding: unowned, notes: []string{"policies"},
		},
		"Rename-api-with-a-customer": {
			history: after(books), atGateway: addCustomer, content: books.replace(t, "name: the-api\n", "name: the-api-2\n"), keepsCredentials: true,
			finding: unowned, notes: []string{"policies"},
		},
		"Prune-namespace-of-protected-product": {
			history: after(defaultConfig(t).with(parse(t, protectedProduct))), content: defaultConfig(t), prunesNamespace: true,
			gate: "refused", diffSays: "it is deleted with its Namespace",
		},
		"Revert-imported-token-on-legacy": {
			history: after(api), legacy: true, atGateway: addPartner, lastCommits: []commit{{content: imported}, mistyped},
			content: imported, passesGate: true, mends: "the-partner",
		},
		"Adopt-observed-plan": {
			history: after(api), atGateway: addPlan("Platinum"), lastCommits: []commit{{content: observed}},
			content: observed.with(parse(t, planOfPlatform)), diffSays: "Subscription adopt-observed-plan/platinum", waits: "platinum",
		},
	}
}

func addPartner(s *site) {
	made, ok := s.gateway().AddSubscription(emulator.Subscription{APIHandle: "the-api", ApplicationID: "partner"}, "token-of-a-partner")
	if !ok {
		s.t.Fatal("cannot add the partner's subscription")
	}
	s.ids = append(s.ids, "made-by-hand", made.ID)
}

// addCustomer makes a key that no resource can create again, so that a deletion has to keep the API.
func addCustomer(s *site) {
	if !s.gateway().AddAPIKey("/rest-apis/the-api", "by-hand", "key-of-a-customer-0123456789-0123456789") {
		s.t.Fatal("cannot add the customer's key")
	}
}
