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

	"github.com/crossplane/crossplane-runtime/v2/pkg/controller"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlcontroller "sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// OpenGate starts the controllers of the served kinds, in every replica. The runtime's gate
// treats a CRD that is being deleted as missing. A provider that started then would never
// finalize the objects that keep that CRD, and resources that refer to them would wait for ever.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/reconciler/customresourcesgate/reconciler.go
func OpenGate(mgr ctrl.Manager, gate controller.Gate) error {
	return ctrl.NewControllerManagedBy(mgr).
		For(&apiextensionsv1.CustomResourceDefinition{}).
		Named("crd-gate").
		WithOptions(ctrlcontroller.Options{NeedLeaderElection: new(false)}).
		Complete(reconcile.Func(func(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
			crd := &apiextensionsv1.CustomResourceDefinition{}
			if err := mgr.GetClient().Get(ctx, req.NamespacedName, crd); err != nil {
				return reconcile.Result{}, client.IgnoreNotFound(err)
			}
			for _, gvk := range Served(crd) {
				gate.Set(gvk, true)
			}
			return reconcile.Result{}, nil
		}))
}

// Served returns the kinds that an established CRD serves.
func Served(crd *apiextensionsv1.CustomResourceDefinition) []schema.GroupVersionKind {
	for _, c := range crd.Status.Conditions {
		if c.Type != apiextensionsv1.Established || c.Status != apiextensionsv1.ConditionTrue {
			continue
		}
		var kinds []schema.GroupVersionKind
		for _, v := range crd.Spec.Versions {
			if v.Served {
				kinds = append(kinds, schema.GroupVersionKind{Group: crd.Spec.Group, Version: v.Name, Kind: crd.Spec.Names.Kind})
			}
		}
		return kinds
	}
	return nil
}
