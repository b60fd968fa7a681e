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
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// countedBy has the fixed ID of each type of condition that counts, and the word for what it counts.
var countedBy = map[v1alpha1.PlanConditionType]struct{ id, noun string }{
	gateway.ConditionRequests:  {"requests", "calls"},
	gateway.ConditionToolCalls: {"tool-calls", "tool calls"},
	gateway.ConditionTokens:    {"tokens", "tokens"},
}

const tokenTypeTotal = "total"

var windowUnits = map[v1alpha1.ThrottleLimitUnit]string{
	v1alpha1.ThrottleLimitUnitMin: "MINUTE", v1alpha1.ThrottleLimitUnitHour: "HOUR",
	v1alpha1.ThrottleLimitUnitDay: "DAY", v1alpha1.ThrottleLimitUnitMonth: "MONTH",
}

// PlanConditions returns a plan's conditions, without the parts that this provider does not know.
func PlanConditions(observed *gateway.SubscriptionPlan) (known []v1alpha1.PlanCondition) {
	for _, c := range observed.Conditions {
		k := v1alpha1.PlanCondition{ID: c.ID, Type: v1alpha1.PlanConditionType(c.Type)}
		if !c.IsKnown() || json.Unmarshal(c.Params, &k.Params) != nil {
			continue
		}
		if c.Type != gateway.ConditionCustom {
			k.Params.Custom = nil
		}
		known = append(known, k)
	}
	return known
}

// wireConditions keeps the difference between nil, which sends nothing, and an empty list, which removes all limits.
func wireConditions(conditions []v1alpha1.PlanCondition) []gateway.PlanCondition {
	if conditions == nil {
		return nil
	}
	wire := make([]gateway.PlanCondition, len(conditions))
	for i, c := range conditions {
		raw, _ := json.Marshal(c.Params) //nolint:errchkjson // The params were decoded from JSON.
		wire[i] = gateway.PlanCondition{ID: c.ID, Type: string(c.Type), Params: raw}
	}
	return wire
}

// plainConditions returns a copy of conditions without the values that the gateway fills in. It is never nil.
func plainConditions(conditions []v1alpha1.PlanCondition) []v1alpha1.PlanCondition {
	plain := make([]v1alpha1.PlanCondition, len(conditions))
	for i := range plain {
		c := &plain[i]
		conditions[i].DeepCopyInto(c)
		if c.Type == gateway.ConditionCustom {
			continue
		}
		dropDefault(&c.ID, countedBy[c.Type].id)
		dropDefault(&c.Params.OnExceed, gateway.OnExceedReject)
		dropDefault(&c.Params.TokenType, tokenTypeTotal)
		for j := range c.Params.Limits {
			dropDefault(&c.Params.Limits[j].TimeAmount, 1)
		}
	}
	return plain
}

func dropDefault[T comparable](field *T, byDefault T) {
	if *field == byDefault {
		*field = *new(T)
	}
}

// conditionsTree is the form in which conditions are compared and shown. Their order counts, because the first
// window of requests is the one that subscription-validation v1 enforces.
func conditionsTree(conditions []v1alpha1.PlanCondition) any {
	tree, _ := decode(plainConditions(conditions)) // The conditions were decoded from JSON.
	return params(tree)
}

func conditionsDiffer(desired []v1alpha1.PlanCondition, observed *gateway.SubscriptionPlan) bool {
	return observed.Conditions == nil || !reflect.DeepEqual(conditionsTree(desired), conditionsTree(PlanConditions(observed)))
}

// throttleAsConditions returns the conditions that mean the same as a spec's throttle fields.
func throttleAsConditions(p v1alpha1.SubscriptionPlanParameters) []v1alpha1.PlanCondition {
	if p.ThrottleLimitCount == nil || p.ThrottleLimitUnit == nil {
		return []v1alpha1.PlanCondition{}
	}
	c := v1alpha1.PlanCondition{Type: gateway.ConditionRequests}
	c.Params.Limits = []v1alpha1.PlanWindow{{Count: *p.ThrottleLimitCount, TimeUnit: windowUnits[*p.ThrottleLimitUnit]}}
	if p.StopOnQuotaReach != nil && !*p.StopOnQuotaReach {
		c.Params.OnExceed = gateway.OnExceedAllow
	}
	return []v1alpha1.PlanCondition{c}
}

// hasHiddenWindows reports whether the throttle fields show only a part of a plan's limit on requests. A write of
// those fields would erase the rest.
func hasHiddenWindows(observed *gateway.SubscriptionPlan) bool {
	for _, c := range PlanConditions(observed) {
		if c.Type == gateway.ConditionRequests {
			return len(c.Params.Limits) > 1 || c.Params.Limits[0].TimeAmount > 1
		}
	}
	// A condition on requests can only be one that this provider cannot read.
	return slices.ContainsFunc(observed.Conditions, func(c gateway.PlanCondition) bool { return c.Type == gateway.ConditionRequests })
}

// NeedsConditions reports whether a plan has limits that the throttle fields cannot express.
func NeedsConditions(observed *gateway.SubscriptionPlan) bool {
	return hasHiddenWindows(observed) || slices.ContainsFunc(PlanConditions(observed), func(c v1alpha1.PlanCondition) bool { return c.Type != gateway.ConditionRequests })
}

// DescribeConditions describes a plan's conditions, as in "100 calls per minute, 1000 calls per 7 days". It names a
// custom condition without its values.
func DescribeConditions(observed *gateway.SubscriptionPlan) string {
	var all []string
	known := plainConditions(PlanConditions(observed))
	for _, c := range known {
		if c.Type == gateway.ConditionCustom {
			all = append(all, fmt.Sprintf("the custom condition %q", c.ID))
			continue
		}
		for _, w := range c.Params.Limits {
			length := strings.ToLower(w.TimeUnit)
			if w.TimeAmount > 1 {
				length = fmt.Sprintf("%d %ss", w.TimeAmount, length)
			}
			text := fmt.Sprintf("%d %s per %s", w.Count, strings.TrimSpace(c.Params.TokenType+" "+countedBy[c.Type].noun), length)
			if c.Params.OnExceed == gateway.OnExceedAllow {
				text += " (not enforced)"
			}
			all = append(all, text)
		}
	}
	if len(known) < len(observed.Conditions) {
		all = append(all, "limits that this version does not know")
	}
	return cmp.Or(strings.Join(all, ", "), "no limit")
}
