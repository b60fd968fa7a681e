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

package apikey

import (
	"cmp"
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// handOver keeps the leaks of a deleted ApiKey from being forgotten. A generated value is not passed on.
func handOver(ctx context.Context, kube client.Client, cr apiKey) error {
	return successor.PassLeaks(ctx, kube, cr, cr.Status.Leaks, &v1alpha1.ApiKeyList{}, leaksFor)
}

// leaksFor returns all leaks for an ApiKey that takes its value from the same Secret as the deleted one.
func leaksFor(deleted, o apiKey, all leak.Record) leak.Record {
	x, y := deleted.Spec.ForProvider.APIKeySecretRef, o.Spec.ForProvider.APIKeySecretRef
	if x != nil && y != nil && x.Name == y.Name && cmp.Or(x.Key, keyValue) == cmp.Or(y.Key, keyValue) {
		return all
	}
	return nil
}
