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

// Package persist stores the records of a managed resource at the API server, in the middle of a
// reconcile. It patches, so that the spec and the status in memory stay as they are.
package persist

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// OwnAnnotations are the annotations that the provider and the runtime write. The provider never
// touches any other annotation.
func OwnAnnotations() []string {
	return []string{
		meta.AnnotationKeyExternalName,
		meta.AnnotationKeyExternalCreatePending,
		meta.AnnotationKeyExternalCreateSucceeded,
		meta.AnnotationKeyExternalCreateFailed,
		gatewayv1alpha1.AnnotationCreateAttempt,
		gatewayv1alpha1.AnnotationBaseline,
		gatewayv1alpha1.AnnotationTokenMemory,
		gatewayv1alpha1.AnnotationFormerGateways,
		gatewayv1alpha1.AnnotationMovedAt,
	}
}

// SharedAnnotations are those of OwnAnnotations that users edit as well.
func SharedAnnotations() []string {
	return []string{meta.AnnotationKeyExternalName, gatewayv1alpha1.AnnotationFormerGateways}
}

// ForceAnnotations makes the provider's annotations at the API server equal to those of
// o, and removes the ones that o lacks. It leaves the excepted annotations and all other fields unchanged, in o and
// at the API server.
func ForceAnnotations(ctx context.Context, c client.Client, o client.Object, except ...string) error {
	annotations := ownAnnotationsPatch(o)
	for _, k := range except {
		delete(annotations, k)
	}
	return errors.Wrap(PatchMetadata(ctx, c, o, map[string]any{"annotations": annotations}), "cannot update annotations")
}

// StoreAnnotations is ForceAnnotations for an update, and fails if o is out of date.
func StoreAnnotations(ctx context.Context, c client.Client, o client.Object) error {
	metadata := map[string]any{"annotations": ownAnnotationsPatch(o), "resourceVersion": o.GetResourceVersion()}
	return errors.Wrap(PatchMetadata(ctx, c, o, metadata), "cannot update annotations")
}

// StoreWithFinalizer is StoreAnnotations that also adds the runtime's finalizer, which would take another write.
func StoreWithFinalizer(ctx context.Context, c client.Client, o client.Object) error {
	if meta.WasDeleted(o) || meta.FinalizerExists(o, managed.FinalizerName) {
		return StoreAnnotations(ctx, c, o)
	}
	finalizers := append(slices.Clone(o.GetFinalizers()), managed.FinalizerName)
	if err := PatchMetadata(ctx, c, o, map[string]any{"annotations": ownAnnotationsPatch(o), "finalizers": finalizers, "resourceVersion": o.GetResourceVersion()}); err != nil {
		return errors.Wrap(err, "cannot update annotations")
	}
	o.SetFinalizers(finalizers)
	return nil
}

func ownAnnotationsPatch(o client.Object) map[string]*string {
	want := o.GetAnnotations()
	patch := map[string]*string{}
	for _, k := range OwnAnnotations() {
		if k == meta.AnnotationKeyExternalName && !nameIsRecorded(o) {
			// The user set this external name, and may have changed it since the read.
			continue
		}
		patch[k] = nil
		if v, ok := want[k]; ok {
			patch[k] = &v
		}
	}
	return patch
}

// RecordOwnership stores the external-name, baseline and create-attempt annotations. It also marks a
// create that a crash interrupted as succeeded, which the runtime would otherwise never learn.
func RecordOwnership(ctx context.Context, c client.Client, o client.Object) error {
	if meta.ExternalCreateIncomplete(o) {
		meta.SetExternalCreateSucceeded(o, meta.GetExternalCreatePending(o))
	}
	patch := map[string]string{}
	for _, k := range []string{meta.AnnotationKeyExternalName, meta.AnnotationKeyExternalCreateSucceeded, gatewayv1alpha1.AnnotationBaseline, gatewayv1alpha1.AnnotationCreateAttempt} {
		if v, ok := o.GetAnnotations()[k]; ok {
			patch[k] = v
		}
	}
	return PatchMetadata(ctx, c, o, map[string]any{"annotations": patch})
}

// RecordDeleted stores the create-attempt annotation after the created object was deleted, so
// that a similar object that appears later is not mistaken for the result of that create.
func RecordDeleted(ctx context.Context, c client.Client, o client.Object) error {
	return errors.Wrap(PatchMetadata(ctx, c, o, map[string]any{
		"annotations": map[string]string{gatewayv1alpha1.AnnotationCreateAttempt: o.GetAnnotations()[gatewayv1alpha1.AnnotationCreateAttempt]},
	}), "cannot record the deletion in the create-attempt annotation")
}

// nameIsRecorded reports whether the external name is the ID in the baseline.
func nameIsRecorded(o client.Object) bool {
	b, err := record.ReadBaseline(o)
	return err == nil && b != nil && b.ID == meta.GetExternalName(o)
}

// statusTimeResolution is the precision of the time in status.createAttempt. A create that is
// resent sooner needs no new status write.
const statusTimeResolution = time.Second

// RecordCreateInStatus copies the create-attempt annotation, which must already be stored, into
// the given status field and patches the status.
// Call it right before the request, so that status confirms no
// create that was never sent. It fails if o is out of date, because the API server may then have
// a different pending create.
func RecordCreateInStatus(ctx context.Context, c client.Client, o client.Object, field **gatewayv1alpha1.CreateAttempt, now time.Time) error {
	v := record.AttemptStatus(o)
	if was := *field; was != nil && v != nil && was.Time != nil && now.Sub(was.Time.Time).Abs() < statusTimeResolution && was.Record == v.Record {
		return nil
	}
	if v != nil {
		v.Time = new(metav1.NewTime(now))
	}
	before := *field
	*field = v
	merge := map[string]any{"metadata": map[string]any{"uid": o.GetUID(), "resourceVersion": o.GetResourceVersion()}, "status": map[string]any{"createAttempt": createAttemptPatch(v)}}
	err := patch(o, merge, func(written client.Object, p client.Patch) error {
		return c.Status().Patch(ctx, written, p)
	})
	if err != nil {
		*field = before
	}
	return errors.Wrap(err, "cannot record the pending create in status")
}

// createAttemptPatch returns a merge patch that replaces every field of status.createAttempt.
func createAttemptPatch(v *gatewayv1alpha1.CreateAttempt) any {
	if v == nil {
		return nil
	}
	optional := func(s string) any {
		if s == "" {
			return nil
		}
		return s
	}
	return map[string]any{
		"endpoint": v.Endpoint, "record": v.Record, "time": v.Time,
		"id": optional(v.ID), "apiId": optional(v.APIID), "applicationId": optional(v.ApplicationID),
	}
}

// PatchMetadata merges the given metadata into the object with o's UID. It copies only the
// resource version from the response, so that unwritten status in o survives. If the spec changed
// meanwhile, o keeps its old resource version, so that a later write cannot overwrite the unseen
// edit.
func PatchMetadata(ctx context.Context, c client.Client, o client.Object, metadata map[string]any) error {
	metadata["uid"] = o.GetUID()
	return patch(o, map[string]any{"metadata": metadata}, func(written client.Object, p client.Patch) error {
		return c.Patch(ctx, written, p)
	})
}

func patch(o client.Object, merge map[string]any, send func(written client.Object, p client.Patch) error) error {
	body, err := json.Marshal(merge)
	if err != nil {
		return err
	}
	written, ok := o.DeepCopyObject().(client.Object)
	if !ok {
		return errors.Errorf("%T is not an object", o)
	}
	if err := send(written, client.RawPatch(types.MergePatchType, body)); err != nil {
		return err
	}
	if written.GetGeneration() == o.GetGeneration() || o.GetDeletionTimestamp() != nil {
		o.SetResourceVersion(written.GetResourceVersion())
	}
	return nil
}
