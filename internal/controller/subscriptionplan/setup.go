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

// Package subscriptionplan adapts SubscriptionPlan to the shared life cycle. The gateway chooses
// a plan's ID, so a plan is identified by its unique name. The gateway merges an update, and not
// every gateway can clear a limit or an expiry time. A write of the limits replaces more than the throttle fields
// show: see limits.go.
package subscriptionplan

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Setup adds a controller for SubscriptionPlans.
func Setup(mgr ctrl.Manager, o scheduling.Options) error { return Kind(mgr.GetClient()).Setup(mgr, o) }

// Kind returns what the manager needs to run the SubscriptionPlan controller.
func Kind(kube client.Client) *scheduling.Kind[*v1alpha1.SubscriptionPlan] {
	return lifecycle.ByName(kube, lifecycle.Definition[*v1alpha1.SubscriptionPlan]{
		GroupVersionKind: v1alpha1.SubscriptionPlanGroupVersionKind,
		New:              func() *v1alpha1.SubscriptionPlan { return &v1alpha1.SubscriptionPlan{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.SubscriptionPlanList{} },
		Noun:             "plan",
		MissingReason:    v1alpha1.ReasonPlanMissing,
		Status:           status,
		Adopts: func(mg *v1alpha1.SubscriptionPlan) bool {
			return mg.Spec.AdoptionPolicy == v1alpha1.SubscriptionPlanAdoptionIfUnique
		},
		Name:      func(mg *v1alpha1.SubscriptionPlan) string { return mg.Spec.ForProvider.PlanName },
		NameField: "spec.forProvider.planName",
		Users: []lifecycle.User{{
			GroupVersionKind: v1alpha1.SubscriptionGroupVersionKind,
			New:              func() client.Object { return &v1alpha1.Subscription{} },
			Uses:             planOfSubscription,
		}},
	}, func(env lifecycle.Env) lifecycle.NameAdapter[*v1alpha1.SubscriptionPlan, gateway.SubscriptionPlan, desired] {
		return adapter{Env: env, generation: env.Gateway.Generation(), ignored: scheduling.Recall[ignoredClear](env.Memory)}
	})
}

func status(mg *v1alpha1.SubscriptionPlan) lifecycle.Status {
	s, at := &mg.Status, &mg.Status.AtProvider
	return lifecycle.Status{
		Conditions: &s.ConditionedStatus, Deployed: &s.Deployed, CreateAttempt: &s.CreateAttempt, RefusedID: &s.RefusedID,
		ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID, Name: at.PlanName,
		Origin: at.Origin, CreationStamp: at.CreationStamp, UpdatedAt: at.UpdatedAt,
	}
}

func planOfSubscription(o client.Object) string {
	if s, ok := o.(*v1alpha1.Subscription); ok {
		return s.Status.AtProvider.SubscriptionPlanID
	}
	return ""
}
