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

package mcp_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func at(v emulator.Version) scenario.Options {
	return scenario.Options{Unrecorded: true, Gateway: emulator.Options{Version: v}}
}

// contract: S55
func TestDeletionKeepsSubscriptionsMadeByHand(t *testing.T) {
	for name, tc := range map[string]struct {
		version                            emulator.Version
		customer, namesake, consents, kept bool
	}{
		"Customer":            {version: emulator.Version200Alpha, customer: true, kept: true},
		"CustomerAndRestAPI":  {version: emulator.Version200Alpha, customer: true, namesake: true, kept: true},
		"Consent":             {version: emulator.Version200Alpha, customer: true, consents: true},
		"NoCustomer":          {version: emulator.Version200Alpha},
		"CustomerOfRestAPI":   {version: emulator.Version200Alpha, namesake: true},
		"RestAPIOnOldGateway": {version: emulator.Version120, namesake: true},
		"NothingOnOldGateway": {version: emulator.Version2026100},
	} {
		t.Run(name, func(t *testing.T) {
			mg := fixture.Resource()
			if tc.consents {
				meta.AddAnnotations(mg, map[string]string{v1alpha1.AnnotationDeleteCredentials: "true"})
			}
			s := fixture.StartWith(t, at(tc.version), mg)
			s.SettleReady(mg)
			if tc.customer {
				s.Gateway.AddSubscription(emulator.Subscription{APIHandle: fixture.Name}, "customer")
			}
			if tc.namesake {
				s.Gateway.AddAPI(fixture.Name)
				s.Gateway.AddSubscription(emulator.Subscription{APIHandle: fixture.Name}, "of-the-rest-api")
			}
			s.DeleteAndWait(mg)

			left, exists := s.Gateway.Artifact(emulator.MCPProxies, fixture.Name)
			hasCustomer := slices.ContainsFunc(s.Gateway.Subscriptions(), func(s emulator.Subscription) bool { return s.OnMCP })
			if exists != tc.kept || hasCustomer != tc.kept || left.Deployed {
				t.Fatalf("the proxy exists: %t, is deployed: %t, and has its customer: %t", exists, left.Deployed, hasCustomer)
			}
			if tc.kept && !tc.namesake {
				again := fixture.Resource()
				again.UID += "-again"
				s.Add(again)
				if s.SettleReady(again); !s.Gateway.LetThrough(fixture.Name, "customer") {
					t.Error("the manifest does not bring the customer back")
				}
			}
		})
	}
}

// contract: S55
func TestSubscriptionPlans(t *testing.T) {
	offerGold := func(mg proxy) { mg.Spec.ForProvider.SubscriptionPlans = []v1alpha1.PlanName{"Gold"} }
	t.Run("SetAndRemoved", func(t *testing.T) {
		mg := fixture.Resource()
		offerGold(mg)
		s := fixture.StartWith(t, at(emulator.Version200Alpha), mg)
		silver, _ := s.Gateway.AddPlan("Silver")
		subscribe := func() int {
			status, _ := s.Gateway.Do(http.MethodPost, "/subscriptions", map[string]string{"apiId": fixture.Name, "subscriptionToken": "t", "subscriptionPlanId": silver.ID})
			return status
		}
		s.SettleReady(mg)
		if shown, status := s.Get(mg).Status.AtProvider.SubscriptionPlans, subscribe(); !slices.Equal(shown, []string{"Gold"}) || status != http.StatusBadRequest {
			t.Errorf("status shows the plans %q, and another plan gets %d", shown, status)
		}
		s.Edit(mg, func(mg proxy) { mg.Spec.ForProvider.SubscriptionPlans = nil })
		if s.SettleReady(mg); subscribe() != http.StatusCreated {
			t.Error("the list of plans stays")
		}
	})
	t.Run("SetAtTheGateway", func(t *testing.T) {
		mg := fixture.Resource()
		s := fixture.StartWith(t, at(emulator.Version200Alpha), mg)
		s.SettleReady(mg)
		_, doc := s.Gateway.Do(http.MethodGet, "/mcp-proxies/"+fixture.Name, nil)
		doc["spec"].(map[string]any)["subscriptionPlans"] = []string{"Gold"}
		s.Gateway.Do(http.MethodPut, "/mcp-proxies/"+fixture.Name, doc)
		s.Restart()
		s.Gateway.ResetJournal()
		s.SettleReady(mg)
		s.WantWrites(0)
		if unknown := s.Get(mg).Status.AtProvider.UnknownFields; !slices.Equal(unknown, []string{"spec.subscriptionPlans"}) {
			t.Errorf("status shows the unknown fields %q", unknown)
		}
	})
	t.Run("OlderGateway", func(t *testing.T) {
		mg := fixture.Resource()
		s := fixture.StartWith(t, at(emulator.Version2026100), mg)
		s.SettleReady(mg)
		s.Edit(mg, offerGold)
		refused, _ := s.Reconcile(mg)
		if m := refused.GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(m, "2.0.0-alpha") {
			t.Errorf("Applied says %q", m)
		}
	})
}
