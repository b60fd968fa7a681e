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
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// contract: F4
func TestDefaultsAndWarnings(t *testing.T) {
	const (
		info    = "info: {title: Pets, version: v1}\n"
		bare    = "openapi: 3.2.0\n" + info
		swagger = "swagger: '2.0'\n" + info
		one     = "paths: {/a: {get: {}}}\n"
		keys    = "components: {securitySchemes: {a: {type: apiKey, in: header, name: A}, b: {type: apiKey, in: header, name: B}, " +
			"q: {type: apiKey, in: query, name: k}, c: {type: apiKey, in: cookie, name: k}}}\n"
	)
	with := func(old, text string) string { return strings.Replace(pets, old, text, 1) }
	server := func(text string) string { return with("'http://pets'", text) }
	version := func(text string) string { return with("v1", text) }
	for name, tc := range map[string]struct {
		document, args string
		// Without a warning, standard error must be empty.
		output, warning string
	}{
		"Suffixes": {
			head + "paths: {'/a?x={x}': {get: {}}, /a: {get: {}}, '/a#b c': {get: {}, put: {}}, '/b/{id}{?q}': {get: {}}}\nx-ms-paths: {'/?list': {get: {}}}\n", "",
			"operations: - method: GET path: /a - method: PUT path: /a - method: GET path: /b/{id} - method: GET path: /", "5 of the operations are merged",
		},
		"OtherMethods": {head + "paths: {/a: {get: {}, query: {}, additionalOperations: {COPY: {}}}}\n", "", "path: /a", "COPY of /a is left out"},

		"PathServers":      {bare + "paths: {/a: {servers: [{url: 'http://a/v1'}], get: {}, put: {servers: []}}}\n", "", "url: http://a/v1", ""},
		"OverriddenServer": {head + "paths: {/a: {servers: [{url: 'http://a'}], get: {servers: [{url: 'http://b'}]}}}\n", "", "url: http://b", ""},
		"RepeatedServer":   {pets + "  /b: {get: {servers: [{url: 'http://b'}, {url: 'http://pets/'}]}}\n", "", "url: http://pets", ""},
		"SecondServer":     {pets + "  /b: {get: {servers: [{url: 'http://b'}]}}\n", "", "url: http://pets", "sends GET /b to http://b"},
		"CommonServer":     {bare + "paths: {/a: {servers: [{url: 'http://a'}], get: {}}, /b: {servers: [{url: 'http://b'}], get: {}, put: {}}}\n", "", "url: http://b", "sends GET /a to http://a"},
		"ServerOfSome":     {bare + "paths: {/a: {get: {}}, /b: {servers: [{url: 'http://b'}], get: {}}}\n", "", "url: http://b", "sends GET /a to a server without"},
		"Localhost":        {server("'http://localhost:8000'"), "", "url: http://localhost:8000", "cannot reach"},
		"Loopback":         {server("'http://[::1]'"), "", "", "cannot reach"},
		"LoopbackFlag":     {pets, "--upstream http://127.0.0.1", "", "cannot reach"},
		"ReplacedServer":   {server("'http://localhost'"), "--upstream http://pets", "url: http://pets", ""},
		"Placeholder":      {server("'https://api.example.com'"), "", "", "placeholder"},
		"Staging":          {server("'https://api-staging.pets.io'"), "", "", "test server"},
		"Alternatives":     {server("'http://a'}, {url: 'http://me:pw@b'"), "", "url: http://a", "also names http://b;"},
		"Variable":         {server("'http://{tenant}.pets', variables: {tenant: {default: acme}}"), "", "url: http://acme.pets", "server variable tenant"},
		"FixedVariable":    {server("'http://{h}', variables: {h: {default: a, enum: [a]}}"), "", "url: http://a", ""},
		"BasePathTwice":    {server("'http://a/pets'"), "", "", "/pets twice"},
		"SwaggerScheme":    {swagger + "host: pets\n" + one, "", "url: https://pets", "https is a guess"},
		"SwaggerBasePath":  {swagger + "basePath: /base\n" + one, "--upstream http://pets/", "", "base path /base is not in --upstream"},

		"DefaultTitle":  {with("Pets", "FastAPI"), "--name orders", "displayName: FastAPI", "framework's default"},
		"SpringTitle":   {with("Pets", "OpenAPI definition"), "", "name: openapi-definition", "framework's default"},
		"ForeignTitle":  {pets, "--name orders", "displayName: Pets", "pass --display-name"},
		"NameFlags":     {with("Pets, version: v1", "FastAPI, version: beta"), "--display-name Orders --api-version v1", "displayName: Orders version: v1 context: /orders", ""},
		"SecondVersion": {version("2.0.0"), "", "name: pets ", "--name pets-v2-0-0"},
		"SecondBase":    {server("'http://pets/v2'"), "", "name: pets ", "--name pets-v2"},
		"NamedVersion":  {version("2.0.0"), "--name pets-v2", "context: /pets-v2", ""},
		"Date":          {version("2024-06-20"), "", "2024.06.20", `version is "2024.06.20";`},
		"AfterWord":     {version("Release 2.1"), "", `version: "2.1"`, "loses part"},
		"PreRelease":    {version("1.0.0-rc.1"), "", "version: 1.0.0", `loses part of "1.0.0-rc.1"`},

		"UsedKey":     {pets + keys + "security: [{b: []}]\n", "--auth api-key", "key: B", ""},
		"SecondKey":   {pets + keys + "security: [{b: []}, {a: []}]\n", "--auth api-key", "key: A", `key "b" in the header "B"`},
		"TokenHeader": {pets + keys + "security: [{b: []}]\n", "", "subscriptionKeyHeader: B", ""},
		"SecondToken": {pets + keys + "security: [{b: []}, {a: []}]\n", "", "subscriptionKeyHeader: A", `"B", but subscription-validation reads the header "A"`},
		"QueryKey":    {pets + keys + "security: [{q: []}]\n", "--auth api-key", "in: header key: X-API-Key", `in the query "k"`},
		"CookieKey":   {pets + keys + "security: [{c: []}]\n", "", "", `in the cookie "k"`},
		"SwaggerKey":  {swagger + "host: a\nschemes: [http]\nsecurityDefinitions: {q: {type: apiKey, in: query, name: k}}\n" + one, "--auth api-key", "", `in the query "k"`},
		"UnreadKey":   {pets + "components: {securitySchemes: {$ref: keys.yaml}}\n", "--auth api-key", "key: X-API-Key", "security may be wrong"},
		"Public":      {pets + "  /health: {get: {security: []}}\nsecurity: [{o: []}]\n", "", "", "at the gateway: GET /health;"},
		"Optional":    {pets + "  /b: {get: {security: [{}, {o: []}]}}\nsecurity: [{o: []}]\n", "", "", "at the gateway: GET /b;"},
		"Unsecured":   {head + "paths: {/a: {get: {}, put: {security: [{o: []}]}}}\n", "", "", "at the gateway: GET /a;"},
		"PublicQuery": {pets + "  /pets?free: {get: {security: []}}\nsecurity: [{o: []}]\n", "", "", "at the gateway: GET /pets;"},
	} {
		args := strings.Fields(tc.args)
		if !strings.Contains(tc.args, "--auth") {
			args = append(args, "--auth", "subscription")
		}
		r := run(t, tc.document, args...)
		if r.Code != 0 || !strings.Contains(strings.Join(strings.Fields(r.Stdout), " "), tc.output) || !strings.Contains(r.Stderr, tc.warning) || tc.warning == "" && r.Stderr != "" {
			t.Errorf("%s: want %q and the warning %q, got %+v", name, tc.output, tc.warning, r)
		}
	}
}

func TestIntoWarnsOfMismatches(t *testing.T) {
	path := filepath.Join(t.TempDir(), "api.yaml")
	if err := os.WriteFile(path, []byte(run(t, pets, "--auth", "api-key").Stdout), 0o600); err != nil {
		t.Fatal(err)
	}
	next := strings.Replace(pets, "v1", "2.0.0", 1) + "  /health#live: {get: {security: [], servers: [{url: 'http://b'}]}}\n" +
		"security: [{q: []}]\ncomponents: {securitySchemes: {q: {type: apiKey, in: query, name: k}}}\n"
	r := run(t, next, "--into", path)
	for _, want := range []string{"3 kept, 1 added", `keeps version "v1"`, "sends GET /health to http://b", `in the query "k"`, "at the gateway: GET /health;"} {
		if r.Code != 0 || !strings.Contains(r.Stderr, want) {
			t.Errorf("want %q, got %+v", want, r)
		}
	}
	for _, flag := range []string{"--display-name", "--api-version"} {
		if r := run(t, pets, "--into", path, flag, "v2"); r.Code != 2 || !strings.Contains(r.Stderr, flag) {
			t.Errorf("%s is ignored with --into: %+v", flag, r)
		}
	}
}
