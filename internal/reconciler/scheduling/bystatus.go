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

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// AddWatchByStatus is AddWatch for a function that finds the users by their cached status. keys returns the values
// in status by which it finds a resource.
//
// Such a watch misses a resource whose reconcile has read the watched object, and whose new status is not in the
// cache yet. So a resource is woken when its keys change.
func (k *Kind[T]) AddWatchByStatus(o client.Object, keys func(mg T) []string, users handler.MapFunc, p ...predicate.Predicate) {
	k.statusKeys = append(k.statusKeys, keys)
	k.AddWatch(o, func(ctx context.Context, o client.Object) []reconcile.Request {
		k.memories.searches.Add(1)
		return users(ctx, o)
	}, p...)
}

// enqueueMissed wakes a resource whose keys have changed. It spares one that no search can have missed since its
// reconcile began, or each create and each revocation would take a second reconcile.
func (k *Kind[T]) enqueueMissed() handler.EventHandler {
	return handler.Funcs{UpdateFunc: func(_ context.Context, e event.UpdateEvent, q Queue) {
		req := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(e.ObjectNew)}
		if m := k.memories.get(req.NamespacedName); m == nil || m.searches.Load() == k.memories.searches.Load() {
			return
		}
		was, _ := e.ObjectOld.(T)
		is, _ := e.ObjectNew.(T)
		if slices.ContainsFunc(k.statusKeys, func(keys func(T) []string) bool { return !slices.Equal(keys(was), keys(is)) }) {
			k.memories.noteChange(req)
			q.Add(req)
		}
	}}
}
