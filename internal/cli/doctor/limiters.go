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

package doctor

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// checkLimiters finds the artifacts that check tokens, and may leave the limits of plans unenforced.
func checkLimiters(out findings, f *facts) {
	objects := map[specnote.Note][]Object{}
	for _, a := range f.Artifacts {
		for _, n := range specnote.OfLimits(a.Spec) {
			if a.Routed().Deployed {
				objects[n] = append(objects[n], Object{Kind: a.Kind(), Name: a.Metadata.Name})
			}
		}
	}
	for _, n := range slices.SortedFunc(maps.Keys(objects), func(a, b specnote.Note) int { return cmp.Compare(a.String(), b.String()) }) {
		out.group(Warning, "APIs in which "+n.Field+" "+n.Effect, sentence(n.Correction), objects[n])
	}
}

// checkPlanLimits finds the APIs that lack a limiter for the plan of one of their subscriptions.
func checkPlanLimits(out findings, f *facts) {
	type use struct{ api, planID string }
	used := map[use]bool{}
	for _, s := range f.Subscriptions {
		used[use{s.API, s.SubscriptionPlanID}] = true
	}
	var objects []Object
	for _, a := range f.Artifacts {
		name := gateway.APIKeyParent{Kind: a.Kind(), Handle: a.Metadata.Name}.APIName()
		for i, plan := range f.Plans {
			if !used[use{name, plan.ID}] || !a.Routed().Deployed {
				continue
			}
			if lacking := translate.LackingLimiters(a.Spec, &f.Plans[i]); len(lacking) > 0 {
				objects = append(objects, Object{Kind: a.Kind(), Name: a.Metadata.Name, Detail: "plan " + plan.PlanName + " needs " + strings.Join(lacking, " and ")})
			}
		}
	}
	out.group(Warning, "APIs that do not enforce all limits of their subscriptions' plans",
		"Give each API subscription-validation v2, and after it the limiters that its plans need.", objects)
}
