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

// Package providerconfig reconciles ProviderConfigs and ClusterProviderConfigs. It reports in
// their status whether the gateway can be used, and blocks their deletion while managed resources
// refer to them.
package providerconfig

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpevent "github.com/crossplane/crossplane-runtime/v2/pkg/event"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Setup adds the controllers of both provider config kinds, once their CRDs are served.
func Setup(mgr ctrl.Manager, o scheduling.Options, changes *Changes) error {
	for of, newConfig := range map[string]func() config{
		v1alpha1.ProviderConfigKind:        func() config { return &v1alpha1.ProviderConfig{} },
		v1alpha1.ClusterProviderConfigKind: func() config { return &v1alpha1.ClusterProviderConfig{} },
	} {
		if err := o.WhenServed(func() error {
			return errors.Wrapf(setup(mgr, o, changes, of, newConfig), "cannot set up the controller of %s", of)
		}); err != nil {
			return err
		}
	}
	return nil
}

func setup(mgr ctrl.Manager, o scheduling.Options, changes *Changes, of string, newConfig func() config) error {
	if err := o.IndexConfigs(); err != nil {
		return err
	}
	kube := mgr.GetClient()
	name := "providerconfig/" + of
	var recorder xpevent.Recorder = xpevent.NewAPIRecorder(mgr.GetEventRecorderFor(name), o.EventFilterFunctions...) //nolint:staticcheck // The runtime takes this kind of recorder only.
	if of == v1alpha1.ClusterProviderConfigKind && !o.Reconciles(corev1.NamespaceDefault) {
		// The events of a cluster-scoped object go to that namespace, in which the chart then allows no write.
		recorder = xpevent.NewNopRecorder()
	}
	r := &reconciler{
		kind:       of,
		new:        newConfig,
		client:     kube,
		gateways:   o.Gateways,
		users:      o.Users,
		writes:     o.Writes,
		reporter:   newReporter(o.Logger, recorder, o.Metrics),
		clock:      o.Clock,
		poll:       o.PollInterval,
		namespaces: o.Namespaces,
	}
	request := func(ref connection.Ref) []reconcile.Request {
		if ref.Kind != of {
			return nil
		}
		return []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: ref.Namespace, Name: ref.Name}}}
	}
	readers := func(of string) handler.EventHandler {
		return handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request {
			var requests []reconcile.Request
			for _, ref := range scheduling.ConfigsReading(ctx, kube, connection.Dependency{Kind: of, Namespace: o.GetNamespace(), Name: o.GetName()}) {
				requests = append(requests, request(ref)...)
			}
			return requests
		})
	}
	users := enqueueAfter(r.usersLag, func(o client.Object) []reconcile.Request {
		u, ok := o.(*v1alpha1.ProviderConfigUsage)
		if !ok {
			return nil
		}
		ref := connection.Ref{Kind: u.ProviderConfigReference.Kind, Name: u.ProviderConfigReference.Name}
		if ref.Kind == v1alpha1.ProviderConfigKind {
			ref.Namespace = u.GetNamespace()
		}
		return request(ref)
	})
	changed := builder.WithPredicates(predicate.ResourceVersionChangedPredicate{})
	return ctrl.NewControllerManagedBy(mgr).
		Named(name).
		WithOptions(o.ForControllerRuntime()).
		For(newConfig(), builder.WithPredicates(predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{}))).
		WatchesMetadata(&corev1.Secret{}, readers(connection.KindSecret), changed).
		WatchesMetadata(&corev1.ConfigMap{}, readers(connection.KindConfigMap), changed).
		Watches(&v1alpha1.ProviderConfigUsage{}, users).
		WatchesRawSource(source.Channel(changes.byKind[of], &handler.EnqueueRequestForObject{})).
		Complete(r)
}

// usersLag returns the delay between a change of usages and the next count. Usages change by the thousand, and each
// reconcile counts all users and unowned subscriptions. With a fixed delay, each new resource would cost more than the last.
func (r *reconciler) usersLag(ctx context.Context, req reconcile.Request) time.Duration {
	pc := r.new()
	_ = r.client.Get(ctx, req.NamespacedName, pc) // A missing provider config has no users.
	return max(time.Second, time.Duration(pc.GetUsers())*2*time.Millisecond)
}

// enqueueAfter enqueues requests after a delay, so that all events within it cause one reconcile.
func enqueueAfter(lag func(context.Context, reconcile.Request) time.Duration, requests func(client.Object) []reconcile.Request) handler.EventHandler {
	add := func(ctx context.Context, o client.Object, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
		for _, r := range requests(o) {
			q.AddAfter(r, lag(ctx, r))
		}
	}
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
			add(ctx, e.Object, q)
		},
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
			add(ctx, e.ObjectOld, q)
			add(ctx, e.ObjectNew, q)
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
			add(ctx, e.Object, q)
		},
	}
}
