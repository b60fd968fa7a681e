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

package scenario

import (
	"errors"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// KStatus returns what Helm and Flux make of a resource. It uses their library.
func (e *Env) KStatus(mg resource.Managed) *status.Result {
	e.t.Helper()
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(mg)
	framework.Must(e.t, err)
	result, err := status.Compute(&unstructured.Unstructured{Object: content})
	framework.Must(e.t, err)
	return result
}

// WantKStatus fails the test unless kstatus gives a resource this status.
func (e *Env) WantKStatus(mg resource.Managed, want status.Status) {
	e.t.Helper()
	if got := e.KStatus(mg); got.Status != want {
		e.t.Fatalf("kstatus calls %s %s (%s), want %s; its conditions are %v", mg.GetName(), got.Status, got.Message, want, conditionsOf(mg))
	}
}

// WantNoFalseSuccess checks a resource that a Manager has just reconciled.
func (e *Env) WantNoFalseSuccess(mg resource.Managed) {
	e.t.Helper()
	switch synced := mg.GetCondition(xpv2.TypeSynced); {
	case synced.Reason == xpv2.ReasonReconcileError:
		e.checkKStatus(mg, errors.New(synced.Message))
	case synced.Reason != "":
		e.checkKStatus(mg, nil)
	default:
		return
	}
	e.checkRemedies(mg)
}

// checkKStatus runs after each reconcile of every scenario that has stored its status. A reconcile that has
// failed, or left a part of the spec unapplied, must not look like a success, unless the user has forbidden updates.
func (e *Env) checkKStatus(mg resource.Managed, failure error) {
	e.t.Helper()
	applied := mg.GetCondition(v1alpha1.TypeApplied)
	// An ApiKey whose access has ended is not Applied, although the gateway matches its spec.
	ours, isOurs := mg.(v1alpha1.Managed)
	withdrawing := isOurs && withdrawal.Judge(ours, e.Now()).Pending != ""
	matches := applied.Status == corev1.ConditionTrue || progress.EndsAccess(applied.Reason) && !withdrawing
	succeeded := failure == nil && matches && applied.ObservedGeneration == mg.GetGeneration() &&
		mg.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue
	policies := managed.NewManagementPoliciesResolver(true, mg.GetManagementPolicies())
	excused := failure == nil && (meta.IsPaused(mg) || !policies.ShouldUpdate()) && !withdrawing
	if got := e.KStatus(mg); got.Status == status.CurrentStatus && !succeeded && !excused {
		e.t.Fatalf("kstatus calls %s current, but its conditions are %v, and the reconcile's error is %v", mg.GetName(), conditionsOf(mg), failure)
	}
}
