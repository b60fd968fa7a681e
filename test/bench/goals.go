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

const (
	goalRequests        = 1.1 // gateway requests per change, in a burst of goalRequestsFrom or more
	goalRequestsFrom    = 100
	goalSharePlain      = 80  // percent of the floor's rate
	goalShareBcrypt     = 90  // percent of the floor's rate
	goalCreateWrites    = 5   // API-server writes per object
	goalDeleteWrites    = 3   // API-server writes per object
	goalLone            = 1.2 // times a bare edit and PUT
	goalSuspension      = 500 // ms
	goalHang            = 1.2 // times the p99 while all gateways answer
	goalRouter          = 1.1 // times the gateway's event poll, at p99
	goalGrowth          = 1.2 // times the cost per API at a tenth of the APIs
	goalIdleRequests    = 10  // per minute, at the default poll interval
	goalIdleCPU         = 2   // percent of a core, at the default poll interval
	goalEditP50         = 10  // ms
	goalEditP99         = 50  // ms
	goalRestartRequests = 19
	goalFirstEdit       = 15 // s
	// goalDriftSlack is the time allowed for a correction beyond the poll interval.
	goalDriftSlack = 5 * time.Second
)

// goalMemory returns the limit on the provider's memory, in MiB.
func goalMemory(subscriptions int) goal {
	if subscriptions <= 1000 {
		return atMost(100)
	}
	return atMost(250)
}

// none is the value of a figure that was not measured.
func none() float64 { return math.NaN() }

// A goal is an upper or lower limit. The zero value is no goal.
type goal struct {
	atMost, atLeast bool
	limit           float64
}

func atMost(limit float64) goal  { return goal{atMost: true, limit: limit} }
func atLeast(limit float64) goal { return goal{atLeast: true, limit: limit} }

func (g goal) String() string {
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
	reached    = "reached"
	notReached = "NOT REACHED"
)

// verdict is empty if there is no goal or no figure.
func (g goal) verdict(figure float64) string {
	switch {
	case math.IsNaN(figure), !g.atMost && !g.atLeast:
		return ""
	case g.atMost && figure <= g.limit, g.atLeast && figure >= g.limit:
		return reached
	}
	return notReached
}
