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
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/irreplaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// This file predicts the deletions that wait for a successor, or for the callers of a product's API.

// waits reports whether a pruned resource stays until the other resources have been compared.
func (d *deletions) waits(it *item) bool { return len(d.users[it]) > 0 || d.successors[it] != nil }

func (d *deletions) isPruned(name fullName) bool {
	return slices.ContainsFunc(d.pruned, func(it *item) bool { return it.name() == name })
}

// successorOf returns the resource that takes over a pruned resource's object, or nil.
func (d *deletions) successorOf(it *item) managedResource {
	if s := it.plan.Subscription; s != nil {
		// A Subscription's successor must fit in more than the ID, which only its controller can tell.
		name := nameIn(v1alpha1.Group, it.Kind, it.Namespace, s.Successor)
		if s.Successor == "" || d.isPruned(name) {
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
		if successor.Follows(next, it.mg, it.handle) && !d.isPruned(managedName(it.Kind, next)) {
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

// callersOf returns the subscriptions and keys that a product's kept API waits for.
func (d *deletions) callersOf(ctx context.Context, it *item) (users []gatewayObject, err error) {
	if !it.isKeptAPI() {
		return nil, nil
	}
	callers, err := irreplaceable.List(ctx, it.connection, it.asParent())
	callers = d.withoutGone(it, callers)
	for _, s := range callers.Subscriptions {
		users = append(users, it.object(v1alpha1.SubscriptionKind, s.ID))
	}
	for _, k := range callers.Keys {
		users = append(users, it.object(v1alpha1.ApiKeyKind, inventory.KeyID(it.asParent(), k.Name)))
	}
	return users, err
}

func (it *item) isKeptAPI() bool { return it.Kind == v1alpha1.RestApiKind && withdrawal.IsKept(it.mg) }
