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

package specnote

import (
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func specOf[S gateway.AnySpec](fields string) gateway.AnySpec {
	var spec S
	if err := yaml.UnmarshalStrict([]byte("{"+fields+"}"), &spec); err != nil {
		panic(err)
	}
	return spec
}

var (
	api      = specOf[gateway.RestAPISpec]
	graphQL  = specOf[gateway.GraphQLAPISpec]
	agent    = specOf[gateway.AgentSpec]
	provider = specOf[gateway.LLMProviderSpec]
	proxy    = specOf[gateway.LLMProxySpec]
)

const guarded = "globalPolicies: [{name: api-key-auth}], "

func calling(address string) gateway.AnySpec {
	return api(`upstream: {main: {url: '` + address + `'}}`)
}

// wantNote wants one note with a text, or none if the text is empty.
func wantNote(t *testing.T, name string, got []Note, want string) {
	t.Helper()
	if text := fmt.Sprint(got); len(got) != min(len(want), 1) || !strings.Contains(text, want) || strings.Contains(text, "SECRET") {
		t.Errorf("%s: want %q, got %s", name, want, text)
	}
}

// test/conformance has the plain case of each check.
//
// contract: O7
func TestOf(t *testing.T) {
	for name, tc := range map[string]struct {
		spec gateway.AnySpec
		want string
	}{
		"Undeployed":       {api(`deploymentState: undeployed, upstream: {main: {url: "http://b/v1/"}}`), ""},
		"Query":            {calling("http://b/SECRET?key=SECRET"), "upstream.main.url has a query"},
		"QueryFromSecret":  {calling(`http://b?key={{ secret "SECRET" }}`), "has a query"},
		"SlashAfterHost":   {calling(`http://{{ env "H" }}:{{ env "P" }}/v1/`), "two slashes"},
		"SlashAfterURL":    {calling(`{{ env "URL" }}/`), ""},
		"InsideExpression": {calling(`http://b/{{ env "A" | default "?a#b%20/" }}`), ""},
		"InsideVariable":   {calling(`http://b/${BASE#/}/<path:a#b>`), ""},
		"Definition":       {api(`upstreamDefinitions: [{name: a, upstreams: [{url: "http://b/?refused"}, {url: "http://SECRET@b"}]}]`), "upstreams[1].url has a user"},
		"GraphQLEndpoint":  {graphQL(`upstream: {main: {url: "http://b/graphql/"}}`), ""},
		"GraphQLSandbox":   {graphQL(`upstream: {sandbox: {url: "http://b?a"}}`), "upstream.sandbox.url has a query"},
		"AgentURL":         {agent(`upstream: {url: "http://b?a"}`), "upstream.url has a query"},
		"SandboxHost":      {graphQL(`policies: [{name: host-rewrite}], upstream: {main: {hostRewrite: manual}, sandbox: {}}`), "sandbox.hostRewrite"},
		"CallersHost":      {api(`upstream: {main: {hostRewrite: manual}}`), ""},
		"OrdinaryPaths":    {api(`operations: [{path: "/{id}"}, {path: /a/*}, {path: '/{{ env "A" }}/*'}, {path: "/${A}/*"}]`), ""},
		"ManyPaths":        {api(`operations: [{path: "/{a}/*"}, {path: "/b/{a}/*"}, {path: "/c/{a}/*"}]`), "the path /{a}/* (and 2 more) has"},
		"DeniedPath":       {provider(guarded + `accessControl: {exceptions: [{path: "/{a}/*", methods: ["*"]}]}`), "the path /{a}/* has"},
		"Budget":           {proxy(`globalPolicies: [{name: api-key-auth}, {name: token-based-ratelimit}]`), "Accept-Encoding"},
		"DefaultIdle":      {provider(guarded + `resilience: {timeout: 5m}`), ""},
		"Stream":           {provider(guarded + `resilience: {timeout: 0s}`), ""},
		"ChosenIdle":       {api(`resilience: {idleTimeout: 1s}, operations: [{resilience: {timeout: 1h}}]`), ""},
		"IdleOfOperation":  {api(`resilience: {timeout: 1h}, operations: [{resilience: {idleTimeout: 1h}}]`), ""},
		"OperationTimeout": {api(`operations: [{}, {resilience: {timeout: 1h}}]`), "operations[1].resilience.timeout"},
		"AgentTimeout":     {agent(`a2a: {operationConfigs: {operations: [{resilience: {timeout: 1h}}]}}`), "operations[0].resilience.timeout"},
	} {
		wantNote(t, name, Of(tc.spec), tc.want)
	}
}

func TestBesideAnother(t *testing.T) {
	const behind = guarded + `provider: {id: SECRET}`
	pooled := api(`upstream: {main: {ref: a}}, upstreamDefinitions: [{name: a, upstreams: [{url: "http://b:443"}]}]`)
	for name, tc := range map[string]struct {
		spec, other gateway.AnySpec
		want        string
	}{
		"DefaultPorts":        {calling("https://b"), calling("http://b"), ""},
		"ThroughDefinition":   {calling("https://b"), pooled, "without TLS"},
		"OwnCluster":          {calling("http://b:443"), api(`upstream: {main: {ref: a}}, upstreamDefinitions: [{name: a, tls: {identity: i}, upstreams: [{url: "https://b"}]}]`), ""},
		"SandboxCluster":      {calling("https://b:1"), api(`upstream: {sandbox: {url: "http://b:1"}}`), ""},
		"UndeployedRival":     {calling("https://b:1"), api(`deploymentState: undeployed, upstream: {main: {url: "http://b:1"}}`), ""},
		"WildcardHost":        {provider(guarded + `vhost: "*.example.org:8443"`), api(`vhosts: {main: "*"}`), "vhost covers"},
		"SandboxHost":         {api(``), api(`upstream: {sandbox: {}}, vhosts: {sandbox: api.example.org}`), "names no host"},
		"DefaultHost":         {api(``), api(`vhosts: {main: api.example.org, sandbox: "sandbox-*"}`), ""},
		"WildcardWithoutPort": {api(``), api(`vhosts: {main: "*.example.org"}`), ""},
		"OtherHost":           {api(``), api(`vhosts: {main: b.example.org}`), ""},
		"AllNameTheHost":      {provider(guarded + `vhost: api.example.org`), api(`vhosts: {main: api.example.org}`), ""},
		"InnerProvider":       {proxy(behind + `, vhost: api.example.org`), provider(guarded), ""},
		"UnlimitedProvider":   {proxy(behind), provider(guarded + `resilience: {timeout: 0s}`), "does not inherit"},
		"QuickProvider":       {proxy(behind), provider(guarded + `resilience: {timeout: 60s, idleTimeout: 1h}`), ""},
		"ChosenTimeout":       {proxy(behind + `, resilience: {timeout: 5s}`), provider(guarded + `resilience: {timeout: 1h, idleTimeout: 1h}`), ""},
		"IdleOfProxy":         {proxy(behind + `, resilience: {timeout: 0s}`), provider(guarded + `resilience: {timeout: 1h, idleTimeout: 1h}`), "does not inherit"},
		"Restart":             {pooled, provider(guarded), AfterRestart},
		"NewerGateway":        {pooled, agent(``), ""},
	} {
		id := routing.ID{Kind: kindOf(tc.spec), Handle: "own"}
		g := Gateway{InvocationURL: "https://API.example.org:8443/v1", Specs: map[routing.ID]gateway.AnySpec{id: tc.spec, {Kind: kindOf(tc.other), Handle: "SECRET"}: tc.other}}
		wantNote(t, name, g.Notes()[id], tc.want)
	}
}
