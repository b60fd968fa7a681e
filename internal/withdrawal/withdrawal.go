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

// Package withdrawal finds the access that should have ended, and that the gateway may still grant. It
// reads only the resource, so its answer does not depend on why the provider cannot act. It does no I/O.
package withdrawal

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// prefix begins each description of a pending withdrawal.
const prefix = "the gateway may still "

// RemovedCA describes the pending withdrawal of a Certificate whose source has lost a CA.
const RemovedCA = prefix + "trust a CA that has left the source"

const (
	deleted = "the resource is being deleted"
	vetoed  = "the APIProduct no longer grants the access"
)

// Pending describes a withdrawal that the gateway does not have yet, or returns "". veto is true if an
// APIProduct has withdrawn the access, also if status.grant does not say so yet.
func Pending(mg v1alpha1.Managed, veto bool, now time.Time) string {
	switch mg := mg.(type) {
	case *v1alpha1.Subscription:
		if hasOpenLeak(mg, mg.Status.Leaks) {
			return prefix + "accept a token that has leaked"
		}
		return describe(prefix+"accept the token", tokenMayWork(mg), tokenEnd(mg, veto, now))
	case *v1alpha1.ApiKey:
		if hasOpenLeak(mg, mg.Status.Leaks) {
			return prefix + "accept a key that has leaked"
		}
		return describe(prefix+"accept the key", keyMayWork(mg, now), keyEnd(mg, veto, now))
	case *v1alpha1.Certificate:
		if slices.ContainsFunc(mg.Status.AtProvider.RemovedAuthorities, func(r v1alpha1.RemovedCertificateAuthority) bool { return r.Pending }) {
			return RemovedCA
		}
		isCA := mg.Spec.ForProvider.Usage != v1alpha1.CertificateUsageIdentity
		return describe(prefix+"trust the CA", isCA && mayOwn(mg), deletion(mg))
	case *v1alpha1.RestApi:
		return cmp.Or(ofArtifact(mg), describe(prefix+"admit the callers of a CA", mg.Status.Deployed, clientCAEnd(mg)))
	case v1alpha1.KeyParent, *v1alpha1.Mcp:
		return ofArtifact(mg)
	}
	// Plans, templates and secrets grant no access by themselves.
	return ""
}

// Stored returns the pending withdrawal that the provider has added to the message of Reconciling or Stalled. The
// provider may have seen more than the resource shows: a CA's source, or the product of a paused resource.
func Stored(mg v1alpha1.Managed) string {
	for _, t := range []xpv2.ConditionType{v1alpha1.TypeReconciling, v1alpha1.TypeStalled} {
		c := mg.GetCondition(t)
		if i := strings.LastIndex(c.Message, prefix); i >= 0 && c.ObservedGeneration == mg.GetGeneration() {
			return c.Message[i:]
		}
	}
	return ""
}

func ofArtifact(mg v1alpha1.Managed) string {
	const serves = prefix + "serve calls"
	return cmp.Or(describe(serves, mayOwn(mg), deletion(mg)),
		describe(serves, mg.CommonStatus().UndeployPending, "spec.forProvider.deploymentState is undeployed"))
}

func describe(effect string, mayHold bool, cause string) string {
	if !mayHold || cause == "" {
		return ""
	}
	return effect + ", although " + cause
}

// deletion ignores a resource whose management policies leave its object at the gateway.
func deletion(mg v1alpha1.Managed) string {
	policies := mg.GetManagementPolicies()
	deletes := len(policies) == 0 || slices.Contains(policies, xpv2.ManagementActionAll) || slices.Contains(policies, xpv2.ManagementActionDelete)
	if meta.WasDeleted(mg) && deletes {
		return deleted
	}
	return ""
}

// mayOwn includes a resource that was restored without its status, or whose create got no response.
func mayOwn(mg v1alpha1.Managed) bool {
	return *mg.CommonStatus().Deployed || record.MayOwn(mg, nil)
}

func hasOpenLeak(mg v1alpha1.Managed, recorded leak.Record) bool {
	all, _ := recorded.With(mg.GetAnnotations()[v1alpha1.AnnotationLeaked])
	return slices.ContainsFunc(all, func(l v1alpha1.Leak) bool { return l.State == v1alpha1.LeakReported })
}

func clientCAEnd(api *v1alpha1.RestApi) string {
	p, admitted := &api.Spec.ForProvider, api.Status.AtProvider.AcceptedCAs
	if len(admitted) == 0 {
		return ""
	}
	accepted, others := convert.AcceptedCAs(p.Policies, p.Operations)
	for _, name := range admitted {
		if !others && !slices.Contains(accepted, name) {
			return "the spec no longer accepts " + strconv.Quote(name)
		}
	}
	return ""
}

func tokenEnd(s *v1alpha1.Subscription, veto bool, now time.Time) string {
	status := s.Spec.ForProvider.Status
	switch {
	case status != nil && *status != v1alpha1.SubscriptionActive:
		return "spec.forProvider.status is " + string(*status)
	case veto, isWithdrawn(s.Status.Grant):
		return vetoed
	case s.Spec.ExpiresAt != nil && !now.Before(s.Spec.ExpiresAt.Time):
		return "spec.expiresAt has passed"
	}
	return deletion(s)
}

func tokenMayWork(s *v1alpha1.Subscription) bool {
	at := s.Status.AtProvider
	switch {
	case s.Status.RefusedID != "":
		// The subscription is another resource's.
		return false
	case s.Status.CreateAttempt != nil:
		// A create whose response was lost may have made an active subscription.
		return true
	case s.Status.Replacement != nil && !synced(s):
		// Status does not describe the second subscription, which a failed reconcile may have left active.
		return true
	case at.ID == "":
		return mayOwn(s) && !compared(s)
	}
	return at.Status == string(v1alpha1.SubscriptionActive) && !at.Missing
}

func keyEnd(k *v1alpha1.ApiKey, veto bool, now time.Time) string {
	issuedAt := now
	if at := k.Status.AtProvider.IssuedAt; at != nil {
		issuedAt = at.Time
	}
	expiry := convert.APIKeyExpiry(k.Spec.ForProvider, issuedAt)
	switch {
	case k.Spec.Suspended:
		return "spec.suspended is true"
	case veto, isWithdrawn(k.Status.Grant):
		return vetoed
	case expiry != nil && !now.Before(*expiry):
		return "the key has expired"
	}
	return deletion(k)
}

func keyMayWork(k *v1alpha1.ApiKey, now time.Time) bool {
	at := k.Status.AtProvider
	switch {
	case k.GetCondition(v1alpha1.TypeStaleAtRouter).Status == corev1.ConditionTrue, len(at.DeletedEarly) > 0:
		// The router can keep an overwritten or very new value after the gateway has deleted the key.
		return true
	case at.ID == "":
		return mayOwn(k) && !compared(k)
	}
	// The gateway enforces its own expiry time.
	expired := at.ExpiresAt != nil && !now.Before(at.ExpiresAt.Time)
	return at.CreationStamp != nil && !expired
}

func isWithdrawn(g *v1alpha1.ProductGrant) bool { return g != nil && g.Withdrawn != "" }

func synced(mg v1alpha1.Managed) bool {
	return mg.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionTrue
}

// compared reports whether the gateway has answered about the resource. An empty status then means that
// the gateway has nothing, and not that a restore has lost the status.
func compared(mg v1alpha1.Managed) bool {
	applied := mg.GetCondition(v1alpha1.TypeApplied)
	return applied.Status != corev1.ConditionUnknown && applied.Reason != v1alpha1.ReasonGatewayChanged
}
