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
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The operator uploads a certificate under metadata.name since 0.11.2, and under spec.displayName before. An
// upgrade of the operator renames nothing. A managed Certificate with the wrong name would upload a copy, and the
// gateway would go on trusting the original after that Certificate's deletion.

// certificateNames returns the names that the gateway may have for a certificate, the likelier first.
func (o *object) certificateNames() []string {
	displayName := cmp.Or(o.text("displayName"), o.handle)
	switch {
	case o.flat, displayName == o.handle, cmp.Or(o.text("usage"), gateway.UsageUpstream) != gateway.UsageUpstream: // Usages came with 0.11.2.
		return []string{o.handle}
	case o.doc.Text("status", "uploadedSHA256") != "":
		// Operator 0.11.2 also writes this field for the uploads of an earlier operator.
		return []string{o.handle, displayName}
	case o.statedID() != "":
		return []string{displayName}
	}
	return []string{displayName, o.handle}
}

// findCertificate returns a certificate's name at the gateway. If it is not certain, the name is a guess.
func (o *object) findCertificate() (name string, certain bool) {
	names, x := o.certificateNames(), o.batch.atGateway
	switch {
	case o.batch.create:
		return names[0], true
	case x != nil && x.hasCertificates:
	case len(names) > 1:
		o.alert("", "has the name %q at the gateway if operator 0.11.2 or later uploaded it, and else %q, so it is only observed; %s to look the name up", o.handle, o.text("displayName"), askGateway)
		return names[0], false
	default:
		return names[0], true
	}
	if i := slices.IndexFunc(x.certificates, func(c gateway.Certificate) bool { return c.ID == o.statedID() }); i >= 0 {
		return x.certificates[i].Name, true
	}
	found := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		// After the hand-over, the gateway has the provider's copy in place of the original.
		return !slices.ContainsFunc(x.certificates, func(c gateway.Certificate) bool {
			return c.Name == name && !o.batch.statesCertificate(c.ID) || translate.HasBundleBase(c.Name, name)
		})
	})
	switch len(found) {
	case 0:
		o.alert("", notAtGateway)
		return names[0], false
	case 1:
		return found[0], true
	}
	o.alert("", "may be the gateway's certificate %q or %q, so it is only observed; set %s to the ID of the right one, or delete the other at the gateway", found[0], found[1], o.idPath())
	return found[0], false
}

func (b *batch) statesCertificate(id string) bool {
	return slices.ContainsFunc(b.objects, func(o *object) bool { return o.kind == gateway.KindCertificate && o.statedID() == id })
}

// certificateNamed returns the converted certificate that an API means by a name, or nil. It prefers a namespace.
func (b *batch) certificateNamed(name, namespace string) (elsewhere *object) {
	for _, c := range b.objects {
		if c.kind != gateway.KindCertificate || len(c.resources) == 0 {
			continue
		}
		// A new certificate has no name at the gateway yet, so either name can be meant.
		if c.id != name && !(b.create && slices.Contains(c.certificateNames(), name)) {
			continue
		}
		if c.namespace == namespace {
			return c
		}
		elsewhere = c
	}
	return elsewhere
}

// referToCertificates replaces the gateway's names of certificates by the names of their Certificates.
func (o *object) referToCertificates(forProvider fields) fields {
	// A value that is no JSON leaves the fields as they are, for the schema to refuse.
	renamed, _ := translate.RenameCertificates(forProvider, func(name, usage string) string {
		switch c := o.batch.certificateNamed(name, o.namespace); {
		case c != nil && c.namespace == o.namespace:
			return c.name
		case c != nil:
			o.alert("", "names the certificate %q of the namespace %s, and can use only Certificates of its own; add a copy of that Certificate to this namespace, with the name %q and no external name", name, c.namespace, c.name)
			return c.name
		case usage == gateway.UsageDownstream:
			return name // A policy may name the gateway's client CA itself.
		}
		o.warn(o.path("upstreamDefinitions"), "names the certificate %q, which is not in the input; add a Certificate %q with the usage %s", name, manifest.Name(name), usage)
		return manifest.Name(name)
	})
	return renamed
}
