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

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// nothing is an expression that a gateway renders to the empty text.
const nothing = `{{ env "CONFORMANCE_UNSET" }}`

// A restartCase is an artifact, and a call of it that passes.
type restartCase struct {
	routed

	// field is the one that makes the artifact special. lost is true if a restart breaks the call.
	field  string
	lost   bool
	change func(obj)
	host   string
}

func restartCases(t *testing.T, g *gatewayUnderTest) (cases []restartCase) {
	t.Helper()
	on120, backend := !g.since20260924, obj{"url": "http://b.test"}
	api, proxy := g.routed(t, "RestApi"), g.routed(t, "LlmProxy")
	matching := func(value string) func(obj) {
		return with("operations", []obj{{"match": obj{"method": "GET", "path": obj{"value": api.operation}, "headers": []obj{{"name": "X-Version", "value": value}}}}})
	}
	ending := func(field, end string) func(obj) {
		return func(spec obj) { spec[field] = fmt.Sprint(spec[field], end) }
	}
	cases = []restartCase{
		{api, "upstream.sandbox", on120, with("upstream", obj{"main": backend, "sandbox": backend}), ""},
		{api, "vhosts.main", on120, api.withHost("one.test;two.test"), "one.test"},
		{api, "match.headers", on120, matching("2"), ""},
		{proxy, "additionalProviders", on120, with("additionalProviders", []obj{{"id": g.providers().create(t), "as": "other"}}), ""},
		{api, "operations[0] has", true, matching("2" + nothing), ""},
		{api, "operations[0] has", true, with("operations", []obj{{"method": "GET", "path": api.operation + nothing}}), ""},
		{api, "operations[0].resilience", true, with("operations", []obj{{"method": "GET", "path": api.operation, "resilience": obj{"timeout": "5s" + nothing}}}), ""},
		{api, "upstream.sandbox.url", true, with("upstream", obj{"main": backend, "sandbox": obj{"url": "http://b.test" + nothing}}), ""},
	}
	kinds := []routed{api, g.routed(t, "Mcp"), g.routed(t, "LlmProvider"), proxy}
	for _, r := range kinds {
		cases = append(cases,
			restartCase{r, "policies", false, r.withPolicies(setsHeader("X-Key", "a"+nothing)), ""},
			restartCase{r, "displayName", false, ending("displayName", nothing), ""},
			restartCase{r, "context", true, ending("context", nothing), ""},
			restartCase{r, "vhost", true, r.withHost("three.test" + nothing), "three.test"},
			restartCase{r, "resilience", true, with("resilience", obj{"timeout": "5s" + nothing}), ""})
	}
	pool := func(address string) func(obj) {
		return with("upstreamDefinitions", []obj{{"name": "pool", "upstreams": []obj{{"url": address}}}})
	}
	for _, r := range kinds[:3] {
		cases = append(cases,
			restartCase{r, "upstreamDefinitions", on120, pool("http://b.test"), ""},
			restartCase{r, "upstreams[0].url", true, pool("http://b.test" + nothing), ""},
			restartCase{r, ".url", true, r.withUpstream(obj{"url": "http://b.test" + nothing}), ""},
			restartCase{r, ".url", true, r.withUpstream(obj{"url": "http://b.test/v1" + nothing}), ""},
			restartCase{r, "query", false, r.withUpstream(obj{"url": "http://b.test?a=" + nothing}), ""})
	}
	if !on120 {
		agent := routed{g.agents(t), "", "/.well-known/agent-card.json"}
		cases = append(cases,
			restartCase{agent, "upstream.url", true, agent.withUpstream(obj{"url": "http://b.test" + nothing}), ""},
			restartCase{agent, "unused definition", false, pool("http://b.test" + nothing), ""},
			restartCase{agent, "operations[0].resilience", false, func(spec obj) {
				field(spec, "a2a.operationConfigs").(obj)["operations"] = []obj{{"name": "GetTask", "resilience": obj{"timeout": "5s" + nothing}}}
			}, ""})
	}
	return cases
}

// checkRoutesAfterRestart wants a note on exactly the artifacts whose calls a restart changes. From 2.0.0-alpha on,
// it changes none, and the plugin leaves those notes out.
func checkRoutesAfterRestart(t *testing.T, g *gatewayUnderTest) {
	cases, client := restartCases(t, g), g.typed(t, g.admin)
	calls := make([]emulator.Call, len(cases))
	for i, c := range cases {
		handle := c.create(t, c.change)
		calls[i] = c.getWith(handle, "X-Version", "2")
		calls[i].Host = c.host
		stored, err := client.GetArtifact(t.Context(), gateway.Kind(c.kind), handle)
		succeeded(t, err)
		if notes := specnote.OfRestart(stored.Spec, !g.since20260924); c.lost != (len(notes) > 0) || c.lost && !strings.Contains(fmt.Sprint(notes), c.field) {
			t.Errorf("%s with %s: want a note: %t, got %q", c.kind, c.field, c.lost, notes)
		}
	}
	api := g.routed(t, "RestApi")
	plain := api.create(t)
	outcome := func(a emulator.Answer) string {
		return fmt.Sprint(a.Status, " ", a.UpstreamURL, " ", a.UpstreamHeader.Get("X-Key"))
	}
	before := make([]string, len(cases))
	for i, c := range cases {
		g.wantCall(t, c.kind+" with "+c.field, http.StatusOK, calls[i])
		before[i] = outcome(g.call(t, calls[i]))
	}

	if g.restartCommand != "" {
		// A starting controller replays the events of the last two minutes, and those would rebuild the routes.
		time.Sleep(2*time.Minute + 5*time.Second)
	}
	g.restart(t)
	router := g.routerAsItIs(t)
	for i, c := range cases {
		if after := outcome(router(calls[i])); (after != before[i]) != (c.lost && !g.since200) {
			t.Errorf("%s with %s: want the restart to break it: %t, got %q before and %q after", c.kind, c.field, c.lost && !g.since200, before[i], after)
		}
	}

	annotated := api.doc(plain)
	annotated["metadata"] = obj{"name": plain, "annotations": obj{"restarted-at": "now"}}
	g.want(t, http.StatusOK, http.MethodPut, api.path+"/"+plain, annotated)
	framework.Eventually(t, framework.Wait{Timeout: time.Minute}, "one write mends all routes", func() error {
		router := g.routerAsItIs(t)
		for i, c := range cases {
			if after := outcome(router(calls[i])); after != before[i] {
				return fmt.Errorf("%s with %s: want %q, got %q", c.kind, c.field, before[i], after)
			}
		}
		return nil
	})
}

// routerAsItIs returns a function like call. Unlike that, it makes no write of its own.
func (g *gatewayUnderTest) routerAsItIs(t *testing.T) func(emulator.Call) emulator.Answer {
	t.Helper()
	if g.emulator != nil {
		return g.emulator.Call
	}
	return g.readSnapshots(t).Call
}
