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
	"path/filepath"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// runCreates compares the CPU time of a burst of creates with the baseline's. Both bursts start together, so that a
// change in the machine's speed meets both.
func runCreates(ctx context.Context, b *bench, sc scenario, r *result) error {
	baseline, err := filepath.Abs(b.baseline)
	if err != nil {
		return errors.Wrap(err, "cannot use -baseline")
	}
	type side struct {
		*environment

		all      []*subscription
		measured burst
	}
	prepared := func(binary string, then func(*side) error) error {
		// In a shared control plane, each provider would reconcile the other's resources.
		own := *b
		own.provider, own.reused = binary, nil
		return own.inEnvironment(ctx, sc.gateway, func(e *environment) error {
			all, err := e.prepare(ctx, e.tenant, "s", sc.n)
			if err != nil {
				return err
			}
			if err := e.startProvider(ctx, defaultPoll); err != nil {
				return err
			}
			if err := errors.Join(e.warmUp(ctx, nil), e.settle(ctx)); err != nil {
				return err
			}
			return then(&side{environment: e, all: all})
		})
	}
	return prepared(b.provider, func(now *side) error {
		return prepared(baseline, func(then *side) error {
			if err := each(ctx, 2, []*side{now, then}, func(ctx context.Context, s *side) (err error) {
				s.measured, err = s.measureBurst(ctx, createPhase(), nil, s.all)
				return err
			}); err != nil {
				return err
			}
			n, provider, former := float64(sc.n), ms(now.measured.provider.CPU), ms(then.measured.provider.CPU)
			r.beside = "baseline"
			r.compare("create: time", "s", now.measured.took.Seconds(), then.measured.took.Seconds(), guard{})
			r.compare("create: CPU per object, provider", "ms", provider/n, former/n, guard{})
			r.add("create: CPU above the baseline", "%", 100*(provider-former)/max(former, 1), atMost(guardCPUAboveBaseline))
			return nil
		})
	})
}
