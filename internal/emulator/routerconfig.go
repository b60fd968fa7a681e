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

package emulator

import (
	"fmt"
	"slices"
)

// RouterConfig returns a sorted line for each route, token and key that the router has.
func (g *Gateway) RouterConfig() (lines []string) {
	g.store.lock()
	defer g.store.mu.Unlock()
	r := g.store.router
	for id, a := range r.artifacts {
		for _, route := range a.routes {
			lines = append(lines, fmt.Sprintln("route", a.handle, a.deployed, route.key(), route.exact, route.upstream, route.timeouts, route.providers, route.chain))
		}
		for name, k := range r.keys[id] {
			lines = append(lines, fmt.Sprintf("key %s %s %x %s %d", a.handle, name, k.hash, k.issuer, value(k.expiresAt).Unix()))
		}
	}
	for token := range r.tokens {
		lines = append(lines, fmt.Sprintf("token %s %x", token.api, token.hash))
	}
	slices.Sort(lines)
	return lines
}
