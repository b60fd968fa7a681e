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
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
)

const active = string(v1alpha1.SubscriptionActive)

// withPending completes the verdict on a Subscription or ApiKey. noun is token or key.
func (v Verdict) withPending(mg v1alpha1.Managed, noun string, recorded leak.Record, veto Veto) Verdict {
	leaks, _ := recorded.With(veto.Leaks(mg))
	hasLeak := slices.ContainsFunc(leaks, func(l v1alpha1.Leak) bool { return l.State == v1alpha1.LeakReported })
	if (v.End.Reason != "" || hasLeak) && mg.GetAnnotations()[v1alpha1.AnnotationFormerGateways] != "" {
		v.Elsewhere = "a former gateway may still accept the " + noun + "; the platform team has to delete it there or shut that gateway down, " +
			"and then remove the annotation " + v1alpha1.AnnotationFormerGateways + ", which names the gateway"
	}
	switch {
	case hasLeak && !isGone(mg):
		v.Pending = prefix + "accept a " + noun + " that has leaked"
	case v.State == grant.Unknown && !HasObject(mg):
		// A new resource that begins suspended has nothing to withdraw, although its state is still unknown.
	case v.State == grant.Unknown && v.End.Reason == xpv2.ReasonDeleting && !mayOwn(mg) && !isGone(mg):
		// A deletion ends only a subscription or key that the resource owns.
	case v.End.Reason == v1alpha1.ReasonWithdrawn && !v.End.ByTeam:
		// The product's own cause ends with advice on how to get the access back.
		v.Pending = describe("accept the "+noun, v.State != grant.Inactive, "the APIProduct no longer grants the access")
	default:
		v.Pending = describe("accept the "+noun, v.State != grant.Inactive, v.End.Cause)
	}
	return v
}

func vetoed(veto Veto, stored *v1alpha1.ProductGrant) End {
	if stored != nil && stored.Withdrawn != "" {
		veto = Veto{Reason: stored.Reason, Cause: stored.Withdrawn}
	}
	if veto.Cause == "" {
		return End{}
	}
	return End{Reason: v1alpha1.ReasonWithdrawn, Cause: veto.Cause, ByTeam: grant.IsTeamReason(veto.Reason)}
}

// IsEndedBySpec reports whether the spec of a Subscription or ApiKey ends its token or key.
func IsEndedBySpec(mg v1alpha1.Managed, now time.Time) bool {
	switch mg := mg.(type) {
	case *v1alpha1.Subscription:
		return tokenEnd(mg, now).Reason != ""
	case *v1alpha1.ApiKey:
		return keyEnd(mg, now).Reason != ""
	}
	return false
}

func tokenEnd(s *v1alpha1.Subscription, now time.Time) End {
	switch status := s.Spec.ForProvider.Status; {
	case hasPassed(s.Spec.ExpiresAt, now):
		return End{Reason: v1alpha1.ReasonExpired, Cause: "spec.expiresAt has passed"}
	case status != nil && *status != v1alpha1.SubscriptionActive:
		return End{Reason: v1alpha1.ReasonSuspended, Cause: "spec.forProvider.status is " + string(*status)}
	case KeptStatus(s) != "":
		return End{Reason: v1alpha1.ReasonSuspended, Cause: "the provider has found the subscription " + KeptStatus(s)}
	}
	return End{}
}

func keyEnd(k *v1alpha1.ApiKey, now time.Time) End {
	issuedAt := ptr.Deref(k.Status.AtProvider.IssuedAt, metav1.NewTime(now))
	switch expiry := translate.APIKeyExpiry(k.Spec.ForProvider, issuedAt.Time); {
	case k.Spec.Suspended:
		return End{Reason: v1alpha1.ReasonSuspended, Cause: "spec.suspended is true"}
	case expiry != nil && !now.Before(*expiry):
		return End{Reason: v1alpha1.ReasonExpired, Cause: "the key expired at " + expiry.UTC().Format(time.RFC3339)}
	}
	return End{}
}

func hasPassed(t *metav1.Time, now time.Time) bool { return t != nil && !now.Before(t.Time) }
