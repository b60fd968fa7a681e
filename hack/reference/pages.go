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

package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// Paths below docs, except for sharedPage, which is in the folder.
const (
	indexPage  = "reference.md"
	folder     = "reference"
	sharedPage = "managed-resources.md"
)

const notice = "<!-- Written by make generate. Edit apis, examples, hack/configuration or hack/reference instead. -->\n"

const indexPreface = "# Reference\n\n" +
	"Each kind has a page with an example and its fields. The [fields of every managed resource](" + folder + "/" + sharedPage + "), " +
	"such as `providerConfigRef` and `managementPolicies`, have their own page.\n"

const indexLegend = "\n## Read the tables\n\n" +
	"- A field's name is relative to the heading above its table. `list[].field` means a field of each item in a list.\n" +
	"- The Kubernetes API server fills in the values in the *default* column.\n" +
	"- The API server rejects a manifest that breaks a rule in the *validation* column. A *required* field is required only if its parent is set.\n" +
	"- [Gateways before 2026.10.0](legacy-gateways.md) lack some fields, and cannot change others.\n\n" +
	"`make generate` writes these pages from the [CRDs](../package/crds), the [XRDs](../package/configuration) and the [examples](../examples). " +
	"To change a description, edit its source in [apis](../apis) or [hack/configuration](../hack/configuration).\n"

func fileOf(kind string) string { return strings.ToLower(kind) + ".md" }

// link from one page in the folder to the page of a kind.
func link(kind string) string { return fmt.Sprintf("[%s](%s)", kind, fileOf(kind)) }

// anchor of a section's heading, as GitHub makes it.
func (s section) anchor() string { return strings.ToLower(strings.ReplaceAll(s.head.path, ".", "")) }

// render returns the text of each page, by its path below docs.
func render(kinds []*kind) (map[string]string, error) {
	sections := map[*kind][]section{}
	var managed [][]section
	var managedLinks []string
	for _, k := range kinds {
		var err error
		if sections[k], err = sectionsOf(k, kinds); err != nil {
			return nil, errors.Wrapf(err, "cannot describe %s", k.name)
		}
		if k.managed {
			managed, managedLinks = append(managed, sections[k]), append(managedLinks, link(k.name))
		}
	}
	pages := map[string]string{
		folder + "/" + sharedPage: renderShared(share(managed), managedLinks),
		indexPage:                 renderIndex(kinds, sections),
	}
	for _, k := range kinds {
		name := folder + "/" + fileOf(k.name)
		if _, taken := pages[name]; taken {
			return nil, errors.Errorf("%s has more than one version or group, and its page can describe only one", k.name)
		}
		pages[name] = renderKind(k, sections[k])
	}
	return pages, nil
}

// renderIndex lists the kinds.
func renderIndex(kinds []*kind, sections map[*kind][]section) string {
	var b strings.Builder
	b.WriteString(notice + indexPreface + "\n| kind | short name | description | fields |\n|---|---|---|---|\n")
	for _, k := range kinds {
		page := folder + "/" + fileOf(k.name)
		var parts, links []string
		for _, s := range sections[k] {
			if part, _, _ := strings.Cut(s.head.path, "."); !slices.Contains(parts, part) {
				parts = append(parts, part)
				links = append(links, fmt.Sprintf("[%s](%s#%s)", part, page, s.anchor()))
			}
		}
		summary, _, _ := strings.Cut(prose(k.schema.Description), ". ")
		fmt.Fprintf(&b, "| [%s](%s) | %s | %s. | %s |\n", k.name, page, codes(k.shortNames), strings.TrimSuffix(summary, "."), strings.Join(links, ", "))
	}
	b.WriteString(indexLegend)
	return b.String()
}

func renderShared(sections []section, kindLinks []string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s# Every managed resource\n\nThe fields on this page are the same in these kinds: %s.\n", notice, strings.Join(kindLinks, ", "))
	for _, s := range sections {
		writeSection(&b, s)
	}
	return b.String()
}

func renderKind(k *kind, sections []section) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s# %s\n\n%s\n", notice, k.name, prose(k.schema.Description))
	if e := k.example; e.manifest != "" {
		fmt.Fprintf(&b, "\n## Example\n\n```yaml\n%s\n```\n\nThis is from [%s](../../%[2]s)", e.manifest, e.file)
		if len(e.otherKinds) > 0 {
			fmt.Fprintf(&b, ", which also has the %s", strings.Join(e.otherKinds, " and the "))
		}
		b.WriteString(".\n")
	}
	writeFacts(&b, k, sections)
	for _, s := range sections {
		writeSection(&b, s)
	}
	var rules []string
	for _, r := range k.schema.XValidations {
		if r.FieldPath == "" {
			rules = append(rules, prose(r.Message))
		}
	}
	if len(rules) > 0 {
		b.WriteString("\n## Validation of the whole object\n")
		writeList(&b, rules)
	}
	return b.String()
}

func writeFacts(b *strings.Builder, k *kind, sections []section) {
	var facts, links []string
	if k.guide != "" {
		facts = append(facts, "Guide: "+k.guide+".")
	}
	for _, s := range sections {
		links = append(links, fmt.Sprintf("[%s](#%s)", s.head.path, s.anchor()))
	}
	facts = append(facts, "Fields: "+strings.Join(links, ", ")+". See [how to read the tables](../"+indexPage+"#read-the-tables).")
	names := fmt.Sprintf("API version: `%s`. Scope: %s.", k.apiVersion, k.scope)
	if len(k.shortNames) > 0 {
		names += " Short name: " + codes(k.shortNames) + "."
	}
	facts = append(facts, names)
	if k.composite {
		facts = append(facts, k.name+" is a composite resource of the [self-service configuration](../self-service.md#install). Crossplane adds its standard fields, such as `spec.crossplane` and `status.conditions`.")
	}
	if k.claimAPIVersion != "" {
		facts = append(facts, fmt.Sprintf("The claim, kind `%s` in `%s`, has the same fields as the tables below.", k.name, k.claimAPIVersion))
	}
	writeList(b, facts)
}

func writeSection(b *strings.Builder, s section) {
	fmt.Fprintf(b, "\n## %s\n", s.head.path)
	about, rules := s.head.meaning, s.rules
	if len(rules) > 0 && rules[0] == "required" {
		about, rules = "Required. "+about, rules[1:]
	}
	if len(s.shared) > 0 {
		about += fmt.Sprintf(" Besides the fields below, it has the [fields of every managed resource](%s#%s): %s.", sharedPage, s.anchor(), codes(s.shared))
	}
	if s.head.preset != "" {
		about += " The default is " + s.head.preset + "."
	}
	if about != "" {
		fmt.Fprintf(b, "\n%s\n", about)
	}
	if len(s.rows) > 0 {
		b.WriteString("\n| field | type | default | validation | description |\n|---|---|---|---|---|\n")
	}
	for _, r := range s.rows {
		fmt.Fprintf(b, "| `%s` | %s | %s | %s | %s |\n", strings.TrimPrefix(r.path, s.head.path+"."), r.kind, r.preset, r.limits, r.meaning)
	}
	if len(rules) > 0 {
		fmt.Fprintf(b, "\nValidation of `%s` as a whole:\n", s.head.path)
		writeList(b, rules)
	}
}

func writeList(b *strings.Builder, items []string) {
	fmt.Fprintf(b, "\n- %s\n", strings.Join(items, "\n- "))
}
