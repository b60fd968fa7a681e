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

// Reference writes docs/reference.md from the CRDs and the XRDs: each field with its
// type, default, validation and description.
//
// usage: reference FOLDER-OF-CRDS FOLDER-OF-CONFIGURATION FILE
package main

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// others is the place of the kinds that order does not name.
const others = "*"

// order of the kinds on the page. Those that it does not name are sorted by file name.
var order = []string{"RestApi", "SubscriptionPlan", "Subscription", "ManagedSecret", "Mcp", "LlmProviderTemplate", "LlmProvider", "LlmProxy", others, "ApiKey", "Certificate", "ProviderConfig", "ClusterProviderConfig", "APIProduct", "APIAccess", "ProviderConfigUsage"}

const preface = "# Reference\n\n" +
	"This page lists the fields of every kind. For examples, see [APIs, plans and subscriptions](resources.md) and [Self-service](self-service.md).\n\n" +
	"The Kubernetes API server fills in the values in the *default* column. It rejects a manifest that breaks a rule in the *validation* column. " +
	"A *required* field is required only if its parent is set. `list[].field` means a field of each item in a list. " +
	"[Gateway versions](connect.md#gateway-versions) explains the limits of gateways before 2026.10.0.\n\n" +
	"`make generate` writes this page from the [CRDs](../package/crds) and the [XRDs](../package/configuration). " +
	"To change a description, edit its source in [apis](../apis) or [hack/configuration](../hack/configuration).\n"

// embedded maps the fields of a composite kind that reuse spec.forProvider of a managed
// resource to that resource's kind. The page links there and lists only the differences.
var embedded = map[string]map[string]string{
	"APIProduct": {"spec.apis[].forProvider": "RestApi", "spec.plans[].forProvider": "SubscriptionPlan"},
}

// inherited describes the fields that managed resources inherit from Crossplane. Their
// descriptions in the CRDs are Crossplane's, and do not say what this provider does.
var inherited = map[string]string{
	"spec.managementPolicies": "Actions that the provider may take on the gateway. `*` allows all of them. " +
		"With only `Observe`, the provider [never writes to the gateway](resources.md#observe-only). " +
		"Without `Delete`, [deleting the resource](resources.md#deletion) leaves its object on the gateway.",
	"spec.providerConfigRef":      "Provider config of the gateway to use.",
	"spec.providerConfigRef.kind": "`ClusterProviderConfig`, or `ProviderConfig` for a config in the same namespace.",
	"spec.providerConfigRef.name": "Name of the provider config.",
	"spec.writeConnectionSecretToRef": "Connection Secret to write, in the same namespace. " +
		"A Subscription writes the keys `token`, `subscriptionId`, `apiId` and, if the provider config sets `gateway.invocationURL`, `url`. " +
		"An ApiKey writes `apiKey`, `name`, `parentId` and, where they are known, `header`, `valuePrefix` and `apiUrl`. " +
		"The other kinds ignore this field.",
}

func main() {
	if len(os.Args) != 4 {
		fmt.Fprintln(os.Stderr, "usage: reference FOLDER-OF-CRDS FOLDER-OF-CONFIGURATION FILE")
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2], os.Args[3]); err != nil {
		fmt.Fprintf(os.Stderr, "reference: %v\n", err)
		os.Exit(1)
	}
}

func run(crds, configuration, file string) error {
	kinds, err := read(crds, configuration)
	if err != nil {
		return err
	}
	page, err := render(kinds)
	if err != nil {
		return err
	}
	return errors.Wrap(os.WriteFile(file, page, 0o644), "cannot write the reference") //nolint:gosec // A page that everybody may read.
}

// A definition is a CRD or an XRD. The two share the fields that the page needs.
type definition struct {
	Kind string `json:"kind"`
	Spec struct {
		apiextensionsv1.CustomResourceDefinitionSpec `json:",inline"`

		ClaimNames *apiextensionsv1.CustomResourceDefinitionNames `json:"claimNames"`
	} `json:"spec"`
}

// A kind is one section of the page.
type kind struct {
	name, apiVersion, scope string
	shortNames              []string
	managed, composite      bool
	// claimAPIVersion is set if a claim has the same kind and fields.
	claimAPIVersion string
	schema          *apiextensionsv1.JSONSchemaProps
}

// read the kinds that the CRDs and the configuration's XRDs define, in the order of the page.
func read(crds, configuration string) ([]*kind, error) {
	var definitions []definition
	for _, pattern := range []string{filepath.Join(crds, "*.yaml"), filepath.Join(configuration, "*", "definition.yaml")} {
		files, err := filepath.Glob(pattern)
		if err != nil {
			return nil, errors.Wrapf(err, "cannot list %s", pattern)
		}
		if len(files) == 0 {
			return nil, errors.Errorf("no file matches %s; run make generate", pattern)
		}
		for _, f := range files {
			content, err := os.ReadFile(f) //nolint:gosec // In a folder that was named.
			if err != nil {
				return nil, errors.Wrap(err, "cannot read a definition")
			}
			d := definition{}
			if err := yaml.Unmarshal(content, &d); err != nil {
				return nil, errors.Wrapf(err, "cannot parse %s", f)
			}
			definitions = append(definitions, d)
		}
	}
	return kindsOf(definitions)
}

// kindsOf returns the kinds of the definitions. A claim gets no section of its own, so it
// must have the same fields as the composite kind of its name.
func kindsOf(definitions []definition) ([]*kind, error) {
	var kinds, claims []*kind
	for _, d := range definitions {
		names := d.Spec.Names
		for _, v := range d.Spec.Versions {
			if v.Schema == nil || v.Schema.OpenAPIV3Schema == nil {
				return nil, errors.Errorf("version %s of %s has no schema", v.Name, names.Kind)
			}
			k := &kind{
				name: names.Kind, apiVersion: d.Spec.Group + "/" + v.Name, scope: string(d.Spec.Scope), shortNames: names.ShortNames,
				managed: slices.Contains(names.Categories, "managed"), composite: d.Kind == "CompositeResourceDefinition",
				schema: v.Schema.OpenAPIV3Schema,
			}
			if d.Spec.ClaimNames != nil {
				k.name = d.Spec.ClaimNames.Kind
				claims = append(claims, k)
				continue
			}
			kinds = append(kinds, k)
		}
	}
	for _, claim := range claims {
		k := find(kinds, claim.name)
		if k == nil || !reflect.DeepEqual(k.schema, claim.schema) {
			return nil, errors.Errorf("no composite kind has the name and the fields of the claim %s", claim.name)
		}
		k.claimAPIVersion = claim.apiVersion
	}
	place := func(k *kind) int {
		if i := slices.Index(order, k.name); i >= 0 {
			return i
		}
		return slices.Index(order, others)
	}
	slices.SortStableFunc(kinds, func(a, b *kind) int { return place(a) - place(b) })
	return kinds, nil
}

func find(kinds []*kind, name string) *kind {
	if i := slices.IndexFunc(kinds, func(k *kind) bool { return k.name == name }); i >= 0 {
		return kinds[i]
	}
	return nil
}

// link to the section of a kind.
func link(name string) string { return fmt.Sprintf("[%s](#%s)", name, strings.ToLower(name)) }

// render the page.
func render(kinds []*kind) ([]byte, error) {
	var b bytes.Buffer
	b.WriteString(preface)
	b.WriteString("\n| kind | short name | apiVersion | scope |\n|---|---|---|---|\n")
	for _, k := range kinds {
		fmt.Fprintf(&b, "| %s | %s | `%s` | %s |\n", link(k.name), cmp.Or(codes(k.shortNames), "none"), k.apiVersion, k.scope)
	}
	for _, k := range kinds {
		if err := section(&b, k, kinds); err != nil {
			return nil, errors.Wrapf(err, "cannot describe %s", k.name)
		}
	}
	return b.Bytes(), nil
}

// A row of a table: a field.
type row struct {
	path, kind, preset, limits, meaning string
}

// section about one kind.
func section(b *bytes.Buffer, k *kind, kinds []*kind) error {
	fmt.Fprintf(b, "\n## %s\n\n%s\n", k.name, prose(k.schema.Description))
	if k.composite {
		fmt.Fprintf(b, "\n%s is a composite resource of the [self-service configuration](self-service.md#install). Crossplane adds its standard fields, such as `spec.crossplane` and `status.conditions`.\n", k.name)
	}
	if k.claimAPIVersion != "" {
		fmt.Fprintf(b, "\nThe claim, kind `%s` in `%s`, has the same fields as the tables below.\n", k.name, k.claimAPIVersion)
	}
	// A rule on the whole object that names a field is shown in that field's row.
	rules, general := map[string][]string{}, []string(nil)
	for _, r := range k.schema.XValidations {
		if r.FieldPath == "" {
			general = append(general, prose(r.Message))
			continue
		}
		path := strings.TrimPrefix(r.FieldPath, ".")
		rules[path] = append(rules[path], prose(r.Message))
	}
	if len(general) > 0 {
		b.WriteString("\n")
	}
	for _, g := range general {
		fmt.Fprintf(b, "- %s\n", g)
	}
	for _, part := range slices.Sorted(maps.Keys(k.schema.Properties)) {
		if part == "apiVersion" || part == "kind" || part == "metadata" {
			continue
		}
		rows, err := table(k, part, kinds)
		if err != nil {
			return err
		}
		fmt.Fprintf(b, "\n### %s: %s\n\n| field | type | default | validation | description |\n|---|---|---|---|---|\n", k.name, part)
		for _, r := range rows {
			said := append([]string{}, rules[r.path]...)
			if r.limits != "" {
				said = append([]string{r.limits}, said...)
			}
			delete(rules, r.path)
			fmt.Fprintf(b, "| `%s` | %s | %s | %s | %s |\n", r.path, r.kind, r.preset, strings.Join(said, "; "), r.meaning)
		}
	}
	for path := range rules {
		return errors.Errorf("a rule is about %s, which is no field", path)
	}
	return nil
}

// table returns the rows for a top-level field of a kind, such as spec.
func table(k *kind, part string, kinds []*kind) ([]row, error) {
	p := k.schema.Properties[part]
	rows, err := fields(part, &p, slices.Contains(k.schema.Required, part))
	if err != nil {
		return nil, err
	}
	for i, r := range rows {
		if text, ok := inherited[r.path]; ok && k.managed {
			rows[i].meaning = text
		}
	}
	for path, name := range embedded[k.name] {
		if !strings.HasPrefix(path, part+".") {
			continue
		}
		source := find(kinds, name)
		if source == nil {
			return nil, errors.Errorf("%s embeds the unknown kind %s", path, name)
		}
		if rows, err = collapse(rows, path, source); err != nil {
			return nil, err
		}
	}
	return rows, nil
}

// collapse replaces the rows below a path with a link to the kind whose spec.forProvider they
// repeat. Rows that differ from that kind's stay, and the link names the fields that are missing.
func collapse(rows []row, path string, source *kind) ([]row, error) {
	at := slices.IndexFunc(rows, func(r row) bool { return r.path == path })
	if at < 0 {
		return nil, errors.Errorf("there is no field %s that embeds %s", path, source.name)
	}
	forProvider := source.schema.Properties["spec"].Properties["forProvider"]
	originals, err := fields(path, &forProvider, false)
	if err != nil {
		return nil, err
	}
	originals = originals[1:]

	var missing []string
	for _, name := range slices.Sorted(maps.Keys(forProvider.Properties)) {
		if !slices.ContainsFunc(rows, func(r row) bool { return r.path == path+"."+name }) {
			missing = append(missing, name)
		}
	}
	rows = slices.DeleteFunc(rows, func(r row) bool { return slices.Contains(originals, r) })

	text := "The same fields as `spec.forProvider` of a " + link(source.name)
	if len(missing) > 0 {
		text += ", without " + codes(missing)
	}
	if at+1 < len(rows) && strings.HasPrefix(rows[at+1].path, path+".") {
		text += ". Only the fields that differ are listed here"
	}
	rows[at].meaning = text + "."
	return rows, nil
}

// fields below and including a path, depth first.
func fields(path string, s *apiextensionsv1.JSONSchemaProps, required bool) ([]row, error) {
	element, suffix := s, ""
	if s.Type == "array" {
		if s.Items == nil || s.Items.Schema == nil {
			return nil, errors.Errorf("the list %s has no elements", path)
		}
		element, suffix = s.Items.Schema, "[]"
	}
	preset := ""
	if s.Default != nil {
		preset = code(string(s.Default.Raw))
	}
	rows := []row{{path: path, kind: typeOf(s), preset: preset, limits: limits(s, element, required), meaning: meaning(s, element)}}
	if isConditions(path, element) {
		rows[0].meaning = "Current conditions of the resource. See [Conditions](troubleshooting.md#conditions)."
		return rows, nil
	}
	for _, name := range slices.Sorted(maps.Keys(element.Properties)) {
		p := element.Properties[name]
		below, err := fields(path+suffix+"."+name, &p, slices.Contains(element.Required, name))
		if err != nil {
			return nil, err
		}
		rows = append(rows, below...)
	}
	return rows, nil
}

// isConditions reports whether a list holds Kubernetes conditions, which another page explains.
func isConditions(path string, element *apiextensionsv1.JSONSchemaProps) bool {
	_, reason := element.Properties["reason"]
	_, message := element.Properties["message"]
	return strings.HasSuffix(path, ".conditions") && reason && message
}

func typeOf(s *apiextensionsv1.JSONSchemaProps) string {
	switch {
	case s.Type == "array":
		return "list of " + typeOf(s.Items.Schema)
	case s.Type == "object" && s.AdditionalProperties != nil && s.AdditionalProperties.Schema != nil:
		return "map of " + typeOf(s.AdditionalProperties.Schema)
	case s.Type == "" || s.XPreserveUnknownFields != nil && *s.XPreserveUnknownFields && len(s.Properties) == 0:
		return "any"
	case s.Format == "date-time":
		return "time"
	default:
		return s.Type
	}
}

// limits lists the validation of a field. CEL rules are shown by their messages.
func limits(s, element *apiextensionsv1.JSONSchemaProps, required bool) string {
	var said []string
	if required {
		said = append(said, "required")
	}
	of := []*apiextensionsv1.JSONSchemaProps{s}
	if element != s {
		of = append(of, element)
	}
	for _, p := range of {
		if len(p.Enum) > 0 {
			values := make([]string, 0, len(p.Enum))
			for _, v := range p.Enum {
				values = append(values, strings.Trim(string(v.Raw), `"`))
			}
			said = append(said, "one of "+codes(values))
		}
		said = append(said, between(p.MinLength, p.MaxLength, "characters"), between(p.MinItems, p.MaxItems, "items"), between(p.MinProperties, p.MaxProperties, "entries"))
		if p.Minimum != nil {
			said = append(said, "at least "+number(*p.Minimum))
		}
		if p.Maximum != nil {
			said = append(said, "at most "+number(*p.Maximum))
		}
		if p.Pattern != "" && len(p.XValidations) == 0 {
			said = append(said, "matches "+code(p.Pattern))
		}
		for _, v := range p.XValidations {
			said = append(said, prose(v.Message))
		}
	}
	said = slices.DeleteFunc(said, func(s string) bool { return s == "" })
	return strings.Join(said, "; ")
}

func between(low, high *int64, what string) string {
	switch {
	case low != nil && *low > 0 && high != nil && *low == *high:
		return fmt.Sprintf("%d %s", *low, what)
	case low != nil && *low > 0 && high != nil:
		return fmt.Sprintf("%d to %d %s", *low, *high, what)
	case low != nil && *low > 0:
		return fmt.Sprintf("at least %d %s", *low, what)
	case high != nil:
		return fmt.Sprintf("at most %d %s", *high, what)
	default:
		return ""
	}
}

func number(f float64) string { return strconv.FormatFloat(f, 'f', -1, 64) }

func meaning(s, element *apiextensionsv1.JSONSchemaProps) string {
	if s.Description == "" {
		return prose(element.Description)
	}
	return prose(s.Description)
}

// prose on one line that means nothing to a table or to HTML.
func prose(s string) string {
	return strings.NewReplacer("|", `\|`, "<", "&lt;", "*", `\*`).Replace(strings.Join(strings.Fields(s), " "))
}

// code on one line, within a table.
func code(s string) string {
	s = strings.ReplaceAll(s, "|", `\|`)
	if strings.Contains(s, "`") {
		return "`` " + s + " ``"
	}
	return "`" + s + "`"
}

// codes is a comma-separated list of code spans.
func codes(values []string) string {
	spans := make([]string, 0, len(values))
	for _, v := range values {
		spans = append(spans, code(v))
	}
	return strings.Join(spans, ", ")
}
