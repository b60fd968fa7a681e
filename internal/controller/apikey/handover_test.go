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
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// startRename imports the key "legacy", and applies the ApiKey's successor, which has a copy of its Secret.
func startRename(t *testing.T, changes ...func(key)) (w world, old, renamed key) {
	t.Helper()
	old = newKey(own, externalName("legacy"), expiresIn(30))
	w = startWith(t, scenario.Options{Unrecorded: true}, old)
	w.Gateway.AddAPIKey(books, "legacy", first)
	w.ready(old, 2)
	w.Advance(time.Hour)
	w.ready(old, 0)

	renamed = newKey(append([]func(key){own, externalName("legacy"), expiresIn(30), called("renamed")}, changes...)...)
	renamed.Spec.ForProvider.APIKeySecretRef.Name = "copy"
	w.Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: renamed.Namespace, Name: "copy"}, Data: map[string][]byte{"apiKey": []byte(first)}}, renamed)
	w.ReconcileTimes(1, renamed)
	return w, old, renamed
}

// prune deletes an ApiKey, and reconciles it in turn with its successor.
func (w world) prune(old, renamed key) {
	w.t.Helper()
	w.Delete(old)
	w.finishPrune(old, renamed)
}

func (w world) finishPrune(old, renamed key) {
	w.t.Helper()
	for range 8 {
		if w.Exists(old) {
			w.ReconcileTimes(1, old)
		}
		w.ReconcileTimes(1, renamed)
		w.Advance(routerWait)
	}
	if w.Exists(old) {
		w.t.Fatalf("the old ApiKey stays: %+v", w.Get(old).Status.Conditions)
	}
}

// callAtEachRequest checks before each request to the gateway that a call with a value passes.
func (w world) callAtEachRequest(value string) (stop func()) {
	return w.Gateway.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
		if !w.passesAt(books, value) {
			w.t.Errorf("a call fails before a %s", r.Method)
		}
		return nil
	}))
}

// contract: A14
func TestARenamedImportKeepsItsKey(t *testing.T) {
	w, old, renamed := startRename(t)
	expiry := w.holder(first).ExpiresAt
	stop := w.callAtEachRequest(first)
	w.prune(old, renamed)
	w.ready(renamed, 0)

	// The revert in Git finds a key that has a holder already.
	reverted := newKey(own, externalName("legacy"), expiresIn(30), func(k key) { k.Spec.WriteConnectionSecretToReference.Name = "again" })
	w.Add(reverted)
	w.prune(renamed, reverted)
	w.ready(reverted, 0)
	stop()
	if got := w.holder(first); got.Name != "legacy" || !got.ExpiresAt.Equal(*expiry) {
		t.Errorf("the key is %+v, and expired at %s", got, expiry)
	}
	w.wantEvents("StaleAtRouter", 0)

	w.deleteOverTime(reverted)
	w.wantCalls(false, first)
}

// contract: A14
func TestAnInterruptedHandOverGoesOn(t *testing.T) {
	for _, method := range []string{"POST", "PUT"} {
		for phase, fault := range map[string]emulator.Fault{"Before": emulator.Cut().Before(), "After": emulator.Cut().After()} {
			t.Run(fmt.Sprint(method, phase), func(t *testing.T) {
				w, old, renamed := startRename(t)
				stop := w.callAtEachRequest(first)
				w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: method, Kind: emulator.APIKeys}, fault))
				w.Delete(old)
				w.ReconcileTimes(1, old)
				w.Restart()
				w.finishPrune(old, renamed)
				w.ready(renamed, 0)
				stop()
				w.deleteOverTime(renamed)
			})
		}
	}
}

// contract: A14
func TestAHandOverLeavesTheQuotaForRotations(t *testing.T) {
	w, old, renamed := startRename(t)
	for i := range 4 {
		other := newKey(called(fmt.Sprint("other", i)))
		w.Add(other)
		w.ready(other, 1)
	}
	expiry := w.holder(first).ExpiresAt
	w.Delete(old)
	w.ReconcileTimes(1, old)
	w.wantCalls(true, first)
	w.finishPrune(old, renamed)
	w.ready(renamed, 0)
	if w.wantKeys(5); !w.holder(first).ExpiresAt.Equal(*expiry) {
		t.Error("the key's lifetime has started again")
	}
}

// A namespace's deletion reaches the two resources in any order.
//
// contract: A14
func TestAKeyEndsWithItsSuccessor(t *testing.T) {
	for reconciles := range 3 {
		w, old, renamed := startRename(t)
		w.Delete(old)
		w.ReconcileTimes(reconciles, old)
		w.Delete(renamed)
		w.ReconcileTimes(3, old)
		w.ReconcileUntilGone(old)
		w.wantCalls(false, first)
		w.wantKeys(0)
	}
}

// contract: A14
func TestOnlyASuccessorGetsTheKey(t *testing.T) {
	for name, change := range map[string]func(key){
		"Namespace": otherTeam,
		"Name":      externalName("other"),
		"Parent":    parent(v1alpha1.RestApiKind, "films"),
		"Config": func(k key) {
			k.Spec.ProviderConfigReference = &xpv2.ProviderConfigReference{Kind: "ProviderConfig", Name: "other"}
		},
		"Observer":  policies(xpv2.ManagementActionObserve),
		"Suspended": suspended(true),
	} {
		t.Run(name, func(t *testing.T) {
			w, old, _ := startRename(t, change)
			w.deleteOverTime(old)
			w.wantCalls(false, first)
		})
	}
	t.Run("Value", func(t *testing.T) {
		w, old, _ := startRename(t)
		w.editSecret("copy", func(s *corev1.Secret) { s.Data["apiKey"] = []byte(second) })
		w.deleteOverTime(old)
		w.wantCalls(false, first)
	})
}

// contract: A14
func TestARenameBringsBackNoEndedKey(t *testing.T) {
	for name, end := range map[string]func(key){"Suspended": suspended(true), "Leaked": leaked(first)} {
		for _, reconciles := range []int{0, 6} {
			t.Run(fmt.Sprint(name, reconciles), func(t *testing.T) {
				w, old, renamed := startRename(t)
				w.Edit(old, end)
				w.ReconcileTimes(reconciles, old)
				w.prune(old, renamed)
				w.wantCalls(false, first)

				if name == "Suspended" {
					w.Edit(renamed, suspended(false))
					w.Settle(renamed)
					w.wantCalls(true, first)
				}
			})
		}
	}
}

// collectSecret deletes the Secret "shop" if its owner is not the given ApiKey, as the garbage collector would.
func (w world) collectSecret(left key) {
	w.t.Helper()
	if s := w.secret("shop"); !metav1.IsControlledBy(s, w.Get(left)) {
		framework.Must(w.t, w.Kube.Delete(w.t.Context(), s))
	}
}

func renamedToStore(k key) { k.Name = "store"; externalName("shop")(k) }

// contract: A14
func TestARenameWithTheExternalNameKeepsAGeneratedKey(t *testing.T) {
	for name, rotating := range map[string]time.Duration{"Settled": 0, "BeforePublication": time.Second, "InAnOverlap": 2 * routerWait} {
		t.Run(name, func(t *testing.T) {
			old := newKey(overlap(time.Hour))
			w, _ := startSlow(t, old)
			renamed := newKey(overlap(time.Hour), renamedToStore)
			if rotating > 0 {
				w.Edit(old, rotate("1"))
				rotate("1")(renamed)
				w.run(old, rotating)
			}
			value := w.published()
			stop := w.callAtEachRequest(value)
			w.Add(renamed)
			w.ReconcileTimes(1, renamed)
			w.prune(old, renamed)
			w.collectSecret(renamed)
			w.skim(renamed, 3*routerWait, value)
			if isKept := w.ready(renamed, 0) == value; isKept == (name == "BeforePublication") {
				t.Errorf("the Secret has the former value: %t", isKept)
			}
			stop()
			w.deleteOverTime(renamed)
			w.wantCalls(false, value)
		})
	}
}

// contract: A14
func TestARenamedGeneratedKeyStaysSuspended(t *testing.T) {
	old, renamed := newKey(), newKey(renamedToStore)
	w, value := startSlow(t, old)
	w.Edit(old, suspended(true))
	w.Settle(old)
	w.Add(renamed)
	w.prune(old, renamed)
	w.collectSecret(renamed)
	w.Settle(renamed)
	w.wantKeys(0)

	w.Edit(renamed, suspended(false))
	w.Settle(renamed)
	w.Advance(routerPoll)
	w.wantCalls(true, value)
}

// contract: A14
func TestARenameOfResourceAndSecretKeepsAGeneratedKey(t *testing.T) {
	old, renamed := newKey(), newKey(called("store"), externalName("shop"))
	w, value := startSlow(t, old)
	stop := w.callAtEachRequest(value)
	w.Add(renamed)
	w.ReconcileTimes(1, renamed)
	w.prune(old, renamed)
	w.collectSecret(renamed)
	w.Settle(renamed)
	w.Advance(routerWait)
	w.Settle(renamed)
	stop()
	if string(w.secret("store").Data["apiKey"]) != value {
		t.Error("the new Secret has another value")
	}
	w.wantCalls(true, value)
}

// contract: A14
func TestASuspendedOwnKeyStaysSoUnderAnotherName(t *testing.T) {
	old, renamed := newKey(own), newKey(own, called("store"))
	w, value := startSlow(t, old)
	w.Edit(old, suspended(true))
	w.Settle(old)
	w.Add(renamed)
	w.ReconcileTimes(3, renamed)
	w.Advance(routerPoll)
	w.wantCalls(false, value)

	w.prune(old, renamed)
	w.Settle(renamed)
	w.Advance(routerPoll)
	w.wantCalls(false, value)

	w.Edit(renamed, suspended(false))
	w.Settle(renamed)
	w.Advance(routerPoll)
	w.wantCalls(true, value)
}

// Deleting an access is how a team ends its key.
//
// contract: A14
func TestTheKeyOfAnAccessHasNoSuccessor(t *testing.T) {
	old, renamed := newKey(), newKey(renamedToStore)
	w, value := startSlow(t, old)
	w.Edit(old, func(k key) {
		k.OwnerReferences = []metav1.OwnerReference{{APIVersion: grant.Group + "/" + grant.Version, Kind: grant.KindAccess, Name: "app", UID: "app", Controller: new(true)}}
	})
	w.Add(renamed)
	w.prune(old, renamed)
	w.collectSecret(renamed)
	w.Settle(renamed)
	w.Advance(routerPoll)
	w.wantOnly(renamed, value)
}
