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

package main

import (
	"math"
	"time"
)

// Guards against regressions: the figures of docs/benchmarks/all.csv, with room for the spread
// between runs on two cores.
const (
	guardRequests        = 1.1 // gateway requests per change, in a burst of guardRequestsFrom or more
	guardRequestsFrom    = 100
	guardSharePlain      = 45 // percent of the floor's rate
	guardShareBcrypt     = 70 // percent of the floor's rate
	guardCreateWrites    = 6  // API-server writes per object
	guardDeleteWrites    = 3  // API-server writes per object
	guardStream          = 11 // times the time of the first tenth, for guardStreamFrom creates or more
	guardStreamFrom      = 1000
	guardRebuild         = 1    // times the time of the creates
	guardRenameTraffic   = 10   // kB to and from the gateway per rename
	guardLone            = 1.2  // times a bare edit and PUT
	guardSuspension      = 2500 // ms
	guardHang            = 2.5  // times the latency while all gateways answer
	guardHangP99From     = 100  // edits; fewer are compared by their median
	guardRouter          = 1.1  // times the gateway's event poll, at p99
	guardGrowth          = 1.2  // times the cost per API at a tenth of the APIs
	guardIdleRequests    = 4    // per minute, at the default poll interval
	guardIdleCPU         = 2    // percent of a core, at the default poll interval
	guardEditP50         = 10   // ms
	guardEditP99         = 50   // ms
	guardRestartRequests = 6
	guardFirstEdit       = 5 // s
	// guardTenfold is how many times the bytes and CPU time ten times the APIs may cost, for
	// guardTenfoldFrom APIs or more. A tenth of fewer APIs is no burst.
	guardTenfold     = 15
	guardTenfoldFrom = 300
	// guardBeforeWithdrawal is how many gateway requests may precede a withdrawal during a backlog of edits.
	guardBeforeWithdrawal = 50
	// guardAboveBaseline is how many percent more requests than the baseline lasting problems may cause.
	guardAboveBaseline = 10
	// guardCPUAboveBaseline is how many percent more CPU time than the baseline a burst of creates may take.
	guardCPUAboveBaseline = 5
	// guardMemoryWithAPIs is the sizing table's memory request for subscriptions and APIs, in MiB.
	guardMemoryWithAPIs = 192
	// guardDriftSlack is the time allowed for a correction beyond the poll interval.
	guardDriftSlack = 5 * time.Second
)

// guardMemory returns the limit on the provider's memory, in MiB.
func guardMemory(subscriptions int) guard {
	if subscriptions <= 1000 {
		return atMost(110)
	}
	return atMost(320)
}

// none is the value of a figure that was not measured.
func none() float64 { return math.NaN() }

// A guard is an upper or lower limit. The zero value is no guard.
type guard struct {
	atMost, atLeast bool
	limit           float64
}

func atMost(limit float64) guard  { return guard{atMost: true, limit: limit} }
func atLeast(limit float64) guard { return guard{atLeast: true, limit: limit} }

func (g guard) String() string {
	switch {
	case g.atMost && g.limit == 0:
		return "0"
	case g.atMost:
		return "<= " + number(g.limit)
	case g.atLeast:
		return ">= " + number(g.limit)
	}
	return ""
}

// Verdicts.
const (
	ok        = "ok"
	regressed = "REGRESSED"
)

// verdict is empty if there is no guard or no figure.
func (g guard) verdict(figure float64) string {
	switch {
	case math.IsNaN(figure), !g.atMost && !g.atLeast:
		return ""
	case g.atMost && figure <= g.limit, g.atLeast && figure >= g.limit:
		return ok
	}
	return regressed
}
