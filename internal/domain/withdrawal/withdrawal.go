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

// Package withdrawal says whether the access that a resource grants should end, and whether the gateway may
// still allow it. The provider, the function and the plugin all ask Judge, so that they cannot disagree.
//
// The package reads only the resource, so its answer does not depend on why the provider cannot act. It does no I/O.
package withdrawal

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// prefix begins each description of a pending withdrawal.
const prefix = "the gateway may still "

// A Verdict is the result of Judge. For the kinds without a token or key, it has only Pending.
type Verdict struct {
	// End says why access should have ended. It is zero if the resource grants access.
	End End
	// State says whether the gateway accepts a token or key of the resource, as the provider last saw it. It is
	// Active, Inactive or Unknown, and Inactive only with one of the proofs in proofs.go.
	State grant.State
	// Pending describes a withdrawal that the gateway may not have yet, or is empty. A leak withdraws
	// one value, and so can be pending without an End.
	Pending string
	// Elsewhere warns that a gateway which the resource has left may lack the End or a leak. The provider cannot
	// reach that gateway, so an End does not stay pending for it.
	Elsewhere string
}

// Show returns the state for a user. ended is a more exact word for Inactive, such as REVOKED.
func (v Verdict) Show(ended string) string {
	// Status keeps ACTIVE for a subscription that the gateway has lost.
	if v.State == grant.Inactive && ended != active {
		return ended
	}
	return string(v.State)
}

// An End says why access ends.
type End struct {
	// Reason is Deleting, Withdrawn, Expired or Suspended.
	Reason xpv2.ConditionReason
	// Cause follows "because" in a message.
	Cause string
	// ByTeam is true for the reason Withdrawn if the team has ended its access, and not the product.
	ByTeam bool
}

// A Veto is a withdrawal by an APIProduct or a team, which the Subscription or ApiKey of the access may not show yet.
type Veto struct {
	// Cause says why the resource has to be suspended, or is empty. Reason is that of status.grant.
	Reason, Cause string
	// Leaked is the access's annotation that reports leaks.
	Leaked string
}

// Leaks returns the annotation that reports the leaks of a resource and of its access.
func (veto Veto) Leaks(mg metav1.Object) string {
	return leak.Join(mg.GetAnnotations()[v1alpha1.AnnotationLeaked], veto.Leaked)
}

// Judge returns the verdict on a resource, by the resource alone.
func Judge(mg v1alpha1.Managed, now time.Time) Verdict { return Veto{}.Judge(mg, now) }

// Judge returns the verdict on a resource under this veto.
func (veto Veto) Judge(mg v1alpha1.Managed, now time.Time) Verdict {
	switch mg := mg.(type) {
	case *v1alpha1.Subscription:
		v := Verdict{End: cmp.Or(deletion(mg), vetoed(veto, mg.Status.Grant), tokenEnd(mg, now)), State: tokenState(mg)}
		if v = v.withPending(mg, "token", mg.Status.Leaks, veto); v.Pending != "" && v.State == grant.Unknown && hasOtherWayIn(mg) {
			v.Pending += "; the application has an ACTIVE subscription that no resource owns (" + strings.Join(mg.Status.UnownedIDs, ", ") + "), " +
				"so import and revoke that subscription, or delete it at the gateway"
		}
		return v
	case *v1alpha1.ApiKey:
		v := Verdict{End: cmp.Or(deletion(mg), vetoed(veto, mg.Status.Grant), keyEnd(mg, now)), State: keyState(mg, now)}
		return v.withPending(mg, "key", mg.Status.Leaks, veto)
	case *v1alpha1.Certificate:
		return Verdict{Pending: ofCertificate(mg)}
	case *v1alpha1.RestApi:
		return Verdict{Pending: cmp.Or(ofArtifact(mg), describe("admit the callers of a CA", mayOwn(mg), clientCAEnd(mg)))}
	case v1alpha1.KeyParent, *v1alpha1.Mcp:
		return Verdict{Pending: ofArtifact(mg)}
	}
	// Plans, templates and secrets grant no access by themselves.
	return Verdict{}
}

func describe(effect string, mayHold bool, cause string) string {
	if !mayHold || cause == "" {
		return ""
	}
	return prefix + effect + ", although " + cause
}

// DeletesObject reports whether a resource's management policies let its deletion reach the gateway.
func DeletesObject(mg v1alpha1.Managed) bool {
	policies := mg.GetManagementPolicies()
	return len(policies) == 0 || slices.Contains(policies, xpv2.ManagementActionAll) || slices.Contains(policies, xpv2.ManagementActionDelete)
}

func deletion(mg v1alpha1.Managed) End {
	if meta.WasDeleted(mg) && DeletesObject(mg) {
		return End{Reason: xpv2.ReasonDeleting, Cause: "the resource is being deleted"}
	}
	return End{}
}

// isGone ignores the status of a deleted resource that a restore has brought back.
func isGone(mg v1alpha1.Managed) bool {
	return meta.WasDeleted(mg) && mg.CommonStatus().Withdrawal.DeletedAtGateway
}

// mayOwn includes a resource that was restored without its status, or whose create got no response.
func mayOwn(mg v1alpha1.Managed) bool {
	s := mg.CommonStatus()
	return !isGone(mg) && (*s.Deployed || ptr.Deref(s.CreateAttempt, nil) != nil || record.MayOwn(mg, nil))
}
