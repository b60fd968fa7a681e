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
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/replacement"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// observeImport is the phase for a resource that owns nothing. It returns nil if a create or a
// recovery is next.
func (e *external) observeImport(ctx context.Context, in spec.Inputs) (*observation, error) {
	id, _, idProblem := requestedID(e.CR, nil)
	if name := meta.GetExternalName(e.CR); spec.MayBeAssigned(name) {
		// A legacy gateway ignores externalRefId, so an import may name another ID beside that field.
		id = name
	}
	pending, mayCreate := e.records.PendingHere(in), e.Policies.ShouldCreate()
	switch {
	case id == "":
		return nil, idProblem
	case in.Desired.APIProblem != nil && pending && mayCreate:
		// Recover the pending create even without the API, because its subscription may have to be revoked.
		return nil, nil
	case in.Desired.APIProblem != nil:
		return e.importToRevoke(ctx, in, id)
	case !e.namesImport() && spec.OnlyTakesOver(e.CR, e.Policies):
		kubestore.ClearOwned(e.CR)
		return e.reportNothingToTakeOver(in.Desired), nil
	case !e.namesImport() && !mayCreate:
		kubestore.ClearOwned(e.CR)
		return e.reportAbsent(v1alpha1.ReasonRefused, "this Subscription may not create a subscription, and names none to import; set the annotation crossplane.io/external-name to the ID of an existing subscription, or add Create to spec.managementPolicies"), nil
	case !e.namesImport():
		return nil, e.noteObservedMissing(ctx)
	}

	if !pending && !e.Policies.ShouldOnlyObserve() {
		if err := e.refuseReplacedID(ctx); err != nil {
			return nil, err
		}
	}
	switch exists, err := e.mayExist(ctx, id); {
	case err != nil:
		return nil, err
	case !exists && idProblem != nil:
		return nil, e.refuseOtherID(ctx, in, id)
	case !exists:
		// Status may describe this subscription, from the time when the resource only observed it.
		kubestore.ReportMissing(e.CR, e.CR.Status.AtProvider.ID == id)
		return nil, e.refuseMistyped(ctx, in, id)
	case pending && in.Attempt.RequestedID == id && mayCreate:
		return nil, nil
	case pending:
		if o, err := e.recoverBeforeImport(ctx, in, id); o != nil || err != nil {
			return o, err
		}
	}
	return e.importSubscription(ctx, in, id, false)
}

// noteObservedMissing keeps status true about a subscription that the resource has only observed, while its create waits.
func (e *external) noteObservedMissing(ctx context.Context) error {
	at := &e.CR.Status.AtProvider
	if at.ID == "" || at.Missing || e.CR.Status.Deployed {
		return nil
	}
	exists, err := e.Exists(ctx, at.ID)
	kubestore.ReportMissing(e.CR, err == nil && !exists)
	return err
}

// namesImport reports whether a resource that owns nothing names a subscription to import.
func (e *external) namesImport() bool {
	return meta.GetExternalName(e.CR) != "" || !e.Policies.ShouldCreate() && e.CR.Spec.ForProvider.ExternalRefID != nil
}

// mayExist reports whether a subscription has the ID. Without the Create policy it says true and sends no request,
// so that a missing subscription gets the same message as a mismatch, and a tenant cannot probe for IDs.
func (e *external) mayExist(ctx context.Context, id string) (bool, error) {
	if !e.Policies.ShouldCreate() {
		return true, nil
	}
	return e.Exists(ctx, id)
}

// importSubscription records the baseline of the named subscription, and compares that subscription with the spec.
func (e *external) importSubscription(ctx context.Context, in spec.Inputs, id string, createdByPredecessor bool) (*observation, error) {
	live, err := e.findImport(ctx, in, id)
	if err != nil {
		return nil, err
	}
	if e.Policies.ShouldOnlyObserve() {
		e.owners.NoteObserver(live)
		e.leaks.ObserveOnly()
		e.records.ReportObserved(ctx, in, live)
		e.tokens.NoteObserved(ctx)
		e.updater.ReportDrift(update.Change{Inputs: in, Live: *live})
		return &observation{exists: true}, nil
	}

	d, late := in.Desired, e.Policies.ShouldLateInitialize()
	var filled []string
	if late {
		filled = lateInitialize(e.CR, live)
		d.BillingCustomerID, d.BillingSubscriptionID = spec.Value(e.CR.Spec.ForProvider.BillingCustomerID), spec.Value(e.CR.Spec.ForProvider.BillingSubscriptionID)
	} else if e.Policies.ShouldUpdate() && d.Plan.ID == "" && d.Plan.Problem == nil && live.SubscriptionPlanID != "" {
		e.Recorder.Event(e.CR, event.Normal("PlanCleared", fmt.Sprintf("The spec names no plan, so plan %q is removed from imported subscription %q", live.SubscriptionPlanID, live.ID)))
	}
	in.Baseline = e.records.WithLocation(record.Baseline{Fields: d.Fields(), PlanChoice: d.Plan.Choice, LateInitialized: filled, Imported: true}, live)
	in.Baseline.CreatedByPredecessor = createdByPredecessor
	if name := meta.GetExternalName(e.CR); name != "" && name != id {
		// A takeover found the replacement of the subscription that the manifest names.
		in.Baseline.FormerIDs, in.Baseline.TokenLostAt = []string{name}, e.CR.Status.TokenLostAt
	}

	if e.mayManageStatus(in.Baseline, live) {
		in.Baseline = e.manageStatus(*in.Baseline, live)
	}

	// The records of an earlier create say nothing about an imported subscription.
	tokenMemory := e.tokens.Ledger.NotSent()
	if err := e.records.StoreImport(ctx, in.Baseline, v1alpha1.AnnotationCreateAttempt, tokenMemory); err != nil {
		return nil, err
	}

	// Differences are written in this reconcile, so a plan's name needs a fresh read.
	if in.Desired, err = e.resolve(ctx, in, e.Read.Fresh()); err != nil {
		return nil, err
	}
	e.leaks.Reopen()
	o, err := e.observeExisting(ctx, in, live)
	if err != nil && late {
		// After an error the runtime does not store the baseline, so nothing is owned yet.
		kubestore.ClearOwned(e.CR)
		replacement.Drop(e.CR)
		return nil, err
	}
	e.Recorder.Event(e.CR, event.Normal("Imported", fmt.Sprintf("Imported subscription %q from the gateway", live.ID)))
	if err != nil {
		return nil, err
	}
	o.adopted, o.lateInitialized = writeplan.Named, late
	return o, nil
}

// findImport returns the named subscription and reserves it, if it matches the spec and has no
// other owner.
func (e *external) findImport(ctx context.Context, in spec.Inputs, id string) (*gateway.Subscription, error) {
	if err := e.CheckAPI(ctx, in.Desired); err != nil {
		return nil, err
	}
	listed, err := e.listForImport(ctx, in.Desired.APIID, id)
	if err != nil {
		return nil, e.NoteMissingAPI(in.Desired, err)
	}
	if live := owner.Decide(in.Desired, listed, nil, owner.Named(id)).Ours; live != nil {
		lost, err := e.owners.Loses(ctx, in, owner.Imported, live)
		if err != nil {
			return nil, err
		}
		if !lost && e.owners.Reserve(live) {
			return live, nil
		}
	}
	kubestore.ClearOwned(e.CR)
	// The gateway's cache follows only the subscriptions that resources own.
	scheduling.KeepPolling(ctx)
	return nil, owner.ImportRefused(in.Desired.APIID, id)
}

// listForImport lists the subscriptions on an API. For an observe-only resource that found its
// subscription there before, a cached read is enough.
func (e *external) listForImport(ctx context.Context, api, id string) ([]gateway.Subscription, error) {
	if was := e.CR.Status.AtProvider; e.Policies.ShouldOnlyObserve() && was.ID == id && translate.APINameInStatus(e.CR) == api && was.Endpoint == e.Target.Endpoint {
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

// refuseOtherID refuses an external-name that names no subscription while externalRefId asks for another ID.
func (e *external) refuseOtherID(ctx context.Context, in spec.Inputs, id string) error {
	unowned, err := e.describeUnowned(ctx, in, id)
	if err != nil {
		return err
	}
	remedy := "to import your subscription, correct the annotation. If the gateway was rebuilt, remove the annotation to get a new subscription"
	if unowned != "" {
		// That subscription may have replaced the named one, and a create would leave its token working.
		remedy = unowned + "; correct the annotation to import that subscription, or delete that subscription at the gateway and remove the annotation"
	}
	return rules.Problemf(v1alpha1.ReasonConflict, "the gateway has no subscription %q, which the annotation crossplane.io/external-name names, and spec.forProvider.externalRefId asks for another ID; %s", id, remedy).Final()
}

// refuseMistyped refuses to create a subscription under an external-name that was probably
// meant for an import: no externalRefId asks for the ID, and the application has a subscription
// on the API that no resource owns. A create would give the application a second live token.
func (e *external) refuseMistyped(ctx context.Context, in spec.Inputs, id string) error {
	// The result of a pending create looks unowned too, and is recovered next.
	if in.Desired.ExternalRefID != "" || e.records.PendingHere(in) || e.records.PendingElsewhere() {
		return nil
	}
	unowned, err := e.describeUnowned(ctx, in, id)
	if unowned == "" {
		return err
	}
	return rules.Problemf(v1alpha1.ReasonAdoptionRefused, "the gateway has no subscription with the ID %q, which the annotation crossplane.io/external-name names, but %s; "+
		"correct the annotation to import that subscription, or set spec.forProvider.externalRefId to the same ID to create a second subscription", id, unowned)
}

// describeUnowned says that the application has a subscription on the API that no resource owns, or returns "".
func (e *external) describeUnowned(ctx context.Context, in spec.Inputs, id string) (string, error) {
	d := in.Desired
	if err := e.CheckAPI(ctx, d); err != nil {
		// A missing API has no subscriptions.
		return "", resource.Ignore(remote.IsProblem, err)
	}
	listed, err := e.ListAPI(ctx, d.APIID)
	if err != nil {
		return "", err
	}
	unowned, hint := false, ""
	for _, s := range spec.OfApplication(listed, d.ApplicationID) {
		similar := strings.EqualFold(s.ID, id)
		if unowned && !similar {
			continue
		}
		taken, err := e.owners.Loses(ctx, in, owner.Candidate, &s)
		if err != nil {
			return "", err
		}
		unowned = unowned || !taken
		if similar && !taken {
			hint = fmt.Sprintf(" (%q differs only in case)", s.ID)
		}
	}
	if !unowned {
		return "", nil
	}
	// The gateway's cache follows only the subscriptions that resources own.
	scheduling.KeepPolling(ctx)
	application := "without an application"
	if d.ApplicationID != "" {
		application = fmt.Sprintf("of application %q", d.ApplicationID)
	}
	return fmt.Sprintf("API %q has a subscription %s that no resource owns%s", d.APIID, application, hint), nil
}

// lateInitializeAgain restores the late-initialised plan of an import, and reports whether it did. kubectl replace
// drops that field together with the baseline. The next update would then remove the plan and its rate limit.
func (e *external) lateInitializeAgain(b *record.Baseline) bool {
	if metav1.HasAnnotation(e.CR.ObjectMeta, v1alpha1.AnnotationBaseline) || !kubestore.Imported(b) || !e.Policies.ShouldLateInitialize() {
		return false
	}
	return len(lateInitialize(e.CR, &gateway.Subscription{SubscriptionPlanID: e.CR.Status.AtProvider.SubscriptionPlanID})) > 0
}
