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

package main

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// editPause lets the provider write the status and event of an edit before the next edit.
// Without the pause, those writes keep two cores busy.
const editPause = 50 * time.Millisecond

// An editFunc changes a subscription as a user would.
type editFunc func(context.Context, *subscription) error

func (e *environment) toggleStatus(ctx context.Context, s *subscription) error {
	if s.status == gateway.SubscriptionActive {
		s.status = gateway.SubscriptionInactive
	} else {
		s.status = gateway.SubscriptionActive
	}
	return e.setField(ctx, s, "status", s.status)
}

func (e *environment) togglePlan(ctx context.Context, s *subscription) error {
	s.plan = 1 - s.plan
	return e.setField(ctx, s, "subscriptionPlanId", s.tenant.plans[s.plan])
}

func (e *environment) changeToken(ctx context.Context, s *subscription) error {
	s.token += "+"
	err := e.kube.Patch(ctx, &corev1.Secret{ObjectMeta: s.objectMeta()}, mergePatch(`{"stringData":{%q:%q}}`, gatewayv1alpha1.DefaultTokenKey, s.token))
	return errors.Wrapf(err, "cannot change the token of %s", s.key())
}

func (e *environment) allEdits() []editFunc {
	return []editFunc{e.toggleStatus, e.togglePlan, e.changeToken}
}

// editLatencies makes n edits, one after the other, and returns the times from the API server's
// response to the arrival of the PUT.
func (e *environment) editLatencies(ctx context.Context, all []*subscription, n int, edits ...editFunc) ([]time.Duration, error) {
	latencies := make([]time.Duration, n)
	for i := range latencies {
		s := all[i%len(all)]
		next := s.tenant.relay.nextPUT(s.id)
		if err := edits[i%len(edits)](ctx, s); err != nil {
			return nil, err
		}
		edited := time.Now()
		put, err := e.waitPUT(ctx, s, next)
		if err != nil {
			return nil, err
		}
		// The PUT can arrive before the user has read the API server's response.
		latencies[i] = max(put.arrived.Sub(edited), 0)
		if err := sleep(ctx, editPause); err != nil {
			return nil, err
		}
	}
	return latencies, nil
}

// sample returns up to n of the subscriptions, in random order.
func (b *bench) sample(all []*subscription, n int) []*subscription {
	chosen := make([]*subscription, min(n, len(all)))
	for i, j := range b.rand.Perm(len(all))[:len(chosen)] {
		chosen[i] = all[j]
	}
	return chosen
}

// waitInSync waits until emulated gateways have the desired state of all subscriptions.
func (e *environment) waitInSync(ctx context.Context, all []*subscription) error {
	return e.eventually(ctx, e.timeout(len(all)/10), func() error {
		if all = filter(all, func(s *subscription) bool { return !s.inSync() }); len(all) > 0 {
			return errors.Errorf("%d subscriptions differ from their spec at the gateway, such as %s", len(all), all[0].key())
		}
		return nil
	})
}
