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

package selfservice

import (
	"context"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/go-logr/logr"
	"golang.org/x/sync/errgroup"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/tools/cache"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

const (
	// retryInterval is how often the provider checks whether it can watch a kind.
	retryInterval = 10 * time.Second
	// listPatience bounds the wait for the first lists, which also delays revocations.
	listPatience = 5 * time.Second
	// pageSize is small, because a decoded access takes about 90 KiB until it is trimmed.
	pageSize = 10
)

// ProductResource returns the group, version and resource of APIProducts.
func ProductResource() schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: grant.Group, Version: grant.Version, Resource: grant.Products}
}

// AccessResources returns those of APIAccesses, claims, and the claims' composite resources.
func AccessResources() []schema.GroupVersionResource {
	return []schema.GroupVersionResource{
		{Group: grant.Group, Version: grant.Version, Resource: "apiaccesses"},
		{Group: grant.LegacyGroup, Version: grant.Version, Resource: "apiaccesses"},
		{Group: grant.LegacyGroup, Version: grant.Version, Resource: "xapiaccesses"},
	}
}

// Watch returns a function that keeps the cache up to date until its context is done. Call Watch before the
// first reconcile. possible reports whether a kind's CRD and the permission to watch it are there.
//
// The XRDs and the permissions may come and go. The manager's cache would then stop the provider, or log
// errors for ever, so each kind has an informer of its own.
func (c *Cache) Watch(kube dynamic.Interface, possible func(context.Context, schema.GroupVersionResource) bool, log logr.Logger) func(context.Context) error {
	c.listed = make(chan struct{})
	return func(ctx context.Context) error {
		var firstLists sync.WaitGroup
		watches, ctx := errgroup.WithContext(ctx)
		for _, resource := range append(AccessResources(), ProductResource()) {
			firstLists.Add(1)
			w := watcher{cache: c, kube: kube, resource: resource, listed: sync.OnceFunc(firstLists.Done), log: log}
			watches.Go(func() error { return w.run(ctx, possible) })
		}
		firstLists.Wait()
		close(c.listed)
		return watches.Wait()
	}
}

// A watcher copies one kind into the cache.
type watcher struct {
	cache    *Cache
	kube     dynamic.Interface
	resource schema.GroupVersionResource
	// listed ends the wait for the kind's first list.
	listed func()
	log    logr.Logger
}

func (w watcher) run(ctx context.Context, possible func(context.Context, schema.GroupVersionResource) bool) error {
	defer w.listed()
	defer time.AfterFunc(listPatience, w.listed).Stop()
	err := wait.PollUntilContextCancel(ctx, retryInterval, true, func(ctx context.Context) (bool, error) {
		defer w.listed()
		if !possible(ctx, w.resource) {
			return false, nil
		}
		return false, errors.Wrapf(w.follow(ctx), "cannot watch %s", w.resource.GroupResource())
	})
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// follow runs an informer until the API server refuses it.
func (w watcher) follow(ctx context.Context) error {
	informerCtx, stop := context.WithCancel(logr.NewContext(ctx, w.log))
	defer stop()
	source := &cache.ListWatch{ListWithContextFunc: w.listPage, WatchFuncWithContext: w.kube.Resource(w.resource).Watch}
	informer := cache.NewSharedIndexInformerWithOptions(cache.ToListWatcherWithWatchListSemantics(source, w.kube), &unstructured.Unstructured{},
		cache.SharedIndexInformerOptions{ObjectDescription: w.resource.String()})
	if err := informer.SetWatchErrorHandlerWithContext(func(ctx context.Context, r *cache.Reflector, err error) {
		if kerrors.IsNotFound(err) || kerrors.IsForbidden(err) {
			stop()
			return
		}
		cache.DefaultWatchErrorHandler(ctx, r, err)
	}); err != nil {
		return err
	}
	if err := informer.SetTransform(w.trim); err != nil {
		return err
	}
	handler, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{AddFunc: w.set, UpdateFunc: func(_, o any) { w.set(o) }, DeleteFunc: w.remove})
	if err != nil {
		return err
	}
	go func() {
		if cache.WaitForCacheSync(informerCtx.Done(), handler.HasSynced) {
			w.log.Info("Watching " + w.resource.GroupResource().String())
			w.listed()
		}
	}()
	informer.RunWithContext(informerCtx)
	if ctx.Err() == nil {
		// At a shutdown, this would rewrite the status of every access's resource.
		for _, o := range informer.GetStore().List() {
			w.remove(o)
		}
	}
	return nil
}

// listPage trims each page, because the informer would keep all objects whole until it has the last page.
func (w watcher) listPage(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	// The API server ignores the limit for the resource version 0, which an informer asks for first.
	page, err := w.kube.Resource(w.resource).List(ctx, metav1.ListOptions{Limit: pageSize, Continue: o.Continue})
	if kerrors.IsResourceExpired(err) {
		// After this error, the informer would ask for all objects at once, and take the first page for the whole list.
		return nil, errors.New("the list has expired before its last page")
	}
	if err != nil {
		return nil, err
	}
	return page, page.EachListItem(func(o runtime.Object) error {
		_, err := w.trim(o)
		return err
	})
}

func (w watcher) trim(o any) (any, error) {
	if u, ok := o.(*unstructured.Unstructured); ok && w.resource != ProductResource() {
		trimAccess(u)
	}
	return o, nil
}

func (w watcher) set(o any) {
	switch u, ok := o.(*unstructured.Unstructured); {
	case !ok:
	case w.resource != ProductResource():
		w.cache.SetAccess(u)
	default:
		if err := w.cache.SetProduct(u); err != nil {
			w.log.Error(err, "Ignoring an APIProduct")
		}
	}
}

func (w watcher) remove(o any) {
	if missed, ok := o.(cache.DeletedFinalStateUnknown); ok {
		o = missed.Obj
	}
	if u, ok := o.(*unstructured.Unstructured); ok {
		w.cache.Remove(u)
	}
}
