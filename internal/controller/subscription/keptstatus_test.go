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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func withoutStatus(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.Status = nil }

// renameUnder replaces a Subscription by one from the same manifest.
func (w *world) renameUnder(m *scenario.Manager, from, to string, beforePrune time.Duration, changes ...change) {
	w.t.Helper()
	old := w.stored(from)
	if w.add(subscription(to, append([]change{func(cr *v1alpha1.Subscription) { cr.Spec = *old.Spec.DeepCopy() }, withoutStatus}, changes...)...)); beforePrune > 0 {
		m.Run(beforePrune)
	}
	w.prune(m, from)
}

// prune deletes a Subscription, and collects the connection Secret that it has not passed on.
func (w *world) prune(m *scenario.Manager, name string) {
	w.t.Helper()
	old := w.stored(name)
	w.remove(name)
	m.Run(time.Second)
	w.wantGone(name)
	if s := w.secret("conn"); s != nil && metav1.IsControlledBy(s, old) {
		w.deleteSecret("conn")
	}
}

// contract: S30, A14
func TestARevocationThatGitLacksStays(t *testing.T) {
	own := writesTo("conn")
	rebuild := func(exclusive, withSecret bool) func(*world, *scenario.Manager) string {
		return func(w *world, m *scenario.Manager) string {
			if exclusive {
				w.exclusive()
			}
			w.rebuild(withSecret, withoutStatus)
			m.Restart()
			return "s"
		}
	}
	rename := func(beforePrune time.Duration, changes ...change) func(*world, *scenario.Manager) string {
		return func(w *world, m *scenario.Manager) string {
			w.renameUnder(m, "s", "renamed", beforePrune, changes...)
			return "renamed"
		}
	}
	for name, tc := range map[string]struct {
		token change
		// do returns the name of the new Subscription.
		do func(*world, *scenario.Manager) string
	}{
		"Rebuilt":             {own, rebuild(false, false)},
		"RebuiltExclusive":    {own, rebuild(true, false)},
		"RebuiltWithSecret":   {generated, rebuild(true, true)},
		"Renamed":             {own, rename(0)},
		"PrunedLater":         {own, rename(5 * time.Minute)},
		"RenamedGenerated":    {generated, rename(0)},
		"RenamedForBillingID": {own, rename(0, func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.BillingCustomerID = new("new") })},
		"Orphaned":            {func(cr *v1alpha1.Subscription) { own(cr); orphans(cr) }, rename(time.Minute)},
		"RenamedWithItsSecret": {own, func(w *world, m *scenario.Manager) string {
			w.add(tokenSecret("copy", secretToken))
			return rename(0, tokenIn("copy"))(w, m)
		}},
		"SecretPrunedFirst": {own, func(w *world, m *scenario.Manager) string {
			w.add(tokenSecret("copy", secretToken))
			w.deleteSecret("tok")
			return rename(0, tokenIn("copy"))(w, m)
		}},
		"RenameReverted": {own, func(w *world, m *scenario.Manager) string {
			w.renameUnder(m, "s", "mistyped", 0, planName("Mistyped"))
			w.renameUnder(m, "mistyped", "again", 0, func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanName = nil })
			return "again"
		}},
	} {
		for gname, g := range generations() {
			for _, ended := range []v1alpha1.SubscriptionStatusValue{v1alpha1.SubscriptionRevoked, v1alpha1.SubscriptionInactive} {
				t.Run(name+"/"+gname+"/"+string(ended), func(t *testing.T) {
					w, m := scheduledWorld(t, g)
					w.add(subscription("s", tc.token, application("app")))
					m.RunOnePoll()
					token := w.published()
					w.edit("s", status(ended))
					m.RunOnePoll()

					next := tc.do(w, m)
					staysEnded := func() {
						t.Helper()
						for range 70 {
							m.Run(time.Second)
							w.wantWorking(false, token)
						}
						wantApplied(t, w.stored(next))
						wantMessage(t, w.stored(next), "stays "+string(ended), "set spec.forProvider.status to ACTIVE")
					}
					staysEnded()
					// kubectl replace drops the annotations, and a restore the status.
					w.edit(next, func(cr *v1alpha1.Subscription) { cr.Annotations = nil })
					staysEnded()
					w.loseStatus(next)
					m.Restart()
					staysEnded()

					w.edit(next, status(v1alpha1.SubscriptionActive))
					m.RunOnePoll()
					w.edit(next, withoutStatus)
					m.RunOnePoll()
					w.wantCalls(true, token)
				})
			}
		}
	}
}

// contract: S30, A14
func TestOnlyTheEndedTokenKeepsItsStatus(t *testing.T) {
	for name, tc := range map[string]struct {
		successor change
		token     string
	}{
		"OtherToken": {tokenIn("other"), otherToken},
		"AsksForIt":  {status(v1alpha1.SubscriptionActive), secretToken},
	} {
		t.Run(name, func(t *testing.T) {
			w, m := scheduledWorld(t, emulator.Legacy)
			w.add(tokenSecret("other", otherToken), subscription("s", application("app"), status(v1alpha1.SubscriptionRevoked)))
			m.RunOnePoll()
			w.renameUnder(m, "s", "renamed", 0, tc.successor)
			m.RunOnePoll()
			w.wantCalls(true, tc.token)
		})
	}
}

// contract: S30
func TestAnExpiryIsNoKeptStatus(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w, m := scheduledWorld(t, g)
			w.add(subscription("s", application("app"), expiresAt(w.h.Now())))
			m.RunOnePoll()
			w.rebuild(false)
			m.Restart()
			m.RunOnePoll()
			w.renameUnder(m, "s", "renamed", 0)
			m.RunOnePoll()
			w.wantCalls(false, secretToken)
			w.edit("renamed", expiresAt(w.h.Now().Add(time.Hour)))
			m.RunOnePoll()
			w.wantCalls(true, secretToken)
		})
	}
}

// contract: S30
func TestALostCreateLeavesNoKeptStatus(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w, m := scheduledWorld(t, g)
			lost := emulator.Status(http.StatusBadGateway, "lost")
			lost.Phase = emulator.AfterCommit
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, lost))
			w.add(subscription("s", application("app"), status(v1alpha1.SubscriptionInactive)))
			m.Step()
			w.edit("s", withoutStatus)
			m.Run(5 * time.Minute)
			w.wantCalls(true, secretToken)
		})
	}
}
