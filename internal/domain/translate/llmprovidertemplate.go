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

package translate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// LLMProviderTemplate returns the body for a spec. Owner is the value of the owner annotation, if
// any.
func LLMProviderTemplate(handle string, p v1alpha1.LlmProviderTemplateParameters, owner string) (gateway.LLMProviderTemplateWrite, error) {
	spec, err := wireSpec[gateway.LLMProviderTemplateSpec](p)
	return gateway.LLMProviderTemplateWrite{Name: handle, Labels: maps.Clone(p.Labels), Annotations: ownAnnotations(p.Annotations, owner, spec), Spec: spec}, err
}

// KeepGroupAndVersion adds the template's group and version to an update that leaves them out. The
// gateway would take their absence for a change to the defaults, and refuse the update.
func KeepGroupAndVersion(w gateway.LLMProviderTemplateWrite, observed *gateway.LLMProviderTemplate) gateway.LLMProviderTemplateWrite {
	w.Spec.GroupID, w.Spec.Version = cmp.Or(w.Spec.GroupID, observed.Spec.GroupID), cmp.Or(w.Spec.Version, observed.Spec.Version)
	return w
}

// DiffLLMProviderTemplate returns the first few paths in which a template differs from the desired
// one. Values that the gateway fills in are no difference.
func DiffLLMProviderTemplate(desired gateway.LLMProviderTemplateWrite, observed *gateway.LLMProviderTemplate) ([]string, error) {
	return FirstDifferences(LLMProviderTemplateChanges(desired, observed))
}

// LLMProviderTemplateChanges returns all differences of DiffLLMProviderTemplate, with their values.
func LLMProviderTemplateChanges(desired gateway.LLMProviderTemplateWrite, observed *gateway.LLMProviderTemplate) ([]Change, error) {
	desired = KeepGroupAndVersion(desired, observed)
	spec, err := withoutUnknown(desired.Spec, observed.Spec, observed.Metadata)
	if err != nil {
		return nil, err
	}
	if desired.Spec.ManagedBy == "" && spec.ManagedBy == gateway.DefaultTemplateManagedBy {
		spec.ManagedBy = ""
	}
	if m := spec.ResourceMappings; m != nil && len(m.Resources) == 0 {
		spec.ResourceMappings = nil
	}
	w, err := decode(desired.Spec)
	if err != nil {
		return nil, err
	}
	g, err := decode(spec)
	if err != nil {
		return nil, err
	}
	var changes []Change
	diff(&changes, "spec", w, g)
	diff(&changes, "metadata.labels", texts(desired.Labels), texts(observed.Metadata.Labels))
	diff(&changes, "metadata.annotations", texts(desired.Annotations), texts(observed.Metadata.Annotations))
	return changes, nil
}

// ImmutableTemplateField returns the first field that an update would have to change and cannot,
// with its desired and observed values, or "". Observed is nil before a create. A template from
// gateway 1.1.0 has neither field, and is left to the gateway's own check.
func ImmutableTemplateField(desired gateway.LLMProviderTemplateSpec, observed *gateway.LLMProviderTemplate) (field, want, has string) {
	changes := func(want, has string) bool { return want != "" && has != "" && want != strings.TrimSpace(has) }
	switch {
	case observed == nil:
	case changes(desired.GroupID, observed.Spec.GroupID):
		return "groupId", desired.GroupID, observed.Spec.GroupID
	case changes(desired.Version, observed.Spec.Version):
		return "version", desired.Version, observed.Spec.Version
	}
	return "", "", ""
}

// LLMProviderTemplateExpression returns the first field of a spec that has a template expression,
// or "".
func LLMProviderTemplateExpression(spec gateway.LLMProviderTemplateSpec) (string, error) {
	decoded, err := decode(spec)
	return expressionUnder("spec.forProvider", decoded), err
}

// builtInTemplates come with gateways 1.1.0 and 1.2.0. Gateway 1.1.0 does not mark them, and a
// gateway restores a deleted one at its next start.
var builtInTemplates = []string{"anthropic", "awsbedrock", "azure-openai", "azureai-foundry", "gemini", "mistralai", "openai"}

// BuiltInManager is the managedBy of the templates that gateway 1.2.0 ships.
const BuiltInManager = "wso2"

// IsBuiltInTemplate reports whether a handle belongs to a template that comes with the gateway.
// Observed may be nil. Templates that later gateways add are recognised by managedBy, unless they
// have an owner annotation: a user's copy of a built-in template may keep that value.
func IsBuiltInTemplate(handle string, observed *gateway.LLMProviderTemplate) bool {
	return slices.Contains(builtInTemplates, handle) ||
		observed != nil && observed.Spec.ManagedBy == BuiltInManager && observed.Metadata.Annotations[v1alpha1.AnnotationOwner] == ""
}

// TemplateUsers describes the first few LLM providers that name a template, sorted by handle. A
// provider that names its template by an expression counts too: only the gateway can render it.
func TemplateUsers(handle string, providers []gateway.LLMProvider) []string {
	return templateUsers(handle, providers, func(s gateway.LLMProviderSpec) string { return s.Template })
}

// InboundTemplateUsers is TemplateUsers for the LLM proxies that name a template in inboundTemplate.
func InboundTemplateUsers(handle string, proxies []gateway.LLMProxy) []string {
	return templateUsers(handle, proxies, func(s gateway.LLMProxySpec) string { return strings.TrimSpace(s.InboundTemplate) })
}

func templateUsers[S gateway.ArtifactSpec[S]](handle string, all []gateway.Artifact[S], templateOf func(S) string) []string {
	var users []string
	for _, a := range all {
		switch template := templateOf(a.Spec); {
		case strings.EqualFold(template, handle): // SQL Server ignores case.
			users = append(users, fmt.Sprintf("%q", a.Metadata.Name))
		case strings.Contains(template, ExpressionStart):
			users = append(users, fmt.Sprintf("%q (whose template is an expression that may name this one)", a.Metadata.Name))
		}
	}
	return firstUsers(users)
}
