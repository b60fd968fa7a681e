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

package irreplaceable

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// indexOf finds Subscriptions and ApiKeys by the handle of their artifact. Each kind of artifact adds its own index,
// because any other kind may be inactive.
func indexOf(kind gateway.Kind) string { return "credentialOf." + string(kind) }

// indexInternalID finds the applied Subscriptions by the internal ID of their API.
const indexInternalID = "apiInternalID"

// internalIDKey has the endpoint, because a client can give the APIs of two gateways the same internal ID.
func internalIDKey(endpoint, internalID string) string { return endpoint + " " + internalID }

func internalIDOf(o client.Object) []string {
	// With a problem, the handle in status may come from an edited annotation.
	if s, ok := o.(*v1alpha1.Subscription); ok && s.GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionTrue {
		return []string{internalIDKey(s.Status.AtProvider.Endpoint, s.Status.AtProvider.APIInternalID)}
	}
	return nil
}

// handleOf returns the handle of the artifact in a resource's status, if that artifact is of a kind.
func handleOf(o client.Object, kind gateway.Kind) string {
	switch o := o.(type) {
	case *v1alpha1.Subscription:
		if api := gateway.ParseAPIName(translate.APINameInStatus(o)); api.Kind == kind {
			return api.Handle
		}
	case *v1alpha1.ApiKey:
		if at := &o.Status.AtProvider; at.ParentKind == string(kind) {
			return at.ParentID
		}
	}
	return ""
}

// Watch gives a kind with keys or subscriptions the indexes that a Finder needs. It also retries a waiting deletion when a
// Subscription or ApiKey of the artifact goes. waiting returns the deleted resources that have a handle.
func Watch[M resource.ModernManaged](k *scheduling.Kind[M], waiting func(ctx context.Context, handle string) []reconcile.Request) {
	kind, others := gateway.Kind(k.GroupVersionKind.Kind), k.Index
	var owners []client.Object
	if kind.HasKeys() {
		owners = append(owners, &v1alpha1.ApiKey{})
		k.Needs = append(k.Needs, v1alpha1.ApiKeyGroupVersionKind)
	}
	if kind.TakesSubscriptions() {
		owners = append(owners, &v1alpha1.Subscription{})
		k.Needs = append(k.Needs, v1alpha1.SubscriptionGroupVersionKind)
	}
	k.Index = func(ctx context.Context, indexer client.FieldIndexer) error {
		for _, owner := range owners {
			err := indexer.IndexField(ctx, owner, indexOf(kind), func(o client.Object) []string {
				if handle := handleOf(o, kind); handle != "" {
					return []string{handle}
				}
				return nil
			})
			if err != nil {
				return errors.Wrapf(err, "cannot add the index %s", indexOf(kind))
			}
		}
		if kind == gateway.KindRestAPI {
			if err := indexer.IndexField(ctx, &v1alpha1.Subscription{}, indexInternalID, internalIDOf); err != nil {
				return errors.Wrapf(err, "cannot add the index %s", indexInternalID)
			}
		}
		return others(ctx, indexer)
	}
	for _, owner := range owners {
		k.AddWatch(owner, func(ctx context.Context, o client.Object) []reconcile.Request {
			if handle := handleOf(o, kind); handle != "" {
				return waiting(ctx, handle)
			}
			return nil
		}, predicate.Funcs{
			CreateFunc: func(event.CreateEvent) bool { return false },
			UpdateFunc: func(event.UpdateEvent) bool { return false },
		})
	}
}
