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

package grant

import (
	"slices"
	"time"
)

// lastYear is the last year that RFC 3339 can express.
const lastYear = 9999

// An Instant is a time in UTC as in RFC 3339, so instants sort as text. Empty means never.
type Instant string

// InstantOf returns a time as the CRDs of the managed resources accept it. Otherwise the API server
// would refuse the resource, and with it a suspension.
func InstantOf(t time.Time) Instant {
	switch t = t.UTC(); {
	case t.Year() > lastYear:
		return ""
	case t.Unix() < 0:
		t = time.Unix(0, 0).UTC()
	}
	return Instant(t.Format(time.RFC3339))
}

// ParseInstant returns never for a text that is no time.
func ParseInstant(text string) Instant {
	t, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return ""
	}
	return InstantOf(t)
}

// Earliest returns the first of some instants, or never if all are never.
func Earliest(all ...Instant) Instant {
	if all = slices.DeleteFunc(all, func(i Instant) bool { return i == "" }); len(all) == 0 {
		return ""
	}
	return slices.Min(all)
}

// Next returns the first of some instants that has not passed, or never.
func Next(now time.Time, all ...Instant) Instant {
	return Earliest(slices.DeleteFunc(all, func(i Instant) bool { return i.HasPassed(now) })...)
}

// Time returns the zero time for never.
func (i Instant) Time() time.Time {
	t, _ := time.Parse(time.RFC3339, string(i))
	return t
}

// HasPassed is false for never.
func (i Instant) HasPassed(now time.Time) bool {
	return i != "" && !now.Before(i.Time())
}
