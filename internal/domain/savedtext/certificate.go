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
		return nil, errors.New("is not a valid X.509 certificate; export the certificate again, or " + OtherFormats)
	}
}
