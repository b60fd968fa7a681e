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

package restapi

import (
	"context"
	"fmt"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/irreplaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

var _ lifecycle.Keeper[*v1alpha1.RestApi, connection.ObservedRestAPI] = adapter{}

// KeepsWhileUsed is true only where a product asks for it. Deleting any other RestApi is a way to end all calls.
func (adapter) KeepsWhileUsed(mg *v1alpha1.RestApi) bool { return withdrawal.IsKept(mg) }

// CheckUnused blocks the deletion while the API has subscriptions or keys. A failed list blocks it too, because
// the gateway never returns a token, so nobody can make a deleted one again.
func (a adapter) CheckUnused(ctx context.Context, mg *v1alpha1.RestApi, observed *connection.ObservedRestAPI) error {
	wayOut := remedy.KeptAPI(mg, observed.Metadata.Name)
	users, err := a.users(ctx, observed)
	switch {
	case err != nil:
		return lifecycle.InUse(fmt.Errorf("the API's deletion waits until the provider can list its subscriptions and keys: %w; %s", err, wayOut))
	case users.IsEmpty():
		return nil
	case len(users.Keys) == 0:
		// After a failed list, the deletion waits and asks again.
		if left, _ := irreplaceable.AreLeftovers(ctx, a.Kube, a.Gateway, users.Subscriptions); left {
			return lifecycle.Keep(fmt.Errorf("a deletion would destroy %s that nobody can create again", users))
		}
	}
	// Poll, because no watch event reports the deletion of a subscription or key that has no managed resource.
	return scheduling.RetryAfter(lifecycle.InUse(fmt.Errorf("the API's deletion waits while the gateway has %s for it; %s", users, wayOut)), a.Options.PollInterval)
}

func (a adapter) InUse(ctx context.Context, observed *connection.ObservedRestAPI) (bool, error) {
	users, err := a.users(ctx, observed)
	return err == nil && !users.IsEmpty(), err
}

func (a adapter) users(ctx context.Context, observed *connection.ObservedRestAPI) (irreplaceable.Credentials, error) {
	return irreplaceable.List(ctx, a.Gateway, gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: observed.Metadata.Name})
}
