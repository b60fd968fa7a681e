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

package persist

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// RecordExpiryChanging sets and patches status.atProvider.expiryChanging, even if k is out of date.
func RecordExpiryChanging(ctx context.Context, c client.Client, k *gatewayv1alpha1.ApiKey) error {
	k.Status.AtProvider.ExpiryChanging = true
	status := gatewayv1alpha1.ApiKeyStatus{AtProvider: gatewayv1alpha1.ApiKeyObservation{ExpiryChanging: true}}
	return errors.Wrap(patchKeyStatus(ctx, c, k, status), "cannot record the change of the expiry in status")
}

// RecordKey patches the fields of status.atProvider that are set, even if k is out of date.
func RecordKey(ctx context.Context, c client.Client, k *gatewayv1alpha1.ApiKey) error {
	status := gatewayv1alpha1.ApiKeyStatus{Deployed: k.Status.Deployed, AtProvider: k.Status.AtProvider}
	return errors.Wrap(patchKeyStatus(ctx, c, k, status), "cannot record the key in status")
}

// patchKeyStatus merges the fields that are set into status.
func patchKeyStatus(ctx context.Context, c client.Client, k *gatewayv1alpha1.ApiKey, fields gatewayv1alpha1.ApiKeyStatus) error {
	merge := map[string]any{"metadata": map[string]any{"uid": k.GetUID()}, "status": fields}
	return patch(k, merge, func(written client.Object, p client.Patch) error {
		return c.Status().Patch(ctx, written, p)
	})
}
