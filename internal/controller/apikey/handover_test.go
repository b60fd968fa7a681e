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
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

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
	w.ready(old, importWrites)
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
	expiry, stop := w.holder(first).ExpiresAt, w.callAtEachRequest(first)
	w.prune(old, renamed)
	w.ready(renamed, 0)
	stop()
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
		w.ReconcileTimes(min(reconciles, 1), old)
		w.ReconcileTimes(reconciles/2, renamed)
		w.Delete(renamed)
		for _, k := range []key{old, renamed} {
			// The placeholder of a deleted key takes some reconciles too.
			for i := 0; i < 3 && w.Exists(k); i++ {
				w.ReconcileTimes(1, k)
			}
			if w.Exists(k) {
				w.ReconcileUntilGone(k)
			}
		}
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
		"Observer": policies(xpv2.ManagementActionObserve),
		"Paused":   func(k key) { meta.AddAnnotations(k, map[string]string{meta.AnnotationKeyReconciliationPaused: "true"}) },
	} {
		t.Run(name, func(t *testing.T) {
			w, old, _ := startRename(t, change)
			w.deleteOverTime(old)
			w.wantCalls(false, first)
		})
	}
	t.Run("Suspended", func(t *testing.T) {
		w, old, renamed := startRename(t, suspended(true))
		w.prune(old, renamed)
		w.wantCalls(false, first)
	})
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

// contract: A14
func TestAKeyOutlastsATypoInItsSuccessorsParent(t *testing.T) {
	typo := func(k key) {
		k.Spec.ForProvider.Parent.ID, k.Spec.ForProvider.Parent.IDRef = nil, &v1alpha1.Reference{Name: "mistyped"}
	}
	old, renamed := newKey(), newKey(renamedToStore, typo)
	w, value := startSlow(t, old)
	w.Add(renamed)
	w.prune(old, renamed)
	w.collectSecret(renamed)
	w.wantCalls(true, value)
	w.Edit(renamed, func(k key) { k.Spec.ForProvider.Parent = old.Spec.ForProvider.Parent })
	w.Settle(renamed)
	if w.wantCalls(true, value); w.published() != value {
		t.Error("the Secret has another value")
	}
}

// contract: A14
func TestARenameWithoutTheExternalNameKeepsTheKey(t *testing.T) {
	manifest := func(k key) { k.Name = "store" }
	old, renamed := newKey(), newKey(manifest)
	w, value := startSlow(t, old)
	stop := w.callAtEachRequest(value)
	w.Add(renamed)
	w.prune(old, renamed)
	w.collectSecret(renamed)
	w.ready(renamed, 0)

	// After a rebuild from Git, only the key's record links it to the manifest.
	w.Edit(renamed, func(k key) { k.Finalizers = nil })
	w.Delete(renamed)
	w.editSecret("shop", func(s *corev1.Secret) { s.OwnerReferences = nil })
	rebuilt := newKey(manifest, func(k key) { k.UID = "rebuilt" })
	w.Add(rebuilt)
	w.ReconcileTimes(3, rebuilt)
	w.ready(rebuilt, 0)
	stop()
	w.wantKeys(2) // The key, and the holder of its record.
}

// contract: A14
func TestAnOrphanedKeyMovesToAnotherNamespace(t *testing.T) {
	for name, tc := range map[string]struct {
		value            string
		ownerGone, moves bool
	}{"Moved": {first, true, true}, "WrongValue": {second, true, false}, "OwnerExists": {first, false, false}} {
		t.Run(name, func(t *testing.T) {
			old, moved := newKey(own), newKey(own, otherTeam, externalName("shop"))
			w, _ := startSlow(t, old)
			if tc.ownerGone {
				w.Edit(old, policies(xpv2.ManagementActionObserve))
				w.Delete(old)
				w.ReconcileUntilGone(old)
			}
			source := metav1.ObjectMeta{Namespace: moved.Namespace, Name: moved.Spec.ForProvider.APIKeySecretRef.Name}
			w.Add(&corev1.Secret{ObjectMeta: source, Data: map[string][]byte{"apiKey": []byte(tc.value)}}, moved)
			stop := w.callAtEachRequest(first)
			w.ReconcileTimes(3, moved)
			stop()
			w.Edit(moved, suspended(true))
			w.ReconcileTimes(3, moved)
			w.Advance(routerWait)
			w.wantCalls(!tc.moves, first)
		})
	}
}

// contract: A14
func TestASuspensionDoesNotWaitForTheHandOver(t *testing.T) {
	old, renamed := newKey(), newKey(renamedToStore, suspended(true))
	w, value := startSlow(t, old)
	w.Intercept(interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
		if _, isSecret := o.(*corev1.Secret); isSecret {
			return kerrors.NewForbidden(corev1.Resource("secrets"), o.GetName(), errors.New("a policy denies this"))
		}
		return c.Patch(ctx, o, p, opts...)
	}})
	w.Add(renamed)
	w.Delete(old)
	w.ReconcileTimes(1, old)
	w.Advance(routerPoll)
	if w.wantCalls(false, value); !w.Exists(old) {
		t.Error("the old ApiKey has left, and the garbage collector takes its Secret")
	}
}

// A restart of v0.14.0 could leave a successor with its baseline, and without its status.
//
// contract: A14
func TestASuccessorWithOnlyABaselineGetsTheKey(t *testing.T) {
	for _, secret := range []string{"shop", "store"} {
		old, renamed := newKey(), newKey(renamedToStore)
		w, value := startSlow(t, old)
		renamed.Spec.WriteConnectionSecretToReference.Name = secret
		renamed.Annotations[v1alpha1.AnnotationBaseline] = w.Get(old).Annotations[v1alpha1.AnnotationBaseline]
		w.Add(renamed)
		w.Delete(old)
		w.ReconcileTimes(1, renamed)
		w.finishPrune(old, renamed)
		w.collectSecret(renamed)
		w.Settle(renamed)
		if w.wantCalls(true, value); string(w.secret(secret).Data["apiKey"]) != value {
			t.Errorf("Secret %s has another value", secret)
		}
	}
}

// contract: A14
func TestAKeyWithAnotherExternalNameGetsNoValue(t *testing.T) {
	old, other := newKey(), newKey(renamedToStore, externalName("newcomer"))
	w, value := startSlow(t, old)
	w.Add(other)
	w.prune(old, other)
	w.collectSecret(other)
	w.Settle(other)
	w.Advance(routerWait)
	w.wantCalls(false, value)
	w.wantCalls(true, w.published())
}
