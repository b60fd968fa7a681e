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
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// editsAtHungGateway is the number of subscriptions that are edited while their gateway hangs.
const editsAtHungGateway = 50

func runHang(ctx context.Context, b *bench, sc scenario, r *result) error {
	return b.inEnvironment(ctx, sc.gateway, func(e *environment) error {
		hung, others, err := e.provisionForHang(ctx, sc)
		if err != nil {
			return err
		}
		// Half of the baseline comes before the hang and half after, so that a trend cancels out.
		e.logf("%d edits while all gateways answer", e.hangEdits)
		before, err := e.measureEditsElsewhere(ctx, "hang-before", others, e.hangEdits)
		if err != nil {
			return err
		}
		during, err := e.editDuringHang(ctx, e.sample(hung, editsAtHungGateway), others)
		if err != nil {
			return err
		}
		e.logf("%d edits while all gateways answer again", e.hangEdits)
		after, err := e.measureEditsElsewhere(ctx, "hang-after", others, e.hangEdits)
		if err != nil {
			return err
		}
		baseline := slices.Concat(before.latencies, after.latencies)
		for _, p := range []float64{50, 90, 99} {
			r.add(fmt.Sprintf("p%.0f of edits elsewhere, all answer", p), "ms", ms(percentile(baseline, p/100)), guard{})
			r.add(fmt.Sprintf("p%.0f of edits elsewhere, one hangs", p), "ms", ms(percentile(during.latencies, p/100)), guard{})
		}
		r.addHangRatio(during.latencies, baseline)
		r.add("API-server writes per edit, all answer", "", before.writesPerEdit(), guard{})
		r.add("API-server writes per edit, one hangs", "", during.writesPerEdit(), guard{})
		return nil
	})
}

func (r *result) addHangRatio(during, baseline []time.Duration) {
	p := 99.0
	if len(during) < guardHangP99From {
		// The p99 of so few edits is the slowest one, which any pause of the machine decides.
		p = 50
	}
	r.add(fmt.Sprintf("p%.0f, one hangs / all answer", p), "", ratio(ms(percentile(during, p/100)), ms(percentile(baseline, p/100))), atMost(guardHang))
}

// An editSeries is the outcome of edits at the gateways that answer.
type editSeries struct {
	cost
	latencies []time.Duration
}

func (s editSeries) writesPerEdit() float64 {
	return float64(count(s.calls, call.writes)) / float64(len(s.latencies))
}

func (e *environment) measureEditsElsewhere(ctx context.Context, profile string, others []*subscription, n int) (s editSeries, err error) {
	stop, err := e.startProfiles(ctx, profile)
	if err != nil {
		return s, err
	}
	s.cost, err = e.measure(func() (err error) {
		s.latencies, err = e.editLatencies(ctx, others, n, e.allEdits()...)
		return err
	})
	return s, errors.Join(err, stop())
}

// provisionForHang creates N subscriptions at the first gateway, and a few at each other gateway.
func (e *environment) provisionForHang(ctx context.Context, sc scenario) (hung, others []*subscription, err error) {
	if err := e.patchConfig(ctx, e.tenant, fmt.Sprintf(`{"timeout":%q}`, e.hangTimeout)); err != nil {
		return nil, nil, err
	}
	for range e.gateways - 1 {
		if _, err := e.addTenant(ctx, sc.gateway); err != nil {
			return nil, nil, err
		}
	}
	if err := e.startProvider(ctx, e.poll); err != nil {
		return nil, nil, err
	}
	for _, t := range e.tenants[1:] {
		some, err := e.provision(ctx, t, "s", min(max(2, sc.n/50), 100))
		if err != nil {
			return nil, nil, err
		}
		others = append(others, some...)
	}
	if hung, err = e.provision(ctx, e.tenant, "s", sc.n); err != nil {
		return nil, nil, err
	}
	return hung, e.sample(others, len(others)), e.settle(ctx)
}

// editDuringHang makes the first gateway hang with edits pending, and measures edits at the other
// gateways while requests wait, time out and are retried. It returns once the gateway has caught up.
func (e *environment) editDuringHang(ctx context.Context, pending, others []*subscription) (editSeries, error) {
	e.logf("%d edits while one of %d gateways hangs", 2*e.hangEdits, e.gateways)
	release := e.tenant.relay.hang()
	var took editSeries
	err := each(ctx, users, pending, e.toggleStatus)
	if err == nil {
		// The burst of pending edits is the users' load, not an effect of the hang.
		err = sleep(ctx, e.hangTimeout/3)
	}
	if err == nil {
		took, err = e.measureEditsElsewhere(ctx, "hang-during", others, 2*e.hangEdits)
	}
	release()
	if err != nil {
		return took, err
	}
	if err := e.waitInSync(ctx, pending); err != nil {
		return took, err
	}
	return took, e.settle(ctx)
}
