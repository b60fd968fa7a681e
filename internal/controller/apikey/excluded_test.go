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
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// wantExcluded reconciles a key once, and checks its conditions and that it has at most deleted keys.
func (w world) wantExcluded(k key, reason xpv2.ConditionReason, text string) {
	w.t.Helper()
	w.Gateway.ResetJournal()
	got, _ := w.Reconcile(k)
	if c := got.GetCondition(v1alpha1.TypeApplied); c.Reason != reason || !strings.Contains(c.Message, text) || got.GetCondition(xpv2.TypeReady).Status != corev1.ConditionFalse {
		w.t.Errorf("want an unready key with %s and %q, got %+v", reason, text, got.Status.Conditions)
	}
	for _, r := range w.Gateway.Requests(emulator.Match{Writes: true}) {
		if r.Method != http.MethodDelete {
			w.t.Errorf("an excluded namespace has sent %+v", r)
		}
	}
	w.wantNoLeak(got)
}

// contract: C5, R10
func TestLabelOfProductAndConfigRemoved(t *testing.T) {
	const grants = `{llm: {}, allowedNamespaces: {matchLabels: {team: "true"}}, plans: [{name: small, approval: Manual}], approvals: [{namespace: ` + team + `, name: app, plan: small}]}`
	k := newKey(func(k key) { scenario.ComposeFor(k, "", "small") }, expiresIn(10))
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.AllowNamespace(team, true)
	w.SetProduct(grants)
	value := w.ready(k, 1)
	w.Edit(k, expiresIn(20)) // The key gets a holder.
	w.Settle(k)

	w.AllowNamespace(team, false)
	w.wantExcluded(k, v1alpha1.ReasonWithdrawn, "no longer allows namespace")
	w.wantCalls(false, value)
	w.Restart()
	w.wantExcluded(k, v1alpha1.ReasonWithdrawn, "no longer allows namespace")

	w.SetProduct(grants)
	w.AllowNamespace(team, true)
	w.Settle(k)
	if w.ready(k, 0) != value {
		t.Error("the key has come back with another value")
	}
	w.wantKeys(1)
	w.wantEvents("Recreated", 0)
}

// contract: C5
func TestExcludedNamespaceOnlyCloses(t *testing.T) {
	const failed = v1alpha1.ReasonGatewayUnavailable
	for name, tc := range map[string]struct {
		then func(world, key)
		// reason is empty if nothing asks for the end of access.
		reason xpv2.ConditionReason
		works  bool
	}{
		"Edited":    {func(w world, k key) { w.Edit(k, expiresIn(1)); w.setOwn(second) }, "", true},
		"Suspended": {func(w world, k key) { w.Edit(k, suspended(true)) }, v1alpha1.ReasonSuspended, false},
		"Expired":   {func(w world, k key) { w.Edit(k, expiresAt(w.Now())) }, v1alpha1.ReasonExpired, false},
		"Deleted":   {func(w world, k key) { w.Delete(k) }, v1alpha1.ReasonSuspended, false},
		"Renamed":   {func(w world, k key) { w.Edit(k, suspended(true), externalName("other")) }, v1alpha1.ReasonSuspended, false},
		"MayNotDelete": {func(w world, k key) {
			w.Edit(k, suspended(true), policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate))
		}, failed, true},
		"NoStatus": {func(w world, k key) {
			w.Edit(k, suspended(true))
			w.EditStatus(k, func(k key) { k.Status = v1alpha1.ApiKeyStatus{} })
		}, failed, true},
		"OtherEndpoint": {func(w world, k key) { w.Edit(k, suspended(true)); w.Use(w.NewAlias()) }, failed, true},
		"Overwritten": {func(w world, k key) {
			w.Gateway.AddAPIKey(books, "shop", "a-value-that-another-client-has-posted-over")
			w.Edit(k, suspended(true))
		}, failed, true},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own)
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			w.ready(k, 1)
			w.Gateway.AddAPIKey(books, "other", theirs)
			w.AllowNamespace(team, false)
			tc.then(w, k)
			if tc.reason == "" {
				w.Gateway.ResetJournal()
				w.ReconcileTimes(1, k)
				if got := w.Gateway.Requests(emulator.Match{}); len(got) > 0 {
					t.Errorf("an excluded namespace has sent %+v", got)
				}
			} else {
				for range 2 {
					w.wantExcluded(k, tc.reason, map[bool]string{true: "may still work", false: "access has ended"}[tc.works])
				}
			}
			w.wantCalls(tc.works, first)
			w.wantCalls(true, theirs)
		})
	}
}

// contract: C5
func TestExcludedDuringOverlap(t *testing.T) {
	k := newKey(own, overlap(time.Hour))
	w, _ := startRoomy(t, k)
	w.setOwn(second)
	w.skim(k, 2*routerWait)
	w.wantCalls(true, first, second)
	w.AllowNamespace(team, false)
	w.Edit(k, suspended(true))
	w.wantExcluded(k, v1alpha1.ReasonSuspended, "access has ended")
	w.Advance(routerPoll)
	w.wantCalls(false, first, second)
}
