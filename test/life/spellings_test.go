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

package life

import (
	"cmp"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A spelling is the way in which a resource names its API or its plan.
type spelling string

const (
	byValue     spelling = ""
	byReference spelling = "Reference"
	byLabels    spelling = "Labels"
	// byController is a selector with matchControllerRef, as a Composition has it.
	byController spelling = "Controller"
)

const roleLabel = "role"

// selectable returns the metadata of a resource that a selector for a role matches.
func (w *world) selectable(name, role string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: team, Name: name, Labels: map[string]string{roleLabel: role}, OwnerReferences: w.composite()}
}

func (w *world) composite() []metav1.OwnerReference {
	if w.API != byController {
		return nil
	}
	return []metav1.OwnerReference{{APIVersion: "example.org/v1", Kind: "Bundle", Name: "bundle", UID: "bundle", Controller: new(true)}}
}

func (s spelling) of(name, role string) (*v1alpha1.Reference, *v1alpha1.Selector) {
	if s == byReference {
		return &v1alpha1.Reference{Name: name}, nil
	}
	return nil, &v1alpha1.Selector{MatchLabels: map[string]string{roleLabel: role}, MatchControllerRef: new(s == byController)}
}

// spell gives a manifest the setup's spellings.
func (w *world) spell(c *consumer) {
	c.git.SetOwnerReferences(w.composite())
	if w.nameAPI(c.git, c); w.Keys {
		return
	}
	w.namePlan(c.git, plans[0])
	if w.ExternalRefID {
		asSubscription(c.git).Spec.ForProvider.ExternalRefID = new(cmp.Or(meta.GetExternalName(c.git), "web-shop-to-"+c.api))
	}
}

func (w *world) nameAPI(o object, c *consumer) {
	if w.API != byValue {
		w.API.nameAPI(o, c.apiName, c.role)
	}
}

func (s spelling) nameAPI(o object, name, role string) {
	ref, selector := s.of(name, role)
	if cr := asKey(o); cr != nil {
		cr.Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: v1alpha1.RestApiKind, IDRef: ref, IDSelector: selector}
		return
	}
	p := &asSubscription(o).Spec.ForProvider
	p.APIID, p.APIIDRef, p.APIIDSelector = nil, ref, selector
}

func (w *world) namePlan(o object, plan string) {
	p := &asSubscription(o).Spec.ForProvider
	if p.SubscriptionPlanName = &plan; w.Plan != byValue {
		p.SubscriptionPlanName = nil
		p.SubscriptionPlanIDRef, p.SubscriptionPlanIDSelector = w.Plan.of(strings.ToLower(plan), plan)
	}
}

// planOf returns the name of the plan in a manifest.
func planOf(o object) string {
	switch p := asSubscription(o).Spec.ForProvider; {
	case p.SubscriptionPlanIDRef != nil:
		return plans[slices.IndexFunc(plans, func(plan string) bool { return strings.EqualFold(plan, p.SubscriptionPlanIDRef.Name) })]
	case p.SubscriptionPlanIDSelector != nil:
		return p.SubscriptionPlanIDSelector.MatchLabels[roleLabel]
	default:
		return *p.SubscriptionPlanName
	}
}

// deployPlans gives the gateway its plans. They are made by hand, unless the Subscriptions refer to SubscriptionPlans.
func (w *world) deployPlans() {
	for _, plan := range plans {
		if w.Plan == byValue {
			w.Gateway.AddPlan(plan)
		} else {
			w.deployPlan(plan, plan)
		}
	}
}

// deployPlan outlasts the faults that earlier steps have prepared.
func (w *world) deployPlan(name, role string) {
	plan := &v1alpha1.SubscriptionPlan{ObjectMeta: w.selectable(strings.ToLower(name), role)}
	plan.Spec.ForProvider.PlanName = name
	plan.SetManagementPolicies(manageAll)
	framework.Must(w.t, client.IgnoreAlreadyExists(w.Kube.Create(w.t.Context(), plan)))
	for range 24 {
		w.Step(v1alpha1.SubscriptionPlanKind)
		framework.Must(w.t, w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(plan), plan))
		if atGateway, ok := w.Gateway.Plan(name); ok && atGateway.ID == plan.Status.AtProvider.ID {
			return
		}
		w.Advance(round)
	}
	w.t.Fatalf("the plan is not deployed: %s", w.describe(plan))
}
