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
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// withdrawals are the APIs and plans that are kept after their removal from the spec, with the
// reasons. APIs are keyed by composition name, plans by object name.
type withdrawals struct {
	apis  map[string]withdrawnAPI
	plans map[string]string
}

// A withdrawnAPI is an API that is kept.
type withdrawnAPI struct {
	why   string
	stage removalStage
	// keepsWhileUsed is true if the RestApi must not be dropped without grant.AnnotationKeepWhileUsed.
	keepsWhileUsed bool
}

// A removalStage says how far the removal of an API has come.
type removalStage int

const (
	// used means that Subscriptions use the API, or may use it.
	used removalStage = iota
	// unused means that the RestApi stays only until its Usage is gone, and it has the annotations that it needs.
	unused
	// dropped means that the RestApi is no longer composed, and the provider decides about the API.
	dropped
)

func (w withdrawals) any() bool { return len(w.apis)+len(w.plans) > 0 }

// offered returns the object names of the plans in the spec.
func (c productFacts) offered() map[string]bool {
	names := map[string]bool{}
	for _, p := range c.Spec.Plans {
		names[planObject(c.Name, p)] = true
	}
	return names
}

// removed returns the observed APIs and plans that are no longer in the spec.
func (c productFacts) removed() (apis, plans []string) {
	desired, offered, seen := map[string]bool{}, c.offered(), map[string]bool{}
	for _, a := range c.Spec.APIs {
		desired[prefixAPI+a.Name] = true
	}
	addIfRemoved := func(object string) {
		if object != "" && !offered[object] && !seen[object] {
			seen[object] = true
			plans = append(plans, object)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(c.Observed)) {
		r := c.Observed[name]
		switch {
		case strings.HasPrefix(name, prefixPlan):
			addIfRemoved(r.Object.GetName())
		case strings.HasPrefix(name, prefixAPI):
			if !desired[name] {
				apis = append(apis, name)
			}
			// A referenced plan is observed only through the APIs that offer it.
			for _, plan := range plansOf(r) {
				addIfRemoved(plan)
			}
		}
	}
	return apis, plans
}

// plansOf returns the names of the SubscriptionPlans that a RestApi offers.
func plansOf(api *resource) (names []string) {
	for _, ref := range objects(api.Object.Object, "spec", "forProvider", "subscriptionPlanRefs") {
		names = append(names, text(ref, "name"))
	}
	return names
}

// needsAccessLookup reports whether the decision depends on Subscriptions.
func (c productFacts) needsAccessLookup() bool {
	apis, plans := c.removed()
	return len(apis)+len(plans) > 0
}

// withdrawn returns the removed APIs and plans that are, or may be, still in use. Deleting an
// API would delete its subscriptions, and a subscription cannot be updated once its API stops
// listing its plan.
func (c productFacts) withdrawn() withdrawals {
	w := withdrawals{apis: map[string]withdrawnAPI{}, plans: map[string]string{}}
	apis, plans := c.removed()
	for _, name := range apis {
		if api, kept := c.withdrawAPI(name); kept {
			w.apis[name] = api
		}
	}
	for _, object := range plans {
		_, composed := c.composedPlan(object)
		n := c.users(usesPlan(object, composed))
		switch {
		case n > 0:
			w.plans[object] = fmt.Sprintf("%s: ask their owners to choose another plan, or put it back into spec.plans", count(n, "access uses it", "accesses use it"))
		case !c.LookedUp:
			w.plans[object] = "it is not known yet whether an access uses it"
		case !slices.ContainsFunc(c.Spec.Plans, func(p productPlan) bool { return c.Taken[prefixPlan+p.Name] == nil }):
			// An API without a list of plans would accept every plan of the gateway.
			w.plans[object] = "no other plan can be offered yet"
		}
	}
	return w
}

// withdrawAPI says whether, and why, a removed API is kept.
func (c productFacts) withdrawAPI(name string) (w withdrawnAPI, kept bool) {
	r := c.Observed[name]
	if waitsForCallers(r) {
		return withdrawnAPI{why: explainWait(r), stage: dropped}, true
	}
	uses, successor := usesAPI(r), c.successorOf(r)
	if successor != "" {
		uses = blocksHandOver(r)
	}
	annotated := grant.KeepsWhileUsed(r.Object)
	w.keepsWhileUsed = annotated || successor != "" || c.hasOutsideHandle(r)
	hasUsage := c.Observed[prefixAPIUsage+strings.TrimPrefix(name, prefixAPI)] != nil
	switch n := c.users(uses); {
	case n > 0 && successor != "":
		w.why = fmt.Sprintf("%s, so it cannot pass to RestApi %q yet: ask their owners to delete them, refer to that RestApi in each plain Subscription, or put the API back into spec.apis",
			count(n, "access uses it", "accesses use it"), successor)
	case n > 0:
		w.why = fmt.Sprintf("%s: ask their owners to delete them, or put the API back into spec.apis", count(n, "access uses it", "accesses use it"))
	case !c.LookedUp:
		w.why = "it is not known yet whether an access uses it"
	case !w.keepsWhileUsed:
		w.why, w.stage = "no access uses it, so it is about to be deleted", unused
		return w, hasUsage || c.owesDeleteCredentials(r) || c.takesDeleteCredentialsBack(r)
	case hasUsage || !annotated || c.owesDeleteCredentials(r) || !partOf(c.Status.APIs, r.Object.GetName()).Withdrawn:
		// Only status remembers a dropped RestApi, and Crossplane can fail to write status after it has dropped one.
		w.why, w.stage = leftToProvider, unused
	default:
		w.why, w.stage = leftToProvider, dropped
	}
	return w, true
}

// users counts the Subscriptions that match uses.
func (c productFacts) users(uses func(s map[string]any) bool) int {
	n := 0
	for _, s := range c.Accesses {
		if uses(s.Object) {
			n++
		}
	}
	return n
}

// usesAPI matches Subscriptions that name the API in their spec, at the gateway or in a pending create.
// These three can name different APIs, and deleting any of them could delete the subscription.
func usesAPI(api *resource) func(s map[string]any) bool {
	object := api.Object.GetName()
	handle := cmp.Or(ownedHandle(api), object)
	return func(s map[string]any) bool {
		if text(s, "spec", "forProvider", "apiKind") == v1alpha1.McpKind {
			return false
		}
		return text(s, "spec", "forProvider", "apiIdRef", "name") == object ||
			text(s, "spec", "forProvider", "apiId") == handle ||
			text(s, "metadata", "labels", grant.LabelProductNamespace) != "" && objectName(text(s, "metadata", "labels", grant.LabelProduct), text(s, "metadata", "annotations", grant.AnnotationAPI)) == object ||
			text(s, "status", "atProvider", "apiId") == handle ||
			text(s, "status", "createAttempt", "apiId") == handle
	}
}

// usesPlan matches Subscriptions that have the plan in their spec or at the gateway. r is the composed
// SubscriptionPlan. It is nil for a referenced plan, which is then matched only by the SubscriptionPlan's name.
func usesPlan(object string, r *resource) func(s map[string]any) bool {
	var id, name string
	if r != nil {
		id, name = text(r.Object.Object, "status", "atProvider", "id"), text(r.Object.Object, "status", "atProvider", "planName")
	}
	return func(s map[string]any) bool {
		return text(s, "spec", "forProvider", "subscriptionPlanIdRef", "name") == object ||
			text(s, "metadata", "annotations", AnnotationPlanObject) == object ||
			id != "" && text(s, "spec", "forProvider", "subscriptionPlanId") == id ||
			id != "" && text(s, "status", "atProvider", "subscriptionPlanId") == id ||
			name != "" && text(s, "spec", "forProvider", "subscriptionPlanName") == name
	}
}

// composedPlan returns the composition name and resource of a SubscriptionPlan, or nil if the
// product did not compose it.
func (c productFacts) composedPlan(object string) (string, *resource) {
	for _, name := range slices.Sorted(maps.Keys(c.Observed)) {
		if r := c.Observed[name]; strings.HasPrefix(name, prefixPlan) && r.Object.GetName() == object {
			return name, r
		}
	}
	return "", nil
}

// planRefs returns the plans for each of the product's APIs: those offered, and those
// withdrawn but in use.
func (c productFacts) planRefs(w withdrawals) []any {
	names, listed := c.offered(), map[string]bool{}
	for object := range w.plans {
		names[object] = true
	}
	for _, r := range c.Observed {
		for _, plan := range plansOf(r) {
			listed[plan] = true
		}
	}
	for _, p := range c.Spec.Plans {
		// The product does not start to offer a plan whose name is taken. If it has referred to that plan so far,
		// the APIs keep it, because it may have subscribers.
		if object := planObject(c.Name, p); c.Taken[prefixPlan+p.Name] != nil && !listed[object] {
			delete(names, object)
		}
	}
	refs := make([]any, 0, len(names))
	for _, n := range slices.Sorted(maps.Keys(names)) {
		refs = append(refs, map[string]any{"name": n})
	}
	return refs
}
