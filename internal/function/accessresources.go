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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// forProvider returns the Subscription's spec.forProvider, a description of each field whose
// requested value is refused, and whether a field was cleared to be set by the next reconcile.
func (c accessFacts) forProvider(t target, p grant.Permission, sub *resource) (spec map[string]any, unchanged []string, cleared bool) {
	status := v1alpha1.SubscriptionActive
	if c.suspends(p) {
		status = v1alpha1.SubscriptionInactive
	}
	spec = map[string]any{"status": string(status)}
	if t.APIID != "" {
		spec["apiId"] = t.APIID
	} else {
		spec["apiIdRef"] = map[string]any{"name": t.APIObject}
	}
	if t.PlanID != "" {
		spec["subscriptionPlanId"] = t.PlanID
	} else if t.PlanObject != "" {
		spec["subscriptionPlanIdRef"] = map[string]any{"name": t.PlanObject}
	}
	for _, f := range []struct{ field, specPath, value string }{
		{"applicationId", "spec.application", c.Spec.Application},
		{"externalRefId", "spec.externalRefId", c.Spec.ExternalRefID},
		{"billingCustomerId", "spec.billingCustomerId", c.Spec.BillingCustomerID},
		{"billingSubscriptionId", "spec.billingSubscriptionId", c.Spec.BillingSubscriptionID},
	} {
		value, action := f.value, fieldSet
		if deployed(sub) {
			value, action = resolveImmutable(f.field, f.value, sub)
		}
		switch action {
		case fieldKeep:
			unchanged = append(unchanged, fmt.Sprintf("%s from %q to %q", f.specPath, value, f.value))
		case fieldClear:
			cleared = true
		case fieldSet:
		}
		if value != "" {
			spec[f.field] = value
		}
	}
	return spec, unchanged, cleared
}

// A fieldAction says how to treat a field that is immutable at the gateway.
type fieldAction int

const (
	// fieldSet accepts the request, which may already be met.
	fieldSet fieldAction = iota
	// fieldKeep refuses the request and keeps the current value.
	fieldKeep
	// fieldClear clears the field, so that the next reconcile can set it.
	fieldClear
)

// resolveImmutable chooses the value of an immutable field of a deployed Subscription. It normally keeps the
// Subscription's current value, because a value that differs from the gateway's blocks every change but a
// suspension. The exception is a Subscription that already reports ImmutableField, because the field changed while
// the outcome of a create was unknown. The requested value is then accepted as the correction.
func resolveImmutable(field, asked string, sub *resource) (value string, d fieldAction) {
	o := sub.Object.Object
	current, observed := text(o, "spec", "forProvider", field), text(o, "status", "atProvider", field)
	applied, _ := conditionOf(sub.Object, TypeApplied)
	mismatch := applied.Status == isFalse && applied.Reason == reasonImmutable
	switch {
	case asked == current:
		return current, fieldSet
	case asked == "" && current == observed && sub.subscription().Status.AtProvider.Origin == v1alpha1.OriginImported:
		// The provider late-initialized the field.
		return current, fieldSet
	case !mismatch && (asked == "" || asked != observed):
		return current, fieldKeep
	case current != "" && asked != "":
		// Clear the field first. The API server refuses a change from one value to another, and would
		// reject the whole update.
		return "", fieldClear
	default:
		return asked, fieldSet
	}
}

// secrets returns the name of the team's Secret, the reference to the team's own token (nil
// for a generated token), and a refusal if the spec's values cannot be used.
func (c accessFacts) secrets(sub *resource, t *target) (name string, token map[string]any, refused *condition) {
	var currentRef map[string]any
	name = c.secretName()
	if sub != nil {
		o := sub.Object.Object
		currentRef = fields(o, "spec", "forProvider", "subscriptionTokenSecretRef")
		// If the claim is gone, c.Name is empty, so keep the Secret that the Subscription has.
		name = cmp.Or(name, text(o, "spec", "writeConnectionSecretToRef", "name"))
	}
	ref := c.Spec.TokenSecretRef
	// A product's ownTokens applies only to accesses to that product.
	allowed := t != nil && c.hasProductOf(*t) && c.Product.Spec.OwnTokens == ownTokensAllow
	switch {
	case ref == nil:
		return name, nil, nil
	case ref.Name == name:
		refused = refusal(reasonSecretNameTaken, "spec.tokenSecretRef names Secret %q, which this access also writes its token, subscription ID and URL to; set spec.secretName to another name", name)
		if sub != nil {
			return text(sub.Object.Object, "spec", "writeConnectionSecretToRef", "name"), currentRef, refused
		}
	case !allowed && (text(currentRef, "name") != ref.Name || cmp.Or(text(currentRef, "key"), keyToken) != cmp.Or(ref.Key, keyToken)):
		return name, currentRef, refusal(reasonOwnTokenDenied, ownTokenDenied, c.Spec.ProductRef)
	}
	token = map[string]any{"name": ref.Name}
	if ref.Key != "" {
		token["key"] = ref.Key
	}
	return name, token, refused
}

// ownTokensAllow is the value of a product's spec.ownTokens that lets teams supply their
// tokens.
const ownTokensAllow = "Allow"

const ownTokenDenied = "the APIProduct %s does not allow own tokens; remove spec.tokenSecretRef to get a generated token, or ask the platform team to set spec.ownTokens of the product to " + ownTokensAllow

// invocation returns the Subscription's spec.invocation, from which the provider writes the keys apiUrl and
// header of the Secret. While the product's status lacks the API, the Subscription keeps its current value.
func (c accessFacts) invocation(t target, sub *resource) map[string]any {
	if c.hasProductOf(t) {
		if api := partOf(c.Product.Status.APIs, t.APIObject); api.Context != "" {
			invocation := map[string]any{"path": api.Context}
			if api.Header != "" {
				invocation["header"] = api.Header
			}
			return invocation
		}
	}
	if sub == nil {
		return nil
	}
	return fields(sub.Object.Object, "spec", "invocation")
}

// subscription returns the desired Subscription. Crossplane generates its name, so that it
// never takes over an existing Subscription.
func (c accessFacts) subscription(t target, p grant.Permission, settings, forProvider map[string]any, secret string) map[string]any {
	metadata := c.metadata(t, p)
	if t.Product.Namespace != "" {
		metadata["annotations"] = with(fields(metadata, "annotations"), AnnotationPlanObject, t.PlanObject)
	}
	spec := map[string]any{
		"forProvider":                forProvider,
		"writeConnectionSecretToRef": map[string]any{"name": secret},
	}
	maps.Copy(spec, settings)
	if len(c.Spec.SecretMetadata) > 0 {
		spec["connectionSecretMetadata"] = c.Spec.SecretMetadata
	}
	if len(t.ProviderConfigRef) > 0 {
		spec["providerConfigRef"] = t.ProviderConfigRef
	}
	return map[string]any{
		"apiVersion": v1alpha1.SchemeGroupVersion.String(),
		"kind":       v1alpha1.SubscriptionKind,
		"metadata":   metadata,
		"spec":       spec,
	}
}

// adoptionPolicy returns IfExclusive, so that an access cannot take over another team's subscription: IDs
// are not secret, and an adoption replaces the token. A Subscription that an earlier release deployed with
// Never keeps that policy until it reports AdoptionRefused, so that an upgrade rewrites no Subscription.
func adoptionPolicy(sub *resource) v1alpha1.SubscriptionAdoptionPolicy {
	if deployed(sub) && text(sub.Object.Object, "spec", "adoptionPolicy") == string(v1alpha1.SubscriptionAdoptNever) {
		if applied, _ := conditionOf(sub.Object, string(v1alpha1.TypeApplied)); applied.Reason != string(v1alpha1.ReasonAdoptionRefused) {
			return v1alpha1.SubscriptionAdoptNever
		}
	}
	return v1alpha1.SubscriptionAdoptIfExclusive
}

// metadata returns the namespace, labels and annotations of the composed Subscription or ApiKey.
func (c accessFacts) metadata(t target, p grant.Permission) map[string]any {
	annotations := p.Annotations()
	annotations[grant.AnnotationAPI], annotations[grant.AnnotationPlan], annotations[v1alpha1.AnnotationRotateToken] = t.API, t.Plan, c.RotateToken
	return map[string]any{
		"namespace":   c.Namespace,
		"labels":      nonEmpty(map[string]string{grant.LabelProduct: t.Product.Name, grant.LabelProductNamespace: t.Product.Namespace}),
		"annotations": nonEmpty(annotations),
	}
}
