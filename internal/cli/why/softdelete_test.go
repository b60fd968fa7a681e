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
	"cmp"
	"net/http"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: G8, R18
func TestSoftDeletedAPI(t *testing.T) {
	const (
		owner, private = "here/shop/catalogue", "abcdefghijklmnopqrstuvwxyz.invalid"
		deleted        = "Refused with 404: the API is soft-deleted, because its RestApi shop/catalogue was deleted"
	)
	for name, tc := range map[string]struct {
		setup        func(*world)
		method, path string
		want         []string
	}{
		"Deleted":   {want: []string{deleted, "apply its manifest again in the same namespace", "crossplane.io/external-name: books"}},
		"OtherPath": {path: "/books/v1.0/nothing/here", want: []string{deleted}},
		"OnItsWayBack": {want: []string{deleted, "fix what the condition Applied reports in RestApi shop/catalogue"}, setup: func(w *world) {
			api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "catalogue"}}
			api.Status.Deployed, api.Status.AtProvider.ID, api.Status.AtProvider.Endpoint = true, "books", w.endpoint()
			w.objects = append(w.objects, api)
		}},
		"SuccessorIsUndeployed": {want: []string{`set deploymentState: deployed in the gateway's RestApi "albums"`}, setup: func(w *world) {
			successor := books()
			successor.DeploymentState = gateway.StateUndeployed
			w.addAPI("albums", successor)
		}},
		"GraphQL": {method: http.MethodPost, path: "/countries", want: []string{"its GraphQLApi shop/catalogue was deleted"}, setup: func(w *world) {
			w.gw.SetVersion(emulator.Version2026100)
			w.add("/graphql-apis", "GraphQLApi", "countries", `{"displayName":"c","version":"v1","context":"/countries","upstream":{"main":{"url":"http://backend.example.org"}}}`)
			clitest.SoftDelete(w, w.gw.Do, "/graphql-apis/countries", owner, map[string]any{"context": "/" + private + "/countries"})
			clitest.Park(w, w.gw.Do, "countries")
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.addAPI("books", books(tokenPolicy))
			clitest.SoftDelete(t, w.gw.Do, "/rest-apis/books", owner, map[string]any{"vhosts": gateway.Vhosts{Main: private}})
			if tc.setup != nil {
				tc.setup(w)
			}
			c := emulator.Call{Method: cmp.Or(tc.method, http.MethodGet), Host: "api.example.org", Path: cmp.Or(tc.path, "/books/v1.0"+books().Operations[0].Path)}
			got := w.ask("", c.Method, "http://"+c.Host+c.Path)
			for _, want := range tc.want {
				if got.Code != 1 || !strings.Contains(got.Stdout, want) || strings.Contains(got.Stdout, private) {
					t.Errorf("want %q, got %+v", want, got)
				}
			}
			if a := w.gw.Call(c); a.Status != http.StatusNotFound {
				t.Errorf("the router answers %+v", a)
			}
		})
	}
}
