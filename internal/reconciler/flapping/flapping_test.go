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

package flapping

import (
	"testing"
	"time"
)

func TestUpdatesPaused(t *testing.T) {
	now := time.Unix(0, 0)
	fields := []string{"spec.a"}
	c := &Tracker{}
	for i := range maxWrites {
		if c.FieldsPaused(1, fields, now) {
			t.Fatalf("lost after %d writes", i)
		}
		c.Wrote(1, fields, now)
	}
	if !c.FieldsPaused(1, fields, now) {
		t.Error("not lost")
	}
	if c.FieldsPaused(2, fields, now) || c.FieldsPaused(1, []string{"spec.b"}, now) {
		t.Error("another generation or field is not lost")
	}
	later := now.Add(Pause)
	if c.FieldsPaused(1, fields, later) {
		t.Error("lost after the pause")
	}
	c.Wrote(1, fields, later)
	if !c.FieldsPaused(1, fields, later) {
		t.Error("not lost after another try")
	}
	c.Settled()
	if c.FieldsPaused(1, fields, later) {
		t.Error("lost after it settled")
	}
}

func TestRecreationPaused(t *testing.T) {
	now := time.Unix(0, 0)
	c := &Tracker{}
	for i := range maxRecreations {
		if c.RecreationPaused(now) {
			t.Fatalf("vanishes after %d", i)
		}
		c.Recreated(now)
	}
	if !c.RecreationPaused(now) {
		t.Error("does not vanish")
	}
	c.Settled()
	if !c.RecreationPaused(now.Add(Pause-1)) || c.RecreationPaused(now.Add(Pause)) {
		t.Error("the pause is not kept")
	}
	if c.Recreated(now.Add(2 * time.Hour)); c.RecreationPaused(now.Add(2 * time.Hour)) {
		t.Error("vanishes although the last time is long ago")
	}
}

// What was created again three times within an hour waits for ten minutes.
//
// contract: S30
func TestRecreationsCountForAnHour(t *testing.T) {
	cases := map[string]struct {
		reason string
		// minutes at which it was created again, and at which it is gone once more.
		recreated []int
		gone      int
		want      bool
	}{
		"Twice":       {reason: "It is created a third time at once.", recreated: []int{0, 1}, gone: 2},
		"WithinHour":  {reason: "All of an hour counts.", recreated: []int{0, 30, 58}, gone: 59, want: true},
		"OverAnHour":  {reason: "What is longer ago does not.", recreated: []int{0, 30, 58}, gone: 61},
		"NineMinutes": {reason: "The pause is not over.", recreated: []int{0, 1, 2}, gone: 11, want: true},
		"TenMinutes":  {reason: "Now it is.", recreated: []int{0, 1, 2}, gone: 12},
		"NextPause":   {reason: "Another one follows the next try.", recreated: []int{0, 1, 2, 12}, gone: 21, want: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			start, c := time.Unix(0, 0), &Tracker{}
			for _, at := range tc.recreated {
				c.Recreated(start.Add(time.Duration(at) * time.Minute))
			}
			if got := c.RecreationPaused(start.Add(time.Duration(tc.gone) * time.Minute)); got != tc.want {
				t.Errorf("%s\nRecreationPaused(...): want %t, got %t", tc.reason, tc.want, got)
			}
		})
	}
}
