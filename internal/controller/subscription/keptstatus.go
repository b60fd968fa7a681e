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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Git lacks a revocation that was made with kubectl. So a Subscription without spec.forProvider.status keeps the
// revocation of a subscription that it imports or adopts, and that of the Subscription that it succeeds. Any other
// status ends with the line of the spec that has set it, so that a revert undoes a suspension.

// mayManageStatus reports whether the provider can begin to manage the status of an imported subscription. A status
// that no request can set stays as it is.
func (e *external) mayManageStatus(b *record.Baseline, live *gateway.Subscription) bool {
	return kubestore.Imported(b) && !b.ManagesStatus && e.Policies.ShouldUpdate() && spec.KnownStatus(live.Status)
}

// manageStatus records in memory which status an imported subscription keeps, and returns the baseline to store with
// that record. predecessor may be nil.
func (e *external) manageStatus(b record.Baseline, live *gateway.Subscription, predecessor *v1alpha1.Subscription) *record.Baseline {
	found := spec.Found{Status: live.Status, Explained: spec.Expired(e.CR, e.Now()) || e.Veto.Cause != "" || b.SuspendedForLeak, Predecessor: predecessor}
	if stored := e.CR.Status.AtProvider.Status; e.CR.Status.Deployed && live.Status == gateway.SubscriptionActive && stored == spec.Withdrawn(e.CR) {
		// The subscription had ended, and its reactivation at the gateway is about to be undone.
		found.Status = cmp.Or(stored, live.Status)
	}
	kubestore.SetKeptStatus(e.CR, found.ToKeep(e.CR))
	b.ManagesStatus, b.SuspendedForLeak, e.CR.Status.ManagesStatus = true, false, true
	return &b
}

// manageStatusLate is manageStatus for a subscription that was imported without the policy Update, or by a release up to
// v0.14.0. Those releases have copied the found status into the spec, where nothing tells it from a user's line.
func (e *external) manageStatusLate(ctx context.Context, in spec.Inputs, live *gateway.Subscription) spec.Inputs {
	if !e.mayManageStatus(in.Baseline, live) {
		return in
	}
	in.Baseline = e.manageStatus(*in.Baseline, live, nil)
	in.Desired.Status = e.references.DesiredStatus(in.Baseline)
	// Storing the baseline would overwrite an external-name that the user has edited.
	if kubestore.CheckExternalName(in.Baseline, e.CR) == nil {
		// A failure must hold up no revocation. Status has both records too.
		_ = e.records.StoreBaseline(ctx, in.Baseline)
	}
	return in
}

// statusToKeep returns the status that this resource has to keep if it adopts a subscription, or "".
func (e *external) statusToKeep(d spec.Desired, s *gateway.Subscription) string {
	if e.memory.hadSubscription {
		// The resource has outlived its subscription, as in a restore of the gateway, and so has missed no revocation.
		return ""
	}
	return spec.StatusToKeep(e.CR, d.Status, s.Status)
}

// keepStatus records the status of a subscription before its adoption, and returns the desired status.
func (e *external) keepStatus(ctx context.Context, d spec.Desired, s *gateway.Subscription) (string, error) {
	kept := e.statusToKeep(d, s)
	if kept == "" {
		return d.Status, nil
	}
	return kept, kubestore.StoreKeptStatus(ctx, e.Kube, e.CR, kept)
}

// explainKeptStatus returns the note for the condition Applied, or "".
func explainKeptStatus(cr *v1alpha1.Subscription) string {
	kept := withdrawal.KeptStatus(cr)
	if kept == "" {
		return ""
	}
	return fmt.Sprintf("the subscription stays %s, as the provider has found it; to let its token pass again, set spec.forProvider.status to ACTIVE", kept)
}

// indexWithoutStatus finds the Subscriptions that own nothing yet and set no status, by their namespace and by
// whether they keep a status.
const indexWithoutStatus = "subscription.withoutStatus"

func withoutStatusKey(namespace string, keeps bool) string { return fmt.Sprint(namespace, "/", keeps) }

func withoutStatusKeys(cr *v1alpha1.Subscription) []string {
	if cr.Status.Deployed || cr.Spec.ForProvider.Status != nil {
		return nil
	}
	return []string{withoutStatusKey(cr.GetNamespace(), withdrawal.KeptStatus(cr) != "")}
}

func listWithoutStatus(ctx context.Context, kube client.Reader, namespace string, keeps bool) ([]v1alpha1.Subscription, error) {
	l := &v1alpha1.SubscriptionList{}
	err := kube.List(ctx, l, client.MatchingFields{indexWithoutStatus: withoutStatusKey(namespace, keeps)})
	return l.Items, errors.Wrap(err, "cannot list the Subscriptions without a status")
}

// inheritStatus takes the kept status from a Subscription that has the same token, and has created nothing because
// of a problem. If that rename is reverted, no 409 holds the create back until that Subscription is deleted.
func (e *external) inheritStatus(ctx context.Context) error {
	if e.CR.Spec.ForProvider.Status != nil || withdrawal.KeptStatus(e.CR) != "" || spec.GeneratesToken(e.CR) || e.CR.Status.Deployed {
		return nil
	}
	others, err := listWithoutStatus(ctx, e.Kube, e.CR.GetNamespace(), true)
	for i := range others {
		o := &others[i]
		// A user's token may serve several APIs. In a rebuild, the status of one API's subscription must stay with that API.
		ofItsOwn := e.owners.HasFound(o) && !sameAPIAndApplication(o, e.CR)
		if o.GetUID() != e.CR.GetUID() && !ofItsOwn && wouldSendToken(ctx, e.Kube, o, e.CR) {
			return kubestore.StoreKeptStatus(ctx, e.Kube, e.CR, withdrawal.KeptStatus(o))
		}
	}
	return err
}

// statusToPassOn returns the revocation that the successors of a deleted Subscription keep, or "".
func statusToPassOn(deleted *v1alpha1.Subscription) string {
	// An import's spec may lack a revocation that was made at the gateway.
	if deleted.Spec.ForProvider.Status == nil && deleted.Status.AtProvider.Status == gateway.SubscriptionRevoked {
		return gateway.SubscriptionRevoked
	}
	return spec.Withdrawn(deleted)
}

// passStatusOn gives the revocation of a deleted Subscription to the new Subscriptions that would send its token, or
// import the subscription that it orphans. It tells them too if that subscription has only expired.
func passStatusOn(ctx context.Context, kube client.Client, deleted *v1alpha1.Subscription) error {
	status, left := statusToPassOn(deleted), orphanedEnded(deleted)
	if status == "" && left != nil && spec.OnlyExpires(deleted) {
		status = spec.KeptExpiry
	}
	if status == "" {
		return nil
	}
	others, err := listWithoutStatus(ctx, kube, deleted.GetNamespace(), false)
	if err != nil {
		return err
	}
	for i := range others {
		o := &others[i]
		imports := left.HasID(meta.GetExternalName(o)) && scheduling.ConfigOf(o) == scheduling.ConfigOf(deleted)
		if meta.WasDeleted(o) || !imports && !wouldSendToken(ctx, kube, deleted, o) {
			continue
		}
		if err := kubestore.StoreKeptStatus(ctx, kube, o, status); client.IgnoreNotFound(err) != nil {
			return err
		}
		// A successor with a problem needs its finalizer to pass the status on, if the rename is reverted. After a
		// conflict it is being reconciled, and the deletion must not wait for that.
		_ = kubestore.AddFinalizer(ctx, kube, o)
	}
	return nil
}

// orphanedEnded returns the baseline of a deleted Subscription that leaves an ended subscription at the gateway, or nil.
func orphanedEnded(deleted *v1alpha1.Subscription) *record.Baseline {
	orphans := !managed.NewManagementPoliciesResolver(true, deleted.GetManagementPolicies()).ShouldDelete()
	if !orphans || !deleted.Status.Deployed || deleted.Status.AtProvider.Status == gateway.SubscriptionActive {
		return nil
	}
	b, _ := kubestore.LoadBaseline(deleted)
	return b
}

// wouldSendToken reports whether a new Subscription would create a subscription with the token of a deleted one.
func wouldSendToken(ctx context.Context, kube client.Reader, deleted, o *v1alpha1.Subscription) bool {
	if spec.GeneratesToken(deleted) && spec.GeneratesToken(o) {
		return renamedTo(deleted, o)
	}
	if b, _ := kubestore.LoadBaseline(o); b != nil || spec.GeneratesToken(o) || scheduling.ConfigOf(o) != scheduling.ConfigOf(deleted) {
		return false
	}
	name, key := spec.TokenSource(deleted)
	switch theirName, theirKey := spec.TokenSource(o); {
	case name == "" || theirName == "":
		return false
	case theirName == name && theirKey == key:
		return true
	}
	// A new prefix for all names also renames the token's Secret, and the old Secret may be pruned already.
	old, _ := secrets.ReadAnyToken(ctx, kube, deleted)
	next, _ := secrets.ReadAnyToken(ctx, kube, o)
	if old.Value == "" || next.Value == "" {
		application := spec.Value(o.Spec.ForProvider.ApplicationID)
		return sameAPIAndApplication(deleted, o) || application != "" && application == spec.Value(deleted.Spec.ForProvider.ApplicationID)
	}
	return old.Value == next.Value
}
