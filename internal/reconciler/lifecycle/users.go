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

package lifecycle

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlevent "sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A User declares a kind whose resources can block the deletion of an object. When such a resource is
// deleted or stops using an object, the blocked deletions are retried at once.
type User struct {
	GroupVersionKind schema.GroupVersionKind
	New              func() client.Object

	// Uses returns the ID of the object that a resource uses, if any.
	Uses func(user client.Object) string
}

func addUsers[M resource.ModernManaged](k *scheduling.Kind[M], kube client.Reader, users ...User) {
	for _, u := range users {
		k.Needs = append(k.Needs, u.GroupVersionKind)
		k.AddWatch(u.New(), func(ctx context.Context, _ client.Object) []reconcile.Request {
			return beingDeleted(ctx, kube, k.NewList())
		}, predicate.Funcs{
			CreateFunc: func(ctrlevent.CreateEvent) bool { return false },
			UpdateFunc: func(e ctrlevent.UpdateEvent) bool {
				was := u.Uses(e.ObjectOld)
				return was != "" && was != u.Uses(e.ObjectNew)
			},
			GenericFunc: func(ctrlevent.GenericEvent) bool { return false },
		})
	}
}

// beingDeleted returns requests for the listed resources that have a deletion timestamp.
func beingDeleted(ctx context.Context, kube client.Reader, l resource.ManagedList, opts ...client.ListOption) (requests []reconcile.Request) {
	if err := kube.List(ctx, l, opts...); err != nil {
		return nil // The back-off retries these deletions anyway.
	}
	for _, mg := range l.GetItems() {
		if meta.WasDeleted(mg) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(mg)})
		}
	}
	return requests
}
