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
	"net/http"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: S53
func TestRemedyForARestoredImport(t *testing.T) {
	for name, tc := range map[string]struct {
		baseline record.Baseline
		spared   bool
	}{
		"LostImport":       {record.Baseline{ID: "new", FormerIDs: []string{"back", "later"}, TokenLostAt: new(metav1.Now())}, true},
		"LaterReplacement": {record.Baseline{ID: "new", FormerIDs: []string{"original", "back"}, TokenLostAt: new(metav1.Now())}, false},
		"RotatedToken":     {record.Baseline{ID: "new", FormerIDs: []string{"back"}}, false},
	} {
		f := newFixture(t, emulator.Options{Generation: emulator.InPlace})
		f.addAPI("books", "/books", validated)
		f.do(http.MethodPost, "/subscriptions", fields{"externalRefId": "back", "apiId": "books", "subscriptionToken": "SECRET"})
		s := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "app"}}
		record.WriteBaseline(s, tc.baseline)
		f.Cluster = fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(s).Build()
		got := clitest.Run[Command](t, f.Options, "--endpoint", f.gw.URL(), "--skip", "resources,policies,permissions,approvals")
		for text, want := range map[string]bool{"only copy": tc.spared, "Subscription shop/app": tc.spared, "no Subscription in this cluster owns": !tc.spared} {
			if got.Code != 1 || strings.Contains(strings.Join(strings.Fields(got.Stdout), " "), text) != want {
				t.Errorf("%s: want %q: %t, got %+v", name, text, want, got)
			}
		}
	}
}

func TestRemediesForUnownedObjects(t *testing.T) {
	const written = "crossplane:1700000000:0123456789abcdef:blue/shop/app"
	for name, tc := range map[string]struct {
		isKey, isObserved bool
		record, want      string
	}{
		"Subscription":            {want: "export --take-over"},
		"ObservedSubscription":    {isObserved: true, want: "managementPolicies shop/app"},
		"Key":                     {isKey: true, want: "export apiKeySecretRef managementPolicies"},
		"ObservedKey":             {isKey: true, isObserved: true, want: "apiKeySecretRef managementPolicies shop/app"},
		"KeyOfALostOwner":         {isKey: true, record: written, want: "export --take-over --cluster-id apiKeySecretRef managementPolicies shop/app"},
		"KeyThatItsOwnerObserves": {isKey: true, isObserved: true, record: written, want: "apiKeySecretRef managementPolicies shop/app"},
	} {
		f := newFixture(t, emulator.Options{Generation: emulator.InPlace})
		f.addAPI("books", "/books", validated)
		var observer client.Object
		if meta := (metav1.ObjectMeta{Namespace: "shop", Name: "app"}); tc.isKey {
			f.do(http.MethodPost, "/rest-apis/books/api-keys", fields{"name": "app", "apiKey": strings.Repeat("k", 40), "externalRefId": tc.record})
			key := &v1alpha1.ApiKey{ObjectMeta: meta}
			observer, key.Status.AtProvider = key, v1alpha1.ApiKeyObservation{ID: "app", ParentKind: "RestApi", ParentID: "books", Endpoint: f.gw.Endpoint()}
		} else {
			f.do(http.MethodPost, "/subscriptions", fields{"externalRefId": "id", "apiId": "books", "subscriptionToken": "SECRET"})
			s := &v1alpha1.Subscription{ObjectMeta: meta}
			observer, s.Status.AtProvider.ID, s.Status.AtProvider.Endpoint = s, "id", f.gw.Endpoint()
		}
		api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "books"}}
		api.Status.Deployed, api.Status.AtProvider.ID, api.Status.AtProvider.Endpoint = true, "books", f.gw.Endpoint()
		cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(api)
		if tc.isObserved {
			cluster.WithObjects(observer)
		}
		f.Cluster = cluster.Build()
		got := clitest.Run[Command](t, f.Options, "--endpoint", f.gw.URL(), "--skip", "resources,policies,permissions,approvals")
		for _, word := range []string{"export", "--take-over", "--cluster-id", "apiKeySecretRef", "managementPolicies", "shop/app"} {
			if want := strings.Contains(tc.want, word); got.Code != 1 || strings.Contains(got.Stdout, word) != want {
				t.Errorf("%s: want %s: %t, got %+v", name, word, want, got)
			}
		}
	}
}
