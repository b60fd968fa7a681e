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

package scenario

import (
	"regexp"
	"sync"
	"time"

	testclock "k8s.io/utils/clock/testing"
)

// A Clock stands still until it is advanced.
type Clock struct {
	*testclock.FakePassiveClock

	advancing sync.Mutex
}

// NewClock returns a clock that starts at a fixed time in the past. The runtime compares the time of
// a create with real time, and would wait for a create that is dated in the future.
func NewClock() *Clock {
	return &Clock{FakePassiveClock: testclock.NewFakePassiveClock(time.Date(2025, time.January, 1, 0, 0, 0, 0, time.UTC))}
}

// Advance the clock.
func (c *Clock) Advance(d time.Duration) {
	c.advancing.Lock()
	defer c.advancing.Unlock()
	c.SetTime(c.Now().Add(d))
}

var createTime = regexp.MustCompile(`("crossplane\.io/external-create-\w+":")([^"]+)`)

// redate replaces real time by the clock's time in the create annotations of a patch. The runtime
// has no option for its clock, and the provider compares these annotations with its own.
func (c *Clock) redate(patch []byte) []byte {
	return createTime.ReplaceAllFunc(patch, func(match []byte) []byte {
		parts := createTime.FindSubmatch(match)
		at, err := time.Parse(time.RFC3339, string(parts[2]))
		if err != nil || time.Since(at).Abs() > time.Hour {
			return match
		}
		return []byte(string(parts[1]) + c.Now().Format(time.RFC3339))
	})
}
