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

package leakguard

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// locate marks the open leaks whose tokens the resource's subscriptions have. before is status.leaks at the start of Observe.
func (g *Guard) locate(ctx context.Context, f facts, before leak.Record) {
	isNews := false
	for i, l := range f.Leaks {
		if l.State != v1alpha1.LeakRemoved && !l.Located && f.holdersOf(l).Ours() {
			f.Leaks[i].Located = true
			// After a restore of the gateway, each Observe resets Located and the state. Store only a newly
			// located leak, or status would alternate between Reported and Suspended.
			isNews = isNews || !before[i].Located
		}
	}
	if isNews {
		// Store this at once: after the token is replaced, nothing shows that this subscription had it.
		_ = g.records.StoreLeaks(ctx) // If this write fails, the token is closed all the same.
	}
}

// setStates gives the open leaks the states that follow from the decision.
func (g *Guard) setStates(ctx context.Context, in spec.Inputs, f facts) {
	s, m := g.found, g.memory
	closes, state := s.ClosesOwned || s.ClosesSecond, v1alpha1.LeakRemoved
	switch {
	case s.Undecided, s.Closing, len(s.Revived)+len(s.ToSuspend) > 0, closes && !g.Policies.ShouldUpdate():
		// Without Update, nothing would keep a suspended subscription from being activated.
		state = v1alpha1.LeakReported
	case closes:
		state = v1alpha1.LeakSuspended
	}
	m.unmatched = m.unmatched && !closes && !in.TokenLeaked
	g.setOpen(ctx, in, f, state)
	if m.unmatched && len(f.Leaks.Open()) == 0 {
		m.unmatched = false
		g.Recorder.Event(g.CR, event.Warning("LeakUnknown", errors.New("the reported hash matches none of this Subscription's tokens, so no token was disabled; to find the token's owner, run kubectl apiplatform whose")))
	}
}

// ObserveAbsent is Observe for a resource that has no subscription at the gateway.
func (g *Guard) ObserveAbsent(ctx context.Context, in spec.Inputs) {
	g.found, g.unproven = State{}, ""
	// A pending create may yet bring a leaked token to the gateway, and a second subscription may still have one.
	mayHaveToken := g.records.PendingHere(in) || kubestore.SecondID(g.CR) != ""
	if len(g.CR.Status.Leaks) == 0 || in.Desired.APIProblem != nil {
		return
	}
	if mayHaveToken {
		if g.records.PendingHere(in) && g.records.UntilSettled() <= 0 && len(leak.Record(g.CR.Status.Leaks).Open()) > 0 {
			// After a restore, the record of an old create stays for as long as a problem blocks the next create.
			g.unproven = g.describeUnowned(ctx, in)
		}
		return
	}
	f, err := g.gatherFacts(ctx, in, secrets.Seen{})
	if err != nil {
		return
	}
	g.setOpen(ctx, in, f, v1alpha1.LeakRemoved)
	// A restore of the gateway can bring a subscription back, so the next reconcile must check again. No event
	// announces a subscription that the resource has never owned, such as a deleted predecessor's.
	for i := range g.CR.Status.Leaks {
		g.CR.Status.Leaks[i].Confirmed = false
	}
	scheduling.KeepPolling(ctx)
}

// setOpen gives the open leaks the state that the resource's own subscriptions justify. A leak stays Reported
// while another subscription may have its token, as after a rebuild or a migration.
func (g *Guard) setOpen(ctx context.Context, in spec.Inputs, f facts, own v1alpha1.LeakState) {
	listed, atFormer := false, ""
	g.markUntraced(f)
	defer g.noteOpenAPI(ctx, in)
	for i, l := range f.Leaks {
		state := own
		if l.Confirmed {
			state = v1alpha1.LeakRemoved
		}
		if l.State == v1alpha1.LeakRemoved || g.found.Closing && l.Confirmed {
			continue // A suspension does not wait for a list.
		}
		leak.Set(&f.Leaks[i], state)
		if why := rules.LeakAtFormerGateway(g.CR, l); why != "" && state != v1alpha1.LeakReported {
			f.Leaks[i].State, atFormer = v1alpha1.LeakReported, why
			continue
		}
		if g.CR.Status.UnansweredWrite {
			// A router may have missed the write that ended the token.
			f.Leaks[i].State = v1alpha1.LeakReported
			continue
		}
		if state == v1alpha1.LeakReported || g.strangersHave(f, l) == verdict.Lacks {
			continue
		}
		if !listed {
			listed = true
			g.unproven = g.describeUnowned(ctx, in)
		}
		if g.unproven == "" && l.Untraced {
			g.unproven = g.describeOthers(ctx, in, f, l)
		}
		if g.unproven != "" {
			f.Leaks[i].State = v1alpha1.LeakReported
		}
	}
	g.unproven = cmp.Or(g.unproven, atFormer)
	g.forgetTraced(f.Leaks)
}

func (g *Guard) noteOpenAPI(ctx context.Context, in spec.Inputs) {
	if g.found.Closing {
		return // A suspension waits for no read.
	}
	api := in.Desired.APIID
	if in.Baseline != nil {
		api = in.Baseline.Fields[spec.FieldAPIID]
	}
	g.unproven = cmp.Or(g.unproven, g.NoteOpenAPI(ctx, remote.APIParent(api), g.stored, g.CR.Status.Leaks))
	g.stored = slices.Clone(g.CR.Status.Leaks)
}

const listFailed = "the gateway did not list the API's subscriptions; the provider retries; if this lasts, read the gateway's log"

// describeUnowned describes the application's active subscriptions without an owner, or returns "".
func (g *Guard) describeUnowned(ctx context.Context, in spec.Inputs) string {
	unowned, err := g.owners.ListUnownedBriefly(ctx, in)
	if err != nil {
		return listFailed
	}
	return g.describeActive(unowned)
}

func (g *Guard) describeActive(unowned []gateway.Subscription) string {
	active := slices.DeleteFunc(slices.Clone(unowned), func(s gateway.Subscription) bool { return !isActive(&s) })
	if len(active) == 0 {
		return ""
	}
	return g.owners.DescribeUnowned(active)
}

// NoteUnowned has Explain name the unowned subscriptions that are active, if a leak is open.
func (g *Guard) NoteUnowned(unowned []gateway.Subscription) {
	if len(leak.Record(g.CR.Status.Leaks).Open()) > 0 {
		g.unproven = g.describeActive(unowned)
	}
}

// FindRevived looks for subscriptions that this resource has replaced, and that a restore of the gateway's
// database has brought back. Any of them may have a leaked token.
func (g *Guard) FindRevived(ctx context.Context, in spec.Inputs) {
	if len(g.CR.Status.Leaks) == 0 || len(in.Baseline.FormerIDs) == 0 {
		return
	}
	former, _ := g.owners.ListFormer(ctx, in) // The next reconcile lists again.
	mayDelete, known := g.Policies.ShouldUpdate() && g.Policies.ShouldDelete(), g.memory.inactiveFormer
	g.memory.inactiveFormer = nil
	for _, s := range former {
		// The gateway has the only copy of an imported customer's token, so its subscription is suspended instead.
		if mayDelete && s.ID != in.Baseline.LostImport() {
			g.found.Revived = append(g.found.Revived, s.ID)
		} else if !isActive(&s) {
			// The subscription stays and lets nobody in. Reopening the leaks each time would cost a token check at each poll.
			if g.memory.inactiveFormer = append(g.memory.inactiveFormer, s.ID); slices.Contains(known, s.ID) {
				continue
			}
		} else if !in.Desired.Revokes() {
			g.found.ToSuspend = append(g.found.ToSuspend, s.ID)
		}
		leak.Record(g.CR.Status.Leaks).Revive()
	}
}

// DeleteRevived deletes the subscriptions that FindRevived has found.
func (g *Guard) DeleteRevived(ctx context.Context) error {
	for _, id := range g.found.Revived {
		if err := g.records.DeleteSubscription(ctx, id); err != nil && !gateway.IsNotFound(err) {
			return err
		}
		g.Recorder.Event(g.CR, event.Warning("Replaced", errors.Errorf("deleted the replaced subscription %q again: it was back at the gateway, and may have had a leaked token", id)))
	}
	return nil
}

// ObserveOnly keeps the leaks of an observe-only resource open, because the provider does not know its token.
func (g *Guard) ObserveOnly() {
	g.Reopen()
	g.found.Undecided, g.unproven = len(g.CR.Status.Leaks) > 0, ""
}

// Explain returns two messages, each of which may be empty. problem says why a leak keeps the resource from being
// Ready. unproven says why a leak stays open although none of the resource's subscriptions has the token.
func (g *Guard) Explain() (problem, unproven string) {
	switch s := g.found; {
	case (s.Replaces || s.EndsPhase || s.Undecided) && !g.Policies.ShouldUpdate():
		return "a leaked token may still work, because spec.managementPolicies lacks Update; add Create, Update and Delete and, for a new token, spec.writeConnectionSecretToRef", g.unproven
	case s.Replaces && s.SpecIsGood:
		source, _ := spec.TokenSource(g.CR)
		return fmt.Sprintf("the subscription may have a leaked token, so it stays suspended until it has the token in Secret %q; if this lasts on a legacy gateway, check that spec.managementPolicies has Create and Delete", source), g.unproven
	case s.Replaces:
		return secrets.LeakProblem(g.CR).Message, g.unproven
	case s.Undecided && s.Ask == "" && !s.EndsPhase:
		return "a leaked token may still work, because the provider cannot find out which token the subscription has; rotate the token, or add Create to spec.managementPolicies if it is missing", g.unproven
	}
	return "", g.unproven
}
