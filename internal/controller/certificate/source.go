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

package certificate

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// readSource returns the desired bundle, and the private key of an identity.
func readSource(ctx context.Context, kube client.Reader, mg certificate, now time.Time) (convert.Bundle, gateway.Secret, error) {
	if ref := mg.Spec.ForProvider.TLSSecretRef; ref != nil && mg.Spec.ForProvider.Usage == v1alpha1.CertificateUsageIdentity {
		return desiredIdentity(ctx, kube, client.ObjectKey{Namespace: mg.GetNamespace(), Name: ref.Name}, now)
	}
	b, err := desiredBundle(ctx, kube, mg, now)
	return b, "", err
}

// desiredIdentity reads the Secret once, so that the chain and the key are of the same renewal.
func desiredIdentity(ctx context.Context, kube client.Reader, name client.ObjectKey, now time.Time) (convert.Bundle, gateway.Secret, error) {
	const field = "spec.forProvider.tlsSecretRef"
	secret := &corev1.Secret{}
	if err := getSource(ctx, kube, name, secret, connection.KindSecret, field); err != nil {
		return nil, "", err
	}
	describe := func(key string) string { return fmt.Sprintf("the key %q of the Secret %q (%s)", key, name.Name, field) }
	for _, key := range []string{corev1.TLSCertKey, corev1.TLSPrivateKeyKey} {
		if len(secret.Data[key]) == 0 {
			return nil, "", rules.Problemf(v1alpha1.ReasonCertificateSourceMissing, "%s is missing or empty; wait until the certificate is issued, or name a Secret of type kubernetes.io/tls", describe(key))
		}
	}
	b, err := validBundle(string(secret.Data[corev1.TLSCertKey]), describe(corev1.TLSCertKey), gateway.UsageIdentity, now)
	if err != nil {
		return b, "", err
	}
	key, err := b.PrivateKey(string(secret.Data[corev1.TLSPrivateKeyKey]))
	if err != nil {
		return nil, "", rules.Problemf(v1alpha1.ReasonRefused, "cannot use %s: %v", describe(corev1.TLSPrivateKeyKey), err)
	}
	return b, key, nil
}

// desiredBundle returns the certificates that the spec names, or nil if it names none. A bundle
// that has no valid certificate is returned together with the problem.
func desiredBundle(ctx context.Context, kube client.Reader, mg certificate, now time.Time) (convert.Bundle, error) {
	var field, text string
	var err error
	switch p := mg.Spec.ForProvider; {
	case p.Certificate != nil:
		field, text = "spec.forProvider.certificate", *p.Certificate
	case p.CertificateSecretRef != nil:
		field, text, err = readKey(ctx, kube, mg.GetNamespace(), connection.KindSecret, *p.CertificateSecretRef)
	case p.CertificateConfigMapRef != nil:
		field, text, err = readKey(ctx, kube, mg.GetNamespace(), connection.KindConfigMap, *p.CertificateConfigMapRef)
	default:
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return validBundle(text, field, string(mg.Spec.ForProvider.Usage.OrDefault()), now)
}

func validBundle(text, field, usage string, now time.Time) (convert.Bundle, error) {
	b, err := convert.ParseBundle(text)
	if err != nil {
		return nil, rules.Problemf(v1alpha1.ReasonRefused, "cannot use %s: %v", field, err)
	}
	decisive := b
	if usage != gateway.UsageUpstream {
		// The other certificates are only its chain, and cannot stand in for it.
		decisive = convert.Bundle{b.Principal(usage)}
	}
	notAfter, expired := decisive.Expiry(now)
	if notBefore, early := decisive.Start(now); early > 0 && early+expired == len(decisive) {
		p := rules.Problemf(v1alpha1.ReasonCertificateNotYetValid, "no certificate in %s is valid before %s, so the bundle is not sent until then; wait, or use a certificate that is valid now", field, notBefore.Format(time.RFC3339))
		p.RetryWithin = notBefore.Sub(now)
		return b, p
	}
	if expired == len(decisive) {
		return b, rules.Problemf(v1alpha1.ReasonCertificateExpired, "the certificate in %s expired at %s; give a certificate that is still valid", field, notAfter.Format(time.RFC3339))
	}
	return b, nil
}

// readKey returns the value of a key of a Secret or ConfigMap, and a description for messages.
func readKey(ctx context.Context, kube client.Reader, namespace, of string, ref v1alpha1.CertificateKeyReference) (description, value string, err error) {
	secret, configMap := &corev1.Secret{}, &corev1.ConfigMap{}
	var source client.Object = configMap
	if of == connection.KindSecret {
		source = secret
	}
	field, key := "spec.forProvider.certificate"+of+"Ref", cmp.Or(ref.Key, v1alpha1.DefaultCertificateKey)
	if err := getSource(ctx, kube, client.ObjectKey{Namespace: namespace, Name: ref.Name}, source, of, field); err != nil {
		return "", "", err
	}
	// cert-manager leaves ca.crt out or empty if the issuer does not reveal its CA.
	if value = cmp.Or(string(secret.Data[key]), configMap.Data[key], string(configMap.BinaryData[key])); value == "" {
		return "", "", rules.Problemf(v1alpha1.ReasonCertificateSourceMissing, "the key %q of the %s %q is missing or empty; put a PEM certificate there, or set %s.key to the key that has one, such as tls.crt", key, of, ref.Name, field)
	}
	return fmt.Sprintf("the key %q of the %s %q (%s)", key, of, ref.Name, field), value, nil
}

func getSource(ctx context.Context, kube client.Reader, name client.ObjectKey, into client.Object, kind, field string) error {
	err := kube.Get(ctx, name, into)
	if kerrors.IsNotFound(err) {
		return rules.Problemf(v1alpha1.ReasonCertificateSourceMissing, "the %s %q does not exist; create it in the namespace %q, or correct %s.name", kind, name.Name, name.Namespace, field)
	}
	return errors.Wrapf(err, "cannot read the %s %q", kind, name.Name)
}
