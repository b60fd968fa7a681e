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
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlevent "sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// A resource that is renamed in Git is applied under its new name, and then pruned under its old name. If both name
// the same object, the old resource waits in Delete until the new one has taken the object over. It then finds that
// the object has another owner, and leaves. handle_successor.go and name_successor.go have the new resource's part.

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
	case !gateway.Kind(d.GroupVersionKind.Kind).HasKeys():
		return ""
	case meta.WasDeleted(mg):
		return d.Status(mg).Name
	case successor.MayInheritHandle(mg):
		return d.Name(mg)
	}
	return ""
}

// awaitSuccessor returns an error while another resource is to take over the object of a deleted resource. If the
// object is not going to be deleted, the same display name and version make a successor too.
func (s scope[M]) awaitSuccessor(ctx context.Context, mg M, id string, byName bool) error {
	claimants, err := s.list(ctx, indexClaims, id)
	claimants = slices.DeleteFunc(claimants, func(next M) bool { return !successor.Follows(next, mg, id) })
	if err == nil && len(claimants) == 0 && byName {
		claimants, err = s.list(ctx, indexNames, s.def.nameOf(mg))
		claimants = slices.DeleteFunc(claimants, func(next M) bool { return meta.WasDeleted(next) || !successor.IsNeighbour(next, mg) })
	}
	if err != nil || len(claimants) == 0 {
		return err
	}
	// The order of a list may change, and the message must not.
	next := slices.MinFunc(claimants, func(a, b M) int { return strings.Compare(a.GetName(), b.GetName()) })
	wait := InUse
	if ours, ok := any(next).(v1alpha1.Managed); ok && ours.CommonStatus().UndeployPending {
		// Both resources ask to end the calls, which must not wait for a problem in the rest of the new spec.
		wait = Offline
	}
	return scheduling.RetryAfter(wait(fmt.Errorf("the %[1]s's deletion waits until %[2]s %[3]q, which names the same %[1]s, has taken it over; "+
		"correct any problem that its conditions report, or delete it too to have the %[1]s deleted", s.def.Noun, s.def.GroupVersionKind.Kind, next.GetName())), s.Options.PollInterval)
}

// watchSuccessors enqueues a deleted resource as soon as a successor's status names its object, or a successor gives
// up its claim, so that the deletion ends without waiting for its back-off.
func watchSuccessors[M resource.ModernManaged](k *scheduling.Kind[M], kube client.Reader, def *Definition[M]) {
	rules.AddIndex(k, indexClaims, func(mg M) []string {
		if id := successor.Claim(mg); id != "" {
			return []string{id}
		}
		return nil
	})
	rules.AddIndex(k, indexNames, func(mg M) []string {
		if name := def.nameOf(mg); name != "" {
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
		CreateFunc: func(ctrlevent.CreateEvent) bool { return false },
		UpdateFunc: func(e ctrlevent.UpdateEvent) bool { return claimOf(e.ObjectOld) != claimOf(e.ObjectNew) },
	})
}
