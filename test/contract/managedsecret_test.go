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
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const vendorSecret = "vendor"

func (w *world) managedSecret(name string) *gatewayv1alpha1.ManagedSecret {
	s := &gatewayv1alpha1.ManagedSecret{ObjectMeta: w.named(name)}
	s.Spec.ManagedResourceSpec = w.spec()
	s.Spec.ForProvider.ValueSecretRef = &gatewayv1alpha1.SecretKeyReference{Name: vendorSecret, Key: "key"}
	return s
}

func (w *world) apiWithParameter(name, json string) *gatewayv1alpha1.RestApi {
	api := w.api(name)
	api.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{{Name: "set-headers", Params: &runtime.RawExtension{Raw: []byte(`{"value":` + json + `}`)}}}
	return api
}

// secretsAre waits until the gateway has n secrets, all with one value, and has rebuilt their users.
func (w *world) secretsAre(n int, value string) {
	w.t.Helper()
	framework.Eventually(w.t, patience, "the secrets are applied", func() error {
		all := w.gw.Secrets()
		for _, s := range all {
			if s.Value != value {
				return fmt.Errorf("%s is %q", s.Handle, s.Value)
			}
		}
		for _, a := range append(w.gw.Artifacts(emulator.RestAPIs), w.gw.Artifacts(emulator.LLMProviders)...) {
			if a.Outdated {
				return fmt.Errorf("%s is outdated", a.Handle)
			}
		}
		if len(all) != n {
			return fmt.Errorf("there are %d secrets", len(all))
		}
		return nil
	})
}

// contract: K3, K4, K7, A10
func TestSecretsLifeCycle(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		const fromSecret = `{"valueFrom":{"secretKeyRef":{"name":"vendor","key":"key"}}}`
		source, shared := w.secret(vendorSecret, map[string]string{"key": "first"}), w.managedSecret("shared")
		one, two := w.apiWithParameter("one", fromSecret), w.apiWithParameter("two", fromSecret)
		framework.Create(w.t, w.kube, shared, one, two)
		w.refused(shared, gatewayv1alpha1.ReasonValueSecretMissing)
		w.refused(one, gatewayv1alpha1.ReasonValueSecretMissing)
		framework.Create(w.t, w.kube, source)
		w.ready(shared, one, two)

		for _, s := range w.gw.Secrets() {
			w.gw.Do(http.MethodDelete, "/secrets/"+s.Handle, nil)
		}
		w.secretsAre(3, "first")

		// Idle, each list of APIs comes with one list of secrets, and nothing else.
		w.polled("one", 3)
		w.gw.ResetJournal()
		w.polled("one", 6)
		if n, polls := w.gw.Count(emulator.Match{Kind: emulator.Secrets}), w.gw.Count(looks(w.gw, "one")); n > polls+2 || w.writes() > 0 {
			t.Errorf("%d requests for secrets and %d writes in %d polls", n, w.writes(), polls)
		}

		// No poll helps with a rotation.
		w.reconfigure(func(o *manager.Options) { o.Poll = time.Hour })
		began := time.Now()
		framework.Edit(w.t, w.kube, source, func(s *corev1.Secret) { s.Data["key"] = []byte("second") })
		w.secretsAre(3, "second")
		t.Logf("a restart and the rotation took %s", time.Since(began))
		if n := w.gw.Count(emulator.Match{Method: http.MethodPut, Kind: emulator.RestAPIs}); n != 2 || w.writes() != 5 {
			t.Errorf("%d updates of APIs in %d writes, want 2 in 5", n, w.writes())
		}

		byHandle := w.apiWithParameter("by-handle", `"{{ secret \"shared\" }}"`)
		framework.Create(w.t, w.kube, byHandle)
		w.ready(byHandle)
		framework.Delete(w.t, w.kube, source, shared, one, two)
		w.says(shared, xpv2.TypeSynced, corev1.ConditionFalse, `RestApi "by-handle"`)
		framework.Delete(w.t, w.kube, byHandle)
		framework.Gone(w.t, w.kube, patience, shared, one, two, byHandle)
		w.secretsAre(0, "")
	})
}

func (w *world) providerWithManagedSecret(name, secret string) *gatewayv1alpha1.LlmProvider {
	p := &gatewayv1alpha1.LlmProvider{ObjectMeta: w.named(name)}
	p.Spec.ManagedResourceSpec = w.spec()
	raw := fmt.Sprintf(`{"displayName":%q,"version":"v1.0","template":"openai","accessControl":{"mode":"allow_all"},
		"upstream":{"url":"https://example.org","auth":{"header":"Authorization","valuePrefix":"Bearer ","valueManagedSecretRef":{"name":%q}}}}`, name, secret)
	if err := json.Unmarshal([]byte(raw), &p.Spec.ForProvider); err != nil {
		w.t.Fatal(err)
	}
	return p
}

// contract: K3, K5, K6
func TestManagedSecretInAuth(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		framework.Edit(w.t, w.kube, &v1alpha1.ProviderConfig{ObjectMeta: w.named("gateway")}, func(c *v1alpha1.ProviderConfig) { c.Spec.TemplateExpressions = v1alpha1.TemplateExpressionsDeny })
		w.reconfigure(func(o *manager.Options) { o.Poll = time.Hour })

		// A tenant cannot use a secret that its ManagedSecret only observes.
		w.gw.AddSecret("theirs", "value-of-another-team")
		observer, curious := w.managedSecret("theirs"), w.providerWithManagedSecret("curious", "theirs")
		observer.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
		framework.Create(w.t, w.kube, observer, curious)
		if message := w.refused(curious, gatewayv1alpha1.ReasonRefused); !strings.Contains(message, "did not write the value") || w.writes() > 0 {
			t.Errorf("%d writes, message: %s", w.writes(), message)
		}
		framework.Delete(w.t, w.kube, observer, curious)
		framework.Gone(w.t, w.kube, patience, observer, curious)
		w.gw.Do(http.MethodDelete, "/secrets/theirs", nil)

		source, shared, chat := w.secret(vendorSecret, map[string]string{"key": "first"}), w.managedSecret("shared"), w.providerWithManagedSecret("chat", "shared")
		framework.Create(w.t, w.kube, source, chat)
		w.refused(chat, gatewayv1alpha1.ReasonSecretMissing)
		framework.Create(w.t, w.kube, shared)
		w.ready(shared, chat)
		w.gw.ResetJournal()
		began := time.Now()
		framework.Edit(w.t, w.kube, source, func(s *corev1.Secret) { s.Data["key"] = []byte("second") })
		w.secretsAre(1, "second")
		t.Logf("the rotation took %s", time.Since(began))

		framework.Delete(w.t, w.kube, shared)
		w.says(shared, xpv2.TypeSynced, corev1.ConditionFalse, `could not start without it: LlmProvider "chat"`)
		if a, _ := w.gw.Artifact(emulator.LLMProviders, "chat"); a.Credentials["upstream.auth"] != "Bearer second" || w.writes() != 2 {
			t.Errorf("%d writes, credentials %q", w.writes(), a.Credentials)
		}
		framework.Delete(w.t, w.kube, chat)
		framework.Gone(w.t, w.kube, patience, chat, shared)
		w.secretsAre(0, "")
	})
}
