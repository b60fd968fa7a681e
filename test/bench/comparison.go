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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// comparisonUsers is the number of concurrent users in the comparison with the operator.
const comparisonUsers = 8

// A contender is one of the two programs that the scenario operator compares.
type contender struct {
	name   string
	start  func(*environment, context.Context) error
	phases []phase
}

// runComparison measures the provider and then the operator, so that the two alternate over several runs.
func runComparison(ctx context.Context, b *bench, sc scenario, r *result) error {
	startProvider := func(e *environment, ctx context.Context) error { return e.startProvider(ctx, defaultPoll) }
	provider, err := b.measureContender(ctx, sc, contender{"provider", startProvider, phases()})
	if err != nil {
		return errors.Wrap(err, "provider")
	}
	operator, err := b.measureContender(ctx, sc, contender{"operator", (*environment).startOperator, operatorPhases()})
	if err != nil {
		return errors.Wrap(err, "operator")
	}
	n := float64(sc.n)
	r.beside = "operator"
	for i, p := range phases() {
		both := func(figure, unit string, of func(burst) float64) {
			r.compare(p.name+": "+figure, unit, of(provider[i]), of(operator[i]), guard{})
		}
		both("time", "s", func(b burst) float64 { return b.took.Seconds() })
		both("gateway requests per object", "", func(b burst) float64 { return float64(len(b.requests)) / n })
		both("API-server writes per object", "", func(b burst) float64 { return b.writes.total() / n })
		both("CPU per object, the program", "ms", func(b burst) float64 { return ms(b.provider.CPU) / n })
		both("CPU per object, API server and etcd", "ms", func(b burst) float64 { return ms(b.cpu.of(apiServerName, etcdName)) / n })
		both("memory, peak so far", "MiB", func(b burst) float64 { return mebibytes(b.provider.Peak) })
		r.note("%s, API-server writes of the provider: %s", p.name, provider[i].writes.per(n))
		r.note("%s, API-server writes of the operator: %s", p.name, operator[i].writes.per(n))
	}
	return nil
}

// measureContender measures all phases with a new gateway and a new control plane.
func (b *bench) measureContender(ctx context.Context, sc scenario, c contender) (bursts []burst, err error) {
	g, err := b.startGateway(ctx)
	defer g.Stop(0)
	if err != nil {
		return nil, err
	}
	// A token Secret is a part of the create, as for a user who brings a token.
	create := c.phases[0].user
	c.phases[0].user = func(e *environment, ctx context.Context, s *subscription) error {
		if err := e.storeToken(ctx, s); err != nil {
			return err
		}
		return create(e, ctx, s)
	}
	err = b.inEnvironment(ctx, sc.gateway, func(e *environment) error {
		e.users = comparisonUsers
		if err := c.start(e, ctx); err != nil {
			return err
		}
		warmUp, all := e.tenant.subscriptions("warm-up", e.nWarmUp), e.tenant.subscriptions("s", sc.n)
		for _, p := range c.phases {
			if _, err := e.runPhase(ctx, p, nil, warmUp); err != nil {
				return err
			}
		}
		if err := errors.Join(e.waitUsagesGone(ctx), e.settle(ctx)); err != nil {
			return err
		}
		for _, p := range c.phases {
			measured, err := e.profileBurst(ctx, c.name+"-"+p.name, p, nil, all)
			if err != nil {
				return errors.Wrap(err, p.name)
			}
			b.logf("%s: %s %d in %.1f s", c.name, p.name, sc.n, measured.took.Seconds())
			bursts = append(bursts, measured)
		}
		return nil
	})
	return bursts, err
}

// startGateway runs -gateway-command, and waits until -gateway-url answers. The process must be
// stopped, even with an error.
func (b *bench) startGateway(ctx context.Context) (*process.Process, error) {
	admin, err := newGatewayClient(b.gatewayURL, b.gatewayUser, b.gatewayPassword)
	if err != nil {
		return nil, err
	}
	g, err := process.Start(ctx, process.Options{Name: "-gateway-command", Path: "/bin/sh", Args: []string{"-c", b.gatewayCommand}, LogPath: filepath.Join(b.tempDir, "gateway.log")})
	if err != nil {
		return nil, err
	}
	return g, framework.Wait{Timeout: time.Minute, Invariant: g.Err}.Until(ctx, func() error {
		_, err := admin.ListSubscriptions(ctx, gateway.SubscriptionFilter{})
		return errors.Wrap(err, "-gateway-command has started no gateway at -gateway-url")
	})
}
