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

// Package spec has the desired state of a Subscription, and compares it with the gateway's subscriptions. It does no I/O.
package spec

import (
	"maps"

	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// Inputs are the records and the resolved spec of a Subscription. Each phase of a reconcile gets
// them by value. The records are replaced, and never edited.
type Inputs struct {
	// Baseline records the owned subscription, and Attempt the last create. Either may be nil.
	Baseline *record.Baseline
	Attempt  *record.Attempt

	// Assumed is the owned subscription according to status, if a revocation or a deletion needs no read.
	Assumed *gateway.Subscription

	// Desired is empty during a deletion.
	Desired Desired

	// RotationDue is true if the schedule or a leak asks for a new generated token now.
	RotationDue bool
	// RotationOpen is true if there is no status, and the connection Secret shows an unhandled rotate-token.
	RotationOpen bool
	// TokenLeaked is true if the token in the spec's Secret has leaked.
	TokenLeaked bool
	// TokenInDoubt keeps a generated token from being sent, because a later token may have replaced it.
	TokenInDoubt *rules.Problem

	// CheckFailed is true if a token check has failed in this reconcile, which then goes on without an answer.
	CheckFailed bool
	// Immutable refuses an edit of an immutable field.
	Immutable *rules.Problem
	// Refusal says why a new token or plan does not get the replacement that it needs.
	Refusal *rules.Problem
}

// Busy reports whether a resource may have more than its owned subscription: the second subscription
// of a replacement, that of a token check, the result of a pending create, or a token that a router has kept.
func (in Inputs) Busy(cr *v1alpha1.Subscription) bool {
	createPending := in.Attempt != nil && in.Attempt.Outcome == record.Pending
	return cr.Status.Replacement != nil || cr.Status.TokenCheck != nil || cr.Status.UnansweredWrite || createPending
}

// A Desired is a spec with its references resolved.
type Desired struct {
	// APIID is the API's handle, after Mcp/ for an MCP proxy: see gateway.APIKeyParent.APIName. Records have it in the
	// same form, so that no comparison can mistake one kind for the other. If it is empty, APIProblem says why.
	APIID      string
	APIProblem *rules.Problem
	// APIRefusal is set if a selector has chosen an API that the token must not open.
	APIRefusal *rules.Problem

	ExternalRefID         string
	ApplicationID         string
	BillingCustomerID     string
	BillingSubscriptionID string

	Plan Plan

	// Status is empty to leave the status as it is.
	Status string
}

// Revokes reports whether the desired status denies access.
func (d Desired) Revokes() bool { return d.Status != "" && d.Status != gateway.SubscriptionActive }

// Fields returns the immutable fields that have a value, as a baseline records them.
func (d Desired) Fields() map[string]string {
	fields := map[string]string{
		FieldExternalRefID:         d.ExternalRefID,
		FieldAPIID:                 d.APIID,
		FieldApplicationID:         d.ApplicationID,
		FieldBillingCustomerID:     d.BillingCustomerID,
		FieldBillingSubscriptionID: d.BillingSubscriptionID,
	}
	maps.DeleteFunc(fields, func(_, v string) bool { return v == "" })
	return fields
}

// WithBaseline returns a copy with the immutable fields of a baseline.
func (d Desired) WithBaseline(b *record.Baseline) Desired {
	d.ExternalRefID = b.Fields[FieldExternalRefID]
	d.APIID, d.APIProblem = b.Fields[FieldAPIID], nil
	d.ApplicationID = b.Fields[FieldApplicationID]
	d.BillingCustomerID = b.Fields[FieldBillingCustomerID]
	d.BillingSubscriptionID = b.Fields[FieldBillingSubscriptionID]
	return d
}

// A Plan is the plan that a spec names.
type Plan struct {
	// ID is empty for no plan.
	ID string

	// Choice is the name of the SubscriptionPlan that a selector chose.
	Choice string

	// Problem says why the ID is unknown. Pending is true if that SubscriptionPlan is not deployed yet.
	Problem *rules.Problem
	Pending bool
}

// Has reports whether a subscription is known to be on the plan.
func (p Plan) Has(s gateway.Subscription) bool {
	return p.Problem == nil && p.ID == s.SubscriptionPlanID
}

// Names of the spec's fields, as a baseline records them.
const (
	FieldExternalRefID         = "externalRefId"
	FieldAPIID                 = "apiId"
	FieldApplicationID         = "applicationId"
	FieldBillingCustomerID     = "billingCustomerId"
	FieldBillingSubscriptionID = "billingSubscriptionId"
	FieldSubscriptionPlanID    = "subscriptionPlanId"
	FieldStatus                = "status"

	// FieldToken is only for messages: no record has the token.
	FieldToken = "subscriptionToken"
)

// Value returns an optional field, or "" if the field is absent.
func Value[T ~string](s *T) string { return string(ptr.Deref(s, "")) }
