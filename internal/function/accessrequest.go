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

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// usedObject returns the spec.of of a Usage. An empty namespace is that of the Usage.
func usedObject(apiVersion, kind, namespace, name string) map[string]any {
	resourceRef := map[string]any{"name": name}
	if namespace != "" {
		resourceRef["namespace"] = namespace
	}
	return map[string]any{"apiVersion": apiVersion, "kind": kind, "resourceRef": resourceRef}
}

// requestedProduct returns the product in the spec as namespace/name.
func (c accessFacts) requestedProduct() string {
	return cmp.Or(c.Spec.ProductRef.Namespace, c.Namespace) + "/" + c.Spec.ProductRef.Name
}

// requestedAPI returns the API that the access asks for, or "" if nothing says which. An access that names
// no API keeps the API that it was made for, so that a product's new version does not drop its request.
func (c accessFacts) requestedAPI() string {
	switch {
	case c.Spec.API != "":
		return c.Spec.API
	case c.Status.RequestedAPI != "" && c.Status.RequestedProduct == c.requestedProduct():
		return c.Status.RequestedAPI
	case c.Status.API != "" && c.Observed[nameSubscription] == nil:
		// The access has lost its Subscription.
		return c.Status.API
	case c.Product != nil && !c.Product.Excluded && len(c.Product.Spec.APIs) == 1:
		return c.Product.Spec.APIs[0].Name
	}
	return ""
}

// showRequest puts what an access asks for into its status, for as long as it gets no Subscription or ApiKey.
func (c accessFacts) showRequest(v *decision, accepted condition) {
	if v.Composed[nameSubscription].Object != nil || v.Composed[nameKey].Object != nil {
		return
	}
	v.Status["requestedPlan"] = c.Spec.Plan
	// A mistyped spec.api must not outlast its removal from the spec.
	if api := c.requestedAPI(); api != "" && (c.Spec.API == "" || accepted.Reason != reasonAPIUnknown) {
		v.Status["requestedProduct"], v.Status["requestedApi"] = c.requestedProduct(), api
	}
}

// waits reports whether the requested plan is waiting only for the approval of the product's owner.
func (c accessFacts) waits(accepted condition) bool {
	return grant.Answer{Refusal: accepted.Reason}.Waits() || accepted.Status == isTrue && c.answer().Waits()
}

// composeRequest composes the Usage that tells the product about a request that waits for approval, or is denied.
// Without the Usage of a denied request, the product could not tell its denial from a mistyped one. Teams cannot
// write Usages, so they cannot forge a request. The product can also watch these Usages without watching every
// access. Call composeRequest after showCause.
func (c accessFacts) composeRequest(v *decision, t *target, accepted condition) {
	ref, api := c.Spec.ProductRef, c.requestedAPI()
	var state string
	var of map[string]any
	switch {
	case c.waits(accepted):
		state, of = "waits for approval", usedObject(compositeAPIVersion, grant.KindProduct, ref.Namespace, ref.Name)
	case accepted.Reason == grant.ReasonDenied:
		// A denied team must not be able to block the product's deletion, so this Usage protects only the owner's
		// list. Once the product is deleted, the request is no longer denied, and the Usage goes.
		state, of = "has a denied request", usedObject("v1", "ConfigMap", ref.Namespace, grant.RosterName(ref.Name))
	default:
		return
	}
	// A Usage across namespaces needs a using resource. Select the ConfigMap that showCause composes, the
	// only other resource that such an access is sure to have.
	by := map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "resourceSelector": map[string]any{"matchControllerRef": true}}
	if cause := c.Observed[text(v.Status, "reason")]; cause != nil {
		// Crossplane resolves a selector only once, but each new cause has a new ConfigMap.
		by["resourceRef"] = map[string]any{"name": cause.Object.GetName()}
	}
	if t != nil {
		api = t.API
	}
	// Leave the plan out of the composition name. A change of plan would otherwise drop the old Usage, and
	// Crossplane keeps a dropped Usage until its using resource is gone.
	v.Composed[prefixRequest+c.requestedProduct()] = desiredResource{Ready: true, Object: map[string]any{
		"apiVersion": usageAPIVersion,
		"kind":       usageKind,
		"metadata": map[string]any{
			"namespace": c.Namespace,
			"labels":    map[string]any{LabelRequestedProduct: ref.Name, grant.LabelProductNamespace: cmp.Or(ref.Namespace, c.Namespace)},
			"annotations": nonEmpty(map[string]string{
				grant.AnnotationAccess: c.Name, grant.AnnotationAPI: api, grant.AnnotationPlan: c.Spec.Plan,
				AnnotationApplication: c.Spec.Application, AnnotationPurpose: c.Spec.Purpose,
			}),
		},
		"spec": map[string]any{
			"of":     of,
			"by":     by,
			"reason": fmt.Sprintf("APIAccess %q %s; delete that APIAccess first, or stop allowing its namespace", c.Name, state),
		},
	}}
}
