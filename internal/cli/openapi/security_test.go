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

package openapi

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
)

// preview runs --into on a manifest, and prints the result.
func preview(t *testing.T, document, manifest string, args ...string) clitest.Result {
	t.Helper()
	file := filepath.Join(t.TempDir(), "api.yaml")
	if err := os.WriteFile(file, []byte(manifest), 0o600); err != nil {
		t.Fatal(err)
	}
	return run(t, document, append(args, "--into", file, "--dry-run")...)
}

// petsAPI lacks its policies and operations.
const petsAPI = `apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata: {name: pets}
spec:
  forProvider:
    displayName: Pets
    version: v1
    upstream: {main: {url: 'http://pets'}}
    context: /pets
`

// contract: F4, F5
func TestAuthorizationIsLeftToTheBackend(t *testing.T) {
	for _, name := range []string{"Authorization", "authorization"} {
		document := pets + "components:\n  securitySchemes:\n    jwt: {type: apiKey, in: header, name: " + name + "}\n"
		for header, more := range map[string]string{subscriptionHeader: "", "Pet-Key": "    key: {type: apiKey, in: header, name: Pet-Key}\n"} {
			r := run(t, document+more, "--auth", "subscription")
			saysSo := strings.Contains(r.Stderr, "left to the backend") && strings.Contains(r.Stderr, header) && strings.Count(r.Stderr, "\n") == 1
			if r.Code != 0 || strings.Contains(r.Stdout, name) || strings.Contains(r.Stdout, "Pet-Key") != (more != "") || !saysSo {
				t.Errorf("%s beside %s: got %+v", header, name, r)
			}
		}
		r := run(t, document, "--auth", "api-key")
		if r.Code != 0 || !strings.Contains(r.Stdout, "key: "+name) || !strings.Contains(r.Stderr, "parameter key") || strings.Count(r.Stderr, "\n") != 1 {
			t.Errorf("--auth api-key: got %+v", r)
		}
		// Following that warning must not lead to another one.
		if r := preview(t, document, petsAPI+"    policies: [{name: api-key-auth, version: v1, params: {in: header, key: X-API-Key}}]\n"); strings.Contains(r.Stderr, "Warning") {
			t.Errorf("--into with another header: got %+v", r)
		}
		for _, params := range []string{"{}", "{subscriptionKeyHeader: Authorization}", "{subscriptionKeyHeader: Pet-Key}"} {
			before := petsAPI + "    policies: [{name: subscription-validation, version: v1, params: " + params + "}]\n"
			if r := preview(t, document, before); !strings.HasPrefix(r.Stdout, before) || strings.Contains(r.Stderr, "Warning") {
				t.Errorf("--into with %s: got %+v", params, r)
			}
		}
	}
}

// contract: F5
func TestIntoNamesWhatOnlyTheDocumentProtects(t *testing.T) {
	const guard = "[{name: jwt-auth}]"
	rapid.Check(t, func(rt *rapid.T) {
		pick := func(from ...string) string { return rapid.SampledFrom(from).Draw(rt, "choice") }
		ofDocument, ofAPI := pick("[]", "[{o: []}]"), pick("[]", "[{name: cors}]", guard)
		document, manifest := head+"security: "+ofDocument+"\npaths:\n", petsAPI+"    policies: "+ofAPI+"\n    operations:\n    - {method: GET, path: /gone}\n"
		want, addsOpen := map[string]bool{}, false
		for _, base := range []string{"/a/", "/b/", "/c/"} {
			method, security := pick("DELETE", "OPTIONS"), pick("null", "[]", "[{o: []}]", "[{}, {o: []}]")
			declared, written, _ := strings.Cut(pick("x x", "{id} {name}", "{rest+} *"), " ")
			document += fmt.Sprintf("  '%s': {%s: {security: %s}}\n", base+declared, strings.ToLower(method), security)
			policies := pick("absent", "[]", guard, "[{name: jwt-auth, executionCondition: 'true'}]")
			if policies != "absent" {
				manifest += fmt.Sprintf("    - {method: %s, path: '%s', policies: %s}\n", method, base+written, policies)
			}
			protected := security == "[{o: []}]" || security == "null" && ofDocument != "[]"
			preflight := method == "OPTIONS" && strings.Contains(ofAPI, "cors")
			want[method+" "+base] = protected && ofAPI != guard && policies != guard && !preflight
			addsOpen = addsOpen || want[method+" "+base] && policies == "absent"
		}
		if r := preview(t, document, manifest); (r.Code == 2 && r.Stdout == "") != addsOpen {
			rt.Fatalf("want a refusal %t for\n%s\n%s\ngot %+v", addsOpen, document, manifest, r)
		}
		r := preview(t, document, manifest, "--auth", "none")
		_, named, _ := strings.Cut(r.Stderr, "need credentials in the document")
		named, _, _ = strings.Cut(named, "\n")
		for op, isOpen := range want {
			if r.Code != 0 || strings.Contains(named, op) != isOpen {
				rt.Fatalf("%s: want named %t for\n%s\ngot %+v", op, isOpen, document, r)
			}
		}
	})
}

func TestIntoNamesAddedOperationsFirst(t *testing.T) {
	document := head + "paths:\n  /health: {get: {security: []}}\n"
	for i := range 20 {
		document += fmt.Sprintf("  /%d: {get: {}}\n", i)
	}
	for security, want := range map[string]string{"": "such as DELETE /pets.", "security: [{o: []}]\n": "open at the gateway: DELETE /pets, GET /0,"} {
		if r := preview(t, document+"  /pets: {delete: {}}\n"+security, run(t, document).Stdout, "--auth", "none"); !strings.Contains(r.Stderr, want) {
			t.Errorf("want %q, got %s", want, r.Stderr)
		}
	}
}

// contract: F5
func TestIntoAddsNoOpenOperationThatTheDocumentProtects(t *testing.T) {
	const before = petsAPI + "    operations:\n    - {method: GET, path: /pets, policies: [{name: jwt-auth}]}\n"
	file := filepath.Join(t.TempDir(), "api.yaml")
	if err := os.WriteFile(file, []byte(before), 0o600); err != nil {
		t.Fatal(err)
	}
	r := run(t, pets+"security: [{o: []}]\n", "--into", file)
	if after, _ := os.ReadFile(file); r.Code != 2 || string(after) != before || !strings.Contains(r.Stderr, "POST /pets, GET /pets/{id}") || !strings.Contains(r.Stderr, "--auth none") {
		t.Errorf("got %+v, and the file\n%s", r, after)
	}
}

// contract: F4
func TestTheDefaultSchemeDecides(t *testing.T) {
	const schemes = "components:\n  securitySchemes:\n    admin: {type: apiKey, in: header, name: Admin-Key}\n    user: {type: apiKey, in: header, name: User-Key}\n    login: {type: http, scheme: bearer}\n"
	const admin = "  /admin: {get: {security: [{admin: []}]}}\n"
	for name, tc := range map[string]struct {
		document, header string
		jwt              bool
	}{
		"Default":  {pets + admin + "security: [{user: []}]\n", "User-Key", false},
		"MostUsed": {head + "paths:\n" + admin + "  /a: {get: {security: [{user: []}]}, put: {security: [{user: []}]}}\n", "User-Key", false},
		"Bearer":   {pets + admin + "security: [{login: []}]\n", "X-API-Key", true},
		"OnlyKey":  {head + "paths:\n" + admin + "  /a: {get: {security: [{login: []}]}, put: {security: [{login: []}]}}\n", "Admin-Key", true},
		"Either":   {pets + "security: [{login: []}, {user: []}]\n", "User-Key", true},
	} {
		r := run(t, tc.document+schemes, "--auth", "api-key")
		if r.Code != 0 || !strings.Contains(r.Stdout, "key: "+tc.header) || strings.Contains(r.Stderr, "jwt.md") != tc.jwt {
			t.Errorf("%s: got %+v", name, r)
		}
	}
	if r := preview(t, pets+"security: [{login: []}]\n"+schemes, petsAPI+"    policies: [{name: jwt-auth}]\n"); strings.Contains(r.Stderr, "Warning") {
		t.Errorf("with jwt-auth: %+v", r)
	}
}

func TestACommentNeedsNoSpace(t *testing.T) {
	if r := run(t, pets+"x-note: \"b\"# note\n"); r.Code != 0 {
		t.Errorf("got %+v", r)
	}
}
