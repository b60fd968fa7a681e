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
	"iter"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/leakguard"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/references"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/replacement"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
)

// A controller is the state that all reconciles of Subscriptions share.
type controller struct {
	gateways  remote.Shared
	registry  owner.Registry
	rotations *timing.Pacer
	key       token.Key
	rename    rename

	// started is the time of the first reconcile. With several replicas, that is after the leader election.
	started time.Time
	start   sync.Once
}

func newController() *controller {
	return &controller{rotations: timing.NewPacer(), key: token.NewKey()}
}

// An external is the external client for one reconcile of one Subscription.
type external struct {
	*remote.Env

	references references.Resolver
	records    kubestore.Writer
	owners     *owner.Judge
	tokens     *secrets.Keeper
	leaks      *leakguard.Guard
	updater    *update.Updater
	replacer   *replacement.Replacer
	rename     rename

	memory *memory

	// observation is set by Observe, and only read afterwards.
	observation observation
	// softDeletedAPI is set if Observe has found the subscription on an API that serves no calls.
	softDeletedAPI *rules.Problem
	// awaitsPredecessor is true while another Subscription may hand over to this one.
	awaitsPredecessor bool
	// reportedTokenLost is true once this reconcile has removed a restored token, and said so.
	reportedTokenLost bool
}

func (c *controller) connect(ctx context.Context, cr *v1alpha1.Subscription, given scheduling.Environment) (*external, error) {
	base, err := rules.NewEnv(ctx, given)
	if err != nil {
		return nil, err
	}
	c.start.Do(func() { c.started = base.Now() })
	env := remote.NewEnv(base, cr, &c.gateways)
	m := c.memoryOf(env)
	e := &external{Env: env, memory: m, rename: c.rename}
	e.references = references.Resolver{Env: env}
	e.records = kubestore.Writer{Env: env}
	e.tokens = secrets.NewKeeper(env, c.key, c.rotations, &m.tokens)
	e.tokens.Ledger.Resume()
	e.owners = owner.NewJudge(env, &c.registry, e.tokens, c.started)
	e.leaks = leakguard.NewGuard(env, e.owners, e.tokens, &m.leaks)
	e.updater = update.NewUpdater(env, e.owners, e.tokens, &m.updates)
	e.replacer = replacement.NewReplacer(env, e.owners, e.tokens, e.updater, e.leaks, c.key, &m.replacement)
	return e, nil
}

// Disconnect does nothing: connections are shared.
func (e *external) Disconnect(context.Context) error { return nil }

// A memory carries the state of one resource from reconcile to reconcile. A restart loses it, which
// costs at most one request that changes nothing, or restarts a replacement.
type memory struct {
	// begun is false until the first reconcile.
	begun bool

	tokens      secrets.Memory
	leaks       leakguard.Memory
	updates     update.Memory
	replacement replacement.Memory

	// created is the response to a create, which stands in for the first read. createSent is when the last
	// successful create was sent, or zero once its API was deleted.
	created    *gateway.Subscription
	createSent time.Time
	// deleted is true if the gateway acknowledged the delete of the owned subscription. left is true if that was a soft delete.
	deleted, left bool

	refusals refusalMemory
	// hadSubscription is true once this process has seen the resource's subscription at the gateway. Until
	// then, the records may be from a backup.
	hadSubscription bool
}

// A refusalMemory records why a create was not sent or not accepted, so that it is tried again only after the cause changes.
type refusalMemory struct {
	// fingerprint identifies a create that got a 409.
	fingerprint string
	// nothingToTakeOver is the last search that found no subscription to take over.
	nothingToTakeOver search
}

func (c *controller) memoryOf(env *remote.Env) *memory {
	m := scheduling.Recall[memory](env.Memory)
	if !m.begun {
		m.begun, m.updates = true, update.NewMemory(env.CR.Status.Deployed && !env.Previous.Applied)
		uid, clock := env.CR.GetUID(), env.Options.Clock
		env.Memory.WhenGone("owners", func() { c.registry.Forget(uid, clock.Now()) })
	}
	return m
}

// forgetSubscription drops the memory of the previous subscription, when the resource gets another.
func (e *external) forgetSubscription() {
	e.tokens.Ledger.OtherSubscription()
	e.tokens.ForgetAnswers()
	e.updater.ForgetUpdatedAt()
	kubestore.ReportMissing(e.CR, false)
	e.memory.refusals, e.memory.hadSubscription = refusalMemory{}, true
}

func (c *controller) surveyOf(all iter.Seq[*v1alpha1.Subscription], now func() time.Time) owner.Survey {
	return owner.Survey{Registry: &c.registry, Now: now, Resources: all}
}
