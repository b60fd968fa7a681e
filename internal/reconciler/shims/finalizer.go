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
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// A finalizer adds and removes the runtime's finalizer with a metadata patch. The runtime's
// implementation updates the whole object and decodes the response into it, which would discard
// the status that Observe set.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/resource/api.go
type finalizer[T resource.Object] struct {
	client        client.Client
	beforeRemoval func(context.Context, client.Client, T) error
}

// AddFinalizer adds the finalizer if it is missing. Before a create it saves a request: the write
// that marks the create as pending stores the finalizer too, before the create is sent.
func (f *finalizer[T]) AddFinalizer(ctx context.Context, o resource.Object) error {
	if stateFrom(ctx).Creating {
		meta.AddFinalizer(o, managed.FinalizerName)
		return nil
	}
	return persist.AddFinalizer(ctx, f.client, o)
}

// RemoveFinalizer calls beforeRemoval, and removes the finalizer if it is present.
func (f *finalizer[T]) RemoveFinalizer(ctx context.Context, o resource.Object) error {
	stateFrom(ctx).Finalizing = true
	if mg, ok := o.(T); ok && f.beforeRemoval != nil && !stateFrom(ctx).HandedOver {
		if err := f.beforeRemoval(ctx, f.client, mg); err != nil {
			return err
		}
	}
	if !meta.FinalizerExists(o, managed.FinalizerName) {
		return nil
	}
	meta.RemoveFinalizer(o, managed.FinalizerName)
	return errors.Wrap(resource.IgnoreNotFound(persist.StoreFinalizers(ctx, f.client, o, o.GetFinalizers())), "cannot remove finalizer")
}
