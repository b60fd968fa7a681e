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

package lifecycletest

import (
	"cmp"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// runRivals runs the scenarios in which two resources could own the object of one create.
func (f *Fixture[T]) runRivals(t *testing.T) {
	t.Run("LostAnswerAndTwin", f.lostAnswerAndTwin)
	t.Run("LostAnswerAndCopiedAttempt", f.lostAnswerAndCopiedAttempt)
	t.Run("LostAnswerAndImport", f.lostAnswerAndImport)
	t.Run("LostAnswerAndForgedBaseline", f.lostAnswerAndForgedBaseline)
	t.Run("LostRecreateAnswerAndForgedBaseline", f.lostRecreateAnswerAndForgedBaseline)
	t.Run("StatusConfirmsAnotherCreate", f.statusConfirmsAnotherCreate)
	t.Run("StatusConfirmsCreate", f.statusConfirmsCreate)
	t.Run("AcknowledgedCreateWins", f.acknowledgedCreateWins)
	t.Run("IdleRivalDoesNotBlock", f.idleRivalDoesNotBlock)
	t.Run("OlderGoesFirstAfterRestart", f.olderGoesFirstAfterRestart)
}

// Of two resources from the same second, the lower UID counts as older.
//
// contract: P1, S12
func (f *Fixture[T]) lostAnswerAndTwin(t *testing.T) {
	mg, twin := f.Resource(), f.rival(f.Adopt, f.createdAt(0))
	s := f.Start(t, mg, twin)
	s.loseCreateAnswer(mg)
	s.Restart()
	s.wantError(twin)
	s.SettleReady(mg)
}

// The object of an unanswered create belongs to the resource that sent it, not to a rival that copies
// its annotations, adopts or imports.
//
// contract: P1, S12, A5
func (f *Fixture[T]) lostAnswerAndCopiedAttempt(t *testing.T) {
	for name, restarted := range map[string]bool{"Running": false, "Restarted": true} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.loseCreateAnswer(mg)
			if restarted {
				s.Restart()
			}
			rival := f.rival(f.Adopt, f.annotationsOf(s.Get(mg)))
			s.Add(rival)
			s.WantRefused(rival, v1alpha1.ReasonConflict)
			s.Edit(rival, f.ExternalName(s.object(f.Name).id))
			s.WantRefused(rival, v1alpha1.ReasonAdoptionRefused)
			s.DeleteAndWait(rival)
			s.SettleReady(mg)
			s.WantObjects(f.Name)
			s.wantValue()
			s.WantWrites(1)
		})
	}
}

// Not even an older resource can import that object. A forged pending create blocks no import.
//
// contract: P1, S12, S18
func (f *Fixture[T]) lostAnswerAndImport(t *testing.T) {
	t.Run("Sent", func(t *testing.T) {
		mg := f.Resource(f.createdAt(later))
		s := f.Start(t, mg)
		s.loseCreateAnswer(mg)
		s.Restart()
		importer := f.rival(f.ExternalName(s.object(f.Name).id))
		s.Add(importer)
		s.WantRefused(importer, v1alpha1.ReasonAdoptionRefused)
		s.SettleReady(mg)
	})
	t.Run("Forged", func(t *testing.T) {
		s := f.Start(t)
		importer := f.Resource(f.ExternalName(s.addByHand(f.Name).id))
		s.Add(importer, f.rival(f.pendingCreate(record.Attempt{RequestedID: f.Name, AbsentBefore: true, Endpoint: s.Gateway.Endpoint()})))
		if !s.statusOf(s.WantSuccess(importer)).Deployed {
			t.Error("the import is blocked")
		}
	})
}

// wantOwnerPrevails checks that a resource gets its object, and that a rival then does not.
func (s *Scenario[T]) wantOwnerPrevails(mg, rival T) {
	s.t.Helper()
	s.SettleReady(mg)
	s.wantDenied(2, rival)
	s.SettleReady(mg)
	s.wantValue()
}

// The object of an unanswered create is recovered, and deleted with its resource, even if an older
// rival's baseline names it.
//
// contract: P1, S11, S12, S33, A5
func (f *Fixture[T]) lostAnswerAndForgedBaseline(t *testing.T) {
	for name, endpoint := range map[string]string{"SameEndpoint": "", "OtherEndpoint": unusedEndpoint} {
		t.Run(name, func(t *testing.T) {
			keptOrDeleted(t, func(t *testing.T, deleted bool) {
				mg := f.Resource(f.createdAt(later))
				s := f.Start(t, mg)
				s.loseCreateAnswer(mg)
				rival := f.rival(s.forgedBaseline(s.object(f.Name).id, cmp.Or(endpoint, s.Gateway.Endpoint())))
				s.Add(rival)
				if deleted {
					s.DeleteAndWait(mg)
					s.WantObjects()
					return
				}
				s.wantOwnerPrevails(mg, rival)
			})
		})
	}
}

// contract: P1, S12
func (f *Fixture[T]) lostRecreateAnswerAndForgedBaseline(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.Settle(mg)
	s.deleteByHand(f.Name)
	s.Advance(time.Minute)
	s.loseCreateAnswer(mg)
	s.Add(f.rival(s.forgedBaseline(s.object(f.Name).id, s.Gateway.Endpoint())))
	s.SettleReady(mg)
	s.wantValue()
}

// The status confirms one create. It lends no weight to a baseline that names another object.
//
// contract: S11, S12, P1, A5
func (f *Fixture[T]) statusConfirmsAnotherCreate(t *testing.T) {
	mg, rival := f.Resource(), f.rival(f.renamed(otherName))
	s := f.Start(t, mg, rival)
	if s.statusOf(s.createUnconfirmed(rival)).CreateAttempt == nil {
		t.Fatal("the rival's status has no create attempt")
	}
	s.loseCreateAnswer(mg)
	s.Edit(rival, s.forgedBaseline(s.object(f.Name).id, s.Gateway.Endpoint()), f.renamed(f.Name))
	for range 3 {
		s.WantRefused(rival, v1alpha1.ReasonConflict)
		s.ReconcileTimes(1, mg)
	}
	s.DeleteAndWait(rival)
	s.SettleReady(mg)
	s.wantValue()
}

// Of two baselines for one object, the younger resource's wins if its status has a create that can
// have made the object: same name, same endpoint, and within ten minutes.
//
// contract: S12, P1, A5
func (f *Fixture[T]) statusConfirmsCreate(t *testing.T) {
	for name, tc := range map[string]struct {
		name, endpoint string
		sent           time.Duration
		wins           bool
	}{
		"Matches":       {wins: true},
		"ClockSkew":     {sent: -9 * time.Minute, wins: true},
		"LongBefore":    {sent: -11 * time.Minute},
		"LongAfter":     {sent: 11 * time.Minute},
		"OtherName":     {name: otherName},
		"OtherEndpoint": {endpoint: unusedEndpoint},
	} {
		t.Run(name, func(t *testing.T) {
			s := f.Start(t)
			baseline := s.forgedBaseline(s.addByHand(f.Name).id, s.Gateway.Endpoint())
			older, younger := f.rival(baseline), f.Resource(baseline, f.createdAt(later))
			s.Add(older, younger)
			s.patchStatus(younger, fields{"createAttempt": v1alpha1.CreateAttempt{
				Endpoint: cmp.Or(tc.endpoint, s.Gateway.Endpoint()), Record: "x", ID: cmp.Or(tc.name, f.Name), Time: new(metav1.NewTime(s.Now().Add(tc.sent))),
			}})
			loser := younger
			if tc.wins {
				loser = older
			}
			for range 2 {
				s.WantRefused(loser, v1alpha1.ReasonConflict)
				s.ReconcileTimes(1, younger)
			}
			if got := s.statusOf(s.Get(younger)).Deployed; got != tc.wins {
				t.Errorf("the younger resource is deployed: %t", got)
			}
		})
	}
}

// An older resource does not mistake the object of an acknowledged create for the result of its own
// lost request.
//
// contract: P1, S11, A5
func (f *Fixture[T]) acknowledgedCreateWins(t *testing.T) {
	older, younger := f.Resource(), f.rival()
	s := f.Start(t, older, younger)
	s.loseCreateRequest(older)
	s.Restart() // Ends the reservation.
	s.createUnconfirmed(younger)
	s.Restart()
	s.wantDenied(1, older)
	s.SettleReady(younger)
}

// An older rival with a pending create that is never reconciled blocks for ten minutes at most. It
// does not block at all if it is paused, or if its create had expired before the other was sent.
//
// contract: S11, S33, P1, A5
func (f *Fixture[T]) idleRivalDoesNotBlock(t *testing.T) {
	for name, tc := range map[string]struct {
		paused  bool
		gap     time.Duration
		minutes int
	}{
		"Paused":  {paused: true},
		"Expired": {gap: 2 * time.Minute},
		"Idle":    {minutes: 10},
	} {
		t.Run(name, func(t *testing.T) {
			keptOrDeleted(t, func(t *testing.T, deleted bool) {
				older, mg := f.rival(), f.Resource(f.createdAt(later))
				s := f.Start(t, older, mg)
				s.loseCreateRequest(older)
				if tc.paused {
					s.Edit(older, func(mg T) {
						meta.AddAnnotations(mg, map[string]string{meta.AnnotationKeyReconciliationPaused: "true"})
					})
				}
				s.Advance(tc.gap)
				s.Restart() // Ends the reservation.
				s.loseCreateAnswer(mg)
				if deleted {
					s.Delete(mg)
				}
				for range tc.minutes {
					s.wantDenied(1, mg)
					s.Advance(time.Minute)
				}
				s.Advance(time.Minute)
				if deleted {
					s.ReconcileUntilGone(mg)
					s.WantObjects()
					return
				}
				s.SettleReady(mg)
				s.wantValue()
			})
		})
	}
}

// Those ten minutes start again when the provider does.
//
// contract: S11, P1
func (f *Fixture[T]) olderGoesFirstAfterRestart(t *testing.T) {
	older, younger := f.Resource(), f.rival()
	s := f.Start(t, older, younger)
	s.viaAlias(func() { s.loseCreateRequest(younger) })
	s.loseCreateAnswer(older)
	s.Advance(time.Hour)
	s.Restart()
	s.viaAlias(func() { s.wantDenied(1, younger) })
	s.SettleReady(older)
	s.wantValue()
}
