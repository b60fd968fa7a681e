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
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// The example admission policy denies tenants the fields with which they could take over or orphan
// external resources, and nothing else.
//
// contract: A5
func TestTenantPolicy(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		root, err := controlplane.FindRoot()
		if err != nil {
			t.Fatal(err)
		}
		raw, err := os.ReadFile(filepath.Join(root, "examples", "cluster", "tenant-policy.yaml"))
		if err != nil {
			t.Fatal(err)
		}
		// The provider here is no service account.
		raw = bytes.ReplaceAll(raw, []byte("system:serviceaccount:crossplane-system:"), []byte("sandbox-admin"))
		objects, err := yamlfile.Parse(raw)
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range objects {
			framework.Create(w.t, w.kube, o)
			t.Cleanup(func() { _ = w.kube.Delete(shared.life, o) })
		}
		framework.Edit(w.t, w.kube, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: w.ns}}, func(ns *corev1.Namespace) {
			ns.SetLabels(map[string]string{"gateway-tenant": "true"})
		})
		cfg := rest.CopyConfig(w.plane.RESTConfig())
		// Who may do everything, so that nothing but the policy refuses anything.
		cfg.Impersonate = rest.ImpersonationConfig{UserName: "tenant", Groups: []string{"system:masters", "system:authenticated"}}
		tenant, err := client.New(cfg, client.Options{Scheme: newScheme()})
		if err != nil {
			t.Fatal(err)
		}

		w.gw.AddAPI("api")
		// The tenant has these from before the policy, which would refuse their API's ID and the default adoption policy.
		s := w.subscribed("one")
		keyOf := func(parent gatewayv1alpha1.APIKeyParent) *gatewayv1alpha1.ApiKey {
			key := &gatewayv1alpha1.ApiKey{ObjectMeta: w.named("key")}
			parent.Kind = gatewayv1alpha1.RestApiKind
			key.Spec.ForProvider = gatewayv1alpha1.ApiKeyParameters{Parent: parent, APIKeySecretRef: &gatewayv1alpha1.APIKeySecretReference{Name: "key"}}
			return key
		}
		oldKey := keyOf(gatewayv1alpha1.APIKeyParent{ID: ptr("api")})
		oldKey.Name = "old-key"
		framework.Create(w.t, w.kube, oldKey)
		refusedFor := func(what string, do func() error) {
			t.Helper()
			framework.Eventually(w.t, patience, what+" is refused", func() error {
				if err := do(); !kerrors.IsInvalid(err) || !strings.Contains(err.Error(), what) || !strings.Contains(err.Error(), "gateway-tenants") {
					return fmt.Errorf("it is answered: %w", err)
				}
				return nil
			})
		}
		created := func(change func(o *gatewayv1alpha1.Subscription)) func() error {
			return func() error {
				o := w.subscription("two", "api")
				o.Spec.ForProvider.APIID, o.Spec.ForProvider.APIIDRef = nil, &gatewayv1alpha1.Reference{Name: "own"}
				o.Spec.AdoptionPolicy = gatewayv1alpha1.SubscriptionAdoptIfProven
				change(o)
				return tenant.Create(t.Context(), o, client.DryRunAll)
			}
		}
		edited := func(change func(o *gatewayv1alpha1.Subscription)) func() error {
			return func() error {
				if err := w.get(s); err != nil {
					return err
				}
				change(s)
				return tenant.Update(t.Context(), s, client.DryRunAll)
			}
		}
		refusedFor("spec.adoptionPolicy", created(func(o *gatewayv1alpha1.Subscription) {
			o.Spec.AdoptionPolicy = gatewayv1alpha1.SubscriptionAdoptIfUnique
		}))
		refusedFor("spec.adoptionPolicy", func() error {
			api := w.api("books")
			api.Spec.AdoptionPolicy = gatewayv1alpha1.RestApiAdoptionTakeover
			return tenant.Create(t.Context(), api, client.DryRunAll)
		})
		refusedFor("crossplane.io/external-name", created(func(o *gatewayv1alpha1.Subscription) { meta.SetExternalName(o, "of-another") }))
		refusedFor("crossplane.io/external-name", edited(func(o *gatewayv1alpha1.Subscription) { meta.SetExternalName(o, "of-another") }))
		for _, record := range []string{gatewayv1alpha1.AnnotationBaseline, gatewayv1alpha1.AnnotationCreateAttempt, gatewayv1alpha1.AnnotationSecrets, meta.AnnotationKeyExternalCreatePending} {
			forge := map[string]string{record: "forged"}
			refusedFor(record, created(func(o *gatewayv1alpha1.Subscription) { meta.AddAnnotations(o, forge) }))
			refusedFor(record, edited(func(o *gatewayv1alpha1.Subscription) { meta.AddAnnotations(o, forge) }))
		}
		refusedFor("spec.managementPolicies", edited(func(o *gatewayv1alpha1.Subscription) {
			o.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
		}))
		refusedFor("finalizers", edited(func(o *gatewayv1alpha1.Subscription) { o.SetFinalizers(nil) }))
		refusedFor("Certificates", func() error {
			return tenant.Create(t.Context(), w.certificate("ca", gatewayv1alpha1.CertificateParameters{Certificate: ptr("any")}), client.DryRunAll)
		})
		keyFor := func(parent gatewayv1alpha1.APIKeyParent) error {
			return tenant.Create(t.Context(), keyOf(parent), client.DryRunAll)
		}
		refusedFor("spec.forProvider.apiId", created(func(o *gatewayv1alpha1.Subscription) {
			o.Spec.ForProvider.APIID, o.Spec.ForProvider.APIIDRef = ptr("api"), nil
		}))
		refusedFor("spec.forProvider.externalRefId", created(func(o *gatewayv1alpha1.Subscription) { o.Spec.ForProvider.ExternalRefID = ptr("of-another") }))
		proxyFor := func(providers string) error {
			proxy, err := yamlfile.Parse(fmt.Appendf(nil, "{apiVersion: %s, kind: LlmProxy, metadata: {namespace: %s, name: proxy}, spec: {forProvider: {displayName: Proxy, version: v1.0, context: /proxy, %s}}}",
				gatewayv1alpha1.SchemeGroupVersion, w.ns, providers))
			if err != nil {
				return err
			}
			return tenant.Create(t.Context(), proxy[0], client.DryRunAll)
		}
		refusedFor("LLM provider", func() error { return proxyFor("provider: {id: of-another}") })
		refusedFor("LLM provider", func() error {
			return proxyFor("provider: {idRef: {name: own}}, additionalProviders: [{id: of-another}]")
		})
		if err := proxyFor("provider: {idRef: {name: own}}, additionalProviders: [{idRef: {name: second}}]"); err != nil {
			t.Errorf("a proxy for the tenant's own LLM providers is refused: %v", err)
		}
		if err := tenant.Patch(t.Context(), oldKey, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"suspended":true}}`))); err != nil {
			t.Errorf("the suspension of an existing key is refused: %v", err)
		}
		patchKey := func(c client.Client, patch string, opts ...client.PatchOption) error {
			return c.Patch(t.Context(), oldKey, client.RawPatch(types.MergePatchType, []byte(patch)), opts...)
		}
		framework.Must(t, patchKey(tenant, `{"spec":{"forProvider":{"expiresAt":"2020-01-02T00:00:00Z"}}}`))
		for _, patch := range []string{
			`{"spec":{"suspended":false}}`, `{"spec":{"forProvider":{"expiresAt":null}}}`, `{"spec":{"forProvider":{"expiresAt":"2999-01-01T00:00:00Z"}}}`,
			`{"spec":{"forProvider":{"apiKeySecretRef":{"name":"other"}}}}`, `{"metadata":{"annotations":{"` + gatewayv1alpha1.AnnotationRotateToken + `":"again"}}}`,
		} {
			refusedFor("only end", func() error { return patchKey(tenant, patch, client.DryRunAll) })
		}
		for _, patch := range []string{
			`{"spec":{"forProvider":{"expiresAt":"2020-01-01T00:00:00Z"}}}`, `{"metadata":{"labels":{"a":"b"}}}`,
			`{"metadata":{"annotations":{"` + gatewayv1alpha1.AnnotationLeaked + `":"` + strings.Repeat("0", 64) + `"}}}`,
		} {
			if err := patchKey(tenant, patch, client.DryRunAll); err != nil {
				t.Errorf("%s is refused: %v", patch, err)
			}
		}
		refusedFor("spec.forProvider.parent.id", func() error { return keyFor(gatewayv1alpha1.APIKeyParent{ID: ptr("api")}) })
		if err := keyFor(gatewayv1alpha1.APIKeyParent{IDRef: &gatewayv1alpha1.Reference{Name: "api"}}); err != nil {
			t.Errorf("a key for the tenant's own API is refused: %v", err)
		}

		if err := created(func(*gatewayv1alpha1.Subscription) {})(); err != nil {
			t.Errorf("an ordinary subscription is refused: %v", err)
		}
		if err := w.get(s); err != nil {
			t.Fatal(err)
		}
		s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
		if err := tenant.Update(t.Context(), s); err != nil {
			t.Fatalf("an edit is refused: %v", err)
		}
		w.ready(s)
		for _, status := range []*gatewayv1alpha1.SubscriptionStatusValue{nil, ptr(gatewayv1alpha1.SubscriptionActive)} {
			refusedFor("only end", edited(func(o *gatewayv1alpha1.Subscription) { o.Spec.ForProvider.Status = status }))
		}
		if err := tenant.Delete(t.Context(), s); err != nil {
			t.Fatal(err)
		}
		framework.Gone(w.t, w.kube, patience, s)
	})
}
