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
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: Q4
func TestGraphQLAPI(t *testing.T) {
	gw := startGateway(t, emulator.Options{})
	api := func(handle, fields string) string {
		return resourceYAML("GraphQLApi", "a", handle, `forProvider: {displayName: `+handle+`, version: v1.0, upstream: {main: {url: "http://backend.example.com"}}, `+fields+`}`)
	}
	key := resourceYAML("ApiKey", "atlas", "", "forProvider: {parent: {kind: GraphQLApi, idRef: {name: a}}}, writeConnectionSecretToRef: {name: atlas}")
	subscription := resourceYAML("Subscription", "atlas", "", "forProvider: {apiIdRef: {name: a}}, writeConnectionSecretToRef: {name: token}")
	want := func(manifests string, parts ...string) {
		t.Helper()
		r := clitest.Run[Command](t, clitest.Options{Stdin: manifests}, "-f", "-", "--endpoint", gw.URL())
		for _, part := range parts {
			if !strings.Contains(r.Stdout+r.Stderr, part) || strings.Contains(r.Stdout, ".invalid") {
				t.Errorf("want %q and no private name, got %+v", part, r)
			}
		}
	}
	countries := api("countries", "context: /countries")
	want(countries, "GraphQLApi default/a: refused", "2026.10.0")

	gw.SetVersion(emulator.Version2026100)
	want(countries+key, "GraphQLApi default/a: create", "ApiKey default/atlas: create")
	want(countries+subscription, "takes no subscriptions")
	gw.AddGraphQLAPI("countries")
	want(api("countries", "context: /countries, deploymentState: undeployed"), "GraphQLApi default/a: update", "frees its routes")
	want(api("countries", "context: /nations, deploymentState: undeployed"), "spec.forProvider.context", "/nations")
	want(api("twin", "context: /countries"), "GraphQLApi default/a: conflict", "POST /countries")
}

// contract: Q4, Q5
func TestDiffPredictsTheSoftDeleteOfAGraphQLAPI(t *testing.T) {
	type want = map[string]string
	const api = `{kind: GraphQLApi, metadata: {name: countries}, spec: {forProvider: {displayName: Countries, version: v1, context: /countries,
  upstream: {main: {url: "http://backend.example.com"}}, policies: [{name: api-key-auth, version: v1, params: {key: X-Key, in: header}}]}}}`
	const key = `{kind: ApiKey, metadata: {name: atlas}, spec: {forProvider: {parent: {kind: GraphQLApi, id: countries}}, writeConnectionSecretToRef: {name: atlas}}}`
	w, base := newWorldWith(t, emulator.Options{Version: emulator.Version2026100}), documents([]string{api, key})
	w.sync("", base)
	w.Gateway.AddAPIKey("/graphql-apis/countries", "by-hand", handMadeKey)
	w.checkCommits(base,
		gatedCommit{
			files: documents([]string{key}), want: want{"GraphQLApi/countries": "delete soft", "ApiKey/atlas": "refused ParentMissing"},
			says: want{"ApiKey/atlas": "soft-deleted"},
		},
		gatedCommit{files: base, want: want{"GraphQLApi/countries": "update resume"}},
	)
	if a := w.Gateway.CallWith(emulator.GraphQLAPIs, "countries", handMadeKey); a.UpstreamURL == "" {
		t.Errorf("after the revert, the customer gets %+v", a)
	}
}
