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
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// OtherFormats says how to get PEM from the formats that people often have instead.
const OtherFormats = "convert DER with openssl x509 -inform der (for a key: pkey), and PKCS #7 with openssl pkcs7 -print_certs (if it is binary, add -inform der)"

var (
	pemMarker     = regexp.MustCompile(`-----(BEGIN|END)`)
	pemMarkerLine = regexp.MustCompile(`^-----(BEGIN|END) [A-Z0-9 ]+-----\s*$`)
	pemEncrypted  = regexp.MustCompile(`(?m)^(-----BEGIN ENCRYPTED PRIVATE KEY-----|Proc-Type: *4,ENCRYPTED)$`)
)

// PEM returns the text of certificates or a private key, with LF line ends. It does not check the blocks.
func PEM(raw string) (string, error) {
	text, err := decode(raw)
	switch {
	case errors.Is(err, ErrBlank):
		return "", err
	case err != nil:
		return "", fmt.Errorf("%w, or %s", err, OtherFormats)
	case !strings.Contains(text, "-----BEGIN"):
		return "", errors.New("it is not PEM, which has a line -----BEGIN; decode base64, or " + OtherFormats)
	}
	text = withLF(text) + "\n"
	for line := range strings.Lines(text) {
		// encoding/pem would silently skip such a block, and its certificate would lose its trust.
		if pemMarker.MatchString(line) && !pemMarkerLine.MatchString(line) && !strings.HasPrefix(strings.TrimSpace(line), "#") {
			return "", errors.New("it has a BEGIN or END marker that is damaged, is indented or shares its line; " +
				"put each marker alone on its line, with plain spaces and real line breaks")
		}
	}
	return text, nil
}

// PrivateKey is PEM for a private key, which must not be encrypted.
func PrivateKey(raw string) (string, error) {
	text, err := PEM(raw)
	if err == nil && pemEncrypted.MatchString(text) {
		return "", errors.New("it is encrypted with a passphrase; decrypt it with openssl pkey")
	}
	return text, err
}
