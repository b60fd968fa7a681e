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
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/certtest"
)

func certificateJourneys() []journey {
	const source = "ca"
	old, renewed := certtest.CA("old"), certtest.CA("renewed")
	about := func(c *scene) []resource.ModernManaged {
		mustEdit(c, c.providerConfig(), func(pc *v1alpha1.ProviderConfig) { pc.Spec.Certificates = v1alpha1.CertificatesAllow })
		c.create(c.secret(source, "ca.crt", old))
		return []resource.ModernManaged{&gatewayv1alpha1.Certificate{ObjectMeta: c.named(theName), Spec: gatewayv1alpha1.CertificateSpec{
			ManagedResourceSpec: managed(),
			ForProvider:         gatewayv1alpha1.CertificateParameters{CertificateSecretRef: &gatewayv1alpha1.CertificateKeyReference{Name: source}},
		}}}
	}
	renew := func(c *scene) {
		mustEdit(c, &corev1.Secret{ObjectMeta: c.named(source)}, func(s *corev1.Secret) { s.Data["ca.crt"] = []byte(renewed) })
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
	return []journey{{name: "CertificateRotate", about: about, anyGeneration: true, act: renew, settled: rotated, invariant: noGap}}
}
