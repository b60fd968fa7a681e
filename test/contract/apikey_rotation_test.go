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
	"net/http"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// guardedLLMProvider returns an LLM provider that asks for a key.
func (w *world) guardedLLMProvider(name string) *gatewayv1alpha1.LlmProvider {
	p := &gatewayv1alpha1.LlmProvider{ObjectMeta: w.named(name), Spec: gatewayv1alpha1.LlmProviderSpec{ManagedResourceSpec: w.spec()}}
	f := &p.Spec.ForProvider
	f.ArtifactParameters, f.Template, f.AccessControl.Mode = artifactNamed(name), "openai", gatewayv1alpha1.AccessModeAllowAll
	f.Upstream.URL, f.GlobalPolicies = new("https://vendor.example.org"), []gatewayv1alpha1.Policy{needsKey}
	return p
}

// proxyWithKey returns an LLM proxy that calls its provider with an ApiKey.
func (w *world) proxyWithKey(name, provider, key string) *gatewayv1alpha1.LlmProxy {
	p := &gatewayv1alpha1.LlmProxy{ObjectMeta: w.named(name), Spec: gatewayv1alpha1.LlmProxySpec{ManagedResourceSpec: w.spec()}}
	p.Spec.ForProvider.ArtifactParameters = artifactNamed(name)
	p.Spec.ForProvider.Provider = gatewayv1alpha1.LlmProxyProvider{IDRef: &gatewayv1alpha1.Reference{Name: provider}, Auth: &gatewayv1alpha1.ProviderAuth{
		Auth: gatewayv1alpha1.Auth{Header: "X-API-Key"}, APIKeyRef: &gatewayv1alpha1.Reference{Name: key},
	}}
	return p
}

// rotatingKey returns an ApiKey with spec.rotation and no overlap.
func (w *world) rotatingKey(name, parentKind, parent string) *gatewayv1alpha1.ApiKey {
	k := w.apiKey(name, gatewayv1alpha1.APIKeyParent{Kind: parentKind, IDRef: &gatewayv1alpha1.Reference{Name: parent}})
	k.Spec.Rotation = &gatewayv1alpha1.APIKeyRotation{}
	return k
}

func (w *world) rotateKey(k *gatewayv1alpha1.ApiKey, request string) {
	w.t.Helper()
	framework.Edit(w.t, w.kube, k, func(k *gatewayv1alpha1.ApiKey) {
		meta.AddAnnotations(k, map[string]string{gatewayv1alpha1.AnnotationRotateToken: request})
	})
}

// keyRotated waits for the end of a rotation and of its overlap.
func (w *world) keyRotated(k *gatewayv1alpha1.ApiKey, request string) {
	w.t.Helper()
	framework.Eventually(w.t, patience, "the rotation of "+k.Name+" has ended", func() error {
		now := &gatewayv1alpha1.ApiKey{ObjectMeta: w.named(k.Name)}
		err := w.get(now)
		if at := now.Status.AtProvider; at.HandledRotation != request || at.Retiring != nil {
			return fmt.Errorf("status is %+v", now.Status)
		}
		return err
	})
}

// contract: Y10
func TestOldKeyStaysForProxy(t *testing.T) {
	t.Parallel()
	const routerPoll = 100 * time.Millisecond
	w := newWorld(t, emulator.Options{RouterPoll: routerPoll})
	w.setEventPoll(routerPoll)
	provider, key := w.guardedLLMProvider("vendor"), w.rotatingKey("key", gatewayv1alpha1.LlmProviderKind, "vendor")
	healthy, stuck := w.proxyWithKey("healthy", "vendor", "key"), w.proxyWithKey("stuck", "vendor", "key")
	w.createReady(provider, key, healthy, stuck)
	old := w.workingValue("key", "")
	w.answers(emulator.LLMProxies, "healthy", http.StatusOK, "")
	w.answers(emulator.LLMProxies, "stuck", http.StatusOK, "")
	refused := 0
	stop := w.repeat(func() {
		for _, handle := range []string{"healthy", "stuck"} {
			if w.gw.CallWith(emulator.LLMProxies, handle, "").Status != http.StatusOK {
				refused++
			}
		}
	})
	setPolicies := func(policies ...gatewayv1alpha1.Policy) {
		framework.Edit(w.t, w.kube, stuck, func(p *gatewayv1alpha1.LlmProxy) { p.Spec.ForProvider.GlobalPolicies = policies })
	}

	setPolicies(gatewayv1alpha1.Policy{Name: "basic-ratelimit", Version: new("v9")})
	w.refused(stuck, gatewayv1alpha1.ReasonRefused)
	w.rotateKey(key, "1")
	w.says(key, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue, `the LLM proxies ["stuck"] lack`)
	w.rotateKey(key, "2")
	w.says(key, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse, "waits until the previous rotation has ended", `["stuck"]`)

	setPolicies()
	w.keyRotated(key, "2")
	w.answers(emulator.LLMProviders, "vendor", http.StatusUnauthorized, old)
	w.routerCaughtUp()
	if stop(); refused > 0 || len(w.gw.APIKeys()) != 1 {
		t.Errorf("%d calls were refused, and the keys are %+v", refused, w.gw.APIKeys())
	}
}

// contract: Y13
func TestProxyFollowsLeakedKey(t *testing.T) {
	t.Parallel()
	const routerPoll = 100 * time.Millisecond
	w := newWorld(t, emulator.Options{RouterPoll: routerPoll})
	w.setEventPoll(routerPoll)
	key := w.rotatingKey("key", gatewayv1alpha1.LlmProviderKind, "vendor")
	w.createReady(w.guardedLLMProvider("vendor"), key, w.proxyWithKey("proxy", "vendor", "key"))
	old := w.workingValue("key", "")
	w.answers(emulator.LLMProxies, "proxy", http.StatusOK, "")

	framework.Edit(w.t, w.kube, key, func(k *gatewayv1alpha1.ApiKey) {
		k.Annotations[gatewayv1alpha1.AnnotationLeaked] = leak.Fingerprint(old)
	})
	w.answers(emulator.LLMProviders, "vendor", http.StatusUnauthorized, old)
	w.workingValue("key", old)
	w.answers(emulator.LLMProxies, "proxy", http.StatusOK, "")
}
