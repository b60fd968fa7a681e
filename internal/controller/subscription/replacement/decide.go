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

package replacement

import (
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
)

// A stepKind says which step a replacement takes next. Its text is the reason in the debug log.
type stepKind string

const (
	// stepNone leaves the reconcile to the other phases.
	stepNone stepKind = ""

	stepStatus stepKind = "one of the two subscriptions lacks its desired status"
	stepPlan   stepKind = "one of the two subscriptions lacks the desired plan"

	// stepCreate creates a second subscription with the spec's token. If the gateway has that token
	// already and only the plan differs, it deletes the subscription and creates it again.
	stepCreate   stepKind = "the token or plan needs a new subscription"
	stepRecreate stepKind = "the subscription was deleted for its replacement, whose create has failed"

	stepRecordCreate stepKind = "the result of an unanswered create was found"
	stepAwaitCreate  stepKind = "the result of an unanswered create may still appear"
	stepForgetCreate stepKind = "an unanswered create has made nothing"

	stepAwaitRouter stepKind = "the router may not know the new token yet"
	stepPublish     stepKind = "the router has had time to learn the new token"

	stepRotateOwned    stepKind = "a further token has come during an in-place overlap"
	stepReplaceCurrent stepKind = "the current token of an overlap is leaked or lost, and the old token stays"

	// stepMoveToken deletes the second subscription too, and moves its token to the owned subscription.
	stepDeleteSecond stepKind = "the overlap is over, or the replacement is abandoned"
	stepMoveToken    stepKind = "the in-place overlap is over" //nolint:gosec // The text is a reason, not a token.

	// stepEndOldToken gives the owned subscription a token that nobody has.
	stepEndOldToken stepKind = "the in-place overlap is over, and the token to move is missing" //nolint:gosec // The text is a reason, not a token.

	stepFallBack stepKind = "a legacy gateway answers during an in-place overlap"

	// These steps refuse a replacement.
	stepKeepsID          stepKind = "a legacy gateway answers during an in-place overlap, and the ID must stay"
	stepNotAllowed       stepKind = "the management policies lack Create or Delete"
	stepUnknownToken     stepKind = "a new plan needs the token, which is unknown"
	stepAwaitOverlap     stepKind = "the current token of an overlap is lost, and callers may have either token"
	stepRestoredRecently stepKind = "the gateway has recently refused the new plan"
)

// A createState is the state of a replacement's create.
type createState int

const (
	createNone       createState = iota // No create is pending.
	createUnanswered                    // Its result is not there, and may still appear.
	createFound                         // Its result is there.
	createOver                          // It made nothing, or its result is recorded already.
)

// replacementFacts describe a Subscription that may be, or is being, replaced.
type replacementFacts struct {
	// UpdatesOnlyStatus is true if the gateway cannot change a subscription's plan or token.
	UpdatesOnlyStatus bool

	// Wanted is the result of Replacer.Wanted, and AllowDowntime is true under that spec.replacementPolicy.
	// Allowed is true if the management policies include Create and Delete.
	Wanted, AllowDowntime, Allowed bool

	// MayChangeID is true if a rotation or a leak may give the resource another subscription.
	MayChangeID bool

	// Blocked is true if a problem keeps plan and token from being sent.
	Blocked bool

	PlanRestoredRecently bool

	// LeakSparesOldToken is true if the generated current token has leaked, and the overlap's old token has not.
	LeakSparesOldToken bool

	// TokenLost is true if a generated token is to be replaced, with an overlap, only because the connection Secret
	// has lost it. JustPublished is true if that token is younger than adoptionTime.
	TokenLost, JustPublished bool

	// Token compares the spec's token with the published token.
	Token           token.State
	HoldsResumption bool

	// TokenUnverifiable is true if the token is unknown, and a create with that token was refused
	// without showing whether the token is new.
	TokenUnverifiable bool

	// Gone is true if the gateway lacks the owned subscription. MustRevoke is true if that
	// subscription's status differs, and the desired status denies access.
	Gone, StatusDiffers, MustRevoke, PlanDiffers bool

	// Create is the pending create, and DeletesFirst is true if a delete precedes it.
	Create       createState
	DeletesFirst bool

	// Phase is empty if there is no second subscription. Due is true if the phase's time is over.
	Phase                                              v1alpha1.ReplacementPhase
	Due                                                bool
	SecondGone, SecondStatusDiffers, SecondPlanDiffers bool
	// OldTokenOverdue is the result of Replacer.oldTokenIsOverdue.
	OldTokenOverdue bool
	// PlanUnresolved is true if the spec names a plan whose ID is unknown, so that no subscription counts as differing.
	PlanUnresolved bool

	// HasSentToken is true if the token that the replacement sent is still known, and still desired.
	HasSentToken bool
	// Published is true if the connection Secret has that token, and Phase does not show it yet.
	Published bool
}

// decideReplacement returns the next step that the gateway can take.
func decideReplacement(f replacementFacts) stepKind {
	step := decideStep(f)
	// The token of phase Rotating came with an update, which the gateway may have lost in a rollback.
	publishesUpdatedToken := step == stepPublish && !f.Published
	updatesTokenOrPlan := slices.Contains([]stepKind{stepMoveToken, stepEndOldToken, stepRotateOwned, stepReplaceCurrent, stepPlan}, step)
	impossible := f.UpdatesOnlyStatus && f.bridging() && (publishesUpdatedToken || updatesTokenOrPlan)
	switch {
	case !impossible:
		return step
	case f.MayChangeID || f.SecondGone:
		return stepFallBack
	}
	return stepKeepsID
}

// decideStep sends statuses first, so that no replacement delays a revocation.
func decideStep(f replacementFacts) stepKind {
	switch {
	case f.MustRevoke && (f.Phase != "" || f.Create != createNone || decideStart(f) == stepCreate):
		return stepStatus
	case f.Create == createNone && f.secondIsObsolete():
		return stepDeleteSecond
	case f.SecondStatusDiffers:
		return stepStatus
	case f.Create == createUnanswered && f.StatusDiffers && !f.HoldsResumption:
		// A resumption without a new token need not wait until the create has expired. The create's result gets the
		// status once it is found.
		return stepStatus
	case f.Create != createNone:
		return decidePendingCreate(f)
	case f.replacesCurrent():
		return stepReplaceCurrent
	case f.lostInOverlap():
		return stepAwaitOverlap
	case f.propagating() && (f.Due || f.Published):
		return stepPublish
	case f.propagating():
		return stepAwaitRouter
	case f.bridging():
		return decideBridging(f)
	case f.retiresOnOldPlan():
		return stepPlan
	}
	return decideStart(f)
}

// propagating reports whether a new token is at the gateway, and waits to be published.
func (f replacementFacts) propagating() bool { return token.Unpublished(f.Phase) && f.HasSentToken }

func (f replacementFacts) bridging() bool { return token.PublishedInSecond(f.Phase) }

// replacesCurrent reports whether the current token of an overlap is replaced, while the old token stays.
//
// A resource has at most two subscriptions, so a token in place of a lost one ends one of the overlap's two tokens.
// Nobody has asked to end the old token. The lost token may end only if callers have had no time to switch to it,
// as when another controller keeps emptying the Secret. Otherwise the new token waits for the end of the overlap.
func (f replacementFacts) replacesCurrent() bool {
	return f.replacesLeaked() || f.lostInOverlap() && (f.Gone || f.JustPublished && !f.Blocked)
}

// lostInOverlap reports whether the usual replacement of a lost token would cut an overlap short.
func (f replacementFacts) lostInOverlap() bool {
	overlapRuns := f.Phase != "" && !token.Unpublished(f.Phase) && !f.SecondGone && !f.Due
	return f.TokenLost && overlapRuns && (f.bridging() || f.Allowed)
}

// replacesLeaked is false in phase Retiring on an in-place gateway, where a normal update replaces the token.
func (f replacementFacts) replacesLeaked() bool {
	overlaps := f.Phase != "" && !f.SecondGone
	mayReplace := f.bridging() || f.UpdatesOnlyStatus && f.Allowed
	return f.LeakSparesOldToken && overlaps && mayReplace
}

func (f replacementFacts) secondIsObsolete() bool {
	switch {
	case f.Phase == "", f.Published && !f.SecondGone:
		return false
	case f.Gone:
		// The owned subscription is then recreated with the spec's token, which the second subscription may have.
		// But if it was deleted for a leaked or lost token, a failed create must not cost the old token its overlap.
		return !f.replacesCurrent()
	case f.Phase == v1alpha1.ReplacementPropagating:
		// kubectl apply may change the plan just after the token. A legacy gateway cannot change it later, so start again,
		// also if the new SubscriptionPlan is not deployed yet.
		return f.SecondGone || !f.HasSentToken || f.UpdatesOnlyStatus && (f.SecondPlanDiffers || f.PlanUnresolved)
	}
	return f.Phase == v1alpha1.ReplacementRetiring && (f.SecondGone || f.Due)
}

// retiresOnOldPlan reports whether the old token of an overlap can get the spec's plan, and lacks it. A
// new token or status goes first, by a normal update.
func (f replacementFacts) retiresOnOldPlan() bool {
	return !f.UpdatesOnlyStatus && f.SecondPlanDiffers && !f.Blocked && !f.StatusDiffers && !f.newToken()
}

// keepsOldPlan reports whether the old token of an overlap lacks the spec's plan, and cannot get it. Moving that token
// to a new subscription could lose it, and the provider has no copy of a user's old token.
func (f replacementFacts) keepsOldPlan() bool {
	return f.UpdatesOnlyStatus && f.Phase == v1alpha1.ReplacementRetiring && f.SecondPlanDiffers
}

// newToken reports whether the spec's token is, or may be, new to the gateway.
func (f replacementFacts) newToken() bool {
	return f.Token == token.Changed || f.Token == token.Unknown && !f.TokenUnverifiable
}

// recreates reports whether a new plan has the subscription deleted and created again.
func (f replacementFacts) recreates() bool {
	return f.UpdatesOnlyStatus && f.AllowDowntime && f.PlanDiffers
}

// decideStart decides whether a change needs a new subscription.
func decideStart(f replacementFacts) stepKind {
	recreates := f.recreates()
	switch {
	case f.Gone, f.Blocked, !f.Wanted, !f.newToken() && !recreates:
		return stepNone
	case !f.Allowed && f.Token == token.Unknown && !recreates:
		// The token is probably unchanged.
		return stepNone
	case !f.Allowed:
		return stepNotAllowed
	case f.newToken():
		return stepCreate
	case f.Token != token.Applied:
		return stepUnknownToken
	case f.PlanRestoredRecently:
		return stepRestoredRecently
	}
	return stepCreate
}

// decidePendingCreate settles a create whose outcome is not recorded.
func decidePendingCreate(f replacementFacts) stepKind {
	switch {
	case f.DeletesFirst && !f.Gone && f.Create == createUnanswered:
		// The delete may still be carried out, and only this record has the old plan.
		return stepAwaitCreate
	case f.DeletesFirst && !f.Gone:
		// The create is sent only after the delete, and its result may be the owned subscription by now.
		return stepForgetCreate
	case f.Create == createFound:
		return stepRecordCreate
	case f.DeletesFirst && f.HasSentToken:
		// Do not wait: the consumer has no subscription. A token is unique, so two creates cannot both succeed.
		return stepRecreate
	case f.Create == createUnanswered:
		return stepAwaitCreate
	}
	return stepForgetCreate
}

// decideBridging continues an overlap on an in-place gateway. The owned subscription cannot get the
// published token while the second subscription has it, so it gets no full update.
func decideBridging(f replacementFacts) stepKind {
	switch {
	case f.SecondGone:
		return stepMoveToken
	case f.newToken():
		// Only the token is sent, so a problem with the plan does not keep a leaked token alive.
		return stepRotateOwned
	case f.Token == token.Applied && (f.Due || f.Phase == v1alpha1.ReplacementRotating):
		return stepMoveToken
	case f.Token == token.Missing && f.OldTokenOverdue:
		return stepEndOldToken
	case f.StatusDiffers:
		return stepStatus
	case (f.PlanDiffers || f.SecondPlanDiffers) && !f.Blocked:
		return stepPlan
	}
	return stepNone
}
