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

package contract

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

func (w *world) allowCertificates() {
	w.t.Helper()
	framework.Edit(w.t, w.kube, &v1alpha1.ProviderConfig{ObjectMeta: w.named("gateway")}, func(c *v1alpha1.ProviderConfig) { c.Spec.Certificates = v1alpha1.CertificatesAllow })
}

func (w *world) certificate(name string, p gatewayv1alpha1.CertificateParameters) *gatewayv1alpha1.Certificate {
	return &gatewayv1alpha1.Certificate{ObjectMeta: w.named(name), Spec: gatewayv1alpha1.CertificateSpec{ManagedResourceSpec: w.spec(), ForProvider: p}}
}

// storesOnly waits until the gateway has exactly these different bundles.
func (w *world) storesOnly(bundles ...string) {
	w.t.Helper()
	framework.Eventually(w.t, patience, "the gateway has the bundles", func() error {
		stored := w.gw.Certificates()
		for _, b := range bundles {
			if !w.gw.Trusts(b) || len(stored) != len(bundles) {
				return fmt.Errorf("it has %+v", stored)
			}
		}
		return nil
	})
}

// contract: X1, X2, X4, X5, X6
func TestCertificateLifeCycle(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		registry := prometheus.NewRegistry()
		// With this interval, only a watch or a timer can bring a change in time.
		w.reconfigure(func(o *manager.Options) { o.Poll, o.Registerer = time.Hour, registry })
		if err := w.kube.Create(t.Context(), w.certificate("empty", gatewayv1alpha1.CertificateParameters{})); !kerrors.IsInvalid(err) {
			t.Errorf("a Certificate without a source: %v", err)
		}

		ref := &gatewayv1alpha1.CertificateKeyReference{Name: "source"}
		fromSecret := w.certificate("from-secret", gatewayv1alpha1.CertificateParameters{CertificateSecretRef: ref})
		fromConfigMap := w.certificate("from-config-map", gatewayv1alpha1.CertificateParameters{CertificateConfigMapRef: ref})
		framework.Create(w.t, w.kube, fromSecret, fromConfigMap)
		w.refused(fromSecret, gatewayv1alpha1.ReasonRefused)
		w.allowCertificates()
		w.refused(fromSecret, gatewayv1alpha1.ReasonCertificateSourceMissing)
		w.refused(fromConfigMap, gatewayv1alpha1.ReasonCertificateSourceMissing)

		secret := w.secret("source", map[string]string{"ca.crt": certtest.CA("a"), "tls.crt": certtest.CA("leaf"), "tls.key": certtest.Key("leaf")})
		configMap := &corev1.ConfigMap{ObjectMeta: w.named("source"), Data: map[string]string{"ca.crt": certtest.CA("b")}}
		framework.Create(w.t, w.kube, secret, configMap)
		w.ready(fromSecret, fromConfigMap)
		w.storesOnly(certtest.CA("a"), certtest.CA("b"))

		framework.Edit(w.t, w.kube, secret, func(s *corev1.Secret) { s.Data["ca.crt"] = []byte(certtest.CA("c")) })
		expiry := time.Now().Add(5 * time.Second).Truncate(time.Second)
		brief := certtest.Until("brief", expiry)
		framework.Edit(w.t, w.kube, configMap, func(c *corev1.ConfigMap) { c.Data["ca.crt"] = brief + certtest.CA("d") })
		w.storesOnly(certtest.CA("c"), brief)
		w.says(fromConfigMap, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue, "1 expired certificate")
		if n := w.writes(); n != 6 {
			t.Errorf("%d writes for two uploads and two rotations", n)
		}
		framework.Eventually(w.t, patience, "the metric has the expiry of both", func() error {
			families, err := registry.Gather()
			for _, f := range families {
				if m := f.GetMetric(); f.GetName() == "apiplatform_certificate_expiry_timestamp_seconds" && len(m) == 2 &&
					m[0].GetGauge().GetValue() == float64(fromConfigMap.Status.AtProvider.NotAfter.Unix()) {
					return err
				}
			}
			return errNotYet
		})

		w.reconfigure(nil)
		lists := emulator.Match{Kind: emulator.Certificates, Lists: true}
		before := w.gw.Count(lists)
		framework.Eventually(w.t, patience, "the gateway is polled", func() error {
			if w.gw.Count(lists) < before+3 {
				return errNotYet
			}
			return nil
		})
		w.gw.Do(http.MethodDelete, "/certificates/"+w.gw.Certificates()[0].ID, nil)
		w.storesOnly(certtest.CA("c"), brief)

		framework.Delete(w.t, w.kube, secret, fromSecret, fromConfigMap)
		framework.Gone(w.t, w.kube, patience, fromSecret, fromConfigMap)
		if left := w.gw.Certificates(); len(left) > 0 || w.writes() != 9 {
			t.Errorf("%d writes, left %+v", w.writes(), left)
		}
	})
}

// contract: X7, X8, X9
func TestCertificateUsages(t *testing.T) {
	t.Parallel()
	w := newWorld(t, emulator.Options{Version: emulator.Version2026100})
	h := hunted(w)
	logged := w.configure
	w.reconfigure(func(o *manager.Options) {
		logged(o)
		o.Poll = time.Hour // Only a watch or a timer can bring a change in time.
	})
	h.secrets["key"] = strings.Split(certtest.Key("two"), "\n")[1]
	w.allowCertificates()
	ref, text := &gatewayv1alpha1.TLSSecretReference{Name: "source"}, certtest.CA("a")
	for name, p := range map[string]gatewayv1alpha1.CertificateParameters{
		"key-without-usage":    {TLSSecretRef: ref},
		"identity-without-key": {Usage: gatewayv1alpha1.CertificateUsageIdentity, Certificate: &text},
		"without-source":       {Usage: gatewayv1alpha1.CertificateUsageIdentity},
	} {
		if err := w.kube.Create(t.Context(), w.certificate(name, p)); !kerrors.IsInvalid(err) {
			t.Errorf("%s: %v", name, err)
		}
	}

	secret := w.secret("source", map[string]string{"ca.crt": text, "tls.crt": certtest.CA("one"), "tls.key": certtest.Key("one")})
	identity := w.certificate("identity", gatewayv1alpha1.CertificateParameters{Usage: gatewayv1alpha1.CertificateUsageIdentity, TLSSecretRef: ref})
	callers := w.certificate("callers", gatewayv1alpha1.CertificateParameters{
		Usage: gatewayv1alpha1.CertificateUsageDownstream, CertificateSecretRef: &gatewayv1alpha1.CertificateKeyReference{Name: "source"},
	})
	framework.Create(w.t, w.kube, secret, identity, callers)
	w.ready(identity, callers)
	withoutUsage := callers.DeepCopy()
	withoutUsage.Spec.ForProvider.Usage = ""
	if err := w.kube.Patch(t.Context(), withoutUsage, client.MergeFrom(callers)); !kerrors.IsInvalid(err) {
		t.Errorf("the usage was removed: %v", err)
	}

	w.gw.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.EchoRequest(http.StatusInternalServerError)))
	framework.Edit(w.t, w.kube, secret, func(s *corev1.Secret) {
		s.Data = map[string][]byte{"ca.crt": []byte(certtest.CA("b")), "tls.crt": []byte(certtest.CA("two")), "tls.key": []byte(certtest.Key("two"))}
	})
	framework.Eventually(w.t, patience, "the router has only the renewed certificates", func() error {
		if w.gw.Presents(identity.Status.AtProvider.Name) != certtest.CA("two") || !w.gw.TrustsClients(certtest.CA("b")) || w.gw.TrustsClients(text) {
			return errNotYet
		}
		return nil
	})
	h.look("after a renewal", map[string][]string{"source": {"key"}})
	framework.Delete(w.t, w.kube, identity, callers)
	framework.Gone(w.t, w.kube, patience, identity, callers)
}

// contract: M2
func TestAPIReportsExpiredCAWithoutPoll(t *testing.T) {
	t.Parallel()
	w := newWorld(t, emulator.Options{Version: emulator.Version2026100})
	w.reconfigure(func(o *manager.Options) { o.Poll = time.Hour })
	w.allowCertificates()
	api := w.api("payments")
	w.createReady(api)

	brief := certtest.Until("callers", time.Now().Add(15*time.Second))
	ca := w.certificate("callers", gatewayv1alpha1.CertificateParameters{Usage: gatewayv1alpha1.CertificateUsageDownstream, Certificate: &brief})
	w.createReady(ca)
	// A paused Certificate reports nothing at its expiry, so only the API's own timer is left.
	framework.Edit(w.t, w.kube, ca, func(c *gatewayv1alpha1.Certificate) {
		meta.AddAnnotations(c, map[string]string{meta.AnnotationKeyReconciliationPaused: "true"})
	})
	framework.Edit(w.t, w.kube, api, func(a *gatewayv1alpha1.RestApi) {
		a.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{{Name: "mtls-auth", Params: &runtime.RawExtension{Raw: []byte(`{"accept":[{"ca":"callers"}]}`)}}}
	})
	w.says(api, xpv2.TypeReady, corev1.ConditionFalse, `Certificate "callers" has expired`)
}
