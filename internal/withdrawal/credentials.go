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
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
)

const active = string(v1alpha1.SubscriptionActive)

// withPending completes the verdict on a Subscription or ApiKey. noun is token or key.
func (v Verdict) withPending(mg v1alpha1.Managed, noun string, recorded leak.Record) Verdict {
	leaks, _ := recorded.With(mg.GetAnnotations()[v1alpha1.AnnotationLeaked])
	hasLeak := slices.ContainsFunc(leaks, func(l v1alpha1.Leak) bool { return l.State == v1alpha1.LeakReported })
	if (v.End.Reason != "" || hasLeak) && mg.GetAnnotations()[v1alpha1.AnnotationFormerGateways] != "" {
		v.Elsewhere = "a former gateway may still accept the " + noun + "; the platform team has to delete it there or shut that gateway down, " +
			"and then remove the annotation " + v1alpha1.AnnotationFormerGateways + ", which names the gateway"
	}
	switch {
	case hasLeak && !isGone(mg):
		v.Pending = prefix + "accept a " + noun + " that has leaked"
	case isUnanswered(mg) && !mayOwn(mg) && !isStale(mg):
		// A new resource that begins suspended has nothing to withdraw, although its state is still unknown.
	case v.End.Reason == v1alpha1.ReasonWithdrawn:
		// The product's own cause ends with advice on how to get the access back.
		v.Pending = describe("accept the "+noun, v.State != grant.Inactive, "the APIProduct no longer grants the access")
	default:
		v.Pending = describe("accept the "+noun, v.State != grant.Inactive, v.End.Cause)
	}
	return v
}

func vetoed(veto string, stored *v1alpha1.ProductGrant) End {
	if cause := cmp.Or(ptr.Deref(stored, v1alpha1.ProductGrant{}).Withdrawn, veto); cause != "" {
		return End{v1alpha1.ReasonWithdrawn, cause}
	}
	return End{}
}

func tokenEnd(s *v1alpha1.Subscription, now time.Time) End {
	switch status := s.Spec.ForProvider.Status; {
	case hasPassed(s.Spec.ExpiresAt, now):
		return End{v1alpha1.ReasonExpired, "spec.expiresAt has passed"}
	case status != nil && *status != v1alpha1.SubscriptionActive:
		return End{v1alpha1.ReasonSuspended, "spec.forProvider.status is " + string(*status)}
	}
	return End{}
}

func tokenState(s *v1alpha1.Subscription) grant.State {
	at, second := &s.Status.AtProvider, s.Status.Replacement
	switch {
	case isGone(s):
		return grant.Inactive
	case s.Status.RefusedID != "":
		// The subscription is another resource's.
		return grant.Inactive
	case at.Status == active && !at.Missing, second != nil && second.SecondStatus == active:
		return grant.Active
	case s.Status.UnansweredWrite:
		// Reads show the gateway's database, and a router may have missed the change.
		return grant.Unknown
	case s.Status.CreateAttempt != nil:
		// A create whose response was lost may have made an active subscription.
		return grant.Unknown
	case second != nil && second.SecondStatus == "" && s.GetCondition(xpv2.TypeSynced).Status != corev1.ConditionTrue:
		// Only a reconcile that succeeds is sure to have given both subscriptions the same status.
		return grant.Unknown
	case isUnanswered(s):
		return grant.Unknown
	}
	return grant.Inactive
}

func keyEnd(k *v1alpha1.ApiKey, now time.Time) End {
	issuedAt := ptr.Deref(k.Status.AtProvider.IssuedAt, metav1.NewTime(now))
	switch expiry := convert.APIKeyExpiry(k.Spec.ForProvider, issuedAt.Time); {
	case k.Spec.Suspended:
		return End{v1alpha1.ReasonSuspended, "spec.suspended is true"}
	case expiry != nil && !now.Before(*expiry):
		return End{v1alpha1.ReasonExpired, "the key expired at " + expiry.UTC().Format(time.RFC3339)}
	}
	return End{}
}

func keyState(k *v1alpha1.ApiKey, now time.Time) grant.State {
	switch at := &k.Status.AtProvider; {
	case !isGone(k) && at.CreationStamp != nil && !hasPassed(at.ExpiresAt, now):
		// The gateway enforces its own expiry time, and not the spec's.
		return grant.Active
	case isStale(k), len(at.DeletedEarly) > 0:
		// The router can keep an overwritten or very new value after the gateway has deleted the key.
		return grant.Unknown
	case !isGone(k) && isUnanswered(k):
		return grant.Unknown
	}
	return grant.Inactive
}

func isStale(mg v1alpha1.Managed) bool {
	return mg.GetCondition(v1alpha1.TypeStaleAtRouter).Status == corev1.ConditionTrue
}

func hasPassed(t *metav1.Time, now time.Time) bool { return t != nil && !now.Before(t.Time) }

// isUnanswered reports whether status is empty only because the gateway has not answered about the
// resource yet, as after its creation or a restore.
func isUnanswered(mg v1alpha1.Managed) bool {
	applied := mg.GetCondition(v1alpha1.TypeApplied)
	return mg.CommonStatus().ID == "" && (applied.Status == corev1.ConditionUnknown || applied.Reason == v1alpha1.ReasonGatewayChanged)
}
