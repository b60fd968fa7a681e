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
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// Each change of a product's status reconciles all unsettled accesses. So the counts in status are updated
// only once no access has been added for countsQuiet, and at most every countsEvery. An edit of the product
// changes its status anyway, and brings its counts at once.
const (
	countsQuiet = 10 * time.Second
	countsEvery = 30 * time.Second
)

// Reasons of the conditions ApprovalsMatched and SubscriptionsOwned.
const (
	reasonMatched   = "Matched"
	reasonUnmatched = "Unmatched"
	reasonOwned     = "Owned"
	reasonUnowned   = "Unowned"
)

// accessCounts holds the numbers about accesses in a product's status.
type accessCounts struct {
	// total, apis and plans count the accesses that the product does not suspend.
	total       int
	apis, plans map[string]int
	// These are the first approvals and denials that may be mistyped.
	unmatchedApprovals, unmatchedDenials []grant.Request
	// unowned counts, by API, the ACTIVE subscriptions that no Subscription owns.
	unowned map[string]int
	// unlisted counts the requests that do not fit into status.waiting.
	unlisted int
}

func (a accessCounts) equal(b accessCounts) bool {
	return a.total == b.total && maps.Equal(a.apis, b.apis) && maps.Equal(a.plans, b.plans) &&
		slices.Equal(a.unmatchedApprovals, b.unmatchedApprovals) && slices.Equal(a.unmatchedDenials, b.unmatchedDenials) &&
		maps.Equal(a.unowned, b.unowned) && a.unlisted == b.unlisted
}

// granted returns the Subscriptions or ApiKeys of the product's accesses.
func (c productFacts) granted() []*unstructured.Unstructured {
	return slices.DeleteFunc(slices.Clone(c.Accesses), func(o *unstructured.Unstructured) bool {
		a, _, composed := grant.AccessOf(o)
		return !composed || a.Product.Name != c.Name || cmp.Or(a.Product.Namespace, a.Namespace) != c.Namespace
	})
}

// countPermitted calls add for each access that the product grants. It goes by the product's spec, so that
// the counts do not change again when the accesses follow a decision.
func (c productFacts) countPermitted(add func(api, plan string)) {
	type key struct {
		namespace, name string
		claim           bool
	}
	rules, approved := c.Spec.rules(), map[key]bool{}
	for _, usage := range c.Requests {
		r := requestIn(usage)
		access := grant.Access{Namespace: r.Namespace, Name: r.Name, API: usage.GetAnnotations()[grant.AnnotationAPI]}
		k := key{r.Namespace, r.Name, grant.IsOfClaim(usage)}
		if !approved[k] && c.precedesSubscription(usage) && rules.Permit(access, grant.Permission{}, c.Now, r.Plan).Withheld == "" {
			approved[k] = true
			add(access.API, r.Plan)
		}
	}
	for _, o := range c.granted() {
		access, asked, _ := grant.AccessOf(o)
		if o.GetDeletionTimestamp() != nil || approved[key{access.Namespace, access.Name, grant.IsOfClaim(o)}] {
			continue
		}
		r := &resource{Object: o}
		recorded, p := c.permit(rules, access, r, c.planAtGateway(rules, access, asked, r.subscription()), asked)
		// If only the provider suspends an access for its product, the cause is not in the product's spec.
		vetoedByProduct := isVetoed(r) && !grant.IsTeamReason(r.veto().Reason)
		if p.Withheld == "" && (recorded.Withheld != "" || !vetoedByProduct) {
			add(access.API, asked)
		}
	}
}

// precedesSubscription reports whether a request's Usage stands for the Subscription that an approval will bring.
func (c productFacts) precedesSubscription(usage *unstructured.Unstructured) bool {
	if c.Spec.LLM != nil {
		// An access to a model has neither a Usage nor an ApiKey while its proxy is deployed, so its count would drop again.
		return false
	}
	// Crossplane deletes the Usage just before it creates the Subscription. A deleted Usage that lasts is a former request.
	if deleted := usage.GetDeletionTimestamp(); deleted != nil && c.Now.Sub(deleted.Time) > countsEvery {
		return false
	}
	_, offered := c.Spec.plan(requestIn(usage).Plan)
	return offered
}

// countAccesses counts the accesses. listed has the APIs and plans that the status will show.
func (c productFacts) countAccesses(listed map[string]any, unmatched unmatchedEntries) accessCounts {
	apis, plans, total := map[string]int{}, map[string]int{}, 0
	c.countPermitted(func(api, plan string) {
		total++
		apis[api]++
		plans[plan]++
	})
	return accessCounts{
		total: total, apis: onlyListed(apis, objects(listed, "apis")), plans: onlyListed(plans, objects(listed, "plans")),
		unowned: onlyListed(c.countUnowned(), objects(listed, "apis")), unlisted: max(len(c.waiting())-maxWaiting, 0),
		unmatchedApprovals: unmatched.approvals, unmatchedDenials: unmatched.denials,
	}
}

func (c productFacts) countUnowned() map[string]int {
	unowned := map[string]int{}
	for name, r := range c.Observed {
		n, _ := number(fields(r.Object.Object, "status", "atProvider")["unownedSubscriptions"])
		if api, ok := strings.CutPrefix(name, prefixAPI); ok && n > 0 {
			unowned[api] = int(n)
		}
	}
	return unowned
}

func onlyListed(counts map[string]int, parts []map[string]any) map[string]int {
	maps.DeleteFunc(counts, func(name string, _ int) bool {
		return !slices.ContainsFunc(parts, func(p map[string]any) bool { return p["name"] == name })
	})
	return counts
}

// publishedCounts returns the counts that the product's status shows now.
func (c productFacts) publishedCounts() accessCounts {
	counts := func(parts []partStatus, of func(partStatus) int) map[string]int {
		all := map[string]int{}
		for _, p := range parts {
			if of(p) > 0 {
				all[p.Name] = of(p)
			}
		}
		return all
	}
	accesses := func(p partStatus) int { return p.Accesses }
	return accessCounts{
		total: c.Status.AccessCount, apis: counts(c.Status.APIs, accesses), plans: counts(c.Status.Plans, accesses),
		unmatchedApprovals: c.Status.UnmatchedApprovals, unmatchedDenials: c.Status.UnmatchedDenials,
		unowned: counts(c.Status.APIs, func(p partStatus) int { return p.UnownedSubscriptions }), unlisted: max(c.Status.WaitingCount-maxWaiting, 0),
	}
}

// countsDue returns the earliest time at which the product's status may get new counts. The counts wait for
// a quiet period, in which no access, request or composed resource was created or changed its Ready condition.
//
// Ready counts because, in a large burst, it changes long after the creation. Composed resources count because
// new accesses often follow a new API or plan.
func (c productFacts) countsDue() grant.Instant {
	due, arrivals := grant.ParseInstant(c.Status.CountedAt).Time().Add(countsEvery), slices.Concat(c.granted(), c.Requests)
	for _, r := range c.Observed {
		arrivals = append(arrivals, r.Object)
	}
	for _, o := range arrivals {
		ready, _ := conditionOf(o, typeReady)
		for _, at := range []time.Time{o.GetCreationTimestamp().Time, grant.ParseInstant(ready.Since).Time()} {
			if quiet := at.Add(countsQuiet); quiet.After(due) {
				due = quiet
			}
		}
	}
	return grant.InstantOf(due)
}

// showCounts adds the counts and the unmatched approvals and denials to a product's status.
func (c productFacts) showCounts(v *decision, unmatched unmatchedEntries) {
	n, countedAt := c.publishedCounts(), grant.ParseInstant(c.Status.CountedAt)
	if fresh := c.countAccesses(v.Status, unmatched); c.LookedUp && !fresh.equal(n) {
		if v.Until = c.countsDue(); v.Until.HasPassed(c.Now) {
			n, countedAt = fresh, grant.InstantOf(c.Now)
		} else if c.Status.ObservedGeneration != c.Generation {
			// The warnings still wait, because the rest of a commit may end their cause.
			fresh.unmatchedApprovals, fresh.unmatchedDenials, fresh.unowned = n.unmatchedApprovals, n.unmatchedDenials, n.unowned
			if !fresh.equal(n) {
				n, countedAt = fresh, grant.InstantOf(c.Now)
			}
		}
	}

	v.Status["accessCount"] = n.total
	if countedAt != "" {
		v.Status["countedAt"] = string(countedAt)
	}
	for field, counts := range map[string]map[string]int{"apis": n.apis, "plans": n.plans} {
		parts, _ := v.Status[field].([]any)
		for _, p := range parts {
			if entry, ok := p.(map[string]any); ok {
				entry["accesses"] = counts[text(entry, "name")]
				if unowned := n.unowned[text(entry, "name")]; field == "apis" && unowned > 0 {
					entry["unownedSubscriptions"] = unowned
				}
			}
		}
	}
	if v.Status["waitingCount"] == maxWaiting {
		v.Status["waitingCount"] = maxWaiting + n.unlisted
	}
	c.showUnmatched(v, n)
	c.showUnowned(v, n)
}

// showUnowned sets the condition SubscriptionsOwned. It warns about subscriptions without a Subscription,
// whose tokens the product cannot suspend.
func (c productFacts) showUnowned(v *decision, n accessCounts) {
	var apis []string
	for _, name := range slices.Sorted(maps.Keys(n.unowned)) {
		apis = append(apis, fmt.Sprintf("API %q has %d", name, n.unowned[name]))
	}
	switch {
	case len(apis) > 0:
		v.Conditions = append(v.Conditions, condition{Type: TypeSubscriptionsOwned, Status: isFalse, Reason: reasonUnowned, Message: fmt.Sprintf(
			"the gateway has ACTIVE subscriptions that no resource owns, so their tokens keep working after a withdrawal or a sunset: %s. After a rebuild from Git, they may belong to accesses that the product now refuses. "+
				"Once all manifests are applied, list these subscriptions with kubectl apiplatform doctor, and import each with a Subscription or delete it at the gateway", list(apis))})
	case c.Status.Conditions.has(TypeSubscriptionsOwned):
		v.Conditions = append(v.Conditions, condition{Type: TypeSubscriptionsOwned, Status: isTrue, Reason: reasonOwned})
	}
}
