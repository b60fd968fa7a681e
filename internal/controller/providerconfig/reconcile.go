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

package providerconfig

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// finalizer protects a provider config that is in use. All Crossplane providers use this name.
const finalizer = "in-use.crossplane.io"

// seenResolution is how often lastSeen is written while the gateway is reachable, so that a
// healthy gateway causes almost no status writes.
const seenResolution = time.Hour

// A config is a ProviderConfig or a ClusterProviderConfig.
type config interface {
	resource.Object
	resource.Conditioned
	resource.UserCounter
	GetGatewayStatus() *v1alpha1.GatewayStatus
	SetGatewayStatus(s *v1alpha1.GatewayStatus)
	GetUnownedSubscriptions() *int64
	SetUnownedSubscriptions(n *int64)
	SetObservedGeneration(generation int64)
}

type reconciler struct {
	kind     string
	new      func() config
	client   client.Client
	gateways *connection.Pool
	users    *scheduling.Users
	writes   *scheduling.Writes
	reporter *reporter
	clock    clock.PassiveClock
	poll     time.Duration
	// namespaces limits reconciling to these namespaces. Empty means all.
	namespaces []string
}

// Reconcile updates a provider config's status and finalizer.
func (r *reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	if req.Namespace != "" && len(r.namespaces) > 0 && !slices.Contains(r.namespaces, req.Namespace) {
		// The provider instance that watches this namespace reconciles its ProviderConfigs.
		return reconcile.Result{}, nil
	}
	ref := connection.Ref{Kind: r.kind, Namespace: req.Namespace, Name: req.Name}
	pc := r.new()
	missing := r.client.Get(ctx, req.NamespacedName, pc)
	if resource.IgnoreNotFound(missing) != nil {
		return reconcile.Result{}, errors.Wrap(missing, "cannot read the provider config")
	}
	if lag := r.writes.Lag(pc); missing == nil && lag > 0 {
		return reconcile.Result{RequeueAfter: lag}, nil
	}
	users, err := r.users.Count(ctx, ref)
	if err != nil {
		return reconcile.Result{}, err
	}
	if missing != nil {
		r.reporter.forget(ref)
		if users == 0 {
			r.gateways.Forget(ref)
		}
		return reconcile.Result{}, nil
	}
	pc.SetUsers(int64(users))

	if meta.WasDeleted(pc) {
		return r.delete(ctx, ref, pc, users)
	}
	if !meta.FinalizerExists(pc, finalizer) {
		meta.AddFinalizer(pc, finalizer)
		if err := r.patchFinalizers(ctx, pc); err != nil {
			return writeFailed(err)
		}
	}

	cause := r.probe(ctx, ref)
	health, _ := r.gateways.Health(ref)
	pc.SetGatewayStatus(gatewayStatus(currentGatewayStatus(pc), health))
	pc.SetUnownedSubscriptions(r.gateways.CountUnowned(ctx, ref, pc.GetUnownedSubscriptions()))
	warnings, settled := r.capacityWarnings(ctx, ref)
	noted := withURLNotes(pc, withSelectorNote(pc, conditions(pc.GetGeneration(), health, cause)))
	r.reporter.setConditions(ref, health.Endpoint, pc, withoutUninformed(pc, withCapacity(pc, noted, warnings, settled))...)
	pc.SetObservedGeneration(pc.GetGeneration())
	if err := r.client.Status().Update(ctx, pc); err != nil {
		return writeFailed(errors.Wrap(err, "cannot update the status of the provider config"))
	}
	if health.NeedsProbe {
		return reconcile.Result{RequeueAfter: min(r.poll, failingPoll)}, nil
	}
	return reconcile.Result{RequeueAfter: r.poll}, nil
}

// failingPoll is how soon a gateway that answers 5xx is probed again, because the provider config
// is not Ready until a probe succeeds.
const failingPoll = 5 * time.Second

// cacheLag is the requeue delay after a write that conflicted because the cache was stale.
const cacheLag = 20 * time.Millisecond

// writeFailed returns the result for a failed write. A conflict causes a requeue, not an error.
func writeFailed(err error) (reconcile.Result, error) {
	if kerrors.IsConflict(err) {
		return reconcile.Result{RequeueAfter: cacheLag}, nil
	}
	return reconcile.Result{}, err
}

// probe calls the gateway, unless a recent request showed it to be healthy. It returns only
// errors in the provider config itself.
func (r *reconciler) probe(ctx context.Context, ref connection.Ref) error {
	gw, err := r.gateways.ForConfig(ctx, ref)
	if err != nil {
		return err
	}
	health, ok := r.gateways.Health(ref)
	healthy := ok && health.Reachable.Status == connection.StatusTrue && health.Authenticated.Status == connection.StatusTrue && health.Authorized.Status == connection.StatusTrue
	if healthy && !health.NeedsProbe && r.clock.Since(health.LastSeen) < r.poll {
		return nil
	}
	// The probe records its result in the gateway's health, even if it fails.
	_ = gw.Probe(ctx)
	return nil
}

// delete removes the finalizer once no managed resource refers to the provider config. It counts
// references, not ProviderConfigUsages, because deleting a namespace may remove the usages before
// their managed resources.
func (r *reconciler) delete(ctx context.Context, ref connection.Ref, pc config, users int) (reconcile.Result, error) {
	if users > 0 {
		// The users' deletions need the gateway, so the conditions keep saying whether it can be used.
		_, cause := r.gateways.ForConfig(ctx, ref)
		health, _ := r.gateways.Health(ref)
		all := conditions(pc.GetGeneration(), health, cause)
		ready, message := &all[0], inUse(users, r.kind)
		if cause != nil {
			message += ". The provider config is also misconfigured: " + ready.Message
		}
		ready.Status, ready.Reason, ready.Message = corev1.ConditionFalse, xpv2.ReasonDeleting, message
		r.reporter.setConditions(ref, health.Endpoint, pc, withoutUninformed(pc, all)...)
		if err := r.client.Status().Update(ctx, pc); err != nil {
			return writeFailed(errors.Wrap(err, "cannot update the status of the provider config"))
		}
		return reconcile.Result{RequeueAfter: inUsePoll}, nil
	}
	meta.RemoveFinalizer(pc, finalizer)
	if err := r.patchFinalizers(ctx, pc); resource.IgnoreNotFound(err) != nil {
		return writeFailed(err)
	}
	r.writes.Forget(pc.GetUID())
	r.gateways.Forget(ref)
	return reconcile.Result{}, nil
}

// inUse returns the message for a deletion that managed resources block.
func inUse(users int, kind string) string {
	const observe = ". Deleting a resource ends its tokens and keys, unless you first set its spec.managementPolicies to [Observe]"
	if users == 1 {
		return fmt.Sprintf("1 managed resource still refers to this %s; to finish the deletion, delete that resource or change its spec.providerConfigRef", kind) + observe
	}
	return fmt.Sprintf("%d managed resources still refer to this %s; to finish the deletion, delete those resources or change their spec.providerConfigRef", users, kind) + observe
}

// inUsePoll is how often a deleted provider config is checked for remaining users.
const inUsePoll = 5 * time.Second

func (r *reconciler) patchFinalizers(ctx context.Context, pc config) error {
	return errors.Wrap(persist.PatchMetadata(ctx, r.client, pc, map[string]any{
		"finalizers":      pc.GetFinalizers(),
		"resourceVersion": pc.GetResourceVersion(),
	}), "cannot change the finalizers of the provider config")
}

// conditions returns a provider config's conditions: one for each health check, and Ready, which
// follows from them.
func conditions(generation int64, h connection.Health, cause error) []xpv2.Condition {
	of := func(t xpv2.ConditionType, f connection.Check) xpv2.Condition {
		c := xpv2.Condition{Type: t, Status: corev1.ConditionStatus(f.Status), LastTransitionTime: metav1.Now(), Reason: xpv2.ConditionReason(f.Reason), Message: f.Message}
		if c.Status == "" {
			c.Status = corev1.ConditionUnknown
		}
		if c.Reason == "" {
			c.Reason = "Unknown"
		}
		return c.WithObservedGeneration(generation)
	}
	ready := usable(h)
	if cause != nil {
		ready = connection.Check{Status: connection.StatusFalse, Reason: "Misconfigured", Message: remedy.Complete(cause).Error()}
	}
	return []xpv2.Condition{
		of(xpv2.TypeReady, ready),
		of(v1alpha1.TypeReachable, h.Reachable),
		of(v1alpha1.TypeAuthenticated, h.Authenticated),
		of(v1alpha1.TypeAuthorized, h.Authorized),
		of(v1alpha1.TypeWritable, h.Writable),
	}
}

// withSelectorNote warns in Ready, the first element of cs, of an empty spec.allowedNamespaces. An unset
// template value leaves such a selector, which looks like a restriction and allows every namespace.
func withSelectorNote(pc config, cs []xpv2.Condition) []xpv2.Condition {
	cluster, ok := pc.(*v1alpha1.ClusterProviderConfig)
	if !ok || cs[0].Status != corev1.ConditionTrue {
		return cs
	}
	if s := cluster.Spec.AllowedNamespaces; s != nil && len(s.MatchLabels)+len(s.MatchExpressions) == 0 {
		cs[0].Message = "spec.allowedNamespaces is an empty selector, so every namespace may use this provider config; add a label to its matchLabels, or remove the field to allow all namespaces"
	}
	return cs
}

// withoutUninformed drops the conditions that this process knows nothing about yet (Unknown, without a
// message), if status has a result for the current generation. They would overwrite a result from before a
// restart, or from another provider instance that shares the ClusterProviderConfig.
func withoutUninformed(pc config, cs []xpv2.Condition) []xpv2.Condition {
	return slices.DeleteFunc(cs, func(c xpv2.Condition) bool {
		was := pc.GetCondition(c.Type)
		return c.Status == corev1.ConditionUnknown && c.Message == "" && was.Status != corev1.ConditionUnknown && was.ObservedGeneration == pc.GetGeneration()
	})
}

// usable reports whether a gateway can be used, and if not, why. A failed check takes precedence
// over an unknown one.
func usable(h connection.Health) connection.Check {
	needed := []connection.Check{h.Reachable, h.Authenticated, h.Authorized}
	for _, matches := range []func(connection.Check) bool{
		func(f connection.Check) bool { return f.Status == connection.StatusFalse },
		func(f connection.Check) bool { return f.Status != connection.StatusTrue && f.Message != "" },
		func(f connection.Check) bool { return f.Status != connection.StatusTrue },
	} {
		if i := slices.IndexFunc(needed, matches); i >= 0 {
			return connection.Check{Status: connection.StatusFalse, Reason: needed[i].Reason, Message: needed[i].Message}
		}
	}
	return connection.Check{Status: connection.StatusTrue, Reason: string(xpv2.ReasonAvailable)}
}

// currentGatewayStatus returns the stored gateway status if it is about the current generation.
// After an edit, the endpoint may lead to a different gateway.
func currentGatewayStatus(pc config) v1alpha1.GatewayStatus {
	if s := pc.GetGatewayStatus(); s != nil && pc.GetCondition(v1alpha1.TypeReachable).ObservedGeneration == pc.GetGeneration() {
		return *s
	}
	return v1alpha1.GatewayStatus{}
}

// gatewayStatus merges the gateway's health into the stored status. lastSeen advances in steps of
// seenResolution while the gateway is reachable, is exact once it is unreachable, and never goes
// back. Stored values that this process lacks are kept, because several provider instances, for
// different namespaces, can share a ClusterProviderConfig.
func gatewayStatus(was v1alpha1.GatewayStatus, h connection.Health) *v1alpha1.GatewayStatus {
	is := &v1alpha1.GatewayStatus{ID: h.GatewayID, Generation: v1alpha1.GatewayGeneration(h.Generation)}
	if is.ID == "" {
		is.ID = was.ID
	}
	if is.Generation == "" && is.ID == was.ID {
		is.Generation = was.Generation
	}
	if !h.LastSeen.IsZero() {
		seen := metav1.NewTime(h.LastSeen.UTC().Truncate(time.Second))
		is.LastSeen = &seen
	}
	lost := h.Reachable.Status == connection.StatusFalse
	if was.LastSeen != nil && (is.LastSeen == nil || is.LastSeen.Before(was.LastSeen) || !lost && is.LastSeen.Sub(was.LastSeen.Time) < seenResolution) {
		is.LastSeen = was.LastSeen
	}
	return is
}
