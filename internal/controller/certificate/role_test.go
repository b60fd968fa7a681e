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
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

func relay(names ...string) func(cert) {
	return func(mg cert) {
		p := &mg.Spec.ForProvider
		p.Usage, p.Role, p.Match = v1alpha1.CertificateUsageDownstream, v1alpha1.CertificateRoleRelay, nil
		if len(names) > 0 {
			p.Match = &v1alpha1.CertificateMatch{DNSSANs: names}
		}
	}
}

func defaultIdentity(mg cert) {
	identity(mg)
	mg.Spec.ForProvider.Role = v1alpha1.CertificateRoleDefault
}

// relaysOnly checks that the gateway comes to have one certificate: a relay for the load balancers with these names.
func (w world) relaysOnly(mg cert, names ...string) {
	w.t.Helper()
	w.ready(mg)
	w.Advance(2 * routerPoll)
	at := w.ready(mg).Status.AtProvider
	w.stores(1)
	if c := w.Gateway.Certificates()[0]; c.Role != "relay" || at.Role != v1alpha1.CertificateRoleRelay || c.Match == nil || !slices.Equal(c.Match.DNSSANs, names) {
		w.t.Fatalf("the gateway has the role %q and the match %+v, and status is %+v", c.Role, c.Match, at)
	}
}

// contract: X7
func TestRelay(t *testing.T) {
	w := newMutualWorld(t)
	mg := w.add("a", first, relay("a.test", "b.test"))
	w.relaysOnly(mg, "a.test", "b.test")
	w.Edit(mg, relay("b.test", "a.test"))
	if w.ready(mg); w.GatewayWrites() != 1 {
		t.Errorf("%d writes after a change of order", w.GatewayWrites())
	}
	w.Edit(mg, relay("b.test"))
	w.relaysOnly(mg, "b.test")

	// An API without an accept list needs the last client CA, and no relay.
	w.Gateway.AddClientCA("callers", second)
	w.deploy("orders", plainAPI+`, "policies": [{"name": "mtls-auth"}]`)
	w.Delete(mg)
	w.ReconcileTimes(1, mg)
	w.Advance(2 * routerPoll)
	w.ReconcileUntilGone(mg)
	w.stores(1)
}

// contract: X7
func TestImportOfRelay(t *testing.T) {
	w := newMutualWorld(t)
	w.do(http.MethodPost, "/certificates", map[string]any{
		"name": "edge", "certificate": first, "usage": "downstream", "role": "relay", "match": map[string]any{"dnsSANs": []string{"lb.test"}},
	})
	wider := w.add("a", first, relay(), named("edge"))
	w.reports(wider, v1alpha1.ReasonConflict, "has another match")
	w.DeleteAndWait(wider)
	w.relaysOnly(w.add("b", first, relay("lb.test"), named("edge")), "lb.test")

	w.Gateway.AddClientCA("callers", second)
	w.Advance(time.Second)
	w.reports(w.add("c", second, relay(), named("callers")), v1alpha1.ReasonConflict, "does not have the role relay")
}

// contract: X8
func TestDefaultIdentity(t *testing.T) {
	w := newMutualWorld(t)
	mg := w.add("a", "", defaultIdentity)
	if at := w.presents(mg, w.issue("a", "one")); at.Role != v1alpha1.CertificateRoleDefault || w.Gateway.Certificates()[0].Role != "default" {
		t.Errorf("status is %+v", at)
	}
	next, chain := w.add("b", "", defaultIdentity), w.issue("b", "two")
	w.reports(next, v1alpha1.ReasonConflict, "already has the default identity")
	w.Delete(mg)
	w.ReconcileTimes(1, mg)
	w.Advance(2 * routerPoll)
	w.ReconcileUntilGone(mg)
	w.presents(next, chain)
}

// contract: X8
func TestImportOfDefaultIdentity(t *testing.T) {
	w := newMutualWorld(t)
	w.do(http.MethodPost, "/certificates", map[string]any{
		"name": "gateway", "certificate": w.issue("a", "one"), "privateKey": certtest.Key("one"), "usage": "identity", "role": "default",
	})
	id, mg := w.Gateway.Certificates()[0].ID, w.add("a", "", defaultIdentity, named("gateway"))
	for i, name := range []string{"one", "two"} {
		at := w.presents(mg, w.issue("a", name))
		w.Restart()
		w.Advance(2 * time.Minute)
		if w.ready(mg); at.ID != id || at.Name != "gateway" || w.GatewayWrites() != i+1 {
			t.Fatalf("status is %+v after %d writes", at, w.GatewayWrites())
		}
	}

	// Without status, the annotation alone proves no private key.
	w.EditStatus(mg, func(mg cert) { mg.Status.AtProvider = v1alpha1.CertificateObservation{} })
	if w.presents(mg, leaf("two")); w.GatewayWrites() != 3 {
		t.Errorf("%d writes", w.GatewayWrites())
	}

	w.Delete(mg)
	w.ReconcileTimes(1, mg)
	w.Advance(2 * routerPoll)
	w.ReconcileUntilGone(mg)
	w.stores(0)
}
