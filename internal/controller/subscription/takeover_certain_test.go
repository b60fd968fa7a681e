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
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// wantUndecided checks that a Subscription leaves the gateway alone for hours, and names the candidates.
func (w *world) wantUndecided(name string, candidates ...string) {
	w.t.Helper()
	reason := v1alpha1.ReasonConflict
	if w.stored(name).Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptNever {
		reason = v1alpha1.ReasonAdoptionRefused
	}
	w.wantUnchanged(func() {
		for range 2 {
			cr, err := w.reconcile(name)
			wantRefused(w.t, cr, err, reason)
			wantMessage(w.t, cr, append(candidates, meta.AnnotationKeyExternalName)...)
			w.wait(2 * time.Hour)
		}
	})
}

// contract: S45
func TestExclusiveTakesAndCreatesNothingWithoutCertainty(t *testing.T) {
	app := application("app")
	for name, tc := range sorted(map[string]struct {
		changes []change
		// arrange returns the candidates, of which the first has secretToken.
		arrange func(w *world) []string
	}{
		"TwoSubscriptions": {[]change{app, generated}, func(w *world) []string { return []string{w.twin(secretToken), w.twin(otherToken)} }},
		"OwnToken":         {[]change{app}, func(w *world) []string { return []string{w.twin(secretToken), w.twin(otherToken)} }},
		"AnotherPlan": {[]change{app, generated}, func(w *world) []string {
			return []string{w.twin(secretToken), w.twin(otherToken, "subscriptionPlanId", w.addPlan("gold").ID)}
		}},
		"OneIsRevoked": {[]change{app, generated}, func(w *world) []string {
			return []string{w.twin(secretToken), w.twin(otherToken, "status", "REVOKED")}
		}},
		"TwoResources": {[]change{app, generated}, func(w *world) []string {
			w.add(subscription("team-b/s", generated, app, planID(w.addPlan("gold").ID)))
			return []string{w.twin(secretToken)}
		}},
		"OtherResourceHasItsOwn": {[]change{app, generated}, func(w *world) []string {
			w.add(subscription("team-b/s", generated, app))
			w.settle("team-b/s")
			return []string{w.twin(secretToken)}
		}},
		"OtherResourceAwaitsItsAPI": {[]change{app, generated}, func(w *world) []string {
			w.add(subscription("team-b/s", generated, app, func(cr *v1alpha1.Subscription) {
				cr.Spec.ForProvider.APIID, cr.Spec.ForProvider.APIIDRef = nil, &v1alpha1.Reference{Name: "books"}
			}))
			return []string{w.twin(secretToken)}
		}},
		"NoApplication": {[]change{generated}, func(w *world) []string { return []string{w.twin(secretToken, "applicationId", "")} }},
		"NoApplicationAndTakenToken": {nil, func(w *world) []string {
			w.twin(otherToken)
			return []string{w.twin(secretToken, "applicationId", "")}
		}},
		"Never":         {[]change{app, generated, adopt(v1alpha1.SubscriptionAdoptNever)}, func(w *world) []string { return []string{w.twin(secretToken)} }},
		"NeverOwnToken": {[]change{app, adopt(v1alpha1.SubscriptionAdoptNever)}, func(w *world) []string { return []string{w.twin(secretToken)} }},
	}) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
			w.exclusive()
			candidates := tc.arrange(w)
			w.add(subscription("s", append(tc.changes, zeroDowntime, overlap(time.Hour))...))
			w.wantUndecided("s", candidates...)

			w.wantUnchanged(func() {
				w.edit("s", externalName(candidates[0]))
				wantApplied(t, w.finish())
			})
			w.wantRevocable(secretToken)
		})
	}
}

// The namespaces are applied one after the other, so the first Subscription sees no rival.
//
// contract: S45, S8
func TestExclusiveLeavesTheSubscriptionOfAnotherNamespace(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			spec := []change{application("app"), zeroDowntime, overlap(time.Hour)}
			w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("team-b/tok", otherToken), subscription("s", spec...))
			other := subscription("team-b/s", spec...)
			other.UID = "uid-other"
			w.add(other)
			theirs, ours := w.settle("team-b/s").Status.AtProvider.ID, w.settle("s").Status.AtProvider.ID
			w.exclusive()
			manifests := w.lose("s", "team-b/s")

			w.add(manifests[0])
			if g == emulator.Legacy {
				w.wantUndecided("s", ours, theirs)
				w.edit("s", externalName(ours))
			}
			// An in-place gateway shows which subscription has the token.
			if got := w.finish().Status.AtProvider.ID; got != ours {
				t.Errorf("took over %q, want %q", got, ours)
			}
			w.wantCalls(true, secretToken, otherToken)
			w.wantRevocable(secretToken)
			w.wantWorking(true, otherToken)
		})
	}
}

// contract: S45
func TestExclusiveCreatesBesideAStrangerWhoHasAnotherToken(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", zeroDowntime, adopt(v1alpha1.SubscriptionAdoptNever)))
			w.exclusive()
			w.twin(otherToken, "applicationId", "")
			wantApplied(t, w.finish())
			w.wantCalls(true, secretToken, otherToken)
			w.wantRevocable(secretToken)
			w.wantWorking(true, otherToken)
		})
	}
}

// In a rename, the deleted Subscription still has the token. Its 409 must not pass for the unowned subscription's.
//
// contract: S45
func TestExclusiveWaitsForADeletedSubscriptionWithTheToken(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			spec := []change{application("app"), zeroDowntime}
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("old", spec...))
			w.exclusive()
			w.settle("old")
			w.twin(otherToken)

			w.remove("old")
			w.add(subscription("s", spec...))
			w.reconcileThrice("s")
			w.awaitGone("old")
			wantApplied(t, w.finish())
			w.wantCalls(true, secretToken)
		})
	}
}

// contract: S45
func TestExclusiveGoesByImmutableIDs(t *testing.T) {
	billed := func(customer string) change {
		return func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.BillingCustomerID = &customer }
	}
	w := newWorld(t, emulator.InPlace)
	w.exclusive()
	want := map[string]string{
		"first":  w.twin(secretToken, "billingCustomerId", "c1"),
		"second": w.twin(otherToken, "billingCustomerId", "c2"),
		"chosen": w.twin(thirdToken, "applicationId", "", "externalRefId", "chosen"),
	}
	w.add(
		subscription("first", generated, writesTo("first"), application("app"), billed("c1")),
		subscription("second", generated, writesTo("second"), application("app"), billed("c2")),
		subscription("chosen", generated, writesTo("chosen"), externalRef("chosen")),
	)
	for name, id := range sorted(want) {
		if got := meta.GetExternalName(w.settle(name)); got != id {
			t.Errorf("%s has %s, want %s", name, got, id)
		}
	}
}

// contract: S45, S46
func TestNeverRefusesARestoredSecretUnderExclusive(t *testing.T) {
	w, _ := settled(t, emulator.Legacy, generated, adopt(v1alpha1.SubscriptionAdoptNever))
	w.exclusive()
	w.rebuild(gitAndSecret)
	w.wantUndecided("s", w.only().ID)
}

// Only the Secret's annotation says that a second subscription belongs to an overlap.
//
// contract: S46
func TestARestoredSecretDoesNotEndATwinThatItDoesNotName(t *testing.T) {
	w, _ := overlapping(t, emulator.Legacy, tokenKinds()["Generated"])
	w.exclusive()
	w.deleteByHand(w.stored("s").Status.Replacement.SecondID)
	w.rebuild(gitAndSecret)
	w.twin(thirdToken)
	wantApplied(t, w.finish())
	w.wantCalls(true, w.published(), thirdToken)
}

// restoredFromBeforeARotation returns a world whose Subscription s and Secrets come from a backup that
// was taken before a replacement, and the IDs of the replacement's subscription and of a twin.
func restoredFromBeforeARotation(t *testing.T, k tokenKind) (w *world, old string, ids []string) {
	t.Helper()
	w, old = settled(t, emulator.Legacy, k.spec, zeroDowntime)
	cr, secret := w.stored("s"), w.secret("conn")
	k.rotate(w, otherToken)
	w.finish()
	ids = []string{w.only().ID, w.twin(thirdToken)}
	w.lose("s")
	w.deleteSecret("conn")
	w.setToken("tok", secretToken)
	cr.UID, cr.ResourceVersion, cr.Status = "restored", "", v1alpha1.SubscriptionStatus{}
	secret.UID, secret.ResourceVersion, secret.OwnerReferences = "", "", nil
	w.exclusive()
	w.add(secret, cr)
	return w, old, ids
}

// contract: S45
func TestAnOldBackupRevivesNoTokenWhileItsSuccessorIsInDoubt(t *testing.T) {
	for name, k := range sorted(tokenKinds()) {
		t.Run(name, func(t *testing.T) {
			w, old, ids := restoredFromBeforeARotation(t, k)
			w.wantUndecided("s", ids...)
			w.wantCalls(false, old)

			w.setToken("tok", otherToken)
			w.edit("s", externalName(ids[0]))
			wantApplied(t, w.finish())
			w.wantCalls(true, w.published(), thirdToken)
			w.wantWorking(false, old)
		})
	}
}

// contract: S45
func TestAChosenSubscriptionGetsTheSecretOfAnOldBackup(t *testing.T) {
	w, old, ids := restoredFromBeforeARotation(t, tokenKinds()["Generated"])
	w.add(w.lose("s")[0])
	w.wantUndecided("s", ids...)
	w.edit("s", externalName(ids[0]))
	wantApplied(t, w.finish())
	w.wantCalls(false, old)
}
