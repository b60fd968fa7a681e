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
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// Status of a condition.
const (
	isTrue    = "True"
	isFalse   = "False"
	isUnknown = "Unknown"
)

// Condition types and reasons of the composite resources.
const (
	typeReady  = "Ready"
	typeSynced = "Synced"
	// typeResponsive is False while Crossplane drops most events about a composite
	// resource, since there were too many.
	typeResponsive = "Responsive"

	// TypeAccepted says whether the spec of an APIAccess can be granted.
	TypeAccepted = "Accepted"
	// TypeApplied says whether the spec is applied at the gateway.
	TypeApplied = string(v1alpha1.TypeApplied)
	// TypeTokenInForce says whether the gateway has the token that is in the Secret.
	TypeTokenInForce = string(v1alpha1.TypeTokenInForce)
	// TypeSecretPublished says whether the team's Secret exists.
	TypeSecretPublished = "SecretPublished"

	// TypeAPIsReady and TypePlansReady say whether all APIs and plans of an APIProduct are
	// ready.
	TypeAPIsReady  = "ApisReady"
	TypePlansReady = "PlansReady"
	// TypeWithdrawn is True while an APIProduct keeps an API or plan that was removed from its
	// spec.
	TypeWithdrawn = "Withdrawn"
	// TypeProtected says whether spec.protected blocks the deletion of an APIProduct.
	TypeProtected = "Protected"
	// TypeApprovalsMatched says whether each approval and denial of an APIProduct is for an access that exists.
	TypeApprovalsMatched = "ApprovalsMatched"
	// TypeSubscriptionsOwned says whether a Subscription owns each ACTIVE subscription to the APIs of an
	// APIProduct.
	TypeSubscriptionsOwned = "SubscriptionsOwned"
	// TypeModelReady says whether the LlmProvider of an APIProduct, and the proxies in front of
	// it, are ready.
	TypeModelReady = "ModelReady"
	// TypeDeprecated says whether the API of an APIAccess is being retired.
	TypeDeprecated = "Deprecated"

	reasonCreating       = "Creating"
	reasonDeleting       = "Deleting"
	reasonPending        = "Pending"
	reasonReconcileError = "ReconcileError"
)

// A condition of a composite resource.
type condition struct {
	Type    string
	Status  string
	Reason  string
	Message string
	// Since is the lastTransitionTime of an observed condition.
	Since string
}

// conditionOf returns an object's condition, unless it is from an older generation.
func conditionOf(o *unstructured.Unstructured, t string) (condition, bool) {
	conditions, _, _ := unstructured.NestedFieldNoCopy(o.Object, "status", "conditions")
	all, _ := conditions.([]any)
	generation, _, _ := unstructured.NestedFieldNoCopy(o.Object, "metadata", "generation")
	for _, one := range all {
		c, ok := one.(map[string]any)
		if !ok || c["type"] != t {
			continue
		}
		if g, ok := number(c["observedGeneration"]); ok {
			if observed, ok := number(generation); ok && g < observed {
				return condition{}, false
			}
		}
		text := func(k string) string { s, _ := c[k].(string); return s }
		return condition{Type: t, Status: text("status"), Reason: text("reason"), Message: text("message"), Since: text("lastTransitionTime")}, true
	}
	return condition{}, false
}
