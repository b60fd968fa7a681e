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
	"cmp"
	"time"
)

// Timeouts limit a whole call, and its time without traffic. Zero is no limit. The emulator enforces neither.
type Timeouts struct{ Call, Idle time.Duration }

var defaultTimeouts = Timeouts{Call: time.Minute, Idle: 5 * time.Minute}

// Within returns the limits of a call that passes an outer route first.
func (t Timeouts) Within(outer Timeouts) Timeouts {
	shorter := func(a, b time.Duration) time.Duration { return min(cmp.Or(a, b), cmp.Or(b, a)) }
	return Timeouts{Call: shorter(t.Call, outer.Call), Idle: shorter(t.Idle, outer.Idle)}
}

// with replaces the limits that a spec sets.
func (t Timeouts) with(r *resilience) Timeouts {
	if d, err := time.ParseDuration(value(value(r).Timeout)); err == nil {
		t.Call = d
	}
	if d, err := time.ParseDuration(value(value(r).IdleTimeout)); err == nil {
		t.Idle = d
	}
	return t
}
