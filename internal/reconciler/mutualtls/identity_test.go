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
	"crypto/x509"
	"net/http"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// startWithIdentity has the API payments, whose backend demands a certificate under the CA gateways.
// The function issue renews the identity with a chain for the key "leaf".
func startWithIdentity(t *testing.T) (w *world, identity *v1alpha1.Certificate, api *v1alpha1.RestApi, issue func(chain string)) {
	t.Helper()
	w, api = start(t, emulator.Version2026100), toLedger(payments())
	identity, secret := w.identity()
	w.apply(identity, ca("backends", forBackends), api)
	return w, identity, api, func(chain string) {
		w.edit(secret, func() {
			secret.Data = map[string][]byte{corev1.TLSCertKey: []byte(chain), corev1.TLSPrivateKeyKey: []byte(certtest.Key("leaf"))}
		})
	}
}

// contract: X5
func TestIdentityExpiresAsItsBackendSees(t *testing.T) {
	end := time.Date(2025, time.January, 1, 1, 0, 0, 0, time.UTC) // An hour after the start.
	leaf, issuing, brief := certtest.Issued("issuing", "leaf", in(2080)), certtest.Intermediate("gateways", "issuing", in(2090)), certtest.Intermediate("gateways", "issuing", end)
	for name, tc := range map[string]struct {
		chain  string
		expiry time.Time
	}{
		"IssuerFirst":   {leaf + brief, end},
		"RenewedIssuer": {leaf + brief + issuing, in(2080)},
		"CopyOfTheRoot": {leaf + issuing + certtest.Until("gateways", end), in(2080)},
		"Repeated":      {leaf + leaf + certtest.CA("gateways") + issuing + issuing, in(2080)},
	} {
		t.Run(name, func(t *testing.T) {
			w, identity, api, issue := startWithIdentity(t)
			issue(tc.chain)
			for range 2 {
				if tc.expiry.After(w.Now()) {
					w.wantCall("", http.StatusOK)
					w.wantReady(identity, api)
				} else {
					w.wantCall("", http.StatusServiceUnavailable)
					w.wantProblem(identity, v1alpha1.ReasonCertificateExpired, `"CN=issuing"`)
					w.wantProblem(api, v1alpha1.ReasonCertificateExpired, `"gateway"`)
				}
				if got := identity.Status.AtProvider.NotAfter; !got.Time.Equal(tc.expiry) {
					t.Errorf("notAfter is %s, want %s", got, tc.expiry)
				}
				w.Advance(time.Hour)
				w.settle()
			}
		})
	}
}

// contract: X8
func TestRenewalWithAnExpiredIssuer(t *testing.T) {
	w, identity, _, issue := startWithIdentity(t)
	// The backend trusts the CA gateways itself, and so needs no cross-signed copy.
	crossSigned := certtest.Intermediate("former", "gateways", w.Now().Add(time.Hour))
	issue(certtest.Issued("gateways", "leaf", in(2080)) + crossSigned)
	w.Advance(time.Hour)
	renewed := certtest.Issued("gateways", "leaf", in(2090)) + crossSigned
	if issue(renewed); w.wantCall("", http.StatusOK).Identity != renewed {
		t.Error("an expired issuer holds the renewal back")
	}
	w.wantProblem(identity, v1alpha1.ReasonCertificateExpired, "remove it if calls do not need it")
}

// contract: X8
func TestRenewalWithoutClientAuthWaits(t *testing.T) {
	w, identity, api, issue := startWithIdentity(t)
	serverOnly := func(year int) string {
		return certtest.IssuedFor("gateways", "leaf", in(year), x509.ExtKeyUsageServerAuth)
	}
	issue(certtest.Issued("gateways", "leaf", w.Now().Add(time.Hour)))
	issue(serverOnly(2080))
	w.wantCall("", http.StatusOK)
	w.wantProblem(identity, v1alpha1.ReasonRefused, "client auth")
	w.wantReady(api)

	// Some backends do not check the usage, and an expired identity helps nobody.
	w.Advance(time.Hour)
	w.settle()
	w.wantNote(identity, "client auth")
	w.wantWarning("IDENTITY_NO_CLIENTAUTH_EKU")
	if issue(serverOnly(2090)); w.wantCall("", http.StatusServiceUnavailable).Identity != serverOnly(2090) {
		t.Error("an identity that never had clientAuth is not renewed")
	}
}
