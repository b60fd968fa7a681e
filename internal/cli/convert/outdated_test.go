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

package convert

import (
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func startGateway(t *testing.T) *emulator.Server {
	t.Helper()
	gw, err := emulator.Start(t.Context(), emulator.Options{Generation: emulator.Legacy})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(gw.Close)
	gw.AddAPI("orders")
	return gw
}

func withID(kind, name, spec, id string) string {
	return source(kind, name, spec) + fmt.Sprintf("status: {id: %q}\n", id)
}

const (
	subscriptionSpec = "{apiId: orders, subscriptionToken: {valueFrom: {name: s, key: k}}}"
	keySpec          = "{parentRef: {kind: %s, name: orders}, apiKey: {valueFrom: {name: s, key: k}}, expiresIn: {duration: 9, unit: days}}"
)

// contract: F3
func TestDeletedAtTheGateway(t *testing.T) {
	gw := startGateway(t)
	plan, _ := gw.AddPlan("Silver")
	_, kept := gw.Do("POST", "/subscriptions", map[string]string{"apiId": "orders", "subscriptionToken": "t"})
	gw.Do("POST", "/rest-apis/orders/api-keys", map[string]string{"name": "kept", "apiKey": strings.Repeat("k", 40)})
	for name, tc := range map[string]struct {
		text, id string
		missing  bool
	}{
		"Subscription":        {withID("Subscription", "kept", subscriptionSpec, kept["id"].(string)), kept["id"].(string), false},
		"DeletedSubscription": {withID("Subscription", "gone", subscriptionSpec, "s-1"), "s-1", true},
		"Key":                 {source("ApiKey", "kept", fmt.Sprintf(keySpec, "restapi")), "kept", false},
		"DeletedKey":          {source("ApiKey", "gone", fmt.Sprintf(keySpec, "RestApi")), "gone", true},
		"KeyOfDeletedParent":  {source("ApiKey", "kept", fmt.Sprintf(keySpec, "LlmProxy")), "kept", true},
		"Plan":                {withID("SubscriptionPlan", "kept", "{planName: Renamed}", plan.ID), plan.ID, false},
		"RecreatedPlan":       {withID("SubscriptionPlan", "kept", "{planName: Silver}", "p-1"), plan.ID, false},
		"DeletedPlan":         {withID("SubscriptionPlan", "gone", "{planName: Gold}", "p-1"), "p-1", true},
	} {
		r := run(t, tc.text, "--manage", "--endpoint", gw.Endpoint())
		if r.Code != 0 || strings.Contains(r.Stderr, "is not at the gateway") != tc.missing || strings.Contains(r.Stderr, "Warning") != tc.missing {
			t.Errorf("%s: want exit code 0, and a warning only for a missing object, got %+v", name, r)
		}
		for _, doc := range resources(t, r.Stdout) {
			observed := input.Field(doc.Root, "spec", "managementPolicies") != nil
			if observed != tc.missing || doc.Text("metadata", "annotations", "crossplane.io/external-name") != tc.id {
				t.Errorf("%s: want the ID %s, and observe-only to be %t:\n%s", name, tc.id, tc.missing, r.Stdout)
			}
		}
	}
}

// A provider config's endpoint is often reachable only inside the cluster.
func TestUncheckedIDs(t *testing.T) {
	gw := startGateway(t)
	gw.Close()
	for _, args := range [][]string{{"--manage"}, {"--manage", "--endpoint", gw.Endpoint()}} {
		r := run(t, withID("Subscription", "s", subscriptionSpec, "s-1"), args...)
		if r.Code != 0 || len(resources(t, r.Stdout)) != 1 || !strings.Contains(r.Stderr, "would work again") {
			t.Errorf("%v: want the resource and a warning, got %+v", args, r)
		}
	}
	if r := run(t, source("Subscription", "s", subscriptionSpec), "--endpoint", gw.Endpoint()); r.Code != 2 || !strings.Contains(r.Stderr, "cannot look up") {
		t.Errorf("without an ID: %+v", r)
	}
}

func TestStatedIDOverrulesRequestedID(t *testing.T) {
	r := run(t, withID("Subscription", "s", "{apiId: orders, externalRefId: wish}", "s-1"))
	if r.Code != 0 || strings.Contains(r.Stderr, "--provider-config") {
		t.Errorf("want no request for a gateway, got %+v", r)
	}
}

func TestUnsentSpecIsTheFirstWarning(t *testing.T) {
	others := source("SubscriptionPlan", "p, labels: {app.kubernetes.io/instance: x}", "{planName: P, description: red}") + "status: {id: p-1}\n"
	for condition, want := range map[string]string{
		`status: "False", observedGeneration: 2, message: hunter2`: `Subscription "shop/s" has Programmed=False`,
		`status: "True", observedGeneration: 1`:                    `Subscription "shop/s" was edited`,
		`status: "True", observedGeneration: 2`:                    "spec.description is dropped",
	} {
		r := run(t, others+source("Subscription", "s, namespace: shop, generation: 2", subscriptionSpec)+
			`status: {id: s-1, conditions: [{type: Accepted, status: "False"}, {type: Programmed, `+condition+"}]}\n")
		first, _, _ := strings.Cut(r.Stderr, "\n")
		if r.Code != 0 || !strings.Contains(first, want) || strings.Index(r.Stderr, "Note:") < strings.LastIndex(r.Stderr, "Warning:") {
			t.Errorf("%s: want %q first, and the notes last:\n%s", condition, want, r.Stderr)
		}
	}
}
