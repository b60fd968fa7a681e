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
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/leakguard"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A Subscription rests on four ideas. Their code is in this file, below Observe, Create, Update and Delete.
//
//   - The ID. The external-name is the subscription's ID at the gateway: see requestedID.
//   - The immutable fields. They say whose subscription it is, and for which API. The API server refuses a new
//     value, by the CEL rules on the type Subscription in apis/gateway/v1alpha1/subscription_types.go. For the
//     edits that those rules let pass, such as a removed field or a changed reference, see checkImmutable.
//   - The 409. The gateway stores no owner and reveals no token. A create that collides may have found this
//     resource's own subscription, which Create then adopts: see post and adopt.
//   - The baseline. This annotation records the ID and the immutable fields of the owned subscription. A create
//     takes them from the spec: see recordCreated. A resource that has an ID but no record, as after an import or
//     an upgrade from the operator, gets its baseline in Observe. lateInitialize fills the spec's absent fields
//     from the gateway, and importSubscription in import.go takes the baseline from that spec. Observe then reports
//     ResourceLateInitialized, so the runtime stores the spec and the baseline in one write.

// Observe decides which requests this reconcile sends. It never writes to the gateway.
func (e *external) Observe(ctx context.Context, _ *v1alpha1.Subscription) (managed.ExternalObservation, error) {
	e.leaks.Store(ctx)
	unmoved := e.tokens.MoveSecret(ctx)
	o, err := e.observe(ctx)
	e.checkAccess(ctx, err)
	if err == nil && e.Found.Outcome == spec.Applied && o.result().ResourceUpToDate {
		// The token works from the old Secret, so a failed move counts only if it holds nothing up.
		err = unmoved
	}
	if err := e.finish(ctx, err, false); err != nil {
		return managed.ExternalObservation{}, err
	}
	e.observation = *o
	return o.result(), nil
}

// observe runs the phases in order. The first phase that returns an observation or an error
// decides the reconcile.
func (e *external) observe(ctx context.Context) (*observation, error) {
	in, err := e.loadInputs(ctx)
	if err != nil {
		return nil, err
	}
	if meta.WasDeleted(e.CR) {
		// A deletion needs the records, and nothing of the spec.
		return e.observeDeleted(ctx, in)
	}
	if err := e.awaitPredecessor(ctx); err != nil {
		return nil, err
	}
	if e.lateInitializeAgain(in.Baseline) {
		// The runtime stores the spec, which triggers the next reconcile.
		return &observation{exists: true, lateInitialized: true}, nil
	}
	if in, err = e.resolveInputs(ctx, in); err != nil {
		return nil, err
	}
	if in.Baseline == nil {
		return e.observeNew(ctx, in)
	}

	live, err := e.readOwned(ctx, in)
	if err != nil {
		return nil, err
	}
	if live == nil {
		return e.observeGone(ctx, in)
	}
	var o *observation
	if in.Baseline, o, err = e.verifyOwned(ctx, in, live); o != nil || err != nil {
		return o, err
	}
	if e.CR.Status.UnansweredWrite && e.Policies.ShouldUpdate() {
		return e.observeUnanswered(ctx, in, live), nil
	}
	return e.observeExisting(ctx, in, live)
}

// Create sends a create, and adopts the subscription that the create conflicts with. If Observe has found
// the result of an earlier create, Create only records that result.
func (e *external) Create(ctx context.Context, _ *v1alpha1.Subscription) (managed.ExternalCreation, error) {
	return managed.ExternalCreation{}, e.finish(ctx, e.create(ctx, *e.observation.create), true)
}

func (e *external) create(ctx context.Context, c creation) error {
	if c.recovered != nil {
		return e.recordRecovered(c, c.recovered)
	}
	if c.Baseline != nil {
		scheduling.RetryAtEachPoll(ctx)
	}
	t, fingerprint, err := e.beforePost(ctx, c)
	if err != nil {
		// Nothing was sent, so no result can turn up later.
		e.closeAttempt(c)
		return err
	}
	err = e.post(ctx, c, t, fingerprint)
	e.references.AwaitPlan(ctx, c.Desired, e.problemOf(err))
	return err
}

// Update changes the subscription in place, or takes the next step of its replacement.
func (e *external) Update(ctx context.Context, _ *v1alpha1.Subscription) (managed.ExternalUpdate, error) {
	return managed.ExternalUpdate{}, e.finish(ctx, e.update(ctx, &e.observation), false)
}

func (e *external) update(ctx context.Context, o *observation) (err error) {
	if o.resend != nil {
		return e.updateAndResend(ctx, *o)
	}
	if o.check != nil {
		var failed error
		if o, failed = e.checkTokens(ctx, o); o == nil {
			return failed
		}
		// Update goes on after a failed check, because a suspension for a leak and some changes need no answer.
		// Returning the check's error makes the next reconcile repeat the check.
		defer func() { err = cmp.Or(failed, err) }()
		// The check has run the phases of Observe again. Set their conditions now, because a replacement stores status
		// before Update ends.
		_ = e.finish(ctx, nil, false)
	}
	if o.strays != nil {
		return e.deleteStrays(ctx, *o.strays)
	}
	var b *record.Baseline
	defer func() { e.explainHeldResumption(o, err) }()
	if o.replace != nil {
		b, err = o.replace.Baseline, e.replacer.Take(ctx, *o.replace)
		e.references.AwaitPlan(ctx, o.replace.Desired, e.problemOf(err))
	} else {
		e.endRestoredOverlap(ctx, *o.change)
		b, err = o.change.Baseline, e.updater.Apply(ctx, *o.change)
		if o.change.Refusal == nil { // Otherwise the provider has refused the plan, and has not sent it.
			e.references.AwaitPlan(ctx, o.change.Desired, e.problemOf(err))
		}
		if err == nil && e.leaks.State().Replaces {
			// Reconcile again soon, to activate the subscription that was suspended for the leak.
			scheduling.ReconcileAt(ctx, e.Now().Add(leakguard.Pause))
		}
	}
	if gateway.IsNotFound(err) {
		return scheduling.RetryAfter(errors.Errorf("the gateway did not find subscription %q to update; reading it again", b.ID), 0)
	}
	if p := e.problemOf(err); p != nil && p.Reason == v1alpha1.ReasonConflict && b != nil && e.CR.Status.Deployed {
		e.awaitToken(ctx, b.Fields[spec.FieldAPIID])
	}
	return err
}

// Delete deletes the subscription that Observe found, or suspends and leaves it: see softdelete.go.
func (e *external) Delete(ctx context.Context, cr *v1alpha1.Subscription) (managed.ExternalDelete, error) {
	switch o := e.observation; {
	case o.resend != nil:
		return managed.ExternalDelete{}, e.checkRandomToken(ctx, o.resend.in)
	case o.check != nil:
		return managed.ExternalDelete{}, e.ask(ctx, *o.check)
	case o.strays != nil:
		return managed.ExternalDelete{}, e.DeleteAll(ctx, o.strays.leftovers)
	case o.handover != nil:
		return managed.ExternalDelete{}, e.handOver(ctx, o.handover)
	}
	d := e.observation.remove
	if err := e.outlastEarlierCreate(ctx, *d); err != nil {
		return managed.ExternalDelete{}, err
	}
	var err error
	if d.leavesAs == "" {
		err = e.records.DeleteSubscription(ctx, d.id)
	} else {
		err = e.softDelete(ctx, *d)
		e.memory.left = err == nil
	}
	if err != nil && !gateway.IsNotFound(err) {
		return managed.ExternalDelete{}, err
	}
	if d.Baseline == nil {
		// The subscription was the result of a pending create.
		e.owners.ReleaseAll()
		kubestore.SetRefused(cr)
		return managed.ExternalDelete{}, e.records.StoreResultDeleted(ctx)
	}
	e.memory.deleted = err == nil && d.id != kubestore.SecondID(cr)
	if d.id == d.Baseline.ID {
		d.nearMiss.Report(e.Recorder, cr)
		e.owners.ReportLeftBehind()
		e.EndReadLag()
	}
	if d.Busy(cr) {
		// The next reconcile looks for a second subscription, or the result of a pending create or token check.
		return managed.ExternalDelete{}, nil
	}
	if err != nil {
		if err := e.ConfirmGone(ctx, d.Baseline); err != nil {
			return managed.ExternalDelete{}, e.finish(ctx, err, false)
		}
	}
	scheduling.Deleted(ctx)
	return managed.ExternalDelete{}, nil
}

// requestedID returns the ID that a create asks for, and whether the user has set it in the external-name. A legacy
// gateway ignores that ID and chooses its own. Either way, the subscription's ID becomes the external-name.
func requestedID(cr *v1alpha1.Subscription, b *record.Baseline) (id string, preset bool, p *rules.Problem) {
	name, ref := meta.GetExternalName(cr), spec.Value(cr.Spec.ForProvider.ExternalRefID)
	switch {
	case b != nil:
		return b.ID, false, nil
	case name != "" && ref != "" && name != ref:
		return "", false, rules.Problemf(v1alpha1.ReasonConflict, "the annotation crossplane.io/external-name is %q, but spec.forProvider.externalRefId is %q; both set the subscription's ID, so make them equal or remove either", name, ref).Final()
	case name != "" && ref == "" && !kubestore.ValidID.MatchString(name):
		return "", false, rules.Problemf(v1alpha1.ReasonRefused, "the annotation crossplane.io/external-name is %q, which is not a valid subscription ID: an ID must be 1 to 64 letters, digits, dots, underscores and hyphens, and begin with a letter or digit; correct or remove the annotation", name).Final()
	}
	return cmp.Or(ref, name, string(cr.GetUID())), name != "", nil
}

// immutableFields identify a subscription. No update of the gateway changes them, and the baseline records them.
func immutableFields() []string {
	return []string{spec.FieldExternalRefID, spec.FieldAPIID, spec.FieldApplicationID, spec.FieldBillingCustomerID, spec.FieldBillingSubscriptionID}
}

// checkImmutable refuses an edit of an immutable field. It allows two edits: setting an absent field to the
// gateway's value, and removing a late-initialised field.
func checkImmutable(cr *v1alpha1.Subscription, b *record.Baseline, d spec.Desired, live *gateway.Subscription) *rules.Problem {
	desired, observed := d.Fields(), spec.Desired{
		ExternalRefID:         live.ExternalRefID,
		ApplicationID:         spec.ApplicationOf(live),
		BillingCustomerID:     live.BillingCustomerID,
		BillingSubscriptionID: live.BillingSubscriptionID,
	}.Fields()
	for _, f := range immutableFields() {
		switch was, is := b.Fields[f], desired[f]; {
		case is == was:
		case is == "" && f == spec.FieldAPIID:
			// The reference does not resolve, which is no change of the API.
		case is == "" && slices.Contains(b.LateInitialized, f):
		case was == "" && is == observed[f]:
		case f == spec.FieldAPIID && cr.Spec.ForProvider.APIID == nil:
			return rules.Problemf(v1alpha1.ReasonImmutableField,
				"%s now leads to the API %q, but the subscription exists on the API %q and cannot move; %s", spec.APIField(cr), is, was, remedy.ReaderOf(cr).RevertSubscription(false))
		default:
			return immutable(cr, f, was, is)
		}
	}
	return nil
}

func immutable(cr *v1alpha1.Subscription, field, was, is string) *rules.Problem {
	keepsToken := field != spec.FieldAPIID && field != spec.FieldApplicationID
	return rules.Problemf(v1alpha1.ReasonImmutableField,
		"spec.forProvider.%s cannot be changed from %q to %q once the subscription exists at the gateway; %s", field, was, is, remedy.ReaderOf(cr).RevertSubscription(keepsToken)).Final()
}

// post sends the create, and records its outcome.
func (e *external) post(ctx context.Context, c creation, t token.Token, fingerprint string) error {
	d, sent := c.Desired, e.Now()
	if c.Attempt.ByClock {
		// If the response is lost, only a later token check can show the result.
		e.tokens.ForgetAnswers()
	}
	s, err := e.Gateway.CreateSubscription(ctx, gateway.SubscriptionCreate{
		ExternalRefID:         c.Attempt.RequestedID,
		APIID:                 d.APIID,
		SubscriptionToken:     t.Value,
		ApplicationID:         d.ApplicationID,
		SubscriptionPlanID:    d.Plan.ID,
		BillingCustomerID:     d.BillingCustomerID,
		BillingSubscriptionID: d.BillingSubscriptionID,
		Status:                c.status,
	})
	switch {
	case gateway.IsConflict(err):
		e.memory.refusals.fingerprint = fingerprint
		return e.adopt(ctx, c, t)
	case err != nil:
		if !gateway.MayHaveBeenApplied(err) {
			e.closeAttempt(c)
		}
		if gateway.IsAPIMissing(err) && c.Baseline != nil {
			e.Gateway.ReportParent(remote.APIParent(d.APIID), gatewaycache.Lost)
		} else if gateway.IsAPIMissing(err) {
			e.Gateway.ReportParent(remote.APIParent(d.APIID), gatewaycache.Absent)
		}
		return e.NoteMissingAPI(d, err)
	case e.Target.Unconfirmed(c.Baseline, s.GatewayID):
		return e.rollBack(ctx, c, s)
	}
	e.owners.ReserveCreated(c.Attempt, s)
	// Cache the subscription before unlocking, or the next create's list of existing IDs could miss it.
	e.Gateway.CacheSubscription(e.Read, s)
	e.owners.Unlock()
	e.StartReadLag()
	e.memory.created, e.memory.createSent = s, sent
	e.recordCreated(c, s, d.Fields(), v1alpha1.OriginCreated, &t)
	return nil
}

// adopt handles the 409 of a create. It adopts the conflicting subscription if that is provably
// this resource's, and reports a conflict otherwise.
func (e *external) adopt(ctx context.Context, c creation, t token.Token) error {
	if c.earlierPending {
		// The create may have conflicted with the late result of this resource's earlier create.
		e.tokens.NoteTaken(t.Value)
		defer e.tokens.ForgetAnswers()
		switch found, ambiguous, err := e.owners.FindResult(ctx, c.Inputs); {
		case err != nil:
			return err
		case ambiguous != nil:
			return ambiguous
		case found != nil:
			return e.recordRecovered(c, found)
		}
	}

	// Reading the conflicting subscription also reveals the gateway's generation.
	there, err := e.owners.FindObstacles(ctx, c.Inputs)
	if err != nil {
		return err
	}
	if err := e.checkMissedRead(c, there); err != nil {
		return err
	}
	e.awaitObstacles(ctx, c.Desired.APIID, c.Attempt.RequestedID, there)

	switch v := e.owners.DecideConflict(c.Inputs, there); {
	case v.Ours != nil && e.owners.Reserve(v.Ours):
		return e.recordAdopted(ctx, c, v.Ours, nil)
	case v.NeedsProof && e.Policies.ShouldUpdate(): // The proof is an update.
		for _, s := range v.Candidates {
			if proven, err := e.prove(ctx, c, t, &s); err != nil {
				return err
			} else if proven {
				return e.recordAdopted(ctx, c, &s, &t)
			}
		}
	}
	return e.refuseConflict(ctx, c, t, there)
}

// recordCreated records the baseline of a created, recovered or adopted subscription, in the
// annotations that the runtime stores after Create. t is nil if the subscription's token is unknown.
func (e *external) recordCreated(c creation, s *gateway.Subscription, fields map[string]string, origin v1alpha1.Origin, t *token.Token) {
	b := record.Baseline{TokenLostAt: c.Attempt.TokenLostAt}
	rotation := e.CR.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	if c.RotationOpen && c.Baseline == nil {
		// The rotate-token request stays open if Keeper.PublishBeforeCreate had to keep the old token.
		rotation = e.CR.Status.AtProvider.HandledRotation
	}
	orphaned := e.Gateway.TakeOrphaned(e.Subscriber())
	if was := c.Baseline; was != nil {
		if !orphaned {
			// A subscription that was deleted with its API is no sign that another client keeps deleting subscriptions.
			e.Contests.Recreated(e.Now())
		}
		// An empty gateway at the same endpoint shows its ID only now.
		at := e.Target.WithID(s.GatewayID)
		e.SetMove(e.CR, was, at)
		e.Recorder.Event(e.CR, events.Recreated(describeRecreated(was.ID, s.ID), at.Former(was)))
		b = was.PassTo(s.ID, meta.GetExternalName(e.CR))
		b.RecreateSent = true
		if t == nil || c.keepToken {
			// The subscription may lack the token that a rotation requested.
			rotation = e.CR.Status.AtProvider.HandledRotation
		}
	} else if a := c.Attempt; a.Preset && a.RequestedID != s.ID {
		// The manifest has an ID that the subscription did not get, and a GitOps tool will put that ID back.
		b.FormerIDs = []string{a.RequestedID}
		meta.SetExternalName(e.CR, s.ID)
	}
	b.Fields, b.PlanChoice = fields, c.Desired.Plan.Choice
	if c.earlierInFlight && t != nil {
		b.RepeatedAt = conditions.Seconds(e.Now())
	}
	kubestore.SetCreated(e.CR, e.records.WithLocation(b, s), origin, rotation)
	e.forgetSubscription()
	switch {
	case t != nil:
		e.tokens.Ledger.Created(*t)
	case origin == v1alpha1.OriginAdopted || !e.Gateway.UpdatesOnlyStatus():
		// The token is unknown until an update sets it. A create that was recovered on a legacy gateway keeps the
		// annotation: there no other token is sent until that create has expired, so the annotation is right.
		e.tokens.Ledger.NotSent()
	}
}

// lateInitialize fills absent spec fields from the gateway, and returns their names. It never fills the
// application or the status, nor the plan ID if the spec names a plan by reference, selector or name.
func lateInitialize(cr *v1alpha1.Subscription, s *gateway.Subscription) []string {
	p := &cr.Spec.ForProvider
	var filled []string
	fill := func(field string, to **string, from string) {
		if *to == nil && from != "" {
			*to = &from
			filled = append(filled, field)
		}
	}
	if p.SubscriptionPlanIDRef == nil && p.SubscriptionPlanIDSelector == nil && p.SubscriptionPlanName == nil {
		fill(spec.FieldSubscriptionPlanID, &p.SubscriptionPlanID, s.SubscriptionPlanID)
	}
	fill(spec.FieldBillingCustomerID, &p.BillingCustomerID, s.BillingCustomerID)
	fill(spec.FieldBillingSubscriptionID, &p.BillingSubscriptionID, s.BillingSubscriptionID)
	return filled
}
