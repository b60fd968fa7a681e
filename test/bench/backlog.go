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
	"net/http"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// A backlog is many edits of one kind, and the withdrawal of another credential of that kind.
type backlog struct {
	editAll, withdraw func(context.Context) error
	// edited are the keys of the edited resources.
	edited []string
	// isWithdrawal recognizes the request that ends the credential.
	isWithdrawal func(request) bool
	// works reports whether the router accepts the credential.
	works func() bool
	// waitEdits returns once the gateway has all edits.
	waitEdits func(context.Context) error
}

func runBacklog(prepare func(*environment, context.Context, int) (backlog, error)) func(context.Context, *bench, scenario, *result) error {
	return func(ctx context.Context, b *bench, sc scenario, r *result) error {
		return b.inEnvironment(ctx, sc.gateway, func(e *environment) error {
			if err := e.startProvider(ctx, defaultPoll); err != nil {
				return err
			}
			work, err := prepare(e, ctx, sc.n)
			if err != nil {
				return err
			}
			if err := e.settle(ctx); err != nil {
				return err
			}
			return e.measureBacklog(ctx, work, r)
		})
	}
}

func (e *environment) measureBacklog(ctx context.Context, work backlog, r *result) error {
	if !work.works() {
		return errors.New("the router refuses the credential before its withdrawal")
	}
	mark := e.tenant.relay.requests.mark()
	if err := work.editAll(ctx); err != nil {
		return err
	}
	// The edits saturate the API server, whose watches then lag. No provider can know of a withdrawal meanwhile,
	// so that lag is a figure of its own.
	lastEdit := time.Now()
	shown, err := e.waitFor(ctx, stateEdited, work.edited)
	if err != nil {
		return err
	}
	r.add("lag of the benchmark's own watch after the edits", "ms", ms(max(shown.Sub(lastEdit), 0)), guard{})
	if err := work.withdraw(ctx); err != nil {
		return err
	}
	accepted := time.Now()
	if err := e.eventually(ctx, e.timeout(e.n), func() error {
		if work.works() {
			return errors.New("the router still accepts the withdrawn credential")
		}
		return nil
	}); err != nil {
		return err
	}
	if err := work.waitEdits(ctx); err != nil {
		return err
	}
	if err := e.settle(ctx); err != nil {
		return err
	}
	return reportBacklog(r, e.tenant.relay.requests.since(mark), accepted, work.isWithdrawal)
}

// reportBacklog counts the requests that arrived after the API server had accepted the withdrawal.
func reportBacklog(r *result, requests []request, accepted time.Time, isWithdrawal func(request) bool) error {
	i := slices.IndexFunc(requests, isWithdrawal)
	if i < 0 {
		return errors.New("no request to the gateway withdrew the credential")
	}
	arrived := requests[i].arrived
	// The backlog ends with its last write. Later requests may be polls.
	lastWrite := slices.MaxFunc(filter(requests, request.isWrite), func(a, b request) int { return a.arrived.Compare(b.arrived) })
	remained := filter(requests, func(r request) bool {
		return r.arrived.After(accepted) && !r.arrived.After(lastWrite.arrived) && !isWithdrawal(r)
	})
	before := filter(remained, func(r request) bool { return r.arrived.Before(arrived) })
	r.add("gateway requests before the withdrawal", "", float64(len(before)), atMost(guardBeforeWithdrawal))
	// With a shorter backlog, even a withdrawal that went last would pass the guard above.
	r.add("gateway requests that remained when it was accepted", "", float64(len(remained)), atLeast(guardBeforeWithdrawal+1))
	r.add("time until it reached the gateway", "ms", ms(max(arrived.Sub(accepted), 0)), guard{})
	r.note("before the withdrawal: %s", countBy(before, request.label).per(1))
	return nil
}

// subscriptionBacklog changes the plan of n subscriptions, and revokes another.
func (e *environment) subscriptionBacklog(ctx context.Context, n int) (backlog, error) {
	all, err := e.provision(ctx, e.tenant, "s", n+1)
	if err != nil {
		return backlog{}, err
	}
	other, edited := all[0], all[1:]
	return backlog{
		edited:       keysOf(edited),
		editAll:      func(ctx context.Context) error { return each(ctx, users, edited, e.togglePlan) },
		withdraw:     func(ctx context.Context) error { return e.revoke(ctx, other) },
		isWithdrawal: func(r request) bool { return r.method == http.MethodPut && r.id == other.id },
		works:        func() bool { return e.tenant.emulator.LetThrough(other.api, other.token) },
		waitEdits:    func(ctx context.Context) error { return e.waitInSync(ctx, edited) },
	}, nil
}
