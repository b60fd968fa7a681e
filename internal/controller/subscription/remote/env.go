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
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// An Env is the gateway and the cluster, as one reconcile of one Subscription sees them. All parts share it.
type Env struct {
	rules.Env

	// CR is the Subscription that is being reconciled.
	CR *v1alpha1.Subscription
	// Previous describes the reconcile before, and Found collects the facts for this reconcile's conditions.
	Previous spec.Previous
	Found    spec.Findings

	shared *Shared

	// began is when the reconcile began, and parents are set by FollowAPI.
	began   time.Time
	parents []connection.Parent
}

// NewEnv returns the environment of a reconcile that begins now.
func NewEnv(env rules.Env, cr *v1alpha1.Subscription, shared *Shared) *Env {
	return &Env{Env: env, CR: cr, Previous: spec.PreviousOf(cr), shared: shared, began: env.Now()}
}

// Shared holds the missing APIs, for all reconciles.
type Shared struct {
	missing missingAPIs
}

// DeployedHere reports whether another resource's status has this endpoint, or none yet.
func (e *Env) DeployedHere(endpoint string) bool {
	return endpoint == "" || endpoint == e.Target.Endpoint
}

// Subscriber identifies the resource to the gateway's cache.
func (e *Env) Subscriber() connection.Subscriber {
	return connection.Subscriber{Kind: gateway.KindSubscription, Name: e.Read.Subscriber}
}
