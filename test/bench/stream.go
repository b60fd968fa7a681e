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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// runStream creates subscriptions no faster than the provider applies them, so there is no backlog whose
// creates could share a list. It compares all creates with their first tenth.
func runStream(ctx context.Context, b *bench, sc scenario, r *result) error {
	return b.inEnvironment(ctx, sc.gateway, func(e *environment) error {
		all, err := e.prepare(ctx, e.tenant, "s", sc.n)
		if err != nil {
			return err
		}
		if err := e.startProvider(ctx, defaultPoll); err != nil {
			return err
		}
		if err := e.warmUp(ctx, nil); err != nil {
			return err
		}
		p := createPhase()
		p.user = (*environment).applyAndWait
		tenth, err := e.profileBurst(ctx, "stream-first-tenth", p, nil, all[:sc.n/10])
		if err != nil {
			return errors.Wrap(err, "first tenth")
		}
		rest, err := e.profileBurst(ctx, "stream-rest", p, nil, all[sc.n/10:])
		if err != nil {
			return err
		}

		var requestsGuard, growthGuard guard
		if sc.n >= guardStreamFrom {
			requestsGuard, growthGuard = atMost(guardRequests), atMost(guardStream)
		}
		n, took, requests := float64(sc.n), tenth.took+rest.took, slices.Concat(tenth.requests, rest.requests)
		r.add("create: time", "s", took.Seconds(), guard{})
		r.add("create: time of the first tenth", "s", tenth.took.Seconds(), guard{})
		r.add("create: time, relative to the first tenth", "", took.Seconds()/tenth.took.Seconds(), growthGuard)
		r.add("create: gateway requests per object", "", float64(len(requests))/n, requestsGuard)
		r.add("create: memory, peak", "MiB", mebibytes(rest.provider.Peak), guardMemory(sc.n))
		r.note("first tenth, CPU per object: %s", tenth.cpuPer(sc.n/10))
		r.note("rest, CPU per object: %s", rest.cpuPer(sc.n-sc.n/10))
		r.note("first tenth, API-server writes: %s", tenth.writes.per(n/10))
		r.note("rest, API-server writes: %s", rest.writes.per(n-n/10))
		r.note("create, gateway requests: %s", countBy(requests, request.label).per(n))
		return nil
	})
}

func (e *environment) applyAndWait(ctx context.Context, s *subscription) error {
	if err := e.apply(ctx, s); err != nil {
		return err
	}
	_, err := e.waitFor(ctx, stateReady, []string{s.key()})
	return err
}
