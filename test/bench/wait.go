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
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const (
	// users is the number of concurrent requests that apply, edit or delete objects.
	users = 16
	// tick is the interval at which conditions are checked. Only the latencies of router depend on it.
	tick = 20 * time.Millisecond
)

// each calls do for all items, in order and several at a time, until a call fails.
func each[T any](ctx context.Context, workers int, all []T, do func(context.Context, T) error) error {
	next := make(chan T, len(all))
	for _, t := range all {
		next <- t
	}
	close(next)
	return drain(ctx, workers, next, do)
}

// drain calls do for the items of a channel, several at a time, until a call fails.
func drain[T any](ctx context.Context, workers int, next <-chan T, do func(context.Context, T) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	wg := sync.WaitGroup{}
	for range workers {
		wg.Go(func() {
			for t := range next {
				if err := do(ctx, t); err != nil {
					cancel(err)
					return
				}
			}
		})
	}
	wg.Wait()
	return context.Cause(ctx)
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// timeout is the limit for a wait that involves n objects.
func (e *environment) timeout(n int) time.Duration {
	return time.Minute + 3*e.poll + time.Duration(n)*500*time.Millisecond
}

// eventually waits until check returns nil, and otherwise returns the last error of check.
func (e *environment) eventually(ctx context.Context, timeout time.Duration, check func() error) error {
	return framework.Wait{Timeout: timeout, Interval: tick, Invariant: e.failed}.Until(ctx, check)
}

// waitFor waits until the watch has shown all objects in a state, and returns the latest time.
func (e *environment) waitFor(ctx context.Context, s state, keys []string) (last time.Time, err error) {
	err = e.eventually(ctx, e.timeout(len(keys)), func() error {
		// Checking every object on every tick would cost CPU that is being measured.
		for ; len(keys) > 0; keys = keys[1:] {
			at := e.tracker.reached(keys[0], s)
			if at.IsZero() {
				return errors.Errorf("%s is not %s (%s)", keys[0], s, e.tracker.conditionsOf(keys[0]))
			}
			if at.After(last) {
				last = at
			}
		}
		return nil
	})
	return last, err
}

// waitQuiet waits until, for a while, nothing was written to the API server or the first gateway,
// and that gateway has no request in flight.
func (e *environment) waitQuiet(ctx context.Context, quiet time.Duration) error {
	gateway := e.tenant.relay
	lastWrite, calls, requests := time.Now(), e.relay.calls.mark(), gateway.requests.mark()
	return e.eventually(ctx, e.timeout(e.n), func() error {
		busy := gateway.inFlight.Load() > 0
		newCalls, newRequests := e.relay.calls.since(calls), gateway.requests.since(requests)
		calls, requests = calls+len(newCalls), requests+len(newRequests)
		if slices.ContainsFunc(newCalls, call.writes) || slices.ContainsFunc(newRequests, request.isWrite) {
			lastWrite = time.Now()
		}
		if busy || time.Since(lastWrite) < quiet {
			return errors.Errorf("the provider is never quiet for %s", quiet)
		}
		return nil
	})
}

// waitLists waits until the first gateway has answered n more list requests of a collection.
func (e *environment) waitLists(ctx context.Context, collection string, n int) error {
	requests := &e.tenant.relay.requests
	mark := requests.mark()
	return e.eventually(ctx, e.timeout(0)+time.Duration(n)*e.poll, func() error {
		if got := count(requests.since(mark), listOf(collection)); got < n {
			return errors.Errorf("the provider listed %s %d times, not %d", collection, got, n)
		}
		return nil
	})
}

// waitPUT receives from a channel of nextPUT.
func (e *environment) waitPUT(ctx context.Context, s *subscription, put <-chan request) (request, error) {
	select {
	case r := <-put:
		return r, nil
	case <-time.After(e.timeout(e.n)):
		return request{}, errors.Join(errors.Errorf("the edit of %s did not reach the gateway", s.key()), e.failed())
	case <-e.exited():
		return request{}, e.failed()
	case <-ctx.Done():
		return request{}, ctx.Err()
	}
}

// exited returns a channel that is closed when the provider exits.
func (e *environment) exited() <-chan struct{} {
	if e.process == nil {
		return nil
	}
	return e.process.Done()
}
