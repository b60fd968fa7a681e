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
)

// A target is a Subscription's product, API and plan, both by their names in the product and
// by the names of their managed resources.
type target struct {
	Product, API, Plan    string
	APIObject, PlanObject string
	ProviderConfigRef     map[string]any
}

// target returns the Subscription's target and the Accepted condition. If the requested target
// is refused, it returns the current target, which is nil without a Subscription.
func (c accessFacts) target(sub *resource) (*target, condition) {
	current, atGateway := c.currentTarget(sub)
	applied := c.appliedPlan(sub)
	refuse := func(reason, format string, a ...any) (*target, condition) {
		message := fmt.Sprintf(format, a...)
		if current != nil {
			message += fmt.Sprintf("; until then, this access keeps API %q and plan %q", current.API, cmp.Or(applied.Name, current.Plan))
		}
		return current, notAccepted(reason, message)
	}

	name := c.Spec.ProductRef.Name
	switch {
	case c.Namespace == "":
		return refuse(reasonClaimMissing, "this object belongs to no claim, so there is no namespace to compose in; create a claim, an APIAccess of the group %s, instead", LegacyGroup)
	case !c.LookedUp:
		return current, condition{Type: TypeAccepted, Status: isUnknown, Reason: reasonLookingUp, Message: "the product is being looked up"}
	case c.Product == nil:
		return refuse(reasonProductMissing, "there is no APIProduct %q in namespace %q; name an existing product in spec.productRef, or ask the platform team to create it", name, c.Namespace)
	case c.Product.Deleting && current == nil:
		return refuse(reasonProductDeleting, "the APIProduct %q is being deleted and takes no new accesses; name another one in spec.productRef", name)
	case !atGateway && c.bringsDeniedToken(current):
		return refuse(reasonOwnTokenDenied, ownTokenDenied, name)
	}

	same := current != nil && current.Product == name
	t := &target{Product: name, API: c.Spec.API, Plan: c.Spec.Plan, ProviderConfigRef: c.Product.Spec.ProviderConfigRef}
	var withdrawn []string

	apis := apiNames(c.Product.Spec)
	switch {
	case t.API == "" && same:
		t.API = current.API
	case t.API == "" && len(apis) == 1:
		t.API = apis[0]
	case t.API == "":
		return refuse(reasonAPINotNamed, "the APIProduct %q has several APIs; name one of them in spec.api: %s", name, list(apis))
	}
	switch {
	case slices.Contains(apis, t.API):
		t.APIObject = objectName(name, t.API)
	case same && current.API == t.API:
		t.APIObject = current.APIObject
		withdrawn = append(withdrawn, fmt.Sprintf("API %q (it has %s)", t.API, list(apis)))
	default:
		return refuse(reasonAPIUnknown, "the APIProduct %q has no API %q; name one of these in spec.api: %s", name, t.API, list(apis))
	}
	if atGateway && t.APIObject != current.APIObject && t.APIObject != deployedAPIHandle(sub) {
		return refuse(reasonImmutable, "the API cannot be changed from %q of product %q once the subscription is at the gateway; revert spec.api and spec.productRef, or delete and recreate this access, which replaces a generated token", current.API, current.Product)
	}

	i := slices.IndexFunc(c.Product.Spec.Plans, func(p productPlan) bool { return p.Name == t.Plan })
	usedPlanObject, planUsed := planInUse(t.Plan, current, applied)
	switch {
	case i >= 0:
		t.PlanObject = planObject(name, c.Product.Spec.Plans[i])
	case same && planUsed:
		t.PlanObject = usedPlanObject
		withdrawn = append(withdrawn, fmt.Sprintf("plan %q (it offers %s)", t.Plan, list(planNames(c.Product.Spec))))
	default:
		return refuse(reasonPlanUnknown, "the APIProduct %q offers no plan %q; choose one of these in spec.plan: %s", name, t.Plan, list(planNames(c.Product.Spec)))
	}

	accepted := condition{Type: TypeAccepted, Status: isTrue, Reason: reasonAccepted}
	var notes []string
	if atGateway && len(current.ProviderConfigRef) > 0 && !(isSubset(current.ProviderConfigRef, t.ProviderConfigRef) && isSubset(t.ProviderConfigRef, current.ProviderConfigRef)) {
		// At another gateway the subscription could be neither found nor suspended.
		accepted.Reason = reasonGatewayKept
		notes = append(notes, fmt.Sprintf("the APIProduct %q names %s now; this access stays with %s, where its subscription is",
			name, configName(t.ProviderConfigRef), configName(current.ProviderConfigRef)))
		t.ProviderConfigRef = current.ProviderConfigRef
	}
	if len(withdrawn) > 0 {
		accepted.Reason = reasonWithdrawn
		notes = append(notes, fmt.Sprintf("the APIProduct %q no longer has %s; this access keeps it until its owner chooses another one", name, list(withdrawn)))
	}
	accepted.Message = strings.Join(notes, "; ")
	return t, accepted
}

// planInUse returns the SubscriptionPlan for a plan name that the Subscription has in its spec
// or at the gateway. The latter lets a user revert an unapplied change, even to a withdrawn
// plan.
func planInUse(name string, asked *target, applied appliedPlan) (object string, ok bool) {
	if asked != nil && asked.Plan == name {
		return asked.PlanObject, true
	}
	return applied.Object, applied.Name == name && applied.Object != ""
}

// bringsDeniedToken reports whether an access would move its own token to a product that does
// not allow own tokens.
func (c accessFacts) bringsDeniedToken(from *target) bool {
	return from != nil && from.Product != c.Spec.ProductRef.Name && c.Spec.TokenSecretRef != nil && c.Product.Spec.OwnTokens != ownTokensAllow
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
		Product:           o.GetLabels()[LabelProduct],
		API:               o.GetAnnotations()[AnnotationAPI],
		Plan:              o.GetAnnotations()[AnnotationPlan],
		APIObject:         text(o.Object, "spec", "forProvider", "apiIdRef", "name"),
		PlanObject:        text(o.Object, "spec", "forProvider", "subscriptionPlanIdRef", "name"),
		ProviderConfigRef: fields(o.Object, "spec", "providerConfigRef"),
	}
	if c.DeployedAPI != nil {
		t.Product, t.API, t.APIObject = c.DeployedAPI.GetLabels()[LabelProduct], "", c.DeployedAPI.GetName()
	}
	// If the label or annotations were removed, derive the names from the referenced objects.
	t.Product = cmp.Or(t.Product, beforeLastDot(t.APIObject))
	t.API = cmp.Or(t.API, afterLastDot(t.APIObject))
	t.Plan = cmp.Or(t.Plan, afterLastDot(t.PlanObject))
	return t, deployed(sub)
}

// deployed reports whether a Subscription exists at the gateway.
func deployed(sub *resource) bool {
	return sub != nil && flag(sub.Object.Object, "status", "deployed")
}

// deployedAPIHandle returns the handle of the API that the gateway reports for a deployed
// Subscription. A RestApi's handle defaults to its name.
func deployedAPIHandle(sub *resource) string {
	if !deployed(sub) {
		return ""
	}
	return text(sub.Object.Object, "status", "atProvider", "apiId")
}

func beforeLastDot(s string) string {
	return s[:max(strings.LastIndexByte(s, '.'), 0)]
}

func afterLastDot(s string) string {
	return s[strings.LastIndexByte(s, '.')+1:]
}
