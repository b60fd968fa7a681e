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

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
)

// indexVeto finds the managed resources that a product or an access can veto.
const indexVeto = "kind.veto"

// A Composable connects a kind that APIAccesses compose with the vetoes of their products and teams.
type Composable[T any] struct {
	// SetGrant sets a resource's status.grant.
	SetGrant func(mg T, g *v1alpha1.ProductGrant)
}

func vetoKeys(o client.Object) (keys []string) {
	for _, key := range selfservice.KeysOf(o) {
		keys = append(keys, key.String())
	}
	return keys
}

// judge returns the veto on a managed resource.
func (k *Kind[T]) judge(ctx context.Context, o Options, mg T) selfservice.Veto {
	ours, ok := resource.Managed(mg).(v1alpha1.Managed)
	if !ok || k.Composable == nil || !isMaintained(mg) {
		return selfservice.Veto{}
	}
	return o.SelfService.Judge(ctx, ours)
}

// recordVeto puts the reconcile's veto into status, where it outlasts the product and a restart.
func (k *Kind[T]) recordVeto(ctx context.Context, mg T) {
	if veto := stateFrom(ctx).veto; veto.Outdated {
		k.Composable.SetGrant(mg, veto.Grant)
	}
}

// followVetoes enqueues the resources whose product or access may have changed its veto. A change of a
// namespace's labels enqueues all of its resources anyway.
func (r *reconciler[T]) followVetoes(ctx context.Context, q Queue) {
	k, o := r.kind, r.options
	if k.Composable == nil || o.SelfService == nil {
		return
	}
	o.SelfService.OnChange(func(key selfservice.Key) {
		l := k.NewList()
		if err := r.kube.List(ctx, l, client.MatchingFields{indexVeto: key.String()}, client.UnsafeDisableDeepCopy); err != nil {
			return
		}
		for _, item := range l.GetItems() {
			if mg, ok := item.(T); ok && k.concerns(ctx, o, mg) {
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

// concerns reports whether a change of its product or access may give a resource work.
func (k *Kind[T]) concerns(ctx context.Context, o Options, mg T) bool {
	ours, ok := resource.Managed(mg).(v1alpha1.Managed)
	if !ok || !isMaintained(mg) {
		return false
	}
	veto := k.judge(ctx, o, mg)
	_, leaked := k.reportedLeaks(mg, veto)
	// status.grant does not record the answer about a second subscription, a plan that is held back, or a paused access.
	unrecorded := selfservice.ObservedOf(mg).Replacing || mg.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonPlanRefused ||
		veto.PendingEvenIfPaused(ours, o.Clock.Now()) != ours.CommonStatus().Withdrawal.PendingWithdrawal
	return veto.Outdated || leaked || unrecorded
}
