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

package convert

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// schema returns the schema of spec.forProvider.
func (o *object) schema() structural.Structural {
	return schema.Of(string(o.kind)).Schema.Properties["spec"].Properties["forProvider"]
}

// copySpec returns the spec without the fields that the caller converts itself.
func (o *object) copySpec(except ...string) fields {
	if o.flat {
		except = append(except, "id")
	}
	return o.copyFields(o.spec, o.schema(), o.path(""), except...)
}

func (o *object) copyFields(n *yaml.Node, s structural.Structural, path string, except ...string) fields {
	out := fields{}
	for name, value := range input.Fields(n) {
		at := join(path, name.Value)
		field, known := s.Properties[name.Value]
		required := s.ValueValidation != nil && slices.Contains(s.ValueValidation.Required, name.Value)
		switch {
		case slices.Contains(except, name.Value), input.IsNull(value):
		case !known && len(s.Properties) > 0 && !isEmpty(value) && o.mayLimitCallers(name.Value):
			o.refuse(at, "may limit callers, and the provider has no such field; upgrade the plugin and the provider, or remove the field if callers may go without that limit")
		case !known:
			o.warn(at, "is dropped, because the provider has no such field")
		case !required && isEmpty(value) && field.Type != "object":
			// The gateway treats an empty value as absent, and the CRD refuses some.
		case name.Value == "auth" && value.Kind == yaml.MappingNode:
			out[name.Value] = o.auth(value, field, at)
		default:
			out[name.Value] = o.copyValue(value, field, at)
		}
	}
	return out
}

var (
	// describing matches the fields that only describe an object, also in the gateway's answers.
	describing = regexp.MustCompile(`^(id|name|displayName|description|labels|annotations|tags|gatewayId|createdAt|createdBy|updatedAt)$`)
	limiting   = regexp.MustCompile(`(?i)limit|quota|throttl|budget|plan|polic|condition|auth($|[^o]|ori)|secur|access|allow|deny|expos|scope|tls`)
)

// mayLimitCallers reports whether a field that the provider lacks must not be dropped. A plan, a credential or a
// certificate exists to decide who may call and how often, so there any field may do that.
func (o *object) mayLimitCallers(field string) bool {
	decidesAccess := []gateway.Kind{gateway.KindSubscriptionPlan, gateway.KindSubscription, gateway.KindAPIKey, gateway.KindCertificate}
	return limiting.MatchString(field) || slices.Contains(decidesAccess, o.kind) && !describing.MatchString(field)
}

func isEmpty(n *yaml.Node) bool { return len(n.Content) == 0 && n.Value == "" }

// dropOthers warns of the fields of a mapping that are not among those that the caller reads.
func (o *object) dropOthers(n *yaml.Node, path string, read ...string) {
	o.copyFields(n, structural.Structural{}, path, read...)
}

// copyValue leaves a value of the wrong type as it is, for the schema to refuse.
func (o *object) copyValue(n *yaml.Node, s structural.Structural, path string) any {
	switch {
	case s.XPreserveUnknownFields && o.kind == gateway.KindSubscriptionPlan:
		// The params of a plan's condition take no values from Secrets, whatever their names are.
		return input.Value(n, input.YAML12)
	case s.XPreserveUnknownFields:
		return o.params(n, path, translate.Param{})
	case n.Kind == yaml.MappingNode && len(s.Properties) > 0:
		return o.copyFields(n, s, path)
	case n.Kind == yaml.SequenceNode && s.Items != nil:
		list := make([]any, len(n.Content))
		for i, item := range n.Content {
			list[i] = o.copyValue(item, *s.Items, fmt.Sprintf("%s[%d]", path, i))
		}
		return list
	case n.Kind != yaml.ScalarNode || input.IsNull(n):
	case s.Type == "string":
		// The text as written, so that version: 1.10 does not become 1.1.
		return o.spell(n.Value, s, path)
	case s.Type == "integer" && n.Tag == "!!str":
		if number, err := strconv.ParseInt(n.Value, 10, 64); err == nil {
			o.note(path, "is text, and is written as a number")
			return number
		}
	}
	return input.Value(n, input.YAML11)
}

// units lists spellings of one unit of time, in the singular.
var units = [][]string{{"second", "sec"}, {"minute", "min"}}

var (
	fullVersion = regexp.MustCompile(`^v?(\d+)(\.\d+){0,2}$`)
	// looseTime matches RFC 3339 also with a space for the T, and without the offset's colon.
	looseTime = regexp.MustCompile(`^(\d{4}-\d\d-\d\d)[Tt ]([\d:.]+) ?(?:(Z)|([+-]\d\d):?(\d\d))$`)
)

// spell returns text in the spelling that the schema allows, if there is one with the same meaning.
func (o *object) spell(text string, s structural.Structural, path string) string {
	if translate.HasURLPassword(text) {
		o.refuse(path, "has a password in a URL; remove the user and the password, and send them in an Authorization header, with auth or a policy")
		return ""
	}
	if translate.WithoutURLCredentials(text) != text {
		o.warn(path, "contains credentials, which stay in the manifest; move them to a header from a Secret")
	}
	if s.ValueValidation == nil {
		return text
	}
	spelled := text
	for _, allowed := range s.ValueValidation.Enum {
		if word, ok := allowed.Object.(string); ok && stem(word) == stem(text) {
			spelled = word
		}
	}
	// The gateway selects a policy by its major version.
	if s.ValueValidation.Pattern == `^v\d+$` {
		spelled = fullVersion.ReplaceAllString(text, "v$1")
	}
	if s.ValueValidation.Format == "date-time" {
		spelled = looseTime.ReplaceAllString(text, "${1}T$2$3$4:$5")
		spelled = strings.TrimSuffix(spelled, ":") // A time in UTC has no offset.
	}
	if spelled != text {
		o.note(path, "%q is written as %q", text, spelled)
	}
	return spelled
}

var separators = strings.NewReplacer("-", "", "_", "", " ", "")

// stem ignores case, separators, the plural and abbreviations of units.
func stem(word string) string {
	word = strings.TrimSuffix(separators.Replace(strings.ToLower(word)), "s")
	for _, spellings := range units {
		if slices.Contains(spellings, word) {
			return spellings[0]
		}
	}
	return word
}
