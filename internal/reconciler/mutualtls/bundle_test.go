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

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// startWithCallers has the API payments, which accepts the Certificate partners with this source.
func startWithCallers(t *testing.T, source string) (*world, *v1alpha1.Certificate, *v1alpha1.RestApi) {
	t.Helper()
	w, partners, api := start(t, emulator.Version2026100), ca("partners", forCallers), payments(accept("partners"))
	partners.Spec.ForProvider.Certificate = &source
	w.apply(partners, api)
	return w, partners, api
}

func (w *world) setSource(c *v1alpha1.Certificate, source string) {
	w.t.Helper()
	w.edit(c, func() { c.Spec.ForProvider.Certificate = &source })
}

// wantChain calls the API with a certificate from an issuing CA, and sends that CA along.
func (w *world) wantChain(root, issuer string, status int) {
	w.t.Helper()
	chain := certtest.Issued(issuer, "caller", in(2090)) + certtest.Intermediate(root, issuer, in(2090))
	if got := w.Gateway.CallWith(emulator.RestAPIs, "payments", "", emulator.WithCertificate(chain)); got.Status != status {
		w.t.Fatalf("a caller of the CA %q gets %+v, want %d", issuer, got, status)
	}
}

func (w *world) wantEntries(n int) {
	w.t.Helper()
	if got := w.Gateway.Certificates(); len(got) != n {
		w.t.Fatalf("the gateway has %d certificates, want %d: %+v", len(got), n, got)
	}
}

// deleteEntries undeploys the API for a moment, since the gateway keeps the certificates of a deployed API.
func (w *world) deleteEntries() {
	w.t.Helper()
	w.Gateway.DeleteAPI("payments")
	w.Advance(time.Minute)
	for _, c := range w.Gateway.Certificates() {
		w.Gateway.Do(http.MethodDelete, "/certificates/"+c.ID, nil)
	}
	w.wantEntries(0)
	w.settle()
}

// contract: X10, X11
func TestRolloverByBundle(t *testing.T) {
	old, renewed := certtest.CA("partners"), certtest.CA("partners#2")
	w, partners, api := startWithCallers(t, old)
	w.wantCall("partners#2", http.StatusUnauthorized)
	entry := w.Gateway.Certificates()[0]

	w.always = func() {
		w.wantReady(partners, api)
		w.wantCall("partners", http.StatusOK)
	}
	w.setSource(partners, renewed+old)
	w.wantCall("partners#2", http.StatusOK)
	if w.wantEntries(2); w.Gateway.Certificates()[1].ID != entry.ID {
		t.Error("the first CA did not keep its entry")
	}
	writes := w.GatewayWrites()
	if w.setSource(partners, old+renewed+old); w.GatewayWrites() != writes || w.Events.Count("TrustedKeyRemoved") != 0 {
		t.Errorf("%d writes and the events %v for the same CAs", w.GatewayWrites()-writes, w.Events.All())
	}

	edited := w.Now()
	w.always = func() {
		w.wantReady(partners, api)
		if w.wantCall("partners#2", http.StatusOK); w.Now().Sub(edited) > 3*time.Second {
			w.wantCall("partners", http.StatusUnauthorized)
		}
	}
	w.setSource(partners, renewed)
	w.wantEntries(1)
	if w.wantNote(partners, `"CN=partners"`, "callers"); w.Events.Count("TrustedKeyRemoved") != 1 {
		t.Errorf("the events are %v", w.Events.All())
	}
}

// contract: X10
func TestBundleKeepsTheMatchOfItsAPI(t *testing.T) {
	w, _, api := startWithCallers(t, certtest.CA("one")+certtest.CA("two"))
	for name, status := range map[string]int{"caller": http.StatusOK, "other": http.StatusUnauthorized} {
		w.edit(api, func() {
			api.Spec.ForProvider.Policies[0].Params.Raw = []byte(`{"accept":[{"ca":"partners","match":{"dnsSANs":["` + name + `"]}}]}`)
		})
		w.wantCall("one", status)
		w.wantCall("two", status)
	}
}

// contract: X10, M4
func TestBundleOutlastsLoss(t *testing.T) {
	w, partners, api := startWithCallers(t, certtest.CA("one")+certtest.CA("two"))
	w.always = func() {
		w.wantCall("one", http.StatusOK)
		w.wantCall("two", http.StatusOK)
	}
	w.setSource(partners, "no PEM")
	w.wantProblem(partners, v1alpha1.ReasonRefused, "goes on using the former certificates")
	framework.Must(w.t, w.Kube.Get(t.Context(), keyOf(partners), partners))
	partners.Status = v1alpha1.CertificateStatus{}
	framework.Must(w.t, w.Kube.Status().Update(t.Context(), partners))
	w.settle()

	w.orphan(partners)
	w.edit(api, func() { api.Spec.ForProvider.Version = "v2.0" })
}

// contract: X11
func TestRemovedKeyIsAnnounced(t *testing.T) {
	for _, usage := range []v1alpha1.CertificateUsage{forCallers, forBackends} {
		t.Run(string(usage), func(t *testing.T) {
			w, c := start(t, emulator.Version2026100), ca("partners", usage)
			w.apply(c)
			w.setSource(c, certtest.Until("partners", in(2110)))
			w.wantNoNote(c)

			w.setSource(c, certtest.CA("partners#2"))
			w.wantNote(c, "has lost 1 CA", `"CN=partners"`)
			w.setSource(c, certtest.CA("partners#2")+certtest.CA("partners"))
			w.wantNoNote(c)

			w.setSource(c, certtest.CA("partners#2"))
			w.Advance(7 * 24 * time.Hour)
			w.settle()
			if w.wantNoNote(c); w.Events.Count("TrustedKeyRemoved") != 2 {
				t.Errorf("the events are %v", w.Events.All())
			}
		})
	}
}

// contract: X11
func TestCAFromCertManagerIsWarnedOf(t *testing.T) {
	w, c := start(t, emulator.Version2026100), ca("partners", forCallers)
	secret := &corev1.Secret{ObjectMeta: named("issued"), Data: map[string][]byte{"ca.crt": []byte(certtest.CA("partners"))}}
	c.Spec.ForProvider.Certificate, c.Spec.ForProvider.CertificateSecretRef = nil, &v1alpha1.CertificateKeyReference{Name: secret.Name}
	w.Add(secret)
	w.apply(c)
	w.wantNoNote(c)
	w.edit(secret, func() { secret.Annotations = map[string]string{"cert-manager.io/certificate-name": "issued"} })
	w.wantNote(c, "rotationPolicy: Never", "Bundle")
}

// contract: X11
func TestChainAdmitsSiblings(t *testing.T) {
	root, issuing := certtest.CA("root"), certtest.Intermediate("root", "issuing", in(2090))
	w, partners, _ := startWithCallers(t, issuing+root)
	w.wantEntries(1)
	w.wantChain("root", "sibling", http.StatusOK)
	if w.wantNote(partners, `every CA under "CN=root"`); len(partners.Status.AtProvider.Authorities) != 2 {
		t.Errorf("status is %+v", partners.Status.AtProvider)
	}

	// The root still vouches for the issuing CA.
	w.setSource(partners, root)
	w.wantChain("root", "issuing", http.StatusOK)
	w.wantNote(partners, `"CN=issuing"`, `still be trusted through "CN=root"`)

	w.setSource(partners, issuing)
	w.wantChain("root", "issuing", http.StatusOK)
	w.wantChain("root", "sibling", http.StatusUnauthorized)
}

// contract: X5, X10
func TestExpiredBlocksNoValidCA(t *testing.T) {
	end := time.Date(2025, time.January, 1, 1, 0, 0, 0, time.UTC) // An hour after the start.
	root, valid := certtest.CA("root"), certtest.Intermediate("root", "valid", in(2090))
	for name, tc := range map[string]struct {
		parts []string
		// first is the expiry that is due next. A renewal with the same key puts it off.
		first time.Time
	}{
		"Other":        {[]string{certtest.Until("other", end), valid}, end},
		"Renewed":      {[]string{certtest.Intermediate("root", "valid", end), valid}, in(2090)},
		"RenewedChain": {[]string{certtest.Intermediate("root", "valid", end), valid, root}, in(2090)},
		"Sibling":      {[]string{certtest.Intermediate("root", "other", end), valid, root}, end},
		"Root":         {[]string{valid, certtest.Until("root", end)}, end},
		"Repeated":     {[]string{valid, valid, root, root}, in(2090)},
	} {
		for turn := range tc.parts[:2] {
			t.Run(name, func(t *testing.T) {
				w, partners, api := startWithCallers(t, strings.Join(append(tc.parts[turn:len(tc.parts):len(tc.parts)], tc.parts[:turn]...), ""))
				passes := func() {
					w.wantReady(partners, api)
					w.wantCall("valid", http.StatusOK)
				}
				wantExpiry := func(want time.Time) {
					t.Helper()
					if passes(); !partners.Status.AtProvider.NotAfter.Time.Equal(want) {
						t.Errorf("notAfter is %s, want %s", partners.Status.AtProvider.NotAfter, want)
					}
				}
				wantExpiry(tc.first)

				w.Advance(time.Hour)
				w.Reconcile["RestApi"](keyOf(api)) // Before the Certificate has noticed.
				w.always = passes
				writes := w.GatewayWrites()
				if w.settle(); w.GatewayWrites() != writes {
					t.Error("an expiry caused a write")
				}
				wantExpiry(in(2090))

				w.always = func() {}
				w.deleteEntries()
				wantExpiry(in(2090))
			})
		}
	}
}

// contract: X5
func TestExpiredIssuingCA(t *testing.T) {
	w, partners, api := startWithCallers(t, certtest.CA("root"))
	end := w.Now().Add(time.Hour)
	w.setSource(partners, certtest.CA("root")+certtest.Intermediate("root", "issuing", end))
	w.Advance(time.Hour)
	for _, step := range []func(){w.settle, w.deleteEntries} {
		step()
		w.wantCall("issuing", http.StatusUnauthorized)
		w.wantCall("root", http.StatusOK)
		w.wantProblem(api, v1alpha1.ReasonCertificateExpired, `"partners"`)
		w.wantProblem(partners, v1alpha1.ReasonCertificateExpired, `every CA under "CN=root"`)
		if w.wantProblem(partners, v1alpha1.ReasonCertificateExpired, `"CN=issuing"`); !partners.Status.AtProvider.NotAfter.Time.Equal(end) {
			t.Errorf("status is %+v", partners.Status.AtProvider)
		}
	}
}

// contract: X4
func TestEarlyRenewalInABundleWaits(t *testing.T) {
	w, partners, _ := startWithCallers(t, certtest.CA("one")+certtest.CA("two"))
	w.always = func() { w.wantCall("one", http.StatusOK) }
	renewed := certtest.Between("one", w.Now().Add(time.Hour), in(2110))
	w.setSource(partners, renewed+certtest.CA("two"))
	w.wantProblem(partners, v1alpha1.ReasonCertificateNotYetValid, "not valid before")
	w.Advance(time.Hour)
	if w.settle(); !w.Gateway.TrustsClients(renewed) {
		t.Error("the renewal is not sent at its start")
	}
}

// contract: X10
func TestTooManyClientCAs(t *testing.T) {
	var source strings.Builder
	for i := range 65 {
		source.WriteString(certtest.CA(strings.Repeat("a", i+1)))
	}
	w, partners, _ := startWithCallers(t, source.String())
	w.wantProblem(partners, v1alpha1.ReasonRefused, "at most 64")
	w.wantEntries(0)
}

// contract: X9
func TestDeletedCertificatesAreRenewedWhileInUse(t *testing.T) {
	w, api := start(t, emulator.Version2026100), toLedger(payments(accept("partners")))
	identity, secret := w.identity()
	partners, backends := ca("partners", forCallers), ca("backends", forBackends)
	w.apply(identity, partners, backends, api)
	for _, c := range []*v1alpha1.Certificate{identity, partners, backends} {
		framework.Must(w.t, w.Kube.Delete(t.Context(), c))
	}
	w.always = func() { w.wantCall("partners", http.StatusOK) }
	w.edit(secret, func() { secret.Data = keyPair("second") })
	w.setSource(partners, certtest.CA("newcomers")+certtest.Until("partners", in(2110)))
	w.setSource(backends, certtest.Until("backends", in(2110)))
	if w.wantCall("newcomers", http.StatusOK).Identity != string(secret.Data[corev1.TLSCertKey]) || !w.Gateway.Trusts(certtest.Until("backends", in(2110))) {
		t.Error("the router lacks a renewal")
	}
	w.wantEntries(4)
	if w.wantProblem(identity, v1alpha1.ReasonCertificateInUse, "payments"); identity.GetCondition(xpv2.TypeReady).Reason != xpv2.ReasonDeleting {
		t.Errorf("status is %+v", identity.Status)
	}

	framework.Must(w.t, w.Kube.Delete(t.Context(), secret))
	w.settle()
	w.wantProblem(identity, v1alpha1.ReasonCertificateInUse, "cannot renew")

	w.always = func() {}
	framework.Must(w.t, w.Kube.Delete(t.Context(), api))
	w.settle()
	w.wantEntries(0)
}

// contract: X9
func TestDeletedBundleStaysWholeForAnAPIWithoutAccept(t *testing.T) {
	w, partners, api := start(t, emulator.Version2026100), ca("partners", forCallers), payments(accept())
	partners.Spec.ForProvider.Certificate = new(certtest.CA("one") + certtest.CA("two"))
	w.apply(partners, api)
	framework.Must(w.t, w.Kube.Delete(t.Context(), partners))
	w.always = func() {
		w.wantCall("one", http.StatusOK)
		w.wantCall("two", http.StatusOK)
	}
	w.settle()
	w.wantProblem(partners, v1alpha1.ReasonCertificateInUse, "payments")
}

// contract: X7, X9
func TestOlderReplicaDeletesNothingInUse(t *testing.T) {
	for name, policy := range map[string]v1alpha1.Policy{"Named": accept("partners"), "WithoutAccept": accept()} {
		t.Run(name, func(t *testing.T) {
			w, api := start(t, emulator.Version2026100), toLedger(payments(policy))
			identity, _ := w.identity()
			partners, backends := ca("partners", forCallers), ca("backends", forBackends)
			w.apply(identity, partners, backends, api)
			framework.Must(w.t, w.Kube.Get(t.Context(), keyOf(backends), backends))
			backends.Spec.ForProvider.Certificate = new(certtest.Until("backends", in(2110)))
			framework.Must(w.t, w.Kube.Update(t.Context(), backends))

			w.Gateway.SetVersion(emulator.Version120)
			w.Advance(time.Hour)
			for _, c := range []*v1alpha1.Certificate{identity, partners, backends} {
				w.Reconcile["Certificate"](keyOf(c))
			}
			w.wantEntries(4)
			w.wantProblem(partners, v1alpha1.ReasonRefused, "1 API (payments)")
		})
	}
}
