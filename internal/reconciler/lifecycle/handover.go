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

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlevent "sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// A resource that is renamed in Git is applied under its new name, and then pruned under its old name. If both name
// the same object, the old resource waits in Delete until the new one has taken the object over. It then finds that
// the object has another owner, and leaves. handle_successor.go and name_successor.go have the new resource's part.

// indexClaims finds resources by the result of successor.Claim.
const indexClaims = "lifecycle.claims"

// awaitSuccessor returns an error while another resource is to take over the object of a deleted resource.
func (s scope[M]) awaitSuccessor(ctx context.Context, mg M, id string) error {
	claimants, err := s.list(ctx, indexClaims, id)
	claimants = slices.DeleteFunc(claimants, func(next M) bool { return !successor.Follows(next, mg, id) })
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
	type claim struct {
		id, owned string
		config    connection.Ref
		undeploys bool
	}
	claimOf := func(o client.Object) (c claim) {
		if mg, ok := o.(v1alpha1.Managed); ok {
			c = claim{successor.Claim(mg), mg.CommonStatus().ID, scheduling.ConfigOf(mg), mg.CommonStatus().UndeployPending}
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
		// A deleted resource's own changes need no further reconcile.
		return slices.DeleteFunc(requests, func(r reconcile.Request) bool { return r.NamespacedName == client.ObjectKeyFromObject(o) })
	}, predicate.Funcs{
		CreateFunc: func(ctrlevent.CreateEvent) bool { return false },
		UpdateFunc: func(e ctrlevent.UpdateEvent) bool { return claimOf(e.ObjectOld) != claimOf(e.ObjectNew) },
	})
}
