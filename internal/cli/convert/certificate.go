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
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func (o *object) certificate() draft {
	name, certain := o.findCertificate()
	o.id = name
	d := draft{forProvider: o.copySpec("name", "displayName", "certificate", "privateKey"), externalName: name, observeOnly: !certain}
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

// tlsSecretRef names the Secret that has the chain and the key of an identity. Literals go into the object's Secret.
func (o *object) tlsSecretRef() fields {
	chain, hasChain := literalOf(input.Field(o.spec, "certificate"))
	text, hasKey := literalOf(input.Field(o.spec, "privateKey"))
	if !hasChain || !hasKey {
		return o.existingTLSSecret()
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

// existingTLSSecret names the Secret of the operator's two references, if a Certificate can read it as it is.
func (o *object) existingTLSSecret() fields {
	if input.Field(o.spec, "privateKey", "valueFrom") == nil {
		o.refuse(o.path("usage"), "is identity, so certificate and privateKey must both be PEM text, or both come from a Secret; add them, or write a Certificate with tlsSecretRef")
		return nil
	}
	chain, key := o.secretRef(o.spec, o.path(""), "certificate", ""), o.secretRef(o.spec, o.path(""), "privateKey", "")
	if chain["name"] != key["name"] || chain["key"] != corev1.TLSCertKey || key["key"] != corev1.TLSPrivateKeyKey {
		o.refuse(o.path("privateKey"), "and certificate must name the keys %s and %s of one Secret, which the provider reads at once; put both into such a Secret, and name it in the two fields",
			corev1.TLSPrivateKeyKey, corev1.TLSCertKey)
	}
	return fields{"name": key["name"]}
}
