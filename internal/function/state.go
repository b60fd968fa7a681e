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
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/grant"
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

// An event is recorded as a warning on the composite resource and its claim.
type event struct {
	Reason  string
	Message string
}

// A resource is an observed resource.
type resource struct {
	Object *unstructured.Unstructured
	// Keys and URL come from the connection Secret. Both are empty unless this resource wrote
	// that Secret.
	Keys map[string]bool
	URL  string
}

// A desiredResource is a resource to compose.
type desiredResource struct {
	Object map[string]any
	Ready  bool
}

// A decision is the desired state of a composite resource, with its status, conditions and
// events.
type decision struct {
	Composed   map[string]desiredResource
	Status     map[string]any
	Conditions []condition
	Events     []event
	// Withdrawing describes a denial that the gateway does not have yet, if there is one.
	Withdrawing string

	// NotReady makes the composite unready even if all of Composed is ready.
	NotReady bool
	// Waiting shortens the response's TTL while a change is expected. Soon shortens it
	// further, for a change that triggers no reconcile.
	Waiting, Soon bool
	// Until is when the decision changes without any edit, as at an expiry. It is empty if there is no such time.
	Until grant.Instant
}

// conditionOf returns an object's condition, unless it is from an older generation.
func conditionOf(o *unstructured.Unstructured, t string) (condition, bool) {
	all, _, _ := unstructured.NestedSlice(o.Object, "status", "conditions")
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

// number converts a JSON number, which protocol buffers turn into a float64.
func number(v any) (float64, bool) {
	switch n := v.(type) {
	case float64:
		return n, true
	case int64:
		return float64(n), true
	default:
		return 0, false
	}
}

// deleteFailed is what crossplane-runtime puts before the error of a Delete in the condition Synced.
const deleteFailed = "delete failed: "

// managedState returns whether a managed resource matches the desired state and is ready, and
// its Applied condition.
func managedState(desired map[string]any, r *resource) (ready bool, applied condition) {
	result := func(status, reason, message string) (bool, condition) {
		return ready, condition{Type: TypeApplied, Status: status, Reason: reason, Message: message}
	}
	if r == nil {
		return result(isUnknown, reasonCreating, "the managed resource is being created")
	}
	if r.Object.GetDeletionTimestamp() != nil {
		if synced, _ := conditionOf(r.Object, typeSynced); synced.Status == isFalse && strings.HasPrefix(synced.Message, deleteFailed) {
			// The deletion may wait for ever, as that of a plan in use does.
			return result(isFalse, reasonDeleting, "the managed resource is being deleted, but "+strings.TrimPrefix(synced.Message, deleteFailed))
		}
		return result(isFalse, reasonDeleting, "the managed resource is being deleted, and will then be recreated")
	}
	if !isSubset(desired["spec"], r.Object.Object["spec"]) || !isSubset(desired["metadata"], r.Object.Object["metadata"]) {
		return result(isUnknown, reasonPending, "the managed resource is about to be updated; if that does not happen, the events of this object say why")
	}

	isReady, _ := conditionOf(r.Object, typeReady)
	isApplied, hasApplied := conditionOf(r.Object, TypeApplied)
	isSynced, _ := conditionOf(r.Object, typeSynced)
	ready = isReady.Status == isTrue
	switch {
	case hasApplied && isApplied.Status != isTrue:
		return ready, isApplied
	case isSynced.Status == isFalse:
		// Some errors, such as a missing provider config, appear only in Synced. The last
		// Applied condition may still hold, so the status is Unknown.
		return result(isUnknown, reasonReconcileError, isSynced.Message)
	case hasApplied:
		return ready, isApplied
	case ready:
		return result(isTrue, string(v1alpha1.ReasonApplied), "")
	default:
		return result(isUnknown, reasonPending, "the provider has not reported on the managed resource yet")
	}
}

// isReady reports whether a resource is Ready and not being deleted.
func isReady(r *resource) bool {
	if r == nil || r.Object.GetDeletionTimestamp() != nil {
		return false
	}
	return isTrueNow(r, typeReady)
}

// isSubset reports whether observed contains all of desired. It may contain more, such as
// defaults and fields that others set.
func isSubset(desired, observed any) bool {
	switch d := desired.(type) {
	case nil:
		return true
	case map[string]any:
		m, ok := observed.(map[string]any)
		if !ok {
			return len(d) == 0 && observed == nil
		}
		for k, v := range d {
			if !isSubset(v, m[k]) {
				return false
			}
		}
		return true
	case []any:
		l, ok := observed.([]any)
		if !ok || len(l) != len(d) {
			return len(d) == 0 && observed == nil
		}
		for i := range d {
			if !isSubset(d[i], l[i]) {
				return false
			}
		}
		return true
	default:
		if n, ok := number(desired); ok {
			m, ok := number(observed)
			return ok && m == n
		}
		return desired == observed
	}
}

// text returns the string at a path, or "".
func text(o map[string]any, path ...string) string {
	s, _, _ := unstructured.NestedString(o, path...)
	return s
}

// fields returns the map at a path, or nil.
func fields(o map[string]any, path ...string) map[string]any {
	m, _, _ := unstructured.NestedMap(o, path...)
	return m
}

// objects returns the maps in the list at a path.
func objects(o map[string]any, path ...string) []map[string]any {
	items, _, _ := unstructured.NestedSlice(o, path...)
	var all []map[string]any
	for _, item := range items {
		if m, ok := item.(map[string]any); ok {
			all = append(all, m)
		}
	}
	return all
}

// flag returns the boolean at a path, or false.
func flag(o map[string]any, path ...string) bool {
	b, _, _ := unstructured.NestedBool(o, path...)
	return b
}

// list joins names for a message.
func list(names []string) string {
	return strings.Join(names, ", ")
}

// count formats a number with its singular or plural noun.
func count(n int, one, more string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, more)
}

// nonEmpty returns the entries that have a value, as fields of an object.
func nonEmpty(entries map[string]string) map[string]any {
	all := map[string]any{}
	for name, value := range entries {
		if value != "" {
			all[name] = value
		}
	}
	return all
}

// annotate sets an annotation of a desired object.
func annotate(object map[string]any, name, value string) {
	_ = unstructured.SetNestedField(object, value, "metadata", "annotations", name) // It fails only if metadata is not a map.
}
