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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscriptionplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

type plan = *v1alpha1.SubscriptionPlan

var expiryTime = time.Date(2030, 12, 31, 23, 59, 59, 0, time.UTC)

var fixture = &lifecycletest.Fixture[plan]{
	Kind:       subscriptionplan.Kind,
	Collection: emulator.SubscriptionPlans,
	Name:       "Gold",
	New: func(name string) plan {
		return &v1alpha1.SubscriptionPlan{Spec: v1alpha1.SubscriptionPlanSpec{
			AdoptionPolicy: v1alpha1.SubscriptionPlanAdoptionNever,
			ForProvider: v1alpha1.SubscriptionPlanParameters{
				PlanName: name, ThrottleLimitCount: new(int64(1000)), ThrottleLimitUnit: new(v1alpha1.ThrottleLimitUnitHour),
				ExpiryTime: &metav1.Time{Time: expiryTime},
			},
		}}
	},
	Adopt: func(mg plan) { mg.Spec.AdoptionPolicy = v1alpha1.SubscriptionPlanAdoptionIfUnique },
	AddByHand: func(g *emulator.Server, name string) bool {
		_, ok := g.AddPlan(name)
		return ok
	},
	Field: []string{"throttleLimitCount"}, Value: 1000.0, OtherValue: 1.0,
	Change:    func(mg plan) { mg.Spec.ForProvider.ThrottleLimitCount = new(int64(1)) },
	NameField: "planName",
	Rename:    func(mg plan, name string) { mg.Spec.ForProvider.PlanName = name },
}

// contract: P1, S11, S17, S30, S31, S32, S33, S34, S36, A8, A10, A11
func TestLifecycle(t *testing.T) { fixture.RunCommon(t) }

// contract: P1, S11, S12, S17, S18, S19, S30, S32, S33, S36, A3, A5, A8, A11
func TestLifecycleByName(t *testing.T) { fixture.RunByName(t) }
