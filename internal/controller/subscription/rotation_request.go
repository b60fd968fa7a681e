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

package subscription

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// rotationRequested reports whether the rotate-token annotation has a value that was not handled.
func rotationRequested(cr *v1alpha1.Subscription) bool {
	requested := cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	return requested != "" && requested != cr.Status.AtProvider.HandledRotation
}

// skipPastRotation remembers the handled value of rotate-token once the annotation has another. If that is an
// earlier value, as after a revert in Git, it counts as handled.
func skipPastRotation(cr *v1alpha1.Subscription) {
	at, requested := &cr.Status.AtProvider, cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	if requested == at.HandledRotation || at.ID == "" {
		return
	}
	isPast := slices.Contains(cr.Status.PastRotations, requested)
	if cr.Status.PastRotations = rules.WithPastRotation(cr.Status.PastRotations, at.HandledRotation); isPast {
		at.HandledRotation = requested
	}
}

// restoreHandledRotation stands in for a status that is not written yet, or was lost. The connection
// Secret has the value of rotate-token under which its token was generated. Without that record, a
// value counts as handled: an import or a restore must not rotate. It reports whether a request is open.
func (e *external) restoreHandledRotation(ctx context.Context, cr *v1alpha1.Subscription) (open bool, err error) {
	at := &cr.Status.AtProvider
	if at.ID != "" {
		return false, nil
	}
	if at.HandledRotation = cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]; at.HandledRotation == "" || !generatesToken(cr) {
		return false, nil
	}
	s, err := connectionsecret.Read(ctx, e.Kube, cr)
	if s == nil || !isConnectionSecretOf(s, cr) {
		return false, err
	}
	if handled, ok := s.GetAnnotations()[v1alpha1.AnnotationRotateToken]; ok {
		at.HandledRotation = handled
	}
	return rotationRequested(cr), nil
}

// issueAnnotations describe a new token, on its connection Secret.
func issueAnnotations(cr *v1alpha1.Subscription, issuedAt time.Time) map[string]string {
	request := cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	if r := cr.Status.Replacement; r != nil && r.Since.Time.Equal(issuedAt) {
		// A replacement publishes its token some time after it was generated.
		request = r.Rotation
	}
	return map[string]string{
		v1alpha1.AnnotationTokenIssuedAt: issuedAt.UTC().Format(time.RFC3339Nano),
		v1alpha1.AnnotationRotateToken:   request,
	}
}
