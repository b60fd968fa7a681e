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
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// unknownValue matches an expression of the gateway, and what Flux, SOPS and Argo CD's Vault plugin replace.
var unknownValue = regexp.MustCompile(`\{\{.*?\}\}|\$\{[^}]*\}|ENC\[[^\]]*\]|<(path:[^<>]*|[\w.-]+)>`)

// HasUnknownValue reports whether the gateway or a deployment tool has yet to replace a part of a text.
func HasUnknownValue(text string) bool { return unknownValue.MatchString(text) }

// WithoutUnknownValues replaces those parts with a digit, which is valid in a host, a port and a path.
func WithoutUnknownValues(text string) string { return unknownValue.ReplaceAllString(text, "0") }

// HasLiteralBraces reports whether an operation has a parameter before a wildcard, which gateway 1.2.0 takes for text.
func HasLiteralBraces(o gateway.ServedOperation) bool {
	return strings.HasSuffix(o.Path, "/*") && strings.Contains(WithoutUnknownValues(o.Path), "{")
}

// HasIgnoredPrefix reports whether an operation relies on the type PathPrefix to match the paths below its own.
func HasIgnoredPrefix(o gateway.ServedOperation) bool {
	return o.Prefix && !strings.HasSuffix(o.Path, "/*") && !HasUnknownValue(o.Path)
}

// Bypassed returns the sorted names of the protected operations whose path the gateway misreads, and whose
// calls go to an operation that checks less.
func Bypassed(spec gateway.AnySpec) (names []string) {
	if spec.Summary().DeploymentState == gateway.StateUndeployed {
		return nil
	}
	served := patternsOf(spec)
	for _, o := range spec.Served() {
		if !HasLiteralBraces(o) && !HasIgnoredPrefix(o) {
			continue
		}
		name, base := o.Method+" "+o.Path, strings.TrimSuffix(strings.TrimSuffix(o.Path, "/*"), "/")
		o.Path = base + "/*"
		meant := &pattern{
			method: o.Method, segments: strings.Split(gateway.WithoutParameterNames(base), "/"), wildcard: true,
			headers: o.Headers, guard: guardOf(o), rank: rankOf(o, false),
		}
		if slices.ContainsFunc(served, func(p *pattern) bool {
			// A narrower public operation is an exception that the author has made.
			if p.guard.keeps(meant.guard) || narrower(meant, p) == p {
				return false
			}
			both := p.intersect(meant)
			return both != nil && served.taker(both) == p
		}) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
