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
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// expiring returns a Certificate whose only CA expires in an hour.
func (w *world) expiring(usage v1alpha1.CertificateUsage) *v1alpha1.Certificate {
	c := ca("expired", usage)
	c.Spec.ForProvider.Certificate = new(certtest.Until("expired", w.Now().Add(time.Hour)))
	return c
}

// wipeAfterExpiry empties the gateway, and checks that the provider restores it without endless writes.
func (w *world) wipeAfterExpiry() {
	w.t.Helper()
	w.Advance(time.Hour)
	w.settle()
	w.Gateway.Clear()
	w.settle()
	writes := w.GatewayWrites()
	if w.settle(); w.GatewayWrites() != writes {
		w.t.Error("the writes go on after the rebuild")
	}
}

// contract: M2
func TestExpiredClientCABlocksNoRebuild(t *testing.T) {
	for name, policies := range map[string][]v1alpha1.Policy{
		"First":        {accept("expired", "good")},
		"Last":         {accept("good", "expired")},
		"OwnOperation": {accept("good"), accept("expired")},
	} {
		t.Run(name, func(t *testing.T) {
			w, api := start(t, emulator.Version2026100), payments()
			p := &api.Spec.ForProvider
			if p.Operations[0].Policies = policies[:1]; len(policies) > 1 {
				p.Operations = append(p.Operations, v1alpha1.Operation{Method: new(v1alpha1.HTTPMethod("GET")), Path: new("/former"), Policies: policies[1:]})
			}
			expired := w.expiring(forCallers)
			w.apply(api, expired, ca("good", forCallers), ca("strangers", forCallers))
			w.wipeAfterExpiry()
			w.wantCall("good", http.StatusOK)
			w.wantCall("strangers", http.StatusUnauthorized)
			w.wantProblem(api, v1alpha1.ReasonCertificateExpired, `"expired"`)
			if len(policies) > 1 {
				call := emulator.Call{Path: "/payments/former", Certificate: certtest.Issued("good", "caller", in(2090))}
				if got := w.Gateway.Call(call); got.Status != http.StatusUnauthorized {
					t.Errorf("the operation of the expired CA answers %+v", got)
				}
			}

			w.setSource(expired, certtest.CA("expired"))
			w.wantReady(api, expired)
		})
	}
}

// contract: M2
func TestOnlyClientCAHasExpired(t *testing.T) {
	w, api := start(t, emulator.Version2026100), payments(accept("expired"))
	w.apply(api, w.expiring(forCallers), ca("strangers", forCallers))
	w.wipeAfterExpiry()
	w.wantCall("strangers", http.StatusNotFound)
	w.wantProblem(api, v1alpha1.ReasonCertificateExpired, `"expired"`)
}

// contract: M2
func TestExpiredBackendCABlocksNoRebuild(t *testing.T) {
	w, api, agent := start(t, emulator.Version2026100), toLedger(payments()), planner()
	for _, d := range [][]v1alpha1.UpstreamDefinition{api.Spec.ForProvider.UpstreamDefinitions, agent.Spec.ForProvider.UpstreamDefinitions} {
		d[0].TLS.TrustedCAs = []string{"expired", "backends"}
	}
	identity, _ := w.identity()
	w.apply(identity, w.expiring(forBackends), ca("backends", forBackends), api, agent)
	w.wipeAfterExpiry()
	w.wantCall("", http.StatusOK)
	if got := w.Gateway.CallWith(emulator.Agents, "planner", ""); got.Status != http.StatusOK {
		t.Errorf("the agent answers %+v", got)
	}
}

// contract: M2
func TestExpiredCertificateNoticesTheLossOfItsBundle(t *testing.T) {
	w := start(t, emulator.Version2026100)
	expired := w.expiring(forCallers)
	w.apply(expired)
	w.Advance(time.Hour)
	w.settle()
	m := w.schedule()
	m.WantLongBackoff(expired)
	w.Gateway.Clear()
	m.RunOnePoll()
	if framework.Must(w.t, w.Kube.Get(t.Context(), keyOf(expired), expired)); expired.Status.AtProvider.ID != "" {
		t.Error("status still names the bundle")
	}
}
