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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// loadInputs loads the records, and drops the state that an earlier reconcile has outdated.
func (e *external) loadInputs(ctx context.Context) (spec.Inputs, error) {
	secrets.SkipPastRotation(e.CR)
	e.records.SyncKeptStatus(ctx)
	if e.Veto.Changed {
		// A veto changes the desired state without a new generation. Do not blame the difference on another client.
		e.Contests.Settled()
	}
	in, err := e.records.Load(ctx)
	if err != nil {
		return in, err
	}
	if err := e.replacer.Restore(ctx, in); err != nil {
		return in, err
	}
	if !e.records.PendingHere(in) && !e.Confirming {
		// Free the reservations of earlier reconciles: each subscription is in the baseline by now, or was not created.
		e.owners.ReleaseAll()
	}
	in.Assumed = e.updater.Assume(in)
	return in, nil
}

// resolveInputs adds the resolved spec to the records.
func (e *external) resolveInputs(ctx context.Context, in spec.Inputs) (_ spec.Inputs, err error) {
	if in.Desired, err = e.resolve(ctx, in, e.Read); err != nil {
		return in, err
	}
	e.FollowAPI(in)
	if in.RotationOpen, err = e.tokens.RestoreHandledRotation(ctx); err != nil && !in.Desired.Revokes() {
		return in, err
	}
	return in, nil
}

func (e *external) resolve(ctx context.Context, in spec.Inputs, opts connection.ReadOptions) (spec.Desired, error) {
	return e.references.Resolve(ctx, in, opts, e.updater.Revoking(in.Baseline))
}

// observeNew runs the phases for a resource that owns no subscription yet.
func (e *external) observeNew(ctx context.Context, in spec.Inputs) (o *observation, err error) {
	e.forgetOutdatedAnswers(ctx, in, secrets.Seen{})
	if o = e.observeStrays(ctx); o != nil {
		return o, nil
	}
	if in, o, err = e.observeTakeover(ctx, in); o != nil || err != nil {
		return o, err
	}
	if o, err = e.observeImport(ctx, in); o != nil && o.exists || err != nil {
		return o, err
	}
	if o = cmp.Or(e.observeLeaksWithout(ctx, in), o); o != nil {
		return o, nil
	}
	if o, err = e.recoverPending(ctx, in); o != nil || err != nil {
		return o, err
	}
	return e.prepareCreate(ctx, in, false)
}

// observeGone runs the phases for an owned subscription that the gateway lacks.
func (e *external) observeGone(ctx context.Context, in spec.Inputs) (*observation, error) {
	if e.Target.Accepted {
		// Record a move before the subscription's absence can count as the end of a leak.
		if err := e.StoreMove(ctx, e.CR, in.Baseline, e.Target); err != nil {
			return nil, err
		}
	}
	// A replacement may have deleted the subscription.
	in, err := e.observeLeakInOverlap(ctx, in)
	if err != nil {
		return nil, err
	}
	in, step, err := e.replacer.Observe(ctx, in, nil)
	if step != nil || err != nil {
		return &observation{exists: true, replace: step}, err
	}
	// The gateway's database may have been restored, with other subscriptions in place of this one.
	e.forgetAnswersOfGone(ctx, in)
	e.leaks.Reopen()
	e.leaks.FindRevived(ctx, in)
	if !e.Policies.ShouldCreate() {
		e.owners.ReportUnownedOfMissing(ctx, in)
	}
	if o := e.observeStrays(ctx); o != nil {
		return o, nil
	}
	if o := e.observeFormer(ctx, in, nil); o != nil {
		return o, nil
	}
	keepToken, o, err := e.checkRecreate(ctx, in)
	if o != nil && o.create == nil {
		e.leaks.ObserveAbsent(ctx, in)
	}
	if o != nil || err != nil {
		return o, err
	}
	if e.CR.Status.UnansweredWrite && e.tokens.MayAsk() {
		// The recreate would do too, but it may never be possible.
		return &observation{exists: true, resend: &resend{in: in}}, nil
	}
	mayFollow := leadsElsewhere(in)
	if in, err = e.followRenamedAPI(ctx, in); err != nil {
		return nil, err
	}
	if mayFollow {
		e.forgetOutdatedAnswers(ctx, in, secrets.Seen{})
	}
	refusedEdit := checkImmutable(e.CR, in.Baseline, in.Desired, &gateway.Subscription{})
	in.Desired = desiredForRecreate(e.CR, in.Baseline, in.Desired)

	// The baseline may be from a backup, and a later subscription may have replaced the recorded subscription.
	if in, o, err = e.observeTakeover(ctx, in); o != nil || err != nil {
		return o, err
	}
	if renamed := kubestore.CheckExternalName(in.Baseline, e.CR); renamed != nil {
		return nil, renamed
	}
	if o = e.observeLeaksWithout(ctx, in); o != nil {
		return o, nil
	}
	if o, err = e.recoverPending(ctx, in); o != nil || err != nil {
		return o, err
	}
	if o, err = e.observeRestoredToken(ctx, in); o != nil || err != nil {
		return o, err
	}
	// The recreate may keep failing. This comes after the takeover, which rules out the IDs in status.unownedIds.
	e.owners.ReportUnownedOfMissing(ctx, in)
	in.Immutable = refusedEdit
	o, err = e.prepareCreate(ctx, in, keepToken)
	if p := e.problemOf(err); p != nil && (p.Reason == v1alpha1.ReasonCredentialLeaked || p.Reason == v1alpha1.ReasonTokenSecretMissing) && e.Target.Accepted {
		// No create will record this gateway until the user has a new token, and accept-gateway may be gone by then.
		err = cmp.Or(e.records.StoreGateway(ctx, *in.Baseline), err)
	}
	return o, err
}

// observeExisting runs the phases for an owned subscription that exists.
func (e *external) observeExisting(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (o *observation, err error) {
	e.observeRollback(live)
	defer func() { e.reportUnconfirmed(in) }()
	if e.owners.ReportUnowned(live) {
		// A restore of the gateway may have brought back a subscription that a user had deleted to end a leak.
		leak.Record(e.CR.Status.Leaks).ReopenUnlocated()
	}
	in = e.manageStatusLate(ctx, in, live)
	in.Immutable = checkImmutable(e.CR, in.Baseline, in.Desired, live)
	e.memory.hadSubscription = true
	e.updater.NoteStatus(in.Desired, live)

	if in, o = e.observeSoftDeletedAPI(ctx, in, live); o != nil {
		return o, nil
	}

	given := in
	if in, o, err = e.observeToken(ctx, given, live); o != nil || err != nil {
		return o, err
	}
	if o = e.observeFormer(ctx, given, live); o != nil {
		return o, nil
	}
	scheduled, err := e.tokens.ScheduleRotation(ctx, in, live)
	if err != nil {
		return nil, err
	}
	in.RotationDue = in.RotationDue || scheduled
	edited, err := e.tokens.ObserveEdit(ctx, in, live)
	if err != nil {
		return nil, err
	}

	o = &observation{exists: true}
	if in, o.replace, err = e.replacer.Observe(ctx, in, live); o.replace != nil || err != nil {
		return o, err
	}
	if e.keepsInheritedToken(in, live) {
		in.Refusal = inheritedTokenKept(live.ID)
	}
	o.change, err = e.updater.Compare(ctx, in, live, e.replacer.Wanted(ctx, in, live))
	if err == nil && edited != nil {
		given.Baseline = in.Baseline // observeToken may have stored a new baseline for a leak.
		o.check = e.checkEdit(ctx, given, live, edited)
	}
	return o, err
}
