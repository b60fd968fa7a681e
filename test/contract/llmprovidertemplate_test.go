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
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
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
	w.create(t)
	if message := w.refused(t, gatewayv1alpha1.ReasonRefused); !strings.Contains(message, text) {
		w.t.Errorf("%s: want %q in the message, got %q", t.GetName(), text, message)
	}
	w.delete(t)
	w.gone(t)
	if n := w.writes() - before; n > 0 {
		w.t.Errorf("%s: %d writes", t.GetName(), n)
	}
}

// contract: T1
func TestTemplateInUse(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		acme := w.template("acme")
		w.create(acme)
		w.ready(acme)
		for provider, template := range map[string]string{"chat": "acme", "dynamic": `acme{{ env "UNSET" }}`, "unrelated": "openai"} {
			if !w.gw.AddLLMProvider(provider, template) {
				t.Fatalf("cannot add %s", provider)
			}
		}
		w.delete(acme)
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
		w.gone(acme)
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
		w.create(openai)
		w.refused(openai, gatewayv1alpha1.ReasonRefused)
		edit(w, openai, func(mg *llmTemplate) {
			mg.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
		})
		w.says(openai, xpv2.TypeReady, corev1.ConditionTrue, "")
		if at := openai.Status.AtProvider; !at.BuiltIn || at.DisplayName != "OpenAI" {
			t.Errorf("atProvider: %+v", at)
		}
		w.delete(openai)
		w.gone(openai)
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
		w.create(acme)
		w.ready(acme)
		edit(w, acme, func(mg *llmTemplate) { mg.Spec.ForProvider.Version = ptr("v3.0") })
		if message := w.refused(acme, gatewayv1alpha1.ReasonImmutableField); !strings.Contains(message, `version is "v3.0", but the gateway has "v2.0"`) || w.writes() != 1 {
			t.Errorf("%d writes, message: %s", w.writes(), message)
		}
		edit(w, acme, func(mg *llmTemplate) {
			mg.Spec.ForProvider = gatewayv1alpha1.LlmProviderTemplateParameters{DisplayName: "Renamed"}
		})
		w.ready(acme)
		if at := acme.Status.AtProvider; at.DisplayName != "Renamed" || at.GroupID != "vendor" || at.Version != "v2.0" {
			t.Errorf("atProvider: %+v", at)
		}

		config := &v1alpha1.ProviderConfig{ObjectMeta: w.named("gateway")}
		edit(w, config, func(c *v1alpha1.ProviderConfig) { c.Spec.TemplateExpressions = v1alpha1.TemplateExpressionsDeny })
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
	w.create(plain)
	w.ready(plain)
	versioned.Spec.ForProvider.Version = ptr("v2.0")
	w.refusedWithoutWrites(versioned, "spec.forProvider.version")
	w.refusedWithoutWrites(w.template("openai"), "can only be observed")
}

// An upgrade of the binary alone leaves an installation without the kind's CRD and permissions.
//
// contract: T4
func TestUpgradeWithoutTemplates(t *testing.T) {
	t.Parallel()
	root, err := controlplane.FindRoot()
	if err != nil {
		t.Fatal(err)
	}
	current, released := filepath.Join(root, "package", "crds"), t.TempDir()
	if err := os.CopyFS(released, os.DirFS(current)); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(filepath.Join(released, gatewayv1alpha1.Group+"_llmprovidertemplates.yaml")); err != nil {
		t.Fatal(err)
	}
	plane, err := controlplane.Start(t.Context(), controlplane.Options{CRDs: []string{released}, NoControllers: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(plane.Stop)
	kube, err := client.New(plane.RESTConfig(), client.Options{Scheme: newScheme()})
	if err != nil {
		t.Fatal(err)
	}

	all := []string{"*"}
	templates := rbacv1.PolicyRule{APIGroups: []string{gatewayv1alpha1.Group}, Resources: all, Verbs: all}
	crds := rbacv1.PolicyRule{APIGroups: []string{"apiextensions.k8s.io"}, Resources: all, Verbs: all}
	worlds := map[string]*world{}
	for user, more := range map[string][]rbacv1.PolicyRule{"all": {templates, crds}, "no-crd-watch": {templates}, "no-templates": {crds}} {
		w := newWorldOn(t, plane, kube, emulator.Options{})
		w.create(&rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: user}, Rules: append(more,
			rbacv1.PolicyRule{APIGroups: []string{"", v1alpha1.Group}, Resources: all, Verbs: all},
			rbacv1.PolicyRule{APIGroups: []string{gatewayv1alpha1.Group}, Resources: []string{"restapis", "subscriptionplans", "subscriptions", "*/status"}, Verbs: all},
		)}, &rbacv1.ClusterRoleBinding{
			ObjectMeta: metav1.ObjectMeta{Name: user},
			RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: user},
			Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: user}},
		})
		w.impersonate, worlds[user] = user, w
		w.restart()
		w.reconcilesReleasedKinds("without-crd")
	}

	if err := plane.InstallCRDs(t.Context(), current); err != nil {
		t.Fatal(err)
	}
	forbidden := worlds["no-templates"]
	forbidden.restart()
	forbidden.reconcilesReleasedKinds("without-permission")
	edit(forbidden, &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: "no-templates"}}, func(r *rbacv1.ClusterRole) { r.Rules = append(r.Rules, templates) })
	for _, w := range worlds {
		acme := w.template("acme")
		w.create(acme)
		w.ready(acme)
	}
}

// reconcilesReleasedKinds also deletes a provider config, which counts its users of every kind.
func (w *world) reconcilesReleasedKinds(name string) {
	w.t.Helper()
	api, plan := w.api(name), w.plan(name, name)
	unused := &v1alpha1.ProviderConfig{ObjectMeta: w.named(name), Spec: v1alpha1.ProviderConfigSpec{
		ConnectionSettings: v1alpha1.ConnectionSettings{Endpoint: w.gw.URL()},
		Credentials:        v1alpha1.Credentials{Source: v1alpha1.CredentialsNone},
	}}
	w.create(api, plan, unused)
	w.ready(api, plan)
	w.subscribed(name)
	w.eventually("the provider config has its finalizer", func() error {
		if err := w.get(unused); err != nil || len(unused.GetFinalizers()) > 0 {
			return err
		}
		return errNotYet
	})
	w.delete(unused)
	w.gone(unused)
}
