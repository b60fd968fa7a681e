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
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
)

// Gitleaks looks for a rule's keyword, and then applies its regex with Go's regexp.
//
// contract: C7
func TestGitleaksRule(t *testing.T) {
	config, err := os.ReadFile("../../examples/gitleaks.toml")
	if err != nil {
		t.Fatal(err)
	}
	fields := regexp.MustCompile(`(?m)^regex = '{3}(.+)'{3}\nkeywords = \["(.+)"\]$`).FindSubmatch(config)
	if fields == nil {
		t.Fatal("the file has no regex with a keyword")
	}
	rule, prefix := regexp.MustCompile(string(fields[1])), string(fields[2])

	for _, format := range []string{"%s", "Subscription-Key: %s\r\n", `{"apiKey":"%s"}`, "GET /books?key%%3D%s&page=2", `headers:\n%s`} {
		credential := (&Gateway{credentialPrefix: prefix}).NewCredential().Reveal()
		if text := fmt.Sprintf(format, credential); rule.FindString(text) != credential {
			t.Errorf("the rule does not find the credential in %q", text)
		}
	}
	for _, text := range []string{
		"generatedCredentialPrefix: " + prefix,
		prefix + "REQUEST_TIMEOUT_IN_SECONDS_FOR_THE_MANAGEMENT_API_OF_THE_GATEWAY=30",
		prefix + strings.Repeat("x", 52),
		(&Gateway{}).NewCredential().Reveal(),
		string(config),
	} {
		if rule.MatchString(text) {
			t.Errorf("the rule finds a credential in %q", text)
		}
	}
}
