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

package kinds_test

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// maxEdits is how many existing files a new kind of artifact may have to edit, without tests,
// generated files and the manual.
const maxEdits = 8

var (
	// editRow is a row of the table under "Add a kind".
	editRow = regexp.MustCompile("(?m)^\\| `([\\w/]+\\.(?:go|yaml))` \\|")

	source    = regexp.MustCompile(`\.(go|yaml|tpl|json|sh)$`)
	uncounted = regexp.MustCompile(`_test\.go$|/testdata/|/zz_generated\.|/crds/|^package/configuration/|^hack/tools/|^examples/environments/base/references\.yaml$`)
	// prose matches comments other than markers, the help of flags, and HTTP's agents.
	prose = regexp.MustCompile(`(?m)(^|\s)(//|#) [^+].*|help:".*|(?i:user-?agent)|code( int)?, agent`)
)

// Shared code asks a kind what it is, and does not name it. The kinds that only newer gateways have
// show that, since no other kind builds on them.
func TestNewKindEditsFewFiles(t *testing.T) {
	var allowed []string
	_, section, _ := strings.Cut(read(t, "CONTRIBUTING.md")[0], "\n## Add a kind\n")
	section, _, _ = strings.Cut(section, "\n## ")
	for _, row := range editRow.FindAllStringSubmatch(section, -1) {
		if allowed = append(allowed, row[1]); len(read(t, row[1])) == 0 {
			t.Errorf("CONTRIBUTING.md lists %s, which does not exist", row[1])
		}
	}
	if len(allowed) > maxEdits {
		t.Errorf("CONTRIBUTING.md lists %d files that a kind edits, want at most %d", len(allowed), maxEdits)
	}
	newer := slices.DeleteFunc(gateway.RoutedKinds(), func(k gateway.Kind) bool { return !k.IsOptional() })
	if len(newer) == 0 {
		t.Fatal("no kind to look for")
	}
	for _, file := range sources(t) {
		text := read(t, file)[0]
		for _, kind := range newer {
			// A kind's own files have its name in their path.
			if !slices.Contains(allowed, file) && !mentions(file, kind) && mentions(text, kind) && mentions(prose.ReplaceAllString(text, ""), kind) {
				t.Errorf("%s names %s; use a trait in internal/gateway/kinds.go or an interface, or move the code to a file of the kind", file, kind)
			}
		}
	}
}

func mentions(text string, kind gateway.Kind) bool {
	return strings.Contains(strings.ToLower(text), strings.ToLower(string(kind)))
}

// sources returns the files that count for maxEdits.
func sources(t *testing.T) (files []string) {
	t.Helper()
	generator := read(t, "hack/kindlists/lists.go")[0]
	for _, folder := range []string{"apis", "cluster", "cmd", "examples", "hack", "internal", "package"} {
		err := fs.WalkDir(os.DirFS("../.."), folder, func(file string, _ fs.DirEntry, err error) error {
			if source.MatchString(file) && !uncounted.MatchString(file) && !strings.Contains(generator, `"`+file+`"`) {
				files = append(files, file)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return files
}
