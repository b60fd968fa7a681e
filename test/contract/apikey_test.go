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
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// apiKey returns an ApiKey with a generated value, which goes into a Secret of the same name.
func (w *world) apiKey(name string, parent gatewayv1alpha1.APIKeyParent) *gatewayv1alpha1.ApiKey {
	k := &gatewayv1alpha1.ApiKey{ObjectMeta: w.named(name)}
	k.Spec.ManagedResourceSpec, k.Spec.ForProvider.Parent = w.spec(), parent
	k.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: name}
	return k
}

var needsKey = gatewayv1alpha1.Policy{Name: "api-key-auth", Params: &runtime.RawExtension{Raw: []byte(`{"key":"X-API-Key","in":"header"}`)}}

// workingValue waits until a connection Secret has a value, other than the old one, that the
// gateway has too.
func (w *world) workingValue(secret, old string) string {
	w.t.Helper()
	s := &corev1.Secret{ObjectMeta: w.named(secret)}
	framework.Eventually(w.t, patience, "the gateway has the value in Secret "+secret, func() error {
		err := w.get(s)
		if _, ok := w.gw.APIKeyWithValue(string(s.Data["apiKey"])); !ok || string(s.Data["apiKey"]) == old {
			return errors.Join(err, errNotYet)
		}
		return nil
	})
	return string(s.Data["apiKey"])
}

// answers waits until the router answers calls to an artifact with a status, for each of some keys.
func (w *world) answers(kind emulator.Kind, handle string, status int, keys ...string) {
	w.t.Helper()
	for _, key := range keys {
		framework.Eventually(w.t, patience, fmt.Sprintf("a call to %s gets %d", handle, status), func() error {
			if got := w.gw.CallWith(kind, handle, key).Status; got != status {
				return fmt.Errorf("it gets %d", got)
			}
			return nil
		})
	}
}

// contract: Y1, Y3, Y4, Y5, Y7, Y8
func TestAPIKeyLifecycle(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		const first, second = "the-first-value-of-a-key-for-production", "the-second-value-of-a-key-for-production"
		parent := gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, IDRef: &gatewayv1alpha1.Reference{Name: "books"}}
		generated, own, source := w.apiKey("generated", parent), w.apiKey("own", parent), w.secret("source", map[string]string{"apiKey": first})
		own.Spec.ForProvider.APIKeySecretRef = &gatewayv1alpha1.APIKeySecretReference{Name: "source"}
		framework.Create(w.t, w.kube, generated, own, source)
		w.refused(generated, gatewayv1alpha1.ReasonParentMissing)
		api := w.api("books")
		api.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{needsKey}
		framework.Create(w.t, w.kube, api)
		w.ready(generated, own)
		value := w.workingValue("generated", "")
		w.answers(emulator.RestAPIs, "books", http.StatusOK, value, first)

		// Each time, the count includes three more polls.
		wantPosts := func(want int) {
			t.Helper()
			lists := emulator.Match{Kind: emulator.APIKeys, Lists: true}
			before := w.gw.Count(lists)
			framework.Eventually(w.t, patience, "the keys are listed three more times", func() error {
				if w.gw.Count(lists) < before+3 {
					return errNotYet
				}
				return nil
			})
			if got := w.gw.Count(emulator.Match{Kind: emulator.APIKeys, Method: http.MethodPost}); got != want {
				t.Fatalf("%d POSTs of keys, want %d", got, want)
			}
		}
		framework.Edit(w.t, w.kube, source, func(s *corev1.Secret) { s.Labels = map[string]string{"a": "b"} })
		w.restart()
		wantPosts(2)
		framework.Edit(w.t, w.kube, source, func(s *corev1.Secret) { s.Data["apiKey"] = []byte(second) })
		framework.Edit(w.t, w.kube, generated, func(k *gatewayv1alpha1.ApiKey) {
			meta.AddAnnotations(k, map[string]string{gatewayv1alpha1.AnnotationRotateToken: "1"})
		})
		w.workingValue("own", first)
		former := value
		value = w.workingValue("generated", value)
		w.answers(emulator.RestAPIs, "books", http.StatusOK, value, second)
		w.answers(emulator.RestAPIs, "books", http.StatusUnauthorized, former, first)
		wantPosts(4)

		w.gw.Do(http.MethodDelete, "/rest-apis/books", nil)
		if w.workingValue("generated", "") != value || w.workingValue("own", "") != second {
			t.Error("a key came back with another value")
		}
		w.answers(emulator.RestAPIs, "books", http.StatusOK, value, second)

		framework.Edit(w.t, w.kube, own, func(k *gatewayv1alpha1.ApiKey) {
			k.Spec.ForProvider.ExpiresAt = &metav1.Time{Time: time.Now().Add(2 * time.Second)}
		})
		w.refused(own, gatewayv1alpha1.ReasonExpired)
		w.answers(emulator.RestAPIs, "books", http.StatusUnauthorized, second)
		framework.Delete(w.t, w.kube, generated, own)
		framework.Gone(w.t, w.kube, patience, generated, own)
		w.answers(emulator.RestAPIs, "books", http.StatusUnauthorized, value)
		if left := w.gw.APIKeys(); len(left) > 0 {
			t.Errorf("left at the gateway: %+v", left)
		}
	})
}

// keyState is the key that has an ApiKey's value, without the times that a recreation changes.
func (w *walker) keyState(o *gatewayv1alpha1.ApiKey) []any {
	w.t.Helper()
	s := &corev1.Secret{ObjectMeta: w.named(o.Name + "-connection")}
	if o.Spec.ForProvider.APIKeySecretRef != nil {
		s.Name = o.Name + "-token"
	}
	if err := w.get(s); err != nil {
		w.t.Fatal(err)
	}
	k, ok := w.gw.APIKeyWithValue(string(s.Data["apiKey"]))
	return []any{ok, k.Parent, k.Name, k.Issuer, k.ExpiresAt != nil}
}
