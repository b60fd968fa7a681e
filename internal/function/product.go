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
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
)

// Composition names of an APIProduct's resources.
const (
	prefixAPI      = "api-"
	prefixAPIUsage = "usage-of-api-"
	prefixPlan     = "plan-"
	nameProtection = "protection"
	nameInUse      = "in-use"
)

// A Usage is Crossplane's protection from deletion.
const (
	usageAPIVersion = "protection.crossplane.io/v1beta1"
	usageKind       = "Usage"
)

// Reasons of an APIProduct's conditions.
const (
	reasonReady       = "Ready"
	reasonNotReady    = "NotReady"
	reasonInUse       = "InUse"
	reasonNothing     = "Nothing"
	reasonAsked       = "Asked"
	reasonUnprotected = "Unprotected"
	reasonOwnPlan     = "OwnPlan"
)

// productFacts are the input of decideProduct.
type productFacts struct {
	Name, Namespace string
	Root            rootComposite
	Generation      int64
	Spec            productSpec
	Status          productStatus
	Now             time.Time
	// DeletesCredentials is true if the annotation delete-credentials is "true". The error is for an invalid value.
	DeletesCredentials   bool
	DeleteCredentialsErr error
	// Observed holds the composed resources by composition name, and the dropped RestApis whose deletion waits.
	Observed map[string]*resource
	// APIs are all RestApis of the namespace, while an API is withdrawn.
	APIs []*unstructured.Unstructured
	// Accesses are the Subscriptions or ApiKeys with the product's label. While an API or plan is withdrawn, the
	// list is wider: all Subscriptions in the product's namespace, and those in other namespaces that belong to any
	// product of this namespace. LookedUp is true once Crossplane has looked up Accesses and Requests.
	Accesses []*unstructured.Unstructured
	LookedUp bool
	// Plans holds the referenced SubscriptionPlans that exist, by their names in the product.
	// PlansLookedUp says which references Crossplane has looked up.
	Plans         map[string]*resource
	PlansLookedUp map[string]bool
	// Provider is the LlmProvider of spec.llm, or nil.
	Provider         *resource
	ProviderLookedUp bool
	// Requests are the Usages of the accesses that wait for approval, or are denied.
	Requests []*unstructured.Unstructured
	Taken    TakenNames
}

// decideProduct returns the desired resources, status and conditions of an APIProduct.
func decideProduct(c productFacts) decision {
	decide := c.decideAPIs
	if c.Spec.LLM != nil {
		decide = c.decideModel
	}
	v := decide()
	c.passOnDeleteCredentials(&v)
	c.refuseDeleteCredentials(&v)
	v.Conditions = append(v.Conditions, c.decideProtection(&v))
	c.protectWhileInUse(&v)
	c.showWaiting(&v)
	listings := c.listings(v)
	unmatched := c.findUnmatched(listings)
	c.showCounts(&v, unmatched)
	c.showUngranted(&v)
	c.composeRoster(&v, listings, unmatched.former)
	c.composeTerms(&v)
	v.Conflict = c.takenConfigMap()
	c.warnOfEmptySelector(&v)
	avoidInvalidNames(c.Root.Name, v.Composed)
	return v
}

// decideProtection composes the Usage for spec.protected, and returns the condition Protected.
func (c productFacts) decideProtection(v *decision) condition {
	protected := condition{Type: TypeProtected, Status: isFalse, Reason: reasonUnprotected, Message: "this product can be deleted once no access is left" + c.deletionNote()}
	if c.Spec.Protected {
		protected = condition{Type: TypeProtected, Status: isTrue, Reason: reasonAsked, Message: "spec.protected is true; set it to false to be able to delete this product"}
		c.protect(v, nameProtection, compositeAPIVersion, grant.KindProduct, c.Name, protected.Message)
		if !isReady(c.Observed[nameProtection]) {
			protected = condition{Type: TypeProtected, Status: isUnknown, Reason: reasonPending, Message: "spec.protected is true, but the Usage that blocks the deletion of this product is not ready yet"}
		}
	}
	return protected
}

// protectWhileInUse blocks the product's deletion while it has an access, because the gateway deletes
// subscriptions together with their API. It composes one Usage for all accesses, because Crossplane updates
// the product once for each Usage at every poll.
func (c productFacts) protectWhileInUse(v *decision) {
	if len(c.granted()) == 0 && (c.LookedUp || c.Observed[nameInUse] == nil) {
		return
	}
	c.protect(v, nameInUse, compositeAPIVersion, grant.KindProduct, c.Name,
		"It has APIAccesses, which have to be deleted first; find them with: "+shell.Command("kubectl get gwsub,gwkey -A -l %s=%s", grant.LabelProduct, c.Name))
	// Mark the Usage ready at once, so that the product does not turn unready when it gets its first access.
	v.Composed[nameInUse] = desiredResource{Object: v.Composed[nameInUse].Object, Ready: true}
}

// protect composes a Usage that blocks an object's deletion.
func (c productFacts) protect(v *decision, name, apiVersion, kind, object, reason string) {
	v.Composed[name] = desiredResource{
		Object: map[string]any{
			"apiVersion": usageAPIVersion,
			"kind":       usageKind,
			"metadata":   map[string]any{"namespace": c.Namespace},
			"spec": map[string]any{
				"of":     map[string]any{"apiVersion": apiVersion, "kind": kind, "resourceRef": map[string]any{"name": object}},
				"reason": reason,
			},
		},
		Ready: isReady(c.Observed[name]),
	}
}
