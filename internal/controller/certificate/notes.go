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
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

const (
	// removalNoteTime is how long the condition Applied names a removed CA. The event about the removal is
	// not enough, because Kubernetes deletes events after an hour.
	removalNoteTime = 7 * 24 * time.Hour

	maxNamed = 5
)

type removal = v1alpha1.RemovedCertificateAuthority

// authorities returns the CAs of the source. An identity has none.
func (f facts) authorities() []v1alpha1.CertificateAuthority {
	if f.usage == gateway.UsageIdentity {
		return nil
	}
	return f.source.certificates.Authorities()
}

func (f facts) trusted() []v1alpha1.CertificateAuthority {
	return f.source.certificates.Unexpired(f.now).Authorities()
}

// removedNow returns the CAs that the stored status lists and the source no longer has. It skips expired
// CAs, whose removal locks nobody out.
func (f facts) removedNow() (removed []removal) {
	trusted := f.trusted()
	for _, ca := range f.published.Authorities {
		if ca.NotAfter.After(f.now) && !hasAuthority(trusted, ca) {
			removed = append(removed, removal{CertificateAuthority: ca, RemovedAt: *conditions.Seconds(f.now), Pending: true})
		}
	}
	return removed
}

// removedEarlier returns the removals in the stored status that are recent or pending, and have not been undone.
func (f facts) removedEarlier() []removal {
	trusted := f.trusted()
	return slices.DeleteFunc(slices.Clone(f.published.RemovedAuthorities), func(r removal) bool {
		return f.now.Sub(r.RemovedAt.Time) >= removalNoteTime && !r.Pending || hasAuthority(trusted, r.CertificateAuthority)
	})
}

func hasAuthority(all []v1alpha1.CertificateAuthority, ca v1alpha1.CertificateAuthority) bool {
	return slices.ContainsFunc(all, func(other v1alpha1.CertificateAuthority) bool { return translate.SameAuthority(ca, other) })
}

// peers returns the word that messages use for the TLS peers that the CAs verify.
func (f facts) peers() string {
	switch {
	case f.role == gateway.RoleRelay:
		return "load balancers"
	case f.usage == gateway.UsageDownstream:
		return "callers"
	}
	return "backends"
}

// describeRemoval returns the warning about removed CAs: which callers or backends are locked out, and
// which may still be trusted through a parent CA.
func (f facts) describeRemoval(removed []removal) string {
	var ended, texts []string
	for _, r := range removed {
		name := fmt.Sprintf("%q (key %s)", r.Subject, r.KeyFingerprint)
		if parent := f.trustedParent(r, removed); parent == "" {
			ended = append(ended, name)
		} else if len(texts) < maxNamed {
			texts = append(texts, fmt.Sprintf("the CA %s has left the source, but its %s may still be trusted through %q; if their calls pass and should not, remove that CA too", name, f.peers(), parent))
		}
	}
	if len(ended) > 0 {
		texts = slices.Insert(texts, 0, fmt.Sprintf("the source has lost %s, so once all APIs are updated, this Certificate no longer admits the %s that depend on %s; if that is not intended, add the removed certificates to the source again",
			conditions.Count(len(ended), "CA"), f.peers(), listSome(ended)))
	}
	return strings.Join(texts, "; ")
}

// trustedParent returns the subject of a CA in the source that issued a removed CA, directly or through
// other removed CAs, or "". It matches issuer and subject names, because status has no signatures.
func (f facts) trustedParent(r removal, removed []removal) string {
	trusted := f.trusted()
	for range removed { // The loop is bounded, because CAs can have signed each other.
		parent := slices.IndexFunc(removed, func(other removal) bool { return other.Subject == r.Issuer })
		if parent >= 0 {
			r = removed[parent]
		} else if slices.ContainsFunc(trusted, func(ca v1alpha1.CertificateAuthority) bool { return r.Issuer != "" && ca.Subject == r.Issuer }) {
			return r.Issuer
		}
	}
	return ""
}

// notes returns the warnings for the condition Applied: recently removed CAs, and those of sourceNotes.
func (f facts) notes(at v1alpha1.CertificateObservation) (notes []string) {
	if len(at.RemovedAuthorities) > 0 {
		notes = append(notes, f.describeRemoval(at.RemovedAuthorities))
	}
	return append(notes, f.sourceNotes()...)
}

// sourceNotes returns the warnings that follow from the source alone.
func (f facts) sourceNotes() (notes []string) {
	all := f.source.certificates.Distinct()
	if f.source.fromCertManager {
		notes = append(notes, fmt.Sprintf("cert-manager renews the CA in this Secret, by default with a new key, which locks out the CA's %s; "+
			"make sure that the CA has privateKey.rotationPolicy: Never, or trust the old and the new CA through a Bundle of trust-manager", f.peers()))
	}
	switch {
	case all == nil:
	case f.usage == gateway.UsageIdentity && !all.IsForClients():
		notes = append(notes, "the certificate is not issued for client authentication, so most backends refuse it; have it issued with the usage client auth")
	case f.usage == gateway.UsageDownstream:
		if parents := all.Parents().Unexpired(f.now); len(parents) > 0 {
			notes = append(notes, fmt.Sprintf("the gateway admits the %s of every CA under %s, also of CAs that are not in the source; to admit fewer %[1]s, give only the issuing CAs", f.peers(), subjects(parents)))
		}
	}
	if expired := all.Expired(f.now); len(expired) > 0 {
		notes = append(notes, fmt.Sprintf("the source has %s: %s", conditions.Count(len(expired), "expired certificate"), subjects(expired)))
	}
	if early := all.Early(f.now); len(early) > 0 {
		notes = append(notes, fmt.Sprintf("the source has %s whose validity has not begun: %s", conditions.Count(len(early), "certificate"), subjects(early)))
	}
	return notes
}

func subjects(b translate.Bundle) string {
	names := make([]string, len(b))
	for i, c := range b {
		names[i] = strconv.Quote(c.Subject.String())
	}
	slices.Sort(names)
	return listSome(slices.Compact(names))
}

func listSome(names []string) string { return resource.FirstNAndSomeMore(maxNamed, names) }
