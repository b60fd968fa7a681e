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

package connection

import (
	"context"
	"slices"
	"time"
)

// maxSharedAge limits the age of a shared list that can miss another client's change with lasting effect.
const maxSharedAge = 3 * time.Second

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// A turn guards the lists that a burst shares. It is held during requests, so that waiting reconciles share them.
type turn chan struct{}

func newTurn() turn { return make(turn, 1) }

// ifFree calls do with the turn held, unless that needs a wait.
func (t turn) ifFree(do func()) {
	select {
	case t <- struct{}{}:
		defer func() { <-t }()
		do()
	default:
	}
}

// shareLists calls use with a turn held, and with the time after which a list must have begun. It
// returns false if the caller has to make its own lists.
func (g *Gateway) shareLists(ctx context.Context, l ReadOptions, t turn, maxAge time.Duration, use func(oldest time.Time) error) (shared bool, _ error) {
	// A write without an answer can take effect after any list, so nothing is shared until it no longer can.
	now, complete := g.gate.pool.o.Now, g.gate.endpoint.documents.completeFrom
	if l.Since.IsZero() || !g.CachesReads() || now().Before(complete()) {
		return false, nil
	}
	endWait := beginWait(ctx)
	defer endWait()
	select {
	case t <- struct{}{}:
		defer func() { <-t }()
	case <-ctx.Done():
		return true, ctx.Err()
	}
	return true, use(latest(l.Since, complete(), now().Add(-maxAge)))
}
