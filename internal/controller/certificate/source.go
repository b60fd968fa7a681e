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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// annotationIssuedBy is on each Secret that cert-manager writes.
const annotationIssuedBy = "cert-manager.io/certificate-name"

// maxClientCAs limits the number of client CAs in a source. It catches a bundle of public CAs, which would
// admit anybody who has a certificate from one of them.
const maxClientCAs = 64

// A source holds the certificates that a spec gives inline, or in a Secret or ConfigMap. It is zero if the
// spec gives none.
type source struct {
	// field describes the source in messages.
	field        string
	certificates translate.Bundle
	// key is the private key of an identity.
	key gateway.Secret
	// fromCertManager is true for a CA in a Secret that cert-manager renews.
	fromCertManager bool
}

// readSource reads and parses the certificates that the spec names. On an error, the source is zero.
func readSource(ctx context.Context, kube client.Reader, mg certificate) (source, error) {
	p := mg.Spec.ForProvider
	if p.TLSSecretRef != nil && p.Usage == v1alpha1.CertificateUsageIdentity {
		return readIdentity(ctx, kube, client.ObjectKey{Namespace: mg.GetNamespace(), Name: p.TLSSecretRef.Name})
	}
	s, err := readCAs(ctx, kube, mg)
	if n := len(s.certificates.Distinct()); n > maxClientCAs && p.Usage == v1alpha1.CertificateUsageDownstream {
		return source{}, rules.Problemf(v1alpha1.ReasonRefused, "cannot use %s: it has %d certificates, and the usage downstream takes at most %d; "+
			"leave out public CAs, such as those of trust-manager's useDefaultCAs, or use several Certificates", s.field, n, maxClientCAs)
	}
	return s, err
}

func parseSource(field, text string) (source, error) {
	b, err := translate.ParseBundle(text)
	if err != nil {
		return source{}, rules.Problemf(v1alpha1.ReasonRefused, "cannot use %s: %v", field, err)
	}
	return source{field: field, certificates: b}, nil
}

// readIdentity takes the certificate chain and the private key from a single read of the Secret. With two
// reads, a renewal in between would give a key that does not match.
func readIdentity(ctx context.Context, kube client.Reader, name client.ObjectKey) (source, error) {
	const field = "spec.forProvider.tlsSecretRef"
	secret := &corev1.Secret{}
	if err := getSource(ctx, kube, name, secret, connection.KindSecret, field); err != nil {
		return source{}, err
	}
	describe := func(key string) string { return fmt.Sprintf("the key %q of the Secret %q (%s)", key, name.Name, field) }
	for _, key := range []string{corev1.TLSCertKey, corev1.TLSPrivateKeyKey} {
		if len(secret.Data[key]) == 0 {
			return source{}, rules.Problemf(v1alpha1.ReasonCertificateSourceMissing, "%s is missing or empty; wait until the certificate is issued, or name a Secret of type kubernetes.io/tls", describe(key))
		}
	}
	s, err := parseSource(describe(corev1.TLSCertKey), string(secret.Data[corev1.TLSCertKey]))
	if err != nil {
		return source{}, err
	}
	if s.key, err = s.certificates.PrivateKey(string(secret.Data[corev1.TLSPrivateKeyKey])); err != nil {
		return source{}, rules.Problemf(v1alpha1.ReasonRefused, "cannot use %s: %v", describe(corev1.TLSPrivateKeyKey), err)
	}
	return s, nil
}

func readCAs(ctx context.Context, kube client.Reader, mg certificate) (source, error) {
	switch p := mg.Spec.ForProvider; {
	case p.Certificate != nil:
		return parseSource("spec.forProvider.certificate", *p.Certificate)
	case p.CertificateSecretRef != nil:
		return readKey(ctx, kube, mg.GetNamespace(), connection.KindSecret, *p.CertificateSecretRef)
	case p.CertificateConfigMapRef != nil:
		return readKey(ctx, kube, mg.GetNamespace(), connection.KindConfigMap, *p.CertificateConfigMapRef)
	}
	return source{}, nil
}

// readKey reads the CAs in a key of a Secret or ConfigMap.
func readKey(ctx context.Context, kube client.Reader, namespace, kind string, ref v1alpha1.CertificateKeyReference) (source, error) {
	secret, configMap := &corev1.Secret{}, &corev1.ConfigMap{}
	var object client.Object = configMap
	if kind == connection.KindSecret {
		object = secret
	}
	field, key := "spec.forProvider.certificate"+kind+"Ref", cmp.Or(ref.Key, v1alpha1.DefaultCertificateKey)
	if err := getSource(ctx, kube, client.ObjectKey{Namespace: namespace, Name: ref.Name}, object, kind, field); err != nil {
		return source{}, err
	}
	// cert-manager leaves ca.crt out or empty if the issuer does not reveal its CA.
	text := cmp.Or(string(secret.Data[key]), configMap.Data[key], string(configMap.BinaryData[key]))
	if text == "" {
		return source{}, rules.Problemf(v1alpha1.ReasonCertificateSourceMissing, "the key %q of the %s %q is missing or empty; put a PEM certificate there, or set %s.key to the key that has one, such as tls.crt", key, kind, ref.Name, field)
	}
	s, err := parseSource(fmt.Sprintf("the key %q of the %s %q (%s)", key, kind, ref.Name, field), text)
	s.fromCertManager = err == nil && secret.Annotations[annotationIssuedBy] != ""
	return s, err
}

func getSource(ctx context.Context, kube client.Reader, name client.ObjectKey, into client.Object, kind, field string) error {
	err := kube.Get(ctx, name, into)
	if kerrors.IsNotFound(err) {
		return rules.Problemf(v1alpha1.ReasonCertificateSourceMissing, "the %s %q does not exist; create it in the namespace %q, or correct %s.name", kind, name.Name, name.Namespace, field)
	}
	return errors.Wrapf(err, "cannot read the %s %q", kind, name.Name)
}
