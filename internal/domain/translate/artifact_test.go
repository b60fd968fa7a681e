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
	"encoding/json"
	"reflect"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func filled[P any]() (p P) {
	fill(reflect.ValueOf(&p).Elem(), new(0))
	return p
}

// withoutKeys removes the keys from a JSON tree, at any depth.
func withoutKeys(tree any, keys ...string) any {
	switch v := tree.(type) {
	case map[string]any:
		for key, child := range v {
			if withoutKeys(child, keys...); slices.Contains(keys, key) {
				delete(v, key)
			}
		}
	case []any:
		for _, child := range v {
			withoutKeys(child, keys...)
		}
	}
	return tree
}

// sameFields checks that the body has every field of the parameters, and that the parameters can
// express every field of a body, so that a replacement erases nothing else. The gateway refuses the
// fields in refused for the kind.
func sameFields[S gateway.ArtifactSpec[S], P any](t *testing.T, p P, w gateway.ArtifactWrite[S], err error, refused ...string) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	want := withoutKeys(asMap(t, p), "labels", "annotations", "templateRef", "templateSelector", "idRef", "idSelector",
		"valuePrefix", "valueSecretRef", "valueManagedSecretRef", "apiKeyRef")
	if diff := cmp.Diff(want, any(asMap(t, w.Spec))); diff != "" {
		t.Errorf("spec: -want, +got:\n%s", diff)
	}
	delete(w.Annotations, v1alpha1.AnnotationFields)
	if w.Name != "handle" || len(w.Labels) != 1 || len(w.Annotations) != 2 || w.Annotations[v1alpha1.AnnotationOwner] != "c/ns/n" {
		t.Errorf("metadata: got %q, %v, %v", w.Name, w.Labels, w.Annotations)
	}

	var spec S
	fillWire(reflect.ValueOf(&spec).Elem())
	raw, err := json.Marshal(spec)
	if err != nil {
		t.Fatal(err)
	}
	var back P
	if err := json.Unmarshal(raw, &back); err != nil {
		t.Fatal(err)
	}
	// The older list of policies shares its wire type with the one that has conditions.
	wire := withoutKeys(asMap(t, spec), "value", "executionCondition")
	if diff := cmp.Diff(withoutKeys(wire, refused...), withoutKeys(asMap(t, back), "executionCondition")); diff != "" {
		t.Errorf("-wire, +API:\n%s", diff)
	}
}

// contract: R3
func TestArtifactsLoseNothing(t *testing.T) {
	t.Run("Mcp", func(t *testing.T) {
		p := filled[v1alpha1.McpParameters]()
		p.Upstream.Auth.Type = v1alpha1.AuthTypeAPIKey
		w, err := MCP("handle", p, "c/ns/n")
		sameFields(t, p, w, err)
	})
	t.Run("GraphQLApi", func(t *testing.T) {
		p := filled[v1alpha1.GraphQLApiParameters]()
		w, err := GraphQLAPI("handle", p, "c/ns/n")
		sameFields(t, p, w, err, "ref")
	})
	t.Run("Agent", func(t *testing.T) {
		p := filled[v1alpha1.AgentParameters]()
		w, err := Agent("handle", p, "c/ns/n")
		sameFields(t, p, w, err)
	})
	t.Run("LlmProvider", func(t *testing.T) {
		p := filled[v1alpha1.LlmProviderParameters]()
		w, err := LLMProvider("handle", p, string(p.Template), "c/ns/n")
		// No manifest can set exposure, which stays an unknown field.
		sameFields(t, p, w, err, "exposure")
	})
	t.Run("LlmProxy", func(t *testing.T) {
		p := filled[v1alpha1.LlmProxyParameters]()
		w, err := LLMProxy("handle", p, []string{string(p.Provider.ID), string(p.AdditionalProviders[0].ID), string(p.AdditionalProviders[1].ID)}, "c/ns/n")
		sameFields(t, p, w, err)
	})
}

func TestDiffAuth(t *testing.T) {
	key := &gateway.Auth{Type: gateway.AuthAPIKey, Header: "X-Key"}
	sent := &gateway.Auth{Type: gateway.AuthAPIKey, Header: "X-Key", Value: `{{ secret "a" }}`}
	differs := []string{"spec.upstream.auth"}
	for name, tc := range map[string]struct {
		desired, observed *gateway.Auth
		provider, mcp     []string
	}{
		"HiddenValue":    {desired: sent, observed: key},
		"Added":          {desired: sent, provider: differs, mcp: differs},
		"Removed":        {observed: key, provider: differs, mcp: differs},
		"Placeholder":    {observed: &gateway.Auth{Type: gateway.AuthNone, Header: noCredentialHeader}},
		"NoneWithHeader": {observed: &gateway.Auth{Type: gateway.AuthNone, Header: "X-Key"}, mcp: differs},
		"OtherType":      {desired: sent, observed: &gateway.Auth{Type: "header", Header: "X-Key"}, provider: []string{"spec.upstream.auth.type"}},
	} {
		t.Run(name, func(t *testing.T) {
			desired, observed := gateway.AuthenticatedUpstream{Auth: tc.desired}, gateway.AuthenticatedUpstream{Auth: tc.observed}
			desired.URL, observed.URL = "http://a", "http://a"
			got, err := DiffArtifact(gateway.LLMProviderWrite{Spec: gateway.LLMProviderSpec{Upstream: desired}}, &gateway.LLMProvider{Spec: gateway.LLMProviderSpec{Upstream: observed}})
			if diff := cmp.Diff(tc.provider, got); diff != "" || err != nil {
				t.Errorf("LLM provider: %v: -want, +got:\n%s", err, diff)
			}
			got, err = DiffMCP(gateway.MCPWrite{Spec: gateway.MCPSpec{Upstream: desired}}, &gateway.MCP{Spec: gateway.MCPSpec{Upstream: observed}})
			if diff := cmp.Diff(tc.mcp, got); diff != "" || err != nil {
				t.Errorf("MCP proxy: %v: -want, +got:\n%s", err, diff)
			}
		})
	}
}

func TestProviderUsers(t *testing.T) {
	proxy := func(handle, provider string, additional ...string) gateway.LLMProxy {
		p := gateway.LLMProxy{Metadata: gateway.Metadata{Name: handle}, Spec: gateway.LLMProxySpec{Provider: gateway.ProxyProvider{ID: provider}}}
		for _, id := range additional {
			p.Spec.AdditionalProviders = append(p.Spec.AdditionalProviders, gateway.ProxyProvider{ID: id})
		}
		return p
	}
	got := ProviderUsers("acme", []gateway.LLMProxy{proxy("d", "other"), proxy("c", `{{ env "P" }}`), proxy("b", "other", "acme"), proxy("a", "acme")})
	if diff := cmp.Diff([]string{`"a"`, `"b"`, `"c" (whose provider is an expression that may name this one)`}, got); diff != "" {
		t.Errorf("ProviderUsers(...): -want, +got:\n%s", diff)
	}
}

func TestSecretDescriptionKeepsTextAndOwner(t *testing.T) {
	for _, text := range []string{"", "plain", "ends with a space ", "a [note]", "forged " + ownerStart + "x/y/z" + ownerEnd} {
		w := ManagedSecret("key", v1alpha1.ManagedSecretParameters{Description: text}, "value", "c/ns/n")
		if gotText, owner := SplitSecretDescription(w.Description); gotText != text || owner != "c/ns/n" {
			t.Errorf("SplitSecretDescription(%q) = %q, %q", w.Description, gotText, owner)
		}
	}
	if text, owner := SplitSecretDescription("a [note]"); text != "a [note]" || owner != "" {
		t.Errorf("without an owner: got %q, %q", text, owner)
	}
}
