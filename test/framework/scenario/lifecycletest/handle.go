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
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// RunByHandle runs the scenarios of kinds that are identified by a handle and an owner annotation.
func (f *Fixture[T]) RunByHandle(t *testing.T) {
	f = f.sharingRecording()
	t.Run("HandleChangedDuringPendingCreate", f.handleChangedDuringPendingCreate)
	t.Run("ConflictWithOwnObject", f.conflictWithOwnObject)
	t.Run("UnusableHandleInBaseline", f.unusableHandleInBaseline)
	t.Run("HandleTaken", f.handleTaken)
	t.Run("TakeoverSparesThisCluster", f.takeoverSparesThisCluster)
	t.Run("HandleOfDeletedObject", f.handleOfDeletedObject)
	t.Run("OwnerRemoved", f.ownerRemoved)
	t.Run("ForeignOwner", f.foreignOwner)
	t.Run("ForeignOwnerWithoutBaseline", f.foreignOwnerWithoutBaseline)
	t.Run("ForeignOwnerThenCopiedBaseline", f.foreignOwnerThenCopiedBaseline)
	t.Run("ForeignOwnerIsNotObserved", f.foreignOwnerIsNotObserved)
	t.Run("MovedFromAnotherCluster", f.movedFromAnotherCluster)
	t.Run("Events", f.handleEvents)

	t.Run("OwnerRemovedAndRivalViaAlias", f.ownerRemovedAndRivalViaAlias)
	t.Run("OwnerRemovedAndOwnerViaAlias", f.ownerRemovedAndOwnerViaAlias)
	t.Run("OwnerRemovedAndCreationTimeLost", f.ownerRemovedAndCreationTimeLost)
	t.Run("OwnerRemovedAndCreationTimeGuessed", f.ownerRemovedAndCreationTimeGuessed)
	t.Run("SameHandleAtAnotherGateway", f.sameHandleAtAnotherGateway)
	t.Run("MovedDuringPendingCreate", f.handleMovedDuringPendingCreate)
	t.Run("RecreatedThenMoved", f.recreatedThenMoved)
	t.Run("ForeignOwnerViaAlias", f.foreignOwnerViaAlias)
	t.Run("HandmadeAtAnotherGateway", f.handmadeAtAnotherGateway)
	t.Run("GatewayReplaced", f.gatewayReplaced)
	t.Run("GatewayIDUnreadable", f.gatewayIDUnreadable)
	t.Run("CachedReadOfReplacedGateway", f.cachedReadOfReplacedGateway)
}

// A new handle does not make the provider forget a pending create. If that create takes effect, even
// late, the resource owns its object; only otherwise is the new handle created.
//
// contract: S33, R1
func (f *Fixture[T]) handleChangedDuringPendingCreate(t *testing.T) {
	const newHandle = "zz-new"
	expire := func(s *Scenario[T], mg T) {
		s.ReconcileTimes(1, mg)
		s.Advance(createDeadline)
	}
	for name, tc := range map[string]struct {
		fault      emulator.Fault
		then       func(s *Scenario[T], mg T)
		want, left []string
	}{
		"Created": {fault: emulator.Cut().After(), then: func(*Scenario[T], T) {}, want: []string{f.Name}},
		"CreatedLate": {fault: emulator.Cut().Before(), want: []string{f.Name}, then: func(s *Scenario[T], mg T) {
			s.wantError(mg)
			s.createLate()
		}},
		"NotCreated": {fault: emulator.Cut().Before(), then: expire, want: []string{newHandle}},
		"CreatedByHand": {fault: emulator.Cut().Before(), want: []string{f.Name, newHandle}, left: []string{f.Name}, then: func(s *Scenario[T], mg T) {
			s.wantError(mg)
			s.addByHand(f.Name)
			expire(s, mg)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.FailCreate(mg, tc.fault)
			s.Edit(mg, f.ExternalName(newHandle))
			tc.then(s, mg)
			s.SettleReady(mg)
			s.WantObjects(tc.want...)
			s.DeleteAndWait(mg)
			s.WantObjects(tc.left...)
		})
	}
}

// A 409 for the resource's own object, after a stale read, is not a conflict.
func (f *Fixture[T]) conflictWithOwnObject(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.beforePost(s.createLate)
	s.baselineOf(s.WantSuccess(mg))
	s.wantPosts(1)
}

// A baseline with a handle that no URL can carry does not block deletion.
//
// contract: S32
func (f *Fixture[T]) unusableHandleInBaseline(t *testing.T) {
	for name, id := range map[string]string{"Dot": ".", "Dots": "..", "InnerSpace": "a b", "Space": " "} {
		t.Run(name, func(t *testing.T) {
			s := f.Start(t)
			mg := f.Resource(f.withFinalizer, f.baseline(record.Baseline{ID: id, Endpoint: s.Gateway.Endpoint()}))
			s.Add(mg)
			s.WantRefused(mg, v1alpha1.ReasonRefused)
			s.DeleteAndWait(mg)
		})
	}
}

// An existing object is left alone, unless the external name or the adoption policy asks for it.
//
// contract: R1, R2, A8
func (f *Fixture[T]) handleTaken(t *testing.T) {
	named := f.ExternalName(f.Name)
	for name, tc := range map[string]struct {
		mg     T
		owner  string
		taken  bool
		origin v1alpha1.Origin
	}{
		"Handmade":         {mg: f.Resource()},
		"HandmadeNamed":    {mg: f.Resource(named), taken: true, origin: v1alpha1.OriginImported},
		"HandmadeTakeover": {mg: f.Resource(f.Adopt), taken: true, origin: v1alpha1.OriginAdopted},
		"ForeignNamed":     {mg: f.Resource(named), owner: foreignOwner},
		"ForeignTakeover":  {mg: f.Resource(f.Adopt), owner: foreignOwner, taken: true, origin: v1alpha1.OriginAdopted},
		"OwnAnnotation":    {mg: f.Resource(), owner: f.owner(), taken: true},
		"NamedNoCreate":    {mg: f.Resource(named, f.Policies(observe, update)), taken: true, origin: v1alpha1.OriginImported},
	} {
		t.Run(name, func(t *testing.T) {
			s := f.Start(t, tc.mg)
			s.addByHand(f.Name)
			if tc.owner != "" {
				s.SetOwner(f.Name, tc.owner)
			}
			if !tc.taken {
				before := s.object(f.Name)
				got := s.WantRefused(tc.mg, v1alpha1.ReasonConflict)
				s.WantExternalName(got, meta.GetExternalName(tc.mg))
				s.wantReportedID(got, "")
				if m := got.GetCondition(v1alpha1.TypeApplied).Message; strings.Contains(m, "cluster-2") {
					t.Errorf("the message reveals the other owner: %s", m)
				}
				s.DeleteAndWait(tc.mg)
				s.wantOnly(before)
				s.WantWrites(0)
				return
			}
			got := s.SettleReady(tc.mg)
			s.wantOwner(f.Name, f.owner())
			if tc.origin != "" {
				s.WantOrigin(got, tc.origin)
				s.WantEvents("Adopted", 1)
			}
			s.wantAdoptionsCounted(s.Events.Count("Adopted"))
			s.wantPosts(0)
		})
	}
}

// A takeover does not take the object of another resource in this cluster, until that is gone.
//
// contract: A5
func (f *Fixture[T]) takeoverSparesThisCluster(t *testing.T) {
	mg, rival := f.Resource(), f.rival(f.ExternalName(f.Name), f.Adopt)
	s := f.Start(t, mg, rival)
	s.Settle(mg)
	s.WantRefused(rival, v1alpha1.ReasonConflict)
	s.wantOwner(f.Name, f.owner())
	s.DeleteAndWait(rival)
	s.SettleReady(mg)

	s.Edit(mg, f.Policies(observe, create, update))
	s.DeleteAndWait(mg)
	successor := f.rival(f.called("successor"), f.ExternalName(f.Name), f.Adopt)
	s.Add(successor)
	s.SettleReady(successor)
}

// An object that was deleted externally is re-created by its owner, not by an older rival.
//
// contract: R2, A5
func (f *Fixture[T]) handleOfDeletedObject(t *testing.T) {
	mg, rival := f.Resource(f.createdAt(later)), f.rival(f.ExternalName(f.Name), f.Adopt)
	s := f.Start(t, mg, rival)
	s.Settle(mg)
	s.deleteByHand(f.Name)
	s.WantRefused(rival, v1alpha1.ReasonConflict)
	s.SettleReady(mg)
	s.wantOwner(f.Name, f.owner())

	// A forged baseline does not reserve a handle against an older resource.
	films := f.resourceFor("films", f.ExternalName("films"), f.createdAt(1500), f.Change)
	s.Add(films, f.Resource(f.called("forger"), f.createdAt(2000), f.baseline(record.Baseline{ID: "films", Endpoint: s.Gateway.Endpoint()})))
	s.SettleReady(films)
}

// contract: R2, S30
func (f *Fixture[T]) ownerRemoved(t *testing.T) {
	f.wantRepaired(t, "Drifted", func(s *Scenario[T]) { s.SetOwner(f.Name, "") })
}

// An object that has got a foreign owner is a conflict, and is not deleted.
//
// contract: R2
func (f *Fixture[T]) foreignOwner(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.Settle(mg)
	s.SetOwner(f.Name, foreignOwner)
	got := s.WantRefused(mg, v1alpha1.ReasonConflict)
	// References must no longer resolve to the object.
	s.wantReportedID(got, "")
	s.wantNotDeployed(got)
	s.DeleteAndWait(mg)
	s.wantOwner(f.Name, foreignOwner)
}

// The conflict empties the status. If only the status knew the object, the next reconcile must still
// not take it back.
//
// contract: R1, R2
func (f *Fixture[T]) foreignOwnerWithoutBaseline(t *testing.T) {
	mg := f.Resource(f.chosenHandle, f.Adopt)
	s := f.Start(t, mg)
	handle := meta.GetExternalName(s.Settle(mg))
	s.Edit(mg, f.withoutAnnotations)
	s.SetOwner(handle, foreignOwner)
	for range 3 {
		s.WantRefused(mg, v1alpha1.ReasonConflict)
	}
	s.wantOwner(handle, foreignOwner)
	s.WantObjects(handle)
	s.SetOwner(handle, "")
	s.SettleReady(mg)
}

// A resource whose object had a foreign owner for a while does not lose it to a copy of its
// annotations.
//
// contract: R2, S12, A5
func (f *Fixture[T]) foreignOwnerThenCopiedBaseline(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	rival := f.rival(f.annotationsOf(s.Settle(mg)))
	s.SetOwner(f.Name, foreignOwner)
	s.WantRefused(mg, v1alpha1.ReasonConflict)
	s.Add(rival)
	s.Restart()
	s.SetOwner(f.Name, "")
	s.wantError(rival)
	s.SettleReady(mg)
}

// contract: S34
func (f *Fixture[T]) foreignOwnerIsNotObserved(t *testing.T) {
	s, mg, existing := f.startWithExisting(t, f.Policies(observe))
	s.SetOwner(existing.id, foreignOwner)
	got, _ := s.Reconcile(mg)
	s.wantReportedID(got, "")
	s.wantNotTrue(got, xpv2.TypeReady)
}

// A resource that was moved here from another cluster takes its object over if its policy says so.
// If that cluster then takes the object, no policy and no restart takes it back.
//
// contract: R2, A5
func (f *Fixture[T]) movedFromAnotherCluster(t *testing.T) {
	former := "cluster-0/" + team + "/" + f.Name
	mg := f.Resource()
	s := f.Start(t, mg)
	s.Settle(mg)
	s.editBaseline(mg, func(b *record.Baseline) { b.Owner = former })
	s.SetOwner(f.Name, former)
	s.WantRefused(mg, v1alpha1.ReasonConflict, "--cluster-id", "Takeover")
	s.Edit(mg, f.Adopt)
	s.SettleReady(mg)
	s.wantOwner(f.Name, f.owner())

	s.SetOwner(f.Name, former)
	for range 3 {
		s.WantRefused(mg, v1alpha1.ReasonConflict)
		s.Restart()
	}
	s.wantOwner(f.Name, former)
}

// contract: A8
func (f *Fixture[T]) handleEvents(t *testing.T) {
	falseAbsence := func(s *Scenario[T]) {
		s.answerAsEmpty(f.Name)
		s.answerAsEmpty("")
	}
	loseTakeoverAnswer := func(s *Scenario[T], mg T) {
		s.addByHand(f.Name)
		s.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().After()))
		s.ReconcileTimes(1, mg)
	}
	named := f.ExternalName(f.Name)
	f.runEventCases(t, map[string]eventCase[T]{
		"FalseAbsence": {
			reason: "An object that was wrongly reported absent is not re-created.",
			mg:     f.Resource(),
			before: func(s *Scenario[T], mg T) {
				s.Settle(mg)
				falseAbsence(s)
				s.loseCreateRequest(mg)
			},
			want: map[event.Reason]int{createdEvent: 1},
		},
		"FalseAbsenceBeforeStatus": {
			reason: "Nor is it if the status does not know it yet: the second create is refused and makes nothing.",
			mg:     f.Resource(),
			before: func(s *Scenario[T], mg T) {
				s.createUnconfirmed(mg)
				s.Advance(time.Minute)
				falseAbsence(s)
			},
			want: map[event.Reason]int{createdEvent: 2},
		},
		"RecreateFoundByConflict": {
			reason: "An unanswered re-create may show only as the 409 of the next create.",
			mg:     f.Resource(),
			before: func(s *Scenario[T], mg T) {
				s.loseRecreateAnswer(mg)
				falseAbsence(s)
			},
			want: map[event.Reason]int{createdEvent: 2, "Recreated": 1},
		},
		"ForgedAttempt": {
			reason: "A pending create that a user typed causes no event.",
			mg:     f.Resource(),
			before: func(s *Scenario[T], mg T) {
				s.Settle(mg)
				s.Edit(mg, f.pendingCreate(record.Attempt{RequestedID: f.Name, Endpoint: s.Gateway.Endpoint()}))
			},
			want: map[event.Reason]int{createdEvent: 1},
		},
		"TakeoverUnanswered": {
			reason: "An unanswered takeover is reported when its owner annotation is found.",
			mg:     f.Resource(named), before: loseTakeoverAnswer,
			want: map[event.Reason]int{"Adopted": 1},
		},
		"TakeoverUnansweredNoCreate": {
			reason: "So it is without the Create policy, although nothing is recorded before the takeover.",
			mg:     f.Resource(named, f.Policies(observe, update)), before: loseTakeoverAnswer,
			want: map[event.Reason]int{"Adopted": 1},
		},
		"AdoptedWithoutWrite": {
			reason: "A resource that may only delete owns the object without a write.",
			mg:     f.Resource(named, f.Policies(observe, remove)), before: func(s *Scenario[T], _ T) { s.addByHand(f.Name) },
			want: map[event.Reason]int{"Adopted": 1},
		},
	})
}
