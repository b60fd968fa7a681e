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
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/leaks"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/records"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// The gateway never returns a token, and a restore makes the cluster's records older than the gateway. The
// phases in this file ask the gateway before a leak counts as ended, and before an old token is sent again.

// observeToken is the phase that suspends a subscription whose token has leaked, and that asks the gateway
// which token the subscription has when the records cannot say. It returns a nil observation if neither is
// needed. If the spec revokes the subscription, the revocation is sent without waiting for the gateway's answer.
func (e *external) observeToken(ctx context.Context, given spec.Inputs, live *gateway.Subscription) (in spec.Inputs, _ *observation, err error) {
	seen := leaks.Observed{Owned: live, Accepted: e.updater.AcceptedUpdatedAt(), PhaseOver: e.replacer.PhaseIsOver()}
	if len(e.CR.Status.Leaks) > 0 || e.tokens.MayDoubt() {
		if seen.Second, err = e.replacer.ReadSecond(ctx, given.Baseline, given.Desired.Revokes()); err != nil {
			// Replacer.Observe reports the error. Here, assume that the second subscription is active.
			seen.Second = &gateway.Subscription{ID: records.SecondID(e.CR), Status: gateway.SubscriptionActive}
		}
	}
	e.tokens.ForgetOutdatedAnswers(live, seen.Second)
	if in, err = e.leaks.Observe(ctx, given, seen); err != nil {
		return in, nil, err
	}
	if len(leak.Record(e.CR.Status.Leaks).Open()) > 0 {
		// A leak changes the desired state without a new generation. Do not blame the difference on another client.
		e.contests.Settled(e.CR.GetUID())
	}
	found := e.leaks.State()
	revokes := found.Closing || given.Desired.Revokes() && slices.ContainsFunc([]*gateway.Subscription{live, seen.Second}, func(s *gateway.Subscription) bool {
		return s != nil && s.Status == gateway.SubscriptionActive
	})

	t, err := e.tokens.Doubted(ctx, in, live, seen.Second, seen.Accepted)
	if t != nil && (revokes || !e.tokens.MayAsk()) {
		in.TokenInDoubt, t = e.tokens.HoldBack(), nil
	} else if t == nil && err == nil && !revokes {
		t, err = e.unproven(ctx, in, live)
	}

	o := &observation{exists: true}
	switch {
	case err != nil, revokes:
		return in, nil, err
	case len(found.Revived) > 0:
		o.revived = true
	case found.Ask != "":
		o.ask = question(e.CR, in, found.Ask)
	case t != nil:
		o.check = &update.Change{Inputs: given, Live: *live, Token: *t}
	default:
		return in, nil, nil
	}
	e.records.ReportReplacing(ctx, in, live)
	e.replacer.ReportOverlap()
	return in, o, nil
}

// unproven returns the token to check after a takeover, or nil. An unowned subscription, such as the leftover of an
// overlap, may have caused the check's 409. So the check is repeated once no unowned subscription is left.
func (e *external) unproven(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (*token.Token, error) {
	if e.memory.checkedBesideUnowned {
		if unowned, err := e.owners.ListUnowned(ctx, in); err == nil && len(unowned) == 0 {
			e.memory.checkedBesideUnowned = false
			e.tokens.ForgetApplied()
			e.tokens.CheckAgain()
		}
	}
	t, err := e.tokens.Unproven(ctx, in, live)
	if t != nil && !spec.GeneratesToken(e.CR) {
		unowned, _ := e.owners.ListUnowned(ctx, in) // The check goes ahead without this list.
		e.memory.checkedBesideUnowned = len(unowned) > 0
	}
	return t, err
}

// observeLeaksWithout is the phase that settles the leaks of a resource without a subscription. It returns no
// observation unless the gateway has to be asked first.
func (e *external) observeLeaksWithout(ctx context.Context, in spec.Inputs) *observation {
	e.leaks.ObserveAbsent(ctx, in)
	if value := e.leaks.State().Ask; value != "" {
		return &observation{exists: true, ask: question(e.CR, in, value)}
	}
	return nil
}

func question(cr *v1alpha1.Subscription, in spec.Inputs, value gateway.Secret) *secrets.Question {
	if in.Baseline == nil {
		return &secrets.Question{APIID: in.Desired.APIID, SubscriptionID: string(cr.GetUID()), Token: value}
	}
	return &secrets.Question{APIID: in.Baseline.Fields[spec.FieldAPIID], SubscriptionID: in.Baseline.ID, Token: value}
}

// checkToken asks the gateway whether it has the token, and then runs observeExisting again with the answer.
func (e *external) checkToken(ctx context.Context, c update.Change) (*observation, error) {
	if err := e.tokens.Check(ctx, c.Baseline, c.Token, e.started); err != nil {
		return nil, err
	}
	if e.tokens.Answer(c.Token.Value) == token.Present {
		e.updater.ForgetIgnored()
	}
	return e.observeExisting(ctx, c.Inputs, &c.Live)
}

// prepareNext deletes revived subscriptions or asks about a token, and schedules the reconcile that uses the result.
func (e *external) prepareNext(ctx context.Context, o *observation) (err error) {
	if o.revived {
		err = e.leaks.DeleteRevived(ctx)
	} else {
		_, err = e.tokens.Ask(ctx, *o.ask)
	}
	if err == nil {
		scheduling.ReconcileAt(ctx, e.Now().Add(leaks.Pause))
	}
	return err
}

// observeRestoredToken is the phase that keeps a recreate from sending a generated token that was withdrawn
// after a backup. It returns no observation if the create is next.
func (e *external) observeRestoredToken(ctx context.Context, in spec.Inputs) (*observation, error) {
	if e.memory.hadSubscription || !spec.GeneratesToken(e.CR) || in.Desired.APIProblem != nil || e.records.PendingHere(in) {
		return nil, nil //nolint:nilerr // The create reports an API that does not resolve.
	}
	secret, err := e.records.ReadRestoredSecret(ctx, in)
	if err != nil || secret.ID != in.Baseline.ID || secret.Token() == "" {
		return nil, err
	}
	unowned, err := e.owners.ListUnowned(ctx, in)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(unowned, secret.Predates) {
		_, err = e.dropIfWithdrawn(ctx, in, secret)
		return nil, err
	}
	if survived, err := e.apiSurvived(ctx, in, secret); err != nil || !survived {
		return nil, err
	}
	// A newer unowned subscription has a newer token or, after a rename, this token. If it has this token, the
	// create adopts it; otherwise this token was withdrawn.
	switch e.tokens.Answer(secret.Token()) {
	case token.Unasked:
		if e.tokens.MayAsk() {
			return &observation{exists: true, ask: question(e.CR, in, secret.Token())}, nil
		}
	case token.Present:
		return nil, nil
	case token.Absent, token.Refused:
	}
	return nil, e.dropToken(ctx, secret)
}

// dropIfWithdrawn removes the generated token from a restored Secret whose subscription the gateway lacks,
// and reports whether it did. The token stays if the gateway has lost the whole API: then nobody withdrew it.
func (e *external) dropIfWithdrawn(ctx context.Context, in spec.Inputs, secret records.RestoredSecret) (bool, error) {
	if !secret.Abandoned() || !spec.GeneratesToken(e.CR) || secret.Token() == "" {
		return false, nil
	}
	if survived, err := e.apiSurvived(ctx, in, secret); err != nil || !survived {
		return false, err
	}
	return true, e.dropToken(ctx, secret)
}

// apiSurvived reports whether the gateway still has the very API that a restored token was issued for.
func (e *external) apiSurvived(ctx context.Context, in spec.Inputs, secret records.RestoredSecret) (bool, error) {
	if b := in.Baseline; b != nil && b.APIInternalID != "" {
		_, err := e.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: b.APIInternalID, ApplicationID: in.Desired.ApplicationID})
		return err == nil, resource.Ignore(gateway.IsAPIMissing, err)
	}
	return e.Gateway.ParentPredates(ctx, gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: in.Desired.APIID}, secret.IssuedAt())
}

func (e *external) dropToken(ctx context.Context, secret records.RestoredSecret) error {
	if err := e.records.ClaimSecretWithoutToken(ctx, secret); err != nil {
		return err
	}
	e.Recorder.Event(e.CR, event.Warning("TokenLost", errors.Errorf("the gateway no longer has the token in the restored Secret %q, which may have leaked since the backup; a new token replaces it", connectionsecret.Name(e.CR))))
	return nil
}
