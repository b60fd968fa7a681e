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

package function

import (
	"slices"
	"time"
)

// lastYear is the last year that RFC 3339 can express.
const lastYear = 9999

// An instant is a time in UTC as in RFC 3339, so instants sort as text. Empty means never.
type instant string

// instantOf returns a time as the CRDs of the managed resources accept it. Otherwise the API server
// would refuse the resource, and with it a suspension.
func instantOf(t time.Time) instant {
	switch t = t.UTC(); {
	case t.Year() > lastYear:
		return ""
	case t.Unix() < 0:
		t = time.Unix(0, 0).UTC()
	}
	return instant(t.Format(time.RFC3339))
}

// parseInstant returns never for a text that is no time.
func parseInstant(text string) instant {
	t, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return ""
	}
	return instantOf(t)
}

// earliest returns the first of some instants, or never if all are never.
func earliest(all ...instant) instant {
	if all = slices.DeleteFunc(all, func(i instant) bool { return i == "" }); len(all) == 0 {
		return ""
	}
	return slices.Min(all)
}

// time returns the zero time for never.
func (i instant) time() time.Time {
	t, _ := time.Parse(time.RFC3339, string(i))
	return t
}

func (i instant) hasPassed(now time.Time) bool {
	return i != "" && !now.Before(i.time())
}

// shorten returns a TTL that ends no later than a second after an instant that is still to come.
func (i instant) shorten(ttl time.Duration, now time.Time) time.Duration {
	if left := i.time().Sub(now); i != "" && left > 0 && left < ttl {
		return left.Truncate(time.Second) + time.Second
	}
	return ttl
}
