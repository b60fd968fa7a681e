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
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: Q4
func TestGraphQLAPI(t *testing.T) {
	const post = "POST to /countries/v1"
	cases := map[string]struct {
		fields, method, host, path string
		parked                     bool
		status                     int
		want                       string
	}{
		"Query":      {method: "POST", status: 200, want: `POST /countries/v1 of GraphQLApi "countries"`},
		"Get":        {method: "GET", status: 404, want: post},
		"GetAndCORS": {fields: `"policies":[{"name":"cors","version":"v1"}],`, method: "GET", status: 404, want: "Nearest:  POST"},
		"Slash":      {method: "POST", path: "/", status: 404, want: post},
		"Below":      {method: "POST", path: "/graphql", status: 404, want: post},
		"Preflight":  {method: "OPTIONS", status: 404, want: "the policy cors"},
		"NamedHost":  {method: "POST", host: "books.", status: 404, want: "call a host that no API names"},
		"Undeployed": {parked: true, method: "POST", status: 404, want: "deploymentState: deployed"},
		"OnlySaysSo": {fields: `"deploymentState":"undeployed",`, method: "POST", status: 200, want: "goes to the backend"},
		"Key":        {fields: `"policies":[{"name":"api-key-auth","version":"v1","params":{"key":"X-Key","in":"header"}}],`, method: "POST", status: 401, want: "the header X-Key"},
		"Token":      {fields: `"policies":[{"name":"subscription-validation","version":"v1"}],`, method: "POST", status: 403, want: "give the caller an ApiKey"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w, other := newWorld(t), books()
			w.gw.SetVersion(emulator.Version2026100)
			other.Vhosts = &gateway.Vhosts{Main: "books.example.org"}
			w.addAPI("books", other)
			w.add("/graphql-apis", "GraphQLApi", "countries", `{`+tc.fields+`"displayName":"c","version":"v1","context":"/countries/$version","upstream":{"main":{"url":"http://backend.example.org"}}}`)
			if tc.parked {
				clitest.Park(t, w.gw.Do, "countries")
			}
			c, verdict := emulator.Call{Method: tc.method, Host: tc.host + "example.org", Path: "/countries/v1" + tc.path}, "Passes"
			if tc.status != http.StatusOK {
				verdict = fmt.Sprint("Refused with ", tc.status)
			}
			if got := w.ask("", c.Method, "http://"+c.Host+c.Path); !strings.Contains(got.Stdout, verdict) || !strings.Contains(got.Stdout, tc.want) {
				t.Errorf("want %q and %q, got %+v", verdict, tc.want, got)
			}
			if a := w.gw.Call(c); a.Status != tc.status {
				t.Errorf("the router answers %+v", a)
			}
		})
	}
}
