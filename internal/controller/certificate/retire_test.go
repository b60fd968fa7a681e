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
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// Parts of an API's spec. The first two name a CA.
const (
	acceptsCA = plainAPI + `, "policies": [{"name": "mtls-auth", "version": "v1", "params": {"accept": [{"ca": %q}]}}]`
	trustsCA  = `"upstream": {"main": {"ref": "b"}}, "upstreamDefinitions": [{"name": "b", "upstreams": [{"url": "https://backend.test"}], "tls": {"trustedCAs": [%q]}}]`
	plainAPI  = `"upstream": {"main": {"url": "http://plain.test"}}`
)

// deploy creates or updates an API at the gateway.
func (w world) deploy(handle, spec string) {
	w.t.Helper()
	var body map[string]any
	if err := json.Unmarshal(fmt.Appendf(nil, `{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "RestApi", "metadata": {"name": %q},
		"spec": {"displayName": %[1]q, "version": "v1.0", "context": "/%[1]s", "operations": [{"method": "GET", "path": "/"}], %s}}`, handle, spec), &body); err != nil {
		w.t.Fatal(err)
	}
	if _, exists := w.Gateway.API(handle); exists {
		w.do(http.MethodPut, "/rest-apis/"+handle, body)
	} else {
		w.do(http.MethodPost, "/rest-apis", body)
	}
}

// serves reconciles once a second, and checks each time that the router passes a call.
func (w world) serves(mg cert, seconds int) {
	w.t.Helper()
	for range seconds {
		w.ReconcileTimes(1, mg)
		if answer := w.Gateway.CallWith(emulator.RestAPIs, "orders", "", emulator.WithCertificate(leaf("caller"))); answer.Status != http.StatusOK {
			w.t.Fatalf("the router answers %+v", answer)
		}
		w.Advance(time.Second)
	}
}

// contract: X9
func TestRenewalOfNamedCA(t *testing.T) {
	for usage, spec := range map[v1alpha1.CertificateUsage]string{v1alpha1.CertificateUsageDownstream: acceptsCA, v1alpha1.CertificateUsageUpstream: trustsCA} {
		t.Run(string(usage), func(t *testing.T) {
			w := newMutualWorld(t)
			w.Gateway.SetBackend("backend.test", emulator.Backend{Certificate: leaf("backend.test"), PrivateKey: certtest.Key("backend.test")})
			as := func(mg cert) { mg.Spec.ForProvider.Usage = usage }
			mg := w.add("a", first, as)
			follow := func() { w.deploy("orders", fmt.Sprintf(spec, w.Get(mg).Status.AtProvider.Name)) }
			w.ready(mg)
			follow()
			w.Advance(routerPoll)

			w.Edit(mg, with(certtest.Until("first", leafExpiry)), as)
			w.serves(mg, 10)
			w.ready(mg)
			follow()
			w.Restart()
			w.serves(mg, 7)
			w.stores(1)

			// This time the API is late.
			w.Edit(mg, with(first), as)
			w.serves(mg, 2)
			w.Advance(time.Minute)
			for range 2 {
				if got := w.reports(mg, v1alpha1.ReasonCertificateInUse, "1 API (orders)"); got.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
					t.Errorf("status is %+v", got.Status)
				}
				w.Restart()
			}
			follow()
			w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, emulator.Status(http.StatusConflict, "in use")))
			w.serves(mg, 14)
			w.stores(1)
			w.ready(mg)
			for _, e := range w.Events.All() {
				if e.Type == event.TypeWarning {
					t.Errorf("event %+v", e)
				}
			}
		})
	}
}

// contract: X9
func TestUnloadedCAIsNotPublished(t *testing.T) {
	w := newMutualWorld(t)
	mg := w.add("a", first)
	before := w.ready(mg).Status.AtProvider.Name
	w.Edit(mg, with(second))
	w.Gateway.SetReloadFails(true)
	if w.ReconcileTimes(3, mg); w.Get(mg).Status.AtProvider.Name != before {
		t.Error("APIs would switch to a CA that the router lacks")
	}
	w.Gateway.SetReloadFails(false)
	w.ready(mg)
	w.Advance(2 * routerPoll)
	w.ready(mg)
	w.has(second)
}

// contract: X9
func TestDeletionInUse(t *testing.T) {
	for name, spec := range map[string]func(ca string) string{
		"Named":        func(ca string) string { return fmt.Sprintf(acceptsCA, ca) },
		"LastClientCA": func(string) string { return plainAPI + `, "policies": [{"name": "mtls-auth", "version": "v1"}]` },
	} {
		t.Run(name, func(t *testing.T) {
			w := newMutualWorld(t)
			mg := w.add("a", first, downstream)
			ca := w.ready(mg).Status.AtProvider.Name
			w.deploy("orders", spec(ca))
			w.deploy("billing", spec(ca))
			w.Advance(routerPoll)
			w.Delete(mg)
			for range 2 {
				w.serves(mg, 1)
				if c := w.Get(mg).GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonCertificateInUse || !strings.Contains(c.Message, "2 APIs (billing, orders)") {
					t.Fatalf("Applied is %+v", c)
				}
			}
			w.deploy("orders", plainAPI)
			w.Gateway.DeleteAPI("billing")
			w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, emulator.Status(http.StatusConflict, "in use")))
			w.serves(mg, 14)
			w.has()
			w.ReconcileUntilGone(mg)
		})
	}
}
