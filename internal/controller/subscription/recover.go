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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// recoverPending is the phase that finds the subscription of a create whose response was lost, or returns nil.
// A create at another endpoint counts too, because both endpoints may lead to one gateway.
func (e *external) recoverPending(ctx context.Context, in spec.Inputs) (*observation, error) {
	if !e.records.PendingHere(in) && !e.records.PendingElsewhere() {
		return nil, nil
	}
	found, ambiguous, err := e.owners.FindResult(ctx, in)
	switch {
	case found != nil:
		return recovered(in, found), nil
	case ambiguous != nil && e.records.PendingHere(in):
		if o := e.askAboutLostCreate(ctx, in); o != nil {
			return o, nil
		}
		return nil, ambiguous
	}
	return nil, err
}

// askAboutLostCreate checks the token of an unanswered create whose record has the gateway's time in place of a list.
// A time cannot tell the create's result from a stranger's subscription, because the clocks of replicas differ.
// It returns nil if there is nothing to ask.
func (e *external) askAboutLostCreate(ctx context.Context, in spec.Inputs) *observation {
	if !e.records.PendingHere(in) || !in.Attempt.ByClock || !e.tokens.MayAsk() {
		return nil
	}
	// A deletion has no desired state, and the spec may have changed since the create.
	in.Desired.APIID, in.Desired.ApplicationID = in.Attempt.APIID, in.Attempt.ApplicationID
	e.forgetOutdatedAnswers(ctx, in, secrets.Seen{})
	value, landed := e.tokens.WeighLostCreate(ctx)
	if landed != verdict.Ask {
		return nil
	}
	return &observation{exists: true, check: e.newCheck(in, secrets.Seen{}, value)}
}

// recovered has the runtime call Create, which records the subscription without a request.
func recovered(in spec.Inputs, s *gateway.Subscription) *observation {
	return &observation{create: &creation{Inputs: in, recovered: s}}
}

// recoverBeforeImport keeps an import from orphaning the subscription that a pending create made. It returns nil
// if the import may go ahead. If that create has several possible results, the import is the user's choice.
func (e *external) recoverBeforeImport(ctx context.Context, in spec.Inputs, id string) (*observation, error) {
	found, ambiguous, err := e.owners.FindResult(ctx, in)
	switch wait := e.records.UntilSettled(); {
	case err != nil:
		return nil, err
	case found != nil && e.Policies.ShouldCreate():
		return recovered(in, found), nil
	case found != nil && found.ID != id:
		e.Recorder.Event(e.CR, events.LeftBehind(fmt.Errorf("an earlier create made subscription %q, but this Subscription imports %q and spec.managementPolicies lacks Create; delete the first subscription on the gateway, or import it with another Subscription", found.ID, id)))
	case found == nil && ambiguous == nil && wait > 0:
		return nil, scheduling.RetryAfter(errors.Errorf("the gateway did not answer the create of subscription %q, and may still carry it out; the import of %q waits until that create has expired", in.Attempt.RequestedID, id), wait)
	}
	return nil, nil
}

// recoverNamed handles a lost recreate with several possible results, of which the user has put one in the
// external-name. It returns nil if the external-name is not among them.
func (e *external) recoverNamed(ctx context.Context, in spec.Inputs) (*observation, error) {
	if !e.records.PendingHere(in) || !e.Policies.ShouldCreate() {
		return nil, nil
	}
	found, _, err := e.owners.FindResult(ctx, in)
	if found == nil || found.ID != meta.GetExternalName(e.CR) {
		return nil, err
	}
	return recovered(in, found), nil
}

// recordRecovered records the subscription that an earlier create made. The baseline gets the fields of that
// request, not of the spec, so that an immutable field that was edited since is refused.
func (e *external) recordRecovered(c creation, s *gateway.Subscription) error {
	a := c.Attempt
	if e.Target.Unconfirmed(c.Baseline, s.GatewayID) {
		return e.refuseGateway(c.Inputs, s.GatewayID)
	}
	if !e.owners.Reserve(s) {
		return e.owners.Conflict(a)
	}
	sent := spec.Desired{APIID: a.APIID, ApplicationID: a.ApplicationID, BillingCustomerID: a.BillingCustomerID, BillingSubscriptionID: a.BillingSubscriptionID}
	if c.Baseline != nil {
		sent = sent.WithBaseline(c.Baseline)
	} else if a.RequestedID != string(e.CR.GetUID()) && (!a.Preset || spec.Value(e.CR.Spec.ForProvider.ExternalRefID) == a.RequestedID) {
		sent.ExternalRefID = a.RequestedID
	}
	e.recordCreated(c, s, sent.Fields(), v1alpha1.OriginCreated, nil)
	return nil
}
