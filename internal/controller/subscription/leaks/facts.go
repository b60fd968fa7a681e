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

package leaks

import (
	"context"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/records"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// Observed are the subscriptions of a resource, as one reconcile has read them.
type Observed struct {
	// Second is nil if there is no second subscription.
	Owned, Second *gateway.Subscription
	// Accepted is the owned subscription's updatedAt when it last matched the spec, or zero.
	Accepted time.Time
	// PhaseOver is true if the phase of a replacement ends now, even without a leak.
	PhaseOver bool
}

// gatherFacts reads the resource's Secrets. It first reopens any ended leak whose token may be back at the gateway.
func (g *Guard) gatherFacts(ctx context.Context, in spec.Inputs, o Observed) (f facts, err error) {
	f = facts{Leaks: g.CR.Status.Leaks, Generated: spec.GeneratesToken(g.CR), AskFailed: g.tokens.AskFailed()}
	if f.Spec, err = g.readSpec(ctx); err != nil {
		return f, err
	}
	written := !g.Gateway.UpdatesOnlyStatus() && !o.Accepted.IsZero() && !remote.SameMillisecond(o.Accepted, o.Owned.UpdatedAt)
	if written && o.Owned.UpdatedAt.Before(o.Accepted) {
		g.Reopen() // The gateway's database was restored.
	}
	last := g.tokens.LastApplied(in, o.Owned)
	for i, l := range f.Leaks {
		if l.Confirmed && f.Spec.Is(l) && (written || last == nil || token.SameVersion(last, f.Spec.Version)) {
			leak.Set(&f.Leaks[i], v1alpha1.LeakReported)
		}
	}
	if len(f.Leaks.Open()) == 0 {
		return f, nil
	}

	current := o.Owned
	if state := g.CR.Status.Replacement; state != nil && (o.Second != nil || token.PublishedInSecond(state.Phase)) {
		f.Phase, f.Due, f.SpecIsOther = state.Phase, o.PhaseOver, token.SameVersion(state.Token, f.Spec.Version)
		if token.PublishedInSecond(state.Phase) && o.Second != nil {
			// Only the replacement of a leaked generated token changes the second subscription's token.
			current, written = o.Second, f.Generated && !remote.SameMillisecond(o.Second.CreatedAt, o.Second.UpdatedAt)
		}
	}
	// The provider's own suspension of a leaked token changes updatedAt too.
	f.SpecIsCurrent = g.tokens.IsLastApplied(in, o.Owned, f.Spec.Token) && (!written || f.leaked(f.Spec) && !isActive(current))
	if connectionsecret.Name(g.CR) != "" {
		if s, _ := connectionsecret.Read(ctx, g.Kube, g.CR); s != nil && records.IsConnectionSecretOf(s, g.CR) {
			f.Published = g.withAnswer(token.Token{Value: gateway.Secret(s.Data[records.KeyToken])})
			f.Previous = g.withAnswer(token.Token{Value: gateway.Secret(s.Data[records.KeyPreviousToken])})
			f.Leaks.NoteMatches(f.Published.Value.Reveal(), f.Previous.Value.Reveal())
			if records.Commits(s, g.CR.Status.Replacement) {
				// A crash kept status from recording the publish, so the Secret has the new token and not the current token.
				f.Published, f.SpecIsCurrent = candidate{}, false
			}
		}
	}
	return f, nil
}

// readSpec reads the spec's token. An unreadable Secret is not an error, because an error would block a revocation.
func (g *Guard) readSpec(ctx context.Context) (candidate, error) {
	if name, _ := spec.TokenSource(g.CR); name == "" {
		return candidate{}, nil
	}
	t, err := secrets.ReadAnyToken(ctx, g.Kube, g.CR)
	leak.Record(g.CR.Status.Leaks).NoteMatches(t.Value.Reveal(), t.Uncleaned.Reveal())
	return g.withAnswer(t), err
}

func (g *Guard) withAnswer(t token.Token) candidate {
	c := candidate{Token: t, Answer: g.tokens.Answer(t.Value)}
	if c.Answer == token.Unasked && !g.tokens.MayAsk() {
		c.Answer = token.Refused
	}
	return c
}
