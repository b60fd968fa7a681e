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

package translate

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Plan returns the body for a spec. Fields that the spec leaves out are left out of the body.
func Plan(p v1alpha1.SubscriptionPlanParameters) gateway.SubscriptionPlanWrite {
	w := gateway.SubscriptionPlanWrite{
		PlanName:           p.PlanName,
		BillingPlan:        p.BillingPlan,
		StopOnQuotaReach:   p.StopOnQuotaReach,
		ThrottleLimitCount: p.ThrottleLimitCount,
		Conditions:         wireConditions(p.Conditions),
	}
	if p.ThrottleLimitUnit != nil {
		w.ThrottleLimitUnit = string(*p.ThrottleLimitUnit)
	}
	if p.ExpiryTime != nil {
		w.ExpiryTime = new(gateway.ClampTime(p.ExpiryTime.Time))
	}
	if p.Status != nil {
		w.Status = string(*p.Status)
	}
	return w
}

// A PlanDiff is the result of comparing a spec with a plan at the gateway.
type PlanDiff struct {
	// Paths of the fields that Update would change.
	Paths []string
	// Update is merged by the gateway, which keeps the fields that it lacks.
	Update gateway.SubscriptionPlanWrite
	// Note describes a difference that the provider leaves alone.
	Note string
}

// DiffPlan compares a spec with a plan. Unless the spec says otherwise, a plan stops at its quota
// and is ACTIVE, but an imported plan keeps its values.
func DiffPlan(p v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan, imported bool) PlanDiff {
	d := PlanDiff{Update: Plan(p)}
	differ := func(field string) { d.Paths = append(d.Paths, "spec.forProvider."+field) }

	if p.PlanName != observed.PlanName {
		differ("planName")
	}
	if p.BillingPlan != nil && *p.BillingPlan != observed.BillingPlan {
		differ("billingPlan")
	}
	for _, f := range d.compareLimits(p, observed, imported) {
		differ(f)
	}
	if p.ExpiryTime != nil && (observed.ExpiryTime == nil || !sameInstant(gateway.ClampTime(p.ExpiryTime.Time), *observed.ExpiryTime)) {
		differ(fieldExpiry)
	}
	var status string
	if status, d.Note = compareStatus(p.Status, observed.Status, imported); status != "" {
		d.Update.Status = status
		differ("status")
	}
	return d
}

// compareLimits returns the fields of the limits that the spec sets to other values. Clear handles those that the spec
// leaves out. Limits that match are taken out of the update, because their write replaces more than the spec may show.
func (d *PlanDiff) compareLimits(p v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan, imported bool) (differs []string) {
	if p.Conditions != nil {
		if conditionsDiffer(p.Conditions, observed) {
			return []string{fieldConditions}
		}
		d.Update.Conditions = nil
		return nil
	}
	if p.ThrottleLimitCount != nil && p.ThrottleLimitUnit != nil {
		if observed.ThrottleLimitCount == nil || *observed.ThrottleLimitCount != *p.ThrottleLimitCount {
			differs = append(differs, fieldLimit)
		}
		if observed.ThrottleLimitUnit != string(*p.ThrottleLimitUnit) {
			differs = append(differs, "throttleLimitUnit")
		}
	}
	if len(differs) == 0 && observed.Conditions != nil {
		d.Update.ThrottleLimitCount, d.Update.ThrottleLimitUnit = nil, ""
	}
	stop := p.StopOnQuotaReach
	if stop == nil && !imported {
		stop = new(true)
	}
	if stop != nil && *stop != stopsAtQuota(observed) {
		d.Update.StopOnQuotaReach = stop
		differs = slices.Insert(differs, 0, fieldStop)
	}
	return differs
}

func stopsAtQuota(observed *gateway.SubscriptionPlan) bool {
	return observed.StopOnQuotaReach == nil || *observed.StopOnQuotaReach
}

// compareStatus returns the status to write, if any. An unknown status is left alone.
func compareStatus(desired *v1alpha1.SubscriptionPlanStatusValue, observed string, imported bool) (status, note string) {
	if desired == nil {
		if imported {
			return "", ""
		}
		active := v1alpha1.SubscriptionPlanActive
		desired = &active
	}
	switch has := strings.ToUpper(strings.TrimSpace(observed)); v1alpha1.SubscriptionPlanStatusValue(has) {
	case *desired:
		return "", ""
	case v1alpha1.SubscriptionPlanActive, v1alpha1.SubscriptionPlanInactive:
		return string(*desired), ""
	default:
		if has == "" {
			// Not reported: the gateway's default, which is ACTIVE.
			if *desired == v1alpha1.SubscriptionPlanActive {
				return "", ""
			}
			return string(*desired), ""
		}
		return "", "the gateway reports the status \"" + observed + "\", which this provider does not know"
	}
}

// sameInstant compares to the second, which is the precision of a spec.
func sameInstant(a, b time.Time) bool { return a.Unix() == b.Unix() }

// LateInitializePlan fills the fields that a spec leaves out from an imported plan, and returns
// their names.
func LateInitializePlan(p *v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan) []string {
	var filled []string
	if p.BillingPlan == nil && observed.BillingPlan != "" {
		p.BillingPlan = &observed.BillingPlan
		filled = append(filled, "billingPlan")
	}
	filled = append(filled, lateInitializeLimits(p, observed)...)
	if p.ExpiryTime == nil && observed.ExpiryTime != nil {
		p.ExpiryTime = &metav1.Time{Time: *observed.ExpiryTime}
		filled = append(filled, "expiryTime")
	}
	if status := v1alpha1.SubscriptionPlanStatusValue(observed.Status); p.Status == nil &&
		(status == v1alpha1.SubscriptionPlanActive || status == v1alpha1.SubscriptionPlanInactive) {
		p.Status = &status
		filled = append(filled, "status")
	}
	return filled
}

// lateInitializeLimits fills either the conditions or the throttle fields, because the API server refuses both together.
func lateInitializeLimits(p *v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan) (filled []string) {
	if p.Conditions != nil {
		return nil
	}
	if NeedsConditions(observed) {
		if p.ThrottleLimitCount != nil || p.StopOnQuotaReach != nil || len(PlanConditions(observed)) == 0 {
			return nil
		}
		p.Conditions = plainConditions(PlanConditions(observed))
		return []string{fieldConditions}
	}
	// A filled-in default would make the API server refuse a later manifest with conditions.
	inTheWay := observed.Conditions != nil && stopsAtQuota(observed)
	if p.StopOnQuotaReach == nil && observed.StopOnQuotaReach != nil && !inTheWay {
		p.StopOnQuotaReach = observed.StopOnQuotaReach
		filled = append(filled, fieldStop)
	}
	unit := v1alpha1.ThrottleLimitUnit(observed.ThrottleLimitUnit)
	if p.ThrottleLimitCount == nil && observed.ThrottleLimitCount != nil && *observed.ThrottleLimitCount > 0 && windowUnits[unit] != "" {
		p.ThrottleLimitCount, p.ThrottleLimitUnit = observed.ThrottleLimitCount, &unit
		filled = append(filled, fieldLimit, "throttleLimitUnit")
	}
	return filled
}
