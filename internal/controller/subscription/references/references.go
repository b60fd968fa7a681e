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

// Package references resolves the API and the plan that a Subscription names.
package references

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A Resolver resolves the specs of Subscriptions. It has no state of its own.
type Resolver struct{ *remote.Env }

// Resolve resolves the spec, through the cache. A reference that does not resolve
// is a problem in the result and no error, so that it cannot block a revocation. revoking limits
// the wait for the list of plans.
func (r Resolver) Resolve(ctx context.Context, in spec.Inputs, opts connection.ReadOptions, revoking bool) (spec.Desired, error) {
	p := r.CR.Spec.ForProvider
	d := spec.Desired{
		ExternalRefID:         spec.Value(p.ExternalRefID),
		ApplicationID:         strings.TrimSpace(spec.Value(p.ApplicationID)),
		BillingCustomerID:     spec.Value(p.BillingCustomerID),
		BillingSubscriptionID: spec.Value(p.BillingSubscriptionID),
		Status:                r.DesiredStatus(in.Baseline),
	}
	d, err := r.withAPI(ctx, in, d)
	if err != nil {
		return spec.Desired{}, err
	}
	if cause := r.Veto.PlanCause; cause != "" {
		d.Plan.Problem = rules.Problemf(v1alpha1.ReasonPlanRefused, "the subscription does not get the plan in the spec, because %s", remedy.Or(cause, "see the conditions of its APIAccess"))
		return d, nil
	}
	d.Plan, err = r.ResolvePlan(ctx, r.CR, in.Baseline, opts, revoking)
	return d, err
}

// DesiredStatus defaults to ACTIVE, except for an import whose status the provider does not manage yet.
func (r Resolver) DesiredStatus(b *record.Baseline) string {
	if kubestore.Imported(b) && !b.ManagesStatus || b == nil && r.Policies.ShouldOnlyObserve() {
		return spec.Status(r.CR, r.Now(), r.Veto)
	}
	return cmp.Or(spec.Status(r.CR, r.Now(), r.Veto), gateway.SubscriptionActive)
}

// ResolveAPI returns the name of the API that a spec names, or "".
func (r Resolver) ResolveAPI(ctx context.Context, cr *v1alpha1.Subscription, in spec.Inputs) (string, *rules.Problem, error) {
	if id := cr.Spec.ForProvider.APIID; id != nil {
		return translate.APINameFor(cr, *id), nil, nil
	}
	api, err := rules.ResolveAPI[*v1alpha1.Subscription, v1alpha1.SubscribedAPI](ctx, r.Kube, APIOf(cr), cr, recordedAPI(cr, in))
	if err != nil {
		return "", nil, err
	}
	name, problem := r.nameOf(ctx, cr, api)
	return name, problem, nil
}

// nameOf returns the name of the API that a spec has led to. Its resource may be nil.
func (r Resolver) nameOf(ctx context.Context, cr *v1alpha1.Subscription, api v1alpha1.SubscribedAPI) (string, *rules.Problem) {
	missing := func(format string, args ...any) (string, *rules.Problem) {
		scheduling.RetryAtEachPoll(ctx)
		return "", rules.Problemf(v1alpha1.ReasonAPIMissing, format, args...)
	}
	if api == nil {
		return missing("%s", cmp.Or(r.explainOtherKind(ctx, cr), explainUnresolved(cr)))
	}
	switch at, kind := api.CommonStatus(), translate.APIKindOf(cr); {
	case at.ID == "":
		return missing("waiting for %s %q in namespace %q to be deployed; if this lasts, check its conditions", kind, api.GetName(), api.GetNamespace())
	case !r.DeployedHere(at.Endpoint):
		return "", rules.Problemf(v1alpha1.ReasonRefused, "%s %q in namespace %q is deployed at %s but this Subscription uses %s; give both a provider config with the same endpoint", kind, api.GetName(), api.GetNamespace(), at.Endpoint, r.Target.Endpoint)
	case !r.Target.Matches(r.Target.Endpoint, at.GatewayID):
		// An API with that handle on this gateway has another owner.
		return missing("%s %q in namespace %q is not deployed on the gateway that answers at %s now; see the %[1]s's condition Applied", kind, api.GetName(), api.GetNamespace(), r.Target.Endpoint)
	}
	return translate.APINameOf(api), nil
}

func explainUnresolved(cr *v1alpha1.Subscription) string {
	switch p, kind := cr.Spec.ForProvider, string(translate.APIKindOf(cr)); {
	case p.APIIDRef != nil:
		return fmt.Sprintf("spec.forProvider.apiIdRef names %s %q, which does not exist in namespace %q; %s", kind, p.APIIDRef.Name, cr.GetNamespace(), remedy.ReaderOf(cr).APIReferenceMissing(kind))
	case p.APIIDSelector != nil:
		return fmt.Sprintf("spec.forProvider.apiIdSelector matches no %s in namespace %q; %s. Otherwise correct the selector, or create a matching %[1]s", kind, cr.GetNamespace(), remedy.APIElsewhere(kind))
	}
	return "the spec names no API; set one of spec.forProvider.apiId, apiIdRef and apiIdSelector"
}

// AwaitedAPI returns the name that the resource of the spec's API asks for, while that is not deployed. Otherwise it returns "".
func (r Resolver) AwaitedAPI(ctx context.Context) string {
	api, err := rules.Resolve(ctx, r.Kube, APIOf(r.CR), r.CR, func(v1alpha1.SubscribedAPI) bool { return false })
	if err != nil || api == nil || api.CommonStatus().ID != "" {
		return ""
	}
	return translate.APINameFor(r.CR, cmp.Or(meta.GetExternalName(api), api.GetName()))
}

// ResolvePlan returns the plan that a spec names.
func (r Resolver) ResolvePlan(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline, opts connection.ReadOptions, revoking bool) (spec.Plan, error) {
	p := cr.Spec.ForProvider
	ref, selector := p.SubscriptionPlanIDRef, p.SubscriptionPlanIDSelector
	switch {
	case p.SubscriptionPlanID != nil:
		id, err := r.currentPlanID(ctx, cr.GetNamespace(), *p.SubscriptionPlanID)
		return spec.Plan{ID: id}, err
	case p.SubscriptionPlanName != nil && revoking:
		return r.planNamedForRevocation(ctx, opts, *p.SubscriptionPlanName), nil
	case p.SubscriptionPlanName != nil:
		return r.PlanNamed(ctx, opts, *p.SubscriptionPlanName), nil
	case ref == nil && selector == nil:
		return spec.Plan{}, nil
	}
	plan, err := rules.Resolve(ctx, r.Kube, Plan(), cr, func(s *v1alpha1.SubscriptionPlan) bool {
		if b != nil && b.PlanChoice != "" {
			return s.GetName() == b.PlanChoice
		}
		// The baseline has lost the selector's choice, so keep the plan that the subscription is on.
		return s.Status.AtProvider.ID != "" && s.Status.AtProvider.ID == cr.Status.AtProvider.SubscriptionPlanID
	})
	if err != nil {
		return spec.Plan{}, err
	}
	var d spec.Plan
	if plan != nil && ref == nil {
		d.Choice = plan.GetName()
	}
	switch {
	case plan == nil && ref != nil:
		d.Problem = rules.Problemf(v1alpha1.ReasonPlanMissing, "spec.forProvider.subscriptionPlanIdRef names SubscriptionPlan %q, which does not exist in namespace %q; %s", ref.Name, cr.GetNamespace(), remedy.ReaderOf(cr).PlanReferenceMissing())
	case plan == nil:
		d.Problem = rules.Problemf(v1alpha1.ReasonPlanMissing, "spec.forProvider.subscriptionPlanIdSelector matches no SubscriptionPlan in namespace %q; correct or remove the selector, use subscriptionPlanName for a plan of another namespace, or create a matching SubscriptionPlan", cr.GetNamespace())
	case plan.Status.AtProvider.ID == "":
		d.Pending = true
		scheduling.RetryAtEachPoll(ctx)
		d.Problem = rules.Problemf(v1alpha1.ReasonPlanPending, "waiting for SubscriptionPlan %q in namespace %q to be deployed; if this lasts, check its conditions", plan.GetName(), plan.GetNamespace())
	case !r.DeployedHere(plan.Status.AtProvider.Endpoint):
		d.Problem = rules.Problemf(v1alpha1.ReasonPlanMissing, "SubscriptionPlan %q in namespace %q is deployed at %s but this Subscription uses %s; give both a provider config with the same endpoint", plan.GetName(), plan.GetNamespace(), plan.Status.AtProvider.Endpoint, r.Target.Endpoint)
	default:
		d.ID = plan.Status.AtProvider.ID
	}
	return d, nil
}

// PlanNamed looks up a plan on the gateway. It returns a failure in Plan.Problem, so as not to block a revocation.
func (r Resolver) PlanNamed(ctx context.Context, opts connection.ReadOptions, name string) spec.Plan {
	observe := r.Gateway.ObservePlanID
	if isNew := r.Confirming || meta.GetExternalName(r.CR) == "" && !r.CR.Status.Deployed; isNew {
		observe = r.Gateway.ObservePlanIDForCreate
	}
	id, err := observe(ctx, opts, name)
	switch {
	case err != nil:
		return spec.Plan{Problem: r.ProblemOf(err)}
	case id == "":
		return spec.Plan{Problem: rules.Problemf(v1alpha1.ReasonPlanMissing, "spec.forProvider.subscriptionPlanName is %q, but the gateway has no plan of that name; set the field to the plan's exact planName, which can differ from its SubscriptionPlan's name, or create the plan, and add it to the API's subscriptionPlans if the API lists plans", name)}
	}
	return spec.Plan{ID: id}
}

// planNamedForRevocation is PlanNamed with a short timeout. After that, the revocation is sent without the plan.
func (r Resolver) planNamedForRevocation(ctx context.Context, opts connection.ReadOptions, name string) spec.Plan {
	ctx, cancel := context.WithTimeout(ctx, remote.ListPatience)
	defer cancel()
	plan := r.PlanNamed(ctx, opts, name)
	if plan.Problem != nil && ctx.Err() != nil {
		plan.Problem = rules.Problemf(v1alpha1.ReasonGatewayUnavailable, "the gateway did not list its plans within %s; the provider looks up spec.forProvider.subscriptionPlanName again; if this lasts, read the gateway's log", remote.ListPatience)
	}
	return plan
}

// Plan describes subscriptionPlanIdRef and subscriptionPlanIdSelector.
func Plan() rules.Reference[*v1alpha1.Subscription] {
	return rules.Reference[*v1alpha1.Subscription]{
		GroupVersionKind: v1alpha1.SubscriptionPlanGroupVersionKind,
		New:              func() client.Object { return &v1alpha1.SubscriptionPlan{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.SubscriptionPlanList{} },
		NameOrSelector: func(cr *v1alpha1.Subscription) (*v1alpha1.Reference, *v1alpha1.Selector) {
			return cr.Spec.ForProvider.SubscriptionPlanIDRef, cr.Spec.ForProvider.SubscriptionPlanIDSelector
		},
	}
}
