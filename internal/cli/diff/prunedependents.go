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
	"fmt"
	"net/url"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/irreplaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// This file finds the objects and resources that depend on a pruned resource.

// usersOf returns the objects that block a deletion, and are not deleted themselves.
func (d *deletions) usersOf(ctx context.Context, it *item) (users []gatewayObject, err error) {
	switch kind := gateway.Kind(it.Kind); {
	case kind == gateway.KindSubscriptionPlan:
		at := it.collection(gateway.KindSubscription)
		if d.subscriptions[at] == nil {
			listed, err := it.connection.ListSubscriptions(ctx, gateway.SubscriptionFilter{})
			if err != nil {
				return nil, err
			}
			d.subscriptions[at] = map[string][]string{}
			for _, s := range listed {
				d.subscriptions[at][s.SubscriptionPlanID] = append(d.subscriptions[at][s.SubscriptionPlanID], s.ID)
			}
		}
		for _, id := range d.subscriptions[at][it.handle] {
			if !d.gone[at].Has(id) {
				users = append(users, it.object(v1alpha1.SubscriptionKind, id))
			}
		}
	case translate.Needs(kind) != nil:
		documents, err := d.documentsAt(ctx, it)
		if err != nil {
			return nil, err
		}
		for _, o := range documents {
			if translate.Needs(kind)(o, it.handle) && !d.gone[it.collection(o.Kind)].Has(o.Metadata.Name) {
				users = append(users, it.object(string(o.Kind), o.Metadata.Name))
			}
		}
	}
	callers, err := d.callersOf(ctx, it)
	return append(users, callers...), err
}

// keysOf returns the URL of a parent's keys at an item's gateway.
func (it *item) keysOf(parent gateway.APIKeyParent) string {
	return it.collection(parent.Kind) + "/" + url.PathEscape(parent.Handle) + "/api-keys"
}

// hide marks an item's object as deleted, with the subscriptions and keys that the gateway deletes with it.
func (d *deletions) hide(ctx context.Context, it *item) error {
	kind := gateway.Kind(it.Kind)
	d.deleted.Insert(it.name())
	if key := it.plan.Key; key != nil {
		d.gone.add(it.keysOf(key.Parent), it.handle)
		return nil
	}
	if kind.IsRouted() {
		it.site.readSpecs(ctx, it.connection.Client)
	}
	d.gone.add(it.collection(kind), it.handle)
	if !kind.HasCredentials() {
		return nil
	}
	var all irreplaceable.Credentials
	var err error
	if all.Subscriptions, err = irreplaceable.Subscriptions(ctx, it.connection, it.asParent()); err != nil {
		return fmt.Errorf("it would be deleted, but its subscriptions cannot be listed: %w", err)
	}
	for _, s := range all.Subscriptions {
		d.gone.add(it.collection(gateway.KindSubscription), s.ID)
	}
	if kind.HasKeys() {
		all.Keys, err = it.connection.ListAPIKeys(ctx, it.asParent())
		all.Keys = translate.WithoutPlaceholders(all.Keys)
	}
	it.Dependents = d.dependentsOf(it, all)
	for _, dependent := range it.Dependents {
		for _, owner := range d.ownersOf(it, dependent) {
			d.deleted.Insert(managedName(dependent.Kind, owner))
		}
	}
	if err != nil {
		return fmt.Errorf("it would be deleted, but its keys cannot be listed: %w", err)
	}
	return nil
}

// withoutGone returns those credentials of an item's artifact that their own pruned resources do not delete.
func (d *deletions) withoutGone(it *item, c irreplaceable.Credentials) irreplaceable.Credentials {
	subscriptions, keys := d.gone[it.collection(gateway.KindSubscription)], d.gone[it.keysOf(it.asParent())]
	return irreplaceable.Credentials{
		Subscriptions: slices.DeleteFunc(slices.Clone(c.Subscriptions), func(s gateway.Subscription) bool { return subscriptions.Has(s.ID) }),
		Keys:          slices.DeleteFunc(slices.Clone(c.Keys), func(k gateway.APIKey) bool { return keys.Has(k.Name) }),
	}
}

// dependentsOf describes credentials of an item's artifact.
func (d *deletions) dependentsOf(it *item, c irreplaceable.Credentials) (all []Dependent) {
	for _, s := range c.Subscriptions {
		all = append(all, Dependent{Kind: v1alpha1.SubscriptionKind, ID: s.ID, Application: s.ApplicationID})
	}
	for _, k := range c.Keys {
		all = append(all, Dependent{Kind: v1alpha1.ApiKeyKind, ID: k.Name})
	}
	for i := range all {
		for _, owner := range d.ownersOf(it, all[i]) {
			all[i].Resource = client.ObjectKeyFromObject(owner).String()
		}
	}
	return all
}

func (d *deletions) ownersOf(it *item, dependent Dependent) []*inventory.Resource {
	id := dependent.ID
	if dependent.Kind == v1alpha1.ApiKeyKind {
		id = inventory.KeyID(it.asParent(), id)
	}
	return slices.DeleteFunc(slices.Clone(d.stored.WithID(gateway.Kind(dependent.Kind), id)), func(r *inventory.Resource) bool { return !r.Owns || !it.site.has(r) })
}

// addAffected adds the cluster's resources that lose their parent, or that depend on a pruned resource or on
// a plan that gets another name.
func (d *deletions) addAffected() {
	if d.stored == nil {
		return
	}
	compared := sets.New[fullName]()
	for _, it := range slices.Concat(d.items, d.pruned) {
		compared.Insert(it.name())
	}
	onPruned, onRenamed := dependsOn(d.pruned), dependsOn(d.itemsWhere(func(it *item) bool {
		plan, ok := it.mg.(*v1alpha1.SubscriptionPlan)
		return ok && plan.Status.Deployed && plan.Spec.ForProvider.PlanName != plan.Status.AtProvider.PlanName
	}))
	onSoftDeleted, mayTakeOver := d.onSoftDeletedAPIs(), d.mayTakeOver()
	for _, r := range d.stored.Resources {
		name := managedName(string(r.Kind), r)
		var cause string
		switch {
		case compared.Has(name) || meta.WasDeleted(r):
			continue
		case d.deleted.Has(name) || onSoftDeleted.Has(r) || onPruned(r.Managed):
			cause = "it is not in the files, but depends on a resource that is pruned"
		case onRenamed(r.Managed):
			cause = "it is not in the files, but depends on a plan that is renamed"
		case mayTakeOver(name, r.Managed):
			cause = "it is not in the files, but names the object of a resource that is pruned"
		default:
			continue
		}
		it := d.add(name.objectName, r.Managed, r.Managed)
		it.indirect, it.cause = true, cause
	}
}

// mayTakeOver returns the test of whether a pruned resource may pass its object to a resource.
func (d *deletions) mayTakeOver() func(fullName, managedResource) bool {
	// An object has its ID in place of a name.
	objects, successors := sets.New[fullName](), sets.New[fullName]()
	for _, it := range d.pruned {
		if d.waits(it) {
			objects.Insert(nameIn(v1alpha1.Group, it.Kind, it.Namespace, it.handle))
		}
		if next := d.successors[it]; next != nil {
			successors.Insert(nameIn(v1alpha1.Group, it.Kind, it.Namespace, next.GetName()))
		}
	}
	return func(name fullName, mg managedResource) bool {
		id := successor.Claim(mg)
		return id != "" && (successors.Has(name) || objects.Has(nameIn(name.group, name.kind, name.key.Namespace, id)))
	}
}

// dependsOn returns the test of whether a resource refers to one of some items, or has its plan by name or
// by a selector. A reference to another kind of the same name passes too, which only costs a comparison.
func dependsOn(items []*item) func(managedResource) bool {
	names, namespaces, plans := sets.New[client.ObjectKey](), sets.New[string](), sets.New[string]()
	for _, it := range items {
		names.Insert(it.name().key)
		namespaces.Insert(it.Namespace)
		if id := it.mg.CommonStatus().ID; id != "" && it.Kind == v1alpha1.SubscriptionPlanKind {
			plans.Insert(id)
		}
	}
	return func(mg managedResource) (depends bool) {
		if s, ok := mg.(*v1alpha1.Subscription); ok && plans.Has(s.Status.AtProvider.SubscriptionPlanID) {
			depends = s.Spec.ForProvider.SubscriptionPlanName != nil || s.Spec.ForProvider.SubscriptionPlanIDSelector != nil
		}
		if namespaces.Has(mg.GetNamespace()) {
			eachReference(parametersOf(mg), "", func(_ string, ref fields) {
				depends = depends || names.Has(client.ObjectKey{Namespace: mg.GetNamespace(), Name: textAt(ref, "name")})
			})
		}
		return depends
	}
}
