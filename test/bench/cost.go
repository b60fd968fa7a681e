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
	"net/http"
	"time"
)

// A cost is the work done between the start and the end of a measurement.
type cost struct {
	began    time.Time
	elapsed  time.Duration
	calls    []call
	requests []request
	cpu      cpuTimes
	// provider has the CPU time of the measurement, and the memory at its end.
	provider usage
}

// megabytes returns the size of the bodies that went to the gateway and came from it.
func (c cost) megabytes() float64 {
	sum := 0
	for _, r := range c.requests {
		sum += r.bytes
	}
	return float64(sum) / 1e6
}

// measure returns the cost of do. Only requests to the first gateway count.
func (e *environment) measure(do func() error) (cost, error) {
	calls, requests := e.relay.calls.mark(), e.tenant.relay.requests.mark()
	cpu, err := readCPUTimes()
	if err != nil {
		return cost{}, err
	}
	before, err := e.providerUsage()
	if err != nil {
		return cost{}, err
	}
	c := cost{began: time.Now()}
	if err := do(); err != nil {
		return c, err
	}
	c.elapsed, c.calls, c.requests = time.Since(c.began), e.relay.calls.since(calls), e.tenant.relay.requests.since(requests)
	if c.provider, err = e.providerUsage(); err != nil {
		return c, err
	}
	c.provider.CPU -= before.CPU
	after, err := readCPUTimes()
	c.cpu = after.since(cpu)
	return c, err
}

// writesOf counts the writes among the calls, except those to a ProviderConfig. The garbage
// collector does not use the relay, so it is credited with the deleted usages that no call deleted.
func writesOf(calls []call, deletedUsages int) breakdown {
	writes := countBy(filter(calls, func(c call) bool { return c.writes() && !c.isConfig() }), call.label)
	collected := deletedUsages - count(calls, func(c call) bool {
		return c.Resource == "providerconfigusages" && c.Verb == "delete" && c.Status < http.StatusBadRequest
	})
	if collected > 0 {
		writes["providerconfigusages delete (garbage collector)"] = collected
	}
	return writes
}
