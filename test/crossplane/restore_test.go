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
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// restoredNamespace has the accesses, and the product of their API, which has the same name.
const restoredNamespace = "tapes"

// An arrival is the order in which an access and its Subscription or ApiKey come back.
type arrival string

const (
	// accessLast restores the Subscription or ApiKey before the access.
	accessLast arrival = "last"
	// accessFirst restores it after the access has composed another, which the provider has reconciled.
	accessFirst arrival = "first"
	// accessTakesOver is accessFirst under ownership Exclusive, where the other Subscription takes the Secret.
	accessTakesOver arrival = "takes-over"
	// accessRaces restores it after the access has composed another, while the gateway does not answer.
	accessRaces arrival = "races"
)

// A backedUp is an access with its backup, and says how it is restored.
type backedUp struct {
	name                     string
	order                    arrival
	claim, model, withStatus bool
	// labels are those that a composite around the access would give it.
	labels map[string]string
	// losesSecret leaves the Secret out of the restore.
	losesSecret bool
	// end ends the access before the provider has seen its restored Subscription.
	end func(*world, *backedUp)

	// ask is the manifest. The other objects are the backup, in which only a claim has a composite.
	ask, secret, access, composite, managed *unstructured.Unstructured
	// value is the token or key at the time of the backup.
	value string
}

func restoreCases() []*backedUp {
	suspend := func(w *world, b *backedUp) { w.edit(b.ask, `{"spec":{"suspended":true}}`) }
	remove := func(w *world, b *backedUp) {
		w.eventually(b.name+" controls its restored Subscription", func() error {
			if metav1.GetControllerOf(w.get(b.managed)) == nil {
				return errors.New("nothing does")
			}
			return nil
		})
		w.delete(b.ask)
	}
	report := func(w *world, b *backedUp) {
		w.edit(b.ask, fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, v1alpha1.AnnotationLeaked, leak.Fingerprint(b.value)))
	}
	all := []*backedUp{
		{name: "suspended", order: accessRaces, end: suspend},
		{name: "in-claimed-app", order: accessRaces, end: suspend, labels: map[string]string{
			"crossplane.io/composite": "app-x7f3k", "crossplane.io/claim-name": "app", "crossplane.io/claim-namespace": restoredNamespace,
		}},
		{name: "deleted", order: accessRaces, end: remove, withStatus: true},
		{name: "deleted-claim", order: accessRaces, end: remove, claim: true},
		{name: "leaked", order: accessRaces, end: report},
		{name: "no-secret", order: accessFirst, losesSecret: true},
		{name: "model-first", order: accessFirst, model: true},
		{name: "model-last-claim", order: accessLast, model: true, claim: true, withStatus: true},
	}
	for _, order := range []arrival{accessLast, accessFirst, accessTakesOver, accessRaces} {
		// In each order, either the access or the claim is restored with status.
		all = append(all,
			&backedUp{name: string(order), order: order, withStatus: order != accessRaces},
			&backedUp{name: string(order) + "-claim", order: order, claim: true, withStatus: order == accessRaces})
	}
	return all
}

func (b *backedUp) keepsValue() bool { return b.end == nil && !b.losesSecret }

func (b *backedUp) key() string {
	if b.model {
		return "apiKey"
	}
	return "token"
}

func (b *backedUp) passes(w *world, value string) bool {
	if b.model {
		return w.gw.Call(emulator.Chat("/tapes-llm/tapes/"+b.name, value)).Status == http.StatusOK
	}
	return w.gw.LetThrough("tapes.v1", value)
}

func (b *backedUp) isRefused(w *world, value string) {
	w.t.Helper()
	w.eventually("the router refuses "+b.name, func() error {
		if b.passes(w, value) {
			return errors.New("its call passes")
		}
		return nil
	})
}

// composed returns the Subscriptions or ApiKeys of the access.
func (b *backedUp) composed(w *world) []unstructured.Unstructured {
	w.t.Helper()
	l := &unstructured.UnstructuredList{}
	if l.SetGroupVersionKind(v1alpha1.SubscriptionGroupVersionKind); b.model {
		l.SetGroupVersionKind(v1alpha1.ApiKeyGroupVersionKind)
	}
	if err := w.kube.List(w.t.Context(), l, client.InNamespace(b.ask.GetNamespace())); err != nil {
		w.t.Fatal(err)
	}
	return slices.DeleteFunc(l.Items, func(o unstructured.Unstructured) bool { return o.GetAnnotations()[grant.AnnotationAccess] != b.name })
}

// controls waits until the access has this many Subscriptions or ApiKeys, and controls them all.
func (b *backedUp) controls(w *world, want int) {
	w.t.Helper()
	w.eventually(fmt.Sprintf("%s controls %d resources", b.name, want), func() error {
		all := b.composed(w)
		if i := slices.IndexFunc(all, func(o unstructured.Unstructured) bool { return metav1.GetControllerOf(&o) == nil }); i >= 0 {
			return fmt.Errorf("nothing controls %s", all[i].GetName())
		}
		if len(all) != want {
			return fmt.Errorf("it has %d", len(all))
		}
		return nil
	})
}

// accessesAreRestored loses a team's accesses while the gateway keeps their tokens and keys, and restores
// them as Velero does while Crossplane and the provider run.
func accessesAreRestored(w *world) {
	cases := restoreCases()
	each := func(order arrival, do func(*backedUp)) {
		for _, b := range cases {
			if b.order == order {
				do(b)
			}
		}
	}
	w.deployForBackup(cases)
	w.backUpAndLose(cases)

	kept := &tenant{name: restoredNamespace}
	for _, b := range cases {
		if b.keepsValue() && !b.model {
			kept.tokens = append(kept.tokens, b.value)
		}
		// Velero restores Secrets before all custom resources.
		if !b.losesSecret {
			w.velero(b.secret, false)
		}
	}
	stopCalling := w.keepCalling([]*tenant{kept})

	each(accessLast, func(b *backedUp) { w.velero(b.managed, b.withStatus); w.velero(b.access, b.withStatus) })
	each(accessFirst, func(b *backedUp) { w.velero(b.access, b.withStatus) })
	each(accessFirst, func(b *backedUp) {
		if b.controls(w, 1); b.model || b.losesSecret {
			w.has(ready, &b.composed(w)[0])
		} else {
			w.tells(&b.composed(w)[0], "Applied", "AdoptionRefused", "")
		}
		w.velero(b.managed, b.withStatus)
	})

	config := w.example("quickstart/1-gateway.yaml")[1]
	w.edit(config, `{"spec":{"ownership":"Exclusive"}}`)
	each(accessTakesOver, func(b *backedUp) { w.velero(b.access, b.withStatus) })
	each(accessTakesOver, func(b *backedUp) {
		b.controls(w, 1)
		w.has(ready, &b.composed(w)[0])
		w.velero(b.managed, b.withStatus)
	})
	w.edit(config, `{"spec":{"ownership":null}}`)

	// Without the gateway, neither of two Subscriptions gets to the Secret.
	back := w.gw.Inject(emulator.Always(emulator.Match{Kind: emulator.Subscriptions}, emulator.Cut()))
	defer back()
	each(accessRaces, func(b *backedUp) { w.velero(b.access, b.withStatus) })
	each(accessRaces, func(b *backedUp) { b.controls(w, 1); w.velero(b.managed, b.withStatus) })
	each(accessRaces, func(b *backedUp) {
		if b.end != nil {
			b.end(w, b)
		}
	})
	back()

	for _, b := range cases {
		if !b.keepsValue() {
			b.isRefused(w, b.value)
		}
		if b.claim && b.end == nil {
			// Velero comes to a claim's composite resource last, and finds that Crossplane has made it anew.
			w.velero(b.composite, b.withStatus)
		}
	}
	working := slices.DeleteFunc(slices.Clone(cases), func(b *backedUp) bool { return b.end != nil })
	for _, b := range working {
		w.isHealed(b)
	}
	stopCalling()
	w.noTokenReplaced(working)

	for _, b := range cases {
		w.delete(b.ask)
	}
	for _, b := range cases {
		b.isRefused(w, b.value)
		b.controls(w, 0)
	}
	if slices.ContainsFunc(w.gw.Subscriptions(), func(s emulator.Subscription) bool { return s.APIHandle == kept.api() }) {
		w.t.Error("a subscription has outlived its access")
	}
}

func (w *world) deployForBackup(cases []*backedUp) {
	w.t.Helper()
	team := &tenant{name: restoredNamespace}
	w.describe(team)
	var approvals []string
	for _, b := range cases {
		form, spec := team.asks[0], ""
		if b.claim {
			form = team.asks[1]
		}
		if b.model {
			spec = "productRef: {namespace: platform, name: tapes-llm}, plan: team"
			approvals = append(approvals, fmt.Sprintf(`{"namespace":%q,"name":%q,"plan":"team"}`, team.name, b.name))
		}
		b.ask = w.variant(form, b.name, spec)
		b.ask.SetLabels(b.labels)
	}
	model := w.example("access/models/2-product.yaml")[0]
	model.SetName("tapes-llm")
	if err := errors.Join(
		unstructured.SetNestedField(model.Object, "/tapes-llm", "spec", "llm", "context"),
		unstructured.SetNestedMap(model.Object, map[string]any{}, "spec", "allowedNamespaces"),
	); err != nil {
		w.t.Fatal(err)
	}
	w.apply(w.example("access/models/1-provider.yaml")...)
	w.apply(w.namespace(team.name), team.product, model)
	w.edit(model, `{"spec":{"approvals":[`+strings.Join(approvals, ",")+`]}}`)
	w.has(ready, team.product, model)
	for _, b := range cases {
		w.apply(b.ask)
	}
}

// backUpAndLose removes the accesses and their Secrets from the cluster, and nothing from the gateway.
func (w *world) backUpAndLose(cases []*backedUp) {
	w.t.Helper()
	for _, b := range cases {
		w.has(ready, b.ask)
		b.value = string(w.secretOf(b.ask, b.key()).Data[b.key()])
		b.secret = w.get(w.object("apiVersion: v1\nkind: Secret\nmetadata: {namespace: " + restoredNamespace + ", name: " + b.name + "}"))
		b.access, b.managed = w.get(b.ask), &b.composed(w)[0]
		if owner := metav1.GetControllerOf(b.managed); b.claim {
			b.composite = &unstructured.Unstructured{}
			b.composite.SetGroupVersionKind(schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind))
			b.composite.SetName(owner.Name)
			b.composite = w.get(b.composite)
		}
		w.edit(b.managed, `{"metadata":{"annotations":{"crossplane.io/paused":"true"}}}`)
	}
	for _, b := range cases {
		w.tells(b.managed, synced, "ReconcilePaused", "")
		w.edit(b.managed, `{"metadata":{"finalizers":null}}`)
		w.delete(b.ask)
	}
	for _, b := range cases {
		w.gone(b.ask, b.managed, b.secret)
		w.eventually("the gateway still accepts "+b.name, func() error {
			if !b.passes(w, b.value) {
				return errors.New("its call is refused")
			}
			return nil
		})
	}
}

// velero restores an object as restoreItem does in
// https://github.com/vmware-tanzu/velero/blob/main/pkg/restore/restore.go: it leaves an existing object alone,
// keeps finalizers, and writes status and the field managers after the create.
func (w *world) velero(saved *unstructured.Unstructured, withStatus bool) {
	w.t.Helper()
	o := saved.DeepCopy()
	for _, field := range []string{"generateName", "uid", "resourceVersion", "generation", "creationTimestamp", "ownerReferences"} {
		unstructured.RemoveNestedField(o.Object, "metadata", field)
	}
	delete(o.Object, "status")
	if err := w.kube.Create(w.t.Context(), o, client.FieldOwner("velero")); kerrors.IsAlreadyExists(err) {
		return
	} else if err != nil {
		w.t.Fatalf("cannot restore %s %s: %v", o.GetKind(), o.GetName(), err)
	}
	if withStatus {
		w.eventually("the status is restored", func() error {
			if err := w.kube.Get(w.t.Context(), client.ObjectKeyFromObject(o), o); err != nil {
				return client.IgnoreNotFound(err)
			}
			o.Object["status"] = saved.Object["status"]
			return w.kube.Status().Update(w.t.Context(), o)
		})
	}
	managers, err := json.Marshal(saved.GetManagedFields())
	if err != nil {
		w.t.Fatal(err)
	}
	patch := fmt.Appendf(nil, `{"metadata":{"managedFields":%s}}`, managers)
	if err := w.kube.Patch(w.t.Context(), o, client.RawPatch(types.MergePatchType, patch)); client.IgnoreNotFound(err) != nil {
		w.t.Fatalf("cannot restore the field managers of %s %s: %v", o.GetKind(), o.GetName(), err)
	}
}

// isHealed waits until an access is Ready with one resource, which has the Secret with a working value.
func (w *world) isHealed(b *backedUp) {
	w.t.Helper()
	b.controls(w, 1)
	w.has(ready, &b.composed(w)[0], b.ask)
	secret := w.secretOf(b.ask, b.key())
	if !metav1.IsControlledBy(secret, &b.composed(w)[0]) {
		w.t.Errorf("the Secret of %s belongs to %v", b.name, secret.OwnerReferences)
	}
	value := string(secret.Data[b.key()])
	if kept := value == b.value; kept != b.keepsValue() {
		w.t.Errorf("%s has kept its value: %t", b.name, kept)
	}
	b.value = value
	w.eventually(b.name+" passes, and its status knows the Secret", func() error {
		if !b.passes(w, value) {
			return errors.New("its call is refused")
		}
		if uid, _, _ := unstructured.NestedString(w.get(b.ask).Object, "status", "secret", "uid"); !b.model && uid != string(secret.UID) {
			return fmt.Errorf("its status has the Secret %q", uid)
		}
		return nil
	})
}

func (w *world) noTokenReplaced(cases []*backedUp) {
	w.t.Helper()
	events := &corev1.EventList{}
	if err := w.kube.List(w.t.Context(), events, client.InNamespace(restoredNamespace), client.MatchingFields{"reason": "TokenReplaced"}); err != nil {
		w.t.Fatal(err)
	}
	for _, e := range events.Items {
		if slices.ContainsFunc(cases, func(b *backedUp) bool { return b.name == e.InvolvedObject.Name && b.keepsValue() }) {
			w.t.Errorf("%s has kept its token, but is told: %s", e.InvolvedObject.Name, e.Message)
		}
	}
}
