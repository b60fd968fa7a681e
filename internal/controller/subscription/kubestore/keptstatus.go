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

package kubestore

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// StoreKeptStatus sets the annotation kept-status, or removes it for an empty status. It also succeeds if the resource
// is out of date.
func StoreKeptStatus(ctx context.Context, kube client.Client, cr *v1alpha1.Subscription, status string) error {
	value := &status
	if status == "" {
		value = nil
	}
	if err := persist.PatchMetadata(ctx, kube, cr, map[string]any{"annotations": map[string]*string{v1alpha1.AnnotationKeptStatus: value}}); err != nil {
		return errors.Wrapf(err, "cannot write the annotation %s of Subscription %q", v1alpha1.AnnotationKeptStatus, cr.GetName())
	}
	SetKeptStatus(cr, status)
	return nil
}

// SetKeptStatus sets both records of the kept status in memory.
func SetKeptStatus(cr *v1alpha1.Subscription, status string) {
	if meta.RemoveAnnotations(cr, v1alpha1.AnnotationKeptStatus); status != "" {
		meta.AddAnnotations(cr, map[string]string{v1alpha1.AnnotationKeptStatus: status})
	}
	cr.Status.KeptStatus = status
}

// SyncKeptStatus has both the annotation and status record the kept status, because a restore can lose status, and
// kubectl replace the annotation. It drops both records once the spec says ACTIVE.
func (w Writer) SyncKeptStatus(ctx context.Context) {
	kept := withdrawal.RecordedStatus(w.CR)
	if spec.Value(w.CR.Spec.ForProvider.Status) == gateway.SubscriptionActive {
		kept = ""
	}
	w.CR.Status.KeptStatus = kept
	if w.CR.Status.StatusOfRename != spec.Value(w.CR.Spec.ForProvider.Status) {
		w.CR.Status.StatusOfRename = ""
	}
	if w.CR.GetAnnotations()[v1alpha1.AnnotationKeptStatus] != kept {
		// A failure must hold up no revocation, and the next reconcile repeats the write.
		_ = StoreKeptStatus(ctx, w.Kube, w.CR, kept)
	}
}
