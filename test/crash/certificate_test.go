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

package crash

import (
	"net/http"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

func certificateJourneys() []journey {
	const source = "ca"
	old, renewed := certtest.CA("old"), certtest.CA("renewed")
	about := func(c *scene) []resource.ModernManaged {
		framework.Edit(c.t, c.kube, c.providerConfig(), func(pc *v1alpha1.ProviderConfig) { pc.Spec.Certificates = v1alpha1.CertificatesAllow })
		framework.Create(c.t, c.kube, c.secret(source, "ca.crt", old))
		return []resource.ModernManaged{&gatewayv1alpha1.Certificate{ObjectMeta: c.named(theName), Spec: gatewayv1alpha1.CertificateSpec{
			ManagedResourceSpec: managed(),
			ForProvider:         gatewayv1alpha1.CertificateParameters{CertificateSecretRef: &gatewayv1alpha1.CertificateKeyReference{Name: source}},
		}}}
	}
	renew := func(c *scene) {
		framework.Edit(c.t, c.kube, &corev1.Secret{ObjectMeta: c.named(source)}, func(s *corev1.Secret) { s.Data["ca.crt"] = []byte(renewed) })
	}
	rotated := func(c *scene) error {
		if stored := c.gw.Certificates(); len(stored) != 1 || !c.gw.Trusts(renewed) || c.gw.Trusts(old) {
			return errors.Errorf("the gateway has %+v", stored)
		}
		return c.converged()
	}
	noGap := func(c *scene) error {
		if !c.gw.Trusts(old) && !c.gw.Trusts(renewed) {
			return errors.New("the gateway trusts neither certificate")
		}
		return nil
	}
	return []journey{{name: "CertificateRotate", about: about, anyGeneration: true, act: renew, settled: rotated, invariant: noGap}, identityJourney(), rolloverJourney()}
}

const backendHost = "ledger.example.org"

func issued(ca, name string) string {
	return certtest.Issued(ca, name, time.Date(2090, time.January, 1, 0, 0, 0, 0, time.UTC))
}

func withMutualTLS(c *scene) {
	c.gw.SetVersion(emulator.Version2026100)
	c.gw.SetBackend(backendHost, emulator.Backend{ClientCAs: certtest.CA("gateways")})
}

// apiWithCertificate returns the API and a Certificate named tls.
func apiWithCertificate(c *scene, p gatewayv1alpha1.CertificateParameters) []resource.ModernManaged {
	framework.Edit(c.t, c.kube, c.providerConfig(), func(pc *v1alpha1.ProviderConfig) { pc.Spec.Certificates = v1alpha1.CertificatesAllow })
	return []resource.ModernManaged{c.a, &gatewayv1alpha1.Certificate{ObjectMeta: c.named("tls"), Spec: gatewayv1alpha1.CertificateSpec{ManagedResourceSpec: managed(), ForProvider: p}}}
}

// call calls the API as a caller of a CA, and returns an error unless the status is as wanted.
func (c *scene) call(ca string, status int) (emulator.Answer, error) {
	got := c.gw.CallWith(emulator.RestAPIs, theName, "", emulator.WithCertificate(issued(ca, "caller")))
	if got.Status != status {
		return got, errors.Errorf("a caller of the CA %s gets %+v", ca, got)
	}
	return got, nil
}

// identityJourney renews an identity, and renews it again while the provider is down.
func identityJourney() journey {
	pair := func(name string) map[string][]byte {
		return map[string][]byte{corev1.TLSCertKey: []byte(issued("gateways", name)), corev1.TLSPrivateKeyKey: []byte(certtest.Key(name))}
	}
	issue := func(name string) func(*scene) {
		return func(c *scene) {
			framework.Edit(c.t, c.kube, &corev1.Secret{ObjectMeta: c.named("tls")}, func(s *corev1.Secret) { s.Data = pair(name) })
		}
	}
	return journey{
		name: "IdentityRenew", only: emulator.InPlace, there: withMutualTLS, act: issue("second"), meanwhile: issue("third"),
		about: func(c *scene) []resource.ModernManaged {
			framework.Create(c.t, c.kube, &corev1.Secret{ObjectMeta: c.named("tls"), Data: pair("first")})
			p := &c.a.Spec.ForProvider
			p.Policies, p.Upstream.Main = nil, gatewayv1alpha1.Upstream{Ref: new("ledger")}
			p.UpstreamDefinitions = []gatewayv1alpha1.UpstreamDefinition{{
				Name: "ledger", Upstreams: []gatewayv1alpha1.UpstreamTarget{{URL: "https://" + backendHost}}, TLS: &gatewayv1alpha1.UpstreamTLS{Identity: "tls"},
			}}
			return apiWithCertificate(c, gatewayv1alpha1.CertificateParameters{Usage: gatewayv1alpha1.CertificateUsageIdentity, TLSSecretRef: &gatewayv1alpha1.TLSSecretReference{Name: "tls"}})
		},
		invariant: func(c *scene) error {
			_, err := c.call("any", http.StatusOK)
			return err
		},
		settled: func(c *scene) error {
			secret := &corev1.Secret{ObjectMeta: c.named("tls")}
			got, err := c.call("any", http.StatusOK)
			if err = errors.Join(err, c.get(secret)); err == nil && (got.Identity != string(secret.Data[corev1.TLSCertKey]) || len(c.gw.Certificates()) != 1) {
				err = errors.Errorf("the backend got another certificate than the Secret's, of %+v", c.gw.Certificates())
			}
			return errors.Join(err, c.converged())
		},
	}
}

// rolloverJourney removes one client CA from a bundle and adds two, while the callers of a third go on.
func rolloverJourney() journey {
	passes := func(c *scene, ca string, status int) error {
		_, err := c.call(ca, status)
		return err
	}
	return journey{
		name: "ClientCARollover", only: emulator.InPlace, there: withMutualTLS,
		about: func(c *scene) []resource.ModernManaged {
			framework.Create(c.t, c.kube, c.secret("tls", "ca.crt", certtest.CA("stays")+certtest.CA("leaves")))
			c.a.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{{Name: "mtls-auth", Params: &runtime.RawExtension{Raw: []byte(`{"accept":[{"ca":"tls"}]}`)}}}
			return apiWithCertificate(c, gatewayv1alpha1.CertificateParameters{
				Usage: gatewayv1alpha1.CertificateUsageDownstream, CertificateSecretRef: &gatewayv1alpha1.CertificateKeyReference{Name: "tls"},
			})
		},
		act: func(c *scene) {
			framework.Edit(c.t, c.kube, &corev1.Secret{ObjectMeta: c.named("tls")}, func(s *corev1.Secret) {
				s.Data["ca.crt"] = []byte(certtest.CA("one") + certtest.CA("stays") + certtest.CA("two"))
			})
		},
		invariant: func(c *scene) error { return passes(c, "stays", http.StatusOK) },
		settled: func(c *scene) error {
			if stored := c.gw.Certificates(); len(stored) != 3 || c.gw.TrustsClients(certtest.CA("leaves")) {
				return errors.Errorf("the gateway has %+v", stored)
			}
			return all(passes(c, "one", http.StatusOK), passes(c, "two", http.StatusOK), passes(c, "leaves", http.StatusUnauthorized), c.converged())
		},
	}
}
