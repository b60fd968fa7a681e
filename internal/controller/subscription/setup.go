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

package subscription

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/references"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Setup adds the controller of Subscriptions to a manager, once their CRD is there.
func Setup(mgr ctrl.Manager, o scheduling.Options) error {
	c := newController()
	k := newKind(c, mgr.GetClient())
	k.Survey = func(all iter.Seq[*v1alpha1.Subscription]) {
		o.Gateways.SetSubscriptionOwners(c.surveyOf(all, o.Clock.Now))
	}
	k.Export = o.Metrics.ExportDeadlines
	return k.Setup(mgr, o)
}

// Kind returns the definition of a new Subscription controller.
func Kind(kube client.Client) *scheduling.Kind[*v1alpha1.Subscription] {
	return newKind(newController(), kube)
}

func newKind(c *controller, kube client.Reader) *scheduling.Kind[*v1alpha1.Subscription] {
	k := &scheduling.Kind[*v1alpha1.Subscription]{
		GroupVersionKind: v1alpha1.SubscriptionGroupVersionKind,
		New:              func() *v1alpha1.Subscription { return &v1alpha1.Subscription{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.SubscriptionList{} },
		Client: func(ctx context.Context, cr *v1alpha1.Subscription, env scheduling.Environment) (managed.TypedExternalClient[*v1alpha1.Subscription], error) {
			return c.connect(ctx, cr, env)
		},
		MayOwn:     kubestore.MayOwn,
		Occupies:   occupies,
		Secrets:    secretNames,
		Due:        dueTimes,
		Leaks:      func(cr *v1alpha1.Subscription) *[]v1alpha1.Leak { return &cr.Status.Leaks },
		Composable: composable(),
		Close:      c.closeExcluded,
		Shown:      shown,
		Index: func(ctx context.Context, indexer client.FieldIndexer) error {
			return cmp.Or(owner.AddIndexes(ctx, indexer), kubestore.AddIndex(ctx, indexer), kubestore.IndexHandles(ctx, indexer),
				references.IndexOffers(ctx, indexer), references.IndexFormerPlans(ctx, indexer), references.IndexUnprotectedAPIs(ctx, indexer))
		},
	}
	rules.AddReferences(k, kube, append(references.APIs(), references.Plan())...)
	references.WatchOffers(k, kube)
	rules.AddReferences(k, kube, references.KeysOnlyAPIs()...)
	references.WatchUnprotectedAPIs(k, kube)
	kubestore.WatchInvocations(k, kube)
	c.rename = newRename(k)
	c.rename.Setup(kube)
	return k
}

// secretNames returns the names of the token Secret, and of the present and former connection Secrets.
func secretNames(cr *v1alpha1.Subscription) (names []string) {
	if ref := cr.Spec.ForProvider.SubscriptionTokenSecretRef; ref != nil {
		names = append(names, ref.Name)
	}
	if ref := cr.GetWriteConnectionSecretToReference(); ref != nil {
		names = append(names, slices.Compact([]string{ref.Name, connectionsecret.Name(cr)})...)
	}
	return append(names, connectionsecret.AllFormer(cr)...)
}

// shown returns the fields whose changes the event of an update names.
func shown(cr *v1alpha1.Subscription) map[string]string {
	at := cr.Status.AtProvider
	return map[string]string{"status": at.Status, "plan": cmp.Or(at.SubscriptionPlanName, at.SubscriptionPlanID)}
}

// dueTimes returns when a Subscription has work that only the clock triggers.
func dueTimes(cr *v1alpha1.Subscription) (due []time.Time) {
	at := cr.Status.AtProvider
	if t := cr.Spec.ExpiresAt; t != nil && (at.Status == gateway.SubscriptionActive || spec.PreviousOf(cr).Reason == v1alpha1.ReasonApplied) {
		due = append(due, t.Time)
	}
	if at.NextRotationAt != nil {
		due = append(due, at.NextRotationAt.Time)
	}
	if at.Retiring != nil {
		// Until is rounded down to a second, so the overlap may end up to a second later.
		due = append(due, at.Retiring.Until.Add(time.Second))
	} else if state := cr.Status.Replacement; state != nil {
		due = append(due, state.Since.Time)
	}
	return due
}

// composable lets an APIProduct or a team veto the Subscription of an access. spec.Status then suspends the
// subscription, the Resolver holds back a refused plan, and the Replacer closes an old token.
func composable() *scheduling.Composable[*v1alpha1.Subscription] {
	return &scheduling.Composable[*v1alpha1.Subscription]{
		SetGrant: func(cr *v1alpha1.Subscription, g *v1alpha1.ProductGrant) { cr.Status.Grant = g },
	}
}
