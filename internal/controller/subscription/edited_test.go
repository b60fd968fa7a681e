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
	"net/http"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// forgetfulWorlds have a legacy gateway, and a Subscription s whose token the provider cannot compare with an edit.
// The test gets the name of the token's Secret.
func forgetfulWorlds(t *testing.T, test func(t *testing.T, w *world, source string)) {
	t.Helper()
	for _, origin := range []string{"Created", "Generated", "Imported"} {
		t.Run(origin, func(t *testing.T) {
			w, cr, source := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken)), subscription("s"), "tok"
			switch origin {
			case "Created":
				never(cr)
			case "Generated":
				generated(cr)
				source = "conn"
			case "Imported":
				s, _ := w.AddSubscription(emulator.Subscription{APIHandle: "books"}, secretToken)
				externalName(s.ID)(cr)
			}
			w.add(cr)
			if w.settle("s"); origin == "Imported" && w.Writes() > 0 {
				t.Errorf("the import has sent %d writes", w.Writes())
			}
			w.restart()
			test(t, w, source)
		})
	}
}

// wantChecks reconciles before and after a restart, and expects that many creates.
func (w *world) wantChecks(want int) (cr *v1alpha1.Subscription, err error) {
	w.t.Helper()
	before := w.count(http.MethodPost)
	_, _ = w.reconcile("s")
	w.restart()
	cr, err = w.reconcile("s")
	if got := w.count(http.MethodPost) - before; got != want {
		w.t.Errorf("%d token checks, want %d", got, want)
	}
	w.only()
	return cr, err
}

// contract: S28
func TestEditedTokenIsReported(t *testing.T) {
	forgetfulWorlds(t, func(t *testing.T, w *world, source string) {
		t.Helper()
		original := string(w.secret(source).Data["token"])
		w.editSecret(source, func(s *corev1.Secret) { s.Labels = map[string]string{"new": "label"} })
		cr, _ := w.wantChecks(1)
		wantApplied(t, cr)

		w.setToken(source, otherToken)
		cr, err := w.wantChecks(1)
		wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
		wantTokenCondition(t, cr, corev1.ConditionFalse)
		if !w.LetThrough("books", original) || w.LetThrough("books", otherToken) {
			t.Error("the check has changed the token that the router takes")
		}

		// The message offers this way out.
		w.setToken(source, original)
		cr, _ = w.wantChecks(1)
		wantApplied(t, cr)
		w.wantNoLeak(original, otherToken)
	})
}

// contract: S28
func TestRevocationPrecedesTheCheckOfAnEdit(t *testing.T) {
	forgetfulWorlds(t, func(t *testing.T, w *world, source string) {
		t.Helper()
		w.setToken(source, otherToken)
		w.edit("s", status(v1alpha1.SubscriptionRevoked))
		creates := w.count(http.MethodPost)
		if _, err := w.reconcile("s"); err != nil || w.only().Status != "REVOKED" || w.count(http.MethodPost) != creates {
			t.Fatalf("want only the revocation, got %+v: %v", w.only(), err)
		}
		cr, err := w.wantChecks(1)
		wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
	})
}

// contract: S28
func TestEditWaitsForThePolicyCreate(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", never))
	w.settle("s")
	w.restart()
	w.edit("s", policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate))
	w.setToken("tok", otherToken)
	if cr, _ := w.wantChecks(0); cr.Status.AtProvider.SeenToken.Check != v1alpha1.SeenTokenPending {
		t.Errorf("status shows doctor no pending check: %+v", cr.Status.AtProvider.SeenToken)
	}

	w.edit("s", policies(xpv2.ManagementActionAll))
	cr, err := w.wantChecks(1)
	wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
}

// contract: S28
func TestTokenNamedAfterAnImport(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", otherToken))
	s, _ := w.AddSubscription(emulator.Subscription{APIHandle: "books"}, secretToken)
	w.add(subscription("s", externalName(s.ID), generated))
	w.settle("s")
	w.edit("s", tokenIn("tok"))
	cr, err := w.wantChecks(1)
	wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
}

// The create of a replacement cannot show a new token while the gateway refuses its plan.
//
// contract: S28
func TestEditedTokenOnAClosedPlan(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
	gold := w.addPlan("Gold")
	w.add(subscription("s", planID(gold.ID), func(cr *v1alpha1.Subscription) { cr.Spec.ReplacementPolicy = v1alpha1.ReplaceZeroDowntime }))
	w.settle("s")
	w.restart()
	w.Do(http.MethodPut, "/subscription-plans/"+gold.ID, map[string]string{"status": "INACTIVE"})
	w.setToken("tok", otherToken)
	_, _ = w.reconcile("s")
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonPlanMissing)
}

// wantLostCreateFound expects s to own the result of its lost create. If a legacy gateway lacks a token that was edited
// meanwhile, s must say so under the policy Never, which keeps that result. It returns the number of token checks,
// each of which is a create and a delete.
func (w *world) wantLostCreateFound(lacksToken bool) (checks int) {
	w.t.Helper()
	if !lacksToken {
		wantApplied(w.t, w.settle("s"))
		return 0
	}
	w.edit("s", never)
	_, _ = w.reconcile("s")
	cr, err := w.reconcile("s")
	wantRefused(w.t, cr, err, v1alpha1.ReasonLegacyGateway)
	return 1
}

// contract: S28
func TestFailingCheckHoldsUpNoResumption(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", never, status(v1alpha1.SubscriptionInactive)))
	w.settle("s")
	w.restart()
	w.Inject(emulator.Always(emulator.Match{Method: http.MethodPost}, emulator.HTML(http.StatusForbidden)))
	w.editSecret("tok", func(s *corev1.Secret) { s.Labels = map[string]string{"new": "label"} })
	w.edit("s", status(v1alpha1.SubscriptionActive))
	cr, err := w.reconcile("s")
	if applied := cr.GetCondition(v1alpha1.TypeApplied); err == nil || applied.Status == corev1.ConditionTrue || !w.LetThrough("books", secretToken) {
		t.Errorf("want the token to pass, and the failed check reported; got %+v, %+v: %v", w.only(), applied, err)
	}
}

// contract: S28
func TestTakenTokenStaysReportedAfterARestart(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", zeroDowntime))
	w.AddSubscription(emulator.Subscription{APIHandle: "books", ApplicationID: "stranger"}, otherToken)
	w.settle("s")
	w.setToken("tok", otherToken)
	for range 2 {
		_, _ = w.reconcile("s")
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonConflict)
		w.restart()
	}
	w.setToken("tok", secretToken)
	wantApplied(t, w.settle("s"))
}

// A migration observes first, and the token's Secret may be edited before the import.
//
// contract: S28
func TestTokenEditedWhileObserved(t *testing.T) {
	for name, edited := range map[string]bool{"Edited": true, "Unchanged": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
			s, _ := w.AddSubscription(emulator.Subscription{APIHandle: "books"}, secretToken)
			w.add(subscription("s", externalName(s.ID), policies(xpv2.ManagementActionObserve)))
			_, _ = w.wantChecks(0)
			if edited {
				w.setToken("tok", otherToken)
			}
			_, _ = w.wantChecks(0)

			w.edit("s", policies(xpv2.ManagementActionAll))
			if edited {
				_, _ = w.reconcile("s") // The runtime stores the late initialization first.
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
			} else if wantApplied(t, w.settle("s")); w.Writes() > 0 {
				t.Errorf("the import has sent %d writes", w.Writes())
			}
		})
	}
}
