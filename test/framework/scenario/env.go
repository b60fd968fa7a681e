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

package scenario

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const (
	// ClusterID names the cluster in owner annotations.
	ClusterID = "cluster-1"

	// ConfigName is the name of the ClusterProviderConfig that every scenario starts with.
	ConfigName = "default"

	// Timeout of one request to the gateway, in that provider config.
	Timeout = 5 * time.Second
)

// A TB is a test, or one run of a property.
type TB interface {
	Helper()
	Context() context.Context
	Cleanup(cleanup func())
	Errorf(format string, args ...any)
	Fatal(args ...any)
	Fatalf(format string, args ...any)
}

// Options of a scenario. All are optional.
type Options struct {
	// Gateway configures the first gateway.
	Gateway emulator.Options

	// DriftInterval is how old a cached read may be. With zero, every read is live. Otherwise even
	// a live read is served from the cache until the clock has advanced.
	DriftInterval time.Duration

	// Clock is for a kind whose constructor needs the clock.
	Clock *Clock

	// Populate adds objects to every gateway of the scenario, when it starts.
	Populate func(g *emulator.Gateway)

	// Beside are the controllers of further kinds, for Env.Beside.
	Beside []Controller

	// Unrecorded turns the recording off.
	Unrecorded bool

	// Shared is set for a scenario that several kinds run.
	Shared *SharedRecording
}

// An Env is the part of a scenario that does not depend on the kind: gateways, an API server
// with a provider config, and a clock.
type Env struct {
	*Clock

	// Gateway is the first gateway. The provider config starts with its endpoint.
	Gateway *emulator.Server

	// Kube is the test's client. Its writes are never refused, and its reads are never stale.
	Kube client.WithWatch

	// Pool has the provider's connections. A restart replaces it.
	Pool *connection.Pool

	// SelfService has the products and accesses that the provider has seen. A restart empties it.
	SelfService *selfservice.Cache

	// Events are those of all kinds. They survive a restart.
	Events *Events

	// Beside has, by kind, a function that reconciles a resource of Options.Beside once, whatever the errors.
	Beside map[string]func(client.ObjectKey)

	// DriftInterval takes effect at the next restart.
	DriftInterval time.Duration

	t         TB
	provider  *providerClient
	tracker   *watchedTracker
	recording *recording
	populate  func(g *emulator.Gateway)

	// enqueuer has work queues only under a Manager. requestTime is how long a request to a gateway takes.
	enqueuer    *scheduling.Enqueuer
	requestTime time.Duration

	ids, uids, writes, failedWrites atomic.Int64
}

// NewEnv returns an environment that lasts as long as the test. It records nothing.
func NewEnv(t TB, o Options) *Env {
	t.Helper()
	e := newEnv(t, o)
	e.start(o, func(client.FieldIndexer) error { return nil })
	return e
}

func newEnv(t TB, o Options) *Env {
	if o.Clock == nil {
		o.Clock = NewClock()
	}
	return &Env{Clock: o.Clock, Events: &Events{}, DriftInterval: o.DriftInterval, t: t, provider: &providerClient{}, recording: newRecording(o.Clock), populate: o.Populate}
}

func (e *Env) start(o Options, index func(client.FieldIndexer) error) {
	e.t.Helper()
	e.Beside = map[string]func(client.ObjectKey){}
	e.startAPIServer(func(i client.FieldIndexer) error {
		for _, c := range o.Beside {
			kind, addIndexes, run := c(e)
			if err := addIndexes(i); err != nil {
				return err
			}
			e.Beside[kind] = run
		}
		return index(i)
	})
	e.Gateway = e.NewGateway(o.Gateway)
	e.Add(&v1alpha1.ClusterProviderConfig{
		ObjectMeta: metav1.ObjectMeta{Name: ConfigName},
		Spec: v1alpha1.ClusterProviderConfigSpec{
			ConnectionSettings: v1alpha1.ConnectionSettings{Endpoint: e.Gateway.URL(), Timeout: &metav1.Duration{Duration: Timeout}},
			Credentials:        v1alpha1.ClusterCredentials{Source: v1alpha1.CredentialsNone},
		},
	})
	e.newPool()
}

func (e *Env) newPool() {
	e.SelfService = selfservice.NewCache(e.provider, e.Clock)
	e.enqueuer = &scheduling.Enqueuer{Metrics: metrics.New("test")}
	e.Pool = connection.NewPool(connection.Options{
		Live: e.provider, Cache: e.provider, Metadata: e.provider,
		Now: e.Now, Random: func() float64 { return 0.5 }, DriftInterval: e.DriftInterval,
		Enqueue: gatewaysecrets.Route(e.enqueuer.Enqueue),
		Called: func(_ connection.Ref, c gateway.Call, err error, _ time.Duration) {
			e.Advance(e.requestTime)
			e.provider.passMoment()
			if c.Verb.Writes() && gateway.ReasonOf(err) != gateway.ReasonSkipped {
				e.writes.Add(1)
				if err != nil {
					e.failedWrites.Add(1)
				}
			}
		},
	})
}

// NewGateway starts another gateway, on the scenario's clock.
func (e *Env) NewGateway(o emulator.Options) *emulator.Server {
	e.t.Helper()
	if o.Now == nil {
		// The provider compares updatedAt in milliseconds, so no two writes may share one.
		var ticks atomic.Int64
		o.Now = func() time.Time { return e.Now().Add(time.Duration(ticks.Add(1)) * time.Millisecond) }
	}
	if o.NewID == nil {
		o.NewID = func() string { return fmt.Sprintf("aaaaaaaa-0000-4000-8000-%012d", e.ids.Add(1)) }
	}
	g := emulator.New(o)
	if e.populate != nil {
		e.populate(g)
	}
	return e.Serve(g, emulator.Listen{})
}

// Serve a gateway at another endpoint, or again after it was stopped, and record the writes to it.
func (e *Env) Serve(g *emulator.Gateway, l emulator.Listen) *emulator.Server {
	e.t.Helper()
	l.Middleware = e.recording.middleware
	s, err := g.Serve(e.t.Context(), l)
	framework.Must(e.t, err)
	e.t.Cleanup(s.Close)
	e.recording.nameAddress(s.Address())
	return s
}

// NewAlias serves the first gateway at another endpoint.
func (e *Env) NewAlias() *emulator.Server {
	e.t.Helper()
	return e.Serve(e.Gateway.Gateway, emulator.Listen{})
}

// GatewayWrites counts the writes that the provider has sent to any gateway.
func (e *Env) GatewayWrites() int { return int(e.writes.Load()) }

// FailedWrites counts those of GatewayWrites that were refused or got no response.
func (e *Env) FailedWrites() int { return int(e.failedWrites.Load()) }

// EditConfig changes the provider config.
func (e *Env) EditConfig(change func(*v1alpha1.ClusterProviderConfig)) {
	e.t.Helper()
	c := &v1alpha1.ClusterProviderConfig{}
	framework.Must(e.t, e.Kube.Get(e.t.Context(), client.ObjectKey{Name: ConfigName}, c))
	change(c)
	c.Generation++
	framework.Must(e.t, e.Kube.Update(e.t.Context(), c))
}

// Use points the provider config at a gateway.
func (e *Env) Use(s *emulator.Server) {
	e.t.Helper()
	e.EditConfig(func(c *v1alpha1.ClusterProviderConfig) { c.Spec.Endpoint = s.URL() })
}

// AcceptGateway confirms the provider config's current endpoint with the accept-gateway annotation.
func (e *Env) AcceptGateway() {
	e.t.Helper()
	e.EditConfig(func(c *v1alpha1.ClusterProviderConfig) {
		metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationAcceptGateway, c.Spec.Endpoint)
	})
}

// Connection returns the provider's client for the provider config.
func (e *Env) Connection() *connection.Gateway {
	e.t.Helper()
	gw, err := e.Pool.ForConfig(e.t.Context(), connection.Ref{Kind: v1alpha1.ClusterProviderConfigKind, Name: ConfigName})
	framework.Must(e.t, err)
	return gw
}
