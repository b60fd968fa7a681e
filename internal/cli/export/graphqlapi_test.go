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

package export

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: Q4
func TestGraphQLAPI(t *testing.T) {
	gw := filled(t)
	gw.SetVersion(emulator.Version2026100)
	clitest.Fill(t, gw.Do, `- {path: /graphql-apis, body: {kind: GraphQLApi, metadata: {name: countries}, spec: {displayName: Countries, version: v1, context: /countries/$version,
   upstream: {main: {url: "http://backend"}, sandbox: {url: "http://trial", hostRewrite: manual}}}}}
- {path: /graphql-apis/countries/api-keys, body: {name: atlas}}
- {path: /graphql-apis, body: {kind: GraphQLApi, metadata: {name: rivers}, spec: {displayName: Rivers, version: v1, context: /abcdefghijklmnopqrstuvwxyz.invalid/rivers,
   upstream: {main: {url: "http://rivers"}}}}}
`)
	clitest.Park(t, gw.Do, "rivers")
	r := run(t, gw, clitest.Options{}, 0, "--manage")
	contains(t, strings.Join(names(r), " "), "GraphQLApi/countries", "ApiKey/countries-atlas")
	contains(t, r.Stdout, "context: /countries/$version", "url: http://trial", "      kind: GraphQLApi\n", "context: /rivers", "url: http://rivers", "deploymentState: undeployed")
	if strings.Contains(r.Stdout, ".invalid") || strings.Contains(r.Stdout, "parked") {
		t.Errorf("the manifests show how the API is undeployed:\n%s", r.Stdout)
	}

	clitest.SoftDelete(t, gw.Do, "/graphql-apis/countries", "here/shop/countries", nil)
	clitest.Park(t, gw.Do, "countries")
	r = run(t, gw, clitest.Options{}, 0, "--manage")
	if contains(t, r.Stderr, "is soft-deleted"); strings.Contains(strings.Join(names(r), " "), "countries") {
		t.Errorf("the soft-deleted API or its key has a manifest: %v", names(r))
	}
}
