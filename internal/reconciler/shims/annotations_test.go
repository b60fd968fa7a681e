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
	"errors"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/google/go-cmp/cmp"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

// Annotations are made equal to those in memory where they are the provider's own,
// and nobody else's are touched; nothing else of the object is.
//
// contract: S1, S11
func TestAnnotations(t *testing.T) {
	s := fakeapi.New(t, fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) {
		o.Annotations = map[string]string{
			gatewayv1alpha1.AnnotationCreateAttempt: "old", gatewayv1alpha1.AnnotationTokenMemory: "old",
			meta.AnnotationKeyExternalCreatePending: "old", "theirs": "kept", gatewayv1alpha1.AnnotationRotateToken: "kept",
		}
		o.Labels = map[string]string{"label": "kept"}
	}))
	o := fakeapi.Stored(t, s)
	// Somebody else writes meanwhile: the object in memory is stale.
	other := fakeapi.Stored(t, s)
	other.Annotations["new"] = "kept"
	other.Spec.ForProvider.APIID = new("books")
	if err := s.Update(t.Context(), other); err != nil {
		t.Fatal(err)
	}

	delete(o.Annotations, gatewayv1alpha1.AnnotationCreateAttempt)
	delete(o.Annotations, "theirs")
	const baseline = `{"v":1,"id":"id"}`
	o.Annotations[gatewayv1alpha1.AnnotationBaseline] = baseline
	o.Annotations[meta.AnnotationKeyExternalName] = "id"
	o.Labels = nil
	o.Status.AtProvider.ID = "in memory"
	if err := (&annotationUpdater{client: s}).UpdateCriticalAnnotations(t.Context(), o); err != nil {
		t.Fatal(err)
	}

	got := fakeapi.Stored(t, s)
	want := map[string]string{
		gatewayv1alpha1.AnnotationTokenMemory: "old", meta.AnnotationKeyExternalCreatePending: "old",
		gatewayv1alpha1.AnnotationBaseline: baseline, meta.AnnotationKeyExternalName: "id",
		"theirs": "kept", gatewayv1alpha1.AnnotationRotateToken: "kept", "new": "kept",
	}
	if diff := cmp.Diff(want, got.Annotations); diff != "" {
		t.Errorf("annotations: -want, +got:\n%s", diff)
	}
	if got.Labels["label"] != "kept" || *got.Spec.ForProvider.APIID != "books" {
		t.Error("something else was written")
	}
	if o.Status.AtProvider.ID != "in memory" || o.GetResourceVersion() != got.GetResourceVersion() {
		t.Error("the object in memory lost its status, or has not the version that was written")
	}
	if _, ok := o.Annotations["new"]; ok {
		t.Error("more of the answer was taken over than its version")
	}
}

// contract: A19
func TestRemovalOfFormerGatewaysDuringACreate(t *testing.T) {
	const key = gatewayv1alpha1.AnnotationFormerGateways
	s := fakeapi.New(t, fakeapi.Subscription(func(o subscription) { o.Annotations = map[string]string{key: "former"} }))
	o, edited := fakeapi.Stored(t, s), fakeapi.Stored(t, s)
	ctx := WithState(t.Context(), &State{read: o.DeepCopy()})
	delete(edited.Annotations, key)
	if err := errors.Join(s.Update(ctx, edited), (&annotationUpdater{client: s}).UpdateCriticalAnnotations(ctx, o)); err != nil {
		t.Fatal(err)
	}
	if got := fakeapi.Stored(t, s).Annotations[key]; got != "" {
		t.Errorf("the annotation is back, with %q", got)
	}
}
