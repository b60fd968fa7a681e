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

package gatewaycache

import (
	"testing"
	"time"
)

// Caches that were first listed together, as after a restart, must not stay together.
func TestPhaseSeparatesLists(t *testing.T) {
	const interval, period = time.Minute, 48 * time.Second
	start := time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC)
	for phase, offset := range map[float64]time.Duration{0: 0, 0.25: 12 * time.Second, 0.75: 36 * time.Second} {
		c := &Cache[string]{o: Options{Interval: interval, Phase: &phase}}
		for _, late := range []time.Duration{0, time.Second, 47 * time.Second} {
			began := start.Add(late)
			if next := c.nextList(began); !next.After(began) || next.Sub(began) > period || next.Sub(start)%period != offset {
				t.Errorf("phase %v: the list after %s is at %s", phase, began, next)
			}
		}
	}
}
