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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// shouldRetry ends the blocked back-off of a refused Subscription, if a change on the gateway may
// cure the refusal or has to be corrected in spite of it.
func (c *controller) shouldRetry(ctx context.Context, cr *v1alpha1.Subscription, env scheduling.Environment) (bool, error) {
	e, err := c.connect(ctx, cr, env)
	if err != nil {
		return false, err
	}
	in, err := e.loadRecords(ctx, cr)
	if err != nil {
		return false, err
	}
	// A suspended leak is checked at every poll, since another client may activate its subscription.
	if cr.Status.Deployed && (unownedChanged(e.Gateway, cr) || len(leak.Record(cr.Status.Leaks).Open()) > 0) {
		return true, nil
	}
	// Plans come last: a list of plans that hangs must not delay a revocation.
	if retry, err := e.gatewayChangeMatters(ctx, cr, in); retry || err != nil {
		return retry, err
	}
	if name := cr.Spec.ForProvider.SubscriptionPlanName; name != nil {
		if id := e.planNamed(ctx, e.Read, *name).ID; id != "" && id != e.memory.plans.resolved {
			return true, nil
		}
	}
	before := e.memory.refusals.obstacles
	e.noteTokenRivals(ctx, cr, in.baseline)
	return e.memory.refusals.obstacles != before, nil
}

func (e *external) gatewayChangeMatters(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (bool, error) {
	reason := appliedReason(cr)
	if reason == v1alpha1.ReasonAPIMissing {
		if back, err := e.apiIsBack(ctx, cr, in); !back || in.baseline == nil {
			return back, err
		}
	}
	switch {
	case in.attempt == nil && reason == v1alpha1.ReasonAmbiguousAttempt:
		// The user removed the record, as the message advised.
		return true, nil
	case in.baseline != nil:
		return e.ownedChanged(ctx, cr, in.baseline)
	case e.memory.refusals.cause == causeMistyped:
		return e.noLongerMistyped(ctx, cr, in)
	case conditions.HasConflict(cr) && in.attempt != nil && e.memory.refusals.obstacles != "":
		return e.obstaclesChanged(ctx, cr, in)
	case reason == v1alpha1.ReasonImmutableField && e.namesImport(cr):
		return e.importable(ctx, cr, in)
	}
	return false, nil
}

// apiIsBack reports whether the gateway no longer lacks the API.
func (e *external) apiIsBack(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (bool, error) {
	d, err := e.resolve(ctx, cr, in, e.Read)
	if in.baseline != nil {
		d = d.withBaseline(in.baseline)
	}
	if err != nil || d.APIProblem != nil {
		return false, err
	}
	err = e.checkAPI(ctx, d)
	return err == nil, resource.Ignore(isProblem, err)
}

// ownedChanged reports whether the owned subscription was deleted externally, is back, or has
// another status or perhaps another token, or a second subscription no longer matches it.
func (e *external) ownedChanged(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline) (bool, error) {
	if lost, err := e.losesRecorded(ctx, cr, b); err != nil || lost {
		return false, err
	}
	renamed := checkExternalName(b, cr) != nil
	live, err := e.read(ctx, cr, b, e.Read)
	switch {
	case gateway.IsNotFound(err):
		return !renamed && !e.target.Changed(b) && !e.contests.RecreationPaused(cr.GetUID(), e.now()), nil //nolint:nilerr // A 404 is the result here.
	case err != nil:
		return false, err
	}
	if second, _ := e.readSecond(ctx, cr, b, false); cr.Status.Replacement != nil && e.Policies.ShouldUpdate() && (second == nil || second.Status != e.statusForSecond(live.Status, second, *live)) {
		return true, nil
	}
	isCopy := e.isCopy(cr, b, live)
	gatewayIsBack := !isCopy && appliedReason(cr) == v1alpha1.ReasonGatewayChanged && matchesBaseline(b, live)
	if gatewayIsBack || reportsTokenApplied(cr) && e.asRecorded(b, live) && e.mayHaveOtherToken(e.acceptedUpdatedAt(cr), live) {
		return true, nil
	}
	status := e.desiredStatus(cr, b)
	if status == "" || !e.Policies.ShouldUpdate() {
		return false, nil
	}
	// A revocation always ends the back-off. Granting access does not if it would be refused.
	mayGrant := !renamed && !isCopy && !e.contests.UpdatesPaused(cr.GetUID(), cr.GetGeneration(), e.now())
	return status != live.Status && (status != gateway.SubscriptionActive || mayGrant), nil
}

// noLongerMistyped reports whether the named subscription exists now, or the unowned one is gone.
func (e *external) noLongerMistyped(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (bool, error) {
	id := meta.GetExternalName(cr)
	exists, err := e.mayExist(ctx, id)
	if exists || err != nil {
		return exists, err
	}
	if in.desired, err = e.resolve(ctx, cr, in, e.Read); err != nil {
		return false, err
	}
	err = e.refuseMistyped(ctx, cr, in, id)
	return err == nil, resource.Ignore(isProblem, err)
}

// obstaclesChanged reports whether the subscriptions that a create conflicted with have changed.
func (e *external) obstaclesChanged(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (changed bool, err error) {
	if in.desired, err = e.resolve(ctx, cr, in, e.Read); err != nil || in.desired.APIProblem != nil {
		return false, err
	}
	o, err := e.findObstacles(ctx, cr, in)
	return err == nil && o.key() != e.memory.refusals.obstacles, err
}

// importable reports whether a refused import would succeed now, or its ID is free to be created.
func (e *external) importable(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (ok bool, err error) {
	if in.desired, err = e.resolve(ctx, cr, in, e.Read); err != nil || in.desired.APIProblem != nil {
		return false, err
	}
	listed, err := e.listAPI(ctx, in.desired.APIID)
	if err != nil {
		return false, err
	}
	// An invalid ID is empty here, and matches nothing.
	id, _, _ := requestedID(cr, nil)
	if live, _ := decideImport(in.desired, id, listed); live != nil {
		theirs, err := e.ownedByOther(ctx, cr, in, live)
		return err == nil && !theirs, err
	}
	exists, err := e.mayExist(ctx, id)
	return err == nil && !exists, err
}

// noteTokenRivals remembers the API's other subscriptions while the gateway refuses an update's
// token as taken. One of them has the token, and a change among them may free it.
func (e *external) noteTokenRivals(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline) {
	if b == nil || !cr.Status.Deployed || appliedReason(cr) != v1alpha1.ReasonConflict {
		return
	}
	// A revocation may be queued behind this list.
	ctx, cancel := context.WithTimeout(ctx, listPatience)
	defer cancel()
	if listed, err := e.listAPI(ctx, b.Fields[fieldAPIID]); err == nil {
		e.memory.refusals.obstacles = obstacles{listed: slices.DeleteFunc(listed, hasID(b.ID))}.key()
	}
}

// A subscription has two unique values: its ID, and its token on its API. Tokens are secret,
// so one key stands for all tokens on an API.
func idKey(id string) string     { return "id/" + id }
func tokenKey(api string) string { return "token/" + api }

// occupies returns the unique values of a resource's subscription.
func occupies(cr *v1alpha1.Subscription) scheduling.UniqueValues {
	at := cr.Status.AtProvider
	if at.ID == "" {
		return nil
	}
	values := scheduling.UniqueValues{idKey(at.ID): ""}
	if cr.Status.Deployed {
		values[tokenKey(at.APIID)] = fmt.Sprint(at.Token)
	}
	return values
}

// awaits returns the keys of the unique values that a resource was refused.
func awaits(cr *v1alpha1.Subscription) []string {
	// An import that another resource owns reports ImmutableField, like a mismatch.
	refusedImport := !cr.Status.Deployed && appliedReason(cr) == v1alpha1.ReasonImmutableField
	if !conditions.HasConflict(cr) && !refusedImport {
		return nil
	}
	api := cr.Status.AtProvider.APIID
	if a, err := record.ReadAttempt(cr); err == nil && a != nil {
		api = cmp.Or(api, a.APIID)
	}
	return []string{idKey(cmp.Or(meta.GetExternalName(cr), value(cr.Spec.ForProvider.ExternalRefID))), tokenKey(api)}
}
