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
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An OtherKind is a kind of managed resource that a controller reads and watches beside its own.
type OtherKind struct {
	schema.GroupVersionKind

	empty, emptyList runtime.Object
}

// New returns an empty resource of the kind.
func (k OtherKind) New() client.Object {
	o, _ := k.empty.DeepCopyObject().(client.Object)
	return o
}

// NewList returns an empty list of the kind.
func (k OtherKind) NewList() resource.ManagedList {
	l, _ := k.emptyList.DeepCopyObject().(resource.ManagedList)
	return l
}

// KindsThatAre returns the kinds whose resources implement an interface such as v1alpha1.KeyParent,
// so that a controller needs no list of them. A kind without types is left to test/kinds to report.
func KindsThatAre[I v1alpha1.Managed]() (kinds []OtherKind) {
	scheme, err := v1alpha1.SchemeBuilder.Build()
	utilruntime.Must(err)
	for _, name := range gateway.ManagedKinds() {
		k := OtherKind{GroupVersionKind: v1alpha1.SchemeGroupVersion.WithKind(string(name))}
		k.empty, _ = scheme.New(k.GroupVersionKind)
		if _, ok := k.empty.(I); !ok {
			continue
		}
		k.emptyList, err = scheme.New(v1alpha1.SchemeGroupVersion.WithKind(k.Kind + "List"))
		utilruntime.Must(err)
		kinds = append(kinds, k)
	}
	return kinds
}
