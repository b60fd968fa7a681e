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

package framework

import (
	"cmp"
	"context"
	"fmt"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Create creates objects, and fills them with the API server's answers.
func Create(t T, kube client.Client, objects ...client.Object) {
	t.Helper()
	for _, o := range objects {
		if err := kube.Create(t.Context(), o); err != nil {
			t.Fatalf("cannot create %s: %v", describe(o), err)
		}
	}
}

// Edit reads an object into o, changes it and updates it. After a conflict, it starts again.
func Edit[O client.Object](t T, kube client.Client, o O, change func(O)) {
	t.Helper()
	if err := TryEdit(t.Context(), kube, o, change); err != nil {
		t.Fatalf("cannot edit %s: %v", describe(o), err)
	}
}

// TryEdit is Edit for a change that the API server may refuse.
func TryEdit[O client.Object](ctx context.Context, kube client.Client, o O, change func(O)) error {
	for {
		if err := kube.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
			return err
		}
		change(o)
		if err := kube.Update(ctx, o); !kerrors.IsConflict(err) {
			return err
		}
	}
}

// Delete deletes objects that must exist. It does not wait for their finalizers.
func Delete(t T, kube client.Client, objects ...client.Object) {
	t.Helper()
	for _, o := range objects {
		if err := kube.Delete(t.Context(), o); err != nil {
			t.Fatalf("cannot delete %s: %v", describe(o), err)
		}
	}
}

// DeleteIfExists is Delete for objects that may be gone already.
func DeleteIfExists(t T, kube client.Client, objects ...client.Object) {
	t.Helper()
	for _, o := range objects {
		if err := kube.Delete(t.Context(), o); client.IgnoreNotFound(err) != nil {
			t.Fatalf("cannot delete %s: %v", describe(o), err)
		}
	}
}

// Gone waits until the API server no longer finds the objects, with the whole timeout for each.
// An object keeps the last state that was read.
func Gone(t T, kube client.Reader, w Wait, objects ...client.Object) {
	t.Helper()
	for _, o := range objects {
		Eventually(t, w, describe(o)+" is gone", func() error {
			if err := kube.Get(t.Context(), client.ObjectKeyFromObject(o), o); err != nil {
				return client.IgnoreNotFound(err)
			}
			content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
			if err != nil {
				return err
			}
			conditions, _, _ := unstructured.NestedSlice(content, "status", "conditions")
			return fmt.Errorf("it still exists, with the finalizers %v and the conditions %v", o.GetFinalizers(), conditions)
		})
	}
}

func describe(o client.Object) string {
	// A typed object usually has no kind set.
	kind := cmp.Or(o.GetObjectKind().GroupVersionKind().Kind, fmt.Sprintf("%T", o))
	if o.GetNamespace() == "" {
		return kind + " " + o.GetName()
	}
	return kind + " " + client.ObjectKeyFromObject(o).String()
}
