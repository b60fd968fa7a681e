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
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/leaked"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// Git has a Subscription and an ApiKey with their values, which have leaked. No way of applying Git again
// brings a value back.
//
// contract: S50
func TestLeakOutlastsGitOps(t *testing.T) {
	inBoth(t, func(t *testing.T, w *world) {
		const (
			token, key = "the-token-in-git", "the-key-in-git-which-is-long-enough-for-the-gateway"
			head       = "apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nmetadata: {name: shop}\n"
			config     = "providerConfigRef: {kind: ProviderConfig, name: gateway}"
		)
		keyed := w.api("keyed")
		keyed.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{needsKey}
		framework.Create(w.t, w.kube, keyed)
		w.ready(keyed)
		w.gw.AddAPI("books")
		git := []string{
			"apiVersion: v1\nkind: Secret\nmetadata: {name: values}\nstringData: {token: " + token + ", apiKey: " + key + "}",
			head + "kind: Subscription\nspec: {" + config + ", forProvider: {apiId: books, applicationId: shop, status: ACTIVE, subscriptionTokenSecretRef: {name: values}}}",
			head + "kind: ApiKey\nspec: {" + config + ", forProvider: {parent: {kind: RestApi, idRef: {name: keyed}}, apiKeySecretRef: {name: values}}}",
		}
		var applied []*unstructured.Unstructured
		for _, manifest := range git {
			applied = append(applied, w.apply(manifest))
		}
		s, k := &gatewayv1alpha1.Subscription{ObjectMeta: w.named("shop")}, &gatewayv1alpha1.ApiKey{ObjectMeta: w.named("shop")}
		works := func(token, key string) (bool, bool) {
			return w.gw.LetThrough("books", token), w.gw.CallWith(emulator.RestAPIs, keyed.Status.AtProvider.ID, key).Status == http.StatusOK
		}
		await := func(want bool, token, key string) {
			t.Helper()
			framework.Eventually(w.t, patience, fmt.Sprintf("both values work: %t", want), func() error {
				if tokenWorks, keyWorks := works(token, key); tokenWorks != want || keyWorks != want {
					return fmt.Errorf("the token works: %t, the key: %t", tokenWorks, keyWorks)
				}
				return nil
			})
		}
		// reconciled has the provider look at both resources again, which must open neither.
		reconciled := func(after string) {
			t.Helper()
			for o, handled := range map[client.Object]func() string{s: func() string { return s.Status.LastHandledReconcileAt }, k: func() string { return k.Status.LastHandledReconcileAt }} {
				w.annotate(o, "test", "crossplane.io/reconcile-requested-at", after)
				framework.Eventually(w.t, patience, "it is reconciled after "+after, func() error {
					if err := w.get(o); err != nil || handled() != after {
						return errors.Join(err, errNotYet)
					}
					return nil
				})
			}
			w.refused(s, gatewayv1alpha1.ReasonCredentialLeaked)
			w.refused(k, gatewayv1alpha1.ReasonCredentialLeaked)
			if tokenWorks, keyWorks := works(token, key); tokenWorks || keyWorks {
				t.Fatalf("after %s the token works: %t, the key: %t", after, tokenWorks, keyWorks)
			}
		}
		w.ready(s, k)
		await(true, token, key)

		w.annotate(s, "apiplatform-incident", gatewayv1alpha1.AnnotationLeaked, leak.Fingerprint(token))
		w.annotate(k, "apiplatform-incident", gatewayv1alpha1.AnnotationLeaked, leak.Fingerprint(key))
		await(false, token, key)

		// Flux applies on the server. It also removes the fields of managers that it takes over.
		for _, manifest := range git {
			w.apply(manifest)
		}
		reconciled("an apply")

		// Argo CD with Replace=true sends the manifest whole, which drops all annotations and the finalizer.
		for _, o := range applied[1:] {
			framework.Eventually(w.t, patience, o.GetKind()+" is replaced", func() error {
				if err := w.get(o); err != nil {
					return err
				}
				o.SetAnnotations(nil)
				o.SetFinalizers(nil)
				return w.kube.Update(t.Context(), o)
			})
		}
		reconciled("a replace")
		w.restart()
		reconciled("a restart")

		const newToken, newKey = "new-" + token, "new-" + key
		values := &corev1.Secret{ObjectMeta: w.named("values")}
		framework.Edit(w.t, w.kube, values, func(v *corev1.Secret) { v.StringData = map[string]string{"token": newToken, "apiKey": newKey} })
		await(true, newToken, newKey)
		w.ready(s, k)

		framework.Edit(w.t, w.kube, values, func(v *corev1.Secret) { v.StringData = map[string]string{"token": token, "apiKey": key} })
		w.restart()
		reconciled("a revert")
		await(true, newToken, newKey)
	})
}

// Two Subscriptions to two APIs read one Secret. A leak that is reported for one closes both APIs.
//
// contract: I2
func TestLeakHoldsForEverySubscriptionWithTheToken(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		const token = "the-token-of-two-subscriptions"
		framework.Create(w.t, w.kube, &corev1.Secret{ObjectMeta: w.named("shared"), StringData: map[string]string{"token": token}})
		apis := []string{"north", "south"}
		for _, api := range apis {
			// leaked fails for an API that checks no token.
			guarded := w.api(api)
			guarded.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{{Name: "subscription-validation", Version: ptr("v1")}}
			framework.Create(w.t, w.kube, guarded)
			w.ready(guarded)
			s := w.subscription(api, api)
			s.Spec.ForProvider.SubscriptionTokenSecretRef.Name = "shared"
			framework.Create(w.t, w.kube, s)
			w.ready(s)
		}
		await := func(want bool) {
			t.Helper()
			for _, api := range apis {
				framework.Eventually(w.t, patience, fmt.Sprintf("the token opens %s: %t", api, want), func() error {
					if w.gw.LetThrough(api, token) != want {
						return errNotYet
					}
					return nil
				})
			}
		}
		await(true)

		got := clitest.Run[leaked.Command](t, clitest.Options{Cluster: client.NewNamespacedClient(w.kube, w.ns)}, "-n", w.ns, "gwsub/north")
		if got.Code != 0 || strings.Count(got.Stdout, "the leaked value is ended.") != len(apis) {
			t.Fatalf("got %+v, want the value ended for both Subscriptions", got)
		}
		await(false)
	})
}

// annotate sets an annotation as a field manager.
func (w *world) annotate(o client.Object, manager, name, value string) {
	w.t.Helper()
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, name, value))
	if err := w.kube.Patch(w.t.Context(), o, patch, client.FieldOwner(manager)); err != nil {
		w.t.Fatal(err)
	}
}
