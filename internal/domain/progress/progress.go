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

// Package progress says whether the gateway has all that a managed resource asks for. The conditions for
// kstatus, the columns of kubectl get and the plugin's doctor all take their answer from here, so
// that they cannot disagree. It does no I/O.
package progress

import (
	"cmp"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
)

// Decide returns the condition Reconciling or Stalled for a resource whose state stays as it is. It returns nil
// if the provider has nothing left to do. withdrawal is withdrawal.Verdict.Pending.
func Decide(mg resource.Managed, withdrawal string) *xpv2.Condition {
	if current(mg, xpv2.TypeSynced).Reason == xpv2.ReasonReconcilePaused {
		return decidePaused(mg, withdrawal)
	}
	applied, ready, drifted := current(mg, v1alpha1.TypeApplied), current(mg, xpv2.TypeReady), current(mg, v1alpha1.TypeDrifted)
	synced := mg.GetCondition(xpv2.TypeSynced)

	// An ApiKey whose access has ended is not Applied, although the gateway matches its spec.
	ended := applied.Status == corev1.ConditionFalse && EndsAccess(applied.Reason)
	// Whoever forbids updates accepts that the gateway differs, but not that an old credential stays.
	mustEndAccess := withdrawal != "" || awaitsRotation(mg)
	mayDiffer := !mustEndAccess && onlyReports(mg, applied, drifted)
	works := (applied.Status == corev1.ConditionTrue || mayDiffer) && ready.Status == corev1.ConditionTrue
	done := (ended || works) && withdrawal == "" && !meta.WasDeleted(mg)
	failed := synced.Status == corev1.ConditionFalse

	switch {
	case done && !failed:
		return nil
	case FinalizerWait(mg) != "" && applied.Status != corev1.ConditionUnknown:
		return decideFinalizerWait(mg, applied, synced)
	case applied.Status == corev1.ConditionFalse && !IsWait(applied.Reason):
		return stalled(applied.Reason, applied.Message)
	case ended && !failed && withdrawal != "":
		return decideEndingKey(mg, applied)
	case applied.Status == corev1.ConditionFalse, applied.Status == corev1.ConditionUnknown:
		return reconciling(applied.Reason, applied.Message)
	case failed && meta.WasDeleted(mg):
		return reconciling(xpv2.ReasonDeleting, remedy.Or(synced.Message, remedy.Retried))
	case failed:
		return reconciling(synced.Reason, remedy.Or(synced.Message, remedy.Retried))
	case meta.WasDeleted(mg):
		return reconciling(xpv2.ReasonDeleting, "the resource is being deleted; "+ifThisLasts)
	case drifted.Status == corev1.ConditionTrue && mustEndAccess:
		return stalled(drifted.Reason, drifted.Message+"; add Update to spec.managementPolicies, or change the spec to match the gateway")
	case withdrawal != "":
		return reconciling(v1alpha1.ReasonNotApplied, withdrawal)
	case ready.Status == corev1.ConditionFalse:
		return reconciling(ready.Reason, remedy.Or(cmp.Or(ready.Message, "the resource is not ready yet"), ifThisLasts))
	}
	return reconciling(v1alpha1.ReasonNotApplied, "the provider has not applied the latest spec yet; "+ifThisLasts)
}

// decideFinalizerWait names the finalizers first, because the end of the deletion ends every other problem too.
func decideFinalizerWait(mg resource.Managed, applied, synced xpv2.Condition) *xpv2.Condition {
	message := FinalizerWait(mg)
	switch {
	case synced.Status == corev1.ConditionFalse:
		message += ", and meanwhile the spec is not applied (see the condition Synced)"
	case applied.Status == corev1.ConditionFalse && applied.Reason != xpv2.ReasonDeleting && !EndsAccess(applied.Reason):
		message += ", and meanwhile the spec is not applied (see the condition Applied)"
	}
	return reconciling(xpv2.ReasonDeleting, message+"; "+FinalizerAdvice)
}

// ifThisLasts is the way out of a state that the next reconcile should end.
const ifThisLasts = "if this lasts, check that the provider runs, and read the resource's events"

// decideEndingKey is for an ApiKey whose condition Applied says that access has ended, which is not yet true at the router.
func decideEndingKey(mg resource.Managed, applied xpv2.Condition) *xpv2.Condition {
	if stale := mg.GetCondition(v1alpha1.TypeStaleAtRouter); stale.Status == corev1.ConditionTrue {
		return reconciling(stale.Reason, stale.Message)
	}
	if !mayEndKey(mg) {
		return stalled(v1alpha1.ReasonNotApplied, applied.Message)
	}
	return reconciling(v1alpha1.ReasonNotApplied, applied.Message)
}

// current returns a condition, or the zero value if the condition describes an earlier spec.
func current(mg resource.Managed, t xpv2.ConditionType) xpv2.Condition {
	if c := mg.GetCondition(t); c.Reason != "" && c.ObservedGeneration == mg.GetGeneration() {
		return c
	}
	return xpv2.Condition{}
}

// EndsAccess reports whether a reason of Applied says that a token or key is refused on purpose.
func EndsAccess(r xpv2.ConditionReason) bool {
	return r == v1alpha1.ReasonExpired || r == v1alpha1.ReasonSuspended || r == v1alpha1.ReasonWithdrawn
}

// AwaitsObject reports whether a reason of Applied says that another object does not exist yet, or has
// not reached the gateway.
func AwaitsObject(r xpv2.ConditionReason) bool {
	// AuthMissing is about a field of the resource itself.
	missing := strings.HasSuffix(string(r), "Missing") && r != v1alpha1.ReasonAuthMissing
	return missing || strings.HasSuffix(string(r), "Pending")
}

// IsWait reports whether a reason of a false Applied names something that is still to come, and that can take
// any time. A Secret from a secret store, for example, looks like a misspelt name until it arrives.
func IsWait(r xpv2.ConditionReason) bool {
	waits := []xpv2.ConditionReason{
		v1alpha1.ReasonReplacing, v1alpha1.ReasonCredentialLeaked, v1alpha1.ReasonCertificateNotYetValid, v1alpha1.ReasonGatewayUnavailable, xpv2.ReasonDeleting,
		// Another release may give up the route, or renew the key.
		v1alpha1.ReasonRouteConflict, v1alpha1.ReasonKeyExpired,
	}
	return slices.Contains(waits, r) || AwaitsObject(r) || EndsAccess(r)
}

func reconciling(r xpv2.ConditionReason, message string) *xpv2.Condition {
	return &xpv2.Condition{Type: v1alpha1.TypeReconciling, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now(), Reason: r, Message: message}
}

func stalled(r xpv2.ConditionReason, message string) *xpv2.Condition {
	c := reconciling(r, message)
	c.Type = v1alpha1.TypeStalled
	return c
}
