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

package artifact

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// TemplateLinks declares the links of a kind to LLM provider templates.
func TemplateLinks[M resource.ModernManaged](of func(M) []Link) Links[M] {
	return Links[M]{
		GroupVersionKind: v1alpha1.LlmProviderTemplateGroupVersionKind,
		New:              func() client.Object { return &v1alpha1.LlmProviderTemplate{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.LlmProviderTemplateList{} },
		Noun:             "template",
		MissingReason:    v1alpha1.ReasonTemplateMissing,
		Status: func(o client.Object) Linked {
			t, ok := o.(*v1alpha1.LlmProviderTemplate)
			if !ok {
				return Linked{}
			}
			at := t.Status.AtProvider
			return Linked{Handle: at.ID, Endpoint: at.Endpoint, Revision: at.Revision, Owner: t.Status.Deployed}
		},
		Get: func(ctx context.Context, c *gateway.Client, handle string) error {
			_, err := c.GetLLMProviderTemplate(ctx, handle)
			return err
		},
		Of: of,
	}
}
