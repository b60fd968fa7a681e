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

package contract

import (
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

func artifactNamed(name string) gatewayv1alpha1.ArtifactParameters {
	return gatewayv1alpha1.ArtifactParameters{DisplayName: name, Version: "v1.0", Context: new("/" + name)}
}

// backendWith returns a backend whose credential is the key "key" of a Secret.
func backendWith(secret string) gatewayv1alpha1.AuthenticatedUpstream {
	return gatewayv1alpha1.AuthenticatedUpstream{
		Upstream: gatewayv1alpha1.Upstream{URL: new("https://vendor.example.org")},
		Auth:     &gatewayv1alpha1.Auth{Header: "Authorization", ValueSecretRef: &gatewayv1alpha1.SecretKeyReference{Name: secret, Key: "key"}},
	}
}

var aiCollections = []emulator.Kind{emulator.MCPProxies, emulator.LLMProviders, emulator.LLMProxies}

// updatesAfter checks that a change causes exactly these updates of artifacts, and leaves none outdated.
func (w *world) updatesAfter(change func(), want map[emulator.Kind]int) {
	w.t.Helper()
	w.gw.ResetJournal()
	change()
	framework.Eventually(w.t, patience, fmt.Sprintf("the updates are %v", want), func() error {
		got := map[emulator.Kind]int{}
		for _, kind := range aiCollections {
			for _, r := range w.gw.Requests(emulator.Match{Method: http.MethodPut, Kind: kind}) {
				if r.Committed {
					got[kind]++
				}
			}
			for _, a := range w.gw.Artifacts(kind) {
				if a.Outdated {
					return fmt.Errorf("%s/%s is outdated", kind, a.Handle)
				}
			}
		}
		if !maps.Equal(got, want) {
			return fmt.Errorf("they are %v", got)
		}
		return nil
	})
}

// contract: L1, L5, L7, L8, L9
func TestAIGatewayLifeCycle(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		// With this interval, only a watch can bring a change in time.
		w.reconfigure(func(o *manager.Options) { o.Poll = time.Hour })
		secret, template := w.secret("vendor", map[string]string{"key": "first-vendor-key"}), w.template("acme")
		mcp := &gatewayv1alpha1.Mcp{ObjectMeta: w.named("tools"), Spec: gatewayv1alpha1.McpSpec{ManagedResourceSpec: w.spec(), ForProvider: gatewayv1alpha1.McpParameters{
			ArtifactParameters: artifactNamed("tools"), Upstream: backendWith("vendor"),
		}}}
		provider := &gatewayv1alpha1.LlmProvider{ObjectMeta: w.named("vendor"), Spec: gatewayv1alpha1.LlmProviderSpec{ManagedResourceSpec: w.spec(), ForProvider: gatewayv1alpha1.LlmProviderParameters{
			ArtifactParameters: artifactNamed("vendor"), Upstream: backendWith("vendor"), TemplateRef: &gatewayv1alpha1.Reference{Name: "acme"},
			AccessControl: gatewayv1alpha1.LlmAccessControl{Mode: gatewayv1alpha1.AccessModeAllowAll},
		}}}
		provider.Spec.ForProvider.GlobalPolicies = []gatewayv1alpha1.Policy{needsKey}
		key := &gatewayv1alpha1.ApiKey{ObjectMeta: w.named("chat"), Spec: gatewayv1alpha1.ApiKeySpec{ManagedResourceSpec: w.spec()}}
		key.Spec.ForProvider.Parent = gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.LlmProviderKind, IDRef: &gatewayv1alpha1.Reference{Name: "vendor"}}
		key.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "chat-key"}
		proxy := &gatewayv1alpha1.LlmProxy{ObjectMeta: w.named("chat"), Spec: gatewayv1alpha1.LlmProxySpec{ManagedResourceSpec: w.spec(), ForProvider: gatewayv1alpha1.LlmProxyParameters{
			ArtifactParameters: artifactNamed("chat"),
			Provider: gatewayv1alpha1.LlmProxyProvider{ID: "vendor", Auth: &gatewayv1alpha1.ProviderAuth{
				Auth: gatewayv1alpha1.Auth{Header: "X-API-Key"}, APIKeyRef: &gatewayv1alpha1.Reference{Name: "chat"},
			}},
		}}}
		framework.Create(w.t, w.kube, proxy, key, provider, mcp, secret)
		w.refused(proxy, gatewayv1alpha1.ReasonProviderMissing)
		w.refused(provider, gatewayv1alpha1.ReasonTemplateMissing)
		framework.Create(w.t, w.kube, template)
		w.ready(template, provider, key, proxy, mcp)

		chain := map[emulator.Kind]int{emulator.LLMProviders: 1, emulator.LLMProxies: 1}
		w.updatesAfter(func() {
			framework.Edit(w.t, w.kube, template, func(mg *llmTemplate) {
				mg.Spec.ForProvider.TotalTokens = &gatewayv1alpha1.ExtractionIdentifier{Location: "payload", Identifier: "$.all"}
			})
		}, chain)
		w.updatesAfter(func() {
			framework.Edit(w.t, w.kube, provider, func(mg *gatewayv1alpha1.LlmProvider) { mg.Spec.ForProvider.Context = new("/moved") })
		}, chain)
		for _, token := range []string{"first", "second"} {
			w.updatesAfter(func() {
				framework.Edit(w.t, w.kube, key, func(mg *gatewayv1alpha1.ApiKey) {
					metav1.SetMetaDataAnnotation(&mg.ObjectMeta, gatewayv1alpha1.AnnotationRotateToken, token)
				})
			}, map[emulator.Kind]int{emulator.LLMProxies: 1})
		}
		built, _ := w.gw.Artifact(emulator.LLMProxies, "chat")
		sent := built.Credentials["provider.auth"]
		if held, _ := w.gw.APIKeyWithValue(sent); held.Parent != "/llm-providers/vendor" || strings.Contains(fmt.Sprint(built.Stored), sent) {
			t.Errorf("the proxy has a key of %q, and is stored as %v", held.Parent, built.Stored)
		}
		w.updatesAfter(func() {
			framework.Edit(w.t, w.kube, secret, func(s *corev1.Secret) { s.Data["key"] = []byte("second-vendor-key") })
		}, map[emulator.Kind]int{emulator.LLMProviders: 1, emulator.MCPProxies: 1})
		for kind, handle := range map[emulator.Kind]string{emulator.LLMProxies: "chat", emulator.MCPProxies: "tools"} {
			if a := w.gw.CallWith(kind, handle, ""); a.Status != http.StatusOK || !strings.Contains(fmt.Sprint(a.UpstreamHeader), "second-vendor-key") {
				t.Errorf("a call to %s got %+v", handle, a)
			}
		}
		w.answers(emulator.LLMProviders, "vendor", http.StatusUnauthorized, "")

		w.ready(template, provider, key, proxy, mcp)
		w.gw.ResetJournal()
		w.reconfigure(nil)
		framework.Eventually(w.t, patience, "the gateway is polled", func() error {
			for _, kind := range aiCollections {
				if w.gw.Count(emulator.Match{Kind: kind, Lists: true}) < 3 {
					return errNotYet
				}
			}
			return nil
		})
		if n := w.writes(); n > 0 {
			t.Errorf("%d writes after a restart", n)
		}

		w.reconfigure(func(o *manager.Options) { o.Poll = time.Hour })
		framework.Delete(w.t, w.kube, secret, template, provider)
		w.says(template, xpv2.TypeSynced, corev1.ConditionFalse, `in use by LLM providers at the gateway: "vendor"`)
		w.says(provider, xpv2.TypeSynced, corev1.ConditionFalse, `in use by LLM proxies at the gateway: "chat"`)
		framework.Delete(w.t, w.kube, mcp, proxy, key)
		framework.Gone(w.t, w.kube, patience, mcp, proxy, key, provider, template)
		if left := len(w.gw.Secrets()) + len(w.gw.Templates()) + len(w.gw.Artifacts(emulator.MCPProxies)); left > 0 {
			t.Errorf("%d objects are left at the gateway", left)
		}
	})
}

// Helm, Kustomize and Argo CD write the Secret before the resource.
//
// contract: K8
func TestSecretPrecedesRefusedEdit(t *testing.T) {
	aloneIn(t, emulator.Legacy, func(t *testing.T, w *world) {
		secret := w.secret("vendor", map[string]string{"key": "key-of-vendor-a"})
		shared := &gatewayv1alpha1.ManagedSecret{ObjectMeta: w.named("shared"), Spec: gatewayv1alpha1.ManagedSecretSpec{ManagedResourceSpec: w.spec()}}
		shared.Spec.ForProvider.ValueSecretRef = &gatewayv1alpha1.SecretKeyReference{Name: "vendor", Key: "key"}
		mcp := func(name string) *gatewayv1alpha1.Mcp {
			return &gatewayv1alpha1.Mcp{ObjectMeta: w.named(name), Spec: gatewayv1alpha1.McpSpec{ManagedResourceSpec: w.spec(), ForProvider: gatewayv1alpha1.McpParameters{
				ArtifactParameters: artifactNamed(name), Upstream: backendWith("vendor"),
			}}}
		}
		users := []*gatewayv1alpha1.Mcp{mcp("own"), mcp("managed")}
		users[1].Spec.ForProvider.Upstream.Auth = &gatewayv1alpha1.Auth{Header: "Authorization", ValueManagedSecretRef: &gatewayv1alpha1.Reference{Name: "shared"}}
		framework.Create(w.t, w.kube, secret, shared, users[0], users[1])
		w.ready(shared, users[0], users[1])
		editAll := func(policies ...gatewayv1alpha1.Policy) {
			for _, user := range users {
				framework.Edit(w.t, w.kube, user, func(mg *gatewayv1alpha1.Mcp) {
					mg.Spec.ForProvider.Upstream.URL, mg.Spec.ForProvider.Policies = new("https://vendor-b.example.org"), policies
				})
			}
		}
		wantCalls := func(url, key string) {
			t.Helper()
			for _, user := range users {
				framework.Eventually(w.t, patience, user.Name+" sends "+key+" to "+url, func() error {
					if a := w.gw.CallWith(emulator.MCPProxies, user.Name, ""); !strings.HasPrefix(a.UpstreamURL, url) || a.UpstreamHeader.Get("Authorization") != key {
						return fmt.Errorf("got %+v", a)
					}
					return nil
				})
			}
		}

		framework.Edit(w.t, w.kube, secret, func(s *corev1.Secret) { s.Data["key"] = []byte("key-of-vendor-b") })
		editAll(gatewayv1alpha1.Policy{Name: "basic-ratelimit", Version: new("v9")})
		for _, o := range []resource.Managed{users[0], users[1], shared} {
			w.refused(o, gatewayv1alpha1.ReasonRefused)
		}
		w.gw.Restart()
		wantCalls("https://vendor.example.org", "key-of-vendor-a")

		editAll()
		wantCalls("https://vendor-b.example.org", "key-of-vendor-b")
	})
}
