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
	"errors"
	"regexp/syntax"
	"slices"
	"strings"
)

// A ServedOperation is an operation as the gateway derives it from the spec of an artifact.
type ServedOperation struct {
	// Name is that of an agent's operation in the protocol.
	Name string
	// Path is relative to the context.
	Method, Path string
	// Exact is true for the match type Exact, which takes no further slash and goes before other paths.
	Exact bool
	// Prefix is true for the match type PathPrefix, which the gateway treats like a path without a type.
	Prefix bool
	// Headers are sorted, and spelled alike if they match alike.
	Headers []HeaderMatch
	// Policies are all that its calls pass, also those of the whole artifact.
	Policies []Policy
	// Denied is true if an LLM provider's access control refuses its calls.
	Denied bool

	// FaultPolicies are filled in only for the kinds whose size is estimated from their operations.
	FaultPolicies []Policy
}

// The types of a match.
const (
	MatchExact      = "Exact"
	MatchExpression = "RegularExpression"
)

// HeaderKey returns the header matches as one text.
func (o ServedOperation) HeaderKey() string {
	lines := make([]string, len(o.Headers))
	for i, h := range o.Headers {
		lines[i] = h.Name + " " + h.Type + " " + h.Value
	}
	return strings.Join(lines, "\n")
}

// Served returns the operations of an API.
func (s RestAPISpec) Served() []ServedOperation {
	all := make([]ServedOperation, len(s.Operations))
	for i, o := range s.Operations {
		all[i] = ServedOperation{Method: o.Method, Path: o.Path, Policies: s.Policies}
		if len(o.Policies) > 0 {
			all[i].Policies = slices.Concat(s.Policies, o.Policies)
		}
		if m := o.Match; m != nil {
			all[i].Method, all[i].Path, all[i].Headers = m.Method, m.Path.Value, canonicalHeaders(m.Headers)
			all[i].Exact = cmp.Or(m.Path.Type, MatchExact) == MatchExact
			all[i].Prefix = !all[i].Exact
		}
	}
	return all
}

func canonicalHeaders(headers []HeaderMatch) []HeaderMatch {
	all := make([]HeaderMatch, len(headers))
	for i, h := range headers {
		all[i] = HeaderMatch{Name: strings.ToLower(strings.TrimSpace(h.Name)), Type: MatchExact, Value: h.Value}
		if h.Type == MatchExpression {
			all[i].Type, all[i].Value = canonicalExpression(h.Value)
		}
	}
	slices.SortFunc(all, func(a, b HeaderMatch) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Type, b.Type), cmp.Compare(a.Value, b.Value))
	})
	return slices.Compact(all)
}

// SyntaxError says why the router cannot compile a match's expression, or returns "". It quotes nothing of the
// expression, which may compare a credential.
func (h HeaderMatch) SyntaxError() string {
	if h.Type != MatchExpression || strings.Contains(h.Value, "{{") {
		return ""
	}
	// Go has the syntax of Envoy's RE2, except for \C.
	_, err := syntax.Parse(strings.ReplaceAll(h.Value, `\C`, `\d`), syntax.Perl)
	if e, ok := errors.AsType[*syntax.Error](err); ok {
		return e.Code.String()
	}
	return ""
}

// canonicalExpression drops the anchors, because the router matches the whole value anyway. An
// expression that only one text matches is an exact match.
func canonicalExpression(expression string) (matchType, value string) {
	re, err := syntax.Parse(expression, syntax.Perl)
	if err != nil {
		return MatchExpression, expression // SyntaxError reports it.
	}
	if re.Op == syntax.OpConcat {
		if re.Sub[0].Op == syntax.OpBeginText {
			re.Sub = re.Sub[1:]
		}
		if last := len(re.Sub) - 1; re.Sub[last].Op == syntax.OpEndText {
			re.Sub = re.Sub[:last]
		}
		if len(re.Sub) == 1 {
			re = re.Sub[0]
		}
	}
	if re.Op == syntax.OpLiteral && re.Flags&syntax.FoldCase == 0 {
		return MatchExact, string(re.Rune)
	}
	return MatchExpression, re.String()
}

// Served returns the operations of an MCP proxy.
func (s MCPSpec) Served() (all []ServedOperation) {
	paths := []LLMRoute{{Path: "/mcp", Methods: []string{"GET", "POST", "DELETE"}}}
	if s.SpecVersion == "" || s.SpecVersion >= "2025-06-18" {
		paths = append(paths, LLMRoute{Path: "/.well-known/oauth-protected-resource", Methods: []string{"GET"}})
	}
	for _, p := range paths {
		if hasCORS(s.Policies) {
			p.Methods = append(p.Methods, "OPTIONS")
		}
		for _, method := range p.Methods {
			all = append(all, ServedOperation{Method: method, Path: p.Path, Policies: s.Policies})
		}
	}
	return all
}

func hasCORS(policies []Policy) bool {
	return slices.ContainsFunc(policies, func(p Policy) bool { return strings.EqualFold(p.Name, "cors") })
}

// Served returns the operations of an LLM provider, without those for its template's resourceMappings.
func (s LLMProviderSpec) Served() []ServedOperation {
	if ServesOnlyModels(s) {
		return nil
	}
	return s.served(s.AccessControl)
}

// Served returns the operations of an LLM proxy, without those for its template's resourceMappings.
func (s LLMProxySpec) Served() []ServedOperation {
	return s.served(AccessControl{Mode: AllowAll})
}

func (p LLMPolicies) served(access AccessControl) (all []ServedOperation) {
	allowAll, policies := access.Mode != DenyAll, slices.Concat(p.OperationPolicies, p.Policies)
	allowed := func(method, path string) bool {
		return slices.ContainsFunc(access.Exceptions, func(e LLMRoute) bool { return e.covers(method, path) }) != allowAll
	}
	paths := slices.Clone(access.Exceptions)
	if allowAll {
		paths = append(paths, LLMRoute{Path: "/*", Methods: []string{"*"}})
	}
	// A policy's path is an operation of its own, unless access to the path is denied.
	for _, policy := range policies {
		for _, on := range policy.Paths {
			methods := slices.DeleteFunc(slices.Clone(on.AllMethods()), func(method string) bool { return !allowed(method, on.Path) })
			paths = append(paths, LLMRoute{Path: on.Path, Methods: methods})
		}
	}
	seen := map[[2]string]bool{}
	for i, r := range paths {
		for _, method := range r.AllMethods() {
			if key := [2]string{method, r.Path}; !seen[key] {
				seen[key] = true
				o := ServedOperation{Method: method, Path: r.Path, Denied: allowAll && i < len(access.Exceptions), Policies: p.GlobalPolicies}
				// The exception /** covers /* as text. That does not deny the route, but takes its paths' policies away.
				if o.Denied || allowed(method, r.Path) {
					o.Policies = slices.Concat(p.GlobalPolicies, covering(policies, method, r.Path))
				}
				all = append(all, o)
			}
		}
	}
	return all
}

// covering returns the policies that apply to an operation, without their params.
func covering(policies []PathPolicy, method, path string) (found []Policy) {
	for _, p := range policies {
		if slices.ContainsFunc(p.Paths, func(on PolicyPath) bool {
			return on.covers(method, path) || on.Path == "/*" && slices.Contains(on.AllMethods(), method)
		}) {
			found = append(found, Policy{Name: p.Name, Version: p.Version, ExecutionCondition: p.ExecutionCondition})
		}
	}
	return found
}

// AllMethods returns the methods, with those that * stands for.
func (r LLMRoute) AllMethods() []string {
	if slices.Contains(r.Methods, "*") {
		return []string{"GET", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"}
	}
	return r.Methods
}

// covers matches as the gateway does: the text before a path's last * is a prefix.
func (r LLMRoute) covers(method, path string) bool {
	star := strings.LastIndex(r.Path, "*")
	return slices.Contains(r.AllMethods(), method) && (r.Path == path || star >= 0 && strings.HasPrefix(path, r.Path[:star]))
}
