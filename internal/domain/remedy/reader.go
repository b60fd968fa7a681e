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

package remedy

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// A Reader is whoever has to act on the message of a managed resource. The controllers word each remedy for that
// reader, so the function and the plugin can pass it on as it is.
type Reader int

const (
	// OfResource edits the managed resource.
	OfResource Reader = iota
	// OfComposite edits the APIProduct or APIAccess, which undoes each edit of the managed resource.
	OfComposite
)

// ReaderOf returns who acts on the messages of a managed resource.
func ReaderOf(mg metav1.Object) Reader {
	switch mg.(type) {
	case *v1alpha1.RestApi, *v1alpha1.SubscriptionPlan, *v1alpha1.Subscription:
		// Only these kinds stand for an entry or for fields of a composite resource.
		if mg.GetLabels()[grant.LabelProduct] != "" {
			return OfComposite
		}
	}
	return OfResource
}

func (r Reader) choose(resource, composite string) string {
	if r == OfComposite {
		return composite
	}
	return resource
}

// handleField names where the reader sets a handle.
func (r Reader) handleField() string {
	return r.choose("the annotation crossplane.io/external-name", "its externalName")
}

// adoptionField names where the reader sets an adoption policy.
func (r Reader) adoptionField() string { return r.choose("spec.adoptionPolicy", "its adoptionPolicy") }
