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
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// observeImport is the phase for a resource that owns nothing. It returns nil if a create or a
// recovery is next.
func (e *external) observeImport(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (*observation, error) {
	id, _, p := requestedID(cr, nil)
	pending, mayCreate := e.pendingHere(in), e.Policies.ShouldCreate()
	switch {
	case p != nil:
		return nil, p
	case in.desired.APIProblem != nil && pending && mayCreate:
		// The result of the pending create may have to be revoked.
		return nil, nil
	case in.desired.APIProblem != nil:
		return nil, in.desired.APIProblem
	case !e.namesImport(cr) && onlyTakesOver(cr, e.Policies):
		cr.Status.AtProvider = v1alpha1.SubscriptionObservation{}
		return reportAbsent(cr, v1alpha1.ReasonNothingToTakeOver, e.nothingToTakeOver(in.desired)), nil
	case !e.namesImport(cr) && !mayCreate:
		cr.Status.AtProvider = v1alpha1.SubscriptionObservation{}
		return reportAbsent(cr, v1alpha1.ReasonRefused, "this Subscription may not create a subscription, and names none to import; set the annotation crossplane.io/external-name to the ID of an existing subscription, or add Create to spec.managementPolicies"), nil
	case !e.namesImport(cr):
		return nil, nil
	}

	switch exists, err := e.mayExist(ctx, id); {
	case err != nil:
		return nil, err
	case !exists:
		return nil, e.refuseMistyped(ctx, cr, in, id)
	case pending && in.attempt.RequestedID == id && mayCreate:
		return nil, nil
	case pending:
		if o, err := e.recoverBeforeImport(ctx, cr, in, id); o != nil || err != nil {
			return o, err
		}
	}
	return e.importSubscription(ctx, cr, in, id)
}

// namesImport reports whether a resource that owns nothing names a subscription to import.
func (e *external) namesImport(cr *v1alpha1.Subscription) bool {
	return meta.GetExternalName(cr) != "" || !e.Policies.ShouldCreate() && cr.Spec.ForProvider.ExternalRefID != nil
}

// mayExist asks the gateway only if an absent subscription would be created. Otherwise an absent
// subscription must look like a mismatch.
func (e *external) mayExist(ctx context.Context, id string) (bool, error) {
	if !e.Policies.ShouldCreate() {
		return true, nil
	}
	return e.exists(ctx, id)
}

// exists reports whether the gateway has a subscription with an ID, on any API.
func (e *external) exists(ctx context.Context, id string) (bool, error) {
	_, err := e.Gateway.GetSubscription(ctx, id)
	if gateway.IsNotFound(err) {
		return false, nil
	}
	return err == nil, err
}

// existsShared is exists, in a burst from the shared list.
func (e *external) existsShared(ctx context.Context, read connection.ReadOptions, id string) (bool, error) {
	if exists, ok := e.Gateway.SharedSubscriptionExists(ctx, read, id); ok {
		return exists, nil
	}
	return e.exists(ctx, id)
}

// importSubscription records the baseline of a subscription that matches the spec, and compares
// the two.
func (e *external) importSubscription(ctx context.Context, cr *v1alpha1.Subscription, in inputs, id string) (*observation, error) {
	live, err := e.findImport(ctx, cr, in, id)
	if err != nil {
		return nil, err
	}
	if e.Policies.ShouldOnlyObserve() {
		e.lastOwners.Set(cr.GetUID(), e.identify(live))
		e.reportLive(ctx, cr, in, live)
		cr.Status.AtProvider.Origin = v1alpha1.OriginImported
		return e.reportDrift(cr, observation{inputs: in, live: *live}), nil
	}

	d, late := in.desired, e.Policies.ShouldLateInitialize()
	var filled []string
	if late {
		filled = lateInitialize(cr, live)
		d.BillingCustomerID, d.BillingSubscriptionID = value(cr.Spec.ForProvider.BillingCustomerID), value(cr.Spec.ForProvider.BillingSubscriptionID)
	} else if e.Policies.ShouldUpdate() && d.Plan.ID == "" && d.Plan.Problem == nil && live.SubscriptionPlanID != "" {
		e.Recorder.Event(cr, event.Normal("PlanCleared", fmt.Sprintf("The spec names no plan, so plan %q is removed from imported subscription %q", live.SubscriptionPlanID, live.ID)))
	}
	in.baseline = e.withLocation(record.Baseline{Fields: d.fields(), PlanChoice: d.Plan.Choice, LateInitialized: append(filled, fieldStatus)}, live)
	if name := meta.GetExternalName(cr); name != "" && name != id {
		// A takeover found the successor of the subscription that the manifest names.
		in.baseline.FormerIDs = []string{name}
	}

	// The records of an earlier create say nothing about an imported subscription.
	obsolete := []string{v1alpha1.AnnotationCreateAttempt, v1alpha1.AnnotationTokenMemory}
	if late {
		// The runtime stores the filled fields, and the baseline with them.
		setBaseline(cr, in.baseline, append(operatorAnnotations(), obsolete...)...)
	} else if err := e.storeBaseline(ctx, cr, in.baseline, obsolete...); err != nil {
		return nil, err
	}
	cr.Status.AtProvider.Origin = v1alpha1.OriginImported

	// Differences are written in this reconcile, so a plan's name needs a fresh read.
	if in.desired, err = e.resolve(ctx, cr, in, e.Read.Fresh()); err != nil {
		return nil, err
	}
	compared, err := e.observeExisting(ctx, cr, in, live)
	if err != nil && late {
		// After an error the runtime does not store the baseline, so nothing is owned yet.
		cr.Status.Deployed, cr.Status.AtProvider = false, v1alpha1.SubscriptionObservation{}
		return nil, err
	}
	e.Recorder.Event(cr, event.Normal("Imported", fmt.Sprintf("Imported subscription %q from the gateway", live.ID)))
	if err != nil {
		return nil, err
	}
	o := *compared
	o.result.ResourceLateInitialized = late
	return &o, nil
}

// findImport returns the named subscription and reserves it, if it matches the spec and has no
// other owner.
func (e *external) findImport(ctx context.Context, cr *v1alpha1.Subscription, in inputs, id string) (*gateway.Subscription, error) {
	if err := e.checkAPI(ctx, in.desired); err != nil {
		return nil, err
	}
	listed, err := e.listForImport(ctx, cr, in.desired.APIID, id)
	if err != nil {
		return nil, e.noteMissingAPI(in.desired, err)
	}
	if live, _ := decideImport(in.desired, id, listed); live != nil {
		lost, err := e.losesImport(ctx, cr, in, live)
		if err != nil {
			return nil, err
		}
		if !lost && e.reservations.Reserve(cr.GetUID(), e.identify(live), e.now()) {
			return live, nil
		}
	}
	cr.Status.AtProvider = v1alpha1.SubscriptionObservation{}
	return nil, importRefused(in.desired.APIID, id)
}

// listForImport lists the subscriptions on an API. For an observe-only resource that found its
// subscription there before, a cached read is enough.
func (e *external) listForImport(ctx context.Context, cr *v1alpha1.Subscription, api, id string) ([]gateway.Subscription, error) {
	if was := cr.Status.AtProvider; e.Policies.ShouldOnlyObserve() && was.ID == id && was.APIID == api && was.Endpoint == e.target.Endpoint {
		live, err := e.Gateway.ObserveSubscription(ctx, e.Read, id)
		switch {
		case err == nil && live.APIID == was.APIInternalID:
			return []gateway.Subscription{*live}, nil
		case err != nil && !gateway.IsNotFound(err):
			return nil, err
		}
	}
	return e.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: api})
}

// decideImport returns the subscription with an ID if the API's list has it and it matches the spec.
func decideImport(d desiredState, id string, listed []gateway.Subscription) (*gateway.Subscription, *rules.Problem) {
	if i := slices.IndexFunc(listed, hasID(id)); i >= 0 && describes(d, listed[i]) {
		return &listed[i], nil
	}
	return nil, importRefused(d.APIID, id)
}

// importRefused is the same for an absent, mismatching or owned subscription, so that an import
// reveals nothing about other tenants.
func importRefused(api, id string) *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonImmutableField,
		"API %q has no unowned subscription %q that matches spec.forProvider; correct the annotation crossplane.io/external-name, or give the subscription's apiId and applicationId, and its externalRefId, billingCustomerId and billingSubscriptionId if you set them", api, id)
}

// describes reports whether a subscription has the spec's application, and the spec's other
// immutable fields where both give a value.
func describes(d desiredState, s gateway.Subscription) bool {
	fits := func(desired, observed string) bool { return desired == "" || observed == "" || desired == observed }
	return applicationOf(&s) == d.ApplicationID &&
		fits(d.ExternalRefID, s.ExternalRefID) &&
		fits(d.BillingCustomerID, s.BillingCustomerID) &&
		fits(d.BillingSubscriptionID, s.BillingSubscriptionID)
}

// causeMistyped tells the problem of refuseMistyped from the other problem with its reason.
const causeMistyped rules.Cause = "mistyped"

// refuseMistyped refuses to create a subscription under an external-name that was probably
// meant to import one: no externalRefId asks for the ID, and the application has a subscription
// on the API that no resource owns. A create would give the application a second live token.
func (e *external) refuseMistyped(ctx context.Context, cr *v1alpha1.Subscription, in inputs, id string) error {
	d := in.desired
	// The result of a pending create looks unowned too, and is recovered next.
	if d.ExternalRefID != "" || e.pendingHere(in) || e.pendingElsewhere(cr) {
		return nil
	}
	if err := e.checkAPI(ctx, d); err != nil {
		// The create waits for a missing API, which has no subscriptions.
		return resource.Ignore(isProblem, err)
	}
	listed, err := e.listAPI(ctx, d.APIID)
	if err != nil {
		return err
	}
	unowned, hint := false, ""
	for _, s := range ofApplication(listed, d.ApplicationID) {
		similar := strings.EqualFold(s.ID, id)
		if unowned && !similar {
			continue
		}
		taken, err := e.takenByOther(ctx, cr, in, &s)
		if err != nil {
			return err
		}
		unowned = unowned || !taken
		if similar && !taken {
			hint = fmt.Sprintf(" (%q differs only in case)", s.ID)
		}
	}
	if !unowned {
		return nil
	}
	application := "without an application"
	if d.ApplicationID != "" {
		application = fmt.Sprintf("of application %q", d.ApplicationID)
	}
	return rules.Problemf(v1alpha1.ReasonAdoptionRefused, "the gateway has no subscription with the ID %q, which the annotation crossplane.io/external-name names, but API %q has a subscription %s that no resource owns%s; "+
		"correct the annotation to import that subscription, or set spec.forProvider.externalRefId to the same ID to create a second subscription", id, d.APIID, application, hint).Because(causeMistyped)
}

// lateInitializeAgain fills in the plan and the status of an import whose record is gone, and
// reports whether it did. kubectl replace drops the filled fields together with the record. The
// spec would then remove the plan, and so the limit, and no longer enforce a revocation.
func (e *external) lateInitializeAgain(cr *v1alpha1.Subscription, b *record.Baseline) bool {
	if metav1.HasAnnotation(cr.ObjectMeta, v1alpha1.AnnotationBaseline) || !imported(b) || !e.Policies.ShouldLateInitialize() {
		return false
	}
	at, status := cr.Status.AtProvider, cr.Spec.ForProvider.Status
	filled := lateInitialize(cr, &gateway.Subscription{SubscriptionPlanID: at.SubscriptionPlanID, Status: at.Status})
	return len(filled) > 0 || cr.Spec.ForProvider.Status != status
}

// lateInitialize fills absent fields of the spec from the gateway, and returns their names, the
// status excepted. It never fills the application, nor a plan that the spec names in another way.
func lateInitialize(cr *v1alpha1.Subscription, s *gateway.Subscription) []string {
	p := &cr.Spec.ForProvider
	var filled []string
	fill := func(field string, to **string, from string) {
		if *to == nil && from != "" {
			*to = &from
			filled = append(filled, field)
		}
	}
	if p.SubscriptionPlanIDRef == nil && p.SubscriptionPlanIDSelector == nil && p.SubscriptionPlanName == nil {
		fill(fieldSubscriptionPlanID, &p.SubscriptionPlanID, s.SubscriptionPlanID)
	}
	fill(fieldBillingCustomerID, &p.BillingCustomerID, s.BillingCustomerID)
	fill(fieldBillingSubscriptionID, &p.BillingSubscriptionID, s.BillingSubscriptionID)
	if p.Status == nil && knownStatus(s.Status) {
		p.Status = new(v1alpha1.SubscriptionStatusValue(s.Status))
	}
	return filled
}
