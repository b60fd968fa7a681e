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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/irreplaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// This file predicts the deletions that wait for a successor, or for the callers of a product's API.

// waits reports whether a pruned resource stays until the other resources have been compared.
func (d *deletions) waits(it *item) bool { return len(d.users[it]) > 0 || d.successors[it] != nil }

func (d *deletions) isPruned(name fullName) bool {
	return d.byName[name] != nil && d.byName[name].Pruned
}

// successorOf returns the successor of a plan, which imports that plan itself, or nil. Without a cluster, it also
// returns the successor of any other kind but ApiKey and Certificate.
func (d *deletions) successorOf(it *item) managedResource {
	if it.Kind != v1alpha1.SubscriptionPlanKind && (d.stored != nil || it.Kind == v1alpha1.ApiKeyKind || it.Kind == v1alpha1.CertificateKind) {
		return nil
	}
	if d.claims[it.Kind] == nil {
		d.claims[it.Kind] = map[string][]managedResource{}
		for _, o := range d.overlay.table(reflect.TypeOf(it.mg)).List() {
			if mg, _ := o.(managedResource); !d.isPruned(managedName(it.Kind, mg)) {
				id := successor.Claim(mg)
				d.claims[it.Kind][id] = append(d.claims[it.Kind][id], mg)
			}
		}
	}
	next, _ := successor.Choose(it.mg, it.handle, d.claims[it.Kind][it.handle], func(managedResource) string { return it.handle })
	return next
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
