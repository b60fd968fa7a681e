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

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
)

// runRebuild creates subscriptions with the users' own tokens, loses the Subscriptions as with their
// cluster, and applies them again under ownership Exclusive.
func runRebuild(ctx context.Context, b *bench, sc scenario, r *result) error {
	return b.inEnvironment(ctx, sc.gateway, func(e *environment) error {
		all, err := e.prepare(ctx, e.tenant, "s", sc.n)
		if err != nil {
			return err
		}
		created, err := e.startAndApply(ctx, "rebuild-create", all)
		if err != nil {
			return errors.Wrap(err, "create")
		}
		before, err := e.tenant.list(ctx)
		if err != nil {
			return err
		}
		if err := errors.Join(e.lose(ctx, all), e.patchConfig(ctx, e.tenant, `{"ownership":"Exclusive"}`)); err != nil {
			return err
		}
		rebuilt, err := e.startAndApply(ctx, "rebuild", all)
		if err != nil {
			return errors.Wrap(err, "rebuild")
		}
		after, err := e.tenant.list(ctx)
		changed := 0
		for _, s := range all {
			if was, is := before[s.application()], after[s.application()]; was.ID != is.ID || !was.UpdatedAt.Equal(is.UpdatedAt) {
				changed++
			}
		}

		n := float64(sc.n)
		r.add("create: time", "s", created.took.Seconds(), guard{})
		r.add("rebuild: time", "s", rebuilt.took.Seconds(), guard{})
		r.add("rebuild: time, relative to create", "", rebuilt.took.Seconds()/created.took.Seconds(), atMost(guardRebuild))
		r.add("rebuild: subscriptions changed or replaced", "", float64(changed), atMost(0))
		r.add("rebuild: gateway requests per object", "", float64(len(rebuilt.requests))/n, guard{})
		r.add("rebuild: API-server writes per object", "", rebuilt.writes.total()/n, atMost(guardCreateWrites))
		r.note("create, CPU per object: %s", created.cpuPer(sc.n))
		r.note("rebuild, CPU per object: %s", rebuilt.cpuPer(sc.n))
		r.note("create, API-server writes: %s", created.writes.per(n))
		r.note("rebuild, API-server writes: %s", rebuilt.writes.per(n))
		r.note("rebuild, gateway requests: %s", countBy(rebuilt.requests, request.label).per(n))
		return err
	})
}

// startAndApply starts a provider, and measures how it makes new Subscriptions ready.
func (e *environment) startAndApply(ctx context.Context, profile string, all []*subscription) (burst, error) {
	e.tracker.forget()
	if err := e.startProvider(ctx, defaultPoll); err != nil {
		return burst{}, err
	}
	// One Subscription shows that the provider runs.
	if _, err := e.provision(ctx, e.tenant, fmt.Sprint("first-", e.process.PID()), 1); err != nil {
		return burst{}, err
	}
	return e.profileBurst(ctx, profile, createPhase(), nil, all)
}

// lose stops the provider, and removes Subscriptions so that the gateway keeps their subscriptions.
func (e *environment) lose(ctx context.Context, all []*subscription) error {
	e.process.Stop(0)
	e.process = nil
	if err := each(ctx, users, all, func(ctx context.Context, s *subscription) error {
		return errors.Join(e.kube.Patch(ctx, s.resource, removeFinalizers()), e.remove(ctx, s))
	}); err != nil {
		return err
	}
	if _, err := e.waitFor(ctx, stateGone, keysOf(all)); err != nil {
		return err
	}
	return e.kube.DeleteAllOf(ctx, &v1alpha1.ProviderConfigUsage{}, client.InNamespace(e.tenant.namespace))
}
