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

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// ListPatience is how long a revocation waits for a list.
const ListPatience = 2 * time.Second

// ListAPI lists the subscriptions on an API. A missing API has none.
func (e *Env) ListAPI(ctx context.Context, api string) ([]gateway.Subscription, error) {
	if api == "" {
		return nil, nil
	}
	listed, err := e.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: api})
	return listed, resource.Ignore(gateway.IsAPIMissing, err)
}

// ListApplication lists the application's subscriptions on the API, in a burst from the shared list.
func (e *Env) ListApplication(ctx context.Context, read connection.ReadOptions, d spec.Desired) ([]gateway.Subscription, error) {
	if found, ok := e.Gateway.SharedSubscriptions(ctx, read, d.APIID, d.ApplicationID); ok {
		return found, nil
	}
	listed, err := e.ListAPI(ctx, d.APIID)
	return spec.OfApplication(listed, d.ApplicationID), err
}

// Exists reports whether the gateway has a subscription with an ID, on any API.
func (e *Env) Exists(ctx context.Context, id string) (bool, error) {
	_, err := e.Gateway.GetSubscription(ctx, id)
	if gateway.IsNotFound(err) {
		return false, nil
	}
	return err == nil, err
}

// ExistsShared reports whether the gateway has a subscription with an ID. While many resources change at
// once, the answer comes from one list that they all share, which saves a request for each.
func (e *Env) ExistsShared(ctx context.Context, read connection.ReadOptions, id string) (bool, error) {
	if exists, ok := e.Gateway.SharedSubscriptionExists(ctx, read, id); ok {
		return exists, nil
	}
	return e.Exists(ctx, id)
}
