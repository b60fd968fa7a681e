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
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// ComposeFor marks a resource as that of the APIAccess "app", to the APIProduct that SetProduct sets.
func ComposeFor(o metav1.Object, api, plan string) {
	meta.AddLabels(o, map[string]string{grant.LabelProduct: "books", grant.LabelProductNamespace: "platform"})
	meta.AddAnnotations(o, map[string]string{grant.AnnotationAccess: "app", grant.AnnotationAPI: api, grant.AnnotationPlan: plan})
}

// SetProduct shows the provider an APIProduct. Each YAML text has fields of its spec, or its status, and
// replaces those of the texts before it.
func (e *Env) SetProduct(fields ...string) {
	e.t.Helper()
	spec := map[string]any{}
	for _, text := range fields {
		framework.Must(e.t, yaml.Unmarshal([]byte(text), &spec))
	}
	product := &unstructured.Unstructured{Object: map[string]any{"spec": spec, "status": spec["status"]}}
	product.SetNamespace("platform")
	product.SetName("books")
	framework.Must(e.t, e.Products.Set(product))
}
