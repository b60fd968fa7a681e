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

package translate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An opt-in field has the tag since in package gateway: tls, fault policies, a template's price
// fields and an Mcp's plans. Earlier releases of the provider left these fields alone, so people have set them at the
// gateway. If they counted as drift, an upgrade of the provider would erase them at once. An opt-in field
// therefore stays an unknown field, unless the spec sets it or v1alpha1.AnnotationFields lists its path.

// FieldsAnnotationPath is the path of a difference in v1alpha1.AnnotationFields.
const FieldsAnnotationPath = `metadata.annotations["` + v1alpha1.AnnotationFields + `"]`

// ownAnnotations returns a copy of annotations with the owner, and with the paths of the spec's opt-in
// fields. A body without an owner is only compared, and gets neither annotation.
func ownAnnotations[S any](annotations map[string]string, owner string, spec S) map[string]string {
	out := withOwner(annotations, owner)
	delete(out, v1alpha1.AnnotationFields)
	if paths := withPaths(nil, optIns(spec)); owner != "" && len(paths) > 0 {
		out[v1alpha1.AnnotationFields] = strings.Join(paths, ",")
	}
	return out
}

// unwritten returns the opt-in fields of an observed spec that the provider has not written.
func unwritten[S any](observed S, m gateway.Metadata) []optIn {
	written := strings.Split(m.Annotations[v1alpha1.AnnotationFields], ",")
	return slices.DeleteFunc(optIns(observed), func(f optIn) bool { return slices.Contains(written, f.path) })
}

// absentFrom removes the fields that a spec sets too.
func absentFrom[S any](spec S, fields []optIn) []optIn {
	set := map[[2]string]bool{}
	for _, f := range optIns(spec) {
		set[[2]string{f.path, f.item}] = true
	}
	return slices.DeleteFunc(fields, func(f optIn) bool { return set[[2]string{f.path, f.item}] })
}

// withoutUnknown returns an observed spec without the opt-in fields that count as unknown.
func withoutUnknown[S any](desired, observed S, m gateway.Metadata) (S, error) {
	if len(unwritten(observed, m)) == 0 {
		return observed, nil
	}
	// The observed spec shares its lists with the cache.
	known, err := wireSpec[S](observed)
	for _, f := range absentFrom(desired, unwritten(&known, m)) {
		f.value.SetZero()
	}
	return known, err
}

// UnknownFields returns the paths of an artifact's fields that an update from a spec.forProvider would
// erase, although they are no difference.
func UnknownFields[P any, S gateway.ArtifactSpec[S]](forProvider P, observed *gateway.Artifact[S]) []string {
	return withPaths(observed.Unknown, unknownOptIns(forProvider, observed.Spec, observed.Metadata))
}

// UnknownTemplateFields is UnknownFields for a template. The price fields of a built-in template do not
// count, because the provider never updates a built-in template.
func UnknownTemplateFields(forProvider v1alpha1.LlmProviderTemplateParameters, observed *gateway.LLMProviderTemplate) []string {
	if IsBuiltInTemplate(observed.Metadata.Name, observed) {
		return slices.Clone(observed.Unknown)
	}
	return withPaths(observed.Unknown, unknownOptIns(forProvider, observed.Spec, observed.Metadata))
}

func unknownOptIns[P, S any](forProvider P, observed S, m gateway.Metadata) []optIn {
	fields := unwritten(observed, m)
	if len(fields) == 0 {
		return nil
	}
	desired, _ := wireSpec[S](forProvider) // The conversion of such a spec fails with the same error.
	return absentFrom(desired, fields)
}

// UnknownToOwner is UnknownFields for a caller that lacks the resource. Unknown has the fields that the
// spec's type lacks. Opt-in fields count only if there is an owner, since an export would include them.
func UnknownToOwner[S any](observed S, m gateway.Metadata, unknown []string) []string {
	if m.Annotations[v1alpha1.AnnotationOwner] == "" {
		return unknown
	}
	return withPaths(unknown, unwritten(observed, m))
}

// DroppedOptIns returns the message for the opt-in fields that a gateway has dropped from a write, or "".
func DroppedOptIns[S any](desired, written S) string {
	kept := withPaths(nil, optIns(written))
	dropped := slices.DeleteFunc(optIns(desired), func(f optIn) bool { return slices.Contains(kept, f.path) })
	if len(dropped) == 0 {
		return ""
	}
	paths := withPaths(nil, dropped)
	for i, path := range paths {
		paths[i] = "spec.forProvider" + strings.TrimPrefix(path, "spec")
	}
	newest := slices.MaxFunc(dropped, func(a, b optIn) int { return compareReleases(a.since, b.since) })
	return fmt.Sprintf("the gateway drops fields that it does not know: %s; upgrade the gateway to %s, or remove these fields", strings.Join(paths, ", "), newest.since)
}

// compareReleases orders the values of the tag since. Gateway 2.0.0 follows the releases that are named by a date.
func compareReleases(a, b string) int {
	const dated = "2026."
	if isDated := strings.HasPrefix(a, dated); isDated == strings.HasPrefix(b, dated) {
		return strings.Compare(a, b)
	} else if isDated {
		return -1
	}
	return 1
}
