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

package convert

import (
	"cmp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// certificateName returns the field that has a certificate's name at the gateway, and that name.
func (o *object) certificateName() (field, name string) {
	field = "displayName"
	if o.flat {
		field = "name"
	}
	return field, cmp.Or(o.text(field), o.handle)
}

func (o *object) certificate() draft {
	field, name := o.certificateName()
	d := draft{forProvider: o.copySpec(field, "certificate", "privateKey", "role"), externalName: name}
	if role := o.text("role"); (gateway.Certificate{Role: role}).HasSpecialRole() {
		// Without its role, the CA of a load balancer would admit callers.
		d.observeOnly = true
		o.warn(o.path("role"), "is %s, which a Certificate cannot set, so the certificate can only be observed", role)
		return d
	}
	if d.forProvider["usage"] == gateway.UsageIdentity {
		d.forProvider["tlsSecretRef"] = o.tlsSecretRef()
		return d
	}
	if !input.IsNull(input.Field(o.spec, "privateKey")) {
		o.warn(o.path("privateKey"), "is dropped, because the usage is not identity")
	}
	source := input.Field(o.spec, "certificate")
	if text, literal := literalOf(source); literal {
		d.forProvider["certificate"] = o.bundle(text).PEM()
	} else if d.forProvider["certificateSecretRef"] = o.secretRef(o.spec, o.path(""), "certificate", ""); input.IsNull(source) {
		o.refuse(o.path("certificate"), "is missing")
	}
	return d
}

// bundle parses the text of the field certificate. It returns nil if it refuses the object.
func (o *object) bundle(text string) translate.Bundle {
	path := o.path("certificate")
	o.dropOthers(input.Field(o.spec, "certificate"), path, "value")
	bundle, err := translate.ParseBundle(text)
	if err != nil {
		o.refuse(path, "cannot be used: %s", err)
	}
	if strings.Count(text, "-----BEGIN") > len(bundle) {
		o.warn(path, "has blocks other than certificates, such as a private key, which are dropped")
	}
	return bundle
}

// tlsSecretRef puts the chain and the key of an identity into the object's Secret.
func (o *object) tlsSecretRef() fields {
	chain, hasChain := literalOf(input.Field(o.spec, "certificate"))
	text, hasKey := literalOf(input.Field(o.spec, "privateKey"))
	if !hasChain || !hasKey {
		o.refuse(o.path("usage"), "is identity, so certificate and privateKey must both be PEM text; add them, or write a Certificate with tlsSecretRef")
		return nil
	}
	bundle := o.bundle(chain)
	if bundle == nil {
		return nil
	}
	key, err := bundle.PrivateKey(text)
	if err != nil {
		o.refuse(o.path("privateKey"), "cannot be used: %s", err)
		return nil
	}
	o.secret = &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: o.namespace, Name: o.secretName()}, Type: corev1.SecretTypeTLS,
		StringData: map[string]string{corev1.TLSCertKey: bundle.PEM(), corev1.TLSPrivateKeyKey: key.Reveal()},
	}
	return fields{"name": o.secret.Name}
}

// referToCertificates replaces the gateway's names of certificates by the names of their Certificates.
func (o *object) referToCertificates(forProvider fields) fields {
	// A value that is no JSON leaves the fields as they are, for the schema to refuse.
	renamed, _ := translate.RenameCertificates(forProvider, func(name, usage string) string {
		for _, other := range o.batch.objects {
			if other.kind != gateway.KindCertificate || other.namespace != o.namespace || len(other.resources) == 0 {
				continue
			}
			if _, atGateway := other.certificateName(); atGateway == name {
				return other.name
			}
		}
		if usage == gateway.UsageDownstream {
			return name // A policy may name the gateway's client CA itself.
		}
		o.warn(o.path("upstreamDefinitions"), "names the certificate %q, which is not in the input; add a Certificate %q with the usage %s", name, manifest.Name(name), usage)
		return manifest.Name(name)
	})
	return renamed
}
