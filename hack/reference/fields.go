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
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

// embedded maps the fields of a composite kind that reuse spec.forProvider of a managed
// resource to that resource's kind. The page links there and lists only the differences.
var embedded = map[string]map[string]string{
	"APIProduct": {"spec.apis[].forProvider": "RestApi", "spec.plans[].forProvider": "SubscriptionPlan"},
}

// inherited describes the fields that managed resources inherit from Crossplane. Their
// descriptions in the CRDs are Crossplane's, and do not say what this provider does.
var inherited = map[string]string{
	"spec.managementPolicies": "Actions that the provider may take on the gateway. `*` allows all of them. " +
		"With only `Observe`, the provider [never writes to the gateway](../import.md#observe-only). " +
		"Without `Delete`, [deleting the resource](../retire.md) leaves its object on the gateway. There is no `deletionPolicy`.",
	"spec.providerConfigRef":      "Provider config of the gateway to use.",
	"spec.providerConfigRef.kind": "`ClusterProviderConfig`, or `ProviderConfig` for a config in the same namespace.",
	"spec.providerConfigRef.name": "Name of the provider config.",
	"spec.writeConnectionSecretToRef": "Connection Secret to write, in the same namespace. " +
		"A Subscription writes the keys `token`, `subscriptionId`, `apiId`, for an Mcp `apiKind`, and, if the provider config sets `gateway.invocationURL`, `url`. " +
		"An ApiKey writes `apiKey`, `name`, `parentId` and, where they are known, `header`, `valuePrefix` and `apiUrl`. " +
		"The other kinds ignore this field.",
}

// A row of a table: a field.
type row struct {
	path, kind, preset, limits, meaning string
}

// rowsOf returns the rows for a top-level field of a kind, such as spec.
func rowsOf(k *kind, part string, kinds []*kind) ([]row, error) {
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
	rows := []row{{path: path, kind: typeOf(s), preset: preset, limits: strings.Join(limits(s, element, required), "; "), meaning: meaning(s, element)}}
	if isConditions(path, element) {
		rows[0].meaning = "Current conditions of the resource. See [Conditions](../conditions.md)."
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
func limits(s, element *apiextensionsv1.JSONSchemaProps, required bool) []string {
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
	return slices.DeleteFunc(said, func(s string) bool { return s == "" })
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
