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

package scheduling_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/certificate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/managedsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	subscriptions "github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscriptionplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const (
	namespace    = "team"
	heldBy       = "example.org/in-use"
	checksTokens = `, policies: [{name: subscription-validation, version: v1}]`
)

// A grantor is a managed resource that lets a caller through to the API books.
type grantor struct {
	kind, name string
	// manifests has the resource and all that it needs.
	manifests []string
	gateway   emulator.Options
	// secretKey is the key of the token or API key in the connection Secret. issuer is the CA of the caller's certificate.
	secretKey, issuer string
}

func (g grantor) inPlace() grantor {
	g.gateway.Generation = emulator.InPlace
	return g
}

func booksAPI(more string) string {
	return `{kind: RestApi, metadata: {name: books}, spec: {forProvider: {displayName: books, version: v1.0, context: /books,
		upstream: {main: {url: "http://backend.example.com"}}, operations: [{method: GET, path: /}]` + more + `}}}`
}

func apiGrantor() grantor {
	return grantor{kind: v1alpha1.RestApiKind, name: "books", manifests: []string{booksAPI("")}}
}

func tokenGrantor() grantor {
	return grantor{kind: v1alpha1.SubscriptionKind, name: "shop", secretKey: v1alpha1.DefaultTokenKey, manifests: []string{
		booksAPI(checksTokens),
		`{kind: Subscription, metadata: {name: shop}, spec: {writeConnectionSecretToRef: {name: shop}, forProvider: {apiId: books, applicationId: shop}}}`,
	}}
}

func keyGrantor() grantor {
	return grantor{kind: v1alpha1.ApiKeyKind, name: "shop", secretKey: v1alpha1.DefaultAPIKeyKey, manifests: []string{
		booksAPI(`, policies: [{name: api-key-auth, version: v1, params: {in: header, key: X-API-Key}}]`),
		`{kind: ApiKey, metadata: {name: shop}, spec: {writeConnectionSecretToRef: {name: shop}, forProvider: {parent: {kind: RestApi, id: books}}}}`,
	}}
}

func caGrantor() grantor {
	ca := func(name string) string {
		return fmt.Sprintf(`{kind: Certificate, metadata: {name: %s}, spec: {forProvider: {usage: %s, certificate: %q}}}`, name, v1alpha1.CertificateUsageDownstream, certtest.CA(name))
	}
	return grantor{
		kind: v1alpha1.CertificateKind, name: "partners", issuer: "partners", gateway: emulator.Options{Version: emulator.Version2026100},
		manifests: []string{ca("partners"), ca("others"), booksAPI(`, policies: [{name: mtls-auth, version: v1}]`)},
	}
}

// A world runs the real controllers for one grantor, whose caller passes the router at first.
type world struct {
	*scenario.Manager
	grantor

	t *testing.T
	// credential is the caller's token or key.
	credential string
}

func newWorld(t *testing.T, g grantor) *world {
	t.Helper()
	w := &world{t: t, grantor: g, Manager: scenario.NewManager(t, scenario.Options{Gateway: g.gateway},
		scenario.Scheduled(certificate.Kind), scenario.Scheduled(managedsecret.Kind), scenario.Scheduled(subscriptionplan.Kind),
		scenario.Scheduled(restapi.Kind), scenario.Scheduled(subscriptions.Kind), scenario.Scheduled(apikey.Kind))}
	w.EditConfig(func(c *configs.ClusterProviderConfig) {
		c.Spec.Certificates = configs.CertificatesAllow
		// A Subscription waits for the router in real time.
		c.Spec.Gateway = &configs.GatewaySettings{EventPollInterval: &metav1.Duration{Duration: 100 * time.Millisecond}}
	})
	for _, manifest := range g.manifests {
		w.create(manifest)
	}
	w.runPolls()
	w.Restart()
	w.runPolls()
	if g.secretKey != "" {
		w.credential = w.published()
	}
	w.wantPasses(true)
	return w
}

func (w *world) runPolls() { w.Run(3 * scenario.Poll) }

func (w *world) newObject(kind string) client.Object {
	if kind == "Secret" {
		return &corev1.Secret{}
	}
	empty, err := w.Kube.Scheme().New(v1alpha1.SchemeGroupVersion.WithKind(kind))
	framework.Must(w.t, err)
	o, _ := empty.(client.Object)
	return o
}

func (w *world) create(manifest string) {
	var of metav1.TypeMeta
	framework.Must(w.t, yaml.Unmarshal([]byte(manifest), &of))
	o := w.newObject(of.Kind)
	framework.Must(w.t, yaml.UnmarshalStrict([]byte(manifest), o))
	o.SetNamespace(namespace)
	if mg, ok := o.(resource.Managed); ok {
		mg.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionAll})
	}
	w.Add(o)
}

// resource returns nil once the grantor is gone.
func (w *world) resource() v1alpha1.Managed {
	mg, _ := w.newObject(w.kind).(v1alpha1.Managed)
	if err := w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: namespace, Name: w.name}, mg); err != nil {
		framework.Must(w.t, client.IgnoreNotFound(err))
		return nil
	}
	return mg
}

func (w *world) secret(name string) *corev1.Secret {
	s := &corev1.Secret{}
	framework.Must(w.t, w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: namespace, Name: name}, s))
	return s
}

func (w *world) published() string { return string(w.secret(w.name).Data[w.secretKey]) }

// patch applies a merge patch in YAML.
func (w *world) patch(o client.Object, patch string) {
	if strings.HasPrefix(patch, "{spec") {
		// The API server in memory does not count generations.
		patch = fmt.Sprintf("{metadata: {generation: %d}, %s", o.GetGeneration()+1, patch[1:])
	}
	body, err := yaml.YAMLToJSON([]byte(patch))
	framework.Must(w.t, err)
	framework.Must(w.t, w.Kube.Patch(w.t.Context(), o, client.RawPatch(types.MergePatchType, body)))
}

// change patches the grantor, and lets the provider run.
func (w *world) change(patch string) {
	w.patch(w.resource(), patch)
	w.runPolls()
}

// deleteWith deletes the grantor while it has a second finalizer.
func (w *world) deleteWith(finalizer string) {
	w.patch(w.resource(), fmt.Sprintf(`{metadata: {finalizers: [%s, %s]}}`, managed.FinalizerName, finalizer))
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), w.resource()))
	w.runPolls()
}

func (w *world) holdDeletion() { w.deleteWith(heldBy) }

func (w *world) releaseDeletion() {
	w.patch(w.resource(), fmt.Sprintf(`{metadata: {finalizers: [%s]}}`, managed.FinalizerName))
}

func (w *world) wantPasses(want bool) {
	w.t.Helper()
	var options []emulator.CallOption
	if w.issuer != "" {
		options = append(options, emulator.WithCertificate(certtest.Issued(w.issuer, "caller", time.Date(2090, time.January, 1, 0, 0, 0, 0, time.UTC))))
	}
	if status := w.Gateway.CallWith(emulator.RestAPIs, "books", w.credential, options...).Status; (status == http.StatusOK) != want {
		w.t.Fatalf("the call gets %d, and should pass: %t; the conditions are %s", status, want, w.conditions())
	}
}

func (w *world) conditions() string {
	if mg := w.resource(); mg != nil {
		return fmt.Sprint(mg.CommonStatus().Conditions.Conditions)
	}
	return "gone"
}

func (w *world) wantCondition(t xpv2.ConditionType, reason xpv2.ConditionReason, text string) {
	w.t.Helper()
	if c := w.resource().GetCondition(t); c.Reason != reason || !strings.Contains(c.Message, text) {
		w.t.Errorf("want %s with the reason %q and %q, got %s", t, reason, text, w.conditions())
	}
}
