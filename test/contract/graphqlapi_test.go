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

package contract

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const countries = `---
kind: GraphQLApi
metadata: {name: countries}
spec:
  forProvider:
    displayName: Countries
    version: v1
    context: /countries/$version
    upstream: {main: {url: "https://countries.example.org/graphql"}}
    policies: [{name: api-key-auth, version: v1, params: {key: X-Caller, in: header}}]
---
kind: ApiKey
metadata: {name: by-reference}
spec:
  forProvider:
    parent: {kind: GraphQLApi, idRef: {name: countries}}
  writeConnectionSecretToRef: {name: by-reference}
---
kind: ApiKey
metadata: {name: by-handle}
spec:
  forProvider:
    parent: {kind: GraphQLApi, id: countries}
  writeConnectionSecretToRef: {name: by-handle}
`

// contract: Q2, Q3
func TestGraphQLAPIAwaitsUpgrade(t *testing.T) {
	t.Parallel()
	awaitsUpgrade(t, countries, emulator.Version2026100, "/countries/v1")
}
