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

package subscriptionplan

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/irreplaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
)

type adapter struct {
	lifecycle.Env

	generation connection.Generation
	ignored    *ignoredClear
}

var (
	_ lifecycle.Validator[*v1alpha1.SubscriptionPlan, gateway.SubscriptionPlan, desired] = adapter{}
	_ lifecycle.Replacer[*v1alpha1.SubscriptionPlan, gateway.SubscriptionPlan]           = adapter{}
	_ lifecycle.Assessor[*v1alpha1.SubscriptionPlan, gateway.SubscriptionPlan, desired]  = adapter{}
	_ lifecycle.Diagnoser[*v1alpha1.SubscriptionPlan, gateway.SubscriptionPlan]          = adapter{}
	_ lifecycle.LateInitializer[*v1alpha1.SubscriptionPlan, gateway.SubscriptionPlan]    = adapter{}
)

// desired is a plan's spec, with the rules for the fields that the spec leaves out.
type desired struct {
	spec v1alpha1.SubscriptionPlanParameters
	// imported is true for an imported plan. A field that the spec leaves out then keeps its value at the
	// gateway, and is not reset to its default.
	imported bool
	// clear are the limits to remove at the gateway.
	clear []string
}

func (d desired) diff(observed *gateway.SubscriptionPlan) translate.PlanDiff {
	diff := translate.DiffPlan(d.spec, observed, d.imported)
	diff.Clear(d.spec, d.clear)
	return diff
}

func (a adapter) Desired(_ context.Context, mg *v1alpha1.SubscriptionPlan, in lifecycle.Input[gateway.SubscriptionPlan]) (lifecycle.Desired[desired], error) {
	return lifecycle.Desired[desired]{State: a.desired(mg, in)}, nil
}

func (a adapter) desired(mg *v1alpha1.SubscriptionPlan, in lifecycle.Input[gateway.SubscriptionPlan]) desired {
	d := desired{spec: mg.Spec.ForProvider, imported: in.Origin == v1alpha1.OriginImported}
	if in.Enforced && a.generation != connection.GenerationLegacy && !a.ignored.has(mg, a.generation) {
		d.clear = translate.LimitsToClear(mg.Status.ClearOnRemoval, d.spec, in.Observed, in.Origin == v1alpha1.OriginCreated)
	}
	return d
}

func (adapter) Identify(p *gateway.SubscriptionPlan) lifecycle.Identity {
	return lifecycle.Identity{ID: p.ID, Name: p.PlanName, GatewayID: p.GatewayID, CreatedAt: p.CreatedAt, UpdatedAt: p.UpdatedAt}
}

func (adapter) Diff(d desired, observed *gateway.SubscriptionPlan) ([]string, error) {
	return d.diff(observed).Paths, nil
}

func (adapter) Describe(mg *v1alpha1.SubscriptionPlan, d desired, observed *gateway.SubscriptionPlan) lifecycle.Description[gateway.SubscriptionPlan] {
	if observed == nil {
		// The gateway chooses the real ID. For a preview, any unique placeholder will do.
		body := translate.Plan(d.spec)
		return lifecycle.Description[gateway.SubscriptionPlan]{After: &gateway.SubscriptionPlan{ID: "new-" + string(mg.UID), PlanName: body.PlanName, Status: body.Status}}
	}
	diff, after := d.diff(observed), *observed
	after.PlanName, after.Status = diff.Update.PlanName, cmp.Or(diff.Update.Status, observed.Status)
	write := diff.Describe(d.spec, observed)
	if p := limitsKept(mg, observed); p != nil && len(d.clear) == 0 {
		write.Problem = &writeplan.Problem{Reason: p.Reason, Message: p.Message}
	}
	return lifecycle.Description[gateway.SubscriptionPlan]{Write: write, After: &after}
}

func (a adapter) SetAtProvider(mg *v1alpha1.SubscriptionPlan, observed *gateway.SubscriptionPlan, p lifecycle.Provenance) {
	if observed == nil {
		mg.Status.AtProvider = v1alpha1.SubscriptionPlanObservation{}
		return
	}
	mg.Status.AtProvider = v1alpha1.SubscriptionPlanObservation{
		ID:                 observed.ID,
		PlanName:           observed.PlanName,
		BillingPlan:        observed.BillingPlan,
		StopOnQuotaReach:   observed.StopOnQuotaReach,
		ThrottleLimitCount: observed.ThrottleLimitCount,
		ThrottleLimitUnit:  observed.ThrottleLimitUnit,
		Conditions:         translate.PlanConditions(observed),
		Status:             observed.Status,
		GatewayID:          observed.GatewayID,
		Endpoint:           p.Endpoint,
		Origin:             p.Origin,
		CreatedAt:          conditions.Seconds(p.CreatedAt),
		CreationStamp:      conditions.Microseconds(p.CreatedAt),
		UpdatedAt:          conditions.Seconds(observed.UpdatedAt),
	}
	if observed.ExpiryTime != nil {
		mg.Status.AtProvider.ExpiryTime = conditions.Seconds(*observed.ExpiryTime)
	}
	if a.Policies.ShouldUpdate() {
		mg.Status.KeepsConditions = translate.KeepsConditions(mg.Status, mg.Spec.ForProvider, observed)
		mg.Status.ClearOnRemoval = translate.ClearOnRemoval(mg.Status.ClearOnRemoval, mg.Spec.ForProvider, observed, mg.Status.KeepsConditions)
	}
}

func (adapter) LateInitialize(mg *v1alpha1.SubscriptionPlan, observed *gateway.SubscriptionPlan) []string {
	return translate.LateInitializePlan(&mg.Spec.ForProvider, observed)
}

// Inherit copies origin, clearOnRemoval and keepsConditions from the SubscriptionPlan that mg replaces, so that a
// rename does not change which limits are cleared. It leaves out late-initialised fields: they were never
// in a manifest, so their absence from the new manifest is not a removal.
func (adapter) Inherit(mg, predecessor *v1alpha1.SubscriptionPlan, lateInitialized []string) {
	mg.Status.AtProvider.Origin, mg.Status.KeepsConditions = predecessor.Status.AtProvider.Origin, predecessor.Status.KeepsConditions
	mg.Status.ClearOnRemoval = slices.DeleteFunc(slices.Clone(predecessor.Status.ClearOnRemoval), func(f string) bool { return slices.Contains(lateInitialized, f) })
}

func (a adapter) Get(ctx context.Context, read connection.ReadOptions, id string) (*gateway.SubscriptionPlan, error) {
	return a.Gateway.ObserveSubscriptionPlan(ctx, read, id)
}

func (a adapter) GetByName(ctx context.Context, read connection.ReadOptions, name string) (*gateway.SubscriptionPlan, error) {
	return a.Gateway.ObserveSubscriptionPlanByName(ctx, read, name)
}

func (a adapter) List(ctx context.Context, read connection.ReadOptions) ([]gateway.SubscriptionPlan, error) {
	return a.Gateway.SharedPlans(ctx, read)
}

func (a adapter) Create(ctx context.Context, d desired) (*gateway.SubscriptionPlan, error) {
	created, err := a.Gateway.CreateSubscriptionPlan(ctx, translate.Plan(d.spec))
	// An older replica may have answered, although Validate has met a newer one. If the plan has to stay, the next
	// reconcile sends its conditions again, or reports the gateway.
	if err == nil && lacksConditions(d, created) && a.Policies.ShouldDelete() && a.Gateway.DeleteSubscriptionPlan(ctx, created.ID) == nil {
		return nil, conditionsUnsupported(ctx)
	}
	return created, err
}

func (a adapter) Update(ctx context.Context, mg *v1alpha1.SubscriptionPlan, d desired, observed *gateway.SubscriptionPlan) (*gateway.SubscriptionPlan, error) {
	// After a 409, Observe has not seen the plan.
	if err := a.Validate(ctx, mg, d, observed); err != nil {
		return nil, err
	}
	body := d.diff(observed).Update
	updated, err := a.Gateway.UpdateSubscriptionPlan(ctx, observed.ID, body)
	if err == nil && lacksConditions(d, updated) {
		return nil, conditionsUnsupported(ctx)
	}
	if err == nil && (body.ClearLimit && updated.ThrottleLimitCount != nil || body.ClearExpiry && updated.ExpiryTime != nil) {
		a.ignored.record(mg, a.generation)
	}
	return updated, err
}

// Delete fails while subscriptions use the plan.
func (a adapter) Delete(ctx context.Context, observed *gateway.SubscriptionPlan) error {
	err := a.Gateway.DeleteSubscriptionPlan(ctx, observed.ID)
	if gateway.ReasonOf(err) != gateway.ReasonInUse {
		return err
	}
	// A legacy gateway answers any database failure like a plan in use, so count the subscriptions to be sure.
	users, listErr := a.subscriptionsOf(ctx, observed)
	if listErr != nil || len(users) == 0 {
		return cmp.Or(listErr, err)
	}
	// After a failed list, the deletion waits and asks again.
	if left, _ := irreplaceable.AreLeftovers(ctx, a.Kube, a.Gateway, users); left {
		return lifecycle.ErrUsedByLeftovers
	}
	// Kubernetes cannot clear a deletion timestamp, and applying the manifest again changes nothing that the provider
	// could see. So after a revert in Git, only a person can say that this resource is to go without its plan.
	return lifecycle.InUse(errors.Errorf("the plan is in use by %s and is deleted once they are gone or have another plan, even if its manifest is applied again; %s",
		conditions.Count(len(users), "subscription"), a.Reader.KeepDeletedPlan(a.Read.Subscriber.Name)))
}

func (a adapter) InUse(ctx context.Context, observed *gateway.SubscriptionPlan) (bool, error) {
	users, err := a.subscriptionsOf(ctx, observed)
	return len(users) > 0, err
}

func (a adapter) subscriptionsOf(ctx context.Context, observed *gateway.SubscriptionPlan) ([]gateway.Subscription, error) {
	listed, err := a.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{})
	return slices.DeleteFunc(listed, func(s gateway.Subscription) bool { return s.SubscriptionPlanID != observed.ID }), err
}
