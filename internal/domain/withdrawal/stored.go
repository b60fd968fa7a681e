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
	"regexp"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
)

// This file reads the facts that the provider stores for other programs. Up to v0.6.0 it stored them only as
// parts of messages, so each function falls back on the words of those releases.

// Stored returns status.pendingWithdrawal, unless that describes an earlier spec. The provider may have seen more
// than Judge can: a CA's source, or the product of a paused resource.
func Stored(mg v1alpha1.Managed) string {
	if s := mg.CommonStatus(); s.Withdrawal != nil && s.Withdrawal.PendingWithdrawal != "" && *s.ObservedGeneration == mg.GetGeneration() {
		return s.Withdrawal.PendingWithdrawal
	}
	for _, t := range []xpv2.ConditionType{v1alpha1.TypeReconciling, v1alpha1.TypeStalled} {
		if c := mg.GetCondition(t); c.Message != "" && c.ObservedGeneration == mg.GetGeneration() {
			return releasedPending.FindString(c.Message)
		}
	}
	return ""
}

// IsExclusion reports whether a product's veto is about the access's namespace. The grant may be nil.
func IsExclusion(g *v1alpha1.ProductGrant) bool {
	if g != nil && g.Reason == "" {
		return releasedExclusion.MatchString(g.Withdrawn)
	}
	return g != nil && g.Reason == grant.ReasonNamespaceNotAllowed
}

// IsIgnored reports whether the gateway has a revocation or suspension, and the API admits callers all the same.
func IsIgnored(s *v1alpha1.Subscription) bool {
	at := &s.Status.AtProvider
	return at.UnprotectedAPI || strings.Contains(s.GetCondition(v1alpha1.TypeApplied).Message, "the subscription is "+at.Status+", but calls to API")
}

// endedInEarlierRelease reports whether a release up to v0.8.0 has found no key for a suspended or expired ApiKey
// that had none in status. Those releases stored no status.accessCheck.
func endedInEarlierRelease(k *v1alpha1.ApiKey) bool {
	return k.Status.AccessCheck == nil && k.Status.AtProvider.ID == "" && progress.EndsAccess(k.GetCondition(v1alpha1.TypeApplied).Reason)
}

var (
	// Judge finds the other withdrawals that those releases stored.
	releasedPending   = regexp.MustCompile(`the gateway may still (trust a CA that has left the source|accept the (token|key), although the APIProduct no longer grants the access)$`)
	releasedExclusion = regexp.MustCompile(`^APIProduct "[^"]*"( in namespace "[^"]*")? no longer allows namespace `)
)
