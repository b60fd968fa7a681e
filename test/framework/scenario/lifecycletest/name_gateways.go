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
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// runGateways runs the scenarios with a second endpoint of one gateway, or with a second gateway.
func (f *Fixture[T]) runGateways(t *testing.T) {
	t.Run("LostAnswerThenAlias", f.lostAnswerThenAlias)
	t.Run("LostRequestThenAlias", f.lostRequestThenAlias)
	t.Run("RivalViaAlias", f.rivalViaAlias)
	t.Run("RivalsPendingCreateViaAlias", f.rivalsPendingCreateViaAlias)
	t.Run("RivalsPendingCreateElsewhere", f.rivalsPendingCreateElsewhere)
	t.Run("RivalsOldPendingCreateElsewhere", f.rivalsOldPendingCreateElsewhere)
	t.Run("RivalOwnsIDElsewhere", f.rivalOwnsIDElsewhere)
	t.Run("RivalMovesHere", f.rivalMovesHere)
	t.Run("GatewayMoves", f.gatewayMoves)
	t.Run("ProviderDiesWhileGatewayMoves", f.providerDiesWhileGatewayMoves)
	t.Run("MovedDuringPendingCreate", f.nameMovedDuringPendingCreate)
	t.Run("ReplacedByEmptyGateway", f.replacedByEmptyGateway)
	t.Run("ReplacedByEmptyGatewayAndAnswerLost", f.replacedByEmptyGatewayAndAnswerLost)
}

// The object of an unanswered create is recovered at another endpoint of the gateway.
//
// contract: P1, S11, S33, S36
func (f *Fixture[T]) lostAnswerThenAlias(t *testing.T) {
	for _, name := range []string{"Stays", "Returns", "Deleted"} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.loseCreateAnswer(mg)
			s.useAlias()
			if name == "Deleted" {
				s.DeleteAndWait(mg)
				s.WantObjects()
				s.WantEvents("LeftBehind", 0)
				return
			}
			s.Advance(time.Minute)
			s.ReconcileTimes(1, mg)
			if name == "Returns" {
				s.Use(s.Gateway)
			}
			s.SettleReady(mg)
			s.wantValue()
		})
	}
}

// At another endpoint, an object is not the result of a pending create if it was made long after,
// or if a restore has dropped the status that confirmed the create.
//
// contract: P1, S11, A11
func (f *Fixture[T]) lostRequestThenAlias(t *testing.T) {
	for name, happen := range map[string]func(s *Scenario[T], mg T){
		"LongAfter":  func(s *Scenario[T], _ T) { s.Advance(time.Hour) },
		"StatusLost": (*Scenario[T]).dropStatus,
	} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.loseCreateRequest(mg)
			happen(s, mg)
			s.useAlias()
			s.wantLeftAlone(mg, s.addByHand(f.Name))
		})
	}
}

// An object that its resource's status does not show yet cannot be taken through another endpoint:
// not with a baseline, by adoption or by import.
//
// contract: P1, S12, A5
func (f *Fixture[T]) rivalViaAlias(t *testing.T) {
	for name, answered := range map[string]bool{"Answered": true, "AnswerLost": false} {
		for state, restarted := range map[string]bool{"Running": false, "Restarted": true} {
			t.Run(name+"/"+state, func(t *testing.T) {
				mg := f.Resource(f.createdAt(later))
				s := f.Start(t, mg)
				s.createWithoutStatus(mg, answered)
				if restarted {
					s.Restart()
				}
				id := s.object(f.Name).id
				for _, rival := range []T{
					f.rival(f.called("forger"), s.forgedBaseline(id, s.aliasEndpoint())),
					f.rival(f.called("adopter"), f.Adopt),
					f.rival(f.called("importer"), f.ExternalName(id)),
				} {
					s.Add(rival)
					s.viaAlias(func() {
						s.wantDenied(2, rival)
						s.DeleteAndWait(rival)
					})
				}
				s.SettleReady(mg)
				s.wantValue()
			})
		}
	}
}

func (s *Scenario[T]) createWithoutStatus(mg T, answered bool) {
	s.t.Helper()
	if answered {
		s.createUnconfirmed(mg)
	} else {
		s.loseCreateAnswer(mg)
	}
}

// A rival's pending create at another endpoint never outranks an acknowledged create, nor an older
// resource's unanswered create.
//
// contract: P1, S11, S12, A5
func (f *Fixture[T]) rivalsPendingCreateViaAlias(t *testing.T) {
	for name, tc := range map[string]struct {
		answered bool
		created  int64
	}{
		"OlderAnswerLost": {},
		"OlderAnswered":   {answered: true},
		"YoungerAnswered": {answered: true, created: later},
	} {
		t.Run(name, func(t *testing.T) {
			mg, rival := f.Resource(f.createdAt(tc.created)), f.rival()
			s := f.Start(t, mg, rival)
			s.viaAlias(func() { s.loseCreateRequest(rival) })
			s.createWithoutStatus(mg, tc.answered)
			s.Advance(2 * time.Minute)
			s.viaAlias(func() { s.ReconcileTimes(3, rival) })
			s.ReconcileTimes(3, mg)
			s.wantValue()
			s.WantReady(s.Get(mg))
		})
	}
}

// loseCreateRequestElsewhere sends a create to a second gateway that has the first one's ID.
func (s *Scenario[T]) loseCreateRequestElsewhere(mg T) {
	s.t.Helper()
	second := s.NewGateway(emulator.Options{})
	// With an object to list, the gateway shows its ID.
	s.addByHandAt(second, otherName)
	second.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().Before()))
	s.Use(second)
	if a := s.statusOf(s.wantError(mg)).CreateAttempt; a == nil || a.Endpoint != second.Endpoint() {
		s.t.Fatalf("the create attempt in the status is %+v", a)
	}
	s.Use(s.Gateway)
}

// A pending create at a rival's own gateway does not reserve the name here.
//
// contract: P1, S11, S12, A5
func (f *Fixture[T]) rivalsPendingCreateElsewhere(t *testing.T) {
	mg, rival := f.Resource(), f.rival()
	s := f.Start(t, mg, rival)
	s.addByHand(otherName)
	s.loseCreateRequestElsewhere(rival)
	s.SettleReady(mg)
	s.wantValue()
}

// Nor does it, long after, outrank an owner that is restored without its status.
//
// contract: P1, S11, S12
func (f *Fixture[T]) rivalsOldPendingCreateElsewhere(t *testing.T) {
	keptOrDeleted(t, func(t *testing.T, deleted bool) {
		mg, rival := f.Resource(), f.rival()
		s := f.Start(t, mg, rival)
		id := meta.GetExternalName(s.Settle(mg))
		s.Advance(5 * time.Minute)
		s.loseCreateRequestElsewhere(rival)
		s.Advance(100 * 24 * time.Hour)
		s.dropStatus(mg)
		s.Restart()
		if deleted {
			s.DeleteAndWait(mg)
			s.WantObjects()
			return
		}
		s.ReconcileTimes(2, mg)
		s.Edit(rival, f.withoutAnnotations, s.forgedBaseline(id, s.Gateway.Endpoint()))
		s.wantDenied(2, rival)
		s.WantReady(s.WantSuccess(mg))
		s.wantValue()
	})
}

// A rival that owns the same ID at another gateway, which has this gateway's ID, blocks nothing.
//
// contract: P1, S12, S30, S32, A5
func (f *Fixture[T]) rivalOwnsIDElsewhere(t *testing.T) {
	for _, name := range []string{"Settled", "Unconfirmed", "DeletedExternally", "Deleted"} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource(f.createdAt(later))
			s := f.Start(t, mg)
			if name == "Unconfirmed" {
				s.createUnconfirmed(mg)
			} else {
				s.Settle(mg)
			}
			id := s.object(f.Name).id
			rival := f.rival(s.forgedBaseline(id, unusedEndpoint))
			s.Add(rival)
			s.patchStatus(rival, fields{"deployed": true, "atProvider": fields{
				"id": id, "endpoint": unusedEndpoint, "gatewayId": s.Gateway.GatewayID(), f.NameField: f.Name, "creationStamp": metav1.NewMicroTime(time.Unix(1, 0)),
			}})
			s.Restart()
			switch name {
			case "Deleted":
				s.DeleteAndWait(mg)
				s.WantObjects()
				return
			case "DeletedExternally":
				s.deleteByHand(f.Name)
			}
			s.SettleReady(mg)
			s.wantValue()
		})
	}
}

// Such a rival gets nothing when it is pointed at this gateway.
//
// contract: S12, A5
func (f *Fixture[T]) rivalMovesHere(t *testing.T) {
	mg := f.Resource(f.createdAt(later))
	s := f.Start(t, mg)
	id := meta.GetExternalName(s.Settle(mg))
	s.Restart()
	rival := f.rival(f.Adopt, s.forgedBaseline(id, unusedEndpoint))
	s.Add(rival)
	s.patchStatus(rival, fields{"deployed": true, "atProvider": fields{"id": id, "endpoint": unusedEndpoint}})
	s.SettleReady(mg)
	s.WantRefused(rival, v1alpha1.ReasonConflict)
	s.SettleReady(mg)
	s.wantValue()
}

// When a gateway moves, with or without its ID, the owner recognises its object. A baseline that
// lies in wait gets nothing.
//
// contract: P1, S12, S36, A5
func (f *Fixture[T]) gatewayMoves(t *testing.T) {
	for name, tc := range map[string]struct{ newID, atNewEndpoint bool }{
		"SameID/BaselineAtNewEndpoint": {atNewEndpoint: true},
		"SameID/BaselineElsewhere":     {},
		"NewID/BaselineAtNewEndpoint":  {newID: true, atNewEndpoint: true},
		"NewID/BaselineElsewhere":      {newID: true},
	} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource(f.createdAt(later))
			s := f.Start(t, mg)
			id, endpoint := meta.GetExternalName(s.Settle(mg)), unusedEndpoint
			if tc.newID {
				s.Gateway.SetGatewayID("new")
			}
			if tc.atNewEndpoint {
				endpoint = s.aliasEndpoint()
			}
			rival := f.rival(s.forgedBaseline(id, endpoint))
			s.Add(rival)
			s.Restart()
			s.useAlias()
			s.ReconcileTimes(1, mg)
			s.wantDenied(1, rival)
			s.wantOwnerPrevails(mg, rival)
		})
	}
}

// The owner keeps its object if the provider dies after it has written the new endpoint to the
// baseline, and before it has written it to the status.
//
// contract: P1, S11, S12
func (f *Fixture[T]) providerDiesWhileGatewayMoves(t *testing.T) {
	keptOrDeleted(t, func(t *testing.T, deleted bool) {
		mg := f.Resource(f.createdAt(later))
		s := f.Start(t, mg)
		rival := f.rival(s.forgedBaseline(meta.GetExternalName(s.Settle(mg)), s.aliasEndpoint()))
		s.Add(rival)
		s.useAlias()
		n := 0
		s.RefuseWrites(func() bool { n++; return n > 1 })
		got, _ := s.Reconcile(mg)
		s.RefuseWrites(nil)
		if endpoint := s.baselineOf(got).Endpoint; endpoint == s.statusOf(got).AtProvider.Endpoint {
			t.Fatalf("baseline and status both have the endpoint %s", endpoint)
		}
		s.Restart()
		if deleted {
			s.DeleteAndWait(mg)
			s.WantObjects()
			return
		}
		s.ReconcileTimes(1, mg)
		s.wantDenied(2, rival)
		s.WantReady(s.WantSuccess(mg))
		s.wantValue()
	})
}

// A pending create at a gateway that the provider config no longer leads to is waited for, and then
// reported once.
//
// contract: S11, S33, P1
func (f *Fixture[T]) nameMovedDuringPendingCreate(t *testing.T) {
	for name, tc := range map[string]struct {
		exists, imported, deleted bool
		changes                   []func(T)
	}{
		"Deleted":         {deleted: true},
		"Created":         {},
		"Adopted":         {exists: true, changes: []func(T){f.Adopt}},
		"AdoptedNoCreate": {exists: true, changes: []func(T){f.Adopt, f.Policies(observe, update)}},
		"Imported":        {exists: true, imported: true},
	} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.loseCreateAnswer(mg)
			second := s.NewGateway(emulator.Options{})
			s.Use(second)
			s.wantError(mg)
			if len(s.objectsAt(second)) != 0 {
				t.Error("the first create is not waited for")
			}
			// An object that appears now cannot be the first create's.
			s.Advance(time.Hour)
			if tc.exists {
				s.addByHandAt(second, f.Name)
			}
			if tc.imported {
				s.Edit(mg, f.ExternalName(s.objectAt(second, f.Name).id))
			}
			if tc.deleted {
				s.DeleteAndWait(mg)
			} else {
				s.Edit(mg, tc.changes...)
				s.SettleReady(mg)
			}
			s.WantEvents("LeftBehind", 1)
		})
	}
}

// replaceByEmptyGateway settles a resource, and puts an empty gateway with another ID at the endpoint.
func (s *Scenario[T]) replaceByEmptyGateway(mg T) (id string) {
	s.t.Helper()
	id = meta.GetExternalName(s.Settle(mg))
	s.Gateway.SetGatewayID("another")
	s.Gateway.Clear()
	return id
}

// wantLeftBehind checks that a resource keeps its ID, and that n objects are left and reported.
func (s *Scenario[T]) wantLeftBehind(mg T, id string, n int) {
	s.t.Helper()
	for range 2 {
		s.WantExternalName(s.WantRefused(mg, v1alpha1.ReasonGatewayChanged), id)
		if got := len(s.objects()); got != n {
			s.t.Errorf("%d objects are left, want %d", got, n)
		}
		s.WantEvents("LeftBehind", n)
	}
}

// An empty gateway shows its ID only in the answer to a create. That create is rolled back if the
// policies allow it, and its object is not owned until the gateway is accepted.
//
// contract: S36
func (f *Fixture[T]) replacedByEmptyGateway(t *testing.T) {
	for name, tc := range map[string]struct {
		mg   T
		left int
	}{
		"RolledBack": {mg: f.Resource()},
		"NoDelete":   {mg: f.Resource(f.Policies(observe, create, update)), left: 1},
	} {
		t.Run(name, func(t *testing.T) {
			s := f.Start(t, tc.mg)
			s.wantLeftBehind(tc.mg, s.replaceByEmptyGateway(tc.mg), tc.left)
			s.AcceptGateway()
			s.SettleReady(tc.mg)
		})
	}
}

// contract: S36
func (f *Fixture[T]) replacedByEmptyGatewayAndAnswerLost(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	id := s.replaceByEmptyGateway(mg)
	s.loseCreateAnswer(mg)
	s.wantLeftBehind(mg, id, 1)
}
