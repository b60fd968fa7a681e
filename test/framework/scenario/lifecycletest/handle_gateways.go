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

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// An object whose owner annotation was removed is not taken or deleted by a rival that uses another
// endpoint of the gateway.
//
// contract: R2, S12, A5
func (f *Fixture[T]) ownerRemovedAndRivalViaAlias(t *testing.T) {
	for name, way := range map[string]func(s *Scenario[T]) func(T){
		"Named":    func(*Scenario[T]) func(T) { return func(T) {} },
		"Takeover": func(*Scenario[T]) func(T) { return f.Adopt },
		"Baseline": func(s *Scenario[T]) func(T) {
			return f.baseline(record.Baseline{ID: f.Name, Endpoint: s.aliasEndpoint()})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := f.Start(t)
			mg, rival := f.Resource(f.ExternalName(f.Name), f.createdAt(later)), f.rival(f.ExternalName(f.Name), way(s))
			s.Add(mg, rival)
			s.Settle(mg)
			s.SetOwner(f.Name, "")
			s.Restart()
			for range 2 {
				s.viaAlias(func() { s.WantRefused(rival, v1alpha1.ReasonConflict) })
				s.SettleReady(mg)
			}
			s.wantOwner(f.Name, f.owner())
			s.SetOwner(f.Name, "")
			s.useAlias()
			s.DeleteAndWait(rival)
			s.WantObjects(f.Name)
		})
	}
}

// The owner keeps such an object at any endpoint of the gateway, and deletes it there.
//
// contract: R2, S12, S32
func (f *Fixture[T]) ownerRemovedAndOwnerViaAlias(t *testing.T) {
	keptOrDeleted(t, func(t *testing.T, deleted bool) {
		mg := f.Resource()
		s := f.Start(t, mg)
		s.Settle(mg)
		s.SetOwner(f.Name, "")
		s.Restart()
		s.useAlias()
		if deleted {
			s.DeleteAndWait(mg)
			s.WantObjects()
			return
		}
		s.SettleReady(mg)
		s.wantOwner(f.Name, f.owner())
	})
}

func keptOrDeleted(t *testing.T, run func(t *testing.T, deleted bool)) {
	t.Run("Kept", func(t *testing.T) { run(t, false) })
	t.Run("Deleted", func(t *testing.T) { run(t, true) })
}

// At another endpoint, only the creation time in the status identifies such an object.
//
// contract: R2
func (f *Fixture[T]) ownerRemovedAndCreationTimeLost(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.Settle(mg)
	s.patchStatus(mg, fields{"atProvider": fields{"creationStamp": nil}})
	s.SetOwner(f.Name, "")
	s.useAlias()
	s.WantRefused(mg, v1alpha1.ReasonGatewayChanged)
	s.wantOwner(f.Name, "")
}

// A rival's own gateway can report the right second as the creation time, but not the microsecond.
//
// contract: R2, S12, A5
func (f *Fixture[T]) ownerRemovedAndCreationTimeGuessed(t *testing.T) {
	named := f.ExternalName(f.Name)
	mg, rival := f.Resource(named), f.rival(named, f.baseline(record.Baseline{ID: f.Name, Endpoint: unusedEndpoint}))
	s := f.Start(t, mg, rival)
	owner := s.Settle(mg)
	s.EditStatus(rival, func(rival T) { statusField(rival).Set(statusField(owner)) })
	guess := metav1.NewMicroTime(s.statusOf(owner).AtProvider.CreationStamp.Add(time.Microsecond))
	s.patchStatus(rival, fields{"atProvider": fields{"endpoint": unusedEndpoint, "creationStamp": guess}})
	s.SetOwner(f.Name, "")
	s.useAlias()
	s.WantRefused(rival, v1alpha1.ReasonConflict)
	s.wantOwner(f.Name, "")
}

// Owning a handle at another gateway blocks neither a create nor a re-create here.
//
// contract: R2, S12, S30, A5
func (f *Fixture[T]) sameHandleAtAnotherGateway(t *testing.T) {
	mg, rival := f.Resource(f.ExternalName(f.Name), f.createdAt(later)), f.rival(f.ExternalName(f.Name))
	s := f.Start(t, mg, rival)
	s.Use(s.NewGateway(emulator.Options{}))
	s.Settle(rival)
	s.Use(s.Gateway)
	s.Advance(time.Minute)
	s.SettleReady(mg)
	s.wantOwner(f.Name, f.owner())

	s.deleteByHand(f.Name)
	s.Restart()
	s.SettleReady(mg)
}

// A pending create at a gateway that the provider config no longer leads to is reported once.
//
// contract: S33
func (f *Fixture[T]) handleMovedDuringPendingCreate(t *testing.T) {
	for name, tc := range map[string]struct {
		exists, deleted bool
		changes         []func(T)
	}{
		"Deleted":         {deleted: true},
		"Created":         {},
		"Adopted":         {exists: true, changes: []func(T){f.Adopt}},
		"AdoptedNoCreate": {exists: true, changes: []func(T){f.Adopt, f.Policies(observe, update)}},
	} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.loseCreateAnswer(mg)
			second := s.NewGateway(emulator.Options{})
			s.Use(second)
			if tc.exists {
				s.addByHandAt(second, f.Name)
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

// An unanswered re-create whose object was recovered is no longer pending when the resource moves.
//
// contract: S33, A8
func (f *Fixture[T]) recreatedThenMoved(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.loseRecreateAnswer(mg)
	s.SettleReady(mg)
	s.Use(s.NewGateway(emulator.Options{}))
	s.AcceptGateway()
	s.SettleReady(mg)
	s.WantEvents("LeftBehind", 0)
}

// Accepting a new endpoint does not take back an object that another cluster has taken over.
//
// contract: R2, S36
func (f *Fixture[T]) foreignOwnerViaAlias(t *testing.T) {
	mg := f.Resource(f.Adopt)
	s := f.Start(t, mg)
	s.Settle(mg)
	s.SetOwner(f.Name, foreignOwner)
	s.useAlias()
	s.AcceptGateway()
	for range 3 {
		s.WantRefused(mg, v1alpha1.ReasonConflict, v1alpha1.AnnotationBaseline, "Takeover")
	}
	s.wantOwner(f.Name, foreignOwner)
}

// Another gateway's object with the same handle is not overwritten until that gateway is accepted.
//
// contract: S36, A11
func (f *Fixture[T]) handmadeAtAnotherGateway(t *testing.T) {
	mg := f.Resource(f.ExternalName(f.Name))
	s := f.Start(t, mg)
	s.Settle(mg)
	s.Advance(time.Second)
	second := s.NewGateway(emulator.Options{})
	s.addByHandAt(second, f.Name)
	s.Use(second)
	for range 3 {
		s.WantRefused(mg, v1alpha1.ReasonGatewayChanged)
	}
	if n := second.Writes(); n != 0 {
		t.Errorf("%d writes to a gateway that was not accepted", n)
	}
	s.AcceptGateway()
	s.SettleReady(mg)
}

// Nothing is written to a gateway that has replaced the first one at its endpoint, until it is
// accepted. Only its plans show that it is another gateway.
//
// contract: S36, A11
func (f *Fixture[T]) gatewayReplaced(t *testing.T) {
	for name, handmade := range map[string]bool{"Absent": false, "Handmade": true} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.learnGatewayID()
			s.SettleReady(mg)
			s.Gateway.SetGatewayID("another")
			s.deleteByHand(f.Name)
			if handmade {
				s.addByHand(f.Name)
			}
			s.Gateway.ResetJournal()
			s.WantRefused(mg, v1alpha1.ReasonGatewayChanged)
			s.WantWrites(0)
			if !handmade {
				s.AcceptGateway()
				s.SettleReady(mg)
			}
		})
	}
}

// While the object is absent and the gateway's ID cannot be read, Applied is unknown.
//
// contract: A1, S36
func (f *Fixture[T]) gatewayIDUnreadable(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.learnGatewayID()
	s.SettleReady(mg)
	s.deleteByHand(f.Name)
	s.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodGet, Kind: emulator.SubscriptionPlans}, emulator.Status(http.StatusInternalServerError, "no")))
	s.WantCondition(s.wantError(mg), v1alpha1.TypeApplied, corev1.ConditionUnknown)
	s.SettleReady(mg)
}

// A cached read from one gateway is not recorded with the ID of its replacement.
//
// contract: S36
func (f *Fixture[T]) cachedReadOfReplacedGateway(t *testing.T) {
	mg := f.Resource()
	s := f.StartWith(t, scenario.Options{DriftInterval: time.Minute}, mg)
	first := s.Gateway.GatewayID()
	s.learnGatewayID()
	s.Settle(mg)
	s.deleteByHand(f.Name)
	s.Advance(time.Second)
	// The cache still has the object.
	s.WantReady(s.WantSuccess(mg))
	s.WantObjects()

	s.Gateway.SetGatewayID("another")
	s.learnGatewayID()
	s.WantRefused(mg, v1alpha1.ReasonGatewayChanged)

	s.Gateway.SetGatewayID(first)
	s.learnGatewayID()
	s.SettleReady(mg)
}
