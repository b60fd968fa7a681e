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
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// routeListPolls is after how many polls a kind of artifact that no resource reads is listed again.
// Such a list can only show an overlap that another client has made.
const routeListPolls = 10

// A routeWatcher is a managed resource, with the client through which it reads.
type routeWatcher struct {
	Subscriber

	via *routeReader
}

// A routeReader keeps an endpoint's table of routes up to date through one client. Every response with
// artifacts reaches the table, so the reader lists only the kinds that nothing else has listed.
type routeReader struct {
	table *routing.Table[routeWatcher]
	o     *Options
	// client is set once, right after the reader is made.
	client *gateway.Client

	// listing is held during a round of lists, so that waiting reconciles share the round.
	listing chan struct{}
	// pausedUntil has the time before which a kind's failed list is repeated only for a write.
	pausedUntil sync.Map
	// lacked has the kinds that the gateway did not have at their last list.
	lacked sync.Map
	// hidden has the kinds whose last list the gateway did not show to these credentials.
	hidden sync.Map
}

func newRouteTable(o *Options) *routing.Table[routeWatcher] {
	return routing.NewTable(func(w routeWatcher) {
		if o.Enqueue != nil {
			o.Enqueue(w.Kind, gatewaycache.Changed, []types.NamespacedName{w.Name})
		}
	})
}

func newRouteReader(table *routing.Table[routeWatcher], o *Options) *routeReader {
	return &routeReader{table: table, o: o, listing: make(chan struct{}, 1)}
}

// observe returns the function that passes the outcome of a call, which begins now, on to the table.
func (r *routeReader) observe(c gateway.Call) func(gateway.Outcome) {
	if !c.Kind.HasRoutes() {
		return func(gateway.Outcome) {}
	}
	began := r.table.Mark(r.o.Now())
	return func(o gateway.Outcome) {
		at := began
		if c.Verb.Writes() {
			at = r.table.Mark(r.o.Now())
		}
		switch {
		case o.Err != nil, r.o.Snapshot:
		case c.Verb == gateway.VerbDelete:
			r.table.Store(at, gateway.Routed{Kind: c.Kind, Metadata: gateway.Metadata{Name: c.ID}})
		case o.Routed == nil:
		case c.Verb == gateway.VerbList:
			r.table.StoreList(c.Kind, at, o.Routed())
		default:
			r.table.Store(at, o.Routed()[0])
		}
	}
}

// list lists the kinds that are due. A kind that the gateway does not show to these credentials counts
// as empty, so that the other kinds can still be managed.
func (r *routeReader) list(ctx context.Context, due func(gateway.Kind) bool) error {
	select {
	case r.listing <- struct{}{}:
		defer func() { <-r.listing }()
	case <-ctx.Done():
		return ctx.Err()
	}
	for _, kind := range gateway.KindsWithRoutes() {
		if !due(kind) {
			continue
		}
		// The response reaches the table through observe.
		_, err := r.client.ListRouted(ctx, kind)
		r.lacked.Delete(kind)
		r.hidden.Delete(kind)
		if gateway.LacksKind(err) {
			r.lacked.Store(kind, true)
		}
		switch {
		case gateway.IsHidden(err):
			r.hidden.Store(kind, true)
			r.pausedUntil.Store(kind, r.o.Now().Add(routeListPolls*r.o.DriftInterval))
		case err != nil:
			r.pausedUntil.Store(kind, r.o.Now().Add(r.o.DriftInterval))
			return err
		}
	}
	return nil
}

// isFresh reports whether a kind's last list began after a caller arrived or, in a burst, after the
// caller's reconcile became due.
func (r *routeReader) isFresh(kind gateway.Kind, since time.Time, arrived routing.Mark) bool {
	last := r.table.Listed(kind)
	shared := !since.IsZero() && last.Time.After(since) && arrived.Time.Sub(last.Time) <= r.o.DriftInterval
	return shared || last.After(arrived)
}

// older reports whether a kind was last listed at least so long ago, and may be listed again.
func (r *routeReader) older(kind gateway.Kind, age time.Duration) bool {
	return !r.paused(kind) && r.o.Now().Sub(r.table.Listed(kind).Time) >= age
}

func (r *routeReader) paused(kind gateway.Kind) bool {
	stored, _ := r.pausedUntil.Load(kind)
	until, _ := stored.(time.Time)
	return r.o.Now().Before(until)
}

// lacks reports whether the gateway lacked a kind when it was last asked, and that was recently.
func (r *routeReader) lacks(kind gateway.Kind) bool {
	_, lacked := r.lacked.Load(kind)
	return lacked && r.paused(kind)
}

// refresh lists the kinds that are due, while a resource watches routes through this client.
func (r *routeReader) refresh(ctx context.Context) {
	watched, against := r.table.Demand(func(w routeWatcher) bool { return w.via == r })
	if !watched {
		return
	}
	// After a failure the table keeps its routes, and the resources report the outage.
	_ = r.list(ctx, func(kind gateway.Kind) bool {
		return r.older(kind, routeListPolls*r.o.DriftInterval) || against[kind] && r.older(kind, r.o.DriftInterval)
	})
}

// Routes gives one managed resource access to the routes at its gateway. The resource is enqueued when
// another artifact gains or loses one of the routes that it last asked about.
type Routes struct {
	watcher routeWatcher
	since   time.Time
}

// Routes returns the routes for a managed resource of a kind.
func (g *Gateway) Routes(kind gateway.Kind, l ReadOptions) Routes {
	return Routes{watcher: routeWatcher{Subscriber{kind, l.Subscriber}, g.gate.routes}, since: l.Since}
}

// Check judges a write. If the write adds routes, all kinds of artifact are listed first; the
// reconciles of a burst share those lists. Added is the result of routing.Added.
func (x Routes) Check(ctx context.Context, desired gateway.Routed, added []gateway.Route) (routing.Verdict, error) {
	r := x.watcher.via
	if r.o.Snapshot {
		return routing.Verdict{}, nil // A preview judges all of its writes together.
	}
	if len(added) > 0 {
		arrived := r.table.Mark(r.o.Now())
		endWait := beginWait(ctx)
		defer endWait()
		if err := r.list(ctx, func(kind gateway.Kind) bool {
			if kind != x.watcher.Kind && r.lacks(kind) {
				return false // Otherwise every write would cost an older gateway a failing list.
			}
			return !r.isFresh(kind, x.since, arrived)
		}); err != nil {
			return routing.Verdict{}, err
		}
	}
	return r.table.Check(x.watcher, desired, added), nil
}

// Reserve repeats Check without a request, right before the write, and keeps the provider's other
// writes from the routes. Call release with the write's error.
func (x Routes) Reserve(desired gateway.Routed, added []gateway.Route) (_ routing.Verdict, release func(error)) {
	v, end := x.watcher.via.table.Reserve(x.watcher, desired, added)
	return v, func(err error) { end(err != nil && gateway.MayHaveBeenApplied(err)) }
}

// Overlap returns a route that the resource's artifact shares with another, or nil.
func (x Routes) Overlap(ctx context.Context, handle string) *routing.Conflict {
	r := x.watcher.via
	if r.o.Snapshot {
		return nil
	}
	due := func(kind gateway.Kind) bool { return r.older(kind, routeListPolls*r.o.DriftInterval) }
	if slices.ContainsFunc(gateway.KindsWithRoutes(), due) {
		endWait := beginWait(ctx)
		_ = r.list(ctx, due) // The artifact was read, so a failed list of another kind is no error of its resource.
		endWait()
	}
	return r.table.Overlap(x.watcher, routing.ID{Kind: x.watcher.Kind, Handle: handle})
}
