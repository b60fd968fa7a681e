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

package framework

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"
)

func TestUntil(t *testing.T) {
	const never = 24 * time.Hour
	errUnmet, errViolated := errors.New("unmet"), errors.New("violated")
	violated := func() error { return errViolated }
	for name, tc := range map[string]struct {
		wait               Wait
		holdsAt, cancelAt  time.Duration
		want               error
		wantEnd, wantPause time.Duration
	}{
		"ChecksAtOnce":         {},
		"DefaultInterval":      {wait: Wait{Timeout: time.Minute}, holdsAt: time.Second, wantEnd: time.Second, wantPause: 50 * time.Millisecond},
		"ChecksAtTheTimeout":   {wait: Wait{Timeout: time.Minute, Interval: time.Hour}, holdsAt: time.Second, wantEnd: time.Minute, wantPause: time.Minute},
		"TimesOut":             {wait: Wait{Timeout: time.Minute, Interval: 7 * time.Second}, holdsAt: never, want: errUnmet, wantEnd: time.Minute, wantPause: 7 * time.Second},
		"PauseGrowsToItsLimit": {wait: Wait{Timeout: time.Minute, MaxInterval: time.Second}, holdsAt: never, want: errUnmet, wantEnd: time.Minute, wantPause: time.Second},
		"ContextEnds":          {wait: Wait{Timeout: time.Hour, Interval: time.Minute}, holdsAt: never, cancelAt: time.Second, want: errUnmet, wantEnd: time.Second},
		"ViolatedWhileUnmet":   {wait: Wait{Timeout: time.Minute, Invariant: violated}, holdsAt: never, want: errViolated},
		"ViolatedThoughMet":    {wait: Wait{Timeout: time.Minute, Invariant: violated}, want: errViolated},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), cmp.Or(tc.cancelAt, never))
				defer cancel()
				began, checked := time.Now(), time.Now()
				var pause time.Duration
				err := tc.wait.Until(ctx, func() error {
					pause, checked = max(pause, time.Since(checked)), time.Now()
					if time.Since(began) < tc.holdsAt {
						return errUnmet
					}
					return nil
				})
				if end := time.Since(began); !errors.Is(err, tc.want) || end != tc.wantEnd || pause != tc.wantPause {
					t.Errorf("want %v after %s and pauses up to %s, got %v after %s and pauses up to %s", tc.want, tc.wantEnd, tc.wantPause, err, end, pause)
				}
			})
		})
	}
}

func TestEventuallyReportsTheLastCheck(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		checks := 0
		wantFailure(t, func(t T) {
			Eventually(t, Wait{Timeout: 2 * time.Second, Interval: time.Second}, "the API is ready", func() error {
				checks++
				return fmt.Errorf("check %d", checks)
			})
		}, "waiting until the API is ready: timed out after 2s: check 3")
	})
}
