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
	"fmt"
	"maps"
	"math/rand/v2"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Options of a Pool. Live, Cache and Metadata are required.
type Options struct {
	// Live reads Secrets and ConfigMaps from the API server itself.
	Live client.Reader
	// Cache reads provider configs.
	Cache client.Reader
	// Metadata reads the metadata of Secrets, ConfigMaps and Namespaces, always
	// as metav1.PartialObjectMetadata; usually from a cache.
	Metadata client.Reader
	// NoNamespaces is true if the provider may not read Namespaces. A selector that is not empty
	// then matches no namespace.
	NoNamespaces bool
	// Now is the clock; time.Now if nil.
	Now func() time.Time
	// Random returns numbers in [0, 1) for jitter.
	Random func() float64
	// Logger logs when a client is built, and each request. No secret is logged.
	Logger    logging.Logger
	UserAgent string
	// DriftInterval is the maximum age of a cached read. Zero turns caching off.
	DriftInterval time.Duration
	// Called receives the result and duration of each call to a gateway, including calls skipped
	// during a back-off. It must not block.
	Called func(config Ref, c gateway.Call, err error, took time.Duration)
	// Enqueue is called when objects that managed resources subscribe to have changed. It runs in the
	// goroutine that read them and must not block.
	Enqueue EnqueueFunc
	// Snapshot is true if the gateways are treated as unchanging, as in a preview. Each list of
	// subscriptions is then read and decoded once.
	Snapshot bool
	// Adjust changes the options of each new client. Optional.
	Adjust func(o *gateway.Options)
	// OnChange is called when a check of a provider config's gateway changes. It runs in the
	// goroutine of the call that caused the change and must not block.
	OnChange func(Ref)
}

// Pool keeps one client per provider config. It is safe for concurrent use.
type Pool struct {
	o Options

	mu        sync.Mutex
	entries   map[Ref]*entry
	endpoints map[gateway.Endpoint]*endpointState
	// owners is nil until the controller of Subscriptions runs.
	owners SubscriptionOwners
	// apiReports is nil until the controller of RestApis runs.
	apiReports APIReports

	subscribers subscribers
	families    families
	obstacles   obstacles
}

// entry is the pool's state for one provider config.
type entry struct {
	// building serialises reading Secrets, so that many callers cost one read.
	building sync.Mutex

	// The fields below are guarded by the pool's mu.
	version      string
	err          error
	clientConfig clientConfig
	gateway      *Gateway
	lastGood     *Gateway
	// settings are those of lastGood.
	settings settings
	// lastWorking is a predecessor of lastGood through which a call succeeded.
	lastWorking *Gateway
	health      *health
}

// NewPool returns an empty pool.
func NewPool(o Options) *Pool {
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Random == nil {
		o.Random = rand.Float64
	}
	if o.Logger == nil {
		o.Logger = logging.NewNopLogger()
	}
	if o.Called == nil {
		o.Called = func(Ref, gateway.Call, error, time.Duration) {}
	}
	return &Pool{o: o, entries: map[Ref]*entry{}, endpoints: map[gateway.Endpoint]*endpointState{}, obstacles: obstacles{byWaiter: map[Subscriber][]Obstacle{}}}
}

// For returns the gateway that a managed resource in a namespace reaches through a provider config.
// Errors are of type *ConfigError, except for API server failures. For does not call the gateway.
func (p *Pool) For(ctx context.Context, ref Ref, namespace string) (*Gateway, error) {
	ref, err := ref.normalise(namespace)
	if err != nil {
		return nil, err
	}
	s, err := load(ctx, p.o.Cache, ref)
	if ProblemOf(err) == ProblemConfigMissing {
		return nil, p.suggestOtherKind(ctx, ref, namespace, err)
	}
	if err != nil {
		return nil, err
	}
	if err := p.allowed(ctx, s, namespace); err != nil {
		return nil, err
	}
	return p.connect(ctx, s)
}

// suggestOtherKind returns the error for a missing provider config. If the namespace may use one of the other kind
// with that name, the reference more likely has the wrong kind.
func (p *Pool) suggestOtherKind(ctx context.Context, ref Ref, namespace string, missing error) error {
	other := Ref{Kind: v1alpha1.ClusterProviderConfigKind, Name: ref.Name}
	if ref.Kind == other.Kind {
		other.Kind, other.Namespace = v1alpha1.ProviderConfigKind, namespace
	}
	if s, err := load(ctx, p.o.Cache, other); err == nil && p.allowed(ctx, s, namespace) == nil {
		return &ConfigError{Ref: ref, Problem: ProblemConfigMissing, Message: fmt.Sprintf(
			"it does not exist, but %s does; set spec.providerConfigRef.kind to %s, or create the missing provider config", other, other.Kind)}
	}
	return missing
}

// ForConfig returns a provider config's gateway without the namespace check. It is for the provider
// config's own controller, and for ending the tokens and keys of an excluded namespace.
func (p *Pool) ForConfig(ctx context.Context, ref Ref) (*Gateway, error) {
	ref, err := ref.normalise(ref.Namespace)
	if err != nil {
		return nil, err
	}
	s, err := load(ctx, p.o.Cache, ref)
	if err != nil {
		return nil, err
	}
	return p.connect(ctx, s)
}

// LastGood returns the last client of a provider config through which a call succeeded, or else the
// newest client. It is only for managed resources that are being deleted, after an error for which
// IsUnusable is true. It returns false if the provider config's endpoint has changed since, or if
// the namespace was not allowed to use the provider config.
func (p *Pool) LastGood(ctx context.Context, ref Ref, namespace string) (*Gateway, bool) {
	p.mu.Lock()
	e, ok := p.entries[ref]
	if !ok || e.lastGood == nil {
		p.mu.Unlock()
		return nil, false
	}
	g, s := e.lastGood, e.settings
	if !g.gate.succeeded.Load() && e.lastWorking != nil {
		// The namespace is still checked against the newest settings.
		g = e.lastWorking
	}
	p.mu.Unlock()
	return g, p.allowed(ctx, s, namespace) == nil
}

// Health returns the health of a provider config's gateway, or false if no client has been built
// yet.
func (p *Pool) Health(ref Ref) (Health, bool) {
	p.mu.Lock()
	e, ok := p.entries[ref]
	if !ok || e.lastGood == nil {
		p.mu.Unlock()
		return Health{}, false
	}
	g, h := e.lastGood, e.health
	p.mu.Unlock()
	out := h.snapshot()
	out.GatewayID, out.Generation = g.GatewayID(), g.Generation()
	return out, true
}

// State summarises a provider config's connection, for metrics.
type State struct {
	Ref Ref
	// Reachable and Authenticated are as in Health.
	Reachable, Authenticated Status
	// Ages are the ages of the caches, by kind. Kinds without subscribers are left out.
	Ages map[gateway.Kind]time.Duration
	// Unowned is the last result of CountUnowned, or nil.
	Unowned *int64
}

// States returns the state of every usable provider config.
func (p *Pool) States() []State {
	p.mu.Lock()
	entries := make(map[*Gateway]*health, len(p.entries))
	for _, e := range p.entries {
		if e.gateway != nil {
			entries[e.gateway] = e.health
		}
	}
	p.mu.Unlock()
	out := make([]State, 0, len(entries))
	for g, h := range entries {
		found := h.snapshot()
		out = append(out, State{
			Ref: g.ref, Reachable: found.Reachable.Status, Authenticated: found.Authenticated.Status, Ages: g.gate.caches.ages(),
			Unowned: g.gate.census.lastCount(),
		})
	}
	return out
}

// Forget drops the pool's state for a provider config, including its last good client. Call it when
// the provider config is deleted and has no users left.
func (p *Pool) Forget(ref Ref) {
	p.mu.Lock()
	defer p.mu.Unlock()
	e, ok := p.entries[ref]
	if !ok {
		return
	}
	delete(p.entries, ref)
	if e.lastGood == nil {
		return
	}
	e.lastGood.gate.transport.CloseIdleConnections()
	p.pruneEndpoints()
}

// pruneEndpoints drops the state of endpoints that no provider config uses. An endpoint with a
// pending Retry-After is kept, since a provider config may use it again. The caller must hold mu.
func (p *Pool) pruneEndpoints() {
	used := map[*endpointState]bool{}
	for _, e := range p.entries {
		if e.lastGood != nil {
			used[e.lastGood.gate.endpoint] = true
		}
	}
	maps.DeleteFunc(p.endpoints, func(_ gateway.Endpoint, s *endpointState) bool {
		wait, _ := s.wait()
		return !used[s] && wait <= 0
	})
}

// allowed checks that a namespace may use a provider config.
func (p *Pool) allowed(ctx context.Context, s settings, namespace string) error {
	if s.ref.Kind != v1alpha1.ClusterProviderConfigKind || s.allowed == nil {
		return nil
	}
	selector, err := metav1.LabelSelectorAsSelector(s.allowed)
	if err != nil {
		return s.configError(ProblemInvalid, "spec.allowedNamespaces is not a valid label selector")
	}
	if selector.Empty() {
		return nil
	}
	if p.o.NoNamespaces {
		return s.configError(ProblemNotAllowed, fmt.Sprintf("namespace %q may not use it, since the provider may not read the labels of namespaces, by which spec.allowedNamespaces selects: allow it to get, list and watch namespaces, as examples/cluster/namespaces.yaml does", namespace))
	}
	ns := partial(corev1.SchemeGroupVersion.WithKind("Namespace").Kind)
	if err := p.o.Metadata.Get(ctx, types.NamespacedName{Name: namespace}, ns); err != nil {
		if !kerrors.IsNotFound(err) {
			return errors.Wrapf(err, "%s: cannot read the labels of namespace %q", s.ref, namespace)
		}
		ns.Labels = nil
	}
	if !selector.Matches(labels.Set(ns.Labels)) {
		return s.configError(ProblemNotAllowed, fmt.Sprintf("namespace %q may not use it, since its labels do not match spec.allowedNamespaces", namespace))
	}
	return nil
}

// partial returns an empty PartialObjectMetadata of a core kind.
func partial(kind string) *metav1.PartialObjectMetadata {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(kind))
	return m
}

func (p *Pool) entry(ref Ref) *entry {
	p.mu.Lock()
	defer p.mu.Unlock()
	e, ok := p.entries[ref]
	if !ok {
		e = &entry{health: &health{poll: p.o.DriftInterval}}
		p.entries[ref] = e
	}
	return e
}

// isCurrent reports whether a gate belongs to its provider config's current client.
func (p *Pool) isCurrent(l *gate) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	e, ok := p.entries[l.ref]
	return ok && e.lastGood != nil && e.lastGood.gate == l
}

func (p *Pool) changed(ref Ref) {
	if p.o.OnChange != nil {
		p.o.OnChange(ref)
	}
}

// endpointChanged calls OnChange for every provider config that uses an endpoint.
func (p *Pool) endpointChanged(s *endpointState) {
	for _, l := range p.gatesFor(s) {
		p.changed(l.ref)
	}
}

// siteIdentified enqueues the resources of an endpoint whose ID is new, so that they record the
// ID. Plans and subscriptions contain the ID, and are enqueued by their lists.
func (p *Pool) endpointIdentified(s *endpointState) {
	for _, l := range p.gatesFor(s) {
		for kind, names := range p.subscribers.byKind(l.caches) {
			if !kind.ShowsGatewayID() {
				p.o.Enqueue(kind, Reconnected, names)
			}
		}
	}
}

func (p *Pool) gatesFor(s *endpointState) []*gate {
	p.mu.Lock()
	defer p.mu.Unlock()
	var gates []*gate
	for _, e := range p.entries {
		if e.lastGood != nil && e.lastGood.gate.endpoint == s {
			gates = append(gates, e.lastGood.gate)
		}
	}
	return gates
}
