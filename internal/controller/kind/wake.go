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
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/observation"
)

// Wakes bring what was seen at gateways to the queues of the kinds.
type Wakes struct {
	// Metrics count who is woken.
	Metrics *metrics.Metrics

	mu     sync.Mutex
	queues map[gateway.Kind]pacedQueue
}

// A pacedQueue is the work queue of a kind, and what holds back those who come out of it.
type pacedQueue struct {
	queue workqueue.TypedRateLimitingInterface[reconcile.Request]
	pace  *pace
}

// Wake managed resources of a kind, after whatever users wait for. It is a
// connection.Woken.
func (w *Wakes) Wake(of gateway.Kind, cause observation.Cause, who []types.NamespacedName) {
	requests := make([]reconcile.Request, 0, len(who))
	for _, name := range who {
		requests = append(requests, reconcile.Request{NamespacedName: name})
	}
	q, ok := w.queue(of)
	if !ok || len(who) == 0 {
		return
	}
	if cause == observation.Changed || cause == observation.Vanished {
		// It is to be set back within a poll, however many resyncs are due.
		q.pace.grant(toRepair, requests...)
	}
	apart := time.Duration(0)
	if cause == observation.Unreadable {
		apart = outageApart
	}
	q.add(handler.LowPriority, apart, requests)
	w.Metrics.Woke(of, cause, len(who))
}

// admit managed resources of a kind whose lane was full. They come before all else, as
// nobody can take their place meanwhile, and no more are admitted than have one.
func (w *Wakes) admit(of gateway.Kind, requests []reconcile.Request) {
	if q, ok := w.queue(of); ok {
		q.add(1, 0, requests)
	}
}

// queue of a kind, once its controller runs.
func (w *Wakes) queue(of gateway.Kind) (pacedQueue, bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	q, ok := w.queues[of]
	return q, ok
}

// add requests that are due some time apart, the first one now.
func (q pacedQueue) add(priority int, apart time.Duration, requests []reconcile.Request) {
	pq, prioritized := q.queue.(priorityqueue.PriorityQueue[reconcile.Request])
	for i, r := range requests {
		if after := time.Duration(i) * apart; prioritized {
			pq.AddWithOpts(priorityqueue.AddOpts{Priority: &priority, After: after}, r)
		} else {
			q.queue.AddAfter(r, after)
		}
	}
}

// source of the wake-ups of a kind.
func (w *Wakes) source(of gateway.Kind, p *pace) source.Source {
	return source.Func(func(_ context.Context, q workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		w.mu.Lock()
		defer w.mu.Unlock()
		if w.queues == nil {
			w.queues = map[gateway.Kind]pacedQueue{}
		}
		w.queues[of] = pacedQueue{queue: q, pace: p}
		return nil
	})
}
