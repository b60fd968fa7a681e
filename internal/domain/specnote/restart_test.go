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
	"os"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// test/conformance holds the common cases to the real gateways.
func TestOfRestart(t *testing.T) {
	const unused = `upstreamDefinitions: [{name: a, upstreams: [{url: '{{ secret "SECRET" }}'}]}]`
	for name, tc := range map[string]struct {
		spec gateway.AnySpec
		want string
	}{
		"URL":                {calling(`{{ secret "SECRET" }}`), "upstream.main.url has a template expression"},
		"QueryInExpression":  {calling(`http://b/{{ env "A" | default "?a" }}`), "upstream.main.url has"},
		"ExpressionInQuery":  {calling(`http://b?a={{ env "A" }}`), ""},
		"VariableOfFlux":     {calling(`http://${HOST}`), ""},
		"GraphQLSandbox":     {graphQL(`upstream: {sandbox: {url: '{{ env "A" }}'}}`), "upstream.sandbox.url has"},
		"VersionAlone":       {api(`context: /a, version: '{{ env "A" }}'`), ""},
		"UnusedSandboxHost":  {api(`vhosts: {sandbox: '{{ env "A" }}'}`), ""},
		"SandboxHost":        {api(`upstream: {sandbox: {}}, vhosts: {sandbox: '{{ env "A" }}'}`), "vhosts.sandbox has"},
		"UnusedBasePath":     {api(`upstreamDefinitions: [{name: a, basePath: '{{ env "A" }}', upstreams: [{}]}]`), ""},
		"UnusedDefinition":   {api(unused), "upstreamDefinitions[0].upstreams[0].url has"},
		"AgentIgnoresUnused": {agent(unused), ""},
		"AgentsDefinition":   {agent(`upstream: {ref: a}, ` + unused), "upstreamDefinitions[0].upstreams[0].url has"},
		"AgentsPrefix":       {agent(`a2a: {operationConfigs: {transports: [{pathPrefix: '{{ env "A" }}'}]}}`), "a path of the spec has"},
		"ContextOfProvider":  {provider(`context: '/{{ env "A" }}'`), "each LLM proxy"},
		"ManyOperations":     {api(`operations: [{path: /a}, {path: '/{{ env "A" }}'}, {path: '/b{{ env "A" }}'}]`), "operations[1] (and 1 more) has"},
	} {
		wantNote(t, name, OfRestart(tc.spec, false), tc.want)
	}
	if got := OfRestart(api(unused), true); len(got) != 2 {
		t.Errorf("without its expression the spec still fails on gateway 1.2.0, so want two notes, got %q", got)
	}
}

func TestExampleOfExpressionsSurvivesRestart(t *testing.T) {
	var example struct {
		Spec struct{ ForProvider gateway.RestAPISpec }
	}
	text, err := os.ReadFile("../../../examples/restapi/template.yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &example)
	}
	if spec := example.Spec.ForProvider; err != nil || spec.Upstream.Main.URL == "" || len(OfRestart(spec, true)) > 0 {
		t.Errorf("got %q, %v", OfRestart(spec, true), err)
	}
}
