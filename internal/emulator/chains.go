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
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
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

// endsOf returns the certificates that have signed no other. One chain has one end. A gateway goes by
// signatures and positions, so a repeated root has signed its copy, and a repeated end counts twice.
func endsOf(bundle []*x509.Certificate) (ends []*x509.Certificate) {
	for i, ca := range bundle {
		others := slices.Delete(slices.Clone(bundle), i, i+1)
		if !slices.ContainsFunc(others, func(c *x509.Certificate) bool { return c.CheckSignatureFrom(ca) == nil }) {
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

// certPool is never nil, which would stand for the system's CAs.
func certPool(text string) *x509.CertPool {
	p := x509.NewCertPool()
	p.AppendCertsFromPEM([]byte(text))
	return p
}
