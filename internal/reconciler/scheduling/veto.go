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

package scheduling

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/products"
)

// indexProduct finds the managed resources that accesses to an APIProduct have composed.
const indexProduct = "kind.product"

// A Composable connects a kind that APIAccesses compose with the vetoes of their products.
type Composable[T any] struct {
	// SetGrant sets a resource's status.grant.
	SetGrant func(mg T, g *v1alpha1.ProductGrant)
}

func productKeys(o client.Object) []string {
	if name, composed := products.NameOf(o); composed {
		return []string{name.String()}
	}
	return nil
}

// judge returns the product's veto on a managed resource.
func (k *Kind[T]) judge(ctx context.Context, o Options, mg T) products.Veto {
	if k.Composable == nil || meta.WasDeleted(mg) {
		return products.Veto{}
	}
	return o.Products.Judge(ctx, mg)
}

// recordVeto puts the reconcile's veto into status, where it outlasts the product and a restart.
func (k *Kind[T]) recordVeto(ctx context.Context, mg T) {
	if veto := stateFrom(ctx).veto; veto.Outdated {
		k.Composable.SetGrant(mg, veto.Grant)
	}
}

// followProducts enqueues the resources whose product may have changed its answer. A change of a
// namespace's labels enqueues all of its resources anyway.
func (r *reconciler[T]) followProducts(ctx context.Context, q Queue) {
	k, o := r.kind, r.options
	if k.Composable == nil || o.Products == nil {
		return
	}
	o.Products.OnChange(func(product types.NamespacedName) {
		l := k.NewList()
		if err := r.client.List(ctx, l, client.MatchingFields{indexProduct: product.String()}, client.UnsafeDisableDeepCopy); err != nil {
			return
		}
		for _, item := range l.GetItems() {
			if mg, ok := item.(T); ok && k.concerns(k.judge(ctx, o, mg), mg) {
				req := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(mg)}
				k.memories.noteChange(req)
				q.Add(req)
			}
		}
	})
}

// enqueueOutdatedGrant follows a reconcile that has stored another plan than it was judged by, or an answer
// that is no longer the latest.
func (r *reconciler[T]) enqueueOutdatedGrant() handler.EventHandler {
	return handler.Funcs{UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q Queue) {
		if mg, ok := e.ObjectNew.(T); ok && r.kind.judge(ctx, r.options, mg).NeedsReconcile {
			q.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(mg)})
		}
	}}
}

// concerns reports whether a change of its product may give a resource work. Status does not record the
// answer about a second subscription, nor about a plan that is held back.
func (k *Kind[T]) concerns(veto products.Veto, mg T) bool {
	return veto.Outdated || products.ObservedOf(mg).Replacing || mg.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonPlanRefused
}
