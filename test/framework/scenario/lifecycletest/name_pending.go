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
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// runPendingCreates runs the scenarios of one resource whose create has an unknown outcome.
func (f *Fixture[T]) runPendingCreates(t *testing.T) {
	t.Run("LostAnswerThenRenamed", f.lostAnswerThenRenamed)
	t.Run("RenamedDuringPendingCreate", f.renamedDuringPendingCreate)
	t.Run("RenamedAndDeletedDuringPendingCreate", f.renamedAndDeletedDuringPendingCreate)
	t.Run("AdoptsAnotherDuringPendingCreate", f.adoptsAnotherDuringPendingCreate)
	t.Run("DeletedDuringLateRecreate", f.deletedDuringLateRecreate)
	t.Run("NameTakenDuringDeletion", f.nameTakenDuringDeletion)
	t.Run("UnsentCreateIsNotInStatus", f.unsentCreateIsNotInStatus)
	t.Run("CreateIsNotSentWithoutStatus", f.createIsNotSentWithoutStatus)
	t.Run("HandmadeLongAfterPendingCreate", f.handmadeLongAfterPendingCreate)
	t.Run("PendingCreateFromBackup", f.pendingCreateFromBackup)
}

// contract: P1
func (f *Fixture[T]) lostAnswerThenRenamed(t *testing.T) {
	for name, fault := range lostAnswers() {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.FailCreate(mg, fault)
			s.Edit(mg, f.renamed(otherName))
			s.SettleReady(mg)
			s.WantObjects(otherName)
		})
	}
}

// The first name is remembered while its create may take effect, also if the endpoint changes.
//
// contract: P1, S11, S33
func (f *Fixture[T]) renamedDuringPendingCreate(t *testing.T) {
	start := func(t *testing.T) (*Scenario[T], T) {
		t.Helper()
		mg := f.Resource()
		s := f.Start(t, mg)
		s.loseCreateRequest(mg)
		s.Edit(mg, f.renamed(otherName))
		return s, mg
	}
	t.Run("SameEndpoint", func(t *testing.T) {
		s, mg := start(t)
		s.wantError(mg)
		s.wantError(mg)
		s.WantObjects()
		late := s.addByHand(f.Name)
		s.WantExternalName(s.SettleReady(mg), late.id)
		s.WantObjects(otherName)
		s.reconcileForMinutes(5, mg)
		s.DeleteAndWait(mg)
		s.WantObjects()
	})
	t.Run("Alias", func(t *testing.T) {
		s, mg := start(t)
		s.useAlias()
		s.ReconcileTimes(2, mg)
		s.createLate()
		s.reconcileForMinutes(5, mg)
		s.DeleteAndWait(mg)
		s.WantObjects()
	})
}

func (s *Scenario[T]) reconcileForMinutes(n int, mg T) {
	s.t.Helper()
	for range n {
		s.ReconcileTimes(1, mg)
		s.Advance(time.Minute)
	}
}

// A resource that is renamed and deleted waits for its first create, and spares the object that has
// its new name.
//
// contract: S33, P1
func (f *Fixture[T]) renamedAndDeletedDuringPendingCreate(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.loseCreateRequest(mg)
	handmade := s.addByHand(otherName)
	s.Edit(mg, f.renamed(otherName))
	s.Delete(mg)
	s.wantError(mg)
	s.createLate()
	s.ReconcileUntilGone(mg)
	s.wantOnly(handmade)
}

// A pending create is not forgotten when the resource asks to adopt or import another object.
//
// contract: P1, S11, S33
func (f *Fixture[T]) adoptsAnotherDuringPendingCreate(t *testing.T) {
	for name, tc := range map[string]struct {
		fault    emulator.Fault
		imported bool
	}{
		"AdoptCreatedLate":  {fault: emulator.Cut().Before()},
		"AdoptCreated":      {fault: emulator.Cut().After()},
		"ImportCreatedLate": {fault: emulator.Cut().Before(), imported: true},
		"ImportCreated":     {fault: emulator.Cut().After(), imported: true},
	} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource(f.Adopt)
			s := f.Start(t, mg)
			handmade := s.addByHand(otherName)
			s.Advance(time.Hour)
			s.FailCreate(mg, tc.fault)
			s.Edit(mg, f.renamed(otherName))
			if tc.imported {
				s.Edit(mg, f.ExternalName(handmade.id))
			}
			s.ReconcileTimes(3, mg)
			if !slices.Contains(s.names(), f.Name) {
				s.createLate()
			}
			s.reconcileForMinutes(10, mg)
			s.DeleteAndWait(mg)
			if slices.Contains(s.names(), f.Name) {
				t.Errorf("%s is left behind", f.Name)
			}
		})
	}
}

// A re-create that takes effect after the resource was deleted leaves nothing behind.
//
// contract: S33, P1, S11
func (f *Fixture[T]) deletedDuringLateRecreate(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.Settle(mg)
	s.deleteByHand(f.Name)
	s.Advance(time.Minute)
	s.loseCreateRequest(mg)
	s.Delete(mg)
	s.wantError(mg)
	s.createLate()
	s.ReconcileUntilGone(mg)
	s.WantObjects()
}

// Once the object of an unanswered create is deleted, a new object with its name belongs to someone
// else, even if the resource still has its finalizer.
//
// contract: S33, A11
func (f *Fixture[T]) nameTakenDuringDeletion(t *testing.T) {
	for name, again := range map[string]bool{"Create": false, "Recreate": true} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			if again {
				s.Settle(mg)
				s.deleteByHand(f.Name)
				s.Advance(time.Minute)
			}
			s.loseCreateAnswer(mg)
			s.Delete(mg)
			for n := 0; n < 3 && len(s.objects()) > 0; n++ {
				s.ReconcileTimes(1, mg)
			}
			handmade := s.addByHand(f.Name)
			s.ReconcileUntilGone(mg)
			s.wantOnly(handmade)
		})
	}
}

func (s *Scenario[T]) wantNoCreateSent(got T) {
	s.t.Helper()
	if a := s.statusOf(got).CreateAttempt; a != nil {
		s.t.Errorf("the status has a create attempt: %+v", a)
	}
	s.WantObjects()
}

// A create that cannot be stored as pending is neither sent nor recorded in the status.
//
// contract: P1, S11
func (f *Fixture[T]) unsentCreateIsNotInStatus(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.RefuseWrites(func() bool { return true })
	s.reconcileForMinutes(3, mg)
	s.RefuseWrites(nil)
	s.wantNoCreateSent(s.Get(mg))
	s.SettleReady(mg)
	s.wantValue()
}

// A create that cannot be recorded in the status is not sent, and an object that is then made by
// hand is not mistaken for its result.
//
// contract: P1, S11, A11
func (f *Fixture[T]) createIsNotSentWithoutStatus(t *testing.T) {
	for name, edited := range map[string]bool{"Edited": true, "Refused": false} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			stop := s.Intercept(interceptor.Funcs{
				SubResourcePatch: func(ctx context.Context, c client.Client, sub string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
					if !edited {
						return errors.New("refused")
					}
					s.Edit(mg, func(mg T) { mg.SetLabels(map[string]string{"some": "label"}) }) //nolint:contextcheck // The user's edit is not part of the request.
					return c.SubResource(sub).Patch(ctx, o, p, opts...)
				},
			})
			s.wantNoCreateSent(s.wantError(mg))
			stop()
			s.wantLeftAlone(mg, s.addByHand(f.Name))
		})
	}
}

// An object that was made a day after a lost create request is not that create's result.
//
// contract: P1, S11, A11
func (f *Fixture[T]) handmadeLongAfterPendingCreate(t *testing.T) {
	start := func(t *testing.T, mg T) (*Scenario[T], object) {
		t.Helper()
		s := f.Start(t, mg)
		s.loseCreateRequest(mg)
		return s, s.addByHandDuringDowntime()
	}
	keptOrDeleted(t, func(t *testing.T, deleted bool) {
		mg := f.Resource()
		s, handmade := start(t, mg)
		if deleted {
			s.DeleteAndWait(mg)
		} else {
			s.ReconcileTimes(3, mg)
		}
		s.wantOnly(handmade)
	})
	t.Run("Adopted", func(t *testing.T) {
		mg := f.Resource(f.Adopt)
		s, _ := start(t, mg)
		s.WantOrigin(s.Settle(mg), v1alpha1.OriginAdopted)
	})
}

// addByHandDuringDowntime stops the provider for two days, and makes the object after the first.
func (s *Scenario[T]) addByHandDuringDowntime() object {
	s.t.Helper()
	s.Advance(24 * time.Hour)
	handmade := s.addByHand(s.f.Name)
	s.Advance(24 * time.Hour)
	s.Restart()
	return handmade
}

// Nor is such an object the result of a pending create that comes back from a backup.
//
// contract: P1, S11, A11
func (f *Fixture[T]) pendingCreateFromBackup(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.loseCreateAnswer(mg)
	restored := f.Resource(f.annotationsOf(s.Get(mg)))
	s.Settle(mg)
	s.DeleteAndWait(mg)
	handmade := s.addByHandDuringDowntime()

	restored.SetUID("uid-restored")
	f.createdAt(s.Now().Unix())(restored)
	s.Add(restored)
	s.ReconcileTimes(3, restored)
	s.wantOnly(handmade)
	s.DeleteAndWait(restored)
	s.wantOnly(handmade)
}
