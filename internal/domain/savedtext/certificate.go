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

package savedtext

import (
	"crypto/x509"
	"encoding/pem"
	"errors"
	"strings"
)

// Certificate parses the content of a CERTIFICATE block. An error continues a sentence about the block.
func Certificate(der []byte) (*x509.Certificate, error) {
	c, err := x509.ParseCertificate(der)
	switch {
	case err == nil:
		return c, nil
	case strings.Contains(err.Error(), "negative serial number"): // crypto/x509 has no type for this error.
		return nil, errors.New("has a negative serial number, which RFC 5280 forbids; remove it, or have it issued again with a positive one: " +
			"for a root CA, run openssl x509 -in ca.crt -signkey ca.key -set_serial 1 -preserve_dates")
	default:
		return nil, errors.New("is not a valid X.509 certificate; export the certificate again")
	}
}

// PKCS7 returns an error that says how to get the certificates out of a PKCS #7 block, and nil for
// any other block. It goes by the content, because Windows labels such a block CERTIFICATE.
func PKCS7(block *pem.Block) error {
	switch {
	case !isPKCS7(string(block.Bytes)):
		return nil
	case block.Type == "CMS":
		return errors.New("it is PKCS #7; replace CMS by PKCS7 in its BEGIN and END lines, and convert it with openssl pkcs7 -print_certs")
	default:
		return errors.New("it is PKCS #7; convert it with openssl pkcs7 -print_certs")
	}
}

// isPKCS7 is true for an ASN.1 sequence that starts with the object identifier of signed data. It
// does not parse, because encoding/asn1 refuses the indefinite lengths that some tools write.
func isPKCS7(raw string) bool {
	const signedData, longestHeader = "\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x07\x02", 6
	at := strings.Index(raw, signedData)
	return at > 0 && at <= longestHeader && raw[0] == 0x30
}
