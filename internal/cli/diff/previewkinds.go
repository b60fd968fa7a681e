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

package diff

import (
	"encoding/json"
	"reflect"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller"
)

type managedResource = v1alpha1.Managed

// controllers returns all kinds, in the order of the catalogue.
func controllers(kube client.Client) (all []controller.Preview) {
	for _, k := range controller.Kinds() {
		all = append(all, k.Preview(kube))
	}
	return all
}

// stage orders resources by their kind's index. A key comes last if its parent's kind follows its own.
func (p *preview) stage(index int, mg managedResource) int {
	if key, ok := mg.(*v1alpha1.ApiKey); ok && p.indexOf(key.Spec.ForProvider.Parent.Kind) > index {
		return len(p.controllers)
	}
	return index
}

// specOf returns a resource's spec in JSON.
func specOf(mg managedResource) string {
	return compact(reflect.ValueOf(mg).Elem().FieldByName("Spec").Interface())
}

// parametersOf returns the spec.forProvider of a resource, which may be nil.
func parametersOf(mg managedResource) fields {
	var spec struct{ ForProvider fields }
	if mg != nil {
		_ = json.Unmarshal([]byte(specOf(mg)), &spec) // Every kind has that object.
	}
	return spec.ForProvider
}
