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
)

// runMemory measures the provider's memory for the sizing table's row with APIs.
func runMemory(ctx context.Context, b *bench, sc scenario, r *result) error {
	return b.inEnvironment(ctx, sc.gateway, func(e *environment) error {
		if err := e.startProvider(ctx, e.poll); err != nil {
			return err
		}
		if _, err := e.provision(ctx, e.tenant, "s", sc.n); err != nil {
			return err
		}
		if err := e.measureMemory(ctx, "subscriptions", guardMemory(sc.n), r); err != nil {
			return err
		}
		if _, err := e.createRestAPIs(ctx, "api", e.nAPIs); err != nil {
			return err
		}
		withAPIs := fmt.Sprintf("with %d APIs", e.nAPIs)
		if err := e.measureMemory(ctx, withAPIs, atMost(guardMemoryWithAPIs), r); err != nil {
			return err
		}
		if err := e.saveHeapProfile(ctx, "memory"); err != nil {
			return err
		}
		// A new process lists all resources at once.
		e.process.Stop(stopGrace)
		if err := e.startProvider(ctx, e.poll); err != nil {
			return err
		}
		return e.measureMemory(ctx, withAPIs+", restarted", atMost(guardMemoryWithAPIs), r)
	})
}

// measureMemory covers two polls, because the provider decodes each new list beside the former one.
func (e *environment) measureMemory(ctx context.Context, label string, limit guard, r *result) error {
	c, err := e.measure(func() error { return sleep(ctx, 5*e.poll/2) })
	if err != nil {
		return err
	}
	r.add(label+": settled", "MiB", mebibytes(c.provider.RSS), limit)
	r.add(label+": peak", "MiB", mebibytes(c.provider.Peak), limit)
	return nil
}
