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

package routing

import (
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// PolicySubscription is the policy that checks subscription tokens.
const PolicySubscription = "subscription-validation"

// A Guard has the execution conditions of the policies that turn away an operation's unknown callers.
// Without any, everybody gets in.
type Guard []string

// always is the condition of a policy that has none.
const always = ""

// GuardOf knows the gateway's own policies: api-key-auth, jwt-auth, basic-auth and the like, and
// subscription-validation.
func GuardOf(o gateway.ServedOperation) (g Guard) {
	if o.Denied {
		return Guard{always}
	}
	for _, p := range o.Policies {
		if strings.HasSuffix(p.Name, "-auth") || p.Name == PolicySubscription {
			g = append(g, p.ExecutionCondition)
		}
	}
	return g
}

// keeps reports whether a guard checks every call that another checks. Conditions are compared as text.
func (g Guard) keeps(former Guard) bool {
	return slices.Contains(g, always) || !slices.ContainsFunc(former, func(condition string) bool { return !slices.Contains(g, condition) })
}

// ChecksAll reports whether the guard has a policy without a condition.
func (g Guard) ChecksAll() bool { return slices.Contains(g, always) }

// IsOpen reports whether some operation has no unconditional guard. An agent's card is meant to be public.
func IsOpen(spec gateway.AnySpec) bool {
	return isDeployed(spec) && slices.ContainsFunc(spec.Served(), func(o gateway.ServedOperation) bool {
		return o.Name != gateway.PublicCardOperation && !GuardOf(o).ChecksAll()
	})
}
