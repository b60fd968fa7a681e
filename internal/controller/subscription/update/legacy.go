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
	"cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// CheckIgnored reports a change that the gateway accepted and did not make. allowToken is the advice for a new token.
func CheckIgnored(updatesOnlyStatus, planKept bool, t token.State, allowToken string) *rules.Problem {
	switch {
	case updatesOnlyStatus && (planKept || t == token.Changed):
		return legacyProblem(planKept, t, allowToken)
	case planKept:
		return rules.Problemf(v1alpha1.ReasonRefused, "the gateway accepted the new subscriptionPlanId, but kept the old plan; check the gateway's log, or revert the plan")
	}
	return nil
}

// PlanNeedsToken is the problem of a new plan on a legacy gateway, if the provider does not know the token. The way
// that keeps the token comes first, because the callers of an imported Subscription do not read the connection Secret.
// The check precedes the policy, because AllowDowntime would put a mistyped token in place of the customer's.
func PlanNeedsToken() *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonLegacyGateway, "this legacy gateway cannot change the plan in place, and the provider does not know the token; "+
		"to keep the token, %s; then name its Secret in subscriptionTokenSecretRef, and set replacementPolicy to AllowDowntime. "+
		"Otherwise restore the plan, or allow a replacement and rotate the token, which ends the current one", secrets.AdviseConfirmation)
}

// heldResumptionProblem is the problem of a resumption that waits for a token which a legacy gateway may lack.
func heldResumptionProblem(allowToken string) *rules.Problem {
	replace := "put a new token there"
	if allowToken != "" {
		replace += " and " + allowToken
	}
	return rules.Problemf(v1alpha1.ReasonLegacyGateway, "this legacy gateway cannot change the token of a subscription, and the provider does not know whether it has the token in the Secret; "+
		"restore the connection Secret's token there, or %s", replace)
}

func legacyProblem(planDiffers bool, t token.State, allowToken string) *rules.Problem {
	const undoPlan, undoToken = "restore the plan in the spec", "restore the earlier token, which stays valid, in its Secret (and undo any change of the annotation rotate-token or of spec.rotation.every)"
	what, allow, undo := "the token", allowToken, undoToken
	switch {
	case planDiffers && t == token.Changed:
		what, undo = "the plan and the token", undoPlan+" and "+undoToken
	case planDiffers && t != token.Applied:
		return PlanNeedsToken()
	case planDiffers:
		what, undo = "the plan", undoPlan
		allow = "set spec.replacementPolicy to AllowDowntime to have the subscription deleted and created again with the same token, or rotate the token as well, which ends the current token and needs no downtime"
	}
	return rules.Problemf(v1alpha1.ReasonLegacyGateway, "this legacy gateway cannot change %s of a subscription; %s, or %s", what, allow, undo)
}

// adviseReplacement says what a legacy gateway needs for a new token. It returns "" if the spec has no such token, or
// if a resumption waits and the spec already allows a replacement.
func (u *Updater) adviseReplacement(in spec.Inputs, t token.Token) string {
	switch {
	case t.State == token.Changed:
		return secrets.AdviseReplacement(u.CR, in)
	case t.HoldsResumption && !replaceable.OnRequest(u.CR):
		return replaceable.Advice(u.CR)
	}
	return ""
}

// ForgetIgnored drops the record of an ignored update, once the gateway has the token in another way.
func (u *Updater) ForgetIgnored() { u.CR.Status.AtProvider.IgnoredUpdate = nil }

// requestedChange identifies a change of plan and token, which a legacy gateway is sent only once.
func requestedChange(cr *v1alpha1.Subscription, d spec.Desired, t token.Token) *v1alpha1.IgnoredUpdate {
	c := &v1alpha1.IgnoredUpdate{ObservedGeneration: cr.GetGeneration(), SubscriptionPlanID: d.Plan.ID}
	if t.State == token.Changed {
		// A token that is yet to be generated has no version.
		c.Token = cmp.Or(t.Version, &v1alpha1.TokenVersion{})
	}
	return c
}

// ForgetIgnored is for a successor. The update that a gateway has ignored was of a generation of the old resource.
func ForgetIgnored(cr *v1alpha1.Subscription) { cr.Status.AtProvider.IgnoredUpdate = nil }
