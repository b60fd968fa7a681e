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

package page

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// A page is understood as its readers see it.
func TestParse(t *testing.T) {
	got := parse("docs/x.md", strings.Join([]string{
		"<!-- with: second gateway, TLS gateway -->",
		"# A `title`: of [it](y.md)",
		"",
		"Text with [a link](../README.md#try-it), `[no](link)`, and one over",
		"two [li",
		"nes](z.md).",
		"## Twice",
		"## Twice",
		"<!-- fragment -->",
		"```yaml",
		"# no heading",
		"[no](link)",
		"```",
		"1. In a list:",
		"   <!-- not run: why -->",
		"   ```sh",
		"   a |",
		"     b",
		"   ```",
	}, "\n"))
	want := &Page{
		Path: "docs/x.md",
		With: []string{"second gateway", "TLS gateway"},
		Blocks: []Block{
			{Path: "docs/x.md", Anchor: "twice-1", Line: 10, Info: "yaml", Comment: "fragment", Lines: []string{"# no heading", "[no](link)"}, suite: Docs},
			{Path: "docs/x.md", Anchor: "twice-1", Line: 16, Info: "sh", Comment: "not run: why", Lines: []string{"a |", "  b"}, suite: Docs},
		},
		Links:   []Link{{2, "y.md"}, {4, "../README.md#try-it"}, {5, "z.md"}},
		Anchors: map[string]bool{"a-title-of-it": true, "twice": true, "twice-1": true},
	}
	if diff := cmp.Diff(want, got, cmp.AllowUnexported(Block{})); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

// Each console block is run by one suite.
func TestRunBy(t *testing.T) {
	const title, handed, console = "# Title\n", "<!-- run by test/crossplane -->\n", "```console\n$ x\n```\n"
	cases := map[string]struct {
		reason  string
		content string
		want    map[Suite]int
	}{
		"Default":  {"Console blocks run on the sandbox, and no other ones.", title + console + "```sh\nx\n```\n", map[Suite]int{Docs: 1, Crossplane: 0}},
		"Page":     {"The first line speaks for the page.", handed + title + console + console, map[Suite]int{Docs: 0, Crossplane: 2}},
		"Block":    {"A comment above a block speaks for that alone.", title + handed + console + console, map[Suite]int{Docs: 1, Crossplane: 1}},
		"Misspelt": {"Nothing is handed to a suite that does not exist.", title + "<!-- run by nobody -->\n" + console, map[Suite]int{Docs: 1, Crossplane: 0}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			p := parse("x.md", tc.content)
			if diff := cmp.Diff(tc.want, map[Suite]int{Docs: len(p.RunBy(Docs)), Crossplane: len(p.RunBy(Crossplane))}); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}
