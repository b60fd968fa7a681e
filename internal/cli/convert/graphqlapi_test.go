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

package convert

import (
	"strings"
	"testing"
)

const countries = `{displayName: Countries, version: v1, context: /countries/$version, upstream: {main: {url: "http://countries/graphql"}}, subscriptionPlans: [Gold]}`

// contract: Q4
func TestGraphQLAPI(t *testing.T) {
	r := run(t, source("GraphQLApi", "countries", countries)+
		source("ApiKey", "atlas", "{parentRef: {kind: GraphQLApi, name: countries}, apiKey: {valueFrom: {name: atlas, key: apiKey}}}"))
	all := resources(t, r.Stdout)
	if r.Code != 0 || all["GraphQLApi/countries"] == nil || all["ApiKey/atlas"] == nil || strings.Contains(r.Stderr, "dropped") {
		t.Fatalf("got %+v", r)
	}
	if all["GraphQLApi/countries"].Text("spec", "forProvider", "upstream", "main", "url") != "http://countries/graphql" ||
		all["ApiKey/atlas"].Text("spec", "forProvider", "parent", "idRef", "name") != "countries" {
		t.Errorf("the backend or the parent is missing:\n%s", r.Stdout)
	}
}
