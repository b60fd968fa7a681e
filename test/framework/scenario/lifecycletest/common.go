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
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// RunCommon runs the scenarios that apply to both identity schemes.
func (f *Fixture[T]) RunCommon(t *testing.T) {
	f = f.sharingRecording()
	t.Run("CreateThenIdle", f.createThenIdle)
	t.Run("LostAnswer", f.lostAnswer)
	t.Run("ProviderDiesDuringCreate", f.providerDiesDuringCreate)
	t.Run("DeletedDuringPendingCreate", f.deletedDuringPendingCreate)
	t.Run("AttemptAnnotationRemoved", f.attemptAnnotationRemoved)
	t.Run("RefusedDuringPendingCreate", f.refusedDuringPendingCreate)
	t.Run("CreateEvents", f.createEvents)
	t.Run("Drift", f.drift)
	t.Run("DeletedExternally", f.deletedExternally)
	t.Run("DeletedExternallyAgainAndAgain", f.deletedExternallyAgainAndAgain)
	t.Run("UnansweredRecreatesCount", f.unansweredRecreatesCount)
	t.Run("GatewayRewritesField", f.gatewayRewritesField)
	t.Run("ExternalNameIsImmutable", f.externalNameIsImmutable)
	t.Run("Rename", f.runRename)
	t.Run("BaselineRemoved", f.baselineRemoved)
	t.Run("NewerBaseline", f.newerBaseline)
	t.Run("UnreadableIsNotAbsent", f.unreadableIsNotAbsent)
	t.Run("DeleteAnswerLost", f.deleteAnswerLost)
	t.Run("EndpointChanged", f.endpointChanged)
	t.Run("DeletedViaAlias", f.deletedViaAlias)
	t.Run("RefusedWritesPause", f.refusedWritesPause)
	t.Run("WokenByFreeName", f.wokenByFreeName)
	t.Run("RefusedRecreate", f.refusedRecreate)
	t.Run("WaitsForConfig", f.waitsForConfig)
	t.Run("WokenDuringRefusal", f.wokenDuringRefusal)
	t.Run("ManagementPolicies", f.managementPolicies)
	t.Run("PolicySets", f.policySets)
}

// wantRepaired changes a settled object by hand, and checks that the provider restores it and
// records one event.
func (f *Fixture[T]) wantRepaired(t *testing.T, reason event.Reason, change func(s *Scenario[T])) (before, after object) {
	t.Helper()
	mg := f.Resource()
	s := f.Start(t, mg)
	s.Settle(mg)
	before = s.object(f.Name)
	s.Advance(time.Minute)
	change(s)
	got := s.SettleReady(mg)
	s.WantEvents(reason, 1)
	if n := s.Events.Count("Drifted") + s.Events.Count("Recreated"); n != 1 {
		t.Errorf("the repair is reported %d times", n)
	}
	s.WantObjects(f.Name)
	s.wantValue()
	after = s.object(f.Name)
	s.WantExternalName(got, after.id)
	if diff := cmp.Diff(before.field("metadata", "annotations"), after.field("metadata", "annotations")); diff != "" {
		t.Errorf("annotations: -before, +after:\n%s", diff)
	}
	return before, after
}

// contract: R4, S30
func (f *Fixture[T]) drift(t *testing.T) {
	f.wantRepaired(t, "Drifted", func(s *Scenario[T]) { s.editByHand(f.Name, f.setOtherValue) })
}

// contract: S30
func (f *Fixture[T]) deletedExternally(t *testing.T) {
	before, after := f.wantRepaired(t, "Recreated", func(s *Scenario[T]) { s.deleteByHand(f.Name) })
	if (before.id == after.id) != f.byHandle() {
		t.Errorf("the ID was %q and is %q", before.id, after.id)
	}
}

// After three re-creates in a row the provider pauses.
//
// contract: S30
func (f *Fixture[T]) deletedExternallyAgainAndAgain(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.Settle(mg)
	for range 3 {
		s.deleteByHand(f.Name)
		s.SettleReady(mg)
	}
	s.deleteByHand(f.Name)
	got := s.WantRefused(mg, v1alpha1.ReasonRefused)
	s.WantCondition(got, v1alpha1.TypeContested, corev1.ConditionTrue, "control plane")
	s.WantObjects()

	s.Advance(11 * time.Minute)
	s.wantNotTrue(s.SettleReady(mg), v1alpha1.TypeContested)
	s.WantEvents("Recreated", 4)
}

// Re-creates count towards that pause even if none is answered.
//
// contract: S30
func (f *Fixture[T]) unansweredRecreatesCount(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.Settle(mg)
	for range 3 {
		s.deleteByHand(f.Name)
		s.loseCreateAnswer(mg)
		s.SettleReady(mg)
	}
	s.deleteByHand(f.Name)
	s.WantRefused(mg, v1alpha1.ReasonRefused)
}

// The provider gives up after three updates that do not stick.
func (f *Fixture[T]) gatewayRewritesField(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.Settle(mg)
	s.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodGet, Kind: f.Collection}, emulator.Rewrite(f.setOtherValue)))
	s.Gateway.ResetJournal()
	s.ReconcileTimes(7, mg)
	got := s.WantRefused(mg, v1alpha1.ReasonRefused)
	s.WantCondition(got, v1alpha1.TypeContested, corev1.ConditionTrue, strings.Join(f.Field, "."))
	s.WantWrites(3)
	s.Gateway.ClearFaults()
	s.SettleReady(mg)
}

// contract: R1
func (f *Fixture[T]) externalNameIsImmutable(t *testing.T) {
	mg := f.Resource(f.chosenHandle)
	s := f.Start(t, mg)
	id := meta.GetExternalName(s.SettleReady(mg))
	handmade := s.addByHand("other")
	s.Edit(mg, f.ExternalName(handmade.id))
	s.Gateway.ResetJournal()
	s.WantRefused(mg, v1alpha1.ReasonImmutableField)
	if n := s.Gateway.Count(emulator.Match{}); n != 0 {
		t.Errorf("%d requests to the gateway", n)
	}
	s.Edit(mg, func(mg T) { meta.RemoveAnnotations(mg, meta.AnnotationKeyExternalName) })
	s.WantExternalName(s.SettleReady(mg), id)

	s.Edit(mg, f.ExternalName(handmade.id))
	s.DeleteAndWait(mg)
	s.wantOnly(handmade)
}

// A baseline that is removed or overwritten is restored from the status, also for a deletion.
//
// contract: R1, P1, S17, A11
func (f *Fixture[T]) baselineRemoved(t *testing.T) {
	for name, change := range map[string]func(T){"AllAnnotations": f.withoutAnnotations, "Overwritten": f.baseline(record.Baseline{ID: "nope"})} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource(f.chosenHandle)
			s := f.Start(t, mg)
			id := meta.GetExternalName(s.Settle(mg))
			s.Gateway.ResetJournal()
			s.Edit(mg, change)
			got := s.SettleReady(mg)
			s.WantExternalName(got, id)
			if b := s.baselineOf(got); b.ID != id {
				t.Errorf("the baseline names %q, want %q", b.ID, id)
			}
			s.WantWrites(0)
			s.Edit(mg, change)
			s.DeleteAndWait(mg)
			s.WantObjects()
		})
	}
}

// A baseline of a later release blocks all writes.
//
// contract: S17
func (f *Fixture[T]) newerBaseline(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	id := meta.GetExternalName(s.Settle(mg))
	s.Edit(mg, func(mg T) {
		meta.AddAnnotations(mg, map[string]string{v1alpha1.AnnotationBaseline: `{"v":2,"id":"` + id + `"}`})
	})
	s.WantRefused(mg, v1alpha1.ReasonNewerBaseline)
	s.Delete(mg)
	s.wantKept(mg)
	s.WantObjects(f.Name)
}

// contract: S31, S33
func (f *Fixture[T]) unreadableIsNotAbsent(t *testing.T) {
	for name, fault := range map[string]emulator.Fault{
		"403":      emulator.Denied(http.StatusForbidden),
		"404HTML":  emulator.HTML(http.StatusNotFound),
		"500":      emulator.Status(http.StatusInternalServerError, "boom"),
		"Redirect": emulator.Redirect("/login"),
		"Cut":      emulator.Cut().Before(),
	} {
		t.Run(name, func(t *testing.T) {
			mg := f.Resource()
			s := f.Start(t, mg)
			s.Settle(mg)
			s.Gateway.ResetJournal()
			stop := s.Gateway.Inject(emulator.Always(emulator.Match{}, fault))
			got := s.WantTransientError(mg)
			s.WantCondition(got, xpv2.TypeReady, corev1.ConditionTrue)
			s.WantCondition(got, xpv2.TypeSynced, corev1.ConditionFalse)
			s.Delete(mg)
			s.wantKept(mg)
			s.WantWrites(0)
			stop()
			s.ReconcileUntilGone(mg)
			s.WantObjects()
		})
	}
}

// contract: S33
func (f *Fixture[T]) deleteAnswerLost(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.Settle(mg)
	s.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, emulator.Cut().After()))
	s.DeleteAndWait(mg)
	s.WantObjects()
}

// A new endpoint that has the object is the same gateway. At a new endpoint that lacks the object,
// nothing is created until the endpoint is accepted.
//
// contract: P1, S36
func (f *Fixture[T]) endpointChanged(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.Settle(mg)
	former := func(b *record.Baseline) { b.Endpoint = unusedEndpoint }
	s.editBaseline(mg, former)
	if b := s.baselineOf(s.SettleReady(mg)); b.Endpoint != s.Gateway.Endpoint() {
		t.Errorf("the baseline keeps the endpoint %q", b.Endpoint)
	}

	s.editBaseline(mg, former)
	s.deleteByHand(f.Name)
	s.WantRefused(mg, v1alpha1.ReasonGatewayChanged)
	s.AcceptGateway()
	s.SettleReady(mg)
}

// contract: S32, S33
func (f *Fixture[T]) deletedViaAlias(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.SettleReady(mg)
	s.useAlias()
	s.DeleteAndWait(mg)
	s.WantObjects()
}
