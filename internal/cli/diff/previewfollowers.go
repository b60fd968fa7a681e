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

package diff

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// This file predicts what happens to the Subscriptions and ApiKeys of a soft-deleted API.

// parentInStatus returns the API that has a Subscription's token or an ApiKey's key. It is zero for other kinds.
func parentInStatus(mg managedResource) gateway.APIKeyParent {
	switch mg := mg.(type) {
	case *v1alpha1.Subscription:
		return gateway.ParseAPIName(translate.APINameInStatus(mg))
	case *v1alpha1.ApiKey:
		return gateway.APIKeyParent{Kind: gateway.Kind(mg.Status.AtProvider.ParentKind), Handle: mg.Status.AtProvider.ParentID}
	}
	return gateway.APIKeyParent{}
}

// parentInPlan returns the API for which a Subscription or an ApiKey plans. It is zero for other kinds.
func (it *item) parentInPlan() gateway.APIKeyParent {
	switch {
	case it.plan.Subscription != nil:
		return gateway.ParseAPIName(it.plan.Subscription.API)
	case it.plan.Key != nil:
		return it.plan.Key.Parent
	}
	return gateway.APIKeyParent{}
}

// leaveSoftDeletedAPIs hides the subscriptions and keys that some items delete, to follow a renamed API. It returns
// those items, whose next reconcile plans the create.
func (p *preview) leaveSoftDeletedAPIs(items []*item) (leaving []*item) {
	gone := hidden{}
	for _, it := range items {
		if len(it.plan.Leaves) == 0 || it.isRefusedOrConflict() {
			continue
		}
		collection := it.collection(gateway.KindSubscription)
		if it.plan.Key != nil {
			collection = it.keysOf(it.plan.Key.Parent)
		}
		for _, id := range it.plan.Leaves {
			gone.add(collection, id)
		}
		it.leftAPI, leaving = it.parentInPlan(), append(leaving, it)
	}
	if len(leaving) > 0 {
		p.options.Gateways = p.newPool() // A pool keeps the lists that it has decoded.
		p.snapshot.hide(gone)
	}
	return leaving
}

func (it *item) follows() bool { return it.leftAPI != gateway.APIKeyParent{} }

// noteFollower joins the two writes of an item that follows a renamed API.
func (p *preview) noteFollower(it *item) {
	if !it.follows() {
		return
	}
	if !slices.Contains(it.notes, note{text: writeplan.FollowsNote}) {
		it.note(writeplan.FollowsNote)
	}
	// A key that was just created needs a dummy key under its former API first, so its plan has no create yet.
	if it.write != Create && it.action() != Unchanged {
		return
	}
	it.write = Replace
	// The plan of the create knows nothing of the former API, where the token or key may work until this change.
	served := p.offline[it.object(string(it.leftAPI.Kind), it.leftAPI.Handle)]
	worksNow := served && it.stored != nil && isActive(it.stored) && p.endOf(it.stored) == ""
	it.plan.Resumes = !worksNow && (it.plan.Resumes || it.plan.Key != nil)
}

// isActive is false for a subscription that has ended at the gateway, whatever its spec says.
func isActive(mg managedResource) bool {
	s, ok := mg.(*v1alpha1.Subscription)
	return !ok || s.Status.AtProvider.Status == gateway.SubscriptionActive
}

// checkSoftDeletedAPI finds the Subscription or ApiKey that is not Ready after its write, because its calls get 404.
func (p *preview) checkSoftDeletedAPI(ctx context.Context, it *item) {
	api := it.parentInPlan()
	// A token or key whose access ends stays Ready.
	if api.Handle == "" || !it.writes() || it.reason != "" || p.endOf(it.mg) != "" || it.endsAccess(nil) {
		return
	}
	// The item's connection has the lists from before the later writes.
	if p.connect(ctx, it) != nil || !it.connection.IsSoftDeleted(ctx, api, true) {
		return
	}
	reason := v1alpha1.ReasonAPIMissing
	if it.plan.Key != nil {
		reason = v1alpha1.ReasonParentMissing
	}
	it.refusePart(string(reason), remedy.OnSoftDeleted(api))
}

// onSoftDeletedAPIs returns the stored resources whose token or key is on an API that the change soft-deletes.
func (d *deletions) onSoftDeletedAPIs() sets.Set[*inventory.Resource] {
	found := sets.New[*inventory.Resource]()
	for _, it := range d.pruned {
		for _, r := range d.storedByAPI[it.asParent()] {
			if it.softDeleted && it.site.has(r) {
				found.Insert(r)
			}
		}
	}
	return found
}
