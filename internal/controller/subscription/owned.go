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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/replacement"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// readOwned reads the subscription that the baseline records. It returns nil if the gateway does
// not have it.
func (e *external) readOwned(ctx context.Context, in spec.Inputs) (*gateway.Subscription, error) {
	b := in.Baseline
	if lost, err := e.owners.Loses(ctx, in, owner.Recorded, nil); err != nil {
		return nil, err
	} else if lost {
		return nil, e.reportLost(b)
	}
	recalled := e.recallFormerID(ctx, b)
	renamed := kubestore.CheckExternalName(b, e.CR)
	if recalled || renamed == nil && kubestore.NeedsStoring(e.CR, b) {
		if err := e.records.StoreBaseline(ctx, b); err != nil {
			return nil, err
		}
	}
	if !e.Read.Urgent && in.Desired.APIProblem == nil && in.Desired.APIID == b.Fields[spec.FieldAPIID] && e.Previous.Reason == v1alpha1.ReasonAPIMissing {
		// A subscription that was deleted with its API is not read until the API is back.
		if err := e.CheckAPI(ctx, in.Desired.WithBaseline(b)); err != nil {
			return nil, err
		}
	}

	if in.Assumed != nil && e.updater.NeedsRevoking(in.Desired, in.Assumed) {
		return in.Assumed, nil
	}
	created := e.memory.created
	if e.memory.created = nil; created != nil && e.Confirming {
		return created, nil
	}

	opts := e.Read
	if sent := e.memory.createSent; !sent.IsZero() && e.APIWentSince(sent) {
		// The subscription was deleted with its API, but the cache may still have the create's response.
		opts, e.memory.createSent = opts.Live(), time.Time{}
		e.EndReadLag()
	}
	lagging := e.ReadLag(b)
	if lagging != nil && !e.Previous.Synced {
		// The cache may have the 404 that made the last reconcile fail.
		opts = opts.Live()
	}
	live, err := e.updater.ReadOwned(ctx, b, opts)
	switch {
	case err == nil:
		e.noteRead()
	case gateway.IsNotFound(err) && lagging == nil:
		return nil, nil
	case gateway.IsNotFound(err):
		err = lagging
	}
	if renamed != nil && !e.Policies.ShouldUpdate() {
		return nil, renamed
	}
	return live, err
}

// recallFormerID adds the external-name to a full record of former IDs, which may have dropped the ID that Git has.
// The name must be no subscription's, because a leak deletes former subscriptions.
func (e *external) recallFormerID(ctx context.Context, b *record.Baseline) bool {
	name := meta.GetExternalName(e.CR)
	if len(b.FormerIDs) < record.MaxFormerIDs || b.HasID(name) || !spec.MayBeAssigned(name) {
		return false
	}
	if exists, err := e.mayExist(ctx, name); exists || err != nil {
		return false // The name is refused as an edit, and the next reconcile asks again.
	}
	b.FormerIDs = record.WithFormerID(b.FormerIDs, name, name)
	return true
}

// noteRead ends the read lag after a successful read. With a cache, the result may be the create's own
// response, so ReadLag asks the cache instead.
func (e *external) noteRead() {
	if !e.Gateway.CachesReads() {
		e.EndReadLag()
	}
}

// verifyOwned checks that live, the subscription with the recorded ID, belongs to this resource. It returns the
// baseline, updated with the gateway that has live now.
//
// A revocation must not wait for that check. So if the check cannot finish and the spec revokes, verifyOwned
// returns an observation that sends only the revocation.
func (e *external) verifyOwned(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (*record.Baseline, *observation, error) {
	b := in.Baseline
	if e.owners.IsCopy(b, live) {
		o, err := e.observeCopy(ctx, in, live)
		return nil, o, err
	}
	if lost, err := e.owners.LosesRecorded(ctx, in, live); err != nil {
		return nil, nil, err
	} else if lost {
		return nil, nil, e.reportLost(b)
	}
	if !e.records.AsRecorded(b, live) {
		listed, o, err := e.listUnlessRevoking(ctx, in, live)
		if o != nil || err != nil {
			return nil, o, err
		}
		if b, err = e.relocate(ctx, b, listed); err != nil {
			return nil, nil, err
		}
	}
	// The resource may be back from a move that created nothing. If this write fails, a later reconcile repeats it.
	_ = e.StoreMove(ctx, e.CR, nil, e.Target.WithID(live.GatewayID))
	e.StoreArrival(ctx, e.CR, spec.GeneratesToken(e.CR))
	e.owners.NoteOwner(b)
	if !e.Confirming {
		e.owners.ReleaseRecorded(in.Baseline)
	}
	return b, nil, nil
}

// listUnlessRevoking lists the recorded API's subscriptions, to verify a subscription that differs from the
// baseline. If the list fails or hangs, a revocation goes ahead: as for a deletion, the recorded API and
// application are proof enough.
func (e *external) listUnlessRevoking(ctx context.Context, in spec.Inputs, live *gateway.Subscription) ([]gateway.Subscription, *observation, error) {
	api := in.Baseline.Fields[spec.FieldAPIID]
	if !e.updater.NeedsRevoking(in.Desired, live) || !kubestore.MatchesBaseline(in.Baseline, live) {
		listed, err := e.ListAPI(ctx, api)
		return listed, nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, remote.ListPatience)
	defer cancel()
	if listed, err := e.ListAPI(ctx, api); err == nil {
		return listed, nil, nil
	}
	// The next reconcile reports why the list fails.
	p := rules.Problemf(v1alpha1.ReasonGatewayUnavailable, "the gateway's endpoint or ID has changed, and listing the subscriptions of API %q to verify this subscription failed; the provider retries; if this lasts, read the gateway's log", api)
	return nil, &observation{exists: true, change: update.RevokeOnly(in, live, p)}, nil
}

// relocate applies an import's checks to a subscription that differs from the baseline, and records its location.
func (e *external) relocate(ctx context.Context, b *record.Baseline, listed []gateway.Subscription) (*record.Baseline, error) {
	live := owner.Decide(spec.Desired{}.WithBaseline(b), listed, nil, owner.Named(b.ID)).Ours
	if live == nil {
		e.Found.TokenDoubt = fmt.Sprintf("the gateway does not list subscription %q under its recorded API and application", b.ID)
		if !e.owners.ConfirmedByStatus(b) {
			return nil, owner.Unproven()
		}
		return nil, owner.ImportRefused(b.Fields[spec.FieldAPIID], b.ID)
	}
	// Another endpoint of the same gateway shows the same internal ID of the API.
	if at := e.Target.WithID(live.GatewayID); at.Former(b) != "" && (live.APIID != b.APIInternalID || rules.IsBackAt(e.CR, at)) {
		left := b
		if e.CR.Status.AtProvider.Missing && rules.IsBackAt(e.CR, at) {
			left = nil // The recorded gateway never got the subscription, or has lost it.
		}
		if err := e.StoreMove(ctx, e.CR, left, at); err != nil {
			return nil, err
		}
		e.leaks.Reopen()
	}
	b = e.records.WithLocation(*b, live)
	if kubestore.CheckExternalName(b, e.CR) != nil {
		// Storing the baseline would overwrite the external-name that the user edited.
		return b, nil //nolint:nilerr // Updater.Compare reports the edit.
	}
	return b, e.records.StoreBaseline(ctx, b)
}

// observeCopy refuses to own a copy on another gateway (see Judge.IsCopy). A revocation still reaches the copy.
func (e *external) observeCopy(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (*observation, error) {
	p := e.refuseGateway(in, live.GatewayID)
	if !e.updater.NeedsRevoking(in.Desired, live) {
		return nil, p
	}
	if lost, err := e.owners.Loses(ctx, in, owner.Read, live); err != nil || lost {
		return nil, cmp.Or[error](err, p)
	}
	if fits, err := e.owners.FitsBaseline(ctx, in.Baseline, live); err != nil || !fits {
		return nil, cmp.Or[error](err, p)
	}
	return &observation{exists: true, change: update.RevokeOnly(in, live, p)}, nil
}

// refuseGateway reports that the gateway that answers is not the recorded gateway, and that a pending
// create may have left a subscription there.
func (e *external) refuseGateway(in spec.Inputs, gatewayID string) *rules.Problem {
	if e.records.PendingHere(in) {
		what := fmt.Sprintf("subscription to API %q", in.Attempt.APIID)
		if in.Attempt.ApplicationID != "" {
			what += fmt.Sprintf(" for application %q", in.Attempt.ApplicationID)
		}
		events.ReportPendingCreate(e.Recorder, e.CR, what, gatewayID)
	}
	return remote.GatewayChanged(in.Baseline, e.Target.Endpoint, gatewayID)
}

// reportLost reports that the recorded subscription is another resource's, and clears status.
func (e *external) reportLost(b *record.Baseline) *rules.Problem {
	confirmed := e.owners.ConfirmedByStatus(b)
	kubestore.ReportRefusedID(e.CR, b.ID)
	replacement.Drop(e.CR)
	e.Found.Outcome = spec.Disowned
	if !confirmed {
		return owner.Unproven()
	}
	return rules.Problemf(v1alpha1.ReasonConflict, "another resource owns the subscription in the annotation %s, so this Subscription sends nothing to the gateway; delete this Subscription, or remove that annotation and crossplane.io/external-name to create a new subscription", v1alpha1.AnnotationBaseline)
}
