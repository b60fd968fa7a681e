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

package connection

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

func TestAdviceForUnusableCAs(t *testing.T) {
	for text, want := range map[string]string{
		certtest.PKCS7("ca", "PKCS7"):       "openssl pkcs7 -print_certs",
		certtest.PKCS7("ca", "CERTIFICATE"): "openssl pkcs7 -print_certs",
		certtest.NegativeSerial("ca"):       "number 1 has a negative serial number",
	} {
		if _, err := parseBundle(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v; want %q for %s", err, want, text)
		}
	}
}
