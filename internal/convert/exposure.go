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

package convert

import (
	"maps"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// MayHoldCredential reports whether a spec has a template expression, as every credential is one.
func MayHoldCredential[S gateway.ArtifactSpec[S]](spec S) bool {
	path, err := Expression(spec)
	return path != "" || err != nil
}

// alwaysKnown are the optional fields of a spec that every gateway with the kind stores, with all below them.
var alwaysKnown = []string{"context", "vhost", "deploymentState", "specVersion", "tools", "resources", "prompts", "a2a"}

// knownWithParent are the nested fields that every gateway stores which knows their parent, by name
// or by path. Each further one would cost an update a trial, during which calls fail.
var knownWithParent = strings.Fields(`url ref hostRewrite auth type header id name version executionCondition params
	paths path methods mode exceptions basePath timeout idleTimeout connect upstreams weight
	additionalProviders[*].as additionalProviders[*].transformer`)

// MissingFields returns the sorted paths of the fields, at any depth, that a desired spec sets and an
// observed spec lacks, and that a gateway may not know. A path has [*] for any item of a list.
func MissingFields[S gateway.ArtifactSpec[S]](desired, observed S) []string {
	has, missing := map[string]bool{}, map[string]bool{}
	walkFields(observed, func(path, _ string) bool {
		has[path] = true
		return true
	})
	walkFields(desired, func(path, name string) bool {
		switch {
		case slices.Contains(alwaysKnown, path):
			return false
		case has[path], path != name && slices.Contains(knownWithParent, name), slices.Contains(knownWithParent, path):
			return true
		}
		missing[path] = true
		return false
	})
	return slices.Sorted(maps.Keys(missing))
}

// guardNothing are the fields whose loss neither lets a caller in nor sends a credential elsewhere.
var guardNothing = []string{"specVersions", "provider.as", "provider.transformer"}

// NeedsTrial reports whether an update must first show, without the credential, that the gateway
// keeps the fields that it adds. A trial that fails leaves the object unreachable, so one that
// serves callers gets none for a field that guards nothing.
func NeedsTrial[S gateway.ArtifactSpec[S]](desired, observed S) bool {
	served := !IsPrivateHost(observed.Summary().Vhost)
	return MayHoldCredential(desired) && slices.ContainsFunc(MissingFields(desired, observed), func(path string) bool {
		return !served || !slices.Contains(guardNothing, path)
	})
}

// walkFields visits the fields that a spec sets, and those below a field if visit returns true. It
// does not enter params, which a gateway stores whole.
func walkFields[S gateway.ArtifactSpec[S]](spec S, visit func(path, name string) bool) {
	var walk func(path string, value any)
	walk = func(path string, value any) {
		switch v := value.(type) {
		case []any:
			for _, item := range v {
				walk(path+"[*]", item)
			}
		case map[string]any:
			for name, field := range v {
				if at := strings.TrimPrefix(path+"."+name, "."); visit(at, name) && !IsParams(name) {
					walk(at, field)
				}
			}
		}
	}
	decoded, _ := tree(spec) // The request for such a spec fails with the same error.
	walk("", decoded)
}

// authenticates reports whether a policy turns away unknown callers, whatever the request. The
// gateway's own policies of that kind are api-key-auth, jwt-auth, basic-auth and the like.
func authenticates(name, executionCondition string) bool {
	return strings.HasSuffix(name, "-auth") && executionCondition == ""
}

func anyAuthenticates(policies []gateway.Policy) bool {
	return slices.ContainsFunc(policies, func(p gateway.Policy) bool { return authenticates(p.Name, p.ExecutionCondition) })
}

// allRoutes stands for every request.
var allRoutes = []gateway.LLMRoute{{Path: "/*", Methods: []string{"*"}}}

// RestAPIIsOpen reports whether anybody can call some operation of an API.
func RestAPIIsOpen(s gateway.RestAPISpec) bool {
	guard := func(policies []gateway.Policy) bool {
		return anyAuthenticates(policies) || slices.ContainsFunc(policies, func(p gateway.Policy) bool { return p.Name == subscriptionPolicy && p.ExecutionCondition == "" })
	}
	return s.DeploymentState != gateway.StateUndeployed && !guard(s.Policies) && slices.ContainsFunc(s.Operations, func(o gateway.Operation) bool { return !guard(o.Policies) })
}

// MCPIsOpen reports whether anybody can call an MCP proxy that sends a credential.
func MCPIsOpen(s gateway.MCPSpec) bool {
	return s.DeploymentState != gateway.StateUndeployed && MCPAuth(s) != nil && !anyAuthenticates(s.Policies)
}

// LLMProviderIsOpen reports whether anybody can call some path of an LLM provider.
func LLMProviderIsOpen(s gateway.LLMProviderSpec) bool {
	return s.DeploymentState != gateway.StateUndeployed && someRouteIsOpen(servedRoutes(s), s.LLMPolicies)
}

func servedRoutes(s gateway.LLMProviderSpec) []gateway.LLMRoute {
	if s.AccessControl.Mode == gateway.DenyAll {
		return s.AccessControl.Exceptions
	}
	return allRoutes
}

// LLMProxyIsOpen reports whether anybody can call some path of an LLM proxy.
func LLMProxyIsOpen(s gateway.LLMProxySpec) bool {
	return s.DeploymentState != gateway.StateUndeployed && someRouteIsOpen(allRoutes, s.LLMPolicies)
}

func someRouteIsOpen(served []gateway.LLMRoute, policies gateway.LLMPolicies) bool {
	if anyAuthenticates(policies.GlobalPolicies) {
		return false
	}
	var guarded []gateway.PolicyPath
	for _, p := range slices.Concat(policies.OperationPolicies, policies.Policies) {
		if authenticates(p.Name, p.ExecutionCondition) {
			guarded = append(guarded, p.Paths...)
		}
	}
	for _, route := range served {
		for _, method := range methodsOf(route) {
			if !slices.ContainsFunc(guarded, func(g gateway.PolicyPath) bool { return covers(g.LLMRoute, route.Path, method) }) {
				return true
			}
		}
	}
	return false
}

func methodsOf(r gateway.LLMRoute) []string {
	if slices.Equal(r.Methods, []string{"*"}) {
		return []string{"GET", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"}
	}
	return r.Methods
}

// covers matches as the gateway does: the text before a path's last * is a prefix.
func covers(policy gateway.LLMRoute, path, method string) bool {
	star := strings.LastIndex(policy.Path, "*")
	return slices.Contains(methodsOf(policy), method) &&
		(policy.Path == "/*" || policy.Path == path || star >= 0 && strings.HasPrefix(path, policy.Path[:star]))
}
