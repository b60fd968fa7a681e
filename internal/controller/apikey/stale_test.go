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
	"net/http"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func (w world) wantStale(k key, want xpv2.ConditionReason) {
	w.t.Helper()
	if c := w.Settle(k).GetCondition(v1alpha1.TypeStaleAtRouter); c.Reason != want {
		w.t.Errorf("StaleAtRouter is %+v, want the reason %q", c, want)
	}
}

// contract: Y12
func TestOverwrittenKeyOfAPIStillEnds(t *testing.T) {
	for name, end := range map[string]func(world, key){
		"Rotate":            func(w world, _ key) { w.setOwn(second) },
		"RotateWithOverlap": func(w world, k key) { w.Edit(k, overlap(0)); w.setOwn(second) },
		"Expire":            func(w world, k key) { w.Edit(k, expiresAt(w.Now())) },
		"Suspend":           func(w world, k key) { w.Edit(k, suspended(true)) },
		"Delete":            func(w world, k key) { w.deleteOverTime(k) },
		"RebuildAndDelete": func(w world, k key) {
			w.rebuild(newKey(own), false)
			w.Settle(k)
			w.deleteOverTime(k)
		},
	} {
		for _, origin := range []string{"Overwritten", "Imported"} {
			t.Run(origin+"/"+name, func(t *testing.T) {
				k := newKey(own, externalName("shop"))
				w := startWith(t, scenario.Options{Gateway: emulator.Options{RouterPoll: routerPoll}, Unrecorded: true}, k)
				values := []string{theirs, first}
				if origin == "Overwritten" {
					w.Settle(k)
					values = values[:1]
				}
				for _, value := range values {
					w.Advance(time.Minute)
					w.Gateway.AddAPIKey(books, "shop", value)
				}
				w.wantStale(k, v1alpha1.ReasonRepairing)
				w.Advance(routerWait)
				w.wantStale(k, "")
				w.wantCalls(true, first)
				w.wantCalls(false, theirs)

				end(w, k)
				for i := 0; i < 4 && w.Exists(k); i++ {
					w.Settle(k)
					w.Advance(routerWait)
				}
				w.wantCalls(false, first, theirs)
				if w.Exists(k) && w.published() != first {
					w.wantOnly(k)
				} else {
					w.wantKeys(0)
				}
			})
		}
	}
}

// contract: Y12
func TestOverwrittenKeyOfLLMProvider(t *testing.T) {
	const path = "/llm-providers/books"
	k := newKey(own, parent(v1alpha1.LlmProviderKind, "books"))
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.addProvider("books")
	w.ready(k, 1)
	w.Gateway.AddAPIKey(path, "shop", theirs)
	w.wantStale(k, v1alpha1.ReasonRestartNeeded)

	// A new value works under a new name, but the old one cannot be ended.
	w.Advance(time.Hour)
	w.setOwn(second)
	w.ready(k, ownValueWrites)
	w.Edit(k, func(k key) { k.Annotations = nil })
	w.Restart()
	w.wantStale(k, v1alpha1.ReasonRestartNeeded)
	w.EditStatus(k, func(k key) { k.Status = v1alpha1.ApiKeyStatus{} })
	w.wantStale(k, v1alpha1.ReasonRestartNeeded)
	if !w.passesAt(path, first) {
		t.Error("the condition is set without a cause")
	}

	w.Gateway.Restart()
	w.Edit(k, func(k key) {
		meta.AddAnnotations(k, map[string]string{v1alpha1.AnnotationGatewayRestartedAt: w.Now().Format(time.RFC3339)})
	})
	w.wantStale(k, "")
	if w.ready(k, 0) != second || w.passesAt(path, first) {
		t.Error("the restart did not leave just the new value")
	}
}

// startOverwritten returns a world in which the router ignores the name of a key with the first value.
func startOverwritten(t *testing.T, k key) world {
	t.Helper()
	w, _ := startSlow(t, k)
	w.Gateway.AddAPIKey(books, "shop", theirs)
	w.runRepair(k)
	return w
}

func (w world) runRepair(k key) {
	w.t.Helper()
	w.wantStale(k, v1alpha1.ReasonRepairing)
	w.Advance(routerWait)
	w.wantStale(k, "")
}

// contract: Y12
func TestFailedRepairIsRetried(t *testing.T) {
	for name, tc := range map[string]struct {
		method string
		status int
		want   xpv2.ConditionReason
	}{
		"Placeholder": {http.MethodPost, http.StatusInternalServerError, ""},
		"Update":      {http.MethodPut, http.StatusInternalServerError, ""},
		"Refused":     {http.MethodPut, http.StatusBadRequest, v1alpha1.ReasonRestartNeeded},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own)
			w := startOverwritten(t, k)
			w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: tc.method}, emulator.Status(tc.status, "no")))
			w.Edit(k, suspended(true))
			w.Settle(k)
			w.Advance(routerWait)
			w.wantStale(k, tc.want)
			w.wantCalls(tc.want != "", first)
		})
	}
}

// contract: Y12
func TestFailingRepairBlocksNoRotation(t *testing.T) {
	k := newKey(own, overlap(time.Hour))
	w, _ := startSlow(t, k)
	w.Gateway.AddAPIKey(books, "shop", theirs)
	w.setOwn(second)
	for range 4 {
		w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusInternalServerError, "no")))
		w.run(k, time.Second)
		w.Advance(routerWait)
	}
	if w.published() != second {
		t.Error("the new value is not published")
	}
	w.wantCalls(true, second)
}

// contract: Y12
func TestResumedKeyWaitsForRepair(t *testing.T) {
	k := newKey(own)
	w := startOverwritten(t, k)
	w.Edit(k, suspended(true))
	w.Settle(k)
	w.wantEvents("Suspended", 0)
	w.runRepair(k)
	w.wantEvents("Suspended", 1)

	w.Edit(k, suspended(false))
	for range 2 * routerWait / time.Second {
		if got, _ := w.Reconcile(k); got.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue {
			w.wantCalls(true, first)
		}
		w.Advance(time.Second)
	}
	w.ready(k, 0)

	w.deleteOverTime(k)
	w.wantEvents("StaleAtRouter", 1)
}

// contract: Y12
func TestSuspendedKeyOfLLMProviderStillWorks(t *testing.T) {
	const path = "/llm-providers/books"
	k := newKey(own, parent(v1alpha1.LlmProviderKind, "books"))
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.addProvider("books")
	w.ready(k, 1)
	w.Gateway.AddAPIKey(path, "shop", theirs)
	w.Edit(k, suspended(true))
	w.wantStale(k, v1alpha1.ReasonRestartNeeded)
	w.refused(k, 0, v1alpha1.ReasonSuspended, "StaleAtRouter")
	w.wantEvents("Suspended", 0)
	if !w.passesAt(path, first) {
		t.Error("the condition is set without a cause")
	}
}

// Status lags behind the provider's own change of an expiry if the reconcile's last write, or the gateway's
// response, is lost.
//
// contract: Y12
func TestOwnExpiryIsNoOverwrite(t *testing.T) {
	const path = "/llm-providers/books"
	for name, atPut := range map[string]func(world, key) *emulator.Fault{
		"EditedMeanwhile": func(w world, k key) *emulator.Fault { w.Edit(k, expiresIn(25)); return nil },
		"ResponseLost":    func(world, key) *emulator.Fault { return new(emulator.Cut().After()) },
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own, expiresIn(10), parent(v1alpha1.LlmProviderKind, "books"))
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			w.addProvider("books")
			w.ready(k, 1)

			w.Edit(k, expiresIn(30))
			stop := w.Gateway.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
				if r.Method != http.MethodPut {
					return nil
				}
				return atPut(w, k)
			}))
			w.Run(client.ObjectKeyFromObject(k))
			stop()
			w.Restart()
			w.Edit(k, expiresIn(20))
			w.wantStale(k, "")
			if at := w.holder(first).ExpiresAt; at.Sub(w.Now()) != 20*24*time.Hour {
				t.Errorf("the key expires at %s, want in 20 days", at)
			}

			// Only the expiry shows that another client has posted the same value.
			w.Gateway.AddAPIKey(path, "shop", first)
			w.wantStale(k, v1alpha1.ReasonRestartNeeded)
		})
	}
}
