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

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// UniqueValues are the values of a managed resource that no other object at its gateway can
// have, such as a handle or a plan's name. The key is that of the obstacle which a waiting resource
// gives to Await. The text under the key changes whenever the value may have become free although the key
// stays, as when a token is rotated.
type UniqueValues map[string]string

func (k *Kind[T]) uniqueValues(o client.Object) UniqueValues {
	if mg, ok := o.(T); ok && k.Occupies != nil {
		return k.Occupies(mg)
	}
	return nil
}

// freed returns the keys of the values that may have become free.
func freed(before, after UniqueValues) []string {
	var keys []string
	for key, was := range before {
		if is, ok := after[key]; !ok || is != was {
			keys = append(keys, key)
		}
	}
	return keys
}

// enqueueWaiters retries the managed resources that wait for a unique
// value which another one has freed. A renamed object would otherwise stay absent from the
// gateway for up to ten minutes after its predecessor was pruned.
func (r *reconciler[T]) enqueueWaiters() handler.EventHandler {
	enqueue := func(q Queue, owner client.Object, keys []string) {
		for _, name := range r.options.Gateways.Waiters(r.kind.subscriber(client.ObjectKeyFromObject(owner)), keys) {
			req := reconcile.Request{NamespacedName: name}
			r.kind.memories.noteChange(req)
			r.limiter.markUrgent(req)
			q.Add(req)
		}
	}
	return handler.Funcs{
		UpdateFunc: func(_ context.Context, e event.UpdateEvent, q Queue) {
			enqueue(q, e.ObjectNew, freed(r.kind.uniqueValues(e.ObjectOld), r.kind.uniqueValues(e.ObjectNew)))
		},
		DeleteFunc: func(_ context.Context, e event.DeleteEvent, q Queue) {
			enqueue(q, e.Object, freed(r.kind.uniqueValues(e.Object), nil))
		},
	}
}
