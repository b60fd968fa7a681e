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
	"net/http"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: U6
func TestVersionOfSubscriptionPolicy(t *testing.T) {
	version := func(v string) func(*v1alpha1.RestApi) {
		return func(mg *v1alpha1.RestApi) {
			mg.Spec.ForProvider.Policies = []v1alpha1.Policy{{Name: "subscription-validation", Version: &v}}
		}
	}
	mg := fixture.Resource(version("v2"))
	s := fixture.StartWith(t, scenario.Options{Gateway: emulator.Options{Policies: map[string][]string{"subscription-validation": {"v1", "v2"}}}}, mg)
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "subscription-validation v2", "limits")
	s.Edit(mg, func(mg *v1alpha1.RestApi) { mg.Spec.ForProvider.Policies[0].Version = nil })
	wantNoNote(t, s.SettleReady(mg))
	s.Edit(mg, version("v1"))
	wantNoNote(t, s.SettleReady(mg))
}

func wantNoNote(t *testing.T, mg restAPI) {
	t.Helper()
	if note := mg.GetCondition(v1alpha1.TypeApplied).Message; note != "" {
		t.Errorf("Applied says %q", note)
	}
}

// contract: U6
func TestPlansStayEnforcedThroughAnUpgrade(t *testing.T) {
	mg := fixture.Resource(func(mg restAPI) { mg.Spec.ForProvider.Policies = []v1alpha1.Policy{{Name: "subscription-validation"}} })
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg)
	s.SettleReady(mg)
	s.Gateway.AddSubscription(emulator.Subscription{APIHandle: fixture.Name}, "token")
	wantCounted := func(want bool) {
		t.Helper()
		if a := s.Gateway.CallWith(emulator.RestAPIs, fixture.Name, "token"); a.Status != http.StatusOK || a.CountedForPlan != want {
			t.Errorf("a call gets %d, and counts for its plan: %t", a.Status, a.CountedForPlan)
		}
	}
	s.Gateway.SetVersion(emulator.Version200Alpha)
	wantCounted(true)

	// An observer reports no drift, whether the gateway has the version or, as v0.15.0 has left it, none.
	s.Edit(mg, fixture.Policies(xpv2.ManagementActionObserve))
	wantNoDrift := func() {
		t.Helper()
		s.ReconcileTimes(2, mg)
		if c := s.Get(mg).GetCondition(v1alpha1.TypeDrifted); c.Status == corev1.ConditionTrue {
			t.Errorf("the observer reports %q", c.Message)
		}
	}
	wantNoDrift()
	stored, _ := s.Gateway.Artifact(emulator.RestAPIs, fixture.Name)
	stored.Stored["policies"] = []map[string]string{{"name": "subscription-validation"}}
	delete(stored.Stored, "vhosts")
	stored.Document["spec"] = stored.Stored
	s.Gateway.Do(http.MethodPut, "/rest-apis/"+fixture.Name, stored.Document)
	s.Restart()
	wantNoDrift()
	wantCounted(false)

	writes := s.GatewayWrites()
	s.Edit(mg, fixture.Policies(xpv2.ManagementActionAll))
	wantNoNote(t, s.SettleReady(mg))
	wantCounted(true)
	if s.ReconcileTimes(2, mg); s.GatewayWrites() != writes+1 {
		t.Errorf("got %d writes, want one", s.GatewayWrites()-writes)
	}

	s.Edit(mg, func(mg restAPI) {
		mg.Spec.ForProvider.Policies = append(mg.Spec.ForProvider.Policies, v1alpha1.Policy{Name: "subscription-request-ratelimit"})
	})
	wantNoNote(t, s.SettleReady(mg))
	wantCounted(true)
}

// contract: U13
func TestRouteOfAModelEndpoint(t *testing.T) {
	mg := fixture.Resource(withContext("/openai/v1"), func(mg restAPI) { mg.Spec.ForProvider.Operations[1].Path = new("/models") })
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Version: emulator.Version200Alpha}}, mg)
	s.WantRefused(mg, v1alpha1.ReasonRouteConflict, `ModelEndpoint "openai" has the route GET /openai/v1/models`, "controller.models.endpoint")
	s.WantWrites(0)
	s.Edit(mg, withContext("/other"))
	s.SettleReady(mg)
}
