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
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// SetCreated replaces the record of a create by the baseline of its result, in memory. The runtime stores
// the annotations after Create.
func SetCreated(cr *v1alpha1.Subscription, b *record.Baseline, origin v1alpha1.Origin, handledRotation string) {
	// Status confirms the baseline, should that be removed before the first read.
	kind, handle := translate.APIFields(b.Fields[spec.FieldAPIID])
	cr.Status.AtProvider = v1alpha1.SubscriptionObservation{
		ID: b.ID, Endpoint: b.Endpoint, Origin: originOf(b, origin), HandledRotation: handledRotation,
		APIKind: kind, APIID: handle, ApplicationID: b.Fields[spec.FieldApplicationID],
		BillingCustomerID: b.Fields[spec.FieldBillingCustomerID], BillingSubscriptionID: b.Fields[spec.FieldBillingSubscriptionID],
	}
	setBaseline(cr, b, v1alpha1.AnnotationCreateAttempt)
	if v := cr.Status.CreateAttempt; v != nil {
		// Narrow status.createAttempt to this ID. It then confirms the baseline until
		// status.atProvider does, and keeps no other subscription from being adopted.
		v.ID, v.APIID, v.ApplicationID, v.Record = b.ID, "", "", ""
	}
}

// StoreImport records the baseline of an imported subscription, and removes the obsolete annotations.
func (w Writer) StoreImport(ctx context.Context, b *record.Baseline, obsolete ...string) error {
	if w.Policies.ShouldLateInitialize() {
		// The runtime stores the filled fields, and the baseline with them.
		setBaseline(w.CR, b, append(OperatorAnnotations(), obsolete...)...)
	} else if err := w.StoreBaseline(ctx, b, obsolete...); err != nil {
		return err
	}
	w.CR.Status.AtProvider.Origin = v1alpha1.OriginImported
	return nil
}

// StoreTakeover records the baseline of a predecessor's subscription. It fails if the resource is out of date.
func (w Writer) StoreTakeover(ctx context.Context, b *record.Baseline) error {
	setBaseline(w.CR, b, append(OperatorAnnotations(), v1alpha1.AnnotationCreateAttempt)...)
	if err := persist.StoreWithFinalizer(ctx, w.Kube, w.CR); err != nil {
		return errors.Wrapf(err, "cannot record the baseline of subscription %q", b.ID)
	}
	w.CR.Status.AtProvider = v1alpha1.SubscriptionObservation{Origin: originOf(b, v1alpha1.OriginAdopted), HandledRotation: w.CR.Status.AtProvider.HandledRotation}
	return nil
}

// StoreReplacement stores status, and then the annotations. After a crash between the two writes, the next
// reconcile trusts status.
func (w Writer) StoreReplacement(ctx context.Context, b *record.Baseline) error {
	reportBaseline(w.CR, b)
	// The response would overwrite the annotations that are yet to be stored.
	stored := w.CR.DeepCopy()
	if err := w.Kube.Status().Update(ctx, stored); err != nil {
		return errors.Wrap(err, "cannot record the replacement in status")
	}
	// With its former version, the resource cannot overwrite an annotation that a user has edited meanwhile.
	if !slices.ContainsFunc(persist.SharedAnnotations(), func(k string) bool { return stored.Annotations[k] != w.CR.Annotations[k] }) {
		w.CR.SetResourceVersion(stored.GetResourceVersion())
	}
	return w.StoreAnnotations(ctx, b)
}

// StoreAnnotations stores the baseline and the last create.
func (w Writer) StoreAnnotations(ctx context.Context, b *record.Baseline) error {
	setBesideEditedName(w.CR, b)
	return persist.StoreAnnotations(ctx, w.Kube, w.CR)
}

// setBesideEditedName is setBaseline that leaves an external-name which the user has edited, for Updater.Compare to report.
func setBesideEditedName(cr *v1alpha1.Subscription, b *record.Baseline) {
	name, renamed := meta.GetExternalName(cr), CheckExternalName(b, cr) != nil
	if setBaseline(cr, b); renamed {
		meta.SetExternalName(cr, name)
	}
}

// StoreBaseline is setBaseline with a patch, for Observe, whose annotations the runtime does not
// store. It also removes the operator's annotations.
func (w Writer) StoreBaseline(ctx context.Context, b *record.Baseline, obsolete ...string) error {
	obsolete = append(OperatorAnnotations(), obsolete...)
	setBaseline(w.CR, b, obsolete...)
	patch := map[string]*string{
		v1alpha1.AnnotationBaseline:    new(w.CR.GetAnnotations()[v1alpha1.AnnotationBaseline]),
		meta.AnnotationKeyExternalName: new(meta.GetExternalName(w.CR)),
	}
	if ConfirmedCreate(w.CR) != nil {
		// Load may have restored this annotation only in memory. A baseline without it says that the create has ended.
		patch[v1alpha1.AnnotationCreateAttempt] = &w.CR.Status.CreateAttempt.Record
	}
	if kept := withdrawal.RecordedStatus(w.CR); kept != "" {
		// A baseline that manages the status would reactivate the subscription without this annotation.
		patch[v1alpha1.AnnotationKeptStatus] = &kept
	}
	for _, k := range obsolete {
		patch[k] = nil
	}
	return errors.Wrapf(persist.PatchMetadata(ctx, w.Kube, w.CR, map[string]any{"annotations": patch}), "cannot record the baseline of subscription %q", b.ID)
}

// setBaseline is the only function that sets the baseline's annotation. It also sets the external-name and the copy in
// status, and removes obsolete annotations, all in memory. The other functions of this file differ in how they write.
func setBaseline(cr *v1alpha1.Subscription, b *record.Baseline, obsolete ...string) {
	stored := *b
	stored.Replacement = replacementForBaseline(cr)
	record.SetBaseline(cr, stored)
	meta.RemoveAnnotations(cr, obsolete...)
	reportBaseline(cr, b)
}

// reportBaseline copies a baseline into status, if status describes its subscription. Any user can write the
// annotation, so a subscription gets into status only once it is known to be the resource's.
func reportBaseline(cr *v1alpha1.Subscription, b *record.Baseline) {
	if b.ID != cr.Status.AtProvider.ID {
		return
	}
	stored := *b
	stored.Replacement = nil // status.replacement has more.
	cr.Status.Baseline = stored.Text()
	cr.Status.FormerIDs, cr.Status.ManagesStatus, cr.Status.TokenLostAt = b.FormerIDs, b.ManagesStatus, b.TokenLostAt
}

// PassBaseline gives a successor, which has got the old resource's status, that resource's baseline.
func PassBaseline(next *v1alpha1.Subscription, b record.Baseline) {
	// Like an import, a successor may leave out the fields that the gateway has.
	b.LateInitialized = slices.Clone(b.LateInitialized)
	for _, f := range absentFields(next.Spec.ForProvider) {
		if b.Fields[f] != "" && !slices.Contains(b.LateInitialized, f) {
			b.LateInitialized = append(b.LateInitialized, f)
		}
	}
	reportBaseline(next, &b)
}

// NeedsStoring reports whether the annotations were removed or edited, lag behind status, or are
// the operator's.
func NeedsStoring(cr *v1alpha1.Subscription, b *record.Baseline) bool {
	stored, err := record.ReadBaseline(cr)
	converted := slices.ContainsFunc(OperatorAnnotations(), func(k string) bool { return metav1.HasAnnotation(cr.ObjectMeta, k) })
	return meta.GetExternalName(cr) == "" || err != nil || stored == nil || !sameSubscription(stored, b) || converted ||
		!equality.Semantic.DeepEqual(stored.Replacement, replacementForBaseline(cr))
}

// originOf returns Imported for the replacement of an imported subscription, as its baseline does.
func originOf(b *record.Baseline, otherwise v1alpha1.Origin) v1alpha1.Origin {
	if Imported(b) {
		return v1alpha1.OriginImported
	}
	return otherwise
}

// WithLocation returns a copy of a baseline with the ID, gateway and API of a subscription found here.
func (w Writer) WithLocation(b record.Baseline, s *gateway.Subscription) *record.Baseline {
	b.ID, b.Endpoint, b.GatewayID, b.APIInternalID = s.ID, w.Target.Endpoint, s.GatewayID, s.APIID
	return &b
}

// OperatorAnnotations are left by the gateway's own operator on a converted Subscription. They
// prove nothing here.
func OperatorAnnotations() []string {
	return []string{
		"gateway.api-platform.wso2.com/subscription-last-applied-create-fingerprint",
		"gateway.api-platform.wso2.com/last-applied-subscription-token-secret-rv",
	}
}

// replacementForBaseline returns the copy of status.replacement that the baseline keeps. It has no
// creation time, which proves ownership only in status, and no status, which a restore would outdate.
func replacementForBaseline(cr *v1alpha1.Subscription) *v1alpha1.Replacement {
	state := cr.Status.Replacement.DeepCopy()
	if state != nil {
		state.SecondCreationStamp, state.SecondStatus = nil, ""
	}
	return state
}

// StoreTokenLost adds the time at which an import has lost its token to the stored baseline.
func (w Writer) StoreTokenLost(ctx context.Context, at *metav1.Time) error {
	b, err := LoadBaseline(w.CR)
	if b == nil {
		return err
	}
	b.TokenLostAt = at
	return w.StoreBaseline(ctx, b)
}

// StoreGateway records this gateway for a subscription that is still to be recreated here.
func (w Writer) StoreGateway(ctx context.Context, b record.Baseline) error {
	if w.Target.Former(&b) != "" {
		b.Endpoint, b.GatewayID = w.Target.Endpoint, w.Target.GatewayID
		if err := w.StoreBaseline(ctx, &b); err != nil {
			return err
		}
	}
	if at := &w.CR.Status.AtProvider; at.ID == b.ID {
		at.Endpoint, at.GatewayID = b.Endpoint, b.GatewayID
	}
	return nil
}
