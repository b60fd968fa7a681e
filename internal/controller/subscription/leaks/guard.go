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

// Package leaks ends a Subscription's leaked tokens.
package leaks

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/records"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// Pause separates the steps that end a leak.
const Pause = 100 * time.Millisecond

// A Guard decides which subscriptions of one resource a leak closes. The later phases carry that out.
type Guard struct {
	*remote.Env

	records records.Writer
	tokens  *secrets.Keeper
	found   State
}

// NewGuard returns the guard for one reconcile.
func NewGuard(env *remote.Env, tokens *secrets.Keeper) *Guard {
	return &Guard{Env: env, records: records.Writer{Env: env}, tokens: tokens}
}

// A State is the result of Observe. The zero value changes nothing.
type State struct {
	Response

	// Open is true if the gateway may still have a leaked token.
	Open bool
	// ClosesOwned and ClosesSecond say which subscriptions are to be suspended.
	ClosesOwned, ClosesSecond bool
	// Status is the desired status of a subscription that no leak closes.
	Status string
}

// State returns the result of Observe.
func (g *Guard) State() State { return g.found }

// Observe is the phase that ends leaked tokens. It suspends each subscription that may have such a token, and
// has the later phases replace the token without the usual waits. secrets.ReadToken keeps a leaked token from ever
// being sent again. phaseOver is true if the phase of a replacement ends now anyway.
func (g *Guard) Observe(ctx context.Context, cr *v1alpha1.Subscription, in spec.Inputs, live *gateway.Subscription, phaseOver bool) (spec.Inputs, error) {
	if len(cr.Status.Leaks) == 0 {
		return in, nil
	}
	if g.NewLeak {
		// The edit that removes the annotation would also make this reconcile's last write of status fail. If
		// this write fails instead, the token is closed all the same.
		_ = g.records.StoreLeaks(ctx, cr)
	}
	f, err := g.gatherFacts(ctx, cr, in, live, phaseOver)
	if err != nil {
		return in, err
	}
	g.found = State{Response: decide(f), Open: f.Open, Status: in.Desired.Status}
	in.TokenLeaked = f.SpecLeaked
	g.found.ClosesOwned, g.found.ClosesSecond = g.found.closes(cr.Status.Replacement)
	if g.found.ClosesOwned {
		in.Desired.Status = spec.Suspended(in.Desired.Status)
	}
	if f.Open && !g.found.ClosesCurrent && !g.found.ClosesOther {
		NoteRemoved(cr)
		if g.NewLeak {
			g.Recorder.Event(cr, event.Warning("LeakUnknown", errors.New("the reported leak is of no token that this Subscription has now, so nothing has ended; kubectl apiplatform whose finds a token's owner")))
		}
	}
	return in, nil
}

func (g *Guard) gatherFacts(ctx context.Context, cr *v1alpha1.Subscription, in spec.Inputs, live *gateway.Subscription, phaseOver bool) (facts, error) {
	leaks, f := leak.Record(cr.Status.Leaks), facts{Generated: spec.GeneratesToken(cr)}
	var inSecret token.Token
	if name, _ := spec.TokenSource(cr); name != "" {
		// A Secret that cannot be read is no error, which would block a revocation. Its token is then unknown.
		var err error
		if inSecret, err = secrets.ReadAnyToken(ctx, g.Kube, cr); err != nil {
			return f, err
		}
	}
	last := g.tokens.LastApplied(cr, in, live)
	for i, l := range leaks {
		// After a rebuild or a restore, a leak starts as removed. Reopen the leak if the gateway may
		// still have the leaked token, or if the subscription may be suspended for that leak.
		doubtful := inSecret.Is(l) && (last == nil || token.SameVersion(last, inSecret.Version)) || last == nil && live.Status != gateway.SubscriptionActive
		if l.State == v1alpha1.LeakRemoved && doubtful {
			leaks[i].State = v1alpha1.LeakReported
		}
	}
	open := leaks.Open()
	f.Open, f.SpecLeaked = len(open) > 0, slices.ContainsFunc(leaks, inSecret.Is)
	f.ExplainsOpen = !slices.ContainsFunc(open, func(l v1alpha1.Leak) bool { return !inSecret.Is(l) })
	if !f.Open {
		return f, nil
	}
	applied, err := g.tokens.Observe(ctx, cr, in, live, true)
	if err != nil {
		return f, err
	}
	f.SpecApplied = applied.State == token.Applied && inSecret.Problem == nil
	if state := cr.Status.Replacement; state != nil {
		f.Phase, f.Due = state.Phase, phaseOver
	}
	if f.Phase != "" && f.Generated {
		s, _ := connectionsecret.Read(ctx, g.Kube, cr) // An unknown token is not safe.
		f.PreviousIsSafe = s != nil && len(s.Data[records.KeyPreviousToken]) > 0 && !leaks.Has(string(s.Data[records.KeyPreviousToken]))
	}
	return f, nil
}

// NoteSuspended records that the gateway refuses every token that may have leaked.
func (g *Guard) NoteSuspended(cr *v1alpha1.Subscription, live *gateway.Subscription, secondRefuses bool) {
	state := v1alpha1.LeakSuspended
	if g.found.ClosesOwned && live.Status == gateway.SubscriptionActive || g.found.ClosesSecond && !secondRefuses {
		state = v1alpha1.LeakReported
	}
	leak.Record(cr.Status.Leaks).SetOpen(state)
}

// NoteRemoved records that the gateway has no leaked token any more.
func NoteRemoved(cr *v1alpha1.Subscription) {
	leak.Record(cr.Status.Leaks).SetOpen(v1alpha1.LeakRemoved)
}

// Report keeps a resource from being Ready while its current token is closed or has leaked. A
// problem that the other phases have found stays, since that problem may keep the token from being replaced.
func (g *Guard) Report(cr *v1alpha1.Subscription) {
	if !g.found.Replaces {
		return
	}
	p := secrets.LeakProblem(cr)
	if !g.Policies.ShouldUpdate() {
		p.Message = "the token has leaked and is still valid, because spec.managementPolicies lacks Update; add it"
	}
	if applied := cr.GetCondition(v1alpha1.TypeApplied); applied.Status != corev1.ConditionFalse || applied.Reason == v1alpha1.ReasonReplacing {
		conditions.Set(cr, conditions.NotApplied(p.Reason, p.Message))
	}
	conditions.Set(cr, xpv2.Unavailable().WithMessage(p.Message))
}
