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

package grant

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// Reasons why a team ends its own access.
const (
	ReasonDeleting  = "Deleting"
	ReasonSuspended = "Suspended"
	ReasonExpired   = "Expired"
)

// IsTeamReason reports whether the reason of a withdrawal is the team's, and not the product's.
func IsTeamReason(reason string) bool {
	return reason == ReasonDeleting || reason == ReasonSuspended || reason == ReasonExpired
}

// A TeamWithdrawal is all that a team has done to end its APIAccess or claim. The zero value ends nothing.
type TeamWithdrawal struct {
	// Deleted is true while the access is being deleted together with its Subscription or ApiKey.
	Deleted   bool
	Suspended bool
	ExpiresAt Instant
	// Leaked is the annotation that reports leaks. A leak ends one token or key, and not the access.
	Leaked string
}

// TeamWithdrawalOf reads an APIAccess, a claim, or a claim's composite resource.
func TeamWithdrawalOf(access *unstructured.Unstructured) TeamWithdrawal {
	suspended, _, _ := unstructured.NestedBool(access.Object, "spec", "suspended")
	expiresAt, _, _ := unstructured.NestedString(access.Object, "spec", "expiresAt")
	return TeamWithdrawal{
		Deleted:   access.GetDeletionTimestamp() != nil && !slices.Contains(access.GetFinalizers(), metav1.FinalizerOrphanDependents),
		Suspended: suspended,
		ExpiresAt: ParseInstant(expiresAt),
		Leaked:    access.GetAnnotations()[v1alpha1.AnnotationLeaked],
	}
}

// Reason returns why the access has to end, or "".
func (w TeamWithdrawal) Reason(now time.Time) string {
	switch {
	case w.Deleted:
		return ReasonDeleting
	case w.Suspended:
		return ReasonSuspended
	case w.ExpiresAt.HasPassed(now):
		return ReasonExpired
	}
	return ""
}

// Cause explains Reason for the access of this name. The text follows "because" or "although".
func (w TeamWithdrawal) Cause(name string, now time.Time) string {
	switch w.Reason(now) {
	case ReasonDeleting:
		return fmt.Sprintf("APIAccess %q was deleted", name)
	case ReasonSuspended:
		return fmt.Sprintf("spec.suspended of APIAccess %q is true", name)
	case ReasonExpired:
		return fmt.Sprintf("spec.expiresAt of APIAccess %q has passed", name)
	}
	return ""
}
