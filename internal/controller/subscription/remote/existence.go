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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// StartReadLag notes that reads may miss a new subscription for a while.
func (e *Env) StartReadLag() { e.Lag.Start(e.Now()) }

// EndReadLag notes that a 404 can be believed again.
func (e *Env) EndReadLag() { e.Lag.End() }

// ReadLag returns the error to report in place of a 404, until a read has shown a new subscription.
// A 404 from another endpoint is no lag.
func (e *Env) ReadLag(b *record.Baseline) error {
	if b.Endpoint != e.Target.Endpoint {
		return nil
	}
	if e.Gateway.HasShownSubscription(b.ID) {
		e.EndReadLag()
	}
	return e.Lag.Pending(e.Now())
}

// ConfirmGone checks that a 404 comes from the recorded gateway.
func (e *Env) ConfirmGone(ctx context.Context, b *record.Baseline) error {
	at := e.Target
	if err := at.Identify(ctx, gatewayidentity.Shared(e.Gateway, e.Read), b.GatewayID); err != nil {
		return err
	}
	return CheckGateway(b, at)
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

// DeleteAll deletes the leftovers of token checks, which grant no access.
func (e *Env) DeleteAll(ctx context.Context, ids []string) error {
	for _, id := range ids {
		if err := e.Gateway.DeleteSubscription(ctx, id); err != nil && !gateway.IsNotFound(err) {
			return err
		}
	}
	return nil
}
