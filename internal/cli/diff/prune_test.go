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
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// prunable has one object in each line.
var prunable = strings.Split(`{kind: Secret, apiVersion: v1, metadata: {name: values}, stringData: {token: SECRET-1, vendor: SECRET-2}}
{kind: ManagedSecret, metadata: {name: shared}, spec: {forProvider: {valueSecretRef: {name: values, key: vendor}}}}
{kind: SubscriptionPlan, metadata: {name: gold}, spec: {forProvider: {planName: Gold}}}
{kind: SubscriptionPlan, metadata: {name: silver}, spec: {forProvider: {planName: Silver}}}
{kind: RestApi, metadata: {name: books}, spec: {`+apiSpec("books", "")+`}}
{kind: RestApi, metadata: {name: watched}, spec: {managementPolicies: [Observe, Create], `+apiSpec("watched", "")+`}}
{kind: Subscription, metadata: {name: shop}, spec: {forProvider: {apiIdRef: {name: books}, applicationId: shop, subscriptionPlanIdRef: {name: gold}, subscriptionTokenSecretRef: {name: values}}}}
{kind: ApiKey, metadata: {name: partner}, spec: {writeConnectionSecretToRef: {name: partner}, forProvider: {parent: {kind: RestApi, idRef: {name: books}}}}}
{kind: Mcp, metadata: {name: tools}, spec: {forProvider: {displayName: Tools, version: v1, context: /tools, policies: [{name: jwt-auth, version: v1}], upstream: {url: "https://t.example.org", auth: {header: A, valueManagedSecretRef: {name: shared}}}}}}
{kind: LlmProviderTemplate, metadata: {name: acme}, spec: {forProvider: {displayName: Acme}}}
{kind: LlmProvider, metadata: {name: vendor}, spec: {forProvider: {displayName: Vendor, version: v1.0, context: /vendor, globalPolicies: [{name: jwt-auth, version: v1}], templateRef: {name: acme}, accessControl: {mode: allow_all}, upstream: {url: "https://v.example.org"}}}}
{kind: LlmProxy, metadata: {name: chat}, spec: {forProvider: {displayName: Chat, version: v1.0, context: /chat, globalPolicies: [{name: jwt-auth, version: v1}], provider: {id: vendor}}}}`, "\n")

func documents(lines []string) (all string) {
	for _, line := range lines {
		if !strings.Contains(line, "apiVersion") {
			line = strings.Replace(line, "{", "{apiVersion: "+gatewayv1alpha1.SchemeGroupVersion.String()+", ", 1)
		}
		all += "---\n" + line + "\n"
	}
	return all
}

func withoutNames(lines []string, names ...string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool {
		return slices.ContainsFunc(names, func(name string) bool { return strings.Contains(line, "metadata: {name: "+name+"}") })
	})
}

func (w *world) objects(manifests string) map[string]*unstructured.Unstructured {
	all := map[string]*unstructured.Unstructured{}
	for doc, err := range input.Parse("manifests", manifests) {
		framework.Must(w.t, err)
		o := &unstructured.Unstructured{Object: doc.Object()}
		if o.GetNamespace() == "" && o.GetKind() != kindNamespace {
			o.SetNamespace("default")
		}
		all[o.GetKind()+"/"+o.GetName()] = o
	}
	return all
}

// sync applies the files and prunes their base. It returns what the provider did at the gateway for each resource.
func (w *world) sync(base, files string) map[string]Action {
	clear(w.added)
	clear(w.softDeleted)
	w.apply(files)
	kept, pruned := w.objects(files), w.objects(base)
	maps.DeleteFunc(pruned, func(name string, _ *unstructured.Unstructured) bool { return kept[name] != nil })
	for _, o := range pruned {
		framework.Must(w.t, w.Kube.Delete(w.t.Context(), o))
	}
	// A subscription or key goes before its parent, which would take it along.
	for _, kind := range slices.Backward(gateway.ManagedKinds()) {
		for _, name := range w.resources[string(kind)] {
			if pruned[string(kind)+"/"+name] != nil && w.reconcile(string(kind), name) {
				w.reconcile(string(kind), name) // Some kinds confirm a deletion before the resource goes.
			}
		}
	}
	w.settle()
	for _, name := range w.resources[gatewayv1alpha1.SubscriptionKind] {
		replaced := func() bool {
			s, _ := w.get(gatewayv1alpha1.SubscriptionKind, name).(*gatewayv1alpha1.Subscription)
			return s == nil || s.Status.Replacement == nil
		}
		if !replaced() {
			w.reconcileUntil(gatewayv1alpha1.SubscriptionKind, name, replaced)
			w.settle()
		}
	}
	for kind, names := range w.resources {
		w.resources[kind] = slices.DeleteFunc(names, func(name string) bool { return w.get(kind, name) == nil })
	}
	for _, o := range pruned {
		// Kubernetes collects the connection Secret of a resource that is gone.
		s := &corev1.Secret{}
		name := textAt(o.Object, "spec", "writeConnectionSecretToRef", "name")
		if name == "" || w.get(o.GetKind(), o.GetName()) != nil || w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: "default", Name: name}, s) != nil {
			continue
		}
		if owner := metav1.GetControllerOf(s); owner == nil || owner.Name == o.GetName() {
			framework.Must(w.t, w.Kube.Delete(w.t.Context(), s))
		}
	}
	writes := map[string]Action{}
	for name, added := range w.added {
		switch {
		case added < 0, w.softDeleted[name]:
			writes[name] = Delete
		case added > 0:
			writes[name] = Create
		default:
			writes[name] = Update
		}
	}
	return writes
}

// outcomes returns the results that people are told of.
func outcomes(results map[string]Result) map[string]Action {
	told := map[string]Action{}
	for name, r := range results {
		if r.isNews() {
			told[name] = r.Action
		}
	}
	return told
}

func (w *world) predictPruning(base, files string) map[string]Result {
	w.t.Helper()
	return w.predict(files, "--base", writeFolder(w.t, map[string]string{"old/name.yaml": base}))
}

func deletesIn(actions map[string]Action) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(actions)), func(name string) bool {
		return actions[name] != Delete || strings.HasPrefix(name, kindSecret+"/")
	})
}

// contract: G4
func TestPruning(t *testing.T) {
	type want = map[string]Action
	for name, tc := range map[string]struct {
		// before edits both sides, and after only the files.
		before, after, remove []string
		want                  want
		// stays is true if the deployment tool would not delete.
		stays bool
	}{
		"MovedToAnotherFile": {want: want{}},
		"API":                {remove: []string{"books"}, want: want{"RestApi/books": Delete, "Subscription/shop": Refused, "ApiKey/partner": Refused}},
		"Orphaned":           {remove: []string{"watched"}, want: want{"RestApi/watched": Unchanged}},
		"Protected": {
			before: []string{"{name: chat}", "{name: chat, annotations: {argocd.argoproj.io/sync-options: 'Prune=false,Delete=false'}}"}, remove: []string{"chat"},
			want: want{"LlmProxy/chat": Unchanged}, stays: true,
		},
		"PlanInUse": {remove: []string{"gold"}, want: want{"SubscriptionPlan/gold": Refused}},
		"PlanLeft":  {remove: []string{"gold"}, after: []string{"Ref: {name: gold}", "Ref: {name: silver}"}, want: want{"SubscriptionPlan/gold": Delete, "Subscription/shop": Update}},
		"PlanRenamed": {
			after: []string{"name: gold", "name: best"}, want: want{"SubscriptionPlan/gold": Unchanged},
		},
		"UnusedPlanRenamed": {after: []string{"name: silver", "name: second"}, want: want{"SubscriptionPlan/silver": Delete, "SubscriptionPlan/second": Create}},
		"APIRenamed": {
			after: []string{"name: books", "name: novels"},
			want:  want{"RestApi/books": Delete, "RestApi/novels": Create, "Subscription/shop": Create, "ApiKey/partner": Create},
		},
		"APIRenamedWithItsHandle": {
			after: []string{"metadata: {name: books", "metadata: {name: novels, annotations: {crossplane.io/external-name: books}", "name: books", "name: novels"},
			want:  want{"RestApi/books": Unchanged, "RestApi/novels": Update},
		},
		"SubscriptionRenamed": {after: []string{"name: shop", "name: store"}, want: want{"Subscription/shop": Unchanged, "Subscription/store": Unchanged}},
		"SecretInUse":         {remove: []string{"shared"}, want: want{"ManagedSecret/shared": Refused}},
		"SecretLeft": {
			remove: []string{"shared"}, after: []string{", auth: {header: A, valueManagedSecretRef: {name: shared}}", ""}, want: want{"ManagedSecret/shared": Delete, "Mcp/tools": Update},
		},
		"ProviderInUse": {remove: []string{"vendor", "acme"}, want: want{"LlmProvider/vendor": Refused, "LlmProviderTemplate/acme": Refused}},
		"TemplateLeft": {
			remove: []string{"acme"}, after: []string{"templateRef: {name: acme}", "template: openai"},
			want: want{"LlmProviderTemplate/acme": Delete, "LlmProvider/vendor": Update, "LlmProxy/chat": Update},
		},
		"KubernetesSecret": {remove: []string{"values"}, want: want{"Secret/values": Delete, "ManagedSecret/shared": Refused, "Subscription/shop": Refused}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, before := newWorld(t, emulator.InPlace), strings.NewReplacer(tc.before...)
			base := before.Replace(documents(prunable))
			files := strings.NewReplacer(tc.after...).Replace(before.Replace(documents(withoutNames(prunable, tc.remove...))))
			w.apply(base)
			w.settle()
			w.Gateway.ResetJournal()
			results := w.predictPruning(base, files)
			if d := cmp.Diff(tc.want, outcomes(results)); d != "" || w.Gateway.Writes() > 0 {
				t.Errorf("after %d writes, -want +got:\n%s\n%v", w.Gateway.Writes(), d, results)
			}
			if tc.stays {
				return
			}
			if d := cmp.Diff(deletesIn(w.sync(base, files)), deletesIn(tc.want), cmpopts.EquateEmpty()); d != "" {
				t.Errorf("-deleted +predicted:\n%s", d)
			}
		})
	}
}

// contract: G4
func TestRandomPruning(t *testing.T) {
	for seed := range nightly.Else[uint64](100, 4) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			w, random := newWorld(t, []emulator.Generation{emulator.Legacy, emulator.InPlace}[seed%2]), rand.New(rand.NewPCG(seed, 0))
			base, files := documents(prunable), documents(slices.DeleteFunc(slices.Clone(prunable), func(string) bool { return random.IntN(2) == 0 }))
			w.apply(base)
			w.settle()
			results := w.predictPruning(base, files)
			predicted, writes := outcomes(results), w.sync(base, files)
			w.checkSoftDeletes(results)
			if d := cmp.Diff(deletesIn(writes), deletesIn(predicted), cmpopts.EquateEmpty()); d != "" {
				t.Errorf("-deleted +predicted:\n%s", d)
			}
		})
	}
}

// contract: G4
func TestWhatGoesWithAPrunedObject(t *testing.T) {
	const (
		namespace = "---\n{apiVersion: v1, kind: Namespace, metadata: {name: default}}\n"
		config    = "---\n{apiVersion: apiplatform.crossplane.io/v1alpha1, kind: ClusterProviderConfig, metadata: {name: default}}\n"
		login     = "---\n{apiVersion: v1, kind: Secret, metadata: {name: login}}\n"
		usage     = "---\n{apiVersion: protection.crossplane.io/v1beta1, kind: Usage, metadata: {name: keep}, spec: {of: {apiVersion: gateway.apiplatform.crossplane.io/v1alpha1, kind: RestApi, resourceRef: {name: books}}}}\n"
	)
	w, all := newWorld(t, emulator.Legacy), documents(prunable)
	books := documents(prunable[4:5])
	w.apply(all)
	w.settle()
	stranger, _ := w.Gateway.AddSubscription(emulator.Subscription{APIID: "books", ApplicationID: "stranger"}, "SECRET-9")
	run := func(base, files string, code int, texts ...string) {
		t.Helper()
		got := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube}, "--fail-on", "delete", "--base", writeFolder(t, map[string]string{"a.yaml": base}), "-f", writeFolder(t, map[string]string{"a.yaml": files}))
		for _, text := range texts {
			if got.Code != code || !strings.Contains(got.Stdout+got.Stderr, text) {
				t.Errorf("want exit code %d and %q, got %+v", code, text, got)
			}
		}
	}
	// The change may be the one that corrects its base.
	run(books+books, books, 0, "in the base: ")
	run(books+resourceYAML("RestApi", "'b-${TEAM}'", "", apiSpec("b", "")), books, 1, "RestApi default/b-${TEAM}: delete")
	run(books, "", 1, "RestApi default/books: delete", "it is soft-deleted", stranger.ID, "apply its manifest again", "DELETE /rest-apis/books")
	consenting := w.get("RestApi", "books")
	consenting.GetAnnotations()[gatewayv1alpha1.AnnotationDeleteCredentials] = "true"
	framework.Must(w.t, w.Kube.Update(t.Context(), consenting))
	run(books, "", 1, "RestApi default/books: delete", `also deleted: Subscription default/shop, of application "shop"`, "also deleted: ApiKey default/partner",
		fmt.Sprintf("also deleted: the subscription %q without a resource", stranger.ID), "Subscription default/shop: refused", "depends on a resource that is pruned")
	run(books, books+"  broken: [", 2, "deletions are not shown")
	run(strings.ReplaceAll(books, "name: books", "name: never"), "", 0, "the cluster does not have it")
	run(config, "", 0, "ClusterProviderConfig default: refused", "and 6 more")

	framework.Must(w.t, client.IgnoreAlreadyExists(w.Kube.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "default"}})))
	run(namespace+books, "", 1, "Namespace default: delete", "LlmProxy default/chat: delete")

	w.Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "login"}, Data: map[string][]byte{"token": []byte("SECRET-8")}})
	w.EditConfig(func(c *v1alpha1.ClusterProviderConfig) {
		framework.Must(w.t, json.Unmarshal([]byte(`{"source": "BearerToken", "bearerToken": {"secretRef": {"namespace": "default", "name": "login", "key": "token"}}}`), &c.Spec.Credentials))
	})
	run(login, "", 1, "Secret default/login: delete", "still read by ClusterProviderConfig default")

	api := w.get("RestApi", "books")
	api.SetLabels(map[string]string{"crossplane.io/in-use": "true"})
	framework.Must(w.t, w.Kube.Update(t.Context(), api))
	w.Add(w.objects(usage)["Usage/keep"])
	run(books+usage, usage, 0, "RestApi default/books: refused", `the Usage "keep"`)
	run(books+usage, "", 1, "RestApi default/books: delete")
}

func TestPruningWithoutCluster(t *testing.T) {
	gw := startGateway(t, emulator.Options{})
	gw.AddAPI("books")
	gw.AddSubscription(emulator.Subscription{APIID: "books", ApplicationID: "till"}, "SECRET")
	base := writeFolder(t, map[string]string{
		"kustomization.yaml": "namespace: shop\nresources: [a.yaml]\n",
		"a.yaml":             resourceYAML("RestApi", "books", "", apiSpec("books", "")) + resourceYAML("RestApi", "absent", "", apiSpec("absent", "")),
	})
	got := clitest.Run[Command](t, clitest.Options{}, "--base", base, "-f", t.TempDir(), "--endpoint", gw.URL())
	for _, text := range []string{"RestApi shop/books: delete", `"till"`, "it is soft-deleted instead", "RestApi shop/absent: unchanged"} {
		if got.Code != 1 || !strings.Contains(got.Stdout, text) {
			t.Errorf("want %q, got %+v", text, got)
		}
	}
	if got := clitest.Run[Command](t, clitest.Options{}, "--base", base+"/none", "-f", base, "--endpoint", gw.URL()); got.Code != 2 {
		t.Errorf("a missing base gives %+v", got)
	}
}
