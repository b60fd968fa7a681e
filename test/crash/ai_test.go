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

package crash

import (
	"net/http"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

func aiJourneys() []journey {
	common := gatewayv1alpha1.ArtifactParameters{DisplayName: "One", Version: "v1.0", Context: new("/one")}
	backend := gatewayv1alpha1.AuthenticatedUpstream{
		Upstream: gatewayv1alpha1.Upstream{URL: new("https://one.example.org")},
		Auth:     &gatewayv1alpha1.Auth{Header: "Authorization", ValueSecretRef: &gatewayv1alpha1.SecretKeyReference{Name: tokenSecret, Key: "token"}},
	}
	undeployedMCP := func(c *scene) []resource.ModernManaged {
		p := gatewayv1alpha1.McpParameters{ArtifactParameters: common, Upstream: backend}
		p.DeploymentState = new(gatewayv1alpha1.DeploymentStateUndeployed)
		return []resource.ModernManaged{&gatewayv1alpha1.Mcp{ObjectMeta: c.named(theName), Spec: *(&gatewayv1alpha1.McpSpec{ManagedResourceSpec: managed(), ForProvider: p}).DeepCopy()}}
	}
	agent := func(c *scene) []resource.ModernManaged {
		p := gatewayv1alpha1.AgentParameters{ArtifactParameters: common, Upstream: backend, A2A: gatewayv1alpha1.A2A{ProtocolVersion: "1.0"}}
		p.A2A.OperationConfigs.Transports = []gatewayv1alpha1.A2ATransport{{ProtocolBinding: "JSONRPC"}}
		return []resource.ModernManaged{&gatewayv1alpha1.Agent{ObjectMeta: c.named(theName), Spec: *(&gatewayv1alpha1.AgentSpec{ManagedResourceSpec: managed(), ForProvider: p}).DeepCopy()}}
	}
	graphQL := func(c *scene) []resource.ModernManaged {
		p := gatewayv1alpha1.GraphQLApiParameters{DisplayName: theName, Version: "v1", Context: "/one"}
		p.Upstream.Main.URL = "http://backend.example.org/graphql"
		return []resource.ModernManaged{&gatewayv1alpha1.GraphQLApi{ObjectMeta: c.named(theName), Spec: gatewayv1alpha1.GraphQLApiSpec{ManagedResourceSpec: managed(), ForProvider: p}}}
	}
	chain := func(c *scene) []resource.ModernManaged {
		template, provider, proxy := &gatewayv1alpha1.LlmProviderTemplate{}, &gatewayv1alpha1.LlmProvider{}, &gatewayv1alpha1.LlmProxy{}
		template.ObjectMeta, provider.ObjectMeta, proxy.ObjectMeta = c.named(theName), c.named(theName), c.named(theName)
		template.Spec.ManagedResourceSpec, provider.Spec.ManagedResourceSpec, proxy.Spec.ManagedResourceSpec = managed(), managed(), managed()
		template.Spec.ForProvider.DisplayName = "One"
		provider.Spec.ForProvider = gatewayv1alpha1.LlmProviderParameters{
			ArtifactParameters: common, Upstream: backend, TemplateRef: &gatewayv1alpha1.Reference{Name: theName},
			AccessControl: gatewayv1alpha1.LlmAccessControl{Mode: gatewayv1alpha1.AccessModeAllowAll},
		}
		proxy.Spec.ForProvider = gatewayv1alpha1.LlmProxyParameters{
			ArtifactParameters: common, Provider: gatewayv1alpha1.LlmProxyProvider{IDRef: &gatewayv1alpha1.Reference{Name: theName}},
		}
		proxy.Spec.ForProvider.Context = new("/proxy")
		return []resource.ModernManaged{template, provider.DeepCopy(), proxy.DeepCopy()}
	}
	editTemplate := func(c *scene) {
		c.gw.ResetJournal()
		framework.Edit(c.t, c.kube, &gatewayv1alpha1.LlmProviderTemplate{ObjectMeta: c.named(theName)}, func(t *gatewayv1alpha1.LlmProviderTemplate) {
			t.Spec.ForProvider.TotalTokens = &gatewayv1alpha1.ExtractionIdentifier{Location: "payload", Identifier: "$.all"}
		})
	}
	return []journey{
		{name: "McpCreateUndeployed", about: undeployedMCP, anyGeneration: true, invariant: mcpNeverLive, settled: func(c *scene) error {
			if a, _ := c.gw.Artifact(emulator.MCPProxies, theName); a.Deployed || a.Credentials["upstream.auth"] != firstToken {
				return errors.Errorf("the gateway has %+v", a)
			}
			return c.converged()
		}},
		{
			name: "AgentCreate", about: agent, anyGeneration: true, there: func(c *scene) { c.gw.SetVersion(emulator.Version20260924) },
			invariant: func(c *scene) error { return c.gw.CanRestart() },
			settled: func(c *scene) error {
				if a := c.gw.Call(emulator.Call{Method: http.MethodPost, Path: "/one"}); a.UpstreamHeader.Get("Authorization") != firstToken {
					return errors.Errorf("a call gets %+v", a)
				}
				return c.converged()
			},
		},
		{
			name: "GraphQLCreate", about: graphQL, anyGeneration: true, there: func(c *scene) { c.gw.SetVersion(emulator.Version2026100) },
			invariant: func(c *scene) error { return c.gw.CanRestart() },
			settled: func(c *scene) error {
				if a := c.gw.Call(emulator.Call{Method: http.MethodPost, Path: "/one"}); a.Status != http.StatusOK {
					return errors.Errorf("a query gets %+v", a)
				}
				return c.converged()
			},
		},
		{name: "TemplateEdit", about: chain, anyGeneration: true, act: editTemplate, invariant: func(c *scene) error { return c.gw.CanRestart() }, settled: func(c *scene) error {
			return all(c.rebuiltOnce(emulator.LLMProviders), c.rebuiltOnce(emulator.LLMProxies), c.converged())
		}},
	}
}

func mcpNeverLive(c *scene) error {
	if a, _ := c.gw.Artifact(emulator.MCPProxies, theName); a.CredentialWasLive {
		return errors.New("the credential of an undeployed MCP proxy was live")
	}
	return nil
}

func (c *scene) rebuiltOnce(kind emulator.Kind) error {
	updates := 0
	for _, r := range c.gw.Requests(emulator.Match{Method: http.MethodPut, Kind: kind}) {
		if r.Committed {
			updates++
		}
	}
	// An update that the gateway carries out after the next process has read the object is repeated.
	if a, _ := c.gw.Artifact(kind, theName); a.Outdated || updates != 1 && (updates != 2 || !c.firstKill.late) {
		return errors.Errorf("%s: %d updates; outdated: %t", kind, updates, a.Outdated)
	}
	return nil
}
