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

package translate

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"crypto/x509"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

func (b Bundle) where(keep func(*x509.Certificate) bool) Bundle {
	return slices.DeleteFunc(slices.Clone(b), func(c *x509.Certificate) bool { return !keep(c) })
}

// Distinct returns the bundle without repeated certificates.
func (b Bundle) Distinct() (distinct Bundle) {
	seen := map[string]bool{}
	for _, c := range b {
		if !seen[string(c.Raw)] {
			seen[string(c.Raw)], distinct = true, append(distinct, c)
		}
	}
	return distinct
}

// issued is also true for a self-signed CA and itself, and for that CA and its renewal with the same key.
func issued(ca, c *x509.Certificate) bool {
	return bytes.Equal(c.RawIssuer, ca.RawSubject) && c.CheckSignatureFrom(ca) == nil
}

// sameCA reports whether a peer can use either certificate to verify what the other has issued.
func sameCA(a, b *x509.Certificate) bool {
	return bytes.Equal(a.RawSubject, b.RawSubject) && bytes.Equal(a.RawSubjectPublicKeyInfo, b.RawSubjectPublicKeyInfo)
}

// lowest returns the certificates that have issued no other CA of the bundle. If CAs have signed each
// other, there may be none, and all count.
func (b Bundle) lowest() Bundle {
	lowest := b.where(func(ca *x509.Certificate) bool { return !b.hasIssued(ca) })
	if len(lowest) == 0 {
		return b
	}
	return lowest
}

func (b Bundle) hasIssued(ca *x509.Certificate) bool {
	return slices.ContainsFunc(b, func(c *x509.Certificate) bool { return !sameCA(ca, c) && issued(ca, c) })
}

// Parents returns the CAs that have issued another CA of the bundle.
func (b Bundle) Parents() Bundle { return b.where(b.hasIssued) }

// Chains splits distinct certificates into entries that the gateway takes as client CAs: one chain
// each, in the bundle's order. Related certificates that are no chain, such as two CAs and their
// common root, get one entry each. That admits the same callers, because the gateway trusts each
// certificate of an entry on its own.
func (b Bundle) Chains() (chains []Bundle) {
	for len(b) > 0 {
		family := b.familyOf(b[0])
		b = b.where(func(c *x509.Certificate) bool { return !slices.Contains(family, c) })
		if family.isChain() {
			chains = append(chains, family)
		} else {
			chains = slices.AppendSeq(chains, slices.Chunk(family, 1))
		}
	}
	return chains
}

// familyOf returns a certificate with its issuers, the certificates that those have issued, and so on.
func (b Bundle) familyOf(first *x509.Certificate) Bundle {
	found := Bundle{first}
	for i := 0; i < len(found); i++ {
		found = append(found, b.where(func(c *x509.Certificate) bool {
			return !slices.Contains(found, c) && (issued(found[i], c) || issued(c, found[i]))
		})...)
	}
	return b.where(func(c *x509.Certificate) bool { return slices.Contains(found, c) })
}

// isChain has the gateway's rule for related certificates: exactly one has signed no other.
// See findIdentity in https://github.com/wso2/api-platform/blob/main/gateway/gateway-controller/pkg/clientca/clientca.go.
func (b Bundle) isChain() bool {
	return len(b.where(func(ca *x509.Certificate) bool {
		return !slices.ContainsFunc(b, func(c *x509.Certificate) bool { return c != ca && issued(ca, c) })
	})) == 1
}

// Path returns an identity as the gateway takes it: the first certificate, and then each issuer once.
// Of an issuer's renewals it takes the one that lasts longest. It leaves out a root that is not
// valid, because a backend uses its own copy.
func (b Bundle) Path(now time.Time) Bundle {
	path := Bundle{b[0]}
	for last := b[0]; !issued(last, last); {
		issuers := b.where(func(c *x509.Certificate) bool {
			return !slices.ContainsFunc(path, c.Equal) && issued(c, last) && (isValid(c, now) || !issued(c, c))
		})
		if valid := issuers.where(func(c *x509.Certificate) bool { return isValid(c, now) }); len(valid) > 0 {
			issuers = valid
		}
		if len(issuers) == 0 {
			break
		}
		last = slices.MaxFunc(issuers, byExpiry)
		path = append(path, last)
	}
	return path
}

// Authorities describes each CA of the bundle once, sorted by subject and key.
func (b Bundle) Authorities() []v1alpha1.CertificateAuthority {
	all := make([]v1alpha1.CertificateAuthority, len(b))
	for i, c := range b {
		all[i] = v1alpha1.CertificateAuthority{
			Subject: c.Subject.String(), KeyFingerprint: fmt.Sprintf("%.8x", sha256.Sum256(c.RawSubjectPublicKeyInfo)), NotAfter: metav1.NewTime(c.NotAfter.UTC()),
		}
		if !bytes.Equal(c.RawIssuer, c.RawSubject) {
			all[i].Issuer = c.Issuer.String()
		}
	}
	slices.SortStableFunc(all, func(x, y v1alpha1.CertificateAuthority) int {
		return cmp.Or(cmp.Compare(x.Subject, y.Subject), cmp.Compare(x.KeyFingerprint, y.KeyFingerprint), y.NotAfter.Compare(x.NotAfter.Time))
	})
	return slices.CompactFunc(all, SameAuthority)
}

// SameAuthority reports whether two CAs have the same subject and key, and so verify the same certificates.
func SameAuthority(x, y v1alpha1.CertificateAuthority) bool {
	return x.Subject == y.Subject && x.KeyFingerprint == y.KeyFingerprint
}
