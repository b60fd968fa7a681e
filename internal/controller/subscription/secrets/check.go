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

package secrets

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/records"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// A check asks the gateway whether it has the spec's token, and records the answer. It is needed after a takeover,
// which has no proof of the token, and for a restored Secret, which may have a withdrawn token.

// Unproven returns the token of a subscription that was taken over without proof of that token, or nil.
// Without the check, the resource could be Ready and publish a token that the gateway never got.
func (k *Keeper) Unproven(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (*token.Token, error) {
	state := k.CR.Status.Replacement
	allowed := k.Gateway.Exclusive() && k.MayAsk() && k.Policies.ShouldDelete()
	known := k.memory.applied != nil || k.LastApplied(in, live) != nil
	// The new subscription of a replacement would cause the 409 itself.
	replacing := records.PendingReplacement(in) != nil || state != nil && token.Unpublished(state.Phase)
	revocationFirst := in.Desired.Revokes() && (live.Status != in.Desired.Status || state != nil)
	if !allowed || known || replacing || revocationFirst {
		return nil, nil
	}
	t, err := k.Observe(ctx, in, live, false)
	if err != nil || t.Value == "" || k.Answer(t.Value) == token.Refused || k.Answer(t.Value) == token.Absent && !spec.GeneratesToken(k.CR) {
		return nil, err
	}
	if ignored := k.CR.Status.AtProvider.IgnoredUpdate; ignored != nil && token.SameVersion(ignored.Token, t.Version) {
		return nil, nil
	}
	if t.MayBeWithdrawn = spec.GeneratesToken(k.CR) && !t.IssuedAt.After(k.lastTokenChange(live)); !t.MayBeWithdrawn && k.Answer(t.Value) == token.Absent {
		return nil, nil
	}
	return &t, nil
}

// lastTokenChange returns the latest time at which a subscription may have got its token.
func (k *Keeper) lastTokenChange(s *gateway.Subscription) time.Time {
	if k.Gateway.UpdatesOnlyStatus() {
		return s.CreatedAt
	}
	return s.UpdatedAt
}

// MayDoubt reports whether Doubted needs the second subscription.
func (k *Keeper) MayDoubt() bool {
	return k.Gateway.UpdatesToken() && spec.GeneratesToken(k.CR) && k.Policies.ShouldUpdate() && !k.memory.trusted
}

// Doubted returns a generated token that a later token may have replaced, or nil. After a restore, the
// connection Secret can be older than the gateway, and an update would bring back a leaked token and end its
// replacement. accepted is the updatedAt that the resource last accepted.
func (k *Keeper) Doubted(ctx context.Context, in spec.Inputs, live, second *gateway.Subscription, accepted time.Time) (*token.Token, error) {
	if !k.Gateway.UpdatesToken() || !spec.GeneratesToken(k.CR) || !k.Policies.ShouldUpdate() {
		return nil, nil
	}
	t, err := k.Observe(ctx, in, live, false)
	if err != nil || t.Rotate {
		return nil, err
	}
	// The usual case, also after a restart, needs no read of the Secret.
	unchanged := accepted.IsZero() && t.State == token.Applied || remote.SameMillisecond(accepted, live.UpdatedAt)
	if t.State == token.Applied && (k.memory.trusted || unchanged && second == nil) {
		k.memory.trusted = true
		return nil, nil
	}
	if t, err = k.Load(ctx, t); err != nil || t.Value == "" {
		return nil, err
	}
	at := k.CR.Status.AtProvider
	f := doubtFacts{
		Trusted:         k.memory.trusted,
		Unchanged:       unchanged,
		Restored:        t.State != token.Applied && (at.Token == nil || at.Token.UID != t.Version.UID),
		OlderThanStatus: at.TokenIssuedAt != nil && !t.IssuedAt.IsZero() && t.IssuedAt.Before(at.TokenIssuedAt.Time),
		IssuedAt:        t.IssuedAt, UpdatedAt: live.UpdatedAt, Accepted: accepted,
	}
	if state := k.CR.Status.Replacement; state != nil && token.PublishedInSecond(state.Phase) && second != nil {
		// The second subscription has the published token, and its ID is new in each overlap.
		f.Accepted, f.UpdatedAt, f.Unchanged = time.Time{}, second.UpdatedAt, remote.SameMillisecond(second.CreatedAt, second.UpdatedAt)
		f.Restored = f.Restored && (t.SecondID != second.ID || !f.Unchanged)
	}
	if t.MayBeWithdrawn = decideDoubt(f); t.MayBeWithdrawn && k.Answer(t.Value) != token.Refused {
		return &t, nil
	}
	k.memory.trusted = true
	return nil, nil
}

// HoldBack returns the problem that keeps a token from Doubted from being sent until Check has run.
func (k *Keeper) HoldBack() *rules.Problem {
	name, _ := spec.TokenSource(k.CR)
	if k.MayAsk() {
		return remote.RetryWithin(time.Second, rules.Problemf(v1alpha1.ReasonReplacing, "the provider asks the gateway whether the token in Secret %q is still current", name))
	}
	return rules.Problemf(v1alpha1.ReasonRefused, "the token in Secret %q is not sent, because the gateway may have a later token, as after a restore; "+
		"add Create to spec.managementPolicies to have the token checked, or change the annotation %s to get a new token", name, v1alpha1.AnnotationRotateToken)
}

// Check asks the gateway whether it has the spec's token, and records the answer. started is when
// this process began to reconcile.
func (k *Keeper) Check(ctx context.Context, b *record.Baseline, t token.Token, started time.Time) error {
	if last := k.memory.asked; !last.finished && !t.MayBeWithdrawn {
		// If the gateway lacks the token, it is sent next, and would get a 409 if an earlier check's create arrived late.
		if wait := k.Target.WriteDeadline(slices.MaxFunc([]time.Time{last.sent, started}, time.Time.Compare)).Sub(k.Now()); wait > 0 {
			return rules.WaitFor(wait, fmt.Sprintf("waiting to check the token of subscription %q, because the gateway may still carry out a request of an earlier check", b.ID))
		}
	}
	answer, err := k.Answer(t.Value), error(nil)
	if answer == token.Unasked {
		answer, err = k.Ask(ctx, Question{APIID: b.Fields[spec.FieldAPIID], SubscriptionID: b.ID, Token: t.Value})
	}
	switch {
	case answer == token.Present:
		k.MarkApplied(t.Value, t.Version)
	case answer == token.Absent && t.MayBeWithdrawn:
		// The Secret is from before a rotation, and a withdrawn token must not be sent again. The
		// current token counts as lost.
		k.memory.withdrawn = true
		return k.unpublishStale(ctx)
	}
	return err
}

// CheckAgain has the token checked again after a second or unowned subscription is gone, because that subscription
// may have caused the check's 409. A token that this resource's create sent needs no check.
func (k *Keeper) CheckAgain() {
	if k.Gateway.Exclusive() && records.CreateToken(k.CR) == nil {
		k.MarkUnknown()
	}
}
