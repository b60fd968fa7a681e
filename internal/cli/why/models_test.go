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

package why

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: U13
func TestModelEndpoint(t *testing.T) {
	w := newWorld(t)
	w.gw.SetVersion(emulator.Version200Alpha)
	w.gw.AddProviderForModels("vendor")
	want := func(path, part string) {
		t.Helper()
		if got := w.ask("", "GET", "http://example.org"+path); !strings.Contains(got.Stdout, part) {
			t.Errorf("GET %s: want %q, got %+v", path, part, got)
		}
	}
	want("/openai/v1/models", `GET /openai/v1/models of ModelEndpoint "openai"`)
	want("/openai/v1/models", "Cannot tell")
	want("/models", "Refused with 404: the path is in the context of no API")
	w.add("/rest-apis", "RestApi", "computed", `{"displayName":"c","version":"v1.0","context":"/computed","operations":[{"method":"GET","path":"/"}],`+
		`"upstream":{"main":{"url":"http://backend{{ env \"SUFFIX\" }}"}}}`)
	if got := w.ask("", "GET", "http://example.org/computed"); got.Code != 0 || strings.Contains(got.Stdout, "restart") {
		t.Errorf("this gateway's start breaks no route, but got %+v", got)
	}
	w.addAPI("twin", gateway.RestAPISpec{Context: "/openai/v1", Operations: []gateway.Operation{{Method: "GET", Path: "/models"}}})
	want("/openai/v1/models", `RestApi "twin" has this route too`)
}

// contract: U6
func TestValidationV2(t *testing.T) {
	v2 := gateway.Policy{Name: policyToken, Version: "v2"}
	for name, policies := range map[string][]gateway.Policy{"Alone": {v2}, "WithLimiter": {v2, {Name: translate.PolicyRequestLimiter, Version: "v1"}}} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.gw.SetVersion(emulator.Version200Alpha)
			w.addAPI("books", books(policies...))
			w.subscribe("shop", "books", "ACTIVE", "")
			const path = "/books/v1.0/1"
			if got := w.ask("", "GET", "http://example.org"+path); !strings.Contains(got.Stdout, "Refused with 403") {
				t.Errorf("without a token: %+v", got)
			}
			got, counted := w.ask("shop", "GET", "http://example.org"+path), w.gw.CallWith(emulator.RestAPIs, "books", valueOf("shop")).CountedForPlan
			if got.Code != 0 || strings.Contains(got.Stdout, "enforces no limits") == counted || strings.Contains(got.Stdout, "restart") {
				t.Errorf("the router counts the call: %t; got %+v", counted, got)
			}
		})
	}
}
