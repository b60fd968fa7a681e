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

package kind

import (
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	// slowAfter is how long a pass may wait for its gateway before it counts as a slow one.
	slowAfter = time.Second
	// placeKept is how long a place is kept for who was let in, and may have something to
	// wait for before it takes it.
	placeKept = 2 * time.Second
	// lanePause is the longest that somebody waits whose lane is full.
	lanePause = 30 * time.Second
)

// lanes keep whoever has a slow gateway from taking all the workers of a kind: what
// leads to it waits, so that there are always some for what leads elsewhere. A slow API
// server is everybody's, and no reason to wait.
type lanes struct {
	// workers are how many managed resources are reconciled at a time, width how many of one
	// lane, be they ever so many, and slow how many slow passes there are in a lane before
	// others have to wait.
	workers, width, slow int

	mu sync.Mutex
	m  map[string]*lane
	// under is how many passes are under way in all lanes.
	under int
}

// A lane has somebody in it, or somebody who waits. Otherwise it is not remembered.
type lane struct {
	// under are the passes that are under way, and admitted is when those were let in that
	// have not begun yet. A place is kept for these.
	under    sets.Set[*pass]
	admitted map[reconcile.Request]time.Time
	// waits are those that found it full, and what for. They are in one of the queues, where
	// some are longer than they wait.
	waits           map[reconcile.Request]purpose
	urgent, patient queue
	// overtaken is whether the last one to be let in came before patient ones.
	overtaken bool
}

// A purpose is what a pass is for. Of two, the greater one counts.
type purpose int

const (
	// toLook is what nobody waits for: a resync, a retry.
	toLook purpose = iota
	// toRepair is for what changed at the gateway.
	toRepair
	// toCreate is awaited of what holds nothing yet, and toChange of what does.
	toCreate
	toChange
)

// awaited tells whether somebody waits for it.
func (p purpose) awaited() bool { return p >= toCreate }

// of a managed resource that holds nothing yet, what is awaited is a create.
func (p purpose) of(holds bool) purpose {
	if p.awaited() && !holds {
		return toCreate
	}
	return p
}

// newLanes leave most of the workers to others, and more where a gateway is slow.
func newLanes(workers int) *lanes {
	return &lanes{workers: workers, width: max(1, workers/8), slow: max(1, workers/24)}
}

// laneOf a managed resource: that of its configuration, or for configurations that
// tenants can make any number of, that of their namespace.
func laneOf(mg resource.ModernManaged) string {
	ref := ConfigOf(mg)
	if ref.Namespace != "" {
		return "namespace/" + ref.Namespace
	}
	return "cluster/" + ref.Name
}

// enter a lane for a pass. If that is full, the request waits until somebody leaves.
func (l *lanes) enter(name string, p *pass, req reconcile.Request, to purpose, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	in, ok := l.m[name]
	if !ok {
		in = &lane{under: sets.New[*pass](), admitted: map[reconcile.Request]time.Time{}, waits: map[reconcile.Request]purpose{}}
		if l.m == nil {
			l.m = map[string]*lane{}
		}
		l.m[name] = in
	}
	delete(in.admitted, req)
	if l.room(in, now) > 0 {
		in.under.Insert(p)
		l.under++
		delete(in.waits, req)
		return true
	}
	if was, waits := in.waits[req]; !waits || to > was {
		in.waits[req] = to
		q := &in.urgent
		if !to.awaited() {
			q = &in.patient
		}
		q.add(req, to)
	}
	return false
}

// room is for how many there is in a lane. It takes half at most of what the others leave,
// however many of these are slow, and one at least.
func (l *lanes) room(in *lane, now time.Time) int {
	slow := 0
	for p := range in.under {
		if p.waits.longerThan(slowAfter, now) {
			slow++
		}
	}
	if slow >= l.slow {
		return 0
	}
	for req, at := range in.admitted {
		if now.Sub(at) > placeKept {
			delete(in.admitted, req)
		}
	}
	others := l.under - len(in.under)
	return max(1, min(l.width, (l.workers-others)/2)) - len(in.under) - len(in.admitted)
}

// leave a lane, and return those for whom there is room now.
func (l *lanes) leave(name string, p *pass, now time.Time) []reconcile.Request {
	l.mu.Lock()
	defer l.mu.Unlock()
	in, ok := l.m[name]
	if !ok {
		return nil
	}
	if in.under.Has(p) {
		in.under.Delete(p)
		l.under--
	}
	return l.admit(name, in, now)
}

// forget a request that does not come any more, and return those for whom there is room
// now.
func (l *lanes) forget(req reconcile.Request, now time.Time) (next []reconcile.Request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for name, in := range l.m {
		_, admitted := in.admitted[req]
		if _, waits := in.waits[req]; !admitted && !waits {
			continue
		}
		delete(in.admitted, req)
		delete(in.waits, req)
		next = append(next, l.admit(name, in, now)...)
	}
	return next
}

// admit to a lane as many of those who wait as there is room for.
func (l *lanes) admit(name string, in *lane, now time.Time) (next []reconcile.Request) {
	for room := l.room(in, now); len(next) < room; {
		req, ok := in.next()
		if !ok {
			break
		}
		next = append(next, req)
	}
	for _, req := range next {
		in.admitted[req] = now
	}
	if len(in.under)+len(in.admitted)+len(in.waits) == 0 {
		delete(l.m, name)
	}
	return next
}

// next of those who wait. Urgent ones come first, but no two in a row: what was changed at a
// gateway is set back also while thousands are created or edited.
func (in *lane) next() (reconcile.Request, bool) {
	waits := func(req reconcile.Request) bool { _, ok := in.waits[req]; return ok }
	order := []*queue{&in.urgent, &in.patient}
	if in.overtaken {
		slices.Reverse(order)
	}
	for _, q := range order {
		if req, ok := q.next(waits); ok {
			delete(in.waits, req)
			in.overtaken = q == &in.urgent && len(in.patient.turns) > 0
			return req, true
		}
	}
	return reconcile.Request{}, false
}

// A queue takes one of each flow in turn, so that nobody waits for all that another tenant
// asked for before, and no revocation for all that is to be created.
type queue struct {
	turns []flow
	of    map[flow][]reconcile.Request
}

// A flow is those who keep their order.
type flow struct {
	namespace string
	to        purpose
}

func (q *queue) add(req reconcile.Request, to purpose) {
	if q.of == nil {
		q.of = map[flow][]reconcile.Request{}
	}
	f := flow{namespace: req.Namespace, to: to}
	if len(q.of[f]) == 0 {
		q.turns = append(q.turns, f)
	}
	q.of[f] = append(q.of[f], req)
}

// next of those who still wait.
func (q *queue) next(waits func(reconcile.Request) bool) (reconcile.Request, bool) {
	for len(q.turns) > 0 {
		f := q.turns[0]
		q.turns = q.turns[1:]
		all := q.of[f]
		i := slices.IndexFunc(all, waits)
		if i >= 0 && i+1 < len(all) {
			q.of[f] = all[i+1:]
			q.turns = append(q.turns, f)
		} else {
			delete(q.of, f)
		}
		if i >= 0 {
			return all[i], true
		}
	}
	return reconcile.Request{}, false
}

// waits for a gateway, that may overlap.
type waits struct {
	mu    sync.Mutex
	under int
	began time.Time
}

// begin to wait, until the function is called.
func (w *waits) begin(now func() time.Time) (end func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.under == 0 {
		w.began = now()
	}
	w.under++
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.under--
	}
}

func (w *waits) longerThan(d time.Duration, now time.Time) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.under > 0 && now.Sub(w.began) > d
}
