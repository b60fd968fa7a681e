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

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

// runSplit writes files into a folder, and converts api/openapi.yaml. A text that starts with
// "-> " makes a symbolic link. ROOT stands for the folder.
func runSplit(t *testing.T, files map[string]string, args ...string) clitest.Result {
	t.Helper()
	root := t.TempDir()
	for name, text := range files {
		path, text := filepath.Join(root, name), strings.ReplaceAll(text, "ROOT", root)
		err := os.MkdirAll(filepath.Dir(path), 0o750)
		if to, link := strings.CutPrefix(text, "-> "); err == nil && link {
			err = os.Symlink(to, path)
		} else if err == nil {
			err = os.WriteFile(path, []byte(text), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return clitest.Run[Command](t, clitest.Options{}, append(args, "-f", filepath.Join(root, "api", "openapi.yaml"))...)
}

func TestSplitDocumentEqualsWhole(t *testing.T) {
	whole := run(t, pets+"security: [{key: []}]\ncomponents: {securitySchemes: {key: {type: apiKey, in: header, name: Pet-Key}}}\n", "--auth", "api-key")
	split := runSplit(t, map[string]string{
		"api": "-> real",
		"real/openapi.yaml": "openapi: 3.2.0\n$self: https://pets/api\ninfo: {$ref: info.json}\nservers: {$ref: ./servers.yaml}\n" +
			"paths: {$ref: 'my%20paths/index.yaml'}\ncomponents: {$ref: components.yaml}\n",
		"real/info.json":           `{"title": "Pets", "version": "v1", "description": {"$ref": "README.md"}, "x-max": 18446744073709551615}`,
		"real/README.md":           "* Pets: [a\n",
		"real/servers.yaml":        "- url: http://pets\n",
		"real/my paths/index.yaml": "/pets: {$ref: '#/x-pets'}\n/pets/{id}: {$ref: 'https://pets/api#/components/pathItems/%7Bid%7D'}\nx-pets: {get: {$ref: ../link.yaml}, post: {$ref: ../op.yaml}}\n",
		"real/link.yaml":           "-> ROOT/real/op.yaml",
		"real/op.yaml":             "security: [{'key.yaml': []}]\nresponses: {$ref: 'openapi.yaml#/components/schemas/Pet'}\n",
		"real/key.yaml":            "{type: apiKey, in: header, name: Pet-Key}",
		"real/components.yaml":     "pathItems: {'{id}': {get: {$ref: op.yaml}}}\nschemas: {Pet: {items: {$ref: 'openapi.yaml#/components/schemas/Pet'}}}\n",
	}, "--auth", "api-key")
	if split != whole || whole.Code != 0 || whole.Stderr != "" {
		t.Errorf("want %+v, got %+v", whole, split)
	}
}

// contract: F4
func TestReferencesStayInTheFolder(t *testing.T) {
	for ref, want := range map[string]string{
		"../outside.yaml":          "leads out of the document's folder",
		"sub/../../outside.yaml":   "leads out of the document's folder",
		"%2e%2e%2Foutside.yaml":    "leads out of the document's folder",
		"../api-old/item.yaml":     "leads out of the document's folder",
		"sub/on.yaml":              "on.yaml:1: the path",
		"%252e%252e/outside.yaml":  "no such file",
		"link.yaml":                "a symbolic link leads out",
		"up/outside.yaml":          "a symbolic link leads out",
		"ROOT/outside.yaml":        "absolute path",
		"%2FROOT/outside.yaml":     "absolute path",
		"file://ROOT/outside.yaml": "it is a URL",
		"sub":                      "regular file",
		"missing.yaml":             "no such file",
		"empty.yaml":               "it is empty",
		"list.yaml":                "it must have methods",
		"broken.yaml":              "broken.yaml:2: the key",
		"a.yaml":                   "in a circle",
		"loop.yaml":                "in a circle",
		"a.yaml#/deeper":           "in a circle",
	} {
		r := runSplit(t, map[string]string{
			"api/openapi.yaml": pets + "  /more: {$ref: '" + ref + "'}\n",
			"outside.yaml":     "put: {}", "api-old/item.yaml": "put: {}", "api/sub/on.yaml": "$ref: ../../outside.yaml",
			"api/link.yaml": "-> ../outside.yaml", "api/up": "-> ..", "api/here": "-> .", "api/loop.yaml": "$ref: here/loop.yaml",
			"api/empty.yaml": "", "api/list.yaml": "[put]", "api/broken.yaml": "put: {}\nput: {}",
			"api/a.yaml": "$ref: b.yaml", "api/b.yaml": "$ref: a.yaml",
		})
		if r.Code != 1 || !strings.Contains(r.Stderr, want) || strings.Contains(r.Stdout, "PUT") || !strings.Contains(r.Stdout, "/pets/{id}") {
			t.Errorf("%s: want exit code 1 and %q, got %+v", ref, want, r)
		}
	}
}

// contract: F4
func TestLimitsHoldAcrossFiles(t *testing.T) {
	nested := func(levels int, text string) string {
		return strings.Repeat("[", levels) + text + strings.Repeat("]", levels)
	}
	for name, tc := range map[string]struct {
		files int
		// text is each file, in which NEXT refers to the next one. The last file is last.
		text, last string
		backwards  bool
		want       string
	}{
		"Values":         {files: 3, text: "next: NEXT\n# " + strings.Repeat(",", input.MaxValues/3), last: "{}", want: "with this file the document has more than the limit"},
		"Expansion":      {files: 10, text: "[" + strings.Repeat("NEXT,", 9) + "]", last: "{}", want: "expands to more than the limit"},
		"Nesting":        {files: 120, text: nested(90, "NEXT"), last: "{}", want: "nested deeper than the limit of 10000"},
		"NestingCycle":   {files: 120, text: nested(90, "NEXT"), last: "$ref: 0.yaml", want: "nested deeper than the limit of 10000"},
		"NestingInOrder": {files: 120, text: nested(90, "NEXT"), last: "{}", backwards: true, want: "nested deeper than the limit of 10000"},
		"NestingInFile":  {last: nested(input.MaxDepth+2, ""), want: "nested deeper than the limit of 100 "},
		"Recursion":      {files: 30, text: "[" + strings.Repeat("NEXT,", 9) + "]", last: "$ref: 0.yaml"},
	} {
		files, refs := map[string]string{fmt.Sprintf("api/%d.yaml", tc.files): tc.last}, "{$ref: 0.yaml}"
		for i := range tc.files {
			next := fmt.Sprintf("{$ref: %d.yaml}", i+1)
			files[fmt.Sprintf("api/%d.yaml", i)] = strings.ReplaceAll(tc.text, "NEXT", next)
			if tc.backwards {
				refs = next + "," + refs
			}
		}
		files["api/openapi.yaml"] = pets + "x-schemas: [" + refs + "]\n"
		if r := runSplit(t, files); !strings.Contains(r.Stderr, tc.want) || (r.Code == 2) != (tc.want != "") {
			t.Errorf("%s: want %q, got %+v", name, tc.want, r)
		}
	}
}

// YAML 1.2 allows the escape, and tools that turn JSON into YAML keep it.
func TestEscapedSlash(t *testing.T) {
	const escaped = `"^[0-9]{2}\/[0-9]{2}$"`
	folder := t.TempDir()
	for name, text := range map[string]string{
		"openapi.yaml": head + "x-pattern: " + escaped + "\npaths:\n  \"\\/cards\": {$ref: cards.yaml}\n",
		"cards.yaml":   "get: {x-pattern: " + escaped + "}\n",
		"api.yaml":     petsAPI + "---\nkind: Other\npattern: " + escaped + "\n",
	} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, args := range [][]string{nil, {"--into", filepath.Join(folder, "api.yaml"), "--dry-run"}} {
		r := clitest.Run[Command](t, clitest.Options{}, append(args, "-f", filepath.Join(folder, "openapi.yaml"))...)
		if r.Code != 0 || !strings.Contains(r.Stdout, "path: /cards") {
			t.Errorf("with %q: %+v", args, r)
		}
	}
}
