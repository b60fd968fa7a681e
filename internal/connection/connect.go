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
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// version identifies the current state of a provider config and its dependencies, from their
// metadata alone.
func (p *Pool) version(ctx context.Context, s settings) (string, error) {
	var b strings.Builder
	fmt.Fprintf(&b, "%s/%d", s.uid, s.generation)
	for _, d := range s.dependencies() {
		m := partial(d.Kind)
		switch err := p.o.Metadata.Get(ctx, types.NamespacedName{Namespace: d.Namespace, Name: d.Name}, m); {
		case kerrors.IsNotFound(err):
			m = partial(d.Kind)
		case secretaccess.IsDenied(err):
			// readClientConfig reports the error. The version must differ from that of a missing object.
			m.UID = "denied"
		case err != nil:
			return "", errors.Wrapf(err, "%s: cannot read the metadata of %s \"%s/%s\"", s.ref, d.Kind, d.Namespace, d.Name)
		}
		fmt.Fprintf(&b, ",%s/%s/%s@%s/%s", d.Kind, d.Namespace, d.Name, m.UID, m.ResourceVersion)
	}
	return b.String(), nil
}

// cachedResult returns an entry's client or error, and whether that result is for the given
// version.
func (p *Pool) cachedResult(e *entry, version string) (*Gateway, error, bool) { //nolint:revive // The error is a result here.
	p.mu.Lock()
	defer p.mu.Unlock()
	return e.gateway, e.err, e.version == version
}

func (p *Pool) connect(ctx context.Context, s settings) (*Gateway, error) {
	g, err := p.currentClient(ctx, s)
	if err == nil && g.gate.tokens != nil {
		g.gate.tokens.noteConfig(g.version + " " + s.retryRequest)
	}
	return g, err
}

func (p *Pool) currentClient(ctx context.Context, s settings) (*Gateway, error) {
	version, err := p.version(ctx, s)
	if err != nil {
		return nil, err
	}
	e := p.entry(s.ref)
	if g, err, ok := p.cachedResult(e, version); ok {
		return g, err
	}
	e.building.Lock()
	defer e.building.Unlock()
	if g, err, ok := p.cachedResult(e, version); ok {
		return g, err
	}
	m, config, err := readClientConfig(ctx, p.o.Live, s)
	if err != nil && ProblemOf(err) == "" {
		// Do not cache an API server failure: it says nothing about this version.
		return nil, err
	}
	if ProblemOf(err) == ProblemReferenceDenied {
		// A Role can return while every version stays the same, so the next call has to read again.
		version = ""
	}
	before := p.cachesOf(e)
	g, err := p.storeResult(e, s, version, m, config, err)
	if before != nil && before != p.cachesOf(e) {
		// The old caches are no longer refreshed, so their subscribers would miss every change at
		// the gateway.
		for kind, names := range p.subscribers.byKind(before) {
			p.o.Enqueue(kind, Reconnected, names)
		}
	}
	return g, err
}

// Reconnected is the cause for enqueuing the subscribers of a client that was replaced, or whose
// gateway reported a new ID.
const Reconnected gatewaycache.Cause = "reconnected"

// cachesOf returns the caches of an entry's last good client, or nil.
func (p *Pool) cachesOf(e *entry) *cacheSet {
	p.mu.Lock()
	defer p.mu.Unlock()
	if e.lastGood == nil {
		return nil
	}
	return e.lastGood.gate.caches
}

// storeResult stores the client, or the error, for a version of a provider config.
func (p *Pool) storeResult(e *entry, s settings, version string, m clientConfig, config *tls.Config, problem error) (*Gateway, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	e.version, e.err, e.gateway = version, problem, nil
	old := e.lastGood
	if problem != nil {
		if old != nil && old.Endpoint() != m.endpoint {
			// The endpoint has changed, so deletes must not fall back to the old client.
			e.lastGood, e.lastWorking = nil, nil
			old.gate.transport.CloseIdleConnections()
			p.pruneEndpoints()
		}
		return nil, problem
	}
	g := &Gateway{ref: s.ref, version: version, invocationURL: s.invocationURL(), declared: s.declared(), exclusive: s.connection.Ownership == v1alpha1.OwnershipExclusive}
	g.credentialPrefix = s.connection.GeneratedCredentialPrefix
	if old != nil && e.clientConfig == m {
		// The change does not affect the client, so keep the client and its caches.
		g.Client, g.gate = old.Client, old.gate
	} else {
		g.gate = p.newGate(e, s, m, config)
		g.Client = gateway.New(p.clientOptions(g.gate, s, m))
		g.gate.routes.client = g.Client
		if p.o.DriftInterval > 0 {
			g.gate.caches = p.newCacheSet(g.Client, g.gate)
			g.gate.caches.routes = g.gate.routes
		}
		if old != nil {
			old.gate.transport.CloseIdleConnections()
		}
		p.o.Logger.Debug("Built a gateway client", "config", s.ref.Path(), "endpoint", m.endpoint.String())
	}
	if s.fromStatus != nil {
		g.statusID, g.statusGeneration = s.fromStatus.ID, generationOf(s.fromStatus.Generation)
	}
	if old != nil && old.gate.succeeded.Load() {
		e.lastWorking = old
	}
	if e.lastWorking != nil && e.lastWorking.Endpoint() != g.Endpoint() {
		e.lastWorking = nil
	}
	e.clientConfig, e.gateway, e.lastGood, e.settings = m, g, g, s
	p.pruneEndpoints()
	return g, nil
}

// newGate returns the gate for a new client. The caller must hold mu.
func (p *Pool) newGate(e *entry, s settings, m clientConfig, config *tls.Config) *gate {
	state, ok := p.endpoints[m.endpoint]
	if !ok {
		state = &endpointState{routes: newRouteTable(&p.o), now: p.o.Now}
		p.endpoints[m.endpoint] = state
	}
	e.health.setEndpoint(m.endpoint.String())
	e.health.setLogin(m.login)
	timeout := s.timeoutOrDefault()
	l := &gate{
		pool: p, ref: s.ref, endpoint: state, health: e.health,
		breaker:   &breaker{now: p.o.Now, random: p.o.Random},
		limit:     newRequestLimit(m.maxConcurrent, timeout),
		transport: transportFor(config),
		routes:    newRouteReader(state.routes, &p.o),
		search:    secretSearch{turn: newTurn()},
		artifacts: artifactSearch{turn: newTurn(), lists: map[gateway.Kind]artifactList{}},
	}
	if m.source == v1alpha1.CredentialsOAuth2ClientCredentials {
		l.tokens = newTokenSource(m, tokenTransport(m, config), timeout, p.o.Now, p.o.Random)
	} else {
		l.secretHint = m.secretHint
	}
	return l
}

func (p *Pool) clientOptions(l *gate, s settings, m clientConfig) gateway.Options {
	o := authorizedOptions(s, m, l.tokens)
	o.Transport, o.Gate, o.UserAgent, o.Now = l.transport, l, p.o.UserAgent, p.o.Now
	o.Log = func(method, path string, status int, took time.Duration) {
		p.o.Logger.Debug("Gateway request", "endpoint", m.endpoint.String(), "method", method, "path", path, "status", status, "took", took.String())
	}
	if p.o.Adjust != nil {
		p.o.Adjust(&o)
	}
	return o
}

// authorizedOptions returns a client's endpoint, timeout and credentials. Tokens is only for OAuth2.
func authorizedOptions(s settings, m clientConfig, tokens *tokenSource) gateway.Options {
	o := gateway.Options{Endpoint: m.endpoint, Timeout: s.timeout()}
	if m.secret != "" {
		o.Secrets = []gateway.Secret{m.secret}
	}
	switch m.source {
	case v1alpha1.CredentialsBasic:
		o.Authorizer = gateway.AuthorizerFunc(func(r *http.Request) error {
			r.SetBasicAuth(m.username, m.secret.Reveal())
			return nil
		})
	case v1alpha1.CredentialsBearerToken:
		o.Authorizer = gateway.AuthorizerFunc(func(r *http.Request) error {
			r.Header.Set("Authorization", "Bearer "+m.secret.Reveal())
			return nil
		})
	case v1alpha1.CredentialsOAuth2ClientCredentials:
		o.Authorizer = tokens
	case v1alpha1.CredentialsNone:
	}
	return o
}

func transportFor(config *tls.Config) *http.Transport {
	return &http.Transport{
		Proxy:                  http.ProxyFromEnvironment,
		OnProxyConnectResponse: gateway.CheckTunnel,
		DialContext:            (&net.Dialer{Timeout: gateway.DefaultTimeout, KeepAlive: 30 * time.Second}).DialContext,
		TLSClientConfig:        config,
		TLSHandshakeTimeout:    gateway.DefaultTimeout,
		ForceAttemptHTTP2:      true,
		MaxIdleConns:           64,
		MaxIdleConnsPerHost:    32,
		IdleConnTimeout:        90 * time.Second,
		// Go's defaults would let each request take 10 MiB for headers, and 4 MiB for an answer that
		// waits for its turn to be read.
		MaxResponseHeaderBytes: 256 << 10,
		HTTP2:                  &http.HTTP2Config{MaxReceiveBufferPerStream: 512 << 10},
	}
}
