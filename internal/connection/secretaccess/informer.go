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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	toolscache "k8s.io/client-go/tools/cache"
)

// An informer joins the watches of one kind in all namespaces of a scope. It counts as synced once the API server has
// listed or refused each namespace.
type informer struct {
	kind     kind
	watches  map[string]*namespaceWatch
	answered chan struct{}
}

func (i *informer) run(ctx context.Context) {
	for _, w := range i.watches {
		go w.RunWithContext(ctx)
	}
	for _, w := range i.watches {
		select {
		case <-w.HasSyncedChecker().Done():
		case <-w.refusedOnce:
		case <-ctx.Done():
			return
		}
	}
	close(i.answered)
}

// Name implements toolscache.DoneChecker.
func (i *informer) Name() string { return i.kind.resource }

// Done implements toolscache.DoneChecker.
func (i *informer) Done() <-chan struct{} { return i.answered }

// HasSynced reports whether the API server has listed or refused each namespace.
func (i *informer) HasSynced() bool { return toolscache.IsDone(i) }

// HasSyncedChecker returns HasSynced in the form of a channel.
func (i *informer) HasSyncedChecker() toolscache.DoneChecker { return i }

// A registration is one handler's registration with each watch. It has synced when the informer has.
type registration struct {
	*informer

	byNamespace map[string]toolscache.ResourceEventHandlerRegistration
}

// AddEventHandlerWithOptions gives a handler the events of all namespaces.
func (i *informer) AddEventHandlerWithOptions(h toolscache.ResourceEventHandler, o toolscache.HandlerOptions) (_ toolscache.ResourceEventHandlerRegistration, err error) {
	r := &registration{informer: i, byNamespace: map[string]toolscache.ResourceEventHandlerRegistration{}}
	for namespace, w := range i.watches {
		if r.byNamespace[namespace], err = w.AddEventHandlerWithOptions(h, o); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// AddEventHandler is AddEventHandlerWithOptions without options.
func (i *informer) AddEventHandler(h toolscache.ResourceEventHandler) (toolscache.ResourceEventHandlerRegistration, error) {
	return i.AddEventHandlerWithOptions(h, toolscache.HandlerOptions{})
}

// AddEventHandlerWithResyncPeriod is AddEventHandlerWithOptions with a resync period.
func (i *informer) AddEventHandlerWithResyncPeriod(h toolscache.ResourceEventHandler, period time.Duration) (toolscache.ResourceEventHandlerRegistration, error) {
	return i.AddEventHandlerWithOptions(h, toolscache.HandlerOptions{ResyncPeriod: &period})
}

// RemoveEventHandler ends a handler's events.
func (i *informer) RemoveEventHandler(handle toolscache.ResourceEventHandlerRegistration) error {
	r, ok := handle.(*registration)
	if !ok {
		return errors.Errorf("a %T is not a registration of this informer", handle)
	}
	for namespace, w := range i.watches {
		if err := w.RemoveEventHandler(r.byNamespace[namespace]); err != nil {
			return err
		}
	}
	return nil
}

// AddIndexers fails, because the cache serves no lists of Secrets or ConfigMaps.
func (i *informer) AddIndexers(toolscache.Indexers) error {
	return errors.Errorf("%ss cannot be indexed", i.kind.name)
}

// IsStopped reports whether all watches have stopped.
func (i *informer) IsStopped() bool {
	for _, w := range i.watches {
		if !w.IsStopped() {
			return false
		}
	}
	return true
}
