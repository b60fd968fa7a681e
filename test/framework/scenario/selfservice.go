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

// Product returns the APIProduct that SetProduct sets, without a spec.
func Product() *unstructured.Unstructured {
	product := &unstructured.Unstructured{}
	product.SetAPIVersion(grant.Group + "/" + grant.Version)
	product.SetKind(grant.KindProduct)
	product.SetNamespace("platform")
	product.SetName("books")
	return product
}

// SetProduct shows the provider an APIProduct. Each YAML text has fields of its spec, or its status, and
// replaces those of the texts before it.
func (e *Env) SetProduct(fields ...string) {
	e.t.Helper()
	spec := map[string]any{}
	for _, text := range fields {
		framework.Must(e.t, yaml.Unmarshal([]byte(text), &spec))
	}
	product := Product()
	product.Object["spec"], product.Object["status"] = spec, spec["status"]
	framework.Must(e.t, e.SelfService.SetProduct(product))
}

// Access returns the APIAccess "app" of a namespace. The YAML text has its further fields.
func (e *Env) Access(namespace, fields string) *unstructured.Unstructured {
	e.t.Helper()
	access := &unstructured.Unstructured{}
	framework.Must(e.t, yaml.Unmarshal([]byte(fields), &access.Object))
	access.SetAPIVersion(grant.Group + "/" + grant.Version)
	access.SetKind(grant.KindAccess)
	access.SetNamespace(namespace)
	access.SetName("app")
	access.SetUID(accessUID)
	return access
}

const accessUID = "uid-of-app"

// ControlByAccess makes the APIAccess that Access returns the controller of a resource.
func ControlByAccess(o metav1.Object) {
	o.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: grant.Group + "/" + grant.Version, Kind: grant.KindAccess, Name: "app", UID: accessUID, Controller: new(true)}})
}
