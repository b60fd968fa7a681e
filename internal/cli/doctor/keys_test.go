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
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func TestKeysThatNothingChecks(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	keyed := []any{fields{"name": "api-key-auth", "version": "v1", "params": fields{"key": "X-Key", "in": "header"}}}
	f.addAPI("open", "/open", nil)
	f.addAPI("keyless", "/keyless", nil)
	f.addAPI("tokens", "/tokens", validated)
	f.addAPI("keyed", "/keyed", fields{"operations": []any{fields{"method": "GET", "path": "/health"}, fields{"method": "GET", "path": "/a", "policies": keyed}}})
	f.gw.AddLLMProvider("model", "openai")
	for _, parent := range []string{"rest-apis/open", "rest-apis/tokens", "rest-apis/keyed", "llm-providers/model"} {
		f.do(http.MethodPost, "/"+parent+"/api-keys", fields{"name": "app"})
	}
	_, lines := f.check(0, "--skip", "owners,resources")
	f.want(lines, "policies note model open tokens", "specs note model")

	cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme())
	for parent, endpoint := range map[string]string{"keyless": f.gw.Endpoint(), "keyed": f.gw.Endpoint(), "tokens": f.gw.Endpoint(), "open": "http://other.invalid"} {
		key := &v1alpha1.ApiKey{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "of-" + parent}}
		key.Spec.Suspended, key.Status.AtProvider = true, v1alpha1.ApiKeyObservation{ID: "gone", ParentKind: "RestApi", ParentID: parent, Endpoint: endpoint}
		cluster.WithObjects(key)
	}
	f.Cluster = cluster.Build()
	_, lines = f.check(1, "--skip", "owners,resources,permissions,approvals")
	f.want(lines, "policies error of-keyless", "policies note model open tokens", "specs note model")
}
