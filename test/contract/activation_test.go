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
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/kinds"
)

// An installation may activate only some kinds, and the others later.
//
// contract: T4
func TestKindsActivatedLater(t *testing.T) {
	t.Parallel()
	root, err := controlplane.FindRoot()
	if err != nil {
		t.Fatal(err)
	}
	current, activated := filepath.Join(root, "package", "crds"), t.TempDir()
	if err := os.CopyFS(activated, os.DirFS(current)); err != nil {
		t.Fatal(err)
	}
	firstKinds := []string{"restapis", "subscriptionplans", "subscriptions"}
	laterKinds := slices.DeleteFunc(kinds.Managed(), func(plural string) bool { return slices.Contains(firstKinds, plural) })
	if specified := slices.Sorted(maps.Keys(minimalSpecs)); !slices.Equal(specified, laterKinds) {
		t.Fatalf("minimalSpecs has %v, but the later kinds are %v", specified, laterKinds)
	}
	for _, plural := range laterKinds {
		if err := os.Remove(filepath.Join(activated, gatewayv1alpha1.Group+"_"+plural+".yaml")); err != nil {
			t.Fatal(err)
		}
	}
	plane, err := controlplane.Start(t.Context(), controlplane.Options{CRDs: []string{activated}, NoControllers: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(plane.Stop)
	kube, err := client.New(plane.RESTConfig(), client.Options{Scheme: newScheme()})
	if err != nil {
		t.Fatal(err)
	}

	w := newWorldOn(t, plane, kube, emulator.Options{})
	w.restart()
	w.reconcilesFirstKinds("first")

	if err := plane.InstallCRDs(t.Context(), current); err != nil {
		t.Fatal(err)
	}
	for _, plural := range laterKinds {
		w.reconciles(plural, "late")
	}
}

// minimalSpecs have a spec.forProvider that the API server admits, for each kind that is activated later.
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

// reconciles creates a resource of such a kind, and waits until it has the condition Applied.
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

// reconcilesFirstKinds also deletes a provider config, which counts its users of every kind.
func (w *world) reconcilesFirstKinds(name string) {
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
