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
	"context"
	"reflect"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A change is an event of the API server. before is nil for a create, and after for a deletion.
type change struct {
	before, after client.Object
	initial       bool
}

// A watchedTracker keeps its changes while a Manager watches it.
type watchedTracker struct {
	clienttesting.ObjectTracker

	watched bool
	changes []change
}

func (t *watchedTracker) Create(r schema.GroupVersionResource, o runtime.Object, namespace string, opts ...metav1.CreateOptions) error {
	return t.record(r, namespace, nameOf(o), func() error { return t.ObjectTracker.Create(r, o, namespace, opts...) })
}

func (t *watchedTracker) Update(r schema.GroupVersionResource, o runtime.Object, namespace string, opts ...metav1.UpdateOptions) error {
	return t.record(r, namespace, nameOf(o), func() error { return t.ObjectTracker.Update(r, o, namespace, opts...) })
}

func (t *watchedTracker) Delete(r schema.GroupVersionResource, namespace, name string, opts ...metav1.DeleteOptions) error {
	return t.record(r, namespace, name, func() error { return t.ObjectTracker.Delete(r, namespace, name, opts...) })
}

func nameOf(o runtime.Object) string {
	if named, ok := o.(metav1.Object); ok {
		return named.GetName()
	}
	return ""
}

func (t *watchedTracker) record(r schema.GroupVersionResource, namespace, name string, write func() error) error {
	if !t.watched {
		return write()
	}
	get := func() client.Object {
		found, _ := t.Get(r, namespace, name)
		o, _ := found.(client.Object)
		return o
	}
	c := change{before: get()}
	if err := write(); err != nil {
		return err
	}
	if c.after = get(); c.before != nil && c.after != nil && c.before.GetDeletionTimestamp() == nil && c.after.GetDeletionTimestamp() != nil {
		// A real API server counts the start of a deletion as a generation, which the predicates rely on.
		c.after.SetGeneration(c.after.GetGeneration() + 1)
	}
	t.changes = append(t.changes, c)
	return nil
}

// kindOf returns the kind of a typed object, or of metadata.
func kindOf(o client.Object) string {
	return cmp.Or(o.GetObjectKind().GroupVersionKind().Kind, reflect.TypeOf(o).Elem().Name())
}

// deliver passes a change to a handler, as an informer does.
func (c change) deliver(ctx context.Context, h scheduling.Handler, q scheduling.Queue) {
	if kindOf(cmp.Or(c.after, c.before)) != kindOf(h.Object) {
		return
	}
	switch accepts := predicate.And(h.Predicates...); {
	case c.before == nil:
		if e := (event.CreateEvent{Object: c.after, IsInInitialList: c.initial}); accepts.Create(e) {
			h.Create(ctx, e, q)
		}
	case c.after == nil:
		if e := (event.DeleteEvent{Object: c.before}); accepts.Delete(e) {
			h.Delete(ctx, e, q)
		}
	default:
		if e := (event.UpdateEvent{ObjectOld: c.before, ObjectNew: c.after}); accepts.Update(e) {
			h.Update(ctx, e, q)
		}
	}
}
