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
	"cmp"
	"slices"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A queue is a work queue on the scenario's clock. Like controller-runtime's priority queue, it keeps only the
// earliest time of a request. It has the methods that handlers call, and no others.
type queue struct {
	scheduling.Queue

	clock *Clock

	mu  sync.Mutex
	due map[reconcile.Request]time.Time
}

func (q *queue) Add(req reconcile.Request) { q.AddAfter(req, 0) }

func (q *queue) AddAfter(req reconcile.Request, d time.Duration) {
	q.mu.Lock()
	defer q.mu.Unlock()
	at := q.clock.Now().Add(d)
	if was, queued := q.due[req]; !queued || at.Before(was) {
		q.due[req] = at
	}
}

// ready returns the requests that are due, by name, so that a seed always gives the same order.
func (q *queue) ready() (requests []reconcile.Request) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for req, at := range q.due {
		if !at.After(q.clock.Now()) {
			requests = append(requests, req)
		}
	}
	slices.SortFunc(requests, func(a, b reconcile.Request) int { return cmp.Compare(a.String(), b.String()) })
	return requests
}

func (q *queue) remove(req reconcile.Request) {
	q.mu.Lock()
	defer q.mu.Unlock()
	delete(q.due, req)
}

// wait returns the time until the next request is due, or limit if that is shorter.
func (q *queue) wait(limit time.Duration) time.Duration {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, at := range q.due {
		limit = min(limit, max(at.Sub(q.clock.Now()), 0))
	}
	return limit
}
