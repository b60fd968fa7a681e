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

// The fields that only some gateways can clear. The count stands for the unit too.
const (
	fieldLimit  = "throttleLimitCount"
	fieldExpiry = "expiryTime"
)

// UnspecifiedLimits returns the fields that the gateway has a value for and the spec leaves out.
func UnspecifiedLimits(p v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan) (fields []string) {
	if p.ThrottleLimitCount == nil && observed.ThrottleLimitCount != nil {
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
	return slices.DeleteFunc(UnspecifiedLimits(p, observed), func(f string) bool { return !slices.Contains(wereSpecified, f) })
}

// ClearOnRemoval returns the next value of status.clearOnRemoval: the fields that the spec sets, and the
// removed ones until the gateway has cleared them.
func ClearOnRemoval(before []string, p v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan) []string {
	fields := RemovedLimits(before, p, observed)
	if p.ThrottleLimitCount != nil {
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

// Clear adds the clearing of fields to the update.
func (d *PlanDiff) Clear(fields []string) {
	d.Update.ClearLimit, d.Update.ClearExpiry = slices.Contains(fields, fieldLimit), slices.Contains(fields, fieldExpiry)
	for _, f := range fields {
		d.Paths = append(d.Paths, "spec.forProvider."+f)
	}
}

// DescribeLimits describes the limit and the expiry time of a plan, as far as they are among the fields.
func DescribeLimits(fields []string, observed *gateway.SubscriptionPlan) string {
	var all []string
	if slices.Contains(fields, fieldLimit) {
		all = append(all, fmt.Sprintf("a limit of %d per %s", *observed.ThrottleLimitCount, observed.ThrottleLimitUnit))
	}
	if slices.Contains(fields, fieldExpiry) {
		all = append(all, "the expiry time "+observed.ExpiryTime.UTC().Format(time.RFC3339))
	}
	return strings.Join(all, " and ")
}
