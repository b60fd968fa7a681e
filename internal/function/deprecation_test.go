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

package function

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: R7
func TestDeprecationHeaders(t *testing.T) {
	const own = `{name: set-headers, version: v1, params: {response: {headers: [{name: X-Owner, value: me}]}}}`
	const dated = `{name: set-headers, version: v1, params: {response: {headers: [{name: Deprecation, value: "@1577836800"}, {name: Sunset, value: "Wed, 01 Jan 2200 00:00:00 GMT"}]}}}`
	link := func(value string) string {
		return `{name: set-headers, version: v1, params: {mode: append, response: {headers: [{name: Link, value: '` + value + `'}]}}}`
	}
	cases := map[string]struct{ reason, deprecation, successor, want string }{
		"All": {"The owner's policies stay, and the time of the deprecation is the recorded one.",
			`{sunset: "` + future + `", successor: v2, link: "https://example.org/a?b"}`, `{context: /my books/$version, version: v2.0}`,
			dated + `, ` + link(`<https://example.org/a?b>; rel="deprecation", </my%20books/v2.0>; rel="successor-version"`)},
		"OnOtherHost": {"A path would lead nowhere.", `{sunset: "` + future + `", successor: v2}`, `{context: /books, vhosts: {main: new.example.org}}`, dated},
		"Expression":  {"The gateway's environment is not for callers.", `{sunset: "` + future + `", successor: v2}`, `{context: '/{{ env "X" }}'}`, dated},
		"SunsetFirst": {"RFC 9745 allows no sunset before the deprecation.", `{sunset: "2019-01-01T00:00:00Z"}`, `{}`,
			`{name: set-headers, version: v1, params: {response: {headers: [{name: Deprecation, value: "@1546300800"}, {name: Sunset, value: "Tue, 01 Jan 2019 00:00:00 GMT"}]}}}`},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			rsp := runArgs(t, testArgs{
				XR:       "product",
				Change:   patch(t, `spec: {apis: [{name: v1, deprecation: `+tc.deprecation+`, forProvider: {policies: [`+own+`]}}, {name: v2, forProvider: `+tc.successor+`}]}`),
				Observed: map[string]testObserved{"api-v1": {testObject: testObject{Is: "apiV1", Change: patch(t, recorded(AnnotationDeprecatedAt, past))}}},
			})
			want := patch(t, `policies: [`+tc.want+`, `+own+`]`)["policies"]
			if diff := cmp.Diff(want, fields(composedIn(rsp, "api-v1"), "spec", "forProvider")["policies"]); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
			if got := text(statusIn(rsp), "catalogue", "apis"); got != "v1 (deprecated), v2" {
				t.Errorf("the catalogue has %q", got)
			}
		})
	}
}

// contract: R7
func TestDeprecationOnGateway110(t *testing.T) {
	g := emulator.New(emulator.Options{Version: emulator.Version110})
	deprecate := func(deprecation string) (message string) {
		t.Helper()
		args := testArgs{XR: "product", Change: patch(t, `spec: {apis: [{name: v1, deprecation: `+deprecation+`, forProvider: {displayName: Books, version: v1.0, context: /books,
			upstream: {main: {url: "http://books"}}, operations: [{method: GET, path: /all}]}}, {name: v2, forProvider: {context: /new}}]}`)}
		api := composedIn(runArgs(t, args), "api-v1")
		status, answer := g.Do(http.MethodPost, "/rest-apis", map[string]any{
			"apiVersion": "gateway.api-platform.wso2.com/v1alpha1", "kind": "RestApi", "metadata": map[string]any{"name": "books"}, "spec": fields(api, "spec", "forProvider"),
		})
		if status == http.StatusCreated {
			return ""
		}
		refused := fmt.Sprintf(`status: {conditions: [{type: Applied, status: "False", reason: Refused, message: %q}]}`, fmt.Sprint(answer))
		args.Observed = map[string]testObserved{"api-v1": {testObject: settled(t, api, refused)}}
		return conditionIn(runArgs(t, args), TypeAPIsReady).GetMessage()
	}
	for _, deprecation := range []string{`{link: "https://example.org"}`, `{successor: v2}`} {
		if got := deprecate(deprecation); !strings.Contains(got, "remove deprecation.link and deprecation.successor") {
			t.Errorf("for %s, ApisReady says %q", deprecation, got)
		}
	}
	if got := deprecate(`{sunset: "` + future + `"}`); got != "" {
		t.Fatalf("for a sunset alone, ApisReady says %q", got)
	}
	if got := g.Call(emulator.Call{Path: "/books/all"}).Header; got.Get("Deprecation") == "" || got.Get("Sunset") == "" {
		t.Errorf("a response has the headers %v", got)
	}
}
