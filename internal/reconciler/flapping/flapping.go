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
	"time"
)

const (
	// maxWrites is how many consecutive writes of the same fields may be undone before a pause.
	maxWrites = 3
	// maxRecreations is how many times an hour an object is recreated without a pause.
	maxRecreations = 3
	// Pause is the time between writes once either limit is reached.
	Pause = 10 * time.Minute
)

// Tracker tracks the writes of one managed resource that did not last.
type Tracker struct {
	generation int64
	fields     string
	writes     int
	last       time.Time

	// recreated has the times of the recreations within the last hour.
	recreated []time.Time
}

// Wrote records that the given fields were written.
func (c *Tracker) Wrote(generation int64, fields []string, now time.Time) {
	if !c.isAbout(generation, fields) {
		c.generation, c.fields, c.writes = generation, strings.Join(fields, ","), 0
	}
	c.writes, c.last = c.writes+1, now
}

// FieldsPaused reports whether writes of the given fields are paused.
func (c *Tracker) FieldsPaused(generation int64, fields []string, now time.Time) bool {
	return c.isAbout(generation, fields) && c.writes >= maxWrites && now.Before(c.last.Add(Pause))
}

func (c *Tracker) isAbout(generation int64, fields []string) bool {
	return c.generation == generation && c.fields == strings.Join(fields, ",")
}

// Settled forgets the writes, because the last write lasted.
func (c *Tracker) Settled() { c.writes = 0 }

// Recreated records that the object was deleted externally and created again.
func (c *Tracker) Recreated(now time.Time) {
	c.recreated = append(withinLastHour(c.recreated, now), now)
}

// RecreationPaused reports whether recreation is paused, because the object was deleted externally too
// often.
func (c *Tracker) RecreationPaused(now time.Time) bool {
	c.recreated = withinLastHour(c.recreated, now)
	return len(c.recreated) >= maxRecreations && now.Before(c.recreated[len(c.recreated)-1].Add(Pause))
}

func withinLastHour(times []time.Time, now time.Time) []time.Time {
	return slices.DeleteFunc(times, func(t time.Time) bool { return now.Sub(t) > time.Hour })
}
