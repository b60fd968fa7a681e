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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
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
// that record.
func (e *external) manageStatus(b record.Baseline, live *gateway.Subscription) *record.Baseline {
	found := spec.Found{Status: live.Status, Explained: spec.Expired(e.CR, e.Now()) || e.Veto.Cause != "" || b.SuspendedForLeak}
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
	in.Baseline = e.manageStatus(*in.Baseline, live)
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

// statusToPassOn returns the revocation that the successor of a Subscription keeps, or "".
func statusToPassOn(cr *v1alpha1.Subscription) string {
	at, inSpec := cr.Status.AtProvider, spec.Value(cr.Spec.ForProvider.Status)
	switch {
	case inSpec != "" && inSpec == cr.Status.StatusOfRename:
		return withdrawal.RecordedStatus(cr)
	case inSpec == "" && at.Status == gateway.SubscriptionRevoked && at.Origin == v1alpha1.OriginImported && !cr.Status.ManagesStatus:
		// An import's spec may lack a revocation that was made at the gateway.
		return gateway.SubscriptionRevoked
	}
	return spec.Withdrawn(cr)
}

// passStatus gives the revocation of a deleted Subscription to its successor, in memory.
func passStatus(old, next *v1alpha1.Subscription) {
	was, is, kept := spec.Value(old.Spec.ForProvider.Status), spec.Value(next.Spec.ForProvider.Status), statusToPassOn(old)
	next.Status.StatusOfRename = ""
	if is == gateway.SubscriptionActive {
		kubestore.SetKeptStatus(next, "")
		return
	}
	if is != "" {
		// The successor's own line ends the access, and only a status that the provider has found outlasts that line.
		if kept = withdrawal.RecordedStatus(old); is != was || is == old.Status.StatusOfRename {
			next.Status.StatusOfRename = is
		}
	}
	kubestore.SetKeptStatus(next, cmp.Or(kept, withdrawal.RecordedStatus(next)))
}
