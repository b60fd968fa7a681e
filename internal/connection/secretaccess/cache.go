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

package secretaccess

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Cache returns a cache that watches the metadata of Secrets and ConfigMaps in each namespace of the scope, and
// leaves other kinds to c. The option cache.ByObject.Namespaces cannot do that: its cache never syncs while the API
// server refuses one namespace, and then no controller starts.
func (s *Scope) Cache(c cache.Cache) cache.Cache {
	if s == nil {
		return c
	}
	return scopedCache{Cache: c, scope: s}
}

type scopedCache struct {
	cache.Cache

	scope *Scope
}

// Start runs all informers until the context is done.
func (c scopedCache) Start(ctx context.Context) error {
	for _, i := range c.scope.informers {
		go i.run(ctx)
	}
	return c.Cache.Start(ctx)
}

// WaitForCacheSync also waits until the API server has listed or refused each namespace.
func (c scopedCache) WaitForCacheSync(ctx context.Context) bool {
	for _, i := range c.scope.informers {
		if !toolscache.WaitForCacheSync(ctx.Done(), i.HasSynced) {
			return false
		}
	}
	return c.Cache.WaitForCacheSync(ctx)
}

// GetInformer returns the informer of an object's kind.
func (c scopedCache) GetInformer(ctx context.Context, o client.Object, opts ...cache.InformerGetOption) (cache.Informer, error) {
	if k, ok := kindOf(o); ok {
		return c.scope.informers[k], nil
	}
	return c.Cache.GetInformer(ctx, o, opts...)
}

// Get reads an object. Of Secrets and ConfigMaps, the cache has only the metadata.
func (c scopedCache) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	k, ok := kindOf(o)
	if !ok {
		return c.Cache.Get(ctx, key, o, opts...)
	}
	if err := c.scope.check(o, key.Namespace); err != nil {
		return err
	}
	item, exists, err := c.scope.informers[k].watches[key.Namespace].GetStore().GetByKey(key.String())
	if err != nil {
		return err
	}
	if !exists {
		return kerrors.NewNotFound(corev1.Resource(k.resource), key.Name)
	}
	cached, isMetadata := item.(*metav1.PartialObjectMetadata)
	into, wantsMetadata := o.(*metav1.PartialObjectMetadata)
	if !isMetadata || !wantsMetadata {
		return errors.Errorf("the cache has only the metadata of %ss", k.name)
	}
	cached.ObjectMeta.DeepCopyInto(&into.ObjectMeta)
	return nil
}
