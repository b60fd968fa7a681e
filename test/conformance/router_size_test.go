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

package conformance

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/capacity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/xds"
)

func sizeChecks() []check {
	return []check{{fact: "the snapshots grow by the provider's estimate, within 10 %", run: func(t *testing.T, g *gatewayUnderTest) {
		if g.emulator != nil {
			t.Skip("the emulator has no snapshots")
		}
		for name, add := range sizeSamples(g) {
			t.Run(name, func(t *testing.T) {
				measured, estimated := g.sizes(t)
				add(t)
				measuredAfter, estimatedAfter := g.sizes(t)
				for snapshot := range estimated {
					want, got := measuredAfter[snapshot]-measured[snapshot], estimatedAfter[snapshot]-estimated[snapshot]
					t.Logf("%s: %d bytes, estimated %d", snapshot, want, got)
					// The few bytes allow for a snapshot's version and time.
					if max(got-want, want-got) > want/10+20 {
						t.Errorf("%s grew by %d bytes, but the estimate by %d", snapshot, want, got)
					}
				}
			})
		}
	}}, {fact: "a controller with Agents sends snapshots up to the provider's limit, and no larger ones", run: checkSizeLimit}}
}

// checkSizeLimit cannot see the limit of an older gateway, which only its policy engine has.
func checkSizeLimit(t *testing.T, g *gatewayUnderTest) {
	if g.emulator != nil || !g.since20260924 {
		t.Skip("about the real controller of gateway 2026.09.24 and later")
	}
	// Each operation's chain repeats the policy.
	addShare := func(t *testing.T, percent int) {
		operations := make([]obj, percent)
		for i := range operations {
			operations[i] = obj{"method": "GET", "path": fmt.Sprint("/", i)}
		}
		g.api(t, with("operations", operations), with("policies", []obj{setsHeader("X-Large", strings.Repeat("x", int(capacity.LargeLimit)/100))}))
	}
	addShare(t, 97)
	g.settledSnapshots(t)
	t.Run("Above", func(t *testing.T) {
		addShare(t, 4)
		framework.Eventually(t, framework.Wait{Timeout: time.Minute}, "the controller refuses to send the chains", func() error {
			if _, err := xds.Read(t.Context(), g.xds); err == nil || !strings.Contains(err.Error(), fmt.Sprint(int(capacity.LargeLimit))) {
				return fmt.Errorf("want an error that names the limit, got %q", fmt.Sprint(err))
			}
			return nil
		})
	})
	g.awaitValidSnapshots(t)
}

func sizeSamples(g *gatewayUnderTest) map[string]func(t *testing.T) {
	operations := make([]obj, 50)
	for i := range operations {
		operations[i] = obj{"method": "GET", "path": fmt.Sprintf("/books/%d/{id}", i)}
	}
	large := setsHeader("X-Large", strings.Repeat("x", 2000))
	limits := obj{"name": "basic-ratelimit", "version": "v1", "params": obj{"limits": []obj{{"requests": 10, "duration": "1s"}, {"requests": 100, "duration": "1h"}}}}
	credential := func(t *testing.T) obj {
		secret, _ := g.secret(t, strings.Repeat("s", 100))
		return keyAuth(secretExpression(secret))
	}
	subscriptions := func(t *testing.T, body obj) {
		body["apiId"] = g.api(t)
		for range 20 {
			body["subscriptionToken"] = token()
			g.subscribe(t, body)
		}
	}
	return map[string]func(t *testing.T){
		"Operations": func(t *testing.T) { g.api(t, with("operations", operations)) },
		"Policies": func(t *testing.T) {
			g.api(t, with("operations", operations), with("policies", []obj{checksTokens(), checksKeys(), limits}))
		},
		"LargeParams": func(t *testing.T) { g.api(t, with("operations", operations), with("policies", []obj{large})) },
		"Hosts": func(t *testing.T) {
			g.api(t, with("operations", operations), with("vhosts", obj{"main": "a.example.com;b.example.com"}),
				with("upstreamDefinitions", []obj{{"name": "pool", "upstreams": []obj{{"url": "http://pool.example.com"}}}}),
				with("upstream", obj{"main": obj{"ref": "pool"}, "sandbox": obj{"url": "http://test.example.com"}}))
		},
		"Mcp": func(t *testing.T) { g.mcps().create(t, withAuth(credential(t))) },
		"LlmProvider": func(t *testing.T) {
			g.providers().create(t, withAuth(credential(t)), with("globalPolicies", []obj{checksKeys()}))
		},
		"LlmPaths": func(t *testing.T) {
			g.providers().create(t, with("operationPolicies", []obj{onPath(limits, "/*", "*"), onPath(checksKeys(), "/chat/completions", "POST")}),
				with("accessControl", obj{"mode": "deny_all", "exceptions": []obj{{"path": "/chat/*", "methods": []string{"*"}}, {"path": "/models", "methods": []string{"GET"}}}}))
		},
		"LlmProxy": func(t *testing.T) {
			additional := []obj{{"id": g.providers().create(t), "auth": credential(t)}}
			auth := credential(t)
			g.proxies(t).create(t, withAuth(auth), with("additionalProviders", additional))
		},
		"Subscriptions": func(t *testing.T) { subscriptions(t, obj{}) },
		"SubscriptionsWithPlan": func(t *testing.T) {
			plan := g.plan(t, with("planName", "p-"+random()), with("throttleLimitCount", 10), with("throttleLimitUnit", "Min"))
			subscriptions(t, obj{"subscriptionPlanId": plan["id"], "applicationId": "application", "billingCustomerId": "customer"})
		},
		"Keys": func(t *testing.T) {
			keys := "/rest-apis/" + g.api(t) + "/api-keys"
			for i := range 10 {
				g.want(t, http.StatusCreated, http.MethodPost, keys, obj{"name": fmt.Sprint("key", i), "apiKey": token()})
			}
		},
	}
}

// sizes returns the real and the estimated bytes of each snapshot.
func (g *gatewayUnderTest) sizes(t *testing.T) (measured, estimated map[string]int) {
	t.Helper()
	measured = g.settledSnapshots(t).Bytes
	c, ctx := g.typed(t, g.admin), t.Context()
	apis, err := c.ListRestAPIs(ctx)
	succeeded(t, err)
	mcps, err := c.MCPs().List(ctx)
	succeeded(t, err)
	providers, err := c.LLMProviders().List(ctx)
	succeeded(t, err)
	proxies, err := c.LLMProxies().List(ctx)
	succeeded(t, err)
	subscriptions, err := c.ListSubscriptions(ctx, gateway.SubscriptionFilter{})
	succeeded(t, err)
	s := capacity.Sum(apis, capacity.OfRestAPI).Plus(capacity.Sum(mcps, capacity.OfMCP)).Plus(capacity.Sum(subscriptions, capacity.OfSubscription)).
		Plus(capacity.Sum(providers, capacity.OfLLMProvider)).Plus(capacity.Sum(proxies, capacity.OfLLMProxy))
	for _, api := range apis {
		keys, err := c.ListAPIKeys(ctx, gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: api.Metadata.Name})
		succeeded(t, err)
		s = s.Plus(capacity.Sum(keys, capacity.OfAPIKey))
	}
	s = s.At(g.since200)
	return measured, map[string]int{"RouteConfig": s.RoutesUnder(capacity.LimitOf(g.since20260924)), "PolicyChainConfig": s.Policies, "SubscriptionState": s.Subscriptions, "APIKeyState": s.Keys}
}
