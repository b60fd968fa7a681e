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

package diff

import (
	"encoding/base64"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
)

// What deployment tools replace before an object reaches the cluster.
const (
	sopsValue = `ENC\[AES256_GCM,[^\]]*\]`
	vaultPath = `<path:[^<>#]+#[^<>]+>`
	// vaultKey is replaced only in an object whose annotation names a path.
	vaultKey = `<[^<>\n]+>`
)

var (
	fluxVariable = `\$?` + translate.FluxVariable

	withoutFlux  = regexp.MustCompile(sopsValue + "|" + vaultPath)
	withFlux     = regexp.MustCompile(sopsValue + "|" + vaultPath + "|" + fluxVariable)
	withVaultKey = regexp.MustCompile(sopsValue + "|" + vaultKey + "|" + fluxVariable)
)

// placeholdersOf returns the pattern of the text that a deployment tool would replace in an object.
func placeholdersOf(doc *input.Document) *regexp.Regexp {
	const flux = "kustomize.toolkit.fluxcd.io/substitute"
	switch {
	case doc.Text("metadata", "annotations", "avp.kubernetes.io/path") != "":
		return withVaultKey
	case doc.Text("metadata", "annotations", flux) == "disabled", doc.Text("metadata", "labels", flux) == "disabled":
		return withoutFlux
	}
	return withFlux
}

func hasPlaceholder(pattern *regexp.Regexp, text string) bool {
	return strings.ContainsAny(text, "[$<") && pattern.MatchString(text)
}

// A resolver replaces the placeholders in a resource by what they became at the last apply.
type resolver struct {
	pattern *regexp.Regexp
	// kept has the paths that got the stored value, and open those that have none that fits.
	kept, open []string
}

// resolve changes maps and lists in place. Stored is the value at the same path in the cluster.
func (r *resolver) resolve(path string, value, stored any) any {
	switch v := value.(type) {
	case fields:
		was, _ := stored.(fields)
		for key, item := range v {
			v[key] = r.resolve(strings.TrimPrefix(path+"."+key, "."), item, was[key])
		}
	case []any:
		was, _ := stored.([]any)
		for i, before := range r.counterparts(v, was) {
			v[i] = r.resolve(fmt.Sprintf("%s[%d]", path, i), v[i], before)
		}
	case string:
		switch {
		case !hasPlaceholder(r.pattern, v), stored == v: // The same text in the cluster was no placeholder.
		case fits(r.pattern, v, stored):
			r.kept = append(r.kept, path)
			return stored
		default:
			r.open = append(r.open, path)
		}
	}
	return value
}

// counterparts returns the stored item for each item of a list, or nil. If it went by position alone, an inserted
// item would give a placeholder the value of its neighbour.
func (r *resolver) counterparts(list, stored []any) []any {
	found, free := make([]any, len(list)), slices.Clone(stored)
	if len(stored) == 0 || !hasPlaceholder(r.pattern, compact(list)) {
		return found
	}
	mayEqual := func(given, was any) bool {
		if text, ok := given.(string); ok && hasPlaceholder(r.pattern, text) {
			return fits(r.pattern, text, was)
		}
		return given == was
	}
	take := func(i, j int, equal func(given, was any) bool) {
		if found[i] == nil && j < len(free) && free[j] != nil && isPartOf(list[i], free[j], equal) {
			found[i], free[j] = free[j], nil
		}
	}
	// The items without placeholders choose first, and each item prefers its own position.
	for _, equal := range []func(given, was any) bool{reflect.DeepEqual, mayEqual} {
		for i := range list {
			take(i, i, equal)
		}
		for i := range list {
			for j := range free {
				take(i, j, equal)
			}
		}
	}
	// An edited item matches none, so it gets the one at its position.
	for i := range min(len(list), len(free)) {
		if found[i] == nil {
			found[i] = free[i]
		}
	}
	return found
}

// fits reports whether a stored value can have come from a text with placeholders.
func fits(placeholders *regexp.Regexp, text string, stored any) bool {
	literals := placeholders.Split(text, -1)
	for i, literal := range literals {
		literals[i] = regexp.QuoteMeta(literal)
	}
	pattern, err := regexp.Compile("(?s)^" + strings.Join(literals, ".*") + "$")
	return err == nil && stored != nil && pattern.MatchString(fmt.Sprint(stored))
}

// takePlaceholders removes the keys of a Secret or ConfigMap whose values are yet to be replaced, and
// returns them. Stored has the values in the cluster.
func takePlaceholders(object fields, pattern *regexp.Regexp, stored map[string]string) (keys []string) {
	for _, field := range []string{"data", "stringData", "binaryData"} {
		values, _ := object[field].(fields)
		for _, key := range slices.Sorted(maps.Keys(values)) {
			text, _ := values[key].(string)
			if decoded, err := base64.StdEncoding.DecodeString(text); err == nil && (field == "binaryData" || field == "data" && object["kind"] == kindSecret) {
				text = string(decoded)
			}
			// A deploy job may fill in other spellings, such as $KEY, which the provider would refuse.
			isVariable := hasPlaceholder(pattern, text) || pattern != withoutFlux && savedtext.IsVariable(text)
			if isVariable && text != stored[key] {
				keys = append(keys, key)
				delete(values, key)
			}
		}
	}
	return keys
}

const certManagerGroup = "cert-manager.io"

// isBundle reports whether an object is a Bundle of trust-manager.
func isBundle(doc *input.Document) bool {
	return groupOf(doc) == "trust."+certManagerGroup && doc.Text("kind") == "Bundle"
}

// secretsMadeBy returns the names of the Secrets that another controller makes of an object.
func secretsMadeBy(doc *input.Document) (names []string) {
	name := doc.Text("metadata", "name")
	switch groupOf(doc) + " " + doc.Text("kind") {
	case "bitnami.com SealedSecret":
		return []string{name}
	case "external-secrets.io ExternalSecret":
		if target := doc.Text("spec", "target", "name"); target != "" {
			name = target
		}
		return []string{name}
	case certManagerGroup + " Certificate":
		return []string{doc.Text("spec", "secretName")}
	case "secrets.hashicorp.com VaultStaticSecret":
		return []string{doc.Text("spec", "destination", "name")}
	case "isindir.github.com SopsSecret":
		if templates := input.Field(doc.Root, "spec", "secretTemplates"); templates != nil {
			for _, t := range templates.Content {
				names = append(names, (&input.Document{Root: t}).Text("name"))
			}
		}
	}
	return names
}

// keysMadeBy returns the keys of the Secret that is made of an object, or nil if it can have any.
func keysMadeBy(doc *input.Document) (keys []string) {
	if input.Field(doc.Root, "spec", "dataFrom") != nil || input.Field(doc.Root, "spec", "target", "template") != nil {
		return nil
	}
	for _, values := range [][]string{{"spec", "encryptedData"}, {"spec", "template", "data"}} {
		for key := range input.Fields(input.Field(doc.Root, values...)) {
			keys = append(keys, key.Value)
		}
	}
	if data := input.Field(doc.Root, "spec", "data"); data != nil {
		for _, entry := range data.Content {
			keys = append(keys, (&input.Document{Root: entry}).Text("secretKey"))
		}
	}
	return keys
}
