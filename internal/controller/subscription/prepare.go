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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// A creation is the part of an observation that only Create reads.
type creation struct {
	// recovered is the result of an earlier create. If it is set, no other field is.
	recovered *gateway.Subscription

	// status to create the subscription with.
	status string

	// keepToken is true if a requested rotation is postponed; see checkRecreate.
	keepToken bool

	// earlierPending is true if an earlier create's outcome is unknown, and earlierInFlight if that
	// create may still take effect.
	earlierPending, earlierInFlight bool

	// lockFreeAt is when the create lock was seen free, before the API's subscriptions were listed.
	lockFreeAt time.Time
}

// prepareCreate is the last phase. It checks that a create can be sent, and records it in the
// annotations, which the runtime stores before it calls Create.
func (e *external) prepareCreate(ctx context.Context, cr *v1alpha1.Subscription, in inputs, keepToken bool) (*observation, error) {
	c := creation{
		status:         statusForCreate(cr, in),
		keepToken:      keepToken,
		earlierPending: e.pendingHere(in) || e.pendingElsewhere(cr),
		// Unless status confirms a record, it is unknown whether anything was sent.
		earlierInFlight: e.pendingHere(in) && confirmedCreate(cr) != nil && e.now().Before(e.target.WriteDeadline(sentAt(cr))),
	}
	if p := cmp.Or(in.desired.APIProblem, in.desired.Plan.Problem); p != nil {
		return nil, p
	}
	err := e.checkAPI(ctx, in.desired)
	if err != nil {
		return nil, err
	}
	if c.lockFreeAt, err = e.awaitLock(ctx, cr, in.desired); err != nil {
		return nil, err
	}
	// A first create that is still pending may yet take effect, with the published token.
	t, err := e.tokenForCreate(ctx, cr, in, keepToken || in.baseline == nil && c.earlierPending)
	if err != nil {
		return nil, err
	}
	id, preset, p := requestedID(cr, in.baseline)
	if p != nil {
		return nil, p
	}
	if name := cr.Spec.ForProvider.SubscriptionPlanName; name != nil && !e.Read.IsFresh() {
		// A legacy gateway cannot change the plan later, so the name needs a fresh read.
		if in.desired.Plan = e.planNamed(ctx, e.Read.Fresh(), *name); in.desired.Plan.Problem != nil {
			return nil, in.desired.Plan.Problem
		}
	}
	a, err := e.newAttempt(ctx, cr, in, c, t, record.Attempt{RequestedID: id, Preset: preset})
	if err != nil {
		return nil, err
	}

	if e.pendingElsewhere(cr) {
		e.Recorder.Event(cr, events.LeftElsewhere(events.BecauseGatewayChanged, "subscription", in.attempt))
	}
	if in.baseline != nil {
		b := *in.baseline
		b.RecreateSent = true
		record.WriteBaseline(cr, b)
		in.baseline = &b
	}
	record.WriteAttempt(cr, *a)
	setCreateToken(cr, t.version)
	in.attempt = a
	return &observation{inputs: in, token: t, create: c}, nil
}

// requestedID returns the ID that a create requests, and whether the external-name presets it.
func requestedID(cr *v1alpha1.Subscription, b *record.Baseline) (id string, preset bool, p *rules.Problem) {
	name, ref := meta.GetExternalName(cr), value(cr.Spec.ForProvider.ExternalRefID)
	switch {
	case b != nil:
		return b.ID, false, nil
	case name != "" && ref != "" && name != ref:
		return "", false, rules.Problemf(v1alpha1.ReasonConflict, "the annotation crossplane.io/external-name is %q, but spec.forProvider.externalRefId is %q; both set the subscription's ID, so make them equal or remove either", name, ref)
	case name != "" && ref == "" && !validID.MatchString(name):
		return "", false, rules.Problemf(v1alpha1.ReasonRefused, "the annotation crossplane.io/external-name is %q, which is no valid subscription ID: an ID must be 1 to 64 letters, digits, dots, underscores and hyphens, and begin with a letter or digit; correct or remove the annotation", name)
	}
	return cmp.Or(ref, name, string(cr.GetUID())), name != "", nil
}

// tokenForCreate returns the token to send. A generated token is published first, so that it cannot
// be lost once the gateway has it, and an unwritable connection Secret stops the create.
func (e *external) tokenForCreate(ctx context.Context, cr *v1alpha1.Subscription, in inputs, keepToken bool) (token, error) {
	t, err := e.observeToken(ctx, cr, in, nil, keepToken)
	switch {
	case err != nil:
		return token{}, err
	case t.problem != nil:
		return token{}, t.problem
	case t.state == tokenUnmanaged:
		return token{}, rules.Problemf(v1alpha1.ReasonTokenSecretMissing, "a subscription needs a token: name a Secret in spec.forProvider.subscriptionTokenSecretRef, or set spec.writeConnectionSecretToRef to have a token generated")
	case cr.GetWriteConnectionSecretToReference() == nil:
		return t, nil
	}
	details := e.details(in.desired.APIID, "")
	if t.rotate {
		t.value = e.Gateway.NewCredential()
		details[keyToken] = []byte(t.value.Reveal())
	}
	_, after, err := e.publish(ctx, cr, details, t.issued(e.now()))
	if err != nil {
		return token{}, err
	}
	if generatesToken(cr) {
		t.version = after
	}
	if t.rotate && rotationRequested(cr) {
		// The next create sends this token, so no further token is to be generated.
		cr.Status.AtProvider.HandledRotation = cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	}
	t.rotate = false
	return t, nil
}

// newAttempt completes the record of a create, of which the requested ID is given.
func (e *external) newAttempt(ctx context.Context, cr *v1alpha1.Subscription, in inputs, c creation, t token, a record.Attempt) (*record.Attempt, error) {
	d, earlier := in.desired, in.attempt
	a.Endpoint, a.Outcome = e.target.Endpoint, record.Pending
	a.APIID, a.ApplicationID, a.PlanID = d.APIID, d.ApplicationID, d.Plan.ID
	a.BillingCustomerID, a.BillingSubscriptionID = d.BillingCustomerID, d.BillingSubscriptionID
	if earlier != nil && earlier.Outcome == record.Refused {
		a.Conflict = earlier.Conflict
	}
	if c.earlierPending {
		same := sameRequest(*earlier, a) && (e.inPlace() || sameVersion(createToken(cr), t.version))
		if same && c.earlierInFlight {
			return earlier, nil
		}
		// On an in-place gateway, two creates of the same ID make one subscription.
		if wait := e.untilSettled(cr); wait > 0 && !(same && e.inPlace()) {
			return nil, scheduling.RetryAfter(errors.Errorf("the gateway did not answer the create of subscription %q, and may still carry it out; the next create waits until that create has expired", earlier.RequestedID), wait)
		}
	}
	read := e.Read
	if c.earlierPending || e.locks.lastExpiry(lockOf(&a)).After(read.Since) {
		// A shared list may lack the late result of an unanswered create.
		read = read.Live()
	}
	// No subscription has the resource's UID as its ID before the resource's first create.
	a.AbsentBefore = a.RequestedID == string(cr.GetUID()) && earlier == nil && in.baseline == nil
	if !a.AbsentBefore {
		exists, err := e.existsShared(ctx, read, a.RequestedID)
		if err != nil {
			return nil, err
		}
		a.AbsentBefore = !exists
	}
	var err error
	if !e.inPlace() {
		a.Known, err = e.existingIDs(ctx, read, d)
	}
	return &a, err
}

// sameRequest reports whether two creates request the same subscription, at any endpoint.
func sameRequest(a, b record.Attempt) bool {
	return a.RequestedID == b.RequestedID && a.Preset == b.Preset &&
		a.APIID == b.APIID && a.ApplicationID == b.ApplicationID && a.PlanID == b.PlanID &&
		a.BillingCustomerID == b.BillingCustomerID && a.BillingSubscriptionID == b.BillingSubscriptionID
}

// maxKnown limits the IDs in the record of a create: all annotations together end at 256 KiB.
const maxKnown = 1000

// existingIDs returns the IDs of the application's subscriptions on the API, owned or not, as an
// owner may orphan its subscription. The newest creation time stands in for too many IDs.
func (e *external) existingIDs(ctx context.Context, read connection.ReadOptions, d desiredState) ([]string, error) {
	listed, err := e.listApplication(ctx, read, d)
	ids := []string{}
	var newest time.Time
	for _, s := range listed {
		ids = append(ids, s.ID)
		if s.CreatedAt.After(newest) {
			newest = s.CreatedAt
		}
	}
	if len(ids) > maxKnown {
		ids = []string{newest.UTC().Format(time.RFC3339Nano)}
	}
	return ids, err
}
