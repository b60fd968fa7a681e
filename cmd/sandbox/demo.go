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
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func (t *scenario) steps() []step {
	return []step{
		{
			name:   "Apply the quickstart: a ClusterProviderConfig, two plans, an API, a token Secret and a Subscription",
			do:     t.apply,
			until:  t.allReady,
			within: 2 * stepTimeout,
			report: t.reportGateway,
		},
		{
			name:   "Change the plan from Bronze to Gold",
			skip:   t.inPlaceOnly,
			do:     t.changePlan,
			until:  t.planIs("Gold"),
			within: stepTimeout,
			report: t.reportSubscription("same ID, same token"),
		},
		{
			name:   "Rotate the token by editing its Secret",
			skip:   t.inPlaceOnly,
			do:     t.rotate,
			until:  t.tokenRotated,
			within: stepTimeout,
			report: t.reportTokens("the old token is refused, the new token is accepted"),
		},
		{
			name:   "Cause drift: deactivate the subscription directly on the gateway",
			do:     t.deactivate,
			until:  t.statusIs(gateway.SubscriptionActive),
			within: driftTimeout,
			report: t.reportSubscription("the provider corrected the drift"),
		},
		{
			name:   "Try to change applicationId, which is immutable",
			do:     t.editImmutableField,
			report: t.reportRefusal,
		},
		{
			name:   "Delete the unused plan",
			do:     t.deleteSparePlan,
			until:  t.sparePlanGone,
			within: stepTimeout,
			report: t.reportGateway,
		},
		{
			name:   "Revoke the subscription, in an edit that also names the deleted plan",
			do:     t.revokeWithoutPlan,
			until:  t.revokedWithoutPlan,
			within: stepTimeout,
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

// inPlaceOnly returns the reason to skip a step on a legacy gateway.
func (t *scenario) inPlaceOnly() string {
	if t.legacy {
		return "gateways 1.1.0 and 1.2.0 cannot change a subscription's plan or token"
	}
	return ""
}

func (t *scenario) changePlan(ctx context.Context) error {
	return t.edit(ctx, func(p *gatewayv1alpha1.SubscriptionParameters) {
		p.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: gold}
	})
}

// edit patches the Subscription, as a user would with kubectl.
func (t *scenario) edit(ctx context.Context, change func(*gatewayv1alpha1.SubscriptionParameters)) error {
	sub := &gatewayv1alpha1.Subscription{}
	if err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: subscriptionRef}, sub); err != nil {
		return errors.Wrap(err, "cannot get the Subscription")
	}
	before := sub.DeepCopy()
	change(&sub.Spec.ForProvider)
	return t.kube.Patch(ctx, sub, client.MergeFrom(before))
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

// atGateway returns the subscription at the gateway, and the name of its plan.
func (t *scenario) atGateway(ctx context.Context) (*gateway.Subscription, string, error) {
	sub, err := t.gateway.GetSubscription(ctx, t.subscriptionID)
	if err != nil {
		return nil, "", err
	}
	if sub.SubscriptionPlanID == "" {
		return sub, "none", nil
	}
	plan, err := t.gateway.GetSubscriptionPlan(ctx, sub.SubscriptionPlanID)
	if err != nil {
		return nil, "", err
	}
	return sub, plan.PlanName, nil
}

func (t *scenario) rotate(ctx context.Context) error {
	t.oldToken, t.token = t.token, "another-long-and-random-token"
	secret := &corev1.Secret{}
	if err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: tokenSecret}, secret); err != nil {
		return errors.Wrap(err, "cannot get the token Secret")
	}
	before := secret.DeepCopy()
	secret.Data[gatewayv1alpha1.DefaultTokenKey] = []byte(t.token)
	return errors.Wrap(t.kube.Patch(ctx, secret, client.MergeFrom(before)), "cannot edit the token Secret")
}

// tokenRotated tries both tokens on the emulator. A real gateway shows only that updatedAt has
// advanced.
func (t *scenario) tokenRotated(ctx context.Context) error {
	if t.box.Emulator != nil {
		if !t.box.Emulator.LetThrough(apiName, t.token) {
			return errors.New("the gateway refuses the new token")
		}
		if t.box.Emulator.LetThrough(apiName, t.oldToken) {
			return errors.New("the gateway still accepts the old token")
		}
		return nil
	}
	sub, _, err := t.atGateway(ctx)
	if err != nil {
		return err
	}
	if !sub.UpdatedAt.After(t.changed) {
		return errors.New("the subscription was not changed at the gateway")
	}
	return nil
}

func (t *scenario) deactivate(ctx context.Context) error {
	sub, err := t.gateway.UpdateSubscription(ctx, t.subscriptionID, gateway.SubscriptionUpdate{Status: gateway.SubscriptionInactive})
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
	err := t.edit(ctx, func(p *gatewayv1alpha1.SubscriptionParameters) {
		other := "mobile-app"
		p.ApplicationID = &other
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

// spare returns the object name and the plan name of the plan that the
// subscription does not use.
func (t *scenario) spare() (object, plan string) {
	if t.legacy {
		return gold, "Gold"
	}
	return bronze, "Bronze"
}

func (t *scenario) deleteSparePlan(ctx context.Context) error {
	name, _ := t.spare()
	return t.kube.Delete(ctx, &gatewayv1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}})
}

func (t *scenario) sparePlanGone(ctx context.Context) error {
	object, name := t.spare()
	err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: object}, &gatewayv1alpha1.SubscriptionPlan{})
	if err == nil {
		return errors.Errorf("SubscriptionPlan %s is still there", object)
	}
	if !kerrors.IsNotFound(err) {
		return err
	}
	plans, err := t.gateway.ListSubscriptionPlans(ctx)
	if err != nil {
		return err
	}
	for _, p := range plans {
		if p.PlanName == name {
			return errors.Errorf("the gateway still has the plan %s", name)
		}
	}
	return nil
}

func (t *scenario) revokeWithoutPlan(ctx context.Context) error {
	name, _ := t.spare()
	return t.edit(ctx, func(p *gatewayv1alpha1.SubscriptionParameters) {
		revoked := gatewayv1alpha1.SubscriptionRevoked
		p.Status = &revoked
		p.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: name}
	})
}

func (t *scenario) revokedWithoutPlan(ctx context.Context) error {
	if err := t.statusIs(gateway.SubscriptionRevoked)(ctx); err != nil {
		return err
	}
	if t.box.Emulator != nil && t.box.Emulator.LetThrough(apiName, t.token) {
		return errors.New("the gateway still accepts the token")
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
	sub := &gatewayv1alpha1.Subscription{}
	if err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: subscriptionRef}, sub); err != nil {
		return xpv2.Condition{}, err
	}
	return sub.GetCondition(gatewayv1alpha1.TypeApplied), nil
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
