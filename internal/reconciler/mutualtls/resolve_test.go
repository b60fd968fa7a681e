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
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

const (
	forBackends = v1alpha1.CertificateUsageUpstream
	forCallers  = v1alpha1.CertificateUsageDownstream
)

// contract: M1
func TestAPIWaitsForItsCertificatesAndKeepsThem(t *testing.T) {
	w, api := start(t, emulator.Version2026100), payments()
	api.Spec.ForProvider.Operations[0].Policies = []v1alpha1.Policy{accept("partners")}
	w.apply(api, ca("strangers", forCallers))
	w.wantProblem(api, v1alpha1.ReasonCertificateMissing, "operations[0].policies[0].params.accept[0].ca")

	partners := ca("partners", forCallers)
	partners.Spec.ForProvider.Certificate = new("no PEM")
	w.apply(partners)
	w.wantProblem(api, v1alpha1.ReasonCertificatePending, `"partners"`)
	w.wantCall("partners", http.StatusNotFound)

	w.edit(partners, func() { partners.Spec.ForProvider.Certificate = new(certtest.CA("partners")) })
	w.wantReady(api)
	w.wantCall("partners", http.StatusOK)
	w.wantCall("strangers", http.StatusUnauthorized)
	w.wantCall("", http.StatusUnauthorized)

	framework.Must(w.t, w.Kube.Delete(t.Context(), partners))
	w.settle()
	w.wantProblem(partners, v1alpha1.ReasonCertificateInUse, "payments")
	w.wantCall("partners", http.StatusOK)

	framework.Must(w.t, w.Kube.Delete(t.Context(), api))
	w.settle()
	if w.Gateway.TrustsClients(certtest.CA("partners")) {
		t.Error("the CA outlives its last API")
	}
}

// contract: M1
func TestWrongUsage(t *testing.T) {
	w, api := start(t, emulator.Version2026100), payments(accept("partners"))
	w.apply(ca("partners", forBackends), api)
	w.wantProblem(api, v1alpha1.ReasonRefused, "name a Certificate with the usage downstream")
}

// contract: M1
func TestClientCAFromOutside(t *testing.T) {
	w, api := start(t, emulator.Version2026100), payments(accept("by-hand"))
	w.Gateway.AddClientCA("by-hand", certtest.CA("partners"))
	w.apply(api)
	w.wantReady(api)
	w.wantCall("partners", http.StatusOK)

	w.edit(api, func() { api.Spec.ForProvider.Policies[0] = accept() })
	w.wantReady(api)
	if note := api.GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(note, "every client CA") {
		t.Errorf("a policy without accept has the note %q", note)
	}
}

// contract: M2
func TestRenewalsRefuseNoCall(t *testing.T) {
	w, api := start(t, emulator.Version2026100), toLedger(payments(accept("partners")))
	planner := planner()
	identity, secret := w.identity()
	partners, backends := ca("partners", forCallers), ca("backends", forBackends)
	w.apply(api, planner, identity, partners, backends)
	w.always = func() {
		w.wantReady(api, planner, identity, partners, backends)
		w.wantCall("partners", http.StatusOK)
		if got := w.Gateway.CallWith(emulator.Agents, "planner", ""); got.Status != http.StatusOK {
			t.Fatalf("the agent answers %+v", got)
		}
	}

	w.edit(secret, func() { secret.Data = keyPair("second") })
	if w.wantCall("partners", http.StatusOK).Identity != string(secret.Data[corev1.TLSCertKey]) {
		t.Error("the router does not present the renewed identity")
	}
	for _, c := range []*v1alpha1.Certificate{partners, backends} {
		w.edit(c, func() { c.Spec.ForProvider.Certificate = new(certtest.Until(c.Name, in(2110))) })
	}
	if n := len(w.Gateway.Certificates()); n != 3 || !w.Gateway.Trusts(certtest.Until("backends", in(2110))) || !w.Gateway.TrustsClients(certtest.Until("partners", in(2110))) {
		t.Errorf("the gateway has %d certificates, want the three renewed ones", n)
	}
	writes := w.GatewayWrites()
	if w.settle(); w.GatewayWrites() != writes {
		t.Error("the writes go on after the renewal")
	}
}

// contract: M2
func TestExpiredCertificate(t *testing.T) {
	w, api, partners := start(t, emulator.Version2026100), payments(accept("partners")), ca("partners", forCallers)
	partners.Spec.ForProvider.Certificate = new(certtest.Until("partners", w.Now().Add(time.Hour)))
	w.apply(partners, api)
	w.wantReady(api)
	w.Advance(time.Hour)
	w.settle()
	w.wantCall("partners", http.StatusUnauthorized)
	w.wantProblem(api, v1alpha1.ReasonCertificateExpired, `"partners"`)
}

// contract: M3
func TestIdentityOfAnotherNamespace(t *testing.T) {
	w := start(t, emulator.Version2026100)
	identity, _ := w.identity()
	w.apply(identity, ca("backends", forBackends))
	w.wantReady(identity)

	api := toLedger(payments())
	api.Namespace, api.Spec.ForProvider.UpstreamDefinitions[0].TLS = "other", &v1alpha1.UpstreamTLS{Identity: identity.Status.AtProvider.Name}
	w.apply(api)
	w.wantProblem(api, v1alpha1.ReasonCertificateMissing, "in this namespace")

	observer := &v1alpha1.Certificate{ObjectMeta: named(identity.Status.AtProvider.Name)}
	observer.Namespace, observer.Spec.ManagementPolicies = "other", xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
	observer.Spec.ForProvider.Usage = v1alpha1.CertificateUsageIdentity
	w.Gateway.AddIdentity("by-hand", certtest.Issued("gateways", "admin", in(2090)), certtest.Key("admin"))
	meta.SetExternalName(observer, "by-hand")
	w.apply(observer)
	w.wantCall("", http.StatusNotFound)
	w.wantProblem(api, v1alpha1.ReasonRefused, "has not uploaded the key")
}

// contract: M3, M4
func TestLostCertificates(t *testing.T) {
	w, api := start(t, emulator.Version2026100), toLedger(payments(accept("partners", "leavers")))
	identity, _ := w.identity()
	partners := ca("partners", forCallers)
	w.apply(identity, partners, ca("leavers", forCallers), ca("backends", forBackends), api)
	w.wantCall("leavers", http.StatusOK)
	w.always = func() { w.wantCall("partners", http.StatusOK) }
	w.orphan(identity)
	w.orphan(partners)
	w.wantProblem(api, v1alpha1.ReasonCertificateMissing, `"gateway"`)

	w.edit(api, func() { api.Spec.ForProvider.Policies[0] = accept("partners") })
	w.wantCall("leavers", http.StatusUnauthorized)

	writes := w.GatewayWrites()
	w.edit(api, func() { api.Spec.ForProvider.UpstreamDefinitions[0].Upstreams[0].URL = "https://elsewhere.example.org" })
	if w.GatewayWrites() != writes {
		t.Error("an identity without a Certificate followed a new URL")
	}
}

// contract: M5
func TestOlderGateway(t *testing.T) {
	pinned := toLedger(payments())
	pinned.Spec.ForProvider.UpstreamDefinitions[0].TLS.Identity = ""
	for name, api := range map[string]*v1alpha1.RestApi{"tls": pinned, "mtls-auth": payments(accept("partners"))} {
		t.Run(name, func(t *testing.T) {
			w := start(t, emulator.Version120)
			w.apply(ca("backends", forBackends), ca("partners", forCallers), api)
			w.wantProblem(api, v1alpha1.ReasonRefused, "2026.10.0")
			w.wantCall("", http.StatusNotFound)

			w.Gateway.SetVersion(emulator.Version2026100)
			w.Advance(time.Minute)
			w.settle()
			w.wantReady(api)
		})
	}
}

// contract: M1
func TestNoOtherCAStandsInForACertificate(t *testing.T) {
	w, api := start(t, emulator.Version2026100), payments(accept("partners"))
	w.Gateway.AddClientCA("partners", certtest.CA("strangers"))
	pending, foreign := ca("partners", forCallers), ca("strangers", forCallers)
	pending.Spec.ForProvider.Certificate, foreign.Namespace = new("no PEM"), "other"
	w.always = func() { w.wantCall("strangers", http.StatusNotFound) }
	w.apply(pending, foreign, api)
	w.wantProblem(api, v1alpha1.ReasonCertificatePending, `"partners"`)

	w.wantReady(foreign)
	w.edit(api, func() { api.Spec.ForProvider.Policies[0] = accept(foreign.Status.AtProvider.Name) })
	w.wantProblem(api, v1alpha1.ReasonCertificateMissing, "in this namespace")
}

// contract: M4
func TestLostObserver(t *testing.T) {
	w, api, observer := start(t, emulator.Version2026100), toLedger(payments()), ca("backends", forBackends)
	w.Gateway.AddCertificate("backends", certtest.CA("backends"))
	observer.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
	identity, _ := w.identity()
	w.apply(identity, observer, ca("partners", forCallers), api)
	w.wantCall("", http.StatusOK)
	w.orphan(observer)
	w.edit(api, func() { api.Spec.ForProvider.Policies = []v1alpha1.Policy{accept("partners")} })
	w.wantCall("", http.StatusUnauthorized)
}

// contract: X9
func TestRenamedCertificateRefusesNoCall(t *testing.T) {
	w, api, old, renamed := start(t, emulator.Version2026100), payments(accept("partners")), ca("partners", forCallers), ca("partners", forCallers)
	renamed.Name = "renamed"
	w.apply(api, old, renamed)
	w.always = func() { w.wantCall("partners", http.StatusOK) }
	framework.Must(w.t, w.Kube.Delete(t.Context(), old))
	w.edit(api, func() { api.Spec.ForProvider.Policies[0] = accept("renamed") })
	if n := len(w.Gateway.Certificates()); n != 1 {
		t.Errorf("the gateway has %d certificates, want only the renamed one", n)
	}
}

// contract: M1
func TestRemovingTheLastCAAdmitsNoStranger(t *testing.T) {
	w, api := start(t, emulator.Version2026100), payments(accept("partners"))
	w.apply(ca("partners", forCallers), ca("strangers", forCallers), api)
	for _, params := range []string{`{}`, `{"accept":null}`, `{"accept":[]}`} {
		w.edit(api, func() { api.Spec.ForProvider.Policies[0].Params.Raw = []byte(params) })
		w.wantCall("strangers", http.StatusUnauthorized)
		w.wantProblem(api, v1alpha1.ReasonRefused, "undeployed")
	}
	w.edit(api, func() {
		api.Spec.ForProvider.Policies[0], api.Spec.ForProvider.DeploymentState = accept("partners"), new(v1alpha1.DeploymentStateUndeployed)
	})
	w.wantCall("partners", http.StatusNotFound)
}

// contract: M6
func TestWarningsOfAnAPI(t *testing.T) {
	w, _, api := startWithCallers(t, certtest.CA("partners"))
	w.wantNote(api, "spec.forProvider.vhosts.main", "every connection")
	w.wantWarning("spec.forProvider.vhosts.main: the API has no host of its own, so every caller is asked for a certificate (MTLS_HOSTNAME_NOT_SCOPED)")

	w.edit(api, func() {
		api.Spec.ForProvider.Vhosts = &v1alpha1.VirtualHosts{Main: "payments.example.org"}
		api.Spec.ForProvider.Policies = []v1alpha1.Policy{{Name: "jwt-auth", Version: new("v1")}, accept("partners")}
	})
	w.wantNoNote(api)
	w.wantWarning("MTLS_AUTH_NOT_FIRST")
	w.wantCall("partners", http.StatusOK)
}

// contract: M6
func TestPolicyOnAnotherKind(t *testing.T) {
	w, agent := start(t, emulator.Version2026100), planner()
	agent.Spec.ForProvider.A2A.OperationConfigs.Policies = []v1alpha1.Policy{accept("partners")}
	identity, _ := w.identity()
	w.apply(identity, ca("backends", forBackends), ca("partners", forCallers), agent)
	if got := w.Gateway.CallWith(emulator.Agents, "planner", "", emulator.WithCertificate(certtest.Issued("partners", "caller", in(2090)))); got.Status != http.StatusUnauthorized {
		t.Errorf("the agent answers %+v", got)
	}
	w.wantProblem(agent, v1alpha1.ReasonRefused, "only on a RestApi")
}
