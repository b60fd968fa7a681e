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
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A Writer reads and writes the records of one Subscription. It has no state of its own.
type Writer struct{ *remote.Env }

// Load returns the baseline and the last create of a Subscription.
func (w Writer) Load(ctx context.Context) (spec.Inputs, error) {
	r, err := rules.LoadRecords(w.CR, w.CR.Status.CreateAttempt)
	if err != nil {
		return spec.Inputs{}, err
	}
	b, err := w.preferStatus(ctx, baselineOrStatus(w.CR, r.Baseline))
	if b != nil && w.CR.Status.Deployed {
		// The annotation's write may have failed, and the status that was found must be judged only once.
		b.ManagesStatus = b.ManagesStatus || w.CR.Status.ManagesStatus
	}
	return spec.Inputs{Baseline: b, Attempt: r.Attempt}, err
}

// LoadBaseline returns the baseline, or nil. It does not change cr, so it is safe on an object from the cache.
func LoadBaseline(cr *v1alpha1.Subscription) (*record.Baseline, error) {
	b, err := record.ReadBaseline(cr)
	if err != nil {
		return nil, err
	}
	return baselineOrStatus(cr, b), nil
}

// ValidID matches the IDs that a gateway accepts from a caller.
var ValidID = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$`)

// baselineOrStatus returns b, or takes a removed or garbled baseline from status. Status can be trusted: only
// the provider should be able to write it, and does so only for the subscription's owner.
func baselineOrStatus(cr *v1alpha1.Subscription, b *record.Baseline) *record.Baseline {
	// While the create-attempt annotation is there, leave it to recoverPending to find and record the result.
	_, creating := cr.GetAnnotations()[v1alpha1.AnnotationCreateAttempt]
	switch {
	case b != nil && ValidID.MatchString(b.ID):
		return b
	case (cr.Status.Deployed || createdOrAdopted(cr) && !creating) && ValidID.MatchString(cr.Status.AtProvider.ID):
		return baselineFromStatus(cr)
	}
	return nil
}

// createdOrAdopted reports whether status names the result of a create, which it does before
// Deployed is set.
func createdOrAdopted(cr *v1alpha1.Subscription) bool {
	o := cr.Status.AtProvider.Origin
	return o == v1alpha1.OriginCreated || o == v1alpha1.OriginAdopted
}

func baselineFromStatus(cr *v1alpha1.Subscription) *record.Baseline {
	if b := record.InStatus(cr); b != nil {
		return b
	}
	return rebuildBaseline(cr)
}

// rebuildBaseline opens the status of v0.15.0 or earlier, which has only some fields of the baseline. Gaps are filled
// so that no new edit is refused and no new access is granted.
func rebuildBaseline(cr *v1alpha1.Subscription) *record.Baseline {
	at, p := cr.Status.AtProvider, cr.Spec.ForProvider
	requested := at.ExternalRefID
	if requested == "" || spec.MayBeAssigned(requested) && requested != string(cr.GetUID()) {
		// A legacy gateway may have chosen this UUID, so status may not show the ID that the spec has asked for.
		requested = cmp.Or(spec.Value(p.ExternalRefID), requested)
	}
	b := &record.Baseline{
		ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID, APIInternalID: at.APIInternalID, FormerIDs: cr.Status.FormerIDs,
		ManagesStatus: cr.Status.ManagesStatus, TokenLostAt: cr.Status.TokenLostAt, Imported: !createdOrAdopted(cr),
		Fields: spec.Desired{
			ExternalRefID:         requested,
			APIID:                 translate.APINameInStatus(cr),
			ApplicationID:         strings.TrimSpace(at.ApplicationID),
			BillingCustomerID:     at.BillingCustomerID,
			BillingSubscriptionID: at.BillingSubscriptionID,
		}.Fields(),
	}
	// A gateway reports an externalRefId that the spec never had, and the spec may have lost a
	// late-initialised billing ID.
	b.LateInitialized = absentFields(p)
	return b
}

// absentFields returns the immutable fields that a spec lacks, and that a subscription may have all the same.
func absentFields(p v1alpha1.SubscriptionParameters) (absent []string) {
	for f, given := range map[string]*string{
		spec.FieldExternalRefID: p.ExternalRefID, spec.FieldBillingCustomerID: p.BillingCustomerID, spec.FieldBillingSubscriptionID: p.BillingSubscriptionID,
	} {
		if given == nil {
			absent = append(absent, f)
		}
	}
	slices.Sort(absent)
	return absent
}

// preferStatus returns the baseline from status if a user has edited the annotation. Another application under the
// same ID is always an edit. Another ID is an edit only if the subscription in status still exists; otherwise
// status was not written after a recreate.
func (w Writer) preferStatus(ctx context.Context, b *record.Baseline) (*record.Baseline, error) {
	if b == nil || !w.CR.Status.Deployed || w.CR.Status.AtProvider.ID == "" {
		return b, nil
	}
	fromStatus := baselineFromStatus(w.CR)
	switch {
	case sameSubscription(fromStatus, b):
		return b, nil
	case fromStatus.ID == b.ID:
		return fromStatus, nil
	case w.CR.Status.AtProvider.APIInternalID == "":
		// Status has the result of a recreate that the annotations still call pending. recoverPending records it.
		return b, nil
	}
	live, err := w.Gateway.GetSubscription(ctx, fromStatus.ID)
	switch {
	case err != nil && !gateway.IsAbsent(err):
		return nil, err
	case err == nil && MatchesBaseline(fromStatus, live):
		return fromStatus, nil
	}
	return b, nil
}

func sameSubscription(a, b *record.Baseline) bool {
	return a.ID == b.ID && a.Fields[spec.FieldApplicationID] == b.Fields[spec.FieldApplicationID]
}

// MatchesBaseline reports whether a subscription has the recorded API and application, so that an
// edited ID in the annotation cannot reach another subscription.
func MatchesBaseline(b *record.Baseline, s *gateway.Subscription) bool {
	return s.APIID == b.APIInternalID && spec.ApplicationOf(s) == b.Fields[spec.FieldApplicationID]
}

// AsRecorded reports whether a subscription matches the baseline and is on the recorded gateway.
func (w Writer) AsRecorded(b *record.Baseline, live *gateway.Subscription) bool {
	return MatchesBaseline(b, live) && b.Endpoint == w.Target.Endpoint && b.GatewayID == live.GatewayID
}

// Imported reports whether a baseline, which may be nil, is that of an import.
func Imported(b *record.Baseline) bool { return b != nil && b.Imported }

// MayOwn reports whether a Subscription may own a subscription on any gateway.
func MayOwn(cr *v1alpha1.Subscription) bool {
	b, err := LoadBaseline(cr)
	return err != nil || b != nil || record.MayOwn(cr, cr.Status.CreateAttempt)
}

// CheckExternalName refuses an external-name that is not the ID of the owned subscription, nor of a
// subscription that it replaced.
func CheckExternalName(b *record.Baseline, cr *v1alpha1.Subscription) *rules.Problem {
	name := meta.GetExternalName(cr)
	if name == "" || b.HasID(name) {
		return nil
	}
	return rules.Problemf(v1alpha1.ReasonImmutableField, "%s", rules.ChosenIDChanged("subscription", b.ID, name)).Final()
}

// ReplacementOf returns the state of a replacement from status or, after a restore without status,
// from the baseline. It returns nil if there is no second subscription.
func ReplacementOf(cr *v1alpha1.Subscription) *v1alpha1.Replacement {
	if cr.Status.Replacement != nil || cr.Status.Deployed {
		return cr.Status.Replacement
	}
	if b, _ := LoadBaseline(cr); b != nil {
		return b.Replacement
	}
	return nil
}

// SecondID returns the ID of a resource's second subscription, or "".
func SecondID(cr *v1alpha1.Subscription) string {
	return ptr.Deref(ReplacementOf(cr), v1alpha1.Replacement{}).SecondID
}
