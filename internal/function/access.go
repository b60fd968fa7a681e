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
	"crypto/sha256"
	"fmt"
	"slices"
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

// A target is a Subscription's product, API and plan, both by their names in the product and
// by the names of their managed resources.
type target struct {
	Product, API, Plan    string
	APIObject, PlanObject string
	ProviderConfigRef     map[string]any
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
			"%s cannot be changed once the subscription is at the gateway, and stays as it was; set it back, or delete this object and create another one, which gets another token", list(unchanged)))
	}
	if token != nil {
		spec["subscriptionTokenSecretRef"] = token
	}

	desired := c.subscription(*t, spec, secret)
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

// target returns the Subscription's target and the Accepted condition. If the requested target
// is refused, it returns the current target, which is nil without a Subscription.
func (c accessFacts) target(sub *resource) (*target, condition) {
	current, atGateway := c.currentTarget(sub)
	applied := c.appliedPlan(sub)
	refuse := func(reason, format string, a ...any) (*target, condition) {
		message := fmt.Sprintf(format, a...)
		if current != nil {
			message += fmt.Sprintf("; until then this access keeps API %q and plan %q", current.API, cmp.Or(applied.Name, current.Plan))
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
		return refuse(reasonProductMissing, "there is no APIProduct %q in namespace %q; name one that is there in spec.productRef, or have the platform team create it", name, c.Namespace)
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
		return refuse(reasonImmutable, "the API cannot be changed from %q of product %q once the subscription is at the gateway; set spec.api and spec.productRef back, or delete this object and create another one, which gets another token", current.API, current.Product)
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
		notes = append(notes, fmt.Sprintf("the APIProduct %q names %s by now; this access stays with %s, where its subscription is",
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

// forProvider returns the Subscription's spec.forProvider, the immutable fields whose
// requested value is refused, and whether a field was cleared to be set by the next reconcile.
func (c accessFacts) forProvider(t target, sub *resource) (spec map[string]any, unchanged []string, cleared bool) {
	status := v1alpha1.SubscriptionActive
	if c.Spec.Suspended {
		status = v1alpha1.SubscriptionInactive
	}
	spec = map[string]any{
		"apiIdRef": map[string]any{"name": t.APIObject},
		"status":   string(status),
	}
	if t.PlanObject != "" {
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
			unchanged = append(unchanged, f.specPath)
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

// resolveImmutable chooses the value of an immutable field of a deployed Subscription. A value
// that differs from the gateway's blocks every change but a suspension, so the Subscription's
// current value normally stays. If that value changed while the outcome of a create was
// unknown, the provider reports ImmutableField, and the requested value is accepted as the
// correction.
func resolveImmutable(field, asked string, sub *resource) (value string, d fieldAction) {
	o := sub.Object.Object
	current, observed := text(o, "spec", "forProvider", field), text(o, "status", "atProvider", field)
	applied, _ := conditionOf(sub.Object, TypeApplied)
	mismatch := applied.Status == isFalse && applied.Reason == reasonImmutable
	switch {
	case asked == current:
		return current, fieldSet
	case asked == "" && current == observed && text(o, "status", "atProvider", "origin") == string(v1alpha1.OriginImported):
		// The provider late-initialized the field.
		return current, fieldSet
	case !mismatch && (asked == "" || asked != observed):
		return current, fieldKeep
	case current != "" && asked != "":
		// The API server refuses a direct change, and with it the whole update.
		return "", fieldClear
	default:
		return asked, fieldSet
	}
}

// secrets returns the name of the team's Secret, the reference to the team's own token (nil
// for a generated token), and a refusal if the spec's values cannot be used.
func (c accessFacts) secrets(sub *resource, t *target) (name string, token map[string]any, refused *condition) {
	var currentRef map[string]any
	name = cmp.Or(c.Spec.SecretName, c.Name)
	if sub != nil {
		o := sub.Object.Object
		currentRef = fields(o, "spec", "forProvider", "subscriptionTokenSecretRef")
		// The claim may be gone, and its name with it.
		name = cmp.Or(name, text(o, "spec", "writeConnectionSecretToRef", "name"))
	}
	ref := c.Spec.TokenSecretRef
	// A product's ownTokens applies only to accesses to that product.
	allowed := c.Product != nil && c.Product.Spec.OwnTokens == ownTokensAllow && (t == nil || t.Product == c.Spec.ProductRef.Name)
	refuse := func(reason, format string, a ...any) *condition {
		return new(notAccepted(reason, fmt.Sprintf(format, a...)))
	}
	switch {
	case ref == nil:
		return name, nil, nil
	case ref.Name == name:
		refused = refuse(reasonSecretNameTaken, "spec.tokenSecretRef names Secret %q, to which token, subscription ID and URL are to be written; name another one to write to in spec.secretName", name)
		if sub != nil {
			return text(sub.Object.Object, "spec", "writeConnectionSecretToRef", "name"), currentRef, refused
		}
	case !allowed && (text(currentRef, "name") != ref.Name || cmp.Or(text(currentRef, "key"), keyToken) != cmp.Or(ref.Key, keyToken)):
		return name, currentRef, refuse(reasonOwnTokenDenied, ownTokenDenied, c.Spec.ProductRef.Name)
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

const ownTokenDenied = "the APIProduct %q takes no tokens of your own; remove spec.tokenSecretRef to have one generated, or have the platform team set spec.ownTokens of the product to " + ownTokensAllow

// subscription returns the desired Subscription. Crossplane generates its name, so that it
// never takes over an existing Subscription.
func (c accessFacts) subscription(t target, forProvider map[string]any, secret string) map[string]any {
	annotations := map[string]any{AnnotationAPI: t.API, AnnotationPlan: t.Plan}
	if c.RotateToken != "" {
		annotations[v1alpha1.AnnotationRotateToken] = c.RotateToken
	}
	spec := map[string]any{
		"forProvider":                forProvider,
		"writeConnectionSecretToRef": map[string]any{"name": secret},
		// Requesting an access must not take over another team's subscription: IDs are not
		// secret, and adoption replaces the token.
		"adoptionPolicy": string(v1alpha1.SubscriptionAdoptNever),
	}
	if len(t.ProviderConfigRef) > 0 {
		spec["providerConfigRef"] = t.ProviderConfigRef
	}
	return map[string]any{
		"apiVersion": v1alpha1.SchemeGroupVersion.String(),
		"kind":       v1alpha1.SubscriptionKind,
		"metadata": map[string]any{
			"namespace":   c.Namespace,
			"labels":      map[string]any{LabelProduct: t.Product},
			"annotations": annotations,
		},
		"spec": spec,
	}
}

// usage blocks the product's deletion while the Subscription exists, because the gateway
// deletes subscriptions together with their API. The using resource is the Subscription: in a
// foreground deletion, the APIAccess and its Usage would wait for each other.
func (c accessFacts) usage(t target) map[string]any {
	return map[string]any{
		"apiVersion": usageAPIVersion,
		"kind":       usageKind,
		"metadata":   map[string]any{"name": usageName(c.CompositeName, t.Product), "namespace": c.Namespace},
		"spec": map[string]any{
			"of": map[string]any{
				"apiVersion":  Group + "/" + Version,
				"kind":        kindProduct,
				"resourceRef": map[string]any{"name": t.Product},
			},
			"by": map[string]any{
				"apiVersion":       v1alpha1.SchemeGroupVersion.String(),
				"kind":             v1alpha1.SubscriptionKind,
				"resourceSelector": map[string]any{"matchControllerRef": true},
			},
			"reason": fmt.Sprintf("APIAccess %q is an access to it; have that deleted first", c.Name),
		},
	}
}

// usageName names the access, because Crossplane shows the name when it refuses to delete the
// product. The name differs by product: a deleted Usage lingers, and a new Usage applied under
// its name would be deleted with it.
func usageName(composite, product string) string {
	sum := sha256.Sum256([]byte(product))
	return fmt.Sprintf("apiaccess-%s-%x", composite, sum[:4])
}

// published returns the SecretPublished condition, which also explains what deleting the
// Secret does.
func published(secret string, own bool, sub *resource) condition {
	p := condition{Type: TypeSecretPublished, Status: isFalse, Reason: reasonNotPublished}
	onDelete := "a new token then replaces the old one, except on a legacy gateway: there the old token stays valid until this access is suspended or deleted, and the Secret gets none"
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
	return condition{Type: TypeTokenInForce, Status: isUnknown, Reason: reasonUnknown, Message: "nothing is known of the token yet"}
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
	case v1alpha1.ReasonConflict, v1alpha1.ReasonAdoptionRefused:
		// The Subscription's own message suggests edits that the owner of an access cannot
		// make.
		applied.Message = "the subscription ID or the token that this access asks for is taken at the gateway: choose another spec.externalRefId or another token. " +
			"If what is there ought to be this one's, the platform team can have it adopted, by the annotation crossplane.io/external-name of " + object
	case v1alpha1.ReasonAPIMissing, v1alpha1.ReasonPlanPending, v1alpha1.ReasonPlanMissing:
		applied.Message = detail + c.productProblems(t)
	case reasonReconcileError:
		applied.Message = fmt.Sprintf("it cannot be carried out for now; what was in force at the gateway stays so, and it is tried again by itself. If it lasts, the platform team has to look at %s and %s: %s",
			object, configName(t.ProviderConfigRef), detail)
	case v1alpha1.ReasonGatewayUnavailable:
		applied.Message = fmt.Sprintf("the gateway of product %q cannot be asked; what was in force there stays so, and it is tried again by itself. If it lasts, the platform team has to look at %s: %s",
			t.Product, configName(t.ProviderConfigRef), detail)
	case v1alpha1.ReasonTokenSecretMissing:
		applied.Message = "the owner of this access has to create the Secret with the token: " + detail
	case v1alpha1.ReasonLegacyGateway:
		applied.Message = "the owner of this access: set plan or token back, or delete this object and create another one, which gets another token; the platform team: upgrade the gateway. " + detail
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
	return fmt.Sprintf(". The platform team finds in APIProduct %q: %s", t.Product, strings.Join(notes, "; "))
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
