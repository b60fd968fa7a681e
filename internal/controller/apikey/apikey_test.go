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
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: Y1
func TestValueIsStoredFirst(t *testing.T) {
	k := newKey()
	w := start(t, k)
	w.RefuseSecretWrites(func() bool { return true })
	w.ReconcileTimes(2, k)
	w.wantWrites(0)
	w.RefuseSecretWrites(nil)

	w.FailCreate(k, emulator.Cut().After())
	stored := w.published()
	w.Restart()
	if w.ready(k, 0) != stored {
		t.Error("the value changed after a lost response")
	}
	w.DeleteAndWait(k)
	w.wantKeys(0)
	w.wantCalls(false, stored)
}

// contract: Y1
func TestDeletionWaitsForLostCreate(t *testing.T) {
	k := newKey()
	w := start(t, k)
	w.FailCreate(k, emulator.Cut().Before())
	w.Edit(k, externalName("renamed"))
	w.Gateway.ResetJournal()
	w.ReconcileTimes(1, k)
	w.Delete(k)
	w.ReconcileTimes(1, k)
	if w.wantWrites(0); !w.Exists(k) {
		t.Fatal("the resource is gone although its create may still take effect")
	}
	w.ReconcileUntilGone(k)
}

// contract: Y2
func TestForeignKeyIsLeftAlone(t *testing.T) {
	for name, change := range map[string]func(key){
		"SameName":     func(key) {},
		"ExternalName": externalName("shop"),
		"OtherValue":   func(k key) { own(k); externalName("shop")(k) },
		"NotAskedFor":  func(k key) { k.Spec.ForProvider.APIKeySecretRef = &v1alpha1.APIKeySecretReference{Name: "theirs"} },
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(change)
			w := start(t, k, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "theirs"}, Data: map[string][]byte{"apiKey": []byte(theirs)}})
			w.Gateway.AddAPIKey(books, "shop", theirs)
			want := "does not own it"
			if name == "OtherValue" {
				want = `the value in Secret "own" is wrong`
			}
			w.refused(k, 0, v1alpha1.ReasonConflict, want)
			w.DeleteAndWait(k)
			w.holder(theirs)
		})
	}
}

// A gateway user without the role admin sees only its own keys.
//
// contract: Y2
func TestCreateNeedsAdmin(t *testing.T) {
	k := newKey()
	w := start(t, k)
	w.Gateway.Inject(emulator.Always(emulator.Match{Kind: emulator.SubscriptionPlans}, emulator.Denied(http.StatusForbidden)))
	w.refused(k, 0, v1alpha1.ReasonRefused, "the role admin")
	w.DeleteAndWait(k)
	w.wantKeys(0)
}

// The first list shows the name as free, and only the create's own list shows the key.
//
// contract: Y2
func TestKeyAppearsBeforeCreate(t *testing.T) {
	k := newKey()
	w := start(t, k)
	var once sync.Once
	w.Gateway.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
		if r.IsList() && r.N == 2 {
			once.Do(func() { w.Gateway.AddAPIKey(books, "shop", theirs) })
		}
		return nil
	}))
	w.refused(k, 0, v1alpha1.ReasonConflict, "does not own it")
	w.DeleteAndWait(k)
	w.holder(theirs)
}

// contract: Y2, A5
func TestOtherTeam(t *testing.T) {
	k := newKey()
	w := start(t, k)
	value := w.ready(k, 1)
	// The copy has the owner's annotations, as a user who copies a manifest would.
	copied := newKey(otherTeam, func(c key) { c.Annotations = w.Get(k).Annotations })
	observer := newKey(otherTeam, called("observer"), externalName("shop"), policies(xpv2.ManagementActionObserve))
	w.Add(copied, observer)
	w.refused(copied, 0, v1alpha1.ReasonConflict, "does not own it")
	w.refused(observer, 0, v1alpha1.ReasonKeyMissing, "another resource owns it")

	w.Gateway.Do(http.MethodDelete, books+"/api-keys/shop", nil)
	w.refused(copied, 0, v1alpha1.ReasonConflict, "does not own it")
	w.ready(k, 1)
	w.DeleteAndWait(copied)
	w.holder(value)

	// The name is unique only within a parent.
	w.addProvider("books")
	namesake := newKey(otherTeam, parent(v1alpha1.LlmProviderKind, "books"))
	w.Add(namesake)
	w.Settle(namesake)
	w.wantKeys(2)
}

// contract: Y2
func TestReplacedKeyIsNotDeleted(t *testing.T) {
	k := newKey()
	w := start(t, k)
	w.ready(k, 1)
	w.Gateway.Do(http.MethodDelete, books+"/api-keys/shop", nil)
	w.Gateway.AddAPIKey(books, "shop", theirs)
	w.DeleteAndWait(k)
	w.holder(theirs)
}

// contract: Y2
func TestImport(t *testing.T) {
	k := newKey(own, externalName("legacy"), policies(xpv2.ManagementActionObserve))
	w := start(t, k)
	w.refused(k, 0, v1alpha1.ReasonKeyMissing, `key "legacy" of RestApi "books"`)
	w.Gateway.AddAPIKey(books, "legacy", first)
	if got := w.Settle(k); got.Status.Deployed || got.Status.AtProvider.ID != "legacy" || got.GetCondition(v1alpha1.TypeDrifted).Status != corev1.ConditionFalse || w.published() != "" {
		t.Errorf("status while only observing: %+v", got.Status)
	}
	w.Edit(k, policies(xpv2.ManagementActionAll))
	if w.ready(k, importWrites) != first {
		t.Error("the import changed the value")
	}
	w.wantEvents("Adopted", 1)
	w.deleteOverTime(k)
	w.wantCalls(false, first)
}

// contract: Y3
func TestRotateOwnValue(t *testing.T) {
	k := newKey(own)
	w := start(t, k)
	if w.ready(k, 1) != first {
		t.Fatal("the connection Secret lacks the value")
	}
	w.editSecret("own", func(s *corev1.Secret) { s.Labels = map[string]string{"a": "b"} })
	w.Restart()
	w.Edit(k, rotate("1"))
	w.ready(k, 0)
	w.wantEvents("RotationIgnored", 1)

	w.setOwn(second)
	w.Restart()
	if w.ready(k, ownValueWrites) != second {
		t.Error("the connection Secret has the old value")
	}
	w.wantCalls(false, first)
	w.wantEvents("TokenRotated", 1)
	w.wantKeys(1)
}

// contract: Y1, Y3
func TestRotateGeneratedValue(t *testing.T) {
	k := newKey(rotate("from the start"))
	w := start(t, k)
	seen := map[string]bool{}
	wantNew := func(value string) {
		t.Helper()
		if seen[value] {
			t.Errorf("value %d is not new", len(seen)+1)
		}
		w.wantCalls(false, slices.Collect(maps.Keys(seen))...)
		seen[value] = true
	}
	wantNew(w.ready(k, 1))
	w.Edit(k, rotate("1"))
	wantNew(w.ready(k, 1))
	if got := w.Get(k).Status.AtProvider.HandledRotation; got != "1" {
		t.Errorf("handledRotation is %q", got)
	}

	for _, f := range []struct {
		name   string
		fault  emulator.Fault
		writes int
	}{{"lost request", emulator.Cut().Before(), 1}, {"lost response", emulator.Cut().After(), 0}} {
		w.Edit(k, rotate(f.name))
		w.failNextPost(f.fault)
		w.ReconcileTimes(1, k)
		next := string(w.secret("shop").Data["nextApiKey"])
		w.Restart()
		if w.ready(k, f.writes) != next {
			t.Errorf("%s: the rotation was repeated", f.name)
		}
		wantNew(next)
	}

	framework.Must(w.t, w.Kube.Delete(t.Context(), w.secret("shop")))
	wantNew(w.ready(k, 1))
}

// contract: Y3
func TestRestoreWritesNothing(t *testing.T) {
	k := newKey(rotate("1"), expiresIn(30))
	w := start(t, k)
	value := w.ready(k, 1)
	w.Advance(time.Hour)
	w.EditStatus(k, func(k key) { k.Status = v1alpha1.ApiKeyStatus{} })
	w.Edit(k, func(k key) { k.Annotations = nil }, rotate("1"))
	w.editSecret("shop", func(s *corev1.Secret) { s.OwnerReferences = nil })
	w.Restart()
	if w.ready(k, 0) != value || len(w.secret("shop").OwnerReferences) != 1 {
		t.Error("the restored Secret was not taken as it is")
	}
}

// contract: Y4
func TestDrift(t *testing.T) {
	k := newKey(expiresIn(30))
	w := start(t, k)
	value := w.ready(k, 1)
	want := w.holder(value)
	for _, drift := range []func(){
		func() { w.Gateway.AddAPIKey(books, "shop", theirs) },
		func() { w.Gateway.AddAPIKey(books, "shop", value) },
		func() { w.Gateway.Do(http.MethodPut, books+"/api-keys/shop", map[string]string{"apiKey": theirs}) },
		func() {
			w.Gateway.DeleteAPI("books")
			w.refused(k, 0, v1alpha1.ReasonParentMissing, `RestApi "books"`)
			addAPI(t, w.Gateway.Gateway, "books")
		},
	} {
		w.Advance(time.Hour)
		drift()
		w.Gateway.ResetJournal()
		w.Settle(k)
		w.wantWrites(2)
		w.Advance(routerWait)
		if w.ready(k, 0) != value || !w.holder(value).ExpiresAt.Equal(*want.ExpiresAt) {
			t.Errorf("the key is %+v, want %+v", w.holder(value), want)
		}
		w.wantCalls(false, theirs)
	}
	w.wantEvents("Drifted", 3)
	w.wantEvents("Recreated", 1)
}

// contract: Y4
func TestWriteThatDoesNotLast(t *testing.T) {
	k := newKey(own)
	w := start(t, k)
	w.ready(k, 1)
	w.Gateway.Inject(emulator.Always(emulator.Match{Lists: true}, emulator.SetField("expiresAt", "2099-01-01T00:00:00Z")))
	w.ReconcileTimes(5, k)
	if c := w.refused(k, 0, v1alpha1.ReasonRefused, "expiresAt").GetCondition(v1alpha1.TypeContested); c.Status != corev1.ConditionTrue {
		t.Errorf("Contested is %+v", c)
	}
}

// contract: Y4
func TestImmutable(t *testing.T) {
	k := newKey()
	w := start(t, k)
	addAPI(t, w.Gateway.Gateway, "films")
	value := w.ready(k, 1)
	for _, change := range []func(key){parent(v1alpha1.RestApiKind, "films"), externalName("other"), func(k key) { k.Spec.ForProvider.Issuer = "portal" }} {
		w.Edit(k, change)
		w.refused(k, 0, v1alpha1.ReasonImmutableField, "restore")
		w.Edit(k, externalName("shop"), func(k key) { k.Spec.ForProvider = newKey().Spec.ForProvider })
		w.ready(k, 0)
	}
	w.Edit(k, parent(v1alpha1.RestApiKind, "films"))
	w.Gateway.DeleteAPI("books")
	if w.ready(k, 1) != value || w.holder(value).Parent != "/rest-apis/films" {
		t.Error("the key did not move once its former parent was gone")
	}
	w.Edit(k, parent(v1alpha1.RestApiKind, "books"))
	w.DeleteAndWait(k)
	w.wantKeys(0)
}

// contract: Y4
func TestOtherGateway(t *testing.T) {
	k := newKey()
	w := start(t, k)
	value := w.ready(k, 1)
	other := w.NewGateway(emulator.Options{})
	w.Use(other)
	w.refused(k, 0, v1alpha1.ReasonGatewayChanged, "accept-gateway")
	if other.Writes() > 0 {
		t.Error("the key was sent to the other gateway")
	}
	w.AcceptGateway()
	w.Settle(k)
	if other.CallWith(emulator.RestAPIs, "books", value).Status != http.StatusOK {
		t.Error("the accepted gateway lacks the key")
	}
}

// contract: Y4, S30
func TestPolicies(t *testing.T) {
	for name, set := range scenario.PolicySets() {
		t.Run(name, func(t *testing.T) {
			k := newKey(own, policies(set.Policies...))
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			step := func(action string, writes int, allowed bool) {
				t.Helper()
				w.Gateway.ResetJournal()
				w.ReconcileTimes(2, k)
				if got := w.writes(); allowed && got != writes || !allowed && got != 0 {
					t.Errorf("%s: %d writes, allowed: %t", action, got, allowed)
				}
			}
			step("create", 1, set.Create)
			w.Edit(k, policies(xpv2.ManagementActionAll))
			w.Settle(k)
			w.Edit(k, policies(set.Policies...))
			w.setOwn(second)
			step("update", ownValueWrites, set.Update)
			w.holder(w.published())
			w.Delete(k)
			step("delete", 1, set.Delete)
		})
	}
}

func expiresIn(days int64) func(key) {
	return func(k key) { k.Spec.ForProvider.ExpiresIn = &v1alpha1.APIKeyLifetime{Duration: days, Unit: "days"} }
}

func expiresAt(at time.Time) func(key) {
	return func(k key) { k.Spec.ForProvider.ExpiresAt = &metav1.Time{Time: at} }
}

// contract: Y5
func TestExpiresAt(t *testing.T) {
	k := newKey(expiresAt(time.Unix(1, 0)))
	w := start(t, k)
	w.ended(k, 0, v1alpha1.ReasonExpired, "spec.forProvider.expiresAt")
	w.Edit(k, expiresAt(w.Now().Add(2*time.Hour)))
	value := w.ready(k, 1)
	w.Advance(2 * time.Hour)
	w.wantCalls(false, value)
	w.ended(k, 0, v1alpha1.ReasonExpired, "expired at")
	w.Edit(k, func(k key) { k.Spec.ForProvider.ExpiresAt = nil })
	if w.ready(k, 1) != value || w.holder(value).ExpiresAt != nil {
		t.Errorf("the key is %+v", w.holder(value))
	}

	w.Edit(k, expiresAt(w.Now()), policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate))
	w.refused(k, 0, v1alpha1.ReasonExpired, "add Update and Delete")
	w.wantCalls(true, value)
	w.Edit(k, policies(xpv2.ManagementActionAll))
	w.ended(k, 1, v1alpha1.ReasonExpired, "expired at")
	w.ended(k, 0, v1alpha1.ReasonExpired, "expired at")
	w.wantKeys(0)
	w.wantCalls(false, value)
	w.Edit(k, expiresAt(w.Now().Add(2*time.Hour)))
	if w.ready(k, 1) != value {
		t.Error("the key came back with another value")
	}
	w.wantEvents("Recreated", 0)
}

// contract: Y5
func TestExpiresIn(t *testing.T) {
	const day = 24 * time.Hour
	k := newKey(expiresIn(30))
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	wantLeft := func(want time.Duration, writes int) {
		t.Helper()
		if at := w.holder(w.ready(k, writes)).ExpiresAt; at.Sub(w.Now()) != want || !w.Get(k).Status.AtProvider.ExpiresAt.Time.Equal(*at) {
			t.Errorf("the key expires at %s, want in %s", at, want)
		}
	}
	wantLeft(30*day, 1)
	w.Advance(10 * day)
	w.Edit(k, expiresIn(20))
	wantLeft(10*day, 2)
	w.Advance(10 * day)
	w.Gateway.Do(http.MethodDelete, books+"/api-keys/shop", nil)
	w.ended(k, 1, v1alpha1.ReasonExpired, "expiresIn") // The holder of its record is deleted.
	w.Edit(k, rotate("1"))
	wantLeft(20*day, 1)
}

// A POST over an existing name would not reach the gateway's router. If the POST after the DELETE
// fails, the next reconcile creates the key with the new value.
//
// contract: Y3
func TestUpdateDeletesFirst(t *testing.T) {
	k := newKey()
	w := start(t, k)
	old := w.ready(k, 1)
	w.Edit(k, rotate("1"))
	w.failNextPost(emulator.Status(http.StatusServiceUnavailable, "no").Before())
	if _, err := w.Reconcile(k); err == nil {
		t.Fatal("the failed POST is not reported")
	}
	w.wantKeys(0)
	if next := string(w.secret("shop").Data["nextApiKey"]); w.ready(k, 1) != next || next == old {
		t.Error("the key does not have the value of the rotation")
	}
}

// contract: Y6
func TestQuota(t *testing.T) {
	for name, tc := range map[string]struct {
		kind, path string
		quota      int
		want       xpv2.ConditionReason
	}{
		"Default":            {v1alpha1.RestApiKind, books, 10, v1alpha1.ReasonQuotaExceeded},
		"LowerWithReason":    {v1alpha1.LlmProviderKind, "/llm-providers/books", 2, v1alpha1.ReasonQuotaExceeded},
		"LowerWithoutReason": {v1alpha1.RestApiKind, books, 2, v1alpha1.ReasonRefused},
	} {
		t.Run(name, func(t *testing.T) {
			k, surplus := newKey(parent(tc.kind, "books")), newKey(parent(tc.kind, "books"), called("surplus"))
			w := startWith(t, scenario.Options{Gateway: emulator.Options{APIKeyQuota: tc.quota}}, k, surplus)
			w.addProvider("books")
			old := w.ready(k, 1)
			for i := 1; i < tc.quota; i++ {
				w.Gateway.AddAPIKey(tc.path, fmt.Sprint("key", i), "")
			}
			w.refused(surplus, 1, tc.want, "api_keys_per_user_per_api")
			w.Edit(k, rotate("1"))
			if w.ready(k, 1) == old {
				t.Error("a full quota prevents a rotation")
			}

			w.Gateway.Do(http.MethodDelete, tc.path+"/api-keys/key1", nil)
			w.ready(surplus, 1)
		})
	}
}

// contract: Y6
func TestOutageIsNoRefusal(t *testing.T) {
	k := newKey()
	w := start(t, k)
	w.Gateway.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
		if r.IsWrite() && r.N == 1 {
			w.Gateway.SetDatabaseDown(true)
		}
		return nil
	}))
	if got, _ := w.Reconcile(k); got.GetCondition(v1alpha1.TypeApplied).Reason != v1alpha1.ReasonGatewayUnavailable {
		t.Errorf("Applied is %+v", got.GetCondition(v1alpha1.TypeApplied))
	}
}

// contract: Y6
func TestBadInput(t *testing.T) {
	ref := func(name, dataKey string) func(key) {
		return func(k key) {
			k.Spec.ForProvider.APIKeySecretRef = &v1alpha1.APIKeySecretReference{Name: name, Key: dataKey}
		}
	}
	for name, tc := range map[string]struct {
		change func(key)
		value  string
		reason xpv2.ConditionReason
		text   string
	}{
		"NoSecret":      {ref("none", ""), first, v1alpha1.ReasonTokenSecretMissing, "spec.forProvider.apiKeySecretRef"},
		"NoKey":         {ref("own", "none"), first, v1alpha1.ReasonTokenSecretMissing, `key "none"`},
		"Short":         {own, first[:35], v1alpha1.ReasonTokenSecretMissing, "too short; use 36 to 128"},
		"Long":          {own, strings.Repeat(first, 4), v1alpha1.ReasonTokenSecretMissing, "too long"},
		"Blank":         {own, "\n", v1alpha1.ReasonTokenSecretMissing, "blank"},
		"NotASCII":      {own, first + "é", v1alpha1.ReasonTokenSecretMissing, "ASCII"},
		"Name":          {called("a.b"), first, v1alpha1.ReasonRefused, "crossplane.io/external-name"},
		"Parent":        {parent(v1alpha1.LlmProviderKind, "books"), first, v1alpha1.ReasonParentMissing, "spec.forProvider.parent"},
		"UnsafeParent":  {parent(v1alpha1.RestApiKind, ".."), first, v1alpha1.ReasonParentMissing, "spec.forProvider.parent"},
		"ForeignSecret": {called("own"), first, v1alpha1.ReasonRefused, "spec.writeConnectionSecretToRef"},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(tc.change)
			w := start(t, k)
			w.setOwn(tc.value)
			if got := w.refused(k, 0, tc.reason, tc.text); w.Kind.MayOwn(got) || w.published() != "" {
				t.Error("something was recorded")
			}
		})
	}
	t.Run("TakenValue", func(t *testing.T) {
		k := newKey(own)
		w := start(t, k)
		w.Gateway.AddAPIKey(books, "other", first)
		w.refused(k, 1, v1alpha1.ReasonConflict, "the same value")
		w.setOwn(second)
		w.ready(k, 1)
	})
}

// A value that the Secret had while the key was only observed is not the key's former value.
func TestImportAfterACorrectedSecret(t *testing.T) {
	k := newKey(own, externalName("legacy"), policies(xpv2.ManagementActionObserve), expiresIn(30))
	k.Spec.WriteConnectionSecretToReference = nil
	w := start(t, k)
	w.Gateway.AddAPIKey(books, "legacy", first)
	w.setOwn(second)
	issued := w.Settle(k).Status.AtProvider.IssuedAt
	w.Advance(time.Hour)
	w.setOwn(first)
	w.Edit(k, policies(xpv2.ManagementActionAll))
	if at := w.Settle(k).Status.AtProvider; !at.IssuedAt.Equal(issued) || w.holder(first).Name != "legacy" {
		t.Errorf("the import has renewed or renamed the key: %+v", at)
	}
}
