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

// Package mutualtls lets an API name the Certificates of its namespace. A certificate has another name
// at the gateway, and a CA gets a new name at each renewal, so the names are replaced before each write.
package mutualtls

import (
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A Spec has the parts of a spec.forProvider that can name a Certificate.
type Spec struct {
	Definitions []v1alpha1.UpstreamDefinition
	Policies    []v1alpha1.Policy
	Operations  []v1alpha1.Operation
	// Hosts decide which connections the gateway asks for a client certificate.
	Hosts *v1alpha1.VirtualHosts
}

// A reference is a field that names a Certificate.
type reference struct {
	field, name string
	usage       v1alpha1.CertificateUsage
	// backend is the definition that an identity is presented to.
	backend v1alpha1.UpstreamDefinition
	// rename replaces the name in the spec. Only a client CA has several names at the gateway.
	rename func(names []string)
}

// Certificates declares a kind's references to Certificates.
func Certificates[M resource.ModernManaged](specOf func(M) Spec) rules.Reference[M] {
	return rules.Reference[M]{
		GroupVersionKind: v1alpha1.CertificateGroupVersionKind,
		New:              func() client.Object { return &v1alpha1.Certificate{} },
		Names: func(mg M) (names []string) {
			for _, r := range specOf(mg).references() {
				names = append(names, r.name)
			}
			return names
		},
		Fingerprint: func(o client.Object) string {
			c, ok := o.(*v1alpha1.Certificate)
			if !ok {
				return ""
			}
			at := c.Status.AtProvider
			return fmt.Sprintln(at.AllEntries(), at.Usage, at.Endpoint, at.Fingerprint, at.NotAfter, at.ValidUntil)
		},
	}
}

func (s Spec) references() (all []reference) {
	for i, d := range s.Definitions {
		if d.TLS == nil {
			continue
		}
		if d.TLS.Identity != "" {
			all = append(all, reference{
				field: tlsField(i) + ".identity", name: d.TLS.Identity, usage: v1alpha1.CertificateUsageIdentity, backend: d,
				rename: func(names []string) { d.TLS.Identity = names[0] },
			})
		}
		for j, ca := range d.TLS.TrustedCAs {
			all = append(all, reference{
				field: fmt.Sprintf("%s.trustedCAs[%d]", tlsField(i), j), name: ca, usage: v1alpha1.CertificateUsageUpstream,
				rename: func(names []string) { d.TLS.TrustedCAs[j] = names[0] },
			})
		}
	}
	for _, p := range s.authPolicies() {
		for i, entry := range p.accept {
			// Only the gateway knows the value of an expression, or of a reference to a Secret.
			if ca := entry.ca(); ca != "" && !strings.Contains(ca, convert.ExpressionStart) {
				all = append(all, reference{
					field: fmt.Sprintf("%s.params.accept[%d].ca", p.field, i), name: ca, usage: v1alpha1.CertificateUsageDownstream,
					rename: func(names []string) { *p.raw = p.setCAs(i, names) },
				})
			}
		}
	}
	return all
}

func tlsField(definition int) string {
	return fmt.Sprintf("spec.forProvider.upstreamDefinitions[%d].tls", definition)
}

// An authPolicy is one mtls-auth policy of a spec.
type authPolicy struct {
	params

	field string
	raw   *[]byte
}

func (s Spec) authPolicies() (all []authPolicy) {
	add := func(p v1alpha1.Policy, field string) {
		found := authPolicy{field: field}
		if p.Params != nil {
			found.params, found.raw = parseParams(p.Params.Raw), &p.Params.Raw
		}
		all = append(all, found)
	}
	for i, p := range s.Policies {
		if p.Name == convert.PolicyMutualTLS {
			add(p, fmt.Sprintf("spec.forProvider.policies[%d]", i))
		}
	}
	for i, o := range s.Operations {
		for j, p := range o.Policies {
			if p.Name == convert.PolicyMutualTLS {
				add(p, fmt.Sprintf("spec.forProvider.operations[%d].policies[%d]", i, j))
			}
		}
	}
	return all
}

// params are those of mtls-auth. They are decoded no further than the CAs, so that all else is sent as written.
type params struct {
	fields map[string]json.RawMessage
	accept []acceptEntry
}

type acceptEntry map[string]json.RawMessage

// parseParams finds no CA in malformed params, which the gateway refuses with its own message.
func parseParams(raw []byte) (p params) {
	if json.Unmarshal(raw, &p.fields) != nil || json.Unmarshal(p.fields["accept"], &p.accept) != nil {
		p.accept = nil
	}
	return p
}

func (e acceptEntry) ca() (name string) {
	_ = json.Unmarshal(e["ca"], &name) // Anything but a string is no name.
	return name
}

// setCAs makes one entry accept several CAs, and returns the params. The copies of the entry go to the
// end, so that the gateway's messages have the indexes of the manifest. Decoded JSON always encodes.
func (p *params) setCAs(entry int, names []string) []byte {
	p.accept[entry]["ca"], _ = json.Marshal(names[0])
	for _, name := range names[1:] {
		further := maps.Clone(p.accept[entry])
		further["ca"], _ = json.Marshal(name)
		p.accept = append(p.accept, further)
	}
	p.fields["accept"], _ = json.Marshal(p.accept)
	raw, _ := json.Marshal(p.fields)
	return raw
}
