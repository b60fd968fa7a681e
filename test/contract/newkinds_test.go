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
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/kinds"
)

// An upgrade of the binary alone leaves an installation without the CRDs and permissions of new kinds.
//
// contract: T4
func TestUpgradeWithoutNewKinds(t *testing.T) {
	t.Parallel()
	root, err := controlplane.FindRoot()
	if err != nil {
		t.Fatal(err)
	}
	current, released := filepath.Join(root, "package", "crds"), t.TempDir()
	if err := os.CopyFS(released, os.DirFS(current)); err != nil {
		t.Fatal(err)
	}
	releasedKinds := []string{"restapis", "subscriptionplans", "subscriptions"}
	newKinds := slices.DeleteFunc(kinds.Managed(), func(plural string) bool { return slices.Contains(releasedKinds, plural) })
	if specified := slices.Sorted(maps.Keys(minimalSpecs)); !slices.Equal(specified, newKinds) {
		t.Fatalf("minimalSpecs has %v, but the new kinds are %v", specified, newKinds)
	}
	for _, plural := range newKinds {
		if err := os.Remove(filepath.Join(released, gatewayv1alpha1.Group+"_"+plural+".yaml")); err != nil {
			t.Fatal(err)
		}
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
	mayUse := func(resources ...string) rbacv1.PolicyRule {
		return rbacv1.PolicyRule{APIGroups: []string{gatewayv1alpha1.Group}, Resources: resources, Verbs: all}
	}
	crds := rbacv1.PolicyRule{APIGroups: []string{"apiextensions.k8s.io"}, Resources: all, Verbs: all}
	worlds := map[string]*world{}
	for user, more := range map[string][]rbacv1.PolicyRule{"all": {mayUse("*"), crds}, "no-crd-watch": {mayUse("*")}, "no-new-kinds": {crds}} {
		w := newWorldOn(t, plane, kube, emulator.Options{})
		framework.Create(w.t, w.kube, &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: user}, Rules: append(more,
			rbacv1.PolicyRule{APIGroups: []string{"", v1alpha1.Group}, Resources: all, Verbs: all},
			mayUse(releasedKinds...), mayUse("*/status"),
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
	forbidden := worlds["no-new-kinds"]
	grant := func(resources ...string) {
		framework.Edit(forbidden.t, forbidden.kube, &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: "no-new-kinds"}}, func(r *rbacv1.ClusterRole) { r.Rules = append(r.Rules, mayUse(resources...)) })
	}
	// Each of these two refers to kinds that stay forbidden.
	grant("llmprovidertemplates", "apikeys")
	forbidden.restart()
	forbidden.reconcilesReleasedKinds("without-permission")
	acme := forbidden.template("acme")
	framework.Create(forbidden.t, forbidden.kube, acme)
	forbidden.ready(acme)
	framework.Delete(forbidden.t, forbidden.kube, acme)
	framework.Gone(forbidden.t, forbidden.kube, patience, acme)
	forbidden.reconciles("apikeys", "early")

	grant("*")
	for _, w := range worlds {
		for _, plural := range newKinds {
			w.reconciles(plural, "late")
		}
	}
}

// minimalSpecs have a spec.forProvider that the API server admits, for each kind after the first release.
var minimalSpecs = map[string]string{
	"agents":               `{displayName: A, version: v1.0, upstream: {url: "http://a.example.org"}, a2a: {protocolVersion: "1.0", operationConfigs: {transports: [{protocolBinding: JSONRPC}]}}}`,
	"apikeys":              `{parent: {kind: LlmProxy, idRef: {name: none}}, apiKeySecretRef: {name: none}}`,
	"certificates":         `{certificateSecretRef: {name: none}}`,
	"graphqlapis":          `{displayName: G, version: v1, context: /g, upstream: {main: {url: "http://g.example.org"}}}`,
	"llmproviders":         `{displayName: P, version: v1.0, context: /p, templateRef: {name: none}, upstream: {url: "http://p.example.org"}, accessControl: {mode: allow_all}}`,
	"llmprovidertemplates": `{displayName: T}`,
	"llmproxies":           `{displayName: X, version: v1.0, context: /x, provider: {idRef: {name: none}}}`,
	"managedsecrets":       `{displayName: S, valueSecretRef: {name: none, key: value}}`,
	"mcps":                 `{displayName: M, version: v1.0, context: /m, upstream: {url: "http://m.example.org"}}`,
}

// reconciles creates a resource of a new kind, and waits until it has the condition Applied.
func (w *world) reconciles(plural, name string) {
	w.t.Helper()
	gvk, err := w.kube.RESTMapper().KindFor(gatewayv1alpha1.SchemeGroupVersion.WithResource(plural))
	if err != nil {
		w.t.Fatal(err)
	}
	objects, err := yamlfile.Parse(fmt.Appendf(nil,
		"apiVersion: %s\nkind: %s\nmetadata: {namespace: %s, name: %s}\nspec: {providerConfigRef: {kind: ProviderConfig, name: gateway}, forProvider: %s}",
		gvk.GroupVersion(), gvk.Kind, w.ns, name, minimalSpecs[plural]))
	if err != nil {
		w.t.Fatal(err)
	}
	framework.Create(w.t, w.kube, objects[0])
	framework.Eventually(w.t, patience, gvk.Kind+" is reconciled", func() error {
		if err := w.get(objects[0]); err != nil {
			return err
		}
		var status xpv2.ConditionedStatus
		if fieldpath.Pave(objects[0].Object).GetValueInto("status", &status) != nil || status.GetCondition(gatewayv1alpha1.TypeApplied).Reason == "" {
			return fmt.Errorf("its status is %+v", status)
		}
		return nil
	})
}

// reconcilesReleasedKinds also deletes a provider config, which counts its users of every kind.
func (w *world) reconcilesReleasedKinds(name string) {
	w.t.Helper()
	api, plan := w.api(name), w.plan(name, name)
	unused := &v1alpha1.ProviderConfig{ObjectMeta: w.named(name), Spec: v1alpha1.ProviderConfigSpec{
		ConnectionSettings: v1alpha1.ConnectionSettings{Endpoint: w.gw.URL()},
		Credentials:        v1alpha1.Credentials{Source: v1alpha1.CredentialsNone},
	}}
	framework.Create(w.t, w.kube, api, plan, unused)
	w.ready(api, plan)
	w.subscribed(name)
	framework.Eventually(w.t, patience, "the provider config has its finalizer", func() error {
		if err := w.get(unused); err != nil || len(unused.GetFinalizers()) > 0 {
			return err
		}
		return errNotYet
	})
	framework.Delete(w.t, w.kube, unused)
	framework.Gone(w.t, w.kube, patience, unused)
}
