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

package subscription

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A Subscription that has had a problem for long notices within a poll each change that matters to it. These
// scenarios run the provider's scheduler, so only the provider decides when to reconcile.
//
// contract: A3, A13, S18, S23, S30
func TestWokenDespiteAProblem(t *testing.T) {
	applied := func(w *world) { wantApplied(w.t, w.stored("s")) }
	revoked := func(w *world) {
		if w.LetThrough("books", secretToken) {
			w.t.Fatal("the revoked token passes")
		}
	}
	create := func(w *world, changes ...change) {
		w.add(subscription("s", append([]change{application("app")}, changes...)...))
	}
	createAndEdit := func(changes ...change) func(*world) {
		return func(w *world) {
			create(w)
			w.settle("s")
			w.edit("s", changes...)
		}
	}
	besideTheirs := func(token, app string, changes ...change) func(*world) {
		return func(w *world) {
			w.byHand(byHandLike(token, app, "theirs"))
			create(w, changes...)
		}
	}
	deleteTheirs := func(w *world) { w.deleteByHand("theirs") }
	activate := func(w *world) { w.SetSubscriptionStatus("uid-s", "ACTIVE") }
	var restore func()
	revoke := status(v1alpha1.SubscriptionRevoked)

	for name, tc := range map[string]struct{ problem, change, want func(*world) }{
		"APIIsDeployed": {func(w *world) { create(w, api("films")) }, func(w *world) { w.addAPI("films") }, applied},
		"APIComesBack": {func(w *world) {
			createAndEdit()(w)
			w.DeleteAPI("books")
		}, func(w *world) { w.addAPI("books") }, applied},
		"PlanIsAdded": {func(w *world) { create(w, planName("Gold")) }, func(w *world) { w.addPlan("Gold") }, applied},
		"PlanNameMoves": {func(w *world) {
			w.Do(http.MethodPut, "/subscription-plans/"+w.addPlan("Gold").ID, map[string]string{"status": "INACTIVE"})
			create(w, planName("Gold"))
		}, func(w *world) {
			w.Do(http.MethodPut, "/subscription-plans/"+w.Plans()[0].ID, map[string]string{"planName": "Old"})
			w.addPlan("Gold")
		}, applied},
		"ReferenceResolves": {func(w *world) { create(w, planRef("gold")) }, func(w *world) { w.addManagedPlan("gold", w.addPlan("Gold").ID) }, applied},
		"SecretIsAdded":     {func(w *world) { create(w, tokenIn("later")) }, func(w *world) { w.add(tokenSecret("later", otherToken)) }, applied},
		"SecretIsEdited":    {besideTheirs(secretToken, "stranger"), func(w *world) { w.setToken("tok", otherToken) }, applied},
		"TokenIsFreed":      {besideTheirs(secretToken, "stranger"), deleteTheirs, applied},
		"IDIsFreed":         {besideTheirs(otherToken, "stranger", externalRef("theirs")), deleteTheirs, applied},
		"NoLongerMistyped":  {besideTheirs(otherToken, "app", externalName("Theirs")), deleteTheirs, applied},
		"IDIsFreedOnAnotherAPI": {func(w *world) {
			w.addAPI("films")
			w.byHand(map[string]any{"apiId": "films", "subscriptionToken": otherToken, "externalRefId": "theirs"})
			create(w, externalRef("theirs"))
		}, deleteTheirs, applied},
		"NewTokenIsFreed": {func(w *world) {
			createAndEdit()(w)
			w.byHand(byHandLike(otherToken, "stranger", "theirs"))
			w.setToken("tok", otherToken)
		}, deleteTheirs, applied},
		"ObservedAppears": {func(w *world) { create(w, externalRef("theirs"), observeOnly) }, func(w *world) { w.byHand(byHandLike(secretToken, "app", "theirs")) }, func(w *world) {
			if w.stored("s").Status.AtProvider.ID != "theirs" {
				w.t.Fatal("status lacks the subscription")
			}
		}},
		"RecordIsRemoved": {createAndEdit(annotated(v1alpha1.AnnotationBaseline, `{"v":2}`)), func(w *world) {
			cr := w.stored("s")
			delete(cr.Annotations, v1alpha1.AnnotationBaseline)
			if err := w.kube.Update(w.t.Context(), cr); err != nil {
				w.t.Fatal(err)
			}
		}, applied},
		"FirstGatewayIsBack": {func(w *world) {
			createAndEdit()(w)
			restore = w.BackUpCredentials()
			w.deleteByHand("uid-s")
			w.SetGatewayID("another")
			w.addPlan("Identifying")
		}, func(w *world) { w.SetGatewayID(w.stored("s").Status.AtProvider.GatewayID); restore() }, applied},
		"ActivatedBesideARefusedPlan":     {createAndEdit(revoke, planID("none")), activate, revoked},
		"ActivatedBesideAnImmutableField": {createAndEdit(revoke, application("other")), activate, revoked},
		"ActivatedBesideAnotherName":      {createAndEdit(revoke, externalName("moved")), activate, revoked},
		"ActivatedBesideAMissingSecret":   {createAndEdit(revoke, tokenIn("none")), activate, revoked},
		"TokenIsOverwritten": {createAndEdit(planID("none")), func(w *world) { w.changeByHand("uid-s", map[string]any{"subscriptionToken": otherToken}) }, func(w *world) {
			wantTokenCondition(w.t, w.stored("s"), corev1.ConditionUnknown)
		}},
		"DeletedBesideAnImmutableField": {createAndEdit(application("other")), func(w *world) { w.deleteByHand("uid-s") }, func(w *world) { w.only() }},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.InPlace}, Unrecorded: true}, tokenSecret("tok", secretToken))
			tc.problem(w)
			m := w.h.Schedule(scenario.Scheduled(Kind))
			m.WantLongBackoff(subscription("s"))
			tc.change(w)
			m.RunOnePoll()
			tc.want(w)
		})
	}
}

// contract: A3
func TestRefusedWriteBacksOff(t *testing.T) {
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.InPlace}, Unrecorded: true}, tokenSecret("tok", secretToken),
		subscription("s", planID("none"), annotated(meta.AnnotationKeyPollInterval, "10s")))
	m, start := w.h.Schedule(scenario.Scheduled(Kind)), w.h.Now()
	var sent []int
	observed := 0
	m.Around = func(_ string, _ client.ObjectKey, reconcile func()) {
		before := w.Writes()
		observed++
		if reconcile(); w.Writes() > before {
			sent = append(sent, int(w.h.Since(start).Seconds()))
		}
	}
	m.Run(1600 * time.Second)
	if want := []int{0, 1, 5, 21, 85, 341, 941, 1541}; !slices.Equal(sent, want) || observed < 160 {
		t.Errorf("the create is sent after %v seconds, want %v; %d observations, want one every ten seconds", sent, want, observed)
	}
}

// A customer is locked out while these writes are refused, and nothing announces the end of the refusal.
//
// contract: A3
func TestRefusedReturnOfAccessIsRetriedAtEachPoll(t *testing.T) {
	for name, lockOut := range map[string]func(*world){
		"Recreate":   func(w *world) { w.deleteByHand("uid-s") },
		"Activation": func(w *world) { w.SetSubscriptionStatus("uid-s", "INACTIVE") },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.InPlace}, Unrecorded: true}, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			lockOut(w)
			accept := w.Inject(emulator.Always(emulator.Match{Writes: true}, emulator.Status(http.StatusBadRequest, "refused")))
			m := w.h.Schedule(scenario.Scheduled(Kind))
			m.Run(7 * time.Minute)
			accept()
			if m.RunOnePoll(); !w.LetThrough("books", secretToken) {
				t.Error("the token is still refused")
			}
		})
	}
}

// The create of a replacement sets the annotation create-attempt, and its refusal removes that annotation.
//
// contract: A3
func TestRefusedReplacementBacksOff(t *testing.T) {
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.Legacy}, Unrecorded: true}, tokenSecret("tok", secretToken),
		subscription("s", func(cr *v1alpha1.Subscription) { cr.Spec.ReplacementPolicy = v1alpha1.ReplaceAllowDowntime }))
	w.settle("s")
	w.edit("s", planID("none"))
	m := w.h.Schedule(scenario.Scheduled(Kind))
	m.Run(6 * time.Minute)
	before := w.Writes()
	if m.Run(5 * time.Minute); w.Writes() != before || w.count(http.MethodPost) < 2 {
		t.Errorf("%d writes before the back-off, and %d during it", before, w.Writes()-before)
	}
}

// contract: A3
func TestRefusedWritesPause(t *testing.T) {
	for name, cause := range map[string]func(*world){
		"Create":   func(w *world) { w.add(subscription("other", generated)) },
		"Recreate": func(w *world) { w.DeleteSubscription(w.idOf("app")) },
		"Revoke":   func(w *world) { w.edit("s", status(v1alpha1.SubscriptionRevoked)) },
		"Rotate":   func(w *world) { w.setToken("tok", otherToken) },
		"Overlap": func(w *world) {
			w.edit("generated", overlap(time.Hour), annotated(v1alpha1.AnnotationRotateToken, "1"))
		},
		"Generate": func(w *world) { w.edit("generated", annotated(v1alpha1.AnnotationRotateToken, "1")) },
		"Plan":     func(w *world) { w.edit("generated", planName("Gold")) },
		"Leak":     func(w *world) { w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(secretToken))) },
		"Delete":   func(w *world) { w.remove("s") },
	} {
		for generation, g := range generations() {
			for _, code := range scenario.Refusals() {
				t.Run(fmt.Sprint(name, generation, code), func(t *testing.T) {
					w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, tokenSecret("tok", secretToken), subscription("s", application("app")))
					m := w.h.Schedule(scenario.Scheduled(Kind))
					w.addPlan("Gold")
					w.add(subscription("generated", application("another"), generated, writesTo("generated"), allowDowntime))
					m.StampWrites()
					m.RunOnePoll()
					w.Inject(emulator.Always(emulator.Match{Writes: true}, emulator.Status(code, "refused")))
					cause(w)
					m.WantPauses()
				})
			}
		}
	}
}
