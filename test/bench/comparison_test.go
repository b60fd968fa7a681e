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

package main

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func TestContendersHaveTheSamePhases(t *testing.T) {
	for _, c := range []contender{providerContender(), operatorContender(operatorMoreWorkers)} {
		var names []string
		for _, p := range c.phases {
			names = append(names, p.name)
		}
		if got := strings.Join(names, " "); got != "create plan token revoke delete" {
			t.Errorf("%s has the phases %s", c.name, got)
		}
	}
}

// An edit counts when the program reports it, and not when the user asks for it.
func TestWatchShowsEdits(t *testing.T) {
	ofProvider := func(asked, plan, tokenVersion string) client.Object {
		s := &v1alpha1.Subscription{}
		s.Spec.ForProvider.SubscriptionPlanID, s.Status.AtProvider.SubscriptionPlanID = &asked, plan
		s.Status.AtProvider.Token = &v1alpha1.TokenVersion{ResourceVersion: tokenVersion}
		return s
	}
	ofOperator := func(asked string, generation, programmed int, tokenVersion string) client.Object {
		o := &unstructured.Unstructured{}
		if err := o.UnmarshalJSON(fmt.Appendf(nil, `{"kind": "Subscription", "metadata": {"generation": %d, "annotations": {%q: %q}}, "spec": {"subscriptionPlanId": %q},
			"status": {"conditions": [{"type": "Programmed", "status": "True", "observedGeneration": %d}]}}`, generation, operatorTokenAnnotation, tokenVersion, asked, programmed)); err != nil {
			t.Fatal(err)
		}
		return o
	}
	provider, operator := providerContender(), operatorContender(operatorDefaultWorkers)
	for _, step := range []struct {
		contender
		unchanged         []client.Object
		newPlan, newToken client.Object
	}{
		{
			provider,
			[]client.Object{&v1alpha1.Subscription{}, ofProvider("gold", "gold", "1"), ofProvider("silver", "gold", "")},
			ofProvider("silver", "silver", "1"), ofProvider("silver", "silver", "2"),
		},
		{
			operator,
			[]client.Object{newOperatorSubscription(), ofOperator("gold", 1, 1, ""), ofOperator("gold", 1, 1, "1"), ofOperator("silver", 2, 1, "1")},
			ofOperator("silver", 2, 2, "1"), ofOperator("silver", 2, 2, "2"),
		},
	} {
		tr := &tracker{first: map[objectState]time.Time{}}
		handler := tr.editHandler(step.applied)
		show := func(o client.Object, wantPlan, wantToken bool) {
			t.Helper()
			handler.OnUpdate(nil, o)
			key := client.ObjectKeyFromObject(o).String()
			if plan, token := !tr.reached(key, stateNewPlan).IsZero(), !tr.reached(key, stateNewToken).IsZero(); plan != wantPlan || token != wantToken {
				t.Errorf("%s: new plan %t, new token %t; want %t and %t", step.name, plan, token, wantPlan, wantToken)
			}
		}
		for _, o := range step.unchanged {
			show(o, false, false)
		}
		show(step.newPlan, true, false)
		show(step.newToken, true, true)
	}
}

// A legacy gateway answers 200 to a new plan or token, and ignores both. The phases must then fail.
func TestConfirmEdit(t *testing.T) {
	for generation, applies := range map[emulator.Generation]bool{emulator.InPlace: true, emulator.Legacy: false} {
		tenant, err := newTenant(t.Context(), gatewayOptions{generation: generation})
		t.Cleanup(func() { _ = tenant.close(t.Context()) }) // An emulator closes without an error.
		if err != nil {
			t.Fatal(err)
		}
		all := tenant.subscriptions("s", 2)
		for _, s := range all {
			created, err := tenant.admin.CreateSubscription(t.Context(), gateway.SubscriptionCreate{
				APIID: s.api, ApplicationID: s.application(), SubscriptionPlanID: tenant.plans[s.plan], SubscriptionToken: gateway.Secret(s.token),
			})
			if err != nil {
				t.Fatal(err)
			}
			s.plan, s.token = 1, s.token+"+"
			update := gateway.SubscriptionUpdate{Status: s.status, Plan: gateway.SetPlan(tenant.plans[s.plan]), SubscriptionToken: gateway.Secret(s.token)}
			if _, err := tenant.admin.UpdateSubscription(t.Context(), created.ID, update); err != nil {
				t.Fatal(err)
			}
		}
		for _, reached := range []state{stateNewPlan, stateNewToken} {
			if err := tenant.confirmEdit(t.Context(), reached, all); (err == nil) != applies {
				t.Errorf("%v, %s: got %v", generation, reached, err)
			}
		}
	}
}

func TestReportComparison(t *testing.T) {
	r := &result{}
	reportComparison(r, "plan", 10, burst{took: time.Second}, burst{took: 3 * time.Second}, burst{took: 2 * time.Second})
	var got []string
	for _, row := range r.rows[:2] {
		got = append(got, row.figure+" "+number(row.provider)+" "+number(row.floor))
	}
	if diff := cmp.Diff([]string{"plan: time 1 3", "plan: time, 8 workers - 2"}, got); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}
