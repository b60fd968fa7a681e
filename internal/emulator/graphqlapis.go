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

package emulator

// GraphQLAPIs is the kind of GraphQL APIs.
const GraphQLAPIs Kind = "graphql-apis"

// graphQLKind is only listed, and counts for CanRestart. It stands for the kinds that can use secrets
// and have no managed resource.
var graphQLKind = &artifactKind{
	collection: GraphQLAPIs, list: "graphqlApis", plural: "GraphQL APIs", newer: true,
	operations: func(build) []route { return nil },
}

// SetDocument stores the spec of a GraphQL API by hand and unchecked, or deletes it if spec is nil.
func (g *Gateway) SetDocument(kind Kind, handle string, spec map[string]any) {
	s := g.store
	s.lock()
	defer s.mu.Unlock()
	if spec == nil {
		delete(s.artifacts[kind], handle)
		return
	}
	doc := artifactDoc{Metadata: metadata{Name: handle}, Spec: recast[artifactSpec](spec)}
	s.artifacts[kind][handle] = &artifactRow{seq: s.next(), uuid: s.newID(), doc: doc}
}
