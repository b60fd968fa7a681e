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
	"fmt"
	"maps"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
)

// A demand identifies all that a user or an APIProduct asks of a resource: its spec, its deletion, its
// veto, and the annotations that the provider obeys. A new withdrawal is a new demand, unless its cause is a time or an input.
type demand string

func demandOf(mg client.Object, veto selfservice.Veto) demand {
	a := mg.GetAnnotations()
	return demand(fmt.Sprintf("%d %t %t %q", mg.GetGeneration(), meta.WasDeleted(mg), isDeletionPostponed(mg), []string{
		veto.Cause, veto.PlanCause, veto.Leaked,
		a[meta.AnnotationKeyExternalName], a[meta.AnnotationKeyReconciliationPaused], a[meta.AnnotationKeyReconcileRequestedAt], a[meta.AnnotationKeyPollInterval],
		a[v1alpha1.AnnotationLeaked], a[v1alpha1.AnnotationRotateToken], a[v1alpha1.AnnotationFormerGateways], a[v1alpha1.AnnotationGatewayRestartedAt],
		a[v1alpha1.AnnotationDeleteCredentials], a[v1alpha1.AnnotationTokenBelongsTo],
	}))
}

// desiredStateChanged accepts changes that a user can make: to the spec, the labels, any
// annotation but the provider's own records, or the finalizers of a deleted resource. It also accepts a kubectl replace.
func desiredStateChanged() predicate.Predicate {
	return predicate.Or[client.Object](predicate.Funcs{UpdateFunc: isEdit}, predicate.LabelChangedPredicate{}, predicate.Funcs{UpdateFunc: lostFinalizer}, predicate.Funcs{UpdateFunc: wasReplaced})
}

// wasReplaced reports whether one update has dropped a resource's finalizers and its baseline, as kubectl replace
// does. Until the finalizer is back, a deletion would leave a token working. A user who removes only the finalizer
// wants just that, so the provider does not hurry to put it back.
func wasReplaced(e event.UpdateEvent) bool {
	was, is := e.ObjectOld, e.ObjectNew
	lostBaseline := was.GetAnnotations()[v1alpha1.AnnotationBaseline] != "" && is.GetAnnotations()[v1alpha1.AnnotationBaseline] == ""
	return lostBaseline && len(is.GetFinalizers()) < len(was.GetFinalizers())
}

// lostFinalizer reports whether a deleted resource has one finalizer less to wait for.
func lostFinalizer(e event.UpdateEvent) bool {
	return meta.WasDeleted(e.ObjectNew) && len(e.ObjectNew.GetFinalizers()) < len(e.ObjectOld.GetFinalizers())
}

// isEdit reports whether the spec or an annotation other than the provider's records has changed. The editor may be
// a webhook, which has stamped the provider's own patch.
func isEdit(e event.UpdateEvent) bool {
	was, is := maps.Clone(e.ObjectOld.GetAnnotations()), maps.Clone(e.ObjectNew.GetAnnotations())
	for _, k := range persist.OwnAnnotations() {
		if !slices.Contains(persist.SharedAnnotations(), k) {
			delete(was, k)
			delete(is, k)
		}
	}
	return e.ObjectOld.GetGeneration() != e.ObjectNew.GetGeneration() || !maps.Equal(was, is)
}

// An editHandler enqueues a managed resource for its own events.
type editHandler struct {
	handler.EnqueueRequestForObject

	memories *memories
}

// Update notes an edit, unless only labels have changed.
func (h *editHandler) Update(ctx context.Context, e event.UpdateEvent, q Queue) {
	if m := h.memories.get(client.ObjectKeyFromObject(e.ObjectNew)); m != nil && isEdit(e) {
		m.edited.Store(true)
	}
	h.EnqueueRequestForObject.Update(ctx, e, q)
}

// enqueueEditedRecords wakes a resource with a problem whose records a user has removed or corrected, as some
// messages advise.
func (all *memories) enqueueEditedRecords() handler.EventHandler {
	return handler.Funcs{UpdateFunc: func(_ context.Context, e event.UpdateEvent, q Queue) {
		was, is, name := e.ObjectOld.GetAnnotations(), e.ObjectNew.GetAnnotations(), client.ObjectKeyFromObject(e.ObjectNew)
		baselineEdited := was[v1alpha1.AnnotationBaseline] != is[v1alpha1.AnnotationBaseline]
		attemptRemoved := was[v1alpha1.AnnotationCreateAttempt] != "" && is[v1alpha1.AnnotationCreateAttempt] == ""
		// A refused write can set and remove these annotations too, and must not cause its own repetition.
		if (baselineEdited || attemptRemoved) && all.get(name).isAfterProblem(e.ObjectNew) {
			q.Add(reconcile.Request{NamespacedName: name})
		}
	}}
}

// isAfterProblem reports whether a version of a resource was written after its last reconcile ended in a problem.
func (m *Memory) isAfterProblem(o client.Object) bool {
	if m == nil {
		return false
	}
	last := m.blockedVersion.Load()
	if last == nil {
		return false
	}
	order, err := resourceversion.CompareResourceVersion(o.GetResourceVersion(), *last)
	return err == nil && order > 0
}
