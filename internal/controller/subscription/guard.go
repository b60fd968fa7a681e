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
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/kind"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// guard looks after a Subscription that is left alone since something in its spec
// was refused: if its status or perhaps its token was changed at the gateway, or the subscription
// vanished, it is reconciled now; and so is an import that was refused, if what it
// names fits by now, and a create, if what was in its way is not what it was, or the API
// is there that was not; and any whose plan's name means another plan.
func (c *controller) guard(ctx context.Context, cr *v1alpha1.Subscription, env kind.Environment) (bool, error) {
	e, err := c.connect(ctx, cr, env)
	if err != nil {
		return false, err
	}
	if err := e.read(cr); err != nil {
		return false, err
	}
	if err := e.distrust(ctx, cr); err != nil {
		return false, err
	}
	// Plans come last: a list of them that hangs must not delay a revocation.
	if now, err := e.hasNews(ctx, cr); now || err != nil {
		return now, err
	}
	return e.namesOtherPlan(ctx, cr) || e.tokenMayBeFree(ctx, cr), nil
}

// hasNews tells whether a guard lets go for anything but a plan.
func (e *external) hasNews(ctx context.Context, cr *v1alpha1.Subscription) (bool, error) {
	if cr.Status.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonAPIMissing {
		if waits, err := e.waitsForAPI(ctx, cr); waits || err != nil || e.baseline == nil {
			return !waits && err == nil, err
		}
	}
	switch {
	case e.attempt == nil && cr.Status.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonAmbiguousAttempt:
		// The record was taken away, as was advised.
		return true, nil
	case e.baseline == nil && saysMistyped(cr):
		return e.noLongerMistyped(ctx, cr)
	case e.baseline == nil && conditions.RefusedAsTaken(&cr.Status.ConditionedStatus):
		return e.outOfTheWay(ctx, cr)
	case e.baseline == nil:
		return e.importable(ctx, cr)
	}
	if lost, err := e.losesRecorded(ctx, cr); err != nil || lost {
		return false, err
	}
	moved := checkExternalName(e.baseline, meta.GetExternalName(cr)) != nil
	got, err := e.readHeld(ctx, cr)
	if gateway.IsNotFound(err) {
		return !moved && checkGateway(e.baseline, e.at) == nil && !e.contests.Vanishes(cr.GetUID(), e.now()), nil //nolint:nilerr // That it is gone is an answer.
	}
	if err != nil {
		return false, err
	}
	isCopy := e.isCopy(cr, got)
	if !isCopy && cr.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonGatewayChanged && matchesBaseline(e.baseline, got) {
		// Its gateway is back.
		return true, nil
	}
	if saysTokenInForce(cr) && e.asRecorded(got) && e.mayHaveOtherToken(e.known(cr), got) {
		// That is no longer known.
		return true, nil
	}
	wanted := gateway.SubscriptionActive
	if s := cr.Spec.ForProvider.Status; s != nil {
		wanted = string(*s)
	} else if imported(e.baseline) {
		return false, nil
	}
	return e.policies.ShouldUpdate() && judgeWake(wanted, got.Status, moved || isCopy || e.contests.Rests(cr.GetUID(), cr.GetGeneration(), e.now())), nil
}

// namesOtherPlan tells whether the name of a plan means one by now that it did not.
func (e *external) namesOtherPlan(ctx context.Context, cr *v1alpha1.Subscription) bool {
	name := cr.Spec.ForProvider.SubscriptionPlanName
	if name == nil {
		return false
	}
	is := e.planNamed(ctx, e.lookAs, *name).ID
	return is != "" && is != e.memory.plan
}

// outOfTheWay tells whether the gateway has something else by now than what was in
// the way of a create.
func (e *external) outOfTheWay(ctx context.Context, cr *v1alpha1.Subscription) (bool, error) {
	if e.attempt == nil || e.memory.inTheWay == "" {
		return false, nil
	}
	var err error
	if e.desired, err = e.follow(ctx, cr, nil, e.attempt); err != nil || e.desired.APIProblem != nil {
		return false, err
	}
	o, err := e.inTheWay(ctx, cr)
	return err == nil && o.key() != e.memory.inTheWay, err
}

// importable tells whether a Subscription that names one at the gateway, and was
// refused it, would now be given it or may create it.
func (e *external) importable(ctx context.Context, cr *v1alpha1.Subscription) (bool, error) {
	if !e.names(cr) || cr.Status.GetCondition(v1alpha1.TypeApplied).Reason != v1alpha1.ReasonImmutableField {
		return false, nil
	}
	// An ID that cannot be asked for is none that is listed.
	id, _, _ := requestedID(cr, nil)
	var err error
	if e.desired, err = e.follow(ctx, cr, nil, e.attempt); err != nil || e.desired.APIProblem != nil {
		return false, err
	}
	listed, err := e.listAPI(ctx, e.desired.APIID)
	if err != nil {
		return false, err
	}
	s, _ := decideImport(e.desired, id, listed)
	if s == nil {
		// An ID that has become free can be asked for.
		there, err := e.there(ctx, id)
		return err == nil && !there, err
	}
	theirs, err := e.heldByOther(ctx, cr, s)
	return err == nil && !theirs, err
}
