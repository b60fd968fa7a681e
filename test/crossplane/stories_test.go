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
	"errors"
	"fmt"
	"net/http"
	"os"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// Sections of the manual.
const (
	installApps      = "docs/compositions.md#an-application-with-its-access"
	createApp        = "docs/compositions.md#create-an-app"
	moveProducts     = "docs/move.md#move-products-and-accesses"
	protectNamespace = "docs/self-service.md#protect-the-namespace"
)

// The stories of a team and of an owner pass for each form of access, and all that they leave moves to another
// cluster. With GATEWAY_URL and GATEWAY_XDS, they run against a real gateway that you can throw away.
func TestStories(t *testing.T) {
	if os.Getenv("GATEWAY_URL") == "" {
		nightly.Only(t, "TestSelfService and TestGettingStarted have the manual's stories, and the team's story for a nested access")
	}
	ownCluster.join(t)
	w, _ := startCluster(t, gatewayFromEnvironment(t))
	w.getStarted()
	w.play(installApps)
	w.then("App", func(w *world) {
		w.play(createApp)
		app := w.example("composition/app/karaoke.yaml")[0]
		call := w.callOf(w.renamed(app, "karaoke", "karaoke-api"), "v1")
		w.answers(call, http.StatusOK)
		w.shell(`kubectl -n shop get deployment karaoke -o jsonpath='{..secretName}' | grep -x karaoke-api`)
		w.as("shop").delete(app)
		w.answers(call, http.StatusForbidden)
	})

	stories := map[string]func(*world){"Manual": ownerRunsProduct}
	for _, f := range forms {
		stories["Team-"+string(f)], stories["Owner-"+string(f)] = f.teamManagesAccess, f.ownerManagesAccess
	}
	w.sideBySide("Forms", stories)
	w.then("Move", func(w *world) {
		if productsMove(w); !shared.pages.wasPlayed(moveProducts) {
			w.t.Errorf("the story does not play the commands of %s", moveProducts)
		}
	})
}

// teamManagesAccess does all that the team's page offers, with only the shipped roles. Steps have their own
// accesses, because Crossplane throttles an access after about fifty events.
func (f form) teamManagesAccess(w *world) {
	name := "team-" + string(f)
	// A legacy gateway changes a plan only if the product's owner allows it.
	product := w.renamed(w.newTeam(name), `"spec":{`, `"spec":{"replacementPolicy":"AllowDowntime",`)
	w.apply(product)
	w.has(ready, product)

	w.sideBySide("Steps", map[string]func(*world){
		"ChangePlan": func(w *world) {
			r := f.ask(w, name, "climber", "v1", "bronce")
			r.team(w).tells(r.access, "Accepted", "PlanUnknown", "bronze, gold")
			r.changePlan(w, "bronze")
			call := r.passes(w)
			r.changePlan(w, "gold")
			r.team(w).tells(r.access, "Accepted", "ApprovalPending", `plan "bronze"`)
			r.publishes(w, call)
			w.edit(product, fmt.Sprintf(`{"spec":{"approvals":[{"namespace":%q,"name":%q,"plan":"gold"}]}}`, name, r.access.GetName()))
			r.team(w).shows(r.access, "plan", "gold")
			r.publishes(w, call)
		},
		"RotateLeakAndGiveUp": func(w *world) {
			r := f.ask(w, name, "rotator", "v1", "bronze")
			team, first := r.team(w), r.passes(w)
			team.has(ready, r.access)
			team.edit(r.access, `{"metadata":{"annotations":{"gateway.apiplatform.crossplane.io/rotate-token":"once"}}}`)
			team.secretOf(r.access, "previousToken")
			second := r.passes(w)
			w.answers(first, http.StatusOK)

			team.shell(fmt.Sprintf("kubectl apiplatform leaked -n %s apiaccess/%s --timeout %s", name, r.access.GetName(), patience))
			w.answers(first, http.StatusForbidden)
			w.answers(second, http.StatusForbidden)
			third := r.passes(w)
			team.delete(r.manifest)
			w.answers(third, http.StatusForbidden)
		},
		"RestoreAndSuspend": func(w *world) {
			r := f.ask(w, name, "survivor", "v1", "bronze")
			call := r.passes(w)
			r.loseAndRestore(w)
			r.publishes(w, call)
			r.team(w).edit(r.access, `{"spec":{"suspended":true}}`)
			w.answers(call, http.StatusForbidden)
			r.team(w).edit(r.access, `{"spec":{"suspended":false}}`)
			r.publishes(w, call)
		},
	})
}

// loseAndRestore brings a request back from Git, and then its Subscription from a backup.
func (r request) loseAndRestore(w *world) {
	w.t.Helper()
	w.has(ready, r.access)
	b := &backedUp{name: r.access.GetName(), ask: r.access}
	subscription := &b.composed(w)[0]
	secret := w.get(w.object(fmt.Sprintf("apiVersion: v1\nkind: Secret\nmetadata: {namespace: %s, name: %s}", r.access.GetNamespace(), b.name)))
	w.edit(subscription, `{"metadata":{"annotations":{"crossplane.io/paused":"true"}}}`)
	w.tells(subscription, synced, "ReconcilePaused", "")
	w.edit(subscription, `{"metadata":{"finalizers":null}}`)
	w.delete(r.manifest)
	w.gone(r.manifest, r.access, subscription, secret)

	w.velero(secret, false)
	r.team(w).apply(r.manifest)
	w.tells(r.access, "Applied", "AdoptionRefused", "")
	w.velero(subscription, false)
	b.controls(w, 1)
	w.has(ready, r.access)
}

// ownerManagesAccess follows a request from its approval to the sunset of its API, with only the shipped role.
// For a nested access, the product is nested too.
func (f form) ownerManagesAccess(w *world) {
	name := "owner-" + string(f)
	product, owner := w.newTeam(name), w.asOwner()
	var parent *unstructured.Unstructured
	if f == nestedForm {
		parent = w.nest(product)
	} else {
		w.apply(product)
	}
	w.has(ready, product)
	r := f.ask(w, name, "first", "v1", "gold")
	decide := func(args ...string) {
		w.t.Helper()
		owner.decides(0, append(args, r.String(), "--timeout", patience.String())...)
	}

	owner.lists(name, r.String()+" gold REQUESTED ApprovalPending")
	r.restoreWhileWaiting(w)
	owner.lists(name, r.String()+" gold REQUESTED ApprovalPending")
	decide("approve")
	call := r.passes(w)
	owner.lists(name, r.String()+" gold ACTIVE")

	decide("deny", "--reason", "Too many calls")
	w.confirmed(r.access, call, http.StatusForbidden)
	r.team(w).tells(r.access, "Accepted", "Denied", "Too many calls")
	decide("approve")
	w.confirmed(r.access, call, http.StatusOK)

	w.edit(w.namespace(name), `{"metadata":{"labels":{"api-consumer":null}}}`)
	w.answers(call, http.StatusForbidden)
	w.edit(w.namespace(name), `{"metadata":{"labels":{"api-consumer":"true"}}}`)
	r.publishes(w, call)

	second := f.ask(w, name, "second", "v2", "bronze")
	next := second.passes(w)
	if err := owner.patch(product, `{"op":"add","path":"/spec/apis/0/deprecation","value":{"sunset":"`+inSeconds(2)+`","successor":"v2"}}`); err != nil {
		w.t.Fatal(err)
	}
	w.answers(call, http.StatusForbidden)
	r.team(w).shows(r.access, "reason", "Sunset")
	if parent != nil {
		w.outlivesParent(product, parent)
	}
	owner.lists(name, r.String()+" gold INACTIVE Sunset", second.String()+" bronze ACTIVE")
	second.publishes(w, next)
}

// restoreWhileWaiting restores the Usage of a waiting request after its access has composed another.
func (r request) restoreWhileWaiting(w *world) {
	w.t.Helper()
	usage := w.object("apiVersion: protection.crossplane.io/v1beta1\nkind: Usage\nmetadata: {namespace: " + r.access.GetNamespace() + "}")
	usage.SetName(w.names(usage.GroupVersionKind(), client.InNamespace(usage.GetNamespace()))[0])
	w.has(ready, usage)
	usage = w.get(usage)
	// The name depends on the UID of the access, which a restore changes.
	usage.SetName("restored")
	w.velero(usage, false)
	w.has(ready, usage)
}

// outlivesParent has the parent apply a product in use once more, and then deletes the parent.
func (w *world) outlivesParent(product, parent *unstructured.Unstructured) {
	w.t.Helper()
	w.edit(product, `{"spec":{"description":"edited"}}`)
	w.eventually("the parent has undone the edit", func() error {
		if got, _, _ := unstructured.NestedString(w.get(product).Object, "spec", "description"); got == "edited" {
			return errors.New("the product has it")
		}
		return nil
	})
	w.delete(parent)
	w.eventually("Crossplane has refused the garbage collector", func() error {
		if w.get(product).GetAnnotations()["usage.crossplane.io/deletion-attempt-with-policy"] != string(metav1.DeletePropagationBackground) {
			return errors.New("the product records no attempt")
		}
		return nil
	})
}
