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

package diff

import (
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func TestFailOn(t *testing.T) {
	gw := startGateway(t, emulator.Options{})
	for list, code := range map[string]int{"refused,conflict,delete": 0, "delete,create": 1, "unchanged": 2, "created": 2} {
		got := clitest.Run[Command](t, clitest.Options{Stdin: resourceYAML("RestApi", "a", "", apiSpec("a", ""))}, "-f", "-", "--endpoint", gw.URL(), "--fail-on", list)
		if got.Code != code || strings.Contains(got.Stdout, "create") != (code < 2) {
			t.Errorf("%s: want exit code %d, got %+v", list, code, got)
		}
	}
}

// contract: G2
func TestLiterals(t *testing.T) {
	for params, shown := range map[string]bool{
		`{allowedOrigins: ["*", "https://shop-2.eu-west-1.example.org"]}`: true, `{key: X-API-Key, in: header}`: true,
		`{headers: [{name: X-Team, value: search}]}`: true, `{algorithm: RS256, duration: 1m, issuer: my-identity-provider}`: true,

		`{password: hunter}`: false, `{key: hunter}`: false, `{credentials: {a: [hunter]}}`: false, `{secretValue: hunter}`: false,
		`{headers: [{name: X-Api-Key, value: hunter}]}`: false, `{headerName: Authorization, headerValue: hunter}`: false, `{X-Auth: hunter}`: false,
		`{a: "Bearer hunter"}`: false, `{a: sk-hunter}`: false, `{a: "user=me;password=hunter"}`: false, `{a: "redis://me:hunter@cache"}`: false,
		`{a: "https://example.org/?x=hunter"}`: false, `{a: "https://hooks.example.org/T0/hunter9f3Kq2Lm"}`: false, `{a: hunter, token: hunter}`: false,
	} {
		for doc, err := range input.Parse("params", "params: "+params) {
			if err != nil {
				t.Fatal(err)
			}
			got := compact(literalsOf(doc.Object()).mask(doc.Object(), false))
			if shown && got != compact(doc.Object()) || strings.Contains(got, "hunter") {
				t.Errorf("%s is shown as %s", params, got)
			}
		}
	}
}

// contract: G2
func TestKeyHeadersAreShown(t *testing.T) {
	for policy, shown := range map[string]bool{
		`name: api-key-auth, params: {key: api-key}`: true, `name: api-key-auth, params: {key: apikey}`: true,
		`name: api-key-auth, params: {key: x-goog-api-key}`: true, `name: api-key-auth, params: {key: X-Client-ID}`: true,
		`name: api-key-auth, paths: [{params: {key: access_token, in: query}}]`: true,

		`name: api-key-auth, params: {key: hunter}`: false, `name: api-key-auth, params: {key: sk-my-key}`: false,
		`name: api-key-auth, params: {password: my-key}`: false, `name: signer, params: {key: my-key}`: false,
	} {
		for doc, err := range input.Parse("policy", "{"+policy+"}") {
			if err != nil {
				t.Fatal(err)
			}
			if got := compact(literalsOf(doc.Object()).mask(doc.Object(), false)); shown == strings.Contains(got, masked) {
				t.Errorf("%s is shown as %s", policy, got)
			}
		}
	}
}

// contract: G2
func TestOnlyTheManifestsLiteralsAreShown(t *testing.T) {
	api := func(origin, value string) string {
		spec := apiSpec("a", fmt.Sprintf(", policies: [{name: cors, version: v1, params: {allowedOrigins: [%q], headers: [{name: X-Api-Key, value: %s}]}}]", origin, value))
		return resourceYAML("RestApi", "a", "", strings.Replace(spec, "GET", "OPTIONS", 1))
	}
	w := newWorld(t, emulator.Legacy)
	w.apply(api("https://shop.example", "hunter"))
	w.settle()
	const prefix = "RestApi default/a: update\n  spec.forProvider.policies[0].params.allowedOrigins[0]: "
	got := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: api("*", "gatherer")}, "-f", "-")
	if got.Stdout != prefix+`"https://shop.example" -> "*"`+"\n  spec.forProvider.policies[0].params.headers[0].value: changed, not shown\n" {
		t.Errorf("got %+v", got)
	}
	w.apply(api("https://other.example", "hunter"))
	if got := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: api("*", "hunter")}, "-f", "-"); got.Stdout != prefix+`"***" -> "*"`+"\n" {
		t.Errorf("a text that only the gateway has gives %+v", got)
	}
}

// contract: G6
func TestMarkdown(t *testing.T) {
	const hostile = "USER ``` `a` | <img src=x> @team #1 [a](b)\n```\n/merge\r# USER\u2028\u202e"
	for _, n := range []int{1, 10000} {
		var results []Result
		for i := range n {
			results = append(results, Result{Kind: "RestApi", Namespace: hostile, Name: fmt.Sprint(i), Action: Update, Changes: []Change{{Path: hostile, To: hostile}}, Notes: []string{strings.Repeat(hostile, 99)}})
		}
		results = append(results, Result{Kind: "RestApi", Namespace: "a", Name: "last", Action: Delete, ComposedBy: hostile, Dependents: []Dependent{{ID: hostile, Application: hostile}}})
		comment, inCode := newReport(results).markdown(false), false
		for line := range strings.Lines(comment) {
			switch {
			case line == "```diff\n" && !inCode, line == "```\n" && inCode:
				inCode = !inCode
			case strings.Contains(line, "``"), strings.ContainsAny(line, "\r\u2028\u202e"), !inCode && strings.Contains(line, "USER"):
				t.Fatalf("user text escapes in %q", line)
			}
		}
		if inCode || len(comment) > 62000 || !strings.Contains(comment[:200], "- RestApi a/last") || strings.Contains(comment, "no room") != (n > 1) {
			t.Errorf("%d updates give %d bytes: %.400s", n, len(comment), comment)
		}
	}
}

// contract: G6
func TestMarkdownNeverHidesAnError(t *testing.T) {
	gw := startGateway(t, emulator.Options{})
	gw.AddAPI("books")
	same := resourceYAML("RestApi", "a", "books", "managementPolicies: [Observe], "+apiSpec("books", ""))
	for manifests, code := range map[string]int{same: 0, same + resourceYAML("RestApi", "b", "", ""): 2, "[": 2} {
		got := clitest.Run[Command](t, clitest.Options{Stdin: manifests}, "-f", "-", "--endpoint", gw.URL(), "-o", "markdown")
		if got.Code != code || strings.Contains(got.Stdout, "no changes") != (code == 0) || strings.Contains(got.Stdout, "incomplete") != (code == 2) {
			t.Errorf("want exit code %d, got %+v", code, got)
		}
	}
}
