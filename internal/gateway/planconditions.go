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

package gateway

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"reflect"
	"slices"
	"strings"
)

// PlanConditionsSince is the first gateway release whose plans have conditions.
const PlanConditionsSince = "2.0.0-alpha"

// The types of a plan's conditions.
const (
	ConditionRequests  = "request-count"
	ConditionToolCalls = "tool-call-count"
	ConditionTokens    = "token-count"
	ConditionCustom    = "custom"
)

// The values of a condition's onExceed.
const (
	OnExceedReject = "reject"
	OnExceedAllow  = "allow"
)

// maxWindows is the number of windows that a condition can have.
const maxWindows = 10

// A PlanCondition is one of a plan's limits.
type PlanCondition struct {
	ID   string `json:"id,omitempty"`
	Type string `json:"type"`
	// Params are free-form in a custom condition, and conditionLimits in any other.
	Params Params `json:"params"`
}

type conditionLimits struct {
	Limits    []conditionWindow `json:"limits"`
	OnExceed  string            `json:"onExceed"`
	TokenType string            `json:"tokenType"`
}

type conditionWindow struct {
	Count      int64  `json:"count"`
	TimeAmount int64  `json:"timeAmount"`
	TimeUnit   string `json:"timeUnit"`
}

func (w conditionWindow) isUnknown() bool {
	const exact = 1 << 53
	return w.Count < 1 || w.TimeAmount < 0 || max(w.Count, w.TimeAmount) > exact || !slices.Contains([]string{"MINUTE", "HOUR", "DAY", "MONTH"}, w.TimeUnit)
}

// IsKnown is false if the condition's type or one of its values is unknown, so that no spec can have it. A custom
// condition shares its schema with the others, so its keys limits, onExceed and tokenType have to fit too.
func (c PlanCondition) IsKnown() bool {
	var l conditionLimits
	if json.Unmarshal(c.Params, &l) != nil {
		return false
	}
	counts := slices.Contains([]string{ConditionRequests, ConditionToolCalls, ConditionTokens}, c.Type)
	return (counts && len(l.Limits) > 0 || c.Type == ConditionCustom) &&
		len(l.Limits) <= maxWindows && !slices.ContainsFunc(l.Limits, conditionWindow.isUnknown) &&
		slices.Contains([]string{"", OnExceedReject, OnExceedAllow}, l.OnExceed) &&
		slices.Contains([]string{"", "total", "prompt", "completion"}, l.TokenType)
}

func (p *SubscriptionPlan) noteUnknown(src map[string]any) {
	p.Unknown = unknownAtTop[SubscriptionPlan](src)
	listed, _ := src["conditions"].([]any)
	for i, c := range p.Conditions {
		fields, _ := listed[i].(map[string]any)
		params, _ := fields["params"].(map[string]any)
		found := subpaths{""}
		switch {
		case !c.IsKnown():
		case c.Type == ConditionCustom:
			found = unknownUnder(reflect.TypeFor[[]conditionWindow](), params["limits"]).under(".params.limits")
		default:
			found = unknownUnder(reflect.TypeFor[conditionLimits](), params).under(".params")
		}
		p.Unknown = append(p.Unknown, found.under("conditions["+cmp.Or(c.ID, c.Type)+"]")...)
	}
	slices.Sort(p.Unknown)
	p.Unknown = slices.Compact(p.Unknown)
}

// UnknownInConditions returns the unknown fields that a write of the plan's limits would erase.
func (p *SubscriptionPlan) UnknownInConditions() []string {
	return slices.DeleteFunc(slices.Clone(p.Unknown), func(path string) bool { return !strings.HasPrefix(path, "conditions[") })
}

// SupportsPlanConditions asks the gateway whether its plans have conditions, and changes nothing. An older gateway
// ignores them, and would create a plan without a limit. The answer is never cached, since a gateway can be rolled back.
// An error with VerbProbe means that the gateway has no plan to tell by, and that /health has failed.
func (c *Client) SupportsPlanConditions(ctx context.Context) (bool, error) {
	plans, err := c.ListSubscriptionPlans(ctx)
	if err != nil || len(plans) > 0 {
		return err == nil && plans[0].Conditions != nil, err
	}
	switch isHealthy, e := c.askHealth(ctx, KindSubscriptionPlan, c.o.Timeout); {
	case e == nil:
		return isHealthy, nil
	case e.HTTPStatus == http.StatusNotFound:
		return false, nil
	default:
		return false, e
	}
}
