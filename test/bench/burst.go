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
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
)

// A burst is the outcome of one phase.
type burst struct {
	cost

	// took is the time until the gateway had the last change and the watch showed it.
	took   time.Duration
	writes breakdown
}

func runBurst(ctx context.Context, b *bench, sc scenario, r *result) error {
	var floorBursts []burst
	var err error
	if !b.noFloor {
		if floorBursts, err = b.measureBursts(ctx, sc, true); err != nil {
			return errors.Wrap(err, "floor")
		}
	}
	bursts, err := b.measureBursts(ctx, sc, false)
	for i, provider := range bursts {
		var floor *burst
		if !b.noFloor {
			floor = &floorBursts[i]
		}
		reportBurst(r, sc, phases()[i], &provider, floor)
	}
	return err
}

// measureBursts measures all phases for the floor or the provider. With an error, it returns the
// phases that ended.
func (b *bench) measureBursts(ctx context.Context, sc scenario, ofFloor bool) ([]burst, error) {
	var bursts []burst
	err := b.inEnvironment(ctx, sc.gateway, func(e *environment) error {
		all, err := e.prepare(ctx, e.tenant, "s", sc.n)
		if err != nil {
			return err
		}
		var f *floor
		if ofFloor {
			f, err = e.newFloor()
		} else {
			err = e.startProvider(ctx, defaultPoll)
		}
		if err != nil {
			return err
		}
		if err := e.warmUp(ctx, f); err != nil {
			return err
		}
		if err := e.settle(ctx); err != nil {
			return err
		}
		for _, p := range phases() {
			measured, err := e.profileBurst(ctx, strings.ReplaceAll(sc.name, "/", "-")+"-"+p.name, p, f, all)
			if err != nil {
				return errors.Wrap(err, p.name)
			}
			b.logf("%s: %s %d in %.1f s", subjectName(f), p.name, sc.n, measured.took.Seconds())
			bursts = append(bursts, measured)
		}
		return nil
	})
	return bursts, err
}

// settle waits for the provider's late work, such as events. The floor has no late work.
func (e *environment) settle(ctx context.Context) error {
	if e.process == nil {
		return nil
	}
	return e.waitQuiet(ctx, e.quiet)
}

// profileBurst is measureBurst with profiles under a name, if -profile asks for them.
func (e *environment) profileBurst(ctx context.Context, name string, p phase, f *floor, all []*subscription) (burst, error) {
	stop, err := e.startProfiles(ctx, name)
	if err != nil {
		return burst{}, err
	}
	measured, err := e.measureBurst(ctx, p, f, all)
	return measured, errors.Join(err, stop())
}

// cpuPer says which processes a burst of n changes has kept busy.
func (b burst) cpuPer(n int) string {
	per := func(cpu time.Duration) float64 { return ms(cpu) / float64(n) }
	return fmt.Sprintf("provider %.1f ms, API server %.1f ms, etcd %.1f ms, users, emulator and relays %.1f ms",
		per(b.provider.CPU), per(b.cpu.of(apiServerName)), per(b.cpu.of(etcdName)), per(b.cpu.of(benchName)))
}

func (e *environment) measureBurst(ctx context.Context, p phase, f *floor, all []*subscription) (burst, error) {
	var last time.Time
	deletedUsages := 0
	if p.state == stateGone {
		// The provider may run without usages.
		usages := &v1alpha1.ProviderConfigUsageList{}
		if err := e.kube.List(ctx, usages, client.InNamespace(e.tenant.namespace)); err != nil {
			return burst{}, errors.Wrap(err, "cannot list ProviderConfigUsages")
		}
		deletedUsages = len(usages.Items)
	}
	c, err := e.measure(func() (err error) {
		if last, err = e.runPhase(ctx, p, f, all); err != nil {
			return err
		}
		if p.state == stateGone {
			if err := e.waitUsagesGone(ctx); err != nil {
				return err
			}
		}
		return e.settle(ctx)
	})
	if err != nil {
		return burst{}, err
	}
	for _, r := range c.requests {
		if r.isWrite() && r.answered.After(last) {
			last = r.answered
		}
	}
	return burst{cost: c, took: last.Sub(c.began), writes: writesOf(c.calls, deletedUsages)}, e.tenant.verify(ctx, all, p.status)
}

// reportBurst adds the rows of a phase. floor is nil if the floor was not measured.
func reportBurst(r *result, sc scenario, p phase, provider, floor *burst) {
	n := float64(sc.n)
	var shareGuard, writesGuard, requestsGuard guard
	if p.writesGuard > 0 {
		shareGuard, writesGuard = atLeast(guardSharePlain), atMost(p.writesGuard)
		if sc.gateway.bcrypt {
			shareGuard = atLeast(guardShareBcrypt)
		}
	}
	if sc.n >= guardRequestsFrom {
		requestsGuard = atMost(guardRequests)
	}
	both := func(figure, unit string, g guard, of func(*burst) float64) {
		floorFigure := none()
		if floor != nil {
			floorFigure = of(floor)
		}
		r.compare(p.name+": "+figure, unit, of(provider), floorFigure, g)
	}
	both("time", "s", guard{}, func(b *burst) float64 { return b.took.Seconds() })
	both("rate", "1/s", guard{}, func(b *burst) float64 { return n / b.took.Seconds() })
	if floor != nil {
		r.add(p.name+": share of the floor's rate", "%", 100*floor.took.Seconds()/provider.took.Seconds(), shareGuard)
	}
	both("gateway requests per object", "", requestsGuard, func(b *burst) float64 { return float64(len(b.requests)) / n })
	both("API-server writes per object", "", writesGuard, func(b *burst) float64 { return b.writes.total() / n })
	r.add(p.name+": ProviderConfig writes in all", "", float64(count(provider.calls, func(c call) bool { return c.writes() && c.isConfig() })), guard{})
	both("CPU per object, API server and etcd", "ms", guard{}, func(b *burst) float64 { return ms(b.cpu.of(apiServerName, etcdName)) / n })
	r.add(p.name+": CPU per object, provider", "ms", ms(provider.provider.CPU)/n, guard{})
	both("CPU per object, users, emulator, relays and floor", "ms", guard{}, func(b *burst) float64 { return ms(b.cpu.of(benchName)) / n })

	r.add(p.name+": memory, peak so far", "MiB", mebibytes(provider.provider.Peak), guardMemory(sc.n))
	r.note("%s, gateway requests: %s", p.name, countBy(provider.requests, request.label).per(n))
	r.note("%s, API-server writes: %s", p.name, provider.writes.per(n))
	r.note("%s, API-server reads: %s", p.name, countBy(filter(provider.calls, call.reads), call.label).per(n))
	if floor != nil {
		r.note("%s, API-server writes of the floor: %s", p.name, floor.writes.per(n))
	}
}
