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

package emulator

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
)

// A planCondition is one of a plan's limits, from 2.0.0-alpha on.
type planCondition struct {
	ID     string          `json:"id"`
	Type   string          `json:"type"`
	Params json.RawMessage `json:"params"`
}

// countingParams are the params of each type of condition but custom.
type countingParams struct {
	Limits    []planWindow `json:"limits"`
	OnExceed  string       `json:"onExceed"`
	TokenType string       `json:"tokenType,omitempty"`
}

type planWindow struct {
	Count      int    `json:"count"`
	TimeAmount int    `json:"timeAmount"`
	TimeUnit   string `json:"timeUnit"`
}

const requestCount = "request-count"

var (
	conditionIDs = map[string]string{requestCount: "requests", "tool-call-count": "tool-calls", "token-count": "tokens"}
	customID     = regexp.MustCompile(`^[a-z][a-z0-9-]{0,62}$`)
	onExceedFor  = map[bool]string{true: "reject", false: "allow"}

	// windowUnits has the throttle unit and the minutes of each unit. A month is as long as no number of minutes.
	windowUnits = map[string]struct {
		throttle string
		minutes  int
	}{"MINUTE": {"Min", 1}, "HOUR": {"Hour", 60}, "DAY": {"Day", 24 * 60}, "MONTH": {"Month", -1}}
)

// readConditions returns the conditions of a request with their defaults, or nil if it has none or the gateway
// ignores them. wrong is the message of a refusal.
func (g *Gateway) readConditions(req planRequest) (conditions []planCondition, wrong string) {
	switch {
	case !g.store.version.since200() || req.Conditions == nil:
		return nil, ""
	case json.Unmarshal(req.Conditions, &conditions) != nil:
		return nil, "Invalid request body"
	case conditions == nil:
		return nil, "conditions must be an array"
	case req.sendsThrottle():
		return nil, "send conditions or the throttle fields, not both"
	case req.StopOnQuotaReach != nil:
		return nil, "stopOnQuotaReach goes with the throttle fields, not with conditions"
	case len(conditions) > 20:
		return nil, "at most 20 conditions"
	}
	for i := range conditions {
		c := &conditions[i]
		wrong = c.fillIn()
		if wrong == "" && slices.ContainsFunc(conditions[:i], func(other planCondition) bool { return other.ID == c.ID }) {
			wrong = "the plan has that condition twice"
		}
		if wrong != "" {
			return nil, fmt.Sprintf("conditions[%d]: %s", i, wrong)
		}
	}
	return conditions, ""
}

func (req planRequest) sendsThrottle() bool {
	return req.ThrottleLimitCount != nullable[int]{} || req.ThrottleLimitUnit != nullable[string]{}
}

// fillIn adds the defaults, and returns what is wrong with the condition, or "".
func (c *planCondition) fillIn() string {
	if c.Type == "custom" {
		return c.checkCustom()
	}
	id := conditionIDs[c.Type]
	if c.ID = cmp.Or(c.ID, id); id == "" || c.ID != id {
		return "unknown type, or not the id of that type"
	}
	var p countingParams
	strict := json.NewDecoder(bytes.NewReader(c.Params))
	strict.DisallowUnknownFields()
	if err := strict.Decode(&p); err != nil {
		return "invalid params: " + err.Error()
	}
	tokenTypes := []string{""}
	if c.Type == "token-count" {
		p.TokenType, tokenTypes = cmp.Or(p.TokenType, "total"), []string{"total", "prompt", "completion"}
	}
	if p.OnExceed = cmp.Or(p.OnExceed, onExceedFor[true]); p.OnExceed != onExceedFor[true] && p.OnExceed != onExceedFor[false] || !slices.Contains(tokenTypes, p.TokenType) {
		return "invalid onExceed or tokenType"
	}
	if !fillInWindows(p.Limits) {
		return "params.limits needs 1 to 10 valid windows of different lengths"
	}
	c.Params = p.encode()
	return ""
}

func (c *planCondition) checkCustom() string {
	var values map[string]json.RawMessage
	if !customID.MatchString(c.ID) || slices.Contains([]string{"requests", "tool-calls", "tokens"}, c.ID) {
		return "invalid id for a custom condition"
	}
	if json.Unmarshal(c.Params, &values) != nil || values == nil || len(c.Params) > 4096 {
		return "params must be an object of at most 4096 bytes"
	}
	return ""
}

func fillInWindows(windows []planWindow) (valid bool) {
	lengths := map[int]bool{}
	for i := range windows {
		w := &windows[i]
		w.TimeAmount, w.TimeUnit = cmp.Or(w.TimeAmount, 1), strings.ToUpper(w.TimeUnit)
		length := w.TimeAmount * windowUnits[w.TimeUnit].minutes
		if w.Count < 1 || w.TimeAmount < 1 || length == 0 || lengths[length] {
			return false
		}
		lengths[length] = true
	}
	return len(windows) > 0 && len(windows) <= 10
}

func (p countingParams) encode() json.RawMessage {
	raw, _ := json.Marshal(p) //nolint:errchkjson // It has only numbers and strings.
	return raw
}

// requestLimit returns the index and the params of the stored condition on requests, or -1.
func (p *planRow) requestLimit() (i int, params countingParams) {
	if i = slices.IndexFunc(p.conditions, func(c planCondition) bool { return c.Type == requestCount }); i >= 0 {
		_ = json.Unmarshal(p.conditions[i].Params, &params) // fillIn has encoded them.
	}
	return i, params
}

// throttleCondition returns the condition that the throttle fields amount to, or an empty list.
func (p *planRow) throttleCondition() []planCondition {
	for unit, u := range windowUnits {
		if p.throttleLimitCount != nil && u.throttle == value(p.throttleLimitUnit) {
			params := countingParams{Limits: []planWindow{{*p.throttleLimitCount, 1, unit}}, OnExceed: onExceedFor[p.stopOnQuotaReach]}
			return []planCondition{{conditionIDs[requestCount], requestCount, params.encode()}}
		}
	}
	return []planCondition{}
}

func (p *planRow) effectiveConditions() []planCondition {
	if p.conditions == nil {
		return p.throttleCondition()
	}
	return p.conditions
}

// mergeConditions follows merge, and makes the conditions and the throttle fields agree again. sent is the result of
// readConditions.
func (p *planRow) mergeConditions(req planRequest, sent []planCondition) {
	switch i, params := p.requestLimit(); {
	case sent != nil:
		p.conditions = sent
		p.deriveThrottle()
	case p.conditions == nil:
	case req.sendsThrottle():
		p.conditions = slices.Replace(p.conditions, max(i, 0), i+1, p.throttleCondition()...)
	case req.StopOnQuotaReach != nil && i >= 0:
		params.OnExceed = onExceedFor[p.stopOnQuotaReach]
		p.conditions[i].Params = params.encode()
	}
}

// deriveThrottle shows the first window of requests that is one unit long, or else the first, without its length.
func (p *planRow) deriveThrottle() {
	_, params := p.requestLimit()
	p.throttleLimitCount, p.throttleLimitUnit, p.stopOnQuotaReach = nil, nil, params.OnExceed != onExceedFor[false]
	if len(params.Limits) > 0 {
		w := params.Limits[max(0, slices.IndexFunc(params.Limits, func(w planWindow) bool { return w.TimeAmount == 1 }))]
		p.throttleLimitCount, p.throttleLimitUnit = new(min(w.Count, math.MaxInt32)), new(windowUnits[w.TimeUnit].throttle)
	}
}
