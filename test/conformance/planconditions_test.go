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

package conformance

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
)

const (
	minuteAndDay = `{"id": "requests", "type": "request-count", "params": {"onExceed": "reject",
		"limits": [{"count": 100, "timeAmount": 1, "timeUnit": "MINUTE"}, {"count": 1000, "timeAmount": 1, "timeUnit": "DAY"}]}}`
	fivePerHour = `{"id": "requests", "type": "request-count", "params": {"onExceed": "reject", "limits": [{"count": 5, "timeAmount": 1, "timeUnit": "HOUR"}]}}`
	toolCalls   = `{"id": "tool-calls", "type": "tool-call-count", "params": {"onExceed": "reject", "limits": [{"count": 9, "timeAmount": 1, "timeUnit": "MONTH"}]}}`
)

func conditions(t *testing.T, items string) (list []any) {
	t.Helper()
	succeeded(t, json.Unmarshal([]byte("["+items+"]"), &list))
	return list
}

// wantLimits checks a plan's conditions, and then its throttleLimitCount, throttleLimitUnit and stopOnQuotaReach.
func (g *gatewayUnderTest) wantLimits(t *testing.T, plan obj, items string, throttle ...any) {
	t.Helper()
	got := g.get(t, "/subscription-plans/"+plan["id"].(string))
	wantEqual(t, "limits", append([]any{conditions(t, items)}, throttle...), []any{got["conditions"], got["throttleLimitCount"], got["throttleLimitUnit"], got["stopOnQuotaReach"]})
}

func (g *gatewayUnderTest) putPlan(t *testing.T, plan, body obj) {
	t.Helper()
	g.want(t, http.StatusOK, http.MethodPut, "/subscription-plans/"+plan["id"].(string), body)
}

func withConditions(run func(t *testing.T, g *gatewayUnderTest)) func(*testing.T, *gatewayUnderTest) {
	return func(t *testing.T, g *gatewayUnderTest) {
		if !g.since200 {
			t.Skip("about gateway 2.0.0-alpha and later")
		}
		run(t, g)
	}
}

func planConditionChecks() []check {
	return []check{
		{fact: "the client tells whether plans have conditions, which an older gateway ignores", run: func(t *testing.T, g *gatewayUnderTest) {
			wantSupport := func() {
				supported, err := g.typed(t, g.admin).SupportsPlanConditions(t.Context())
				succeeded(t, err)
				wantEqual(t, "support", g.since200, supported)
			}
			wantSupport()
			p := g.plan(t, with("conditions", conditions(t, fivePerHour)))
			wantEqual(t, "has conditions and a limit", []bool{g.since200, g.since200}, []bool{p["conditions"] != nil, p["throttleLimitCount"] != nil})
			wantSupport()
		}},
		{fact: "defaults are filled in, and the order stays", run: withConditions(func(t *testing.T, g *gatewayUnderTest) {
			const custom = `{"id": "region", "type": "custom", "params": {"in": ["eu"], "limits": 5}}, `
			p := g.plan(t, with("conditions", conditions(t, custom+`{"type": "token-count", "params": {"limits": [{"count": 8, "timeUnit": "DAY"}]}}`)))
			g.wantLimits(t, p, custom+`{"id": "tokens", "type": "token-count",
				"params": {"onExceed": "reject", "tokenType": "total", "limits": [{"count": 8, "timeAmount": 1, "timeUnit": "DAY"}]}}`, nil, nil, true)
		})},
		{fact: "the throttle fields are answered as a condition too", run: withConditions(func(t *testing.T, g *gatewayUnderTest) {
			g.wantLimits(t, g.plan(t, with("throttleLimitCount", 5), with("throttleLimitUnit", "Hour")), fivePerHour, 5.0, "Hour", true)
		})},
		{fact: "the throttle fields show the first window of one unit, or else the first without its length", run: withConditions(func(t *testing.T, g *gatewayUnderTest) {
			const week = `{"id": "requests", "type": "request-count", "params": {"onExceed": "allow", "limits": [{"count": 1000, "timeAmount": 7, "timeUnit": "DAY"}`
			for items, throttle := range map[string][]any{
				week + `]}}`: {1000.0, "Day", false},
				week + `, {"count": 3000000000, "timeAmount": 1, "timeUnit": "MONTH"}]}}`: {2147483647.0, "Month", false},
			} {
				g.wantLimits(t, g.plan(t, with("conditions", conditions(t, items))), items, throttle...)
			}
		})},
		{fact: "other fields keep the conditions, and the throttle fields replace all windows of requests", run: withConditions(func(t *testing.T, g *gatewayUnderTest) {
			p := g.plan(t, with("conditions", conditions(t, toolCalls+","+minuteAndDay)))
			g.putPlan(t, p, obj{"billingPlan": "X", "stopOnQuotaReach": true})
			g.wantLimits(t, p, toolCalls+","+minuteAndDay, 100.0, "Min", true)
			g.putPlan(t, p, obj{"throttleLimitCount": 5, "throttleLimitUnit": "Hour"})
			g.wantLimits(t, p, toolCalls+","+fivePerHour, 5.0, "Hour", true)
			g.putPlan(t, p, obj{"throttleLimitCount": nil, "throttleLimitUnit": nil})
			g.wantLimits(t, p, toolCalls, nil, nil, true)
			g.putPlan(t, p, obj{"throttleLimitCount": 5, "throttleLimitUnit": "Hour"})
			g.wantLimits(t, p, fivePerHour+","+toolCalls, 5.0, "Hour", true)
		})},
		{fact: "stopOnQuotaReach is the onExceed of requests, and an empty list clears all", run: withConditions(func(t *testing.T, g *gatewayUnderTest) {
			p := g.plan(t, with("conditions", conditions(t, minuteAndDay)))
			g.putPlan(t, p, obj{"stopOnQuotaReach": false})
			g.wantLimits(t, p, strings.Replace(minuteAndDay, "reject", "allow", 1), 100.0, "Min", false)
			g.putPlan(t, p, obj{"conditions": []any{}})
			g.wantLimits(t, p, "", nil, nil, true)
		})},
		{fact: "wrong conditions are 400, and change nothing", run: withConditions(func(t *testing.T, g *gatewayUnderTest) {
			p, valid := g.plan(t, with("conditions", conditions(t, fivePerHour))), conditions(t, minuteAndDay)
			bodies := []obj{
				{"conditions": nil},
				{"conditions": valid, "stopOnQuotaReach": true},
				{"conditions": valid, "throttleLimitCount": 1, "throttleLimitUnit": "Min"},
				{"conditions": valid, "throttleLimitCount": nil, "throttleLimitUnit": nil},
				{"conditions": conditions(t, minuteAndDay+","+fivePerHour)},
				{"conditions": conditions(t, `{"type": "custom", "params": {}}`)},
				{"conditions": conditions(t, `{"type": "request-count", "params": {"limits": []}}`)},
			}
			for _, edit := range [][2]string{
				{"request-count", "bandwidth"}, {"requests", "other"}, {"onExceed", "onExcess"}, {"reject", "queue"}, {"DAY", "WEEK"}, {"1000", "0"},
				{`"onExceed"`, `"tokenType": "total", "onExceed"`}, {`1, "timeUnit": "MINUTE"`, `24, "timeUnit": "HOUR"`},
			} {
				bodies = append(bodies, obj{"conditions": conditions(t, strings.Replace(minuteAndDay, edit[0], edit[1], 1))})
			}
			for _, body := range bodies {
				body["planName"] = g.name()
				g.refused(t, http.StatusBadRequest, "conditions", http.MethodPost, "/subscription-plans", body)
				g.refused(t, http.StatusBadRequest, "conditions", http.MethodPut, "/subscription-plans/"+p["id"].(string), body)
			}
			g.wantLimits(t, p, fivePerHour, 5.0, "Hour", true)
		})},
	}
}
