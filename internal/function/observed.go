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
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// A resource is an observed resource.
type resource struct {
	Object *unstructured.Unstructured
	// Keys and URL come from the connection Secret. Both are empty unless this resource wrote
	// that Secret.
	Keys map[string]bool
	URL  string

	// dropped is true for a RestApi whose deletion waits, and that is no longer among the composed resources
	// in Crossplane's request. The function has looked that RestApi up itself.
	dropped bool

	typed *typed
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
		if synced, _ := conditionOf(r.Object, typeSynced); synced.Status == isFalse {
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
