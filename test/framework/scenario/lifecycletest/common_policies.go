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
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// startWithExisting starts with an object that was made by hand, and a resource whose external name
// is that object's.
func (f *Fixture[T]) startWithExisting(t *testing.T, changes ...func(T)) (*Scenario[T], T, object) {
	t.Helper()
	s, name := f.Start(t), f.Name
	if f.byHandle() {
		name = "existing"
	}
	existing := s.addByHand(name)
	mg := f.Resource(append(changes, f.ExternalName(existing.id))...)
	s.Add(mg)
	return s, mg, existing
}

// wantObservedDrift reconciles an observe-only resource whose object differs from its spec.
func (s *Scenario[T]) wantObservedDrift(mg T, id string) T {
	s.t.Helper()
	got := s.WantSuccess(mg)
	s.WantCondition(got, xpv2.TypeReady, corev1.ConditionTrue)
	s.WantCondition(got, v1alpha1.TypeDrifted, corev1.ConditionTrue, strings.Join(s.f.Field, "."))
	s.WantKStatus(got, kstatus.CurrentStatus)
	s.wantReportedID(got, id)
	s.wantNotDeployed(got)
	s.WantWrites(0)
	return got
}

// contract: S34
func (f *Fixture[T]) managementPolicies(t *testing.T) {
	t.Run("ObserveOnly", func(t *testing.T) {
		mg := f.Resource(f.Policies(observe))
		s := f.Start(t, mg)
		got, _ := s.Reconcile(mg)
		s.wantNotTrue(got, xpv2.TypeReady)
		s.WantWrites(0)
		if !f.byHandle() {
			s.wantObservedDrift(mg, s.addByHand(f.Name).id)
		}
	})
	t.Run("ObserveOnlyThenAll", func(t *testing.T) {
		s, mg, existing := f.startWithExisting(t, f.Policies(observe))
		if c := s.wantObservedDrift(mg, existing.id).GetCondition(v1alpha1.TypeDrifted); strings.Contains(c.Message, "owner") {
			t.Errorf("a missing owner annotation counts as drift, although it cannot be set: %s", c.Message)
		}
		s.Edit(mg, f.Policies(xpv2.ManagementActionAll))
		s.SettleReady(mg)
		if f.byHandle() {
			s.wantOwner(existing.id, f.owner())
		}
	})
	t.Run("NoCreate", func(t *testing.T) {
		mg := f.Resource(f.Policies(observe, update))
		s := f.Start(t, mg)
		s.WantCondition(s.WantSuccess(mg), xpv2.TypeReady, corev1.ConditionFalse, "managementPolicies")
		s.WantWrites(0)
	})
	t.Run("NoCreateAdopts", func(t *testing.T) {
		mg := f.Resource(f.Adopt, f.Policies(observe, update))
		s := f.Start(t, mg)
		s.addByHand(f.Name)
		s.SettleReady(mg)
	})
	t.Run("NoUpdate", func(t *testing.T) {
		mg := f.Resource(f.Policies(observe, create, remove))
		s := f.Start(t, mg)
		s.Settle(mg)
		s.Edit(mg, f.Change)
		s.WantCondition(s.WantSuccess(mg), v1alpha1.TypeDrifted, corev1.ConditionTrue)
		s.WantWrites(1)
	})
	t.Run("NoDelete", func(t *testing.T) {
		mg := f.Resource(f.Policies(observe, create, update))
		s := f.Start(t, mg)
		s.Settle(mg)
		s.DeleteAndWait(mg)
		s.WantObjects(f.Name)
	})
	t.Run("ObserveAndDelete", func(t *testing.T) {
		s, mg, _ := f.startWithExisting(t, f.Policies(observe, remove))
		s.Settle(mg)
		s.DeleteAndWait(mg)
		s.WantObjects()
	})
}

// Each set of management policies allows its writes and no others.
//
// contract: S34
func (f *Fixture[T]) policySets(t *testing.T) {
	for name, set := range scenario.PolicySets() {
		t.Run(name+"/Absent", func(t *testing.T) {
			mg := f.Resource(f.Policies(set.Policies...))
			s := f.Start(t, mg)
			for range 3 {
				if got, _ := s.Reconcile(mg); !set.Create {
					s.wantNotTrue(got, xpv2.TypeReady)
				}
			}
			if n := len(s.objects()); (n == 1) != set.Create {
				t.Errorf("%d objects were created", n)
			}
		})
		t.Run(name+"/Different", func(t *testing.T) {
			s, mg, before := f.startWithExisting(t, f.Policies(set.Policies...))
			s.ReconcileTimes(3, mg)
			after := s.object(before.name)
			if updated := after.field(f.Field...) != before.field(f.Field...); updated != set.Update {
				t.Errorf("updated: %t", updated)
			}
			if f.byHandle() && (after.owner == f.owner()) != set.Update {
				t.Errorf("the owner is %q", after.owner)
			}
			if name == scenario.Paused {
				return
			}
			s.DeleteAndWait(mg)
			if n := len(s.objects()); (n == 0) != set.Delete {
				t.Errorf("%d objects are left", n)
			}
		})
	}
}
