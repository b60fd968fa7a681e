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

package docs

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

// root of the repository.
func root(t *testing.T) string {
	t.Helper()
	dir, err := controlplane.FindRoot()
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// pages of the repository, by their paths.
func pages(t *testing.T) map[string]*page.Page {
	t.Helper()
	all, err := page.All(root(t))
	if err != nil {
		t.Fatal(err)
	}
	if len(all) == 0 {
		t.Fatal("no pages")
	}
	return all
}

// Every link within the repository leads somewhere.
func TestLinks(t *testing.T) {
	all, dir := pages(t), root(t)
	for _, p := range all {
		for _, l := range p.Links {
			if strings.Contains(l.Target, "://") || strings.HasPrefix(l.Target, "mailto:") {
				continue
			}
			file, anchor, _ := strings.Cut(l.Target, "#")
			to := p.Path
			if file != "" {
				to = path.Join(path.Dir(p.Path), file)
			}
			if _, err := os.Stat(filepath.Join(dir, filepath.FromSlash(to))); err != nil || strings.HasPrefix(to, "..") {
				t.Errorf("%s:%d: %s leads nowhere", p.Path, l.Line, l.Target)
				continue
			}
			if anchor == "" {
				continue
			}
			if other := all[to]; other == nil || !other.Anchors[anchor] {
				t.Errorf("%s:%d: %s has no heading #%s", p.Path, l.Line, to, anchor)
			}
		}
	}
}

// mainPath has the pages that a newcomer reads, in their order.
var mainPath = []string{
	"README.md", "docs/getting-started.md", "docs/concepts.md", "docs/install.md",
	"docs/subscriptions.md", "docs/commits.md", "docs/gitops.md", "docs/production.md",
}

// The README lists the pages of the main path, and docs/contents.md the other pages of the manual. The pages of the
// kinds, of the upgrades and for contributors have their own lists.
func TestListed(t *testing.T) {
	all := pages(t)
	for name := range all {
		index := "docs/contents.md"
		switch dir := path.Dir(name); {
		case name == index || slices.Contains(mainPath, name):
			index = "README.md"
		case dir == "docs/reference":
			index = "docs/reference.md"
		case dir == "docs/upgrade":
			index = "docs/upgrade.md"
		case dir == "docs/development":
			index = "CONTRIBUTING.md"
		}
		listed := slices.ContainsFunc(all[index].Links, func(l page.Link) bool { return path.Join(path.Dir(index), l.Target) == name })
		if strings.HasPrefix(name, "docs/") && !listed {
			t.Errorf("%s does not list %s", index, name)
		}
	}
}

// Every block says what it is, and commands that are not run say why not.
func TestBlocks(t *testing.T) {
	known := []string{"console", "sh", "yaml", "text", "mermaid"}
	for _, p := range pages(t) {
		for _, b := range p.Blocks {
			reason, why := strings.CutPrefix(b.Comment, "not run: ")
			switch {
			case !slices.Contains(known, b.Info):
				t.Errorf("%s:%d: a block of %q; say which of %s it is", p.Path, b.Line, b.Info, strings.Join(known, ", "))
			case b.Info == "sh" && (!why || strings.TrimSpace(reason) == ""):
				t.Errorf("%s:%d: commands that are not run, without a reason: make it a console block, or write <!-- not run: the reason --> above it", p.Path, b.Line)
			case b.Info == "console" && (len(b.Lines) == 0 || !strings.HasPrefix(b.Lines[0], "$ ")):
				t.Errorf("%s:%d: a console block begins with a command, after $", p.Path, b.Line)
			}
		}
	}
}
