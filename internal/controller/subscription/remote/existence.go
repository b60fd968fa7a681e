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

package remote

import (
	"context"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// A Memory holds the last create and delete that the gateway acknowledged.
type Memory struct {
	// created is the response to a create, until the Observe that confirms the create has used it.
	created *gateway.Subscription
	// createSent is when the last successful create was sent, or zero once its API went.
	createSent time.Time
	// deleted is true if the gateway acknowledged the delete.
	deleted bool
}

// NoteCreated remembers the response to a create, which stands in for the first read.
func (e *Env) NoteCreated(cr *v1alpha1.Subscription, response *gateway.Subscription, sent time.Time) {
	e.StartReadLag(cr)
	e.memory.created, e.memory.createSent = response, sent
}

// TakeCreated returns the response to a create once, and then nil.
func (e *Env) TakeCreated() *gateway.Subscription {
	created := e.memory.created
	e.memory.created = nil
	return created
}

// LostWithAPI reports once that the API went after the last create was sent.
func (e *Env) LostWithAPI() bool {
	if e.memory.createSent.IsZero() || !e.APIWentSince(e.memory.createSent) {
		return false
	}
	e.memory.createSent = time.Time{}
	return true
}

// StartReadLag notes that reads may miss a new subscription for a while.
func (e *Env) StartReadLag(cr *v1alpha1.Subscription) { e.shared.lag.Start(cr.GetUID(), e.Now()) }

// EndReadLag notes that a 404 can be believed again.
func (e *Env) EndReadLag(cr *v1alpha1.Subscription) { e.shared.lag.End(cr.GetUID()) }

// ReadLag returns the error to report in place of a 404, until a read has shown a new subscription.
// A 404 from another endpoint is no lag.
func (e *Env) ReadLag(cr *v1alpha1.Subscription, b *record.Baseline) error {
	if b.Endpoint != e.Target.Endpoint {
		return nil
	}
	if e.Gateway.HasShownSubscription(b.ID) {
		e.EndReadLag(cr)
	}
	return e.shared.lag.Pending(cr.GetUID(), e.Now())
}

// NoteRead ends the read lag after a successful read. With a cache, the result may be the create's own
// response, so ReadLag asks the cache instead.
func (e *Env) NoteRead(cr *v1alpha1.Subscription) {
	if !e.Gateway.CachesReads() {
		e.EndReadLag(cr)
	}
}

// NoteDeleted remembers whether the gateway acknowledged the delete of the owned subscription.
func (e *Env) NoteDeleted(acknowledged bool) { e.memory.deleted = acknowledged }

// DeleteAcknowledged reports whether the gateway acknowledged the delete of the owned subscription.
func (e *Env) DeleteAcknowledged() bool { return e.memory.deleted }

// ConfirmGone checks that a 404 comes from the recorded gateway.
func (e *Env) ConfirmGone(ctx context.Context, b *record.Baseline) error {
	at := e.Target
	if !e.memory.deleted {
		if err := at.Identify(ctx, sharedPlans{e.Gateway, e.Read}, b.GatewayID); err != nil {
			return err
		}
	}
	return CheckGateway(b, at)
}

// sharedPlans lets the deletions of a burst share the list that identifies the gateway, as after the
// deletion of their API.
type sharedPlans struct {
	gateway *connection.Gateway
	read    connection.ReadOptions
}

func (p sharedPlans) ListSubscriptionPlans(ctx context.Context) ([]gateway.SubscriptionPlan, error) {
	return p.gateway.SharedPlans(ctx, p.read)
}

// CheckGateway refuses a gateway that never had the subscription: its absence there proves nothing,
// so nothing is created or forgotten until a user accepts that gateway.
func CheckGateway(b *record.Baseline, at gatewayidentity.Target) error {
	if !at.Changed(b) {
		return nil
	}
	return GatewayChanged(b, at.Endpoint, at.GatewayID)
}

// GatewayChanged says that the gateway that answers is not the recorded gateway.
func GatewayChanged(b *record.Baseline, endpoint, gatewayID string) *rules.Problem {
	if b.Endpoint == endpoint {
		return rules.Problemf(v1alpha1.ReasonGatewayChanged,
			"subscription %q is on gateway %q, but gateway %q answers at %s now; restore the first gateway, or accept the new gateway by setting the provider config's annotation apiplatform.crossplane.io/accept-gateway to %s", b.ID, b.GatewayID, gatewayID, endpoint, endpoint)
	}
	return rules.Problemf(v1alpha1.ReasonGatewayChanged,
		"subscription %q is recorded at %s, and was not found at the provider config's new endpoint %s; restore the endpoint, or accept the new gateway by setting the provider config's annotation apiplatform.crossplane.io/accept-gateway to %s", b.ID, b.Endpoint, endpoint, endpoint)
}
