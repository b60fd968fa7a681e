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

package export

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func (e *exporter) certificates() (all []candidate) {
	var used []string
	if api := e.narrowedAPI(); api != nil {
		used = translate.CertificateNames(api.Spec)
	}
	for _, bundle := range e.objects.Certificates {
		c := candidate{id: bundle.ID, externalName: bundle.Name, title: strconv.Quote(bundle.Name), name: bundle.Name, unknown: bundle.Unknown}
		if translate.BundleOwner(bundle.Name) != "" {
			c.partOf = "the Certificate that uploaded it"
		}
		c.unwanted = e.options.api != "" && !slices.Contains(used, bundle.Name)
		c.build = func(d *draft) error {
			mg := &v1alpha1.Certificate{}
			d.resource = mg
			if bundle.EffectiveUsage() != gateway.UsageUpstream {
				mg.Spec.ForProvider.Usage = v1alpha1.CertificateUsage(bundle.Usage)
			}
			mg.Spec.ForProvider.Role, mg.Spec.ForProvider.Match = v1alpha1.CertificateRole(gateway.SpecialRole(bundle.Role)), (*v1alpha1.CertificateMatch)(bundle.Match)
			if bundle.Usage == gateway.UsageIdentity {
				d.needf("the gateway does not return the certificate or its key; put both into a Secret of type kubernetes.io/tls, and name that in spec.forProvider.tlsSecretRef")
			} else {
				d.needf("the gateway does not return certificates; give them in spec.forProvider")
			}
			if !e.options.certificatesAllowed {
				d.notes = append(d.notes, "the resource reports Refused unless its provider config has spec.certificates: Allow")
			}
			return nil
		}
		all = append(all, c)
	}
	return all
}

// linkCertificates replaces the gateway's names of certificates in a spec.forProvider by the names
// of their Certificates.
func linkCertificates[P any](e *exporter, d *draft, p *P) (err error) {
	*p, err = translate.RenameCertificates(*p, func(name, usage string) string {
		resource, exported := e.certificateFor(name)
		need := ""
		switch {
		case resource == "" && usage != gateway.UsageDownstream: // A policy may name the gateway's client CA itself.
			need = fmt.Sprintf("the namespace has no Certificate for the gateway's certificate %q; create one, and name it in the tls block", name)
		case exported && usage == gateway.UsageIdentity:
			need = fmt.Sprintf("an API can use only an identity that its Certificate uploaded; manage Certificate %q first", resource)
		}
		if need != "" && !slices.Contains(d.needs, need) {
			d.needs = append(d.needs, need)
		}
		return cmp.Or(resource, name)
	})
	return err
}

// certificateFor returns the name of a bundle's Certificate, in the export or else in its namespace.
func (e *exporter) certificateFor(bundleName string) (name string, exported bool) {
	for _, bundle := range e.objects.Certificates {
		if bundle.Name != bundleName {
			continue
		}
		if ref := e.reference(gateway.KindCertificate, bundle.ID); ref != nil {
			return ref.Name, true
		}
		if owner := e.cluster.Owner(gateway.KindCertificate, bundle.ID, time.Time{}); owner != nil && owner.GetNamespace() == e.options.namespace {
			return owner.GetName(), false
		}
	}
	return "", false
}
