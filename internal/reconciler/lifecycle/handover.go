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

package lifecycle

import (
	"context"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlevent "sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// A resource that is renamed in Git is applied under its new name, and then pruned under its old name. If both name
// the same object, the old resource hands that object over in place of deleting it: see package successor.

const (
	// indexClaims finds resources by the result of successor.Claim.
	indexClaims = "lifecycle.claims"
	// indexNames finds a deleted artifact's resource by the unique name at the gateway, and a resource that may inherit a
	// handle by the unique name in its spec.
	indexNames = "lifecycle.names"
)

// nameOf returns the key of a resource in indexNames, or "".
func (d *Definition[M]) nameOf(mg M) string {
	switch {
	case !gateway.Kind(d.GroupVersionKind.Kind).HasCredentials():
		return ""
	case meta.WasDeleted(mg):
		return d.Status(mg).Name
	case successor.MayInheritHandle(mg):
		return d.Name(mg)
	}
	return ""
}

// findSuccessor returns the successor of a deleted resource, or false. If byName is true, a resource with the same
// display name and version is linked too.
func (d *Definition[M]) findSuccessor(ctx context.Context, kube client.Reader, mg M, id string, byName bool) (next M, found bool, _ error) {
	owners, err := d.list(ctx, kube, indexOwns, id)
	if i := slices.IndexFunc(owners, func(o M) bool { return successor.HasTaken(o, mg) }); i >= 0 {
		return owners[i], true, nil
	} else if err != nil {
		return next, false, err
	}
	candidates, err := d.list(ctx, kube, indexClaims, id)
	if next, found = successor.Choose(mg, id, candidates, func(o M) string { return successor.Claim(o) }); found || !byName || err != nil {
		return next, found, err
	}
	deleted, _ := resource.Managed(mg).(v1alpha1.Managed)
	for _, name := range successor.UniqueNames(deleted) {
		candidates, err = d.list(ctx, kube, indexNames, name)
		if next, found = successor.Choose(mg, name, candidates, d.nameOf); found || err != nil {
			break
		}
	}
	return next, found, err
}

// findHandover returns the hand-over of the object in a deleted resource's status, or nil.
func (d *Definition[M]) findHandover(ctx context.Context, kube client.Reader, mg M, byName bool) (*writeplan.Handover, error) {
	status := d.Status(mg)
	if !*status.Deployed {
		return nil, nil //nolint:nilnil // There is no hand-over.
	}
	found, ok, err := d.findSuccessor(ctx, kube, mg, status.ID, byName)
	if !ok || err != nil {
		return nil, err
	}
	next, _ := resource.Managed(found).(v1alpha1.Managed)
	old, _ := resource.Managed(mg).(v1alpha1.Managed)
	return Handover(old, next), nil
}

// Handover returns the hand-over of an object with a handle.
func Handover(old, next v1alpha1.Managed) *writeplan.Handover {
	h := successor.New(next)
	successor.PassObject(h, old)
	_, hasKeys := old.(v1alpha1.KeyParent)
	_, hasSubscriptions := old.(v1alpha1.SubscribedAPI)
	if (hasKeys || hasSubscriptions) && meta.GetExternalName(next) != "" && old.CommonStatus().ID != old.GetName() {
		names := successor.UniqueNames(old)
		meta.AddAnnotations(h.After, map[string]string{v1alpha1.AnnotationFormerName: names[len(names)-1]})
	}
	if mayHaveCompanions(old) {
		// The object uses the old resource's secrets until the successor has updated it.
		SetCompanions(h.After, companionsOf(next), slices.Concat(FormerOwners(next), FormerOwners(old), []string{old.GetName()}))
	}
	return h
}

// passOn hands the object to a successor. It reports false if there is none.
func (s handleScheme[M, O, D]) passOn(ctx context.Context, mg M, _ string, byName bool) (bool, error) {
	find := func() (*writeplan.Handover, error) { return s.def.findHandover(ctx, s.Kube, mg, byName) }
	h, err := successor.Pass(ctx, s.Kube, nil, find)
	switch {
	case h == nil:
		return false, err
	case err == nil:
		return true, successor.Finish(ctx, h)
	case h.To.CommonStatus().UndeployPending:
		// Both resources ask to end the calls, which must not wait for the hand-over.
		return true, Offline(err)
	}
	return true, InUse(err)
}

// orphanTo hands over the object of a resource that lacks the management policy Delete. The owner annotation would
// otherwise keep the successor from that object.
func (d *Definition[M]) orphanTo(ctx context.Context, kube client.Client, mg M) error {
	if managed.NewManagementPoliciesResolver(true, mg.GetManagementPolicies()).ShouldDelete() {
		return nil
	}
	_, err := successor.Pass(ctx, kube, nil, func() (*writeplan.Handover, error) { return d.findHandover(ctx, kube, mg, false) })
	return err
}

// passOn waits until a successor has imported the object. An import fills in the spec, which only the successor can do,
// and the wait for it interrupts no call.
func (s nameScheme[M, O, D]) passOn(ctx context.Context, mg M, id string, _ bool) (bool, error) {
	next, found, err := s.def.findSuccessor(ctx, s.Kube, mg, id, false)
	if !found {
		return false, err
	}
	return true, scheduling.RetryAfter(InUse(fmt.Errorf("the %[1]s's deletion waits until %[2]s %[3]q, which names the same %[1]s, has taken it over; "+
		"correct any problem that its conditions report, or delete it too to have the %[1]s deleted", s.def.Noun, s.def.GroupVersionKind.Kind, next.GetName())), s.Options.PollInterval)
}

// follows reports whether a resource asks for the object of a deleted resource, and succeeds that resource.
func follows[M resource.ModernManaged](next, deleted M, id string) bool {
	_, found := successor.Choose(deleted, id, []M{next}, func(o M) string { return successor.Claim(o) })
	return found
}

// watchSuccessors enqueues a deleted resource as soon as a successor appears, has the object or gives up its claim, so
// that a deletion which waits ends before its back-off.
func watchSuccessors[M resource.ModernManaged](k *scheduling.Kind[M], kube client.Reader, def *Definition[M]) {
	rules.AddIndex(k, indexClaims, func(mg M) []string {
		if id := successor.Claim(mg); id != "" {
			return []string{id}
		}
		return nil
	})
	rules.AddIndex(k, indexNames, func(mg M) []string {
		name := def.nameOf(mg)
		if deleted, ok := resource.Managed(mg).(v1alpha1.Managed); ok && name != "" && meta.WasDeleted(mg) {
			return successor.UniqueNames(deleted)
		}
		if name != "" {
			return []string{name}
		}
		return nil
	})
	type claim struct {
		id, owned, name string
		config          connection.Ref
		undeploys       bool
	}
	claimOf := func(o client.Object) (c claim) {
		if mg, ok := o.(v1alpha1.Managed); ok {
			c = claim{id: successor.Claim(mg), owned: mg.CommonStatus().ID, config: scheduling.ConfigOf(mg), undeploys: mg.CommonStatus().UndeployPending}
		}
		if mg, ok := o.(M); ok && !meta.WasDeleted(mg) {
			c.name = def.nameOf(mg)
		}
		return c
	}
	k.AddWatch(def.New(), func(ctx context.Context, o client.Object) (requests []reconcile.Request) {
		c := claimOf(o)
		for _, id := range slices.Compact([]string{c.id, c.owned}) {
			if id != "" {
				requests = append(requests, beingDeleted(ctx, kube, def.NewList(), client.MatchingFields{indexOwns: id})...)
			}
		}
		if c.name != "" {
			requests = append(requests, beingDeleted(ctx, kube, def.NewList(), client.MatchingFields{indexNames: c.name})...)
		}
		// A deleted resource's own changes need no further reconcile.
		return slices.DeleteFunc(requests, func(r reconcile.Request) bool { return r.NamespacedName == client.ObjectKeyFromObject(o) })
	}, predicate.Funcs{
		CreateFunc: func(e ctrlevent.CreateEvent) bool { return !e.IsInInitialList },
		UpdateFunc: func(e ctrlevent.UpdateEvent) bool { return claimOf(e.ObjectOld) != claimOf(e.ObjectNew) },
	})
}
