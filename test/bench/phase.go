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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A phase is one step in the life of a subscription.
type phase struct {
	name string
	// user asks for the change, and floor carries it out if no provider runs.
	user  func(*environment, context.Context, *subscription) error
	floor func(*floor, context.Context, *subscription) error
	// state in the watch and status at the gateway once the change is done.
	state  state
	status string
	// writesGuard is the limit on API-server writes per object; 0 means no guards for writes and rate.
	writesGuard float64
}

func createPhase() phase {
	return phase{"create", (*environment).apply, (*floor).create, stateReady, gateway.SubscriptionActive, guardCreateWrites}
}

func revokePhase() phase {
	return phase{"revoke", (*environment).revoke, (*floor).revoke, stateRevoked, gateway.SubscriptionRevoked, 0}
}

func deletePhase() phase {
	return phase{"delete", (*environment).remove, (*floor).remove, stateGone, "", guardDeleteWrites}
}

func phases() []phase {
	return []phase{createPhase(), revokePhase(), deletePhase()}
}

// runPhase takes all subscriptions through a phase, and returns when the watch showed the last
// change. f is nil if the provider runs.
func (e *environment) runPhase(ctx context.Context, p phase, f *floor, all []*subscription) (time.Time, error) {
	// The channel has room for all, so that users never wait for the floor.
	asked, floorDone := make(chan *subscription, len(all)), make(chan error, 1)
	if f == nil {
		floorDone <- nil
	} else {
		go func() {
			floorDone <- drain(ctx, floorWorkers, asked, func(ctx context.Context, s *subscription) error { return p.floor(f, ctx, s) })
		}()
	}
	err := each(ctx, e.users, all, func(ctx context.Context, s *subscription) error {
		err := p.user(e, ctx, s)
		if err == nil {
			asked <- s
		}
		return err
	})
	close(asked)
	if err := errors.Join(err, <-floorDone); err != nil {
		return time.Time{}, err
	}
	return e.waitFor(ctx, p.state, keysOf(all))
}

// warmUp takes a few subscriptions through all phases, so that no measurement pays for the start
// of the provider or for the API server's first use of a kind.
func (e *environment) warmUp(ctx context.Context, f *floor) error {
	all, err := e.prepare(ctx, e.tenant, "warm-up-"+subjectName(f), e.nWarmUp)
	if err != nil {
		return err
	}
	for _, p := range phases() {
		if _, err := e.runPhase(ctx, p, f, all); err != nil {
			return err
		}
		if err := e.tenant.verify(ctx, all, p.status); err != nil {
			return err
		}
	}
	return e.waitUsagesGone(ctx)
}

func subjectName(f *floor) string {
	if f == nil {
		return "provider"
	}
	return "floor"
}

// waitUsagesGone waits until the garbage collector has deleted the first tenant's usages.
func (e *environment) waitUsagesGone(ctx context.Context) error {
	return e.eventually(ctx, e.timeout(e.n), func() error {
		usages := &v1alpha1.ProviderConfigUsageList{}
		if err := e.kube.List(ctx, usages, client.InNamespace(e.tenant.namespace), client.Limit(1)); err != nil || len(usages.Items) == 0 {
			return err
		}
		// Frequent lists would add to the API server's measured CPU time.
		return errors.Join(errors.New("ProviderConfigUsages remain"), sleep(ctx, 10*tick))
	})
}
