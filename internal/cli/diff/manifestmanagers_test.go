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

package diff

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"
	"k8s.io/kube-openapi/pkg/validation/spec"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// A write is a server-side apply of a spec. If the manager's name begins with kubectl-, it is a merge patch.
type write struct{ manager, spec string }

// A server has one product, and the API server's own code for managed fields.
type server struct {
	t *testing.T
	managedfieldstest.TestFieldManager
}

func newServer(t *testing.T) server {
	t.Helper()
	gvk := productWith(t, "").GroupVersionKind()
	model := schema.OfComposite(gvk.Group, gvk.Kind).Schema.ToKubeOpenAPI()
	model.AddExtension("x-kubernetes-group-version-kind", []any{fields{"group": gvk.Group, "version": gvk.Version, "kind": gvk.Kind}})
	model.SetProperty("metadata", spec.Schema{VendorExtensible: spec.VendorExtensible{Extensions: spec.Extensions{"x-kubernetes-preserve-unknown-fields": true}}})
	types, err := managedfields.NewTypeConverter(map[string]*spec.Schema{gvk.Kind: model}, false)
	if err != nil {
		t.Fatal(err)
	}
	return server{t, managedfieldstest.NewTestFieldManager(types, gvk)}
}

func productWith(t *testing.T, spec string) *unstructured.Unstructured {
	t.Helper()
	o := &unstructured.Unstructured{}
	text, err := yaml.YAMLToJSON([]byte("{apiVersion: " + groupAccess + "/v1alpha1, kind: APIProduct, metadata: {name: maps}, spec: {" + spec + "}}"))
	if err == nil {
		err = utiljson.Unmarshal(text, &o.Object)
	}
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func (s server) live() *unstructured.Unstructured {
	s.t.Helper()
	o, err := runtime.DefaultUnstructuredConverter.ToUnstructured(s.Live())
	if err != nil {
		s.t.Fatal(err)
	}
	return &unstructured.Unstructured{Object: o}
}

func (s server) write(w write) {
	s.t.Helper()
	var err error
	if o := productWith(s.t, w.spec); strings.HasPrefix(w.manager, "kubectl-") {
		err = s.Update(&unstructured.Unstructured{Object: merge(s.live().Object, nil, o.Object)}, w.manager)
	} else {
		err = s.Apply(o, w.manager, true)
	}
	if err != nil {
		s.t.Fatal(err)
	}
}

// The prediction for the last write is what the API server's code makes of it.
//
// contract: G5
func TestServerSideApply(t *testing.T) {
	const (
		plans   = "plans: [{name: gold}], "
		a, b, c = "{namespace: team, name: a, plan: gold}", "{namespace: team, name: 'b<', plan: gold}", "{namespace: team, name: c, plan: gold}"
		ends    = "{namespace: team, name: a, plan: gold, expiresAt: '2099-01-01T00:00:00Z'}"
		open    = "allowedNamespaces: {matchLabels: {tier: one}}"
	)
	git := func(spec string) write { return write{"argocd-controller", plans + spec} }
	patch := func(spec string) write { return write{"kubectl-patch", spec} }
	approvals := func(entries ...string) string { return "approvals: [" + strings.Join(entries, ", ") + "]" }
	for name, tc := range map[string]struct {
		writes []write
		// note is a part of the only note, or "" for none.
		note string
	}{
		"OnlyInGit":          {[]write{git(approvals(a, b)), git(approvals(a))}, ""},
		"PatchedAndRecorded": {[]write{git(""), patch(approvals(a)), git(approvals(a)), git("")}, `in spec.approvals, {"name":"a","namespace":"team","plan":"gold"} stays although the manifest lacks it, because the field manager kubectl-patch owns it`},
		"EmptyListInGit":     {[]write{git(""), patch(approvals(a)), git(approvals(a)), git(approvals())}, "kubectl-patch"},
		"NullListInGit":      {[]write{git(""), patch(approvals(a)), git(approvals(a)), git("approvals: null")}, "kubectl-patch"},
		"NullWithoutPatch":   {[]write{git(approvals(a)), git("approvals: null")}, ""},
		"NullSelector":       {[]write{git(""), patch(open), git(open), git("allowedNamespaces: null")}, ""},
		"NeverRecorded":      {[]write{git(approvals(a)), patch(approvals(a, b)), git(approvals(a))}, "kubectl-patch"},
		"BesideOthers":       {[]write{git(approvals(a)), patch(approvals(a, b)), git(approvals(a, b)), git(approvals(c))}, "kubectl-patch"},
		"ListMadeByPatch":    {[]write{git(""), patch(approvals(b)), patch(approvals()), git(approvals(a)), git("")}, ""},
		"Denial":             {[]write{git(""), patch("denials: [" + a + "]"), git("denials: [" + a + "]"), git("")}, "in spec.denials"},
		"Plan":               {[]write{git(""), patch("plans: [{name: gold}, {name: free}]"), {"argocd-controller", "plans: [{name: gold}, {name: free}]"}, git("")}, `in spec.plans, {"name":"free"}`},
		"Selector":           {[]write{git(""), patch(open), git(open), git("")}, "spec.allowedNamespaces stays"},
		"PatchedExpiry":      {[]write{git(approvals(a)), patch(approvals(ends)), git(approvals(a))}, ""},
		"RecordedExpiry":     {[]write{git(approvals(a)), patch(approvals(ends)), git(approvals(ends)), git(approvals(a))}, "].expiresAt stays"},
		"ExpiryHoldsNoEntry": {[]write{git(approvals(a, c)), patch(approvals(ends, c)), git(approvals(c))}, ""},
		"SecondManifest":     {[]write{git(approvals(a)), {"portal", approvals(b, c)}, git("")}, "the field manager portal"},
		"FormerDeployer":     {[]write{{"kubectl", plans + approvals(a)}, git(approvals(a)), git("")}, "the field manager kubectl owns"},
	} {
		t.Run(name, func(t *testing.T) {
			s, last := newServer(t), tc.writes[len(tc.writes)-1]
			for _, w := range tc.writes[:len(tc.writes)-1] {
				s.write(w)
			}
			got, kept, err := deployed(s.live(), productWith(t, last.spec).Object)
			if err != nil {
				t.Fatal(err)
			}
			notes := keptNotes(kept)
			// A denial that stays admits nobody, and a manifest cannot withdraw what it never had.
			withdraws := tc.note != "" && !slices.Contains([]string{"NeverRecorded", "Denial", "RecordedExpiry", "SecondManifest"}, name)
			if slices.ContainsFunc(kept, isKeptGrant) != withdraws {
				t.Errorf("want a withdrawal without effect to be %t, got %+v", withdraws, kept)
			}
			s.write(last)
			// Both get the defaults, which this server lacks.
			want, kind := s.live().Object, schema.OfComposite(groupAccess, kindProduct)
			kind.Admit(t.Context(), want)
			kind.Admit(t.Context(), got)
			if d := cmp.Diff(want["spec"], got["spec"]); d != "" {
				t.Errorf("-applied +predicted:\n%s", d)
			}
			if len(notes) != min(len(tc.note), 1) || !strings.Contains(strings.Join(notes, ""), tc.note) {
				t.Errorf("the notes are %q, want %q", notes, tc.note)
			}
		})
	}
}

// A tool that applies one label does not deploy a Namespace that kubectl applies on the client side.
//
// contract: G5
func TestClientSideApplyBesideAnotherManager(t *testing.T) {
	manifest := fields{"apiVersion": "v1", "kind": kindNamespace, "metadata": fields{"name": "team"}}
	got, kept, err := deployed(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{
		Name:        "team",
		Labels:      map[string]string{"tier": "one", "mesh": "on"},
		Annotations: map[string]string{corev1.LastAppliedConfigAnnotation: `{"metadata":{"name":"team","labels":{"tier":"one"}}}`},
		ManagedFields: []metav1.ManagedFieldsEntry{
			{Manager: "kubectl-client-side-apply", Operation: metav1.ManagedFieldsOperationUpdate, FieldsV1: metav1.NewFieldsV1(`{"f:metadata":{"f:labels":{"f:tier":{}}}}`)},
			{Manager: "mesh", Operation: metav1.ManagedFieldsOperationApply, FieldsV1: metav1.NewFieldsV1(`{"f:metadata":{"f:labels":{"f:mesh":{}}}}`)},
		},
	}}, manifest)
	if err != nil {
		t.Fatal(err)
	}
	if tier := textAt(got, "metadata", "labels", "tier"); tier != "" || len(kept) > 0 {
		t.Errorf("the label tier is predicted to be %q, and %+v to stay", tier, kept)
	}
}

// ownedBy returns the managed fields of a deployer's apply and of a kubectl patch.
func ownedBy(deployer, applied, patched string) []metav1.ManagedFieldsEntry {
	return []metav1.ManagedFieldsEntry{
		{Manager: deployer, Operation: metav1.ManagedFieldsOperationApply, FieldsV1: metav1.NewFieldsV1(applied)},
		{Manager: "kubectl-patch", Operation: metav1.ManagedFieldsOperationUpdate, FieldsV1: metav1.NewFieldsV1(patched)},
	}
}

// What kubectl patch set and Git then recorded stays when it leaves Git, unless Flux has taken it over.
//
// contract: G5
func TestPatchedThenRemovedFromGit(t *testing.T) {
	const (
		approval     = `"f:approvals":{"k:{\"name\":\"old\",\"namespace\":\"team\",\"plan\":\"gold\"}":{".":{},"f:name":{},"f:namespace":{},"f:plan":{}}}`
		label        = `{"f:metadata":{"f:labels":{"f:tier":{}}}}`
		status       = `{"f:spec":{"f:forProvider":{"f:status":{}}}}`
		subscription = "---\n{apiVersion: gateway.apiplatform.crossplane.io/v1alpha1, kind: Subscription, metadata: {name: ended}, " +
			"spec: {forProvider: {apiId: maps.v1, applicationId: ended, status: REVOKED}, writeConnectionSecretToRef: {name: ended}}}\n"
	)
	w := newWorld(t, emulator.InPlace)
	w.offer(teamYAML + productYAML + guestsYAML + subscription)
	for _, deployer := range []string{"argocd-controller", "kustomize-controller"} {
		manage := func(o client.Object, entries []metav1.ManagedFieldsEntry) {
			annotations := o.GetAnnotations()
			delete(annotations, "kubectl.kubernetes.io/last-applied-configuration")
			o.SetAnnotations(annotations)
			o.SetManagedFields(entries)
		}
		cluster := interceptor.NewClient(w.Kube, interceptor.Funcs{
			Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
				err := c.Get(ctx, key, o, opts...)
				if key.Name == "team" {
					manage(o, ownedBy(deployer, label, label))
				}
				return err
			},
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
				err := c.List(ctx, list, opts...)
				if products, ok := list.(*unstructured.UnstructuredList); ok && products.GetKind() == kindProduct+"List" {
					manage(&products.Items[0], ownedBy(deployer, `{"f:spec":{"f:apis":{},"f:plans":{},`+approval+`}}`, `{"f:spec":{`+approval+`}}`))
				}
				if subscriptions, ok := list.(*v1alpha1.SubscriptionList); ok {
					for i, s := range subscriptions.Items {
						if s.Name == "ended" {
							manage(&subscriptions.Items[i], ownedBy(deployer, status, status))
						}
					}
				}
				return err
			},
		})
		for _, tc := range []struct {
			files, removed, stays, change string
			// withdraws is true if the removal is meant to end access.
			withdraws bool
		}{
			{productYAML, "  approvals: [{namespace: team, name: old, plan: gold}]\n", `{"name":"old","namespace":"team","plan":"gold"} stays`, "team/old (claim): suspend", true},
			{teamYAML + productYAML, ", labels: {tier: one}", "Namespace team: refused\n  metadata.labels.tier stays", "team/app: suspend", true},
			{subscription, ", status: REVOKED", "Subscription default/ended: spec.forProvider.status stays", "default/ended: update", false},
		} {
			got := clitest.Run[Command](t, clitest.Options{Cluster: cluster, Stdin: strings.Replace(tc.files, tc.removed, "", 1)}, "-f", "-")
			stays := deployer == "argocd-controller"
			if (got.Code == 0) != (stays && !tc.withdraws) || strings.Contains(got.Stdout+got.Stderr, tc.stays) != stays || strings.Contains(got.Stdout, tc.change) == stays {
				t.Errorf("%s without %q: want that it stays to be %t, got %+v", deployer, tc.removed, stays, got)
			}
		}
	}
}

func TestArgoCDHazards(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	for annotation, want := range map[string]string{
		"sync-options: 'Prune=false, Replace=true'": "has Replace=true",
		"sync-wave: '1'":              "sync-wave lets",
		"sync-wave: '0'":              "",
		"sync-options: Replace=false": "",
	} {
		files := strings.Replace(productYAML, "{name: maps}", "{name: maps, annotations: {argocd.argoproj.io/"+annotation+"}}", 1)
		got := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: files}, "-f", "-")
		if strings.Contains(got.Stderr, "from APIProduct default/maps") != (want != "") || !strings.Contains(got.Stderr, want) {
			t.Errorf("%s: want the warning %q, got %+v", annotation, want, got)
		}
	}
}

// After a return to plain kubectl apply, the next apply drops an owner's decision.
func TestBackToClientSideApply(t *testing.T) {
	const plans = "plans: [{name: gold}]"
	s, manifest := newServer(t), productWith(t, plans).Object
	s.write(write{"kubectl", plans})
	applied := s.live()
	applied.SetAnnotations(map[string]string{"kubectl.kubernetes.io/last-applied-configuration": compact(manifest)})
	if err := s.Update(applied, "kubectl-client-side-apply"); err != nil {
		t.Fatal(err)
	}
	s.write(write{"kubectl-edit", "plans: [{name: gold, approval: Manual}]"})
	if after, _, err := deployed(s.live(), manifest); err != nil || rulesOf(after).HasManualPlan() {
		t.Errorf("the decision stays: %v, %v", after["spec"], err)
	}
}
