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

package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"io"
	stdlog "log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"golang.org/x/crypto/bcrypt"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const (
	// apisPerGateway is the number of APIs that the subscriptions are spread over.
	apisPerGateway = 10
	// bcryptCost is the cost that the gateway's distribution uses.
	bcryptCost = 10
	backendURL = "http://backend.example.com"
)

// gatewayOptions describe an emulated gateway, or a real gateway if url is set.
type gatewayOptions struct {
	generation emulator.Generation
	version    emulator.Version
	bcrypt     bool
	// eventPoll is zero if the router gets each change at once.
	eventPoll time.Duration

	url, user, password string
}

// A tenant is a gateway behind a relay, and the namespace whose ProviderConfig points to it.
type tenant struct {
	// namespace is unique, and also prefixes all names at the gateway.
	namespace string
	// endpoint is the relay's URL.
	endpoint, user, password string
	relay                    *gatewayRelay
	// origin is the endpoint without its path, for a real gateway.
	origin string
	// admin bypasses the relay, so that set-up and checks are not counted.
	admin *gateway.Client
	// emulator is nil for a real gateway.
	emulator *emulator.Gateway
	// apis are handles, and plans are IDs.
	apis, plans []string
	// spared requests reach the emulator with the login of set-up, which has no hash to check.
	spared atomic.Bool

	servers []*http.Server
}

// newTenant returns a tenant that must be closed, even with an error.
func newTenant(ctx context.Context, o gatewayOptions) (*tenant, error) {
	t := &tenant{
		namespace: "bench-" + strings.ToLower(rand.Text()[:8]),
		relay:     &gatewayRelay{puts: map[string]chan request{}},
	}
	start := t.emulate
	if o.url != "" {
		start = t.connect
	}
	if err := start(ctx, o); err != nil {
		return t, err
	}
	return t, t.populate(ctx)
}

func (t *tenant) emulate(ctx context.Context, o gatewayOptions) error {
	t.user, t.password = "provider", "correct horse battery staple"
	roles := []emulator.Role{emulator.RoleAdmin}
	user := emulator.User{Name: t.user, Password: t.password, Roles: roles}
	if o.bcrypt {
		hash, err := bcrypt.GenerateFromPassword([]byte(t.password), bcryptCost)
		if err != nil {
			return errors.Wrap(err, "cannot hash the password")
		}
		user.PasswordHash = string(hash)
	}
	// Set-up has its own user, which spares it the hash.
	admin := emulator.User{Name: "admin", Password: t.password, Roles: roles}
	t.emulator = emulator.New(emulator.Options{
		Generation: o.generation, Version: o.version, GatewayID: t.namespace, Users: []emulator.User{user, admin}, JournalLimit: 100, RouterPoll: o.eventPoll,
		MissingPolicies: []string{absent},
	})
	t.relay.next = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if t.spared.Load() {
			r = r.Clone(r.Context())
			r.SetBasicAuth(admin.Name, admin.Password)
		}
		t.emulator.ServeHTTP(w, r)
	})
	direct, err := t.serve(ctx, t.emulator)
	if err != nil {
		return err
	}
	if t.admin, err = newGatewayClient(direct, admin.Name, admin.Password); err != nil {
		return err
	}
	t.endpoint, err = t.serve(ctx, t.relay)
	return err
}

func (t *tenant) connect(ctx context.Context, o gatewayOptions) (err error) {
	t.user, t.password = o.user, o.password
	if t.admin, err = newGatewayClient(o.url, o.user, o.password); err != nil {
		return err
	}
	target, err := url.Parse(t.admin.Endpoint().String())
	if err != nil {
		return errors.Wrap(err, "cannot parse -gateway-url")
	}
	t.relay.next = &httputil.ReverseProxy{
		Rewrite:    func(p *httputil.ProxyRequest) { p.SetURL(&url.URL{Scheme: target.Scheme, Host: target.Host}) },
		Transport:  pooledTransport(),
		BufferPool: &buffers{},
		ErrorLog:   stdlog.New(io.Discard, "", 0),
	}
	t.origin, err = t.serve(ctx, t.relay)
	t.endpoint = t.origin + target.EscapedPath()
	return err
}

func (t *tenant) serve(ctx context.Context, h http.Handler) (string, error) {
	server, address, err := serve(ctx, h)
	if err == nil {
		t.servers = append(t.servers, server)
	}
	return address, err
}

// pooledTransport keeps a connection for every worker; the default keeps two.
func pooledTransport() *http.Transport {
	return &http.Transport{MaxIdleConnsPerHost: 2 * floorWorkers, IdleConnTimeout: time.Minute}
}

func newGatewayClient(address, user, password string) (*gateway.Client, error) {
	endpoint, err := gateway.ParseEndpoint(address)
	if err != nil {
		return nil, errors.Wrap(err, "cannot parse the gateway's URL")
	}
	return gateway.New(gateway.Options{
		Endpoint: endpoint, Transport: pooledTransport(),
		Authorizer: gateway.AuthorizerFunc(func(r *http.Request) error {
			r.SetBasicAuth(user, password)
			return nil
		}),
	}), nil
}

// populate creates the APIs and the two plans that subscriptions need.
func (t *tenant) populate(ctx context.Context) error {
	for range apisPerGateway {
		if err := t.addAPI(ctx); err != nil {
			return err
		}
	}
	for _, name := range []string{"-gold", "-silver"} {
		plan, err := t.admin.CreateSubscriptionPlan(ctx, gateway.SubscriptionPlanWrite{PlanName: t.namespace + name})
		if err != nil {
			return errors.Wrapf(err, "cannot create the plan %s", t.namespace+name)
		}
		t.plans = append(t.plans, plan.ID)
	}
	return nil
}

// addAPI creates an API that no resource manages.
func (t *tenant) addAPI(ctx context.Context, policies ...gateway.Policy) error {
	handle := fmt.Sprintf("%s-api-%d", t.namespace, len(t.apis))
	if _, err := t.admin.CreateRestAPI(ctx, gateway.RestAPIWrite{Name: handle, Spec: gateway.RestAPISpec{
		DisplayName: handle, Version: "v1.0", Context: "/" + handle, Policies: policies,
		Upstream:   gateway.Upstreams{Main: gateway.Upstream{URL: backendURL}},
		Operations: []gateway.Operation{{Method: http.MethodGet, Path: "/"}},
	}}); err != nil {
		return errors.Wrapf(err, "cannot create the API %s", handle)
	}
	t.apis = append(t.apis, handle)
	return nil
}

// close stops the servers. At a real gateway it deletes the APIs, and with them their
// subscriptions, and the plans.
func (t *tenant) close(ctx context.Context) error {
	for _, s := range t.servers {
		_ = s.Close()
	}
	if t.emulator != nil {
		t.emulator.Close()
		return nil
	}
	var err error
	for _, handle := range t.apis {
		err = errors.Join(err, t.admin.DeleteRestAPI(ctx, handle))
	}
	for _, id := range t.plans {
		err = errors.Join(err, t.admin.DeleteSubscriptionPlan(ctx, id))
	}
	return errors.Wrapf(err, "cannot clean up the gateway; delete the APIs and plans named %s-*", t.namespace)
}
