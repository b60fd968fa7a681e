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

package connection

import (
	"context"
	"reflect"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/observation"
)

// A Look is who looks at an object of a gateway, and how closely.
type Look struct {
	// Who is woken from then on when the object changes.
	Who types.NamespacedName
	observation.Need
}

// Closer is a look at the object itself, now.
func (l Look) Closer() Look {
	l.Urgent, l.MaxAge = true, time.Nanosecond
	return l
}

// Woken is called when something became of the objects that managed resources look at.
type Woken func(of gateway.Kind, cause observation.Cause, who []types.NamespacedName)

// An ObservedRestAPI is an API that was read.
type ObservedRestAPI struct {
	gateway.RestAPI

	// Listed is true if it was read as one of a list, which resolves $version.
	Listed bool
}

// ReadRestAPI reads an API live. The gateway answers its own 404 for an API on any failure of
// its database, so a 404 counts only beside a later list that succeeds and lacks the handle.
func ReadRestAPI(ctx context.Context, c *gateway.Client, handle string) (*ObservedRestAPI, error) {
	got, err := c.GetRestAPI(ctx, handle)
	if err == nil {
		return &ObservedRestAPI{RestAPI: *got}, nil
	}
	if !gateway.IsNotFound(err) {
		return nil, err
	}
	listed, listErr := c.ListRestAPIs(ctx)
	if listErr != nil {
		return nil, listErr
	}
	if i := slices.IndexFunc(listed, func(a gateway.RestAPI) bool { return a.Metadata.Name == handle }); i >= 0 {
		return &ObservedRestAPI{RestAPI: listed[i], Listed: true}, nil
	}
	return nil, err
}

// ReadPlanByName reads the plan with a name live. It returns nil if the gateway has none.
func ReadPlanByName(ctx context.Context, c *gateway.Client, name string) (*gateway.SubscriptionPlan, error) {
	plans, err := c.ListSubscriptionPlans(ctx)
	if i := slices.IndexFunc(plans, func(p gateway.SubscriptionPlan) bool { return p.PlanName == name }); i >= 0 {
		return &plans[i], nil
	}
	return nil, err
}

// observed is what is read of a gateway for all managed resources together.
type observed struct {
	subscriptions *observation.Shared[gateway.Subscription]
	plans         *observation.Shared[gateway.SubscriptionPlan]
	apis          *observation.Shared[ObservedRestAPI]

	// planNames are the plans by name, for Subscriptions that know no more of theirs.
	planNames *observation.Shared[gateway.SubscriptionPlan]

	// plansByName are the same for SubscriptionPlans that only observe and name no ID.
	plansByName *observation.Shared[gateway.SubscriptionPlan]
}

// observe a gateway through a client. Nothing is read before somebody looks.
func observe(c *gateway.Client, interval time.Duration, now func() time.Time, wake Woken) *observed {
	options := func(of gateway.Kind) observation.Options {
		return observation.Options{Interval: interval, Clock: passiveClock(now), Wake: func(cause observation.Cause, who []types.NamespacedName) { wake(of, cause, who) }}
	}
	return &observed{
		planNames: observation.New(observation.Source[gateway.SubscriptionPlan]{
			List:        c.ListSubscriptionPlans,
			ID:          func(p *gateway.SubscriptionPlan) string { return p.PlanName },
			Same:        func(a, b *gateway.SubscriptionPlan) bool { return a.ID == b.ID },
			SameFailure: sameFailure,
		}, options(gateway.KindSubscription)),
		plansByName: observation.New(observation.Source[gateway.SubscriptionPlan]{
			List:        c.ListSubscriptionPlans,
			ID:          func(p *gateway.SubscriptionPlan) string { return p.PlanName },
			Same:        samePlan,
			SameFailure: sameFailure,
		}, options(gateway.KindSubscriptionPlan)),
		subscriptions: observation.New(observation.Source[gateway.Subscription]{
			List: func(ctx context.Context) ([]gateway.Subscription, error) {
				return c.ListSubscriptions(ctx, gateway.SubscriptionFilter{})
			},
			Get:         c.GetSubscription,
			ID:          func(s *gateway.Subscription) string { return s.ID },
			Absent:      gateway.IsNotFound,
			Same:        func(a, b *gateway.Subscription) bool { return *a == *b },
			SameFailure: sameFailure,
		}, options(gateway.KindSubscription)),
		plans: observation.New(observation.Source[gateway.SubscriptionPlan]{
			List:        c.ListSubscriptionPlans,
			Get:         c.GetSubscriptionPlan,
			ID:          func(p *gateway.SubscriptionPlan) string { return p.ID },
			Absent:      gateway.IsNotFound,
			Same:        samePlan,
			SameFailure: sameFailure,
		}, options(gateway.KindSubscriptionPlan)),
		apis: observation.New(observation.Source[ObservedRestAPI]{
			List: func(ctx context.Context) ([]ObservedRestAPI, error) {
				listed, err := c.ListRestAPIs(ctx)
				out := make([]ObservedRestAPI, len(listed))
				for i := range listed {
					out[i] = ObservedRestAPI{RestAPI: listed[i], Listed: true}
				}
				return out, err
			},
			Get: func(ctx context.Context, handle string) (*ObservedRestAPI, error) {
				return ReadRestAPI(ctx, c, handle)
			},
			ID:     func(a *ObservedRestAPI) string { return a.Metadata.Name },
			Absent: gateway.IsNotFound,
			// Each proof of absence costs a list, which every missing API would repeat per poll.
			StaysAbsent: true,
			Same:        sameAPI,
			SameFailure: sameFailure,
		}, options(gateway.KindRestAPI)),
	}
}

// A passiveClock tells the time.
type passiveClock func() time.Time

// Now is the time.
func (c passiveClock) Now() time.Time { return c() }

// Since is how long ago a time was.
func (c passiveClock) Since(t time.Time) time.Duration { return c().Sub(t) }

func samePlan(a, b *gateway.SubscriptionPlan) bool { return reflect.DeepEqual(a, b) }

// sameAPI tells whether two readings of an API are equal, however they were made.
func sameAPI(a, b *ObservedRestAPI) bool {
	x, y := a.RestAPI, b.RestAPI
	if a.Listed != b.Listed {
		x.Spec.Context, y.Spec.Context = x.Spec.ResolvedContext(), y.Spec.ResolvedContext()
	}
	return reflect.DeepEqual(x, y)
}

// sameFailure tells whether two calls were answered with the same status, or both not at all. Their
// words may differ in what they were about.
func sameFailure(a, b error) bool {
	x, y := gateway.AsError(a), gateway.AsError(b)
	return x == nil || y == nil || x.HTTPStatus == y.HTTPStatus
}

// A reading is one of what is read of a gateway, of whatever kind.
type reading interface {
	Writing(id string) (done func())
	Forget(who types.NamespacedName)
	Refresh(ctx context.Context)
	Age() (age time.Duration, ok bool)
}

func (o *observed) readings() map[gateway.Kind]reading {
	return map[gateway.Kind]reading{
		gateway.KindSubscription:     o.subscriptions,
		gateway.KindSubscriptionPlan: o.plans,
		gateway.KindRestAPI:          o.apis,
	}
}

// writing tells that a call begins, and returns a function that tells that it ended.
func (o *observed) writing(c gateway.Call) func() {
	if o == nil || c.ID == "" || !c.Verb.Writes() {
		return func() {}
	}
	return o.readings()[c.Kind].Writing(c.ID)
}

func (o *observed) refresh(ctx context.Context) {
	var wg sync.WaitGroup
	for _, r := range o.readings() {
		wg.Go(func() { r.Refresh(ctx) })
	}
	wg.Go(func() { o.plansByName.Refresh(ctx) })
	o.planNames.Refresh(ctx)
	wg.Wait()
}

// ages of what is looked at, by kind.
func (o *observed) ages() map[gateway.Kind]time.Duration {
	out := map[gateway.Kind]time.Duration{}
	if o == nil {
		return out
	}
	for of, r := range o.readings() {
		if age, ok := r.Age(); ok {
			out[of] = age
		}
	}
	return out
}

// forget a managed resource that looks elsewhere, or nowhere, by now.
func (o *observed) forget(who Looker) {
	o.readings()[who.Kind].Forget(who.Name)
	if who.Kind == gateway.KindSubscription {
		o.planNames.Forget(who.Name)
	}
	if who.Kind == gateway.KindSubscriptionPlan {
		o.plansByName.Forget(who.Name)
	}
}

// Observed tells whether one reading of the gateway serves all who look at it.
func (g *Gateway) Observed() bool { return g.link.observed != nil }

// ObserveSubscription returns the subscription with an ID as it was read for all who
// look at one, or if need be for this one alone.
func (g *Gateway) ObserveSubscription(ctx context.Context, l Look, id string) (*gateway.Subscription, error) {
	if g.link.observed == nil {
		return g.GetSubscription(ctx, id)
	}
	answered := waiting(ctx)
	defer answered()
	g.link.pool.lookers.look(Looker{gateway.KindSubscription, l.Who}, g.link.observed)
	return g.link.observed.subscriptions.Get(ctx, l.Who, id, l.Need)
}

// ObserveSubscriptionPlan returns the plan with an ID in the same way.
func (g *Gateway) ObserveSubscriptionPlan(ctx context.Context, l Look, id string) (*gateway.SubscriptionPlan, error) {
	if g.link.observed == nil {
		return g.GetSubscriptionPlan(ctx, id)
	}
	answered := waiting(ctx)
	defer answered()
	g.link.pool.lookers.look(Looker{gateway.KindSubscriptionPlan, l.Who}, g.link.observed)
	g.link.observed.plansByName.Forget(l.Who)
	return g.link.observed.plans.Get(ctx, l.Who, id, l.Need)
}

// ObserveSubscriptionPlanByName returns the plan with a name in the same way, or nil if the
// gateway has none.
func (g *Gateway) ObserveSubscriptionPlanByName(ctx context.Context, l Look, name string) (*gateway.SubscriptionPlan, error) {
	if g.link.observed == nil {
		return ReadPlanByName(ctx, g.Client, name)
	}
	answered := waiting(ctx)
	defer answered()
	g.link.pool.lookers.look(Looker{gateway.KindSubscriptionPlan, l.Who}, g.link.observed)
	g.link.observed.plans.Forget(l.Who)
	return g.link.observed.plansByName.Get(ctx, l.Who, name, l.Need)
}

// ObservePlanID returns the ID of the plan with a name, empty if there is none, for a
// Subscription. That is woken when the name comes to mean another plan, or none.
func (g *Gateway) ObservePlanID(ctx context.Context, l Look, name string) (string, error) {
	if g.link.observed == nil {
		p, err := ReadPlanByName(ctx, g.Client, name)
		if p == nil {
			return "", err
		}
		return p.ID, nil
	}
	answered := waiting(ctx)
	defer answered()
	g.link.pool.lookers.move(Looker{gateway.KindSubscription, l.Who}, g.link.observed)
	p, err := g.link.observed.planNames.Get(ctx, l.Who, name, l.Need)
	if p == nil {
		return "", err
	}
	return p.ID, nil
}

// ObserveRestAPI returns the API with a handle in the same way.
func (g *Gateway) ObserveRestAPI(ctx context.Context, l Look, handle string) (*ObservedRestAPI, error) {
	if g.link.observed == nil {
		return ReadRestAPI(ctx, g.Client, handle)
	}
	answered := waiting(ctx)
	defer answered()
	g.link.pool.lookers.look(Looker{gateway.KindRestAPI, l.Who}, g.link.observed)
	return g.link.observed.apis.Get(ctx, l.Who, handle, l.Need)
}

// A Looker is a managed resource that looks at something of a gateway.
type Looker struct {
	Kind gateway.Kind
	Name types.NamespacedName
}

// lookers know through which connection each managed resource looks, so that it does
// through one only.
type lookers struct {
	mu sync.Mutex
	at map[Looker]*observed
	// away are those that are about to look again, and have not yet.
	away sets.Set[Looker]
}

// look tells through which connection a looker looks at its own object; nil if at none.
func (l *lookers) look(who Looker, through *observed) {
	l.move(who, through)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.away.Delete(who)
}

// move a looker to a connection; to none if that is nil.
func (l *lookers) move(who Looker, to *observed) {
	l.mu.Lock()
	was := l.at[who]
	if l.at == nil {
		l.at = map[Looker]*observed{}
	}
	if l.at[who] = to; to == nil {
		delete(l.at, who)
	}
	l.mu.Unlock()
	if was != nil && was != to {
		was.forget(who)
	}
}

// through a connection look these.
func (l *lookers) through(o *observed) map[gateway.Kind][]types.NamespacedName {
	l.mu.Lock()
	defer l.mu.Unlock()
	out := map[gateway.Kind][]types.NamespacedName{}
	for who, at := range l.at {
		if at == o {
			out[who.Kind] = append(out[who.Kind], who.Name)
		}
	}
	return out
}

// LookAgain tells that a managed resource is about to look again. What it looked at before
// may be of no interest any more.
func (p *Pool) LookAgain(who Looker) {
	p.lookers.mu.Lock()
	defer p.lookers.mu.Unlock()
	if p.lookers.away == nil {
		p.lookers.away = sets.New[Looker]()
	}
	p.lookers.away.Insert(who)
}

// Watches tells whether a managed resource is woken when that changes which it has looked at
// since it was about to.
func (p *Pool) Watches(who Looker) bool {
	p.lookers.mu.Lock()
	defer p.lookers.mu.Unlock()
	return p.lookers.at[who] != nil && !p.lookers.away.Has(who)
}

// Ignore a managed resource that is gone.
func (p *Pool) Ignore(who Looker) { p.lookers.look(who, nil) }

// Observe the gateways of all configurations until the context is done. Each is read
// when that is due, and if somebody looks at what it has.
func (p *Pool) Observe(ctx context.Context) error {
	if p.o.DriftInterval <= 0 {
		return nil
	}
	// One that does not answer keeps no other one waiting.
	var busy sync.Map
	var all sync.WaitGroup
	defer all.Wait()
	tick := time.NewTicker(max(time.Millisecond, min(observeTick, p.o.DriftInterval/20)))
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		for _, o := range p.observed() {
			if _, running := busy.LoadOrStore(o, nil); running {
				continue
			}
			all.Go(func() {
				defer busy.Delete(o)
				o.refresh(ctx)
			})
		}
	}
}

// observeTick is how often it is looked whether something has to be read, if the
// interval is not so short that it would be looked too late.
const observeTick = 500 * time.Millisecond

// observed returns what is read of each gateway, but of none whose configuration is
// broken: what is no longer said there is not used for longer.
func (p *Pool) observed() []*observed {
	p.mu.Lock()
	defer p.mu.Unlock()
	var out []*observed
	for _, e := range p.entries {
		if e.gateway != nil && e.gateway.link.observed != nil {
			out = append(out, e.gateway.link.observed)
		}
	}
	return out
}
