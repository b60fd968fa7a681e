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
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

// nameRoster is the composition name of the ConfigMap that lists a product's accesses.
const nameRoster = "roster"

// maxRosterSize keeps the ConfigMap below Kubernetes' limit of 1 MiB.
const maxRosterSize = 900 << 10

// composeRoster lists the accesses in a ConfigMap. The product's status cannot have the list, because each
// reconcile of an access reads the whole product.
func (c productFacts) composeRoster(v *decision, listings []grant.Listing, former grant.Former) {
	var data map[string]any
	switch observed := c.Observed[nameRoster]; {
	case c.LookedUp:
		data = map[string]any{grant.RosterKey: encodeRoster(c.Generation, listings, former)}
	case observed != nil:
		data = fields(observed.Object.Object, "data")
	default:
		return
	}
	v.Composed[nameRoster] = c.configMap(grant.RosterName(c.Name), data)
}

func (c productFacts) configMap(name string, data map[string]any) desiredResource {
	return desiredResource{Ready: true, Object: map[string]any{
		"apiVersion": "v1",
		"kind":       "ConfigMap",
		"metadata":   map[string]any{"name": name, "namespace": c.Namespace, "labels": map[string]any{grant.LabelProduct: c.Name}},
		"data":       data,
	}}
}

func encodeRoster(generation int64, listings []grant.Listing, former grant.Former) string {
	roster := grant.Roster{Generation: generation, Accesses: listings, Former: former}
	for {
		text, _ := json.Marshal(roster) // Strings and numbers always have an encoding.
		if len(text) <= maxRosterSize {
			return string(text)
		}
		// The owner needs the accesses more than the history.
		if len(roster.Former.Approvals)+len(roster.Former.Denials) > 0 {
			roster.Former = grant.Former{}
			continue
		}
		fitting := len(roster.Accesses) * maxRosterSize / len(text)
		roster.Accesses, roster.Omitted = listings[:fitting], len(listings)-fitting
	}
}

// listings returns the product's holders and requests, sorted by name. v has the product's composed resources.
func (c productFacts) listings(v decision) []grant.Listing {
	type key struct {
		grant.Request
		claim bool
	}
	all, held, rules := []grant.Listing{}, map[key]int{}, c.Spec.rules()
	for _, o := range c.granted() {
		for _, l := range c.listHolder(rules, v, o) {
			held[key{l.Request, l.Claim}], all = len(all), append(all, l)
		}
	}
	for _, usage := range c.Requests {
		if usage.GetDeletionTimestamp() != nil {
			continue
		}
		r, annotations := requestIn(usage), usage.GetAnnotations()
		if i, ok := held[key{r, grant.IsOfClaim(usage)}]; ok {
			// A holder asks again when it has lost its approval, and a restore can give a claim two composites.
			all[i].Purpose = annotations[AnnotationPurpose]
			continue
		}
		held[key{r, grant.IsOfClaim(usage)}] = len(all)
		all = append(all, grant.Listing{
			Request: r, Claim: grant.IsOfClaim(usage), Application: annotations[AnnotationApplication], API: annotations[grant.AnnotationAPI],
			Purpose: annotations[AnnotationPurpose], State: grant.Requested, Reason: cmp.Or(rules.Answer(r, c.Now).Refusal, reasonPending),
		})
	}
	slices.SortStableFunc(all, func(a, b grant.Listing) int {
		return cmp.Or(strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Name, b.Name), strings.Compare(a.Plan, b.Plan))
	})
	return all
}

// listHolder lists a Subscription or ApiKey under the plan that the gateway has. While a change of plan is
// not applied, it also lists the request for the new plan.
func (c productFacts) listHolder(rules grant.Rules, v decision, o *unstructured.Unstructured) []grant.Listing {
	access, asked, _ := grant.AccessOf(o)
	r := &resource{Object: o}
	verdict := r.verdict(c.Now)
	listing := func(plan string, state grant.State) grant.Listing {
		return grant.Listing{
			Request: grant.Request{Namespace: access.Namespace, Name: access.Name, Plan: plan}, Claim: grant.IsOfClaim(o), API: access.API,
			Application: cmp.Or(ptr.Deref(r.subscription().Spec.ForProvider.ApplicationID, ""), o.GetLabels()[labelApplication]),
			State:       state, Reason: c.holderReason(rules, access, plan, r),
			ExpiresAt: grant.Instant(instant(cmp.Or(r.subscription().Spec.ExpiresAt, r.key().Spec.ForProvider.ExpiresAt))),
		}
	}
	if c.Spec.LLM != nil {
		l := listing(asked, verdict.State)
		l.Warning = verdict.Elsewhere
		if proxy := v.Composed[prefixProxy+access.Namespace+"/"+access.Name]; l.Reason == "" && (!proxy.Ready || rules.IsSuperseded(l.Request)) {
			// The proxy has the plan's budget.
			l.Reason = reasonProductNotReady
		}
		return []grant.Listing{l}
	}
	l := listing(c.planAtGateway(rules, access, asked, r.subscription()), verdict.State)
	if l.State != grant.Active {
		l.Warning = strings.TrimPrefix(stillOpen(r, c.Now), ". But ")
	}
	if l.State == grant.Inactive {
		l.Warning = cmp.Or(l.Warning, c.ignoredSuspension(access.API), verdict.Elsewhere)
	}
	if l.Plan == asked {
		return []grant.Listing{l}
	}
	move := listing(asked, grant.Requested)
	move.Reason = cmp.Or(move.Reason, reasonPending)
	return []grant.Listing{l, move}
}

// planAtGateway returns the name under which the product judges the plan that a subscription has.
func (c productFacts) planAtGateway(rules grant.Rules, access grant.Access, asked string, sub *v1alpha1.Subscription) string {
	id := sub.Status.AtProvider.SubscriptionPlanID
	var names []string
	for _, p := range c.Status.Plans {
		if id != "" && p.ID == id {
			names = append(names, p.Name)
		}
	}
	if len(names) == 0 || slices.Contains(names, asked) || id == ptr.Deref(sub.Spec.ForProvider.SubscriptionPlanID, "") {
		return asked
	}
	return rules.NameFor(access, c.Now, names)
}

// permit returns the permission that a holder has recorded, and the one that the product's spec gives it now.
func (c productFacts) permit(rules grant.Rules, access grant.Access, r *resource, plans ...string) (recorded, current grant.Permission) {
	recorded = grant.Recorded(r.Object.GetAnnotations())
	// The product does not read Namespaces. The access and the provider do.
	access.Excluded = recorded.Withheld == grant.ReasonNamespaceNotAllowed || withdrawal.IsExclusion(r.veto())
	return recorded, rules.Permit(access, recorded, c.Now, plans...)
}

// holderReason says why the gateway lacks what a holder asks for, or returns "".
func (c productFacts) holderReason(rules grant.Rules, access grant.Access, plan string, r *resource) string {
	recorded, p := c.permit(rules, access, r, plan)
	_, applied := managedState(nil, r)
	switch {
	case p.Withheld != "":
		return p.Withheld
	case applied.Status != isTrue && !slices.Contains([]string{reasonExpired, reasonSuspended, reasonWithdrawn}, applied.Reason):
		return applied.Reason
	case grant.IsTeamReason(r.veto().Reason):
		return r.veto().Reason
	case recorded.Withheld != "", isVetoed(r), recorded.ApprovedUntil != p.ApprovedUntil:
		// The access or the provider has yet to follow the owner's last decision.
		return reasonPending
	case r.verdict(c.Now).End.Reason == v1alpha1.ReasonSuspended:
		return reasonSuspended
	case applied.Status != isTrue, applied.Reason == reasonExpired:
		return applied.Reason
	}
	return ""
}

// ignoredSuspension returns a warning if one of the product's APIs admits calls without a token, or "".
func (c productFacts) ignoredSuspension(api string) string {
	restAPI := c.Observed[prefixAPI+api]
	if restAPI == nil {
		return ""
	}
	if public, _, _ := unstructured.NestedStringSlice(restAPI.Object.Object, "status", "atProvider", "publicOperations"); len(public) > 0 {
		// The suspension keeps the team out of all operations that need a token. A warning would fail access deny.
		return ""
	}
	switch v1alpha1.SubscriptionValidation(text(restAPI.Object.Object, "status", "atProvider", "subscriptionValidation")) {
	case v1alpha1.SubscriptionValidationConditional:
		return fmt.Sprintf("calls to API %q still pass if they do not meet the executionCondition of its policy subscription-validation; ask the administrator to remove the condition", api)
	case v1alpha1.SubscriptionValidationMissing:
		return fmt.Sprintf("calls to API %q still pass, because some or all of its operations lack the policy subscription-validation; ask the administrator to add that policy", api)
	case v1alpha1.SubscriptionValidationEnforced:
	}
	return ""
}
