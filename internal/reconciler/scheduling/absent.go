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
	"sync"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// InactiveKinds tracks the referenced kinds whose CRDs are not activated. Reads of such a kind find no
// objects, and its indexes and watches are added when its CRD appears.
type InactiveKinds struct {
	mu      sync.RWMutex
	waiting map[schema.GroupVersionKind]*deferredSetup
}

// A deferredSetup is the work to do when a CRD appears. Indexes are added before the kind is read
// or watched.
type deferredSetup struct {
	indexes []func() error
	watches []func() error
}

// await marks the kinds that are not served as absent until their CRDs appear, and returns the
// served kinds.
func (a *InactiveKinds) await(o Options, kinds ...schema.GroupVersionKind) (served []schema.GroupVersionKind, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, gvk := range kinds {
		if a.waiting[gvk] != nil {
			continue
		}
		// Without the right to watch CRDs, the provider would never learn that a CRD appeared.
		if o.Gate == nil {
			served = append(served, gvk)
			continue
		}
		_, err := o.Mapper.RESTMapping(gvk.GroupKind(), gvk.Version)
		if err == nil {
			served = append(served, gvk)
			continue
		}
		if !apimeta.IsNoMatchError(err) {
			return nil, err
		}
		if a.waiting == nil {
			a.waiting = map[schema.GroupVersionKind]*deferredSetup{}
		}
		a.waiting[gvk] = &deferredSetup{}
		if err := o.WhenServed(func() error { return a.activate(gvk) }, gvk); err != nil {
			return nil, err
		}
	}
	return served, nil
}

func (a *InactiveKinds) activate(gvk schema.GroupVersionKind) error {
	a.mu.Lock()
	deferred := a.waiting[gvk]
	for _, index := range deferred.indexes {
		if err := index(); err != nil {
			a.mu.Unlock()
			return err
		}
	}
	delete(a.waiting, gvk)
	a.mu.Unlock()
	for _, watch := range deferred.watches {
		if err := watch(); err != nil {
			return err
		}
	}
	return nil
}

// includes reports whether an object or a list is of an absent kind.
func (a *InactiveKinds) includes(scheme *runtime.Scheme, o runtime.Object) (schema.GroupVersionKind, bool) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	if len(a.waiting) == 0 {
		return schema.GroupVersionKind{}, false
	}
	gvk, err := apiutil.GVKForObject(o, scheme)
	if err != nil {
		return schema.GroupVersionKind{}, false
	}
	for absent := range a.waiting {
		if gvk == absent || gvk == absent.GroupVersion().WithKind(absent.Kind+"List") {
			return absent, true
		}
	}
	return schema.GroupVersionKind{}, false
}

// whenServed calls do now if the object's kind is served, and otherwise when its CRD appears.
func (a *InactiveKinds) whenServed(scheme *runtime.Scheme, o client.Object, list func(*deferredSetup) *[]func() error, do func() error) error {
	gvk, err := apiutil.GVKForObject(o, scheme)
	if err != nil {
		return err
	}
	a.mu.Lock()
	if deferred := a.waiting[gvk]; deferred != nil {
		defer a.mu.Unlock()
		*list(deferred) = append(*list(deferred), do)
		return nil
	}
	a.mu.Unlock()
	return do()
}

// An absentIndexer defers the indexes of an absent kind until its CRD appears.
type absentIndexer struct {
	client.FieldIndexer

	absent *InactiveKinds
	scheme *runtime.Scheme
}

// IndexField adds an index once the kind is served.
func (i absentIndexer) IndexField(ctx context.Context, o client.Object, field string, keys client.IndexerFunc) error {
	return i.absent.whenServed(i.scheme, o, func(a *deferredSetup) *[]func() error { return &a.indexes }, func() error {
		return i.FieldIndexer.IndexField(ctx, o, field, keys)
	})
}

// startWhenServed postpones the watch of an absent kind until its CRD appears.
func (a *InactiveKinds) startWhenServed(scheme *runtime.Scheme, o client.Object, watch source.Source) source.Source {
	if _, absent := a.includes(scheme, o); !absent {
		return watch
	}
	return source.Func(func(ctx context.Context, queue Queue) error {
		return a.whenServed(scheme, o, func(a *deferredSetup) *[]func() error { return &a.watches }, func() error {
			return watch.Start(ctx, queue)
		})
	})
}

// Get reads an object. It returns NotFound for an absent kind.
func (c *trackingClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if gvk, absent := c.absent.includes(c.Scheme(), o); absent {
		return kerrors.NewNotFound(schema.GroupResource{Group: gvk.Group, Resource: gvk.Kind}, key.Name)
	}
	return c.Client.Get(ctx, key, o, opts...)
}

// List lists objects. It finds none of an absent kind.
func (c *trackingClient) List(ctx context.Context, l client.ObjectList, opts ...client.ListOption) error {
	if _, absent := c.absent.includes(c.Scheme(), l); absent {
		return nil
	}
	return c.Client.List(ctx, l, opts...)
}
