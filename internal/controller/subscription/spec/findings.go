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

package spec

import (
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// Findings are the facts that the phases of one call of Observe, Create or Update have established. No phase
// sets a condition: the closing step in ../conditions.go derives all conditions from the findings.
type Findings struct {
	Outcome Outcome
	// Absence says why there is no subscription, for the outcome Absent.
	Absence *rules.Problem
	// Drift describes the differences from the spec, for the outcome Observed.
	Drift string
	// TokenHeld is true, for the outcome Observed, if the user has changed the token of the owned subscription.
	// TokenUnknown is true if the provider cannot tell, as after a restart.
	TokenHeld, TokenUnknown bool

	// Unknown has the subscription's fields that this provider does not know.
	Unknown []string

	// Gone is set if the gateway has lost the owned subscription.
	Gone string
	// Unready says why calls with the published token may fail, whatever the outcome.
	Unready string

	// ActiveCandidate is true if an active subscription may have replaced the recorded one, and was not taken over.
	ActiveCandidate bool

	// Token is nil unless a phase has compared or sent the token.
	Token *TokenFinding
	// TokenDoubt says why the gateway may no longer have the token. It changes TokenInForce only if that is True.
	TokenDoubt string

	// Contested is true if another client keeps undoing the updates of the fields in Undone. ForeignWrites is
	// true if another client keeps writing, and only updatedAt shows that.
	Contested, ForeignWrites bool
	Undone                   []string
}

// An Outcome says how the subscription at the gateway relates to the spec.
type Outcome int

// The outcomes.
const (
	Open      Outcome = iota // A request is still to be sent, or has failed.
	Applied                  // The gateway has all of the spec.
	Replacing                // A new token or plan is on its way, and the old token works.
	Observed                 // The subscription may not be updated.
	Absent                   // There is no subscription, and none may be created.
	Disowned                 // The recorded subscription is another resource's.
)

// A TokenFinding is the result of comparing the spec's token with the last applied token.
type TokenFinding struct {
	State token.State
	// Problem says why the token is missing.
	Problem *rules.Problem
	// Replaces is true if a new token gets a new subscription.
	Replaces bool
}

// TokenOverwritten is the TokenDoubt after an update that did not send the token.
const TokenOverwritten = "the subscription was updated on the gateway after its token was last sent, and may have another token; the token is sent again once the whole spec can be applied"

// Previous describes the last reconcile, perhaps that of an earlier process, by its stored conditions. The phases
// read conditions only through Previous. They use it to save requests and to time retries and events, never as
// proof that a token works or has ended.
type Previous struct {
	// Reason and Message are those of Applied, which last changed at Since.
	Reason  xpv2.ConditionReason
	Message string
	Since   time.Time
	// Status is the subscription's status as that reconcile read it.
	Status string

	Applied, Ready, Synced bool

	// SawSpec is true if a reconcile has reported on the present spec. ReadSinceEdit is true if that reconcile
	// also reached the gateway, because Ready stays as it is while the gateway cannot be read.
	SawSpec, ReadSinceEdit bool
}

// PreviousOf reads the conditions of a resource.
func PreviousOf(cr *v1alpha1.Subscription) Previous {
	isTrue := func(t xpv2.ConditionType) bool { return cr.GetCondition(t).Status == corev1.ConditionTrue }
	applied := cr.GetCondition(v1alpha1.TypeApplied)
	return Previous{
		Reason: applied.Reason, Message: applied.Message, Since: applied.LastTransitionTime.Time, Status: cr.Status.AtProvider.Status,
		Applied: isTrue(v1alpha1.TypeApplied), Ready: isTrue(xpv2.TypeReady), Synced: isTrue(xpv2.TypeSynced),
		SawSpec: conditions.GenerationObserved(cr), ReadSinceEdit: cr.GetCondition(xpv2.TypeReady).ObservedGeneration == cr.GetGeneration(),
	}
}
