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

package scheduling

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// A deletion can wait for days: for another controller's finalizer, or for the users of the gateway's object. That
// object still serves calls, but the runtime never updates a deleted resource. So this file runs the kind's usual
// Observe and Update on a copy that is not deleted. That copy may create nothing, and open nothing.

type deletionState struct {
	// postponed is true if the runtime ends the reconcile without writing status, because another controller's
	// finalizer keeps the deleted resource.
	postponed bool
	// maintain is set for Delete, which may call Maintain.
	maintain func(ctx context.Context) error
}

// isDeletionPostponed reports whether the runtime waits for another controller's finalizer before it calls
// Delete. See "Delay external deletion" in
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/reconciler/managed/reconciler.go.
func isDeletionPostponed(mg metav1.Object) bool {
	return meta.WasDeleted(mg) && len(meta.NonGCFinalizers(mg)) > 1
}

// isMaintained reports whether a resource follows its spec and its veto before the runtime calls Delete.
func isMaintained(mg metav1.Object) bool { return !meta.WasDeleted(mg) || isDeletionPostponed(mg) }

func undeleted[T resource.ModernManaged](mg T) T {
	if !meta.WasDeleted(mg) {
		return mg
	}
	live, _ := mg.DeepCopyObject().(T)
	live.SetDeletionTimestamp(nil)
	return live
}

// Maintain is for a Delete that has to wait for the object's users. It applies the spec, fills status, and returns
// an error if it cannot apply the spec.
func Maintain(ctx context.Context) error {
	if maintain := stateFrom(ctx).deletion.maintain; maintain != nil {
		return maintain(ctx)
	}
	return nil
}

// awaitFinalizers follows the successful Observe of a postponed deletion.
func (e *commonExternal[T]) awaitFinalizers(ctx context.Context, mg T, o managed.ExternalObservation) {
	stateFrom(ctx).deletion.postponed = true
	forgetOutage(mg)
	var err error
	switch {
	case meta.FinalizerExists(mg, metav1.FinalizerOrphanDependents):
		// The garbage collector is releasing the connection Secret, which the usual Observe would claim again.
		err = e.withdrawDespite(ctx, mg, nil)
	case o.ResourceExists, e.connector.kind.hasOpenLeak(mg):
		err = e.connector.maintain(ctx, mg)
	}
	if err == nil && !o.ResourceExists {
		conditions.Set(mg, notAppliedWhileDeleting(noObject))
	}
	// The runtime would send a warning for this error, as for each resource of a commit that also deletes its Secret.
	recordError(ctx, err)
}

func (k *Kind[T]) hasOpenLeak(mg T) bool {
	return k.Leaks != nil && len(leak.Record(*k.Leaks(mg)).Open()) > 0
}

// waitingPolicies are the management policies of a resource whose deletion waits.
type waitingPolicies struct {
	managed.ManagementPoliciesChecker
}

// ShouldCreate is false, because nobody wants a new object of a deleted resource.
func (waitingPolicies) ShouldCreate() bool { return false }

// ShouldLateInitialize is false, because the runtime stores no spec of a deleted resource.
func (waitingPolicies) ShouldLateInitialize() bool { return false }

// maintain applies the spec of a deleted resource, whose Observe has found the resource's own object.
func (c *Connector[T]) maintain(ctx context.Context, mg T) error {
	env, err := c.Environment(ctx, mg)
	if err != nil {
		return err
	}
	env.Policies, env.DeletionWaits = waitingPolicies{env.Policies}, true
	live := undeleted(mg)
	external, err := c.kind.Client(ctx, live, env)
	if err != nil {
		return err
	}
	defer func() {
		shims.StatusOf(mg).Set(shims.StatusOf(live))
		mg.SetResourceVersion(live.GetResourceVersion())
	}()

	e := &commonExternal[T]{TypedExternalClient: external, connector: c, policies: env.Policies}
	o, err := c.observe(ctx, external, live)
	switch writes := o.ResourceExists && !o.ResourceUpToDate && env.Policies.ShouldUpdate(); {
	case err != nil:
		return e.withdrawDespite(ctx, live, err)
	case writes && opensAccess(e.planOf(live), verdictOn(live, env.Veto, c.options.Clock.Now())):
		conditions.Set(live, notAppliedWhileDeleting("the spec would let more calls pass"))
		return e.withdrawDespite(ctx, live, nil)
	case writes:
		if err := c.writeOutsideRuntime(ctx, live, e.notePlan(ctx, live), e.update); err != nil {
			return e.withdrawDespite(ctx, live, err)
		}
	}
	// The kind's own message would advise the management policy Create, which does not help.
	if ours, ok := resource.Managed(live).(v1alpha1.Managed); ok && !(o.ResourceExists && *ours.CommonStatus().Deployed) {
		conditions.Set(live, notAppliedWhileDeleting(noObject))
	}
	return nil
}

// opensAccess reports whether a plan may let calls pass that the gateway refuses now.
func opensAccess(p writeplan.Plan, v withdrawal.Verdict) bool {
	if p.Result != nil && p.Result.Artifact != nil {
		a := p.Result.Artifact
		return a.After.Deployed && (a.Before == nil || !a.Before.Deployed || len(a.Opened) > 0)
	}
	// A new value resumes nothing, but opens a token or key that has ended just as well.
	replacesEnded := v.State == grant.Inactive && v.End.Reason == ""
	return !p.EndsLeak && (p.Resumes || replacesEnded || p.OnlyAddsCAs)
}

const noObject = "the resource has no external resource at the gateway"

func notAppliedWhileDeleting(fact string) xpv2.Condition {
	return conditions.NotApplied(xpv2.ReasonDeleting, fact+", and a deleted resource creates nothing and grants no new access; let the deletion finish, and then apply the manifest again")
}

// forgetOutage follows a successful Observe of a deleted resource, which sets no condition Applied.
func forgetOutage(mg resource.Managed) {
	if ours, ok := mg.(v1alpha1.Managed); ok && mg.GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionUnknown {
		conditions.Drop(ours.CommonStatus().Conditions, v1alpha1.TypeApplied)
	}
}

// storeWaitingStatus writes the status of a deleted resource that another controller's finalizer keeps. The runtime
// writes none, so the resource would stay Ready, and look as if the provider had stopped.
func (r *reconciler[T]) storeWaitingStatus(ctx context.Context, stored T, state *reconcileState) error {
	released := state.Finalizing && !meta.FinalizerExists(stored, managed.FinalizerName) && !r.policiesOf(stored).ShouldDelete()
	if !state.deletion.postponed && !released {
		return nil
	}
	mg, _ := latest(stored, state).DeepCopyObject().(T)
	if released {
		conditions.Set(mg, conditions.NotApplied(xpv2.ReasonDeleting,
			"the provider has left the external resource at the gateway, and applies no further change; to delete it, add Delete to spec.managementPolicies"))
	}
	if state.err == nil {
		conditions.Set(mg, xpv2.ReconcileSuccess())
	} else {
		conditions.Set(mg, xpv2.ReconcileError(state.err))
	}
	if token, requested := meta.GetReconcileRequest(mg); requested {
		if handled, ok := resource.Managed(mg).(interface{ SetLastHandledReconcileAt(token string) }); ok {
			handled.SetLastHandledReconcileAt(token)
		}
	}
	r.conclude(ctx, mg)
	err := r.kube.Status().Update(ctx, mg)
	if kerrors.IsConflict(err) || kerrors.IsNotFound(err) {
		// The other controller has just removed its finalizer, or another replica has written status.
		return nil
	}
	return errors.Wrap(err, "cannot update the status of a deleted resource")
}

// reportFinalizers has the conditions name the finalizers that a deletion waits for.
func reportFinalizers(mg resource.Managed, pendingWithdrawal string) {
	wait := progress.FinalizerWait(mg)
	if wait == "" || mg.GetCondition(xpv2.TypeSynced).Reason == xpv2.ReasonReconcilePaused {
		return
	}
	message := wait + "; " + progress.FinalizerAdvice
	conditions.Set(mg, xpv2.Deleting().WithMessage(message))
	if pendingWithdrawal != "" && mg.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonApplied {
		// The deletion is a withdrawal too, and the gateway does not have it.
		conditions.Set(mg, conditions.NotApplied(xpv2.ReasonDeleting, message))
	}
}
