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
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// writes are the requests of one reconcile, in the order in which they are sent.
type writes struct {
	upload []gateway.CertificateWrite
	// renew is the identity whose certificate chain and private key are replaced in place, or nil.
	renew  *gateway.Certificate
	remove []gateway.Certificate
	// reload makes the gateway reload its trust store. It is set only if there is no other write, because
	// uploads, renewals and deletions reload the trust store too.
	reload bool
}

func (w writes) isEmpty() bool { return !w.sendsBundle() && len(w.remove) == 0 && !w.reload }

func (w writes) sendsBundle() bool { return len(w.upload) > 0 || w.renew != nil }

// facts are what a reconcile knows about a Certificate and its gateway.
type facts struct {
	now                time.Time
	base, owner, usage string
	// role is relay, default or empty.
	role     string
	match    *gateway.CertificateMatch
	recorded baseline
	listed   []gateway.Certificate

	source source
	// desired has one bundle for each entry that the gateway should have. Only the usage downstream can
	// need several entries.
	desired []translate.Bundle

	// published is the stored status, from which APIs learn the names of the entries.
	published v1alpha1.CertificateObservation
	// mayBeNamed is true if APIs can refer to bundles by name, which needs a gateway with mutual TLS.
	mayBeNamed bool
	// retired is true once no API and no router needs the superseded bundles.
	retired bool
}

// withSpec returns a copy of the facts with what a spec asks the gateway to use its certificates for.
func (f facts) withSpec(p v1alpha1.CertificateParameters) facts {
	f.usage, f.role, f.match = string(p.Usage.OrDefault()), gateway.SpecialRole(string(p.Role)), (*gateway.CertificateMatch)(p.Match)
	return f
}

func (f facts) purpose() string {
	if f.role == gateway.RoleRelay {
		return translate.RelayPurpose(f.match)
	}
	return f.usage
}

// uploadedBy returns the bundles that an owner uploaded, newest first.
func (f facts) uploadedBy(owner string) []gateway.Certificate {
	want := translate.BundleOwnerHash(owner)
	return where(f.listed, func(c gateway.Certificate) bool { return translate.BundleOwner(c.Name) == want })
}

// owned returns the bundles that this Certificate uploaded or imported, and so may delete. A forged
// baseline annotation cannot add a bundle that another Certificate uploaded.
func (f facts) owned() []gateway.Certificate {
	owned := f.uploadedBy(f.owner)
	for _, c := range f.listed {
		if f.isImported(c) && f.fits(c) {
			owned = append(owned, c)
		}
	}
	return owned
}

func (f facts) isImported(c gateway.Certificate) bool {
	return c.ID == f.recorded.importedID && f.recorded.owner == f.owner && translate.BundleOwner(c.Name) == ""
}

// unowned returns the candidates for an import: bundles that are named exactly f.base, and that no
// Certificate uploaded.
func (f facts) unowned() []gateway.Certificate {
	return where(f.listed, func(c gateway.Certificate) bool { return c.Name == f.base && translate.BundleOwner(c.Name) == "" })
}

// hasDesiredName reports whether a bundle at the gateway has the name of one of the desired entries.
func (f facts) hasDesiredName(c gateway.Certificate) bool {
	return slices.ContainsFunc(f.desired, func(b translate.Bundle) bool { return f.isEntryFor(b, c) })
}

// isDesired reports whether a bundle at the gateway holds the desired certificates. A CA bundle's name has
// a hash of its content, so the name is enough. An identity also needs a matching receipt.
func (f facts) isDesired(c gateway.Certificate) bool {
	return f.hasDesiredName(c) && (f.usage != gateway.UsageIdentity || f.fingerprint(c) != "" && f.recorded.identity.chain == digest(f.desired[0].PEM()))
}

// areDesired reports whether the bundles are all the desired entries, and no others.
func (f facts) areDesired(bundles []gateway.Certificate) bool {
	return len(bundles) > 0 && len(bundles) >= len(f.desired) && len(where(bundles, f.isDesired)) == len(bundles)
}

func (f facts) isPublished(c gateway.Certificate) bool {
	return slices.ContainsFunc(f.published.AllEntries(), func(e v1alpha1.CertificateEntry) bool { return e.ID == c.ID })
}

// superseded returns the resource's bundles that the desired entries replace.
func (f facts) superseded() []gateway.Certificate {
	if f.desired == nil {
		return nil
	}
	return slices.DeleteFunc(f.owned(), f.hasDesiredName)
}

// differences returns the fields in which the bundles at the gateway differ from the spec.
func (f facts) differences(bundles []gateway.Certificate) []string {
	for _, c := range bundles {
		switch {
		// An empty spec.forProvider observes a bundle of any usage.
		case c.EffectiveUsage() != f.usage && (f.desired != nil || f.usage != gateway.UsageUpstream):
			return []string{"usage"}
		case gateway.SpecialRole(c.Role) != f.role && (f.desired != nil || f.role != ""):
			return []string{"role"}
		case c.Match.Key() != f.match.Key() && (f.desired != nil || f.match != nil):
			return []string{"match"}
		case f.desired != nil && !f.areDesired(bundles) && (translate.BundleOwner(c.Name) != "" || !f.source.certificates.Resembles(c)):
			return []string{f.sourceField()}
		}
	}
	return nil
}

func (f facts) sourceField() string {
	if f.usage == gateway.UsageIdentity {
		return "tlsSecretRef"
	}
	return "certificate"
}

// decide returns the next writes: upload or renew the desired entries, and delete the Certificate's other
// bundles. An imported bundle is always replaced or renewed, because the gateway never returns its PEM for comparison.
func (f facts) decide(mayUpdate bool) writes {
	owned := f.owned()
	// A create that failed halfway is completed, also without the management policy Update.
	completes := f.recorded.reload && len(f.superseded()) == 0 && f.recorded.identity.fingerprint == ""
	var w writes
	for _, b := range f.desired {
		switch kept := slices.IndexFunc(owned, func(c gateway.Certificate) bool { return f.isEntryFor(b, c) }); {
		case len(owned) > 0 && !mayUpdate && !completes:
		case kept < 0:
			w.upload = append(w.upload, f.uploadOf(b))
		case !f.isDesired(owned[kept]):
			w.renew = &owned[kept]
		}
	}
	if mayUpdate && (f.retired || !f.isRetiring()) {
		w.remove = f.superseded()
	}
	w.reload = f.recorded.reload && w.isEmpty()
	return w
}

func (f facts) uploadOf(b translate.Bundle) gateway.CertificateWrite {
	upload := gateway.CertificateWrite{Name: translate.BundleName(f.base, f.owner, f.purpose(), b), PEM: b.PEM(), Role: f.role, Match: f.match, PrivateKey: f.source.key}
	if f.usage != gateway.UsageUpstream {
		upload.Usage = f.usage
	}
	return upload
}

// after returns the facts as they are after the gateway has acknowledged uploads or a renewal. Such a write
// also reloads the trust store, so no reload is pending any more.
func (f facts) after(stored []gateway.Certificate) facts {
	others := where(f.listed, func(c gateway.Certificate) bool { return c.Name != stored[0].Name })
	f.listed, f.recorded.reload, f.recorded.identity = slices.Concat(stored, others), false, f.receiptFor(stored[0])
	if f.keepsImported(stored[0]) {
		f.published.ID, f.published.Fingerprint = stored[0].ID, f.recorded.identity.fingerprint
	}
	return f
}

func where(bundles []gateway.Certificate, keep func(gateway.Certificate) bool) []gateway.Certificate {
	return slices.DeleteFunc(slices.Clone(bundles), func(c gateway.Certificate) bool { return !keep(c) })
}

// decideDeletion returns the writes after which the gateway trusts no bundle of this resource.
func (f facts) decideDeletion() writes {
	owned := f.owned()
	return writes{remove: owned, reload: f.recorded.reload && len(owned) == 0}
}
