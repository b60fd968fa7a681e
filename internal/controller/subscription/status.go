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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/ownership"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

// Reasons of the conditions TokenInForce and Contested.
const (
	reasonInForce    xpv2.ConditionReason = "InForce"
	reasonUnknown    xpv2.ConditionReason = "Unknown"
	reasonNotApplied xpv2.ConditionReason = "NotApplied"
	reasonForeign    xpv2.ConditionReason = "ForeignWrites"
)

// reportLive writes a subscription that was read into status.
func (e *external) reportLive(ctx context.Context, cr *v1alpha1.Subscription, in inputs, s *gateway.Subscription) {
	at := &cr.Status.AtProvider
	if at.ID == "" && !in.rotationOpen {
		// Only a change of the annotation requests a rotation, not an initial or restored value.
		at.HandledRotation = cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	}
	if at.Origin == "" && imported(in.baseline) {
		at.Origin = v1alpha1.OriginImported
	}
	at.ID, at.ExternalRefID, at.ApplicationID = s.ID, s.ExternalRefID, s.ApplicationID
	at.APIID, at.APIInternalID = in.desired.APIID, s.APIID
	if in.baseline != nil {
		// The spec may have a refused edit.
		at.APIID = cmp.Or(in.baseline.Fields[fieldAPIID], at.APIID)
		cr.Status.FormerIDs = in.baseline.FormerIDs
	}
	at.BillingCustomerID, at.BillingSubscriptionID = s.BillingCustomerID, s.BillingSubscriptionID
	at.GatewayID, at.Endpoint = s.GatewayID, e.target.Endpoint
	if !(ownership.Candidate{ObjectCreatedAt: at.CreationStamp}).HasObserved(s.CreatedAt) {
		at.CreatedAt, at.CreationStamp = conditions.Seconds(s.CreatedAt), conditions.Microseconds(s.CreatedAt)
	}
	e.reportMutable(ctx, cr, in.desired, s)
	cr.Status.RefusedID, cr.Status.CreateAttempt = "", nil
}

// reportMutable writes the status and plan of a subscription into the resource's status.
func (e *external) reportMutable(ctx context.Context, cr *v1alpha1.Subscription, d desiredState, s *gateway.Subscription) {
	at := &cr.Status.AtProvider
	at.Status, at.SubscriptionPlanID, at.SubscriptionPlanName = s.Status, s.SubscriptionPlanID, e.planName(ctx, cr, d, s.SubscriptionPlanID)
}

// planName returns a plan's name from its SubscriptionPlan or from the spec, for display only.
func (e *external) planName(ctx context.Context, cr *v1alpha1.Subscription, d desiredState, id string) string {
	if id == "" {
		return ""
	}
	fromSpec := ""
	if id == d.Plan.ID {
		fromSpec = value(cr.Spec.ForProvider.SubscriptionPlanName)
	}
	l := &v1alpha1.SubscriptionPlanList{}
	if err := e.Kube.List(ctx, l, client.InNamespace(cr.GetNamespace()), client.MatchingFields{indexPlanID: id}); err == nil {
		for _, p := range l.Items {
			if e.deployedHere(p.Status.AtProvider.Endpoint) {
				return cmp.Or(p.Status.AtProvider.PlanName, fromSpec)
			}
		}
	}
	return fromSpec
}

// reportAbsent reports a subscription that does not exist and may not be created.
func reportAbsent(cr *v1alpha1.Subscription, reason xpv2.ConditionReason, message string) *observation {
	conditions.Drop(&cr.Status.ConditionedStatus, v1alpha1.TypeDrifted, v1alpha1.TypeContested, v1alpha1.TypeTokenInForce)
	conditions.Set(cr, conditions.NotApplied(reason, message), xpv2.Unavailable().WithMessage(message))
	return &observation{result: managed.ExternalObservation{ResourceUpToDate: true}}
}

// reportDrift reports a subscription that may not be updated.
func (e *external) reportDrift(cr *v1alpha1.Subscription, o observation) *observation {
	if o.token.state != tokenUnmanaged && e.mayHaveOtherToken(e.acceptedUpdatedAt(cr), &o.live) {
		// The old updatedAt stays, so that a full update follows once Update is allowed.
		o.update.ExternalWrite = true
	} else {
		reportUpdatedAt(cr, o.live.UpdatedAt)
	}
	conditions.Drop(&cr.Status.ConditionedStatus, v1alpha1.TypeTokenInForce, v1alpha1.TypeContested)
	fields := o.differences()
	if len(fields) == 0 {
		conditions.Set(cr, xpv2.Available(), conditions.Drifted(nil), conditions.Applied(""))
	} else {
		conditions.Set(cr, xpv2.Available(), conditions.Drifted(fields).WithMessage(describeDifferences(o.desired, o.live, fields)))
		conditions.Drop(&cr.Status.ConditionedStatus, v1alpha1.TypeApplied)
	}
	return &observation{result: managed.ExternalObservation{ResourceExists: true, ResourceUpToDate: true}}
}

// reportTokenInDoubt follows a failed request that ends the published token. Other failed requests
// leave Ready as it is.
func reportTokenInDoubt(cr *v1alpha1.Subscription, err error) {
	if gateway.MayHaveBeenApplied(err) {
		conditions.Set(cr, xpv2.Unavailable().WithMessage("the gateway may have carried out a failed request, and may refuse the published token until the provider has repeated that request"))
	}
}

// reportContested sets the condition Contested, with an event when it becomes true.
func (e *external) reportContested(cr *v1alpha1.Subscription, c xpv2.Condition) {
	if cr.GetCondition(c.Type).Status != c.Status {
		e.Recorder.Event(cr, event.Warning("Contested", errors.New(c.Message)))
	}
	conditions.Set(cr, c)
}

// reportIgnoredRotation warns, once for each request, that rotate-token cannot rotate a user's token.
func (e *external) reportIgnoredRotation(cr *v1alpha1.Subscription) {
	ref, requested := cr.Spec.ForProvider.SubscriptionTokenSecretRef, cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	if ref != nil && rotationRequested(cr) && e.memory.rotation.ignore(requested) {
		e.Recorder.Event(cr, event.Warning("RotationIgnored", errors.Errorf("the annotation rotate-token rotates only generated tokens; to rotate this token, edit Secret %q", ref.Name)))
	}
}

// foreignWrites is the condition for recurring external writes that only updatedAt shows.
func foreignWrites() xpv2.Condition {
	return conditions.New(v1alpha1.TypeContested, corev1.ConditionTrue, reasonForeign, "another client keeps updating this subscription on the gateway, so the spec is sent again at most every ten minutes; stop that client, or set spec.managementPolicies to Observe")
}

func appliedReason(cr *v1alpha1.Subscription) xpv2.ConditionReason {
	return cr.GetCondition(v1alpha1.TypeApplied).Reason
}

// tokenCondition returns the condition TokenInForce, given the updatedAt accepted before the read.
func (e *external) tokenCondition(cr *v1alpha1.Subscription, o observation, accepted time.Time) xpv2.Condition {
	notApplied := func(r xpv2.ConditionReason, message string) xpv2.Condition {
		return conditions.New(v1alpha1.TypeTokenInForce, corev1.ConditionFalse, r, message)
	}
	switch state := o.token.state; {
	case o.update.Contested && o.update.ExternalWrite:
		return tokenUnsure("another client updated this subscription on the gateway, and may have changed its token")
	case state == tokenApplied && e.mayHaveOtherToken(accepted, &o.live):
		return tokenWrittenOver()
	case state == tokenApplied:
		return tokenIsApplied()
	case state == tokenChanged && e.legacy() && !e.wantsReplacements(cr):
		return notApplied(v1alpha1.ReasonLegacyGateway, "this legacy gateway cannot change a token, and still accepts the token that the subscription was created with")
	case state == tokenChanged:
		return tokenNotApplied()
	case state == tokenMissing:
		return notApplied(o.token.problem.Reason, o.token.problem.Message)
	case state == tokenUnknown:
		return tokenUnsure("the gateway does not reveal tokens, and the provider does not know which token it applied last, so it does not publish the token; under the provider config's spec.ownership Exclusive it checks the token of an adopted or imported subscription")
	case e.legacy() && !replaceable(cr):
		return tokenUnsure("the token was set outside the provider; it stays valid, and this legacy gateway cannot replace it unless spec.replacementPolicy allows that")
	}
	return tokenUnsure("the token was set outside the provider; to manage it, name a Secret in spec.forProvider.subscriptionTokenSecretRef, or set spec.writeConnectionSecretToRef and give the annotation " + v1alpha1.AnnotationRotateToken + " a new value (its value at the import requests nothing)")
}

func tokenIsApplied() xpv2.Condition {
	return conditions.New(v1alpha1.TypeTokenInForce, corev1.ConditionTrue, reasonInForce, "")
}

func tokenNotApplied() xpv2.Condition {
	return conditions.New(v1alpha1.TypeTokenInForce, corev1.ConditionFalse, reasonNotApplied, "the token was changed, and the new token is not in force yet")
}

func tokenUnsure(why string) xpv2.Condition {
	return conditions.New(v1alpha1.TypeTokenInForce, corev1.ConditionUnknown, reasonUnknown, why)
}

func tokenWrittenOver() xpv2.Condition {
	return tokenUnsure("the subscription was updated on the gateway after its token was last sent, and may have another token; the token is sent again once the whole spec can be applied")
}

func reportsTokenApplied(cr *v1alpha1.Subscription) bool {
	return cr.GetCondition(v1alpha1.TypeTokenInForce).Status == corev1.ConditionTrue
}

// acceptedUpdatedAt is the subscription's updatedAt when it last matched the spec, from status or,
// if that write was lost, from memory. Tokens cannot be read, so only updatedAt reveals a new token.
func (e *external) acceptedUpdatedAt(cr *v1alpha1.Subscription) time.Time {
	return e.memory.updates.acceptedGiven(updatedAtInStatus(cr))
}

func (e *external) acceptUpdatedAt(cr *v1alpha1.Subscription, s *gateway.Subscription) {
	reportUpdatedAt(cr, s.UpdatedAt)
	e.memory.updates.accepted = updatedAtInStatus(cr)
}

// reportUpdatedAt keeps a time that differs only by rounding, which would cost a status update.
func reportUpdatedAt(cr *v1alpha1.Subscription, t time.Time) {
	if !sameMillisecond(updatedAtInStatus(cr), t) {
		cr.Status.AtProvider.UpdatedAt = conditions.Microseconds(t)
	}
}

func updatedAtInStatus(cr *v1alpha1.Subscription) time.Time {
	return ptr.Deref(cr.Status.AtProvider.UpdatedAt, metav1.MicroTime{}).Time
}

// mayHaveOtherToken reports whether a write since the accepted updatedAt may have replaced the token.
func (e *external) mayHaveOtherToken(accepted time.Time, live *gateway.Subscription) bool {
	return !e.legacy() && writtenSince(accepted, *live)
}

func writtenSince(accepted time.Time, s gateway.Subscription) bool {
	return !accepted.IsZero() && !sameMillisecond(accepted, s.UpdatedAt)
}

// sameMillisecond compares a gateway's times. Gateways differ in the finer digits that they keep.
func sameMillisecond(a, b time.Time) bool {
	return a.Truncate(time.Millisecond).Equal(b.Truncate(time.Millisecond)) || gateway.SameTime(a.Truncate(time.Microsecond), b.Truncate(time.Microsecond))
}
