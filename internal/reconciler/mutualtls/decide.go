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

package mutualtls

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// decideUsable returns a problem unless a reference may use a Certificate. The Certificate is nil if
// the namespace lacks it.
func decideUsable(r reference, c *v1alpha1.Certificate, endpoint string) *rules.Problem {
	if c == nil {
		return rules.Problemf(v1alpha1.ReasonCertificateMissing, "%s: there is no Certificate %q in this namespace; create it with the usage %s, or name another Certificate", r.field, r.name, r.usage)
	}
	switch at := c.Status.AtProvider; {
	case at.Name == "" || at.Usage == "":
		return rules.Problemf(v1alpha1.ReasonCertificatePending, "%s: Certificate %q is not at the gateway yet; check its conditions", r.field, r.name)
	case at.Endpoint != endpoint:
		return rules.Problemf(v1alpha1.ReasonRefused, "%s: Certificate %q is on another gateway; give both resources the same providerConfigRef", r.field, r.name)
	case at.Usage != r.usage:
		return rules.Problemf(v1alpha1.ReasonRefused, "%s: Certificate %q has the usage %s; name a Certificate with the usage %s", r.field, r.name, at.Usage, r.usage)
	case at.Role == v1alpha1.CertificateRoleRelay:
		return rules.Problemf(v1alpha1.ReasonRefused, "%s: Certificate %q has the role relay, so it admits no caller; name a Certificate with the CAs of the callers", r.field, r.name)
	case isBorrowed(at):
		return rules.Problemf(v1alpha1.ReasonRefused, "%s: Certificate %q has not uploaded the key of its identity; give the Certificate a tlsSecretRef and the default managementPolicies, and check its conditions", r.field, r.name)
	default:
		return nil
	}
}

// isBorrowed reports an identity that a Certificate merely observes. Any namespace can observe an
// identity that was uploaded by hand, and could otherwise log in to another team's backend.
func isBorrowed(at v1alpha1.CertificateObservation) bool {
	return at.Usage == v1alpha1.CertificateUsageIdentity && at.Fingerprint == ""
}

// deployed is the mutual TLS of the gateway's API. It is zero before a create.
type deployed struct {
	// names has the gateway's names for each Certificate of the last write, by inputKey.
	names map[string]string
	// backends are the definitions with a tls block.
	backends  []gateway.UpstreamDefinition
	hasPolicy bool
	// admitsAll is true if a policy has no accept list.
	admitsAll bool
	// acceptsCertificate is true if an accept list has the CA of a Certificate.
	acceptsCertificate bool
	// cas are the names of the CAs for callers and for backends.
	cas []string
}

func deployedOf[S gateway.ArtifactSpec[S]](observed *gateway.Artifact[S]) (d deployed) {
	if observed == nil {
		return d
	}
	d.names = translate.ReadInputs(observed.Metadata.Annotations).Objects
	for _, definition := range observed.Spec.Summary().UpstreamDefinitions {
		if definition.TLS != nil {
			d.backends, d.cas = append(d.backends, definition), append(d.cas, definition.TLS.TrustedCAs...)
		}
	}
	for _, o := range observed.Spec.Served() {
		for _, p := range o.Policies {
			if p.Name != translate.PolicyMutualTLS {
				continue
			}
			accept := parseParams(p.Params).accept
			d.hasPolicy, d.admitsAll = true, d.admitsAll || accept == nil
			for _, entry := range accept {
				d.acceptsCertificate = d.acceptsCertificate || translate.BundleOwner(entry.ca()) != ""
				d.cas = append(d.cas, entry.ca())
			}
		}
	}
	return d
}

// decideWidening refuses a policy that has lost its last Certificate. Somebody who removes a CA wants
// fewer callers, and the gateway would admit the callers of every client CA instead.
func decideWidening(policies []authPolicy, d deployed) *rules.Problem {
	i := slices.IndexFunc(policies, func(p authPolicy) bool { return len(p.accept) == 0 })
	if i < 0 || !d.acceptsCertificate || d.admitsAll {
		return nil
	}
	return rules.Problemf(v1alpha1.ReasonRefused, "%s.params.accept lists no CA, and without the list the gateway admits the callers of every client CA; "+
		"the API keeps its list, so its callers can still pass; list at least one CA, and to lock out all callers, also set spec.forProvider.deploymentState to undeployed", policies[i].field)
}

// inputPrefix begins a Certificate's key in the gateway annotation that lists an API's inputs. The format is permanent.
const inputPrefix = "Certificate/"

func (r reference) inputKey() string { return inputPrefix + r.name }

// decideKept returns the names that a reference keeps while its Certificate is unusable, or nil. Keeping
// the names lets other edits through, above all those that end a caller's access.
func decideKept(r reference, d deployed) []string {
	recorded := d.names[r.inputKey()]
	switch {
	case r.usage == v1alpha1.CertificateUsageIdentity:
		if recorded == "" || !slices.ContainsFunc(d.backends, func(b gateway.UpstreamDefinition) bool { return b.TLS.Identity == recorded && sameURLs(r.backend, b) }) {
			return nil
		}
	case recorded == "" && slices.Contains(d.cas, r.name):
		return []string{r.name} // The annotation leaves out a Certificate that has the gateway's name.
	case recorded == "":
		return nil
	case r.usage == v1alpha1.CertificateUsageDownstream:
		return strings.Split(recorded, translate.NameSeparator)
	}
	return []string{recorded}
}

// expiredBeforeUpload reports a CA that the gateway lacks and will not get, because the CA has expired.
func expiredBeforeUpload(r reference, c *v1alpha1.Certificate, now time.Time) bool {
	if c == nil || r.omit == nil || c.Spec.ForProvider.Usage.OrDefault() != r.usage {
		return false
	}
	at := c.Status.AtProvider
	expired := at.ValidUntil != nil && !now.Before(at.ValidUntil.Time)
	return expired && at.Name == ""
}

func (r reference) expired() *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonCertificateExpired,
		"%s: Certificate %q has expired, so the calls that depend on it fail; renew the certificate, or name another Certificate", r.field, r.name)
}

func namesOf(at v1alpha1.CertificateObservation) (names []string) {
	for _, entry := range at.AllEntries() {
		names = append(names, entry.Name)
	}
	return names
}

// expiryOf returns when the calls that depend on a Certificate fail, or nil if that is unknown.
func expiryOf(at v1alpha1.CertificateObservation) *metav1.Time {
	// The gateway shows only the first certificate of another client's bundle, and any other may be in use.
	if at.ValidUntil != nil || at.Usage == v1alpha1.CertificateUsageUpstream && at.Count > 1 {
		return at.ValidUntil
	}
	return at.NotAfter
}

// sameURLs is false for a URL with an expression, whose value can change while its text stays.
func sameURLs(wanted v1alpha1.UpstreamDefinition, has gateway.UpstreamDefinition) bool {
	return slices.EqualFunc(wanted.Upstreams, has.Upstreams, func(w v1alpha1.UpstreamTarget, h gateway.UpstreamTarget) bool {
		return w.URL == h.URL && !strings.Contains(h.URL, translate.ExpressionStart)
	})
}
