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
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// WantReady checks that a resource is ready, synced, applied and deployed.
func (s *Scenario[T]) WantReady(got T) {
	s.t.Helper()
	for _, typ := range []xpv2.ConditionType{xpv2.TypeReady, xpv2.TypeSynced, v1alpha1.TypeApplied} {
		s.WantCondition(got, typ, corev1.ConditionTrue)
	}
	st, name := s.statusOf(got), meta.GetExternalName(got)
	if named := name == st.AtProvider.ID || slices.Contains(s.baselineOf(got).FormerIDs, name); !st.Deployed || !named {
		s.t.Errorf("deployed is %t, the external name is %q and atProvider.id is %q", st.Deployed, meta.GetExternalName(got), st.AtProvider.ID)
	}
}

// SettleReady settles a resource, and checks that it is ready.
func (s *Scenario[T]) SettleReady(mg T) T {
	s.t.Helper()
	got := s.Settle(mg)
	s.WantReady(got)
	return got
}

// WantCondition checks the status of a condition, and that its message has the fragments.
func (s *Scenario[T]) WantCondition(got T, typ xpv2.ConditionType, want corev1.ConditionStatus, fragments ...string) {
	s.t.Helper()
	c := got.GetCondition(typ)
	if c.Status != want {
		s.t.Errorf("%s is %s, want %s: %s %s", typ, c.Status, want, c.Reason, c.Message)
	}
	for _, fragment := range fragments {
		if !strings.Contains(c.Message, fragment) {
			s.t.Errorf("the message of %s lacks %q: %s", typ, fragment, c.Message)
		}
	}
}

func (s *Scenario[T]) wantNotTrue(got T, typ xpv2.ConditionType) {
	s.t.Helper()
	if got.GetCondition(typ).Status == corev1.ConditionTrue {
		s.t.Errorf("%s is True", typ)
	}
}

// WantSuccess reconciles once, and ends the test if that fails.
func (s *Scenario[T]) WantSuccess(mg T) T {
	s.t.Helper()
	got, err := s.Reconcile(mg)
	framework.Must(s.t, err)
	return got
}

// WantRefused reconciles once, and checks that the resource is blocked for the given reason.
func (s *Scenario[T]) WantRefused(mg T, reason xpv2.ConditionReason, fragments ...string) T {
	s.t.Helper()
	got, err := s.Reconcile(mg)
	if !scheduling.IsBlocked(err) {
		s.t.Errorf("not a refusal: %v", err)
	}
	s.WantCondition(got, v1alpha1.TypeApplied, corev1.ConditionFalse, fragments...)
	if c := got.GetCondition(v1alpha1.TypeApplied); c.Reason != reason {
		s.t.Errorf("the reason of Applied is %s, want %s: %s", c.Reason, reason, c.Message)
	}
	s.wantNotTrue(got, xpv2.TypeReady)
	return got
}

// WantTransientError reconciles once, and checks that this fails with an error that is retried.
func (s *Scenario[T]) WantTransientError(mg T) T {
	s.t.Helper()
	got, err := s.Reconcile(mg)
	if err == nil || scheduling.IsBlocked(err) {
		s.t.Fatalf("got error %v, want a transient error", err)
	}
	return got
}

// wantError reconciles once, and checks that this fails and leaves the resource in place.
func (s *Scenario[T]) wantError(mg T) T {
	s.t.Helper()
	got, err := s.Reconcile(mg)
	if err == nil || !s.Exists(mg) {
		s.t.Fatalf("%s: got error %v, want an error and the resource kept", mg.GetUID(), err)
	}
	return got
}

// wantDenied reconciles n times, and checks that the resource does not get an object.
func (s *Scenario[T]) wantDenied(n int, mg T) {
	s.t.Helper()
	for range n {
		if s.statusOf(s.wantError(mg)).Deployed {
			s.t.Errorf("%s is deployed", mg.GetUID())
		}
	}
}

// wantKept reconciles a deleted resource once, and checks that it keeps its finalizer.
func (s *Scenario[T]) wantKept(mg T) {
	s.t.Helper()
	if _, err := s.Reconcile(mg); !s.Exists(mg) {
		s.t.Fatalf("the finalizer was removed too early: %v", err)
	}
}

// WantNothingOwned checks that the resource could be deleted without asking the gateway.
func (s *Scenario[T]) WantNothingOwned(got T) {
	s.t.Helper()
	if s.Kind.MayOwn(got) {
		s.t.Errorf("%s may own an object", got.GetUID())
	}
}

// WantObjects checks the sorted handles or unique names at the first gateway.
func (s *Scenario[T]) WantObjects(names ...string) {
	s.t.Helper()
	if got := s.names(); !slices.Equal(got, names) {
		s.t.Errorf("the gateway has %q, want %q", got, names)
	}
}

// wantOnly checks that the gateway has one object, and that it has not changed.
func (s *Scenario[T]) wantOnly(was object) {
	s.t.Helper()
	s.WantObjects(was.name)
	if diff := cmp.Diff(was.doc, s.object(was.name).doc); diff != "" {
		s.t.Errorf("%s changed: -before, +after:\n%s", was.name, diff)
	}
}

// wantValue checks that the fixture's object is as Resource asks, and not as a rival does.
func (s *Scenario[T]) wantValue() {
	s.t.Helper()
	if got := s.object(s.f.Name).field(s.f.Field...); got != s.f.Value {
		s.t.Errorf("%v is %v, want %v", s.f.Field, got, s.f.Value)
	}
}

func (s *Scenario[T]) wantOwner(handle, want string) {
	s.t.Helper()
	if got := s.object(handle).owner; got != want {
		s.t.Errorf("the owner of %s is %q, want %q", handle, got, want)
	}
}

// WantWrites checks the number of writes to the first gateway since its journal was reset.
func (s *Scenario[T]) WantWrites(want int) {
	s.t.Helper()
	if got := s.Gateway.Writes(); got != want {
		s.t.Errorf("%d writes to the gateway, want %d", got, want)
	}
}

func (s *Scenario[T]) wantPosts(want int) {
	s.t.Helper()
	if got := s.posts(); got != want {
		s.t.Errorf("%d POSTs, want %d", got, want)
	}
}

// WantEvents checks the number of events with a reason.
func (s *Scenario[T]) WantEvents(reason event.Reason, want int) {
	s.t.Helper()
	if got := s.Events.Messages(reason); len(got) != want {
		s.t.Errorf("%d events %s, want %d: %q", len(got), reason, want, got)
	}
}

// WantExternalName checks the external name.
func (s *Scenario[T]) WantExternalName(got T, want string) {
	s.t.Helper()
	if name := meta.GetExternalName(got); name != want {
		s.t.Errorf("the external name is %q, want %q", name, want)
	}
}

// WantOrigin checks status.atProvider.origin.
func (s *Scenario[T]) WantOrigin(got T, want v1alpha1.Origin) {
	s.t.Helper()
	if origin := s.statusOf(got).AtProvider.Origin; origin != want {
		s.t.Errorf("the origin is %q, want %q", origin, want)
	}
}

func (s *Scenario[T]) wantReportedID(got T, want string) {
	s.t.Helper()
	if id := s.statusOf(got).AtProvider.ID; id != want {
		s.t.Errorf("atProvider.id of %s is %q, want %q", got.GetUID(), id, want)
	}
}

func (s *Scenario[T]) wantNotDeployed(got T) {
	s.t.Helper()
	if s.statusOf(got).Deployed {
		s.t.Errorf("%s is deployed", got.GetUID())
	}
}

func (s *Scenario[T]) wantAdoptionsCounted(want int) {
	s.t.Helper()
	if got := s.Counter("apiplatform_adoptions_total", s.Kind.GroupVersionKind.Kind); got != float64(want) {
		s.t.Errorf("%v adoptions are counted, want %d", got, want)
	}
}
