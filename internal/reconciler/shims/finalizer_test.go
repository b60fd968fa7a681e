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
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/google/go-cmp/cmp"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

// The finalizer is added and removed alone, and status in memory survives that.
func TestFinalizer(t *testing.T) {
	s := fakeapi.New(t, fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) { o.Finalizers = []string{"theirs"} }))
	f := &finalizer[subscription]{client: s}
	o := fakeapi.Stored(t, s)
	o.Status.AtProvider.ID = "in memory"
	o.Annotations = map[string]string{"in": "memory"}
	for range 2 {
		if err := f.AddFinalizer(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	got := fakeapi.Stored(t, s)
	if diff := cmp.Diff([]string{"theirs", managed.FinalizerName}, got.Finalizers); diff != "" || len(got.Annotations) != 0 {
		t.Errorf("finalizers: -want, +got:\n%s", diff)
	}
	if s.Calls["patch"] != 1 || s.Calls["update"] != 0 {
		t.Errorf("calls: %v", s.Calls)
	}
	if o.Status.AtProvider.ID != "in memory" || o.GetResourceVersion() != got.GetResourceVersion() {
		t.Error("the object in memory lost its status, or has another version")
	}

	// A stale list must not drop what somebody else added.
	other := fakeapi.Stored(t, s)
	other.Finalizers = append(other.Finalizers, "more")
	if err := s.Update(t.Context(), other); err != nil {
		t.Fatal(err)
	}
	if err := f.RemoveFinalizer(t.Context(), o); !kerrors.IsConflict(err) {
		t.Errorf("a stale list was written: %v", err)
	}

	o = fakeapi.Stored(t, s)
	for range 2 {
		if err := f.RemoveFinalizer(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	if diff := cmp.Diff([]string{"theirs", "more"}, fakeapi.Stored(t, s).Finalizers); diff != "" {
		t.Errorf("finalizers: -want, +got:\n%s", diff)
	}
	// One that is gone has no finalizer left.
	gone := fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) {
		o.Name, o.Finalizers = "gone", []string{managed.FinalizerName}
	})
	if err := f.RemoveFinalizer(t.Context(), gone); err != nil {
		t.Errorf("the finalizer of an object that is gone: %v", err)
	}
}

// A create that is about to be stored as pending stores the finalizer with it.
//
// contract: A10
func TestFinalizerOfACreate(t *testing.T) {
	s := fakeapi.New(t, fakeapi.Subscription())
	f := &finalizer[subscription]{client: s}
	o := fakeapi.Stored(t, s)
	if err := f.AddFinalizer(WithState(t.Context(), &State{Creating: true}), o); err != nil {
		t.Fatal(err)
	}
	if !meta.FinalizerExists(o, managed.FinalizerName) || len(s.Calls) != 0 {
		t.Errorf("finalizers in memory %v, calls %v", o.Finalizers, s.Calls)
	}
}
