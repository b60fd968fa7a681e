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
	"encoding/json"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/irreplaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// This file predicts the deletions that wait for a successor, or for an artifact's subscriptions and keys.

// waits reports whether a pruned resource stays until the other resources have been compared.
func (d *deletions) waits(it *item) bool { return len(d.users[it]) > 0 || d.successors[it] != nil }

// successorOf returns the resource that takes over a pruned resource's object, or nil.
func (d *deletions) successorOf(it *item) managedResource {
	if s := it.plan.Subscription; s != nil {
		// A Subscription's successor must fit in more than the ID, which only its controller can tell.
		name := nameIn(v1alpha1.Group, it.Kind, it.Namespace, s.Successor)
		if s.Successor == "" || slices.ContainsFunc(d.pruned, func(p *item) bool { return p.name() == name }) {
			return nil
		}
		next, _ := d.overlay.get(it.mg, name.key).(managedResource)
		return next
	}
	if !it.hasNameOrRoute() && !slices.Contains([]string{v1alpha1.ManagedSecretKind, v1alpha1.LlmProviderTemplateKind, v1alpha1.SubscriptionKind}, it.Kind) {
		return nil
	}
	if d.claims[it.Kind] == nil {
		d.claims[it.Kind] = map[string][]managedResource{}
		for _, o := range d.overlay.table(reflect.TypeOf(it.mg)).List() {
			mg, _ := o.(managedResource)
			id := successor.Claim(mg)
			d.claims[it.Kind][id] = append(d.claims[it.Kind][id], mg)
		}
	}
	for _, next := range d.claims[it.Kind][it.handle] {
		isPruned := func(p *item) bool { return p.name() == managedName(it.Kind, next) }
		if successor.Follows(next, it.mg, it.handle) && !slices.ContainsFunc(d.pruned, isPruned) {
			return next
		}
	}
	return nil
}

// passConnectionSecret gives a pruned resource's connection Secret to its successor, or to the resource of its kind
// that names that Secret. That resource gets the Secret with the deletion, or writes it anew, and so is not refused.
func (d *deletions) passConnectionSecret(ctx context.Context, it *item) {
	name, heir := connectionsecret.Name(it.mg), d.successors[it]
	if name == "" {
		return
	}
	for _, next := range d.items {
		if heir == nil && next.Kind == it.Kind && next.Namespace == it.Namespace && connectionsecret.NameInSpec(next.mg) == name {
			heir = next.mg
		}
	}
	if heir == nil {
		return
	}
	// The comparison of that resource reports a failed read.
	if s, _ := connectionsecret.Read(ctx, d.overlay, it.mg); s != nil && metav1.IsControlledBy(s, it.mg) {
		s.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(heir, v1alpha1.SchemeGroupVersion.WithKind(it.Kind))}
		d.overlay.put(s)
	}
}

// suspendedBy returns the ApiKeys that get the suspension of a pruned ApiKey.
func (d *deletions) suspendedBy(it *item) []*item {
	if it.plan.Key == nil || len(it.plan.Key.Suspends) == 0 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(d.items), func(next *item) bool {
		return next.Kind != it.Kind || next.Namespace != it.Namespace || !slices.Contains(it.plan.Key.Suspends, next.Name)
	})
}

func (d *deletions) passSuspension(it *item) {
	for _, next := range d.suspendedBy(it) {
		if key, ok := next.mg.(*v1alpha1.ApiKey); ok {
			key.Spec.Suspended = true
		}
	}
}

// callersOf returns the subscriptions and keys that an artifact's deletion waits for, and that are not deleted themselves.
func (d *deletions) callersOf(ctx context.Context, it *item) (users []gatewayObject, err error) {
	var callers irreplaceable.Credentials
	parent := gateway.APIKeyParent{Kind: gateway.Kind(it.Kind), Handle: it.handle}
	switch {
	case !parent.Kind.HasKeys(), withdrawal.DeletesCredentials(it.mg):
	case it.isKeptAPI():
		callers, err = irreplaceable.List(ctx, it.connection, parent)
	default:
		callers = d.irreplaceableOf(ctx, it, parent)
	}
	for _, s := range callers.Subscriptions {
		if !d.gone[it.collection(gateway.KindSubscription)].Has(s.ID) {
			users = append(users, it.object(v1alpha1.SubscriptionKind, s.ID))
		}
	}
	for _, k := range callers.Keys {
		if !d.gone[it.keysOf(parent)].Has(k.Name) {
			users = append(users, it.object(v1alpha1.ApiKeyKind, inventory.KeyID(parent, k.Name)))
		}
	}
	return users, err
}

// irreplaceableOf returns nothing if it cannot tell. The result then lists all that the deletion may take along.
func (d *deletions) irreplaceableOf(ctx context.Context, it *item, parent gateway.APIKeyParent) irreplaceable.Credentials {
	finder := irreplaceable.Finder{Kube: d.overlay, Cache: d.overlay, Gateway: it.connection, Endpoint: it.mg.CommonStatus().Endpoint, Now: d.options.Clock.Now()}
	found, err := finder.Find(ctx, parent)
	all, lost := found.All, found.Lost
	if seesAllOwners := d.stored != nil && d.stored.OnlyNamespace == ""; err == nil && (seesAllOwners || lost.IsEmpty()) {
		return lost
	}
	if !all.IsEmpty() {
		it.note("if it has a token or key that no resource can create again, it is only undeployed, and its deletion waits")
	}
	return irreplaceable.Credentials{}
}

func (it *item) isKeptAPI() bool { return it.Kind == v1alpha1.RestApiKind && withdrawal.IsKept(it.mg) }

// goesOffline reports whether a pruned artifact is undeployed while its deletion waits. That is so unless it goes on
// serving a successor, the callers of a product, or an LLM proxy.
func (d *deletions) goesOffline(it *item, holders map[gatewayObject]*item) bool {
	serves := func(user gatewayObject) bool {
		holder := holders[user]
		return user.kind == v1alpha1.LlmProxyKind && (holder == nil || !holder.Pruned && !holder.leaves(it) || holder.Pruned && holder.action() != Delete)
	}
	return gateway.Kind(it.Kind).HasKeys() && d.successors[it] == nil && !it.isKeptAPI() && !slices.ContainsFunc(d.users[it], serves)
}

func (d *deletions) noteOffline(it *item, holders map[gatewayObject]*item) {
	const waits = "its calls end, but its deletion waits"
	staying := firstOf(d.staying(it, holders))
	if !slices.ContainsFunc(d.users[it], func(user gatewayObject) bool { return user.kind != v1alpha1.LlmProxyKind }) {
		it.note(waits + " for that of " + staying)
		return
	}
	it.note(waits + ", because it would destroy what nobody can create again: " + staying + "; " + remedy.RestoreSoftDeleted(gateway.APIKeyParent{Kind: gateway.Kind(it.Kind), Handle: it.handle}))
}

func undeploy(mg managedResource) {
	_ = json.Unmarshal([]byte(`{"spec": {"forProvider": {"deploymentState": "undeployed"}}}`), mg) // Each artifact has the field.
}
