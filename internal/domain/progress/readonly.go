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

package progress

import (
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// decidePaused reads the conditions of any generation, because pausing by the management policies is itself
// an edit of the spec.
func decidePaused(mg resource.Managed, withdrawal string) *xpv2.Condition {
	const message = "the resource is paused, so the gateway gets none of its changes; " +
		"remove the annotation " + meta.AnnotationKeyReconciliationPaused + ", and do not leave spec.managementPolicies empty"
	ended := EndsAccess(mg.GetCondition(v1alpha1.TypeApplied).Reason)
	switch {
	case withdrawal != "", awaitsRotation(mg) && !ended:
		return stalled(xpv2.ReasonReconcilePaused, message)
	case meta.WasDeleted(mg), mg.GetCondition(xpv2.TypeReady).Status == corev1.ConditionFalse && !ended:
		return reconciling(xpv2.ReasonReconcilePaused, message)
	}
	return nil
}

// may reports whether the management policies of a resource that is not paused allow an action.
func may(mg resource.Managed, action xpv2.ManagementAction) bool {
	policies := mg.GetManagementPolicies()
	return len(policies) == 0 || slices.Contains(policies, xpv2.ManagementActionAll) || slices.Contains(policies, action)
}

func mayWrite(mg resource.Managed) bool {
	return may(mg, xpv2.ManagementActionCreate) || may(mg, xpv2.ManagementActionUpdate)
}

// onlyReports reports whether a resource shows drift or a shared route that it may not correct.
func onlyReports(mg resource.Managed, applied, drifted xpv2.Condition) bool {
	return drifted.Status == corev1.ConditionTrue && applied.Reason == "" || applied.Reason == v1alpha1.ReasonRouteConflict && !mayWrite(mg)
}

func mayEndKey(mg resource.Managed) bool {
	return may(mg, xpv2.ManagementActionUpdate) && may(mg, xpv2.ManagementActionDelete)
}

// awaitsRotation reports whether a user has asked for a new token or key that is not in force yet.
func awaitsRotation(mg resource.Managed) bool {
	if mg.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonReplacing || mg.GetCondition(v1alpha1.TypeTokenInForce).Reason == v1alpha1.ReasonNotApplied {
		return true
	}
	requested := mg.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	isOpen := func(handled string, past []string) bool {
		return requested != "" && requested != handled && !slices.Contains(past, requested)
	}
	switch mg := mg.(type) {
	case *v1alpha1.Subscription:
		at := mg.Status.AtProvider
		generates := mg.Spec.ForProvider.SubscriptionTokenSecretRef == nil && mg.Spec.WriteConnectionSecretToReference != nil
		return at.ID != "" && generates && isOpen(at.HandledRotation, mg.Status.PastRotations)
	case *v1alpha1.ApiKey:
		// An ApiKey that observes another's key never handles a request.
		generates := mg.Spec.ForProvider.APIKeySecretRef == nil && mg.Status.Deployed
		return generates && isOpen(mg.Status.AtProvider.HandledRotation, mg.Status.PastRotations)
	}
	return false
}
