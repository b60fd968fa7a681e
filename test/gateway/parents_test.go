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

package gateway

import (
	"cmp"
	"fmt"
	"net/http"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

const revisionHeader = "X-Revision"

// A parent is a REST API, an MCP proxy, a GraphQL API or an LLM provider that asks for one kind of credential.
type parent struct {
	gateway.APIKeyParent

	asksFor life.Kind
	routes  int
	// revision counts the edits. A policy sends it to the backend and to the caller.
	revision int
	// suffix ends the context and the header. awaits names a Secret that the spec needs.
	suffix, awaits string
	// former is the handle before a rename, which the context keeps.
	former string
	// The first consumer gets no changes, so that there always is a credential to call the routes with.
	consumers []*consumer
}

func (w *world) newParent(kind gateway.Kind, asksFor life.Kind, routes int) *parent {
	if w.sellsMCP && kind == gateway.KindRestAPI && asksFor == life.Subscriptions {
		kind = gateway.KindMCP
	}
	return &parent{APIKeyParent: gateway.APIKeyParent{Kind: kind, Handle: w.newName(w.prefix)}, asksFor: asksFor, routes: routes}
}

func pathOf(route int) string { return fmt.Sprint("/route-", route) }

func (p *parent) invocation() v1alpha1.Invocation {
	return v1alpha1.Invocation{Path: "/" + cmp.Or(p.former, p.Handle) + p.suffix, Header: p.asksFor.Header() + p.suffix}
}

func (p *parent) call(route int, credential string) emulator.Call {
	c := emulator.Call{Path: p.invocation().Path + pathOf(route), Header: http.Header{}}
	if p.Kind == gateway.KindGraphQLAPI {
		c.Method, c.Path = http.MethodPost, p.invocation().Path
	}
	if p.Kind == gateway.KindMCP {
		c.Method, c.Path = http.MethodPost, p.invocation().Path+"/mcp"
	}
	c.Header.Set(p.invocation().Header, credential)
	return c
}

func (p *parent) policies() []v1alpha1.Policy {
	params := fmt.Appendf(nil, `{"request":{"headers":[{"name":%q,"value":"%d"}]},"response":{"headers":[{"name":%[1]q,"value":"%[2]d"}]}}`, revisionHeader, p.revision)
	policies := []v1alpha1.Policy{p.asksFor.Policy(p.invocation().Header), {Name: "set-headers", Version: new("v1"), Params: &runtime.RawExtension{Raw: params}}}
	if p.awaits != "" {
		policies = append(policies, life.AwaitSecret(p.awaits))
	}
	return policies
}

func (p *parent) restAPI() v1alpha1.RestApiParameters {
	spec := v1alpha1.RestApiParameters{DisplayName: p.Handle, Version: "v1.0", Context: p.invocation().Path, Policies: p.policies()}
	spec.Upstream.Main.URL = new(backend())
	for route := range p.routes {
		spec.Operations = append(spec.Operations, v1alpha1.Operation{Method: new(v1alpha1.HTTPMethod(http.MethodGet)), Path: new(pathOf(route))})
	}
	return spec
}

// llmProvider has its policies in the one field that gateway 1.1.0 knows too.
func (p *parent) llmProvider() v1alpha1.LlmProviderParameters {
	spec := v1alpha1.LlmProviderParameters{Template: "openai"}
	spec.DisplayName, spec.Version, spec.Context = p.Handle, "v1.0", new(p.invocation().Path)
	spec.Upstream.URL, spec.AccessControl.Mode = new(backend()), "allow_all"
	for _, policy := range p.policies() {
		byPath := v1alpha1.PathPolicy{Name: policy.Name, Version: policy.Version}
		for route := range p.routes {
			path := v1alpha1.PolicyPath{Params: policy.Params}
			path.Path, path.Methods = pathOf(route), []v1alpha1.RouteMethod{http.MethodGet}
			byPath.Paths = append(byPath.Paths, path)
		}
		spec.Policies = append(spec.Policies, byPath)
	}
	return spec
}

func (p *parent) manifest() v1alpha1.Managed {
	name := metav1.ObjectMeta{Namespace: namespace, Name: p.Handle}
	if p.Kind == gateway.KindLLMProvider {
		return &v1alpha1.LlmProvider{ObjectMeta: name, Spec: v1alpha1.LlmProviderSpec{ForProvider: p.llmProvider()}}
	}
	if p.Kind == gateway.KindGraphQLAPI {
		return &v1alpha1.GraphQLApi{ObjectMeta: name, Spec: v1alpha1.GraphQLApiSpec{ForProvider: p.graphQLAPI()}}
	}
	if p.Kind == gateway.KindMCP {
		return &v1alpha1.Mcp{ObjectMeta: name, Spec: v1alpha1.McpSpec{ForProvider: p.mcp()}}
	}
	return &v1alpha1.RestApi{ObjectMeta: name, Spec: v1alpha1.RestApiSpec{ForProvider: p.restAPI()}}
}

func (w *world) edit(p *parent) {
	before := p.manifest()
	p.revision++
	framework.Must(w.t, w.kube.Patch(w.ctx, p.manifest(), client.MergeFrom(before)))
}

// moveParents commits a new context and header for each parent, beside a Secret that does not exist. The consumers'
// Secrets must work meanwhile, and follow once a second commit does without that Secret.
func (w *world) moveParents() {
	for _, p := range w.managed {
		before := p.manifest()
		p.suffix, p.awaits = "-moved", "backend"
		framework.Must(w.t, w.kube.Patch(w.ctx, p.manifest(), client.MergeFrom(before)))
		w.await(func() error {
			o := p.manifest()
			if w.read(p.Handle, o); o.GetCondition(v1alpha1.TypeApplied).Status != corev1.ConditionFalse {
				return fmt.Errorf("%s does not wait for its Secret", p)
			}
			return nil
		})
		for _, c := range p.consumers {
			w.editConsumer(c, func(o resource.ModernManaged) { c.Invoke(o, p.invocation()) })
			w.rotate(c) // The new value shows that the provider has written the Secret since.
		}
	}
	for _, p := range w.managed {
		for _, c := range p.consumers {
			w.await(func() error { return w.unsettled(c) })
		}
	}
	routers := w.settledRouters()
	for _, p := range w.managed {
		for _, r := range routers {
			framework.Must(w.t, w.checkSecretsWork(r, p))
		}
		before := p.manifest()
		p.awaits = ""
		framework.Must(w.t, w.kube.Patch(w.ctx, p.manifest(), client.MergeFrom(before)))
		for _, c := range p.consumers {
			w.await(func() error {
				if string(w.secretOf(c).Data["header"]) != p.invocation().Header {
					return fmt.Errorf("the Secret of %s lacks the new header", c.name)
				}
				return nil
			})
		}
	}
}
