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
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// otherName is a second unique name.
const otherName = "Silver"

// RunByName runs the scenarios of kinds whose ID the gateway chooses, and that have a unique name.
func (f *Fixture[T]) RunByName(t *testing.T) {
	t.Run("NameTaken", f.nameTaken)
	t.Run("TwoClusters", f.twoClusters)
	t.Run("TwoResourcesOneName", f.twoResourcesOneName)
	t.Run("ObserversOwnNothing", f.observersOwnNothing)
	t.Run("NameIsReserved", f.nameIsReserved)
	t.Run("NameIsReleased", f.nameIsReleased)
	t.Run("ImportMismatch", f.importMismatch)
	t.Run("DeletedBeforeImport", f.deletedBeforeImport)
	t.Run("UnusableIDInBaseline", f.unusableIDInBaseline)
	t.Run("BaselineOfAnotherObject", f.baselineOfAnotherObject)
	t.Run("CopiedBaselineWaits", f.copiedBaselineWaits)
	t.Run("RecreatedAndNotRecorded", f.recreatedAndNotRecorded)
	t.Run("RecreatedAndStatusNotWritten", f.recreatedAndStatusNotWritten)
	t.Run("Events", f.nameEvents)

	f.runPendingCreates(t)
	f.runRivals(t)
	f.runGateways(t)
}

// An object that was made by hand is left alone, unless the adoption policy asks for it.
//
// contract: P1, A11
func (f *Fixture[T]) nameTaken(t *testing.T) {
	t.Run("Never", func(t *testing.T) {
		mg := f.Resource()
		s := f.Start(t, mg)
		s.wantLeftAlone(mg, s.addByHand(f.Name))
		s.WantWrites(0)
	})
	t.Run("Adopted", func(t *testing.T) {
		mg := f.Resource(f.Adopt)
		s := f.Start(t, mg)
		handmade := s.addByHand(f.Name)
		got := s.SettleReady(mg)
		s.WantExternalName(got, handmade.id)
		s.wantValue()
		s.WantOrigin(got, v1alpha1.OriginAdopted)
		s.WantEvents("Adopted", 1)
		s.wantAdoptionsCounted(1)
		s.wantPosts(0)
	})
	t.Run("BetweenReadAndCreate", func(t *testing.T) {
		mg := f.Resource()
		s := f.Start(t, mg)
		s.beforePost(func() { f.AddByHand(s.Gateway, f.Name) })
		s.WantNothingOwned(s.WantRefused(mg, v1alpha1.ReasonConflict))
		s.DeleteAndWait(mg)
		s.WantObjects(f.Name)
	})
	t.Run("AfterExternalDeletion", func(t *testing.T) {
		mg := f.Resource()
		s := f.Start(t, mg)
		s.Settle(mg)
		s.deleteByHand(f.Name)
		s.wantLeftAlone(mg, s.addByHand(f.Name))
	})
}

// wantLeftAlone checks that a resource neither takes nor deletes an object that was made by hand.
func (s *Scenario[T]) wantLeftAlone(mg T, handmade object) {
	s.t.Helper()
	s.WantRefused(mg, v1alpha1.ReasonConflict)
	s.DeleteAndWait(mg)
	s.wantOnly(handmade)
}

// Without an owner annotation, another cluster's object looks as if it was made by hand.
//
// contract: A5, P1
func (f *Fixture[T]) twoClusters(t *testing.T) {
	mg, theirs := f.Resource(), f.Resource(f.called("theirs"))
	s, other := f.Start(t, mg), f.Start(t, theirs)
	other.Use(other.Serve(s.Gateway.Gateway, emulator.Listen{}))
	s.SettleReady(mg)
	other.WantRefused(theirs, v1alpha1.ReasonConflict)

	other.Edit(theirs, f.Adopt)
	s.WantExternalName(other.SettleReady(theirs), s.object(f.Name).id)
	s.WantExternalName(s.Settle(mg), s.object(f.Name).id)
	s.WantObjects(f.Name)
}

// Of two resources that ask for one name, exactly one gets the object.
//
// contract: P1, A5
func (f *Fixture[T]) twoResourcesOneName(t *testing.T) {
	mg, rival := f.Resource(f.Adopt), f.rival(f.Adopt)
	s := f.Start(t, mg, rival)
	owner := s.SettleReady(mg)
	s.wantReportedID(s.WantRefused(rival, v1alpha1.ReasonConflict), "")
	s.DeleteAndWait(rival)
	s.WantObjects(f.Name)

	forger := f.rival(f.called("forger"), f.annotationsOf(owner))
	s.Add(forger)
	s.WantRefused(forger, v1alpha1.ReasonConflict)
	s.DeleteAndWait(forger)
	s.WantObjects(f.Name)
	s.wantValue()
	s.SettleReady(mg)
}

// contract: P1
func (f *Fixture[T]) observersOwnNothing(t *testing.T) {
	s := f.Start(t)
	id := s.addByHand(f.Name).id
	byID, byName := f.Resource(f.Policies(observe), f.ExternalName(id)), f.rival(f.Policies(observe))
	s.Add(byID, byName)
	for range 2 {
		s.wantReportedID(s.WantSuccess(byID), id)
		s.wantReportedID(s.WantSuccess(byName), id)
	}
	adopter := f.Resource(f.called("adopter"), f.Adopt)
	s.Add(adopter)
	s.WantExternalName(s.Settle(adopter), id)
}

// A pending create reserves its name.
func (f *Fixture[T]) nameIsReserved(t *testing.T) {
	mg, rival := f.Resource(), f.rival()
	s := f.Start(t, mg, rival)
	s.loseCreateRequest(mg)
	s.WantRefused(rival, v1alpha1.ReasonConflict)
	s.wantPosts(1)
	s.SettleReady(mg)
}

// The reservation ends when the resource asks for another name.
//
// contract: A3
func (f *Fixture[T]) nameIsReleased(t *testing.T) {
	mg, rival := f.Resource(), f.rival()
	s := f.Start(t, mg, rival)

	// It ends even if the other name is taken.
	s.loseCreateRequest(mg)
	s.Edit(mg, f.renamed(otherName))
	s.addByHand(otherName)
	s.WantRefused(mg, v1alpha1.ReasonConflict)
	s.Advance(createDeadline)
	s.WantRefused(mg, v1alpha1.ReasonConflict)
	s.SettleReady(rival)
	s.deleteByHand(otherName)
	s.SettleReady(mg)

	// It also ends if the first create took effect.
	third := f.resourceFor("Bronze")
	s.Add(third)
	s.loseCreateAnswer(third)
	s.Edit(third, f.renamed("Iron"))
	s.SettleReady(third)
	s.Edit(rival, f.renamed("Bronze"))
	s.deleteByHand(f.Name)
	s.SettleReady(rival)
}

// An import fails alike for an ID that is missing, malformed or has another name, so that it cannot
// be used to probe for IDs.
//
// contract: S18, S19
func (f *Fixture[T]) importMismatch(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	messages := map[string]bool{}
	for _, id := range []string{s.addByHand(otherName).id, "00000000-0000-0000-0000-000000000000", "a/b", "..", "%2F"} {
		s.Edit(mg, f.ExternalName(id))
		got := s.WantRefused(mg, v1alpha1.ReasonAdoptionRefused)
		s.wantReportedID(got, "")
		messages[strings.ReplaceAll(got.GetCondition(v1alpha1.TypeApplied).Message, id, "ID")] = true
	}
	if len(messages) != 1 {
		t.Errorf("the messages differ: %v", messages)
	}
	s.DeleteAndWait(mg)
	s.WantWrites(0)
}

// An external name that a user set asks for an import. It is no reason to delete the object.
//
// contract: S32, A11
func (f *Fixture[T]) deletedBeforeImport(t *testing.T) {
	for name, pending := range map[string]bool{"PendingCreate": true, "NoCreate": false} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource(f.withFinalizer)
			s := f.Start(t, mg)
			handmade := s.addByHand(otherName)
			if pending {
				s.loseCreateRequest(mg)
			}
			s.Edit(mg, f.ExternalName(handmade.id), f.renamed(otherName))
			s.DeleteAndWait(mg)
			s.wantOnly(handmade)
		})
	}
}

// A baseline with an ID that no URL can carry blocks neither a create nor deletion.
//
// contract: S32
func (f *Fixture[T]) unusableIDInBaseline(t *testing.T) {
	for name, id := range map[string]string{"Dot": ".", "Dots": ".."} {
		t.Run(name, func(t *testing.T) {
			keptOrDeleted(t, func(t *testing.T, deleted bool) {
				s := f.Start(t)
				mg := f.Resource(f.withFinalizer, f.baseline(record.Baseline{ID: id, Endpoint: s.Gateway.Endpoint()}))
				s.Add(mg)
				if !deleted {
					s.SettleReady(mg)
				}
				s.DeleteAndWait(mg)
			})
		})
	}
}

// A resource changes and deletes only its own object, whatever its baseline was edited to say.
//
// contract: S32, A11
func (f *Fixture[T]) baselineOfAnotherObject(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.SettleReady(mg)
	handmade := s.addByHand(otherName)
	s.Edit(mg, s.forgedBaseline(handmade.id, s.Gateway.Endpoint()))
	s.WantRefused(mg, v1alpha1.ReasonImmutableField)
	s.DeleteAndWait(mg)
	s.wantOnly(handmade)
}

// A copied baseline that was refused once gains nothing when the owner's endpoint changes, or when
// the owner is restored without its status.
//
// contract: S12, S17, A5
func (f *Fixture[T]) copiedBaselineWaits(t *testing.T) {
	for name, happen := range map[string]func(s *Scenario[T], mg T){
		"Alias": func(s *Scenario[T], _ T) { s.useAlias() },
		"Restored": func(s *Scenario[T], mg T) {
			s.Edit(mg, f.createdAt(5000))
			s.dropStatus(mg)
		},
	} {
		t.Run(name, func(t *testing.T) {
			mg, rival := f.Resource(f.createdAt(later)), f.rival(f.Adopt)
			s := f.Start(t, mg, rival)
			s.Edit(rival, f.annotationsOf(s.Settle(mg)))
			s.wantError(rival)
			s.Restart()
			happen(s, mg)
			s.wantError(rival)
			s.SettleReady(mg)
			s.wantError(rival)
			s.wantValue()
		})
	}
}

// An object that was re-created, or adopted instead, is recovered whichever write to the API server
// fails.
//
// contract: P1, S11
func (f *Fixture[T]) recreatedAndNotRecorded(t *testing.T) {
	for name, asked := range map[string]string{"Created": f.Name, "Adopted": otherName} {
		for refused := 1; refused <= 6; refused++ {
			t.Run(fmt.Sprint(name, refused), func(t *testing.T) {
				mg := f.Resource(f.Adopt)
				s := f.Start(t, mg)
				s.addByHand(otherName)
				s.Settle(mg)
				s.deleteByHand(f.Name)
				s.Edit(mg, f.renamed(asked))
				s.Advance(time.Minute)
				n := 0
				s.RefuseWrites(func() bool { n++; return n == refused })
				s.ReconcileTimes(1, mg)
				s.RefuseWrites(nil)
				s.Advance(time.Minute)
				s.SettleReady(mg)
			})
		}
	}
}

// A re-created object stays with its resource if the provider dies before it writes the status, and
// a rival copies the baseline meanwhile.
//
// contract: P1, S12, S30
func (f *Fixture[T]) recreatedAndStatusNotWritten(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	was := meta.GetExternalName(s.Settle(mg))
	s.deleteByHand(f.Name)
	// The first write after the answer stores the baseline.
	after := 0
	s.RefuseWrites(func() bool {
		if s.posts() > 1 {
			after++
		}
		return after > 1
	})
	got, _ := s.Reconcile(mg)
	s.RefuseWrites(nil)
	s.WantExternalName(got, s.object(f.Name).id)
	s.wantReportedID(got, was)

	s.Restart()
	rival := f.rival(f.Adopt, f.annotationsOf(got))
	s.Add(rival)
	for range 2 {
		s.WantRefused(rival, v1alpha1.ReasonConflict)
	}
	s.SettleReady(mg)
	s.WantObjects(f.Name)
	s.wantValue()
}

// contract: A8
func (f *Fixture[T]) nameEvents(t *testing.T) {
	handmade := func(s *Scenario[T], _ T) { s.addByHand(f.Name) }
	f.runEventCases(t, map[string]eventCase[T]{
		"RecreateFoundByConflict": {
			reason: "An unanswered re-create may show only as the 409 of the next create.",
			mg:     f.Resource(),
			before: func(s *Scenario[T], mg T) {
				s.loseRecreateAnswer(mg)
				s.answerAsEmpty("")
			},
			want: map[event.Reason]int{createdEvent: 2, "Recreated": 1},
		},
		"FalseAbsence": {
			reason: "An object that was wrongly reported absent is not re-created, whatever an annotation says.",
			mg:     f.Resource(),
			before: func(s *Scenario[T], mg T) {
				id := meta.GetExternalName(s.Settle(mg))
				s.Edit(mg, f.pendingCreate(record.Attempt{RequestedID: f.Name, AbsentBefore: true, Endpoint: s.Gateway.Endpoint()}))
				s.answerAsEmpty(id)
			},
			want: map[event.Reason]int{createdEvent: 1},
		},
		"AdoptedByUpdate": {
			reason: "A resource that may not create adopts with an update.",
			mg:     f.Resource(f.Adopt, f.Policies(observe, update)), before: handmade,
			want: map[event.Reason]int{"Adopted": 1},
		},
		"AdoptedWithoutWrite": {
			reason: "A resource that may only delete owns the object without a write.",
			mg:     f.Resource(f.Adopt, f.Policies(observe, remove)), before: handmade,
			want: map[event.Reason]int{"Adopted": 1},
		},
	})
}
