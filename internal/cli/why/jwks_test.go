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

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: O5
func TestJWKS(t *testing.T) {
	w := newWorld(t)
	w.addAPI("all", gateway.RestAPISpec{Context: "/", Operations: []gateway.Operation{{Method: "GET", Path: "/*"}}})
	if got := w.ask("", "GET", "http://example.org/.well-known/jwks"); !strings.Contains(got.Stdout, "Cannot tell") || !strings.Contains(got.Stdout, "jwks_endpoint_enabled") {
		t.Errorf("for the gateway's own path: %+v", got)
	}
	if got := w.ask("", "GET", "http://example.org/.well-known/jwks.json"); got.Code != 0 {
		t.Errorf("for another path: %+v", got)
	}
}
