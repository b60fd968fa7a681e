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
	"fmt"
	"time"
)

// A Wait says how long and how often to check a condition.
type Wait struct {
	// Timeout is the time after which no further check starts. It does not interrupt a check.
	Timeout time.Duration
	// Interval is the pause between two checks. Default: 50 ms.
	Interval time.Duration
	// MaxInterval, if set, lets the pause grow to a tenth of the time waited, up to this limit.
	MaxInterval time.Duration
	// Invariant, if set, runs after each check. Its error ends the wait, even if the check passed.
	Invariant func() error
}

// Until returns nil once check does. After the timeout, or when the context ends, its error wraps
// the last error of check. It checks at least once, and always on the caller's goroutine.
func (w Wait) Until(ctx context.Context, check func() error) error {
	began := time.Now()
	for {
		unmet := check()
		if w.Invariant != nil {
			if err := w.Invariant(); err != nil {
				return err
			}
		}
		if unmet == nil {
			return nil
		}
		waited := time.Since(began)
		if waited >= w.Timeout {
			return fmt.Errorf("timed out after %s: %w", w.Timeout, unmet)
		}
		pause := max(cmp.Or(w.Interval, 50*time.Millisecond), min(waited/10, w.MaxInterval))
		select {
		case <-ctx.Done():
			return fmt.Errorf("%w: %w", ctx.Err(), unmet)
		case <-time.After(min(pause, w.Timeout-waited)):
		}
	}
}

// Eventually waits until check returns nil. The description completes "waiting until".
func Eventually(t T, w Wait, description string, check func() error) {
	t.Helper()
	if err := w.Until(t.Context(), check); err != nil {
		t.Fatalf("waiting until %s: %v", description, err)
	}
}
