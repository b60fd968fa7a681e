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
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// lookAgain has a resource read its gateway, in place of a poll.
func (w *world) lookAgain(mg resource.Managed) {
	w.t.Helper()
	framework.Edit(w.t, w.kube, mg, func(mg resource.Managed) {
		meta.AddAnnotations(mg, map[string]string{meta.AnnotationKeyReconcileRequestedAt: mg.GetResourceVersion()})
	})
}

// callsPass waits until the router accepts each credential for an artifact.
func (w *world) callsPass(kind emulator.Kind, handle string, credentials ...string) {
	w.t.Helper()
	framework.Eventually(w.t, patience, "calls of "+handle+" pass", func() error {
		for i, c := range credentials {
			if status := w.gw.CallWith(kind, handle, c).Status; status != http.StatusOK {
				return fmt.Errorf("credential %d gets %d", i, status)
			}
		}
		return nil
	})
}

func (w *world) notReady(all ...resource.Managed) {
	w.t.Helper()
	for _, mg := range all {
		w.says(mg, xpv2.TypeReady, corev1.ConditionFalse)
	}
}

// No poll comes within this test, and every subscription is within its read lag.
//
// contract: S30, A10
func TestSubscriptionsReturnWithTheirAPI(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		w.reconfigure(func(o *manager.Options) { o.Poll = time.Hour })
		newAPI := func() *gatewayv1alpha1.RestApi {
			api := w.api("books")
			api.Labels = map[string]string{"api": "books"}
			api.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{{Name: "subscription-validation"}}
			return api
		}
		api, other := newAPI(), w.itsConfig()
		if err := w.get(other); err != nil {
			t.Fatal(err)
		}
		other.ObjectMeta = w.named("other")
		framework.Create(w.t, w.kube, api, other)
		w.ready(api)
		at, _ := w.gw.API("books")
		type subscription = *gatewayv1alpha1.Subscription
		subscribe := func(name, api string, change ...func(subscription)) subscription {
			s := w.subscription(name, api, change...)
			framework.Create(w.t, w.kube, w.secret(name, map[string]string{"token": "token-of-" + name}), s)
			return s
		}
		rotating := subscribe("rotating", "books", func(s subscription) {
			s.Spec.ReplacementPolicy = gatewayv1alpha1.ReplaceZeroDowntime
			s.Spec.Rotation = &gatewayv1alpha1.Rotation{Overlap: &metav1.Duration{Duration: time.Hour}}
		})
		internal := subscribe("internal", at.InternalID)
		children := []resource.Managed{
			rotating,
			subscribe("handle", "books", func(s subscription) { s.Spec.ProviderConfigReference.Name = "other" }),
			subscribe("reference", "", func(s subscription) {
				s.Spec.ForProvider.APIID, s.Spec.ForProvider.APIIDRef = nil, &gatewayv1alpha1.Reference{Name: "books"}
			}),
			subscribe("selector", "", func(s subscription) {
				s.Spec.ForProvider.APIID, s.Spec.ForProvider.APIIDSelector = nil, &gatewayv1alpha1.Selector{MatchLabels: api.Labels}
			}),
		}
		w.ready(append(children, internal)...)
		framework.Edit(w.t, w.kube, w.secret("rotating", nil), func(s *corev1.Secret) { s.Data["token"] = []byte("rotated-token") })
		back := func() {
			t.Helper()
			w.callsPass(emulator.RestAPIs, "books", "rotated-token", "token-of-handle", "token-of-reference", "token-of-selector")
		}
		back()

		// Deleted by hand, and the gateway refuses to create it again.
		allow := w.gw.Inject(emulator.Always(emulator.Match{Method: http.MethodPost, Kind: emulator.RestAPIs}, emulator.Status(http.StatusBadRequest, "no")))
		w.gw.DeleteAPI("books")
		w.lookAgain(api)
		w.notReady(append(children, internal)...)
		allow()
		w.lookAgain(api)
		back()
		w.ready(children...)

		// Deleted and applied again, more often than Contested allows.
		for range 3 {
			framework.Delete(w.t, w.kube, api)
			framework.Gone(w.t, w.kube, patience, api)
			w.notReady(children...)
			api = newAPI()
			framework.Create(w.t, w.kube, api)
			back()
			w.ready(append(children, api)...)
		}

		// Replaced by another client between two reads.
		_, stored := w.gw.Do(http.MethodGet, "/rest-apis/books", nil)
		delete(stored, "status")
		w.gw.DeleteAPI("books")
		if status, body := w.gw.Do(http.MethodPost, "/rest-apis", stored); status != http.StatusCreated {
			t.Fatalf("cannot create the API by hand: %d %v", status, body)
		}
		w.lookAgain(api)
		back()
		if status := w.gw.CallWith(emulator.RestAPIs, "books", "token-of-internal").Status; status != http.StatusForbidden {
			t.Errorf("the token for the former internal ID gets %d", status)
		}

		lists := emulator.Match{Kind: emulator.Subscriptions, Lists: true, Where: func(r emulator.Request) bool { return len(r.Query) == 0 }}
		before := w.gw.Count(lists)
		for i := range 5 {
			fresh := w.api(fmt.Sprint("new-", i))
			framework.Create(w.t, w.kube, fresh)
			w.ready(fresh)
		}
		// The last loss may still cause its list.
		if n := w.gw.Count(lists) - before; n > 1 {
			t.Errorf("%d lists of subscriptions for new APIs", n)
		}
	})
}

// contract: Y4, L9
func TestKeysReturnWithTheirParent(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		w.reconfigure(func(o *manager.Options) { o.Poll = time.Hour })
		keyAuth := []gatewayv1alpha1.Policy{{Name: "api-key-auth", Params: &runtime.RawExtension{Raw: []byte(`{"key":"X-API-Key","in":"header"}`)}}}
		api := w.api("books")
		api.Spec.ForProvider.Policies = keyAuth
		provider := &gatewayv1alpha1.LlmProvider{ObjectMeta: w.named("vendor"), Spec: gatewayv1alpha1.LlmProviderSpec{ManagedResourceSpec: w.spec()}}
		f := &provider.Spec.ForProvider
		f.ArtifactParameters, f.Template, f.AccessControl.Mode = artifactNamed("vendor"), "openai", gatewayv1alpha1.AccessModeAllowAll
		f.Upstream.URL, f.GlobalPolicies = new("https://vendor.example.org"), keyAuth
		w.gw.AddLLMProvider("first", "openai")
		proxy := &gatewayv1alpha1.LlmProxy{ObjectMeta: w.named("chat"), Spec: gatewayv1alpha1.LlmProxySpec{ManagedResourceSpec: w.spec(), ForProvider: gatewayv1alpha1.LlmProxyParameters{
			ArtifactParameters: artifactNamed("chat"), Provider: gatewayv1alpha1.LlmProxyProvider{ID: "first"},
			AdditionalProviders: []gatewayv1alpha1.AdditionalProvider{{ID: "vendor", Auth: &gatewayv1alpha1.ProviderAuth{
				Auth: gatewayv1alpha1.Auth{Header: "X-API-Key"}, APIKeyRef: &gatewayv1alpha1.Reference{Name: "vendor"},
			}}},
		}}}
		proxy.Spec.ForProvider.GlobalPolicies = keyAuth
		framework.Create(w.t, w.kube, api, provider, proxy)
		w.ready(api, provider)
		cases := []struct {
			parent     resource.Managed
			kind       string
			collection emulator.Kind
			users      []resource.Managed
		}{
			{api, gatewayv1alpha1.RestApiKind, emulator.RestAPIs, nil},
			{provider, gatewayv1alpha1.LlmProviderKind, emulator.LLMProviders, []resource.Managed{proxy}},
			{proxy, gatewayv1alpha1.LlmProxyKind, emulator.LLMProxies, nil},
		}
		for _, c := range cases {
			name := c.parent.GetName()
			byHandle := w.apiKey(name, gatewayv1alpha1.APIKeyParent{Kind: c.kind, ID: &name})
			byRef := w.apiKey(name+"-ref", gatewayv1alpha1.APIKeyParent{Kind: c.kind, IDRef: &gatewayv1alpha1.Reference{Name: name}})
			framework.Create(w.t, w.kube, byHandle, byRef)
			children := append([]resource.Managed{byHandle, byRef}, c.users...)
			w.ready(children...)
			values := []string{w.workingValue(name, ""), w.workingValue(name+"-ref", "")}

			allow := w.gw.Inject(emulator.Always(emulator.Match{Method: http.MethodPost, Kind: c.collection}, emulator.Status(http.StatusBadRequest, "no")))
			if status, body := w.gw.Do(http.MethodDelete, "/"+string(c.collection)+"/"+name, nil); status >= http.StatusBadRequest {
				t.Fatalf("cannot delete %s by hand: %d %v", name, status, body)
			}
			w.lookAgain(c.parent)
			w.notReady(children...)
			allow()
			w.lookAgain(c.parent)
			w.callsPass(c.collection, name, values...)
			w.ready(children...)
		}
	})
}
