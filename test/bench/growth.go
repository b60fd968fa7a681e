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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

const (
	// noPoll is longer than any measurement. The cost of polls depends on how long a phase takes.
	noPoll = time.Hour
	// maxRealAPIs keeps the routes far below what a real router can receive.
	maxRealAPIs = 50
)

// A fleetPhase changes all APIs of a fleet, and returns once the gateway has accepted the writes.
type fleetPhase struct {
	name string
	run  func(*fleet, context.Context) error
}

func fleetPhases() []fleetPhase {
	return []fleetPhase{
		{"create", (*fleet).create}, {"edit", (*fleet).edit}, {"rotation", (*fleet).rotate},
		{"recovery", (*fleet).loseAndRecover}, {"delete", (*fleet).deleteAll},
	}
}

func runGrowth(ctx context.Context, b *bench, sc scenario, r *result) error {
	few, err := b.measureFleet(ctx, sc, sc.n/10, noPoll, fleetPhases(), r)
	if err != nil {
		return err
	}
	many, err := b.measureFleet(ctx, sc, sc.n, noPoll, fleetPhases(), r)
	if err != nil {
		return err
	}
	var g guard
	if sc.n >= guardTenfoldFrom {
		g = atMost(guardTenfold)
	}
	for i, p := range fleetPhases() {
		name := fmt.Sprintf("%s, %d / %d APIs: ", p.name, sc.n, sc.n/10)
		r.add(name+"bytes", "", ratio(many[i].megabytes(), few[i].megabytes()), g)
		r.add(name+"CPU", "", ratio(ms(many[i].provider.CPU), ms(few[i].provider.CPU)), g)
	}
	return nil
}

// runTeardown lets only the deletion pay for the password's hash. It keeps the default poll interval, because one slow
// list ends the sharing of lists for that long.
func runTeardown(ctx context.Context, b *bench, sc scenario, r *result) error {
	create := func(f *fleet, ctx context.Context) error {
		f.tenant.spared.Store(true)
		defer f.tenant.spared.Store(false)
		return f.create(ctx)
	}
	costs, err := b.measureFleet(ctx, sc, sc.n, defaultPoll, []fleetPhase{{"create", create}, {"delete", (*fleet).deleteAll}}, r)
	if err == nil {
		r.add("delete: time", "s", costs[1].elapsed.Seconds(), guard{})
	}
	return err
}

// measureFleet returns the cost of each phase for n APIs.
func (b *bench) measureFleet(ctx context.Context, sc scenario, n int, poll time.Duration, phases []fleetPhase, r *result) (costs []cost, err error) {
	err = b.inEnvironment(ctx, sc.gateway, func(e *environment) (err error) {
		f := newFleet(e, n)
		defer func() {
			// A failed or interrupted run must leave nothing at a real gateway.
			e.process.Stop(0)
			err = errors.Join(err, f.erase(context.WithoutCancel(ctx)))
		}()
		if err := e.startProvider(ctx, poll); err != nil {
			return err
		}
		if err := f.prepare(ctx); err != nil {
			return err
		}
		for _, p := range phases {
			name := fmt.Sprintf("%s, %d APIs", p.name, n)
			c, err := f.measurePhase(ctx, p)
			if err != nil {
				return errors.Wrap(err, name)
			}
			costs = append(costs, c)
			b.logf("%s in %.1f s", name, c.elapsed.Seconds())
			r.add(name+": gateway requests", "", float64(len(c.requests)), guard{})
			r.add(name+": bytes", "MB", c.megabytes(), guard{})
			r.add(name+": CPU", "s", c.provider.CPU.Seconds(), guard{})
			r.note("%s: %s", name, countBy(c.requests, request.label).per(1))
		}
		return nil
	})
	return costs, err
}

func (f *fleet) measurePhase(ctx context.Context, p fleetPhase) (cost, error) {
	stop, err := f.startProfiles(ctx, fmt.Sprintf("growth-%d-%s", len(f.names), p.name))
	if err != nil {
		return cost{}, err
	}
	c, err := f.measure(func() error {
		if err := p.run(f, ctx); err != nil {
			return err
		}
		return f.settle(ctx)
	})
	if err := errors.Join(err, stop()); err != nil {
		return c, err
	}
	return c, f.verify(ctx)
}
