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
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/xcrd"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kschema "k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const (
	productYAML = `---
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata: {name: maps}
spec:
  allowedNamespaces: {matchLabels: {tier: one}}
  approvals: [{namespace: team, name: old, plan: gold}]
  apis:
  - name: v1
    forProvider: {displayName: Maps, version: v1.0, context: /maps, upstream: {main: {url: "http://maps.example.org"}}, operations: [{method: GET, path: /}], policies: [{name: subscription-validation, version: v1}]}
  plans:
  - {name: free, forProvider: {throttleLimitCount: 1000000, throttleLimitUnit: Hour}}
  - {name: gold, approval: Manual, forProvider: {}}
  - {name: spare, forProvider: {}}
`
	teamYAML   = "---\n{apiVersion: v1, kind: Namespace, metadata: {name: team, labels: {tier: one}}}\n"
	homeYAML   = "---\n{apiVersion: access.apiplatform.crossplane.io/v1alpha1, kind: APIAccess, metadata: {name: home}, spec: {productRef: {name: maps}, plan: free, application: home}}\n"
	guestsYAML = `---
{apiVersion: access.apiplatform.crossplane.io/v1alpha1, kind: APIAccess, metadata: {namespace: team, name: app}, spec: {productRef: {namespace: default, name: maps}, plan: free, application: app}}
---
{apiVersion: legacy.apiplatform.crossplane.io/v1alpha1, kind: APIAccess, metadata: {namespace: team, name: old}, spec: {productRef: {namespace: default, name: maps}, plan: gold, application: old}}
`
)

func (w *world) list(apiVersion, kind string, opts ...client.ListOption) []unstructured.Unstructured {
	list := &unstructured.UnstructuredList{Object: fields{"apiVersion": apiVersion, "kind": kind + "List"}}
	framework.Must(w.t, w.Kube.List(w.t.Context(), list, opts...))
	return list.Items
}

// put applies an object as kubectl does.
func (w *world) put(o *unstructured.Unstructured) {
	manifest, stored := compact(o.Object), o.DeepCopy()
	ensure(o.Object, "metadata", "annotations")[corev1.LastAppliedConfigAnnotation] = manifest
	err := w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(o), stored)
	if err == nil {
		o.Object, err = applied(stored, o.Object)
		framework.Must(w.t, err)
	}
	framework.Must(w.t, o.UnmarshalJSON([]byte(compact(o.Object))))
	status, gvk := o.Object["status"], o.GroupVersionKind()
	if kind := schema.OfComposite(gvk.Group, gvk.Kind); kind != nil {
		kind.Admit(w.t.Context(), o.Object)
	} else if gvk.Group == v1alpha1.Group {
		w.admit(o)
	}
	if kerrors.IsNotFound(err) {
		w.Add(o)
		return
	}
	if o.Object["status"] = status; compact(o.Object["spec"]) != compact(stored.Object["spec"]) {
		o.SetGeneration(o.GetGeneration() + 1)
	}
	framework.Must(w.t, w.Kube.Update(w.t.Context(), o))
}

// offer applies manifests, and lets the function and the provider work on the cluster in turns.
func (w *world) offer(manifests string) {
	for _, o := range w.objects(manifests) {
		w.put(o)
	}
	for range 6 {
		for _, of := range [][2]string{{groupAccess, kindProduct}, {groupAccess, kindAccess}, {groupLegacy, kindAccess}} {
			for _, o := range w.list(of[0]+"/v1alpha1", of[1]) {
				name := nameIn(of[0], of[1], o.GetNamespace(), o.GetName())
				w.composeOnce(&composite{findings: findings{subject: name.subject()}, name: name, object: o.Object, stored: o.Object})
			}
		}
		for _, c := range controllers(nil) {
			for _, o := range w.list(v1alpha1.SchemeGroupVersion.String(), c.Kind) {
				before := w.GatewayWrites()
				if w.Reconcile[c.Kind](client.ObjectKeyFromObject(&o)); w.GatewayWrites() > before {
					w.Reconcile[c.Kind](client.ObjectKeyFromObject(&o))
				}
			}
		}
		w.Advance(time.Minute)
	}
}

func (w *world) composeOnce(c *composite) {
	if c.isPaused() {
		return
	}
	if c.Claim {
		ensure(c.stored, "spec")["resourceRef"] = fields{"apiVersion": groupLegacy + "/v1alpha1", "kind": kindClaimed, "name": c.Name + "-abcde"}
	}
	observed := map[string]*encodable{}
	for _, k := range controllers(nil) {
		for _, o := range w.list(v1alpha1.SchemeGroupVersion.String(), k.Kind) {
			if composer, _ := composerOf(&o); composer == c.composer() && !w.dropped[managedName(k.Kind, &o)] {
				observed[o.GetAnnotations()[xcrd.AnnotationKeyCompositionResourceName]] = &encodable{fields: o.Object}
			}
		}
	}
	r, err := render(w.t.Context(), c.observed(), observed, func(by selector) (found []*encodable, _ error) {
		for _, o := range w.list(by.apiVersion, by.kind, client.InNamespace(by.namespace), client.MatchingLabels(by.labels)) {
			if by.name == "" || by.name == o.GetName() {
				found = append(found, &encodable{fields: o.Object})
			}
		}
		return found, nil
	})
	framework.Must(w.t, err)
	for role, desired := range r.composed {
		o := &unstructured.Unstructured{Object: desired}
		if group := o.GroupVersionKind().Group; group != v1alpha1.Group && group != groupUsage {
			continue
		}
		if o.GetName() == "" {
			o.SetName(c.Name + "-" + strings.ReplaceAll(role, "/", "-"))
		}
		ensure(desired, "metadata", "annotations")[xcrd.AnnotationKeyCompositionResourceName] = role
		o.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: c.name.group + "/v1alpha1", Kind: c.composer().kind, Name: c.composer().key.Name, UID: "uid", Controller: new(true)}})
		w.put(o)
		delete(w.dropped, managedName(o.GetKind(), o))
	}
	for role, seen := range observed {
		if o := (&unstructured.Unstructured{Object: seen.fields}); r.composed[role] == nil {
			framework.Must(w.t, w.Kube.Delete(w.t.Context(), o))
			w.dropped[managedName(o.GetKind(), o)] = true
		}
	}
	c.stored["status"] = r.statusFields()
	framework.Must(w.t, w.Kube.Update(w.t.Context(), &unstructured.Unstructured{Object: c.stored}))
	if c.Kind == kindProduct {
		framework.Must(w.t, w.SelfService.SetProduct(&unstructured.Unstructured{Object: c.stored}))
	}
}

// lockedOut returns the accesses whose credentials the router refuses.
func (w *world) lockedOut(kind emulator.Kind, credential, handle string, accesses ...string) (names []string) {
	for _, access := range accesses {
		s := &corev1.Secret{}
		namespace, name, _ := strings.Cut(access, "/")
		framework.Must(w.t, w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: namespace, Name: name}, s))
		if w.Gateway.CallWith(kind, string(s.Data[handle]), string(s.Data[credential])).Status != 200 {
			names = append(names, "APIAccess/"+name)
		}
	}
	return names
}

func suspendedIn(results map[string]Result) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(results)), func(name string) bool { return results[name].Action != Suspend })
}

// contract: G5
func TestProductsAndAccesses(t *testing.T) {
	type want = map[string]Action
	const ours = teamYAML + productYAML + homeYAML
	for name, tc := range map[string]struct {
		edits []string
		want  want
		// applies is true if the test's Crossplane can play the change, so that the router judges the prediction.
		applies bool
	}{
		"Applied":  {want: want{}, applies: true},
		"Upstream": {edits: []string{"//maps.", "//tiles."}, want: want{"APIProduct/maps": Update, "RestApi/maps.v1": Update}},
		"ApprovalRemoved": {
			edits: []string{"  approvals: [{namespace: team, name: old, plan: gold}]\n", ""}, applies: true,
			want: want{"APIProduct/maps": Update, "APIAccess/old": Suspend, "Subscription/old-subscription": Update},
		},
		"PlanNeedsApproval": {
			edits: []string{"name: free,", "name: free, approval: Manual,"}, applies: true,
			want: want{"APIProduct/maps": Update, "APIAccess/home": Suspend, "APIAccess/app": Suspend, "Subscription/home-subscription": Update, "Subscription/app-subscription": Update},
		},
		"NamespaceRelabelled": {
			edits: []string{"labels: {tier: one}", "labels: {tier: two}"}, applies: true,
			want: want{"APIAccess/app": Suspend, "APIAccess/old": Suspend, "Subscription/app-subscription": Update, "Subscription/old-subscription": Update},
		},
		"UnusedPlanRemoved": {edits: []string{"  - {name: spare, forProvider: {}}\n", ""}, want: want{"APIProduct/maps": Update, "RestApi/maps.v1": Update, "SubscriptionPlan/maps.spare": Delete}},
		"UsedPlanRemoved":   {edits: []string{"  - {name: gold, approval: Manual, forProvider: {}}\n", ""}, want: want{"APIProduct/maps": Update, "APIAccess/old": Unchanged}, applies: true},
		"UnknownPlan":       {edits: []string{"plan: free", "plan: none"}, want: want{"APIAccess/home": Refused}},
		"AsksForApproval":   {edits: []string{"plan: free", "plan: gold"}, want: want{"APIAccess/home": Update}},
		"AccessPruned":      {edits: []string{homeYAML, ""}, want: want{"APIAccess/home": Delete, "Subscription/home-subscription": Delete}},
		"UsedProductPruned": {edits: []string{homeYAML, "", productYAML, ""}, want: want{"APIProduct/maps": Refused, "APIAccess/home": Delete, "Subscription/home-subscription": Delete}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, files := newWorld(t, emulator.InPlace), strings.NewReplacer(tc.edits...).Replace(ours)
			w.offer(ours + guestsYAML)
			results := w.predictPruning(ours, files)
			if d := cmp.Diff(tc.want, outcomes(results)); d != "" {
				t.Errorf("-want +got:\n%s\n%v", d, results)
			}
			if !tc.applies {
				return
			}
			w.offer(files)
			if got := w.lockedOut("rest-apis", "token", "apiId", "team/app", "default/home", "team/old"); !slices.Equal(got, suspendedIn(results)) {
				t.Errorf("the router refuses %v, and diff predicted %v", got, suspendedIn(results))
			}
			if after := outcomes(w.predict(files + guestsYAML)); len(after) > 0 {
				t.Errorf("applied files give %v", after)
			}
		})
	}
}

// contract: G5
func TestAWholeProduct(t *testing.T) {
	const all = teamYAML + productYAML + homeYAML + guestsYAML
	w := newWorld(t, emulator.Legacy)
	count := func(results map[string]Result) map[Action]int {
		return newReport(slices.Collect(maps.Values(results))).Summary
	}
	// One product, three accesses, an API, three plans and three subscriptions.
	if got := w.predict(all); !maps.Equal(count(got), map[Action]int{Create: 11}) {
		t.Errorf("a new product gives %v", got)
	}
	w.offer(all)
	if got := w.predictPruning(all, teamYAML); !maps.Equal(count(got), map[Action]int{Delete: 11}) {
		t.Errorf("a pruned product gives %v", got)
	}
	if got := w.predict(strings.Replace(homeYAML, "plan: free", "plan: free, suspended: true", 1)); got["APIAccess/home"].Action != Suspend || len(got) != 2 {
		t.Errorf("an access alone gives %v", got)
	}

	invalid := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: strings.Replace(productYAML, "Manual", "Sometimes", 1)}, "-f", "-")
	if invalid.Code != 2 || !strings.Contains(invalid.Stderr, "standard input:13: APIProduct default/maps would not be admitted: spec.plans[1].approval") {
		t.Errorf("an invalid product gives %+v", invalid)
	}
	narrow := interceptor.NewClient(w.Kube, interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
		if _, ok := list.(*unstructured.UnstructuredList); ok && (&client.ListOptions{}).ApplyOptions(opts).Namespace == "" {
			return kerrors.NewForbidden(kschema.GroupResource{}, "", errors.New("no role"))
		}
		return c.List(ctx, list, opts...)
	}})
	blind := clitest.Run[Command](t, clitest.Options{Cluster: narrow, Stdin: strings.Replace(productYAML, "tier: one", "tier: two", 1)}, "-f", "-", "--fail-on", "suspend")
	if blind.Code != 2 || !strings.Contains(blind.Stdout, "in all namespaces") {
		t.Errorf("accesses that the user cannot see give %+v", blind)
	}
}

// Crossplane is stalled, so only the provider's veto has suspended the access.
//
// contract: G5, R17
func TestResumeOfATeamsVeto(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	w.offer(productYAML + homeYAML)
	suspended := strings.Replace(homeYAML, "plan: free", "plan: free, suspended: true", 1)
	for _, o := range w.objects(suspended) {
		w.put(o)
	}
	access, s := w.list(groupAccess+"/v1alpha1", kindAccess)[0], w.list(v1alpha1.SchemeGroupVersion.String(), v1alpha1.SubscriptionKind)[0]
	s.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(&access, access.GroupVersionKind())})
	framework.Must(t, w.Kube.Update(t.Context(), &s))
	w.SelfService.SetAccess(&access)
	w.Reconcile[v1alpha1.SubscriptionKind](client.ObjectKeyFromObject(&s))
	if got := w.lockedOut("rest-apis", "token", "apiId", "default/home"); len(got) == 0 {
		t.Fatal("the veto has not ended the token")
	}

	if got := w.predict(homeYAML); !got["APIAccess/home"].Resumes {
		t.Errorf("the end of the suspension gives %v", got)
	}
}

// contract: G5, R15
func TestProductWithTakenNames(t *testing.T) {
	plain := withAPIVersion(`---
kind: RestApi
metadata: {name: maps.v1}
spec: {forProvider: {displayName: Atlas, version: v1.0, context: /atlas, upstream: {main: {url: "http://atlas.example.org"}}, operations: [{method: GET, path: /}]}}
---
kind: SubscriptionPlan
metadata: {name: maps.gold}
spec: {forProvider: {planName: Atlas}}
`)
	w := newWorld(t, emulator.InPlace)
	inFiles := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: plain + productYAML}, "-f", "-")
	if !strings.Contains(inFiles.Stdout, "the name belongs to the manifest at standard input") {
		t.Errorf("a manifest with the name gives %+v", inFiles)
	}

	w.offer(plain)
	want := map[string]Action{
		"APIProduct/maps": Conflict, "RestApi/maps.v1": Conflict, "SubscriptionPlan/maps.gold": Conflict,
		"SubscriptionPlan/maps.free": Create, "SubscriptionPlan/maps.spare": Create, "APIAccess/home": Refused,
	}
	if d := cmp.Diff(want, outcomes(w.predict(productYAML+homeYAML))); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
	if w.offer(productYAML + homeYAML); len(outcomes(w.predict(plain))) > 0 || len(w.Gateway.Subscriptions()) > 0 {
		t.Errorf("the product has changed the resources, or given access to them: %v", w.predict(plain))
	}
}

// contract: G5, R16
func TestProductTakesOverAnAPI(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	plain := withAPIVersion(`---
kind: RestApi
metadata: {name: atlas}
spec:
  managementPolicies: ["*"]
  forProvider: {displayName: Maps, version: v1.0, context: /maps, upstream: {main: {url: "http://maps.example.org"}}, operations: [{method: GET, path: /}]}
`)
	product := strings.Replace(productYAML, "  - name: v1\n", "  - name: v1\n    externalName: atlas\n    adoptionPolicy: Takeover\n", 1)
	w.offer(plain)
	if got := w.predict(product)["RestApi/maps.v1"]; got.Action != Conflict {
		t.Errorf("an API that a RestApi manages gives %v", got)
	}
	observing := strings.Replace(plain, `"*"`, "Observe", 1)
	w.offer(observing)
	if got := w.predictPruning(observing, product); got["RestApi/maps.v1"].Action != Update || len(deletesIn(outcomes(got))) > 0 {
		t.Errorf("a released API gives %v", got)
	}
}

// Crossplane applies its own fields to every product, whichever tool has made it.
//
// contract: G5
func TestFieldRemovedFromAProduct(t *testing.T) {
	const (
		approvals = "  approvals: [{namespace: team, name: old, plan: gold}]\n"
		others    = `".":{},"f:apis":{},"f:plans":{},"f:allowedNamespaces":{}`
		all       = others + `,"f:approvals":{}`
	)
	type entries = []metav1.ManagedFieldsEntry
	owns := func(manager string, operation metav1.ManagedFieldsOperationType, spec string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{Manager: manager, Operation: operation, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{` + spec + `}}`)}
	}
	w := newWorld(t, emulator.InPlace)
	w.offer(teamYAML + productYAML + guestsYAML)
	for name, tc := range map[string]struct {
		managers entries
		code     int
	}{
		"Helm":            {entries{owns("helm", "Update", all)}, 1},
		"KubectlCreate":   {entries{owns("kubectl-create", "Update", all)}, 1},
		"ServerSide":      {entries{owns("kustomize-controller", "Apply", all)}, 1},
		"UnknownTool":     {entries{owns("deployer", "Update", all)}, 1},
		"ApprovedByPatch": {entries{owns("helm", "Update", others), owns("kubectl-patch", "Update", `"f:approvals":{}`)}, 0},
	} {
		cluster := interceptor.NewClient(w.Kube, interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			err := c.List(ctx, list, opts...)
			if products, ok := list.(*unstructured.UnstructuredList); ok && products.GetKind() == kindProduct+"List" {
				products.Items[0].SetAnnotations(nil)
				products.Items[0].SetManagedFields(append(tc.managers, owns("apiextensions.crossplane.io/composite", "Apply", `"f:crossplane":{"f:resourceRefs":{}}`)))
			}
			return err
		}})
		for files, code := range map[string]int{productYAML: 0, strings.Replace(productYAML, approvals, "", 1): tc.code} {
			got := clitest.Run[Command](t, clitest.Options{Cluster: cluster, Stdin: files}, "-f", "-")
			if got.Code != code || strings.Contains(got.Stdout, "team/old (claim): suspend") != (code == 1) {
				t.Errorf("%s: want exit code %d, got %+v", name, code, got)
			}
			if want := name == "KubectlCreate" && code == 1; strings.Contains(got.Stderr, "kubectl apply keeps") != want {
				t.Errorf("%s: the warning that an apply keeps the field is not %t: %+v", name, want, got)
			}
		}
		// Managed fields do not list the fields of a selector, which is atomic.
		got := clitest.Run[Command](t, clitest.Options{Cluster: cluster, Stdin: strings.Replace(productYAML, "{matchLabels: {tier: one}}", "{}", 1)}, "-f", "-")
		if got.Code != 1 || !strings.Contains(got.Stdout, "spec.allowedNamespaces") {
			t.Errorf("%s: a wider selector gives %+v", name, got)
		}
	}
}

// Kubernetes deletes a namespace's products although a Usage protects them.
//
// contract: G4
func TestProductGoesWithItsNamespace(t *testing.T) {
	const namespace = "---\n{apiVersion: v1, kind: Namespace, metadata: {name: default}}\n"
	for name, tc := range map[string]struct {
		inNamespace, elsewhere string
		// blocker is a part of the reason for which Crossplane would keep the product alone.
		blocker string
	}{
		"Protected":      {inNamespace: productYAML + "  protected: true\n", blocker: "spec.protected is true"},
		"UsedElsewhere":  {inNamespace: productYAML, elsewhere: guestsYAML, blocker: "It has APIAccesses"},
		"UsedOnlyInside": {inNamespace: productYAML + homeYAML},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, files := newWorld(t, emulator.InPlace), teamYAML+tc.elsewhere
			base := namespace + tc.inNamespace + files
			w.offer(base)
			results := w.predictPruning(base, files)
			for _, name := range []string{"Namespace/default", "APIProduct/maps", "RestApi/maps.v1"} {
				if results[name].Action != Delete {
					t.Errorf("want %s to be deleted, got %+v", name, results[name])
				}
			}
			folder := writeFolder(t, map[string]string{"base.yaml": base})
			got := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: files}, "-f", "-", "--base", folder, "--fail-on", "refused")
			if fails := tc.blocker != ""; (got.Code == 1) != fails || isRefusal(results["APIProduct/maps"]) != fails || !strings.Contains(got.Stdout, tc.blocker) {
				t.Errorf("want --fail-on refused to fail: %t, and %q, got %+v", fails, tc.blocker, got)
			}
		})
	}
}
