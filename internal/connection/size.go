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
	"sync"
	"sync/atomic"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/capacity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// EstimateSize returns the size of the gateway's snapshots by the lists that are cached anyway, and
// sends no request. It leaves out the kinds, and the parents of keys, that no managed resource
// reads. settled is false while some resources may not have had their first list.
func (p *Pool) EstimateSize(ref Ref) (size capacity.Size, settled bool) {
	var set *cacheSet
	p.mu.Lock()
	if e, ok := p.entries[ref]; ok && e.lastGood != nil {
		set = e.lastGood.gate.caches
	}
	p.mu.Unlock()
	if set == nil {
		return size, p.o.DriftInterval <= 0
	}
	settled = !p.o.Now().Before(set.settlesAt)
	add := func(listed *listSize, list sharedList) {
		if listed == nil || list.Subscribers() == 0 {
			return
		}
		if s := listed.Load(); s != nil {
			size = size.Plus(*s)
		} else {
			settled = false
		}
	}
	for _, c := range set.caches {
		add(c.size, c.sharedList)
		if keys, ok := c.sharedList.(*apiKeyLists); ok {
			for _, l := range keys.inUse() {
				add(l.size, l.cache)
			}
		}
	}
	return size, settled
}

// A knownLimit is the result of the last question for a gateway's size limit.
type knownLimit struct {
	mu    sync.Mutex
	until time.Time
	limit capacity.Limit
	err   error
}

// limitKey marks the context of that question. Its failure is no fault of the provider config, whose
// resources may need no Agents.
type limitKey struct{}

func asksForLimit(ctx context.Context) bool { return ctx.Value(limitKey{}) != nil }

// SizeLimit returns the limit of the gateway's snapshots. It asks once in each poll, because a gateway can be
// upgraded and rolled back under one address.
func (g *Gateway) SizeLimit(ctx context.Context) (capacity.Limit, error) {
	known, o := &g.gate.sizeLimit, &g.gate.pool.o
	known.mu.Lock()
	defer known.mu.Unlock()
	if now := o.Now(); !now.Before(known.until) {
		_, err := g.ListArtifacts(context.WithValue(ctx, limitKey{}, true), gateway.KindAgent)
		known.until, known.limit, known.err = now.Add(o.DriftInterval), capacity.LimitOf(err == nil), err
		if gateway.IsHidden(err) {
			known.err = nil
		}
	}
	return known.limit, known.err
}

// HasModels asks whether the gateway has the kind Model, and so the larger snapshots of 2.0.0-alpha.
func (g *Gateway) HasModels(ctx context.Context) (bool, error) {
	_, err := g.ListModels(context.WithValue(ctx, limitKey{}, true))
	if gateway.IsHidden(err) {
		return false, nil
	}
	return err == nil, err
}

// A listSize is the size of the objects in the last list, or nil before the first.
type listSize = atomic.Pointer[capacity.Size]

// measured returns a list function that records the size of its results.
func measured[T any](list func(context.Context) ([]T, error), sizeOf func(*T) capacity.Size, last *listSize) func(context.Context) ([]T, error) {
	return func(ctx context.Context) ([]T, error) {
		listed, err := list(ctx)
		if err == nil {
			size := capacity.Sum(listed, sizeOf)
			last.Store(&size)
		}
		return listed, err
	}
}
