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

package export

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func byHandle(handle, owner string, status *gateway.ResourceStatus) candidate {
	c := candidate{id: handle, externalName: handle, title: strconv.Quote(handle), name: handle, owner: owner}
	if status != nil {
		c.created = status.CreatedAt
	}
	return c
}

func artifactCandidate[S gateway.ArtifactSpec[S]](a *gateway.Artifact[S]) candidate {
	return byHandle(a.Metadata.Name, a.Metadata.Annotations[v1alpha1.AnnotationOwner], a.Status)
}

// artifacts returns a candidate for each artifact of a kind.
func artifacts[S gateway.ArtifactSpec[S]](e *exporter, build func(*draft, *gateway.Artifact[S]) error) (all []candidate) {
	for _, a := range gateway.Only[S](e.objects.Artifacts) {
		c := artifactCandidate(&a)
		c.unwanted = e.options.api != "" && (gateway.KindOf[S]() != gateway.KindRestAPI || c.id != e.options.api)
		c.unwanted = c.unwanted || gateway.ServesOnlyModels(a.Spec) // See reportLeftOut.
		if api := (gateway.APIKeyParent{Kind: gateway.KindOf[S](), Handle: c.id}); e.softDeleted[api] {
			c.partOf = fmt.Sprintf("the deleted resource %s, and is soft-deleted; %s", c.owner, remedy.RestoreSoftDeleted(api))
		}
		c.build = func(d *draft) error {
			// The provider does not compare these annotations while it only observes.
			a.Metadata.Annotations = maps.Clone(a.Metadata.Annotations)
			delete(a.Metadata.Annotations, v1alpha1.AnnotationInputs)
			delete(a.Metadata.Annotations, v1alpha1.AnnotationFields)
			delete(a.Metadata.Annotations, v1alpha1.AnnotationOwner)
			// The mark of a soft delete outlasts a deployment by hand.
			delete(a.Metadata.Annotations, v1alpha1.AnnotationSoftDeleted)
			delete(a.Metadata.Annotations, v1alpha1.AnnotationFormerAddress)
			d.lacks(a.Unknown)
			if translate.IsPrivateHost(a.Spec.Summary().Vhost) {
				d.needf("the provider has moved the object to a host that no caller can reach; put its real host into the manifest, or remove the host")
			}
			return cmp.Or(build(d, &a), e.checkExpressions(d))
		}
		all = append(all, c)
	}
	return all
}

// partOfSoftDeleted returns partOf for the subscriptions and keys of a parent. Those of a soft-deleted API get no
// manifests, because their resources could not become Ready.
func (e *exporter) partOfSoftDeleted(parent gateway.APIKeyParent) string {
	if !e.softDeleted[parent] {
		return ""
	}
	return fmt.Sprintf("the soft-deleted %s %q", parent.Kind, parent.Handle)
}

// checkExpressions reads the manifest, in which references to Secrets have replaced the provider's own expressions.
func (e *exporter) checkExpressions(d *draft) error {
	if !e.options.expressionsDenied {
		return nil
	}
	var mg struct {
		Spec struct {
			ForProvider map[string]json.RawMessage `json:"forProvider"`
		} `json:"spec"`
	}
	raw, err := json.Marshal(d.resource)
	if err = cmp.Or(err, json.Unmarshal(raw, &mg)); err != nil {
		return err
	}
	// The gateway does not render metadata.
	delete(mg.Spec.ForProvider, "labels")
	delete(mg.Spec.ForProvider, "annotations")
	path, err := translate.Expression(mg.Spec.ForProvider)
	if path != "" {
		d.needf("%s has a template expression, which the provider config denies; remove it, or set spec.templateExpressions of the provider config to Allow", path)
	}
	return err
}

func (e *exporter) apis() []candidate {
	planIDs := map[v1alpha1.PlanName]string{}
	for _, p := range e.objects.Plans {
		planIDs[v1alpha1.PlanName(p.PlanName)] = p.ID
	}
	return artifacts(e, func(d *draft, api *gateway.RestAPI) (err error) {
		mg := &v1alpha1.RestApi{}
		p := &mg.Spec.ForProvider
		d.resource = mg
		if *p, err = translate.RestAPIParameters(api); err != nil {
			return err
		}
		offered := slices.Compact(slices.Sorted(slices.Values(p.SubscriptionPlans)))
		p.SubscriptionPlans = nil
		for _, name := range offered {
			if ref := e.reference(gateway.KindSubscriptionPlan, planIDs[name]); ref != nil {
				p.SubscriptionPlanRefs = append(p.SubscriptionPlanRefs, *ref)
			} else {
				p.SubscriptionPlans = append(p.SubscriptionPlans, name)
			}
		}
		body, err := translate.RestAPI(api.Metadata.Name, *p, api.Spec.SubscriptionPlans, "")
		return cmp.Or(err, d.compared(translate.DiffRestAPI(body, api, false)), linkCertificates(e, d, p), removeSecrets(d, p))
	})
}

func (e *exporter) mcps() []candidate {
	return artifacts(e, func(d *draft, proxy *gateway.MCP) (err error) {
		mg := &v1alpha1.Mcp{}
		p := &mg.Spec.ForProvider
		d.resource = mg
		if *p, err = translate.MCPParameters(proxy); err != nil {
			return err
		}
		d.nameCredential(p.Upstream.Auth, "upstream")
		d.dropTLS(p.UpstreamDefinitions)
		body, err := translate.MCP(proxy.Metadata.Name, *p, "")
		return cmp.Or(err, d.compared(translate.DiffMCP(body, proxy)), removeSecrets(d, p))
	})
}

func (e *exporter) templates() (all []candidate) {
	for _, t := range e.objects.Templates {
		if translate.IsBuiltInTemplate(t.Metadata.Name, &t) {
			continue // Every gateway has it.
		}
		c := byHandle(t.Metadata.Name, t.Metadata.Annotations[v1alpha1.AnnotationOwner], t.Status)
		c.build = func(d *draft) error {
			t.Metadata.Annotations = maps.Clone(t.Metadata.Annotations)
			delete(t.Metadata.Annotations, v1alpha1.AnnotationFields)
			delete(t.Metadata.Annotations, v1alpha1.AnnotationOwner)
			d.lacks(t.Unknown)
			p, err := translate.LLMProviderTemplateParameters(&t)
			d.resource = &v1alpha1.LlmProviderTemplate{Spec: v1alpha1.LlmProviderTemplateSpec{ForProvider: p}}
			if err != nil {
				return err
			}
			body, err := translate.LLMProviderTemplate(t.Metadata.Name, p, "")
			return cmp.Or(err, d.compared(translate.DiffLLMProviderTemplate(body, &t)), e.checkExpressions(d))
		}
		all = append(all, c)
	}
	return all
}

func (e *exporter) providers() []candidate {
	return artifacts(e, func(d *draft, provider *gateway.LLMProvider) (err error) {
		mg := &v1alpha1.LlmProvider{}
		p := &mg.Spec.ForProvider
		d.resource = mg
		if *p, err = translate.LLMProviderParameters(provider); err != nil {
			return err
		}
		p.Template, p.TemplateRef = e.link(gateway.KindLLMProviderTemplate, p.Template)
		d.nameCredential(p.Upstream.Auth, "upstream")
		d.dropTLS(p.UpstreamDefinitions)
		body, err := translate.LLMProvider(provider.Metadata.Name, *p, provider.Spec.Template, "")
		return cmp.Or(err, d.compared(translate.DiffArtifact(body, provider)), removeSecrets(d, p))
	})
}

func (e *exporter) proxies() []candidate {
	return artifacts(e, func(d *draft, proxy *gateway.LLMProxy) (err error) {
		mg := &v1alpha1.LlmProxy{}
		p := &mg.Spec.ForProvider
		d.resource = mg
		if *p, err = translate.LLMProxyParameters(proxy); err != nil {
			return err
		}
		p.Provider.ID, p.Provider.IDRef = e.link(gateway.KindLLMProvider, p.Provider.ID)
		if auth := p.Provider.Auth; auth != nil {
			d.nameCredential(&auth.Auth, "provider")
		}
		for i := range p.AdditionalProviders {
			more := &p.AdditionalProviders[i]
			more.ID, more.IDRef = e.link(gateway.KindLLMProvider, more.ID)
			if more.Auth != nil {
				d.nameCredential(&more.Auth.Auth, fmt.Sprintf("additional-provider-%d", i+1))
			}
		}
		body, err := translate.LLMProxy(proxy.Metadata.Name, *p, proxy.Spec.ProviderIDs(), "")
		return cmp.Or(err, d.compared(translate.DiffArtifact(body, proxy)), removeSecrets(d, p))
	})
}

// link returns either a reference to the manifest of an object, or the object's handle.
func (e *exporter) link(kind gateway.Kind, handle v1alpha1.LlmHandle) (v1alpha1.LlmHandle, *v1alpha1.Reference) {
	if ref := e.reference(kind, string(handle)); ref != nil {
		return "", ref
	}
	return handle, nil
}
