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

// Package flapping detects writes that do not last: the gateway accepts an update and the next
// read shows it undone, or a created object is repeatedly deleted.
package flapping

import (
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

const (
	// maxWrites is how many consecutive writes of the same fields may be undone before a pause.
	maxWrites = 3
	// maxRecreations is how many times an hour an object is recreated without a pause.
	maxRecreations = 3
	// Pause is the time between writes once either limit is reached.
	Pause = 10 * time.Minute
)

// Tracker tracks the writes that did not last, per managed resource.
type Tracker struct {
	mu sync.Mutex
	m  map[types.UID]contest
	// recreated has the times of the recreations within the last hour.
	recreated map[types.UID][]time.Time
}

type contest struct {
	generation int64
	fields     string
	writes     int
	last       time.Time
}

// Wrote records that the given fields of a managed resource were written.
func (c *Tracker) Wrote(uid types.UID, generation int64, fields []string, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.m == nil {
		c.m = map[types.UID]contest{}
	}
	next := contest{generation: generation, fields: strings.Join(fields, ","), writes: 1, last: now}
	if was, ok := c.m[uid]; ok && was.generation == next.generation && was.fields == next.fields {
		next.writes = was.writes + 1
	}
	c.m[uid] = next
}

// FieldsPaused reports whether writes of the given fields are paused.
func (c *Tracker) FieldsPaused(uid types.UID, generation int64, fields []string, now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	was, ok := c.m[uid]
	return ok && was.fields == strings.Join(fields, ",") && was.paused(generation, now)
}

func (c contest) paused(generation int64, now time.Time) bool {
	return c.generation == generation && c.writes >= maxWrites && now.Before(c.last.Add(Pause))
}

// Settled forgets the writes of a managed resource, because the last write lasted.
func (c *Tracker) Settled(uid types.UID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.m, uid)
}

// Recreated records that a managed resource's object was deleted externally and created again.
func (c *Tracker) Recreated(uid types.UID, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.recreated == nil {
		c.recreated = map[types.UID][]time.Time{}
	}
	c.recreated[uid] = append(withinLastHour(c.recreated[uid], now), now)
}

// RecreationPaused reports whether recreation is paused, because the object was deleted externally too
// often.
func (c *Tracker) RecreationPaused(uid types.UID, now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	times := withinLastHour(c.recreated[uid], now)
	if len(times) > 0 {
		c.recreated[uid] = times
	} else {
		delete(c.recreated, uid)
	}
	return len(times) >= maxRecreations && now.Before(times[len(times)-1].Add(Pause))
}

// Forget a managed resource that is gone.
func (c *Tracker) Forget(uid types.UID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.m, uid)
	delete(c.recreated, uid)
}

func withinLastHour(times []time.Time, now time.Time) []time.Time {
	return slices.DeleteFunc(times, func(t time.Time) bool { return now.Sub(t) > time.Hour })
}
