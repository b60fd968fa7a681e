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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/leakguard"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// The phases in this file get the verdicts on a resource's tokens: before a leak counts as ended, and before a token
// is sent or published whose record is missing or may be from a backup. Package verdict has the rules.

// A tokenCheck is a question to the gateway, with the inputs to run observeExisting again once it is answered.
type tokenCheck struct {
	secrets.Question
	in spec.Inputs
	// ofSpec is the spec's token, if the check is not for a leak. ofEdit is true if it is for an edit of the token's
	// Secret, and not for a takeover or a restore.
	ofSpec *token.Token
	ofEdit bool
}

// strays are subscriptions that the resource has made, and does not own.
type strays struct {
	// leftovers are the IDs from failed token checks. revived is true if replaced subscriptions are back.
	leftovers []string
	revived   bool
	// former are replaced subscriptions that are back, and that a withdrawal has to reach.
	former formerWithdrawal
	// onFormerAPI are the subscriptions that the resource gives up, to follow a renamed API.
	onFormerAPI []string
}

// observeToken is the phase that suspends a subscription whose token has leaked, and that asks the gateway
// which token the subscription has when the records cannot say. It returns a nil observation if neither is
// needed. If the spec revokes the subscription, the revocation is sent without waiting for the gateway's answer.
func (e *external) observeToken(ctx context.Context, given spec.Inputs, live *gateway.Subscription) (in spec.Inputs, o *observation, err error) {
	seen := e.see(ctx, given, live)
	e.forgetOutdatedAnswers(ctx, given, seen)
	if in, err = e.leaks.Observe(ctx, given, seen, e.replacer.PhaseIsOver()); err != nil {
		return in, nil, err
	}
	if e.hasOpenLeak() {
		// A leak changes the desired state without a new generation. Do not blame the difference on another client.
		e.Contests.Settled()
	}
	isActive := func(s *gateway.Subscription) bool { return s != nil && s.Status == gateway.SubscriptionActive }
	grantsAccess := isActive(live) || isActive(seen.Second)
	revokes := e.leaks.State().Closing || given.Desired.Revokes() && grantsAccess

	var unasked *token.Token
	if unasked, in.TokenInDoubt, err = e.checkSpecToken(ctx, in, seen, revokes); err != nil || revokes {
		return in, nil, err
	}
	given.Baseline = in.Baseline // The leaks may have stored another.
	switch o = e.observeStrays(ctx); {
	case o != nil:
	case e.leaks.State().Ask != "":
		o = &observation{exists: true, check: e.newCheck(given, seen, e.leaks.State().Ask)}
	case unasked != nil:
		o = &observation{exists: true, check: e.newCheck(given, seen, unasked.Value)}
		o.check.ofSpec = unasked
	default:
		return in, nil, nil
	}
	e.records.ReportReplacing(ctx, in, live)
	e.replacer.ReportOverlap()
	return in, o, nil
}

// see adds the second subscription to the owned subscription, if a verdict may depend on it.
func (e *external) see(ctx context.Context, in spec.Inputs, live *gateway.Subscription) secrets.Seen {
	seen := secrets.Seen{Owned: live, History: e.updater.HistoryOf(live)}
	if len(e.CR.Status.Leaks) > 0 || e.tokens.MayDoubt() || e.CR.Status.AtProvider.SeenToken != nil {
		var err error
		if seen.Second, err = e.replacer.ReadSecond(ctx, in.Baseline, in.Desired.Revokes()); err != nil {
			// Replacer.Observe reports the error. Here, assume that the second subscription is active.
			seen.Second = &gateway.Subscription{ID: kubestore.SecondID(e.CR), Status: gateway.SubscriptionActive}
		}
	}
	return seen
}

func (e *external) hasOpenLeak() bool { return len(leak.Record(e.CR.Status.Leaks).Open()) > 0 }

// checkSpecToken acts on the verdict on the spec's token after a restore or a takeover. It returns the token if the
// gateway has to be asked first, or the problem that holds the token back if the gateway cannot be asked now.
func (e *external) checkSpecToken(ctx context.Context, in spec.Inputs, seen secrets.Seen, revokes bool) (*token.Token, *rules.Problem, error) {
	t, err := e.tokens.Doubted(ctx, in, seen)
	switch {
	case t != nil && (revokes || !e.tokens.MayAsk()):
		return nil, e.tokens.HoldBack(ctx), nil
	case t == nil && err == nil && !revokes:
		t, err = e.tokens.Unproven(ctx, in, seen.Owned)
	}
	if t == nil {
		return nil, nil, err
	}
	v, err := e.tokens.Check(ctx, *t, seen.Owned)
	if v == verdict.Ask {
		return t, nil, err
	}
	if v == verdict.Has {
		e.updater.ForgetIgnored()
	}
	return nil, nil, err
}

// checkEdit returns the check for the token of an edited Secret, or nil if that check has to wait.
func (e *external) checkEdit(ctx context.Context, in spec.Inputs, live *gateway.Subscription, edited *token.Token) *tokenCheck {
	switch {
	case !e.tokens.MayAsk(), e.hasOpenLeak():
		// The plugin's doctor notes a check that the policies forbid. A leak has checks of its own.
		return nil
	case in.Desired.Revokes() && live.Status != in.Desired.Status, e.CR.Status.UnansweredWrite:
		// A slow or failing check must not hold up a withdrawal.
		scheduling.ReconcileAt(ctx, e.Now().Add(leakguard.Pause))
		return nil
	}
	e.Found.Outcome = spec.Open // Only the answer shows whether the spec is applied.
	c := e.newCheck(in, e.see(ctx, in, live), edited.Value)
	c.ofSpec, c.ofEdit = edited, true
	return c
}

// observeLeaksWithout is the phase that settles the leaks of a resource without a subscription. It returns no
// observation unless the gateway has to be asked first.
func (e *external) observeLeaksWithout(ctx context.Context, in spec.Inputs) *observation {
	e.leaks.ObserveAbsent(ctx, in)
	if value := e.leaks.State().Ask; value != "" {
		return &observation{exists: true, check: e.newCheck(in, secrets.Seen{}, value)}
	}
	return nil
}

// observeLeakInOverlap is the phase for a legacy overlap whose owned subscription is gone. The provider deletes that
// subscription if its token leaks, and the next create may fail. The old token then has to go on working, so the
// leaks are weighed as if the subscription were still there.
func (e *external) observeLeakInOverlap(ctx context.Context, in spec.Inputs) (spec.Inputs, error) {
	state := e.CR.Status.Replacement
	overlaps := state != nil && state.Phase == v1alpha1.ReplacementRetiring
	replacesGenerated := spec.GeneratesToken(e.CR) && e.Policies.ShouldUpdate()
	if !overlaps || !replacesGenerated || !e.hasOpenLeak() {
		return in, nil
	}
	deleted := kubestore.InStatus(e.CR)
	deleted.Status = spec.Suspended(deleted.Status)
	// After a restart, only the read of the second subscription reveals the gateway's generation.
	if seen := e.see(ctx, in, deleted); e.Gateway.UpdatesOnlyStatus() {
		seen.History = verdict.Untouched
		return e.leaks.Observe(ctx, in, seen, e.replacer.PhaseIsOver())
	}
	return in, nil
}

// observeStrays is the phase that finds subscriptions to delete or suspend before a token is checked or sent. It
// returns nil if there are none.
func (e *external) observeStrays(ctx context.Context) *observation {
	if !e.Policies.ShouldUpdate() {
		return nil
	}
	s := strays{leftovers: e.tokens.FindLeftovers(ctx), revived: len(e.leaks.State().Revived) > 0}
	s.former = formerWithdrawal{ids: e.leaks.State().ToSuspend, status: gateway.SubscriptionInactive, leaked: true}
	if len(s.leftovers) == 0 && !s.revived && len(s.former.ids) == 0 {
		return nil
	}
	return &observation{exists: true, strays: &s}
}

func (e *external) deleteStrays(ctx context.Context, s strays) error {
	err := cmp.Or(e.withdrawFormer(ctx, s.former), e.leaks.DeleteRevived(ctx), e.DeleteAll(ctx, s.leftovers), e.leaveAPI(ctx, s.onFormerAPI))
	if err == nil {
		scheduling.ReconcileAt(ctx, e.Now().Add(leakguard.Pause))
	}
	return err
}

func (e *external) newCheck(in spec.Inputs, seen secrets.Seen, value gateway.Secret) *tokenCheck {
	q := secrets.Question{APIID: in.Desired.APIID, SubscriptionID: string(e.CR.GetUID()), Token: value, Seen: seen}
	if b := in.Baseline; b != nil {
		q.APIID, q.SubscriptionID = b.Fields[spec.FieldAPIID], b.ID
	}
	return &tokenCheck{Question: q, in: in}
}

func (e *external) forgetOutdatedAnswers(ctx context.Context, in spec.Inputs, seen secrets.Seen) {
	rivals := e.rivals(in, seen)
	if seen.Owned != nil && e.updater.NeedsRevoking(in.Desired, seen.Owned) {
		rivals = nil // A revocation waits for no list.
	}
	e.tokens.ForgetOutdatedAnswers(ctx, seen, rivals)
}

// rivals identifies the subscriptions whose 409 must not be taken for this resource's.
func (e *external) rivals(in spec.Inputs, seen secrets.Seen) secrets.Rivals {
	return func(ctx context.Context, all bool) (key string, err error) {
		var listed []gateway.Subscription
		switch {
		case all:
			listed, err = e.owners.ListOthers(ctx, in)
		case !spec.GeneratesToken(e.CR), seen.Owned == nil:
			// After a takeover, the leftover of an overlap may have the user's token. So may the result of a lost create.
			listed, err = e.owners.ListUnowned(ctx, in)
		}
		if len(listed) > 0 {
			key = owner.Obstacles{Listed: listed}.Key()
		}
		return key, err
	}
}

// maxChecks is the number of tokens that a resource's Secrets can hold.
const maxChecks = 3

// checkTokens asks the gateway, and runs observeExisting again with each answer. It returns the observation to
// carry out next, or nil. After a failed check, it returns the error too.
func (e *external) checkTokens(ctx context.Context, o *observation) (_ *observation, err error) {
	for range maxChecks {
		c := *o.check
		failed := e.ask(ctx, c)
		if failed != nil && c.ofSpec != nil && c.ofSpec.MayBeWithdrawn {
			e.Found.Unready = "cannot check whether the gateway has the connection Secret's token; the provider retries; if this lasts, read the gateway's log"
		}
		if failed != nil && c.ofEdit && o.change != nil {
			// The change may resume a caller's access, and does not depend on the answer.
			return &observation{exists: true, change: o.change}, failed
		}
		if failed != nil && (c.Owned == nil || c.ofSpec != nil) {
			return nil, failed
		}
		if c.Owned == nil {
			break
		}
		c.in.CheckFailed = failed != nil
		switch o, err = e.observeExisting(ctx, c.in, c.Owned); {
		case failed != nil && (err != nil || !e.leaks.State().Closing):
			return nil, failed
		case err != nil || o.result().ResourceUpToDate:
			return nil, err
		case o.check == nil:
			return o, failed
		}
	}
	scheduling.ReconcileAt(ctx, e.Now().Add(leakguard.Pause))
	return nil, nil
}

func (e *external) ask(ctx context.Context, c tokenCheck) error {
	if wait := e.tokens.UntilCheckExpires(); wait > 0 && c.ofSpec != nil && !c.ofSpec.MayBeWithdrawn {
		// If the gateway lacks the token, it is sent next, and would get a 409 if an earlier check's create arrived late.
		return rules.WaitFor(wait, fmt.Sprintf("waiting to check the token of subscription %q, because the gateway may still carry out a request of an earlier check", c.SubscriptionID))
	}
	if c.Owned != nil && e.hasOpenLeak() && e.Gateway.UpdatesToken() {
		e.updater.ExpectUpdatedAt(c.Owned, nil) // The check may trace a 409 by an update.
	}
	return e.tokens.Ask(ctx, c.Question, e.rivals(c.in, c.Seen))
}
