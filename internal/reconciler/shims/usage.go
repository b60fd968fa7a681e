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
	"crypto/sha256"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
)

// NewUsageTracker returns the runtime's tracker of ProviderConfigUsages, made to work for every
// name. The runtime copies the provider config's name into a label, which allows only 63
// characters.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/resource/providerconfig.go
func NewUsageTracker(c client.Client) resource.ModernTracker {
	return resource.NewProviderConfigUsageTracker(labelHasher{c}, &v1alpha1.ProviderConfigUsage{})
}

// labelHasher writes a hash in place of a label value that the API server would refuse. Nothing
// selects by these labels; the usage's providerConfigRef has the full name.
type labelHasher struct{ client.Client }

func (c labelHasher) Create(ctx context.Context, o client.Object, opts ...client.CreateOption) error {
	hashInvalidLabels(o)
	return c.Client.Create(ctx, o, opts...)
}

func (c labelHasher) Update(ctx context.Context, o client.Object, opts ...client.UpdateOption) error {
	hashInvalidLabels(o)
	return c.Client.Update(ctx, o, opts...)
}

func hashInvalidLabels(o client.Object) {
	labels := o.GetLabels()
	for key, value := range labels {
		if len(validation.IsValidLabelValue(value)) > 0 {
			labels[key] = fmt.Sprintf("sha224-%x", sha256.Sum224([]byte(value)))
		}
	}
	o.SetLabels(labels)
}
