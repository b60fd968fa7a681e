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

package subscription

import (
	"cmp"
	"context"
	"maps"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// A desiredState is a spec with its references resolved.
type desiredState struct {
	// APIID is the API's handle. If it is empty, APIProblem says why.
	APIID      string
	APIProblem *rules.Problem

	ExternalRefID         string
	ApplicationID         string
	BillingCustomerID     string
	BillingSubscriptionID string

	Plan desiredPlan

	// Status is empty to leave the status as it is.
	Status string
}

// A desiredPlan is the plan that a spec names.
type desiredPlan struct {
	// ID is empty for no plan.
	ID string

	// Choice is the name of the SubscriptionPlan that a selector chose.
	Choice string

	// Problem says why the ID is unknown. Pending is true if that SubscriptionPlan is not deployed yet.
	Problem *rules.Problem
	Pending bool
}

// revokes reports whether the desired status denies access.
func (d desiredState) revokes() bool { return d.Status != "" && d.Status != gateway.SubscriptionActive }

// fields returns the immutable fields that have a value, as a baseline records them.
func (d desiredState) fields() map[string]string {
	fields := map[string]string{
		fieldExternalRefID:         d.ExternalRefID,
		fieldAPIID:                 d.APIID,
		fieldApplicationID:         d.ApplicationID,
		fieldBillingCustomerID:     d.BillingCustomerID,
		fieldBillingSubscriptionID: d.BillingSubscriptionID,
	}
	maps.DeleteFunc(fields, func(_, v string) bool { return v == "" })
	return fields
}

// withBaseline returns a copy with the immutable fields of a baseline.
func (d desiredState) withBaseline(b *record.Baseline) desiredState {
	d.ExternalRefID = b.Fields[fieldExternalRefID]
	d.APIID, d.APIProblem = b.Fields[fieldAPIID], nil
	d.ApplicationID = b.Fields[fieldApplicationID]
	d.BillingCustomerID = b.Fields[fieldBillingCustomerID]
	d.BillingSubscriptionID = b.Fields[fieldBillingSubscriptionID]
	return d
}

// resolve is the phase that resolves the spec, through the cache. A reference that does not resolve
// is a problem in the result and no error, so that it cannot block a revocation.
func (e *external) resolve(ctx context.Context, cr *v1alpha1.Subscription, in inputs, opts connection.ReadOptions) (desiredState, error) {
	p := cr.Spec.ForProvider
	d := desiredState{
		ExternalRefID:         value(p.ExternalRefID),
		ApplicationID:         strings.TrimSpace(value(p.ApplicationID)),
		BillingCustomerID:     value(p.BillingCustomerID),
		BillingSubscriptionID: value(p.BillingSubscriptionID),
		Status:                e.desiredStatus(cr, in.baseline),
	}
	var err error
	if d.APIID, d.APIProblem, err = e.resolveAPI(ctx, cr, in); err != nil {
		return desiredState{}, err
	}
	if cause := e.Veto.PlanCause; cause != "" {
		d.Plan.Problem = rules.Problemf(v1alpha1.ReasonPlanRefused, "the subscription does not get the plan in the spec, because %s", cause)
		return d, nil
	}
	d.Plan, err = e.resolvePlan(ctx, cr, in.baseline, opts)
	return d, err
}

// desiredStatus defaults to ACTIVE, except for an import.
func (e *external) desiredStatus(cr *v1alpha1.Subscription, b *record.Baseline) string {
	if imported(b) || b == nil && e.Policies.ShouldOnlyObserve() {
		return e.specStatus(cr)
	}
	return cmp.Or(e.specStatus(cr), gateway.SubscriptionActive)
}

// resolveAPI returns the handle of the API that a spec names.
func (e *external) resolveAPI(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (string, *rules.Problem, error) {
	p, kept := cr.Spec.ForProvider, ""
	if p.APIID != nil {
		return *p.APIID, nil, nil
	}
	if in.baseline != nil {
		kept = in.baseline.Fields[fieldAPIID]
	} else if in.attempt != nil {
		kept = in.attempt.APIID
	}
	api, err := rules.Resolve(ctx, e.Kube, apiReference(), cr, func(r *v1alpha1.RestApi) bool { return kept != "" && r.Status.AtProvider.ID == kept })
	if err != nil {
		return "", nil, err
	}
	missing := func(format string, args ...any) (string, *rules.Problem, error) {
		return "", retryWithin(e.Options.PollInterval, rules.Problemf(v1alpha1.ReasonAPIMissing, format, args...)), nil
	}
	switch {
	case api == nil && p.APIIDRef != nil:
		return missing("spec.forProvider.apiIdRef names RestApi %q, which does not exist in namespace %q; create the RestApi, or correct the name", p.APIIDRef.Name, cr.GetNamespace())
	case api == nil && p.APIIDSelector != nil:
		return missing("spec.forProvider.apiIdSelector matches no RestApi in namespace %q; create a matching RestApi, or correct the selector", cr.GetNamespace())
	case api == nil:
		return missing("one of spec.forProvider.apiId, apiIdRef and apiIdSelector is required")
	case api.Status.AtProvider.ID == "":
		return missing("waiting for RestApi %q in namespace %q to be deployed", api.GetName(), api.GetNamespace())
	case !e.deployedHere(api.Status.AtProvider.Endpoint):
		return "", rules.Problemf(v1alpha1.ReasonRefused, "RestApi %q in namespace %q is deployed at %s but this Subscription uses %s; give both a provider config with the same endpoint", api.GetName(), api.GetNamespace(), api.Status.AtProvider.Endpoint, e.target.Endpoint), nil
	case !e.target.Matches(e.target.Endpoint, api.Status.AtProvider.GatewayID):
		// An API with that handle on this gateway has another owner.
		return missing("RestApi %q in namespace %q is not deployed on the gateway that answers at %s now; see the RestApi's condition Applied", api.GetName(), api.GetNamespace(), e.target.Endpoint)
	}
	return api.Status.AtProvider.ID, nil, nil
}

// resolvePlan returns the plan that a spec names.
func (e *external) resolvePlan(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline, opts connection.ReadOptions) (desiredPlan, error) {
	p := cr.Spec.ForProvider
	ref, selector := p.SubscriptionPlanIDRef, p.SubscriptionPlanIDSelector
	switch {
	case p.SubscriptionPlanID != nil:
		return desiredPlan{ID: *p.SubscriptionPlanID}, nil
	case p.SubscriptionPlanName != nil && e.revoking(cr, b):
		return e.planNamedForRevocation(ctx, opts, *p.SubscriptionPlanName), nil
	case p.SubscriptionPlanName != nil:
		return e.planNamed(ctx, opts, *p.SubscriptionPlanName), nil
	case ref == nil && selector == nil:
		return desiredPlan{}, nil
	}
	plan, err := rules.Resolve(ctx, e.Kube, planReference(), cr, func(s *v1alpha1.SubscriptionPlan) bool {
		if b != nil && b.PlanChoice != "" {
			return s.GetName() == b.PlanChoice
		}
		// If the choice was lost, the applied plan shows it.
		return s.Status.AtProvider.ID != "" && s.Status.AtProvider.ID == cr.Status.AtProvider.SubscriptionPlanID
	})
	if err != nil {
		return desiredPlan{}, err
	}
	var d desiredPlan
	if plan != nil && ref == nil {
		d.Choice = plan.GetName()
	}
	switch {
	case plan == nil && ref != nil:
		d.Problem = rules.Problemf(v1alpha1.ReasonPlanMissing, "spec.forProvider.subscriptionPlanIdRef names SubscriptionPlan %q, which does not exist in namespace %q; create the SubscriptionPlan, or correct or remove the reference", ref.Name, cr.GetNamespace())
	case plan == nil:
		d.Problem = rules.Problemf(v1alpha1.ReasonPlanMissing, "spec.forProvider.subscriptionPlanIdSelector matches no SubscriptionPlan in namespace %q; create a matching SubscriptionPlan, or correct or remove the selector", cr.GetNamespace())
	case plan.Status.AtProvider.ID == "":
		d.Pending = true
		d.Problem = retryWithin(e.Options.PollInterval, rules.Problemf(v1alpha1.ReasonPlanPending, "waiting for SubscriptionPlan %q in namespace %q to be deployed", plan.GetName(), plan.GetNamespace()))
	case !e.deployedHere(plan.Status.AtProvider.Endpoint):
		d.Problem = rules.Problemf(v1alpha1.ReasonPlanMissing, "SubscriptionPlan %q in namespace %q is deployed at %s but this Subscription uses %s; give both a provider config with the same endpoint", plan.GetName(), plan.GetNamespace(), plan.Status.AtProvider.Endpoint, e.target.Endpoint)
	default:
		d.ID = plan.Status.AtProvider.ID
	}
	return d, nil
}

// planNamed looks up a plan on the gateway. A failure is a problem, which cannot block a revocation.
func (e *external) planNamed(ctx context.Context, opts connection.ReadOptions, name string) desiredPlan {
	id, err := e.Gateway.ObservePlanID(ctx, opts, name)
	switch {
	case err != nil:
		return desiredPlan{Problem: problemOf(err)}
	case id == "":
		return desiredPlan{Problem: rules.Problemf(v1alpha1.ReasonPlanMissing, "spec.forProvider.subscriptionPlanName is %q, but the gateway has no plan of that name; create the plan, or correct or remove the field", name)}
	}
	return desiredPlan{ID: id}
}

// deployedHere reports whether another resource's status has this endpoint, or none yet.
func (e *external) deployedHere(endpoint string) bool {
	return endpoint == "" || endpoint == e.target.Endpoint
}

func value[T ~string](s *T) string { return string(ptr.Deref(s, "")) }
