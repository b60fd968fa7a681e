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

package subscriptionplan

import (
	"net/http"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// How a plan came to be held is told once, whether or not the gateway answered.
//
// contract: A8
func TestToldHowItIsHeld(t *testing.T) {
	const created = "CreatedExternalResource"
	cases := map[string]struct {
		reason string
		mg     *v1alpha1.SubscriptionPlan
		before func(b *bench, mg *v1alpha1.SubscriptionPlan)
		want   map[string]int
	}{
		"Created": {
			reason: "The runtime tells of a create that is answered.",
			mg:     managedGold(), before: func(*bench, *v1alpha1.SubscriptionPlan) {},
			want: map[string]int{created: 1},
		},
		"CreatedUnanswered": {
			reason: "One that is not is told of when its result is found.",
			mg:     managedGold(), before: func(b *bench, mg *v1alpha1.SubscriptionPlan) { b.lost(mg, emulator.Cut().After()) },
			want: map[string]int{created: 1},
		},
		"RecreatedUnanswered": {
			reason: "So is one of what had vanished.",
			mg:     managedGold(),
			before: func(b *bench, mg *v1alpha1.SubscriptionPlan) {
				b.Gateway.DeletePlan(named(b.settle(mg)))
				b.lost(mg, emulator.Cut().After())
			},
			want: map[string]int{created: 1, "Recreated": 1},
		},
		"RecreatedInTheWay": {
			reason: "It may show only by being in the way of the next.",
			mg:     managedGold(),
			before: func(b *bench, mg *v1alpha1.SubscriptionPlan) {
				b.Gateway.DeletePlan(named(b.settle(mg)))
				b.lost(mg, emulator.Cut().After())
				b.Gateway.Inject(emulator.FailOnce(emulator.Match{Lists: true}, emulator.Raw(http.StatusOK, "application/json", `{"subscriptionPlans":[],"count":0}`)))
			},
			want: map[string]int{created: 2, "Recreated": 1},
		},
		"NeverGone": {
			reason: "What was said to be gone and was not is not created again, whatever a record says.",
			mg:     managedGold(),
			before: func(b *bench, mg *v1alpha1.SubscriptionPlan) {
				b.settle(mg)
				b.edit(mg, func(mg *v1alpha1.SubscriptionPlan) {
					record.WriteAttempt(mg, record.Attempt{AskedID: "Gold", AbsentBefore: true, Endpoint: b.at.Endpoint, Outcome: record.Open})
				})
				b.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodGet}, emulator.Status(http.StatusNotFound, "Subscription plan not found")))
			},
			want: map[string]int{created: 1},
		},
		"AdoptedByUpdate": {
			reason: "Who may not create takes it over by an update.",
			mg:     managedGold(adopt, only(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate)),
			before: func(b *bench, _ *v1alpha1.SubscriptionPlan) { b.Gateway.AddPlan("Gold") },
			want:   map[string]int{"Adopted": 1},
		},
		"AdoptedUnwritten": {
			reason: "Who may only delete it holds it without a write.",
			mg:     managedGold(adopt, only(xpv2.ManagementActionObserve, xpv2.ManagementActionDelete)),
			before: func(b *bench, _ *v1alpha1.SubscriptionPlan) { b.Gateway.AddPlan("Gold") },
			want:   map[string]int{"Adopted": 1},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			b := newClockedBench(t, tc.mg)
			tc.before(b, tc.mg)
			b.settle(tc.mg)
			b.settle(tc.mg)
			if diff := cmp.Diff(tc.want, b.Events.Count(created, "Recreated", "Adopted", "Imported")); diff != "" {
				t.Errorf("\n%s\nevents: -want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// Creates count towards the pause although none of them is answered.
//
// contract: S30
func TestVanishesUnanswered(t *testing.T) {
	mg := managedGold()
	b := newClockedBench(t, mg)
	got := b.settle(mg)
	for range 3 {
		b.Gateway.DeletePlan(named(got))
		b.lost(mg, emulator.Cut().After())
		got = b.settle(mg)
		ready(t, got)
	}
	b.Gateway.DeletePlan(named(got))
	got, err := b.pass(mg)
	refusedFor(t, got, err, v1alpha1.ReasonRefused)
}
