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
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// keyParams are the params of the policy api-key-auth that say where it reads the key.
type keyParams struct {
	Key string `json:"key"`
	In  string `json:"in"`
}

// A KeyPlace is where the policy api-key-auth reads a key. Name is empty if it is not known.
type KeyPlace struct {
	Name    string
	InQuery bool
}

func (p KeyPlace) String() string {
	switch {
	case p.Name == "":
		return "the header that its policy api-key-auth reads"
	case p.InQuery:
		return fmt.Sprintf("the query parameter %q", p.Name)
	}
	return fmt.Sprintf("the header %q", p.Name)
}

func keyPlace(params gateway.Params) KeyPlace {
	var p keyParams
	if json.Unmarshal(params, &p) != nil || strings.Contains(p.Key+p.In, ExpressionStart) {
		return KeyPlace{}
	}
	return KeyPlace{Name: p.Key, InQuery: p.In == "query"}
}

// mayBeAmong reports whether a request with these headers may have a key in this place.
func (p KeyPlace) mayBeAmong(headers []string) bool {
	return !p.InQuery && slices.ContainsFunc(headers, func(h string) bool {
		return p.Name == "" || strings.EqualFold(h, p.Name) || strings.Contains(h, ExpressionStart)
	})
}

// MissingKey returns where an LLM provider demands a key, if it refuses every call that has only
// these headers.
func MissingKey(s gateway.LLMProviderSpec, headers []string) (place KeyPlace, missing bool) {
	unmet := func(name, condition string, params gateway.Params) bool {
		if name != "api-key-auth" || condition != "" || keyPlace(params).mayBeAmong(headers) {
			return false
		}
		place, missing = keyPlace(params), true
		return true
	}
	var refusing gateway.LLMPolicies
	for _, p := range slices.Concat(s.OperationPolicies, s.Policies) {
		p.Paths = slices.DeleteFunc(slices.Clone(p.Paths), func(path gateway.PolicyPath) bool { return !unmet(p.Name, p.ExecutionCondition, path.Params) })
		refusing.OperationPolicies = append(refusing.OperationPolicies, p)
	}
	for _, p := range s.GlobalPolicies {
		if unmet(p.Name, p.ExecutionCondition, p.Params) {
			return place, true
		}
	}
	s.LLMPolicies, s.DeploymentState = refusing, gateway.StateDeployed
	return place, missing && !routing.IsOpen(s)
}

// UnmetChecks returns the sorted names of an LLM provider's checks, on any of its paths, for which an LLM proxy
// sends no credential with an auth. Auth may be nil.
func UnmetChecks(provider gateway.LLMProviderSpec, proxy gateway.LLMProxySpec, auth *gateway.Auth) (names []string) {
	if auth.HasPolicy() {
		return nil // Only the policy knows which header it sets.
	}
	sent := HeadersSetBy(proxy.LLMPolicies)
	if auth != nil && auth.Header != "" {
		sent = append(sent, auth.Header)
	}
	lacksKey := slices.ContainsFunc(paramsOf(provider.LLMPolicies, routing.PolicyKey), func(p gateway.Params) bool { return !keyPlace(p).mayBeAmong(sent) })
	// The other checks, such as jwt-auth and basic-auth, read this header by default.
	lacksLogin := !KeyPlace{Name: "Authorization"}.mayBeAmong(sent)
	for _, o := range provider.Served() {
		if o.Denied {
			continue
		}
		for _, name := range routing.GuardOf(o).Policies() {
			if name == routing.PolicyKey && lacksKey || name != routing.PolicyKey && lacksLogin {
				names = append(names, name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// HeadersSetBy returns the request headers that the policy set-headers sets on some path.
func HeadersSetBy(policies gateway.LLMPolicies) (names []string) {
	for _, params := range paramsOf(policies, "set-headers") {
		var p struct {
			Request struct {
				Headers []struct {
					Name string `json:"name"`
				} `json:"headers"`
			} `json:"request"`
		}
		_ = json.Unmarshal(params, &p) // Params of another shape set no header.
		for _, h := range p.Request.Headers {
			names = append(names, h.Name)
		}
	}
	return names
}

// ReadsOwnKey reports whether an LLM proxy reads its callers' keys in a place, which then cannot also
// hold a key of its provider: a value belongs to one key only.
func ReadsOwnKey(s gateway.LLMProxySpec, place KeyPlace) bool {
	return slices.ContainsFunc(paramsOf(s.LLMPolicies, "api-key-auth"), func(params gateway.Params) bool {
		own := keyPlace(params)
		return own.InQuery == place.InQuery && strings.EqualFold(own.Name, place.Name)
	})
}

func paramsOf(policies gateway.LLMPolicies, name string) (all []gateway.Params) {
	for _, p := range policies.GlobalPolicies {
		if p.Name == name {
			all = append(all, p.Params)
		}
	}
	for _, p := range slices.Concat(policies.OperationPolicies, policies.Policies) {
		for _, path := range p.Paths {
			if p.Name == name {
				all = append(all, path.Params)
			}
		}
	}
	return all
}
