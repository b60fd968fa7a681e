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
	"net/http/httptest"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// Every scenario runs to its end, but make test-integration runs only one, because each starts a control plane.
// The sizes are too small for the times to mean anything.
func TestSmoke(t *testing.T) {
	c := defaults()
	c.shrink()
	c.only = nightly.Else("", "burst/in-place/plain")
	c.n, c.nBcrypt, c.nLone, c.nAPIs, c.nWarmUp = 10, 2, 2, 10, 1
	c.edits, c.gateways, c.hangEdits, c.apiLists = 6, 2, 3, 1
	c.poll, c.idle, c.quiet = time.Second, time.Second, 100*time.Millisecond
	c.nGrowth, c.nKinds, c.nRouter, c.eventPoll = 10, 2, 2, 50*time.Millisecond
	c.configPatch, c.outDir, c.log = `{"timeout":"20s"}`, t.TempDir(), t.Output()
	t.Setenv(envStrict, "")
	var err error
	if c.provider, err = controlplane.BuildProgram(t.Context(), "provider"); err != nil {
		t.Fatal(err)
	}
	c.baseline, c.problemsSettle, c.problemsWindow = c.provider, 0, time.Second
	if err := run(t.Context(), c, t.Output()); err != nil {
		t.Fatal(err)
	}
	records, err := load(filepath.Join(c.outDir, csvName))
	if err != nil {
		t.Fatal(err)
	}
	want, got := sets.New[string](), sets.New[string]()
	scenarios, err := selectScenarios(c)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range scenarios {
		want.Insert(s.name)
	}
	for _, r := range records {
		got.Insert(r[columnScenario])
		// A single API can cost too little to divide by.
		if r[columnProvider] == number(none()) && r[columnScenario] != "restapis" && r[columnScenario] != "growth" {
			t.Errorf("%s, %s: the provider has no figure", r[columnScenario], r[columnFigure])
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("scenarios with figures: -want, +got:\n%s", diff)
	}
}

// A gateway given by URL is reached through the relay, and is left as it was found.
func TestGatewayByURL(t *testing.T) {
	g := emulator.New(emulator.Options{Users: []emulator.User{{Name: "u", Password: "p", Roles: []emulator.Role{emulator.RoleAdmin}}}})
	g.AddAPI("existing")
	server := httptest.NewServer(g)
	defer server.Close()
	tenant, err := newTenant(t.Context(), gatewayOptions{url: server.URL, user: "u", password: "p"})
	if err != nil {
		t.Fatal(err)
	}
	relayed, err := newGatewayClient(tenant.endpoint, tenant.user, tenant.password)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := relayed.CreateSubscription(t.Context(), gateway.SubscriptionCreate{APIID: tenant.apis[0], SubscriptionPlanID: tenant.plans[0], SubscriptionToken: "token"}); err != nil {
		t.Fatal(err)
	}
	if err := tenant.close(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got := countBy(tenant.relay.requests.since(0), request.label).per(1); got != "GET health 1, POST subscriptions 1" {
		t.Errorf("the relay logged %s, want only the POST and the request for the version", got)
	}
	if apis, plans, subscriptions := len(g.APIs()), len(g.Plans()), len(g.Subscriptions()); apis != 1 || plans+subscriptions > 0 {
		t.Errorf("%d APIs, %d plans and %d subscriptions remain, want only the existing API", apis, plans, subscriptions)
	}
}
