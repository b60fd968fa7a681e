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

package update

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Apply sends the request that Compare decided on.
func (u *Updater) Apply(ctx context.Context, c Change) error {
	after, err := u.send(ctx, c)
	if fields := spec.Differs(c.Desired, after); err != nil && len(fields) > 0 {
		// Even if the gateway is unavailable now, these fields are known to differ.
		u.Found.Unready = spec.DescribeDifferences(c.Desired, after, fields)
	}
	if p := (*rules.Problem)(nil); c.Token.Lost && errors.As(err, &p) && p.Reason == v1alpha1.ReasonLegacyGateway {
		return rules.Problemf(p.Reason, "connection Secret %q no longer has the generated token, and this legacy gateway cannot change the token of a subscription; %s, or restore the Secret", connectionsecret.Name(u.CR), u.adviseReplacement(c.Inputs, c.Token))
	}
	return err
}

// send carries out the update. Like PutAll and PutStatus, it returns the last known state of the
// subscription, also with an error.
func (u *Updater) send(ctx context.Context, c Change) (gateway.Subscription, error) {
	switch decided := c.decision; {
	case decided.Action == actionFull:
		return u.PutAll(ctx, c)
	case decided.Action == actionStatus:
		return u.PutStatus(ctx, c, decided.Problem)
	case decided.Problem == nil:
		return c.Live, nil
	case decided.Waiting && c.Desired.Revokes():
		return c.Live, scheduling.RetryAfter(decided.Problem, planPatience-u.Now().Sub(u.memory.plans.pendingSince))
	case decided.Contested:
		u.Found.Contested, u.Found.Undone = true, spec.Differs(c.Desired, c.Live)
	}
	return c.Live, c.decision.Problem
}

// Request returns the update that sets the spec's fields. An empty status or token is not sent.
func Request(d spec.Desired, status string, value gateway.Secret) gateway.SubscriptionUpdate {
	return gateway.SubscriptionUpdate{Status: status, Plan: gateway.SetPlan(d.Plan.ID), SubscriptionToken: value}
}

// PutAll sends status, plan and token in one request. If the token cannot be read or published, or
// the gateway refuses plan or token, the status is sent alone.
func (u *Updater) PutAll(ctx context.Context, c Change) (gateway.Subscription, error) {
	t, err := u.tokens.ToSend(ctx, c.Baseline, c.Token, c.expectsLegacy)
	if err != nil {
		return u.PutStatus(ctx, c, err)
	}
	if c.expectsLegacy && c.Token.HoldsResumption {
		c.Desired.Status = c.Live.Status // The gateway would ignore the token, and apply the status.
	}
	after, err := u.Put(ctx, c.Baseline.ID, Request(c.Desired, c.Desired.Status, t.Value))
	if err != nil {
		if gateway.IsConflict(err) || gateway.SubjectOf(err) == gateway.SubjectToken {
			// The token is new, because the gateway would not refuse the subscription's own.
			c.Token.HoldsResumption = c.Token.HoldsResumption || t.State == token.Unknown && c.Desired.Resumes(&c.Live)
		}
		u.ExpectUpdatedAt(&c.Live, err)
		if !c.expectsLegacy && (t.State == token.Changed || t.State == token.Unknown) {
			u.tokens.NoteInDoubt(err)
		}
		if retryStatusAlone(err, c.Desired) {
			return u.PutStatus(ctx, c, u.ExplainRefusal(c, err))
		}
		return c.Live, err
	}
	if err := remote.CheckInPlace(after, nil); err != nil && !c.expectsLegacy {
		// Only the status has arrived. The new updatedAt is not accepted, because this update may hide a rollback.
		u.ExpectUpdatedAt(&c.Live, nil)
		u.records.ReportMutable(ctx, c.Desired, after)
		return *after, err
	}
	// Deferred, so that an applied token is published first.
	defer u.recordUpdatedAt(ctx, c, after)
	return *after, u.recordUpdated(ctx, c, t, after)
}

func (u *Updater) recordUpdated(ctx context.Context, c Change, t token.Token, after *gateway.Subscription) error {
	if fields := spec.Differs(c.Desired, c.Live); len(fields) > 0 {
		u.Contests.Wrote(u.CR.GetGeneration(), fields, u.Now())
	}
	if u.memory.updates.noteFull(c.decision.ExternalWrite, u.Now()) {
		u.Recorder.Event(u.CR, event.Normal("Rewritten", "Another client updated the subscription on the gateway, so the spec was sent again"))
	}
	u.records.ReportMutable(ctx, c.Desired, after)

	ignored := !after.FromInPlace()
	if !ignored && t.State != token.Unmanaged {
		// A token that was ignored before the gateway's upgrade would otherwise be sent at each retry of a failing publication.
		u.ForgetIgnored()
		if err := u.tokens.PublishAfterUpdate(ctx, c.Baseline, t); err != nil {
			return err
		}
	}
	if p := CheckIgnored(ignored, spec.DiffersBeyondStatus(c.Desired, after), t.State, u.adviseReplacement(c.Inputs, t)); p != nil {
		if ignored {
			u.CR.Status.AtProvider.IgnoredUpdate = requestedChange(u.CR, c.Desired, c.Token)
			u.tokens.MarkIgnored(t)
		}
		return p
	}
	u.ForgetIgnored()
	u.Found.Outcome = spec.Applied
	return nil
}

// ExplainRefusal returns the problem of a change that the gateway has refused. If the plan is the cause, the message begins
// with the effect on callers, because the refused create of a replacement would otherwise read like a lost subscription.
func (u *Updater) ExplainRefusal(c Change, refusal error) *rules.Problem {
	p := u.ProblemOf(refusal)
	effect, works := "the plan is unchanged", " and the token works as before"
	if c.Token.State == token.Changed {
		effect, works = "the new token is not in force", ", and the old token works on the same plan as before"
	}
	if c.Live.Status == gateway.SubscriptionActive && !c.Desired.Revokes() {
		effect += works
	}
	if p.Reason == v1alpha1.ReasonPlanMissing {
		p.Message = effect + "; " + p.Message
	}
	return p
}

// PutStatus sends the status alone, if it differs and the token does not hold it back, and returns cause, the error that blocked plan and token. It does
// not accept the new updatedAt, which may hide that another client replaced the token a moment before. So a
// full update follows.
func (u *Updater) PutStatus(ctx context.Context, c Change, cause error) (gateway.Subscription, error) {
	live, status := c.Live, c.Desired.Status
	if status == "" || status == live.Status || c.Token.HoldsResumption {
		return live, cause
	}
	after, err := u.Put(ctx, c.Baseline.ID, gateway.SubscriptionUpdate{Status: status})
	// The resource's status must not show a copy of the subscription at another gateway.
	owned := !u.owners.IsCopy(c.Baseline, &live)
	if owned {
		u.ExpectUpdatedAt(&live, err)
	}
	switch {
	case remote.Rejected(err):
		scheduling.RetryAtEachPoll(ctx)
		return live, cause
	case err != nil:
		return live, err
	}
	u.Options.Metrics.SentStatusOnly()
	if owned {
		u.records.ReportMutable(ctx, c.Desired, after)
	}
	if owned && !u.Gateway.UpdatesOnlyStatus() {
		u.Found.TokenDoubt = spec.TokenOverwritten
	}
	why := "a request to the Kubernetes API server failed"
	if remote.IsProblem(cause) || gateway.ReasonOf(cause) != "" {
		why = cause.Error()
	}
	u.Recorder.Event(u.CR, event.Normal("StatusApplied", fmt.Sprintf("Set only the status to %s, because plan and token cannot be applied: %s", status, why)))
	live.Status = after.Status
	return live, cause
}
