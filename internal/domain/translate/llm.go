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
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// LLMProvider returns the body for a spec. Template is the handle of its template, with references
// resolved, and owner is the value of the owner annotation, if any. The auth has no value yet.
func LLMProvider(handle string, p v1alpha1.LlmProviderParameters, template, owner string) (gateway.LLMProviderWrite, error) {
	out, err := artifact[gateway.LLMProviderSpec](handle, p, p.Labels, p.Annotations, owner)
	out.Spec.Template = template
	return out, err
}

// LLMProxy returns the body for a spec. Providers are the handles of its provider and then of each
// additional one, with references resolved. Owner is the value of the owner annotation, if any. No
// auth has a value yet.
func LLMProxy(handle string, p v1alpha1.LlmProxyParameters, providers []string, owner string) (gateway.LLMProxyWrite, error) {
	out, err := artifact[gateway.LLMProxySpec](handle, p, p.Labels, p.Annotations, owner)
	if err != nil {
		return out, err
	}
	if want := 1 + len(p.AdditionalProviders); len(providers) != want {
		return out, errors.Errorf("got %d handles for %d LLM providers", len(providers), want)
	}
	out.Spec.Provider.ID = providers[0]
	for i, id := range providers[1:] {
		out.Spec.AdditionalProviders[i].ID = id
	}
	return out, nil
}

// TemplateRevision returns a digest of the settings that LLM providers and proxies copy from a template.
func TemplateRevision(t *gateway.LLMProviderTemplate) string {
	// Unknown fields stay out, or an upgrade of the provider would update the users of every built-in template.
	s, _ := withoutUnknown(gateway.LLMProviderTemplateSpec{}, t.Spec, t.Metadata) // Strings always encode.
	return revision(gateway.LLMProviderTemplateSpec{Extractions: s.Extractions, ResourceMappings: s.ResourceMappings, ProviderFields: s.ProviderFields})
}

// LLMProviderRevision returns a digest of the settings that LLM proxies copy from an LLM provider and
// its template. The vendor's key is not among them.
func LLMProviderRevision(p *gateway.LLMProvider) string {
	copied := []string{p.Spec.Summary().ResolvedContext(), p.Spec.Vhost, p.Spec.Template, KeyPrefix(p)}
	return revision(append(copied, slices.Sorted(maps.Values(ReadInputs(p.Metadata.Annotations).Objects))...))
}

// KeyPrefix returns the scheme that the gateway puts before the key that an LLM proxy sends to an LLM provider.
func KeyPrefix(p *gateway.LLMProvider) string {
	var keyPolicy struct {
		ValuePrefix string `json:"valuePrefix"`
	}
	if i := slices.IndexFunc(p.Spec.GlobalPolicies, func(p gateway.Policy) bool { return p.Name == "api-key-auth" }); i >= 0 {
		_ = json.Unmarshal(p.Spec.GlobalPolicies[i].Params, &keyPolicy) // The gateway, too, ignores a prefix that is no string.
	}
	return keyPolicy.ValuePrefix
}

// OnOtherHosts reports whether two LLM providers are known to be served under different hosts.
func OnOtherHosts(a, b *gateway.LLMProvider) bool {
	var hosts [2]string
	for i, p := range []*gateway.LLMProvider{a, b} {
		// A private host stands in for the real one while an LLM provider is not served.
		if hosts[i] = cmp.Or(p.Spec.Vhost, "*"); IsPrivateHost(hosts[i]) || strings.Contains(hosts[i], ExpressionStart) {
			return false
		}
	}
	return !strings.EqualFold(hosts[0], hosts[1])
}

func revision[T any](settings T) string {
	raw, _ := json.Marshal(settings) //nolint:errchkjson // Strings always encode.
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:8])
}

// ProviderUsers describes the first few LLM proxies that name an LLM provider, sorted by handle. A
// proxy that names a provider by an expression counts too: only the gateway can render it.
func ProviderUsers(handle string, proxies []gateway.LLMProxy) []string {
	var users []string
	for _, p := range proxies {
		switch ids := p.Spec.NeededProviders(); {
		case slices.ContainsFunc(ids, func(id string) bool { return strings.EqualFold(id, handle) }): // SQL Server ignores case.
			users = append(users, fmt.Sprintf("%q", p.Metadata.Name))
		case strings.Contains(strings.Join(ids, " "), ExpressionStart):
			users = append(users, fmt.Sprintf("%q (whose provider is an expression that may name this one)", p.Metadata.Name))
		}
	}
	return firstUsers(users)
}

// ModelsOf describes the first few Models that have an LLM provider as a target, sorted by handle.
func ModelsOf(provider string, models []gateway.Model) []string {
	var users []string
	for _, m := range models {
		if slices.Contains(m.Spec.Targets, gateway.ModelTarget{Provider: provider}) {
			users = append(users, fmt.Sprintf("%q", m.Metadata.Name))
		}
	}
	return firstUsers(users)
}

// maxUsers limits how many users of an object a message names.
const maxUsers = 5

func firstUsers(users []string) []string {
	slices.Sort(users)
	if more := len(users) - maxUsers; more > 0 {
		return append(users[:maxUsers], fmt.Sprintf("and %d more", more))
	}
	return users
}
