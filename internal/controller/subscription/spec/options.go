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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
)

// Status is the status that the spec asks for now, or "" if the spec sets none. An expiry, a veto
// and a kept status suspend like the spec itself.
func Status(cr *v1alpha1.Subscription, now time.Time, veto selfservice.Veto) string {
	status := cmp.Or(Withdrawn(cr), Value(cr.Spec.ForProvider.Status))
	if Expired(cr, now) || veto.Cause != "" {
		return Suspended(status)
	}
	return status
}

// Expired reports whether spec.expiresAt has passed.
func Expired(cr *v1alpha1.Subscription, now time.Time) bool {
	return cr.Spec.ExpiresAt != nil && !now.Before(cr.Spec.ExpiresAt.Time)
}

// TokenSource returns the Secret and key that hold the token. The name is empty if there is none.
func TokenSource(cr *v1alpha1.Subscription) (name, key string) {
	if ref := cr.Spec.ForProvider.SubscriptionTokenSecretRef; ref != nil {
		return ref.Name, cmp.Or(ref.Key, v1alpha1.DefaultTokenKey)
	}
	return connectionsecret.Name(cr), v1alpha1.DefaultTokenKey
}

// GeneratesToken reports whether the provider generates the token, into the connection Secret.
func GeneratesToken(cr *v1alpha1.Subscription) bool {
	return cr.Spec.ForProvider.SubscriptionTokenSecretRef == nil && cr.GetWriteConnectionSecretToReference() != nil
}

// Overlaps reports whether the spec asks for the old token to go on working after a rotation.
func Overlaps(cr *v1alpha1.Subscription) bool {
	r := cr.Spec.Rotation
	return r != nil && r.Overlap != nil && r.Overlap.Duration > 0
}

// OnlyTakesOver reports whether a Subscription may take over its predecessor's subscription, but not create
// one. After a cluster is rebuilt, this lets a refused APIAccess suspend the token that it had before.
func OnlyTakesOver(cr *v1alpha1.Subscription, p managed.ManagementPoliciesChecker) bool {
	return cr.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptIfExclusive && !p.ShouldCreate() && p.ShouldUpdate()
}

// StatusForCreate is the spec's status, else the last observed status of a recreated subscription.
func StatusForCreate(cr *v1alpha1.Subscription, in Inputs) string {
	last := cr.Status.AtProvider.Status
	switch {
	case in.Desired.Status != "":
		return in.Desired.Status
	case in.Baseline == nil || last == "":
		return gateway.SubscriptionActive
	case KnownStatus(last):
		return last
	}
	// A status that cannot be requested did not grant access.
	return gateway.SubscriptionInactive
}

// APIField returns the path of the field by which a spec names its API.
func APIField(cr *v1alpha1.Subscription) string {
	switch p := cr.Spec.ForProvider; {
	case p.APIID == nil && p.APIIDRef != nil:
		return "spec.forProvider.apiIdRef"
	case p.APIID == nil && p.APIIDSelector != nil:
		return "spec.forProvider.apiIdSelector"
	}
	return "spec.forProvider.apiId"
}
