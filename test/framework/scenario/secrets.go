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

package scenario

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
)

// DenySecrets answers the provider's reads of Secrets and their metadata as if --secret-namespaces lacked their
// namespace, until the returned function is called.
func (e *Env) DenySecrets() (allow func()) {
	return e.Intercept(interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
		if _, whole := o.(*corev1.Secret); whole || o.GetObjectKind().GroupVersionKind().Kind == "Secret" {
			return &secretaccess.DeniedError{Kind: "Secret", Namespace: key.Namespace}
		}
		return c.Get(ctx, key, o, opts...)
	}})
}
