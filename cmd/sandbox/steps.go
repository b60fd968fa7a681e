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
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// pollInterval is how often a runner checks a step's condition.
const pollInterval = 100 * time.Millisecond

// A step is an action and the condition that must follow.
type step struct {
	// name describes the step in one line.
	name string
	// do performs the action. Optional.
	do func(ctx context.Context) error
	// until returns an error while the condition is not met. Optional.
	until func(ctx context.Context) error
	// within is the timeout for until.
	within time.Duration
	// report describes the result in short lines. Optional.
	report func(ctx context.Context) ([]string, error)
}

// allOf returns a condition that checks the conditions in order.
func allOf(conditions ...func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		for _, met := range conditions {
			if err := met(ctx); err != nil {
				return err
			}
		}
		return nil
	}
}

// A runner runs steps and prints their progress.
type runner struct {
	out io.Writer
	// failed returns an error if the sandbox has broken, which ends the wait. Optional.
	failed func() error
	count  int
}

// run runs the steps in order, and stops at the first failure.
func (n *runner) run(ctx context.Context, steps []step) error {
	for _, s := range steps {
		if err := n.runStep(ctx, s); err != nil {
			return errors.Wrapf(err, "step %d (%s)", n.count, s.name)
		}
	}
	return nil
}

func (n *runner) runStep(ctx context.Context, s step) error {
	n.count++
	n.printf("\n%d. %s\n", n.count, s.name)
	started := time.Now()
	if s.do != nil {
		if err := s.do(ctx); err != nil {
			return err
		}
	}
	if s.until != nil {
		if err := n.wait(ctx, s); err != nil {
			return err
		}
	}
	if s.report != nil {
		lines, err := s.report(ctx)
		if err != nil {
			return err
		}
		for _, line := range lines {
			n.printf("   %s\n", strings.ReplaceAll(line, "\n", "\n   "))
		}
	}
	n.printf("   (%.1f s)\n", time.Since(started).Seconds())
	return nil
}

// wait polls the step's condition. It checks once more after the deadline, so that a slow
// check does not fail a condition that has been met since.
func (n *runner) wait(ctx context.Context, s step) error {
	deadline := time.NewTimer(s.within)
	defer deadline.Stop()
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	for late := false; ; {
		err := s.until(ctx)
		if ctx.Err() != nil {
			return errors.Wrap(ctx.Err(), "interrupted")
		}
		if err == nil {
			return nil
		}
		if late {
			return errors.Errorf("timed out after %s: %v", s.within, err)
		}
		if n.failed != nil {
			if broken := n.failed(); broken != nil {
				return broken
			}
		}
		select {
		case <-ctx.Done():
			return errors.Wrap(ctx.Err(), "interrupted")
		case <-deadline.C:
			late = true
		case <-ticker.C:
		}
	}
}

func (n *runner) printf(format string, args ...any) {
	_, _ = fmt.Fprintf(n.out, format, args...)
}
