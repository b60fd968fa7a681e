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
	"fmt"
	"net/http"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

const backend, revisionHeader = "http://backend.example.com", "X-Revision"

// A parent is a REST API or an LLM provider that asks for one kind of credential.
type parent struct {
	gateway.APIKeyParent

	asksFor life.Kind
	routes  int
	// revision counts the edits. A policy sends it to the backend.
	revision int
	// The first consumer gets no changes, so that there always is a credential to call the routes with.
	consumers []*consumer
}

func (w *world) newParent(kind gateway.Kind, asksFor life.Kind, routes int) *parent {
	return &parent{APIKeyParent: gateway.APIKeyParent{Kind: kind, Handle: w.newName(w.prefix)}, asksFor: asksFor, routes: routes}
}

func pathOf(route int) string { return fmt.Sprint("/route-", route) }

func (p *parent) call(route int, credential string) emulator.Call {
	c := emulator.Call{Path: "/" + p.Handle + pathOf(route), Header: http.Header{}}
	c.Header.Set(p.asksFor.Header(), credential)
	return c
}

func (p *parent) policies() []v1alpha1.Policy {
	params := fmt.Appendf(nil, `{"request":{"headers":[{"name":%q,"value":"%d"}]}}`, revisionHeader, p.revision)
	return []v1alpha1.Policy{p.asksFor.Policy(), {Name: "set-headers", Version: new("v1"), Params: &runtime.RawExtension{Raw: params}}}
}

func (p *parent) restAPI() v1alpha1.RestApiParameters {
	spec := v1alpha1.RestApiParameters{DisplayName: p.Handle, Version: "v1.0", Context: "/" + p.Handle, Policies: p.policies()}
	spec.Upstream.Main.URL = new(backend)
	for route := range p.routes {
		spec.Operations = append(spec.Operations, v1alpha1.Operation{Method: new(v1alpha1.HTTPMethod(http.MethodGet)), Path: new(pathOf(route))})
	}
	return spec
}

// llmProvider has its policies in the one field that gateway 1.1.0 knows too.
func (p *parent) llmProvider() v1alpha1.LlmProviderParameters {
	spec := v1alpha1.LlmProviderParameters{Template: "openai"}
	spec.DisplayName, spec.Version, spec.Context = p.Handle, "v1.0", new("/"+p.Handle)
	spec.Upstream.URL, spec.AccessControl.Mode = new(backend), "allow_all"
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
	return &v1alpha1.RestApi{ObjectMeta: name, Spec: v1alpha1.RestApiSpec{ForProvider: p.restAPI()}}
}

func (w *world) edit(p *parent) {
	before := p.manifest()
	p.revision++
	w.must(w.kube.Patch(w.ctx, p.manifest(), client.MergeFrom(before)))
}
