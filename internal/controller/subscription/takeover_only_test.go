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
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func withoutCreate(cr *v1alpha1.Subscription) {
	policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete, xpv2.ManagementActionLateInitialize)(cr)
}

// takeoverOnly is the Subscription of an access that its product refuses.
func takeoverOnly(cr *v1alpha1.Subscription) {
	withoutCreate(cr)
	adopt(v1alpha1.SubscriptionAdoptIfExclusive)(cr)
	status(v1alpha1.SubscriptionInactive)(cr)
}

// exclusiveWorld has the plan gold. Its scenario is not recorded, because there are many that are alike.
func exclusiveWorld(t *testing.T, g emulator.Generation) (w *world, gold string) {
	t.Helper()
	w = newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, tokenSecret("tok", secretToken))
	w.exclusive()
	return w, w.addPlan("gold").ID
}

// wantNothingTakenOver checks that Subscription s stays idle and quiet.
func (w *world) wantNothingTakenOver() {
	w.t.Helper()
	writes, events, errs := w.Writes(), len(w.h.Events.All()), len(w.h.Errors)
	w.reconcileThrice("s")
	w.wait(progress.GracePeriod) // Reconciling then gives way to Stalled.
	before := w.reconcileThrice("s").Status
	cr := w.finish()
	if c := cr.GetCondition(v1alpha1.TypeApplied); c.Status != corev1.ConditionFalse || c.Reason != v1alpha1.ReasonNothingToTakeOver || cr.Status.Deployed {
		w.t.Errorf("deployed is %t, and Applied %+v", cr.Status.Deployed, c)
	}
	if w.Writes() != writes || len(w.h.Events.All()) != events || len(w.h.Errors) != errs || !cmp.Equal(before, cr.Status) {
		w.t.Errorf("%d writes, events %v, errors %v, or status changed", w.Writes()-writes, w.h.Events.All()[events:], w.h.Errors[errs:])
	}
	if s := w.secret("conn"); s != nil && metav1.IsControlledBy(s, cr) {
		w.t.Errorf("the connection Secret was written")
	}
}

// contract: S48
func TestWithoutCreateAPredecessorIsTakenOver(t *testing.T) {
	settings := map[string][]change{"Plain": nil, "Overlap": {zeroDowntime, overlap(time.Hour)}}
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		for name, changes := range sorted(settings) {
			for _, withSecret := range []bool{gitAlone, gitAndSecret} {
				for _, desired := range []v1alpha1.SubscriptionStatusValue{v1alpha1.SubscriptionInactive, v1alpha1.SubscriptionActive} {
					t.Run(fmt.Sprint(name, "/Secret=", withSecret, "/", desired), func(t *testing.T) {
						w, gold := exclusiveWorld(t, g)
						w.add(subscription("s", append([]change{k.spec, application("app"), planID(gold)}, changes...)...))
						w.settle("s")
						old, id, posts, open := w.published(), w.only().ID, w.posts(), desired == v1alpha1.SubscriptionActive
						w.rebuild(withSecret, takeoverOnly, status(desired))

						cr, _ := w.reconcile("s")
						if !cr.Status.Deployed || cr.Status.AtProvider.ID != id {
							t.Fatalf("status is %+v", cr.Status)
						}
						w.wantCalls(open, old)
						w.finish()
						w.wantCalls(open, old)
						if w.posts() != posts || !w.HoldsToken(id, old) {
							t.Errorf("%d creates, or the token is another", w.posts()-posts)
						}

						w.edit("s", policies(xpv2.ManagementActionAll))
						w.propagate()
						lost := generatesToken(cr) && !withSecret
						replaced := lost && (g == emulator.InPlace || replaceable.Always(cr))
						if !replaced || overlaps(cr) {
							w.wantCalls(open, old)
						}
						w.finish()
						w.wantCalls(open && !replaced, old)

						w.edit("s", status(v1alpha1.SubscriptionActive))
						w.finish()
						w.wantCalls(!replaced, old)
						if replaced || !lost {
							w.wantFinished()
							w.wantCalls(true, w.published())
						}
					})
				}
			}
		}
	})
}

// contract: S48
func TestWithoutCreateARestoredOverlapIsTakenOver(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		for _, desired := range []v1alpha1.SubscriptionStatusValue{v1alpha1.SubscriptionInactive, v1alpha1.SubscriptionActive} {
			t.Run(string(desired), func(t *testing.T) {
				w, old := overlapping(t, g, k)
				w.exclusive()
				current, posts := w.published(), w.posts()
				w.rebuild(gitAndSecret, takeoverOnly, status(desired))
				if cr, _ := w.reconcile("s"); !cr.Status.Deployed {
					t.Fatalf("status is %+v", cr.Status)
				}
				w.wantCalls(desired == v1alpha1.SubscriptionActive, old, current)
				w.reconcileThrice("s")
				if w.posts() != posts {
					t.Errorf("%d creates", w.posts()-posts)
				}

				w.edit("s", policies(xpv2.ManagementActionAll), status(v1alpha1.SubscriptionActive))
				w.finish()
				w.wantFinished()
				w.wantCalls(true, current)
				w.wantWorking(false, old)
			})
		}
	})
}

// contract: S48
func TestWithoutCreateAndPredecessorNothingHappens(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		for name, arrange := range sorted(map[string]func(w *world, gold string){
			"None":        func(*world, string) {},
			"AnotherPlan": func(w *world, _ string) { w.twin(otherToken, "subscriptionPlanId", w.addPlan("silver").ID) },
			"NoPlan":      func(w *world, _ string) { w.twin(otherToken) },
			"Revoked":     func(w *world, gold string) { w.twin(otherToken, "subscriptionPlanId", gold, "status", "REVOKED") },
			"Shared": func(w *world, gold string) {
				w.shared()
				w.twin(otherToken, "subscriptionPlanId", gold)
			},
		}) {
			t.Run(name, func(t *testing.T) {
				w, gold := exclusiveWorld(t, g)
				arrange(w, gold)
				w.add(subscription("s", k.spec, application("app"), planID(gold), takeoverOnly))
				w.wantNothingTakenOver()
				if name == "None" {
					w.edit("s", policies(xpv2.ManagementActionAll), status(v1alpha1.SubscriptionActive))
					w.settle("s")
					w.wantCalls(true, w.published())
					return
				}
				w.remove("s")
				if cr, err := w.reconcile("s"); cr != nil {
					t.Errorf("not deleted at once: %v", err)
				}
				w.wantCalls(name != "Revoked", otherToken)
			})
		}
	})
}

// The access may have asked for another plan, and been refused only that.
//
// contract: S48
func TestWithoutCreateARestoredSecretNeedsThePlanToo(t *testing.T) {
	w, token := settled(t, emulator.InPlace, generated)
	w.exclusive()
	w.rebuild(gitAndSecret, takeoverOnly, planID(w.addPlan("gold").ID))
	w.wantNothingTakenOver()
	w.wantCalls(true, token)
}

// contract: S48
func TestWithoutCreateNothingIsGuessed(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, gold := exclusiveWorld(t, g)
		ids := []string{w.twin(secretToken, "subscriptionPlanId", gold), w.twin(otherToken)}
		w.add(subscription("s", k.spec, application("app"), planID(gold), takeoverOnly))
		w.wantUndecided("s", ids...)

		w.edit("s", externalName(ids[0]))
		w.reconcileThrice("s")
		w.wantCalls(false, secretToken)
		w.wantWorking(true, otherToken)
	})
}

// contract: S48
func TestWithoutCreateOtherPoliciesTakeNothingOver(t *testing.T) {
	for name, other := range sorted(map[string]change{
		"IfUnique": adopt(v1alpha1.SubscriptionAdoptIfUnique), "IfProven": adopt(v1alpha1.SubscriptionAdoptIfProven),
		"Never": adopt(v1alpha1.SubscriptionAdoptNever), "NoUpdate": policies(xpv2.ManagementActionObserve, xpv2.ManagementActionDelete),
	}) {
		t.Run(name, func(t *testing.T) {
			w, _ := exclusiveWorld(t, emulator.InPlace)
			w.twin(secretToken)
			w.add(subscription("s", application("app"), takeoverOnly, other))
			if cr := w.finish(); cr.Status.Deployed || appliedReason(cr) != v1alpha1.ReasonRefused {
				t.Errorf("status is %+v", cr.Status)
			}
			w.wantCalls(true, secretToken)
		})
	}
}

// contract: S48
func TestWithoutCreateATakeoverWaitsForThePlan(t *testing.T) {
	w, gold := exclusiveWorld(t, emulator.Legacy)
	w.twin(secretToken, "subscriptionPlanId", gold)
	w.addManagedPlan("gold", "")
	w.add(subscription("s", generated, application("app"), planRef("gold"), takeoverOnly))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonPlanPending)
	w.wantCalls(true, secretToken)

	w.deployPlan("gold", gold)
	w.reconcileThrice("s")
	w.wantCalls(false, secretToken)
}

// contract: S48
func TestWithoutCreateASubscriptionIsARivalOnlyOnItsPlan(t *testing.T) {
	for name, tc := range sorted(map[string]struct {
		plan  change
		rival bool
	}{
		"SamePlan": {planRef("gold"), true}, "PendingPlan": {planRef("pending"), true},
		"AnotherPlan": {planRef("silver"), false}, "AnotherPlanByID": {planID("silver"), false}, "MissingPlan": {planRef("missing"), false},
	}) {
		t.Run(name, func(t *testing.T) {
			w, gold := exclusiveWorld(t, emulator.InPlace)
			w.addManagedPlan("gold", gold)
			w.addManagedPlan("silver", "silver")
			w.addManagedPlan("pending", "")
			id := w.twin(secretToken, "subscriptionPlanId", gold)
			w.add(subscription("s", generated, application("app"), planID(gold)), subscription("refused", generated, writesTo("refused"), application("app"), takeoverOnly, tc.plan))
			if tc.rival {
				w.wantUndecided("s", id)
			} else if got := w.settle("s").Status.AtProvider.ID; got != id {
				t.Errorf("has %q, want %q", got, id)
			}
		})
	}
}

// contract: S48
func TestWithoutCreateAnIdleSubscriptionSendsNoRequests(t *testing.T) {
	w := surveyed(t, emulator.Legacy)
	w.exclusive()
	w.add(subscription("refused", generated, application("refused"), takeoverOnly))
	w.poll("refused")
	w.poll("s")
	w.wantUnowned(nil, 0)
	requests := w.Count(emulator.Match{})
	w.poll("refused")
	if n := w.Count(emulator.Match{}) - requests; n != 0 {
		t.Errorf("%d requests", n)
	}

	// An older database of the gateway brings a subscription back.
	w.twin(otherToken, "applicationId", "refused")
	w.poll("s")
	w.wantUnowned(nil, 1)
	w.poll("refused")
	w.wantCalls(false, otherToken)
}
