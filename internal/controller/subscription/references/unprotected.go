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
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Both indexes have the values of offerKey.
const (
	// indexUnprotectedAPI finds the APIs that let some calls pass without a subscription.
	indexUnprotectedAPI = "references.unprotectedAPI"
	// indexEndedOn finds the Subscriptions that deny access to an API.
	indexEndedOn = "references.endedOn"
)

// openCalls says which calls of an API need no subscription, and how to change that. It returns "" if there are none.
func openCalls(o client.Object) string {
	api, ok := o.(v1alpha1.SubscribedAPI)
	if !ok {
		return ""
	}
	switch terms, handle := api.SubscriptionTerms(), api.CommonStatus().ID; {
	case len(terms.PublicOperations) > 0:
		return fmt.Sprintf("these operations of API %q need no subscription: %s", handle, strings.Join(terms.PublicOperations, ", "))
	case terms.Validation == v1alpha1.SubscriptionValidationConditional:
		return fmt.Sprintf("calls to API %q still pass if they do not meet the executionCondition of its policy subscription-validation; "+
			"remove the condition from the API's %s", handle, terms.Kind)
	case terms.Validation == v1alpha1.SubscriptionValidationMissing:
		return fmt.Sprintf("calls to API %q still pass, because some or all of its operations lack the policy subscription-validation; "+
			"add that policy to spec.forProvider.policies of the API's %s", handle, terms.Kind)
	}
	return ""
}

func deniesAccess(cr *v1alpha1.Subscription) bool {
	status := cr.Status.AtProvider.Status
	return status != "" && status != gateway.SubscriptionActive
}

// IndexUnprotectedAPIs adds the index that ExplainUnprotectedAPI reads.
func IndexUnprotectedAPIs(ctx context.Context, indexer client.FieldIndexer) error {
	for _, kind := range subscribedKinds {
		if err := indexer.IndexField(ctx, kind.New(), indexUnprotectedAPI, func(o client.Object) []string {
			if openCalls(o) == "" {
				return nil
			}
			return []string{keyOfAPI(o)}
		}); err != nil {
			return errors.Wrap(err, "cannot index the APIs that need no subscription")
		}
	}
	return nil
}

// WatchUnprotectedAPIs reconciles the Subscriptions that deny access when the result of ExplainUnprotectedAPI changes.
// The watch of references is not enough, because apiId can name the API of another namespace.
func WatchUnprotectedAPIs(k *scheduling.Kind[*v1alpha1.Subscription], kube client.Reader) {
	keys := func(cr *v1alpha1.Subscription) []string {
		if !deniesAccess(cr) {
			return nil
		}
		return []string{keyOfSubscribed(cr)}
	}
	rules.AddIndex(k, indexEndedOn, keys)
	for _, kind := range subscribedKinds {
		k.AddWatchByStatus(kind.New(), keys, func(ctx context.Context, api client.Object) []reconcile.Request {
			return k.Find(ctx, kube, indexEndedOn, keyOfAPI(api))
		}, predicate.Funcs{
			CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList && openCalls(e.Object) != "" },
			UpdateFunc: func(e event.UpdateEvent) bool { return openCalls(e.ObjectOld) != openCalls(e.ObjectNew) },
			DeleteFunc: func(e event.DeleteEvent) bool { return openCalls(e.Object) != "" },
		})
	}
}

// ExplainUnprotectedAPI returns a warning if the subscription denies access, but its API lets calls pass without
// a subscription. It does not name the API's resource, which may be another tenant's.
func ExplainUnprotectedAPI(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) string {
	api := findUnprotectedAPI(ctx, kube, cr)
	if api == nil {
		return ""
	}
	return fmt.Sprintf("the subscription is %s, but %s", cr.Status.AtProvider.Status, openCalls(api))
}

// IsAPIUnprotected reports whether that warning is about more than the API's public operations.
func IsAPIUnprotected(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) bool {
	api := findUnprotectedAPI(ctx, kube, cr)
	return api != nil && len(api.SubscriptionTerms().PublicOperations) == 0
}

// findUnprotectedAPI reads the cached status of APIs, so it costs no request, and knows nothing of an API that has
// no resource.
func findUnprotectedAPI(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) v1alpha1.SubscribedAPI {
	if !deniesAccess(cr) {
		return nil
	}
	if open := findAPIs(ctx, kube, cr, indexUnprotectedAPI); len(open) > 0 {
		return open[0]
	}
	return nil
}
