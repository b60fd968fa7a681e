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
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// Writes remembers the resource version of the last write to each object, so that a reconcile can
// detect a stale cache.
type Writes struct {
	mu sync.Mutex
	m  map[types.UID]lastWrite
}

type lastWrite struct {
	// version is empty if the write removed the last finalizer of a deleted object. Every cached
	// copy is then stale.
	version string
	// lag is the next requeue delay while the cache is stale.
	lag time.Duration
}

// The bounds of the requeue delay while the cache is stale. The delay doubles each time, to spare
// a busy cache.
const (
	minLag = 20 * time.Millisecond
	maxLag = 640 * time.Millisecond
)

func (w *Writes) record(o client.Object) {
	if o.GetUID() == "" || o.GetResourceVersion() == "" {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.m == nil {
		w.m = map[types.UID]lastWrite{}
	}
	is := lastWrite{version: o.GetResourceVersion(), lag: minLag}
	if o.GetDeletionTimestamp() != nil && len(o.GetFinalizers()) == 0 {
		is.version = ""
	}
	w.m[o.GetUID()] = is
}

// Lag returns a requeue delay if o is older than the provider's last write to it, and zero
// otherwise. A write is forgotten once the cache shows it. A write that removed the object is
// kept until Forget.
func (w *Writes) Lag(o client.Object) time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	is, ok := w.m[o.GetUID()]
	if !ok {
		return 0
	}
	if is.newerThan(o) {
		w.m[o.GetUID()] = lastWrite{version: is.version, lag: min(2*is.lag, maxLag)}
		return is.lag
	}
	delete(w.m, o.GetUID())
	return 0
}

func (is lastWrite) newerThan(o client.Object) bool {
	if is.version == "" {
		return true
	}
	c, err := resourceversion.CompareResourceVersion(o.GetResourceVersion(), is.version)
	return err == nil && c < 0
}

// Forget an object that is gone.
func (w *Writes) Forget(uid types.UID) {
	if w == nil {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.m, uid)
}

// NewClient returns a constructor for the manager's client; see WrapClient.
func NewClient(w *Writes, absent *InactiveKinds, tracks func(client.Object) bool) client.NewClientFunc {
	return func(cfg *rest.Config, o client.Options) (client.Client, error) {
		c, err := client.New(cfg, o)
		if err != nil {
			return nil, err
		}
		return WrapClient(c, w, absent, tracks), nil
	}
}

// WrapClient assembles the manager's client, so that no controller or hook can bypass a layer. A write passes them
// in this order, of which the last two concern only the objects that tracks selects:
//
//  1. It is repeated after a harmless conflict, if it is for the resource that is being reconciled.
//  2. It is skipped, if it is an update of status that changes nothing.
//  3. It is recorded in w.
func WrapClient(c client.Client, w *Writes, absent *InactiveKinds, tracks func(client.Object) bool) client.Client {
	return shims.OutlastEdits(shims.SkipUnchangedStatus(&trackingClient{Client: c, writes: w, absent: absent, tracks: tracks}, tracks))
}

// A trackingClient records writes, and finds no objects of absent kinds.
type trackingClient struct {
	client.Client

	writes *Writes
	absent *InactiveKinds
	tracks func(client.Object) bool
}

func (c *trackingClient) track(o client.Object, err error) error {
	if err == nil && c.tracks(o) {
		c.writes.record(o)
	}
	return err
}

// Patch patches an object and records the write.
func (c *trackingClient) Patch(ctx context.Context, o client.Object, p client.Patch, opts ...client.PatchOption) error {
	return c.track(o, c.Client.Patch(ctx, o, p, opts...))
}

// Status returns a status writer that records writes.
func (c *trackingClient) Status() client.SubResourceWriter {
	return &trackingStatusWriter{SubResourceWriter: c.Client.Status(), client: c}
}

type trackingStatusWriter struct {
	client.SubResourceWriter

	client *trackingClient
}

// Update writes the status and records the write.
func (w *trackingStatusWriter) Update(ctx context.Context, o client.Object, opts ...client.SubResourceUpdateOption) error {
	return w.client.track(o, w.SubResourceWriter.Update(ctx, o, opts...))
}

// Patch patches the status and records the write.
func (w *trackingStatusWriter) Patch(ctx context.Context, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
	return w.client.track(o, w.SubResourceWriter.Patch(ctx, o, p, opts...))
}
