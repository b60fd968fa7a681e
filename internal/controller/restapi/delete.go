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
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

var (
	_ lifecycle.DeleteChecker[connection.ObservedRestAPI]             = adapter{}
	_ lifecycle.Keeper[*v1alpha1.RestApi, connection.ObservedRestAPI] = adapter{}
)

// KeepsWhileUsed is true only where a product asks for it. Deleting any other RestApi is a way to end all access.
func (adapter) KeepsWhileUsed(mg *v1alpha1.RestApi) bool { return grant.KeepsWhileUsed(mg) }

// CheckUnused blocks the deletion while the API has subscriptions or keys. A failed list blocks it too, because
// the gateway never returns a token, so nobody can make a deleted one again.
func (a adapter) CheckUnused(ctx context.Context, mg *v1alpha1.RestApi, observed *connection.ObservedRestAPI) error {
	wayOut := remedy.KeptAPI(mg, observed.Metadata.Name)
	users, err := a.users(ctx, observed)
	switch {
	case err != nil:
		return lifecycle.InUse(fmt.Errorf("the API's deletion waits until the provider can list its subscriptions and keys: %w; %s", err, wayOut))
	case users == "":
		return nil
	}
	// Poll, because no watch event reports the deletion of a subscription or key that has no managed resource.
	return scheduling.RetryAfter(lifecycle.InUse(fmt.Errorf("the API's deletion waits while the gateway has %s for it; %s", users, wayOut)), a.Options.PollInterval)
}

func (a adapter) InUse(ctx context.Context, observed *connection.ObservedRestAPI) (bool, error) {
	users, err := a.users(ctx, observed)
	return users != "", err
}

// users counts the API's subscriptions and keys in words, or returns "" if it has none. A suspended or revoked
// subscription counts, because its token can be made to work again.
func (a adapter) users(ctx context.Context, observed *connection.ObservedRestAPI) (string, error) {
	subscriptions, err := a.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: observed.Metadata.Name})
	if err != nil {
		return "", err
	}
	keys, err := a.Gateway.ListAPIKeys(ctx, gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: observed.Metadata.Name})
	if err != nil {
		return "", err
	}
	var counts []string
	if n := len(subscriptions); n > 0 {
		counts = append(counts, conditions.Count(n, "subscription"))
	}
	if n := len(translate.WithoutPlaceholders(keys)); n > 0 {
		counts = append(counts, conditions.Count(n, "key"))
	}
	return strings.Join(counts, " and "), nil
}

// CheckDelete returns a warning if the API has subscriptions, because the gateway deletes them, and the
// API's keys, together with the API.
func (a adapter) CheckDelete(ctx context.Context, observed *connection.ObservedRestAPI) (warning *event.Event, _ error) {
	// A failed list must not block the deletion.
	if listed, err := a.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: observed.Metadata.Name}); err == nil && len(listed) > 0 {
		warning = new(event.Warning("DeletesSubscriptions",
			fmt.Errorf("the gateway deletes %s, and the API's keys, together with the API", conditions.Count(len(listed), "subscription"))))
	}
	return warning, nil
}
