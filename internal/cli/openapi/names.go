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
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
)

// names identify an API. At a gateway the name must be unique, and so must displayName with version.
type names struct{ name, displayName, version string }

// decideNames completes the names that the flags give, and warns of derived names that differ from
// the document or may be those of another API.
func decideNames(d *document, given names) (names, []*input.Error, error) {
	var warnings []*input.Error
	title := displayName(d.title.text)
	n := names{displayName: cmp.Or(given.displayName, title, displayName(given.name)), version: given.version}
	if n.displayName == "" {
		return n, nil, d.title.errorf("info.title has no Latin letter or digit to make a name from; pass --name")
	}
	n.name = cmp.Or(given.name, manifest.Name(n.displayName))
	if given.displayName == "" {
		if n.displayName != d.title.text {
			warnings = append(warnings, d.title.errorf("the gateway does not accept the title %.200q, so displayName is %q; --display-name sets another", d.title.text, n.displayName))
		}
		const unique = "a gateway refuses a second API with the same displayName and version, whatever its --name; pass --display-name"
		switch {
		case defaultTitle.MatchString(title):
			warnings = append(warnings, d.title.errorf("the title %q is a framework's default, and %s", title, unique))
		case title != "" && given.name != "" && !sharesWord(given.name, title):
			warnings = append(warnings, d.title.errorf("displayName is still the title %q, and %s", title, unique))
		}
	}
	if given.version == "" {
		var lost bool
		n.version, lost = gatewayVersion(d.version.text)
		switch {
		case lost:
			warnings = append(warnings, d.version.errorf("the gateway takes at most three numbers as a version, so version is %q, which loses part of %.200q and may equal another version of this API; pass --api-version", n.version, d.version.text))
		case n.version != d.version.text:
			warnings = append(warnings, d.version.errorf("the gateway does not accept the version %.200q, so version is %q; --api-version sets another", d.version.text, n.version))
		}
	}
	if given.name == "" {
		warnings = append(warnings, overwriting(d, n)...)
	}
	return n, warnings, nil
}

var (
	// defaultTitle matches the titles that frameworks and templates give to every service.
	defaultTitle = regexp.MustCompile(`(?i)^((my|your|the|web|rest|restful|sample|example|generated|default|hello|swagger|openapi|api|apis|app|application|project|service|` +
		`server|backend|title|untitled|definition|document|documentation|docs|spec|specification|ui|platform|fastapi|ninjaapi|apiflask|flask|litestar|starlite|fastify|` +
		`elysia|nestjs|loopback|laravel|l5|quarkus|a|webapi|webapplication\d*|v\d|1\.0)([-_ ]+|$))+$`)
	firstVersion  = regexp.MustCompile(`^v?(1(\.0)*|0(\.0)?(\.1)?(\.0)?)$`)
	laterBasePath = regexp.MustCompile(`/v([2-9]|[1-9]\d+)(/|$)`)
	word          = regexp.MustCompile(`[a-z]+|\d+`)
)

func words(text string) []string { return word.FindAllString(strings.ToLower(text), -1) }

func sharesWord(name, title string) bool {
	return slices.ContainsFunc(words(name), func(w string) bool {
		return w != "api" && w != "v" && w != "service" && slices.Contains(words(title), w)
	})
}

// overwriting warns if the document seems to have an earlier version, which gets the same name.
func overwriting(d *document, n names) []*input.Error {
	major, example := majorOf(n.version), n.version
	if firstVersion.MatchString(n.version) {
		main, _ := d.mainServer()
		m := laterBasePath.FindStringSubmatch(main.url.Path)
		if m == nil {
			return nil
		}
		major, example = m[1], m[1]
	}
	if slices.Contains(words(n.name), major) {
		return nil
	}
	return []*input.Error{d.version.errorf("the name %q has no version, so applying this manifest overwrites any other version of the API; to serve both, pass %s, or to replace it, %s",
		n.name, shell.Command("--name %s-v%s", n.name, strings.Join(words(strings.TrimPrefix(example, "v")), "-")), shell.Command("--name %s", n.name))}
}

func majorOf(version string) string {
	major, _, _ := strings.Cut(strings.TrimPrefix(version, "v"), ".")
	return major
}

var (
	// versionNumbers matches up to three numbers, also as a date has them, and after a word such as release.
	versionNumbers   = regexp.MustCompile(`^(?:[a-z]+[^a-z0-9]+)?(v?(?:\d{4}(?:-\d\d){1,2}|\d+(?:[._/, ]\d+){0,2}))`)
	versionSeparator = regexp.MustCompile(`[-_/, ]`)
)

// gatewayVersion returns a version in the form that the gateway accepts, and whether a part is lost.
func gatewayVersion(written string) (version string, lost bool) {
	written = strings.ToLower(strings.TrimSpace(written))
	m := versionNumbers.FindStringSubmatch(written)
	if m == nil {
		return "v1.0", written != ""
	}
	return versionSeparator.ReplaceAllString(m[1], "."), m[1] != written
}

// otherVersion warns if --into puts the operations of another major version into a manifest.
func otherVersion(d *document, inManifest string) []*input.Error {
	version, _ := gatewayVersion(d.version.text)
	if !versionNumbers.MatchString(strings.ToLower(d.version.text)) || strings.Contains(inManifest, "{{") || majorOf(version) == majorOf(inManifest) {
		return nil
	}
	return []*input.Error{d.version.errorf("the document has version %.200q, but the RestApi keeps version %q and its upstream; edit them, or to serve both versions, make a second RestApi with --name and without --into", d.version.text, inManifest)}
}

var notInDisplayName = regexp.MustCompile(`[^-_.a-zA-Z0-9]+`)

// displayName returns the part of a title that the gateway accepts, with letters stripped of accents.
func displayName(title string) string {
	const maxLength = 100
	title = strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return r
	}, norm.NFKD.String(title))
	title = strings.TrimSpace(notInDisplayName.ReplaceAllString(title, " "))
	return strings.TrimSpace(title[:min(len(title), maxLength)])
}
