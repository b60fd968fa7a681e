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
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The fields of a plan's limits. The count stands for the unit too.
const (
	fieldLimit      = "throttleLimitCount"
	fieldStop       = "stopOnQuotaReach"
	fieldConditions = "conditions"
	fieldExpiry     = "expiryTime"
)

// UnspecifiedLimits returns the fields that the gateway has a value for and the spec leaves out.
func UnspecifiedLimits(p v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan) (fields []string) {
	if p.Conditions == nil && NeedsConditions(observed) {
		fields = append(fields, fieldConditions)
	}
	if p.Conditions == nil && p.ThrottleLimitCount == nil && observed.ThrottleLimitCount != nil {
		fields = append(fields, fieldLimit)
	}
	if p.ExpiryTime == nil && observed.ExpiryTime != nil {
		fields = append(fields, fieldExpiry)
	}
	return fields
}

// RemovedLimits returns the unspecified fields that an earlier spec had set. Those that no spec ever
// set came with an adopted or imported plan, or were set directly at the gateway.
func RemovedLimits(wereSpecified []string, p v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan) []string {
	fields := UnspecifiedLimits(p, observed)
	if p.Conditions == nil && observed.Conditions != nil && slices.Contains(wereSpecified, fieldConditions) {
		// The removed conditions had also set what the throttle fields and stopOnQuotaReach show. An imported plan would
		// otherwise keep their onExceed: allow.
		wereSpecified = append(slices.Clip(wereSpecified), fieldLimit)
		if p.StopOnQuotaReach == nil && !stopsAtQuota(observed) && !NeedsConditions(observed) {
			fields = slices.Insert(fields, 0, fieldConditions)
		}
	}
	return slices.DeleteFunc(fields, func(f string) bool { return !slices.Contains(wereSpecified, f) })
}

// LimitsToClear returns the removed limits. For a plan that the provider created it adds every other limit that the
// spec does not set, unless only conditions can express that limit: the spec may be older than that field.
func LimitsToClear(wereSpecified []string, p v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan, created bool) []string {
	if created {
		wereSpecified = append(slices.Clip(wereSpecified), fieldExpiry)
	}
	if created && !hasHiddenWindows(observed) {
		wereSpecified = append(wereSpecified, fieldLimit)
	}
	return RemovedLimits(wereSpecified, p, observed)
}

// ClearOnRemoval returns the next value of status.clearOnRemoval: the fields that the spec sets, and the
// removed ones until the gateway has cleared them. keepsConditions is the result of KeepsConditions.
func ClearOnRemoval(before []string, p v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan, keepsConditions bool) []string {
	fields := RemovedLimits(before, p, observed)
	// An older gateway never gets the conditions, so their revert must clear nothing there.
	ownsConditions := p.Conditions != nil && observed.Conditions != nil && !keepsConditions
	if ownsConditions {
		fields = append(fields, fieldConditions)
	}
	if p.ThrottleLimitCount != nil || p.Conditions != nil && !ownsConditions && slices.Contains(before, fieldLimit) {
		fields = append(fields, fieldLimit)
	}
	if p.ExpiryTime != nil {
		fields = append(fields, fieldExpiry)
	}
	slices.Sort(fields)
	if len(fields) == 0 {
		return nil
	}
	return fields
}

// KeepsConditions returns the next value of status.keepsConditions.
func KeepsConditions(before v1alpha1.SubscriptionPlanStatus, p v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan) bool {
	neverSpecified := p.Conditions == nil && !slices.Contains(before.ClearOnRemoval, fieldConditions)
	return NeedsConditions(observed) && (before.KeepsConditions || neverSpecified)
}

// Clear adds the clearing of fields to the update of a spec.
func (d *PlanDiff) Clear(p v1alpha1.SubscriptionPlanParameters, fields []string) {
	w := &d.Update
	w.ClearLimit, w.ClearExpiry = slices.Contains(fields, fieldLimit), slices.Contains(fields, fieldExpiry)
	if slices.Contains(fields, fieldConditions) {
		// The throttle fields would leave the conditions of other types. One write, so that no moment is without a limit.
		w.Conditions = wireConditions(throttleAsConditions(p))
		w.ThrottleLimitCount, w.ThrottleLimitUnit, w.StopOnQuotaReach, w.ClearLimit = nil, "", nil, false
	}
	for _, f := range fields {
		d.Paths = append(d.Paths, "spec.forProvider."+f)
	}
}

func (d PlanDiff) writesThrottle() bool {
	return d.Update.ThrottleLimitCount != nil || d.Update.ClearLimit
}

// ReplacesLimits reports whether the update replaces some or all of the plan's conditions.
func (d PlanDiff) ReplacesLimits() bool { return d.Update.Conditions != nil || d.writesThrottle() }

// ErasesWindows reports whether the update would erase windows that its spec cannot express.
func (d PlanDiff) ErasesWindows(observed *gateway.SubscriptionPlan) bool {
	return d.writesThrottle() && hasHiddenWindows(observed)
}

// DescribeLimits describes the limits and the expiry time of a plan, as far as they are among the fields.
func DescribeLimits(fields []string, observed *gateway.SubscriptionPlan) string {
	var all []string
	if slices.Contains(fields, fieldConditions) {
		all = append(all, "the limits "+DescribeConditions(observed))
	} else if slices.Contains(fields, fieldLimit) {
		all = append(all, fmt.Sprintf("a limit of %d per %s", *observed.ThrottleLimitCount, observed.ThrottleLimitUnit))
	}
	if slices.Contains(fields, fieldExpiry) {
		all = append(all, "the expiry time "+observed.ExpiryTime.UTC().Format(time.RFC3339))
	}
	return strings.Join(all, " and ")
}
