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
	if has := observed.StopOnQuotaReach == nil || *observed.StopOnQuotaReach; p.StopOnQuotaReach != nil {
		if *p.StopOnQuotaReach != has {
			differ("stopOnQuotaReach")
		}
	} else if !has && !imported {
		stop := true
		d.Update.StopOnQuotaReach = &stop
		differ("stopOnQuotaReach")
	}
	for _, f := range compareLimits(p, observed) {
		differ(f)
	}
	var status string
	if status, d.Note = compareStatus(p.Status, observed.Status, imported); status != "" {
		d.Update.Status = status
		differ("status")
	}
	return d
}

// compareLimits returns the fields of the limit and the expiry that the spec sets to other
// values. Clear handles those that the spec leaves out.
func compareLimits(p v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan) (differs []string) {
	if p.ThrottleLimitCount != nil && p.ThrottleLimitUnit != nil {
		if observed.ThrottleLimitCount == nil || *observed.ThrottleLimitCount != *p.ThrottleLimitCount {
			differs = append(differs, fieldLimit)
		}
		if observed.ThrottleLimitUnit != string(*p.ThrottleLimitUnit) {
			differs = append(differs, "throttleLimitUnit")
		}
	}
	if p.ExpiryTime != nil && (observed.ExpiryTime == nil || !sameInstant(gateway.ClampTime(p.ExpiryTime.Time), *observed.ExpiryTime)) {
		differs = append(differs, fieldExpiry)
	}
	return differs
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
	if p.StopOnQuotaReach == nil && observed.StopOnQuotaReach != nil {
		p.StopOnQuotaReach = observed.StopOnQuotaReach
		filled = append(filled, "stopOnQuotaReach")
	}
	unit := v1alpha1.ThrottleLimitUnit(observed.ThrottleLimitUnit)
	if p.ThrottleLimitCount == nil && observed.ThrottleLimitCount != nil && *observed.ThrottleLimitCount > 0 && knownUnit(unit) {
		p.ThrottleLimitCount, p.ThrottleLimitUnit = observed.ThrottleLimitCount, &unit
		filled = append(filled, "throttleLimitCount", "throttleLimitUnit")
	}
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

func knownUnit(u v1alpha1.ThrottleLimitUnit) bool {
	switch u {
	case v1alpha1.ThrottleLimitUnitMin, v1alpha1.ThrottleLimitUnitHour, v1alpha1.ThrottleLimitUnitDay, v1alpha1.ThrottleLimitUnitMonth:
		return true
	default:
		return false
	}
}
