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
	"regexp"
	"strings"
)

// OtherFormats says how to get PEM certificates from the formats that people often have instead.
const OtherFormats = "convert DER with openssl x509 -inform der, and PKCS #7 with openssl pkcs7 -print_certs"

var (
	pemMarker    = regexp.MustCompile(`-----(BEGIN|END) [A-Z0-9 ]+-----`)
	pemEncrypted = regexp.MustCompile(`(?m)^(-----BEGIN ENCRYPTED PRIVATE KEY-----|Proc-Type: *4,ENCRYPTED)$`)
)

// PEM returns the text of certificates or a private key, with LF line ends. It does not check the blocks.
func PEM(raw string) (string, error) {
	text, err := decode(raw)
	if !errors.Is(err, ErrBlank) && !strings.Contains(text, "-----BEGIN ") {
		return "", errors.New("it is not PEM text with a line -----BEGIN; save text as UTF-8, decode base64, " + OtherFormats)
	}
	if err != nil {
		return "", err
	}
	text = strings.ReplaceAll(text, "\r\n", "\n") + "\n"
	for line := range strings.Lines(text) {
		// encoding/pem would silently skip such a block, and its certificate would lose its trust.
		marker := pemMarker.FindString(line)
		if marker != "" && marker != strings.TrimRight(line, " \t\n") && !strings.HasPrefix(strings.TrimSpace(line), "#") {
			return "", errors.New("a BEGIN or END marker is indented, or shares its line with other characters; put each marker alone on its line, with real line breaks")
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
