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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/kind"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// listPatience is how long a restriction of access waits for a list.
const listPatience = 2 * time.Second

// revokes tells whether access may yet have to be taken away from what is held.
func (e *external) revokes(cr *v1alpha1.Subscription) bool {
	return e.baseline != nil && e.policies.ShouldUpdate() && revocationPending(revocationFacts{
		Desired:  value(cr.Spec.ForProvider.Status),
		Observed: cr.Status.AtProvider.Status,
		// Ready stays as it is while the gateway cannot be read.
		ObservedSinceEdit: cr.GetCondition(xpv2.TypeReady).ObservedGeneration == cr.GetGeneration(),
		MayBeUndone:       !e.memory.mayBeUndoneUntil.IsZero(),
	})
}

// readHeld reads the subscription that is held. While access may yet have to be taken away, that
// does not wait for a list, nor fail with one.
func (e *external) readHeld(ctx context.Context, cr *v1alpha1.Subscription) (*gateway.Subscription, error) {
	if !e.revokes(cr) {
		return e.gateway.ObserveSubscription(ctx, e.lookAs, e.baseline.ID)
	}
	look, until := e.lookAs, e.memory.mayBeUndoneUntil
	look.Urgent = true
	if !until.IsZero() {
		look = look.Closer()
		// No list may be there to wake it.
		kind.KeepPolling(ctx)
	}
	over := e.now().After(until)
	got, err := e.gateway.ObserveSubscription(connection.ForRevocation(ctx), look, e.baseline.ID)
	if err == nil && over && got.Status == value(cr.Spec.ForProvider.Status) {
		e.memory.mayBeUndoneUntil = time.Time{}
	}
	return got, err
}

// put an update. One that gives access and fails without being refused may yet be carried out,
// after one that takes it away.
func (e *external) put(ctx context.Context, u gateway.SubscriptionUpdate) (*gateway.Subscription, error) {
	answer, err := e.gateway.UpdateSubscription(ctx, e.baseline.ID, u)
	if err != nil && gateway.MayHaveBeenApplied(err) && u.Status == gateway.SubscriptionActive {
		e.memory.mayBeUndoneUntil = e.at.TooLateFor(e.now())
	}
	return answer, err
}

// takesAccessFrom tells whether a subscription has yet to be given a status that lets no calls through.
func (e *external) takesAccessFrom(got *gateway.Subscription) bool {
	return e.policies.ShouldUpdate() && e.desired.revokes() && e.desired.Status != got.Status
}

// observeRevocable has the status alone sent to a subscription that is not held as it is, for the
// given reason.
func (e *external) observeRevocable(got *gateway.Subscription, p *problem) managed.ExternalObservation {
	e.observed, e.update = got, update{Action: actionStatus, Problem: p}
	return managed.ExternalObservation{ResourceExists: true, Diff: fieldStatus}
}

// observeUnrecorded checks a subscription that is not what the baseline records, or not there, and
// tells whether that is all for this pass. It takes a list, for which a revocation does not wait:
// the recorded API and application are proof enough for that, as for a deletion.
func (e *external) observeUnrecorded(ctx context.Context, cr *v1alpha1.Subscription, got *gateway.Subscription) (o managed.ExternalObservation, done bool, err error) {
	api, urgent := e.baseline.Fields[fieldAPIID], e.takesAccessFrom(got) && matchesBaseline(e.baseline, got)
	listing := ctx
	if urgent {
		var cancel context.CancelFunc
		listing, cancel = context.WithTimeout(ctx, listPatience)
		defer cancel()
	}
	listed, err := e.listAPI(listing, api)
	switch {
	case err == nil:
		err = e.checkAgain(ctx, cr, got, listed)
	case urgent:
		// The next pass tells why.
		return e.observeRevocable(got, problemf(v1alpha1.ReasonGatewayUnavailable, "the gateway has another endpoint or ID than is recorded, and did not list the subscriptions of API %q, by which this one is recognised; it is asked again", api)), true, nil
	}
	return o, err != nil, err
}
