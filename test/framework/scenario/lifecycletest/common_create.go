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

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// A plain create is one POST, and nothing is written after it.
//
// contract: R1, R4, A10
func (f *Fixture[T]) createThenIdle(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	got := s.WantSuccess(mg)
	id, endpoint := s.object(f.Name).id, s.Gateway.Endpoint()
	s.WantExternalName(got, id)

	want := record.Baseline{Version: 1, ID: id, Endpoint: endpoint, GatewayID: s.Gateway.GatewayID()}
	if f.byHandle() {
		want.GatewayID, want.Owner = "", f.owner()
		s.wantOwner(id, f.owner())
		attempt := &record.Attempt{Version: 1, RequestedID: id, AbsentBefore: true, Endpoint: endpoint}
		if a, err := record.ReadAttempt(got); err != nil || !cmp.Equal(attempt, a) {
			t.Errorf("the create attempt is %+v, %v", a, err)
		}
	}
	if diff := cmp.Diff(want, s.baselineOf(got)); diff != "" {
		t.Errorf("baseline: -want, +got:\n%s", diff)
	}
	for range 10 {
		got = s.WantSuccess(mg)
		s.WantReady(got)
	}
	s.WantWrites(1)
	s.WantOrigin(got, v1alpha1.OriginCreated)
	s.wantReportedID(got, id)
	if at := s.statusOf(got).AtProvider.Endpoint; at != endpoint {
		t.Errorf("atProvider.endpoint is %q", at)
	}
}

// lostAnswers are the ways in which the answer to a successful create gets lost.
func lostAnswers() map[string]emulator.Fault {
	return map[string]emulator.Fault{
		"Cut":       emulator.Cut().After(),
		"Status500": emulator.Status(http.StatusInternalServerError, "Failed to create configuration").After(),
		"EmptyBody": emulator.EmptyBody().After(),
		"HTML":      emulator.HTML(http.StatusOK).After(),
	}
}

// The object of a create whose answer is lost is recovered, not created twice or left behind.
//
// contract: P1
func (f *Fixture[T]) lostAnswer(t *testing.T) {
	for name, fault := range lostAnswers() {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, fault))
			s.WantTransientError(mg)
			s.WantOrigin(s.SettleReady(mg), v1alpha1.OriginCreated)
			s.WantObjects(f.Name)
			s.wantPosts(1)
			s.DeleteAndWait(mg)
			s.WantObjects()
		})
		t.Run(name+"ThenDeleted", func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.FailCreate(mg, fault)
			s.DeleteAndWait(mg)
			s.WantObjects()
		})
	}
}

// If the provider dies during a create or a re-create, recovering the object also ends the runtime's
// pending create.
//
// contract: S11
func (f *Fixture[T]) providerDiesDuringCreate(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	for range 2 {
		s.loseCreateAnswer(mg)
		// A dead provider records no failure.
		s.Edit(mg, func(mg T) {
			meta.RemoveAnnotations(mg, meta.AnnotationKeyExternalCreateFailed, meta.AnnotationKeyExternalCreateSucceeded)
		})
		if got := s.SettleReady(mg); meta.ExternalCreateIncomplete(got) {
			t.Errorf("the create is still pending: %v", got.GetAnnotations())
		}
		s.deleteByHand(f.Name)
		s.Advance(time.Minute)
	}
}

// A resource that is deleted during a pending create waits until that can no longer take effect.
//
// contract: S33
func (f *Fixture[T]) deletedDuringPendingCreate(t *testing.T) {
	for name, again := range map[string]bool{"Create": false, "Recreate": true} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			if again {
				s.Settle(mg)
				s.deleteByHand(f.Name)
			}
			s.loseCreateRequest(mg)
			s.Delete(mg)
			s.wantError(mg)
			s.Advance(createDeadline)
			s.ReconcileUntilGone(mg)
		})
	}
}

// The status remembers a pending create whose annotation was removed.
//
// contract: S11, S33, R1, P1
func (f *Fixture[T]) attemptAnnotationRemoved(t *testing.T) {
	start := func(t *testing.T, fault emulator.Fault) (*Scenario[T], T) {
		t.Helper()
		mg := f.Resource(f.chosenHandle)
		s := f.Start(t, mg)
		s.FailCreate(mg, fault)
		s.Edit(mg, f.withoutAnnotations)
		return s, mg
	}
	for name, fault := range map[string]emulator.Fault{"CreatedThenDeleted": emulator.Cut().After(), "NotCreatedThenDeleted": emulator.Cut().Before()} {
		t.Run(name, func(t *testing.T) {
			s, mg := start(t, fault)
			s.Delete(mg)
			if !s.Kind.MayOwn(s.Get(mg)) {
				t.Error("the resource counts as owning nothing")
			}
			if fault.Phase == emulator.BeforeCommit {
				s.wantError(mg)
				s.Advance(createDeadline)
			}
			s.ReconcileUntilGone(mg)
			s.WantObjects()
		})
	}
	t.Run("Kept", func(t *testing.T) {
		s, mg := start(t, emulator.Cut().After())
		created := s.objects()[0]
		got := s.SettleReady(mg)
		s.wantReportedID(got, created.id)
		s.WantOrigin(got, v1alpha1.OriginCreated)
		s.WantObjects(created.name)
	})
	if !f.byHandle() {
		t.Run("Renamed", func(t *testing.T) {
			s, mg := start(t, emulator.Cut().After())
			s.Edit(mg, f.renamed(otherName))
			s.Settle(mg)
			s.WantObjects(otherName)
		})
	}
}

// The refusal of a second create says nothing about the first, which may still take effect.
//
// contract: S33
func (f *Fixture[T]) refusedDuringPendingCreate(t *testing.T) {
	codes := map[string]int{"Unauthorized": http.StatusUnauthorized, "Invalid": http.StatusBadRequest}
	if f.byHandle() {
		codes["Conflict"] = http.StatusConflict
	}
	for name, code := range codes {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.loseCreateRequest(mg)
			s.FailCreate(mg, emulator.Status(code, "no"))
			s.Delete(mg)
			s.wantKept(mg)
			s.createLate()
			s.Advance(createDeadline)
			s.ReconcileUntilGone(mg)
			s.WantObjects()
		})
	}
}

const createdEvent = "CreatedExternalResource"

// An eventCase says which events report how a resource came to own its object.
type eventCase[T resource.ModernManaged] struct {
	reason string
	mg     T
	before func(s *Scenario[T], mg T)
	want   map[event.Reason]int
}

func (f *Fixture[T]) runEventCases(t *testing.T, cases map[string]eventCase[T]) {
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Log(tc.reason)
			s := f.Start(t, tc.mg)
			tc.before(s, tc.mg)
			s.Settle(tc.mg)
			s.Settle(tc.mg)
			for _, reason := range []event.Reason{createdEvent, "Recreated", "Adopted", "Imported"} {
				s.WantEvents(reason, tc.want[reason])
			}
		})
	}
}

// loseRecreateAnswer deletes the settled object by hand, and loses the answer to its re-create.
func (s *Scenario[T]) loseRecreateAnswer(mg T) {
	s.t.Helper()
	s.Settle(mg)
	s.deleteByHand(s.f.Name)
	s.loseCreateAnswer(mg)
}

// A create is reported once, whether or not the gateway answered.
//
// contract: A8
func (f *Fixture[T]) createEvents(t *testing.T) {
	f.runEventCases(t, map[string]eventCase[T]{
		"Answered": {
			reason: "The runtime reports an acknowledged create.",
			mg:     f.Resource(), before: func(*Scenario[T], T) {},
			want: map[event.Reason]int{createdEvent: 1},
		},
		"Unanswered": {
			reason: "An unanswered create is reported when its object is found.",
			mg:     f.Resource(), before: (*Scenario[T]).loseCreateAnswer,
			want: map[event.Reason]int{createdEvent: 1},
		},
		"RecreateUnanswered": {
			reason: "So is an unanswered re-create.",
			mg:     f.Resource(), before: (*Scenario[T]).loseRecreateAnswer,
			want: map[event.Reason]int{createdEvent: 1, "Recreated": 1},
		},
	})
}
