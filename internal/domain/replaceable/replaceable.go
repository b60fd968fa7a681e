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

// Package replaceable says whether a rotation may replace a subscription on a legacy gateway, which takes a new token
// only with a new subscription.
//
// Without spec.replacementPolicy, the provider replaces only a subscription that it has created. The callers of any
// other subscription may not read the connection Secret, and nobody can make their token again.
package replaceable

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
)

// Always reports whether any new token replaces the subscription, also a token that nobody has asked for.
func Always(cr *v1alpha1.Subscription) bool {
	p := cr.Spec.ReplacementPolicy
	return p == v1alpha1.ReplaceZeroDowntime || p == v1alpha1.ReplaceAllowDowntime
}

// OnRequest reports whether a requested rotation replaces the subscription.
func OnRequest(cr *v1alpha1.Subscription) bool {
	return Always(cr) || cr.Spec.ReplacementPolicy == "" && CreatedByProvider(cr)
}

// CreatedByProvider reports whether this resource or its predecessor has created the subscription.
func CreatedByProvider(cr *v1alpha1.Subscription) bool {
	// Either record is enough, because a restore loses status, and kubectl replace loses the annotation. An import
	// and an adoption remove the annotation, unless a restored connection Secret shows that the token is a predecessor's.
	origin, sentToken := cr.Status.AtProvider.Origin, metav1.HasAnnotation(cr.ObjectMeta, v1alpha1.AnnotationTokenMemory)
	if origin == v1alpha1.OriginImported {
		return record.OfSubscription(cr).CreatedByPredecessor
	}
	return origin == v1alpha1.OriginCreated || sentToken
}

// OnlyNeverForbids reports whether OnRequest would be true without spec.replacementPolicy.
func OnlyNeverForbids(cr *v1alpha1.Subscription) bool {
	return cr.Spec.ReplacementPolicy == v1alpha1.ReplaceNever && CreatedByProvider(cr)
}

// Advice says which edit of spec.replacementPolicy makes OnRequest true.
func Advice(cr *v1alpha1.Subscription) string {
	if !OnlyNeverForbids(cr) {
		return "set spec.replacementPolicy to ZeroDowntime"
	}
	// Earlier releases stored Never as a default. No manifest has that value, so applying a manifest cannot remove it.
	patch := shell.Command(`kubectl patch gwsub %s -n %s --type merge -p '{"spec":{"replacementPolicy":null}}'`, cr.Name, cr.Namespace)
	return "remove replacementPolicy: Never from the Subscription (if no manifest has it: " + patch + ")"
}
