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

package controller

import (
	"cmp"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/plan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

type subscriptionPreviewer interface{ Preview() subscription.Preview }

// subscriptionPlan turns the Subscription controller's preview into a plan.
func subscriptionPlan(e subscriptionPreviewer, mg v1alpha1.Managed, o managed.ExternalObservation, env scheduling.Environment) plan.Plan {
	s, _ := mg.(*v1alpha1.Subscription)
	at := s.Status.AtProvider
	p := plan.Plan{ID: cmp.Or(at.ID, meta.GetExternalName(s)), Subscription: &plan.Subscription{API: at.APIID}}
	switch a, _ := record.ReadAttempt(s); {
	case meta.WasDeleted(s):
		if o.ResourceExists {
			p.Steps = []plan.Step{{Action: plan.Delete, Reason: plan.ResourceDeleted}}
		}
		return p
	case !o.ResourceExists && env.Policies.ShouldCreate() && a != nil:
		never := s.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptNever || s.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptIfExclusive && !env.Gateway.Exclusive()
		p.ID, p.Steps = a.RequestedID, []plan.Step{{Action: plan.Create, Reason: plan.Missing}}
		p.Subscription = &plan.Subscription{API: a.APIID, NewPlan: a.PlanID, Application: a.ApplicationID, Siblings: a.Known, IDTaken: !a.AbsentBefore, MayAdopt: !never}
		return p
	case !o.ResourceExists, o.ResourceUpToDate, !env.Policies.ShouldUpdate():
		return p
	}
	d, step := e.Preview(), plan.Step{Action: plan.Update, Reason: plan.Differs}
	for _, c := range d.Changes {
		from, _ := c.Observed.(string)
		to, _ := c.Desired.(string)
		if step.Changes = append(step.Changes, plan.Field(c.Path, from, to)); c.Path == "subscriptionPlanId" {
			p.Subscription.NewPlan = to
		}
	}
	keepsPlan := len(d.Changes) == 0 || d.Changes[len(d.Changes)-1].Path != "subscriptionPlanId"
	if d.NewToken {
		step.Changes = append(step.Changes, plan.Secret("subscriptionToken"))
	}
	switch {
	case d.Problem != nil:
		if p.Problem, p.HeldBack = (&plan.Problem{Reason: d.Problem.Reason, Message: d.Problem.Message}), step.Changes; d.SendsStatus {
			step.Changes, p.HeldBack = step.Changes[:1], step.Changes[1:]
			p.Steps = []plan.Step{step}
		}
		return p
	case len(step.Changes) == 0:
		step.Reason = plan.InProgress
	case d.Replaces:
		step.Action, step.Notes = plan.Replace, []string{"this legacy gateway cannot change the plan or the token, so the subscription gets a new ID, as spec.replacementPolicy allows"}
		if keepsPlan {
			p.Subscription.NewPlan = at.SubscriptionPlanID
		}
	}
	if p.Steps = []plan.Step{step}; d.SendsToken && !d.NewToken {
		p.Steps = append(p.Steps, plan.Step{Action: plan.Update, Reason: plan.Unverified, Notes: []string{
			"the gateway does not show the token, so the provider would send the token in the Secret; calls with any other token would then fail",
		}})
	}
	return p
}
