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

package replacement

import (
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/leakguard"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/flapping"
)

// A Replacer takes the steps of one Subscription's replacement, and alone sets status.replacement.
type Replacer struct {
	*remote.Env

	records kubestore.Writer
	owners  *owner.Judge
	tokens  *secrets.Keeper
	updater *update.Updater
	leaks   *leakguard.Guard
	key     token.Key
	memory  *Memory

	// oldPlanLasts is true if Observe has found an overlap whose old token works on another plan than the spec's.
	oldPlanLasts bool
}

// NewReplacer returns the replacer for one reconcile.
func NewReplacer(env *remote.Env, owners *owner.Judge, tokens *secrets.Keeper, updater *update.Updater, guard *leakguard.Guard, key token.Key, m *Memory) *Replacer {
	return &Replacer{Env: env, records: kubestore.Writer{Env: env}, owners: owners, tokens: tokens, updater: updater, leaks: guard, key: key, memory: m}
}

// A Memory is the part of a replacement that is not stored. Without it, an unpublished replacement starts again.
type Memory struct {
	// sentToken is the new token, until it is published. A generated token is nowhere else.
	sentToken gateway.Secret

	// fruitless is the requested ID of the last create, if that was not sent or has made nothing. An edit of the
	// resource can keep its record from being removed.
	fruitless string

	// restored is when a replacement last had to restore the old plan, at restoredGeneration.
	restored           time.Time
	restoredGeneration int64
}

func (m *Memory) madeNothing(a *record.Attempt) bool {
	return m.fruitless != "" && m.fruitless == a.RequestedID
}

func (m *Memory) noteRestored(generation int64, now time.Time) {
	m.restored, m.restoredGeneration = now, generation
}

func (m *Memory) restoredRecently(generation int64, now time.Time) bool {
	return m.restoredGeneration == generation && now.Sub(m.restored) < flapping.Pause
}

// A Step is one reconcile's part of a replacement. Observe chooses it, and Take carries it out.
type Step struct {
	update.Change

	kind stepKind
	// wanted is the result of Replacer.Wanted.
	wanted bool
	// recreates is true if the spec has a new plan, and allows the downtime of a delete and a create.
	recreates bool

	// status is the desired status of the owned subscription, and of a new subscription. secondStatus differs
	// only if the product refuses the second subscription's plan, or one of the two tokens has leaked.
	status, secondStatus string

	// second is nil if there is no second subscription. If secondErr is set, only its ID is known.
	second    *gateway.Subscription
	secondErr error

	// found is the result of a create whose response was lost.
	found *gateway.Subscription
	// sent is the token that the replacement sent. Its value is empty if that token is lost.
	sent token.Token
}

// Waits reports whether the step only waits for the router, and so needs no Update.
func (s *Step) Waits() bool { return s.kind == stepAwaitRouter }

// Why returns the reason for the step.
func (s *Step) Why() string { return string(s.kind) }

// Describe adds a step to a plan, with the changes that the following steps make.
func (r *Replacer) Describe(p *writeplan.Plan, step Step) {
	if step.kind == stepMoveToken || step.kind == stepEndOldToken || step.kind == stepDeleteSecond && step.second != nil && !token.Unpublished(r.CR.Status.Replacement.Phase) {
		p.Steps = append(p.Steps, writeplan.Step{Action: writeplan.Delete, Reason: writeplan.OverlapEnded, Notes: []string{"the overlap ends, so the old token stops working"}})
	}
	p.Resumes = step.kind == stepStatus && step.second != nil && step.second.Status != gateway.SubscriptionActive && step.secondStatus == gateway.SubscriptionActive
	write := writeplan.Step{Action: writeplan.Update}
	if _, planOrToken := step.Changes(); r.Gateway.UpdatesOnlyStatus() && len(planOrToken) > 0 {
		write = writeplan.Step{Action: writeplan.Replace, Notes: []string{"this legacy gateway cannot change the plan or the token, so the subscription gets a new ID"}}
		if step.recreates && step.Token.State == token.Unknown && r.tokens.NeedsConfirmation() {
			write.Notes = append(write.Notes, "if the gateway has this token already, and the API has other customers whose tokens no Secret has, the plan waits; then "+secrets.AdviseConfirmation)
		}
		if step.Token.State != token.Changed && step.second != nil && step.kind == stepCreate {
			write.Notes = append(write.Notes, oldPlanNote)
		}
	}
	if overlaps := step.Token.State == token.Changed && step.wanted && r.CR.Status.Replacement == nil; overlaps || write.Action == writeplan.Replace {
		// The gateway checks the plan of a new subscription, even if that is the present plan.
		p.Subscription.NewPlan = step.Live.SubscriptionPlanID
	}
	step.Describe(p, write, step.Token.State == token.Unknown)
}
