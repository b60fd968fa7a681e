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
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

// The runtime's update stores what the reconcile changed, and leaves the status in memory alone.
func TestPatchingUpdate(t *testing.T) {
	s := fakeapi.New(t, fakeapi.Subscription())
	c, ctx := runtimeClient(s), WithState(t.Context(), &State{})
	o := &gatewayv1alpha1.Subscription{}
	if err := c.Get(ctx, client.ObjectKeyFromObject(fakeapi.Subscription()), o); err != nil {
		t.Fatal(err)
	}
	// A record that this reconcile stored since the read, and has dropped again.
	if err := persist.PatchMetadata(ctx, s, o, map[string]any{"annotations": map[string]string{gatewayv1alpha1.AnnotationCreateAttempt: "{}"}}); err != nil {
		t.Fatal(err)
	}
	o.Status.AtProvider.ID = "in memory"
	o.SetConditions(xpv2.Available())
	status := o.Status.DeepCopy()
	meta.SetExternalName(o, "id")
	meta.AddFinalizer(o, "finalizer.example.org")
	o.Spec.ForProvider.BillingCustomerID = new("filled")

	if err := c.Update(ctx, o); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(*status, o.Status); diff != "" {
		t.Errorf("status in memory: -want, +got:\n%s", diff)
	}
	got := fakeapi.Stored(t, s)
	if diff := cmp.Diff(o.Spec, got.Spec); diff != "" {
		t.Errorf("stored spec: -want, +got:\n%s", diff)
	}
	_, attempts := got.Annotations[gatewayv1alpha1.AnnotationCreateAttempt]
	if meta.GetExternalName(got) != "id" || attempts || !meta.FinalizerExists(got, "finalizer.example.org") || got.Status.AtProvider.ID != "" || got.ResourceVersion != o.ResourceVersion {
		t.Errorf("stored: %+v", got)
	}

	got.Labels = map[string]string{"edited": "meanwhile"}
	if err := s.Update(ctx, got); err != nil {
		t.Fatal(err)
	}
	if err := c.Update(ctx, o); !kerrors.IsConflict(err) {
		t.Errorf("want a conflict with an edit that was not seen, got %v", err)
	}
}
