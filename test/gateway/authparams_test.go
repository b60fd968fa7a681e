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

package gateway

import (
	"fmt"
	"os"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// The gateway hides the params of an auth, and merges those of an update into them.
//
// contract: U7
func TestAuthParams(t *testing.T) {
	o := optionsFromEnvironment(t)
	if o.Gateway.URL == "" {
		o.Generation = emulator.InPlace
	} else if _, err := gateway.ArtifactsOf[gateway.AgentSpec](connect(t, o.Gateway)).List(t.Context()); err != nil || os.Getenv("GATEWAY_XDS") == "" {
		t.Skip("needs GATEWAY_XDS, and gateway 2026.09.24 or later")
	}
	w, users := startWithBackendUsers(t, o)
	// The first LLM provider and the RestApi have no auth.
	users = users[1:4]
	w.wantBackendKey(users, "stolen")

	const (
		fromSecret = `{"valueFrom": {"secretKeyRef": {"name": "backend", "key": "token"}}}`
		remove     = `"header": null, "valueSecretRef": null`
	)
	for _, form := range []string{`"type": "oauth2"`, `"type": "other", "policyName": "oauth2-generator"`, `"type": "api-key", "policyName": "oauth2-generator"`} {
		w.writeSecret("backend", "token", "first")
		w.patchAuth(users, form+", "+remove, `"bearerToken": `+fromSecret+`, "clientId": null`)
		w.awaitBackendLogin(users, "first")

		w.writeSecret("backend", "token", "second")
		w.awaitBackendLogin(users, "second")

		for _, clientID := range []string{"gateway", "other"} {
			w.patchAuth(users, form, fmt.Sprintf(`"bearerToken": null, "clientId": %q`, clientID))
			w.awaitBackendLogin(users, emulator.OAuth2Token(clientID, ""))
		}
		// The provider has deleted the secret, so the controller would not start if an auth still named it.
		w.restartController()
		w.awaitBackendLogin(users, emulator.OAuth2Token("other", ""))
	}
}

func (w *world) patchAuth(users []backendUser, fields, params string) {
	for _, u := range users {
		holder := "upstream"
		if _, isProxy := u.mg.(*v1alpha1.LlmProxy); isProxy {
			holder = "provider"
		}
		patch := fmt.Appendf(nil, `{"spec": {"forProvider": {%q: {"auth": {%s, "policyParams": {%s}}}}}}`, holder, fields, params)
		framework.Must(w.t, w.kube.Patch(w.ctx, u.mg, client.RawPatch(types.MergePatchType, patch)))
	}
}

func (w *world) awaitBackendLogin(users []backendUser, token string) {
	w.t.Helper()
	for _, u := range users {
		w.awaitApplied(u, corev1.ConditionTrue)
	}
	w.await(func() error {
		for _, r := range w.settledRouters() {
			for _, u := range users {
				if got := w.call(r, u.call()); r.config != nil && got.UpstreamHeader.Get("Authorization") != "Bearer "+token {
					return fmt.Errorf("a call to the %T gets %d and sends %v, want the token %q", u.mg, got.Status, got.UpstreamHeader, token)
				}
			}
		}
		return nil
	})
}
