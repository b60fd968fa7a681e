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

package shims

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// Hooks are the steps of a reconcile that the runtime lacks.
type Hooks[T resource.ModernManaged] struct {
	// Confirm observes a newly created object. The runtime would write Creating, observe in the next reconcile and
	// write again. A gateway creates synchronously, so one write of status is enough.
	Confirm func(context.Context, T)

	// Conclude is called just before status is written, also for a paused resource, and sees the condition Synced.
	// It sets what the runtime does not, such as status.observedGeneration.
	Conclude func(context.Context, T)

	// BeforeRemoval is called before the finalizer is removed, which is the only step of every deletion: the runtime
	// calls no external client if the management policies lack Delete. Optional.
	BeforeRemoval func(context.Context, client.Client, T) error
}

// A RuntimeClient is the only client that the runtime's reconciler gets. The runtime has no hooks, so its three
// calls stand in for them: Get begins a reconcile, Update stores its records, and Status().Update ends it.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/reconciler/managed/reconciler.go
type RuntimeClient[T resource.ModernManaged] struct {
	client.Client
	Hooks[T]
}

// Get reads the managed resource, and remembers it as the base of later patches.
func (c RuntimeClient[T]) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if _, ok := o.(*corev1.Secret); ok {
		// No option replaces the runtime's publisher of connection details. It would read the Secret in every reconcile,
		// drop the keys that Observe did not return, and create an empty Secret. It skips the write if Get leaves the
		// desired Secret untouched. The kinds publish their details themselves, at the moment they must be stored.
		// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/reconciler/managed/api.go
		return nil
	}
	if err := c.Client.Get(ctx, key, o, opts...); err != nil {
		return err
	}
	mg, ok := o.(T)
	if !ok {
		return nil
	}
	if err := c.deleteInBackground(ctx, mg); err != nil {
		return err
	}
	state := stateFrom(ctx)
	state.read, _ = mg.DeepCopyObject().(resource.Managed)
	state.known = state.read
	return nil
}

// deleteInBackground ends the foreground deletion of a resource with a connection Secret. The garbage collector would
// keep the resource until the Secret is gone, so a consumer's finalizer on the Secret would leave it Terminating.
func (c RuntimeClient[T]) deleteInBackground(ctx context.Context, mg T) error {
	if !meta.WasDeleted(mg) || meta.IsPaused(mg) || mg.GetWriteConnectionSecretToReference() == nil || !meta.FinalizerExists(mg, metav1.FinalizerDeleteDependents) {
		return nil
	}
	meta.RemoveFinalizer(mg, metav1.FinalizerDeleteDependents)
	return errors.Wrap(persist.StoreFinalizers(ctx, c.Client, mg, mg.GetFinalizers()), "cannot remove the finalizer of a foreground deletion")
}

// Update patches the fields that the reconcile has changed. An update would encode the whole spec anew, and so rewrite
// and take ownership of whatever does not round-trip through the Go types, such as a time with an offset or an empty
// list. The author's next server-side apply would conflict.
func (c RuntimeClient[T]) Update(ctx context.Context, o client.Object, _ ...client.UpdateOption) error {
	state := stateFrom(ctx)
	if !state.hasRead(o) {
		return errors.Errorf("cannot update %T %q, which this reconcile has not read", o, o.GetName())
	}
	body, err := updatePatch(state.read, o)
	if err != nil {
		return errors.Wrap(err, "cannot compute the patch")
	}
	// The response has the stored status, which must not replace the status that Observe has set.
	status := StatusOf(o.DeepCopyObject())
	if err := c.Patch(ctx, o, client.RawPatch(types.MergePatchType, body)); err != nil {
		return err
	}
	StatusOf(o).Set(status)
	// The status update would send them back, for the API server to decode and ignore.
	o.SetManagedFields(nil)
	return nil
}

// Status returns the writer that ends a reconcile.
func (c RuntimeClient[T]) Status() client.SubResourceWriter {
	return closingWriter[T]{SubResourceWriter: c.Client.Status(), client: c}
}

type closingWriter[T resource.ModernManaged] struct {
	client.SubResourceWriter

	client RuntimeClient[T]
}

// Update confirms a create, concludes, and writes status, unless the resource is about to go.
func (w closingWriter[T]) Update(ctx context.Context, o client.Object, opts ...client.SubResourceUpdateOption) error {
	if mg, ok := o.(T); ok {
		// Synced is true only if the runtime has stored the result of the create or the deletion.
		state, synced := stateFrom(ctx), mg.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionTrue
		if synced && state.Deleted && meta.WasDeleted(mg) {
			return nil
		}
		if synced && state.Created {
			w.client.Confirm(ctx, mg)
		}
		w.client.Conclude(ctx, mg)
	}
	return w.SubResourceWriter.Update(ctx, o, opts...)
}
