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
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The policies that check subscription tokens and API keys.
const (
	PolicySubscription = "subscription-validation"
	PolicyKey          = "api-key-auth"
)

// A Guard has the checks that turn away an operation's unknown callers, sorted. A call must pass all of them.
// Without any, everybody gets in.
type Guard []check

// A check is a policy with its execution condition. Its version, its params and its place in the spec do not count.
type check struct{ policy, condition string }

// always is the condition of a policy that has none.
const always = ""

// denial stands for an LLM provider's access control, which refuses every call.
var denial = check{condition: always}

// GuardOf knows the gateway's own policies: api-key-auth, jwt-auth, basic-auth and the like, and
// subscription-validation.
func GuardOf(o gateway.ServedOperation) (g Guard) {
	if o.Denied {
		return Guard{denial}
	}
	for _, p := range o.Policies {
		if strings.HasSuffix(p.Name, "-auth") || p.Name == PolicySubscription {
			g = append(g, check{p.Name, p.ExecutionCondition})
		}
	}
	return g.sorted()
}

func (g Guard) sorted() Guard {
	slices.SortFunc(g, func(a, b check) int {
		return cmp.Or(cmp.Compare(a.policy, b.policy), cmp.Compare(a.condition, b.condition))
	})
	return slices.Compact(g)
}

func (g Guard) hasCondition(condition string) bool {
	return slices.ContainsFunc(g, func(c check) bool { return c.condition == condition })
}

// keeps reports whether a guard has some check for every call that another checks. Conditions are compared as text.
func (g Guard) keeps(former Guard) bool {
	return g.ChecksAll() || !slices.ContainsFunc(former, func(c check) bool { return !g.hasCondition(c.condition) })
}

// beyond returns the checks that a guard makes of some calls, and that another guard does not make of those calls.
func (g Guard) beyond(other Guard) (more Guard) {
	for _, c := range g {
		if !slices.Contains(other, c) && !slices.Contains(other, check{c.policy, always}) {
			more = append(more, c)
		}
	}
	return more
}

// weakens reports whether some calls lose a check of a former guard, and gain none in its place.
func (g Guard) weakens(former Guard) bool {
	// A policy that only drops its condition is nothing new for the calls that met the condition.
	gained := slices.DeleteFunc(g.beyond(former), func(c check) bool { return slices.Contains(former.Policies(), c.policy) })
	return !gained.keeps(former.beyond(g))
}

// Policies returns the sorted names of the checks.
func (g Guard) Policies() (names []string) {
	for _, c := range g {
		names = append(names, c.policy)
	}
	return slices.Compact(names)
}

// ChecksAll reports whether the guard has a policy without a condition.
func (g Guard) ChecksAll() bool { return g.hasCondition(always) }

// ChecksNothing reports whether an artifact serves calls, and no operation has a guard that its callers must pass.
func ChecksNothing(spec gateway.AnySpec) bool {
	served := slices.DeleteFunc(spec.Served(), func(o gateway.ServedOperation) bool { return o.Denied })
	return isDeployed(spec) && len(served) > 0 && !slices.ContainsFunc(served, func(o gateway.ServedOperation) bool {
		return slices.ContainsFunc(GuardOf(o), func(c check) bool { return c.binds(o.Method) })
	})
}

// sparesMethods matches a condition that only leaves out some methods, such as the OPTIONS of a browser's preflight.
var sparesMethods = regexp.MustCompile(`^\s*` + notMethod + `(\s*&&\s*` + notMethod + `)*\s*$`)

const notMethod = `(request\.Method\s*!=\s*["']\w+["']|!\(request\.Method\s*(==|in)[\w\s"',\[\]]+\))`

// binds reports whether no call with a method can avoid a check.
func (c check) binds(method string) bool {
	return c.condition == always || sparesMethods.MatchString(c.condition) && !strings.Contains(c.condition, strings.ToUpper(method))
}

// IsOpen reports whether some operation has no unconditional guard. An agent's card is meant to be public.
func IsOpen(spec gateway.AnySpec) bool {
	return isDeployed(spec) && slices.ContainsFunc(spec.Served(), func(o gateway.ServedOperation) bool {
		return o.Name != gateway.PublicCardOperation && !GuardOf(o).ChecksAll()
	})
}
