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
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/metadata"
	toolscache "k8s.io/client-go/tools/cache"
)

// permissionInterval is how often a refused list or watch is sent again.
const permissionInterval = 5 * time.Second

// A namespaceWatch has the metadata of one namespace's Secrets or ConfigMaps.
type namespaceWatch struct {
	toolscache.SharedIndexInformer

	log logr.Logger
	// refused is true from a 403 until a watch is accepted. The store may be stale meanwhile.
	refused atomic.Bool
	// refusedOnce is closed at the first 403.
	refusedOnce chan struct{}
	closeOnce   sync.Once
}

func newNamespaceWatch(c metadata.ResourceInterface, log logr.Logger) *namespaceWatch {
	w := &namespaceWatch{log: log, refusedOnce: make(chan struct{})}
	w.SharedIndexInformer = toolscache.NewSharedIndexInformer(&toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			return untilPermitted(ctx, w, func() (runtime.Object, error) { return c.List(ctx, o) })
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			events, err := untilPermitted(ctx, w, func() (watch.Interface, error) { return c.Watch(ctx, o) })
			if err == nil && w.refused.Swap(false) {
				log.Info("Got the permission to watch a namespace of --secret-namespaces")
			}
			return events, err
		},
	}, &metav1.PartialObjectMetadata{}, 0, nil)
	return w
}

// works reports whether the store follows the API server.
func (w *namespaceWatch) works() bool { return w.HasSynced() && !w.refused.Load() }

// untilPermitted repeats a request while the API server answers 403. The informer would log each refusal as an
// error, and back off for up to a minute.
func untilPermitted[T any](ctx context.Context, w *namespaceWatch, send func() (T, error)) (result T, err error) {
	err = wait.PollUntilContextCancel(ctx, permissionInterval, true, func(context.Context) (_ bool, err error) {
		if result, err = send(); !kerrors.IsForbidden(err) {
			return true, err
		}
		if !w.refused.Swap(true) {
			w.log.Info("No permission to list and watch a namespace of --secret-namespaces; create the provider's Role and RoleBinding there, as helm upgrade does")
		}
		w.closeOnce.Do(func() { close(w.refusedOnce) })
		return false, nil
	})
	return result, err
}
