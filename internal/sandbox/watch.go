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

package sandbox

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// resyncPeriod is how soon a failed step of orphan is tried again.
const resyncPeriod = 2 * time.Second

// watchResources follows the managed resources until Stop. It records their history, and finishes the deletions that
// would wait for a missing garbage collector.
func (s *Sandbox) watchResources(ctx context.Context, lacksCollector bool) error {
	kube, err := client.NewWithWatch(s.ControlPlane.RESTConfig(), client.Options{})
	if err != nil {
		return errors.Wrap(err, "cannot build a client for the control plane")
	}
	running, stop := context.WithCancel(context.WithoutCancel(ctx))
	s.stopWatching = stop
	handle := func(o any) {
		mg, ok := o.(*unstructured.Unstructured)
		if !ok {
			return
		}
		s.history.record(mg)
		if lacksCollector && meta.WasDeleted(mg) && meta.FinalizerExists(mg, metav1.FinalizerOrphanDependents) {
			_ = orphan(running, kube, mg.DeepCopy()) // The next event or resync tries again.
		}
	}
	handleUpdate := func(before, after any) {
		was, wasOK := before.(*unstructured.Unstructured)
		if mg, ok := after.(*unstructured.Unstructured); ok && wasOK {
			s.history.recordSecrets(was, mg)
		}
		handle(after)
	}
	var synced []cache.InformerSynced
	for _, kind := range gateway.ManagedKinds() {
		_, informer := cache.NewInformerWithOptions(cache.InformerOptions{
			ListerWatcher: listWatch(kube, kind), ObjectType: &unstructured.Unstructured{}, ResyncPeriod: resyncPeriod,
			Handler: cache.ResourceEventHandlerFuncs{AddFunc: handle, UpdateFunc: handleUpdate},
		})
		go informer.RunWithContext(running)
		synced = append(synced, informer.HasSynced)
	}
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	if !cache.WaitForCacheSync(ctx.Done(), synced...) {
		return errors.Wrap(ctx.Err(), "cannot watch the managed resources")
	}
	return nil
}

func listWatch(kube client.WithWatch, kind gateway.Kind) *cache.ListWatch {
	return &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, _ metav1.ListOptions) (runtime.Object, error) {
			l := listOf(kind)
			return l, kube.List(ctx, l)
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			return kube.Watch(ctx, listOf(kind), &client.ListOptions{Raw: &o})
		},
	}
}

// orphan does the garbage collector's part of kubectl delete --cascade=orphan. Dropping the finalizer is not
// enough: the next resource would refuse a connection Secret that names another owner.
func orphan(ctx context.Context, kube client.Client, mg *unstructured.Unstructured) error {
	if name, _, _ := unstructured.NestedString(mg.Object, "spec", "writeConnectionSecretToRef", "name"); name != "" {
		secret := &corev1.Secret{}
		err := kube.Get(ctx, client.ObjectKey{Namespace: mg.GetNamespace(), Name: name}, secret)
		if err == nil {
			secret.OwnerReferences = slices.DeleteFunc(secret.OwnerReferences, func(o metav1.OwnerReference) bool { return o.UID == mg.GetUID() })
			err = kube.Update(ctx, secret)
		}
		if client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	meta.RemoveFinalizer(mg, metav1.FinalizerOrphanDependents)
	return kube.Update(ctx, mg)
}
