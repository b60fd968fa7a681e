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
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
)

func run(t *testing.T, document string, args ...string) clitest.Result {
	t.Helper()
	return clitest.Run[Command](t, clitest.Options{Stdin: document}, append(args, "-f", "-")...)
}

const (
	head = "openapi: 3.0.3\ninfo: {title: Pets, version: v1}\nservers: [{url: 'http://pets'}]\n"
	pets = head + "paths:\n  /pets: {get: {}, post: {}}\n  /pets/{id}: {get: {}}\n"
)

func TestVersionsGiveTheSameAPI(t *testing.T) {
	const info = "info: {title: 'Café: Pets', version: 1.10-beta}\nsecurity: [{key: []}]\n"
	const key = "{key: {type: apiKey, in: header, name: Pet-Key}}"
	const want = `---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  name: cafe-pets
  namespace: shop
spec:
  forProvider:
    displayName: Cafe Pets
    version: "1.10"
    context: /cafe-pets
    upstream:
      main:
        url: https://pets.example.org:8443/v2
    policies:
      - name: api-key-auth
        version: v1
        params:
          in: header
          key: Pet-Key
    operations:
      - method: POST
        path: /pets
      - method: GET
        path: /pets/{id}
`
	for name, document := range map[string]string{
		"2.0": "swagger: 2.0\nhost: pets.example.org:8443\nbasePath: /v2\nschemes: [http, https]\nsecurityDefinitions: " + key +
			"\npaths: {/pets: {post: {}, parameters: []}, '/pets/{id}': {get: {}}, x-note: 1}\n",
		"3.0": "openapi: 3.0.0\nservers: [{url: /v2}, {url: 'https://user:pw@{host}:{port}/v2/', variables: {host: {default: pets.example.org}, port: {default: 8443}}}]\n" +
			"components: {securitySchemes: " + key + ", schemas: {Pet: {properties: {mother: {$ref: '#/components/schemas/Pet'}}}}}\n" +
			"paths: {/pets: {post: {}, trace: {}}, '/pets/{id}': {get: {}}, '/pets/{name}': {get: {}}}\n",
		"3.1": "openapi: 3.1.0\nservers: [{url: 'https://pets.example.org:8443/v2'}]\nwebhooks: {born: {post: {}}}\n" +
			"components: {securitySchemes: " + key + ", pathItems: {a/b: {get: {}}}}\n" +
			"paths: {/pets: {post: {}}, '/pets/{id}': {$ref: '#/components/pathItems/a~1b'}}\n",
	} {
		r := run(t, document+info, "--auth", "api-key", "-n", "shop")
		if diff := cmp.Diff(want, r.Stdout); diff != "" || r.Code != 0 || strings.Contains(r.Stderr, "OPEN") || !strings.Contains(r.Stderr, `version is "1.10"`) {
			t.Errorf("%s: exit code %d, -want, +got:\n%s\n%s", name, r.Code, diff, r.Stderr)
		}
	}
}

// contract: F4
func TestOpenAPIIsLoud(t *testing.T) {
	const open = "OPEN TO EVERYBODY: no policy authenticates callers of 3 of 3 operations, such as GET /pets. The gateway does not enforce"
	document := pets + "security: [{oauth: []}]\n"
	for name, demanding := range map[string]string{"the document": document, "one operation": pets + "  /staff: {get: {security: [{oauth: []}]}}\n"} {
		r := run(t, demanding)
		if r.Code != 2 || r.Stdout != "" || !strings.Contains(r.Stderr, "--auth subscription, --auth api-key or --auth none") {
			t.Errorf("without --auth, while %s demands credentials: %+v", name, r)
		}
	}
	for _, security := range []string{"", "security: []\n", "security: [{}, {oauth: []}]\n"} {
		if r := run(t, pets+security); r.Code != 0 || !strings.Contains(r.Stdout, "# OPEN TO EVERYBODY") {
			t.Errorf("without --auth, and with %q: %+v", security, r)
		}
	}
	if r := run(t, document, "--auth", "none"); r.Code != 0 || !strings.Contains(r.Stderr, open) || !strings.Contains(r.Stdout, "# "+open) {
		t.Errorf("with --auth none: %+v", r)
	}
	if r := run(t, document, "--auth", "subscription"); r.Stderr != "" || !strings.Contains(r.Stdout, policySubscription) {
		t.Errorf("with a policy: %+v", r)
	}
}

// contract: F4
func TestBadDocuments(t *testing.T) {
	remote := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("a reference was followed") }))
	t.Cleanup(remote.Close)
	file := filepath.Join(t.TempDir(), "item.yaml")
	if err := os.WriteFile(file, []byte("get: {}"), 0o600); err != nil {
		t.Fatal(err)
	}
	var bomb, chain, many strings.Builder
	for i := range 30 {
		fmt.Fprintf(&bomb, "x-%d: [%s]\n", i, strings.Repeat(fmt.Sprintf("{$ref: '#/x-%d'},", i+1), 9))
	}
	for i := range maxNesting + 1 {
		fmt.Fprintf(&chain, "x-%d: {$ref: '#/x-%d'}\n", i, i+1)
	}
	for i := range 2000 {
		fmt.Fprintf(&many, "  /%d: {get: {}}\n", i)
	}
	for name, tc := range map[string]struct {
		document, want string
		code           int
	}{
		"RemotePath":   {pets + "  /more: {$ref: '" + remote.URL + "'}\n", `:7: the path "/more" is left out: the $ref is not followed: it is a URL`, 1},
		"FilePath":     {pets + "  /more: {$ref: '" + file + "'}\n", "it is an absolute path", 1},
		"RemoteSchema": {pets + "components: {schemas: {A: {$ref: '" + remote.URL + "'}}}\n", ":7: the RestApi is complete without 1 of the references", 0},
		"Circle":       {pets + "  /more: {$ref: '#/paths/~1more'}\n", "leads in a circle", 1},
		"Dangling":     {pets + "  /more: {$ref: '#/nothing'}\n", "leads to nothing", 1},
		"Expression":   {pets + "  '/more/{{ env \"KEY\" }}': {get: {}}\n", "is left out", 1},
		"Piped":        {pets + "  /more: {$ref: command.go}\n", "standard input or a pipe has no folder", 1},
		"Space":        {pets + "  /more pets?a=b: {get: {}}\n", "is left out", 1},
		"Bomb":         {pets + bomb.String(), "expands to more than the limit", 2},
		"Chain":        {pets + chain.String(), "nested deeper than the limit", 2},
		"TooMany":      {pets + many.String(), "split the document", 2},
		"NoPaths":      {head, "has no operation", 2},
		"NoServer":     {strings.Replace(pets, "http://pets", "/v3", 1), "--upstream http://backend:8080/v3", 2},
		"BadServers":   {strings.Replace(pets, "[{url: 'http://pets'}]", "pets", 1), ":3: servers does not have the structure", 2},
		"NotOpenAPI":   {"kind: RestApi\n", "not an OpenAPI document", 2},
		"Two":          {pets + "---\n" + pets, ":8: a second document", 2},
		"Empty":        {"", "it is empty", 2},
		"Credentials":  {strings.Replace(pets, "//pets", "//me:pw@pets", 1), ":3: the credentials or the query in the server's URL are dropped", 0},
	} {
		r := run(t, tc.document)
		if r.Code != tc.code || !strings.Contains(r.Stderr, tc.want) || strings.Contains(r.Stdout, "/more") || strings.Contains(r.Stdout, "/pets/{id}") != (tc.code < 2) {
			t.Errorf("%s: want exit code %d and %q, got %+v", name, tc.code, tc.want, r)
		}
	}
}

// contract: F5
func TestInto(t *testing.T) {
	const before = `# The shop's API.
kind: Other
list:   [a,   b]
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata: {name: pets}
spec:
  forProvider:
    displayName: Pets  # as in the portal
    version: v1
    upstream: {main: {url: 'http://old'}}
    context: /pets
`
	const after = "\n  # Who may delete.\n  managementPolicies: [Observe]\n---\nkind: Last\n"
	const guarded = "    # Staff only.\n    - method: GET\n      path: /pets/{petId}\n      policies:\n      - name: jwt-auth # keep\n"
	const added = "    - method: GET\n      path: /pets\n    - method: POST\n      path: /pets\n"
	const all = added + "    - method: GET\n      path: /pets/{id}\n"
	for name, tc := range map[string]struct{ old, want, stderr string }{
		"Block": {
			"    operations: # routes\n    # Gone.\n    - method: PUT\n      path: /old\n      policies: [{name: basic-auth}]\n\n" + guarded,
			"    operations: # routes\n\n" + guarded + added,
			":16: PUT /old is dropped, because the document does not have it; its policies are dropped too: basic-auth",
		},
		"Match": {
			"    operations:\n    - match: {method: GET, path: {value: '/pets/{id}'}}\n      policies: [{name: jwt-auth}]\n",
			"    operations:\n    - match: {method: GET, path: {value: '/pets/{id}'}}\n      policies: [{name: jwt-auth}]\n" + added,
			"no policy authenticates callers of 2 of 3 operations",
		},
		"Brackets": {
			"    operations: [\n      {method: GET, path: '/pets/{id}'},\n      {method: GET, path: /old}\n    ]\n",
			"    operations:\n    - {\"method\":\"GET\",\"path\":\"/pets/{id}\"}\n" + added, "1 kept, 2 added, 1 dropped",
		},
		"Empty":     {"    operations: []\n", "    operations:\n" + all, "0 kept, 3 added"},
		"Absent":    {"", "    operations:\n" + all, "0 kept, 3 added"},
		"Unchanged": {"    operations:\n" + all, "    operations:\n" + all, "3 kept, 0 added"},
		"Anchor":    {"    operations:\n    - {method: PUT, path: &p /old}\n    labels: {a: *p}\n", "", "cannot be edited"},
		"Invalid":   {"    operations: []\n    colour: red\n", "", ":15: the file is unchanged"},
	} {
		for _, saved := range []func(string) string{
			func(text string) string { return text },
			func(text string) string { return byteOrderMark + strings.ReplaceAll(text, "\n", "\r\n") },
		} {
			path := filepath.Join(t.TempDir(), "api.yaml")
			old, want, code := saved(before+tc.old+after), saved(before+tc.want+after), 0
			if tc.want == "" {
				want, code = old, 2
			}
			if err := os.WriteFile(path, []byte(old), 0o640); err != nil {
				t.Fatal(err)
			}
			preview := run(t, pets, "--into", path, "--dry-run")
			if got, _ := os.ReadFile(path); string(got) != old || code == 0 && saved(preview.Stdout) != want {
				t.Errorf("%s: --dry-run changed the file or printed another result: %+v", name, preview)
			}
			r := run(t, pets, "--into", path)
			got, _ := os.ReadFile(path)
			if diff := cmp.Diff(want, string(got)); diff != "" || r.Code != code || !strings.Contains(r.Stderr, tc.stderr) {
				t.Errorf("%s: %+v, -want, +got:\n%s", name, r, diff)
			}
			if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o640 {
				t.Errorf("%s: the mode changed: %v, %v", name, info, err)
			}
		}
	}
}

func TestUpstreamWithoutHost(t *testing.T) {
	if r := run(t, pets, "--upstream", "http://:8080"); r.Code != 0 || !strings.Contains(r.Stderr, "spec.forProvider.upstream.main.url has no host") {
		t.Errorf("got %+v", r)
	}
}
