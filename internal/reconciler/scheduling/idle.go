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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// whenUsed calls addController once the cache has a resource of the kind. The workers and watches of a controller
// take about a megabyte, and most installations use few kinds.
func (k *Kind[T]) whenUsed(ctx context.Context, mgr ctrl.Manager, startup *Startup, addController func(ctrl.Manager) error) error {
	informer, err := mgr.GetCache().GetInformer(ctx, k.New(), cache.BlockUntilSynced(false))
	if err != nil {
		return errors.Wrap(err, "cannot get the informer")
	}
	used := make(chan struct{})
	markUsed := sync.OnceFunc(func() { close(used) })
	watch, err := informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{AddFunc: func(any) { markUsed() }})
	if err != nil {
		return errors.Wrap(err, "cannot wait for the first resource")
	}
	return mgr.Add(EveryReplica(func(ctx context.Context) error {
		select {
		case <-ctx.Done():
			return nil
		case <-used:
		}
		err := startup.Do(func() error {
			held := &holdingManager{Manager: mgr}
			if err := errors.Join(informer.RemoveEventHandler(watch), addController(held)); err != nil {
				return err
			}
			return mgr.Add(held.controller)
		})
		return errors.Wrapf(err, "cannot start the controller of %s", k.GroupVersionKind.Kind)
	}))
}

// A holdingManager holds a new controller back. The builder adds a controller before its watches, so a running
// manager would start the workers first, and the watches would miss an edit that follows the first reconcile.
type holdingManager struct {
	ctrl.Manager

	controller manager.Runnable
}

// Add keeps the controller, and does not start it.
func (m *holdingManager) Add(controller manager.Runnable) error {
	m.controller = controller
	return nil
}

// EveryReplica is a runnable that runs without leader election.
type EveryReplica func(context.Context) error

// Start calls the function.
func (r EveryReplica) Start(ctx context.Context) error { return r(ctx) }

// NeedLeaderElection returns false.
func (EveryReplica) NeedLeaderElection() bool { return false }
