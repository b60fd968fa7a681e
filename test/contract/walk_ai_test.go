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

package contract

import (
	"maps"
	"regexp"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

var aiSpecimens = []specimen{
	{"Mcp", "Full", `
adoptionPolicy: Never
managementPolicies: ["*"]
providerConfigRef: {kind: ProviderConfig, name: gateway}
forProvider:
  displayName: NAME
  version: v1.0
  context: /NAME
  specVersion: "2025-06-18"
  upstream: {url: "http://a.example.org"}
  tools: [{name: a, title: A, description: b, inputSchema: "{}", outputSchema: "{}"}]
  resources: [{uri: "file:///a", name: a, title: A, description: b, mimeType: text/plain, size: 1}]
  prompts: [{name: a, title: A, description: b, arguments: [{name: c, title: C, description: d, required: true}]}]
`},
	{"Agent", "Full", `
adoptionPolicy: Never
managementPolicies: ["*"]
providerConfigRef: {kind: ProviderConfig, name: gateway}
forProvider:
  displayName: NAME
  version: v1.0
  context: /NAME
  upstream: {url: "http://a.example.org"}
  a2a:
    protocolVersion: "1.0"
    operationConfigs:
      transports: [{protocolBinding: JSONRPC, pathPrefix: /rpc}]
      operations: [{name: GetTask}]
    agentCard:
      public: {mode: passthrough, path: /card, rewriteUrls: true}
      protected: {mode: managed, content: {name: a}, signing: {enabled: false}}
`},
	{"GraphQLApi", "Full", `
adoptionPolicy: Never
managementPolicies: ["*"]
providerConfigRef: {kind: ProviderConfig, name: gateway}
forProvider:
  displayName: NAME
  version: v1.0
  context: /NAME
  upstream:
    main: {url: "http://a.example.org/graphql", hostRewrite: manual}
    sandbox: {url: "http://b.example.org/graphql", hostRewrite: auto}
  subscriptionPlans: [Gold]
`},
	{"LlmProvider", "Full", `
adoptionPolicy: Never
managementPolicies: ["*"]
providerConfigRef: {kind: ProviderConfig, name: gateway}
forProvider:
  displayName: NAME
  version: v1.0
  context: /NAME
  vhost: ai.example.com
  template: openai
  upstream:
    url: http://a.example.org
    auth: {type: api-key, header: Authorization, valuePrefix: "Bearer ", valueSecretRef: {name: NAME-token, key: token}}
  accessControl: {mode: deny_all, exceptions: [{path: /chat, methods: [POST]}]}
  operationPolicies: [{name: rate, version: v1, executionCondition: "true", paths: [{path: /chat, methods: [POST], params: {a: 1}}]}]
  deploymentState: deployed
  labels: {team: a}
  annotations: {note: b}
`},
	{"LlmProxy", "Full", `
adoptionPolicy: Never
managementPolicies: ["*"]
providerConfigRef: {kind: ProviderConfig, name: gateway}
forProvider:
  displayName: NAME
  version: v1.0
  context: /NAME
  provider: {id: vendor, auth: {type: api-key, header: X-API-Key, valueSecretRef: {name: NAME-token, key: token}}}
  additionalProviders: [{id: vendor, as: again, transformer: {type: log, version: v1, params: {model: a}}}]
`},
}

// walkedElsewhere matches the kinds and fields whose Go type is walked in another kind or field.
var walkedElsewhere = regexp.MustCompile(`^(Mcp|LlmProvider|LlmProxy) forProvider\.(resilience|upstreamDefinitions|globalPolicies|policies|\w+(\.id)?Selector)\b` +
	`|^(Mcp|LlmProxy) forProvider\.(version|vhost|deploymentState|labels|annotations|upstream|operationPolicies|provider\.transformer|additionalProviders\[\]\.auth)\b` +
	`|^GraphQLApi forProvider\.(deploymentState|labels|annotations|policies)\b` +
	`|^Agent forProvider\.(context|vhost|deploymentState|labels|annotations|upstream|upstreamDefinitions|(a2a\..*\.)?(policies|resilience))\b` +
	`|^SubscriptionPlan forProvider\.conditions\b` + // No walked gateway has them: see the plan's limits_test.go.
	`|[fF]aultPolicies\[\]` +
	`|^Llm(Provider|Proxy) .*\.(templateRef|idRef|apiKeyRef|valueManagedSecretRef)\.name$`)

// aiCollectionOf returns the collection of an Mcp, Agent, GraphQLApi, LlmProvider or LlmProxy.
func aiCollectionOf(o resource.Object) emulator.Kind {
	switch o.(type) {
	case *gatewayv1alpha1.Mcp:
		return emulator.MCPProxies
	case *gatewayv1alpha1.Agent:
		return emulator.Agents
	case *gatewayv1alpha1.GraphQLApi:
		return emulator.GraphQLAPIs
	case *gatewayv1alpha1.LlmProvider:
		return emulator.LLMProviders
	default:
		return emulator.LLMProxies
	}
}

// aiArtifact returns an artifact without the annotations that the provider sets.
func (w *walker) aiArtifact(o resource.Object) emulator.Artifact {
	a, _ := w.gw.Artifact(aiCollectionOf(o), externalName(o))
	delete(a.Annotations, gatewayv1alpha1.AnnotationOwner)
	delete(a.Annotations, gatewayv1alpha1.AnnotationInputs)
	return a
}

// aiParameters leaves out the fields with references, which the gateway has in another form.
func (w *walker) aiParameters() map[string]any {
	a := w.aiArtifact(w.object)
	out := maps.Clone(a.Stored)
	out["labels"], out["annotations"] = dig(a.Document, []any{"metadata", "labels"}), a.Annotations
	for _, field := range []string{"upstream", "provider", "additionalProviders"} {
		delete(out, field)
	}
	return out
}

func (w *walker) aiState(o resource.Object) []any {
	a := w.aiArtifact(o)
	return []any{a.Handle, a.Rendered, a.Annotations, dig(a.Document, []any{"metadata", "labels"}), a.Deployed, a.CreatedAt}
}
