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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A read cannot show whether an unanswered write has reached the routers: see gateway.MayLackEvent. So the resource
// writes again until it gets an answer. It sends the subscription's status. If the subscription is gone, a second
// DELETE would get a 404 and cause no event, so it checks a random token, which is a create and a delete.

// A resend is the write that follows an unanswered write.
type resend struct {
	in spec.Inputs
	// live is the owned subscription, or nil if that is gone.
	live *gateway.Subscription
	// problem is the error of Observe, which must not block the write. Update reports it afterwards.
	problem error
}

// observeUnanswered is observeExisting after an unanswered write.
func (e *external) observeUnanswered(ctx context.Context, in spec.Inputs, live *gateway.Subscription) *observation {
	o, err := e.observeExisting(ctx, in, live)
	if err != nil {
		o = &observation{exists: true}
	}
	o.resend = &resend{in: in, live: live, problem: err}
	return o
}

// updateAndResend sends the reconcile's own writes first, since an answer to one of them is enough.
func (e *external) updateAndResend(ctx context.Context, o observation) error {
	r := *o.resend
	if r.live == nil {
		return e.checkRandomToken(ctx, r.in)
	}
	err := r.problem
	if o.resend = nil; !o.result().ResourceUpToDate {
		err = e.update(ctx, &o)
	}
	gatewayFails := r.problem == nil && gateway.AsError(err) != nil && !remote.Rejected(err)
	// The status that was read must not undo a withdrawal that is still on its way.
	withdraws := e.updater.NeedsRevoking(r.in.Desired, r.live) || e.leaks.State().Closing
	if !e.CR.Status.UnansweredWrite || gatewayFails || withdraws {
		return err
	}
	_, failed := e.updater.Put(ctx, r.live.ID, gateway.SubscriptionUpdate{Status: r.live.Status})
	e.updater.ExpectUpdatedAt(r.live, failed)
	return cmp.Or(failed, err)
}

func (e *external) checkRandomToken(ctx context.Context, in spec.Inputs) (err error) {
	q := e.newCheck(in, secrets.Seen{}, e.Gateway.NewCredential()).Question
	if in.Attempt != nil {
		q.APIID = cmp.Or(q.APIID, in.Attempt.APIID) // The result of a pending create has no baseline.
	}
	found := verdict.Refused
	if e.tokens.MayAsk() && q.APIID != "" {
		found, err = e.tokens.Probe(ctx, q)
	}
	if found == verdict.Unasked {
		return err
	}
	if found != verdict.Nowhere {
		// Waiting would block the resource's deletion for good.
		e.Recorder.Event(e.CR, event.Warning("StaleAtRouter", errors.Errorf(
			"a router may still accept the token of the deleted subscription %q, because a request got no response, and spec.managementPolicies or the gateway forbids a token check; change any subscription or plan of that gateway", q.SubscriptionID)))
	}
	e.records.NoteWrite(ctx, nil)
	return err
}
