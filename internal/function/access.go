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
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// Composition names of an APIAccess's resources. The Usage's name includes the product: a
// Usage is never repointed at another product, because only deleting it lifts the protection.
const (
	nameSubscription = "subscription"
	prefixUsage      = "usage-of-"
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
	reasonNotAccepted     = "NotAccepted"
	reasonSuspended       = "Suspended"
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
)

// accessFacts are the input of decideAccess.
type accessFacts struct {
	// Name and Namespace are those of the APIAccess, or of its claim. Namespace is empty if a
	// legacy composite has no claim.
	Name, Namespace string
	// CompositeName is the name of the composite resource: the APIAccess itself, or the
	// one that Crossplane made for the claim.
	CompositeName string
	Spec          accessSpec
	Status        accessStatus
	// RotateToken is the value of the annotation that requests a new token.
	RotateToken string
	// Product is the referenced APIProduct, or nil if it is missing or not looked up yet.
	Product  *product
	LookedUp bool
	// DeployedAPI is the RestApi that the subscription belongs to at the gateway, if the spec
	// refers to another. That happens when the spec changes while the outcome of a create is
	// unknown.
	DeployedAPI *unstructured.Unstructured
	// Plans are the SubscriptionPlans of the namespace, if needsPlanLookup.
	Plans []*unstructured.Unstructured
	// Observed holds the composed resources by composition name.
	Observed map[string]*resource
}

// A product is the part of an APIProduct that an APIAccess needs.
type product struct {
	Deleting bool
	Spec     productSpec
	Status   productStatus
}

// decideAccess returns the desired resources, status and conditions of an APIAccess.
func decideAccess(c accessFacts) decision {
	sub := c.Observed[nameSubscription]
	t, accepted := c.target(sub)
	secret, token, refused := c.secrets(sub, t)
	if refused != nil && accepted.Status == isTrue {
		accepted = *refused
	}
	if sub == nil && accepted.Status != isTrue {
		return noAccess(accepted)
	}
	if sub != nil {
		c.Namespace = cmp.Or(c.Namespace, sub.Object.GetNamespace())
	}

	spec, unchanged, cleared := c.forProvider(*t, sub)
	if len(unchanged) > 0 && accepted.Status == isTrue {
		accepted = notAccepted(reasonImmutable, fmt.Sprintf(
			"cannot change %s once the subscription is at the gateway; revert the edit, or delete and recreate this access, which replaces a generated token", list(unchanged)))
	}
	if token != nil {
		spec["subscriptionTokenSecretRef"] = token
	}

	desired := c.subscription(*t, c.rotationSpec(*t, sub, token != nil), spec, secret)
	ready, applied := managedState(desired, sub)
	published := published(secret, token != nil, sub)
	usage := prefixUsage + t.Product

	v := decision{
		Composed: map[string]desiredResource{
			nameSubscription: {Object: desired, Ready: ready && published.Status == isTrue},
			usage:            {Object: c.usage(*t), Ready: isReady(c.Observed[usage])},
		},
		Conditions: []condition{accepted, c.explainApplied(applied, *t, sub), published, tokenInForce(sub)},
	}
	// An access is not ready while any part of its spec is refused or still to be applied.
	v.NotReady = refused != nil || len(unchanged) > 0 || cleared || c.Spec.Plan != t.Plan || c.Spec.ProductRef.Name != t.Product || c.Spec.API != "" && c.Spec.API != t.API
	v.Waiting = accepted.Status != isTrue || !ready || cleared
	v.Soon = ready && published.Status != isTrue
	c.setStatus(&v, *t, secret, token != nil, sub, accepted, applied)
	avoidInvalidNames(c.CompositeName, v.Composed)
	return v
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
		p.Message = fmt.Sprintf("Secret %q has token, subscriptionId, apiId and, where the gateway's address is known, url. If it is deleted it is written again; %s", secret, onDelete)
		return p
	}
	p.Message = fmt.Sprintf("Secret %q does not have token, subscriptionId and apiId yet; it is written once the gateway has the subscription, and again after it was deleted; %s", secret, onDelete)
	return p
}

// tokenInForce copies the Subscription's TokenInForce condition. It always returns a
// condition, because Crossplane would otherwise keep that of a deleted Subscription.
func tokenInForce(sub *resource) condition {
	if sub != nil {
		if c, ok := conditionOf(sub.Object, TypeTokenInForce); ok {
			c.Message = inOurTerms.Replace(c.Message)
			return c
		}
	}
	return condition{Type: TypeTokenInForce, Status: isUnknown, Reason: reasonUnknown, Message: "the state of the token is not known yet"}
}

// inOurTerms translates a Subscription's field paths to those of an APIAccess.
var inOurTerms = strings.NewReplacer(
	"spec.writeConnectionSecretToRef", "spec.secretName",
	"spec.forProvider.subscriptionTokenSecretRef", "spec.tokenSecretRef",
	"spec.forProvider.externalRefId", "spec.externalRefId",
	"spec.forProvider.applicationId", "spec.application",
	"spec.forProvider.billing", "spec.billing",
	"spec.forProvider.subscriptionPlanIdRef", "spec.plan",
	"spec.forProvider.apiIdRef", "spec.api",
	"spec.forProvider.apiId", "spec.api",
	"spec.replacementPolicy", "the APIProduct's spec.replacementPolicy",
	"spec.rotation", "the APIProduct's spec.rotation",
)

// explainApplied rewrites the Subscription's Applied condition to say which team must act, and
// how.
func (c accessFacts) explainApplied(applied condition, t target, sub *resource) condition {
	detail := inOurTerms.Replace(applied.Message)
	object := "the Subscription"
	if sub != nil {
		object = fmt.Sprintf("Subscription %q", sub.Object.GetName())
	}
	switch xpv2.ConditionReason(applied.Reason) {
	case v1alpha1.ReasonApplied:
		applied.Message = fmt.Sprintf("application %q has access to API %q of product %q under plan %q", c.Spec.Application, t.API, t.Product, t.Plan)
		if c.Spec.Suspended {
			applied.Reason = reasonSuspended
			applied.Message = "suspended: the gateway refuses calls with its token; set spec.suspended to false to let them through again" + c.productWarning(t)
		}
		if detail != "" {
			applied.Message += "; " + detail
		}
	case v1alpha1.ReasonExpired:
		applied.Message = "expired: the gateway refuses calls with its token; set a later spec.expiresAt, or remove the field, to let them through again" + c.productWarning(t)
	case v1alpha1.ReasonReplacing:
		applied.Message = "the token or plan is being replaced, which needs no action; keep using the token in the Secret"
	case v1alpha1.ReasonConflict, v1alpha1.ReasonAdoptionRefused:
		// The Subscription's own message suggests edits that the owner of an access cannot
		// make.
		applied.Message = "the subscription ID or the token that this access asks for is taken at the gateway: choose another spec.externalRefId or another token. " +
			"If the existing subscription belongs to this access, the platform team can import it with the annotation crossplane.io/external-name on " + object
	case v1alpha1.ReasonAPIMissing, v1alpha1.ReasonPlanPending, v1alpha1.ReasonPlanMissing:
		applied.Message = detail + c.productProblems(t)
	case reasonReconcileError:
		applied.Message = fmt.Sprintf("the spec cannot be applied at the moment; the gateway keeps its last applied state, and the provider retries. If this persists, the platform team has to look at %s and %s: %s",
			object, configName(t.ProviderConfigRef), detail)
	case v1alpha1.ReasonGatewayUnavailable:
		applied.Message = fmt.Sprintf("the gateway of product %q is unavailable; it keeps its last applied state, and the provider retries. If this persists, the platform team has to look at %s: %s",
			t.Product, configName(t.ProviderConfigRef), detail)
	case v1alpha1.ReasonTokenSecretMissing:
		applied.Message = "the owner of this access has to create the Secret with the token: " + detail
	case v1alpha1.ReasonLegacyGateway:
		applied.Message = c.explainLegacy(t, sub, detail)
	case v1alpha1.ReasonAmbiguousAttempt, v1alpha1.ReasonGatewayChanged, v1alpha1.ReasonNewerBaseline:
		applied.Message = fmt.Sprintf("the platform team has to decide, on %s: %s", object, detail)
	default:
		applied.Message = detail
	}
	if c.Spec.Suspended && sub != nil && text(sub.Object.Object, "status", "atProvider", "status") == string(v1alpha1.SubscriptionActive) && applied.Status != isTrue {
		applied.Message = "not suspended yet, the token is still accepted; " + applied.Message
	}
	return applied
}

// hasProductOf reports whether c.Product is the target's product. It is not after a refused
// move to another product.
func (c accessFacts) hasProductOf(t target) bool {
	return c.Product != nil && t.Product == c.Spec.ProductRef.Name
}

// productProblems returns the product's explanation of why the target's API or plan is not
// ready.
func (c accessFacts) productProblems(t target) string {
	if !c.hasProductOf(t) {
		return ""
	}
	var notes []string
	for _, of := range []struct {
		kind, name string
		parts      []partStatus
	}{
		{"API", t.API, c.Product.Status.APIs},
		{"plan", t.Plan, c.Product.Status.Plans},
	} {
		for _, p := range of.parts {
			if p.Name == of.name && !p.Ready {
				notes = append(notes, fmt.Sprintf("%s %q is not ready: %s", of.kind, p.Name, cmp.Or(p.Message, "no reason is given")))
			}
		}
	}
	if len(notes) == 0 {
		return ""
	}
	return fmt.Sprintf(". For the platform team, from APIProduct %q: %s", t.Product, strings.Join(notes, "; "))
}

// productWarning returns the product's warning about a ready API, for example that it needs no
// token.
func (c accessFacts) productWarning(t target) string {
	if !c.hasProductOf(t) {
		return ""
	}
	for _, p := range c.Product.Status.APIs {
		if p.Name == t.API && p.Ready && p.Message != "" {
			return fmt.Sprintf(". But the platform team has to look at API %q of APIProduct %q: %s", t.API, t.Product, p.Message)
		}
	}
	return ""
}

// configName formats a providerConfigRef for a message.
func configName(ref map[string]any) string {
	if len(ref) == 0 {
		return "the provider configuration"
	}
	return fmt.Sprintf("%s %q", cmp.Or(text(ref, "kind"), "ClusterProviderConfig"), text(ref, "name"))
}
