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

package successor

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// This file finds the Subscriptions and ApiKeys that may be linked, through the cache's indexes. So the cost of a
// rename does not grow with the namespace.

// indexLinks finds resources by their IDs. It finds those with an own value by their application, while they are new or deleted.
const indexLinks = "successor.links"

func idKey(namespace, id string) string { return namespace + "/id/" + id }

func valueKey(namespace, application string, deleted bool) string {
	return fmt.Sprint(namespace, "/value/", deleted, "/", application)
}

func (c Credentials[T]) linkKeys(cr T) (keys []string) {
	e := c.Evidence(cr)
	for _, id := range e.IDs {
		keys = append(keys, idKey(cr.GetNamespace(), id))
	}
	if e.Source != nil && (meta.WasDeleted(cr) || !e.Owns) {
		keys = append(keys, valueKey(cr.GetNamespace(), e.Application, meta.WasDeleted(cr)))
	}
	return keys
}

// WithID returns the other resources of a resource's namespace that have or ask for an ID. Callers must not change them.
func (c Credentials[T]) WithID(ctx context.Context, kube client.Reader, cr T, id string) ([]T, error) {
	return c.list(ctx, kube, cr, client.MatchingFields{indexLinks: idKey(cr.GetNamespace(), id)})
}

// related returns the resources that a resource may be linked to. Those that only a value could link come last,
// because it takes requests to compare values. Callers must not change them.
func (c Credentials[T]) related(ctx context.Context, kube client.Reader, cr T) ([]T, error) {
	e, namespace := c.Evidence(cr), cr.GetNamespace()
	var searches []client.MatchingFields
	for _, id := range e.IDs {
		searches = append(searches, client.MatchingFields{indexLinks: idKey(namespace, id)})
	}
	for _, key := range c.Kind.SecretKeys(cr) {
		searches = append(searches, client.MatchingFields{scheduling.IndexSecret: key})
	}
	if e.Source != nil {
		searches = append(searches, client.MatchingFields{indexLinks: valueKey(namespace, e.Application, !meta.WasDeleted(cr))})
	}
	return c.list(ctx, kube, cr, searches...)
}

func (c Credentials[T]) list(ctx context.Context, kube client.Reader, cr T, searches ...client.MatchingFields) (found []T, _ error) {
	seen := sets.New(cr.GetName())
	for _, search := range searches {
		l := c.Kind.NewList()
		if err := kube.List(ctx, l, search, client.UnsafeDisableDeepCopy); err != nil {
			return nil, errors.Wrap(err, "cannot list the resources that may succeed or precede this one")
		}
		items := l.GetItems()
		slices.SortFunc(items, func(a, b resource.Managed) int { return cmp.Compare(a.GetName(), b.GetName()) })
		for _, item := range items {
			if o, ok := item.(T); ok && !seen.Has(o.GetName()) && IsNeighbour(o, cr) {
				seen.Insert(o.GetName())
				found = append(found, o)
			}
		}
	}
	return found, nil
}

// watchOtherSide wakes a new resource when its predecessor changes or goes. It wakes a deleted resource whose hand-over
// fails when the successor changes, which may be a withdrawal.
func (c Credentials[T]) watchOtherSide(kube client.Reader) {
	c.Kind.AddWatch(c.Kind.New(), func(ctx context.Context, o client.Object) (requests []reconcile.Request) {
		changed, _ := o.(T)
		related, _ := c.related(ctx, kube, changed) // The cache fails only while the provider stops.
		for _, other := range related {
			isPredecessor := meta.WasDeleted(changed) || meta.FinalizerExists(changed, managed.FinalizerName)
			if isLeaving(other) && c.isNew(changed) || isPredecessor && c.isNew(other) {
				requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(other)})
			}
		}
		return requests
	}, predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false },
		UpdateFunc: func(e event.UpdateEvent) bool {
			was, is := e.ObjectOld, e.ObjectNew
			newLeak := was.GetAnnotations()[v1alpha1.AnnotationLeaked] != is.GetAnnotations()[v1alpha1.AnnotationLeaked]
			edited := was.GetGeneration() != is.GetGeneration() && !meta.WasDeleted(is) || meta.GetExternalName(was) != meta.GetExternalName(is)
			return edited || newLeak || meta.IsPaused(was) != meta.IsPaused(is) || isLeaving(was) && !isLeaving(is)
		},
	})
}

// secretsOf returns the names of all connection Secrets that a resource may have written.
func secretsOf(cr v1alpha1.Credential) []string {
	names := append([]string{connectionsecret.Name(cr), connectionsecret.NameInSpec(cr)}, connectionsecret.AllFormer(cr)...)
	return slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(names))), func(name string) bool { return name == "" })
}
