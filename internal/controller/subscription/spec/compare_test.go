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

package spec

import (
	"testing"
	"time"
)

// contract: S22
func TestSameMillisecond(t *testing.T) {
	base := time.Date(2026, time.August, 1, 12, 0, 0, 5_000_000, time.UTC)
	cases := map[string]struct {
		reason string
		a, b   time.Time
		want   bool
	}{
		"Equal":    {reason: "Equal is equal.", a: base, b: base, want: true},
		"Zone":     {reason: "In whatever zone.", a: base, b: base.In(time.FixedZone("x", 3600)), want: true},
		"Micro":    {reason: "Less than a millisecond does not count.", a: base, b: base.Add(999 * time.Microsecond), want: true},
		"Milli":    {reason: "A millisecond does.", a: base, b: base.Add(time.Millisecond), want: false},
		"Earlier":  {reason: "Also if it is earlier.", a: base, b: base.Add(-2 * time.Microsecond), want: false},
		"Rounded":  {reason: "A database may round a response's time up into the next millisecond.", a: base, b: base.Add(-time.Microsecond), want: true},
		"Stored":   {reason: "Status has dropped the response's nanoseconds.", a: base.Add(300 * time.Nanosecond), b: base.Add(-time.Microsecond), want: true},
		"ZeroZero": {reason: "Two unknown ones are equal.", want: true},
		"Zero":     {reason: "An unknown one is not a known one.", b: base, want: false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if SameMillisecond(tc.a, tc.b) != tc.want || SameMillisecond(tc.b, tc.a) != tc.want {
				t.Errorf("%s sameMillisecond(%s, %s): want %t", tc.reason, tc.a, tc.b, tc.want)
			}
		})
	}
}
