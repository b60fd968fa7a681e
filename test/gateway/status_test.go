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

package gateway

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// A revert or a renewal lets a Subscription's token pass again, or says that the token is lost. Neither ends a
// revocation that the provider has found at the gateway.
//
// contract: S19, S23, S27, S30, S56, R18, A14
func TestSubscriptionReverts(t *testing.T) {
	o := optionsFromEnvironment(t)
	generations := nightly.AllOr(map[string]emulator.Generation{"Legacy": emulator.Legacy, "InPlace": emulator.InPlace}, "Legacy")
	if o.Gateway.URL != "" {
		generations = map[string]emulator.Generation{"Real": o.Generation}
	}
	for name, generation := range generations {
		t.Run(name, func(t *testing.T) {
			o.Generation = generation
			w := emptyWorld(t, o)
			w.configure(w.Gateway.URL)
			w.playSideBySide(map[string]func(*world){
				"SuspendedImport":   (*world).revertSuspensionOfImport,
				"FoundRevoked":      (*world).revertBesideFoundRevocation,
				"RenamedAndRenewed": (*world).renameAndRenew,
				"LateToken":         (*world).resumeWithLateToken,
				"DeletedNamespace":  (*world).deleteEverything,
				"RenamedWithPlan":   (*world).renameWithOtherPlan,
				"PrunedImport":      (*world).revertPruneOfImport,
			})
		})
	}
}

func (w *world) revertSuspensionOfImport() {
	c, token := w.newImport(w.addAPIByHand(life.Subscriptions))
	w.apply(c.manifest())
	w.awaitStatus(c.parent, token, http.StatusOK)
	w.suspendAndRevert(c, token)
	w.wantStatus("the token after the revert", c.parent, token, http.StatusOK)
}

func (w *world) revertBesideFoundRevocation() {
	c, token := w.newImport(w.addAPIByHand(life.Subscriptions))
	w.awaitStatus(c.parent, token, http.StatusOK)
	_, err := w.client.UpdateSubscription(w.ctx, meta.GetExternalName(c.manifest()), gateway.SubscriptionUpdate{Status: gateway.SubscriptionRevoked})
	framework.Must(w.t, err)
	stop := w.keepStatus("the revoked token", c.parent, token, http.StatusForbidden)
	w.apply(c.manifest())
	w.suspendAndRevert(c, token)
	c.own = token
	w.resumeOnlyOnRequest(c, stop)
}

// suspendAndRevert adds the line status: INACTIVE, and removes it once the router refuses the token.
func (w *world) suspendAndRevert(c *consumer, token string) {
	w.setSuspended(c, true)
	w.awaitDone(c.manifest())
	w.awaitStatus(c.parent, token, http.StatusForbidden)
	w.editSubscription(c, func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.Status = nil })
	w.awaitDone(c.manifest())
}

func (w *world) renameAndRenew() {
	old := w.newPlain(w.addAPIByHand(life.Subscriptions))
	token, id := w.admit(old), meta.GetExternalName(w.get(old))
	w.editSubscription(old, func(cr *v1alpha1.Subscription) { cr.Spec.ExpiresAt = new(metav1.NewTime(time.Now().Add(-time.Hour))) })
	w.awaitStatus(old.parent, token, http.StatusForbidden)

	next := w.renamed(old)
	next.adjust = func(o resource.ModernManaged) {
		meta.SetExternalName(o, id)
		if cr, ok := o.(*v1alpha1.Subscription); ok {
			cr.Spec.ExpiresAt = new(metav1.NewTime(time.Now().AddDate(1, 0, 0)))
		}
	}
	w.applyThenPrune(old.manifest(), next.manifest())
	w.wantStatus("the renewed token", next.parent, token, http.StatusOK)
}

func (w *world) revertPruneOfImport() {
	c, token := w.newImport(w.addAPIByHand(life.Subscriptions))
	w.apply(c.manifest())
	w.awaitStatus(c.parent, token, http.StatusOK)
	framework.Delete(w.t, w.kube, c.manifest())
	w.awaitGone(c.manifest())
	w.deleteSecretOf(c)

	stop := w.keepStatus("the pruned token", c.parent, token, http.StatusForbidden)
	w.apply(c.manifest())
	c.own = token
	w.resumeOnlyOnRequest(c, stop)

	w.editSubscription(c, func(cr *v1alpha1.Subscription) {
		meta.AddAnnotations(cr, map[string]string{v1alpha1.AnnotationDeleteCredentials: "true"})
	})
	framework.Delete(w.t, w.kube, c.manifest())
	w.awaitGone(c.manifest())
	w.deleteSecretOf(c)
	c.own = ""
	w.admit(c)
	w.wantStatus("the deleted token", c.parent, token, http.StatusForbidden)
	w.await(func() error {
		all := &corev1.EventList{}
		framework.Must(w.t, w.kube.List(w.ctx, all, client.InNamespace(namespace), client.MatchingFields{"involvedObject.name": c.name}))
		if !slices.ContainsFunc(all.Items, func(e corev1.Event) bool {
			return e.Type == corev1.EventTypeWarning && e.Reason == "TokenLost" && strings.Contains(e.Message, meta.GetExternalName(c.manifest()))
		}) {
			return fmt.Errorf("%s has no Warning TokenLost", c.name)
		}
		return nil
	})
}

// resumeWithLateToken resumes a Subscription in the commit that names a new token, whose Secret comes later.
func (w *world) resumeWithLateToken() {
	c := w.newOwn(w.addAPIByHand(life.Subscriptions))
	old := w.admit(c)
	w.suspend(c)
	stop := w.keepStatus("the old token", c.parent, old, http.StatusForbidden)
	c.spec.OwnSecret += "-next"
	w.editSubscription(c, func(cr *v1alpha1.Subscription) {
		c.Suspend(cr, false)
		cr.Spec.ForProvider.SubscriptionTokenSecretRef.Name = c.spec.OwnSecret
	})
	w.awaitAdvice(c, "create the Secret")
	w.wantStatus("the old token", c.parent, old, http.StatusForbidden)
	w.rotate(c)
	w.awaitStatus(c.parent, c.own, http.StatusOK)
	stop()
}

// deleteEverything deletes an API and a plan with a customer who was made by hand, as the deletion of their namespace does.
func (w *world) deleteEverything() {
	p, plan := w.addAPI(gateway.KindRestAPI, life.Subscriptions), w.addPlan(w.newName(w.prefix), "any")
	token, _ := w.addByHand(p, "by-hand", plan.Status.AtProvider.ID)
	again := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: plan.Name}, Spec: *plan.Spec.DeepCopy()}
	framework.Delete(w.t, w.kube, plan)
	w.softDelete(p, token)
	w.awaitGone(plan)

	// Another URL does not get the former customer.
	moved := *p
	moved.suffix = "-later"
	refused := moved.manifest()
	framework.Create(w.t, w.kube, refused)
	w.awaitResource(refused, "in Conflict", func() bool { return refused.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonConflict })
	w.wantStatus("the former customer", &moved, token, http.StatusNotFound)
	framework.Delete(w.t, w.kube, refused)
	w.awaitGone(refused)

	again.Spec.AdoptionPolicy = v1alpha1.SubscriptionPlanAdoptionIfUnique
	w.apply(again)
	w.apply(p.manifest())
	w.awaitStatus(p, token, http.StatusOK)
}

// renameWithOtherPlan renames a Subscription without its external name, which must not cost a call.
func (w *world) renameWithOtherPlan() {
	old, plan := w.newPlain(w.addAPIByHand(life.Subscriptions)), w.addPlan(w.newName(w.prefix), "any")
	token, id := w.admit(old), meta.GetExternalName(w.get(old))
	next := w.renamed(old)
	next.adjust = func(o resource.ModernManaged) {
		if cr, ok := o.(*v1alpha1.Subscription); ok {
			cr.Spec.ReplacementPolicy, cr.Spec.ForProvider.SubscriptionPlanIDRef = v1alpha1.ReplaceNever, &v1alpha1.Reference{Name: plan.Name}
		}
	}
	stop := w.keepStatus("the token", old.parent, token, http.StatusOK)
	framework.Create(w.t, w.kube, next.manifest())
	w.awaitAdvice(next, "if you have renamed it")
	framework.Delete(w.t, w.kube, old.manifest())
	w.awaitSubscription(next, "the plan, or its refusal", func(cr *v1alpha1.Subscription) bool {
		at := cr.Status.AtProvider
		return at.ID == id && (at.SubscriptionPlanID == plan.Status.AtProvider.ID || cr.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonLegacyGateway)
	})
	stop()
}
