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
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// labelApplication names the application of an ApiKey, whose spec has no such field.
const labelApplication = "app.kubernetes.io/name"

// inModelsTerms translates an ApiKey's field paths to those of an APIAccess.
var inModelsTerms = strings.NewReplacer(
	"spec.writeConnectionSecretToRef", "spec.secretName",
	"spec.connectionSecretMetadata", "spec.secretMetadata",
	"spec.forProvider.expiresAt", "spec.expiresAt",
)

// isModelAccess reports whether an access has, or is to get, an ApiKey in place of a Subscription.
func (c accessFacts) isModelAccess() bool {
	return c.Observed[nameKey] != nil || c.Observed[nameSubscription] == nil && c.Product != nil && !c.Product.Excluded && c.Product.Spec.LLM != nil
}

// keyTarget returns the target that an ApiKey has. APIID is the handle of its proxy.
func keyTarget(key *resource) *target {
	if key == nil {
		return nil
	}
	o := key.Object
	return &target{
		Product:           grant.Ref{Name: o.GetLabels()[grant.LabelProduct], Namespace: o.GetLabels()[grant.LabelProductNamespace]},
		Plan:              o.GetAnnotations()[grant.AnnotationPlan],
		APIID:             text(o.Object, "spec", "forProvider", "parent", "id"),
		ProviderConfigRef: fields(o.Object, "spec", "providerConfigRef"),
	}
}

// modelTarget returns the ApiKey's target and the Accepted condition. An existing key's plan is the approved plan,
// even if the access asks for another, because the proxy enforces the approved plan's budget.
func (c accessFacts) modelTarget(key *resource) (*target, condition) {
	t, ref := keyTarget(key), c.Spec.ProductRef
	if t != nil && c.productOf(*t) != nil {
		if a, ok := c.productOf(*t).Spec.rules().ModelApproval(c.Namespace, c.Name); ok {
			t.Plan = a.Plan
		}
	}
	if c.Namespace != "" && !c.LookedUp {
		return t, lookingUp()
	}
	if refused := c.checkModel(t); refused != nil {
		if t != nil {
			refused.Message += fmt.Sprintf("; until then, this access keeps its key and plan %q", c.budgetedPlan(*t))
		}
		return t, *refused
	}
	if t == nil {
		proxy := c.Proxy.Object.Object
		t = &target{Product: ref, Plan: c.Spec.Plan, APIID: text(proxy, "status", "atProvider", "id"), ProviderConfigRef: fields(proxy, "spec", "providerConfigRef")}
	}
	if _, offered := c.Product.Spec.plan(t.Plan); !offered {
		return t, condition{Type: TypeAccepted, Status: isTrue, Reason: reasonWithdrawn, Message: fmt.Sprintf(
			"the APIProduct %s no longer has plan %q (it offers %s); the removal does not suspend this access, which keeps its budget until the product's owner approves another plan", ref, t.Plan, list(planNames(c.Product.Spec)))}
	}
	return t, condition{Type: TypeAccepted, Status: isTrue, Reason: reasonAccepted}
}

// budgetedPlan returns the plan whose budget the proxy enforces. That differs from the approval's plan if
// the approval names a plan that the product does not offer.
func (c accessFacts) budgetedPlan(t target) string {
	if c.Proxy == nil {
		return t.Plan
	}
	return cmp.Or(c.Proxy.Object.GetAnnotations()[grant.AnnotationPlan], t.Plan)
}

// checkModel refuses a spec that the product cannot grant. current is nil if there is no ApiKey.
func (c accessFacts) checkModel(current *target) *condition {
	s := c.Spec
	if current != nil && c.Namespace != "" && current.Product != s.ProductRef {
		return refusal(reasonImmutable, "the product cannot be changed from %s once the key exists; revert spec.productRef, or delete and recreate this access", current.Product)
	}
	if refused := c.checkProduct(current, true); refused != nil {
		return refused
	}
	if s.API+s.ExternalRefID+s.BillingCustomerID+s.BillingSubscriptionID != "" || s.TokenSecretRef != nil {
		return refusal(reasonNotForModels, "the APIProduct %s offers a model; remove spec.api, tokenSecretRef, externalRefId and the billing IDs, which are for APIs", s.ProductRef)
	}
	if _, offered := c.Product.Spec.plan(s.Plan); !offered && (current == nil || current.Plan != s.Plan) {
		return refusal(reasonPlanUnknown, "the APIProduct %s offers no plan %q; choose one of these in spec.plan: %s", s.ProductRef, s.Plan, list(planNames(c.Product.Spec)))
	}
	if refused := c.checkApproval(current); refused != nil || current != nil {
		return refused
	}
	if refused := checkConfig(target{Product: s.ProductRef, ProviderConfigRef: c.Product.Spec.ProviderConfigRef}); refused != nil {
		return refused
	}
	// Wait until the LlmProxy owns its handle at the gateway. Otherwise the key could be issued for
	// somebody else's proxy with that handle.
	if c.Proxy == nil || isForeign(c.Proxy.Object) || !flag(c.Proxy.Object.Object, "status", "deployed") || text(c.Proxy.Object.Object, "status", "atProvider", "id") == "" {
		return refusal(reasonProductNotReady, "the proxy of this access is not at the gateway yet; if this persists, the owner of APIProduct %s has to look at its condition %s", s.ProductRef, TypeModelReady)
	}
	if o := c.Taken[nameKey]; o != nil {
		return new(notAccepted(reasonConflict, explainTaken(o)))
	}
	return nil
}

// decideKey returns the decision for an access to a model: its ApiKey, status and conditions.
func (c accessFacts) decideKey(t *target, key *resource, accepted condition) decision {
	if t == nil {
		return noAccess(accepted)
	}
	p := c.decidePermission(*t, key, t.Plan)
	accepted = c.withPermission(accepted, *t, p)
	desired := c.apiKey(*t, p, key)
	secret := text(desired, "spec", "writeConnectionSecretToRef", "name")
	ready, applied := c.keyState(desired, *t, p, key)

	published := condition{Type: TypeSecretPublished, Status: isFalse, Reason: reasonNotPublished, Message: fmt.Sprintf("Secret %q does not have apiKey yet; it is written once the gateway has the key", secret)}
	if key != nil && key.Keys[keyAPIKey] && text(key.Object.Object, "spec", "writeConnectionSecretToRef", "name") == secret {
		published.Status, published.Reason = isTrue, reasonPublished
		if published.Message = fmt.Sprintf("Secret %q has apiKey and apiUrl", secret); key.URL == "" {
			published.Message = fmt.Sprintf("Secret %q has apiKey; for apiUrl, the platform team has to set gateway.invocationURL in %s", secret, configName(t.ProviderConfigRef))
		}
	}

	v := decision{
		Composed: map[string]desiredResource{
			// Do not wait for the Secret of a suspended or expired key, which may never have had a Secret.
			nameKey: {Object: desired, Ready: ready && (published.Status == isTrue || applied.Reason != string(v1alpha1.ReasonApplied))},
		},
		Conditions: []condition{accepted, applied, published, {Type: TypeTokenInForce, Status: isUnknown, Reason: reasonUnknown, Message: "an access to a model has a key in place of a token; see the condition " + TypeApplied}},
		NotReady:   accepted.Status != isTrue && accepted.Reason != reasonProductMissing || p.Withheld != "",
		Waiting:    p.Withheld == "" && (accepted.Status != isTrue || !ready),
		Soon:       applied.Reason == string(v1alpha1.ReasonApplied) && published.Status != isTrue,
		Until:      p.Ends(),
		Status:     c.keyStatus(key, applied),
	}
	plan := c.budgetedPlan(*t)
	v.Status["plan"], v.Status["secret"] = plan, map[string]any{"name": secret, "token": tokenGenerated}
	v.Status["summary"] = fmt.Sprintf("%s on %s, %s", plan, t.Product.Name, cmp.Or(text(v.Status, "state"), applied.Reason))
	if at := c.expiry(p); at != "" {
		v.Status["expiresAt"] = string(at)
	}
	c.warnOfExpiry(&v, *t, p)
	return v
}

// apiKey returns the desired ApiKey.
func (c accessFacts) apiKey(t target, p grant.Permission, key *resource) map[string]any {
	// A claim and an APIAccess with the same name share one approval and one proxy. The last argument gives
	// them different keys.
	name, had := keyObjectName(c.Name, t.APIID, strconv.FormatBool(c.isClaim())), map[string]any(nil)
	if key != nil {
		name, had = key.Object.GetName(), fields(key.Object.Object, "spec")
	}
	forProvider := map[string]any{"parent": map[string]any{"kind": v1alpha1.LlmProxyKind, "id": t.APIID}}
	if at := c.expiry(p); at != "" {
		forProvider["expiresAt"] = string(at)
	}
	rotation := fields(c.rotationSpec(t, key, false), "rotation")
	spec := map[string]any{
		"forProvider":       forProvider,
		"providerConfigRef": t.ProviderConfigRef,
		// Without spec.rotation, an ApiKey would refuse calls while it is rotated.
		"rotation":                   with(rotation, "overlap", cmp.Or(text(rotation, "overlap"), "0s")),
		"writeConnectionSecretToRef": map[string]any{"name": cmp.Or(c.Spec.SecretName, c.Name, text(had, "writeConnectionSecretToRef", "name"))},
	}
	if c.suspends(p) {
		spec["suspended"] = true
	}
	if len(c.Spec.SecretMetadata) > 0 {
		spec["connectionSecretMetadata"] = c.Spec.SecretMetadata
	}
	metadata := with(c.metadata(t, p), "name", name)
	// kubectl get shows this label as the key's application.
	if application := cmp.Or(c.Spec.Application, c.Name); len(validation.IsValidLabelValue(application)) == 0 {
		metadata["labels"] = with(fields(metadata, "labels"), labelApplication, application)
	}
	return map[string]any{"apiVersion": gatewayAPIVersion, "kind": v1alpha1.ApiKeyKind, "metadata": metadata, "spec": spec}
}

// keyState returns whether the ApiKey and its proxy are as the spec asks, and the condition Applied.
func (c accessFacts) keyState(desired map[string]any, t target, p grant.Permission, key *resource) (bool, condition) {
	ready, applied := managedState(desired, key)
	applied.Message = inModelsTerms.Replace(applied.Message)
	if applied.Reason == string(v1alpha1.ReasonWithdrawn) {
		if applied.Reason = reasonSuspended; p.Withheld == "" {
			// The provider suspends a key that the function would grant. Either only the provider knows the cause,
			// or it has not yet seen that the product grants the access again. Keep the provider's message.
			return false, applied
		}
	}
	if key.key().Spec.Suspended && !flag(desired, "spec", "suspended") {
		return false, condition{Type: TypeApplied, Status: isUnknown, Reason: reasonPending, Message: "the key is about to be restored"}
	}
	switch proxyReady, proxy := managedState(nil, c.Proxy); {
	case (applied.Reason == reasonSuspended || applied.Reason == reasonExpired) && key.verdict(c.Now).State == grant.Unknown:
		// Keep the ApiKey's message, which warns that the router may still accept the key.
		ready = false
	case applied.Reason == reasonSuspended && key.works(c.Now):
		ready, applied.Reason, applied.Message = false, reasonPending, "not suspended yet, the key is still accepted"
	case applied.Reason == reasonSuspended && p.Withheld != "":
		applied.Status, applied.Message = isTrue, "suspended by the product: the gateway refuses calls with this access's key; the condition "+TypeAccepted+" says why"
	case applied.Reason == reasonSuspended:
		ready, applied.Status, applied.Message = true, isTrue, "suspended: the gateway refuses calls with this access's key; set spec.suspended to false to allow calls again"
	case applied.Reason == reasonExpired:
		applied.Message = "expired: the gateway refuses calls with this access's key; " + c.howToRenew(p)
	case applied.Status == isTrue && (!proxyReady || proxy.Status == isFalse):
		ready, applied.Status, applied.Reason = proxyReady && ready, isFalse, reasonProductNotReady
		applied.Message = fmt.Sprintf("the proxy of this access is not ready; if this persists, the owner of APIProduct %s has to look at its condition %s", t.Product, TypeModelReady)
	case applied.Status == isTrue:
		applied.Message = fmt.Sprintf("this access has a key for the model of product %s under plan %q", t.Product, t.Plan)
	case flag(desired, "spec", "suspended") && key.works(c.Now):
		applied.Message = "not suspended yet, the key is still accepted; " + applied.Message
	}
	return ready, applied
}

// keyStatus returns the fields of an access's status that come from its ApiKey.
func (c accessFacts) keyStatus(key *resource, applied condition) map[string]any {
	if key == nil {
		return map[string]any{}
	}
	at, state := key.key().Status.AtProvider, ""
	switch {
	case applied.Reason == reasonExpired:
		state = stateExpired
	case at.ID != "", applied.Reason == reasonSuspended, applied.Reason == string(v1alpha1.ReasonCredentialLeaked):
		state = string(grant.Inactive)
	}
	return nonEmpty(map[string]string{
		"state": c.shownState(key, state), "url": key.URL,
		"nextRotationAt": instant(at.NextRotationAt), "overlapEndsAt": instant(&cmp.Or(at.Retiring, &v1alpha1.SecondAPIKey{}).Until),
	})
}

// writtenByKey reports whether an ApiKey wrote the Secret that has this key name and parent. A team
// may name any Secret, and a rotation adds a suffix to the name.
func writtenByKey(name, parent string, key *unstructured.Unstructured) bool {
	return strings.HasPrefix(name, key.GetName()) && parent == text(key.Object, "spec", "forProvider", "parent", "id")
}
