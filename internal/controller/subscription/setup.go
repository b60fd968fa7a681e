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
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Field indexes.
const (
	// indexID finds Subscriptions by the IDs that they own, and by their UID, which is the default
	// ID. For most the two are equal, so one index needs half the memory of two.
	indexID = "subscription.id"
	// indexPending finds Subscriptions with a confirmed pending create, by its create lock.
	indexPending = "subscription.pending"
	// indexConfirmed finds Subscriptions with a create in status: by the requested ID, and by the
	// application if the gateway may choose the ID.
	indexConfirmed = "subscription.confirmed"
	// indexApplication finds the Subscriptions that have an application, unless they are being deleted.
	indexApplication = "subscription.application"
	// indexPlanID finds SubscriptionPlans by their ID on the gateway.
	indexPlanID = "subscription.planID"
)

// Setup adds the controller of Subscriptions to a manager, once their CRD is there.
func Setup(mgr ctrl.Manager, o scheduling.Options) error {
	c := newController(o.Clock.Now)
	k := newKind(c, mgr.GetClient())
	k.Survey = func(all iter.Seq[*v1alpha1.Subscription]) { o.Gateways.SetSubscriptionOwners(survey{c, all}) }
	k.Export = o.Metrics.ExportDeadlines
	return k.Setup(mgr, o)
}

func newKind(c *controller, kube client.Reader) *scheduling.Kind[*v1alpha1.Subscription] {
	k := &scheduling.Kind[*v1alpha1.Subscription]{
		GroupVersionKind: v1alpha1.SubscriptionGroupVersionKind,
		New:              func() *v1alpha1.Subscription { return &v1alpha1.Subscription{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.SubscriptionList{} },
		Client: func(ctx context.Context, cr *v1alpha1.Subscription, env scheduling.Environment) (managed.TypedExternalClient[*v1alpha1.Subscription], error) {
			return c.connect(ctx, cr, env)
		},
		MayOwn:           mayOwn,
		Occupies:         occupies,
		Awaits:           awaits,
		Secrets:          secrets,
		InputFingerprint: func(ctx context.Context, cr *v1alpha1.Subscription) string { return fingerprint(ctx, kube, cr) },
		ShouldRetry:      c.shouldRetry,
		Due:              dueTimes,
		Leaks:            func(cr *v1alpha1.Subscription) (*[]v1alpha1.Leak, bool) { return &cr.Status.Leaks, cr.Status.Deployed },
		Composable:       composable(),
		BeforeRemoval:    passSecretOn,
		Forget:           c.forget,
		Index:            addIndexes,
	}
	rules.AddReferences(k, kube, apiReference(), planReference())
	return k
}

func apiReference() rules.Reference[*v1alpha1.Subscription] {
	return rules.Reference[*v1alpha1.Subscription]{
		GroupVersionKind: v1alpha1.RestApiGroupVersionKind,
		New:              func() client.Object { return &v1alpha1.RestApi{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.RestApiList{} },
		NameOrSelector: func(cr *v1alpha1.Subscription) (*v1alpha1.Reference, *v1alpha1.Selector) {
			return cr.Spec.ForProvider.APIIDRef, cr.Spec.ForProvider.APIIDSelector
		},
		Fingerprint: referencedFingerprint,
	}
}

func planReference() rules.Reference[*v1alpha1.Subscription] {
	return rules.Reference[*v1alpha1.Subscription]{
		GroupVersionKind: v1alpha1.SubscriptionPlanGroupVersionKind,
		New:              func() client.Object { return &v1alpha1.SubscriptionPlan{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.SubscriptionPlanList{} },
		NameOrSelector: func(cr *v1alpha1.Subscription) (*v1alpha1.Reference, *v1alpha1.Selector) {
			return cr.Spec.ForProvider.SubscriptionPlanIDRef, cr.Spec.ForProvider.SubscriptionPlanIDSelector
		},
		Fingerprint: referencedFingerprint,
	}
}

// referencedFingerprint covers the values of a RestApi or SubscriptionPlan that can cure a refusal.
func referencedFingerprint(o client.Object) string {
	switch o := o.(type) {
	case *v1alpha1.RestApi:
		at := o.Status.AtProvider
		return fmt.Sprint(o.GetLabels(), at.ID, at.Endpoint, at.GatewayID, at.SubscriptionPlans)
	case *v1alpha1.SubscriptionPlan:
		at := o.Status.AtProvider
		return fmt.Sprint(o.GetLabels(), at.ID, at.PlanName, at.Status, at.Endpoint)
	}
	return ""
}

// secrets returns the names of the token Secret and the connection Secret.
func secrets(cr *v1alpha1.Subscription) (names []string) {
	if ref := cr.Spec.ForProvider.SubscriptionTokenSecretRef; ref != nil {
		names = append(names, ref.Name)
	}
	if ref := cr.GetWriteConnectionSecretToReference(); ref != nil {
		names = append(names, ref.Name)
	}
	return names
}

// fingerprint covers the owners of the ID that a resource wants. A change ends its blocked back-off.
func fingerprint(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) string {
	var parts []string
	id := cmp.Or(value(cr.Spec.ForProvider.ExternalRefID), meta.GetExternalName(cr))
	if b, _ := loadBaseline(cr); b != nil {
		id = b.ID
	}
	if l := (&v1alpha1.SubscriptionList{}); id != "" && kube.List(ctx, l, client.MatchingFields{indexID: id}) == nil {
		for i := range l.Items {
			if o := &l.Items[i]; identifyOwned(o).ID == id {
				parts = append(parts, string(o.GetUID()))
			}
		}
	}
	slices.Sort(parts)
	return fmt.Sprintln(parts)
}

func addIndexes(ctx context.Context, indexer client.FieldIndexer) error {
	return cmp.Or(
		addIndex(ctx, indexer, &v1alpha1.Subscription{}, indexID, func(cr *v1alpha1.Subscription) []string {
			id := cmp.Or(identifyOwned(cr).ID, string(cr.GetUID()))
			return slices.Compact([]string{string(cr.GetUID()), id, cmp.Or(secondID(cr), id)})
		}),
		addIndex(ctx, indexer, &v1alpha1.Subscription{}, indexPending, func(cr *v1alpha1.Subscription) []string {
			if a := confirmedCreate(cr); a != nil {
				return []string{lockOf(a).key()}
			}
			return nil
		}),
		addIndex(ctx, indexer, &v1alpha1.Subscription{}, indexConfirmed, func(cr *v1alpha1.Subscription) []string {
			switch v := cr.Status.CreateAttempt; {
			case v == nil:
				return nil
			case v.APIID == "":
				return []string{idKey(v.ID)}
			default:
				return []string{idKey(v.ID), applicationKey(v.ApplicationID)}
			}
		}),
		addIndex(ctx, indexer, &v1alpha1.Subscription{}, indexApplication, func(cr *v1alpha1.Subscription) []string {
			if name := strings.TrimSpace(value(cr.Spec.ForProvider.ApplicationID)); name != "" && !meta.WasDeleted(cr) {
				return []string{name}
			}
			return nil
		}),
		addIndex(ctx, indexer, &v1alpha1.SubscriptionPlan{}, indexPlanID, func(p *v1alpha1.SubscriptionPlan) []string {
			if id := p.Status.AtProvider.ID; id != "" {
				return []string{id}
			}
			return nil
		}),
	)
}

func applicationKey(name string) string { return "application/" + name }

func addIndex[T client.Object](ctx context.Context, indexer client.FieldIndexer, of T, name string, keys func(T) []string) error {
	return errors.Wrapf(indexer.IndexField(ctx, of, name, func(o client.Object) []string {
		if typed, ok := o.(T); ok {
			return keys(typed)
		}
		return nil
	}), "cannot index %s", name)
}
