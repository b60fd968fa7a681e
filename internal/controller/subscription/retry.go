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

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// A refusalMemory records why a write was refused, so that the write is repeated only after the cause changes.
type refusalMemory struct {
	// fingerprint identifies a create that got a 409. obstacles is the part of the fingerprint that comes
	// from the gateway.
	fingerprint, obstacles string
	// cause identifies the problem that the last Observe reported.
	cause rules.Cause
	// nothingToTakeOver is the last search that found no subscription to take over.
	nothingToTakeOver search
}

// shouldRetry ends the blocked back-off of a refused Subscription, if a change on the gateway may
// cure the refusal or has to be corrected in spite of it.
func (c *controller) shouldRetry(ctx context.Context, cr *v1alpha1.Subscription, env scheduling.Environment) (bool, error) {
	e, err := c.connect(ctx, cr, env)
	if err != nil {
		return false, err
	}
	in, err := e.records.Load(ctx)
	if err != nil {
		return false, err
	}
	// An open leak is checked at every poll, since another client may activate or delete a subscription.
	if cr.Status.Deployed && owner.UnownedChanged(e.Gateway, cr) || len(leak.Record(cr.Status.Leaks).Open()) > 0 {
		return true, nil
	}
	if cr.Status.TokenCheck != nil {
		return true, nil
	}
	// Plans come last: a list of plans that hangs must not delay a revocation.
	if retry, err := e.gatewayChangeMatters(ctx, in); retry || err != nil {
		return retry, err
	}
	if name := cr.Spec.ForProvider.SubscriptionPlanName; name != nil {
		if id := e.references.PlanNamed(ctx, e.Read, *name).ID; id != "" && id != e.memory.resolvedPlan {
			return true, nil
		}
	}
	before := e.memory.refusals.obstacles
	e.noteTokenRivals(ctx, in.Baseline, e.Previous.Reason)
	return e.memory.refusals.obstacles != before, nil
}

func (e *external) gatewayChangeMatters(ctx context.Context, in spec.Inputs) (bool, error) {
	reason := e.Previous.Reason
	if reason == v1alpha1.ReasonAPIMissing {
		if back, err := e.apiIsBack(ctx, in); !back || in.Baseline == nil {
			return back, err
		}
	}
	switch {
	case in.Attempt == nil && reason == v1alpha1.ReasonAmbiguousAttempt:
		// The user removed the record, as the message advised.
		return true, nil
	case in.Baseline != nil:
		return e.ownedChanged(ctx, in)
	case e.memory.refusals.cause == causeMistyped:
		return e.noLongerMistyped(ctx, in)
	case e.Previous.Conflict && in.Attempt != nil && e.memory.refusals.obstacles != "":
		return e.obstaclesChanged(ctx, in)
	case reason == v1alpha1.ReasonImmutableField && e.namesImport():
		return e.importable(ctx, in)
	}
	return false, nil
}

// apiIsBack reports whether the gateway no longer lacks the API.
func (e *external) apiIsBack(ctx context.Context, in spec.Inputs) (bool, error) {
	d, err := e.resolve(ctx, in, e.Read)
	if in.Baseline != nil {
		d = d.WithBaseline(in.Baseline)
	}
	if err != nil || d.APIProblem != nil {
		return false, err
	}
	err = e.CheckAPI(ctx, d)
	return err == nil, resource.Ignore(remote.IsProblem, err)
}

// ownedChanged reports whether the owned subscription needs a reconcile: it was deleted, its gateway is back, it has
// another status or perhaps another token, or its second subscription is gone or has the wrong status.
func (e *external) ownedChanged(ctx context.Context, in spec.Inputs) (bool, error) {
	b := in.Baseline
	if lost, err := e.owners.Loses(ctx, in, owner.Recorded, nil); err != nil || lost {
		return false, err
	}
	renamed := kubestore.CheckExternalName(b, e.CR) != nil
	live, err := e.updater.ReadOwned(ctx, b, e.Read)
	switch {
	case gateway.IsNotFound(err):
		return !renamed && !e.Target.Changed(b) && !e.contests.RecreationPaused(e.CR.GetUID(), e.Now()), nil //nolint:nilerr // A 404 is the result here.
	case err != nil:
		return false, err
	}
	if e.replacer.SecondChanged(ctx, b, live) && e.Policies.ShouldUpdate() {
		return true, nil
	}
	isCopy := e.owners.IsCopy(b, live)
	gatewayIsBack := !isCopy && e.Previous.Reason == v1alpha1.ReasonGatewayChanged && kubestore.MatchesBaseline(b, live)
	tokenMayDiffer := e.Previous.TokenInForce && e.records.AsRecorded(b, live) && e.updater.HistoryOf(live).Changed()
	if gatewayIsBack || tokenMayDiffer {
		return true, nil
	}
	status := e.references.DesiredStatus(b)
	if status == "" || !e.Policies.ShouldUpdate() {
		return false, nil
	}
	// A revocation always ends the back-off. Granting access does not if it would be refused.
	mayGrant := !renamed && !isCopy && !e.contests.UpdatesPaused(e.CR.GetUID(), e.CR.GetGeneration(), e.Now())
	return status != live.Status && (status != gateway.SubscriptionActive || mayGrant), nil
}

// noLongerMistyped reports whether the named subscription exists now, or the unowned subscription is gone.
func (e *external) noLongerMistyped(ctx context.Context, in spec.Inputs) (bool, error) {
	id := meta.GetExternalName(e.CR)
	exists, err := e.mayExist(ctx, id)
	if exists || err != nil {
		return exists, err
	}
	if in.Desired, err = e.resolve(ctx, in, e.Read); err != nil {
		return false, err
	}
	err = e.refuseMistyped(ctx, in, id)
	return err == nil, resource.Ignore(remote.IsProblem, err)
}

// obstaclesChanged reports whether the subscriptions that a create conflicted with have changed.
func (e *external) obstaclesChanged(ctx context.Context, in spec.Inputs) (changed bool, err error) {
	if in.Desired, err = e.resolve(ctx, in, e.Read); err != nil || in.Desired.APIProblem != nil {
		return false, err
	}
	o, err := e.owners.FindObstacles(ctx, in)
	return err == nil && o.Key() != e.memory.refusals.obstacles, err
}

// importable reports whether a refused import would succeed now, or its ID is free to be created.
func (e *external) importable(ctx context.Context, in spec.Inputs) (ok bool, err error) {
	if in.Desired, err = e.resolve(ctx, in, e.Read); err != nil || in.Desired.APIProblem != nil {
		return false, err
	}
	listed, err := e.ListAPI(ctx, in.Desired.APIID)
	if err != nil {
		return false, err
	}
	// An invalid ID is empty here, and matches nothing.
	id, _, _ := requestedID(e.CR, nil)
	if live := owner.Decide(in.Desired, listed, nil, owner.Named(id)).Ours; live != nil {
		theirs, err := e.owners.Loses(ctx, in, owner.Imported, live)
		return err == nil && !theirs, err
	}
	exists, err := e.mayExist(ctx, id)
	return err == nil && !exists, err
}

// noteTokenRivals remembers the API's other subscriptions after an update got a 409. One of those subscriptions
// has the token, so shouldRetry repeats the update when they change.
func (e *external) noteTokenRivals(ctx context.Context, b *record.Baseline, refusal xpv2.ConditionReason) {
	if b == nil || !e.CR.Status.Deployed || refusal != v1alpha1.ReasonConflict {
		return
	}
	// A revocation may be queued behind this list.
	ctx, cancel := context.WithTimeout(ctx, remote.ListPatience)
	defer cancel()
	if listed, err := e.ListAPI(ctx, b.Fields[spec.FieldAPIID]); err == nil {
		e.memory.refusals.obstacles = owner.Obstacles{Listed: slices.DeleteFunc(listed, spec.HasID(b.ID))}.Key()
	}
}

// A subscription has two unique values: its ID, and its token on its API. Tokens are secret,
// so one key stands for all tokens on an API.
func uniqueID(id string) string { return "id/" + id }

func uniqueToken(api string) string { return "token/" + api }

// occupies returns the unique values of a resource's subscription.
func occupies(cr *v1alpha1.Subscription) scheduling.UniqueValues {
	at := cr.Status.AtProvider
	if at.ID == "" {
		return nil
	}
	values := scheduling.UniqueValues{uniqueID(at.ID): ""}
	if cr.Status.Deployed {
		values[uniqueToken(at.APIID)] = fmt.Sprint(at.Token)
	}
	return values
}

// awaits returns the keys of the ID and the token that a refused resource is waiting for.
func awaits(cr *v1alpha1.Subscription) []string {
	// An import that another resource owns reports ImmutableField, like a mismatch.
	previous := spec.PreviousOf(cr)
	refusedImport := !cr.Status.Deployed && previous.Reason == v1alpha1.ReasonImmutableField
	if !previous.Conflict && !refusedImport {
		return nil
	}
	api := cr.Status.AtProvider.APIID
	if a, err := record.ReadAttempt(cr); err == nil && a != nil {
		api = cmp.Or(api, a.APIID)
	}
	return []string{uniqueID(cmp.Or(meta.GetExternalName(cr), spec.Value(cr.Spec.ForProvider.ExternalRefID))), uniqueToken(api)}
}
