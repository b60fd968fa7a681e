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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/selection"
)

// ResolveAPI is Resolve for the API of a token or key. Of the resources that a selector matches, it takes the first
// that suits the credential best. The caller must still refuse a result that does not suit it at all.
func ResolveAPI[M resource.ModernManaged, R v1alpha1.Managed](ctx context.Context, kube client.Reader, r Reference[M], mg M, issued selection.Issued) (R, error) {
	var (
		chosen R
		best   selection.Fit
	)
	candidates, err := r.read(ctx, kube, mg)
	for i, o := range candidates {
		candidate, ok := o.(R)
		if !ok {
			return chosen, errors.Errorf("cannot use a %T as a %T", o, chosen)
		}
		if fit := issued.FitOf(candidate.CommonStatus()); i == 0 || fit > best {
			chosen, best = candidate, fit
		}
	}
	return chosen, err
}
