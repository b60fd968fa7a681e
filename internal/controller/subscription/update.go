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
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/kind"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Update a Subscription as Observe decided.
func (e *external) Update(ctx context.Context, cr *v1alpha1.Subscription) (managed.ExternalUpdate, error) {
	err := e.apply(ctx, cr)
	if d := differs(e.desired, *e.observed); err != nil && len(d) > 0 {
		// Whatever the reason, it is known what is not in force.
		conditions.Set(cr, conditions.Differs(d))
	}
	err = e.conclude(cr, err, xpv2.Unavailable())
	e.rememberOthers(ctx, cr)
	return managed.ExternalUpdate{}, err
}

func (e *external) apply(ctx context.Context, cr *v1alpha1.Subscription) error {
	switch e.update.Action {
	case actionFull:
		return e.putAll(ctx, cr)
	case actionStatus:
		return e.putStatus(ctx, cr, e.update.Problem)
	case actionNone:
	}
	if e.update.Contested {
		e.contested(cr, conditions.Contested(differs(e.desired, *e.observed)))
	}
	switch {
	case e.update.Problem == nil:
		return nil
	case e.update.Waiting && e.desired.revokes():
		// Less access is asked for: that does not wait longer than it must.
		return kind.After(e.update.Problem, planPatience-e.now().Sub(e.memory.planPending))
	}
	return e.update.Problem
}

// putAll sends status, plan and token in one request. If the gateway refuses plan
// or token, the status goes out alone.
func (e *external) putAll(ctx context.Context, cr *v1alpha1.Subscription) error {
	t, err := e.current(ctx, cr, e.tokenNow)
	if err != nil {
		return err
	}
	if t.problem != nil {
		return e.putStatus(ctx, cr, t.problem)
	}
	if t.rotate {
		details := e.details(e.baseline.Fields[fieldAPIID], e.baseline.ID)
		details[keyToken] = []byte(t.value.Reveal())
		if err := e.rehearse(ctx, cr, details); err != nil {
			return e.putStatus(ctx, cr, err)
		}
		if !rotationRequested(cr) {
			outcome := "it is replaced by a new one"
			if e.gateway.Generation() == connection.GenerationLegacy {
				outcome = "this gateway cannot replace it, so it stays valid until the subscription is revoked or deleted"
			}
			e.recorder.Event(cr, event.Warning("TokenLost", errors.New("the connection Secret no longer has the token that was generated; "+outcome)))
		}
	}
	asked := e.asked(cr)
	answer, err := e.put(ctx, gateway.SubscriptionUpdate{
		Status:            e.desired.Status,
		Plan:              gateway.SetPlan(e.desired.Plan.ID),
		SubscriptionToken: t.value,
	})
	if err != nil {
		e.expectStamp(cr, err)
		if retryStatusAlone(err, e.desired) {
			return e.putStatus(ctx, cr, problemOf(err))
		}
		return err
	}
	if d := differs(e.desired, *e.observed); len(d) > 0 {
		e.contests.Wrote(cr.GetUID(), cr.GetGeneration(), d, e.now())
	}
	if e.update.Foreign && !e.memory.mayHaveWritten {
		e.memory.rewritten = e.now()
		e.recorder.Event(cr, event.Normal("Rewritten", "Somebody else wrote this subscription at the gateway; it was written again"))
	}
	e.memory.mayHaveWritten = false

	e.reportWritten(ctx, cr, answer)
	// Last of all: a token that is in force is handed out first.
	defer e.learnStamp(ctx, cr, answer)
	e.observed.Status, e.observed.SubscriptionPlanID = answer.Status, answer.SubscriptionPlanID
	planKept := answer.SubscriptionPlanID != e.desired.Plan.ID
	if e.gateway.Generation() != connection.GenerationLegacy {
		if err := e.applied(ctx, cr, t); err != nil {
			return err
		}
	}
	if p := checkIgnored(e.gateway.Generation(), planKept, t.state == tokenChanged); p != nil {
		if e.gateway.Generation() == connection.GenerationLegacy {
			cr.Status.AtProvider.IgnoredUpdate, e.memory.ignoredToken = asked, e.memories.mac(t.value)
		}
		return p
	}
	cr.Status.AtProvider.IgnoredUpdate = nil
	conditions.Drop(&cr.Status.ConditionedStatus, v1alpha1.TypeContested)
	conditions.Set(cr, conditions.Applied(""), xpv2.Available())
	return nil
}

// applied records that a token is in force, and publishes it.
func (e *external) applied(ctx context.Context, cr *v1alpha1.Subscription, t token) error {
	if t.state == tokenUnmanaged {
		return nil
	}
	rotated := t.state == tokenChanged
	t.state = tokenApplied
	conditions.Set(cr, tokenCondition(t, false))
	if rotated {
		e.metrics.Rotated()
		e.recorder.Event(cr, event.Normal("TokenRotated", "The gateway accepts the new token and no longer the old one"))
	}
	_, _, generated := tokenSource(cr)
	if !generated {
		e.memory.token = e.memories.mac(t.value)
		cr.Status.AtProvider.Token = t.version
	}
	if cr.GetWriteConnectionSecretToReference() == nil {
		return nil
	}
	details := e.details(e.baseline.Fields[fieldAPIID], e.baseline.ID)
	details[keyToken] = []byte(t.value.Reveal())
	_, after, err := e.publish(ctx, cr, details)
	if err != nil {
		if generated {
			const why = "a token was generated and is in force, but could not be handed out; another one is generated as soon as it can be"
			conditions.Set(cr, xpv2.Unavailable().WithMessage(why), tokenUnsure(why))
		}
		return err
	}
	if generated {
		// A generated token counts once it was handed out: until then it is generated
		// anew.
		e.memory.token = e.memories.mac(t.value)
		cr.Status.AtProvider.Token = after
		cr.Status.AtProvider.HandledRotation = cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	}
	return nil
}

// putStatus sends the status alone, if it differs, and returns what kept the rest
// from being sent. The change stamp it leaves is not learnt: that may cover a token
// which somebody replaced a moment before, so a full update has to follow.
func (e *external) putStatus(ctx context.Context, cr *v1alpha1.Subscription, cause error) error {
	if e.desired.Status == "" || e.desired.Status == e.observed.Status {
		return cause
	}
	answer, err := e.put(ctx, gateway.SubscriptionUpdate{Status: e.desired.Status})
	// Status tells of what is held.
	held := !e.isCopy(cr, e.observed)
	if held {
		e.expectStamp(cr, err)
	}
	if err != nil {
		if refuses(err) {
			return cause
		}
		return err
	}
	e.metrics.SentStatusAlone()
	e.observed.Status = answer.Status
	if held {
		e.reportWritten(ctx, cr, answer)
	}
	if held && saysTokenInForce(cr) && e.gateway.Generation() != connection.GenerationLegacy {
		conditions.Set(cr, tokenWrittenOver())
	}
	why := "something it needs cannot be read or written now"
	var p *problem
	if errors.As(cause, &p) || gateway.ReasonOf(cause) != "" {
		why = cause.Error()
	}
	e.recorder.Event(cr, event.Normal("StatusApplied", fmt.Sprintf("The status alone was set to %s, since the rest cannot be applied: %s", e.desired.Status, why)))
	return cause
}

// reportWritten puts what a write answered into status, but for its change stamp.
func (e *external) reportWritten(ctx context.Context, cr *v1alpha1.Subscription, s *gateway.Subscription) {
	cr.Status.AtProvider.Status = s.Status
	cr.Status.AtProvider.SubscriptionPlanID = s.SubscriptionPlanID
	cr.Status.AtProvider.SubscriptionPlanName = e.planName(ctx, cr, s.SubscriptionPlanID)
}

// expectStamp notes that an update which ended with the given error, or none, may have left a change
// stamp that is not learnt. A full update follows it, for which nobody is blamed who had not written before.
func (e *external) expectStamp(cr *v1alpha1.Subscription, err error) {
	if err != nil && !gateway.MayHaveBeenApplied(err) || writtenSince(e.known(cr), *e.observed) {
		return
	}
	e.acceptStamp(cr, e.observed)
	e.memory.mayHaveWritten = true
}

// learnStamp reads the change stamp that a write left: those of write answers are not to be compared, and
// until one is known a write by somebody else passes for this one. If it fails, the next look tells.
func (e *external) learnStamp(ctx context.Context, cr *v1alpha1.Subscription, answer *gateway.Subscription) {
	ctx, cancel := context.WithTimeout(ctx, kind.ConfirmTimeout)
	defer cancel()
	got, err := e.gateway.ObserveSubscription(ctx, e.lookAs.Closer(), e.baseline.ID)
	if err == nil && (got.Status != answer.Status || got.SubscriptionPlanID != answer.SubscriptionPlanID) {
		// Somebody else wrote already, which the old stamp tells.
		return
	}
	e.memory.outdated, cr.Status.AtProvider.UpdatedAt = updatedAtInStatus(cr), nil
	if err == nil {
		cr.Status.AtProvider.UpdatedAt = conditions.Milliseconds(got.UpdatedAt)
	}
	e.memory.stamp = updatedAtInStatus(cr)
}

// asked is the change of plan and token that is asked for.
func (e *external) asked(cr *v1alpha1.Subscription) *v1alpha1.IgnoredUpdate {
	c := &v1alpha1.IgnoredUpdate{ObservedGeneration: cr.GetGeneration(), SubscriptionPlanID: e.desired.Plan.ID}
	if e.tokenNow.state == tokenChanged {
		// One that is only just to be generated has no version yet.
		c.Token = cmp.Or(e.tokenNow.version, &v1alpha1.TokenVersion{})
	}
	return c
}
