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

package subscriptionplan_test

import (
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: P1
func TestAManifestKeepsTheIDOfALostPlan(t *testing.T) {
	s, mg := startWithGold(t)
	first, status := meta.GetExternalName(mg), mg.Status
	s.Gateway.DeletePlan(first)
	second := s.SettleReady(mg).Status.AtProvider.ID

	// The manifest is applied again before status has the new ID.
	s.Edit(mg, fixture.ExternalName(first))
	stale := s.Get(mg)
	stale.Status = status
	framework.Must(t, s.Kube.Status().Update(t.Context(), stale))
	if got := s.SettleReady(mg); got.Status.AtProvider.ID != second || meta.GetExternalName(got) != first {
		t.Errorf("want the plan %s under the name %s, got %+v", second, first, got)
	}

	s.DeleteAndWait(mg)
	s.WantObjects()
}

// The gateway's database is restored after the provider has recreated the plan.
//
// contract: P1
func TestAFormerPlanComesBack(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg)
	restored := s.SettleReady(mg).Status.AtProvider.ID
	s.Edit(mg, func(mg plan) {
		b, _ := record.ReadBaseline(mg)
		b.ID, b.FormerIDs = "recreated", []string{restored}
		record.WriteBaseline(mg, *b)
	})
	recreated := s.Get(mg)
	recreated.Status.AtProvider.ID = "recreated"
	framework.Must(t, s.Kube.Status().Update(t.Context(), recreated))

	s.WantExternalName(s.SettleReady(mg), restored)
	s.WantObjects("Gold")
}

// An earlier release has recreated the plan, and kept no former ID.
//
// contract: P1
func TestAdviceForAnUnrecordedFormerID(t *testing.T) {
	s, mg := startWithGold(t)
	id := meta.GetExternalName(mg)
	s.Edit(mg, fixture.ExternalName("former"))
	s.WantRefused(mg, v1alpha1.ReasonImmutableField, `set it to "`+id+`", also in the manifest`)
	s.Edit(mg, fixture.ExternalName(id))
	s.SettleReady(mg)
}
