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
	"encoding/asn1"
	"encoding/base64"
	"errors"
	"regexp"
	"strings"
	"unicode"
)

const pemBegin = "-----BEGIN "

var (
	pemMarker    = regexp.MustCompile(`-----(BEGIN|END) [A-Z0-9 ]+-----`)
	pemEscaped   = regexp.MustCompile(`-----BEGIN [A-Z0-9 ]+-----(\\r)?\\n`)
	pemEncrypted = regexp.MustCompile(`(?m)^(-----BEGIN ENCRYPTED PRIVATE KEY-----|Proc-Type: *4,ENCRYPTED)$`)
)

// PEM returns certificates or a private key in the form that encoding/pem reads without skipping
// a block. It does not check the blocks.
func PEM(raw string) (string, error) {
	if isPKCS7(raw) {
		return "", errors.New("it is binary PKCS #7; convert it with openssl pkcs7 -inform der -print_certs")
	}
	if isDER(raw) {
		return "", errors.New("it is binary DER or PKCS #12; convert it with openssl x509 -inform der, openssl pkey -inform der or openssl pkcs12 -nodes")
	}
	text, err := decode(raw)
	if err != nil {
		return "", err
	}
	if b, err := base64.StdEncoding.DecodeString(text); err == nil {
		if inner, _ := decode(string(b)); strings.Contains(inner, pemBegin) {
			return "", errors.New("it is PEM encoded in base64 once more; decode it, so that it reads -----BEGIN")
		}
		if isDER(string(b)) {
			return "", errors.New("it lacks the lines -----BEGIN and -----END around its base64; add them")
		}
	}
	if pemEscaped.MatchString(text) {
		return "", errors.New(`it has the two characters \n in place of line breaks; write real line breaks`)
	}
	return plainLines(text), nil
}

// PrivateKey is PEM for a private key, which must not be encrypted.
func PrivateKey(raw string) (string, error) {
	text, err := PEM(raw)
	if err == nil && pemEncrypted.MatchString(text) {
		return "", errors.New("it is encrypted with a passphrase; decrypt it with openssl pkey")
	}
	return text, err
}

// plainLines puts each BEGIN and END marker on its own line, which repairs concatenated files and
// lines folded by YAML. It drops indentation, empty lines and invisible characters.
func plainLines(text string) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case isInvisible(r):
			return -1
		case r == '\r' || r == '\n':
			return '\n'
		case unicode.IsSpace(r):
			return ' '
		default:
			return r
		}
	}, text)
	var out strings.Builder
	for line := range strings.Lines(text) {
		// A certificate that is commented out must stay so.
		if !strings.HasPrefix(strings.TrimSpace(line), "#") {
			line = pemMarker.ReplaceAllString(line, "\n$0\n")
		}
		for part := range strings.Lines(line) {
			if part = strings.TrimSpace(part); part != "" {
				out.WriteString(part + "\n")
			}
		}
	}
	return out.String()
}

// isDER is true if raw starts with an ASN.1 sequence and is followed by a line end at most.
func isDER(raw string) bool {
	var v asn1.RawValue
	rest, err := asn1.Unmarshal([]byte(raw), &v)
	return err == nil && v.Class == asn1.ClassUniversal && v.Tag == asn1.TagSequence && v.IsCompound && strings.TrimSpace(string(rest)) == ""
}
