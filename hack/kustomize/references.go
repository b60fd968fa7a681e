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
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// A reference is a field of one kind that names an object of another.
type reference struct {
	from, to groupKind
	path     string
}

// A rule covers the fields whose paths end in its pattern, and returns the kinds that they can name.
type rule struct {
	pattern string
	targets func(parent schema) []string
}

// rules places the references. The first rule that matches counts.
var rules = []rule{
	// These name no object of a kustomization. The provider writes these Secrets, and a new name would
	// replace a generated token.
	{"/writeConnectionSecretToRef|^spec/secretName", to()},

	{"ManagedSecretRef", to("ManagedSecret")},
	{"[sS]ecretRef", to("Secret")},
	{"ConfigMapRef", to("ConfigMap")},
	{"/providerConfigRef", to("ProviderConfig", "ClusterProviderConfig")},
	{"/apiIdRef", to("RestApi", "Mcp")},
	{"/subscriptionPlan(Id)?Refs?", to("SubscriptionPlan")},
	{"/parent/idRef", allowedKinds},
	{"/apiKeyRef", to("ApiKey")},
	{"/templateRef", to("LlmProviderTemplate")},
	{"/(provider|additionalProviders)/idRef|/llm/providerRef", to("LlmProvider")},
	{"/tls/(identity|trustedCAs)", to("Certificate")},
	{"/productRef", to("APIProduct")},
	{"^spec/(approvals|denials)", to("APIAccess")},
}

// inParams are the references in the parameters of policies, which have no schema: the client CAs of
// the policy mtls-auth.
//
// A valueFrom cannot be listed. It may stand in place of any string, a path has no wildcards, and
// kustomize fails if a path leads through a plain string.
var inParams = map[string][]string{
	"RestApi":    {"spec/forProvider/policies/params/accept/ca", "spec/forProvider/operations/policies/params/accept/ca"},
	"APIProduct": {"spec/apis/forProvider/policies/params/accept/ca", "spec/apis/forProvider/operations/policies/params/accept/ca"},
}

func to(kinds ...string) func(schema) []string {
	return func(schema) []string { return kinds }
}

func allowedKinds(s schema) []string { return s.Properties["kind"].Enum }

var (
	referenceName = regexp.MustCompile(`(Refs?|([sS]ecret|[cC]onfigMap)Names?)$`)
	// namesObject matches the description of a plain string that is a reference.
	namesObject = regexp.MustCompile(`^Names? of [^.]*\bin the same namespace`)
)

// looksLikeReference goes by a field's name, shape and description, so that a new reference needs a rule.
func looksLikeReference(name string, field schema) bool {
	element := field.element()
	switch {
	case element.Type == "boolean":
		return false
	case element.Type == "string" && namesObject.MatchString(strings.Join(strings.Fields(field.Description), " ")):
		return true
	default:
		return referenceName.MatchString(name) || element.has("name") && element.has("namespace")
	}
}

// A finder collects the references of all kinds.
type finder struct {
	// groups has the API groups by kind. APIAccess is in two.
	groups     map[string][]string
	references []reference
	problems   []error
}

func findReferences(kinds []kind) ([]reference, error) {
	f := finder{groups: map[string][]string{"Secret": {""}, "ConfigMap": {""}}}
	for _, k := range kinds {
		f.groups[k.Kind] = append(f.groups[k.Kind], k.Group)
	}
	for _, k := range kinds {
		f.walk(k.groupKind, "spec", k.spec)
		for _, path := range inParams[k.Kind] {
			f.add(k.groupKind, path, "Certificate")
		}
	}
	return f.references, errors.Join(f.problems...)
}

func (f *finder) walk(from groupKind, path string, parent schema) {
	for _, name := range slices.Sorted(maps.Keys(parent.Properties)) {
		if field := parent.Properties[name]; looksLikeReference(name, field) {
			f.place(from, path+"/"+name, field.element(), parent)
		} else {
			f.walk(from, path+"/"+name, field.element())
		}
	}
}

func (f *finder) place(from groupKind, path string, field, parent schema) {
	i := slices.IndexFunc(rules, func(r rule) bool { return regexp.MustCompile("(" + r.pattern + ")$").MatchString(path) })
	if i < 0 {
		f.problems = append(f.problems, fmt.Errorf("%s of %s looks like a reference to an unknown kind; add a rule in hack/kustomize/references.go", path, from.Kind))
		return
	}
	// Given the whole object, kustomize compares and updates the namespace too. It would also add a
	// namespace to a reference whose schema has none.
	if field.has("name") && !field.has("namespace") {
		path += "/name"
	}
	for _, target := range rules[i].targets(parent) {
		f.add(from, path, target)
	}
}

func (f *finder) add(from groupKind, path, target string) {
	if len(f.groups[target]) == 0 {
		f.problems = append(f.problems, fmt.Errorf("%s of %s names the kind %s, which does not exist; correct hack/kustomize/references.go", path, from.Kind, target))
	}
	for _, group := range f.groups[target] {
		f.references = append(f.references, reference{from: from, to: groupKind{group, target}, path: path})
	}
}
