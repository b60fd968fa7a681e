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
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

const forProviderPath = "spec.forProvider"

// A section of a page describes one object, such as spec or spec.forProvider.
type section struct {
	// head is the object itself, and rules are its validation.
	head  row
	rules []string
	// rows are the object's fields.
	rows []row
	// shared names the fields that are described on the page for all managed resources instead.
	shared []string
}

// sectionsOf returns a section for each top-level field of a kind. The spec.forProvider of a
// managed resource gets its own section, before the rest of the spec.
func sectionsOf(k *kind, kinds []*kind) ([]section, error) {
	var sections []section
	for _, part := range slices.Sorted(maps.Keys(k.schema.Properties)) {
		if part == "apiVersion" || part == "kind" || part == "metadata" {
			continue
		}
		rows, err := rowsOf(k, part, kinds)
		if err != nil {
			return nil, err
		}
		schema := k.schema.Properties[part]
		if forProvider, ok := schema.Properties["forProvider"]; ok && part == "spec" {
			sections = append(sections, newSection(subtree(rows, forProviderPath), &forProvider, slices.Contains(schema.Required, "forProvider")))
			rows = without(rows, forProviderPath)
		}
		sections = append(sections, newSection(rows, &schema, slices.Contains(k.schema.Required, part)))
	}
	for _, r := range k.schema.XValidations {
		if path := strings.TrimPrefix(r.FieldPath, "."); path != "" && !addRule(sections, path, prose(r.Message)) {
			return nil, errors.Errorf("a rule is about %s, which is no field", path)
		}
	}
	return sections, nil
}

func newSection(rows []row, schema *apiextensionsv1.JSONSchemaProps, required bool) section {
	return section{head: rows[0], rules: limits(schema, schema, required), rows: rows[1:]}
}

// addRule shows a rule on the whole object at the field that it names, and reports whether there is one.
func addRule(sections []section, path, rule string) bool {
	for i := range sections {
		s := &sections[i]
		if s.head.path == path {
			s.rules = append(s.rules, rule)
			return true
		}
		if at := slices.IndexFunc(s.rows, func(r row) bool { return r.path == path }); at >= 0 {
			s.rows[at].limits = strings.TrimPrefix(s.rows[at].limits+"; "+rule, "; ")
			return true
		}
	}
	return false
}

// share moves the fields of spec and status that are the same in all the kinds, down to the last
// word, out of their sections. It returns the sections that have these fields instead.
func share(kinds [][]section) []section {
	var common []section
	for _, part := range []string{"spec", "status"} {
		var all []*section
		for _, sections := range kinds {
			if at := slices.IndexFunc(sections, func(s section) bool { return s.head.path == part }); at >= 0 {
				all = append(all, &sections[at])
			}
		}
		if len(all) < 2 {
			continue
		}
		shared := section{head: row{path: part}}
		for _, r := range all[0].rows {
			name := strings.TrimPrefix(r.path, part+".")
			field := subtree(all[0].rows, r.path)
			differs := slices.ContainsFunc(all, func(s *section) bool { return !slices.Equal(field, subtree(s.rows, r.path)) })
			if differs || strings.Contains(name, ".") {
				continue
			}
			shared.rows = append(shared.rows, field...)
			for _, s := range all {
				s.rows, s.shared = without(s.rows, r.path), append(s.shared, name)
			}
		}
		common = append(common, shared)
	}
	return common
}

// within reports whether a row is the field at a path, or a field below it.
func (r row) within(path string) bool {
	return r.path == path || strings.HasPrefix(r.path, path+".") || strings.HasPrefix(r.path, path+"[]")
}

func subtree(rows []row, path string) []row {
	return slices.DeleteFunc(slices.Clone(rows), func(r row) bool { return !r.within(path) })
}

func without(rows []row, path string) []row {
	return slices.DeleteFunc(slices.Clone(rows), func(r row) bool { return r.within(path) })
}
