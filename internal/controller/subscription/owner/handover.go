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

package owner

import (
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// A Subscription that is renamed with its external-name hands its subscription over. The successor imports the
// subscription while the deleted resource still exists, and the deleted resource waits for that. So the subscription
// has an owner at all times, and is deleted if the successor is deleted too.

// indexHandOver finds both sides of a hand-over, by the namespace and the ID that the successor names.
const indexHandOver = "subscription.handOver"

func handOverKeys(cr *v1alpha1.Subscription) (keys []string) {
	ids := slices.Clone(cr.Status.FormerIDs)
	if meta.WasDeleted(cr) {
		if b, _ := kubestore.LoadBaseline(cr); b != nil {
			ids = append([]string{b.ID}, b.FormerIDs...)
		}
	} else if name := meta.GetExternalName(cr); name != "" && (!cr.Status.Deployed || cr.Status.AtProvider.Origin == v1alpha1.OriginImported) {
		ids = append(ids, name)
	}
	slices.Sort(ids)
	for _, id := range slices.Compact(ids) {
		keys = append(keys, cr.GetNamespace()+"/"+id)
	}
	return keys
}

// WatchHandOvers has each side of a hand-over reconciled when the other side changes.
func WatchHandOvers(k *scheduling.Kind[*v1alpha1.Subscription], kube client.Reader) {
	k.AddWatch(k.New(), func(ctx context.Context, o client.Object) (requests []reconcile.Request) {
		changed, ok := o.(*v1alpha1.Subscription)
		if !ok {
			return nil
		}
		isOtherSide := func(cr *v1alpha1.Subscription) bool { return meta.WasDeleted(cr) != meta.WasDeleted(changed) }
		for _, key := range handOverKeys(changed) {
			requests = append(requests, k.Select(ctx, kube, isOtherSide, client.MatchingFields{indexHandOver: key})...)
		}
		return requests
	})
}

// succeeds reports whether next names the subscription of a deleted Subscription, and may manage it.
func succeeds(next, deleted *v1alpha1.Subscription) bool {
	// While another finalizer keeps the deleted resource, that resource goes on managing its subscription.
	leaves := meta.WasDeleted(deleted) && len(deleted.GetFinalizers()) <= 1
	// Deleting an access is how a team ends its token.
	_, _, ofAccess := grant.AccessOf(deleted)
	leaves = leaves && (!ofAccess || meta.HaveSameController(deleted, next))
	manages := !meta.WasDeleted(next) && !meta.IsPaused(next) && managed.NewManagementPoliciesResolver(true, next.GetManagementPolicies()).ShouldUpdate()
	if !leaves || !manages || !successor.IsNeighbour(next, deleted) {
		return false
	}
	old, _ := kubestore.LoadBaseline(deleted)
	if !old.HasID(meta.GetExternalName(next)) {
		return false
	}
	// A copy of the resource with its baseline is a rival, and no successor.
	own, _ := kubestore.LoadBaseline(next)
	hasImported := kubestore.Imported(own) && next.Status.RefusedID == "" && (old.HasID(own.ID) || own.ID == kubestore.SecondID(deleted))
	// A manifest that was copied for another application can have kept the external-name by mistake.
	sameApplication := strings.TrimSpace(spec.Value(next.Spec.ForProvider.ApplicationID)) == old.Fields[spec.FieldApplicationID]
	return (own == nil || hasImported) && sameApplication
}

// yieldsTo reports whether a deleted Subscription lets next import its subscription now.
func yieldsTo(deleted, next *v1alpha1.Subscription) bool {
	// An import keeps the status that it finds, so a revocation has to arrive first.
	return succeeds(next, deleted) && (spec.Withdrawn(deleted) == "" || deleted.Status.AtProvider.Status != gateway.SubscriptionActive)
}

// Successor returns the Subscription that takes over the subscription of this deleted resource, or nil.
func (j *Judge) Successor(ctx context.Context, b *record.Baseline) (*v1alpha1.Subscription, error) {
	var found []*v1alpha1.Subscription
	for _, key := range handOverKeys(j.CR) {
		others, err := j.others(ctx, indexHandOver, key)
		if err != nil {
			return nil, err
		}
		for i := range others {
			o := &others[i]
			if !succeeds(o, j.CR) {
				continue
			}
			if o.Status.Deployed {
				return o, nil
			}
			// The successor's RestApi may be renamed too, and then resolves only after its own hand-over.
			if api, _, err := j.references.ResolveAPI(ctx, o, spec.Inputs{Baseline: b}); err != nil {
				return nil, err
			} else if api == "" || api == b.Fields[spec.FieldAPIID] {
				found = append(found, o)
			}
		}
	}
	if len(found) == 0 {
		return nil, nil
	}
	// The message names the successor, and must not change with the order of a list.
	return slices.MinFunc(found, func(a, b *v1alpha1.Subscription) int { return strings.Compare(a.GetName(), b.GetName()) }), nil
}

// AwaitPredecessor returns a problem while the external-name is that of a subscription which another Subscription has
// replaced. A manifest keeps that name, also in a rename. If the new resource imported or created that subscription, the
// deletion of the old resource would end the token that callers use.
func (j *Judge) AwaitPredecessor(ctx context.Context) error {
	id := meta.GetExternalName(j.CR)
	others, err := j.others(ctx, indexHandOver, j.CR.GetNamespace()+"/"+id)
	var names []string
	for i := range others {
		if o := &others[i]; slices.Contains(o.Status.FormerIDs, id) && successor.IsNeighbour(j.CR, o) {
			names = append(names, o.GetName())
		}
	}
	if len(names) == 0 {
		return err
	}
	return rules.Problemf(v1alpha1.ReasonConflict, "the annotation crossplane.io/external-name names subscription %q, which Subscription %q has replaced; "+
		"if you have renamed that Subscription and kept its API, application and management policies, delete the old one, which hands its subscription over; otherwise remove the annotation, and delete the replaced subscription if the gateway has it", id, slices.Min(names))
}

// A HandOver is what a deleted Subscription leaves to its successor.
type HandOver struct {
	// From is the deleted Subscription.
	From *v1alpha1.Subscription
	// ID is the subscription, which may have replaced the one in the external-name.
	ID string
	// Replacement is the state of a rotation, or nil.
	Replacement *v1alpha1.Replacement
	// Created is true if the provider has created the subscription.
	Created bool
	// Token is the version of the Secret whose token the gateway has, or nil.
	Token *v1alpha1.TokenVersion
	// Secret is the name of the connection Secret that has that token, or "".
	Secret string
	// Leaks are the deleted resource's leaks.
	Leaks []v1alpha1.Leak
}

// HandedOver returns what a deleted Subscription leaves to this resource, or the zero value.
func (j *Judge) HandedOver(ctx context.Context) (HandOver, error) {
	others, err := j.others(ctx, indexHandOver, j.CR.GetNamespace()+"/"+meta.GetExternalName(j.CR))
	for i := range others {
		if o := &others[i]; yieldsTo(o, j.CR) {
			h := HandOver{From: o, ID: identifyOwned(o).ID, Replacement: kubestore.ReplacementOf(o), Created: replaceable.CreatedByProvider(o), Token: o.Status.AtProvider.Token}
			if h.Leaks = o.Status.Leaks; h.Token != nil {
				h.Secret = o.Status.ConnectionSecretName
			}
			return h, nil
		}
	}
	return HandOver{}, err
}
