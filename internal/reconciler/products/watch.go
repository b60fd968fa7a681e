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

package products

import (
	"context"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/go-logr/logr"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/dynamic/dynamicinformer"
	"k8s.io/client-go/tools/cache"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

const (
	// retryInterval is how often the provider checks whether it can watch products.
	retryInterval = 10 * time.Second
	// listPatience bounds the wait for the first list, which also delays revocations.
	listPatience = 5 * time.Second
)

// Resource returns the group, version and resource of APIProducts.
func Resource() schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: grant.Group, Version: grant.Version, Resource: grant.Products}
}

// Watch returns a function that keeps the products up to date until its context is done. Call Watch
// before the first reconcile. possible reports whether the CRD and the permission are there.
//
// The XRD and the permission may come and go. The manager's cache would then stop the provider, or log
// errors for ever, so the products have an informer of their own.
func (p *Products) Watch(c dynamic.Interface, possible func(context.Context) bool, log logr.Logger) func(context.Context) error {
	p.listed = make(chan struct{})
	listed := sync.OnceFunc(func() { close(p.listed) })
	return func(ctx context.Context) error {
		defer time.AfterFunc(listPatience, listed).Stop()
		for {
			if possible(ctx) {
				if err := p.follow(ctx, c, listed, log); err != nil {
					return errors.Wrap(err, "cannot watch APIProducts")
				}
			}
			if ctx.Err() == nil {
				// At a shutdown, this would rewrite the status of every access's resource.
				for name := range p.snapshot() {
					p.Remove(name)
				}
			}
			listed()
			select {
			case <-ctx.Done():
				return nil
			case <-time.After(retryInterval):
			}
		}
	}
}

// follow runs an informer until the API server refuses it.
func (p *Products) follow(ctx context.Context, c dynamic.Interface, listed func(), log logr.Logger) error {
	ctx, stop := context.WithCancel(logr.NewContext(ctx, log))
	defer stop()
	informer := dynamicinformer.NewFilteredDynamicInformer(c, Resource(), metav1.NamespaceAll, 0, nil, nil).Informer()
	if err := informer.SetWatchErrorHandlerWithContext(func(ctx context.Context, r *cache.Reflector, err error) {
		if kerrors.IsNotFound(err) || kerrors.IsForbidden(err) {
			stop()
			return
		}
		cache.DefaultWatchErrorHandler(ctx, r, err)
	}); err != nil {
		return err
	}
	set := func(o any) {
		if u, ok := o.(*unstructured.Unstructured); ok {
			if err := p.Set(u); err != nil {
				log.Error(err, "Ignoring an APIProduct")
			}
		}
	}
	handler, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    set,
		UpdateFunc: func(_, o any) { set(o) },
		DeleteFunc: func(o any) {
			if name, err := cache.DeletionHandlingObjectToName(o); err == nil {
				p.Remove(name.AsNamespacedName())
			}
		},
	})
	if err != nil {
		return err
	}
	go func() {
		if cache.WaitForCacheSync(ctx.Done(), handler.HasSynced) {
			log.Info("Watching APIProducts")
			listed()
		}
	}()
	informer.RunWithContext(ctx)
	return nil
}
