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

// Package page reads the project's Markdown files, and runs their commands as a reader
// would. docs/development/docs.md says how a page is written for that.
package page

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// A Suite is a package of tests that runs commands of pages.
type Suite string

const (
	// Docs runs commands on a sandbox, unless they are meant for another suite.
	Docs Suite = "test/docs"
	// Crossplane runs those that need Crossplane's core, a registry or a kubelet.
	Crossplane Suite = "test/crossplane"
	// Gateway runs those that need a gateway with customers, which may be a real one.
	Gateway Suite = "test/gateway"
)

// runBy begins the comment that hands commands to a suite: those of a page if it is
// its first line, and those of a block if it is above that.
const runBy = "run by "

// A Page is a Markdown file of the repository.
type Page struct {
	// Path from the root of the repository, with slashes.
	Path string
	// With is what its commands need beside the sandbox.
	With []string

	Blocks  []Block
	Links   []Link
	Anchors map[string]bool
}

// A Block is what stands between two fences.
type Block struct {
	// Path of its page, and Anchor of the last heading above it.
	Path, Anchor string
	// Line of the opening fence.
	Line int
	// Info is what the block says it is.
	Info string
	// Comment right above it, without its brackets.
	Comment string
	// Lines, without the indentation of the fence.
	Lines []string
	// suite that runs it, if it is a console block.
	suite Suite
}

// A Link to somewhere.
type Link struct {
	Line   int
	Target string
}

// built are the folders that make writes into.
var built = []string{"bin", "_output"}

// All pages of the repository in a folder, by their paths.
func All(root string) (map[string]*Page, error) {
	repository, all := os.DirFS(root), map[string]*Page{}
	err := fs.WalkDir(repository, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() {
			if name != "." && (strings.HasPrefix(d.Name(), ".") || d.Name() == "testdata" || slices.Contains(built, name)) {
				return fs.SkipDir
			}
			return nil
		}
		if path.Ext(name) != ".md" {
			return nil
		}
		content, err := fs.ReadFile(repository, name)
		if err != nil {
			return err
		}
		all[name] = parse(name, string(content))
		return nil
	})
	return all, err
}

// RunBy returns the console blocks that a suite has to run, in their order.
func (p *Page) RunBy(s Suite) []Block {
	return slices.DeleteFunc(slices.Clone(p.Blocks), func(b Block) bool { return b.Info != "console" || b.suite != s })
}

var (
	heading = regexp.MustCompile(`^#{1,6} +(.*?)(?: +#+)?$`)
	comment = regexp.MustCompile(`^\s*<!-- (.*) -->$`)
	fence   = regexp.MustCompile("^(\\s*)```(.*)$")
	inline  = regexp.MustCompile("(?s)``.*?``|`[^`]*`")
	linked  = regexp.MustCompile(`\[[^\]]*\]\(([^)\s]+)\)`)
	markup  = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)|[*` + "`" + `]`)
)

// parse a page.
func parse(name, content string) *Page {
	p := &Page{Path: name, Anchors: map[string]bool{}}
	lines := strings.Split(content, "\n")
	top := commentIn(lines[0])
	if with, ok := strings.CutPrefix(top, "with: "); ok {
		p.With = strings.Split(with, ", ")
	}
	// prose has as many lines, without what stands between fences.
	prose := make([]string, len(lines))
	var open *Block
	var anchor, indent string
	for i, line := range lines {
		switch {
		case open != nil && strings.TrimSpace(line) == "```":
			p.Blocks = append(p.Blocks, *open)
			open = nil
		case open != nil:
			open.Lines = append(open.Lines, strings.TrimPrefix(line, indent))
		case fence.MatchString(line):
			m := fence.FindStringSubmatch(line)
			indent, open = m[1], &Block{Path: name, Anchor: anchor, Line: i + 1, Info: m[2], suite: Docs}
			if i > 0 {
				open.Comment = commentIn(lines[i-1])
			}
			for _, s := range []Suite{Crossplane, Gateway} {
				if by := runBy + string(s); top == by || open.Comment == by {
					open.suite = s
				}
			}
		default:
			prose[i] = line
			if m := heading.FindStringSubmatch(line); m != nil {
				anchor = p.addAnchor(m[1])
			}
		}
	}
	if open != nil {
		p.Blocks = append(p.Blocks, *open)
	}
	// Code holds no links.
	text := inline.ReplaceAllStringFunc(strings.Join(prose, "\n"), func(s string) string {
		return strings.Repeat("\n", strings.Count(s, "\n"))
	})
	for _, m := range linked.FindAllStringSubmatchIndex(text, -1) {
		p.Links = append(p.Links, Link{Line: 1 + strings.Count(text[:m[0]], "\n"), Target: text[m[2]:m[3]]})
	}
	return p
}

// commentIn a line that holds nothing else. Empty if there is none.
func commentIn(line string) string {
	if m := comment.FindStringSubmatch(line); m != nil {
		return m[1]
	}
	return ""
}

// addAnchor of a heading, as GitHub makes it, and return it.
func (p *Page) addAnchor(heading string) string {
	var b strings.Builder
	for _, r := range strings.ToLower(markup.ReplaceAllString(heading, "$1")) {
		switch {
		case r == ' ' || r == '-':
			b.WriteByte('-')
		case r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r):
			b.WriteRune(r)
		}
	}
	slug := b.String()
	for n := 1; p.Anchors[slug]; n++ {
		slug = b.String() + "-" + strconv.Itoa(n)
	}
	p.Anchors[slug] = true
	return slug
}
