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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// leakPause separates the steps that end a leak.
const leakPause = 100 * time.Millisecond

// A leakState is the result of observeLeak, which the later phases read.
type leakState struct {
	leakResponse

	// specLeaked is true if the token in the Secret has leaked.
	specLeaked bool
	// closesOwned and closesSecond say which subscriptions are to be suspended.
	closesOwned, closesSecond bool
	// status is the desired status of a subscription that no leak closes.
	status string
	// secondRefuses is true if the second subscription was seen to refuse calls, or to be gone.
	secondRefuses bool
}

// observeLeak is the phase that ends leaked tokens. It suspends each subscription that may have one, and
// has the later phases replace the token without the usual waits. readToken keeps a leaked token from ever
// being sent again.
func (e *external) observeLeak(ctx context.Context, cr *v1alpha1.Subscription, in inputs, live *gateway.Subscription) (inputs, error) {
	if len(cr.Status.Leaks) == 0 {
		return in, nil
	}
	if e.NewLeak {
		// The edit that removes the annotation would also make this reconcile's last write of status fail. If
		// this write fails instead, the token is closed all the same.
		_ = persist.StoreLeaks(ctx, e.Kube, cr, cr.Status.Leaks)
	}
	f, err := e.gatherLeakFacts(ctx, cr, in, live)
	if err != nil {
		return in, err
	}
	e.leak = leakState{leakResponse: decideLeak(f), specLeaked: f.SpecLeaked, status: in.desired.Status}
	e.leak.closesOwned, e.leak.closesSecond = e.leak.closes(cr.Status.Replacement)
	if e.leak.closesOwned {
		in.desired.Status = suspended(in.desired.Status)
	}
	if f.Open {
		// The spec's generation stays the same, but nobody has undone the last update.
		e.contests.Settled(cr.GetUID())
	}
	if f.Open && !e.leak.ClosesCurrent && !e.leak.ClosesOther {
		leak.Record(cr.Status.Leaks).SetOpen(v1alpha1.LeakRemoved)
		if e.NewLeak {
			e.Recorder.Event(cr, event.Warning("LeakUnknown", errors.New("the reported leak is of no token that this Subscription has now, so nothing has ended; kubectl apiplatform whose finds a token's owner")))
		}
	}
	return in, nil
}

func (e *external) gatherLeakFacts(ctx context.Context, cr *v1alpha1.Subscription, in inputs, live *gateway.Subscription) (leakFacts, error) {
	leaks, f := leak.Record(cr.Status.Leaks), leakFacts{Generated: generatesToken(cr)}
	var spec token
	if name, _ := tokenSource(cr); name != "" {
		// A Secret that cannot be read is no error, which would block a revocation. Its token is then unknown.
		var err error
		if spec, err = readAnyToken(ctx, e.Kube, cr); err != nil {
			return f, err
		}
	}
	last := e.lastAppliedToken(cr, in, live)
	for i, l := range leaks {
		// After a rebuild or a restore, a leak starts as removed. But nothing may show that the gateway has
		// another token than the leaked one, or the subscription may be suspended for that very leak.
		doubtful := spec.is(l) && (last == nil || sameVersion(last, spec.version)) || last == nil && live.Status != gateway.SubscriptionActive
		if l.State == v1alpha1.LeakRemoved && doubtful {
			leaks[i].State = v1alpha1.LeakReported
		}
	}
	open := leaks.Open()
	f.Open, f.SpecLeaked = len(open) > 0, slices.ContainsFunc(leaks, spec.is)
	f.ExplainsOpen = !slices.ContainsFunc(open, func(l v1alpha1.Leak) bool { return !spec.is(l) })
	if !f.Open {
		return f, nil
	}
	applied, err := e.observeToken(ctx, cr, in, live, true)
	if err != nil {
		return f, err
	}
	f.SpecApplied = applied.state == tokenApplied && spec.problem == nil
	if state := cr.Status.Replacement; state != nil {
		f.Phase, f.Due = state.Phase, !e.now().Before(e.plannedPhaseEnd(cr))
	}
	if f.Phase != "" && f.Generated {
		s, _ := connectionsecret.Read(ctx, e.Kube, cr) // An unknown token is not safe.
		f.PreviousIsSafe = s != nil && len(s.Data[keyPreviousToken]) > 0 && !leaks.Has(string(s.Data[keyPreviousToken]))
	}
	return f, nil
}

// is reports whether a token is the leaked one, as this or an earlier release sent it.
func (t token) is(l v1alpha1.Leak) bool {
	return leak.Matches(l, t.value.Reveal()) || leak.Matches(l, t.uncleaned.Reveal())
}

// suspended returns the status that refuses calls in place of a desired status.
func suspended(status string) string {
	if status == gateway.SubscriptionRevoked {
		return status
	}
	return gateway.SubscriptionInactive
}

// leakProblem says why a resource is closed, or why the token in its Secret is not used.
func leakProblem(cr *v1alpha1.Subscription) *rules.Problem {
	const reason = v1alpha1.ReasonCredentialLeaked
	switch name, _ := tokenSource(cr); {
	case generatesToken(cr):
		return rules.Problemf(reason, "the token has leaked, and is being replaced in Secret %q", name)
	case name == "":
		return rules.Problemf(reason, "the token has leaked, so the subscription stays suspended; name a Secret with another token in spec.forProvider.subscriptionTokenSecretRef, or set spec.writeConnectionSecretToRef to have one generated")
	default:
		return rules.Problemf(reason, "the token has leaked, and the gateway never accepts it again; put a new token into Secret %q", name)
	}
}

// noteLeaksSuspended records that the gateway refuses every token that may have leaked.
func (e *external) noteLeaksSuspended(cr *v1alpha1.Subscription, live *gateway.Subscription) {
	state := v1alpha1.LeakSuspended
	if e.leak.closesOwned && live.Status == gateway.SubscriptionActive || e.leak.closesSecond && !e.leak.secondRefuses {
		state = v1alpha1.LeakReported
	}
	leak.Record(cr.Status.Leaks).SetOpen(state)
}

// reportLeak keeps a resource from being Ready while its current token is closed, or is the leaked one. A
// problem that the other phases have found stays, since it may be what keeps the token from being replaced.
func (e *external) reportLeak(cr *v1alpha1.Subscription) {
	if !e.leak.Replaces {
		return
	}
	p := leakProblem(cr)
	if !e.Policies.ShouldUpdate() {
		p.Message = "the token has leaked and is still valid, because spec.managementPolicies lacks Update; add it"
	}
	if applied := cr.GetCondition(v1alpha1.TypeApplied); applied.Status != corev1.ConditionFalse || applied.Reason == v1alpha1.ReasonReplacing {
		conditions.Set(cr, conditions.NotApplied(p.Reason, p.Message))
	}
	conditions.Set(cr, xpv2.Unavailable().WithMessage(p.Message))
}

// replaceLeaked gives the current token's subscription a new generated token during an overlap, whose old
// token goes on working. Until the new token is published the Secret has the leaked one, so after a crash the
// step is repeated.
func (e *external) replaceLeaked(ctx context.Context, cr *v1alpha1.Subscription, o observation) (err error) {
	if o.token, err = e.tokenToSend(ctx, cr, o, false); err != nil {
		return err
	}
	if !e.legacy() {
		if _, err := e.put(ctx, o.replacement.second.ID, gateway.SubscriptionUpdate{SubscriptionToken: o.token.value}); err != nil {
			return err
		}
		return e.recordToken(ctx, cr, o.baseline, o.token)
	}
	// The overlap has both subscriptions that a resource may have, so the leaked one has to go first.
	o.desired.Plan = desiredPlan{ID: o.live.SubscriptionPlanID}
	if o, err = e.prepareSecond(ctx, cr, o); err != nil {
		return err
	}
	if err := e.deleteAndCreate(ctx, cr, o); err != nil {
		return err
	}
	b, err := loadBaseline(cr)
	if err != nil {
		return err
	}
	if err := e.recordToken(ctx, cr, b, o.token); err != nil {
		return err
	}
	setCreateToken(cr, cr.Status.AtProvider.Token)
	return e.saveReplacement(ctx, cr, b, cr.Status.Replacement)
}
