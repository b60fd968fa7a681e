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
	"strconv"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func (w *world) requestRotation(value string) {
	w.t.Helper()
	w.wait(time.Second) // A generated token is identified by its time.
	w.edit("s", annotated(v1alpha1.AnnotationRotateToken, value))
}

// wantNotReplaced checks that the old token's subscription stays the only one, and that Applied gives the advice.
func (w *world) wantNotReplaced(old, advice string) {
	w.t.Helper()
	id := w.only().ID
	applied := w.finish().GetCondition(v1alpha1.TypeApplied)
	if w.wantWorking(true, old); w.only().ID != id {
		w.t.Errorf("the subscription was replaced")
	}
	if applied.Reason != v1alpha1.ReasonLegacyGateway || !strings.Contains(applied.Message, advice) {
		w.t.Errorf("want LegacyGateway with %q, got %s: %s", advice, applied.Reason, applied.Message)
	}
}

// wantRotated checks that the published token has replaced the old token.
func (w *world) wantRotated(old string) {
	w.t.Helper()
	w.finish()
	w.wantFinished()
	w.wantWorking(false, old)
	w.wantWorking(true, w.published())
}

// contract: S37
func TestRequestedRotationNeedsNoPolicy(t *testing.T) {
	histories := map[string]func(*world){
		"Plain":     func(*world) {},
		"Restarted": (*world).restart,
		"Restored":  func(w *world) { w.restore(); w.finish() },
		"Rebuilt":   func(w *world) { w.rebuild(gitAndSecret); w.finish() },
		"KubectlReplace": func(w *world) {
			w.edit("s", func(cr *v1alpha1.Subscription) { cr.Annotations = nil })
			w.finish()
		},
	}
	for kname, k := range tokenKinds() {
		for name, history := range histories {
			t.Run(kname+"/"+name, func(t *testing.T) {
				w := leakWorld(t, emulator.Legacy, k, overlap(time.Hour))
				old, id := w.published(), w.only().ID
				if history(w); w.only().ID != id {
					t.Fatal("replaced without a request")
				}
				k.rotate(w, otherToken)
				cr := w.propagate()
				if w.wantWorking(true, old, w.published()); w.published() == old {
					t.Errorf("not rotated: %+v", cr.GetCondition(v1alpha1.TypeApplied))
				}
				w.wantRotated(old)
			})
		}
	}
}

// contract: S37, S41
func TestScheduleNeedsNoPolicy(t *testing.T) {
	w := leakWorld(t, emulator.Legacy, tokenKinds()["Generated"], every(day))
	if c := w.stored("s").GetCondition(v1alpha1.TypeApplied); c.Message != "" {
		t.Errorf("a schedule that works has a warning: %s", c.Message)
	}
	old := w.published()
	w.wait(day)
	w.wantRotated(old)
	w.wantEvents("TokenRotated", 1)
}

// contract: S28, S37
func TestDamagedSecretReplacesNothing(t *testing.T) {
	for name, damage := range map[string]func(*world){
		"Lost":                 func(w *world) { w.deleteSecret("conn") },
		"Overwritten":          func(w *world) { w.setToken("conn", otherToken) },
		"OverwrittenWhileDown": func(w *world) { w.restart(); w.setToken("conn", otherToken) },
	} {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.Legacy, tokenKinds()["Generated"], every(30*day))
			old := w.published()
			damage(w)
			w.wantNotReplaced(old, "rotate-token a new value")

			w.requestRotation("1")
			w.wantRotated(old)
			w.wantWorking(false, otherToken)
		})
	}
}

// contract: S37, S50
func TestLeakDoesNotApplyAnOverwrittenToken(t *testing.T) {
	for _, policy := range []v1alpha1.ReplacementPolicy{"", v1alpha1.ReplaceNever} {
		for _, restarts := range []bool{false, true} {
			t.Run(string(policy)+"/Restart="+strconv.FormatBool(restarts), func(t *testing.T) {
				w := leakWorld(t, emulator.Legacy, tokenKinds()["Generated"], replacing(policy))
				old := w.published()
				w.setToken("conn", otherToken)
				if w.reconcileThrice("s"); restarts {
					w.restart()
				}
				w.wait(time.Second)
				w.report(old)
				w.endLeak(old)
				w.wantRotated(old)
				w.wantWorking(false, otherToken)
				wantLeaks(t, w.stored("s"), v1alpha1.LeakRemoved)
			})
		}
	}
}

// contract: S28, S37
func TestOthersSubscriptionNeedsAPolicy(t *testing.T) {
	for name, tc := range map[string]struct {
		kind    string
		imports bool
	}{"ImportedOwn": {"Own", true}, "ImportedGenerated": {"Generated", true}, "Adopted": {"Own", false}} {
		t.Run(name, func(t *testing.T) {
			w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.Legacy}, Unrecorded: true}, tokenSecret("tok", secretToken))
			k, id := tokenKinds()[tc.kind], w.twin(secretToken)
			cr := subscription("s", k.spec, application("app"))
			if tc.imports {
				externalName(id)(cr)
			}
			w.add(cr)
			w.settle("s")
			k.rotate(w, otherToken)
			w.wantNotReplaced(secretToken, "set spec.replacementPolicy to ZeroDowntime")
			w.restore()
			w.finish()
			w.wantWorking(true, secretToken)

			w.edit("s", zeroDowntime)
			k.rotate(w, thirdToken)
			w.wantRotated(secretToken)
		})
	}
}

// contract: S28, S37
func TestNewPlanAloneNeedsAPolicy(t *testing.T) {
	for name, k := range tokenKinds() {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.Legacy, k)
			old, gold := w.published(), w.addPlan("gold").ID
			w.edit("s", planID(gold))
			w.wantNotReplaced(old, "AllowDowntime")

			k.rotate(w, otherToken)
			if w.wantRotated(old); w.only().SubscriptionPlanID != gold {
				t.Error("the new token has the old plan")
			}
		})
	}
}

// contract: S28, S37
func TestNeverSaysWhatToRemove(t *testing.T) {
	for name, k := range tokenKinds() {
		for _, restarts := range []bool{false, true} {
			t.Run(name+"/Restart="+strconv.FormatBool(restarts), func(t *testing.T) {
				w := leakWorld(t, emulator.Legacy, k, never)
				old := w.published()
				k.rotate(w, otherToken)
				if w.wantNotReplaced(old, "remove replacementPolicy: Never"); restarts {
					w.restart()
				}
				w.edit("s", replacing(""))
				w.wantRotated(old)
			})
		}
	}
}

// contract: S37
func TestUneditedTokenCostsNoCreate(t *testing.T) {
	w := leakWorld(t, emulator.Legacy, tokenKinds()["Own"])
	w.restart()
	w.editSecret("tok", func(s *corev1.Secret) { s.Labels = map[string]string{"new": "label"} })
	if wantApplied(t, w.finish()); w.count(http.MethodPost) != 1 {
		t.Errorf("%d creates, want only the first", w.count(http.MethodPost))
	}
}

// contract: S40, S51
func TestRequestJoinsAnUnpublishedRotation(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		for _, earlier := range []string{"First", "DuringAnOverlap"} {
			t.Run(earlier, func(t *testing.T) {
				w := leakWorld(t, g, k, zeroDowntime, overlap(time.Hour))
				if earlier == "DuringAnOverlap" {
					k.rotate(w, "an-earlier-t0ken-with-a-longer-text")
					w.propagate()
					w.wait(time.Minute)
				}
				callers, rotations := w.published(), w.h.Events.Count("TokenRotated")
				k.rotate(w, otherToken)
				w.reconcileThrice("s")
				k.rotate(w, thirdToken)
				w.propagate()
				current := w.published()
				w.propagate()
				w.wantWorking(true, callers, w.published())

				// Neither a revert to the first request nor a restore starts another rotation.
				if generatesToken(w.stored("s")) {
					k.rotate(w, otherToken)
					w.propagate()
					k.rotate(w, thirdToken)
				}
				w.restore()
				w.propagate()
				w.wantWorking(true, callers)
				if w.wantRotated(callers); w.published() != current {
					t.Error("a second token was published")
				}
				w.wantEvents("TokenRotated", rotations+1)
			})
		}
	})
}

// The Secret has the new token, and status does not say so yet.
//
// contract: S40
func TestRequestAfterThePublicationRotatesAgain(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, g, tokenKinds()["Generated"], zeroDowntime, overlap(time.Hour))
			w.requestRotation("1")
			before := w.reconcileThrice("s")
			w.wait(routerWait)
			_, _ = w.reconcile("s")
			first := w.published()
			w.setStatus("s", before.Status)
			w.edit("s", func(cr *v1alpha1.Subscription) { cr.Annotations = before.Annotations })
			w.requestRotation("2")
			w.restart()
			w.finish()
			w.wantRotated(first)
		})
	}
}

// contract: S40
func TestOldTokenOnTheOldPlanIsReported(t *testing.T) {
	for name, k := range tokenKinds() {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.Legacy, k, allowDowntime, overlap(time.Hour))
			old := w.published()
			k.rotate(w, otherToken)
			w.propagate()
			w.edit("s", planID(w.addPlan("limited").ID))
			if c := w.reconcileThrice("s").GetCondition(v1alpha1.TypeApplied); c.Status != corev1.ConditionTrue || !strings.Contains(c.Message, "the old token keeps its former plan") {
				t.Errorf("Applied is %s: %s", c.Status, c.Message)
			}

			w.edit("s", overlap(0))
			w.wait(routerWait)
			if c := w.reconcileThrice("s").GetCondition(v1alpha1.TypeApplied); c.Message != "" {
				t.Errorf("after the overlap, Applied says: %s", c.Message)
			}
			w.wantWorking(false, old)
		})
	}
}

// An edit between the two writes that record a replacement's create makes the second write fail.
//
// contract: S37
func TestUnsentCreateHoldsUpNothing(t *testing.T) {
	for name, g := range generations() {
		for moment := 1; moment <= 8; moment++ {
			t.Run(name+"/"+strconv.Itoa(moment), func(t *testing.T) {
				w := leakWorld(t, g, tokenKinds()["Generated"], zeroDowntime, overlap(time.Hour), status(v1alpha1.SubscriptionInactive))
				old, m := w.published(), w.h.HandOver()
				m.Settle()
				w.requestRotation("1")
				resume := func() { w.edit("s", status(v1alpha1.SubscriptionActive)) }
				cancel := m.During(moment, resume)
				if m.Run(time.Second); !cancel() {
					resume()
				}
				if m.Run(15 * time.Second); w.published() == old {
					t.Error("the rotation waits")
				}
				w.wantWorking(true, old, w.published())
			})
		}
	}
}

// contract: S37
func TestAResumptionWaitsForTheCreateOfARotation(t *testing.T) {
	for name, fault := range map[string]emulator.Fault{"RequestLost": emulator.Cut().Before(), "ResponseLost": emulator.Cut().After()} {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.Legacy, tokenKinds()["Generated"], zeroDowntime, status(v1alpha1.SubscriptionInactive))
			old := w.published()
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, fault))
			w.requestRotation("1")
			_, _ = w.reconcile("s")
			w.edit("s", status(v1alpha1.SubscriptionActive))
			if w.reconcileThrice("s"); name == "RequestLost" {
				w.wantWorking(false, old)
			}
			w.wantRotated(old)
		})
	}
}

// After a rollback, the former CRD's default gives each Subscription the policy Never.
//
// contract: S37
func TestRotationUnderWayOutlastsNever(t *testing.T) {
	for name, k := range tokenKinds() {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.Legacy, k, overlap(time.Hour))
			old := w.published()
			k.rotate(w, otherToken)
			w.propagate()
			w.edit("s", never)
			w.restart()
			w.reconcileThrice("s")
			w.wantWorking(true, old, w.published())
			w.wantRotated(old)
		})
	}
}
