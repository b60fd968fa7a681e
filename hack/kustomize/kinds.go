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
	"io/fs"

	"github.com/crossplane-contrib/provider-apiplatform/hack/definitions"
)

type groupKind struct{ Group, Kind string }

// A kind has the schema of its spec.
type kind struct {
	groupKind

	spec schema
}

// A schema has the parts of an OpenAPI schema that tell a reference.
type schema struct {
	Type        string
	Description string
	Properties  map[string]schema
	Items       *schema
	Enum        []string
}

// element returns the schema of a list's items, or else s. Kustomize's paths pass through lists.
func (s schema) element() schema {
	if s.Items != nil {
		return s.Items.element()
	}
	return s
}

func (s schema) has(property string) bool {
	_, ok := s.Properties[property]
	return ok
}

// A definition is a CRD or an XRD.
type definition struct {
	Spec struct {
		Group             string
		Names, ClaimNames struct{ Kind string }
		Versions          []struct {
			Schema struct{ OpenAPIV3Schema schema }
		}
	}
}

// readKinds returns the kinds whose manifests users write.
func readKinds(root fs.FS) (kinds []kind, _ error) {
	all, err := definitions.Read[definition](root)
	if err != nil {
		return nil, err
	}
	for _, d := range all {
		name := d.Spec.Names.Kind
		if claim := d.Spec.ClaimNames.Kind; claim != "" {
			name = claim // Crossplane writes the composite resource of a claim.
		}
		for _, v := range d.Spec.Versions {
			kinds = append(kinds, kind{groupKind{d.Spec.Group, name}, v.Schema.OpenAPIV3Schema.Properties["spec"]})
		}
	}
	return kinds, nil
}
