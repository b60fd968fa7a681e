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
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// An annotationUpdater writes the annotations that a create must not lose. The runtime's updater
// reads through the cache and gives up after a few conflicts, so a lagging cache loses the external
// name. A merge patch of just these annotations needs no read and cannot conflict.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/reconciler/managed/api.go
type annotationUpdater struct {
	client client.Client
}

// UpdateCriticalAnnotations stores the provider's annotations.
func (a *annotationUpdater) UpdateCriticalAnnotations(ctx context.Context, o client.Object) error {
	const key = v1alpha1.AnnotationFormerGateways
	if state := stateFrom(ctx); state.hasRead(o) && state.read.GetAnnotations()[key] == o.GetAnnotations()[key] {
		// A user may have removed this annotation during the create.
		return persist.ForceAnnotations(ctx, a.client, o, key)
	}
	return persist.ForceAnnotations(ctx, a.client, o)
}
