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
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/kind"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// takeBack what was created again at what turns out to be another gateway. The object keeps
// what it held, or that could never be revoked.
func (e *external) takeBack(ctx context.Context, cr *v1alpha1.Subscription, s *gateway.Subscription) error {
	if e.policies.ShouldDelete() && e.gateway.DeleteSubscription(ctx, s.ID) == nil {
		e.closeAttempt(cr)
	} else {
		// The attempt stays open, to find it by should this gateway be confirmed.
		e.recorder.Event(cr, kind.LeftAtAnother("subscription", s.ID, s.GatewayID))
	}
	e.at.GatewayID = s.GatewayID
	return gatewayChanged(e.baseline, e.at)
}

// isCopy tells whether what has the ID that is held may be what a create of our own made at another
// gateway under the same address. To hold it would be to give up the original, which is known by
// when it was created, whatever its gateway calls itself.
func (e *external) isCopy(cr *v1alpha1.Subscription, s *gateway.Subscription) bool {
	b, created := e.baseline, cr.Status.AtProvider.CreationStamp
	askedAgain := b.AskedAgain && b.Endpoint == e.at.Endpoint || confirmedCreate(cr) != nil
	original := created != nil && sameMillisecond(created.Time, s.CreatedAt)
	return askedAgain && !original && e.at.Unconfirmed(b, s.GatewayID)
}

// observeCopy refuses to hold a copy. It lets calls through all the same, so access is taken away.
func (e *external) observeCopy(ctx context.Context, cr *v1alpha1.Subscription, got *gateway.Subscription) (managed.ExternalObservation, error) {
	p := e.refuseGateway(cr, got.GatewayID)
	if !e.takesAccessFrom(got) {
		return managed.ExternalObservation{}, p
	}
	if lost, err := e.losesFound(ctx, cr, got); err != nil || lost {
		return managed.ExternalObservation{}, cmp.Or[error](err, p)
	}
	if fits, err := e.fitsBaseline(ctx, got); err != nil || !fits {
		return managed.ExternalObservation{}, cmp.Or[error](err, p)
	}
	return e.observeRevocable(got, p), nil
}

// fitsBaseline tells whether a subscription has the API and the application that are recorded, be it at
// a gateway that has another internal ID for that API.
func (e *external) fitsBaseline(ctx context.Context, got *gateway.Subscription) (bool, error) {
	if matchesBaseline(e.baseline, got) {
		return true, nil
	}
	listed, err := e.listAPI(ctx, e.baseline.Fields[fieldAPIID])
	if err != nil {
		return false, err
	}
	s, _ := decideImport(desiredState{}.held(e.baseline), got.ID, listed)
	return s != nil, nil
}

// refuseGateway says that a gateway is not the one that was recorded, and what may have been left there.
func (e *external) refuseGateway(cr *v1alpha1.Subscription, gatewayID string) *problem {
	if e.attemptOpen() {
		what := fmt.Sprintf("subscription to API %q", e.attempt.APIID)
		if e.attempt.ApplicationID != "" {
			what += fmt.Sprintf(" for application %q", e.attempt.ApplicationID)
		}
		kind.TellOpenCreate(e.recorder, cr, what, gatewayID)
	}
	e.at.GatewayID = gatewayID
	return gatewayChanged(e.baseline, e.at)
}
