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
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func confirmed(id, token string) change {
	return annotated(v1alpha1.AnnotationTokenBelongsTo, id+"/"+leak.Fingerprint(token)[:4])
}

// contract: S38
func TestAPastedTokenGetsNoSubscriptionDeleted(t *testing.T) {
	t.Run("OfAnotherSubscription", func(t *testing.T) {
		w, gold := exclusiveWorld(t, emulator.Legacy)
		w.add(tokenSecret("theirs", otherToken), subscription("other", application("other"), tokenIn("theirs")))
		w.settle("other")
		id := w.byHand(byHandLike(secretToken, "app", ""))
		w.setToken("tok", otherToken)
		w.add(subscription("s", externalName(id), application("app"), allowDowntime, writesTo("conn")))
		w.settle("s")
		w.edit("s", planID(gold))
		for range 2 {
			w.reconcileThrice("s")
			w.wantCalls(true, secretToken, otherToken)
			if cr := w.reconcileThrice("s"); appliedReason(cr) != v1alpha1.ReasonConflict || w.count(http.MethodDelete) > 0 || w.published() != "" {
				t.Fatalf("after %d deletes, with %q published: %+v", w.count(http.MethodDelete), w.published(), cr.Status.Conditions)
			}
			w.restart()
		}

		w.setToken("tok", secretToken)
		wantApplied(t, w.finish())
		w.wantCalls(true, secretToken, otherToken)
	})
	for name, inImport := range sorted(map[string]bool{"InTheImport": true, "AfterTheImport": false}) {
		t.Run("OfAnotherImport/"+name, func(t *testing.T) {
			w, gold := exclusiveWorld(t, emulator.Legacy)
			w.byHand(byHandLike(otherToken, "other", ""))
			id := w.byHand(byHandLike(secretToken, "app", ""))
			w.setToken("tok", otherToken)
			first := map[bool]change{true: tokenIn("tok"), false: generated}[inImport]
			w.add(subscription("s", externalName(id), application("app"), first, writesTo("conn")))
			w.settle("s")
			// A confirmation counts only for the subscription that it names.
			w.edit("s", tokenIn("tok"), allowDowntime, planID(gold), confirmed("another", otherToken))
			for range 2 {
				w.reconcileThrice("s")
				w.wantCalls(true, secretToken, otherToken)
				cr := w.reconcileThrice("s")
				if says := cr.GetCondition(v1alpha1.TypeApplied).Message; appliedReason(cr) != v1alpha1.ReasonLegacyGateway || !strings.Contains(says, v1alpha1.AnnotationTokenBelongsTo) {
					t.Fatalf("the conditions are %+v", cr.Status.Conditions)
				}
				w.restart()
			}
			w.reconcileThrice("s")
			w.ResetJournal()
			if w.reconcileThrice("s"); w.count(http.MethodPost) > 0 {
				t.Error("the provider keeps sending the token, which would come back once its subscription has ended")
			}

			// The check that the message asks for shows the mistake.
			w.edit("s", status(v1alpha1.SubscriptionInactive))
			w.reconcileThrice("s")
			w.wantCalls(false, secretToken)
			w.wantCalls(true, otherToken)

			w.setToken("tok", secretToken)
			w.edit("s", status(v1alpha1.SubscriptionActive))
			w.reconcileThrice("s")
			if says := w.reconcileThrice("s").GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(says, v1alpha1.AnnotationTokenBelongsTo) {
				t.Errorf("the advice for the corrected token is %q", says)
			}
			w.edit("s", confirmed(id, secretToken))
			if cr := w.finish(); cr.Status.AtProvider.SubscriptionPlanID != gold || w.published() != secretToken {
				t.Errorf("the plan is %q, and the conditions are %+v", cr.Status.AtProvider.SubscriptionPlanID, cr.Status.Conditions)
			}
			w.editSecret("tok", func(s *corev1.Secret) { s.Labels = map[string]string{"new": "label"} })
			wantApplied(t, w.finish())
			w.wantCalls(true, secretToken, otherToken)
		})
	}
	for name, restarts := range sorted(map[string]bool{"Running": false, "AfterARestart": true}) {
		t.Run("CorrectedWithoutAPlan/"+name, func(t *testing.T) {
			w, _ := exclusiveWorld(t, emulator.Legacy)
			w.byHand(byHandLike(otherToken, "other", ""))
			id := w.byHand(byHandLike(secretToken, "app", ""))
			w.setToken("tok", otherToken)
			w.add(subscription("s", externalName(id), application("app"), allowDowntime, writesTo("conn")))
			w.settle("s")
			if w.setToken("tok", secretToken); restarts {
				w.restart()
			}
			if says := w.reconcileThrice("s").GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(says, v1alpha1.AnnotationTokenBelongsTo) {
				t.Errorf("the advice for the corrected token is %q", says)
			}
			w.edit("s", confirmed(id, secretToken))
			if wantApplied(t, w.finish()); w.published() != secretToken {
				t.Error("the connection Secret lacks the corrected token")
			}
			w.wantCalls(true, secretToken, otherToken)
		})
		t.Run("BesideAnEarlierConfirmation/"+name, func(t *testing.T) {
			w, gold := exclusiveWorld(t, emulator.Legacy)
			w.byHand(byHandLike(otherToken, "other", ""))
			id := w.byHand(byHandLike(secretToken, "app", ""))
			w.add(subscription("s", externalName(id), application("app"), allowDowntime, writesTo("conn"), confirmed(id, secretToken)))
			w.settle("s")
			if w.setToken("tok", otherToken); restarts {
				w.restart()
			}
			if w.reconcileThrice("s"); w.published() != secretToken {
				t.Error("the connection Secret has lost the customer's token")
			}
			w.edit("s", planID(gold))
			w.reconcileThrice("s")
			w.wantCalls(true, secretToken, otherToken)

			w.setToken("tok", secretToken)
			if cr := w.finish(); cr.Status.AtProvider.SubscriptionPlanID != gold {
				t.Errorf("the plan is %q, and the conditions are %+v", cr.Status.AtProvider.SubscriptionPlanID, cr.Status.Conditions)
			}
			w.wantCalls(true, secretToken, otherToken)
		})
	}
	t.Run("CorrectedOnAClosedPlan", func(t *testing.T) {
		w, _ := exclusiveWorld(t, emulator.Legacy)
		w.byHand(byHandLike(otherToken, "other", ""))
		id := w.byHand(byHandLike(secretToken, "app", ""))
		w.setToken("tok", otherToken)
		w.add(subscription("s", externalName(id), application("app"), allowDowntime, writesTo("conn")))
		w.settle("s")
		w.setToken("tok", secretToken)
		w.restart()
		w.Inject(emulator.Always(emulator.Match{Method: http.MethodPost}, emulator.Status(http.StatusBadRequest, "Subscription plan is not active").Before()))
		w.edit("s", confirmed(id, secretToken))
		// Each reconcile sends the create again, so only an error's back-off keeps that from becoming a loop.
		for range 4 {
			if cr, _ := w.reconcile("s"); cr.GetCondition(xpv2.TypeSynced).Status != corev1.ConditionFalse {
				t.Fatalf("the conditions are %+v", cr.Status.Conditions)
			}
		}
		w.wantCalls(true, secretToken, otherToken)
	})
	t.Run("BesideAMistypedToken", func(t *testing.T) {
		w, gold := exclusiveWorld(t, emulator.Legacy)
		w.add(tokenSecret("theirs", otherToken+"x"), subscription("other", externalName(w.byHand(byHandLike(otherToken, "other", ""))), application("other"), tokenIn("theirs")))
		w.reconcileThrice("other")
		w.setToken("tok", otherToken)
		w.add(subscription("s", externalName(w.byHand(byHandLike(secretToken, "app", ""))), application("app"), allowDowntime, planID(gold)))
		w.reconcileThrice("s")
		w.reconcileThrice("s")
		w.wantCalls(true, secretToken, otherToken)
	})
	t.Run("AfterAConfirmation", func(t *testing.T) {
		w, gold := exclusiveWorld(t, emulator.Legacy)
		w.byHand(byHandLike(otherToken, "other", ""))
		w.add(subscription("s", application("app"), allowDowntime, writesTo("conn")))
		w.edit("s", confirmed(w.settle("s").Status.AtProvider.ID, otherToken))
		w.setToken("tok", otherToken)
		w.edit("s", planID(gold))
		for range 2 {
			w.restart()
			w.reconcileThrice("s")
			w.wantCalls(true, secretToken, otherToken)
		}
	})
	t.Run("WhileTheProviderIsDown", func(t *testing.T) {
		w, gold := exclusiveWorld(t, emulator.Legacy)
		w.byHand(byHandLike(otherToken, "other", ""))
		w.add(subscription("s", application("app"), allowDowntime))
		w.settle("s")
		w.setToken("tok", otherToken)
		w.edit("s", planID(gold))
		w.restart()
		w.reconcileThrice("s")
		w.wantCalls(true, secretToken, otherToken)
		if cr := w.reconcileThrice("s"); appliedReason(cr) != v1alpha1.ReasonLegacyGateway {
			t.Errorf("the conditions are %+v", cr.Status.Conditions)
		}
	})
}

// contract: S28
func TestARestartChangesNothingWithoutUpdate(t *testing.T) {
	for name, g := range sorted(generations()) {
		for kind, token := range sorted(map[string]change{"Generated": generated, "Own": writesTo("conn")}) {
			t.Run(name+"/"+kind, func(t *testing.T) {
				w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, tokenSecret("tok", secretToken))
				w.add(subscription("s", token, policies("Observe", "Create", "Delete")))
				w.settle("s")
				w.editSecret("tok", func(s *corev1.Secret) { s.Labels = map[string]string{"new": "label"} })
				for range 2 {
					cr := w.reconcileThrice("s")
					if seen := cr.Status.AtProvider.SeenToken; cr.GetCondition(v1alpha1.TypeDrifted).Status != corev1.ConditionFalse || seen != nil {
						t.Fatalf("seenToken is %+v, and the conditions are %+v", seen, cr.Status.Conditions)
					}
					w.restart()
				}
			})
		}
	}
}

// contract: S37
func TestARebuildWithAnExternalNameKeepsRotating(t *testing.T) {
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.Legacy}, Unrecorded: true})
	w.add(subscription("s", generated, application("app")))
	id, old := w.settle("s").Status.AtProvider.ID, w.published()
	w.rebuild(gitAndSecret, externalName(id))
	w.settle("s")
	w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "first"))
	wantApplied(t, w.finish())
	w.wantCalls(false, old)
	w.wantCalls(true, w.published())
}

// contract: S38
func TestAnImportChangesItsPlanIfEveryOtherTokenIsKnown(t *testing.T) {
	w, gold := exclusiveWorld(t, emulator.Legacy)
	theirs := w.byHand(byHandLike(otherToken, "other", ""))
	w.add(tokenSecret("theirs", otherToken), subscription("other", externalName(theirs), application("other"), tokenIn("theirs")))
	w.add(subscription("third", application("third"), generated, writesTo("third")))
	w.settle("other")
	w.settle("third")
	w.add(subscription("s", externalName(w.byHand(byHandLike(secretToken, "app", ""))), application("app"), allowDowntime, planID(gold)))
	w.reconcileThrice("s")
	wantApplied(t, w.finish())
	w.wantCalls(true, secretToken, otherToken)
}
