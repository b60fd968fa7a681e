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
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// upgradeGateway turns gateway 1.2.0 into 2026.10.0, under the same address and with its content.
func (w *world) upgradeGateway() {
	w.SetVersion(emulator.Version2026100)
	w.SetGeneration(emulator.InPlace)
}

// contract: S52
func TestGatewayUpgradeDuringOverlap(t *testing.T) {
	const idleToken = "t0ken-0f-the-idle-caller"
	for name, k := range sorted(tokenKinds()) {
		t.Run(name, func(t *testing.T) {
			w, old := overlapping(t, emulator.Legacy, k)
			w.add(tokenSecret("idle", idleToken), subscription("idle", application("idle"), tokenIn("idle")))
			w.settle("idle")
			current, id, writes := w.published(), w.stored("s").Status.AtProvider.ID, w.Writes()

			w.upgradeGateway()
			for range 2 {
				w.wait(29 * time.Minute)
				wantApplied(t, w.reconcileThrice("idle"))
				wantApplied(t, w.reconcileThrice("s"))
				w.wantWorking(true, old, current, idleToken)
				w.restart()
			}
			if n := w.Writes() - writes; n != 0 {
				t.Errorf("the upgrade has caused %d writes", n)
			}

			w.wait(3 * time.Minute)
			w.reconcileThrice("s")
			w.wantWorking(false, old)
			w.wantWorking(true, current, idleToken)
			w.remove("idle")
			w.awaitGone("idle")
			w.wantFinished()

			k.rotate(w, thirdToken)
			w.propagate()
			w.wantWorking(true, current, w.published())
			w.finish()
			w.wantWorking(false, current)
			if s := w.wantFinished(); s.ID != id {
				t.Errorf("a rotation after the upgrade has changed the ID from %s to %s", id, s.ID)
			}
		})
	}
}

// The second subscription exists, and its token is not yet published.
//
// contract: S52
func TestGatewayUpgradeBeforeOverlap(t *testing.T) {
	for name, k := range sorted(tokenKinds()) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", k.spec, application("app"), zeroDowntime, overlap(time.Hour)))
			w.settle("s")
			old := w.published()
			k.rotate(w, otherToken)
			w.reconcileThrice("s")

			w.upgradeGateway()
			w.propagate()
			current := w.published()
			w.wantWorking(true, old, current)
			w.finish()
			w.wantFinished()
			w.wantWorking(false, old)
			w.wantWorking(true, current)
		})
	}
}

// contract: S52
func TestGatewayUpgradeAppliesRefusedPlan(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s"))
	id, gold := w.settle("s").Status.AtProvider.ID, w.addPlan("Gold")
	w.edit("s", planID(gold.ID))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)

	w.upgradeGateway()
	w.wait(time.Minute)
	cr = w.settle("s")
	wantApplied(t, cr)
	w.wantWorking(true, secretToken)
	if at := cr.Status.AtProvider; w.only().ID != id || at.SubscriptionPlanID != gold.ID {
		t.Errorf("want subscription %s on the plan %s, got %+v", id, gold.ID, at)
	}
}

// contract: S52
func TestGatewayUpgradeSendsAnIgnoredTokenOnce(t *testing.T) {
	w, _ := settled(t, emulator.Legacy, writesTo("conn"), func(cr *v1alpha1.Subscription) { cr.Spec.ReplacementPolicy = v1alpha1.ReplaceNever })
	w.setToken("tok", otherToken)
	w.reconcileThrice("s")
	w.editSecret("conn", func(s *corev1.Secret) {
		s.OwnerReferences, s.Data = nil, map[string][]byte{"password": []byte("foreign")}
	})
	w.upgradeGateway()
	w.wait(time.Minute)
	w.reconcileThrice("s")
	w.wantCalls(true, otherToken)
	w.wantUnchanged(func() { w.reconcileThrice("s") })
}
