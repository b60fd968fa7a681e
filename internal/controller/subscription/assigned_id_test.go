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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// In these tests a legacy gateway has chosen a subscription's ID, and reports that ID as externalRefId after its upgrade.

// contract: S45, S52
func TestExternalRefSparesAHandMadeSubscription(t *testing.T) {
	for name, k := range sorted(tokenKinds()) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
			w.exclusive()
			customer := w.twin(otherToken)
			w.upgradeGateway()

			w.add(subscription("s", k.spec, application("app"), externalRef("mine"), writesTo("conn")))
			cr := w.finish()
			if id := cr.Status.AtProvider.ID; id != "mine" {
				t.Errorf("the Subscription has %q, and the customer %q", id, customer)
			}
			w.wantRevocable(w.published())
			w.wantWorking(true, otherToken)
		})
	}
}

// A 409 shows only that some subscription to the API has the token.
//
// contract: S8, S45, S52
func TestExternalRefSparesAHandMadeSubscriptionAfterAConflict(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
	w.exclusive()
	w.twin(otherToken)
	w.twin(secretToken, "applicationId", "stranger")
	w.upgradeGateway()

	w.add(subscription("s", application("app"), externalRef("mine"), status(v1alpha1.SubscriptionRevoked)))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonConflict)
	w.finish()
	w.wantCalls(true, secretToken, otherToken)
}

// contract: S45, S52
func TestAssignedIDMayBeThatOfASubscriptionWithExternalRef(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("named", application("app"), externalRef("mine")))
	theirs := w.settle("named").Status.AtProvider.ID
	w.upgradeGateway()
	w.exclusive()

	w.add(w.lose("named")[0], subscription("s", generated, application("app")))
	w.wantUndecided("s", theirs)
	if got := w.settle("named").Status.AtProvider.ID; got != theirs {
		t.Errorf("the Subscription with the token has %q, want %q", got, theirs)
	}
}

// contract: S9, S52
func TestGatewayUpgradeEndsAConflictByProof(t *testing.T) {
	w, token := settled(t, emulator.Legacy, externalRef("mine"))
	ours := w.stored("s").Status.AtProvider.ID
	w.twin(otherToken)
	w.exclusive()
	w.rebuild(gitAlone)
	w.wantUndecided("s", ours)

	w.upgradeGateway()
	w.wait(time.Minute)
	if got := w.finish().Status.AtProvider.ID; got != ours {
		t.Errorf("the Subscription has %q, want %q", got, ours)
	}
	w.wantRevocable(token)
	w.wantWorking(true, otherToken)
}

// The page on a gateway's upgrade advises this manifest.
//
// contract: S3, S18, S52
func TestExternalNameBesideExternalRef(t *testing.T) {
	for name, k := range sorted(tokenKinds()) {
		t.Run(name, func(t *testing.T) {
			w, token := settled(t, emulator.Legacy, k.spec, externalRef("mine"))
			id := w.stored("s").Status.AtProvider.ID
			w.upgradeGateway()
			w.rebuild(gitAlone, externalName(id))
			wantApplied(t, w.finish())
			w.wantCalls(true, token)
			w.wantRevocable(token)

			w.deleteByHand(id)
			w.rebuild(gitAlone, externalName(id))
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonConflict)
			wantMessage(t, cr, "the gateway has no subscription", "remove the annotation")
			w.edit("s", externalName(""), status(v1alpha1.SubscriptionActive))
			wantApplied(t, w.finish())
			w.wantCalls(true, w.published())
		})
	}
}
