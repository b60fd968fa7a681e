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

package apikey_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const (
	routerPoll = 3 * time.Second
	// A new value is published after this time.
	routerWait = 2*routerPoll + time.Second
	third      = "the-third-value-of-a-key-for-production"
)

func overlap(d time.Duration) func(key) {
	return func(k key) { k.Spec.Rotation = &v1alpha1.APIKeyRotation{Overlap: &metav1.Duration{Duration: d}} }
}

func every(d time.Duration) func(key) {
	return func(k key) { k.Spec.Rotation.Every = &metav1.Duration{Duration: d} }
}

func suspended(is bool) func(key) { return func(k key) { k.Spec.Suspended = is } }

// startSlow returns a world whose router polls like a real one, and the first value of a key that works.
func startSlow(t *testing.T, k key) (world, string) {
	t.Helper()
	w := startWith(t, scenario.Options{Gateway: emulator.Options{RouterPoll: routerPoll, APIKeyQuota: 3}, Unrecorded: true}, k)
	w.Settle(k)
	w.Advance(time.Minute)
	return w, w.ready(k, 0)
}

// run reconciles once a second. Calls with the published value and with the others must pass all the time.
func (w world) run(k key, d time.Duration, others ...string) {
	w.t.Helper()
	w.runEvery(time.Second, k, d, others...)
}

// skim is run with one reconcile for each wait for the router.
func (w world) skim(k key, d time.Duration, others ...string) {
	w.t.Helper()
	w.runEvery(routerWait, k, d, others...)
}

func (w world) runEvery(interval time.Duration, k key, d time.Duration, others ...string) {
	w.t.Helper()
	for range d / interval {
		w.ReconcileTimes(1, k)
		if value := w.published(); value != "" {
			w.wantCalls(true, value)
		}
		w.wantCalls(true, others...)
		w.Advance(interval)
	}
}

// requestRotation rotates an own or a generated value.
func (w world) requestRotation(k key, ownValue string) {
	w.t.Helper()
	if k.Spec.ForProvider.APIKeySecretRef != nil {
		w.setOwn(ownValue)
	} else {
		w.Edit(k, rotate(fmt.Sprint(len(ownValue))))
	}
}

// wantOnly lets all overlaps end, and checks that only the published value is left.
func (w world) wantOnly(k key, ended ...string) {
	w.t.Helper()
	for range 3 {
		w.run(k, time.Second)
		w.Advance(time.Hour)
	}
	w.ready(k, 0)
	w.wantKeys(1)
	w.wantCalls(false, ended...)
	if at := w.Get(k).Status.AtProvider; at.Pending != nil || at.Retiring != nil || len(w.secret("shop").Data["previousApiKey"]) > 0 {
		w.t.Errorf("the rotation has left %+v, or previousApiKey", at)
	}
}

// deleteOverTime deletes a resource whose deletion may wait for the router, and checks that no key is left.
func (w world) deleteOverTime(k key) {
	w.t.Helper()
	w.Delete(k)
	w.ReconcileTimes(3, k)
	w.ReconcileUntilGone(k)
	w.Advance(routerPoll)
	w.wantKeys(0)
}

// rebuild replaces a resource by its manifest, as a new cluster with the same ID does.
func (w world) rebuild(manifest key, keepSecret bool) {
	w.t.Helper()
	w.Edit(manifest, func(k key) { k.Finalizers = nil })
	w.Delete(manifest)
	if keepSecret {
		w.editSecret("shop", func(s *corev1.Secret) { s.OwnerReferences = nil })
	} else {
		framework.Must(w.t, client.IgnoreNotFound(w.Kube.Delete(w.t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "shop"}})))
	}
	w.Restart()
	w.Add(manifest)
}

func sources() map[string]func(key) {
	return map[string]func(key){"Generated": func(key) {}, "Own": own}
}

// contract: Y9
func TestRotationRefusesNoCall(t *testing.T) {
	for name, source := range sources() {
		t.Run(name, func(t *testing.T) {
			k := newKey(source, overlap(time.Minute))
			w, old := startSlow(t, k)
			w.requestRotation(k, second)
			w.run(k, routerPoll, old)
			if got := w.Get(k); got.GetCondition(v1alpha1.TypeApplied).Reason != v1alpha1.ReasonReplacing || got.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
				t.Errorf("status while the router lacks the new value: %+v", got.Status)
			}
			w.run(k, routerWait-routerPoll, old)
			if w.ready(k, 0) == old || string(w.secret("shop").Data["previousApiKey"]) != old {
				t.Fatal("the Secret lacks the new value, or the previous one")
			}
			w.Advance(50 * time.Second)
			w.run(k, 9*time.Second, old)
			w.run(k, routerWait)
			w.wantCalls(false, old)
			w.wantOnly(k, old)
			w.wantEvents("TokenRotated", 1)
			w.wantEvents("OverlapEnded", 1)
			w.wantEvents("Drifted", 0)
		})
	}
}

// contract: Y9
func TestNewExpiryWithRotation(t *testing.T) {
	k := newKey(overlap(time.Hour), expiresIn(1))
	w, old := startSlow(t, k)
	w.Gateway.ResetJournal()
	w.Edit(k, expiresIn(30), rotate("1"))
	w.run(k, 2*routerWait, old)
	if n := w.Gateway.Count(emulator.Match{Method: http.MethodDelete}); n > 0 {
		t.Errorf("%d keys were deleted before the end of the overlap", n)
	}
	w.Advance(48 * time.Hour)
	w.wantOnly(k, old)
}

// contract: Y9
func TestNewExpiryWithOwnValue(t *testing.T) {
	k := newKey(own, overlap(time.Hour), expiresIn(1))
	w, old := startSlow(t, k)
	w.Edit(k, expiresIn(30), func(k key) { k.Annotations["crossplane.io/paused"] = "true" })
	w.run(k, time.Second, old)
	w.setOwn(second)
	w.Edit(k, func(k key) { delete(k.Annotations, "crossplane.io/paused") })
	w.run(k, 2*routerWait, old)
	w.Advance(48 * time.Hour)
	w.wantOnly(k, old)
}

// A rotation after the publication of another ends the oldest value.
//
// contract: Y9
func TestRotationDuringAnOverlap(t *testing.T) {
	for name, source := range sources() {
		t.Run(name, func(t *testing.T) {
			k := newKey(source, overlap(time.Hour))
			w, oldest, old := startOverlap(t, k)
			w.requestRotation(k, third)
			w.skim(k, 4*routerWait, old)
			w.wantCalls(false, oldest)
			w.wantKeys(2)
			w.wantOnly(k, oldest, old)
		})
	}
}

// The overlap is for the value that callers have, and not for one that was never published.
//
// contract: Y9
func TestARequestBeforePublicationJoinsTheRotation(t *testing.T) {
	for name, source := range sources() {
		t.Run(name, func(t *testing.T) {
			k := newKey(source, overlap(time.Hour))
			w, old := startSlow(t, k)
			w.requestRotation(k, second)
			w.run(k, time.Second, old)
			w.requestRotation(k, third)
			w.Restart()
			w.run(k, 6*routerWait, old)
			if string(w.secret("shop").Data["previousApiKey"]) != old {
				t.Error("previousApiKey is not the value that callers had")
			}
			if k.Spec.ForProvider.APIKeySecretRef != nil {
				w.wantCalls(true, third)
			} else if got := w.Get(k); got.Status.AtProvider.HandledRotation != got.Annotations[v1alpha1.AnnotationRotateToken] {
				t.Errorf("handledRotation is %q", got.Status.AtProvider.HandledRotation)
			}

			// A revert in Git to the first request finds it handled.
			w.Edit(k, rotate(fmt.Sprint(len(second))))
			w.skim(k, 3*routerWait, old)
			w.wantEvents("TokenRotated", 1)
			w.wantOnly(k, old, second)
		})
	}
}

// contract: Y9
func TestRefusedRotationKeepsOldKey(t *testing.T) {
	for reason, others := range map[xpv2.ConditionReason][]string{v1alpha1.ReasonRefused: {theirs, third}, v1alpha1.ReasonConflict: {second}} {
		t.Run(string(reason), func(t *testing.T) {
			k := newKey(own, overlap(0))
			w, _ := startSlow(t, k)
			for i, value := range others {
				w.Gateway.AddAPIKey(books, fmt.Sprint("other", i), value)
			}
			w.setOwn(second)
			w.run(k, routerWait, first)
			w.refused(k, 1, reason, "old value, which still works")
			for i := range others {
				w.Gateway.Do(http.MethodDelete, fmt.Sprint(books, "/api-keys/other", i), nil)
			}
			w.run(k, routerWait)
			w.wantOnly(k, first)
		})
	}
}

// After the loss of the connection Secret, a new value ends no overlap early, so the overlap must end by itself.
//
// contract: Y9
func TestARefusedValueProlongsNoOverlap(t *testing.T) {
	for name, lose := range secretLosses() {
		t.Run(name, func(t *testing.T) {
			k := newKey(own, overlap(time.Hour))
			w, old := startWithQuota(t, k)
			w.setOwn(second)
			w.skim(k, 3*routerWait, old)
			w.Gateway.AddAPIKey(books, "other", third)
			w.setOwn(third)
			lose(w)
			pass := func(d time.Duration) {
				w.Advance(d)
				w.ReconcileTimes(2, k)
				w.Advance(routerWait)
			}

			pass(50 * time.Minute)
			w.wantCalls(true, old, second)
			pass(20 * time.Minute)
			w.wantCalls(false, old)
			pass(3 * time.Hour)
			w.wantCalls(true, second)
		})
	}
}

// contract: Y9
func TestScheduledRotation(t *testing.T) {
	const day = 24 * time.Hour
	k := newKey(overlap(time.Hour), every(28*day), expiresIn(30))
	w, old := startSlow(t, k)
	w.Advance(27 * day)
	w.ready(k, 0)
	w.Advance(day)
	w.run(k, 2*routerWait, old)
	w.wantOnly(k, old)
	if at := w.Get(k).Status.AtProvider; at.NextRotationAt.Sub(at.IssuedAt.Time) != 28*day || at.ExpiresAt.Sub(w.Now()) < 29*day {
		t.Errorf("the new value does not start anew: %+v", at)
	}
	w.wantEvents("TokenRotated", 1)
	w.wantEvents("ExpiresSoon", 0)

	// A value that was meant to expire first is not renewed.
	w.Edit(k, expiresIn(10))
	w.Settle(k)
	w.Advance(40 * day)
	w.ended(k, 0, v1alpha1.ReasonExpired, "rotate the key")
	w.wantCalls(false, w.published())
}

// contract: Y9, Y11
func TestEndReachesBothKeys(t *testing.T) {
	for name, end := range map[string]func(world, key){
		"Delete":  func(w world, k key) { w.DeleteAndWait(k) },
		"Expire":  func(w world, k key) { w.Edit(k, expiresAt(w.Now())); w.Settle(k) },
		"Suspend": func(w world, k key) { w.Edit(k, suspended(true)); w.Settle(k) },
		"SuspendWithBadEdits": func(w world, k key) {
			w.setOwn("short")
			w.Edit(k, suspended(true), externalName("other"), func(k key) { k.Spec.ForProvider.Issuer = "portal" })
			w.Settle(k)
		},
	} {
		for _, after := range []time.Duration{routerPoll + time.Second, 2 * routerWait} {
			t.Run(fmt.Sprint(name, "/", after), func(t *testing.T) {
				k := newKey(own, overlap(time.Hour))
				w, _ := startSlow(t, k)
				w.setOwn(second)
				w.run(k, after)
				w.wantCalls(true, first, second)
				end(w, k)
				w.Advance(routerPoll)
				w.wantCalls(false, first, second)
				w.wantKeys(0)
			})
		}
	}
}

// contract: Y11
func TestSuspension(t *testing.T) {
	k := newKey(overlap(0), every(time.Hour))
	w, old := startSlow(t, k)
	w.Edit(k, rotate("1"))
	w.run(k, 2*routerWait)
	value := w.published()
	w.Edit(k, suspended(true))
	w.ended(k, 1, v1alpha1.ReasonSuspended, "remove spec.suspended")
	w.Advance(time.Minute)
	w.ended(k, 0, v1alpha1.ReasonSuspended, "remove spec.suspended")
	w.wantCalls(false, old, value)
	w.Edit(k, suspended(false))
	w.Settle(k)
	if w.Advance(routerPoll); w.ready(k, 0) != value {
		t.Error("the key came back with another value")
	}
	w.wantEvents("Suspended", 1)
	w.wantEvents("Recreated", 0)
}

// contract: Y11
func TestSuspensionDuringRotation(t *testing.T) {
	for name, tc := range map[string]struct {
		begin    func(world, key)
		restores bool
	}{
		"Scheduled": {func(w world, _ key) { w.Advance(24 * time.Hour) }, true},
		// The value may have leaked.
		"Requested": {func(w world, k key) { w.Edit(k, rotate("2")) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(overlap(time.Hour), every(24*time.Hour), rotate("1"))
			w, value := startSlow(t, k)
			tc.begin(w, k)
			w.run(k, time.Second, value)
			w.Edit(k, suspended(true))
			w.Settle(k)
			w.Advance(time.Minute)
			w.Edit(k, suspended(false))
			w.Settle(k)
			w.Advance(routerPoll)
			w.wantCalls(tc.restores, value)
			if restored := w.published() == value; restored != tc.restores {
				t.Errorf("the Secret has the value from before the suspension: %t", restored)
			}
			w.wantOnly(k, value)
		})
	}
}

// contract: Y11
func TestRotationFallsDueDuringSuspension(t *testing.T) {
	k := newKey(overlap(time.Hour), every(24*time.Hour))
	w, value := startSlow(t, k)
	w.Edit(k, suspended(true))
	w.Settle(k)
	w.Advance(48 * time.Hour)
	w.Edit(k, suspended(false))
	w.Settle(k)
	w.Advance(routerPoll)
	w.skim(k, 2*routerWait, value)
	w.Advance(59 * time.Minute)
	w.run(k, time.Second, value)
	w.wantOnly(k, value)
}

// The provider stops between the write of the Secret and the write of status, and the spec changes.
//
// contract: Y9
func TestEditAfterPublication(t *testing.T) {
	for name, source := range sources() {
		for change, edit := range map[string]func(world, key){
			"Rotate":     func(w world, k key) { w.requestRotation(k, third) },
			"Revert":     func(w world, k key) { w.setOwn(first); w.Edit(k, rotate("")) },
			"Unusable":   func(w world, _ key) { w.setOwn("short") },
			"Expiry":     func(w world, k key) { w.Edit(k, expiresIn(1)) },
			"NoOverlap":  func(w world, k key) { w.Edit(k, overlap(0)) },
			"NoRotation": func(w world, k key) { w.Edit(k, func(k key) { k.Spec.Rotation = nil }) },
		} {
			t.Run(name+"/"+change, func(t *testing.T) {
				k := newKey(source, overlap(time.Hour))
				w, old := startSlow(t, k)
				w.requestRotation(k, second)
				w.RefuseWrites(func() bool { return w.published() != old })
				for w.published() == old {
					w.Run(client.ObjectKeyFromObject(k))
					w.Advance(routerWait)
				}
				w.RefuseWrites(nil)
				w.Restart()
				edit(w, k)
				w.skim(k, 3*routerWait)
			})
		}
	}
}

// Without spec.rotation, the old value ends before the Secret has the new one.
//
// contract: Y3
func TestNotReadyUntilPublished(t *testing.T) {
	for name, fail := range map[string]func(world){
		"Secret": func(w world) { w.RefuseSecretWrites(func() bool { return true }) },
		"List": func(w world) {
			w.Gateway.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
				if _, posted := w.Gateway.APIKeyWithValue(second); posted && r.IsList() {
					return new(emulator.Status(http.StatusServiceUnavailable, "no"))
				}
				return nil
			}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own)
			w, _ := startSlow(t, k)
			w.setOwn(second)
			fail(w)
			if got, _ := w.Reconcile(k); got.GetCondition(xpv2.TypeReady).Status != corev1.ConditionFalse || w.published() != first {
				t.Errorf("status while the Secret has a deleted value: %+v", got.Status)
			}
		})
	}
}

// An ApiKey that names another key, or comes after the old one has gone, never takes the old one's value.
//
// contract: Y2
func TestRenamedKeyGetsNewValue(t *testing.T) {
	for name, keyName := range map[string]string{"OtherKey": "store", "SameKey": "shop"} {
		for steps := range 4 {
			if keyName == "shop" && steps < 2 {
				continue // That is a hand-over.
			}
			t.Run(fmt.Sprint(name, "/", steps), func(t *testing.T) {
				k, renamed := newKey(), newKey(externalName(keyName), func(k key) { k.Name = "store" })
				w, old := startSlow(t, k)
				for i, step := range []func(){
					func() { w.Delete(k) },
					func() { w.ReconcileUntilGone(k) },
					func() { framework.Must(w.t, w.Kube.Delete(t.Context(), w.secret("shop"))) }, // The garbage collector.
					func() {},
				} {
					if i == steps {
						w.Add(renamed)
					}
					if i >= steps {
						w.ReconcileTimes(2, renamed)
					}
					step()
				}
				w.Advance(routerPoll)
				w.wantOnly(renamed, old)
			})
		}
	}
}

// contract: Y9
func TestRebuildFindsEveryKey(t *testing.T) {
	for name, source := range sources() {
		for phase, after := range map[string]time.Duration{"Pending": time.Second, "Overlap": routerWait + time.Second, "Rotated": 3 * routerWait} {
			for _, keepSecret := range []bool{true, false} {
				t.Run(fmt.Sprint(name, "/", phase, "/Secret=", keepSecret), func(t *testing.T) {
					k := newKey(source, overlap(routerWait))
					w, old := startSlow(t, k)
					w.requestRotation(k, second)
					w.run(k, after)
					inUse := w.published()
					w.rebuild(newKey(source, overlap(time.Hour), rotate(w.Get(k).Annotations[v1alpha1.AnnotationRotateToken])), keepSecret)
					w.Gateway.ResetJournal()
					w.run(k, routerWait+time.Second, inUse)
					if lost := !keepSecret && name == "Generated"; !lost {
						w.wantWrites(0)
					}
					w.wantOnly(k, old)
					value := w.published()
					w.deleteOverTime(k)
					w.wantCalls(false, value)
				})
			}
		}
	}
}

// Without spec.rotation, a key keeps the name that it has.
//
// contract: Y2, Y9
func TestSecondNameStaysOwned(t *testing.T) {
	k := newKey(overlap(0))
	w, old := startSlow(t, k)
	w.Edit(k, rotate("1"))
	w.run(k, routerWait)
	w.wantOnly(k, old)
	old, name := w.published(), w.Gateway.APIKeys()[0].Name

	w.rebuild(newKey(), false)
	namesake := newKey(otherTeam)
	w.Add(namesake)
	w.refused(namesake, 0, v1alpha1.ReasonConflict, "does not own it")
	w.Settle(k)
	w.Advance(routerPoll)
	if w.wantOnly(k, old); !strings.HasPrefix(name, "shop-r") || w.holder(w.published()).Name != name {
		t.Errorf("the key was %q, and is %+v", name, w.Gateway.APIKeys())
	}
}

// contract: Y9
func TestOlderSecretRevivesNoValue(t *testing.T) {
	for name, tc := range map[string]struct {
		age       time.Duration
		suspended bool
	}{"Withdrawn": {age: 20 * time.Hour}, "Expired": {age: 23 * time.Hour}, "Suspended": {20 * time.Hour, true}} {
		t.Run(name, func(t *testing.T) {
			k := newKey(overlap(time.Minute), every(20*time.Hour), expiresIn(1))
			w, withdrawn := startSlow(t, k)
			backup := w.secret("shop")
			w.Advance(tc.age)
			w.skim(k, 2*routerWait)
			w.wantOnly(k, withdrawn)
			live := w.published()

			w.Edit(k, suspended(tc.suspended))
			w.Settle(k)
			w.editSecret("shop", func(s *corev1.Secret) { s.Data, s.Annotations = backup.Data, backup.Annotations })
			w.Edit(k, suspended(false))
			for range 3 {
				w.Settle(k)
				w.Advance(routerWait)
				w.wantCalls(false, withdrawn)
				w.wantCalls(!tc.suspended, live)
			}
			w.wantOnly(k, withdrawn, live)
		})
	}
}

// contract: Y9
func TestDeletionWaitsForLostRotation(t *testing.T) {
	k := newKey(own, overlap(time.Hour))
	w, _ := startSlow(t, k)
	w.setOwn(second)
	w.failNextPost(emulator.Cut())
	w.ReconcileTimes(1, k)
	late := translate.APIKey(gateway.APIKeySuccessor("shop", "late"), k.Spec.ForProvider, second,
		translate.ReadAPIKeyRecord(&gateway.APIKey{ExternalRefID: w.holder(first).ExternalRefID}))

	w.Delete(k)
	w.ReconcileTimes(3, k)
	w.Advance(routerPoll)
	w.wantCalls(false, first)
	w.Gateway.Do(http.MethodPost, books+"/api-keys", map[string]any{"name": late.Name, "apiKey": second, "externalRefId": late.ExternalRefID})
	w.Advance(routerPoll)
	w.wantCalls(true, second)

	if w.Exists(k) {
		w.ReconcileUntilGone(k)
	}
	w.Advance(routerPoll)
	w.wantCalls(false, second)
}
