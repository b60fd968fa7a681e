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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/records"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// reasonForeign is a reason of the condition Contested.
const reasonForeign xpv2.ConditionReason = "ForeignWrites"

// reportApplied reports that the gateway has all of the spec.
func (u *Updater) reportApplied(cr *v1alpha1.Subscription) {
	applied := conditions.Applied("")
	switch {
	case spec.Expired(cr, u.Now()) && cr.Status.AtProvider.Status != gateway.SubscriptionActive:
		applied.Reason = v1alpha1.ReasonExpired
		applied.Message = fmt.Sprintf("access expired at %s; to restore access, set a later spec.expiresAt or remove the field", cr.Spec.ExpiresAt.UTC().Format(time.RFC3339))
		if cr.Spec.ForProvider.Status == nil && cr.Status.AtProvider.Origin == v1alpha1.OriginImported {
			applied.Message += ", and set spec.forProvider.status to ACTIVE"
		}
		if records.AppliedReason(cr) != v1alpha1.ReasonExpired {
			u.Recorder.Event(cr, event.Normal("Expired", "Suspended the subscription, because spec.expiresAt has passed"))
		}
	case u.Veto.Cause != "" && cr.Status.AtProvider.Status != gateway.SubscriptionActive:
		applied.Reason, applied.Message = v1alpha1.ReasonWithdrawn, "the access is suspended, because "+u.Veto.Cause
		if records.AppliedReason(cr) != v1alpha1.ReasonWithdrawn {
			u.Recorder.Event(cr, event.Normal("Withdrawn", "Suspended the subscription, because "+u.Veto.Cause))
		}
	case cr.Spec.Rotation != nil && u.Legacy() && !spec.Replaceable(cr):
		applied.Message = "spec.rotation cannot work on this legacy gateway unless spec.replacementPolicy is ZeroDowntime or AllowDowntime"
	}
	applied.Message = u.owners.WithUnowned(cr, applied.Message)
	conditions.Set(cr, applied, xpv2.Available())
}

// ReportDrift reports a subscription that may not be updated.
func (u *Updater) ReportDrift(cr *v1alpha1.Subscription, c Change) {
	if c.Token.State != token.Unmanaged && u.MayHaveOtherToken(u.AcceptedUpdatedAt(cr), &c.Live) {
		// The old updatedAt stays, so that a full update follows once Update is allowed.
		c.decision.ExternalWrite = true
	} else {
		reportUpdatedAt(cr, c.Live.UpdatedAt)
	}
	conditions.Drop(&cr.Status.ConditionedStatus, v1alpha1.TypeTokenInForce, v1alpha1.TypeContested)
	fields := c.Differences()
	if len(fields) == 0 {
		conditions.Set(cr, xpv2.Available(), conditions.Drifted(nil), conditions.Applied(""))
	} else {
		conditions.Set(cr, xpv2.Available(), conditions.Drifted(fields).WithMessage(spec.DescribeDifferences(c.Desired, c.Live, fields)))
		conditions.Drop(&cr.Status.ConditionedStatus, v1alpha1.TypeApplied)
	}
}

// reportUnverified keeps a subscription that may not be updated from being Ready, if the gateway may refuse
// its published token. After a restore of either side, only a write could tell.
func (u *Updater) reportUnverified(ctx context.Context, cr *v1alpha1.Subscription, c Change) error {
	last := cr.Status.AtProvider.Token
	restored := c.Token.State == token.Unknown && (last == nil || last.UID != c.Token.Version.UID)
	unsure := restored || u.MayHaveOtherToken(u.AcceptedUpdatedAt(cr), &c.Live)
	changed := c.Token.State == token.Changed
	if u.Legacy() || connectionsecret.Name(cr) == "" || !unsure && !changed {
		return nil
	}
	s, err := connectionsecret.Read(ctx, u.Kube, cr)
	if s == nil || len(s.Data[records.KeyToken]) == 0 {
		return err
	}
	// A rotation that is only requested leaves the applied token published, and a restore does not.
	published := token.Token{Value: gateway.Secret(s.Data[records.KeyToken]), Version: records.VersionOf(s, records.KeyToken)}
	if unsure || !u.tokens.IsLastApplied(cr, c.Inputs, &c.Live, published) {
		conditions.Set(cr, xpv2.Unavailable().WithMessage("the gateway may have another token than the connection Secret; add Create and Update to spec.managementPolicies, so that the provider can check the token"))
	}
	return nil
}

// reportContested sets the condition Contested, with an event when it becomes true.
func (u *Updater) reportContested(cr *v1alpha1.Subscription, c xpv2.Condition) {
	if cr.GetCondition(c.Type).Status != c.Status {
		u.Recorder.Event(cr, event.Warning("Contested", errors.New(c.Message)))
	}
	conditions.Set(cr, c)
}

// foreignWrites is the condition for recurring external writes that only updatedAt shows.
func foreignWrites() xpv2.Condition {
	return conditions.New(v1alpha1.TypeContested, corev1.ConditionTrue, reasonForeign, "another client keeps updating this subscription on the gateway, so the spec is sent again at most every ten minutes; stop that client, or set spec.managementPolicies to Observe")
}

// tokenCondition returns the condition TokenInForce, given the updatedAt accepted before the read.
func (u *Updater) tokenCondition(cr *v1alpha1.Subscription, c Change, accepted time.Time, replaces bool) xpv2.Condition {
	notApplied := func(r xpv2.ConditionReason, message string) xpv2.Condition {
		return conditions.New(v1alpha1.TypeTokenInForce, corev1.ConditionFalse, r, message)
	}
	switch state := c.Token.State; {
	case c.decision.Contested && c.decision.ExternalWrite:
		return token.Unsure("another client updated this subscription on the gateway, and may have changed its token")
	case state == token.Applied && u.MayHaveOtherToken(accepted, &c.Live):
		return token.WrittenOver()
	case state == token.Applied:
		return token.InForce()
	case state == token.Changed && u.Legacy() && !replaces:
		return notApplied(v1alpha1.ReasonLegacyGateway, "this legacy gateway cannot change a token, and still accepts the token that the subscription was created with")
	case state == token.Changed:
		return token.NotYetInForce()
	case state == token.Missing:
		return notApplied(c.Token.Problem.Reason, c.Token.Problem.Message)
	case state == token.Unknown:
		return token.Unsure("the gateway does not reveal tokens, and the provider does not know which token it applied last, so it does not publish the token; under the provider config's spec.ownership Exclusive it checks the token of an adopted or imported subscription")
	case u.Legacy() && !spec.Replaceable(cr):
		return token.Unsure("the token was set outside the provider; it stays valid, and this legacy gateway cannot replace it unless spec.replacementPolicy allows that")
	}
	return token.Unsure("the token was set outside the provider; to manage it, name a Secret in spec.forProvider.subscriptionTokenSecretRef, or set spec.writeConnectionSecretToRef and give the annotation " + v1alpha1.AnnotationRotateToken + " a new value (its value at the import requests nothing)")
}
