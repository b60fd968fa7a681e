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
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

var leafExpiry = time.Date(2090, time.January, 1, 0, 0, 0, 0, time.UTC)

func leaf(name string) string { return certtest.Issued("first", name, leafExpiry) }

func identity(mg cert) {
	mg.Spec.ForProvider = v1alpha1.CertificateParameters{Usage: v1alpha1.CertificateUsageIdentity, TLSSecretRef: &v1alpha1.TLSSecretReference{Name: "tls"}}
}

func (w world) setSecret(namespace, chain, key string) {
	w.t.Helper()
	s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "tls"}, Data: map[string][]byte{"tls.crt": []byte(chain), "tls.key": []byte(key)}}
	if err := w.Kube.Delete(w.t.Context(), s); client.IgnoreNotFound(err) != nil {
		w.t.Fatal(err)
	}
	w.Add(s)
}

// issue writes the Secret as cert-manager does, and returns the certificate.
func (w world) issue(namespace, name string) string {
	w.t.Helper()
	w.setSecret(namespace, leaf(name), certtest.Key(name))
	return leaf(name)
}

// presents checks that the router and the status come to have a certificate.
func (w world) presents(mg cert, chain string) v1alpha1.CertificateObservation {
	w.t.Helper()
	at := w.ready(mg).Status.AtProvider
	block, _ := pem.Decode([]byte(chain))
	if got := w.Gateway.Presents(at.Name); got != chain || at.Fingerprint != fmt.Sprintf("%x", sha256.Sum256(block.Bytes)) {
		w.t.Fatalf("the router presents %q, and status is %+v", got, at)
	}
	return at
}

// contract: X8
func TestIdentityRenewal(t *testing.T) {
	w := newMutualWorld(t)
	mg := w.add("a", "", identity)
	w.reports(mg, v1alpha1.ReasonCertificateSourceMissing, "spec.forProvider.tlsSecretRef.name")
	before := w.presents(mg, w.issue("a", "one"))

	renewed := w.issue("a", "two")
	if got, _ := w.Reconcile(mg); got.Status.AtProvider.Fingerprint == "" || got.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
		t.Errorf("status is %+v", got.Status)
	}
	w.Edit(mg, named("other"))
	w.Restart()
	if w.presents(mg, renewed); w.GatewayWrites() != 2 {
		t.Errorf("%d writes", w.GatewayWrites())
	}

	// A cluster that is rebuilt from Git cannot know which key the gateway has.
	w.Edit(mg, func(mg cert) { mg.SetAnnotations(nil) })
	w.EditStatus(mg, func(mg cert) { mg.Status = v1alpha1.CertificateStatus{} })
	w.Restart()
	if at := w.presents(mg, renewed); at.ID != before.ID || at.Name != before.Name || w.GatewayWrites() != 3 {
		t.Errorf("%d writes, status %+v", w.GatewayWrites(), at)
	}
	w.deleteAtGateway()
	if at := w.presents(mg, renewed); at.Name != before.Name {
		t.Errorf("status is %+v", at)
	}
	w.DeleteAndWait(mg)
	w.has()
}

// contract: X8
func TestIdentityFailedWrites(t *testing.T) {
	once := func(f emulator.Fault) func(world) {
		return func(w world) { w.Gateway.Inject(emulator.FailOnce(emulator.Match{Writes: true}, f)) }
	}
	for name, fault := range map[string]func(world){
		"Cut":         once(emulator.Cut().After()),
		"Echo400":     once(emulator.EchoRequest(http.StatusBadRequest)),
		"Echo500":     once(emulator.EchoRequest(http.StatusInternalServerError)),
		"ReloadFails": func(w world) { w.Gateway.SetReloadFails(true) },
		"APIServerDown": func(w world) {
			before := w.GatewayWrites()
			w.RefuseWrites(func() bool { return w.GatewayWrites() > before })
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newMutualWorld(t)
			mg := w.add("a", "", identity)
			stumble := func(key string) {
				fault(w)
				r := w.Run(client.ObjectKeyFromObject(mg))
				stored, _ := json.Marshal(r.Stored)
				if shown := fmt.Sprintf("%s %+v %+v %+v", stored, r.ExternalErr, r.RuntimeErr, w.Events.All()); strings.Contains(shown, strings.Split(certtest.Key(key), "\n")[1][24:]) {
					t.Errorf("the key is shown: %s", shown)
				}
				w.Gateway.SetReloadFails(false)
				w.RefuseWrites(nil)
				w.Restart()
			}
			for _, name := range []string{"one", "two"} {
				chain := w.issue("a", name)
				stumble(name)
				w.presents(mg, chain)
			}
			// The gateway's list cannot tell this renewal, which is taken back, from the former certificate.
			w.setSecret("a", certtest.Issued("first", "two", leafExpiry.Add(time.Hour)), certtest.Key("two"))
			stumble("two")
			w.presents(mg, w.issue("a", "two"))
			w.stores(1)
		})
	}
}

// contract: X8
func TestIdentityUnusablePair(t *testing.T) {
	w := newMutualWorld(t)
	mg, key := w.add("a", "", identity), certtest.Key("two")
	before := w.presents(mg, w.issue("a", "one"))
	for _, tc := range []struct {
		chain, key string
		reason     xpv2.ConditionReason
		text       string
	}{
		{leaf("one"), key, v1alpha1.ReasonRefused, "not the private key"},
		{first + leaf("two"), key, v1alpha1.ReasonRefused, "leaf first"},
		{key, leaf("two"), v1alpha1.ReasonRefused, "it has no certificate"},
		{leaf("two"), "", v1alpha1.ReasonCertificateSourceMissing, "tls.key"},
		{certtest.Issued("first", "two", w.Now()) + first, key, v1alpha1.ReasonCertificateExpired, "tls.crt"},
		{certtest.Between("two", w.Now().Add(time.Hour), leafExpiry) + first, key, v1alpha1.ReasonCertificateNotYetValid, "tls.crt"},
	} {
		w.setSecret("a", tc.chain, tc.key)
		if at := w.reports(mg, tc.reason, tc.text).Status.AtProvider; at.Fingerprint != before.Fingerprint || at.Name != before.Name {
			t.Errorf("status changed to %+v", at)
		}
	}

	// The CA's later expiry must not hide that of the leaf.
	end := w.Now().Add(time.Hour)
	chain := certtest.Issued("first", "two", end) + first
	w.setSecret("a", chain+key, key+chain)
	w.presents(mg, chain)
	w.Advance(2 * time.Hour)
	if at := w.reports(mg, v1alpha1.ReasonCertificateExpired, "").Status.AtProvider; !at.NotAfter.Time.Equal(end) {
		t.Errorf("status is %+v", at)
	}
}

// contract: X8
func TestIdentityIsNotBorrowed(t *testing.T) {
	w := newMutualWorld(t)
	w.Gateway.AddIdentity("billing", leaf("one"), certtest.Key("one"))
	owner := w.add("a", "", identity)
	own := w.presents(owner, w.issue("a", "one"))

	withReceipt := func(mg cert) {
		mg.SetAnnotations(map[string]string{v1alpha1.AnnotationBaseline: strings.ReplaceAll(w.Get(owner).GetAnnotations()[v1alpha1.AnnotationBaseline], "/a/", "/b/")})
		mg.Spec.ForProvider.TLSSecretRef = nil
	}
	if at := w.ready(w.add("b", "", identity, withReceipt, named("billing"), observeOnly)).Status.AtProvider; at.Name != "billing" || at.Fingerprint != "" {
		t.Errorf("status is %+v", at)
	}
	if at := w.presents(w.add("c", "", identity, named("billing")), w.issue("c", "one")); at.Name == "billing" {
		t.Error("an import did not upload its own key")
	}

	replace := func() {
		w.do(http.MethodPut, "/certificates/"+own.ID, map[string]any{"certificate": leaf("other"), "privateKey": certtest.Key("other")})
		w.Advance(2 * time.Minute)
	}
	for range 3 {
		replace()
		if w.ReconcileTimes(1, owner); w.Gateway.Presents(own.Name) != leaf("one") {
			t.Fatal("another client's key stays")
		}
	}
	replace()
	if got := w.reports(owner, v1alpha1.ReasonRefused, ""); got.Status.AtProvider.Fingerprint != "" || got.GetCondition(v1alpha1.TypeContested).Status != corev1.ConditionTrue {
		t.Errorf("status is %+v", got.Status)
	}
}
