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
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// AreLeftovers reports whether no Subscription has any of some subscriptions, and none of them admits a call: each is
// suspended or revoked, or its API is soft-deleted. No deletion waits for those, because nothing is going to delete them.
func AreLeftovers(ctx context.Context, kube client.Reader, gw *connection.Gateway, subscriptions []gateway.Subscription) (bool, error) {
	byID, active := map[string]gateway.Subscription{}, sets.New[string]()
	for _, s := range subscriptions {
		if byID[s.ID] = s; s.Status == gateway.SubscriptionActive {
			active.Insert(s.ID)
		}
	}
	resources := &v1alpha1.SubscriptionList{}
	if err := kube.List(ctx, resources, client.UnsafeDisableDeepCopy); err != nil {
		return false, errors.Wrap(err, "cannot list the Subscriptions")
	}
	for i := range resources.Items {
		status := &resources.Items[i].Status
		// Another gateway may have a subscription with the same chosen ID.
		s, isListed := byID[status.AtProvider.ID]
		if status.Deployed && isListed && (ownerindex.Candidate{ObjectCreatedAt: status.AtProvider.CreationStamp}.HasObserved(s.CreatedAt) || status.AtProvider.Endpoint == gw.Endpoint().String()) {
			return false, nil
		}
		if r := status.Replacement; r != nil && byID[r.SecondID].ID != "" {
			return false, nil
		}
	}
	if slices.ContainsFunc(subscriptions, isTokenCheck) {
		return false, nil // The provider is about to delete it.
	}
	if active.Len() == 0 {
		return true, nil
	}
	for _, api := range gw.SoftDeleted(ctx, gateway.SubscribedKinds()...) {
		// A subscription has only the internal ID of its API, so each API needs its own list.
		listed, err := Subscriptions(ctx, gw, api)
		if err != nil {
			return false, err
		}
		for _, s := range listed {
			active.Delete(s.ID)
		}
	}
	return active.Len() == 0, nil
}
