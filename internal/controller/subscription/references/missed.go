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

package references

import (
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// WatchMissedWarnings reconciles a Subscription again if its new status lacks a warning. WatchOffers and
// WatchUnprotectedAPIs find Subscriptions by their cached status, so they miss a change of the API or plan
// that comes while that status is being written.
func WatchMissedWarnings(k *scheduling.Kind[*v1alpha1.Subscription], kube client.Reader) {
	k.AddWatch(&v1alpha1.Subscription{}, func(ctx context.Context, o client.Object) []reconcile.Request {
		cr, ok := o.(*v1alpha1.Subscription)
		if !ok || appliedState(cr) == "" {
			return nil
		}
		message := spec.PreviousOf(cr).Message
		if strings.Contains(message, ExplainUnprotectedAPI(ctx, kube, cr)) && strings.Contains(message, ExplainClosedPlan(ctx, kube, cr)) {
			return nil
		}
		return []reconcile.Request{{NamespacedName: client.ObjectKeyFromObject(cr)}}
	}, predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false },
		UpdateFunc: func(e event.UpdateEvent) bool { return appliedState(e.ObjectOld) != appliedState(e.ObjectNew) },
		DeleteFunc: func(event.DeleteEvent) bool { return false },
	})
}

// appliedState returns the fields by which those watches find a Subscription, or "" unless Applied is True.
func appliedState(o client.Object) string {
	cr, ok := o.(*v1alpha1.Subscription)
	if !ok || !spec.PreviousOf(cr).Applied {
		return ""
	}
	at := &cr.Status.AtProvider
	return strings.Join([]string{at.Endpoint, at.APIID, at.SubscriptionPlanID, at.Status}, " ")
}
