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
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/kind"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/target"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// refusal is what the gateway says against a write.
func refusal(err error) string {
	if e := gateway.AsError(err); e != nil {
		return e.Refusal("plan")
	}
	return err.Error()
}

// settle sets the conditions of a plan that no update would change any further.
func (e *external) settle(ctx context.Context, mg *v1alpha1.SubscriptionPlan, got *gateway.SubscriptionPlan) {
	if fields := removed(mg.Status.ClearOnRemoval, mg.Spec.ForProvider, got); len(fields) > 0 {
		message := fmt.Sprintf("spec.forProvider has no %s any more, but this gateway cannot clear a plan's limit or expiry time and still has %s; set a value again, or create another plan",
			strings.Join(fields, " and "), describeLimits(fields, got))
		conditions.Set(mg, conditions.NotApplied(v1alpha1.ReasonLegacyGateway, message), xpv2.Unavailable().WithMessage(message))
		return
	}
	conditions.Set(mg, conditions.Applied(e.notes(ctx, mg, got)), xpv2.Available())
}

// notes are the message of the condition Applied while that is True.
func (e *external) notes(ctx context.Context, mg *v1alpha1.SubscriptionPlan, got *gateway.SubscriptionPlan) string {
	var notes []string
	if fields := leftOver(mg.Spec.ForProvider, got); len(fields) > 0 {
		notes = append(notes, fmt.Sprintf("the gateway has %s, which the spec does not set", describeLimits(fields, got)))
	}
	switch t := got.ExpiryTime; {
	case t == nil:
	case e.now().Before(*t):
		kind.ReconcileAt(ctx, *t)
	default:
		notes = append(notes, fmt.Sprintf("the expiryTime %s has passed and is not enforced: the gateway only stores it; set status to INACTIVE to keep new subscriptions out, and suspend or revoke the existing ones", t.UTC().Format(time.RFC3339)))
	}
	if note := e.found.answer.note; note != "" {
		notes = append(notes, note)
	}
	return strings.Join(notes, "; ")
}

// describeLimits describes the limit and the expiry time of a plan, as far as they are among the fields.
func describeLimits(fields []string, got *gateway.SubscriptionPlan) string {
	var all []string
	if slices.Contains(fields, fieldLimit) {
		all = append(all, fmt.Sprintf("a limit of %d per %s", *got.ThrottleLimitCount, got.ThrottleLimitUnit))
	}
	if slices.Contains(fields, fieldExpiry) {
		all = append(all, "the expiry time "+got.ExpiryTime.UTC().Format(time.RFC3339))
	}
	return strings.Join(all, " and ")
}

// observation is what status shows of a plan.
func observation(got *gateway.SubscriptionPlan, at target.Target, from v1alpha1.Origin) v1alpha1.SubscriptionPlanObservation {
	o := v1alpha1.SubscriptionPlanObservation{
		ID:                 got.ID,
		PlanName:           got.PlanName,
		BillingPlan:        got.BillingPlan,
		StopOnQuotaReach:   got.StopOnQuotaReach,
		ThrottleLimitCount: got.ThrottleLimitCount,
		ThrottleLimitUnit:  got.ThrottleLimitUnit,
		Status:             got.Status,
		GatewayID:          got.GatewayID,
		Endpoint:           at.Endpoint,
		Origin:             from,
	}
	if got.ExpiryTime != nil {
		o.ExpiryTime = conditions.Seconds(*got.ExpiryTime)
	}
	o.CreatedAt, o.CreationStamp = conditions.Seconds(got.CreatedAt), conditions.Microseconds(got.CreatedAt)
	o.UpdatedAt = conditions.Seconds(got.UpdatedAt)
	return o
}

// lateInitialize fills what the spec leaves out with what an imported plan has,
// and returns the names of the fields it filled.
func lateInitialize(p *v1alpha1.SubscriptionPlanParameters, got *gateway.SubscriptionPlan) []string {
	var filled []string
	if p.BillingPlan == nil && got.BillingPlan != "" {
		p.BillingPlan = &got.BillingPlan
		filled = append(filled, "billingPlan")
	}
	if p.StopOnQuotaReach == nil && got.StopOnQuotaReach != nil {
		p.StopOnQuotaReach = got.StopOnQuotaReach
		filled = append(filled, "stopOnQuotaReach")
	}
	unit := v1alpha1.ThrottleLimitUnit(got.ThrottleLimitUnit)
	if p.ThrottleLimitCount == nil && got.ThrottleLimitCount != nil && *got.ThrottleLimitCount > 0 && knownUnit(unit) {
		p.ThrottleLimitCount, p.ThrottleLimitUnit = got.ThrottleLimitCount, &unit
		filled = append(filled, "throttleLimitCount", "throttleLimitUnit")
	}
	if p.ExpiryTime == nil && got.ExpiryTime != nil {
		p.ExpiryTime = &metav1.Time{Time: *got.ExpiryTime}
		filled = append(filled, "expiryTime")
	}
	if status := v1alpha1.SubscriptionPlanStatusValue(got.Status); p.Status == nil &&
		(status == v1alpha1.SubscriptionPlanActive || status == v1alpha1.SubscriptionPlanInactive) {
		p.Status = &status
		filled = append(filled, "status")
	}
	return filled
}

func knownUnit(u v1alpha1.ThrottleLimitUnit) bool {
	switch u {
	case v1alpha1.ThrottleLimitUnitMin, v1alpha1.ThrottleLimitUnitHour, v1alpha1.ThrottleLimitUnitDay, v1alpha1.ThrottleLimitUnitMonth:
		return true
	default:
		return false
	}
}
