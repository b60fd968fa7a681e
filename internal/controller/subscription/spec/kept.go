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

package spec

import (
	"cmp"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Withdrawn returns the status by which a user has ended the access, or "".
func Withdrawn(cr *v1alpha1.Subscription) string {
	if status := cmp.Or(Value(cr.Spec.ForProvider.Status), withdrawal.KeptStatus(cr)); status != gateway.SubscriptionActive {
		return status
	}
	return ""
}

// StatusToKeep returns the status of an adopted subscription if only the default of the spec would undo it, and
// otherwise "". desired is the status that the subscription would get.
func StatusToKeep(cr *v1alpha1.Subscription, desired, found string) string {
	userHasChosen := cr.Spec.ForProvider.Status != nil || Withdrawn(cr) != ""
	// A suspension that an expiry or a veto explains ends with its cause.
	if userHasChosen || desired == "" || found == desired || found == gateway.SubscriptionActive {
		return ""
	}
	if found == gateway.SubscriptionInactive && SucceedsExpired(cr) {
		return ""
	}
	return Suspended(found)
}

// A Found is the status of an imported subscription, when the provider begins to manage that status.
type Found struct {
	Status string
	// Explained is true if the resource's own expiry, veto or leak accounts for the status INACTIVE.
	Explained bool
	// Predecessor is the deleted Subscription that hands the subscription over, or nil.
	Predecessor *v1alpha1.Subscription
}

// ToKeep returns the status that an import keeps until its spec says ACTIVE, or "". A spec that only repeats the found
// status, as an exported manifest does, has not set that status. So the removal of its line lets no token pass.
func (f Found) ToKeep(cr *v1alpha1.Subscription) string {
	inSpec, recorded, old := Value(cr.Spec.ForProvider.Status), withdrawal.RecordedStatus(cr), f.Predecessor
	switch {
	case inSpec == gateway.SubscriptionActive:
		return ""
	case f.Status == gateway.SubscriptionActive, f.Status == gateway.SubscriptionInactive && recorded != "":
		return recorded
	case old != nil && inSpec != "" && isSetBySpec(old):
		// The line has moved to the new name.
		return recorded
	case f.Status == gateway.SubscriptionRevoked, old != nil && Withdrawn(old) != "":
		return f.Status
	case f.Explained && inSpec == "", SucceedsExpired(cr), old != nil && OnlyExpires(old):
		return ""
	}
	return f.Status
}

// isSetBySpec reports whether the access of a Subscription would resume if its spec had no status.
func isSetBySpec(cr *v1alpha1.Subscription) bool {
	statusIsManaged := cr.Status.ManagesStatus || cr.Status.AtProvider.Origin != v1alpha1.OriginImported
	return statusIsManaged && Withdrawn(cr) != "" && withdrawal.RecordedStatus(cr) == ""
}

// OnlyExpires reports whether nothing but spec.expiresAt has a Subscription suspend its subscription.
func OnlyExpires(cr *v1alpha1.Subscription) bool {
	manages := cr.Status.Deployed && managed.NewManagementPoliciesResolver(true, cr.GetManagementPolicies()).ShouldUpdate()
	return manages && cr.Spec.ExpiresAt != nil && Withdrawn(cr) == "" && len(leak.Record(cr.Status.Leaks).Unconfirmed()) == 0
}

// KeptExpiry is the annotation kept-status of a Subscription whose predecessor has orphaned an expired subscription.
// The gateway shows only INACTIVE, and not why.
const KeptExpiry = "Expired"

// SucceedsExpired reports whether a Subscription has that annotation, and has yet to get the subscription.
func SucceedsExpired(cr *v1alpha1.Subscription) bool {
	return !cr.Status.Deployed && cr.GetAnnotations()[v1alpha1.AnnotationKeptStatus] == KeptExpiry
}
