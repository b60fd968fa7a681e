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

package successor

import (
	"context"
	"maps"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// reportLeaks keeps a leaked token or key from coming back: the record of a leak is in status, and would otherwise
// be deleted with the resource. h may be nil.
func (c Credentials[T]) reportLeaks(ctx context.Context, kube client.Client, deleted T, h *writeplan.Handover) error {
	leaks := c.leaksOf(deleted)
	if len(leaks) == 0 {
		return nil
	}
	others := c.Kind.NewList()
	if err := kube.List(ctx, others, client.InNamespace(deleted.GetNamespace())); err != nil {
		return errors.Wrap(err, "cannot list the successors to report the leaks to")
	}
	for _, item := range others.GetItems() {
		o, ok := item.(T)
		if !ok || meta.WasDeleted(o) || h != nil && h.To.GetUID() == o.GetUID() {
			continue
		}
		if err := report(ctx, kube, o, c.LeaksFor(ctx, kube, deleted, o, leaks, false)); err != nil {
			return err
		}
	}
	if h != nil && h.Object {
		// The successor ends the leaks, and needs the values to tell which subscription or key has them.
		return nil
	}
	err := unpublish(ctx, kube, deleted, leaks)
	if secretaccess.IsDenied(err) || kerrors.IsForbidden(err) || kerrors.IsInvalid(err) {
		// A Secret that is immutable or out of the provider's reach must not block the deletion for good.
		return nil
	}
	return err
}

func (c Credentials[T]) leaksOf(cr T) leak.Record {
	// An orphaning deletion does not connect, so status may lack the latest report.
	leaks, _ := leak.Record(*c.Kind.Leaks(cr)).With(cr.GetAnnotations()[v1alpha1.AnnotationLeaked])
	return leaks
}

// report sets the annotation, as a user does. Unlike a write of status, that wakes the successor.
func report(ctx context.Context, kube client.Client, to client.Object, leaks leak.Record) error {
	own := to.GetAnnotations()[v1alpha1.AnnotationLeaked]
	all := leak.Join(own, leaks.Annotation())
	if all == leak.Join(own) {
		return nil
	}
	// The resource version prevents overwriting a report that a user has just added.
	err := persist.PatchMetadata(ctx, kube, to, map[string]any{
		"annotations": map[string]string{v1alpha1.AnnotationLeaked: all}, "resourceVersion": to.GetResourceVersion(),
	})
	return errors.Wrapf(client.IgnoreNotFound(err), "cannot report the leaks to the successor %q", to.GetName())
}

// unpublish removes leaked values from the connection Secret. The Secret can outlast its resource, and a successor
// that is applied later would find the values there.
func unpublish(ctx context.Context, kube client.Client, deleted resource.ModernManaged, leaks leak.Record) error {
	if connectionsecret.Name(deleted) == "" {
		return nil
	}
	was, err := connectionsecret.Read(ctx, kube, deleted)
	if was == nil || !connectionsecret.BelongsTo(was, deleted, true) {
		return err
	}
	s := was.DeepCopy()
	maps.DeleteFunc(s.Data, func(_ string, raw []byte) bool {
		cleaned, _ := savedtext.Token(string(raw)) // Empty if unusable.
		return leaks.Has(string(raw)) || leaks.Has(cleaned)
	})
	if len(s.Data) == len(was.Data) {
		return nil
	}
	// connectionsecret.Write would add an owner to a Secret that the user has orphaned in order to keep it.
	// The lock spares a value that has replaced the leaked value since the read.
	patch := client.MergeFromWithOptions(was, client.MergeFromWithOptimisticLock{})
	return errors.Wrapf(client.IgnoreNotFound(kube.Patch(ctx, s, patch)), "cannot remove a leaked value from connection Secret %q", s.Name)
}
