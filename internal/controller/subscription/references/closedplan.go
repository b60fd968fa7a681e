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
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// indexOffer finds an API's resource or a SubscriptionPlan by its endpoint and ID. Under the same values, it finds the
// Subscriptions that have that API or plan.
const indexOffer = "references.offer"

// offerOf returns the index value of an API's resource or a SubscriptionPlan, and a text that changes when a plan closes or opens.
func offerOf(o client.Object) (key, terms string) {
	switch o := o.(type) {
	case v1alpha1.SubscribedAPI:
		return keyOfAPI(o), fmt.Sprint(o.SubscriptionTerms().Plans)
	case *v1alpha1.SubscriptionPlan:
		at := &o.Status.AtProvider
		return offerKey(at.Endpoint, at.ID), at.PlanName + " " + at.Status
	}
	return "", ""
}

func offerKey(endpoint, id string) string { return endpoint + " " + id }

func keyOfAPI(o client.Object) string {
	if api, ok := o.(v1alpha1.SubscribedAPI); ok {
		return offerKey(api.CommonStatus().Endpoint, translate.APINameOf(api))
	}
	return ""
}

// keyOfSubscribed returns the keyOfAPI of the API in a Subscription's status.
func keyOfSubscribed(cr *v1alpha1.Subscription) string {
	return offerKey(cr.Status.AtProvider.Endpoint, translate.APINameInStatus(cr))
}

// findAPIs returns the resources that an index has for the API in a Subscription's status. A failed read returns none,
// because it costs only a warning, and must not hold up a revocation.
func findAPIs(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription, index string) (found []v1alpha1.SubscribedAPI) {
	l := APIOf(cr).NewList()
	_ = kube.List(ctx, l, client.MatchingFields{index: keyOfSubscribed(cr)}, client.UnsafeDisableDeepCopy)
	for _, o := range l.GetItems() {
		if api, ok := o.(v1alpha1.SubscribedAPI); ok {
			found = append(found, api)
		}
	}
	return found
}

func offerKinds() []client.Object {
	kinds := []client.Object{&v1alpha1.SubscriptionPlan{}}
	for _, kind := range subscribedKinds {
		kinds = append(kinds, kind.New())
	}
	return kinds
}

// IndexOffers adds the indexes that whyPlanIsClosed reads.
func IndexOffers(ctx context.Context, indexer client.FieldIndexer) error {
	for _, kind := range offerKinds() {
		if err := indexer.IndexField(ctx, kind, indexOffer, func(o client.Object) []string {
			key, _ := offerOf(o)
			return []string{key}
		}); err != nil {
			return errors.Wrap(err, "cannot index the APIs and plans by their IDs")
		}
	}
	return nil
}

// WatchOffers reconciles the Subscriptions whose plan may have closed or opened. The watch of references is not
// enough, because a spec can name its API and plan by ID or name.
func WatchOffers(k *scheduling.Kind[*v1alpha1.Subscription], kube client.Reader) {
	keys := func(cr *v1alpha1.Subscription) []string {
		at := &cr.Status.AtProvider
		if at.SubscriptionPlanID == "" {
			return nil
		}
		return []string{keyOfSubscribed(cr), offerKey(at.Endpoint, at.SubscriptionPlanID)}
	}
	rules.AddIndex(k, indexOffer, keys)
	for _, kind := range offerKinds() {
		k.AddWatchByStatus(kind, keys, func(ctx context.Context, o client.Object) []reconcile.Request {
			key, _ := offerOf(o)
			return k.Find(ctx, kube, indexOffer, key)
		}, predicate.Funcs{
			CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList },
			UpdateFunc: func(e event.UpdateEvent) bool {
				_, before := offerOf(e.ObjectOld)
				_, after := offerOf(e.ObjectNew)
				return before != after
			},
		})
	}
}

// whyPlanIsClosed says why the gateway would refuse to create a subscription again, or returns "". It reads the
// cached status of APIs and SubscriptionPlans, so it costs no request, and knows only what those resources show.
func whyPlanIsClosed(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) string {
	at := &cr.Status.AtProvider
	if at.SubscriptionPlanID == "" {
		return ""
	}
	plans := &v1alpha1.SubscriptionPlanList{}
	// A failed read costs only the warning.
	_ = kube.List(ctx, plans, client.MatchingFields{indexOffer: offerKey(at.Endpoint, at.SubscriptionPlanID)}, client.UnsafeDisableDeepCopy)

	// Several resources can observe one object. Its owner has the latest state.
	offer := translate.PlanOffer{API: translate.APINameInStatus(cr), PlanName: at.SubscriptionPlanName}
	for i, api := range findAPIs(ctx, kube, cr, indexOffer) {
		if i == 0 || *api.CommonStatus().Deployed {
			offer.Offered = api.SubscriptionTerms().Plans
		}
	}
	for i := range plans.Items {
		if s := &plans.Items[i].Status; i == 0 || s.Deployed {
			offer.PlanName, offer.PlanStatus = s.AtProvider.PlanName, s.AtProvider.Status
		}
	}
	return offer.WhyClosed()
}

// ExplainClosedPlan returns a warning if an active subscription's plan takes no new subscriptions.
func ExplainClosedPlan(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) string {
	if cr.Status.AtProvider.Status != string(v1alpha1.SubscriptionActive) {
		return ""
	}
	why := whyPlanIsClosed(ctx, kube, cr)
	if why == "" {
		return ""
	}
	return why + ", so " + translate.ClosedPlanEffects + "; move to another plan, or have this plan opened again"
}
