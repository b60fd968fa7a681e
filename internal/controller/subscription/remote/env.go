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

// Package remote reads a gateway for a Subscription, and knows when a read cannot be believed.
//
// A change should cost the gateway one request. So the response to a write stands in for a read after it, and
// the reads of a burst share lists (connection.ReadOptions).
package remote

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// An Env is the gateway and the cluster, as one reconcile of one Subscription sees them.
type Env struct {
	scheduling.Environment

	Target gatewayidentity.Target
	Now    func() time.Time

	shared *Shared
	memory *Memory

	// began is when the reconcile began, and parents are set by FollowAPI.
	began   time.Time
	parents []connection.Parent
}

// NewEnv returns the environment of a reconcile that begins now.
func NewEnv(ctx context.Context, env scheduling.Environment, now func() time.Time, shared *Shared, m *Memory) (*Env, error) {
	target, err := gatewayidentity.Of(ctx, env.Kube, env.Gateway)
	if err != nil {
		return nil, err
	}
	return &Env{Environment: env, Target: target, Now: now, shared: shared, memory: m, began: now()}, nil
}

// Shared holds the missing APIs and the read lags, for all reconciles.
type Shared struct {
	missing missingAPIs
	lag     rules.ReadLag
}

// Forget drops the state of a resource that is gone.
func (s *Shared) Forget(uid types.UID) { s.lag.End(uid) }

// Legacy reports whether the gateway is known to choose IDs and to update only the status.
func (e *Env) Legacy() bool { return e.Gateway.Generation() == connection.GenerationLegacy }

// InPlace reports whether the gateway is known to accept IDs and to update plan and token. A
// gateway of unknown generation is neither legacy nor InPlace.
func (e *Env) InPlace() bool { return e.Gateway.Generation() == connection.GenerationInPlace }

// DeployedHere reports whether another resource's status has this endpoint, or none yet.
func (e *Env) DeployedHere(endpoint string) bool {
	return endpoint == "" || endpoint == e.Target.Endpoint
}

// Subscriber identifies the resource to the gateway's cache.
func (e *Env) Subscriber() connection.Subscriber {
	return connection.Subscriber{Kind: gateway.KindSubscription, Name: e.Read.Subscriber}
}
