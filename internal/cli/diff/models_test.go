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
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: U6, U13
func TestAlpha(t *testing.T) {
	gw := startGateway(t, emulator.Options{Version: emulator.Version200Alpha})
	want := func(manifests string, parts ...string) {
		t.Helper()
		r := clitest.Run[Command](t, clitest.Options{Stdin: manifests}, "-f", "-", "--endpoint", gw.URL())
		for _, part := range parts {
			if !strings.Contains(r.Stdout, part) || strings.Contains(r.Stdout, "has no version") || strings.Contains(r.Stdout, "check its name") {
				t.Errorf("want %q and no note on the version, got %+v", part, r)
			}
		}
	}
	twin := strings.NewReplacer("context: /twin", "context: /openai/v1", "path: /}", "path: /models}").Replace(apiSpec("twin", ""))
	want(resourceYAML("RestApi", "twin", "", twin), "RestApi default/twin: conflict", `ModelEndpoint "openai" has the route GET /openai/v1/models`)

	gw.AddAPI("books")
	api, _ := gw.Artifact(emulator.RestAPIs, "books")
	api.Stored["policies"] = []map[string]string{{"name": "subscription-validation"}}
	api.Document["spec"] = api.Stored
	gw.Do(http.MethodPut, "/rest-apis/books", api.Document)
	want(resourceYAML("RestApi", "books", "books", apiSpec("books", ", policies: [{name: subscription-validation}]")),
		"RestApi default/books: update", "policies[0].version", "gets a version, also if the spec has none")
}
