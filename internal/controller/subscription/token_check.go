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
	"crypto/hmac"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A tokenCheck is the state of the last check of a resource's token.
type tokenCheck struct {
	// mac identifies the token, unless the gateway has it.
	mac []byte
	// absent is true if the gateway lacks the token, and false if it refused to tell.
	absent bool
	// finished is false if a check may have left a subscription, or may yet create one. That check was
	// sent at the time sent, or by an earlier process.
	finished bool
	sent     time.Time
}

// observeTokenCheck is the phase for a subscription that was taken over without proof of its token.
// Without the check, the resource could be Ready and publish a token that the gateway never got.
func (e *external) observeTokenCheck(ctx context.Context, cr *v1alpha1.Subscription, in inputs, live *gateway.Subscription) (*observation, error) {
	state := cr.Status.Replacement
	// An in-place gateway keeps the ID at a rotation, so a Secret that names the ID may still be stale.
	reattached := e.inPlace() && generatesToken(cr) && cr.Status.AtProvider.Origin == v1alpha1.OriginAdopted
	allowed := (e.Gateway.Exclusive() || reattached) && e.Policies.ShouldCreate() && e.Policies.ShouldUpdate() && e.Policies.ShouldDelete()
	known := e.memory.tokens.applied != nil || e.lastAppliedToken(cr, in, live) != nil
	// The new subscription of a replacement would cause the 409 itself.
	replacing := pendingReplacement(in) != nil || state != nil && unpublished(state.Phase)
	revocationFirst := in.desired.revokes() && (live.Status != in.desired.Status || state != nil)
	if !allowed || known || replacing || revocationFirst {
		return nil, nil
	}
	t, err := e.observeToken(ctx, cr, in, live, false)
	if err != nil || t.value == "" || hmac.Equal(e.memory.tokens.checked.mac, e.mac(t.value)) {
		return nil, err
	}
	if !e.Gateway.Exclusive() && !e.mayBeWithdrawn(cr, t, live) {
		return nil, nil
	}
	if ignored := cr.Status.AtProvider.IgnoredUpdate; ignored != nil && sameVersion(ignored.Token, t.version) {
		return nil, nil
	}
	e.reportLive(ctx, cr, in, live)
	e.reportOverlap(cr)
	cr.Status.Deployed = true
	return &observation{inputs: in, live: *live, token: t, checksToken: true, result: managed.ExternalObservation{ResourceExists: true, Diff: "subscriptionToken"}}, nil
}

// checkToken runs the check, and then the phases that waited for it.
func (e *external) checkToken(ctx context.Context, cr *v1alpha1.Subscription, o observation) (*observation, error) {
	if err := e.askForToken(ctx, cr, o); err != nil {
		return nil, err
	}
	return e.observeExisting(ctx, cr, o.inputs, &o.live)
}

// askForToken asks the gateway whether it has the spec's token, and records the answer.
func (e *external) askForToken(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	t := o.token
	switch err := e.tryToken(ctx, o); {
	case gateway.IsConflict(err):
		at := &cr.Status.AtProvider
		e.memory.tokens.applied, e.memory.tokens.checked, at.Token, at.IgnoredUpdate = e.mac(t.value), tokenCheck{finished: true}, t.version, nil
		return nil
	case rejected(err):
		e.memory.tokens.checked = tokenCheck{mac: e.mac(t.value), finished: true}
		return nil
	case err != nil:
		return err
	}
	if e.mayBeWithdrawn(cr, t, &o.live) {
		// The Secret is from before a rotation, and a withdrawn token must not be sent again. The
		// current token counts as lost.
		e.memory.tokens.checked = tokenCheck{finished: true}
		_, _, err := e.publish(ctx, cr, map[string][]byte{keyToken: nil, keyPreviousToken: nil}, time.Time{})
		return err
	}
	e.memory.tokens.checked = tokenCheck{mac: e.mac(t.value), absent: true, finished: true}
	return nil
}

// mayBeWithdrawn reports whether a subscription can have got another token since this one was generated.
func (e *external) mayBeWithdrawn(cr *v1alpha1.Subscription, t token, s *gateway.Subscription) bool {
	lastSet := s.UpdatedAt
	if e.legacy() {
		lastSet = s.CreatedAt
	}
	return generatesToken(cr) && !t.issuedAt.After(lastSet)
}

// tryToken sends a create, because a gateway reveals a token only by the 409 of a create, which changes
// nothing. A create that succeeds is deleted at once. It grants no access, and it has an application
// of its own, by which it is found after a crash.
func (e *external) tryToken(ctx context.Context, o observation) error {
	d := desiredState{APIID: o.baseline.Fields[fieldAPIID], ApplicationID: "token-check-" + o.live.ID}
	read := e.Read
	if last := e.memory.tokens.checked; !last.finished {
		// The late result of that check would cause a 409.
		if wait := e.target.WriteDeadline(slices.MaxFunc([]time.Time{last.sent, e.started}, time.Time.Compare)).Sub(e.now()); wait > 0 {
			return rules.WaitFor(wait, fmt.Sprintf("the check of the token of subscription %q waits until any earlier check has expired", o.live.ID))
		}
		read = read.Live()
	}
	left, ok := e.Gateway.SharedSubscriptions(ctx, read, d.APIID, d.ApplicationID)
	if !ok {
		var err error
		if left, err = e.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: d.APIID, ApplicationID: d.ApplicationID}); err != nil {
			return err
		}
	}
	e.memory.tokens.checked = tokenCheck{sent: e.now()}
	for _, s := range left {
		// Only a check's own subscription is deleted, whatever application a tenant names.
		if s.Status != gateway.SubscriptionInactive || applicationOf(&s) != d.ApplicationID {
			continue
		}
		if err := e.Gateway.DeleteSubscription(ctx, s.ID); resource.Ignore(gateway.IsNotFound, err) != nil {
			return err
		}
	}
	s, err := e.Gateway.CreateSubscription(ctx, gateway.SubscriptionCreate{
		APIID: d.APIID, ApplicationID: d.ApplicationID, SubscriptionToken: o.token.value, Status: gateway.SubscriptionInactive,
	})
	if err != nil {
		return err
	}
	return resource.Ignore(gateway.IsNotFound, e.Gateway.DeleteSubscription(ctx, s.ID))
}

// recheckToken has the token checked again once a second subscription is gone, if no create of this
// resource sent the token: the check may have found it in that second subscription.
func (e *external) recheckToken(cr *v1alpha1.Subscription) {
	if e.Gateway.Exclusive() && createToken(cr) == nil {
		e.memory.tokens.applied, cr.Status.AtProvider.Token = nil, nil
	}
}
