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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// SetAttempt sets the record of a create in memory, for the runtime to store before it calls Create. It
// returns the inputs with that record.
func SetAttempt(cr *v1alpha1.Subscription, in spec.Inputs, a *record.Attempt) spec.Inputs {
	if in.Baseline != nil {
		b := *in.Baseline
		b.RecreateSent = true
		setBesideEditedName(cr, &b)
		in.Baseline = &b
	}
	record.WriteAttempt(cr, *a)
	in.Attempt = a
	return in
}

// ConfirmCreate copies the create-attempt annotation into status, right before the create is sent.
func (w Writer) ConfirmCreate(ctx context.Context) error {
	return persist.RecordCreateInStatus(ctx, w.Kube, w.CR, &w.CR.Status.CreateAttempt, w.Now())
}

// StoreCreate stores a replacement's create as pending, in the annotations and then in status.
func (w Writer) StoreCreate(ctx context.Context, in spec.Inputs) error {
	record.WriteAttempt(w.CR, *in.Attempt)
	// Without status, recovery takes the time of a create from the runtime's annotation.
	meta.SetExternalCreatePending(w.CR, w.Now())
	if err := w.StoreAnnotations(ctx, in.Baseline); err != nil {
		return err
	}
	return w.ConfirmCreate(ctx)
}

// SetConflict adds the fingerprint of a 409 to the record of a create, so that a restart does not repeat
// the create.
func SetConflict(cr *v1alpha1.Subscription, a record.Attempt, fingerprint string) {
	a.Conflict = fingerprint
	record.WriteAttempt(cr, a)
}

// SetRefused records in memory that the pending create made nothing.
func SetRefused(cr *v1alpha1.Subscription) { record.Refuse(cr, &cr.Status.CreateAttempt) }

// SetReplacementRefused records in memory that the gateway refused a replacement's create.
func SetReplacementRefused(cr *v1alpha1.Subscription, replaces *record.Replaces) {
	record.WriteAttempt(cr, record.Attempt{Outcome: record.Refused, Replaces: replaces})
}

// RemoveAttempt removes the record of a replacement's create in memory.
func RemoveAttempt(cr *v1alpha1.Subscription) {
	meta.RemoveAnnotations(cr, v1alpha1.AnnotationCreateAttempt)
	meta.SetExternalCreateSucceeded(cr, meta.GetExternalCreatePending(cr))
	cr.Status.CreateAttempt = nil
}

// StoreResultDeleted stores that the result of a pending create was deleted.
func (w Writer) StoreResultDeleted(ctx context.Context) error {
	return persist.RecordDeleted(ctx, w.Kube, w.CR)
}

// ConfirmedCreate returns the pending create that status confirms, or nil.
func ConfirmedCreate(cr *v1alpha1.Subscription) *record.Attempt {
	return record.ReadConfirmedAttempt(cr, cr.Status.CreateAttempt)
}

// PendingHere reports whether an earlier create at this endpoint may have succeeded.
func (w Writer) PendingHere(in spec.Inputs) bool {
	return in.Attempt != nil && in.Attempt.Outcome == record.Pending && in.Attempt.Endpoint == w.Target.Endpoint
}

// PendingElsewhere reports whether a confirmed create at another endpoint may have succeeded.
func (w Writer) PendingElsewhere() bool {
	a := ConfirmedCreate(w.CR)
	return a != nil && a.Endpoint != w.Target.Endpoint
}

// PendingReplacement returns the part of a pending create that belongs to a replacement, or nil.
func PendingReplacement(in spec.Inputs) *record.Replaces {
	if in.Attempt == nil || in.Attempt.Outcome != record.Pending {
		return nil
	}
	return in.Attempt.Replaces
}

// SentAt is when, according to status, a create was about to be sent.
func SentAt(cr *v1alpha1.Subscription) time.Time {
	if v := cr.Status.CreateAttempt; v != nil && v.Time != nil {
		return v.Time.Time
	}
	return time.Time{}
}

// UntilSettled returns how much longer an unanswered create may still take effect.
func (w Writer) UntilSettled() time.Duration {
	return w.Target.CreateDeadline(w.CR, w.CR.Status.CreateAttempt, w.Now()).Sub(w.Now())
}
