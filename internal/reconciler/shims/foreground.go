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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// A backgroundClient turns the foreground deletion of a resource with a connection Secret into one
// in the background. The runtime deletes nothing at the gateway while a resource has a second
// finalizer, and the garbage collector keeps its own until the Secret is gone. So a consumer's
// finalizer on the Secret would keep the token valid.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.4.0/pkg/reconciler/managed/reconciler.go
type backgroundClient struct {
	client.Client
}

// Get reads an object, and removes the garbage collector's finalizer from such a resource.
func (c backgroundClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if err := c.Client.Get(ctx, key, o, opts...); err != nil {
		return err
	}
	mg, ok := o.(resource.ModernManaged)
	if !ok || !meta.WasDeleted(mg) || meta.IsPaused(mg) || mg.GetWriteConnectionSecretToReference() == nil || !meta.FinalizerExists(mg, metav1.FinalizerDeleteDependents) {
		return nil
	}
	meta.RemoveFinalizer(mg, metav1.FinalizerDeleteDependents)
	return errors.Wrap(persist.StoreFinalizers(ctx, c.Client, mg, mg.GetFinalizers()), "cannot remove the finalizer of a foreground deletion")
}
