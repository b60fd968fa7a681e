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

package scheduling

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/fairqueue"
)

// Enqueuer adds managed resources to their kind's work queue when their gateway objects change.
type Enqueuer struct {
	// Metrics counts the enqueued resources.
	Metrics *metrics.Metrics

	mu     sync.Mutex
	queues map[gateway.Kind]limitedQueue
}

// A limitedQueue is a kind's work queue, with its rate limiter and the memories of its resources.
type limitedQueue struct {
	queue    Queue
	limiter  *rateLimiter
	memories *memories
}

// Enqueue enqueues managed resources of a kind at low priority, behind user edits. It is a
// connection.EnqueueFunc.
func (w *Enqueuer) Enqueue(kind gateway.Kind, cause gatewaycache.Cause, names []types.NamespacedName) {
	requests := make([]reconcile.Request, 0, len(names))
	for _, name := range names {
		requests = append(requests, reconcile.Request{NamespacedName: name})
	}
	q, ok := w.queue(kind)
	if !ok || len(names) == 0 {
		return
	}
	changed := cause == gatewaycache.Changed || cause == gatewaycache.ExistenceChanged
	if changed {
		// Skip the rate limit, so that drift is corrected within a poll interval however many
		// resyncs are due.
		q.limiter.grant(fairqueue.ToRepair, requests...)
	}
	if changed || cause == gatewaycache.Readable {
		q.memories.noteChange(requests...)
	}
	spacing := time.Duration(0)
	if cause == gatewaycache.Unreadable {
		spacing = outageSpacing
	}
	q.add(handler.LowPriority, spacing, requests)
	w.Metrics.Enqueued(kind, cause, len(names))
}

// admit enqueues the requests that the fair queue has admitted. They get the highest priority,
// because their reserved slots are idle until they run, and the slots limit their number.
func (w *Enqueuer) admit(kind gateway.Kind, requests []reconcile.Request) {
	if q, ok := w.queue(kind); ok {
		q.add(1, 0, requests)
	}
}

// queue returns a kind's work queue, once its controller runs.
func (w *Enqueuer) queue(kind gateway.Kind) (limitedQueue, bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	q, ok := w.queues[kind]
	return q, ok
}

// add enqueues the first request now, and the others at the given spacing.
func (q limitedQueue) add(priority int, spacing time.Duration, requests []reconcile.Request) {
	pq, prioritized := q.queue.(priorityqueue.PriorityQueue[reconcile.Request])
	for i, r := range requests {
		if after := time.Duration(i) * spacing; prioritized {
			pq.AddWithOpts(priorityqueue.AddOpts{Priority: &priority, After: after}, r)
		} else {
			q.queue.AddAfter(r, after)
		}
	}
}

// register is called when a kind's controller starts.
func (w *Enqueuer) register(kind gateway.Kind, q limitedQueue) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.queues == nil {
		w.queues = map[gateway.Kind]limitedQueue{}
	}
	w.queues[kind] = q
}
