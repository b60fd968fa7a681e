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
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/references"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// refuseRenameOnClosedPlan returns an error if the deletion of the Subscription that has this resource's connection
// Secret would lock its callers out. The usual advice for that Secret is just that deletion.
func (e *external) refuseRenameOnClosedPlan(ctx context.Context, in spec.Inputs) error {
	d, secret := in.Desired, connectionsecret.Name(e.CR)
	if in.Baseline != nil || d.Plan.ID == "" || secret == "" || !remote.IsProblem(kubestore.LeaveToItsWriter(ctx, e.Kube, e.CR, secret)) {
		return nil
	}
	// The caller has its own error for the case that the gateway does not tell.
	why, _ := references.WhyClosedAt(ctx, e.Gateway.Client, d.APIID, d.Plan.ID)
	if why == "" {
		return nil
	}
	p := rules.Problemf(v1alpha1.ReasonPlanMissing, "%s, so this Subscription cannot get a subscription, and deleting the Subscription that has connection Secret %q would lock its callers out; "+
		"first open the plan or choose another. If only the name has changed, set the annotation crossplane.io/external-name to that of the old Subscription instead, which keeps its subscription", why, secret)
	e.references.AwaitPlan(ctx, d, p)
	return p
}

// inheritSecretName has a successor begin with the connection Secret of the Subscription that hands its subscription
// over. If the Secret was renamed too, the token then moves to the new Secret as after an edit.
func (e *external) inheritSecretName(ctx context.Context) error {
	h, err := e.owners.HandedOver(ctx)
	if h.Secret != "" && connectionsecret.NameInSpec(e.CR) != "" {
		e.CR.Status.ConnectionSecretName = h.Secret
	}
	return err
}

// handOver prepares the successors of a deleted Subscription. They learn of its leaks and its revocation before one of
// them gets its connection Secret, so that none can bring an ended token back.
func handOver(ctx context.Context, kube client.Client, cr *v1alpha1.Subscription) error {
	choose := func(deleted, o *v1alpha1.Subscription, all leak.Record) leak.Record {
		return leaksFor(deleted, o, all, func() leak.Record { return leaksOfSecret(ctx, kube, deleted, all) })
	}
	if err := successor.PassLeaks(ctx, kube, cr, cr.Status.Leaks, &v1alpha1.SubscriptionList{}, choose); err != nil {
		return err
	}
	if err := passStatusOn(ctx, kube, cr); err != nil {
		return err
	}
	return passSecretOn(ctx, kube, cr)
}

// leaksFor returns the leaks whose tokens a Subscription may get from a deleted Subscription: from the same Secret,
// or with the subscription, if that is orphaned. It must get no other leak, because a report suspends a subscription
// whose token is unknown.
func leaksFor(deleted, o *v1alpha1.Subscription, all leak.Record, ofSecret func() leak.Record) leak.Record {
	name, key := spec.TokenSource(deleted)
	theirName, theirKey := spec.TokenSource(o)
	isNew, named := !o.Status.Deployed, meta.GetExternalName(o)

	// A user's token may serve several APIs, whose Subscriptions are no successors.
	bySecret := name != "" && theirName == name && theirKey == key && (isNew || sameAPIAndApplication(deleted, o))
	owned, _ := kubestore.LoadBaseline(deleted)
	byImport := named != "" && (named == meta.GetExternalName(deleted) || owned.HasID(named)) && scheduling.ConfigOf(o) == scheduling.ConfigOf(deleted)
	byTakeover := isNew && named == "" && o.Spec.ForProvider.ApplicationID != nil && sameAPIAndApplication(deleted, o)
	switch {
	case bySecret:
		return ofSecret()
	case byImport, byTakeover:
		// The gateway has shown that the subscription no longer has the other tokens.
		return all.Unconfirmed()
	}
	return nil
}

// leaksOfSecret returns the leaks whose tokens may still work for a successor with the same Secret: those that have
// not ended, and that of the Secret's own token, which the successor would send again.
func leaksOfSecret(ctx context.Context, kube client.Reader, deleted *v1alpha1.Subscription, all leak.Record) leak.Record {
	t, err := secrets.ReadAnyToken(ctx, kube, deleted)
	if err != nil || t.Unreadable || t.Problem != nil && !spec.GeneratesToken(deleted) {
		// The Secret may have any token, now or once its user has mended it.
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(l v1alpha1.Leak) bool { return l.State == v1alpha1.LeakRemoved && !t.Is(l) })
}

// passSecretOn gives the connection Secret of a deleted Subscription to the Subscription that it was
// renamed to, which then sends the same token. Otherwise the garbage collector would delete the only
// copy of a generated token.
func passSecretOn(ctx context.Context, kube client.Client, cr *v1alpha1.Subscription) error {
	if !spec.GeneratesToken(cr) {
		return nil
	}
	l, name := &v1alpha1.SubscriptionList{}, connectionsecret.Name(cr)
	if err := kube.List(ctx, l, client.MatchingFields{scheduling.IndexSecret: cr.GetNamespace() + "/" + name}); err != nil {
		return errors.Wrapf(err, "cannot list the other Subscriptions that name connection Secret %q", name)
	}
	successors := slices.DeleteFunc(l.Items, func(o v1alpha1.Subscription) bool { return !renamedTo(cr, &o) })
	if len(successors) != 1 {
		return nil
	}
	s, err := connectionsecret.Read(ctx, kube, cr)
	if s == nil {
		return err
	}
	if secrets.OlderThanStatus(cr, kubestore.IssuedAtOf(s)) {
		// The Secret is from a backup. The successor could not tell that a rotation has withdrawn its token.
		return nil
	}
	// A successor with a problem needs its finalizer to pass the Secret on, if the rename is reverted.
	next := &successors[0]
	err = errors.Wrapf(kubestore.AddFinalizer(ctx, kube, next), "cannot hand over to Subscription %q", next.Name)
	if !metav1.IsControlledBy(s, cr) {
		return err
	}
	// Calls are refused until the successor has the Secret, so the Secret does not wait for a retry of the finalizer.
	return cmp.Or(kubestore.PassSecret(ctx, kube, s, next), err)
}

// renamedTo reports whether a Subscription that owns nothing yet asks for the same access, in the same
// connection Secret, as a deleted Subscription of its namespace. It is false if the deleted Subscription's token
// has ended for good.
func renamedTo(deleted, o *v1alpha1.Subscription) bool {
	sameSecret := spec.GeneratesToken(o) && connectionsecret.Name(o) == connectionsecret.Name(deleted)
	// A successor without a status keeps the revocation.
	revives := o.Spec.ForProvider.Status != nil && spec.Revives(statusToPassOn(deleted), spec.Value(o.Spec.ForProvider.Status))
	return !meta.WasDeleted(o) && !kubestore.MayOwn(o) && sameSecret && sameAPIAndApplication(deleted, o) && !revives && !leavesAPIAccess(deleted, o)
}

func sameAPIAndApplication(a, b *v1alpha1.Subscription) bool {
	access := func(cr *v1alpha1.Subscription) v1alpha1.SubscriptionParameters {
		p := cr.Spec.ForProvider
		return v1alpha1.SubscriptionParameters{APIID: p.APIID, APIIDRef: p.APIIDRef, APIIDSelector: p.APIIDSelector, ApplicationID: p.ApplicationID}
	}
	return scheduling.ConfigOf(a) == scheduling.ConfigOf(b) && equality.Semantic.DeepEqual(access(a), access(b))
}

// leavesAPIAccess reports whether the token of an APIAccess or a claim would go to a Subscription that is not that
// access's. Deleting the access is how a team ends its token, also if the team applies the same manifest again.
func leavesAPIAccess(deleted, o *v1alpha1.Subscription) bool {
	_, _, composed := grant.AccessOf(deleted)
	from, to := metav1.GetControllerOf(deleted), metav1.GetControllerOf(o)
	return composed && from != nil && (to == nil || to.UID != from.UID)
}
