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

package restapi_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

func newPlan(planName string) *v1alpha1.SubscriptionPlan {
	p := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Name: strings.ToLower(planName), Namespace: "team-a"}}
	p.Spec.ForProvider.PlanName = planName
	return p
}

// deployPlan gives a plan the status that its controller would.
func deployPlan(t *testing.T, s harness, p *v1alpha1.SubscriptionPlan) {
	t.Helper()
	p.Status.AtProvider = v1alpha1.SubscriptionPlanObservation{ID: "id-" + p.Name, PlanName: p.Spec.ForProvider.PlanName, Endpoint: s.Gateway.Endpoint()}
	if err := s.Kube.Status().Update(t.Context(), p); err != nil {
		t.Fatal(err)
	}
}

func withPlanRefs(refs ...v1alpha1.Reference) func(restAPI) {
	return func(mg restAPI) { mg.Spec.ForProvider.SubscriptionPlanRefs = refs }
}

// contract: S25
func TestPlanReferences(t *testing.T) {
	mg := fixture.Resource(withPlanRefs(v1alpha1.Reference{Name: "gold"}), func(mg restAPI) {
		mg.Spec.ForProvider.SubscriptionPlans = []v1alpha1.PlanName{"Silver"}
	})
	s := fixture.Start(t, mg)
	s.WantRefused(mg, v1alpha1.ReasonPlanMissing)
	gold := newPlan("Gold")
	s.Add(gold)
	s.WantRefused(mg, v1alpha1.ReasonPlanPending)
	deployPlan(t, s, gold)
	both := []string{"Gold", "Silver"}
	if diff := cmp.Diff(both, s.SettleReady(mg).Status.AtProvider.SubscriptionPlans); diff != "" {
		t.Errorf("plans: -want, +got:\n%s", diff)
	}

	// When a plan is deleted, the API keeps its plans and other edits are still applied.
	if err := s.Kube.Delete(t.Context(), gold); err != nil {
		t.Fatal(err)
	}
	s.Edit(mg, withContext("/new"))
	if c := s.Settle(mg).GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonPlanMissing {
		t.Errorf("Applied is %+v", c)
	}
	a, _ := s.Gateway.API("books")
	if spec, _ := a.Document["spec"].(map[string]any); spec["context"] != "/new" || !cmp.Equal(both, a.SubscriptionPlans) {
		t.Errorf("the API is %+v", a)
	}

	s.Edit(mg, withPlanRefs())
	s.SettleReady(mg)
	if a, _ := s.Gateway.API("books"); !cmp.Equal([]string{"Silver"}, a.SubscriptionPlans) {
		t.Errorf("the plans are %v", a.SubscriptionPlans)
	}
}

// contract: S32
func TestMissingPlanDoesNotBlockDeletion(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	s.Settle(mg)
	s.Edit(mg, withPlanRefs(v1alpha1.Reference{Name: "gone"}))
	s.DeleteAndWait(mg)
	s.WantObjects()
}

// contract: A3
func TestRefusedAPIFollowsItsPlans(t *testing.T) {
	mg, gold := fixture.Resource(withPlanRefs(v1alpha1.Reference{Name: "gold"})), newPlan("Gold")
	s, m := fixture.StartScheduled(t, mg)
	m.WantLongBackoff(mg)
	s.Add(gold)
	deployPlan(t, s, gold)
	m.Run(time.Second)
	s.WantReady(s.Get(mg))
}
