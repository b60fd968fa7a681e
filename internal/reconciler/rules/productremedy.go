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

package rules

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// ProductRemedy returns the way out of a conflict with a resource of the same namespace, if that is the RestApi of an
// APIProduct, and otherwise "".
func (e Env) ProductRemedy(ctx context.Context, kind, name string) string {
	holder := &v1alpha1.RestApi{}
	// The product only improves a message, so a failed read does not matter.
	if kind != v1alpha1.RestApiKind || name == "" || e.Kube.Get(ctx, client.ObjectKey{Namespace: e.Read.Subscriber.Namespace, Name: name}, holder) != nil {
		return ""
	}
	return e.Reader.HeldByProduct(holder)
}
