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

// StoreSecretNames patches the names of a resource's connection Secrets in status, even if the resource is out of date.
func StoreSecretNames(ctx context.Context, c client.Client, o client.Object, current string, former []string) error {
	names := gatewayv1alpha1.CredentialStatus{ConnectionSecretName: current, FormerConnectionSecrets: former}
	return errors.Wrap(patchStatus(ctx, c, o, names), "cannot record the connection Secret's name in status")
}
