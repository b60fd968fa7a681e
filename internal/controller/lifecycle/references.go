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
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlevent "sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/kind"
)

// A Reference declares that managed resources refer by name to another kind in their namespace.
type Reference[M resource.ModernManaged] struct {
	GroupVersionKind schema.GroupVersionKind
	New              func() client.Object

	// Names of the objects that a resource refers to.
	Names func(mg M) []string

	// Fingerprint returns the values of a referenced object that the desired state depends on.
	// A change ends the blocked back-off of the resources that refer to the object.
	Fingerprint func(referenced client.Object) string
}

// AddReferences gives a kind the indexes and watches that follow from its references.
func AddReferences[M resource.ModernManaged](k *kind.Kind[M], kube client.Reader, references ...Reference[M]) {
	for _, r := range references {
		index := "references." + r.GroupVersionKind.Kind
		k.Needs = append(k.Needs, r.GroupVersionKind)
		addIndex(k, index, func(mg M) (keys []string) {
			for _, name := range r.Names(mg) {
				keys = append(keys, mg.GetNamespace()+"/"+name)
			}
			return keys
		})
		addWatch(k, r.New(), handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request {
			return k.Find(ctx, kube, index, o.GetNamespace()+"/"+o.GetName())
		}), kind.ReferenceChanged())

		others := k.InputFingerprint
		k.InputFingerprint = func(ctx context.Context, mg M) string {
			if others == nil {
				return r.fingerprints(ctx, kube, mg)
			}
			return others(ctx, mg) + r.fingerprints(ctx, kube, mg)
		}
	}
}

func (r Reference[M]) fingerprints(ctx context.Context, kube client.Reader, mg M) string {
	var all strings.Builder
	for _, name := range r.Names(mg) {
		fingerprint, referenced := "-", r.New()
		if err := kube.Get(ctx, types.NamespacedName{Namespace: mg.GetNamespace(), Name: name}, referenced); err == nil {
			fingerprint = r.Fingerprint(referenced)
		}
		all.WriteString(fingerprint + "\n")
	}
	return all.String()
}

// A User declares a kind whose resources can block the deletion of an object. When one of them
// stops using its object, the blocked deletions are retried at once.
type User struct {
	GroupVersionKind schema.GroupVersionKind
	New              func() client.Object

	// Uses returns the ID of the object that a resource uses, if any.
	Uses func(user client.Object) string
}

func addUsers[M resource.ModernManaged](k *kind.Kind[M], kube client.Reader, users ...User) {
	for _, u := range users {
		k.Needs = append(k.Needs, u.GroupVersionKind)
		addWatch(k, u.New(), handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, _ client.Object) []reconcile.Request {
			return beingDeleted(ctx, kube, k.NewList())
		}), predicate.Funcs{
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

func addIndex[M resource.ModernManaged](k *kind.Kind[M], name string, values func(mg M) []string) {
	others := k.Index
	k.Index = func(ctx context.Context, indexer client.FieldIndexer) error {
		if others != nil {
			if err := others(ctx, indexer); err != nil {
				return err
			}
		}
		return errors.Wrapf(indexer.IndexField(ctx, k.New(), name, func(o client.Object) []string {
			if mg, ok := o.(M); ok {
				return values(mg)
			}
			return nil
		}), "cannot add the index %s", name)
	}
}

func addWatch[M resource.ModernManaged](k *kind.Kind[M], o client.Object, h handler.EventHandler, p ...predicate.Predicate) {
	others := k.Watch
	k.Watch = func(w kind.Watches) {
		if others != nil {
			others(w)
		}
		w.Add(o, h, p...)
	}
}
