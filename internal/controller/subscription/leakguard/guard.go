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

// Package leakguard disables a Subscription's leaked tokens, and reports the progress in status.leaks.
//
// A leak is Removed only on proof: the gateway has shown another token for each of the resource's
// subscriptions, and no subscription without an owner can have the leaked token. decide.go chooses the
// subscriptions to close from the verdicts on their tokens, and states.go sets the states.
//
// A resource has the owned subscription, which its baseline names, and during a replacement a second subscription.
// For example, a generated token was rotated from A to B on an in-place gateway, and the overlap still runs:
//
//	token   in the connection Secret   owned subscription   second subscription
//	A       previousToken              Has                  Lacks
//	B       token                      Lacks                Has
//
// A user reports A. secrets.Keeper.Weigh returns the verdicts above, and decide answers ClosesOwned and EndsPhase.
// The leak is Reported while the owned subscription is active with A. The overlap ends early, B moves to the owned
// subscription, and the leak is Removed.
//
// Had the user reported B, decide would answer ClosesSecond and PublishedLeaked. The second subscription would get
// a new token, and A would work until the overlap ends.
package leakguard

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// Pause is the delay between the reconciles that end a leak.
const Pause = 100 * time.Millisecond

// A Guard decides which of a resource's subscriptions to suspend for a leak. The later phases send the updates.
type Guard struct {
	*remote.Env

	records kubestore.Writer
	owners  *owner.Judge
	tokens  *secrets.Keeper
	memory  *Memory
	found   State

	// unproven says why a leak stays open although no subscription of the resource has the token.
	unproven string
	// stored is status.leaks as it was when the API was last read, or else when the reconcile began.
	stored leak.Record
}

// A Memory carries the findings about open leaks to the next reconcile.
type Memory struct {
	// unmatched is true while a newly reported leak has matched none of the resource's tokens.
	unmatched bool
	// untraced has the tokens of the untraced leaks, by fingerprint. Only the gateway's answer about such a token ends
	// its leak, and that answer may be possible only once the user has replaced the token in its Secret.
	untraced map[string]gateway.Secret
	// inactiveFormer are the replaced subscriptions that are back, and that the provider may not delete.
	inactiveFormer []string
}

// NewGuard returns the guard for one reconcile.
func NewGuard(env *remote.Env, owners *owner.Judge, tokens *secrets.Keeper, m *Memory) *Guard {
	return &Guard{Env: env, records: kubestore.Writer{Env: env}, owners: owners, tokens: tokens, memory: m, stored: slices.Clone(env.CR.Status.Leaks)}
}

// A State is the result of Observe. The zero value changes nothing.
type State struct {
	Response

	// Replaces is true if the published token is to be replaced, whatever spec.replacementPolicy says.
	Replaces bool
	// SpecIsGood is true if the spec names a user's token that has not leaked.
	SpecIsGood bool
	// Closing is true while a subscription that is to be suspended is active.
	Closing bool
	// Status is the desired status of a subscription that no leak closes.
	Status string
	// Revived are the IDs of replaced subscriptions that are back at the gateway, and are to be deleted. ToSuspend
	// are those that are active and may not be deleted. It is empty if the spec revokes, which reaches them too.
	Revived, ToSuspend []string
}

// State returns the result of Observe.
func (g *Guard) State() State { return g.found }

// Store writes a newly reported leak to status at once. A GitOps tool may remove the annotation during this
// reconcile, which a crash or a conflict before a create can end without a write of status.
func (g *Guard) Store(ctx context.Context) {
	if g.NewLeak && g.CR.Status.Deployed {
		g.memory.unmatched = true
		_ = g.records.StoreLeaks(ctx) // If this write fails, the token is closed all the same.
	}
}

// Reopen has all leaks checked again, because the resource has another subscription than before.
func (g *Guard) Reopen() {
	leak.Record(g.CR.Status.Leaks).Reopen()
}

// Observe is the phase that ends leaked tokens. It suspends each subscription that has such a token, and has
// the later phases replace the token without the usual waits. secrets.ReadToken keeps a leaked token from ever
// being applied again.
//
// phaseOver is true if the phase of a replacement ends now, even without a leak.
func (g *Guard) Observe(ctx context.Context, in spec.Inputs, o secrets.Seen, phaseOver bool) (spec.Inputs, error) {
	g.found, g.unproven = State{}, ""
	if len(g.CR.Status.Leaks) == 0 {
		return in, nil
	}
	before := slices.Clone(g.CR.Status.Leaks)
	if !in.Desired.Revokes() || o.Owned.Status == in.Desired.Status {
		g.FindRevived(ctx, in)
	}
	if o.History == verdict.RolledBack {
		leak.Record(g.CR.Status.Leaks).Revive()
	}
	f, err := g.gatherFacts(ctx, in, o)
	if err != nil {
		return in, err
	}
	f.Due = phaseOver
	for i, l := range f.Leaks {
		if l.Confirmed && f.Spec.Is(l) && f.mayServe(f.Spec) {
			// The token is back in its Secret, and after a restore it may be back at the gateway too.
			leak.Set(&f.Leaks[i], v1alpha1.LeakReported)
		}
	}
	s := &g.found
	if len(f.Leaks.Unconfirmed()) > 0 {
		s.Response = decide(f)
	}
	in.TokenLeaked = f.leaked(f.Spec)
	s.Replaces = s.PublishedLeaked || f.Generated && in.TokenLeaked
	s.SpecIsGood = !f.Generated && f.Spec.Value != "" && !in.TokenLeaked
	if s.PublishedLeaked && s.SpecIsGood {
		// The spec's token may count as applied since a takeover, and has to be sent after all.
		g.tokens.CheckAgain()
	}
	// A good token is sent again, instead of generating another.
	in.RotationDue = s.Replaces && !f.canSendSpec()
	s.Closing = s.ClosesOwned && isActive(o.Owned) || s.ClosesSecond && isActive(o.Second)

	s.Status = in.Desired.Status
	switch {
	case s.ClosesOwned:
		in.Desired.Status = spec.Suspended(cmp.Or(in.Desired.Status, o.Owned.Status))
	case s.Undecided && !isActive(o.Owned) && !in.Desired.Revokes():
		// Do not activate the subscription yet: it may have been suspended for this leak.
		in.Desired.Status = spec.Suspended(o.Owned.Status)
	}
	g.locate(ctx, f, before)
	g.setStates(ctx, in, f)
	return in, nil
}

func (g *Guard) gatherFacts(ctx context.Context, in spec.Inputs, o secrets.Seen) (facts, error) {
	v, err := g.tokens.Weigh(ctx, in, o)
	f := facts{Seen: o, Verdicts: v, Leaks: g.CR.Status.Leaks, Generated: spec.GeneratesToken(g.CR), MayAsk: g.tokens.MayAsk() && !in.CheckFailed}
	f.Leaks.NoteMatches(v.Spec.Value.Reveal(), v.Spec.Uncleaned.Reveal(), v.Published.Value.Reveal(), v.Previous.Value.Reveal())
	rules.RecordIssueTime(g.CR, f.Leaks, v.Spec.Value, v.Spec.IssuedAt)
	return f, err
}

func isActive(s *gateway.Subscription) bool {
	return s != nil && s.Status == gateway.SubscriptionActive
}
