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
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

type llmTemplate = gatewayv1alpha1.LlmProviderTemplate

func (w *world) template(name string, policies ...xpv2.ManagementAction) *llmTemplate {
	t := &llmTemplate{ObjectMeta: w.named(name)}
	t.Spec.ManagedResourceSpec, t.Spec.ForProvider.DisplayName = w.spec(), name
	t.Spec.ManagementPolicies = policies
	return t
}

// refusedWithoutWrites creates a template, and checks that it is refused and nothing is sent.
func (w *world) refusedWithoutWrites(t *llmTemplate, text string) {
	w.t.Helper()
	before := w.writes()
	framework.Create(w.t, w.kube, t)
	if message := w.refused(t, gatewayv1alpha1.ReasonRefused); !strings.Contains(message, text) {
		w.t.Errorf("%s: want %q in the message, got %q", t.GetName(), text, message)
	}
	framework.Delete(w.t, w.kube, t)
	framework.Gone(w.t, w.kube, patience, t)
	if n := w.writes() - before; n > 0 {
		w.t.Errorf("%s: %d writes", t.GetName(), n)
	}
}

// contract: T1
func TestTemplateInUse(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		acme := w.template("acme")
		framework.Create(w.t, w.kube, acme)
		w.ready(acme)
		for provider, template := range map[string]string{"chat": "acme", "dynamic": `acme{{ env "UNSET" }}`, "unrelated": "openai"} {
			if !w.gw.AddLLMProvider(provider, template) {
				t.Fatalf("cannot add %s", provider)
			}
		}
		framework.Delete(w.t, w.kube, acme)
		w.says(acme, xpv2.TypeSynced, corev1.ConditionFalse, `in use by LLM providers at the gateway: "chat", "dynamic" (`)
		w.gw.DeleteLLMProvider("chat")
		w.says(acme, xpv2.TypeSynced, corev1.ConditionFalse, `at the gateway: "dynamic" (`)

		heal := w.gw.Inject(emulator.Always(emulator.Match{Method: http.MethodGet, Kind: emulator.LLMProviders}, emulator.Status(http.StatusInternalServerError, "down")))
		w.gw.DeleteLLMProvider("dynamic")
		w.says(acme, xpv2.TypeSynced, corev1.ConditionFalse, "cannot list the LlmProviders")
		if _, ok := w.gw.Template("acme"); !ok {
			t.Fatal("the template was deleted")
		}
		heal()
		framework.Gone(w.t, w.kube, patience, acme)
		if _, ok := w.gw.Template("acme"); ok {
			t.Error("the template is left at the gateway")
		}
	})
}

// contract: T2
func TestBuiltInTemplate(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		takeover, imported := w.template("anthropic"), w.template("imported", xpv2.ManagementActionObserve, xpv2.ManagementActionDelete)
		takeover.Spec.AdoptionPolicy = gatewayv1alpha1.HandleAdoptionTakeover
		meta.SetExternalName(imported, "gemini")
		w.gw.Do(http.MethodDelete, "/llm-provider-templates/mistralai", nil)
		for _, mg := range []*llmTemplate{takeover, imported, w.template("mistralai")} {
			w.refusedWithoutWrites(mg, "can only be observed")
		}

		copied := w.template("copied")
		copied.Spec.ForProvider.ManagedBy = new("wso2")
		w.refusedWithoutWrites(copied, "spec.forProvider.managedBy")

		openai := w.template("openai")
		framework.Create(w.t, w.kube, openai)
		w.refused(openai, gatewayv1alpha1.ReasonRefused)
		framework.Edit(w.t, w.kube, openai, func(mg *llmTemplate) {
			mg.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
		})
		w.says(openai, xpv2.TypeReady, corev1.ConditionTrue, "")
		if at := openai.Status.AtProvider; !at.BuiltIn || at.DisplayName != "OpenAI" {
			t.Errorf("atProvider: %+v", at)
		}
		framework.Delete(w.t, w.kube, openai)
		framework.Gone(w.t, w.kube, patience, openai)
		if n := w.writes(); n > 0 {
			t.Errorf("%d writes", n)
		}
	})
}

// contract: T3
func TestTemplateFields(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		acme := w.template("acme")
		acme.Spec.ForProvider.GroupID, acme.Spec.ForProvider.Version = ptr("vendor"), ptr("v2.0")
		framework.Create(w.t, w.kube, acme)
		w.ready(acme)
		framework.Edit(w.t, w.kube, acme, func(mg *llmTemplate) { mg.Spec.ForProvider.Version = ptr("v3.0") })
		if message := w.refused(acme, gatewayv1alpha1.ReasonImmutableField); !strings.Contains(message, `version is "v3.0", but the gateway has "v2.0"`) || w.writes() != 1 {
			t.Errorf("%d writes, message: %s", w.writes(), message)
		}
		framework.Edit(w.t, w.kube, acme, func(mg *llmTemplate) {
			mg.Spec.ForProvider = gatewayv1alpha1.LlmProviderTemplateParameters{DisplayName: "Renamed"}
		})
		w.ready(acme)
		if at := acme.Status.AtProvider; at.DisplayName != "Renamed" || at.GroupID != "vendor" || at.Version != "v2.0" {
			t.Errorf("atProvider: %+v", at)
		}

		config := &v1alpha1.ProviderConfig{ObjectMeta: w.named("gateway")}
		framework.Edit(w.t, w.kube, config, func(c *v1alpha1.ProviderConfig) { c.Spec.TemplateExpressions = v1alpha1.TemplateExpressionsDeny })
		w.restart() // The new provider's cache has the edit.
		curious := w.template("curious")
		curious.Spec.ForProvider.TotalTokens = &gatewayv1alpha1.ExtractionIdentifier{Location: "header", Identifier: `x-{{ env "NAME" }}`}
		w.refusedWithoutWrites(curious, "spec.forProvider.totalTokens.identifier")
	})
}

// contract: T3
func TestTemplateOnGateway110(t *testing.T) {
	t.Parallel()
	w := newWorld(t, emulator.Options{Version: emulator.Version110})
	plain, versioned := w.template("plain"), w.template("versioned")
	framework.Create(w.t, w.kube, plain)
	w.ready(plain)
	versioned.Spec.ForProvider.Version = ptr("v2.0")
	w.refusedWithoutWrites(versioned, "spec.forProvider.version")
	w.refusedWithoutWrites(w.template("openai"), "can only be observed")
}
