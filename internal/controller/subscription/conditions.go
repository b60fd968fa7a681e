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
	"fmt"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/references"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// This file alone sets a Subscription's conditions: Ready, Applied, TokenInForce, Drifted and Contested.
// A condition keeps its value unless a finding or an error changes it. Package progress derives
// Reconciling and Stalled from them.

const reasonForeignWrites xpv2.ConditionReason = "ForeignWrites"

// finish ends Observe, Create and Update, and a Delete that cannot confirm a 404. It turns the findings and the
// error into conditions; a later step overrules an earlier step. It returns the error for the runtime.
func (e *external) finish(ctx context.Context, err error, creating bool) error {
	e.tokens.ClearFormerSecrets(ctx)
	f := e.Found
	e.Found = spec.Findings{}
	if noNews := f.TokenUnknown || f.Outcome == spec.Open; noNews && !e.Policies.ShouldUpdate() {
		// Neither a restart nor an outage may make a forbidden rotation look done.
		f.TokenHeld = e.CR.GetCondition(v1alpha1.TypeTokenInForce).Reason == v1alpha1.ReasonNotApplied
	}
	e.dropOutdated(f)
	e.setContested(f)
	e.setTokenInForce(f)
	e.setOutcome(ctx, f)
	if f.Unready != "" {
		e.setUnready(f.Unready)
	}
	err = e.setError(ctx, err, creating)
	e.setLeak(ctx)
	e.CR.Status.AtProvider.UnprotectedAPI = references.IsAPIUnprotected(ctx, e.Kube, e.CR)
	return err
}

func (e *external) is(t xpv2.ConditionType) bool {
	return e.CR.GetCondition(t).Status == corev1.ConditionTrue
}

func (e *external) drop(types ...xpv2.ConditionType) {
	conditions.Drop(&e.CR.Status.ConditionedStatus, types...)
}

func (e *external) setUnready(why string) { conditions.Set(e.CR, xpv2.Unavailable().WithMessage(why)) }

// dropOutdated removes the conditions that no reconcile would keep up to date.
func (e *external) dropOutdated(f spec.Findings) {
	if e.Policies.ShouldUpdate() {
		e.drop(v1alpha1.TypeDrifted)
	} else {
		e.drop(v1alpha1.TypeTokenInForce)
	}
	switch f.Outcome {
	case spec.Absent, spec.Disowned, spec.Observed:
		e.drop(v1alpha1.TypeTokenInForce, v1alpha1.TypeContested)
		if f.Outcome != spec.Observed {
			e.drop(v1alpha1.TypeDrifted)
		}
	case spec.Applied:
		if !f.ForeignWrites {
			e.drop(v1alpha1.TypeContested)
		}
	case spec.Open, spec.Replacing:
	}
}

func (e *external) setContested(f spec.Findings) {
	c := conditions.Contested(f.Undone)
	switch {
	case f.ForeignWrites:
		c.Reason, c.Message = reasonForeignWrites, "another client keeps updating this subscription on the gateway, so the spec is sent again at most every ten minutes; stop that client, or set spec.managementPolicies to Observe"
	case !f.Contested:
		return
	}
	if !e.is(c.Type) {
		e.Recorder.Event(e.CR, event.Warning("Contested", errors.New(c.Message)))
	}
	conditions.Set(e.CR, c)
}

func (e *external) setTokenInForce(f spec.Findings) {
	switch {
	case f.TokenHeld:
		conditions.Set(e.CR, conditions.ValueHeld())
	case f.Token != nil && f.ForeignWrites:
		conditions.Set(e.CR, tokenUnsure("another client updated this subscription on the gateway, and may have changed its token"))
	case f.Token != nil:
		conditions.Set(e.CR, tokenCondition(*f.Token, e.Gateway.UpdatesOnlyStatus(), replaceable.Always(e.CR)))
	case f.Gone != "" && f.Outcome != spec.Absent && f.Outcome != spec.Observed:
		conditions.Set(e.CR, tokenUnsure(f.Gone))
	}
	if f.TokenDoubt != "" && e.is(v1alpha1.TypeTokenInForce) {
		conditions.Set(e.CR, tokenUnsure(f.TokenDoubt))
	}
}

func tokenUnsure(why string) xpv2.Condition {
	return conditions.New(v1alpha1.TypeTokenInForce, corev1.ConditionUnknown, "Unknown", why)
}

func tokenCondition(t spec.TokenFinding, updatesOnlyStatus, replaces bool) xpv2.Condition {
	notInForce := func(r xpv2.ConditionReason, message string) xpv2.Condition {
		return conditions.New(v1alpha1.TypeTokenInForce, corev1.ConditionFalse, r, message)
	}
	switch {
	case t.State == token.Applied:
		return conditions.New(v1alpha1.TypeTokenInForce, corev1.ConditionTrue, "InForce", "")
	case t.State == token.Changed && updatesOnlyStatus && !t.Replaces:
		return notInForce(v1alpha1.ReasonLegacyGateway, "this legacy gateway cannot change a token, so the subscription keeps the token that it was created with")
	case t.State == token.Changed:
		return notInForce(v1alpha1.ReasonNotApplied, "the token was changed, and the new token is not in force yet")
	case t.State == token.Missing:
		return notInForce(t.Problem.Reason, t.Problem.Message)
	case t.State == token.Unknown:
		return tokenUnsure("the gateway does not reveal tokens, and the provider does not know which token it applied last, so it does not publish the token; under the provider config's spec.ownership Exclusive it checks the token of an adopted or imported subscription")
	case updatesOnlyStatus && !replaces:
		return tokenUnsure("the token was set outside the provider; it stays valid, and this legacy gateway cannot replace it unless spec.replacementPolicy allows that")
	}
	return tokenUnsure("the token was set outside the provider; to manage it, name a Secret with that token in spec.forProvider.subscriptionTokenSecretRef. To end it and get a new token, set spec.writeConnectionSecretToRef and give the annotation " + v1alpha1.AnnotationRotateToken + " a new value (a value that was already set at the import does not rotate the token)")
}

func (e *external) setOutcome(ctx context.Context, f spec.Findings) {
	switch {
	case meta.WasDeleted(e.CR):
		conditions.Set(e.CR, xpv2.Deleting())
	case e.softDeletedAPI != nil && (f.Outcome == spec.Applied || f.Outcome == spec.Observed) && e.CR.Status.AtProvider.Status == gateway.SubscriptionActive:
		// A subscription whose access has ended stays Ready, so that no tool rolls that change back.
		e.softDeletedAPI.SetConditions(e.CR)
	case f.Outcome == spec.Applied:
		applied := e.applied(ctx)
		conditions.Set(e.CR, applied.WithMessage(conditions.JoinNotes(applied.Message, rules.NoteUnknown(f.Unknown))), xpv2.Available())
	case f.Outcome == spec.Replacing:
		conditions.Set(e.CR, xpv2.Available(), conditions.NotApplied(v1alpha1.ReasonReplacing, "the new token or plan is being applied; the old token works meanwhile"))
	case f.Outcome == spec.Observed && f.Drift == "":
		conditions.Set(e.CR, xpv2.Available(), conditions.Drifted(nil), conditions.Applied(conditions.JoinNotes(references.ExplainUnprotectedAPI(ctx, e.Kube, e.CR), e.tokens.Note(), rules.NoteUnknown(f.Unknown))))
	case f.Outcome == spec.Observed:
		conditions.Set(e.CR, xpv2.Available(), conditions.New(v1alpha1.TypeDrifted, corev1.ConditionTrue, "Drifted", f.Drift))
		e.drop(v1alpha1.TypeApplied)
	case f.Outcome == spec.Absent:
		f.Absence.SetConditions(e.CR)
	case f.Gone != "" && e.is(xpv2.TypeReady):
		// The subscription is gone. Ready must not stay true while the recreate waits or fails.
		e.setUnready(f.Gone)
	}
}

// applied returns the condition Applied for a gateway that matches the spec. It also emits an event when an
// expiry or a veto first suspends the subscription.
func (e *external) applied(ctx context.Context) xpv2.Condition {
	cr, c := e.CR, conditions.Applied("")
	suspend := func(reason xpv2.ConditionReason, message string, first event.Event) {
		if c.Reason, c.Message = reason, message; cr.GetCondition(c.Type).Reason != reason {
			e.Recorder.Event(cr, first)
		}
	}
	switch active := cr.Status.AtProvider.Status == gateway.SubscriptionActive; {
	case !active && spec.Expired(cr, e.Now()):
		suspend(v1alpha1.ReasonExpired,
			fmt.Sprintf("access expired at %s; to restore access, set a later spec.expiresAt or remove the field", cr.Spec.ExpiresAt.UTC().Format(time.RFC3339)),
			event.Normal("Expired", "Suspended the subscription, because spec.expiresAt has passed"))
	case !active && e.Veto.Cause != "":
		suspend(v1alpha1.ReasonWithdrawn, "the access is suspended, because "+e.Veto.Cause,
			event.Normal("Withdrawn", "Suspended the subscription, because "+e.Veto.Cause))
	case cr.Spec.Rotation != nil && e.Gateway.UpdatesOnlyStatus() && !replaceable.OnRequest(cr):
		c.Message = "spec.rotation cannot work on this legacy gateway; " + replaceable.Advice(cr)
		fallthrough
	default:
		// Closing a plan is an ordinary commit, and the token keeps working, so this is only a warning.
		c.Message = conditions.JoinNotes(c.Message, references.ExplainClosedPlan(ctx, e.Kube, e.CR), e.replacer.Note(), e.tokens.Note())
	}
	// The warning comes first, because the rest of the message may say that access has ended.
	c.Message = e.owners.WithUnowned(conditions.JoinNotes(references.ExplainUnprotectedAPI(ctx, e.Kube, e.CR), explainKeptStatus(cr), c.Message))
	return c
}

// problemOf returns the reason and message of an error for Applied, or nil if the error has none.
func (e *external) problemOf(err error) (p *rules.Problem) {
	switch {
	case errors.As(err, &p):
		return p
	case gateway.ReasonOf(err) != "":
		return e.ProblemOf(err)
	}
	return rules.Denied(err)
}

// setError sets Applied and Ready from an error, and returns the error with its back-off.
func (e *external) setError(ctx context.Context, err error, creating bool) error {
	p := e.problemOf(err)
	if p == nil {
		if err != nil && !scheduling.IsRetryAfter(err) {
			// Applied may describe an earlier problem, which is not this error's cause.
			e.drop(v1alpha1.TypeApplied)
		}
		return err
	}
	if p.Reason == v1alpha1.ReasonAPIMissing {
		// Nothing announces an API that another client deploys. The resources that wait for it share one request.
		scheduling.KeepPolling(ctx)
	}
	awaitOwners(ctx, e.CR, p)
	reported := *p
	reported.Creating, reported.Message = creating, e.owners.WithUnowned(p.Message)
	if rules.IsConflict(p) && !e.awaitsPredecessor {
		if holder := e.owners.DescribeHolder(ctx); holder != "" {
			reported.Message += ". " + holder
		}
	}
	switch {
	case p.Reason == v1alpha1.ReasonGatewayUnavailable, gatewaycache.IsShared(err):
		// Nothing was read of this subscription, so Ready keeps its value.
		conditions.Set(e.CR, conditions.Unknown(err))
		return err
	case meta.WasDeleted(e.CR):
		conditions.Set(e.CR, conditions.NotApplied(p.Reason, p.Message))
		return scheduling.Blocked(p)
	case scheduling.IsRetryAfter(err):
		// A revocation that waits for its plan has its own retry, in place of the back-off of a refused write.
		reported.SetConditions(e.CR)
		return err
	}
	return rules.Report(e.CR, &reported)
}

// setLeak makes a resource unready while its current token may have leaked, and says why a leak is still open.
// If Applied already reports another problem, that reason stays, since it may be blocking the new token.
func (e *external) setLeak(ctx context.Context) {
	if len(leak.Record(e.CR.Status.Leaks).Open()) > 0 {
		// Deleting another subscription may end the leak, and that deletion does not enqueue this resource.
		scheduling.KeepPolling(ctx)
	}
	problem, unproven := e.leaks.Explain()
	applied := e.CR.GetCondition(v1alpha1.TypeApplied)
	if problem != "" {
		if applied.Status != corev1.ConditionFalse || applied.Reason == v1alpha1.ReasonReplacing {
			applied = conditions.NotApplied(v1alpha1.ReasonCredentialLeaked, problem)
			conditions.Set(e.CR, applied)
		}
		e.setUnready(problem)
	}
	if unproven == "" {
		return
	}
	note := "a leaked token may still work, because " + unproven
	switch {
	case applied.Reason == "":
		applied = conditions.NotApplied(v1alpha1.ReasonCredentialLeaked, note)
	case applied.Message == "":
		applied.Message = note
	case !strings.Contains(applied.Message, unproven): // The message may be from an earlier call.
		applied.Message += "; " + note
	}
	conditions.Set(e.CR, applied)
}

// reportAbsent is the result for a subscription that does not exist and may not be created.
func (e *external) reportAbsent(reason xpv2.ConditionReason, message string) *observation {
	e.Found.Outcome, e.Found.Absence = spec.Absent, &rules.Problem{Reason: reason, Message: message}
	return &observation{}
}

// explainHeldResumption begins the problem of a new token with its effect on callers.
func (e *external) explainHeldResumption(o *observation, err error) {
	held := o.change != nil && o.change.Token.HoldsResumption || o.replace != nil && o.replace.Token.HoldsResumption
	status := e.CR.Status.AtProvider.Status
	if p := (*rules.Problem)(nil); errors.As(err, &p) && held && status != gateway.SubscriptionActive {
		p.Message = "the subscription stays " + status + " until it has the new token, so that the old token does not pass again; " + p.Message
	}
}
