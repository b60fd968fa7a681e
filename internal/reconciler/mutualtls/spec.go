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
// While an API's spec cannot be applied, withdraw.go removes client CAs from the API that the gateway has.
package mutualtls

import (
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A Spec has the parts of a spec.forProvider that can name a Certificate.
type Spec struct {
	Definitions []v1alpha1.UpstreamDefinition
	Policies    []v1alpha1.Policy
	Operations  []v1alpha1.Operation
}

// A reference is a field that names a Certificate.
type reference struct {
	field, name string
	usage       v1alpha1.CertificateUsage
	// backend is the definition that an identity is presented to.
	backend v1alpha1.UpstreamDefinition
	// rename replaces the name in the spec. Only a client CA has several names at the gateway.
	rename func(names []string)
	// omit removes a CA from its list, after the last rename. It returns false if the list cannot do
	// without the CA. Spare is another client CA of the API, or "". An identity has no omit.
	omit func(spare string) bool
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
				omit: func(string) bool {
					others := slices.DeleteFunc(slices.Clone(d.TLS.TrustedCAs), func(name string) bool { return name == ca })
					if len(others) == 0 {
						return false // Without the list, the gateway would trust all of its CAs for this backend.
					}
					d.TLS.TrustedCAs = others
					return true
				},
			})
		}
	}
	for _, p := range s.authPolicies() {
		for i, entry := range p.accept {
			if ca := entry.ca(); entry.isLiteral() {
				all = append(all, reference{
					field: fmt.Sprintf("%s.params.accept[%d].ca", p.field, i), name: ca, usage: v1alpha1.CertificateUsageDownstream,
					rename: func(names []string) {
						p.setCAs(i, names)
						*p.raw = p.encode()
					},
					omit: func(spare string) bool {
						omitted := p.omitCA(ca, spare)
						*p.raw = p.encode()
						return omitted
					},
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

// HasPolicy reports whether the spec has the policy mtls-auth.
func (s Spec) HasPolicy() bool { return len(s.authPolicies()) > 0 }

func (s Spec) authPolicies() (all []authPolicy) {
	add := func(p v1alpha1.Policy, field string) {
		found := authPolicy{field: field}
		if p.Params != nil {
			found.params, found.raw = parseParams(p.Params.Raw), &p.Params.Raw
		}
		all = append(all, found)
	}
	for i, p := range s.Policies {
		if p.Name == translate.PolicyMutualTLS {
			add(p, fmt.Sprintf("spec.forProvider.policies[%d]", i))
		}
	}
	for i, o := range s.Operations {
		for j, p := range o.Policies {
			if p.Name == translate.PolicyMutualTLS {
				add(p, fmt.Sprintf("spec.forProvider.operations[%d].policies[%d]", i, j))
			}
		}
	}
	return all
}
