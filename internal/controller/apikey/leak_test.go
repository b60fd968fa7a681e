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
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func leaked(values ...string) func(key) {
	return func(k key) {
		for _, v := range values {
			meta.AddAnnotations(k, map[string]string{v1alpha1.AnnotationLeaked: leak.Join(k.Annotations[v1alpha1.AnnotationLeaked], leak.Fingerprint(v))})
		}
	}
}

// unreported removes the annotation, as a GitOps tool does.
func unreported(k key) { delete(k.Annotations, v1alpha1.AnnotationLeaked) }

func (w world) wantLeaks(k key, want ...v1alpha1.LeakState) {
	w.t.Helper()
	var got []v1alpha1.LeakState
	for _, l := range w.Get(k).Status.Leaks {
		got = append(got, l.State)
	}
	if !slices.Equal(got, want) {
		w.t.Errorf("the leaks are %q, want %q; status is %+v", got, want, w.Get(k).Status.Conditions)
	}
}

// report reports a value, and checks that one reconcile ends it.
func (w world) report(k key, value string) {
	w.t.Helper()
	w.Edit(k, leaked(value))
	w.ReconcileTimes(1, k)
	w.wantLeaks(k, v1alpha1.LeakRemoved)
	w.Edit(k, unreported)
	w.Advance(routerPoll)
	w.wantCalls(false, value)
}

// wantEnded checks that neither the router nor the connection Secret has a value.
func (w world) wantEnded(value string) {
	w.t.Helper()
	w.Advance(routerPoll)
	w.wantCalls(false, value)
	for name, data := range w.secret("shop").Data {
		if string(data) == value {
			w.t.Errorf("the connection Secret has the leaked value under %s", name)
		}
	}
}

// startOverlap returns a world in the first seconds of an hour's overlap.
func startOverlap(t *testing.T, k key) (w world, previous, current string) {
	t.Helper()
	w, previous = startSlow(t, k)
	w.requestRotation(k, second)
	w.skim(k, 3*routerWait, previous)
	return w, previous, w.ready(k, 0)
}

// contract: Y13
func TestLeakedGeneratedValueIsReplaced(t *testing.T) {
	for name, rotation := range map[string]func(key){"Plain": func(key) {}, "Overlap": overlap(time.Hour)} {
		t.Run(name, func(t *testing.T) {
			k := newKey(rotation)
			w, old := startSlow(t, k)
			w.report(k, old)
			w.wantEnded(old)
			w.wantCalls(true, w.published())
			current := w.ready(k, 0)
			w.Edit(k, leaked(old))
			if w.ready(k, 0) != current {
				t.Error("the second report has changed the value")
			}
			w.wantEvents("TokenRotated", 1)
			if all := w.Events.All(); slices.ContainsFunc(all, func(e event.Event) bool { return e.Type == event.TypeWarning }) || w.Events.Count("Recreated") > 0 {
				t.Errorf("the events are %+v", all)
			}
		})
	}
}

// contract: Y13
func TestLeakedOwnValueStaysClosed(t *testing.T) {
	k := newKey(own, expiresIn(2))
	w, old := startSlow(t, k)
	w.report(k, old)
	w.Restart()
	w.Advance(24 * time.Hour)
	w.refused(k, 0, v1alpha1.ReasonCredentialLeaked, `put another value into Secret "own"`)
	w.Edit(k, suspended(true))
	w.Settle(k)
	w.Edit(k, suspended(false))
	w.refused(k, 0, v1alpha1.ReasonCredentialLeaked, "closed")
	w.wantEnded(old)

	w.setOwn(second)
	w.Settle(k)
	w.Advance(36 * time.Hour) // The new value has a lifetime of its own.
	w.ready(k, 0)

	w.setOwn(old)
	w.refused(k, 0, v1alpha1.ReasonCredentialLeaked, "still works")
	w.wantEnded(old)
	w.wantCalls(true, second, w.published())
}

// contract: Y13
func TestLeakOfOneValueSparesTheOther(t *testing.T) {
	for name, source := range sources() {
		t.Run(name+"/Previous", func(t *testing.T) {
			k := newKey(source, overlap(time.Hour))
			w, previous, current := startOverlap(t, k)
			w.report(k, previous)
			w.wantEnded(previous)
			if w.ready(k, 0) != current {
				t.Error("the current value has changed")
			}
		})
		for _, mended := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s/Current/Mended=%t", name, mended), func(t *testing.T) {
				k := newKey(source, overlap(time.Hour))
				w, previous, current := startOverlap(t, k)
				w.Advance(30 * time.Minute)
				w.report(k, current)
				w.wantEnded(current)
				if mended {
					w.setOwn(third)
					w.Settle(k)
					w.Advance(routerPoll)
					w.ready(k, 0)
				}
				w.runEvery(time.Minute, k, 29*time.Minute, previous)
				if string(w.secret("shop").Data["previousApiKey"]) != previous {
					t.Error("the Secret has lost the previous value")
				}
				w.Advance(time.Minute)
				w.ReconcileTimes(1, k)
				w.Advance(routerPoll)
				w.wantCalls(false, previous, current)
				w.wantEvents("TokenLost", 0)
			})
		}
	}
}

// contract: Y13
func TestLeakDuringRotation(t *testing.T) {
	for _, which := range []string{"apiKey", "nextApiKey"} {
		t.Run(which, func(t *testing.T) {
			k := newKey(overlap(time.Hour))
			w, old := startSlow(t, k)
			w.Edit(k, rotate("1"))
			w.run(k, routerPoll, old)
			data := w.secret("shop").Data
			value := string(data[which])
			w.report(k, value)
			w.skim(k, 3*routerWait)
			w.wantEnded(value)
			w.wantCalls(which != "apiKey", old)
			if got := w.ready(k, 0); got == old || which == "apiKey" && got != string(data["nextApiKey"]) {
				t.Error("the rotation did not end with a new value")
			}
		})
	}
}

// contract: Y13
func TestLeakOvertakesOtherProblems(t *testing.T) {
	for name, spoil := range map[string]func(world, key){
		"Parent":    func(w world, k key) { w.Edit(k, parent(v1alpha1.RestApiKind, "other")) },
		"Issuer":    func(w world, k key) { w.Edit(k, func(k key) { k.Spec.ForProvider.Issuer = "other" }) },
		"OwnSecret": func(w world, _ key) { w.setOwn("short") },
		"NoSecrets": func(w world, _ key) {
			framework.Must(w.t, w.Kube.Delete(w.t.Context(), w.secret("own")))
			framework.Must(w.t, w.Kube.Delete(w.t.Context(), w.secret("shop")))
		},
		"ForeignSecret": func(w world, k key) {
			w.Edit(k, func(k key) { k.Spec.WriteConnectionSecretToReference.Name = "own" })
		},
		"UnwritableSecret": func(w world, _ key) { w.RefuseSecretWrites(func() bool { return true }) },
		"Holder":           func(w world, k key) { w.Edit(k, expiresIn(9)); w.Settle(k); w.wantKeys(2) },
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own)
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			w.ready(k, 1)
			spoil(w, k)
			w.report(k, first)
			w.ReconcileTimes(2, k)
			w.wantKeys(0)
			w.wantEvents("LeakUnknown", 0)
		})
	}
}

// A failed deletion must not make a key that has come back one that status knows.
//
// contract: Y13
func TestLeakedKeyComesBackWhileGatewayFails(t *testing.T) {
	k := newKey(overlap(time.Hour))
	w, old := startSlow(t, k)
	restore := w.Gateway.BackUpCredentials()
	w.report(k, old)
	restore()
	w.wantCalls(true, old)
	w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, emulator.Status(http.StatusServiceUnavailable, "no").Before()))
	w.ReconcileTimes(1, k)
	w.wantLeaks(k, v1alpha1.LeakReported)
	w.Restart()
	w.Settle(k)
	w.wantEnded(old)
}

// contract: Y13
func TestLeakOfEndedKey(t *testing.T) {
	k := newKey(expiresIn(1))
	w, old := startSlow(t, k)
	w.Edit(k, suspended(true))
	w.Settle(k)
	w.report(k, old)
	w.Edit(k, suspended(false))
	w.Settle(k)
	w.wantEnded(old)

	expired := w.ready(k, 0)
	w.Advance(48 * time.Hour)
	w.Settle(k)
	w.Edit(k, leaked(expired))
	w.Settle(k)
	w.ended(k, 0, v1alpha1.ReasonExpired, "rotate-token")
	w.wantKeys(0)
	w.wantEvents("LeakUnknown", 0)
}

// contract: Y13
func TestLeakOfUnknownValue(t *testing.T) {
	k := newKey(overlap(time.Hour))
	w, previous, current := startOverlap(t, k)
	w.report(k, theirs)
	w.ready(k, 0)
	w.wantCalls(true, previous, current)
	w.wantEvents("LeakUnknown", 1)

	// An old leak does not cost a lost value its overlap.
	w.wantOnly(k, previous)
	framework.Must(w.t, w.Kube.Delete(t.Context(), w.secret("shop")))
	w.skim(k, 3*routerWait, current)

	// A new one may be that value.
	w.Edit(k, leaked(current))
	w.ready(k, 1)
	w.wantEnded(current)
	w.wantEvents("LeakUnknown", 1)
}

// contract: Y13
func TestLeakNeedsPolicies(t *testing.T) {
	const observe, create, update = xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate
	for name, change := range map[string]func(key){"Observe": policies(observe), "NoUpdate": policies(observe, create), "NoDelete": policies(observe, create, update)} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own)
			w, old := startSlow(t, k)
			w.Edit(k, change)
			w.Settle(k)
			w.Edit(k, leaked(old))
			w.refused(k, 0, v1alpha1.ReasonCredentialLeaked, "spec.managementPolicies")
			w.wantLeaks(k, v1alpha1.LeakReported)
			w.Edit(k, unreported, policies(xpv2.ManagementActionAll))
			w.refused(k, 1, v1alpha1.ReasonCredentialLeaked, "closed")
			w.wantEnded(old)
		})
	}
	t.Run("ReplacementNeedsNoDelete", func(t *testing.T) {
		k := newKey(policies(observe, create, update))
		w, old := startSlow(t, k)
		w.report(k, old)
		w.ready(k, 0)
	})
}

// contract: Y12, Y13
func TestLeakOfImportedKey(t *testing.T) {
	for _, imported := range []bool{true, false} {
		t.Run(fmt.Sprint("AfterImport=", imported), func(t *testing.T) {
			k := newKey(own, externalName("shop"))
			w := startWith(t, scenario.Options{Gateway: emulator.Options{RouterPoll: routerPoll}, Unrecorded: true}, k)
			w.Gateway.AddAPIKey(books, "shop", theirs)
			w.Advance(time.Minute)
			w.Gateway.AddAPIKey(books, "shop", first)
			if imported {
				w.Settle(k)
				w.Advance(time.Minute)
				w.ready(k, 0)
			}
			w.Edit(k, leaked(first))
			got, _ := w.Reconcile(k)
			if c := got.GetCondition(v1alpha1.TypeApplied); got.GetCondition(v1alpha1.TypeStaleAtRouter).Status != corev1.ConditionTrue || !strings.Contains(c.Message, "StaleAtRouter") {
				t.Errorf("the conditions are %+v", got.Status.Conditions)
			}
			w.Advance(routerWait)
			w.ReconcileTimes(2, k)
			w.wantEnded(first)
			w.wantKeys(0)
			w.setOwn(second)
			w.wantStale(k, "")
			w.Advance(routerWait)
			w.ready(k, 0)
		})
	}
}

// contract: Y12, Y13
func TestLeakThatOnlyRestartEnds(t *testing.T) {
	k := newKey(own, parent(v1alpha1.LlmProviderKind, "books"), func(k key) { k.Spec.WriteConnectionSecretToReference = nil })
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.addProvider("books")
	w.Settle(k)
	w.Gateway.AddAPIKey("/llm-providers/books", "shop", theirs)
	w.wantStale(k, v1alpha1.ReasonRestartNeeded)
	w.setOwn(second)
	w.Edit(k, leaked(first))
	w.wantStale(k, v1alpha1.ReasonRestartNeeded)
	w.wantLeaks(k, v1alpha1.LeakReported)
	w.holder(second)

	w.Gateway.Restart()
	w.Advance(time.Minute)
	w.Edit(k, func(k key) { k.Annotations[v1alpha1.AnnotationGatewayRestartedAt] = w.Now().Format(time.RFC3339) })
	w.Settle(k)
	w.wantLeaks(k, v1alpha1.LeakRemoved)
}

// From the nth write on, the API server refuses all, as if the provider had crashed there.
//
// contract: Y13
func TestLeakSurvivesCrash(t *testing.T) {
	for name, source := range sources() {
		for n := 1; n < 9; n++ {
			t.Run(fmt.Sprint(name, n), func(t *testing.T) {
				k := newKey(source, overlap(time.Hour))
				w, previous, current := startOverlap(t, k)
				w.Edit(k, leaked(current))
				writes := 0
				crashed := func() bool { writes++; return writes > n }
				w.RefuseWrites(crashed)
				w.RefuseSecretWrites(crashed)
				w.ReconcileTimes(1, k)
				w.RefuseWrites(nil)
				w.RefuseSecretWrites(nil)
				w.Edit(k, unreported)
				w.Restart()
				w.ReconcileTimes(2, k)
				w.wantEnded(current)
				w.wantLeaks(k, v1alpha1.LeakRemoved)
				w.skim(k, 2*routerWait, previous)
				w.setOwn(third)
				w.Settle(k)
				w.Advance(routerWait)
				w.wantOnly(k, previous, current)
			})
		}
	}
}

// contract: Y13
func TestLeakWithFailingGateway(t *testing.T) {
	k := newKey(overlap(time.Hour))
	w, old := startSlow(t, k)
	w.Edit(k, leaked(old))
	w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, emulator.Status(http.StatusServiceUnavailable, "no").Before()))
	w.ReconcileTimes(1, k)
	w.wantLeaks(k, v1alpha1.LeakReported)
	w.Edit(k, unreported)
	w.failNextPost(emulator.Status(http.StatusServiceUnavailable, "no").Before())
	w.ReconcileTimes(1, k)
	w.wantLeaks(k, v1alpha1.LeakRemoved)
	w.wantEnded(old)
	w.Settle(k)
	w.Advance(routerPoll)
	w.ready(k, 0)
}

// Only the key's record tells the two values apart: they end alike, and no Secret has the good one.
//
// contract: Y13
func TestRevertToLeakedValueWithoutConnectionSecret(t *testing.T) {
	k := newKey(own, func(k key) { k.Spec.WriteConnectionSecretToReference = nil })
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.Settle(k)
	w.report(k, first)
	w.setOwn(second)
	w.Settle(k)
	w.setOwn(first)
	w.refused(k, 0, v1alpha1.ReasonCredentialLeaked, "still works")
	w.wantCalls(true, second)
	w.wantCalls(false, first)
}

// contract: Y13
func TestLeakAtAnOpenAPIIsMarked(t *testing.T) {
	for name, open := range map[string]bool{"Open": true, "Protected": false} {
		t.Run(name, func(t *testing.T) {
			k := newKey()
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			w.Settle(k)
			if open {
				_, api := w.Gateway.Do(http.MethodGet, "/rest-apis/books", nil)
				spec, _ := api["spec"].(map[string]any)
				delete(spec, "policies")
				w.Gateway.Do(http.MethodPut, "/rest-apis/books", api)
			}
			w.Advance(time.Minute)
			w.Edit(k, leaked(w.published()))
			w.ReconcileTimes(3, k)
			w.Advance(time.Minute)
			w.Settle(k)
			if w.wantLeaks(k, v1alpha1.LeakRemoved); w.Get(k).Status.Leaks[0].APIOpen != open {
				t.Errorf("the leak is %+v", w.Get(k).Status.Leaks[0])
			}
		})
	}
}
