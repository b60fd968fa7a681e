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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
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
	return Suspended(found)
}

// A Found is the status of an imported subscription, when the provider begins to manage that status.
type Found struct {
	Status string
	// Explained is true if the resource's own expiry, veto or leak accounts for the status INACTIVE.
	Explained bool
}

// ToKeep returns the status that an import keeps until its spec says ACTIVE, or "". A spec that only repeats the found
// status, as an exported manifest does, has not set that status. So the removal of its line lets no token pass.
func (f Found) ToKeep(cr *v1alpha1.Subscription) string {
	inSpec, recorded := Value(cr.Spec.ForProvider.Status), withdrawal.RecordedStatus(cr)
	switch {
	case inSpec == gateway.SubscriptionActive:
		return ""
	case f.Status == gateway.SubscriptionActive, f.Status == gateway.SubscriptionInactive && recorded != "":
		return recorded
	case f.Status == gateway.SubscriptionInactive && f.Explained && inSpec == "":
		return ""
	}
	return f.Status
}
