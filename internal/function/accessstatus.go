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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// Values of an APIAccess's status.secret.token.
const (
	tokenOwn       = "Own"
	tokenGenerated = "Generated"
)

// stateExpired is the status.state of an APIAccess that the gateway refuses because of
// spec.expiresAt.
const stateExpired = "EXPIRED"

// An appliedPlan is the plan that a subscription has at the gateway.
type appliedPlan struct {
	// Name is the plan's name in the product. It is empty if there is no subscription, or the subscription
	// has no plan.
	Name string
	// Object is the SubscriptionPlan's name, empty if the namespace has none for the plan.
	Object string
}

// needsPlanLookup reports whether the plan at the gateway may differ from the plan in a Subscription's
// spec. The function then needs the product namespace's SubscriptionPlans, to find the plan by the ID in
// the Subscription's status.
func needsPlanLookup(sub *resource) bool {
	return deployed(sub) && !isTrueNow(sub, TypeApplied)
}

// isTrueNow is true if a condition is True for the current generation of an object.
func isTrueNow(r *resource, conditionType string) bool {
	c, _ := conditionOf(r.Object, conditionType)
	return c.Status == isTrue
}

// appliedPlan returns the plan at the gateway, regardless of the specs of the access and its
// Subscription.
func (c accessFacts) appliedPlan(sub *resource) appliedPlan {
	asked, atGateway := c.currentTarget(sub)
	switch {
	case !atGateway:
		return appliedPlan{}
	case !needsPlanLookup(sub):
		return appliedPlan{Name: asked.Plan, Object: asked.PlanObject}
	}
	observed := sub.subscription().Status.AtProvider
	id := observed.SubscriptionPlanID
	i := slices.IndexFunc(c.Plans, func(p *unstructured.Unstructured) bool {
		return id != "" && text(p.Object, "status", "atProvider", "id") == id
	})
	if i >= 0 {
		return appliedPlan{Name: c.planName(*asked, c.Plans[i]), Object: c.Plans[i].GetName()}
	}
	if id != "" && id == asked.PlanID {
		return appliedPlan{Name: asked.Plan, Object: asked.PlanObject}
	}
	// No SubscriptionPlan has the ID, as after a restore without status, or a change at the gateway.
	name := observed.SubscriptionPlanName
	offered := c.offeredAs(*asked, func(p productPlan) bool {
		return name == cmp.Or(text(p.ForProvider, "planName"), planObject(asked.Product.Name, p))
	})
	return appliedPlan{Name: cmp.Or(offered, name, id)}
}

// offeredAs returns the name under which a product offers a plan to this access, or "". A product can
// offer one plan under several names.
func (c accessFacts) offeredAs(asked target, isPlan func(productPlan) bool) string {
	of := c.productOf(asked)
	if of == nil {
		return ""
	}
	var names []string
	for _, p := range of.Spec.Plans {
		if isPlan(p) {
			names = append(names, p.Name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return of.Spec.rules().NameFor(grant.Access{Namespace: c.Namespace, Name: c.Name}, c.Now, names)
}

// planName returns the name under which a product offers, or offered, a SubscriptionPlan.
func (c accessFacts) planName(asked target, plan *unstructured.Unstructured) string {
	object := plan.GetName()
	if object == asked.PlanObject {
		return asked.Plan
	}
	if name := c.offeredAs(asked, func(p productPlan) bool { return planObject(asked.Product.Name, p) == object }); name != "" {
		return name
	}
	if plan.GetLabels()[grant.LabelProduct] == asked.Product.Name {
		return afterLastDot(object)
	}
	return object
}

// appliedSecret returns the name of the Secret that consumers read, and whether the gateway's token is the
// team's own or generated. While a change of either is not applied yet, it returns the value from the
// access's last status.
func (c accessFacts) appliedSecret(sub *resource, askedName string, askedOwn bool) (name, token string) {
	source := map[bool]string{true: tokenOwn, false: tokenGenerated}
	name, token = askedName, source[askedOwn]
	if !deployed(sub) {
		return name, token
	}
	spec := fields(sub.Object.Object, "spec")
	name, token = text(spec, "writeConnectionSecretToRef", "name"), source[fields(spec, "forProvider", "subscriptionTokenSecretRef") != nil]
	if !sub.Keys[keyToken] {
		name = cmp.Or(c.Status.Secret.Name, name)
	}
	if !isTrueNow(sub, TypeTokenInForce) {
		token = cmp.Or(c.Status.Secret.Token, token)
	}
	return name, token
}

// shownState returns an access's status.state. ended is the word for a token or key that the gateway refuses.
func (c accessFacts) shownState(granted *resource, ended string) string {
	v := granted.verdict(c.Now)
	if v.State == grant.Unknown && ended == "" {
		// A new access has no state until the provider reports, which saves a write.
		return ""
	}
	return v.Show(ended)
}

// setStatus reports what is applied at the gateway, and records an event if the token was replaced.
func (c accessFacts) setStatus(v *decision, t target, askedSecret string, askedOwn bool, sub *resource, accepted, applied condition) {
	name, token := c.appliedSecret(sub, askedSecret, askedOwn)
	secret := map[string]any{"name": name, "token": token}
	v.Status = map[string]any{"api": t.API, "secret": secret}

	generated := token == tokenGenerated
	if generated && c.Status.Secret.UID != "" {
		// Keep the last UID until a new one is known, or a replacement would go unnoticed.
		secret["uid"] = c.Status.Secret.UID
	}

	summary := t.Product.Name + "/" + t.API
	plan := c.appliedPlan(sub).Name
	if plan != "" {
		v.Status["plan"] = plan
		summary = plan + " on " + summary
	}
	if sub != nil {
		at := sub.subscription().Status.AtProvider
		subscription := map[string]any{"name": sub.Object.GetName()}
		if at.ID != "" {
			subscription["id"] = at.ID
		}
		v.Status["subscription"] = subscription
		state := at.Status
		if applied.Reason == reasonExpired {
			state = stateExpired
		}
		state = c.shownState(sub, state)
		for name, value := range map[string]string{
			"state":          state,
			"url":            sub.URL,
			"nextRotationAt": instant(at.NextRotationAt),
			"overlapEndsAt":  instant(&cmp.Or(at.Retiring, &v1alpha1.Retiring{}).Until),
		} {
			if value != "" {
				v.Status[name] = value
			}
		}
		if uid := cmp.Or(at.Token, &v1alpha1.TokenVersion{}).UID; generated && uid != "" {
			secret["uid"] = uid
			inAnotherSecret := c.Status.Secret.UID != "" && c.Status.Secret.UID != uid
			// A restore also gives the Secret a new UID, but its token is then older than the restored access.
			isRestored := cmp.Or(at.TokenIssuedAt, &metav1.Time{}).Time.Before(c.Created)
			// The provider lists a former Secret for as long as its token has not been replaced.
			hasMoved := len(sub.subscription().Status.FormerConnectionSecrets) > 0
			if inAnotherSecret && !isRestored && !hasMoved {
				v.Events = append(v.Events, event{Reason: "TokenReplaced", Message: fmt.Sprintf(
					"Secret %q has a new generated token, because the Secret or the subscription was deleted. The old token stops working: switch all clients to the new token", askedSecret)})
			}
		}
		if applied.Status == isTrue {
			summary += ", " + cmp.Or(state, "not known")
		}
	}
	if applied.Status != isTrue {
		summary += ": " + applied.Reason
	}
	switch {
	case accepted.Reason == text(v.Composed[nameSubscription].Object, "metadata", "annotations", grant.AnnotationWithheld):
		summary += " (" + accepted.Reason + ")"
	case grant.Answer{Refusal: accepted.Reason}.Waits():
		summary += " (asked for " + c.Spec.Plan + ": " + accepted.Reason + ")"
	case accepted.Status != isTrue:
		summary += " (asked for something else: " + accepted.Reason + ")"
	case plan != t.Plan:
		summary += " (asked for " + t.Plan + ")"
	}
	v.Status["summary"] = summary
}
