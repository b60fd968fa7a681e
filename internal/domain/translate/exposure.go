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
	"maps"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// MayHoldCredential reports whether a spec has a template expression, as every credential is one.
func MayHoldCredential[S gateway.ArtifactSpec[S]](spec S) bool {
	path, err := Expression(spec)
	return path != "" || err != nil
}

// alwaysKnown are the optional fields that every gateway stores, for each kind that has them.
var alwaysKnown = []string{"context", "vhost", "deploymentState"}

// knownWithParent are the nested fields that every gateway stores which knows their parent, by name
// or by path. Each further one would cost an update a trial, during which calls fail.
var knownWithParent = strings.Fields(`url ref hostRewrite auth type header id name version executionCondition params
	paths path methods mode exceptions basePath timeout idleTimeout connect upstreams weight
	additionalProviders[*].as additionalProviders[*].transformer`)

// MissingFields returns the sorted paths of the fields, at any depth, that a desired spec sets and an
// observed spec lacks, and that a gateway may not know. A path has [*] for any item of a list.
// Opt-in fields are left to DroppedOptIns, so that adding one to a spec interrupts no call for a trial.
func MissingFields[S gateway.ArtifactSpec[S]](desired, observed S) []string {
	has, missing := map[string]bool{}, map[string]bool{}
	walkFields(observed, func(path, _ string) bool {
		has[path] = true
		return true
	})
	optedIn := withPaths(nil, optIns(desired))
	walkFields(desired, func(path, name string) bool {
		switch {
		case slices.Contains(alwaysKnown, path), gateway.KindOf[S]().StoresWhole(path), slices.Contains(optedIn, "spec."+path):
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

// IgnoresKeys reports whether no operation of an artifact has the policy api-key-auth. If so, open is true unless
// another policy authenticates callers in its place.
func IgnoresKeys(s gateway.AnySpec) (ignores, open bool) {
	served := slices.DeleteFunc(s.Served(), func(o gateway.ServedOperation) bool { return o.Denied })
	ignores = len(served) > 0 && !slices.ContainsFunc(served, func(o gateway.ServedOperation) bool {
		return slices.ContainsFunc(o.Policies, func(p gateway.Policy) bool { return p.Name == "api-key-auth" })
	})
	return ignores, ignores && !slices.ContainsFunc(served, func(o gateway.ServedOperation) bool { return len(routing.GuardOf(o)) > 0 })
}

// Opened is routing.Opened, for which an operation is new if its backend gains a credential.
func Opened(before, after gateway.AnySpec) []string {
	if SendsCredential(after) && !SendsCredential(before) {
		before = nil
	}
	return routing.Opened(before, after)
}

// SendsCredential reports whether public operations give more away because the backend gets a
// credential. An LLM provider is guarded alike with and without one.
func SendsCredential(spec gateway.AnySpec) bool {
	switch s := spec.(type) {
	case gateway.MCPSpec:
		return MCPAuth(s) != nil
	case gateway.LLMProviderSpec:
		return false
	}
	auth := spec.Summary().Upstream.Auth
	return auth != nil && auth.Header != ""
}
