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

package kubestore

import (
	"cmp"
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// ReportOwned writes the owned subscription into status, which from then on confirms the baseline.
func (w Writer) ReportOwned(ctx context.Context, in spec.Inputs, s *gateway.Subscription) {
	w.reportLive(ctx, in, s)
	w.CR.Status.Deployed = true
}

// ReportReplacing is ReportOwned during a replacement, whose pending create stays confirmed.
func (w Writer) ReportReplacing(ctx context.Context, in spec.Inputs, s *gateway.Subscription) {
	pending := w.CR.Status.CreateAttempt
	w.ReportOwned(ctx, in, s)
	if PendingReplacement(in) != nil {
		w.CR.Status.CreateAttempt = pending
	}
}

// ReportObserved writes the subscription of an observe-only resource into status.
func (w Writer) ReportObserved(ctx context.Context, in spec.Inputs, s *gateway.Subscription) {
	w.reportLive(ctx, in, s)
	w.CR.Status.AtProvider.Origin = v1alpha1.OriginImported
}

// ClearOwned removes the subscription from the status of a resource that owns none.
func ClearOwned(cr *v1alpha1.Subscription) {
	cr.Status.AtProvider, cr.Status.Baseline, cr.Status.Deployed = v1alpha1.SubscriptionObservation{}, "", false
}

// ReportRefusedID writes into status that the subscription in the baseline is another resource's.
func ReportRefusedID(cr *v1alpha1.Subscription, id string) {
	ClearOwned(cr)
	cr.Status.RefusedID = id
}

// StoreLeaks stores status.leaks at once, even if the resource is out of date.
func (w Writer) StoreLeaks(ctx context.Context) error {
	return persist.StoreLeaks(ctx, w.Kube, w.CR, w.CR.Status.Leaks)
}

// StoreTokenCheck stores status.tokenCheck at once, even if the resource is out of date.
func (w Writer) StoreTokenCheck(ctx context.Context, check *v1alpha1.TokenCheck) error {
	w.CR.Status.TokenCheck = check
	return persist.StoreTokenCheck(ctx, w.Kube, w.CR)
}

// CreatedAt returns when the gateway created the subscription in status, or zero.
func CreatedAt(cr *v1alpha1.Subscription) time.Time {
	return ptr.Deref(cr.Status.AtProvider.CreationStamp, metav1.MicroTime{}).Time
}

// InStatus returns the owned subscription as status describes it, without its updatedAt.
func InStatus(cr *v1alpha1.Subscription) *gateway.Subscription {
	at := cr.Status.AtProvider
	return &gateway.Subscription{
		ID: at.ID, ExternalRefID: at.ExternalRefID, APIID: at.APIInternalID, ApplicationID: at.ApplicationID,
		SubscriptionPlanID: at.SubscriptionPlanID, BillingCustomerID: at.BillingCustomerID, BillingSubscriptionID: at.BillingSubscriptionID,
		GatewayID: at.GatewayID, Status: at.Status, CreatedAt: CreatedAt(cr),
	}
}

func (w Writer) reportLive(ctx context.Context, in spec.Inputs, s *gateway.Subscription) {
	at := &w.CR.Status.AtProvider
	if at.ID == "" && !in.RotationOpen {
		// Only a change of the annotation requests a rotation, not an initial or restored value.
		at.HandledRotation = w.CR.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	}
	if at.Origin == "" && Imported(in.Baseline) {
		at.Origin = v1alpha1.OriginImported
	}
	if at.ID != s.ID {
		at.ExternalRefID = ""
	}
	at.ID, at.ApplicationID = s.ID, s.ApplicationID
	api := in.Desired.APIID
	if in.Baseline != nil {
		// The spec may have a refused edit.
		api = cmp.Or(in.Baseline.Fields[spec.FieldAPIID], api)
		reportBaseline(w.CR, in.Baseline)
	}
	at.APIKind, at.APIID = translate.APIFields(api)
	at.APIInternalID = s.APIID
	at.BillingCustomerID, at.BillingSubscriptionID = s.BillingCustomerID, s.BillingSubscriptionID
	at.GatewayID, at.Endpoint, at.Missing = s.GatewayID, w.Target.Endpoint, false
	if !(ownerindex.Candidate{ObjectCreatedAt: at.CreationStamp}).HasObserved(s.CreatedAt) {
		at.CreatedAt, at.CreationStamp = conditions.Seconds(s.CreatedAt), conditions.Microseconds(s.CreatedAt)
	}
	w.ReportMutable(ctx, in.Desired, s)
	w.CR.Status.RefusedID, w.CR.Status.CreateAttempt = "", nil
}

// ReportMutable writes the status and plan of a subscription into the resource's status.
func (w Writer) ReportMutable(ctx context.Context, d spec.Desired, s *gateway.Subscription) {
	w.Found.Unknown = s.Unknown
	at := &w.CR.Status.AtProvider
	if s.ID == at.ID {
		// A legacy gateway's answer leaves the field, which shows that an update may have changed the token.
		at.ExternalRefID = cmp.Or(s.ExternalRefID, at.ExternalRefID)
	}
	at.Status, at.SubscriptionPlanID, at.SubscriptionPlanName = s.Status, s.SubscriptionPlanID, w.planName(ctx, d, s.SubscriptionPlanID)
}

// ReportStatus writes only the status of the owned subscription into the resource's status.
func ReportStatus(cr *v1alpha1.Subscription, status string) { cr.Status.AtProvider.Status = status }

// ReportMissing writes into status whether the gateway lacks the subscription that status describes.
func ReportMissing(cr *v1alpha1.Subscription, missing bool) {
	cr.Status.AtProvider.Missing = missing && cr.Status.AtProvider.ID != ""
}

// planName returns a plan's name from its SubscriptionPlan or from the spec, for display only.
func (w Writer) planName(ctx context.Context, d spec.Desired, id string) string {
	if id == "" {
		return ""
	}
	at, named, fromSpec := w.CR.Status.AtProvider, spec.Value(w.CR.Spec.ForProvider.SubscriptionPlanName), ""
	switch {
	case id == d.Plan.ID:
		fromSpec = named
	case id == at.SubscriptionPlanID && named != at.SubscriptionPlanName:
		// The spec names another plan, which the gateway does not have yet. Status has the former spec's name.
		fromSpec = at.SubscriptionPlanName
	}
	l := &v1alpha1.SubscriptionPlanList{}
	// All namespaces are searched, because the plan of an APIAccess is in its product's namespace.
	if err := w.Kube.List(ctx, l, client.MatchingFields{indexPlanID: id}); err == nil {
		for _, p := range l.Items {
			if w.DeployedHere(p.Status.AtProvider.Endpoint) {
				return cmp.Or(p.Status.AtProvider.PlanName, fromSpec)
			}
		}
	}
	return fromSpec
}

// indexPlanID finds SubscriptionPlans by their ID on the gateway.
const indexPlanID = "subscription.planID"

// AddIndex adds the field index by which status gets a plan's name.
func AddIndex(ctx context.Context, indexer client.FieldIndexer) error {
	return errors.Wrapf(indexer.IndexField(ctx, &v1alpha1.SubscriptionPlan{}, indexPlanID, func(o client.Object) []string {
		if p, ok := o.(*v1alpha1.SubscriptionPlan); ok && p.Status.AtProvider.ID != "" {
			return []string{p.Status.AtProvider.ID}
		}
		return nil
	}), "cannot index %s", indexPlanID)
}
