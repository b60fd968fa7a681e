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
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// A target is a Subscription's product, API and plan, both by their names in the product and
// by the names of their managed resources.
type target struct {
	Product               grant.Ref
	API, Plan             string
	APIObject, PlanObject string
	// APIID and PlanID are set if the product is in another namespace, which references cannot
	// reach.
	APIID, PlanID     string
	ProviderConfigRef map[string]any
}

// target returns the Subscription's target and the Accepted condition. If the requested target
// is refused, it returns the current target, which is nil without a Subscription.
func (c accessFacts) target(sub *resource) (*target, condition) {
	current, _ := c.currentTarget(sub)
	if c.Namespace != "" && !c.LookedUp {
		return current, lookingUp()
	}
	if current != nil && current.PlanID != "" && c.productOf(*current) != nil {
		// A plan gets a new ID when the gateway loses its data. An access that keeps the plan needs that ID too.
		current.PlanID = cmp.Or(partOf(c.productOf(*current).Status.Plans, current.PlanObject).ID, current.PlanID)
	}
	t, accepted := c.requestedTarget(sub)
	t, accepted = c.undoRefusedMove(cmp.Or(t, current), sub, accepted)
	if t != nil && accepted.Status != isTrue {
		accepted.Message += fmt.Sprintf("; until then, this access keeps API %q and plan %q", t.API, cmp.Or(c.appliedPlan(sub).Name, t.Plan))
	}
	return t, accepted
}

func lookingUp() condition {
	return condition{Type: TypeAccepted, Status: isUnknown, Reason: reasonLookingUp, Message: "the product is being looked up"}
}

// refusal returns an Accepted condition that is False.
func refusal(reason, format string, a ...any) *condition {
	return new(notAccepted(reason, fmt.Sprintf(format, a...)))
}

// requestedTarget returns the target that the spec asks for, or nil and the refusal.
func (c accessFacts) requestedTarget(sub *resource) (*target, condition) {
	current, atGateway := c.currentTarget(sub)
	if refused := c.checkProduct(current, atGateway); refused != nil {
		return nil, *refused
	}
	ref, spec := c.Spec.ProductRef, c.Product.Spec
	t := &target{Product: ref, ProviderConfigRef: spec.ProviderConfigRef}
	if refused := cmp.Or(c.chooseAPI(t, sub), c.checkDeprecation(*t, current), c.choosePlan(t, sub)); refused != nil {
		return nil, *refused
	}

	accepted := condition{Type: TypeAccepted, Status: isTrue, Reason: reasonAccepted}
	var notes, withdrawn []string
	if atGateway && len(current.ProviderConfigRef) > 0 && !(isSubset(current.ProviderConfigRef, t.ProviderConfigRef) && isSubset(t.ProviderConfigRef, current.ProviderConfigRef)) {
		// Keep the Subscription's provider config. At the product's new gateway, the provider could neither
		// find nor suspend the subscription.
		accepted.Reason = reasonGatewayKept
		notes = append(notes, fmt.Sprintf("the APIProduct %s names %s now; this access stays with %s, where its subscription is",
			ref, configName(t.ProviderConfigRef), configName(current.ProviderConfigRef)))
		t.ProviderConfigRef = current.ProviderConfigRef
	}
	if refused := cmp.Or(checkConfig(*t), c.checkApproval(current), c.resolveIDs(t, current)); refused != nil {
		return nil, *refused
	}

	if apis := apiNames(spec); !slices.Contains(apis, t.API) {
		withdrawn = append(withdrawn, fmt.Sprintf("API %q (it has %s)", t.API, list(apis)))
	}
	if _, offered := spec.plan(t.Plan); !offered {
		withdrawn = append(withdrawn, fmt.Sprintf("plan %q (it offers %s)", t.Plan, list(planNames(spec))))
	}
	if len(withdrawn) > 0 {
		accepted.Reason = reasonWithdrawn
		notes = append(notes, fmt.Sprintf("the APIProduct %s no longer has %s; the removal does not suspend this access; to follow the product, set spec.plan to an offered plan, or create a new APIAccess for an offered API", ref, list(withdrawn)))
	}
	accepted.Message = strings.Join(notes, "; ")
	return t, accepted
}

// checkProduct refuses a product that the access cannot use at all.
func (c accessFacts) checkProduct(current *target, atGateway bool) *condition {
	ref := c.Spec.ProductRef
	switch {
	case c.Namespace == "":
		return refusal(reasonClaimMissing, "this XAPIAccess belongs to no claim, so there is no namespace for its resources; replace it with a claim, which is an APIAccess of the group %s", grant.LegacyGroup)
	case c.Product == nil && ref.Namespace == "":
		return refusal(reasonProductMissing, "there is no APIProduct %q in namespace %q; name an existing product and its namespace in spec.productRef, or ask the platform team to create it", ref.Name, c.Namespace)
	case c.Product == nil || c.Product.Excluded:
		// Use the same message for a missing product and for a product that excludes this namespace, so
		// that a team cannot probe for products.
		return refusal(reasonProductMissing, "there is no APIProduct %s that namespace %q may use; correct spec.productRef, or ask the platform team to offer the product to this namespace", ref, c.Namespace)
	case c.Product.Deleting && current == nil:
		return refusal(reasonProductDeleting, "the APIProduct %s is being deleted and takes no new accesses; name another one in spec.productRef", ref)
	case !atGateway && c.bringsDeniedToken(current):
		return refusal(reasonOwnTokenDenied, ownTokenDenied, ref)
	}
	return nil
}

// chooseAPI sets the target's API. An access keeps an API that its product has withdrawn.
func (c accessFacts) chooseAPI(t *target, sub *resource) *condition {
	current, atGateway := c.currentTarget(sub)
	same, apis := current != nil && current.Product == t.Product, apiNames(c.Product.Spec)
	switch t.API = c.requestedAPI(); {
	case c.Spec.API == "" && same:
		t.API = current.API
	case t.API == "":
		return refusal(reasonAPINotNamed, "the APIProduct %s has several APIs; name one of them in spec.api: %s", t.Product, list(apis))
	}
	switch {
	case slices.Contains(apis, t.API):
		t.APIObject = objectName(t.Product.Name, t.API)
	case same && current.API == t.API:
		t.APIObject = current.APIObject
	default:
		return refusal(reasonAPIUnknown, "the APIProduct %s has no API %q; name one of these in spec.api: %s", t.Product, t.API, list(apis))
	}

	switch {
	case current == nil || same && t.APIObject == current.APIObject:
		return nil
	case current.APIID != "" || t.Product.Namespace != "":
		// Refuse the change for a product in another namespace even before the Subscription is deployed. A
		// create may be in flight, and afterwards the API server refuses a change of apiId.
	case !atGateway || t.APIObject == current.APIObject || t.APIObject == c.deployedAPIName(sub):
		return nil
	}
	remedy := "revert spec.api and spec.productRef, and request the other API with a second access of another name"
	if c.Root.Name != c.CompositeName {
		// The team edits the composite resource, which may have room for only one access.
		remedy = fmt.Sprintf("revert the change in the composite resource %q, and request the other API with a copy of that resource under another name", cmp.Or(c.Root.Claim, c.Root.Name))
	}
	return refusal(reasonImmutable, "the API cannot be changed from %q of product %s once the subscription exists; %s", current.API, current.Product, remedy)
}

// choosePlan sets the target's plan. An access keeps a plan that its product has withdrawn.
func (c accessFacts) choosePlan(t *target, sub *resource) *condition {
	current, _ := c.currentTarget(sub)
	t.Plan = c.Spec.Plan
	plan, offered := c.Product.Spec.plan(t.Plan)
	object, used := planInUse(t.Plan, current, c.appliedPlan(sub))
	switch {
	case offered:
		t.PlanObject = planObject(t.Product.Name, plan)
	case used && current.Product == t.Product:
		t.PlanObject = object
	default:
		return refusal(reasonPlanUnknown, "the APIProduct %s offers no plan %q; choose one of these in spec.plan: %s", t.Product, t.Plan, list(planNames(c.Product.Spec)))
	}
	return nil
}

// checkConfig refuses a product in another namespace that uses a namespaced ProviderConfig. The
// Subscription is in the team's namespace, where the same name would select the team's own ProviderConfig.
func checkConfig(t target) *condition {
	if t.Product.Namespace == "" || text(t.ProviderConfigRef, "kind") != "ProviderConfig" {
		return nil
	}
	return refusal(reasonConfigNotShared, "the APIProduct %s uses a ProviderConfig, which serves only that namespace; the administrator has to name a ClusterProviderConfig in spec.providerConfigRef", t.Product)
}

// checkApproval refuses a new plan that is not approved. decidePermission handles the current plan.
func (c accessFacts) checkApproval(current *target) *condition {
	a := c.answer()
	if a.Refusal == "" || current != nil && current.Product == c.Spec.ProductRef && current.Plan == c.Spec.Plan {
		return nil
	}
	return new(notAccepted(a.Refusal, a.Explain(c.Spec.ProductRef, c.Product.Spec.rules())))
}

// resolveIDs sets the API's and the plan's IDs for a product in another namespace. It takes them from the product's
// status. IDs derived from the names could belong to another product's API or plan at the gateway.
func (c accessFacts) resolveIDs(t, current *target) *condition {
	notReady := refusal(reasonProductNotReady, "API %q or plan %q is not at the gateway yet; if this persists, the owner of APIProduct %s has to look at its conditions %s and %s",
		t.API, t.Plan, t.Product, TypeAPIsReady, TypePlansReady)
	if c.TakenAPI != "" && c.TakenAPI == t.APIObject || c.TakenPlan != "" {
		return notReady
	}
	if t.Product.Namespace == "" {
		return nil
	}
	t.APIID, t.PlanID = partOf(c.Product.Status.APIs, t.APIObject).ID, partOf(c.Product.Status.Plans, t.PlanObject).ID
	if current != nil {
		t.APIID = current.APIID
		if current.PlanObject == t.PlanObject {
			t.PlanID = cmp.Or(t.PlanID, current.PlanID)
		}
	}
	if t.APIID != "" && t.PlanID != "" {
		return nil
	}
	return notReady
}

// planInUse returns the SubscriptionPlan for a plan name that the Subscription has in its spec or at the
// gateway. Accepting the plan at the gateway lets a user revert a change that is not applied yet, even if
// the product has withdrawn that plan.
func planInUse(name string, asked *target, applied appliedPlan) (object string, ok bool) {
	if asked != nil && asked.Plan == name {
		return asked.PlanObject, true
	}
	return applied.Object, applied.Name == name && applied.Object != ""
}

// bringsDeniedToken reports whether an access would move its own token to a product that does
// not allow own tokens.
func (c accessFacts) bringsDeniedToken(from *target) bool {
	return from != nil && from.Product != c.Spec.ProductRef && c.Spec.TokenSecretRef != nil && c.Product.Spec.OwnTokens != ownTokensAllow
}

// currentTarget returns the target that a Subscription has now, and whether the Subscription
// is deployed. The deployed API overrides the spec's, which may have changed while the outcome
// of a create was unknown.
func (c accessFacts) currentTarget(sub *resource) (*target, bool) {
	if sub == nil {
		return nil, false
	}
	o := sub.Object
	t := &target{
		Product:           grant.Ref{Name: o.GetLabels()[grant.LabelProduct]},
		API:               o.GetAnnotations()[grant.AnnotationAPI],
		Plan:              o.GetAnnotations()[grant.AnnotationPlan],
		APIObject:         text(o.Object, "spec", "forProvider", "apiIdRef", "name"),
		PlanObject:        text(o.Object, "spec", "forProvider", "subscriptionPlanIdRef", "name"),
		ProviderConfigRef: fields(o.Object, "spec", "providerConfigRef"),
	}
	if t.APIID = text(o.Object, "spec", "forProvider", "apiId"); t.APIID != "" {
		t.Product = grant.Ref{Name: cmp.Or(t.Product.Name, beforeLastDot(t.APIID)), Namespace: cmp.Or(o.GetLabels()[grant.LabelProductNamespace], c.Spec.ProductRef.Namespace)}
		t.APIObject = objectName(t.Product.Name, cmp.Or(t.API, afterLastDot(t.APIID)))
		t.PlanObject, t.PlanID = o.GetAnnotations()[AnnotationPlanObject], text(o.Object, "spec", "forProvider", "subscriptionPlanId")
	}
	if c.DeployedAPI != nil {
		t.Product.Name, t.API, t.APIObject = c.DeployedAPI.GetLabels()[grant.LabelProduct], "", c.DeployedAPI.GetName()
	}
	// If the label or annotations were removed, derive the names from the referenced objects.
	t.Product.Name = cmp.Or(t.Product.Name, beforeLastDot(t.APIObject))
	t.API = cmp.Or(t.API, afterLastDot(t.APIObject))
	t.Plan = cmp.Or(t.Plan, afterLastDot(t.PlanObject))
	return t, deployed(sub)
}

// deployed reports whether a Subscription exists at the gateway.
func deployed(sub *resource) bool {
	return sub.subscription().Status.Deployed
}

func beforeLastDot(s string) string {
	return s[:max(strings.LastIndexByte(s, '.'), 0)]
}

func afterLastDot(s string) string {
	return s[strings.LastIndexByte(s, '.')+1:]
}
