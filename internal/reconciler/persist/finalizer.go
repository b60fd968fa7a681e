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

package persist

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// AddFinalizer stores the runtime's finalizer, if a managed resource lacks it. The runtime asks for that only after
// an Observe that has succeeded, so a resource that has had a problem from the start is deleted without a reconcile.
func AddFinalizer(ctx context.Context, c client.Client, o client.Object) error {
	if meta.FinalizerExists(o, managed.FinalizerName) {
		return nil
	}
	return errors.Wrap(StoreFinalizers(ctx, c, o, append(slices.Clone(o.GetFinalizers()), managed.FinalizerName)), "cannot add finalizer")
}

// StoreFinalizers replaces the list of finalizers. The resource version prevents dropping a finalizer that another
// controller added meanwhile. If the write fails, o keeps its list, so that no finalizer is taken for stored.
func StoreFinalizers(ctx context.Context, c client.Client, o client.Object, finalizers []string) error {
	err := PatchMetadata(ctx, c, o, map[string]any{"finalizers": finalizers, "resourceVersion": o.GetResourceVersion()})
	if err == nil {
		o.SetFinalizers(finalizers)
	}
	return err
}
