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

package scenario

import "sync/atomic"

// An interruption is an action that waits for its moment in a reconcile.
type interruption struct {
	// moments is how many are left until the action's.
	moments atomic.Int64
	act     func()
}

// During lets another actor act at the nth moment of the coming reconciles, and delivers that actor's events at once.
// A moment follows each request to a gateway, and precedes each write to the cluster. The action must not run the
// provider. The returned function ends the wait, and reports whether the moment has come.
func (m *Manager) During(n int, act func()) (cancel func() (acted bool)) {
	i := &interruption{act: func() {
		act()
		m.deliverChanges()
	}}
	i.moments.Store(int64(n))
	m.provider.interruption.Store(i)
	return func() bool {
		m.provider.interruption.Store(nil)
		return i.moments.Load() <= 0
	}
}

// passMoment counts a moment of a reconcile.
func (p *providerClient) passMoment() {
	if i := p.interruption.Load(); i != nil && p.reconciling.Load() && i.moments.Add(-1) == 0 {
		i.act()
	}
}
