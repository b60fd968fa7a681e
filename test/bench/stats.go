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
	"slices"
	"time"
)

// percentile returns the smallest duration that this share of the durations does not exceed, or
// zero if there are none.
func percentile(of []time.Duration, share float64) time.Duration {
	if len(of) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(of))
	i := int(math.Ceil(share*float64(len(sorted)))) - 1
	return sorted[min(max(i, 0), len(sorted)-1)]
}

// A spread is one figure over several runs.
type spread struct{ median, least, most float64 }

func spreadOf(figures []float64) spread {
	s := slices.Sorted(slices.Values(figures))
	return spread{median: (s[(len(s)-1)/2] + s[len(s)/2]) / 2, least: s[0], most: s[len(s)-1]}
}

func (s spread) String() string {
	if number(s.least) == number(s.most) {
		return number(s.median)
	}
	return number(s.median) + " (" + number(s.least) + " to " + number(s.most) + ")"
}

func ms(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// ratio returns a/b, or none if b is zero.
func ratio(a, b float64) float64 {
	if b == 0 {
		return none()
	}
	return a / b
}
