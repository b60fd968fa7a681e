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

// retry is in no release. It stands for a field that a later release adds, and that a client does not know.
// The router ignores it.
type retry struct {
	StatusCodes []int `json:"statusCodes"`
}

// StoreFutureField makes the gateway store spec.resilience.retry, which every release drops.
func (g *Gateway) StoreFutureField() {
	g.store.lock()
	defer g.store.mu.Unlock()
	g.store.hasFutureField = true
}

func (g *Gateway) dropFutureField(r *resilience) {
	if r != nil && !g.store.hasFutureField {
		r.Retry = nil
	}
}
