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

import (
	"maps"
	"slices"
	"sync/atomic"

	"pgregory.net/rapid"
)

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
	return m.provider.interruptAt(n, func() {
		act()
		m.deliverChanges()
	})
}

// Interrupt is During for a reconcile that a property test runs itself. It draws the moment and the action.
// An action must not skip.
func (e *Env) Interrupt(t *rapid.T, actions map[string]func(*rapid.T), reconcile func()) {
	name := rapid.SampledFrom(slices.Sorted(maps.Keys(actions))).Draw(t, "meanwhile")
	moment, seed := rapid.IntRange(1, 8).Draw(t, "moment"), rapid.Int().Draw(t, "seed")
	cancel := e.provider.interruptAt(moment, func() {
		t.Logf("at moment %d: %s", moment, name)
		// The moment may come in a goroutine of the provider, where a draw from t could end the process.
		rapid.Custom(func(own *rapid.T) bool {
			actions[name](own)
			return rapid.Bool().Draw(own, "a generator must draw")
		}).Example(seed)
	})
	defer cancel()
	e.provider.reconciling.Store(true)
	defer e.provider.reconciling.Store(false)
	reconcile()
}

func (p *providerClient) interruptAt(n int, act func()) (cancel func() (acted bool)) {
	i := &interruption{act: act}
	i.moments.Store(int64(n))
	p.interruption.Store(i)
	return func() bool {
		p.interruption.Store(nil)
		return i.moments.Load() <= 0
	}
}

// passMoment counts a moment of a reconcile.
func (p *providerClient) passMoment() {
	if i := p.interruption.Load(); i != nil && p.reconciling.Load() && i.moments.Add(-1) == 0 {
		i.act()
	}
}
