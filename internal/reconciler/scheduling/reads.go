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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
)

// readOptionsFor selects how a managed resource reads its gateway. A cached read is enough,
// unless a user is waiting or the poll-interval annotation asks for fresher data.
func readOptionsFor(mg resource.ModernManaged, floor time.Duration, state *reconcileState) connection.ReadOptions {
	read := connection.ReadOptions{Subscriber: client.ObjectKeyFromObject(mg)}
	read.Since = state.ticket.Since
	if own, ok := meta.GetPollInterval(mg); ok {
		read.Urgent, read.MaxAge = true, max(own, floor)
	}
	if userIsWaiting(mg, state) {
		return read.Fresh()
	}
	return read
}

// userIsWaiting reports whether a managed resource was edited or deleted, a reconcile was
// requested, a leak was reported, or its APIProduct or team has withdrawn or restored the access.
func userIsWaiting(mg resource.ModernManaged, state *reconcileState) bool {
	return state.veto.Changed || state.news.leaked || meta.WasDeleted(mg) || reconcileRequested(mg) || mg.GetCondition(xpv2.TypeSynced).ObservedGeneration != mg.GetGeneration()
}

// reconcileRequested reports whether the annotation crossplane.io/reconcile-requested-at has a
// value that was not handled yet.
func reconcileRequested(mg resource.Managed) bool {
	token, ok := meta.GetReconcileRequest(mg)
	handled, hasStatus := mg.(interface{ GetLastHandledReconcileAt() string })
	return ok && (!hasStatus || handled.GetLastHandledReconcileAt() != token)
}

// settled reports whether a managed resource needs no reconcile until it or its gateway object
// changes.
func settled(mg resource.ModernManaged) bool {
	isTrue := func(t xpv2.ConditionType) bool { return mg.GetCondition(t).Status == corev1.ConditionTrue }
	return !needsPolling(mg) && !meta.WasDeleted(mg) && isTrue(xpv2.TypeReady) && isTrue(gatewayv1alpha1.TypeApplied)
}

// needsPolling reports whether a resource has its own poll interval, or a pause of its writes that ends unannounced.
func needsPolling(mg resource.ModernManaged) bool {
	_, polled := meta.GetPollInterval(mg)
	return polled || mg.GetCondition(gatewayv1alpha1.TypeContested).Status == corev1.ConditionTrue
}
