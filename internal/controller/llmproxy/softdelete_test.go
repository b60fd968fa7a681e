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

package llmproxy_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovider"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovidertemplate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmproxy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: R18
func TestAProviderStaysForItsSoftDeletedProxy(t *testing.T) {
	const customersKey = "the-key-that-a-customer-has-had-for-years"
	manifests := func() (*v1alpha1.LlmProviderTemplate, *v1alpha1.LlmProvider, *v1alpha1.LlmProxy) {
		template, provider, proxy := &v1alpha1.LlmProviderTemplate{}, &v1alpha1.LlmProvider{}, &v1alpha1.LlmProxy{}
		for name, mg := range map[string]resource.Managed{"shape": template, "model": provider, "chat": proxy} {
			mg.SetNamespace("shop")
			mg.SetName(name)
			mg.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionAll})
		}
		template.Spec.ForProvider.DisplayName = "Shape"
		p := &provider.Spec.ForProvider
		p.DisplayName, p.Version, p.Context, p.Template = "Model", "v1.0", new("/model"), "shape"
		p.Upstream.URL, p.AccessControl.Mode = new("https://model.example.org"), "allow_all"
		x := &proxy.Spec.ForProvider
		x.DisplayName, x.Version, x.Context, x.Provider.IDRef = "Chat", "v1.0", new("/chat"), &v1alpha1.Reference{Name: "model"}
		return template, provider, proxy
	}
	m := scenario.NewManager(t, scenario.Options{},
		scenario.Scheduled(llmprovidertemplate.Kind), scenario.Scheduled(llmprovider.Kind), scenario.Scheduled(llmproxy.Kind), scenario.Scheduled(apikey.Kind))
	wantCalls := func(want int) {
		t.Helper()
		for kind, handle := range map[emulator.Kind]string{emulator.LLMProviders: "model", emulator.LLMProxies: "chat"} {
			if got := m.Gateway.CallWith(kind, handle, customersKey).Status; got != want {
				t.Fatalf("a call to %s gets %d, want %d", handle, got, want)
			}
		}
	}
	template, provider, proxy := manifests()
	m.Add(template, provider, proxy)
	m.Settle()
	m.Gateway.AddAPIKey("/llm-proxies/chat", "by-hand", customersKey)
	wantCalls(http.StatusOK)

	for _, o := range []client.Object{template, provider, proxy} {
		framework.Must(t, m.Kube.Delete(t.Context(), o))
	}
	m.Run(2 * time.Second)
	wantCalls(http.StatusNotFound)
	for _, o := range []client.Object{provider, proxy} {
		if m.Kube.Get(t.Context(), client.ObjectKeyFromObject(o), o) == nil {
			t.Errorf("the %T stays", o)
		}
	}
	m.RunOnePoll()
	if m.Kube.Get(t.Context(), client.ObjectKeyFromObject(template), template) == nil {
		t.Errorf("the template stays: %s", template.GetCondition(xpv2.TypeSynced).Message)
	}
	if err := m.Gateway.CanRestart(); err != nil {
		t.Errorf("the gateway cannot restart: %v", err)
	}

	template, provider, proxy = manifests()
	m.Add(template, provider, proxy)
	m.Run(2 * time.Second)
	wantCalls(http.StatusOK)
	if _, exists := m.Gateway.APIKeyWithValue(customersKey); !exists {
		t.Error("the customer's key is gone")
	}
}
