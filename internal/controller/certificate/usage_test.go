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

package certificate_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/certificate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// routerPoll is the gateway's default.
const routerPoll = 3 * time.Second

// newMutualWorld is newWorld with a gateway that has mutual TLS.
func newMutualWorld(t *testing.T) world {
	t.Helper()
	w := world{scenario.New(t, certificate.Kind, scenario.Options{
		DriftInterval: time.Minute, Gateway: emulator.Options{Version: emulator.Version2026100, RouterPoll: routerPoll},
	}), t}
	w.allow(configv1alpha1.CertificatesAllow)
	return w
}

func downstream(mg cert) { mg.Spec.ForProvider.Usage = v1alpha1.CertificateUsageDownstream }

func (w world) do(method, path string, body map[string]any) {
	w.t.Helper()
	if status, answer := w.Gateway.Do(method, path, body); status >= http.StatusMultipleChoices {
		w.t.Fatalf("%s %s: %d %v", method, path, status, answer)
	}
}

func (w world) stores(n int) {
	w.t.Helper()
	if got := w.Gateway.Certificates(); len(got) != n {
		w.t.Fatalf("the gateway has %+v; want %d certificates", got, n)
	}
}

// contract: X7
func TestOlderGatewayGetsNoUsage(t *testing.T) {
	w := newWorld(t)
	w.issue("a", "one")
	all := []cert{w.add("a", "", identity), w.add("b", first, downstream)}
	for _, mg := range all {
		w.reports(mg, v1alpha1.ReasonRefused, "needs gateway 2026.10.0")
	}
	if at := w.ready(w.add("c", second)).Status.AtProvider; at.Usage != v1alpha1.CertificateUsageUpstream {
		t.Errorf("status is %+v", at)
	}
	w.Gateway.SetVersion(emulator.Version2026100)
	for _, mg := range all {
		if at := w.ready(mg).Status.AtProvider; at.Usage != mg.Spec.ForProvider.Usage {
			t.Errorf("status is %+v", at)
		}
	}
	if w.Gateway.Trusts(first) || !w.Gateway.TrustsClients(first) {
		t.Error("the CA is not trusted for callers only")
	}

	// A rollback makes the gateway forget the usages.
	w.Gateway.SetVersion(emulator.Version120)
	w.Advance(2 * time.Minute)
	for _, mg := range all {
		w.ReconcileTimes(1, mg)
		w.reports(mg, v1alpha1.ReasonRefused, "needs gateway 2026.10.0")
	}
	w.has(second)
}

// A newer replica answers the probe, and an older replica the upload.
//
// contract: X7
func TestDroppedUsage(t *testing.T) {
	for name, fault := range map[string]emulator.Faults{
		"Answered":    nil,
		"UploadCut":   emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()),
		"DeleteFails": emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, emulator.Status(http.StatusInternalServerError, "down")),
		"DeleteCut":   emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, emulator.Cut().After()),
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			probe := emulator.Match{Where: func(r emulator.Request) bool { return r.Query.Has("usage") }}
			w.Gateway.Inject(emulator.FailOnce(probe, emulator.Status(http.StatusBadRequest, "invalid usage filter")))
			reconciles := 1
			if fault != nil {
				w.Gateway.Inject(fault)
				reconciles++
			}
			mg := w.add("a", first, downstream)
			if w.ReconcileTimes(reconciles, mg); w.GatewayWrites() < 2 {
				t.Fatalf("%d writes", w.GatewayWrites())
			}
			w.has()
			w.reports(mg, v1alpha1.ReasonRefused, "needs gateway 2026.10.0")
		})
	}
}

// contract: X7
func TestImportKeepsPurpose(t *testing.T) {
	w := newMutualWorld(t)
	w.Gateway.AddClientCA("callers", first)
	w.do(http.MethodPost, "/certificates", map[string]any{"name": "edge", "certificate": second, "usage": "downstream", "role": "relay"})
	w.do(http.MethodPost, "/certificates", map[string]any{
		"name": "default", "certificate": w.issue("c", "one"), "privateKey": certtest.Key("one"), "usage": "identity", "role": "default",
	})
	for _, tc := range []struct {
		mg   cert
		text string
	}{
		{w.add("a", first, named("callers")), "has the usage downstream, not upstream"},
		{w.add("b", second, downstream, named("edge")), "has the role relay"},
		{w.add("c", "", identity, named("default")), "has the role default"},
	} {
		w.reports(tc.mg, v1alpha1.ReasonConflict, tc.text)
		w.DeleteAndWait(tc.mg)
	}
	if got := w.Settle(w.add("d", first, named("callers"), observeOnly)); got.GetCondition(v1alpha1.TypeDrifted).Status != corev1.ConditionTrue {
		t.Errorf("status is %+v", got.Status)
	}
	w.ready(w.add("e", "", named("edge"), observeOnly, func(mg cert) { mg.Spec.ForProvider.Certificate = nil }))
	if w.GatewayWrites() != 0 {
		t.Fatalf("%d writes", w.GatewayWrites())
	}

	mg := w.add("f", first, downstream, named("callers"))
	w.ready(mg)
	w.Advance(2 * routerPoll)
	w.ready(mg)
	if w.stores(3); w.Gateway.Trusts(first) || !w.Gateway.TrustsClients(first) {
		t.Error("the CA is not trusted for callers only")
	}
}

// contract: X2, X7
func TestOrphanOfEarlierRelease(t *testing.T) {
	w := newWorld(t)
	base := strings.Repeat("long name ", 15)
	w.Gateway.AddCertificate(fmt.Sprintf("%s-%s-%.8x", base, translate.BundleOwnerHash(scenario.ClusterID+"/a/ca"), sha256.Sum256([]byte(first))), first)
	otherUsage := w.add("a", first, named(base), downstream)
	w.reports(otherUsage, v1alpha1.ReasonConflict, "has the usage upstream, not downstream")
	w.DeleteAndWait(otherUsage)
	if w.ready(w.add("a", first, named(base))); w.GatewayWrites() != 0 {
		t.Errorf("%d writes", w.GatewayWrites())
	}
}

// contract: X7
func TestMisfiledCAGoesDespiteAnAPIWithoutAccept(t *testing.T) {
	w := newMutualWorld(t)
	mg := w.add("a", first, downstream)
	name := w.ready(mg).Status.AtProvider.Name
	w.deploy("orders", plainAPI+`, "policies": [{"name": "mtls-auth", "version": "v1"}]`)
	// An older replica has stored a later upload without its usage.
	w.Gateway.AddCertificate(name[:len(name)-16]+strings.Repeat("0", 16), second)
	w.Advance(2 * time.Minute)
	w.ReconcileTimes(1, mg)
	if w.ready(mg); w.Gateway.Trusts(second) || !w.Gateway.TrustsClients(first) {
		t.Errorf("the gateway has %+v", w.Gateway.Certificates())
	}
}
