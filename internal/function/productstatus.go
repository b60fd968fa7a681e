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

package function

import (
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// summary returns the ApisReady or PlansReady condition.
func summary(t, kind string, parts []part) condition {
	var problems, warnings []string
	for _, p := range parts {
		if !p.ready || p.reason != "" {
			problems = append(problems, fmt.Sprintf("%s %q: %s: %s", kind, p.name, p.reason, p.message))
		} else if p.message != "" {
			warnings = append(warnings, fmt.Sprintf("%s %q: %s", kind, p.name, p.message))
		}
	}
	unavailable := string(v1alpha1.ReasonGatewayUnavailable)
	if len(problems) > 0 && !slices.ContainsFunc(parts, func(p part) bool { return !p.ready || p.reason != "" && p.reason != unavailable }) {
		// All parts were ready before the outage, so one message stands for all.
		return condition{Type: t, Status: isUnknown, Reason: unavailable, Message: problems[0]}
	}
	if len(problems) > 0 {
		return condition{Type: t, Status: isFalse, Reason: whyNotReady(parts), Message: strings.Join(problems, "; ")}
	}
	return condition{Type: t, Status: isTrue, Reason: reasonReady, Message: strings.Join(warnings, "; ")}
}

// whyNotReady returns the reason of a condition about several parts. NotReady counts as a wait, and leaves it to the
// managed resources to fail a deployment.
func whyNotReady(parts []part) string {
	for _, p := range parts {
		if p.failsProduct {
			return p.reason
		}
	}
	return reasonNotReady
}

// withdrawnCondition lists the APIs and plans that are kept after their removal from the spec.
func withdrawnCondition(apis, plans []part) condition {
	var kept []string
	for _, of := range []struct {
		kind  string
		parts []part
	}{{"API", apis}, {"plan", plans}} {
		for _, p := range of.parts {
			if p.withdrawn != "" {
				kept = append(kept, fmt.Sprintf("%s %q is kept: %s", of.kind, p.name, p.withdrawn))
			}
		}
	}
	if len(kept) == 0 {
		return condition{Type: TypeWithdrawn, Status: isFalse, Reason: reasonNothing}
	}
	return condition{Type: TypeWithdrawn, Status: isTrue, Reason: reasonInUse, Message: strings.Join(kept, "; ")}
}

func readyOf(parts []part) int {
	n := 0
	for _, p := range parts {
		if p.ready {
			n++
		}
	}
	return n
}

// statusOf returns status.apis or status.plans. object is the key for the managed resource's
// name, and details adds the fields that come from that resource.
func statusOf(parts []part, object string, details func(managed map[string]any) map[string]string) []any {
	all := make([]any, 0, len(parts))
	for _, p := range parts {
		entry := map[string]any{"name": p.name, "ready": p.ready}
		if p.object != "" {
			entry[object] = p.object
		}
		if p.message != "" {
			entry["message"] = p.message
		}
		if p.withdrawn != "" {
			entry["withdrawn"] = true
		}
		if p.observed != nil {
			for name, value := range details(p.observed.Object.Object) {
				if value != "" {
					entry[name] = value
				}
			}
		}
		all = append(all, entry)
	}
	return all
}

// warnOfEmptySelector warns of an allowedNamespaces whose matchLabels or matchExpressions is empty, as an unset
// template value leaves it. A selector that has neither is the way to allow all namespaces on purpose.
func (c productFacts) warnOfEmptySelector(v *decision) {
	const warning = "spec.allowedNamespaces has no label or expression, so every namespace may use this product; " +
		"add a label to its matchLabels, or write allowedNamespaces: {} to allow all namespaces"
	s := c.Spec.AllowedNamespaces
	if s == nil || len(s.MatchLabels)+len(s.MatchExpressions) > 0 {
		return
	}
	if s.MatchLabels == nil && s.MatchExpressions == nil {
		return
	}
	v.Status["message"] = warning
	for i := range v.Conditions {
		ready := &v.Conditions[i]
		if ready.Status == isTrue && (ready.Type == TypeAPIsReady || ready.Type == TypeModelReady) {
			ready.Message = strings.TrimSuffix(warning+"; "+ready.Message, "; ")
		}
	}
}
