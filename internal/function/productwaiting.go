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
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// maxWaiting limits the length of status.waiting, because every access receives the whole product, and is
// reconciled when the product's status changes. Further requests are only counted, by showCounts, which
// delays its updates.
const maxWaiting = 20

// waiting returns the Usages of the requests that wait for approval, oldest first.
func (c productFacts) waiting() []*unstructured.Unstructured {
	requests := slices.SortedFunc(slices.Values(c.Requests), func(a, b *unstructured.Unstructured) int {
		return cmp.Or(a.GetCreationTimestamp().Compare(b.GetCreationTimestamp().Time),
			strings.Compare(a.GetNamespace(), b.GetNamespace()), strings.Compare(a.GetName(), b.GetName()))
	})
	var waiting []*unstructured.Unstructured
	rules, seen := c.Spec.rules(), map[grant.Request]bool{}
	for _, usage := range requests {
		if r := requestIn(usage); !seen[r] && usage.GetDeletionTimestamp() == nil && rules.Answer(r, c.Now).Waits() {
			seen[r], waiting = true, append(waiting, usage)
		}
	}
	return waiting
}

// showWaiting lists the oldest requests in the product's status.
func (c productFacts) showWaiting(v *decision) {
	if !c.Spec.rules().HasManualPlan() {
		return
	}
	waiting, oldest := c.waiting(), []any{}
	for _, usage := range waiting[:min(len(waiting), maxWaiting)] {
		entry := requestFields(requestIn(usage))
		if purpose := usage.GetAnnotations()[AnnotationPurpose]; purpose != "" {
			entry["purpose"] = purpose
		}
		oldest = append(oldest, entry)
	}
	v.Status["waiting"], v.Status["waitingCount"] = oldest, len(oldest)
	if len(waiting) > 0 {
		v.Status["waitingSince"] = string(grant.InstantOf(waiting[0].GetCreationTimestamp().Time))
	}
}

// requestIn returns the access and plan that a Usage is for.
func requestIn(usage *unstructured.Unstructured) grant.Request {
	a := usage.GetAnnotations()
	return grant.Request{Namespace: usage.GetNamespace(), Name: a[grant.AnnotationAccess], Plan: a[grant.AnnotationPlan]}
}

// requestFields returns a request as an entry of a product's status.
func requestFields(r grant.Request) map[string]any {
	return map[string]any{"namespace": r.Namespace, "name": r.Name, "plan": r.Plan}
}
