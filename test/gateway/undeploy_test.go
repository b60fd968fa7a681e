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
	"context"
	secure "crypto/rand"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// A backendUser is an artifact that sends the Secret "backend" in the header X-Backend.
type backendUser struct {
	mg           v1alpha1.Managed
	method, path string
	remove       func(ctx context.Context, handle string) error
}

// contract: O6
func TestUndeployBesideMissingSecret(t *testing.T) {
	w, users := startWithBackendUsers(t, optionsFromEnvironment(t))
	// The first LLM provider stays, so that only its own undeploy can close the proxy.
	closing := users[1:]
	w.wantBackendKey(closing, "stolen")

	framework.Delete(w.t, w.kube, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "backend"}})
	for _, u := range closing {
		w.awaitApplied(u, corev1.ConditionFalse)
	}
	w.setDeploymentState(closing, v1alpha1.DeploymentStateUndeployed)
	for _, u := range closing {
		w.awaitApplied(u, corev1.ConditionFalse)
	}
	for _, r := range w.settledRouters() {
		for _, u := range closing {
			if got := w.call(r, u.call()).Status; got != http.StatusNotFound {
				t.Errorf("a call to the undeployed %T gets %d, want 404", u.mg, got)
			}
		}
	}

	w.writeSecret("backend", "token", "renewed")
	w.setDeploymentState(closing, v1alpha1.DeploymentStateDeployed)
	w.wantBackendKey(closing, "renewed")
}

// startWithBackendUsers applies the backendUsers, and a Secret with the value "stolen".
func startWithBackendUsers(t *testing.T, o sandbox.Options) (w *world, users []backendUser) {
	ctx, stop := signal.NotifyContext(t.Context(), os.Interrupt)
	t.Cleanup(stop)
	w = &world{t: t, ctx: ctx, prefix: "test-gateway-" + strings.ToLower(secure.Text()[:6])}
	t.Cleanup(func() { w.tidyBackendUsers(users) }) // This runs after the provider has stopped.
	w.start(o)
	w.configure(w.Gateway.URL)
	users = w.backendUsers()
	w.writeSecret("backend", "token", "stolen")
	for _, u := range users {
		framework.Create(w.t, w.kube, u.mg)
	}
	return w, users
}

func (u backendUser) call() emulator.Call {
	return emulator.Call{Method: u.method, Path: "/" + u.mg.GetName() + u.path}
}

// backendUsers returns an LLM provider without a credential, and then an artifact of each kind of gateway 1.2.0.
func (w *world) backendUsers() []backendUser {
	named := func() (metav1.ObjectMeta, v1alpha1.ArtifactParameters) {
		name := w.newName(w.prefix)
		return metav1.ObjectMeta{Namespace: namespace, Name: name}, v1alpha1.ArtifactParameters{DisplayName: name, Version: "v1.0", Context: new("/" + name)}
	}
	auth := v1alpha1.Auth{Type: v1alpha1.AuthTypeAPIKey, Header: "X-Backend", ValueSecretRef: &v1alpha1.SecretKeyReference{Name: "backend", Key: "token"}}

	open, llm, proxy, mcp := &v1alpha1.LlmProvider{}, &v1alpha1.LlmProvider{}, &v1alpha1.LlmProxy{}, &v1alpha1.Mcp{}
	for _, mg := range []*v1alpha1.LlmProvider{open, llm} {
		p := &mg.Spec.ForProvider
		mg.ObjectMeta, p.ArtifactParameters = named()
		p.Template, p.Upstream.URL, p.AccessControl.Mode = "openai", new(backend()), v1alpha1.AccessModeAllowAll
	}
	llm.Spec.ForProvider.Upstream.Auth = auth.DeepCopy()
	proxy.ObjectMeta, proxy.Spec.ForProvider.ArtifactParameters = named()
	proxy.Spec.ForProvider.Provider = v1alpha1.LlmProxyProvider{IDRef: &v1alpha1.Reference{Name: open.Name}, Auth: &v1alpha1.ProviderAuth{Auth: auth}}
	mcp.ObjectMeta, mcp.Spec.ForProvider.ArtifactParameters = named()
	mcp.Spec.ForProvider.Upstream.URL, mcp.Spec.ForProvider.Upstream.Auth = new(backend()), auth.DeepCopy()

	p := w.newParent(gateway.KindRestAPI, life.Keys, 1)
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: p.Handle}, Spec: v1alpha1.RestApiSpec{ForProvider: p.restAPI()}}
	api.Spec.ForProvider.Policies = []v1alpha1.Policy{life.AwaitSecret("backend")}

	return []backendUser{
		{open, http.MethodPost, "/chat/completions", w.client.LLMProviders().Delete},
		{llm, http.MethodPost, "/chat/completions", w.client.LLMProviders().Delete},
		{proxy, http.MethodPost, "/chat/completions", w.client.LLMProxies().Delete},
		{mcp, http.MethodPost, "/mcp", w.client.MCPs().Delete},
		{api, http.MethodGet, pathOf(0), w.client.DeleteRestAPI},
	}
}

func (w *world) setDeploymentState(users []backendUser, state v1alpha1.DeploymentState) {
	for _, u := range users {
		framework.Must(w.t, w.kube.Patch(w.ctx, u.mg, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"forProvider":{"deploymentState":%q}}}`, state))))
	}
}

// awaitApplied also waits until the provider has seen the latest spec, and no undeploy is pending.
func (w *world) awaitApplied(u backendUser, want corev1.ConditionStatus) {
	w.await(func() error {
		w.read(u.mg.GetName(), u.mg)
		status := u.mg.CommonStatus()
		if u.mg.GetCondition(v1alpha1.TypeApplied).Status != want || *status.ObservedGeneration != u.mg.GetGeneration() || status.UndeployPending {
			return fmt.Errorf("the %T has not settled with Applied=%s: %s", u.mg, want, u.mg.GetCondition(xpv2.TypeSynced).Message)
		}
		return nil
	})
}

func (w *world) wantBackendKey(users []backendUser, want string) {
	for _, u := range users {
		w.awaitApplied(u, corev1.ConditionTrue)
	}
	for _, r := range w.settledRouters() {
		for _, u := range users {
			if got := w.call(r, u.call()); got.Status != http.StatusOK || r.config != nil && got.UpstreamHeader.Get("X-Backend") != want {
				w.t.Fatalf("a call to the %T gets %d and sends %v, want 200 and the key %q", u.mg, got.Status, got.UpstreamHeader, want)
			}
		}
	}
}

// tidyBackendUsers deletes each artifact before its secrets, without which the gateway could not start.
func (w *world) tidyBackendUsers(users []backendUser) {
	if len(users) == 0 || w.Emulator != nil {
		return
	}
	ctx := context.WithoutCancel(w.ctx)
	for _, u := range slices.Backward(users) {
		if err := u.remove(ctx, u.mg.GetName()); err != nil && !gateway.IsNotFound(err) {
			w.t.Errorf("%s is left at the gateway: %v", u.mg.GetName(), err)
			return
		}
	}
	secrets, err := w.client.ListManagedSecrets(ctx)
	for _, secret := range secrets {
		if err == nil && strings.Contains(secret.DisplayName, w.prefix) {
			err = w.client.DeleteManagedSecret(ctx, secret.Name)
		}
	}
	if err != nil {
		w.t.Errorf("secrets are left at the gateway: %v", err)
	}
}
