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

package doctor

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// checkStartup finds the writes that a gateway allows, and after which it or its upgrade cannot start.
func checkStartup(out findings, f *facts) {
	checkSecrets(out, f)
	llmProviders, llmProxies := gateway.Only[gateway.LLMProviderSpec](f.Artifacts), gateway.Only[gateway.LLMProxySpec](f.Artifacts)
	if out.needs(f, "the templates of LLM providers", gateway.KindLLMProviderTemplate, gateway.KindLLMProvider) {
		templates := dependencies{kind: gateway.KindLLMProviderTemplate, exist: sets.New[string]()}
		for _, t := range f.Templates {
			templates.exist.Insert(strings.ToLower(t.Metadata.Name))
		}
		for _, p := range llmProviders {
			// A built-in template counts too: gateway 1.2.0 fails before it restores one.
			templates.use(gateway.KindLLMProvider, p.Metadata.Name, p.Spec.Template)
		}
		for _, p := range llmProxies {
			if handle := strings.TrimSpace(p.Spec.InboundTemplate); handle != "" {
				templates.use(gateway.KindLLMProxy, p.Metadata.Name, handle)
			}
		}
		templates.report(out, "template")
	}
	if out.needs(f, "the providers of LLM proxies", gateway.KindLLMProvider, gateway.KindLLMProxy) {
		providers := dependencies{kind: gateway.KindLLMProvider, exist: sets.New[string]()}
		for _, p := range llmProviders {
			providers.exist.Insert(strings.ToLower(p.Metadata.Name))
		}
		for _, p := range llmProxies {
			providers.use(gateway.KindLLMProxy, p.Metadata.Name, p.Spec.NeededProviders()...)
		}
		providers.report(out, "LLM provider")
	}
	out.group(Warning, "objects with an auth of the type other and no policy, with which a gateway after 1.2.0 may not start",
		"Before you upgrade the gateway, change the type to none, or for an MCP proxy to api-key.",
		slices.Concat(withBareOther(gateway.Only[gateway.MCPSpec](f.Artifacts)), withBareOther(llmProviders), withBareOther(llmProxies)))
}

func withBareOther[S gateway.ArtifactSpec[S]](artifacts []gateway.Artifact[S]) (found []Object) {
	for _, a := range artifacts {
		if slices.ContainsFunc(slices.Collect(maps.Values(gateway.Auths(a.Spec))), (*gateway.Auth).IsBareOther) {
			found = append(found, Object{Kind: gateway.KindOf[S](), Name: a.Metadata.Name})
		}
	}
	return found
}

func checkSecrets(out findings, f *facts) {
	if f.secretsErr != nil {
		out.refused("missing secrets", f.secretsErr)
		return
	}
	secrets := dependencies{kind: gateway.KindManagedSecret, exist: sets.New[string]()}
	for _, s := range f.secrets {
		secrets.exist.Insert(strings.ToLower(s.Name))
	}
	var hiding []Object
	for _, d := range f.documents {
		handles, computed, hidden := translate.SecretsOf(d)
		secrets.use(d.Kind, d.Metadata.Name, handles...)
		if computed {
			secrets.computed = append(secrets.computed, Object{Kind: d.Kind, Name: d.Metadata.Name})
		}
		if hidden {
			hiding = append(hiding, Object{Kind: d.Kind, Name: d.Metadata.Name})
		}
	}
	secrets.report(out, "secret")
	if len(hiding) > 0 {
		out.skip("a secret that auth.value of these objects may name", "the gateway hides that field", hiding)
	}
}

// dependencies collects the users of objects of one kind.
type dependencies struct {
	kind gateway.Kind
	// exist has the handles in lower case, since SQL Server ignores case.
	exist sets.Set[string]
	// broken are the users of missing objects, and computed those that name an object by an expression.
	broken, computed []Object
}

func (d *dependencies) use(kind gateway.Kind, user string, handles ...string) {
	for _, handle := range handles {
		switch {
		case strings.Contains(handle, translate.ExpressionStart):
			d.computed = append(d.computed, Object{Kind: kind, Name: user})
		case !d.exist.Has(strings.ToLower(handle)):
			d.broken = append(d.broken, Object{Kind: kind, Name: user, Parent: string(d.kind) + "/" + handle})
		}
	}
}

func (d *dependencies) report(out findings, noun string) {
	out.group(Error, "objects that use a missing "+noun+", so that the gateway's next start fails",
		"Before the gateway restarts, create the "+noun+" again under its handle, or change or delete its users.", d.broken)
	if len(d.computed) > 0 {
		out.skip("the "+noun+" that these objects name by an expression", "only the gateway can evaluate it", d.computed)
	}
}
