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

package main

import (
	"context"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func (t *scenario) steps() []step {
	// Calls can be refused only where the provider has to send a delete and another request
	// back to back.
	never := func() bool { return false }
	onLegacy := func() bool { return t.legacy }
	onInPlace := func() bool { return !t.legacy }
	return []step{
		{
			name:   "Apply the quickstart: a ClusterProviderConfig, two plans, an API, a token Secret and a Subscription",
			do:     t.apply,
			until:  allOf(t.allReady, t.tokenPublished, t.routerCaughtUp),
			within: 2*stepTimeout + t.eventPoll,
			report: t.reportGateway,
		},
		t.consumer.counted(step{
			name:   "Change the plan from Bronze to Gold",
			do:     t.changePlan,
			until:  allOf(t.specApplied, t.planIs("Gold"), t.routerCaughtUp),
			within: stepTimeout + t.eventPoll,
			report: t.reportPlanChange,
		}, onLegacy),
		t.consumer.counted(step{
			name:   "Rotate the token by editing its Secret, with an overlap of one hour",
			do:     t.rotate,
			until:  allOf(t.tokenPublished, t.overlapIs(true), t.routerCaughtUp),
			within: stepTimeout + 3*t.eventPoll,
			report: t.reportOverlap(true),
		}, never),
		t.consumer.counted(step{
			name:   "End the overlap early by setting it to 0s",
			do:     t.setOverlap(0),
			until:  allOf(t.specApplied, t.overlapIs(false), t.routerCaughtUp),
			within: stepTimeout + t.eventPoll,
			report: t.reportOverlap(false),
		}, onInPlace),
		{
			name:   "Cause drift: deactivate the subscription directly on the gateway",
			do:     t.deactivate,
			until:  allOf(t.statusIs(gateway.SubscriptionActive), t.routerCaughtUp),
			within: driftTimeout + t.eventPoll,
			report: t.reportSubscription("the provider corrected the drift"),
		},
		t.consumer.counted(step{
			name:   "Try to change applicationId, which is immutable",
			do:     t.editImmutableField,
			report: t.reportRefusal,
		}, never),
		t.consumer.counted(step{
			name:   "Delete the unused plan",
			do:     t.deleteBronze,
			until:  t.bronzeGone,
			within: stepTimeout,
			report: t.reportGateway,
		}, never),
		{
			name:   "Report the token as leaked, as kubectl apiplatform leaked does",
			do:     t.annotateLeak,
			until:  allOf(t.closedForLeak, t.routerCaughtUp),
			within: stepTimeout + t.eventPoll,
			report: t.reportLeak,
		},
		{
			name:   "Put a new token into the Secret",
			do:     t.replaceLeaked,
			until:  allOf(t.tokenPublished, t.specApplied, t.overlapIs(false), t.routerCaughtUp),
			within: stepTimeout + 3*t.eventPoll,
			report: t.reportOverlap(false),
		},
		{
			name:   "Revoke the subscription, in an edit that also names the deleted plan",
			do:     t.revokeWithoutPlan,
			until:  t.revokedWithoutPlan,
			within: stepTimeout + t.eventPoll,
			report: t.reportRevoked,
		},
		{
			name:   "Delete all objects",
			do:     t.deleteAll,
			until:  t.allGone,
			within: 2 * stepTimeout,
			report: t.reportDeleted,
		},
	}
}

// routerCaughtUp keeps a step open until its effect on calls shows. A real gateway does not
// report that.
func (t *scenario) routerCaughtUp(context.Context) error {
	if t.box.Emulator != nil && t.box.Emulator.RouterBehind() {
		return errors.New("the router has not polled the last change yet")
	}
	return nil
}

func (t *scenario) changePlan(ctx context.Context) error {
	return t.edit(ctx, func(s *gatewayv1alpha1.SubscriptionSpec) {
		s.ForProvider.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: gold}
		if t.legacy {
			s.ReplacementPolicy = gatewayv1alpha1.ReplaceAllowDowntime
		}
	})
}

// edit patches the Subscription, as a user would with kubectl.
func (t *scenario) edit(ctx context.Context, change func(*gatewayv1alpha1.SubscriptionSpec)) error {
	sub, err := t.subscription(ctx)
	if err != nil {
		return err
	}
	before := sub.DeepCopy()
	change(&sub.Spec)
	return t.kube.Patch(ctx, sub, client.MergeFrom(before))
}

func (t *scenario) subscription(ctx context.Context) (*gatewayv1alpha1.Subscription, error) {
	sub := &gatewayv1alpha1.Subscription{}
	err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: subscriptionRef}, sub)
	return sub, errors.Wrap(err, "cannot get the Subscription")
}

func (t *scenario) specApplied(ctx context.Context) error {
	sub, err := t.subscription(ctx)
	if err != nil {
		return err
	}
	if c := sub.GetCondition(gatewayv1alpha1.TypeApplied); c.Status != corev1.ConditionTrue || c.ObservedGeneration != sub.GetGeneration() {
		return errors.Errorf("the Subscription's last edit is not applied: %s", formatConditions(sub.Status.Conditions))
	}
	return nil
}

func (t *scenario) planIs(name string) func(context.Context) error {
	return func(ctx context.Context) error {
		sub, plan, err := t.atGateway(ctx)
		if err != nil {
			return err
		}
		if plan != name {
			return errors.Errorf("the plan of %s at the gateway is %s", sub.ID, plan)
		}
		return nil
	}
}

func (t *scenario) statusIs(status string) func(context.Context) error {
	return func(ctx context.Context) error {
		sub, _, err := t.atGateway(ctx)
		if err != nil {
			return err
		}
		if sub.Status != status {
			return errors.Errorf("the status of %s at the gateway is %s", sub.ID, sub.Status)
		}
		return nil
	}
}

// atGateway returns the subscription that external-name names now, and the name of its plan.
func (t *scenario) atGateway(ctx context.Context) (*gateway.Subscription, string, error) {
	resource, err := t.subscription(ctx)
	if err != nil {
		return nil, "", err
	}
	sub, err := t.gateway.GetSubscription(ctx, meta.GetExternalName(resource))
	if err != nil {
		return nil, "", err
	}
	plan, err := t.planOf(ctx, sub)
	return sub, plan, err
}

func (t *scenario) planOf(ctx context.Context, sub *gateway.Subscription) (string, error) {
	if sub.SubscriptionPlanID == "" {
		return "none", nil
	}
	plan, err := t.gateway.GetSubscriptionPlan(ctx, sub.SubscriptionPlanID)
	if err != nil {
		return "", err
	}
	return plan.PlanName, nil
}

func (t *scenario) deactivate(ctx context.Context) error {
	sub, _, err := t.atGateway(ctx)
	if err != nil {
		return err
	}
	sub, err = t.gateway.UpdateSubscription(ctx, sub.ID, gateway.SubscriptionUpdate{Status: gateway.SubscriptionInactive})
	if err != nil {
		return err
	}
	if sub.Status != gateway.SubscriptionInactive {
		return errors.Errorf("the gateway answered that the subscription is %s", sub.Status)
	}
	return nil
}

// editImmutableField expects the API server to refuse the edit and to name the field.
func (t *scenario) editImmutableField(ctx context.Context) error {
	err := t.edit(ctx, func(s *gatewayv1alpha1.SubscriptionSpec) {
		other := "mobile-app"
		s.ForProvider.ApplicationID = &other
	})
	if err == nil {
		return errors.New("the edit was accepted")
	}
	if !kerrors.IsInvalid(err) || !strings.Contains(err.Error(), "applicationId") {
		return errors.Wrap(err, "the edit was refused, but not because of applicationId")
	}
	t.refusal = err.Error()
	return nil
}

func (t *scenario) deleteBronze(ctx context.Context) error {
	return t.kube.Delete(ctx, &gatewayv1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: bronze}})
}

func (t *scenario) bronzeGone(ctx context.Context) error {
	err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: bronze}, &gatewayv1alpha1.SubscriptionPlan{})
	if err == nil {
		return errors.Errorf("SubscriptionPlan %s is still there", bronze)
	}
	if !kerrors.IsNotFound(err) {
		return err
	}
	plans, err := t.gateway.ListSubscriptionPlans(ctx)
	if err != nil {
		return err
	}
	for _, p := range plans {
		if p.PlanName == "Bronze" {
			return errors.Errorf("the gateway still has the plan %s", p.PlanName)
		}
	}
	return nil
}

func (t *scenario) revokeWithoutPlan(ctx context.Context) error {
	return t.edit(ctx, func(s *gatewayv1alpha1.SubscriptionSpec) {
		revoked := gatewayv1alpha1.SubscriptionRevoked
		s.ForProvider.Status = &revoked
		s.ForProvider.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: bronze}
	})
}

func (t *scenario) revokedWithoutPlan(ctx context.Context) error {
	if err := t.statusIs(gateway.SubscriptionRevoked)(ctx); err != nil {
		return err
	}
	if t.box.Router != "" {
		accepted, err := t.accepts(ctx, t.token)
		if err != nil {
			return err
		}
		if accepted {
			return errors.New("the gateway still accepts the token")
		}
	}
	applied, err := t.applied(ctx)
	if err != nil {
		return err
	}
	if applied.Status == corev1.ConditionTrue {
		return errors.New("the Subscription reports Applied=True although its plan is missing")
	}
	return nil
}

// applied returns the Subscription's Applied condition.
func (t *scenario) applied(ctx context.Context) (xpv2.Condition, error) {
	sub, err := t.subscription(ctx)
	return sub.GetCondition(gatewayv1alpha1.TypeApplied), err
}

// deleteAll deletes all objects at once, like kubectl delete -f. The provider must order the
// deletions at the gateway.
func (t *scenario) deleteAll(ctx context.Context) error {
	for _, o := range t.quickstart {
		if err := t.kube.Delete(ctx, o.DeepCopy()); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot delete %s %s", o.GetKind(), o.GetName())
		}
	}
	return nil
}

func (t *scenario) allGone(ctx context.Context) error {
	for _, o := range t.quickstart {
		got := o.DeepCopy()
		err := t.kube.Get(ctx, client.ObjectKeyFromObject(o), got)
		if err == nil {
			if ready := t.ready(ctx, o); ready != nil && !kerrors.IsNotFound(ready) {
				return errors.Wrap(ready, "still there")
			}
			return errors.Errorf("%s %s is still there", o.GetKind(), o.GetName())
		}
		if !kerrors.IsNotFound(err) {
			return err
		}
	}
	found, err := t.gatewayObjects(ctx)
	if err != nil {
		return err
	}
	if len(found) > 0 {
		return errors.Errorf("the gateway still has: %s", strings.Join(found, "; "))
	}
	return nil
}
