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

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/leaks"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/records"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/references"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/replacement"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/flapping"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
)

// A controller is the state that all reconciles of Subscriptions share.
type controller struct {
	gateways  remote.Shared
	registry  owner.Registry
	contests  flapping.Tracker
	rotations *timing.Pacer
	key       token.Key

	mu       sync.Mutex
	memories map[types.UID]*memory

	now func() time.Time
	// started is the time of the first reconcile, which in a replica follows its election.
	started time.Time
	start   sync.Once
}

func newController(now func() time.Time) *controller {
	return &controller{rotations: timing.NewPacer(), key: token.NewKey(), memories: map[types.UID]*memory{}, now: now}
}

// An external is the external client for one reconcile of one Subscription.
type external struct {
	*remote.Env

	references references.Resolver
	records    records.Writer
	owners     *owner.Judge
	tokens     *secrets.Keeper
	leaks      *leaks.Guard
	updater    *update.Updater
	replacer   *replacement.Replacer

	contests *flapping.Tracker
	memory   *memory
	started  time.Time

	// observation is set by Observe, and only read afterwards.
	observation observation
}

func (c *controller) connect(ctx context.Context, cr *v1alpha1.Subscription, given scheduling.Environment) (*external, error) {
	c.start.Do(func() { c.started = c.now() })
	m := c.memoryOf(cr)
	env, err := remote.NewEnv(ctx, given, c.now, &c.gateways, &m.existence)
	if err != nil {
		return nil, err
	}
	e := &external{Env: env, contests: &c.contests, memory: m, started: c.started}
	e.references = references.Resolver{Env: env}
	e.records = records.Writer{Env: env}
	e.owners = owner.NewJudge(env, &c.registry, c.started)
	e.tokens = secrets.NewKeeper(env, c.key, c.rotations, &m.tokens)
	e.leaks = leaks.NewGuard(env, e.owners, e.tokens, &m.leaks)
	e.updater = update.NewUpdater(env, e.owners, e.tokens, &c.contests, &m.updates)
	e.replacer = replacement.NewReplacer(env, e.owners, e.tokens, e.updater, e.leaks, c.key, &m.replacement)
	return e, nil
}

// Disconnect does nothing: connections are shared.
func (e *external) Disconnect(context.Context) error { return nil }

// A memory carries the state of one resource from reconcile to reconcile. A restart loses it, which
// costs at most one request that changes nothing, or restarts a replacement.
type memory struct {
	existence   remote.Memory
	tokens      secrets.Memory
	leaks       leaks.Memory
	updates     update.Memory
	replacement replacement.Memory

	refusals refusalMemory
	// resolvedPlan is the plan ID that the spec last resolved to.
	resolvedPlan string
	// hadSubscription is true once this process has seen the resource's subscription at the gateway. Until
	// then, the records may be from a backup.
	hadSubscription bool
	// checkedBesideUnowned is true if another subscription of the application may have answered the token's check.
	checkedBesideUnowned bool
}

// memoryOf returns the memory of a resource, which only one reconcile at a time uses.
func (c *controller) memoryOf(cr *v1alpha1.Subscription) *memory {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.memories[cr.GetUID()] == nil {
		c.memories[cr.GetUID()] = &memory{updates: update.NewMemory(cr)}
	}
	return c.memories[cr.GetUID()]
}

// forgetSubscription drops the memory that does not hold for a subscription that the resource newly owns.
func (e *external) forgetSubscription() {
	e.tokens.ForgetApplied()
	e.updater.ForgetUpdatedAt()
	e.memory.refusals, e.memory.hadSubscription = refusalMemory{}, true
}

// forget drops all state of a resource that is gone.
func (c *controller) forget(uid types.UID) {
	c.registry.Forget(uid, c.now())
	c.gateways.Forget(uid)
	c.contests.Forget(uid)
	c.rotations.Forget(uid)
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.memories, uid)
}

func (c *controller) surveyOf(all iter.Seq[*v1alpha1.Subscription]) owner.Survey {
	return owner.Survey{Registry: &c.registry, Now: c.now, Resources: all}
}
