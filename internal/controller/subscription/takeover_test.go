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
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// settled returns a world with Subscription s of application app, and its token.
func settled(t *testing.T, g emulator.Generation, changes ...change) (w *world, token string) {
	t.Helper()
	w = newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", append([]change{writesTo("conn"), application("app")}, changes...)...))
	w.settle("s")
	return w, w.published()
}

func (w *world) wantRevocable(tokens ...string) {
	w.t.Helper()
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	w.reconcileThrice("s")
	w.wantCalls(false, tokens...)
}

func wantMessage(t tester, cr *v1alpha1.Subscription, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if got := cr.GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(got, part) {
			t.Errorf("Applied lacks %q: %s", part, got)
		}
	}
}

// contract: S46
func TestARestoredSecretReattachesWithoutAChange(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, token := settled(t, g, k.spec, zeroDowntime, overlap(time.Hour))
		w.rebuild(gitAndSecret)
		writes, checks := w.Writes(), 0
		if g == emulator.Legacy && spec.GeneratesToken(w.stored("s")) {
			checks = 1
		}
		var cr *v1alpha1.Subscription
		w.wantUnchanged(func() { cr = w.settle("s") })

		w.wantFinished()
		wantTokenCondition(t, cr, corev1.ConditionTrue)
		if w.Writes() != writes+checks || w.published() != token || !metav1.IsControlledBy(w.secret("conn"), cr) {
			t.Errorf("%d writes, or another token, or the Secret has no owner", w.Writes()-writes)
		}
		w.wantCalls(true, token)
		w.wantRevocable(token)
	})
}

// A rebuild checks every generated token, so a list for each check would grow with the square of their number.
//
// contract: S46
func TestTheCheckOfARestoredTokenListsNoSubscriptions(t *testing.T) {
	for _, policy := range []v1alpha1.ReplacementPolicy{v1alpha1.ReplaceNever, v1alpha1.ReplaceZeroDowntime} {
		t.Run(string(policy), func(t *testing.T) {
			w, token := settled(t, emulator.Legacy, generated, func(cr *v1alpha1.Subscription) { cr.Spec.ReplacementPolicy = policy })
			w.byHand(map[string]any{"apiId": "books", "applicationId": "other", "subscriptionToken": secretToken})
			w.rebuild(gitAndSecret)
			w.ResetJournal()
			_, _ = w.reconcile("s")

			requests := w.Requests(emulator.Match{})
			if last := requests[len(requests)-1]; last.Status != http.StatusConflict {
				t.Errorf("the last request is %s %s, want the create that gets a 409", last.Method, last.Kind)
			}
			wantTokenCondition(t, w.settle("s"), corev1.ConditionTrue)
			w.wantCalls(true, token)
		})
	}
}

// contract: S46
func TestARestoredSecretReattachesOnAClosedPlan(t *testing.T) {
	for _, policy := range []v1alpha1.ReplacementPolicy{v1alpha1.ReplaceNever, v1alpha1.ReplaceZeroDowntime, v1alpha1.ReplaceAllowDowntime} {
		t.Run(string(policy), func(t *testing.T) {
			w := newWorld(t, emulator.Legacy)
			gold := w.addPlan("Gold")
			w.add(subscription("s", writesTo("conn"), application("app"), generated, planID(gold.ID), func(cr *v1alpha1.Subscription) { cr.Spec.ReplacementPolicy = policy }))
			w.settle("s")
			token := w.published()
			w.Do(http.MethodPut, "/subscription-plans/"+gold.ID, map[string]string{"status": "INACTIVE"})
			w.rebuild(gitAndSecret)

			var cr *v1alpha1.Subscription
			w.wantUnchanged(func() { cr = w.settle("s") })
			wantApplied(t, cr)
			wantTokenCondition(t, cr, corev1.ConditionTrue)
			w.wantCalls(true, token)
			w.wantRevocable(token)
		})
	}
}

// contract: S46
func TestARestoredTokenThatWasOverwrittenIsNotReady(t *testing.T) {
	for _, exclusive := range []bool{false, true} {
		t.Run(fmt.Sprint("Exclusive=", exclusive), func(t *testing.T) {
			w, token := settled(t, emulator.Legacy, generated)
			if exclusive {
				w.exclusive()
			}
			w.setToken("conn", secretToken)
			w.rebuild(gitAndSecret)
			cr := w.reconcileThrice("s")
			wantTokenCondition(t, cr, corev1.ConditionFalse)
			if ready := cr.GetCondition(xpv2.TypeReady); ready.Status != corev1.ConditionFalse {
				t.Errorf("Ready is %s, although the router refuses the published token", ready.Status)
			}
			w.wantCalls(true, token)

			w.setToken("conn", token)
			wantTokenCondition(t, w.settle("s"), corev1.ConditionTrue)
			w.wantFinished()
			w.wantRevocable(token)
		})
	}
}

// contract: S46
func TestARestoredSecretThatThePolicyRefusesNamesARemedyThatKeepsTheToken(t *testing.T) {
	for _, policy := range []v1alpha1.SubscriptionAdoptionPolicy{v1alpha1.SubscriptionAdoptNever, v1alpha1.SubscriptionAdoptIfExclusive, v1alpha1.SubscriptionAdoptIfProven} {
		remedies := map[string]func(w *world, id string){"Import": func(w *world, id string) { w.edit("s", externalName(id)) }}
		if policy == v1alpha1.SubscriptionAdoptNever {
			remedies["IfUnique"] = func(w *world, _ string) { w.edit("s", adopt(v1alpha1.SubscriptionAdoptIfUnique)) }
		} else {
			remedies["Exclusive"] = func(w *world, _ string) { w.exclusive() }
		}
		for name, remedy := range sorted(remedies) {
			t.Run(string(policy)+"/"+name, func(t *testing.T) {
				w, token := settled(t, emulator.Legacy, generated, adopt(policy))
				id := w.only().ID
				w.rebuild(gitAndSecret)
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, v1alpha1.ReasonAdoptionRefused)
				wantMessage(t, cr, id)

				remedy(w, id)
				w.wantUnchanged(func() { w.settle("s") })
				w.wantFinished()
				w.wantCalls(true, token)
				w.wantRevocable(token)
			})
		}
	}
}

// contract: S46, S53
func TestARestoredTokenThatTheGatewayLacksIsReplaced(t *testing.T) {
	w, token := settled(t, emulator.Legacy, generated)
	w.rebuild(gitAndSecret)
	w.deleteByHand(w.only().ID)
	w.settle("s")
	w.wantFinished()
	w.wantEvents("TokenLost", 1)
	w.wantCalls(false, token)
}

// contract: S46
func TestASecretThatNamesAnotherResourcesSubscriptionIsLeftAlone(t *testing.T) {
	w, token := settled(t, emulator.Legacy, generated)
	w.exclusive()
	forged := w.secret("conn")
	forged.Namespace, forged.UID, forged.ResourceVersion, forged.OwnerReferences = "team-b", "", "", nil
	w.add(forged, subscription("team-b/s", generated, application("app"), status(v1alpha1.SubscriptionRevoked)))

	w.wantUnchanged(func() {
		cr, err := w.reconcile("team-b/s")
		wantRefused(t, cr, err, v1alpha1.ReasonRefused)
	})
	w.wantCalls(true, token)
}

// contract: S45
func TestExclusiveKeepsAnOwnToken(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w, token := settled(t, g, adopt(v1alpha1.SubscriptionAdoptIfExclusive), zeroDowntime)
			w.exclusive()
			w.rebuild(gitAlone)
			posts := w.posts()
			w.wantUnchanged(func() {
				cr, _ := w.reconcile("s")
				wantApplied(t, cr)
				wantTokenCondition(t, cr, corev1.ConditionTrue)
				w.restart()
				w.settle("s")
			})
			if w.posts() != posts+1 || w.published() != token {
				t.Errorf("%d checks of the token, want 1, or the Secret has another token", w.posts()-posts)
			}
			w.wantFinished()
			w.wantRevocable(token)
		})
	}
}

// contract: S45
func TestExclusiveNoticesAnOwnTokenThatChangedMeanwhile(t *testing.T) {
	changed := func(t *testing.T, g emulator.Generation, changes ...change) *world {
		t.Helper()
		w, _ := settled(t, g, changes...)
		w.exclusive()
		w.rebuild(gitAlone)
		w.setToken("tok", otherToken)
		return w
	}
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := changed(t, g, zeroDowntime, overlap(time.Hour))
			w.propagate()
			w.wantCalls(true, secretToken, otherToken)
			w.finish()
			w.wantFinished()
			w.wantCalls(false, secretToken)
		})
	}
	t.Run("NoReplacement", func(t *testing.T) {
		w := changed(t, emulator.Legacy)
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
		w.only()
		w.wantCalls(false, otherToken)

		w.restart()
		posts := w.posts()
		w.reconcileThrice("s")
		if w.posts() != posts {
			t.Error("a restart checks the same token again")
		}
		w.wait(2 * time.Minute)
		w.setToken("tok", secretToken)
		w.settle("s")
		w.wantFinished()
	})
	t.Run("ResponseLost", func(t *testing.T) {
		w := changed(t, emulator.Legacy, zeroDowntime)
		w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, emulator.Fault{Status: http.StatusServiceUnavailable}))
		if _, err := w.reconcile("s"); err == nil {
			t.Fatal("the check's subscription was deleted")
		}
		w.wantCalls(false, otherToken)
		w.restart()
		w.finish()
		w.finish()
		w.wantFinished()
		w.wantCalls(true, otherToken)
	})
}

// contract: S45
func TestExclusiveReplacesALostGeneratedTokenWithTheOverlap(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w, old := settled(t, g, generated, zeroDowntime, overlap(time.Hour))
			w.exclusive()
			w.rebuild(gitAlone)
			w.propagate()
			w.wantCalls(true, old, w.published())
			w.finish()
			w.wantFinished()
			w.wantCalls(false, old)
		})
	}
}

// contract: S45
func TestALostGeneratedTokenThatCannotBeReplacedStaysValidAndRevocable(t *testing.T) {
	w, token := settled(t, emulator.Legacy, generated)
	backup := w.secret("conn")
	w.exclusive()
	w.rebuild(gitAlone)
	w.reconcileThrice("s")
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
	w.only()
	w.wantCalls(true, token)

	// The message advises restoring the Secret.
	w.editSecret("conn", func(s *corev1.Secret) { s.Data = backup.Data })
	w.settle("s")
	w.wantFinished()
	w.wantRevocable(token)
}

// contract: S46
func TestAnOverlapGoesOnWithARestoredSecret(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		rebuilt := func() (w *world, old, current string) {
			w, old = overlapping(t, g, k)
			current = w.published()
			w.wait(30 * time.Minute)
			w.rebuild(gitAndSecret)
			return w, old, current
		}
		w, old, current := rebuilt()
		w.propagate()
		w.wantCalls(true, old, current)
		w.wait(31 * time.Minute)
		w.reconcileThrice("s")
		w.wantCalls(false, old)
		w.finish()
		w.wantFinished()
		w.wantCalls(true, current)

		w, old, current = rebuilt()
		w.wantRevocable(old, current)
	})
}

// contract: S45
func TestABackupFromBeforeARotationDoesNotReviveTheOldToken(t *testing.T) {
	rotated := func(t *testing.T, g emulator.Generation) (w *world, cr *v1alpha1.Subscription, secret *corev1.Secret, current string) {
		t.Helper()
		w, _ = settled(t, g, generated, zeroDowntime, overlap(time.Hour))
		cr, secret = w.stored("s"), w.secret("conn")
		tokenKinds()["Generated"].rotate(w, otherToken)
		w.finish()
		current = w.published()
		w.lose("s")
		w.deleteSecret("conn")
		cr.UID, cr.ResourceVersion, cr.Status = "restored", "", v1alpha1.SubscriptionStatus{}
		secret.UID, secret.ResourceVersion, secret.OwnerReferences = "", "", nil
		return w, cr, secret, current
	}
	for name, g := range sorted(generations()) {
		for _, from := range []string{"Git", "Backup"} {
			t.Run(name+"/"+from, func(t *testing.T) {
				w, cr, secret, current := rotated(t, g)
				if from == "Git" {
					cr.Annotations = nil
				}
				old := string(secret.Data[keyToken])
				w.exclusive()
				w.add(secret, cr)
				if from == "Backup" && g == emulator.InPlace {
					if _, _ = w.reconcile("s"); w.published() == old {
						t.Error("the withdrawn token is still published")
					}
				}
				w.propagate()
				w.wantCalls(true, current, w.published())
				w.wantWorking(false, old)
				w.finish()
				w.wantFinished()
			})
		}
	}
	t.Run("InPlace/Shared", func(t *testing.T) {
		w, cr, secret, _ := rotated(t, emulator.InPlace)
		old := string(secret.Data[keyToken])
		cr.Annotations = nil
		w.add(secret, cr)
		w.finish()
		w.wantFinished()
		w.wantCalls(false, old)
	})
	t.Run("Legacy/Shared", func(t *testing.T) {
		w, cr, secret, _ := rotated(t, emulator.Legacy)
		cr.Annotations = nil
		w.add(secret, cr)
		w.wantUnchanged(func() {
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonAdoptionRefused)
		})
	})
}

// contract: S45
func TestExclusiveDoesNotReviveARevokedSubscription(t *testing.T) {
	w := newWorld(t, emulator.Legacy, subscription("s", generated, application("app"), status(v1alpha1.SubscriptionInactive)))
	w.exclusive()
	w.twin(secretToken, "status", "REVOKED")
	w.settle("s")
	w.edit("s", status(v1alpha1.SubscriptionActive))
	w.settle("s")
	w.wantCalls(true, w.published())
	w.wantWorking(false, secretToken)
}

// contract: S45
func TestExclusiveFindsTheSuccessorOfAnImport(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
	w.exclusive()
	first := w.twin(secretToken, "subscriptionPlanId", w.addPlan("gold").ID)
	w.add(subscription("s", writesTo("conn"), application("app"), zeroDowntime, externalName(first)))
	w.settle("s")
	w.setToken("tok", otherToken)
	w.finish()

	w.rebuild(gitAlone, externalName(first), func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanID = nil })
	w.wantUnchanged(func() { w.finish() })
	if cr := w.stored("s"); meta.GetExternalName(cr) != first || cr.Status.AtProvider.ID != w.only().ID {
		t.Errorf("the external-name is %s, and status has %s", meta.GetExternalName(cr), cr.Status.AtProvider.ID)
	}
	w.wantRevocable(otherToken)
}
