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
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/kind"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/lifecycle"
)

// Field indexes.
const (
	// indexID finds Subscriptions by the ID that they own, and by their UID, which is the default
	// ID. For most the two are equal, so one index needs half the memory of two.
	indexID = "subscription.id"
	// indexPending finds Subscriptions with a confirmed pending create, by its create lock.
	indexPending = "subscription.pending"
	// indexConfirmed finds Subscriptions with a create in status: by the requested ID, and by the
	// application if the gateway may choose the ID.
	indexConfirmed = "subscription.confirmed"
	// indexSelector finds Subscriptions with a selector, by namespace and selected kind.
	indexSelector = "subscription.selector"
	// indexPlanID finds SubscriptionPlans by their ID on the gateway.
	indexPlanID = "subscription.planID"
)

// Setup adds the controller of Subscriptions to a manager, once their CRD is there.
func Setup(mgr ctrl.Manager, o kind.Options) error {
	k := newKind(newController(o.Clock.Now), mgr.GetClient())
	k.Export = o.Metrics.ExportDeadlines
	return k.Setup(mgr, o)
}

func newKind(c *controller, kube client.Reader) *kind.Kind[*v1alpha1.Subscription] {
	k := &kind.Kind[*v1alpha1.Subscription]{
		GroupVersionKind: v1alpha1.SubscriptionGroupVersionKind,
		New:              func() *v1alpha1.Subscription { return &v1alpha1.Subscription{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.SubscriptionList{} },
		Client: func(ctx context.Context, cr *v1alpha1.Subscription, env kind.Environment) (managed.TypedExternalClient[*v1alpha1.Subscription], error) {
			return c.connect(ctx, cr, env)
		},
		MayOwn:           mayOwn,
		Occupies:         occupies,
		Awaits:           awaits,
		Secrets:          secrets,
		InputFingerprint: func(ctx context.Context, cr *v1alpha1.Subscription) string { return fingerprint(ctx, kube, cr) },
		ShouldRetry:      c.shouldRetry,
		Forget:           c.forget,
		Index:            addIndexes,
	}
	// AddReferences covers references by name. Selectors need watches of their own.
	k.Watch = func(w kind.Watches) {
		for _, r := range references() {
			w.Add(r.newObject(), handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request {
				return k.Find(ctx, kube, indexSelector, r.selectorKey(o))
			}), kind.ReferenceChanged())
		}
	}
	for _, r := range references() {
		lifecycle.AddReferences(k, kube, lifecycle.Reference[*v1alpha1.Subscription]{
			GroupVersionKind: r.kind,
			New:              func() client.Object { return r.newObject() },
			Fingerprint:      referencedFingerprint,
			Names: func(cr *v1alpha1.Subscription) []string {
				if ref, _ := r.of(cr.Spec.ForProvider); ref != nil {
					return []string{ref.Name}
				}
				return nil
			},
		})
	}
	return k
}

// A reference is a pair of fields by which a spec names or selects a resource of another kind.
type reference struct {
	kind      schema.GroupVersionKind
	newObject func() resource.Managed
	newList   func() resource.ManagedList
	of        func(v1alpha1.SubscriptionParameters) (*v1alpha1.Reference, *v1alpha1.Selector)
}

func references() []reference { return []reference{apiReference(), planReference()} }

func apiReference() reference {
	return reference{
		kind:      v1alpha1.RestApiGroupVersionKind,
		newObject: func() resource.Managed { return &v1alpha1.RestApi{} },
		newList:   func() resource.ManagedList { return &v1alpha1.RestApiList{} },
		of: func(p v1alpha1.SubscriptionParameters) (*v1alpha1.Reference, *v1alpha1.Selector) {
			return p.APIIDRef, p.APIIDSelector
		},
	}
}

func planReference() reference {
	return reference{
		kind:      v1alpha1.SubscriptionPlanGroupVersionKind,
		newObject: func() resource.Managed { return &v1alpha1.SubscriptionPlan{} },
		newList:   func() resource.ManagedList { return &v1alpha1.SubscriptionPlanList{} },
		of: func(p v1alpha1.SubscriptionParameters) (*v1alpha1.Reference, *v1alpha1.Selector) {
			return p.SubscriptionPlanIDRef, p.SubscriptionPlanIDSelector
		},
	}
}

// selects reports whether a spec uses the selector. A name takes precedence.
func (r reference) selects(cr *v1alpha1.Subscription) bool {
	ref, selector := r.of(cr.Spec.ForProvider)
	return ref == nil && selector != nil
}

func (r reference) selectorKey(o client.Object) string { return o.GetNamespace() + "/" + r.kind.Kind }

// referencedFingerprint covers the values of a RestApi or SubscriptionPlan that can cure a refusal.
func referencedFingerprint(o client.Object) string {
	switch o := o.(type) {
	case *v1alpha1.RestApi:
		at := o.Status.AtProvider
		return fmt.Sprint(o.GetName(), o.GetLabels(), at.ID, at.Endpoint, at.GatewayID, at.SubscriptionPlans)
	case *v1alpha1.SubscriptionPlan:
		at := o.Status.AtProvider
		return fmt.Sprint(o.GetName(), o.GetLabels(), at.ID, at.PlanName, at.Status, at.Endpoint)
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

// fingerprint covers the resources that selectors match, and the owners of the ID that a resource
// wants. A change ends its blocked back-off.
func fingerprint(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) string {
	var parts []string
	for _, r := range references() {
		if r.selects(cr) {
			// After a failed read the fingerprint changes, which only costs a retry.
			matches, _ := referenced[client.Object](ctx, kube, r, cr)
			for _, o := range matches {
				parts = append(parts, referencedFingerprint(o))
			}
		}
	}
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
			return slices.Compact([]string{string(cr.GetUID()), cmp.Or(identifyOwned(cr).ID, string(cr.GetUID()))})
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
		addIndex(ctx, indexer, &v1alpha1.Subscription{}, indexSelector, func(cr *v1alpha1.Subscription) (keys []string) {
			for _, r := range references() {
				if r.selects(cr) {
					keys = append(keys, r.selectorKey(cr))
				}
			}
			return keys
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
