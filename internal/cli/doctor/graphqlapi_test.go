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

package doctor

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: Q5, G3
func TestSoftDeletedGraphQLAPI(t *testing.T) {
	f := newFixture(t, emulator.Options{Version: emulator.Version2026100})
	f.withOwnAPI()
	f.gw.AddGraphQLAPI("countries")
	f.gw.AddAPIKey("/graphql-apis/countries", "partner", "")

	// This is what v0.15.0 has left.
	clitest.SoftDelete(t, f.gw.Do, "/graphql-apis/countries", "here/shop/countries", fields{"context": "/abcdefghijklmnopqrstuvwxyz.invalid/countries"})
	text, lines := f.onOwners(1)
	f.want(lines, "error GraphQLApi/countries: its resource was shop/countries; keys: 1; open to all callers")
	if !strings.Contains(text, "still serves") || strings.Contains(text, "404") {
		t.Errorf("got\n%s", text)
	}

	clitest.Park(t, f.gw.Do, "countries")
	_, lines = f.onOwners(1)
	f.want(lines, "warning GraphQLApi/countries: its resource was shop/countries; keys: 1")
}
