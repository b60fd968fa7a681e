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
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// Composition names of an APIAccess's resources.
const (
	nameSubscription = "subscription"
	nameKey          = "key"
	prefixRequest    = "request-for-"
)

// Reasons of an APIAccess's conditions.
const (
	reasonAccepted        = "Accepted"
	reasonLookingUp       = "LookingUp"
	reasonClaimMissing    = "ClaimMissing"
	reasonProductMissing  = "ProductMissing"
	reasonProductDeleting = "ProductDeleting"
	reasonAPIUnknown      = "ApiUnknown"
	reasonAPINotNamed     = "ApiNotNamed"
	reasonPlanUnknown     = "PlanUnknown"
	reasonWithdrawn       = "Withdrawn"
	reasonGatewayKept     = "GatewayKept"
	reasonSecretNameTaken = "SecretNameTaken"
	reasonOwnTokenDenied  = "OwnTokenDenied"
	reasonAPIDeprecated   = "ApiDeprecated"
	reasonNotForModels    = "NotForModels"
	reasonConfigNotShared = "ProviderConfigNotShared"
	reasonProductNotReady = "ProductNotReady"
	reasonNotAccepted     = "NotAccepted"
	reasonSuspended       = grant.ReasonSuspended
	reasonPublished       = "Published"
	reasonNotPublished    = "NotPublished"
	reasonUnknown         = "Unknown"
	reasonImmutable       = string(v1alpha1.ReasonImmutableField)
	reasonExpired         = string(v1alpha1.ReasonExpired)
	reasonReplacing       = string(v1alpha1.ReasonReplacing)
)

// Keys of a team's Secret.
const (
	keyToken          = v1alpha1.DefaultTokenKey
	keySubscriptionID = "subscriptionId"
	keyAPIID          = "apiId"
	keyURL            = "url"

	// These are for an access to a model.
	keyAPIKey   = v1alpha1.DefaultAPIKeyKey
	keyName     = "name"
	keyParentID = "parentId"
	keyAPIURL   = "apiUrl"
)

// accessFacts are the input of decideAccess.
type accessFacts struct {
	// Name and Namespace identify the APIAccess, or its claim. Namespace is empty if a legacy composite has
	// no claim.
	Name, Namespace string
	// CompositeName is the name of the composite resource: the APIAccess itself, or the XAPIAccess that
	// Crossplane made for the claim.
	CompositeName string
	Root          rootComposite
	// CompositeUID and Created are the composite resource's too. A restore changes both.
	CompositeUID string
	Created      time.Time

	Spec   accessSpec
	Status accessStatus
	// RotateToken is the value of the annotation that requests a new token.
	RotateToken string
	// Leaked is the value of the annotation that reports leaks.
	Leaked string
	// Product is the referenced APIProduct, or nil if it is missing or not looked up yet.
	Product  *product
	LookedUp bool
	// CurrentProduct is the product of the existing Subscription or ApiKey, if the spec now refers to
	// another product.
	CurrentProduct *product
	// DeployedAPI is the RestApi that the subscription belongs to at the gateway, if the Subscription's spec refers
	// to another RestApi. That happens when the spec changes while the outcome of a create is unknown.
	DeployedAPI *unstructured.Unstructured
	// Plans are the SubscriptionPlans of the product's namespace, if needsPlanLookup.
	Plans []*unstructured.Unstructured
	// Proxy is the LlmProxy that a product with spec.llm has composed for this access, or nil.
	Proxy *resource
	// Observed holds the composed resources by composition name.
	Observed map[string]*resource
	// Members are the ApiKey or the Subscriptions of the access, of which there can be several after a restore.
	// The access keeps the first, which Observed has under its usual name. Secret is read only if there are several.
	Members []member
	Secret  teamSecret
	// TakesOver is true if takeOverFormer has composed a Subscription or ApiKey that has found nothing yet.
	// That resource is left out of Observed.
	TakesOver bool
	// Taken has the ApiKey if its name is taken. TakenAPI and TakenPlan are the names of the requested RestApi and
	// SubscriptionPlan, if the product cannot compose them for that reason.
	Taken               TakenNames
	TakenAPI, TakenPlan string

	Now time.Time
}

// A product is the part of an APIProduct that an APIAccess needs.
type product struct {
	Deleting bool
	// Excluded is true if the product does not allow the namespace of the access.
	Excluded bool
	Spec     productSpec
	Status   productStatus
	// object is the APIProduct, without the decisions about other namespaces.
	object map[string]any
}

// productOf returns the product of the requested or the current target, or nil.
func (c accessFacts) productOf(t target) *product {
	if t.Product == c.Spec.ProductRef {
		return c.Product
	}
	return c.CurrentProduct
}

// hasProductOf reports whether c.Product is the target's product, and allows this access's namespace. It is
// false after a refused move, when the spec names the new product and the target still has the old product.
func (c accessFacts) hasProductOf(t target) bool {
	return c.Product != nil && !c.Product.Excluded && t.Product == c.Spec.ProductRef
}

// decideAccess returns the desired resources, status and conditions of an APIAccess.
func decideAccess(c accessFacts) decision {
	sub, key, target := c.Observed[nameSubscription], c.Observed[nameKey], c.target
	decide := accessFacts.decideSubscription
	if c.isModelAccess() {
		target, decide = c.modelTarget, accessFacts.decideKey
	}
	granted := cmp.Or(sub, key)
	t, accepted := target(granted)
	if granted != nil {
		c.Namespace = cmp.Or(c.Namespace, granted.Object.GetNamespace())
	}

	v := decide(c, t, granted, accepted)
	if granted == nil {
		c.showRequest(&v, accepted)
		c.takeOverFormer(&v, accepted)
	}
	c.nameAccess(&v)
	c.passLeaks(&v, granted)
	c.retireUsages(&v)
	c.quoteContact(&v, t)
	c.showCause(&v)
	c.composeRequest(&v, t, accepted)
	v.Until = c.nextChange(v.Until)
	avoidInvalidNames(c.Root.Name, v.Composed)
	return v
}

// decideSubscription returns the decision for an access to an API: its Subscription, status and conditions.
func (c accessFacts) decideSubscription(t *target, sub *resource, accepted condition) decision {
	secret, token, refused := c.secrets(sub, t)
	if refused != nil && accepted.Status == isTrue {
		accepted = *refused
	}
	if sub == nil && accepted.Status != isTrue {
		return noAccess(accepted)
	}

	// Check the permission for both the requested plan and the plan at the gateway. The old plan stays in
	// force until the change is applied, and a legacy gateway may refuse the change.
	p := c.decidePermission(*t, sub, t.Plan, cmp.Or(c.appliedPlan(sub).Name, t.Plan))
	accepted = c.withPermission(accepted, *t, p)
	spec, unchanged, cleared := c.forProvider(*t, p, sub)
	if len(unchanged) > 0 && accepted.Status == isTrue {
		accepted = notAccepted(reasonImmutable, fmt.Sprintf(
			"cannot change %s once the subscription is at the gateway; revert the edit, or delete and recreate this access, which replaces a generated token", list(unchanged)))
	}
	if token != nil {
		spec["subscriptionTokenSecretRef"] = token
	}

	settings := c.rotationSpec(*t, sub, token != nil)
	if at := c.expiry(p); at != "" {
		settings["expiresAt"] = string(at)
	}
	if invocation := c.invocation(*t, sub); invocation != nil {
		settings["invocation"] = invocation
	}
	settings["adoptionPolicy"] = string(adoptionPolicy(sub))
	desired := c.subscription(*t, p, settings, spec, secret)
	ready, applied := c.subscriptionState(desired, sub)
	published := published(secret, token != nil, sub)

	v := decision{
		Composed:   map[string]desiredResource{nameSubscription: {Object: desired, Ready: ready && published.Status == isTrue}},
		Conditions: []condition{accepted, c.explainApplied(applied, *t, p, sub), published, tokenInForce(sub)},
		Until:      p.Ends(),
	}
	// An access is not ready while any part of its spec is refused or still to be applied.
	v.NotReady = refused != nil || len(unchanged) > 0 || cleared || p.Withheld != "" || isVetoed(sub) || !c.asksFor(*t)
	// Crossplane watches the Subscription. Polling for the provider's report would only slow a burst of new accesses.
	awaitsReport := sub != nil && sub.subscription().Status.AtProvider.ID == "" && sub.verdict(c.Now).State == grant.Unknown
	v.Waiting = accepted.Status != isTrue && p.Withheld == "" || !ready && !awaitsReport || cleared
	v.Soon = ready && published.Status != isTrue
	c.setStatus(&v, *t, secret, token != nil, sub, accepted, applied)
	if at := c.expiry(p); at != "" {
		v.Status["expiresAt"] = string(at)
	}
	c.showDeprecation(&v, *t, p)
	c.warnOfExpiry(&v, *t, p)
	return v
}

// subscriptionState is managedState for the Subscription of the access.
func (c accessFacts) subscriptionState(desired map[string]any, sub *resource) (ready bool, applied condition) {
	if sub == nil && len(c.Status.Conditions) == 0 {
		// A new access describes the Subscription that this reconcile creates. Its conditions then stay the same
		// until the provider reports, which saves a write and a reconcile.
		sub = &resource{Object: &unstructured.Unstructured{Object: desired}}
	}
	return managedState(desired, sub)
}

// nameAccess annotates the Subscription or ApiKey with the name of its access, for the provider. Call it
// after the comparison with the observed resource. A resource from an earlier release lacks the annotation,
// and would otherwise make its access unready.
func (c accessFacts) nameAccess(v *decision) {
	for _, name := range []string{nameSubscription, nameKey} {
		if r, ok := v.Composed[name]; ok && c.Name != "" {
			annotate(r.Object, grant.AnnotationAccess, c.Name)
		}
	}
}

// asksFor reports whether the spec names this target.
func (c accessFacts) asksFor(t target) bool {
	return c.Spec.ProductRef == t.Product && c.Spec.Plan == t.Plan && cmp.Or(c.Spec.API, t.API) == t.API
}

// noAccess is the decision for an APIAccess that has no Subscription and is refused one.
func noAccess(accepted condition) decision {
	return decision{
		Composed: map[string]desiredResource{},
		NotReady: true,
		Waiting:  true,
		Status:   map[string]any{"summary": "no access: " + accepted.Reason},
		Conditions: []condition{
			accepted,
			{Type: TypeApplied, Status: isFalse, Reason: reasonNotAccepted, Message: "there is no subscription; the condition " + TypeAccepted + " says why"},
			{Type: TypeSecretPublished, Status: isFalse, Reason: reasonNotAccepted, Message: "there is no subscription, so there is no Secret"},
			tokenInForce(nil),
		},
	}
}

func notAccepted(reason, message string) condition {
	return condition{Type: TypeAccepted, Status: isFalse, Reason: reason, Message: message}
}

// published returns the SecretPublished condition, which also explains what deleting the
// Secret does.
func published(secret string, own bool, sub *resource) condition {
	p := condition{Type: TypeSecretPublished, Status: isFalse, Reason: reasonNotPublished}
	onDelete := "a new token then replaces the old token, which on a legacy gateway needs the product's spec.replacementPolicy"
	if own {
		onDelete = "the token stays the same"
	}
	if sub != nil && text(sub.Object.Object, "spec", "writeConnectionSecretToRef", "name") == secret &&
		sub.Keys[keyToken] && sub.Keys[keySubscriptionID] && sub.Keys[keyAPIID] {
		p.Status, p.Reason = isTrue, reasonPublished
		p.Message = fmt.Sprintf("Secret %q has token, header, subscriptionId, apiId and, where the gateway's address is known, url and apiUrl. If it is deleted it is written again; %s", secret, onDelete)
		return p
	}
	p.Message = fmt.Sprintf("Secret %q does not have token, subscriptionId and apiId yet; it is written once the gateway has the subscription. If it is deleted it is written again; %s", secret, onDelete)
	return p
}

// tokenInForce copies the Subscription's TokenInForce condition. It always returns a condition, because
// Crossplane would otherwise keep showing the last condition of a deleted Subscription.
func tokenInForce(sub *resource) condition {
	if sub != nil {
		if c, ok := conditionOf(sub.Object, TypeTokenInForce); ok {
			c.Message = inOurTerms.Replace(c.Message)
			return c
		}
	}
	return condition{Type: TypeTokenInForce, Status: isUnknown, Reason: reasonUnknown, Message: "the state of the token is not known yet"}
}
