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
	"path/filepath"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const (
	// comparisonUsers is the number of concurrent users in the comparison with the operator.
	comparisonUsers = 8
	// The operator is measured with its default number of workers, and with one for each user.
	operatorDefaultWorkers, operatorMoreWorkers = 1, comparisonUsers
)

// A contender is a program, with its settings, that the scenario operator measures.
type contender struct {
	name   string
	start  func(*environment, context.Context) error
	phases []phase
	// kind is the program's Subscription, and applied reads such an object.
	kind    client.Object
	applied func(client.Object) applied
}

func providerContender() contender {
	return contender{
		name:   "provider",
		start:  func(e *environment, ctx context.Context) error { return e.startProvider(ctx, defaultPoll) },
		phases: []phase{createPhase(), planPhase(), tokenPhase(), revokePhase(), deletePhase()},
		kind:   &v1alpha1.Subscription{}, applied: appliedByProvider,
	}
}

// runComparison measures each contender once, so that they alternate over several runs.
func runComparison(ctx context.Context, b *bench, sc scenario, r *result) error {
	contenders := []contender{providerContender(), operatorContender(operatorDefaultWorkers), operatorContender(operatorMoreWorkers)}
	bursts := make([][]burst, len(contenders))
	for i, c := range contenders {
		var err error
		if bursts[i], err = b.measureContender(ctx, sc, c); err != nil {
			return errors.Wrap(err, c.name)
		}
	}
	r.beside = "operator"
	n := float64(sc.n)
	for i, p := range contenders[0].phases {
		reportComparison(r, p.name, n, bursts[0][i], bursts[1][i], bursts[2][i])
		for j, c := range contenders {
			r.note("%s, %s, gateway requests: %s", p.name, c.name, countBy(bursts[j][i].requests, request.label).per(n))
			r.note("%s, %s, API-server writes: %s", p.name, c.name, bursts[j][i].writes.per(n))
		}
	}
	return nil
}

// reportComparison adds two rows for each figure of a phase. The second has the operator with more workers.
func reportComparison(r *result, phase string, n float64, provider, operator, moreWorkers burst) {
	add := func(figure, unit string, of func(burst) float64) {
		r.compare(phase+": "+figure, unit, of(provider), of(operator), guard{})
		r.compare(fmt.Sprintf("%s: %s, %d workers", phase, figure, operatorMoreWorkers), unit, none(), of(moreWorkers), guard{})
	}
	add("time", "s", func(b burst) float64 { return b.took.Seconds() })
	add("gateway requests per object", "", func(b burst) float64 { return float64(len(b.requests)) / n })
	add("API-server writes per object", "", func(b burst) float64 { return b.writes.total() / n })
	add("CPU per object, the program", "ms", func(b burst) float64 { return ms(b.provider.CPU) / n })
	add("CPU per object, API server and etcd", "ms", func(b burst) float64 { return ms(b.cpu.of(apiServerName, etcdName)) / n })
	add("memory, peak so far", "MiB", func(b burst) float64 { return mebibytes(b.provider.Peak) })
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
		if err := e.tracker.watchEdits(ctx, c.kind, c.applied); err != nil {
			return err
		}
		warmUp, all := e.tenant.subscriptions("warm-up", e.nWarmUp), e.tenant.subscriptions("s", sc.n)
		for _, p := range c.phases {
			if _, err := e.runPhase(ctx, p, nil, warmUp); err != nil {
				return errors.Wrapf(err, "%s, in the warm-up", p.name)
			}
			// The operator writes an annotation after its condition. That write must not conflict with its first write for
			// the next edit, which it does not retry. Measured phases end with a longer wait.
			if err := e.waitQuiet(ctx, e.quiet/4); err != nil {
				return err
			}
		}
		if err := errors.Join(e.waitUsagesGone(ctx), e.settle(ctx)); err != nil {
			return err
		}
		for _, p := range c.phases {
			measured, err := e.profileBurst(ctx, c.name+"-"+p.name, p, nil, all)
			if err == nil {
				err = e.tenant.confirmEdit(ctx, p.state, all)
			}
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
