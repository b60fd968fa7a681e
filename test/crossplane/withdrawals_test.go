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

package crossplane

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// tricks are the ways in which a team can keep Crossplane from reconciling its access, by the name of the
// access. A GitOps tool that the admission policy exempts can do the same.
func tricks() map[string]func(w, team *world, ask *unstructured.Unstructured) {
	return map[string]func(*world, *world, *unstructured.Unstructured){
		"honest": func(_, _ *world, _ *unstructured.Unstructured) {},
		"paused": func(_, team *world, ask *unstructured.Unstructured) {
			team.edit(ask, `{"metadata":{"annotations":{"crossplane.io/paused":"true"}}}`)
		},
		"finalizer": func(_, team *world, ask *unstructured.Unstructured) {
			// Without the pause, the deletion itself would end the token.
			team.edit(ask, `{"metadata":{"annotations":{"crossplane.io/paused":"true"},"finalizers":["composite.apiextensions.crossplane.io","finalizer.apiextensions.crossplane.io"]}}`)
			team.delete(ask)
		},
		"labels": func(_, team *world, ask *unstructured.Unstructured) {
			labels := make([]string, 3000)
			for i := range labels {
				labels[i] = fmt.Sprintf(`"%s.example.org/label-%d":%q`, strings.Repeat("a", 60), i, strings.Repeat("b", 63))
			}
			team.edit(ask, `{"metadata":{"labels":{`+strings.Join(labels, ",")+`}}}`)
		},
		"orphaned": func(w, team *world, ask *unstructured.Unstructured) {
			// Crossplane copies these labels, which would name another access.
			team.edit(ask, `{"metadata":{"labels":{"crossplane.io/composite":"bystander","crossplane.io/claim-name":"bystander","crossplane.io/claim-namespace":"shop"}}}`)
			w.eventually("Crossplane has copied the labels", func() error {
				if got := w.names(v1alpha1.SubscriptionGroupVersionKind, client.MatchingLabels{"crossplane.io/claim-name": "bystander"}); len(got) != 1 {
					return fmt.Errorf("they are on %v", got)
				}
				return nil
			})
			// A reconcile that is still running would give the Subscription its owner back.
			team.edit(ask, `{"metadata":{"annotations":{"crossplane.io/paused":"true"}}}`)
			w.tells(ask, synced, "ReconcilePaused", "")
			if err := team.kube.Delete(team.t.Context(), ask.DeepCopy(), client.PropagationPolicy(metav1.DeletePropagationOrphan)); err != nil {
				team.t.Fatal(err)
			}
			w.eventually("the Subscription is orphaned", func() error {
				if got := w.get(ask).GetFinalizers(); slices.Contains(got, metav1.FinalizerOrphanDependents) {
					return fmt.Errorf("the access has the finalizers %v", got)
				}
				return nil
			})
			team.edit(ask, `{"metadata":{"finalizers":null}}`)
		},
	}
}

// A closing has a product whose accesses all have the same plan, and a call with each one's credential.
type closing struct {
	product *unstructured.Unstructured
	plan    string
	calls   map[string]emulator.Call
	// refusal is the router's status for a withdrawn credential.
	refusal int
}

// entries lists the accesses as spec.approvals or spec.denials does.
func (c closing) entries(more string) string {
	var all []string
	for name := range c.calls {
		all = append(all, fmt.Sprintf(`{"namespace":"tricky","name":%q,"plan":%q%s}`, name, c.plan, more))
	}
	return "[" + strings.Join(all, ",") + "]"
}

func (c closing) answers(w *world, status int) {
	w.t.Helper()
	for name, call := range c.calls {
		w.eventually(fmt.Sprintf("%s of %s gets %d", name, c.product.GetName(), status), func() error {
			if got := w.gw.Call(call).Status; got != status {
				return fmt.Errorf("it gets %d", got)
			}
			return nil
		})
	}
}

// withdraws checks that an edit of the product refuses every call, and that the same credentials work again
// when the product is as before.
func (c closing) withdraws(w *world, spec string) {
	w.t.Helper()
	before := w.get(c.product).Object["spec"]
	w.edit(c.product, `{"spec":{`+spec+`}}`)
	c.answers(w, c.refusal)
	w.eventually("the product is as before", func() error {
		restored := w.get(c.product)
		restored.Object["spec"] = before
		return w.kube.Update(w.t.Context(), restored, testEditor)
	})
	c.answers(w, http.StatusOK)
}

// productsClose withdraws the accesses of a team that tries every trick, without the admission policy: first
// without Crossplane, and then with it. Without Crossplane, the team also ends accesses of its own.
func productsClose(w *world, server *rest.Config) {
	w.apply(w.example("access/models/1-provider.yaml")...)
	policy := w.example("access/policy.yaml")
	w.delete(policy...)
	namespace := w.object("apiVersion: v1\nkind: Namespace\nmetadata: {name: tricky, labels: {api-consumer: 'true'}}")
	w.apply(namespace, w.object(`
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {namespace: tricky, name: team}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: tricky}]`))
	team := w.as("tricky")
	renamed := func(example string, replacements ...string) *unstructured.Unstructured {
		manifest, err := w.example(example)[0].MarshalJSON()
		if err != nil {
			w.t.Fatal(err)
		}
		return w.object(strings.NewReplacer(append(replacements, `"shop"`, `"tricky"`, `"mobile"`, `"tricky"`)...).Replace(string(manifest)))
	}
	api := closing{product: renamed("access/teams/2-product.yaml", "music", "maps", "Music", "Maps"), plan: "gold", refusal: http.StatusForbidden, calls: map[string]emulator.Call{}}
	model := closing{product: renamed("access/models/2-product.yaml", `"chat"`, `"oracle"`, "/llm", "/oracle"), plan: "team", refusal: http.StatusUnauthorized, calls: map[string]emulator.Call{}}

	asks := map[string]*unstructured.Unstructured{}
	for _, name := range []string{"claim", "leaving-claim"} {
		asks[name] = w.variant(renamed("access/teams/4-claim.yaml", "music", "maps"), name, "")
	}
	for _, name := range append(slices.Collect(maps.Keys(tricks())), "leaving") {
		asks[name] = w.variant(renamed("access/teams/3-access.yaml", "music", "maps"), name, "plan: gold")
	}
	for name := range asks {
		api.calls[name] = emulator.Call{}
	}
	askers := map[string]*unstructured.Unstructured{}
	for _, name := range []string{"asker", "leaving-asker"} {
		askers[name], model.calls[name] = w.variant(renamed("access/models/3-access.yaml", `"chat"`, `"oracle"`), name, "plan: team"), emulator.Call{}
	}
	asker := askers["asker"]
	for _, c := range []closing{api, model} {
		w.apply(c.product)
		w.edit(c.product, `{"spec":{"approvals":`+c.entries("")+`}}`)
	}
	w.has(ready, api.product, model.product)
	team.apply(slices.Collect(maps.Values(askers))...)
	team.apply(slices.Collect(maps.Values(asks))...)
	callAPI := func(ask *unstructured.Unstructured) emulator.Call {
		return emulator.Call{Method: http.MethodGet, Path: "/maps/v1.0/albums", Header: http.Header{"Subscription-Key": {string(team.secretOf(ask, "token").Data["token"])}}}
	}
	callModel := func(ask *unstructured.Unstructured) emulator.Call {
		return emulator.Chat("/oracle/tricky/"+ask.GetName(), string(team.secretOf(ask, "apiKey").Data["apiKey"]))
	}
	for name, ask := range asks {
		api.calls[name] = callAPI(ask)
		w.has(ready, ask)
	}
	for name, ask := range askers {
		model.calls[name] = callModel(ask)
		w.has(ready, ask)
	}
	leavers := []leaver{{asks["leaving"], api, callAPI}, {asks["leaving-claim"], api, callAPI}, {askers["leaving-asker"], model, callModel}}

	for name, trick := range tricks() {
		trick(w, team, asks[name])
	}
	tricks()["paused"](w, team, asker)
	// The team has used up its quota, so Crossplane cannot compose the ConfigMap of an unready access.
	quota := w.object("apiVersion: v1\nkind: ResourceQuota\nmetadata: {namespace: tricky, name: full}\nspec: {hard: {configmaps: '0'}}")
	w.apply(quota)
	w.eventually("the quota holds", func() error {
		quota := w.get(quota)
		quota.Object["status"] = map[string]any{"hard": map[string]any{"configmaps": "0"}, "used": map[string]any{"configmaps": "0"}}
		if err := w.kube.Status().Update(w.t.Context(), quota); err != nil {
			return err
		}
		if team.kube.Create(w.t.Context(), &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "tricky", Name: "one-more"}}, client.DryRunAll) == nil {
			return fmt.Errorf("it admits a ConfigMap in %s", quota.GetNamespace())
		}
		return nil
	})
	both := []closing{api, model}
	for _, c := range both {
		c.answers(w, http.StatusOK)
	}

	w.then("WithoutCrossplane", func(w *world) {
		w.core.KillManager()
		defer func() {
			if err := w.core.RestartCore(w.t.Context(), server); err != nil {
				w.t.Fatal(err)
			}
		}()
		for _, c := range both {
			c.withdraws(w, `"allowedNamespaces":null`)
			c.withdraws(w, `"approvals":[]`)
			c.withdraws(w, `"approvals":[],"denials":`+c.entries(""))
			c.withdraws(w, `"approvals":`+c.entries(`,"expiresAt":"`+inSeconds(2)+`"`))
		}
		api.withdraws(w, `"removalPolicy":"Suspend","plans":[{"name":"bronze"}]`)
		model.withdraws(w, `"removalPolicy":"Suspend","plans":[{"name":"trial","approval":"Manual","budget":{"requests":[{"count":1,"per":"1h"}]}}]`)
		const anAPI = `"forProvider":{"displayName":"Maps","version":"v1.0","context":"/maps","upstream":{"main":{"url":"http://maps.example.org"}},"operations":[{"method":"GET","path":"/"}]}`
		api.withdraws(w, `"removalPolicy":"Suspend","apis":[{"name":"v2",`+anAPI+`}]`)
		api.withdraws(w, `"apis":[{"name":"v1","deprecation":{"sunset":"`+inSeconds(2)+`"},`+anAPI+`}]`)

		w.edit(namespace, `{"metadata":{"labels":{"api-consumer":null}}}`)
		for _, c := range both {
			c.answers(w, c.refusal)
		}
		w.tells(w.subscriptionOf(asks["honest"]), "Applied", "Withdrawn", `no longer allows namespace "tricky"`)
		w.edit(namespace, `{"metadata":{"labels":{"api-consumer":"true"}}}`)
		for _, c := range both {
			c.answers(w, http.StatusOK)
		}

		for _, l := range leavers {
			l.leave(w, w.as("tricky"))
		}
	})

	w.then("WithCrossplane", func(w *world) {
		for _, l := range leavers {
			w.gone(l.ask)
		}
		// Crossplane would also delete the proxy of a removed approval.
		model.withdraws(w, `"allowedNamespaces":null`)
		w.edit(api.product, `{"spec":{"approvals":[{"namespace":"tricky","name":"bystander","plan":"gold"}]}}`)
		api.answers(w, api.refusal)
	})

	w.edit(asks["finalizer"], `{"metadata":{"finalizers":null}}`)
	for _, paused := range []*unstructured.Unstructured{asks["paused"], asker} {
		w.edit(paused, `{"metadata":{"annotations":{"crossplane.io/paused":null}}}`)
	}
	w.delete(namespace)
	w.apply(policy...)
}
