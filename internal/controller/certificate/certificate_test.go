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
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/certificate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

type cert = *v1alpha1.Certificate

var first, second = certtest.CA("first"), certtest.CA("second")

type world struct {
	*scenario.Harness[cert]

	t *testing.T
}

// newWorld has a provider config that allows Certificates, and caches reads.
func newWorld(t *testing.T) world {
	t.Helper()
	w := world{scenario.New(t, certificate.Kind, scenario.Options{DriftInterval: time.Minute}), t}
	w.allow(configv1alpha1.CertificatesAllow)
	return w
}

func (w world) allow(p configv1alpha1.CertificatesPolicy) {
	w.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Certificates = p })
}

// add creates a Certificate named ca in a namespace.
func (w world) add(namespace, text string, changes ...func(cert)) cert {
	mg := &v1alpha1.Certificate{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "ca"}}
	with(text)(mg)
	manageAll(mg)
	for _, change := range changes {
		change(mg)
	}
	w.Add(mg)
	return mg
}

func with(text string) func(cert) {
	return func(mg cert) { mg.Spec.ForProvider = v1alpha1.CertificateParameters{Certificate: &text} }
}

func named(name string) func(cert) { return func(mg cert) { meta.SetExternalName(mg, name) } }

func manageAll(mg cert) {
	mg.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
}

func observeOnly(mg cert) {
	mg.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
}

// has checks the bundles that the gateway stores, and that it trusts no other.
func (w world) has(want ...string) {
	w.t.Helper()
	var got []string
	for _, c := range w.Gateway.Certificates() {
		got = append(got, c.PEM)
	}
	if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
		w.t.Fatalf("the gateway has %+v; want %q", w.Gateway.Certificates(), want)
	}
	for _, text := range []string{first, second} {
		if wanted := strings.Contains(strings.Join(want, ""), text); w.Gateway.Trusts(text) != wanted {
			w.t.Fatalf("trusted is not %t for %s", wanted, text)
		}
	}
}

func (w world) ready(mg cert) cert {
	w.t.Helper()
	got := w.Settle(mg)
	for _, t := range []xpv2.ConditionType{xpv2.TypeReady, xpv2.TypeSynced, v1alpha1.TypeApplied} {
		if c := got.GetCondition(t); c.Status != corev1.ConditionTrue {
			w.t.Fatalf("%s is %+v", t, c)
		}
	}
	return got
}

// reports checks that a reconcile sends no write, and gives a reason.
func (w world) reports(mg cert, reason xpv2.ConditionReason, text string) cert {
	w.t.Helper()
	before := w.GatewayWrites()
	got, _ := w.Reconcile(mg)
	if c := got.GetCondition(v1alpha1.TypeApplied); c.Reason != reason || !strings.Contains(c.Message, text) || w.GatewayWrites() != before {
		w.t.Fatalf("Applied is %+v after %d writes; want %s with %q", c, w.GatewayWrites()-before, reason, text)
	}
	return got
}

func (w world) deleteAtGateway() {
	w.Gateway.Do(http.MethodDelete, "/certificates/"+w.Gateway.Certificates()[0].ID, nil)
	w.Advance(2 * time.Minute)
}

// contract: X1
func TestNeedsPermission(t *testing.T) {
	w := newWorld(t)
	w.allow("")
	mg := w.add("a", first)
	w.reports(mg, v1alpha1.ReasonRefused, "spec.certificates to Allow")
	w.allow(configv1alpha1.CertificatesAllow)
	w.ready(mg)

	w.allow(configv1alpha1.CertificatesDeny)
	w.Edit(mg, with(second))
	w.reports(mg, v1alpha1.ReasonRefused, "spec.certificates to Allow")
	w.has(first)
	w.DeleteAndWait(mg)
	w.has()
}

// contract: X2
func TestRotation(t *testing.T) {
	w := newWorld(t)
	mg := w.add("a", first)
	if got := w.ready(mg); meta.GetExternalName(got) != "ca" || !strings.HasPrefix(got.Status.AtProvider.Name, "ca-") || w.GatewayWrites() != 1 {
		t.Errorf("%d writes, annotations %v, status %+v", w.GatewayWrites(), got.GetAnnotations(), got.Status.AtProvider)
	}
	// Back and forth, while the cached list is still young enough to be served.
	for i, text := range []string{second, first} {
		w.Edit(mg, with(text))
		if got := w.ready(mg); got.Status.AtProvider.ID != w.Gateway.Certificates()[0].ID || w.GatewayWrites() != 3+2*i {
			t.Errorf("%d writes, status %+v", w.GatewayWrites(), got.Status.AtProvider)
		}
		w.has(text)
	}
	w.Edit(mg, with("# The same certificate\r\n"+first))
	if w.ready(mg); w.GatewayWrites() != 5 {
		t.Errorf("%d writes", w.GatewayWrites())
	}
	w.Edit(mg, named(strings.Repeat("n", 300)))
	if name := w.ready(mg).Status.AtProvider.Name; !strings.HasPrefix(name, "nnn") || len(name) > 100 {
		t.Errorf("the name is %q", name)
	}
	w.has(first)
}

// contract: X2
func TestFailedWrites(t *testing.T) {
	once := func(method string, f emulator.Fault) func(world) {
		return func(w world) { w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: method}, f)) }
	}
	faults := map[string]func(world){
		"UploadRefused":  once(http.MethodPost, emulator.Status(http.StatusBadRequest, "no")),
		"UploadFails":    once(http.MethodPost, emulator.Status(http.StatusInternalServerError, "down")),
		"UploadCut":      once(http.MethodPost, emulator.Cut().After()),
		"DeleteCut":      once(http.MethodDelete, emulator.Cut().After()),
		"DeleteFalse404": once(http.MethodDelete, emulator.Status(http.StatusNotFound, "Certificate not found or failed to delete")),
		"ReloadFails":    func(w world) { w.Gateway.SetReloadFails(true) },
		"APIServerDown": func(w world) {
			before := w.GatewayWrites()
			w.RefuseWrites(func() bool { return w.GatewayWrites() > before })
		},
	}
	for name, fault := range faults {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			mg := w.add("a", first)
			// stumble reconciles with the fault, and then restarts the provider without it.
			stumble := func(check func()) {
				fault(w)
				for i := 0; i < 3 && w.Exists(mg); i++ {
					w.ReconcileTimes(1, mg)
					check()
				}
				w.Gateway.ClearFaults()
				w.Gateway.SetReloadFails(false)
				w.RefuseWrites(nil)
				w.Restart()
			}
			stumble(func() {
				if w.Get(mg).GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue && !w.Gateway.Trusts(first) {
					t.Fatal("Ready without trust")
				}
			})
			w.ready(mg)
			w.has(first)

			w.Edit(mg, with(second))
			stumble(func() {
				if !w.Gateway.Trusts(first) && !w.Gateway.Trusts(second) {
					t.Fatal("a gap in trust")
				}
			})
			w.ready(mg)
			w.has(second)

			w.Delete(mg)
			stumble(func() {})
			w.ReconcileUntilGone(mg)
			w.has()
		})
	}
}

// contract: X2
func TestDeletionAwaitsLostUpload(t *testing.T) {
	w := newWorld(t)
	mg := w.add("a", first)
	name := w.ready(mg).Status.AtProvider.Name
	w.Edit(mg, with(second))
	w.FailCreate(mg, emulator.Cut())
	w.Delete(mg)
	if w.ReconcileTimes(3, mg); !w.Exists(mg) {
		t.Fatal("the resource did not wait")
	}
	w.Gateway.AddCertificate(name[:len(name)-16]+strings.Repeat("0", 16), second)
	w.Advance(2 * time.Minute)
	w.ReconcileUntilGone(mg)
	w.has()
}

// contract: X3
func TestOwners(t *testing.T) {
	w := newWorld(t)
	otherCluster := "ca-0123456789abcdef-0123456789abcdef"
	w.Gateway.AddCertificate("ca", first)
	w.Gateway.AddCertificate(otherCluster, first)
	original := w.ready(w.add("a", first))

	copied := w.add("b", first, func(mg cert) { mg.SetAnnotations(original.GetAnnotations()) })
	if w.ready(copied); w.Events.Count("LeftBehind") != 1 {
		t.Errorf("events: %v", w.Events.All())
	}
	byFullName := w.add("c", first, named(otherCluster))
	w.ready(byFullName)
	forged := w.add("d", first, func(mg cert) {
		meta.AddAnnotations(mg, map[string]string{v1alpha1.AnnotationBaseline: `{"v":1,"id":"ca","endpoint":"` + w.Gateway.Endpoint() +
			`","mark":"` + scenario.ClusterID + `/d/ca","fields":{"importedId":"` + original.Status.AtProvider.ID + `"}}`})
	})
	w.ready(forged)
	w.reports(w.add("e", first, observeOnly, named(original.Status.AtProvider.Name)), v1alpha1.ReasonCertificateMissing, "")
	for _, mg := range []cert{copied, byFullName, forged} {
		w.Edit(mg, with(second))
		w.ready(mg)
		w.DeleteAndWait(mg)
	}
	w.has(first, first, first)

	// Without its annotations, the resource still finds its own bundle, and only that.
	w.Edit(original, func(mg cert) { mg.SetAnnotations(nil) })
	w.DeleteAndWait(original)
	w.has(first, first)
}

// contract: X4
func TestUnusableSource(t *testing.T) {
	w := newWorld(t)
	objectMeta := metav1.ObjectMeta{Namespace: "a", Name: "pem"}
	expired := certtest.Until("old", w.Now().Add(-time.Hour))
	w.Add(
		&corev1.Secret{ObjectMeta: objectMeta, Data: map[string][]byte{"tls.crt": []byte(second + certtest.Key("second")), "tls.key": []byte(certtest.Key("second"))}},
		&corev1.ConfigMap{ObjectMeta: objectMeta, Data: map[string]string{"ca.crt": expired}, BinaryData: map[string][]byte{"both": []byte(expired + first)}},
	)
	secret := func(name, key string) func(cert) {
		return func(mg cert) {
			mg.Spec.ForProvider = v1alpha1.CertificateParameters{CertificateSecretRef: &v1alpha1.CertificateKeyReference{Name: name, Key: key}}
		}
	}
	configMap := func(name, key string) func(cert) {
		return func(mg cert) {
			mg.Spec.ForProvider = v1alpha1.CertificateParameters{CertificateConfigMapRef: &v1alpha1.CertificateKeyReference{Name: name, Key: key}}
		}
	}
	mg := w.add("a", first)
	before := w.ready(mg).Status.AtProvider
	for _, tc := range []struct {
		source func(cert)
		reason xpv2.ConditionReason
		text   string
	}{
		{with(second[:200]), v1alpha1.ReasonRefused, "spec.forProvider.certificate: it has a certificate that is cut off"},
		{secret("none", ""), v1alpha1.ReasonCertificateSourceMissing, "spec.forProvider.certificateSecretRef.name"},
		{secret("pem", ""), v1alpha1.ReasonCertificateSourceMissing, "spec.forProvider.certificateSecretRef.key"},
		{secret("pem", "tls.key"), v1alpha1.ReasonRefused, "it has no certificate"},
		{configMap("none", ""), v1alpha1.ReasonCertificateSourceMissing, "spec.forProvider.certificateConfigMapRef.name"},
		{configMap("pem", ""), v1alpha1.ReasonCertificateExpired, "certificateConfigMapRef) expired at 2024-12-31T23:00:00Z"},
	} {
		w.Edit(mg, tc.source)
		if at := w.reports(mg, tc.reason, tc.text).Status.AtProvider; at.ID != before.ID || !at.NotAfter.Equal(before.NotAfter) {
			t.Errorf("status changed to %+v", at)
		}
	}
	w.Edit(mg, secret("pem", "tls.crt"))
	w.ready(mg)
	w.has(second)
	w.Edit(mg, configMap("pem", "both"))
	if c := w.ready(mg).GetCondition(v1alpha1.TypeApplied); !strings.Contains(c.Message, "1 expired certificate") {
		t.Errorf("Applied is %+v", c)
	}
	w.has(expired + first)
}

// contract: X5
func TestExpiry(t *testing.T) {
	w := newWorld(t)
	soon, later := w.Now().Add(time.Hour), w.Now().Add(2*time.Hour)
	bundle := certtest.Until("later", later) + certtest.Until("soon", soon)
	mg := w.add("a", bundle)
	for _, want := range []time.Time{soon, later} {
		if at := w.ready(mg).Status.AtProvider; !at.NotAfter.Time.Equal(want) || at.Count != 2 || at.Subject != "CN=later" {
			t.Errorf("status is %+v; want the expiry %s", at, want)
		}
		w.Advance(time.Hour)
	}
	w.reports(mg, v1alpha1.ReasonCertificateExpired, "")
	w.has(bundle)
}

// contract: X4
func TestNotYetValid(t *testing.T) {
	w := newWorld(t)
	start := w.Now().Add(10 * time.Second)
	early, expired := certtest.Between("early", start, start.Add(time.Hour)), certtest.Until("expired", w.Now())
	mg := w.add("a", first+early)
	if note := w.ready(mg).GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(note, "1 certificate whose validity has not begun") {
		t.Errorf("the note is %q", note)
	}
	for _, bundle := range []string{early, expired + early} {
		w.Edit(mg, with(bundle))
		w.reports(mg, v1alpha1.ReasonCertificateNotYetValid, "valid before "+start.Format(time.RFC3339))
		w.has(first + early)
	}
	w.Advance(10 * time.Second)
	w.ready(mg)
	w.has(expired + early)
}

// contract: X6
func TestImport(t *testing.T) {
	w := newWorld(t)
	byHand := first + certtest.Key("first")
	w.Gateway.AddCertificate("by hand", byHand)
	mg := w.add("a", second, named("by hand"), observeOnly)
	if got := w.Settle(mg); got.GetCondition(v1alpha1.TypeDrifted).Status != corev1.ConditionTrue || got.Status.AtProvider.Subject != "CN=first" || got.Status.Deployed {
		t.Errorf("status is %+v", got.Status)
	}
	w.Edit(mg, func(mg cert) { mg.Spec.ForProvider.Certificate = nil })
	w.ready(mg)

	w.Edit(mg, with(second), manageAll)
	w.reports(mg, v1alpha1.ReasonConflict, `under the name "by hand"`)
	w.has(byHand)

	w.Edit(mg, with(first))
	w.FailCreate(mg, emulator.Cut().After())
	w.Restart()
	if w.ready(mg); w.Events.Count("Imported") != 1 {
		t.Errorf("events: %v", w.Events.All())
	}
	w.has(first)

	// A later upload under the imported name belongs to its uploader.
	w.Gateway.AddCertificate("by hand", first)
	w.Advance(2 * time.Minute)
	w.ready(mg)
	w.DeleteAndWait(mg)
	w.has(first)
}

// contract: X6
func TestDeletedAtGateway(t *testing.T) {
	w := newWorld(t)
	mg := w.add("a", first)
	w.ready(mg)
	for range 3 {
		w.deleteAtGateway()
		w.ready(mg)
		w.has(first)
	}
	w.deleteAtGateway()
	if w.reports(mg, v1alpha1.ReasonRefused, "more than three times"); w.Events.Count("Recreated") != 3 {
		t.Errorf("events: %v", w.Events.All())
	}
}

// contract: X6
func TestGatewayChanged(t *testing.T) {
	w := newWorld(t)
	mg := w.add("a", first)
	w.ready(mg)
	w.Use(w.NewAlias())
	w.ready(mg)
	other := w.NewGateway(emulator.Options{GatewayID: "other"})
	w.Use(other)
	w.reports(mg, v1alpha1.ReasonGatewayChanged, "accept-gateway")
	w.AcceptGateway()
	if w.ready(mg); !other.Trusts(first) || w.GatewayWrites() != 2 {
		t.Errorf("%d writes; the other gateway has %v", w.GatewayWrites(), other.Certificates())
	}
}

// contract: X6
func TestPolicies(t *testing.T) {
	for name, set := range scenario.PolicySets() {
		if name == scenario.Paused {
			continue
		}
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			policies := func(mg cert) { mg.Spec.ManagementPolicies = set.Policies }
			expect := func(mg cert, allowed bool, ifSo, otherwise []string) []string {
				t.Helper()
				w.ReconcileTimes(3, mg)
				if !allowed {
					ifSo = otherwise
				}
				w.has(ifSo...)
				return ifSo
			}
			mg := w.add("a", first, policies)
			w.Gateway.SetReloadFails(true)
			w.ReconcileTimes(1, mg)
			w.Gateway.SetReloadFails(false)
			expect(mg, set.Create, []string{first}, nil)

			w.Edit(mg, manageAll)
			w.ready(mg)
			w.Edit(mg, with(second), policies)
			left := expect(mg, set.Update, []string{second}, []string{first})
			if drifted := w.Get(mg).GetCondition(v1alpha1.TypeDrifted).Status == corev1.ConditionTrue; drifted == set.Update {
				t.Errorf("Drifted is %t", drifted)
			}
			w.Advance(time.Minute)
			w.DeleteAndWait(mg)
			expect(mg, set.Delete, nil, left)
		})
	}
}
