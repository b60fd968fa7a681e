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

package inventory

import (
	"cmp"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/capacity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Routed returns the artifacts of all kinds, with their routes.
func (g *Gateway) Routed() (all []gateway.Routed) {
	for _, a := range g.artifacts() {
		all = append(all, a.routed()...)
	}
	return all
}

// ArtifactSize returns how much of the gateway's capacity the artifacts of all kinds take.
func (g *Gateway) ArtifactSize() (total capacity.Size) {
	for _, a := range g.artifacts() {
		total = total.Plus(a.size())
	}
	return total
}

// Unknown names the fields of an object that this version does not know.
type Unknown struct {
	Kind   gateway.Kind
	Handle string
	Paths  []string
}

// UnknownFields returns the artifacts and templates that have unknown fields.
func (g *Gateway) UnknownFields() (all []Unknown) {
	for _, a := range g.artifacts() {
		all = append(all, a.unknown()...)
	}
	for _, t := range g.Templates {
		// The provider never updates a built-in template.
		if len(t.Unknown) > 0 && !convert.IsBuiltInTemplate(t.Metadata.Name, &t) {
			all = append(all, Unknown{gateway.KindLLMProviderTemplate, t.Metadata.Name, t.Unknown})
		}
	}
	return all
}

// An artifactList is the field of a Gateway that has one kind of artifact.
type artifactList interface {
	kind() gateway.Kind
	list(c *gateway.Client) request
	sort()
	handles() []string
	routed() []gateway.Routed
	size() capacity.Size
	unknown() []Unknown
}

func artifactsIn[S gateway.ArtifactSpec[S]](field *[]gateway.Artifact[S], sizeOf func(*gateway.Artifact[S]) capacity.Size) artifactList {
	return artifactField[S]{field, sizeOf}
}

type artifactField[S gateway.ArtifactSpec[S]] struct {
	all    *[]gateway.Artifact[S]
	sizeOf func(*gateway.Artifact[S]) capacity.Size
}

func (artifactField[S]) kind() gateway.Kind         { return gateway.Artifacts[S]{}.Kind() }
func (f artifactField[S]) routed() []gateway.Routed { return gateway.RoutedOf(*f.all) }
func (f artifactField[S]) size() capacity.Size      { return capacity.Sum(*f.all, f.sizeOf) }

func (f artifactField[S]) list(c *gateway.Client) request {
	return list(f.kind(), f.all, gateway.ArtifactsOf[S](c).List)
}

func (f artifactField[S]) sort() {
	slices.SortFunc(*f.all, func(a, b gateway.Artifact[S]) int { return cmp.Compare(a.Metadata.Name, b.Metadata.Name) })
}

func (f artifactField[S]) handles() []string {
	handles := make([]string, len(*f.all))
	for i, a := range *f.all {
		handles[i] = a.Metadata.Name
	}
	return handles
}

func (f artifactField[S]) unknown() (all []Unknown) {
	for _, a := range *f.all {
		if len(a.Unknown) > 0 {
			all = append(all, Unknown{f.kind(), a.Metadata.Name, a.Unknown})
		}
	}
	return all
}
