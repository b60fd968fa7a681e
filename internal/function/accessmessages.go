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
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
)

// inOurTerms translates a Subscription's field paths to those of an APIAccess.
var inOurTerms = strings.NewReplacer(
	"spec.writeConnectionSecretToRef", "spec.secretName",
	"spec.connectionSecretMetadata", "spec.secretMetadata",
	"spec.forProvider.subscriptionTokenSecretRef", "spec.tokenSecretRef",
	"spec.forProvider.externalRefId", "spec.externalRefId",
	"spec.forProvider.applicationId", "spec.application",
	"spec.forProvider.billing", "spec.billing",
	"spec.forProvider.subscriptionPlanIdRef", "spec.plan",
	"spec.forProvider.subscriptionPlanId", "spec.plan",
	"spec.forProvider.apiIdRef", "spec.api",
	"spec.forProvider.apiId", "spec.api",
	"spec.replacementPolicy", "the APIProduct's spec.replacementPolicy",
	"spec.rotation", "the APIProduct's spec.rotation",
)

// explainApplied rewrites the Subscription's Applied condition to say which team must act, and
// how.
func (c accessFacts) explainApplied(applied condition, t target, p grant.Permission, sub *resource) condition {
	detail := inOurTerms.Replace(applied.Message)
	object := "the Subscription"
	if sub != nil {
		object = fmt.Sprintf("Subscription %q", sub.Object.GetName())
	}
	if sub != nil && c.productSetsNever(t) {
		// Crossplane would undo a patch of the Subscription.
		detail = strings.ReplaceAll(detail, replaceable.Advice(sub.subscription()), removeNever(t))
	}
	if applied.Reason == string(v1alpha1.ReasonWithdrawn) && p.Withheld != "" {
		// The function has suspended the access too, so report an ordinary suspension. The condition
		// Accepted gives the cause.
		applied.Reason, detail = string(v1alpha1.ReasonApplied), ""
	}
	switch xpv2.ConditionReason(applied.Reason) {
	case v1alpha1.ReasonApplied:
		// The Subscription keeps its application if a change of spec.application is refused.
		application := ptr.Deref(sub.subscription().Spec.ForProvider.ApplicationID, c.Spec.Application)
		applied.Message = fmt.Sprintf("application %q has access to API %q of product %s under plan %q", application, t.API, t.Product, t.Plan)
		if p.Withheld != "" {
			applied.Reason = reasonSuspended
			applied.Message = "suspended by the product: the gateway refuses calls with this access's token; the condition " + TypeAccepted + " says why" + c.productWarning(t)
		} else if c.Spec.Suspended {
			applied.Reason = reasonSuspended
			applied.Message = "suspended: the gateway refuses calls with this access's token; set spec.suspended to false to allow calls again" + c.productWarning(t)
		}
		if open := stillOpen(sub, c.Now); open != "" {
			applied.Message += open
		} else if detail != "" {
			applied.Message += "; " + detail
		}
	case v1alpha1.ReasonWithdrawn:
		// The provider suspends an access that the function would grant. Either only the provider knows the cause,
		// or it has not yet seen that the product grants the access again. Keep the provider's message.
		applied.Status, applied.Reason = isFalse, reasonSuspended
	case v1alpha1.ReasonExpired:
		applied.Message = "expired: the gateway refuses calls with this access's token; " + c.howToRenew(p) + c.productWarning(t) + stillOpen(sub, c.Now)
	case v1alpha1.ReasonReplacing:
		applied.Message = "the token or plan is being replaced, which needs no action; keep using the token in the Secret"
	case v1alpha1.ReasonConflict, v1alpha1.ReasonAdoptionRefused:
		if sub != nil && sub.Object.GetAnnotations()[v1alpha1.AnnotationCreateAttempt] == "" {
			// No create was refused: the Subscription waits for a choice among existing subscriptions.
			applied.Message = fmt.Sprintf("the platform team has to resolve this on %s: %s", object, applied.Message)
			break
		}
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
		// The reason also covers a provider config that does not admit the namespace, so the text claims no outage.
		applied.Message = fmt.Sprintf("the gateway of product %s cannot be used; it keeps its last applied state, and the provider retries; if this persists, the platform team has to look at %s: %s",
			t.Product, configName(t.ProviderConfigRef), detail)
	case v1alpha1.ReasonTokenSecretMissing:
		applied.Message = "the owner of this access has to create the Secret with the token: " + detail
	case v1alpha1.ReasonCredentialLeaked:
		applied.Message = explainLeak(sub, detail)
	case v1alpha1.ReasonLegacyGateway:
		applied.Message = c.explainLegacy(t, sub, detail)
	case v1alpha1.ReasonAmbiguousAttempt, v1alpha1.ReasonGatewayChanged, v1alpha1.ReasonNewerBaseline:
		applied.Message = fmt.Sprintf("the platform team has to resolve this on %s: %s", object, detail)
	default:
		applied.Message = detail
	}
	if (c.teamReason() != "" || p.Withheld != "") && sub.works(c.Now) && applied.Status != isTrue {
		applied.Message = "not suspended yet, the token is still accepted; " + applied.Message
	}
	return applied
}

// howToRenew returns the remedy for an expired access, which depends on whether the product or
// spec.expiresAt ended it.
func (c accessFacts) howToRenew(p grant.Permission) string {
	if p.Ends().HasPassed(c.Now) || p.Ends() == c.expiry(p) && p.Ends() != "" {
		return "the product has ended this access, and the condition " + TypeAccepted + " says why"
	}
	return "set a later spec.expiresAt, or remove the field, to allow calls again"
}

// stillOpen returns a warning if the Subscription is not active, but the application can still call the API
// through an unowned subscription. Otherwise it returns "".
func stillOpen(sub *resource, now time.Time) string {
	ids := sub.subscription().Status.UnownedIDs
	if len(ids) == 0 || sub.works(now) {
		return ""
	}
	return fmt.Sprintf(". But the API stays open to the application through an ACTIVE subscription that no resource owns (%s); the platform team has to delete that subscription at the gateway", strings.Join(ids, ", "))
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
	return fmt.Sprintf(". For the platform team, from APIProduct %s: %s", t.Product, strings.Join(notes, "; "))
}

// productWarning returns the product's warning about a ready API, for example that it needs no
// token.
func (c accessFacts) productWarning(t target) string {
	if !c.hasProductOf(t) {
		return ""
	}
	for _, p := range c.Product.Status.APIs {
		if p.Name == t.API && p.Ready && p.Message != "" {
			return fmt.Sprintf(". But the platform team has to look at API %q of APIProduct %s: %s", t.API, t.Product, p.Message)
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
