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

// Package update changes an owned subscription in place.
//
// No other problem may block a revocation. decideUpdate sends the status alone when a problem blocks plan or token,
// and PutAll does so when the gateway refuses them. So a broken reference or token Secret is passed on as a value,
// not returned as an error. revocation.go limits the wait for lists, and skips the read where it can.
package update

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
)

// An Updater compares one owned subscription with its spec, and sends the update.
type Updater struct {
	*remote.Env

	records kubestore.Writer
	owners  *owner.Judge
	tokens  *secrets.Keeper
	memory  *Memory
}

// NewUpdater returns the updater for one reconcile.
func NewUpdater(env *remote.Env, owners *owner.Judge, tokens *secrets.Keeper, m *Memory) *Updater {
	return &Updater{Env: env, records: kubestore.Writer{Env: env}, owners: owners, tokens: tokens, memory: m}
}

// A Change is an owned subscription together with its desired state.
type Change struct {
	spec.Inputs

	Live  gateway.Subscription
	Token token.Token

	decision decision
	// expectsLegacy is true if the decision was made for a gateway that ignores plan and token.
	expectsLegacy bool
}

// Blocked reports whether a problem keeps plan and token from being sent.
func (c Change) Blocked(cr *v1alpha1.Subscription) bool {
	f := updateFacts{Desired: c.Desired, Renamed: kubestore.CheckExternalName(c.Baseline, cr), Immutable: c.Immutable, Token: c.Token.State, TokenProblem: c.Token.Problem}
	return f.blocker() != nil || c.Desired.Plan.Pending
}

// SendsToken reports whether the update gives an in-place gateway a token that the subscription may lack.
func (c Change) SendsToken() bool {
	return c.decision.Action == actionFull && !c.expectsLegacy && c.Token.State != token.Unmanaged && slices.Contains(c.Differences(), spec.FieldToken)
}

// Differences returns the fields that spec.Differs names, and the token if the gateway may have another token.
func (c Change) Differences() []string {
	fields := spec.Differs(c.Desired, c.Live)
	if c.Token.State == token.Changed || c.Token.State == token.Unknown || c.decision.ExternalWrite {
		fields = append(fields, spec.FieldToken)
	}
	return fields
}

// Compare is the phase for an owned subscription that exists. It reports the subscription in
// status, and returns the change to apply, or nil. replaces is true if a new token gets a replacement.
func (u *Updater) Compare(ctx context.Context, in spec.Inputs, live *gateway.Subscription, replaces bool) (*Change, error) {
	accepted := u.AcceptedUpdatedAt()
	t, err := u.tokens.Observe(ctx, in, live, false)
	if err != nil {
		return nil, err
	}
	if t.SentBefore {
		// The Secret was edited, but still has the token that the gateway ignored. Do not send that token again.
		u.CR.Status.AtProvider.IgnoredUpdate.Token = t.Version
	}
	if t.State == token.Unmanaged && !u.Gateway.UpdatesOnlyStatus() {
		// The token is no longer enforced, so it is unknown should the spec name a token again.
		u.tokens.Ledger.Unknown()
	}

	d, now, legacy := in.Desired, u.Now(), u.Gateway.UpdatesOnlyStatus()
	decided := decideUpdate(updateFacts{
		Desired:           d,
		Observed:          *live,
		Renamed:           kubestore.CheckExternalName(in.Baseline, u.CR),
		Immutable:         in.Immutable,
		Token:             t.State,
		TokenProblem:      t.Problem,
		Refusal:           in.Refusal,
		HoldsResumption:   t.HoldsResumption,
		Accepted:          accepted,
		PlanPendingFor:    u.memory.plans.pendingFor(u.Previous, d.Plan, now),
		Urgent:            len(leak.Record(u.CR.Status.Leaks).Open()) > 0 || spec.Expired(u.CR, now) || u.Veto.Cause != "",
		ResentRecently:    u.memory.updates.resentRecently(now),
		UpdatesOnlyStatus: legacy,
		KeepsBeingUndone:  u.Contests.FieldsPaused(u.CR.GetGeneration(), spec.Differs(d, *live), now),
		AllowToken:        u.adviseReplacement(in, t),
		SentAlready:       equality.Semantic.DeepEqual(u.CR.Status.AtProvider.IgnoredUpdate, requestedChange(u.CR, d, t)),
	})
	c := Change{Inputs: in, Live: *live, Token: t, decision: decided, expectsLegacy: legacy}

	if changed := drifted(d, u.CR.Status.AtProvider, *live, decided.Action); len(changed) > 0 && u.Previous.SawSpec && u.Policies.ShouldUpdate() {
		u.Recorder.Event(u.CR, events.Drifted(changed))
	}
	u.records.ReportOwned(ctx, in, live)
	if accepted.IsZero() {
		// Record a first updatedAt even if the spec has a problem, or another client's later update would go unnoticed.
		u.AcceptUpdatedAt(live)
	}
	if !u.Policies.ShouldUpdate() {
		if err := u.publishApplied(ctx, c); err != nil {
			return nil, err
		}
		u.ReportDrift(c)
		return nil, u.reportUnverified(ctx, c)
	}
	u.Found.Token = &spec.TokenFinding{State: t.State, Problem: t.Problem, Replaces: replaces}
	if u.HistoryOf(live).Changed() {
		u.Found.TokenDoubt = spec.TokenOverwritten
	}
	u.Found.ForeignWrites = decided.Contested && decided.ExternalWrite
	u.tokens.ReportIgnoredRotation()

	switch {
	case decided.Action == actionNone && decided.Problem == nil:
		if c.decision.Problem, err = u.tokens.CheckPublished(ctx, in, live, t); err != nil {
			return nil, err
		}
		if c.decision.Problem == nil {
			return nil, u.upToDate(ctx, c)
		}
	case decided.Action == actionNone:
		// The applied token stays published. Should that fail, the spec's problem matters more.
		_, _ = u.tokens.PublishApplied(ctx, in.Baseline, t)
	}
	return &c, nil
}

// upToDate records and reports that the gateway has all of the spec.
func (u *Updater) upToDate(ctx context.Context, c Change) error {
	if b := *c.Baseline; b.PlanChoice != c.Desired.Plan.Choice {
		// A selector keeps its choice once that plan is applied.
		b.PlanChoice = c.Desired.Plan.Choice
		if err := u.records.StoreBaseline(ctx, &b); err != nil {
			return err
		}
	}
	if err := u.publishApplied(ctx, c); err != nil {
		return err
	}
	if !c.decision.Contested {
		u.Contests.Settled()
		u.AcceptUpdatedAt(&c.Live)
		u.memory.updates.mayHaveWritten = false
	}
	if n := u.CR.Status.AtProvider.IgnoredUpdate; n != nil && n.Token == nil {
		// The spec no longer asks for the ignored plan. An ignored token stays recorded: the gateway may have applied it.
		u.CR.Status.AtProvider.IgnoredUpdate = nil
	}
	u.Found.Outcome = spec.Applied
	if c.decision.Contested && u.HistoryOf(&c.Live) == verdict.RolledBack {
		u.Found.Unready = "the gateway has gone back to an earlier state of the subscription, and may have an earlier token; the token is sent again within ten minutes"
	}
	return nil
}

// publishApplied also records the Secret's version, without which a restart would take that Secret for edited.
func (u *Updater) publishApplied(ctx context.Context, c Change) error {
	version, err := u.tokens.PublishApplied(ctx, c.Baseline, c.Token)
	if err == nil && c.Token.State == token.Applied {
		u.tokens.Ledger.Republished(version)
	}
	return err
}

// drifted describes the external changes that an action is about to correct. It compares with the
// last observed values, because updatedAt may be unknown after the provider's own write.
func drifted(d spec.Desired, last v1alpha1.SubscriptionObservation, s gateway.Subscription, a action) []string {
	if last.ID != s.ID || last.Status == "" {
		return nil
	}
	var changes []string
	for _, f := range spec.Differs(d, s) {
		switch {
		case f == spec.FieldStatus && a != actionNone && last.Status != s.Status:
			changes = append(changes, fmt.Sprintf("%s to %q", f, s.Status))
		case f == spec.FieldSubscriptionPlanID && a == actionFull && last.SubscriptionPlanID != s.SubscriptionPlanID:
			changes = append(changes, fmt.Sprintf("%s to %q", f, s.SubscriptionPlanID))
		}
	}
	return changes
}
