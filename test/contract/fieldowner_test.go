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

package contract

import (
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// apply a manifest on the server's side, as a GitOps tool does, without forcing conflicts.
func (w *world) apply(manifest string) *unstructured.Unstructured {
	w.t.Helper()
	o := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(manifest), o); err != nil {
		w.t.Fatal(err)
	}
	o.SetNamespace(w.ns)
	if err := w.kube.Apply(w.t.Context(), client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("git")); err != nil {
		w.t.Fatal(err)
	}
	return o
}

// The provider changes no spelling in a spec and owns none of its fields, so the same
// manifest can be applied again.
//
// contract: A12
func TestSpecBelongsToItsAuthor(t *testing.T) {
	t.Parallel()
	const head = "apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nmetadata: {name: one}\n"
	const config = "  providerConfigRef: {kind: ProviderConfig, name: gateway}\n"
	for name, tc := range map[string]struct {
		object   resource.Managed
		manifest string
	}{
		"TimeWithOffset": {&gatewayv1alpha1.SubscriptionPlan{}, head + "kind: SubscriptionPlan\nspec:\n" + config +
			`  forProvider: {planName: Trial, expiryTime: "2031-01-01T05:30:00+05:30"}`},
		"TimeWithFraction": {&gatewayv1alpha1.SubscriptionPlan{}, head + "kind: SubscriptionPlan\nspec:\n" + config +
			`  forProvider: {planName: Trial, expiryTime: "2031-01-01T00:00:00.500Z"}`},
		"EmptyListsAndMaps": {&gatewayv1alpha1.RestApi{}, head + "kind: RestApi\nspec:\n" + config + `  forProvider:
    displayName: shop
    version: v1.0
    context: /shop
    upstream: {main: {url: "http://shop.example.org"}}
    operations: [{method: GET, path: /x, policies: []}]
    policies: []
    subscriptionPlans: []
    labels: {}`},
		"Subscription": {&gatewayv1alpha1.Subscription{}, head + "kind: Subscription\nspec:\n" + config + `  writeConnectionSecretToRef: {name: one}
  forProvider: {apiId: api, applicationId: ""}`},
	} {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.InPlace, func(t *testing.T, w *world) {
				w.gw.AddAPI("api")
				first := w.apply(tc.manifest)
				tc.object.SetNamespace(w.ns)
				tc.object.SetName("one")
				w.ready(tc.object)

				again := w.apply(tc.manifest)
				if diff := cmp.Diff(first.Object["spec"], again.Object["spec"]); diff != "" || again.GetGeneration() != 1 {
					t.Errorf("generation %d; spec: -applied +stored:\n%s", again.GetGeneration(), diff)
				}
				for _, m := range again.GetManagedFields() {
					if m.Manager != "git" && strings.Contains(m.FieldsV1.String(), `"f:spec"`) {
						t.Errorf("%s owns %s", m.Manager, m.FieldsV1)
					}
				}
			})
		})
	}

	t.Run("LateInitialisation", func(t *testing.T) {
		in(t, emulator.InPlace, func(t *testing.T, w *world) {
			made, _ := w.gw.AddPlan("Trial")
			w.gw.Do(http.MethodPut, "/subscription-plans/"+made.ID, map[string]any{"expiryTime": "2031-01-01T00:00:00Z"})
			manifest := "apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nkind: SubscriptionPlan\n" +
				"metadata: {name: one, annotations: {crossplane.io/external-name: " + made.ID + "}}\nspec:\n" + config +
				`  forProvider: {planName: Trial, expiryTime: "2031-01-01T05:30:00+05:30"}`
			w.apply(manifest)
			w.ready(w.plan("one", "Trial"))

			got, _, _ := unstructured.NestedMap(w.apply(manifest).Object, "spec", "forProvider")
			want := map[string]any{"planName": "Trial", "expiryTime": "2031-01-01T05:30:00+05:30", "status": "ACTIVE", "stopOnQuotaReach": true}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
		})
	})
}
