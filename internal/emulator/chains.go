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

package emulator

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
	"time"
)

const blockCertificate = "CERTIFICATE"

// parseCertificates returns at least one certificate. It ignores PEM blocks of other types.
func parseCertificates(text string) (chain []*x509.Certificate, _ error) {
	for block, rest := pem.Decode([]byte(text)); block != nil; block, rest = pem.Decode(rest) {
		if block.Type != blockCertificate {
			continue
		}
		parsed, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("invalid certificate: %w", err)
		}
		chain = append(chain, parsed)
	}
	if len(chain) == 0 {
		return nil, errors.New("no valid certificates found in PEM data")
	}
	return chain, nil
}

func encodeCertificates(chain []*x509.Certificate) string {
	var text []byte
	for _, c := range chain {
		text = append(text, pem.EncodeToMemory(&pem.Block{Type: blockCertificate, Bytes: c.Raw})...)
	}
	return string(text)
}

// issued reports whether a CA has signed a certificate other than its own.
func issued(ca, c *x509.Certificate) bool {
	return !ca.Equal(c) && bytes.Equal(c.RawIssuer, ca.RawSubject) && c.CheckSignatureFrom(ca) == nil
}

// endsOf returns the certificates that have issued none of the others. One chain has one end.
func endsOf(bundle []*x509.Certificate) (ends []*x509.Certificate) {
	for _, ca := range bundle {
		if !slices.ContainsFunc(ends, ca.Equal) && !slices.ContainsFunc(bundle, func(c *x509.Certificate) bool { return issued(ca, c) }) {
			ends = append(ends, ca)
		}
	}
	return ends
}

// bottomOf returns the certificate that is farthest from the root, in whatever order the chain is.
func bottomOf(chain []*x509.Certificate) *x509.Certificate {
	if ends := endsOf(chain); len(ends) > 0 {
		return ends[0]
	}
	return chain[0]
}

// verifyPeer verifies a peer's chain, leaf first, against a bundle of CAs, and returns the leaf.
func verifyPeer(presented, trusted string, usage x509.ExtKeyUsage, now time.Time) (*x509.Certificate, error) {
	chain, err := parseCertificates(presented)
	if err != nil {
		return nil, err
	}
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), CurrentTime: now, KeyUsages: []x509.ExtKeyUsage{usage}}
	options.Roots.AppendCertsFromPEM([]byte(trusted))
	for _, c := range chain[1:] {
		options.Intermediates.AddCert(c)
	}
	_, err = chain[0].Verify(options)
	return chain[0], err
}
