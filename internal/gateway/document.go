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

package gateway

import "context"

// A Document is an object whose spec the gateway renders, and which can therefore use secrets. Its
// spec is complete, with the fields that this client does not know.
type Document struct {
	Kind     Kind     `json:"-"`
	Metadata Metadata `json:"metadata"`
	Spec     Params   `json:"spec"`
}

// ArtifactIn decodes the metadata and spec of a document.
func ArtifactIn[S ArtifactSpec[S]](d Document) Artifact[S] {
	var a Artifact[S]
	spec, _ := decodeObject(d.Spec) // A spec that is no object has no fields.
	fill(&a, map[string]any{"spec": spec})
	a.Metadata = d.Metadata
	return a
}

// CanUseSecrets reports whether the objects of a managed kind are documents.
func (k Kind) CanUseSecrets() bool { return k.IsRouted() || k == KindLLMProviderTemplate }

// GetDocument returns one object of a managed kind that can use secrets. Its 404 does not prove absence.
func (c *Client) GetDocument(ctx context.Context, kind Kind, handle string) (*Document, error) {
	d, err := getOne(ctx, c, resource[Document]{
		kind: kind, path: kind.Path(),
		id:          func(d *Document) string { return d.Metadata.Name },
		gatewayInfo: func(*Document) Outcome { return Outcome{} },
	}, handle)
	if err != nil {
		return nil, err
	}
	d.Kind = kind
	return d, nil
}

// ListDocuments returns the objects of all kinds that can use secrets, or an error if any list fails.
func (c *Client) ListDocuments(ctx context.Context) ([]Document, error) {
	var routes []artifactRoute
	for _, kind := range RoutedKinds() {
		routes = append(routes, kind.traits().artifact.route())
	}
	routes = append(routes, artifactRoute{KindLLMProviderTemplate, "llm-provider-templates", "templates"})
	var all []Document
	// A kind that every gateway has comes first: its list finds the location, and proves it.
	for _, r := range append(routes, unmanagedKinds...) {
		if r.kind.IsOptional() && (r.kind == kindWebSubAPI) != c.Location().is110() {
			continue
		}
		if r.kind.cameWithModels() && c.lacksModels() {
			continue
		}
		listed, err := listAll(ctx, c, listOf[Document](r), nil)
		if err != nil && !LacksKind(err) {
			return nil, err
		}
		for _, d := range listed {
			d.Kind = r.kind
			all = append(all, d)
		}
	}
	return all, nil
}
