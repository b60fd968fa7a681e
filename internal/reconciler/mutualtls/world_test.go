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

package mutualtls_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	config "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/agent"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/certificate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const backendHost = "ledger.example.org"

func in(year int) time.Time { return time.Date(year, time.January, 1, 0, 0, 0, 0, time.UTC) }

// A world runs the controllers of Certificates and of the kinds that name them.
type world struct {
	*scenario.Provider

	t         *testing.T
	resources []resource.ModernManaged
	// always is checked after each reconcile.
	always func()
}

func start(t *testing.T, version emulator.Version) *world {
	t.Helper()
	t.Parallel()
	p := scenario.NewProvider(t, scenario.Options{Gateway: emulator.Options{Version: version, RouterPoll: 3 * time.Second}},
		scenario.ControllerOf(certificate.Kind), scenario.ControllerOf(restapi.Kind), scenario.ControllerOf(agent.Kind))
	p.EditConfig(func(c *config.ClusterProviderConfig) { c.Spec.Certificates = "Allow" })
	p.Gateway.SetBackend(backendHost, emulator.Backend{
		Certificate: certtest.Issued("backends", backendHost, in(2090)), PrivateKey: certtest.Key(backendHost), ClientCAs: certtest.CA("gateways"),
	})
	return &world{Provider: p, t: t, always: func() {}}
}

func (w *world) apply(resources ...resource.ModernManaged) {
	w.t.Helper()
	w.add(resources...)
	w.settle()
}

func (w *world) add(resources ...resource.ModernManaged) {
	w.t.Helper()
	for _, mg := range resources {
		mg.SetProviderConfigReference(&xpv2.ProviderConfigReference{Kind: config.ClusterProviderConfigKind, Name: scenario.ConfigName})
		if mg.GetManagementPolicies() == nil {
			mg.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionAll})
		}
		w.Add(mg)
	}
	w.resources = append(w.resources, resources...)
}

// settle reconciles all resources, at first faster than the router polls.
func (w *world) settle() {
	w.t.Helper()
	for _, seconds := range []time.Duration{0, 0, 0, 1, 1, 2, 10, 30, 30} {
		for _, mg := range w.resources {
			w.Reconcile[reflect.TypeOf(mg).Elem().Name()](keyOf(mg))
			w.always()
		}
		w.Advance(seconds * time.Second)
	}
}

func (w *world) edit(o client.Object, change func()) {
	w.t.Helper()
	framework.Must(w.t, w.Kube.Get(w.t.Context(), keyOf(o), o))
	change()
	o.SetGeneration(o.GetGeneration() + 1)
	framework.Must(w.t, w.Kube.Update(w.t.Context(), o))
	w.settle()
}

// orphan deletes a Certificate, and leaves its certificate at the gateway.
func (w *world) orphan(c *v1alpha1.Certificate) {
	w.t.Helper()
	w.edit(c, func() { c.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve} })
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), c))
	w.settle()
}

func (w *world) wantReady(resources ...resource.ModernManaged) {
	w.t.Helper()
	for _, mg := range resources {
		framework.Must(w.t, w.Kube.Get(w.t.Context(), keyOf(mg), mg))
		if ready := mg.GetCondition(xpv2.TypeReady); ready.Status != corev1.ConditionTrue {
			w.t.Fatalf("%s is not Ready: %+v, %+v", mg.GetName(), ready, mg.GetCondition(xpv2.TypeSynced))
		}
	}
}

func (w *world) wantProblem(mg resource.ModernManaged, reason xpv2.ConditionReason, text string) {
	w.t.Helper()
	framework.Must(w.t, w.Kube.Get(w.t.Context(), keyOf(mg), mg))
	applied, ready := mg.GetCondition(v1alpha1.TypeApplied), mg.GetCondition(xpv2.TypeReady)
	if applied.Reason != reason || !strings.Contains(applied.Message, text) || ready.Status == corev1.ConditionTrue {
		w.t.Fatalf("%s has %+v and Ready=%s, want %s with %q", mg.GetName(), applied, ready.Status, reason, text)
	}
}

// wantNote checks that a resource is Ready, and that the message of Applied has the texts.
func (w *world) wantNote(mg resource.ModernManaged, texts ...string) {
	w.t.Helper()
	w.wantReady(mg)
	for _, text := range texts {
		if note := mg.GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(note, text) {
			w.t.Fatalf("%s has the note %q, want %q", mg.GetName(), note, text)
		}
	}
}

func (w *world) wantNoNote(mg resource.ModernManaged) {
	w.t.Helper()
	if w.wantReady(mg); mg.GetCondition(v1alpha1.TypeApplied).Message != "" {
		w.t.Fatalf("%s has the note %q", mg.GetName(), mg.GetCondition(v1alpha1.TypeApplied).Message)
	}
}

// wantWarning checks that an event has passed a warning of the gateway on.
func (w *world) wantWarning(text string) {
	w.t.Helper()
	for _, e := range w.Events.All() {
		if e.Reason == "GatewayWarning" && strings.Contains(e.Message, text) {
			return
		}
	}
	w.t.Fatalf("no warning has %q: %v", text, w.Events.All())
}

// wantCall calls the API with a client certificate from a CA, or with none.
func (w *world) wantCall(issuer string, status int) emulator.Answer {
	w.t.Helper()
	pem := ""
	if issuer != "" {
		pem = certtest.Issued(issuer, "caller", in(2090))
	}
	got := w.Gateway.CallWith(emulator.RestAPIs, "payments", "", emulator.WithCertificate(pem))
	if got.Status != status {
		w.t.Fatalf("a caller of the CA %q gets %+v, want %d", issuer, got, status)
	}
	return got
}

// schedule restarts the provider with its scheduler, which settle knows nothing of.
func (w *world) schedule() *scenario.Manager {
	w.resources = nil
	return w.Schedule(scenario.Scheduled(certificate.Kind), scenario.Scheduled(restapi.Kind))
}

func keyOf(o client.Object) client.ObjectKey { return client.ObjectKeyFromObject(o) }

func named(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "team", Name: name} }

func ca(name string, usage v1alpha1.CertificateUsage) *v1alpha1.Certificate {
	c := &v1alpha1.Certificate{ObjectMeta: named(name)}
	c.Spec.ForProvider = v1alpha1.CertificateParameters{Usage: usage, Certificate: new(certtest.CA(name))}
	return c
}

func keyPair(name string) map[string][]byte {
	return map[string][]byte{corev1.TLSCertKey: []byte(certtest.Issued("gateways", name, in(2090))), corev1.TLSPrivateKeyKey: []byte(certtest.Key(name))}
}

// identity adds a Secret, and returns the Certificate for it.
func (w *world) identity() (*v1alpha1.Certificate, *corev1.Secret) {
	secret := &corev1.Secret{ObjectMeta: named("gateway"), Type: corev1.SecretTypeTLS, Data: keyPair("first")}
	w.Add(secret)
	c := &v1alpha1.Certificate{ObjectMeta: named("gateway")}
	c.Spec.ForProvider = v1alpha1.CertificateParameters{Usage: v1alpha1.CertificateUsageIdentity, TLSSecretRef: &v1alpha1.TLSSecretReference{Name: secret.Name}}
	return c, secret
}

func payments(policies ...v1alpha1.Policy) *v1alpha1.RestApi {
	mg := &v1alpha1.RestApi{ObjectMeta: named("payments")}
	p := &mg.Spec.ForProvider
	p.DisplayName, p.Version, p.Context, p.Policies = "Payments", "v1.0", "/payments", policies
	p.Upstream.Main.URL = new("http://plain.example.org")
	p.Operations = []v1alpha1.Operation{{Method: new(v1alpha1.HTTPMethod("GET")), Path: new("/")}}
	return mg
}

func planner() *v1alpha1.Agent {
	mg := &v1alpha1.Agent{ObjectMeta: named("planner")}
	p := &mg.Spec.ForProvider
	p.DisplayName, p.Version, p.Context, p.Upstream.Ref, p.UpstreamDefinitions = "Planner", "v1.0", new("/planner"), new("ledger"), ledger()
	p.A2A.ProtocolVersion, p.A2A.OperationConfigs.Transports = "1.0", []v1alpha1.A2ATransport{{ProtocolBinding: "JSONRPC"}}
	return mg
}

func ledger() []v1alpha1.UpstreamDefinition {
	return []v1alpha1.UpstreamDefinition{{
		Name: "ledger", Upstreams: []v1alpha1.UpstreamTarget{{URL: "https://" + backendHost}},
		TLS: &v1alpha1.UpstreamTLS{Identity: "gateway", TrustedCAs: []string{"backends"}},
	}}
}

func toLedger(mg *v1alpha1.RestApi) *v1alpha1.RestApi {
	mg.Spec.ForProvider.Upstream.Main, mg.Spec.ForProvider.UpstreamDefinitions = v1alpha1.Upstream{Ref: new("ledger")}, ledger()
	return mg
}

func accept(cas ...string) v1alpha1.Policy {
	p := v1alpha1.Policy{Name: "mtls-auth", Version: new("v1")}
	if len(cas) > 0 {
		p.Params = &runtime.RawExtension{Raw: []byte(`{"accept":[{"ca":"` + strings.Join(cas, `"},{"ca":"`) + `"}]}`)}
	}
	return p
}
