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
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An APIKeyCall says how to call a parent with a key. A field is empty if it is unknown, and Header also
// if the key belongs in the query.
type APIKeyCall struct{ Path, Header, ValuePrefix string }

type keyPolicy struct {
	Name   string
	Params struct{ Key, In, ValuePrefix string }
	// Paths have the params of a policy for some paths of an LLM provider or proxy.
	Paths []keyPolicy
}

// APIKeyCallOf reads the spec of a parent, in JSON. The first policy
// api-key-auth counts.
func APIKeyCallOf(spec []byte) APIKeyCall {
	call, _ := readKeyParent(spec)
	return call
}

// AsksForKey reports whether a parent's spec names the policy api-key-auth, for all operations or for some.
func AsksForKey(parent v1alpha1.KeyParent) bool {
	spec, _ := parent.KeyParentSpec() // What the API server has stored always encodes.
	_, asks := readKeyParent(spec)
	return asks
}

func readKeyParent(spec []byte) (_ APIKeyCall, asksForKey bool) {
	var s struct {
		Context, Version                            string
		GlobalPolicies, Policies, OperationPolicies []keyPolicy
		Operations                                  []struct{ Policies []keyPolicy }
		A2A                                         struct {
			OperationConfigs struct {
				Policies   []keyPolicy
				Operations []struct{ Policies []keyPolicy }
			}
		}
	}
	_ = json.Unmarshal(spec, &s) // A value of another type, such as a reference to a Secret, stays empty.
	policies := slices.Concat(s.GlobalPolicies, s.Policies, s.OperationPolicies, s.A2A.OperationConfigs.Policies)
	for _, o := range slices.Concat(s.Operations, s.A2A.OperationConfigs.Operations) {
		policies = append(policies, o.Policies...)
	}
	// An undeployed GraphQL API has a secret prefix in its context, which its summary leaves out.
	path := gateway.GraphQLAPISpec{Context: s.Context, Version: s.Version}.Summary().ResolvedContext()
	c := APIKeyCall{Path: literalOnly("/" + strings.TrimPrefix(path, "/"))}
	i := slices.IndexFunc(policies, func(p keyPolicy) bool { return p.Name == "api-key-auth" })
	if i < 0 {
		return c, false
	}
	p := policies[i].Params
	if paths := policies[i].Paths; len(paths) > 0 {
		p = paths[0].Params
	}
	if c.ValuePrefix = literalOnly(p.ValuePrefix); p.In != "query" {
		c.Header = literalOnly(p.Key)
	}
	return c, true
}

// literalOnly drops a text that only the gateway can evaluate.
func literalOnly(text string) string {
	if strings.Contains(text, ExpressionStart) {
		return ""
	}
	return text
}

// NameInSpec returns the display name and version that a spec asks for, as in CommonStatus.Name, or "" if only the
// gateway can tell.
func NameInSpec(api v1alpha1.Managed) string {
	var s struct{ DisplayName, Version string }
	if json.Unmarshal(specOf(api), &s) != nil || s.DisplayName == "" {
		return ""
	}
	return literalOnly(s.DisplayName + "/" + s.Version)
}

// ContextInSpec returns the path at which a spec asks the gateway to serve an API, or "" if only the gateway can tell.
func ContextInSpec(api v1alpha1.Managed) string {
	var s struct{ Context, Version string }
	_ = json.Unmarshal(specOf(api), &s) // A field that cannot be read stays empty.
	return literalOnly(gateway.RestAPISpec{Context: s.Context, Version: s.Version}.ResolvedContext())
}

// specOf returns spec.forProvider of a kind with keys or subscriptions in JSON, or nil.
func specOf(api v1alpha1.Managed) (spec []byte) {
	switch api := api.(type) {
	case v1alpha1.KeyParent:
		spec, _ = api.KeyParentSpec()
	case *v1alpha1.Mcp:
		spec, _ = json.Marshal(api.Spec.ForProvider.ArtifactParameters) //nolint:errchkjson // Strings always encode.
	}
	return spec
}
