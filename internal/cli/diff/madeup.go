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
	"context"
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
)

// madeUpValues maps each made-up value in a spec to the manifest's text with placeholders.
type madeUpValues map[string]string

// makeUpValues makes up values for the fields whose placeholders the API server or the provider would refuse. Otherwise
// one variable would hide the rest of the spec, such as a removed token check. Open has the paths of all placeholders.
func makeUpValues(ctx context.Context, kind *schema.Kind, object fields, pattern *regexp.Regexp, open []string) madeUpValues {
	made, paved := madeUpValues{}, fieldpath.Pave(object)
	texts, untried := map[string]string{}, map[string][]any{}
	tryNext := func(path string) {
		if value := untried[path][0]; value != nil {
			_ = paved.SetValue(path, value) // The path has just been read.
			made[maskURL(fmt.Sprint(value))] = maskURL(texts[path])
		} else {
			_ = paved.DeleteField(path)
		}
		untried[path] = untried[path][1:]
	}
	for _, path := range open {
		text, err := paved.GetString(path)
		if err != nil || !strings.HasPrefix(path, "spec.") || strings.HasPrefix(path, "spec.providerConfigRef.") {
			continue
		}
		if texts[path], untried[path] = text, candidatesFor(text, pattern); !strings.HasSuffix(path, "]") {
			untried[path] = append(untried[path], nil) // The last resort is to leave the field out.
		}
		if strings.HasSuffix(path, ".url") {
			tryNext(path) // The API server admits a placeholder in a host, but the provider does not.
		}
	}
	for again := len(untried) > 0; again; {
		again = false
		problems := kind.Admit(ctx, runtime.DeepCopyJSON(object))
		for path, text := range texts {
			switch {
			case !slices.ContainsFunc(problems, func(p schema.Problem) bool { return p.Field == path }):
			case len(untried[path]) > 0:
				tryNext(path)
				again = true
			default:
				_ = paved.SetValue(path, text) // No value fits, so the resource cannot be compared.
			}
		}
	}
	return made
}

// candidatesFor returns values of the shapes that fields have: a name, a URL, a path, a version and a number. Equal
// placeholders get equal values, so that two APIs still share a route only if their texts do.
func candidatesFor(text string, pattern *regexp.Regexp) []any {
	// Each number is a valid port.
	numberOf := func(placeholder string) int { return 10000 + int(crc32.ChecksumIEEE([]byte(placeholder))%50000) }
	with := func(prefix string) string {
		return pattern.ReplaceAllStringFunc(text, func(placeholder string) string { return prefix + strconv.Itoa(numberOf(placeholder)) })
	}
	name := strings.ReplaceAll(with("unknown-"), ":unknown-", ":")
	if scheme, rest, ok := strings.Cut(name, "://"); ok && strings.Contains(scheme, "unknown-") {
		name = "https://" + rest
	}
	return []any{name, "https://" + name, "/" + name, with(""), with("v"), with("v") + ".0", numberOf(text)}
}

// restore puts the manifest's texts back into changes.
func (s madeUpValues) restore(changes []Change) {
	for i, c := range changes {
		if text, ok := s[fmt.Sprint(c.To)]; ok {
			changes[i].To = text
		}
	}
}
