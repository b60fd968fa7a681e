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

package diff

import (
	"context"
	"maps"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A uniqueValue is one that only one object of a gateway may have.
type uniqueValue struct {
	kind string
	writeplan.Unique
}

// A claim is a unique value at one gateway.
type claim struct {
	site *site
	uniqueValue
}

// claims say who has the unique values at each gateway.
type claims struct {
	// taken says who has each value, for a message.
	taken map[claim]string
	// holderIDs has the ID of the object that has each name before any write.
	holderIDs map[claim]string
	// listed has a claim without a value for each set of values that was read into taken.
	listed map[claim]bool
	// mayHave says whose Secret has a credential that is not known to be at the gateway.
	mayHave map[claim][]string
	// unread has the gateway's records of the keys whose values no Secret shows, by the claim that stands
	// for such a value.
	unread map[claim]translate.APIKeyRecord
}

// settle decides which writes of some items succeed, and shows those to the items that are compared later.
// It runs when all of them are observed, because one may free a name or a route for another.
func (p *preview) settle(ctx context.Context, stage []*item) {
	routes := p.newRouteJudge(ctx, stage)
	var after map[claim]string
	for again := true; again; {
		// A write that can never succeed must not take anything from another, so those go first.
		routes.refuseHeld()
		var refused bool
		after, refused = p.refuseTaken(stage)
		again = refused || routes.refuseContested()
	}
	maps.Copy(p.taken, after)
	for _, it := range stage {
		if it.result != nil {
			p.showResult(ctx, it)
		}
	}
	p.showPlans()
	p.showEdits()
}

// refuseTaken refuses the writes whose unique values never become free. Only ApiKeys can swap values,
// since other writes would wait for each other. It returns the holders that change.
func (p *preview) refuseTaken(stage []*item) (after map[claim]string, refused bool) {
	after = map[claim]string{}
	for _, it := range swappingKeys(stage) {
		for _, u := range it.frees {
			after[claim{it.site, u}] = ""
		}
	}
	obstacle := func(it *item) (u uniqueValue, holder string) {
		for _, u := range it.unique {
			holder, changed := after[claim{it.site, u}]
			if !changed && !slices.Contains(it.frees, u) {
				holder = p.taken[claim{it.site, u}]
			}
			if holder != "" {
				return u, holder
			}
		}
		return uniqueValue{}, ""
	}
	waiting := slices.Clone(stage)
	for before := 0; before != len(waiting); {
		before = len(waiting)
		waiting = slices.DeleteFunc(waiting, func(it *item) bool {
			if _, holder := obstacle(it); holder != "" {
				return false
			}
			for _, u := range it.frees {
				// In a swap, the other key may have the value already.
				if _, changed := after[claim{it.site, u}]; !changed {
					after[claim{it.site, u}] = ""
				}
			}
			for _, u := range it.unique {
				after[claim{it.site, u}] = it.String()
			}
			return true
		})
	}
	for _, it := range waiting {
		u, holder := obstacle(it)
		if id := p.holderIDs[claim{it.site, u}]; holder == atGateway(id) {
			it.rivals = []reference{{kind: it.Kind, name: id}}
		}
		p.explain(it, takenProblem(it, u, holder))
	}
	return after, len(waiting) > 0
}

func takenProblem(it *item, u uniqueValue, holder string) *rules.Problem {
	if u.Field != fieldToken && u.Field != fieldKeyValue {
		return rules.Problemf(v1alpha1.ReasonConflict, "%s has the %s %q too; change one of the two", holder, u.Field, u.Value)
	}
	reason := v1alpha1.ReasonConflict
	if s := it.plan.Subscription; s != nil && it.action() == Create && !s.MayAdopt {
		reason = v1alpha1.ReasonAdoptionRefused
	}
	return rules.Problemf(reason, "%s has the same %s; put another value into the Secret", holder, u.Field)
}
