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
	"crypto/x509"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// withSource returns a copy of the facts with the source, and with the desired entries that follow from it.
func (f facts) withSource(s source) facts {
	f.source = s
	switch {
	case s.certificates == nil:
	case f.usage == gateway.UsageIdentity:
		f.desired = []translate.Bundle{s.certificates.Path(f.now)}
	case f.usage == gateway.UsageUpstream, f.hasEntryFor(s.certificates):
		f.desired = []translate.Bundle{s.certificates}
	default:
		f.desired = f.clientCAs(s.certificates)
	}
	return f
}

// clientCAs returns one entry for each certificate chain. It leaves expired CAs out of a new entry, because
// the gateway would refuse the upload. An existing entry keeps its expired CAs, because a changed entry
// gets a new name, and every API that uses it would have to be updated.
func (f facts) clientCAs(all translate.Bundle) (entries []translate.Bundle) {
	for _, chain := range all.Distinct().Chains() {
		if f.hasEntryFor(chain) {
			entries = append(entries, chain)
		} else {
			entries = append(entries, chain.Unexpired(f.now).Chains()...)
		}
	}
	return entries
}

func (f facts) isEntryFor(b translate.Bundle, c gateway.Certificate) bool {
	return translate.IsBundleName(c.Name, f.base, f.owner, f.purpose(), b) || f.keepsImported(c)
}

func (f facts) hasEntryFor(b translate.Bundle) bool {
	return slices.ContainsFunc(f.owned(), func(c gateway.Certificate) bool { return f.isEntryFor(b, c) })
}

func (f facts) validity() translate.Validity { return f.source.certificates.Validity(f.usage, f.now) }

// unsendable returns a problem if the source must not be sent: it has expired, is not valid yet, or would
// replace a working identity with a certificate that is not issued for client authentication.
// If the problem ends by itself, until is its end.
func (f facts) unsendable() (until time.Time, _ error) {
	if f.source.certificates == nil {
		return time.Time{}, nil
	}
	expired, start := f.expired(), f.start()
	switch {
	case expired != nil && !f.servesDespiteExpiry():
		return time.Time{}, expired
	case start.After(f.now):
		return start, rules.Problemf(v1alpha1.ReasonCertificateNotYetValid, "a certificate in %s is not valid before %s, so nothing is sent until then; wait, or use a certificate that is valid now", f.source.field, start.Format(time.RFC3339))
	case f.usage == gateway.UsageIdentity && !f.source.certificates.IsForClients() && f.hasIdentityForClients():
		return f.recorded.identity.notAfter, rules.Problemf(v1alpha1.ReasonRefused, "the certificate in %s is not issued for client authentication, so most backends would refuse it; the gateway keeps the former certificate until it expires; "+
			"have the certificate issued with the usage client auth", f.source.field)
	}
	return time.Time{}, nil
}

// servesDespiteExpiry reports whether a source that counts as expired should be sent anyway, because some
// calls can still succeed with it.
func (f facts) servesDespiteExpiry() bool {
	unexpired := f.source.certificates.Unexpired(f.now)
	if f.usage != gateway.UsageIdentity {
		// The root above an expired issuing CA still admits callers.
		return len(unexpired) > 0
	}
	// If only an issuer has expired, some backends may still accept the leaf. Send it only if the gateway
	// has no valid identity to lose.
	return slices.Contains(unexpired, f.source.certificates[0]) && (f.published.ValidUntil == nil || !f.published.ValidUntil.After(f.now))
}

// start returns the earliest time at which the source can be sent. If a CA's renewal is not valid yet, the
// whole source waits, even if its other CAs are valid. Otherwise calls that depend on the renewed CA would
// fail until then.
func (f facts) start() time.Time {
	all, start := f.source.certificates, f.validity().Start
	begun := slices.DeleteFunc(all.Unexpired(f.now), func(c *x509.Certificate) bool { return c.NotBefore.After(f.now) })
	for _, c := range all.Early(f.now) {
		ca := translate.Bundle{c}.Authorities()[0]
		renews := slices.ContainsFunc(f.published.Authorities, func(was v1alpha1.CertificateAuthority) bool {
			return translate.SameAuthority(was, ca) && was.NotAfter.After(f.now) && !was.NotAfter.Equal(&ca.NotAfter)
		})
		if renews && !hasAuthority(begun.Authorities(), ca) && c.NotBefore.After(start) {
			start = c.NotBefore.UTC()
		}
	}
	return start
}

// expired returns a problem if the source has expired, so that the calls that depend on it fail.
func (f facts) expired() *rules.Problem {
	if f.source.certificates == nil {
		return nil
	}
	v := f.validity()
	if v.End().After(f.now) {
		return nil
	}
	return rules.Problemf(v1alpha1.ReasonCertificateExpired, "the certificate %q in %s expired at %s; replace it by a certificate that is valid, or remove it if calls do not need it",
		v.Last.Subject, f.source.field, v.End().Format(time.RFC3339))
}
