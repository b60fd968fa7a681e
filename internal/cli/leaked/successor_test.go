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

package leaked

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// The command promises a new key exactly if the provider then publishes one that the router accepts.
//
// contract: I2
func TestPromiseOfANewKey(t *testing.T) {
	for name, tc := range map[string]struct {
		edit func(*v1alpha1.ApiKey)
		want string
	}{
		"Healthy":   {func(*v1alpha1.ApiKey) {}, "Check that the ApiKey becomes Ready."},
		"Dangling":  {func(k *v1alpha1.ApiKey) { k.Spec.ForProvider.Parent.IDRef.Name = "typo" }, `idRef names RestApi "typo"`},
		"Suspended": {func(k *v1alpha1.ApiKey) { k.Spec.Suspended = true }, "spec.suspended is true"},
		"NoCreate": {func(k *v1alpha1.ApiKey) {
			k.Spec.ManagementPolicies = xpv2.ManagementPolicies{"Observe", "Update", "Delete", "LateInitialize"}
		}, "add Create"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := scenario.NewProvider(t, scenario.Options{}, scenario.ControllerOf(restapi.Kind), scenario.ControllerOf(apikey.Kind))
			api, key, at := &v1alpha1.RestApi{}, &v1alpha1.ApiKey{}, client.ObjectKey{Namespace: "default", Name: "books"}
			const common = "{metadata: {namespace: default, name: books}, spec: {managementPolicies: ['*'], providerConfigRef: {kind: ClusterProviderConfig, name: default}, "
			framework.Must(t, yaml.Unmarshal([]byte(common+"forProvider: {displayName: Books, version: v1.0, context: /books, upstream: {main: {url: 'http://b'}}, "+
				"operations: [{method: GET, path: /}], policies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]}}}"), api))
			framework.Must(t, yaml.Unmarshal([]byte(common+"writeConnectionSecretToRef: {name: books}, forProvider: {parent: {kind: RestApi, idRef: {name: books}}}}}"), key))
			p.Add(api, key)
			reconcile := func(times int) {
				for range times {
					p.Advance(time.Minute)
					p.Reconcile[v1alpha1.RestApiKind](at)
					p.Reconcile[v1alpha1.ApiKeyKind](at)
				}
			}
			published := func() (value string, passes bool) {
				s := &corev1.Secret{}
				framework.Must(t, p.Kube.Get(t.Context(), at, s))
				value = string(s.Data[v1alpha1.DefaultAPIKeyKey])
				return value, p.Gateway.CallWith("rest-apis", "books", value).Status == http.StatusOK
			}
			reconcile(4)
			leaked, passes := published()
			if !passes {
				t.Fatal("the first key does not pass")
			}
			framework.Must(t, p.Kube.Get(t.Context(), at, key))
			tc.edit(key)
			key.Generation++
			framework.Must(t, p.Kube.Update(t.Context(), key))
			reconcile(3)

			// The provider takes one step for each look that the command takes.
			cluster := interceptor.NewClient(p.Kube, interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
				reconcile(1)
				return c.Get(ctx, key, o, opts...)
			}})
			got := clitest.Run[Command](t, clitest.Options{Cluster: cluster, Stdin: leaked})
			reconcile(4)
			_, passes = published()
			if promised := strings.Contains(got.Stdout, "\n  The provider writes a new value"); got.Code != 0 || promised != passes || !strings.Contains(got.Stdout, tc.want) {
				t.Errorf("a new key passes: %t; want %q, got %+v", passes, tc.want, got)
			}
		})
	}
}
