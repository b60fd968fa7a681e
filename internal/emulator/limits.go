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
	"fmt"
	"net/http"
	"slices"
	"time"
)

// The rate limits that the router runs, as gateway 1.2.0 does by default: in memory, dollars in a
// bucket that refills evenly, and the others in fixed windows. Of advanced-ratelimit it runs the
// quotas that count requests by API name or by route.
//
// Two faults of a global basic-ratelimit beside a global token-based-ratelimit are not emulated:
// any change of the chain resets the tokens, and in Redis both add to one counter.
const (
	policyBasicLimit    = "basic-ratelimit"
	policyAdvancedLimit = "advanced-ratelimit"
	policyTokenLimit    = "token-based-ratelimit"
	policyCostLimit     = "llm-cost-based-ratelimit"
	policyLLMCost       = "llm-cost"
)

// QuotaHeader names the quota that is spent, in a response with the status 429.
const QuotaHeader = "X-Ratelimit-Quota"

// A unit is what a quota counts.
type unit int

const (
	unitRequests unit = iota
	unitPromptTokens
	unitCompletionTokens
	unitTotalTokens
	unitNanoDollars
)

// A limit is an item of a policy's list. Each policy has its own word for the size.
type limit struct {
	Requests, Limit, Count, Amount float64
	Duration                       string
}

func (l limit) size() int64 { return int64(l.Requests + l.Limit + l.Count + l.Amount*1e9) }

// A quota is a list of limits, all of which a call must stay within.
type quota struct {
	name string
	// scope is a display name or a route's key. All calls in one scope count together.
	scope  string
	unit   unit
	limits []limit
}

// A quotaKey has the limits in it, so that a change of any of them starts new counters.
type quotaKey struct{ name, scope, limits string }

func (q quota) key() quotaKey { return quotaKey{q.name, q.scope, fmt.Sprint(q.limits)} }

// quotas returns the quotas of a policy on the route.
func (o ownedRoute) quotas(s step) []quota {
	limits := func(param string) []limit { return recast[[]limit](s.params[param]) }
	scope := func() string {
		if s.global {
			return o.owner.name
		}
		return o.key()
	}
	switch s.name {
	case policyBasicLimit:
		return []quota{{"default", scope(), unitRequests, limits("limits")}}
	case policyAdvancedLimit:
		return o.advancedQuotas(s)
	case policyTokenLimit:
		return []quota{
			{"prompt_tokens", scope(), unitPromptTokens, limits("promptTokenLimits")},
			{"completion_tokens", scope(), unitCompletionTokens, limits("completionTokenLimits")},
			{"total_tokens", scope(), unitTotalTokens, limits("totalTokenLimits")},
		}
	case policyCostLimit:
		// This policy counts by route even where it is global.
		return []quota{{"llm_cost_quota", o.key(), unitNanoDollars, limits("budgetLimits")}}
	}
	return nil
}

func (o ownedRoute) advancedQuotas(s step) (quotas []quota) {
	type keyPart struct{ Type string }
	type advancedQuota struct {
		Name           string
		Limits         []limit
		KeyExtraction  []keyPart
		CostExtraction struct{ Enabled bool }
	}
	for _, q := range recast[[]advancedQuota](s.params["quotas"]) {
		parts := slices.DeleteFunc(q.KeyExtraction, func(p keyPart) bool { return p.Type == "constant" })
		switch {
		case q.CostExtraction.Enabled:
		case slices.Equal(parts, []keyPart{{"apiname"}}):
			quotas = append(quotas, quota{q.Name, o.owner.name, unitRequests, q.Limits})
		case len(parts) == 0, slices.Equal(parts, []keyPart{{"routename"}}):
			quotas = append(quotas, quota{q.Name, o.key(), unitRequests, q.Limits})
		}
	}
	return quotas
}

// A counter is the state of one limit.
type counter struct {
	size   int64
	period time.Duration
	// A window has used this much since its start.
	used  int64
	start time.Time
	// A bucket is full again at fullAt.
	bucket bool
	fullAt time.Time
}

// refill is the time in which a bucket gains one unit. It is rounded down as on a real gateway,
// where more than a dollar for each second is therefore no limit.
func (c *counter) refill() time.Duration { return c.period / time.Duration(max(c.size, 1)) }

func (c *counter) spent(now time.Time) bool {
	if c.bucket {
		return c.fullAt.After(now.Add(c.refill() * time.Duration(c.size-1)))
	}
	return c.start.Equal(now.Truncate(c.period)) && c.used >= c.size
}

func (c *counter) add(now time.Time, n int64) {
	if c.bucket {
		c.fullAt = now.Add(max(c.fullAt.Sub(now), 0) + c.refill()*time.Duration(n))
		return
	}
	if start := now.Truncate(c.period); !start.Equal(c.start) {
		c.start, c.used = start, 0
	}
	c.used += n
}

func (r *router) countersOf(q quota) []counter {
	key := q.key()
	if r.counters[key] == nil {
		for _, l := range q.limits {
			if period, err := time.ParseDuration(l.Duration); err == nil {
				r.counters[key] = append(r.counters[key], counter{size: l.size(), period: period, bucket: q.unit == unitNanoDollars})
			}
		}
	}
	return r.counters[key]
}

// releaseCounters forgets the counters of the limits that an update of an artifact removes.
func (r *router) releaseCounters(before, after *servedArtifact) {
	if before == nil || len(r.counters) == 0 {
		return
	}
	kept := after.quotaKeys()
	for key := range before.quotaKeys() {
		if !kept[key] {
			delete(r.counters, key)
		}
	}
}

func (a *servedArtifact) quotaKeys() map[quotaKey]bool {
	keys := map[quotaKey]bool{}
	for i := range a.routes {
		for _, s := range a.routes[i].chain {
			for _, q := range (ownedRoute{&a.routes[i], a}).quotas(s) {
				keys[q.key()] = true
			}
		}
	}
	return keys
}

// admit counts a request, and returns 429 if one of the policy's limits is spent, or else 0.
func (p *passage) admit(s step) int {
	for _, q := range p.route.quotas(s) {
		counters := p.router.countersOf(q)
		for i := range counters {
			if counters[i].spent(p.now) {
				p.answer.Header.Set(QuotaHeader, q.name)
				return http.StatusTooManyRequests
			}
			if q.unit == unitRequests {
				counters[i].add(p.now, 1)
			}
		}
	}
	return 0
}

// charge counts what the response reports, so the call that exceeds a limit still completes. A
// response that reports nothing counts as one token.
func (p *passage) charge(s step) {
	for _, q := range p.route.quotas(s) {
		used := p.answer.completion.reported()
		n := map[unit]int64{
			unitPromptTokens: max(used.Prompt, 1), unitCompletionTokens: max(used.Completion, 1),
			unitTotalTokens: max(used.Total, 1), unitNanoDollars: p.nanoDollars,
		}[q.unit]
		counters := p.router.countersOf(q)
		for i := range counters {
			counters[i].add(p.now, n)
		}
	}
}
