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
	"maps"
	"reflect"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/irreplaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// This file predicts the soft delete, which undeploys a pruned artifact and leaves it at the gateway.

func (it *item) asParent() gateway.APIKeyParent {
	return gateway.APIKeyParent{Kind: gateway.Kind(it.Kind), Handle: it.handle}
}

// whyItStays returns the reason for which the credentials of a pruned artifact keep it at the gateway, or "". It
// also returns "" if only the provider can tell. The result then lists all that a deletion may take along.
func (d *deletions) whyItStays(ctx context.Context, it *item) string {
	parent := it.asParent()
	if !parent.Kind.HasCredentials() || withdrawal.DeletesCredentials(it.mg) || it.isKeptAPI() {
		return ""
	}
	finder := irreplaceable.Finder{Kube: d.overlay, Cache: d.overlay, Gateway: it.connection, Endpoint: it.mg.CommonStatus().Endpoint, Now: d.options.Clock.Now()}
	found, err := finder.Find(ctx, parent)
	lost := d.withoutGone(it, found.Lost)
	switch seesAllOwners := d.stored != nil && d.stored.OnlyNamespace == ""; {
	case gateway.IsHidden(err):
		return "this login to the gateway may not list its subscriptions or keys, and a provider with the same role cannot tell what a deletion would destroy"
	case err == nil && lost.IsEmpty():
	case err == nil && seesAllOwners:
		var names []string
		for _, dependent := range d.dependentsOf(it, lost) {
			names = append(names, dependent.String())
		}
		return "a deletion would destroy what nobody can create again: " + firstOf(names)
	case !d.withoutGone(it, found.All).IsEmpty():
		it.note("if it has a token or key that no resource can create again, it is soft-deleted instead: it is undeployed, and keeps its subscriptions and keys")
	}
	return ""
}

// namesakeOf returns the resource that inherits the handle of a pruned artifact by its display name and version, or nil.
func (d *deletions) namesakeOf(it *item) managedResource {
	if d.namesakes[it.Kind] == nil {
		d.namesakes[it.Kind] = map[string][]managedResource{}
		for _, o := range d.overlay.table(reflect.TypeOf(it.mg)).List() {
			if mg, _ := o.(managedResource); successor.MayInheritHandle(mg) && !d.isPruned(managedName(it.Kind, mg)) {
				spec := parametersOf(mg)
				name := textAt(spec, "displayName") + "/" + textAt(spec, "version")
				d.namesakes[it.Kind][name] = append(d.namesakes[it.Kind][name], mg)
			}
		}
	}
	for _, name := range successor.UniqueNames(it.mg) {
		if next, found := successor.Choose(it.mg, name, d.namesakes[it.Kind][name], func(managedResource) string { return name }); found {
			return next
		}
	}
	return nil
}

// softDelete marks an item's artifact as soft-deleted. It keeps its name, its subscriptions and its keys.
func (d *deletions) softDelete(ctx context.Context, it *item, why string) error {
	api := it.asParent()
	artifact, err := it.connection.GetArtifact(ctx, api.Kind, api.Handle)
	if err != nil {
		return fmt.Errorf("it would be soft-deleted, but cannot be read: %w", err)
	}
	it.site.readSpecs(ctx, it.connection.Client)
	d.offline[it.object(it.Kind, it.handle)] = artifact.Routed().Deployed

	// The private host frees the routes. Without the management policy Update, nothing would move the artifact back.
	host := ""
	if policiesOf(it.mg).ShouldUpdate() {
		host = translate.NewPrivateHost()
	}
	owner := record.Owner{Cluster: d.options.ClusterID, Namespace: it.Namespace, Name: it.Name}
	marked := translate.MarkSoftDeleted(gateway.RestAPI{Metadata: artifact.Metadata}, translate.SoftDeletion{Owner: owner.String(), Address: translate.AddressInSpec(it.mg)}) // All kinds have the same metadata.
	after := gateway.AnyArtifact{Metadata: marked.Metadata, Spec: gateway.Undeployed(artifact.Spec, host)}
	d.edits.add(it.collection(api.Kind), api.Handle, edit{annotations: after.Metadata.Annotations, undeployed: after.Spec})
	if routed := after.Routed(); it.site.routes != nil {
		it.site.routes[routing.IDOf(routed)] = routed
	}

	it.softDeleted = true
	it.note("it is soft-deleted, because "+why, "its calls get 404, and it stays at the gateway, where its displayName and version remain taken",
		remedy.RestoreSoftDeleted(api), remedy.DeleteSoftDeleted(api))
	return nil
}

// showReturn removes the mark from a soft-deleted artifact that an item's write brings back.
func (p *preview) showReturn(it *item) {
	a := it.routes()
	if a == nil || a.Before == nil || !translate.IsSoftDeleted(*a.Before) {
		return
	}
	annotations := maps.Clone(a.Before.Metadata.Annotations)
	delete(annotations, v1alpha1.AnnotationSoftDeleted)
	delete(annotations, v1alpha1.AnnotationFormerAddress)
	p.edits.add(it.collection(a.After.Kind), it.handle, edit{annotations: annotations})
}

// softDeletedUsers returns the soft-deleted artifacts that go on using a pruned resource's object.
func (d *deletions) softDeletedUsers(ctx context.Context, it *item, holders map[gatewayObject]*item) (apis []gateway.APIKeyParent) {
	// The item's connection has the lists from before the predicted writes.
	if d.connect(ctx, it) != nil {
		return nil
	}
	for _, user := range d.users[it] {
		api, stays := gateway.APIKeyParent{Kind: gateway.Kind(user.kind), Handle: user.id}, holders[user] == nil || !holders[user].leaves(it)
		if api.Kind.HasCredentials() && stays && it.connection.IsSoftDeleted(ctx, api, true) {
			apis = append(apis, api)
		}
	}
	return apis
}

// whyLeftoversKeep returns the reason for which a pruned resource leaves its object at the gateway, if only leftovers use
// that object. Otherwise it returns "".
func (d *deletions) whyLeftoversKeep(ctx context.Context, it *item, holders map[gatewayObject]*item) string {
	staying := d.staying(it, holders)
	var names []string
	for _, api := range d.softDeletedUsers(ctx, it, holders) {
		names = append(names, fmt.Sprintf("%q", api.Handle))
	}
	switch {
	case len(staying) == 0, len(names)+d.countLeftSubscriptions(ctx, it, holders) < len(staying):
		return ""
	case it.Kind == v1alpha1.LlmProviderKind:
		return "the gateway cannot delete it while a soft-deleted LLM proxy uses it: " + firstOf(names)
	case it.Kind == v1alpha1.RestApiKind:
		return "a deletion would destroy what nobody can create again: " + firstOf(staying)
	}
	return remedy.UsedByLeftovers
}

// countLeftSubscriptions counts the subscriptions without a resource that use a pruned resource's object, if all are leftovers.
func (d *deletions) countLeftSubscriptions(ctx context.Context, it *item, holders map[gatewayObject]*item) int {
	if it.Kind != v1alpha1.SubscriptionPlanKind && it.Kind != v1alpha1.RestApiKind {
		return 0
	}
	// isSuspended has each subscription that is without a resource after the change.
	isSuspended := map[string]bool{}
	for _, user := range d.users[it] {
		switch holder := holders[user]; {
		case user.kind != v1alpha1.SubscriptionKind:
		case holder != nil && holder.softDeleted:
			isSuspended[user.id] = true
		case holder == nil, holder.Pruned && holder.action() == Unchanged: // Such a resource orphans it.
			isSuspended[user.id] = false
		}
	}
	if len(isSuspended) == 0 {
		return 0 // This spares each pruned plan a pass over all subscriptions.
	}
	listed, _ := it.connection.ListSubscriptions(ctx, gateway.SubscriptionFilter{}) // After a failure, the deletion waits.
	var unowned []gateway.Subscription
	for _, s := range listed {
		if suspended, ok := isSuspended[s.ID]; ok {
			if suspended {
				s.Status = gateway.SubscriptionInactive
			}
			unowned = append(unowned, s)
		}
	}
	if left, _ := irreplaceable.AreLeftovers(ctx, d.overlay, it.connection, unowned); !left {
		return 0
	}
	return len(unowned)
}
