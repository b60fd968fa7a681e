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

// Package spectest draws the inputs for the property tests of the Subscription controller's decisions.
package spectest

import (
	"flag"
	"strconv"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// ReasonOf returns the reason of a problem, or "" for nil.
func ReasonOf(p *rules.Problem) xpv2.ConditionReason {
	if p == nil {
		return ""
	}
	return p.Reason
}

// Decisions is the number of runs for a property of a pure function. Such runs need no server, and are cheap.
const Decisions = 5000

// Runs sets the number of runs of a property, unless -rapid.checks does.
func Runs(t *testing.T, n int) {
	t.Helper()
	if testing.Short() {
		n = max(n, 5) // rapid then runs a fifth, and would round that down to none.
	}
	checks := flag.Lookup("rapid.checks")
	if was := checks.Value.String(); was == checks.DefValue {
		if err := checks.Value.Set(strconv.Itoa(n)); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = checks.Value.Set(was) })
	}
}

// OneOf draws one of a few values, so that equal ones are common.
func OneOf[T any](t *rapid.T, name string, of ...T) T { return rapid.SampledFrom(of).Draw(t, name) }

// Subscription draws a subscription with an ID.
func Subscription(t *rapid.T, id string) gateway.Subscription {
	return gateway.Subscription{
		ID:                    id,
		ExternalRefID:         OneOf(t, "ref", "", id, "secret-ref"),
		ApplicationID:         OneOf(t, "application", "", " ", "app", " app", "secret-app"),
		SubscriptionPlanID:    OneOf(t, "plan", "", "gold", "silver"),
		BillingCustomerID:     OneOf(t, "customer", "", "customer", "secret-customer"),
		BillingSubscriptionID: OneOf(t, "billing", "", "billing", "secret-billing"),
		Status:                OneOf(t, "status", "ACTIVE", "INACTIVE", "REVOKED", "active", "SUSPENDED", ""),
		CreatedAt:             time.Unix(int64(OneOf(t, "created", 1, 2, 3)), 0),
		UpdatedAt:             time.Unix(0, int64(OneOf(t, "updated", 1, 2, 3))*int64(time.Millisecond)),
	}
}

// Desired draws a resolved spec, which may have problems.
func Desired(t *rapid.T) spec.Desired {
	w := spec.Desired{
		ExternalRefID:         OneOf(t, "desired ref", "", "asked"),
		APIID:                 OneOf(t, "desired API", "books", "films", ""),
		ApplicationID:         OneOf(t, "desired application", "", "app"),
		BillingCustomerID:     OneOf(t, "desired customer", "", "customer"),
		BillingSubscriptionID: OneOf(t, "desired billing", "", "billing"),
		Status:                OneOf(t, "desired status", "", "ACTIVE", "INACTIVE", "REVOKED"),
		Plan:                  spec.Plan{ID: OneOf(t, "desired plan", "", "gold")},
	}
	switch OneOf(t, "plan problem", "", "", "gone", "pending") {
	case "gone":
		w.Plan = spec.Plan{Problem: rules.Problemf(v1alpha1.ReasonPlanMissing, "gone")}
	case "pending":
		w.Plan = spec.Plan{Problem: rules.Problemf(v1alpha1.ReasonPlanPending, "pending"), Pending: true}
	}
	switch OneOf(t, "API problem", "", "", "missing", "elsewhere") {
	case "missing":
		w.APIProblem = rules.Problemf(v1alpha1.ReasonAPIMissing, "missing")
	case "elsewhere":
		w.APIProblem = rules.Problemf(v1alpha1.ReasonRefused, "elsewhere")
	}
	return w
}
