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
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/fairqueue"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// A Queue is a kind's work queue.
type Queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// A Controller is a kind's reconciler, with all that fills its work queue. The manager runs it on informers. The
// scenario tests run the same Controller on a fake clock.
type Controller struct {
	reconcile.Reconciler

	// Handlers get the events of Kubernetes objects.
	Handlers []Handler

	// Source enqueues resources for changes at their gateway, and of their APIProduct.
	Source source.Source
}

// A Handler enqueues managed resources for the events of one kind that all of its predicates accept.
type Handler struct {
	handler.EventHandler

	Object     client.Object
	Predicates []predicate.Predicate
}

// NewController wires the controller. It uses only the manager's scheme, and its client from WrapClient.
func (k *Kind[T]) NewController(mgr ctrl.Manager, cache client.Reader, recorder event.Recorder, log logging.Logger, o Options) *Controller {
	kube := mgr.GetClient()
	connect := k.Connector(kube, cache, recorder, shims.NewUsageTracker(kube), o)
	r := &reconciler[T]{
		environmentBuilder: connect.environmentBuilder,

		kind:      k,
		runtime:   k.newRuntime(mgr, connect, log),
		clock:     o.Clock,
		conclude:  connect.conclude,
		fairQueue: fairqueue.New(o.MaxConcurrentReconciles),
		limiter:   newRateLimiter(o.GlobalRateLimiter),
	}
	return &Controller{Reconciler: r, Handlers: r.handlers(), Source: source.Func(func(ctx context.Context, q Queue) error {
		o.Enqueuer.register(gateway.Kind(k.GroupVersionKind.Kind), limitedQueue{queue: q, limiter: r.limiter, memories: &k.memories})
		r.followVetoes(ctx, q)
		return nil
	})}
}

func (r *reconciler[T]) handlers() []Handler {
	all := []Handler{
		{Object: r.kind.New(), EventHandler: &editHandler{memories: &r.kind.memories}, Predicates: []predicate.Predicate{desiredStateChanged()}},
		{Object: r.kind.New(), EventHandler: r.kind.memories.enqueueEditedRecords()},
		{Object: r.kind.New(), EventHandler: r.enqueueWaiters()},
	}
	if r.kind.Composable != nil && r.options.SelfService != nil {
		all = append(all, Handler{Object: r.kind.New(), EventHandler: r.enqueueOutdatedGrant()})
	}
	if len(r.kind.statusKeys) > 0 {
		all = append(all, Handler{Object: r.kind.New(), EventHandler: r.kind.enqueueMissed()})
	}
	for _, w := range slices.Concat(r.commonWatches(), r.kind.Watches) {
		enqueue := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request {
			users := w.Users(ctx, o)
			r.kind.memories.noteChange(users...)
			return users
		})
		all = append(all, Handler{Object: w.Object, Predicates: w.Predicates, EventHandler: enqueue})
	}
	return all
}

func (c *Controller) addTo(mgr ctrl.Manager, o Options, name string) error {
	b := ctrl.NewControllerManagedBy(mgr).Named(name).WithOptions(o.ForControllerRuntime()).WatchesRawSource(c.Source)
	for _, h := range c.Handlers {
		b.WatchesRawSource(o.InactiveKinds.startWhenServed(mgr.GetScheme(), h.Object, source.Kind(mgr.GetCache(), h.Object, h.EventHandler, h.Predicates...)))
	}
	return b.Complete(c.Reconciler)
}
