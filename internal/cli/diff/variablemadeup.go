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
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
)

// madeUpValues lead back from what the controllers were given to the manifest's texts with placeholders.
type madeUpValues struct {
	// texts are by made-up value, and leftOut by the path of a field that no made-up value fits.
	texts, leftOut map[string]string
}

// partOfRoute are the fields in which the router would take the braces of a variable for a path parameter.
var partOfRoute = regexp.MustCompile(`\.forProvider\.(context|version)$|\.(path|path\.value|pathPrefix)$`)

// makeUpValues makes up values for the fields whose placeholders the API server or the provider would refuse. Otherwise
// one variable would hide the rest of the spec, such as a removed token check. Open has the paths of all placeholders.
func makeUpValues(ctx context.Context, kind *schema.Kind, object fields, pattern *regexp.Regexp, open []string) madeUpValues {
	// A misspelt kind has no schema, which the caller reports.
	if len(open) == 0 || kind == nil {
		return madeUpValues{}
	}
	made, paved := madeUpValues{map[string]string{}, map[string]string{}}, fieldpath.Pave(object)
	texts, untried := map[string]string{}, map[string][]any{}
	tryNext := func(path string) {
		if value := untried[path][0]; value != nil {
			_ = paved.SetValue(path, value) // The path has just been read.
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
		if texts[path], untried[path] = text, candidatesFor(text, schemeAt(paved, path), pattern); !strings.HasSuffix(path, "]") {
			untried[path] = append(untried[path], nil) // The last resort is to leave the field out.
		}
		switch {
		case strings.HasSuffix(path, ".url"):
			tryNext(path) // The API server admits a placeholder in a host, but the provider does not.
		case strings.HasSuffix(path, ".timeout"):
			// A long made-up timeout would get the notes on timeouts.
			untried[path] = slices.Insert(untried[path], 0, any(pattern.ReplaceAllLiteralString(text, "0.0000"+strconv.Itoa(numberOf(text)))))
		case partOfRoute.MatchString(path) && !isParam(path) && (text[0] == '/' || strings.HasSuffix(path, ".version")):
			tryNext(path)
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
	for path, text := range texts {
		if value, err := paved.GetValue(path); err != nil {
			made.leftOut[path] = maskURL(text)
		} else if value != text {
			made.texts[maskURL(fmt.Sprint(value))] = maskURL(text)
			// A message may quote only a part of the value, such as a URL's host.
			for _, placeholder := range pattern.FindAllString(text, -1) {
				made.texts[madeUpWord+strconv.Itoa(numberOf(placeholder))] = maskURL(placeholder)
			}
		}
	}
	return made
}

const madeUpWord = "unknown-"

// numberOf returns a valid port.
func numberOf(placeholder string) int {
	return 10000 + int(crc32.ChecksumIEEE([]byte(placeholder))%50000)
}

// schemeAt returns the scheme for a made-up URL. The URLs of one backend must all have the same.
func schemeAt(object *fieldpath.Paved, path string) string {
	if definition, _, ok := strings.Cut(path, ".upstreams["); ok {
		if urls, _ := object.GetValue(definition); strings.Contains(compact(urls), `"http://`) {
			return "http://"
		}
	}
	return "https://"
}

// candidatesFor returns values of the shapes that fields have: a name, a URL, a path, a version and a number. Equal
// placeholders get equal values, so that two APIs still share a route only if their texts do.
func candidatesFor(text, scheme string, pattern *regexp.Regexp) []any {
	with := func(prefix string) string {
		return pattern.ReplaceAllStringFunc(text, func(placeholder string) string { return prefix + strconv.Itoa(numberOf(placeholder)) })
	}
	name := strings.ReplaceAll(with(madeUpWord), ":"+madeUpWord, ":")
	if given, rest, ok := strings.Cut(name, "://"); ok && strings.Contains(given, madeUpWord) {
		name = scheme + given + "." + rest // With the true host, the scheme could contradict that of another API.
	}
	return []any{name, scheme + name, "/" + name, with(""), with("v"), with("v") + ".0", with("") + ".0", numberOf(text)}
}

// isIn reports whether a value of a spec has a placeholder, or stands in for one.
func (u unknowns) isIn(value string) bool {
	return u.madeUp.texts[value] != "" || len(u.paths) > 0 && translate.HasUnknownValue(value)
}

// showLeftOut keeps a field that was left out from looking as if the manifest removed it.
func (m madeUpValues) showLeftOut(changes []Change) {
	for i, c := range changes {
		if text, ok := m.leftOut[c.Path]; ok {
			changes[i].To = text
		}
	}
}

// madeUpTexts returns the manifests' texts by the values that stand in for them.
func (p *preview) madeUpTexts() map[string]string {
	texts := map[string]string{}
	for _, it := range p.items {
		maps.Copy(texts, it.unknowns.madeUp.texts)
	}
	return texts
}

// withoutMadeUpValues puts the manifests' texts back. Any result can quote the value of another resource.
func (p *preview) withoutMadeUpValues(results []Result) []Result {
	texts := p.madeUpTexts()
	if len(texts) == 0 {
		return results
	}
	var pairs []string
	// In reverse order, a value comes before those that it starts with.
	for _, value := range slices.Backward(slices.Sorted(maps.Keys(texts))) {
		// Within a text, mere digits may be a part of a real ID.
		if _, err := strconv.Atoi(value); err != nil {
			pairs = append(pairs, value, texts[value])
		}
	}
	r := restorer{texts, strings.NewReplacer(pairs...)}
	for _, result := range results {
		for i, note := range result.Notes {
			result.Notes[i] = r.within.Replace(note)
		}
		for i, c := range result.Changes {
			result.Changes[i].To = r.restore(c.To)
			r.restore(c.Added)
		}
	}
	return results
}

type restorer struct {
	whole  map[string]string
	within *strings.Replacer
}

// restore changes maps and lists in place.
func (r restorer) restore(value any) any {
	switch v := value.(type) {
	case fields:
		for key, item := range v {
			v[key] = r.restore(item)
		}
	case []any:
		for i, item := range v {
			v[i] = r.restore(item)
		}
	case string:
		return cmp.Or(r.whole[v], r.within.Replace(v))
	default:
		if text, ok := r.whole[compact(v)]; ok {
			return text
		}
	}
	return value
}
