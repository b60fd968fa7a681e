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

package withdrawal

import (
	"cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// RecordedStatus returns the revocation that a Subscription has found at the gateway or got from its predecessor, or "".
func RecordedStatus(s *v1alpha1.Subscription) string {
	switch status := v1alpha1.SubscriptionStatusValue(cmp.Or(s.Status.KeptStatus, s.Annotations[v1alpha1.AnnotationKeptStatus])); status {
	case v1alpha1.SubscriptionRevoked, v1alpha1.SubscriptionInactive:
		return string(status)
	default:
		return ""
	}
}

// KeptStatus is RecordedStatus, unless the spec sets a status.
func KeptStatus(s *v1alpha1.Subscription) string {
	if s.Spec.ForProvider.Status != nil {
		return ""
	}
	return RecordedStatus(s)
}
