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
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// deletions predict what the pruned resources do at their gateways. Most go before the other resources
// are compared, since they free names and routes. One whose object is in use waits for those resources.
type deletions struct {
	*preview

	pruned []*item
	// gone has the deleted objects that the snapshot has yet to hide.
	gone hidden
	// users keep the object of a pruned resource at the gateway.
	users map[*item][]gatewayObject
	// stays says why a pruned artifact is soft-deleted, unless a successor takes it over.
	stays map[*item]string
	// successors take over the object of a pruned resource. claims has the candidates by kind and ID, and namesakes
	// by kind, display name and version.
	successors        map[*item]managedResource
	claims, namesakes map[string]map[string][]managedResource
	// byName has all items, and heirs those that a pruned resource hands over to.
	byName    map[fullName]*item
	handovers map[*item]handedOver
	// late are the successors that reach the cluster only after the deletions.
	late []managedResource
	// documents and subscriptions are read once for each gateway.
	documents     map[string][]gateway.Document
	subscriptions map[string]map[string][]string
}

// A gatewayObject is an object at one gateway.
type gatewayObject struct{ endpoint, kind, id string }

func (it *item) object(kind, id string) gatewayObject {
	return gatewayObject{it.connection.Location().String(), kind, id}
}

func (it *item) name() fullName { return nameIn(v1alpha1.Group, it.Kind, it.Namespace, it.Name) }

// startDeletions takes the pruned resources out of the items, and hides what they delete at once.
func (p *preview) startDeletions(ctx context.Context) *deletions {
	d := &deletions{preview: p, gone: hidden{}, users: map[*item][]gatewayObject{}, documents: map[string][]gateway.Document{}, subscriptions: map[string]map[string][]string{}}
	d.successors, d.claims = map[*item]managedResource{}, map[string]map[string][]managedResource{}
	d.stays, d.namesakes = map[*item]string{}, map[string]map[string][]managedResource{}
	d.byName, d.handovers = map[fullName]*item{}, map[*item]handedOver{}
	p.items = slices.DeleteFunc(p.items, func(it *item) bool {
		if !it.Pruned || d.byName[it.name()] == nil {
			d.byName[it.name()] = it
		}
		if it.Pruned {
			d.pruned = append(d.pruned, it)
		}
		return it.Pruned
	})
	if d.handOverDeleted(ctx); len(d.pruned) == 0 {
		d.addAffected()
		return d
	}
	for _, it := range d.pruned {
		if stored := d.overlay.get(it.mg, it.name().key); stored != nil && d.isPruned(it.name()) && !*it.mg.CommonStatus().Deployed {
			// A resource that is pruned too succeeds nobody.
			deleted := deepCopy(stored)
			deleted.SetDeletionTimestamp(new(metav1.Now()))
			d.overlay.put(deleted)
		}
	}
	// An object's users come before it.
	slices.SortStableFunc(d.pruned, func(a, b *item) int { return cmp.Compare(b.stage, a.stage) })
	progress := p.env.Log.Progress("Comparing the deletions", len(d.pruned))
	defer progress.End()
	for _, it := range d.pruned {
		if err := d.start(ctx, it); err != nil {
			p.explain(it, err)
		}
		progress.Step()
	}
	for _, next := range d.late {
		d.overlay.put(next)
	}
	for _, it := range d.pruned {
		if !d.waits(it) && (it.action() == Delete || it.action() == Unchanged) {
			d.removeResource(it)
		}
	}
	d.addAffected()
	d.showGone()
	return d
}

// removeResource takes a pruned resource out of the cluster, unless a new resource has its name.
func (d *deletions) removeResource(it *item) {
	if stored := d.overlay.get(it.mg, it.name().key); stored != nil && stored.GetUID() == it.mg.GetUID() {
		_ = d.overlay.table(reflect.TypeOf(stored)).Delete(stored) // It fails only for a value without metadata.
	}
}

// showGone makes the gateways answer as after the deletions since its last call.
func (d *deletions) showGone() {
	// A pool keeps the lists that it has decoded.
	d.options.Gateways = d.newPool()
	d.snapshot.hide(d.gone)
	d.gone = hidden{}
	d.showEdits()
}

func (d *deletions) start(ctx context.Context, it *item) (err error) {
	switch {
	case isPaused(it.mg):
		it.problem = Refused
		it.note("it is paused, so its deletion waits until the pause ends")
		return nil
	case !policiesOf(it.mg).ShouldDelete():
		if passed, err := d.handOver(ctx, it); passed || err != nil {
			return err
		}
		it.write = Unchanged
		it.note("it is pruned, but spec.managementPolicies lacks Delete, so its object stays in force at the gateway")
		d.removeResource(it) // A subscription or key then has no owner, which matters for the deletion of its API.
		return nil
	case progress.FinalizerWait(it.mg) != "" && withdrawal.Judge(it.mg, d.options.Clock.Now()).Pending != "":
		// The resource was deleted earlier. Pruning its manifest looks like the end of its access, and changes nothing.
		it.problem = Refused
		it.note(noEffect + ": " + progress.FinalizerWait(it.mg) + "; " + progress.FinalizerAdvice)
		return nil
	}
	if err := d.connect(ctx, it); err != nil {
		return err
	}
	if passed, err := d.handOver(ctx, it); passed || err != nil {
		return err
	}
	it.mg = deepCopy(it.mg)
	it.mg.SetDeletionTimestamp(new(metav1.Now()))
	owns := d.observeDeleted
	if d.stored == nil {
		owns = d.assumeOwned
	}
	exists, err := owns(ctx, it)
	if err != nil {
		return err
	}
	if d.freeConnectionSecret(ctx, it); !exists {
		it.write = Unchanged
		it.note("it is pruned, but owns no object at the gateway")
		return nil
	}
	if it.write = Delete; it.handle == "" {
		return nil
	}
	d.successors[it] = d.successorOf(it)
	if d.successors[it] != nil && d.stored == nil {
		// Without the resource's records, the successor's controller cannot be asked about the handover.
		it.write = Unchanged
		it.note(fmt.Sprintf("it is pruned, and its object passes to %s %s/%s", it.Kind, it.Namespace, d.successors[it].GetName()))
		delete(d.successors, it)
		return nil
	}
	if d.users[it], err = d.usersOf(ctx, it); err != nil {
		return err
	}
	if d.stays[it] = d.whyItStays(ctx, it); d.stays[it] != "" && d.stored != nil {
		if next := d.namesakeOf(it); next != nil {
			delete(d.users, it)
			d.apply(it, lifecycle.Handover(it.mg, next))
			return nil
		}
	}
	if !d.waits(it) {
		return d.delete(ctx, it)
	}
	// A successor takes the object from a resource that is being deleted.
	if stored := d.overlay.get(it.mg, it.name().key); stored == nil || stored.GetUID() == it.mg.GetUID() {
		d.overlay.put(it.mg)
	}
	return nil
}

// delete predicts the end of a deletion that nothing holds up.
func (d *deletions) delete(ctx context.Context, it *item) error {
	switch why := d.stays[it]; {
	case why != "" && gateway.Kind(it.Kind).IsRouted():
		return d.softDelete(ctx, it, why)
	case why != "":
		it.softDeleted = true
		it.note("it stays at the gateway, because " + why)
		return nil
	}
	if s := it.plan.Subscription; s != nil && s.LeftAs != "" {
		it.softDeleted = true
		it.note("it is soft-deleted, because the provider has never had its token: its subscription stays at the gateway as "+s.LeftAs, remedy.LeftSubscription(it.handle))
		return nil
	}
	return d.hide(ctx, it)
}

// observeDeleted asks the controller whether a deleted resource has an object to delete.
func (d *deletions) observeDeleted(ctx context.Context, it *item) (bool, error) {
	_, err := d.ask(ctx, it, deepCopy(it.mg))
	for _, s := range it.plan.Steps {
		if s.Reason == writeplan.ResourceDeleted {
			it.note(s.Notes...)
		}
	}
	return it.plan.Has(writeplan.Delete), err
}

// assumeOwned stands in for observeDeleted where no cluster has the resource's records.
func (d *deletions) assumeOwned(ctx context.Context, it *item) (exists bool, err error) {
	it.handle, exists = cmp.Or(meta.GetExternalName(it.mg), it.Name), true
	if mg, ok := it.mg.(*v1alpha1.SubscriptionPlan); ok {
		it.handle, err = it.connection.ObservePlanID(ctx, connection.ReadOptions{}, mg.Spec.ForProvider.PlanName)
		exists = it.handle != ""
	} else if kind := gateway.Kind(it.Kind); kind.IsRouted() || kind == gateway.KindLLMProviderTemplate {
		var documents []gateway.Document
		documents, err = d.documentsAt(ctx, it)
		exists = slices.ContainsFunc(documents, func(o gateway.Document) bool { return o.Kind == kind && o.Metadata.Name == it.handle })
	}
	if exists {
		it.note("without a cluster, it is taken to own its object")
	}
	return exists, err
}

func (d *deletions) documentsAt(ctx context.Context, it *item) (documents []gateway.Document, err error) {
	at := it.connection.Location().String()
	if documents = d.documents[at]; documents == nil {
		documents, err = it.connection.ListDocuments(ctx)
		d.documents[at] = documents
	}
	return documents, err
}

// collection returns the URL of a kind's list at an item's gateway.
func (it *item) collection(kind gateway.Kind) string {
	return it.connection.Location().String() + "/" + kind.Path()
}

// maintain shows the later stages the updates of the pruned resources whose deletion waits. Such a resource still
// follows its inputs: an LLM provider follows its template, and its proxies follow that provider.
func (d *deletions) maintain(ctx context.Context, stage int) {
	for _, it := range d.pruned {
		stored := d.overlay.get(it.mg, it.name().key)
		if it.stage != stage || !d.waits(it) || stored == nil || stored.GetUID() != it.mg.GetUID() {
			continue
		}
		live := *it
		live.mg = deepCopy(it.mg)
		live.mg.SetDeletionTimestamp(nil)
		err := d.observe(ctx, &live)
		if a := live.routes(); a != nil && len(a.Opened) > 0 {
			live.result = nil // A deleted resource grants no new access, so the provider holds this update back.
		} else if err == nil && live.action() == Update {
			d.settle(ctx, []*item{&live}) // An earlier edit may still want a name or a route that is taken.
		}
		if live.action() == Update && live.result != nil {
			stored = live.result.Resource
			stored.SetDeletionTimestamp(it.mg.GetDeletionTimestamp())
		}
		d.overlay.put(stored) // Observe has put the copy there that is not deleted.
	}
}

// holders returns the item of each object at the gateways.
func (d *deletions) holders() map[gatewayObject]*item {
	holders := map[gatewayObject]*item{}
	for _, it := range slices.Concat(d.pruned, d.items) {
		switch {
		case it.connection == nil, it.action() == Conflict, it.action() == Unknown:
		case it.Kind == v1alpha1.SubscriptionKind && it.stored != nil:
			holders[it.object(it.Kind, cmp.Or(it.stored.CommonStatus().ID, it.handle))] = it
		case it.plan.Key != nil && it.handle != "":
			// A key's name is unique only among the keys of its parent.
			holders[it.object(it.Kind, inventory.KeyID(it.plan.Key.Parent, it.handle))] = it
		case it.handle != "":
			holders[it.object(it.Kind, it.handle)] = it
		}
	}
	return holders
}

// proceed ends the deletions whose users have left, or whose object has passed to another resource. It
// reports whether a resource has left the cluster.
func (d *deletions) proceed(ctx context.Context) bool {
	var left []*item
	holders := d.holders()
	for _, it := range d.pruned {
		if !d.waits(it) {
			continue
		}
		switch successor, forLeftovers := holders[it.object(it.Kind, it.handle)], d.whyLeftoversKeep(ctx, it, holders); {
		case successor != it && successor.isDecided() && successor.plan.Has(writeplan.Adopt):
			it.write, it.problem = Unchanged, ""
			it.note("it is pruned, and its object passes to " + successor.String())
		case d.successors[it] != nil, forLeftovers == "" && len(d.staying(it, holders)) > 0:
			it.problem, it.partlyRefused = Refused, false
			continue
		case forLeftovers != "" && it.Kind == v1alpha1.LlmProviderKind && withdrawal.DeletesCredentials(it.mg):
			// A soft delete would keep the keys that the user has asked to end. The LLM provider is undeployed while it
			// waits, so --fail-on delete must fail too.
			it.problem, it.partlyRefused = "", true
			continue
		default:
			it.problem, it.partlyRefused = "", false
			if d.stays[it] = cmp.Or(forLeftovers, d.stays[it]); d.stays[it] == "" {
				d.release(it)
			}
			if err := d.delete(ctx, it); err != nil {
				d.explain(it, err)
			}
		}
		delete(d.users, it)
		delete(d.successors, it)
		d.removeResource(it)
		left = append(left, it)
	}
	if len(left) == 0 {
		return false
	}
	if slices.ContainsFunc(left, func(it *item) bool { return it.softDeleted }) {
		d.addAffected()
	}
	d.showGone()
	onLeft := dependsOn(left)
	for _, it := range d.itemsWhere(func(it *item) bool { return it.writes() && it.reason == "" && onLeft(it.mg) }) {
		d.checkReferences(ctx, it)
	}
	return true
}

// release frees the name and the routes of an object that is deleted after the other resources have read them.
func (d *deletions) release(it *item) {
	s := it.site
	maps.DeleteFunc(d.taken, func(c claim, holder string) bool {
		return c.site == s && c.kind == it.Kind && holder == atGateway(it.handle)
	})
	delete(s.routes, routing.ID{Kind: gateway.Kind(it.Kind), Handle: it.handle})
	s.plans = slices.DeleteFunc(s.plans, func(plan gateway.SubscriptionPlan) bool { return plan.ID == it.handle })
	s.secrets = nil
}

// checkReferences is for an item whose write went ahead while a pruned resource was still in the cluster. It
// records a reference that no longer resolves.
func (d *deletions) checkReferences(ctx context.Context, it *item) {
	err := d.observeAgain(ctx, it)
	if problem, ok := errors.AsType[*rules.Problem](err); ok && strings.HasSuffix(string(problem.Reason), "Missing") {
		it.refusePart(string(problem.Reason), problem.Message)
	}
}

// staying names the users of a pruned resource's object that do not leave it, and the resources that begin to use it.
func (d *deletions) staying(it *item, holders map[gatewayObject]*item) (names []string) {
	for _, user := range d.users[it] {
		if holder := holders[user]; holder == nil {
			names = append(names, fmt.Sprintf("the %s %q at the gateway", user.kind, user.id))
		} else if !holder.leaves(it) {
			names = append(names, holder.String())
		}
	}
	for _, other := range d.items {
		if other.writes() && other.site == it.site && other.uses(it) {
			names = append(names, other.String())
		}
	}
	return names
}

// finish explains the deletions that still wait, and those that another resource undoes.
func (d *deletions) finish(ctx context.Context) {
	holders, creators := d.holders(), map[gatewayObject]*item{}
	for _, it := range d.items {
		if it.action() == Create && it.routes() != nil {
			creators[it.object(it.Kind, it.plan.ID)] = it
		}
	}
	d.noteKeptSuspensions()
	for _, it := range d.pruned {
		switch {
		case d.successors[it] != nil:
			it.note(fmt.Sprintf("its deletion waits until %s %s/%s can take its object over", it.Kind, it.Namespace, d.successors[it].GetName()))
		case len(d.users[it]) > 0 && it.partlyRefused:
			it.note("it is undeployed, and its deletion waits while an LLM proxy uses it" + remedy.SoftDeletedUsers(d.softDeletedUsers(ctx, it, holders)))
		case len(d.users[it]) > 0 && d.mayLeave(it, holders):
			// The resource is pruned whatever the value, so --fail-on delete must still fail.
			it.doubt.problem = true
			it.note("its deletion waits if a resource with an unknown value still uses it")
		case len(d.users[it]) > 0 && it.Kind == v1alpha1.RestApiKind:
			it.note("its deletion waits while it is used by " + firstOf(d.staying(it, holders)) + "; " + remedy.KeptAPI(it.mg, it.handle))
		case len(d.users[it]) > 0:
			it.note("its deletion waits while it is used by " + firstOf(d.staying(it, holders)) + "; restore it, or change them too")
		case it.action() == Delete && creators[it.object(it.Kind, it.handle)] != nil:
			it.note(creators[it.object(it.Kind, it.handle)].String() + " creates it again, and calls fail meanwhile")
		}
	}
}

// writes reports whether the gateway is predicted to accept a create, an update or a replacement.
func (it *item) writes() bool {
	return slices.Contains([]Action{Create, Update, Replace}, it.action())
}

// uses reports whether an item's write names another item's object.
func (it *item) uses(used *item) bool {
	if s := it.plan.Subscription; s != nil {
		return used.Kind == v1alpha1.SubscriptionPlanKind && s.NewPlan == used.handle
	}
	needs := translate.Needs(gateway.Kind(used.Kind))
	return needs != nil && it.result != nil && it.result.Document != nil && needs(*it.result.Document, used.handle)
}

// leaves reports whether the predicted write makes a user stop using another item's object.
func (it *item) leaves(used *item) bool {
	switch {
	case it.follows():
		return true
	case !it.writes(), used.Kind == v1alpha1.RestApiKind, it.Kind == v1alpha1.ApiKeyKind: // No update moves a subscription or key to another API.
		staysUndeployed := it.softDeleted || it.Pruned && it.partlyRefused
		return it.action() == Delete && !staysUndeployed
	case it.result != nil && it.result.Document != nil:
		return !it.uses(used)
	}
	return slices.ContainsFunc(it.Changes, func(c Change) bool { return c.Path == pathPlanID })
}
