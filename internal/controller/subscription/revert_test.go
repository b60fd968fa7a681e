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
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// The old manifest has no external name, so only its Secret links it to the renamed resource.
//
// contract: A14
func TestARenameIsRevertedAfterARotation(t *testing.T) {
	for gname, g := range sorted(generations()) {
		for name, tc := range sorted(map[string]struct{ changesPlan, revokes bool }{
			"SamePlan": {}, "OtherPlan": {changesPlan: true}, "Revoked": {revokes: true}, "OtherPlanAndRevoked": {true, true},
		}) {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w, m := scheduledWorld(t, g)
				bronze, gold := w.addPlan("Bronze").ID, w.addPlan("Gold").ID
				original := func() *v1alpha1.Subscription {
					return subscription("s", generated, application("app"), allowDowntime, planID(bronze))
				}
				w.add(original())
				m.RunOnePoll()
				first := w.published()
				w.renameUnder(m, "s", "renamed", 0, writesTo("new"), externalName(w.only().ID))
				if tc.changesPlan {
					w.edit("renamed", planID(gold))
				}
				m.Run(time.Minute)
				w.edit("renamed", annotated(v1alpha1.AnnotationRotateToken, "1"))
				m.Run(5 * time.Minute)
				current := string(w.secret("new").Data["token"])
				if tc.revokes {
					w.edit("renamed", status(v1alpha1.SubscriptionRevoked))
					m.Run(time.Second)
				}

				w.add(original())
				m.Run(time.Minute)
				w.prune(m, "renamed")
				m.Run(time.Minute)
				if w.published() != current {
					t.Errorf("the revert has not kept the token: %+v", w.stored("s").Status.Conditions)
				}
				w.wantCalls(!tc.revokes, w.published())
				w.wantCalls(false, first)
			})
		}
	}
}

// moveSecret gives the Subscription s the connection Secret "new", and returns the resource's name afterwards.
func (w *world) moveSecret(m *scenario.Manager, renames bool) string {
	w.t.Helper()
	defer m.Run(time.Minute)
	if renames {
		w.renameUnder(m, "s", "successor", 0, writesTo("new"), externalName(w.only().ID))
		return "successor"
	}
	w.edit("s", writesTo("new"))
	return "s"
}

// No application tells these two customers apart. A rotation empties the former Secret, and an import's never had the token.
//
// contract: A14
func TestAnEmptySecretPassesNoTokenToAnotherCustomer(t *testing.T) {
	for name, tc := range sorted(map[string]struct{ renames, imports bool }{
		"AfterAnEdit": {}, "AfterARename": {renames: true}, "ImportAfterAnEdit": {imports: true}, "ImportAfterARename": {true, true},
	}) {
		t.Run(name, func(t *testing.T) {
			w, m := scheduledWorld(t, emulator.InPlace)
			cr, withdrawn := subscription("s", generated), otherToken
			if tc.imports {
				externalName(w.byHand(byHandLike(otherToken, "", "")))(cr)
			}
			w.add(cr)
			m.RunOnePoll()
			first := w.moveSecret(m, tc.renames)
			if !tc.imports {
				w.edit(first, annotated(v1alpha1.AnnotationRotateToken, "1"))
				m.Run(5 * time.Minute)
				withdrawn = string(w.secret("new").Data[keyToken])
			}
			w.wantCalls(true, withdrawn)

			w.add(subscription("other", generated))
			m.Run(time.Minute)
			w.prune(m, first)
			m.Run(time.Minute)
			w.wantCalls(false, withdrawn)
			w.wantCalls(true, w.published())
		})
	}
}

// contract: A14
func TestTwoRenamesAreRevertedAtOnceAfterARotation(t *testing.T) {
	for name, secretFirst := range sorted(map[string]bool{"SecretFirst": true, "ResourceFirst": false}) {
		t.Run(name, func(t *testing.T) {
			w, m := scheduledWorld(t, emulator.InPlace)
			w.add(subscription("s", generated))
			m.RunOnePoll()
			if secretFirst {
				w.moveSecret(m, false)
			}
			w.renameUnder(m, "s", "renamed", 0)
			m.Run(time.Minute)
			w.edit("renamed", writesTo("new"))
			m.Run(time.Minute)
			w.edit("renamed", annotated(v1alpha1.AnnotationRotateToken, "1"))
			m.Run(5 * time.Minute)
			current := string(w.secret("new").Data[keyToken])

			w.add(subscription("s", generated))
			m.Run(time.Minute)
			w.prune(m, "renamed")
			if m.Run(time.Minute); w.published() != current {
				t.Errorf("the revert has not kept the token: %+v", w.stored("s").Status.Conditions)
			}
			w.wantCalls(true, current)
		})
	}
}

// contract: A14
func TestTheCurrentSecretOutranksAFormerOne(t *testing.T) {
	w, m := scheduledWorld(t, emulator.InPlace)
	w.add(subscription("s", generated))
	m.RunOnePoll()
	id := w.only().ID
	w.moveSecret(m, false)
	w.add(subscription("other", generated))
	w.renameUnder(m, "s", "renamed", time.Minute)
	if m.Run(time.Minute); w.stored("renamed").Status.AtProvider.ID != id {
		t.Errorf("the renamed resource has not got its subscription: %+v", w.stored("renamed").Status.Conditions)
	}
}

// contract: A14
func TestDeletingAFormerSecretFreesItsNameAtOnce(t *testing.T) {
	for name, rotates := range sorted(map[string]bool{"WithTheToken": false, "Emptied": true}) {
		t.Run(name, func(t *testing.T) {
			w, m := scheduledWorld(t, emulator.InPlace)
			w.add(subscription("s", generated))
			m.RunOnePoll()
			if w.moveSecret(m, true); rotates {
				w.edit("successor", annotated(v1alpha1.AnnotationRotateToken, "1"))
			}
			w.add(subscription("s", generated, func(cr *v1alpha1.Subscription) { cr.UID = "another" }))
			m.Run(10 * time.Minute)
			w.deleteSecret("conn")
			if m.Run(5 * time.Second); w.secret("conn") == nil {
				t.Fatalf("the new Subscription still waits: %+v", w.stored("s").Status.Conditions)
			}
			kept := string(w.secret("new").Data[keyToken])
			if w.wantCalls(true, kept, w.published()); kept == w.published() {
				t.Error("both Subscriptions have one token")
			}
		})
	}
}
