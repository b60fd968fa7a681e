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

package irreplaceable

import (
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Subscriptions returns the subscriptions that the gateway deletes together with an artifact.
func Subscriptions(ctx context.Context, gw *connection.Gateway, parent gateway.APIKeyParent) ([]gateway.Subscription, error) {
	if !parent.Kind.TakesSubscriptions() {
		return nil, nil
	}
	listed, err := gw.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: parent.APIName()})
	if parent.Kind == gateway.KindMCP && gateway.IsAPIMissing(err) {
		return nil, nil // The gateway is older than subscriptions to MCP proxies.
	}
	return listed, err
}

// Subscriptions returns the subscriptions of an artifact. It sends no request of its own if a burst's shared list
// proves that there is none.
func (f Finder) Subscriptions(ctx context.Context, parent gateway.APIKeyParent) ([]gateway.Subscription, error) {
	// Most gateways take no subscriptions to an Mcp, and need no list for it.
	if parent.Kind == gateway.KindRestAPI && f.allAreElsewhere(ctx, parent) {
		return nil, nil
	}
	return Subscriptions(ctx, f.Gateway, parent)
}

// allAreElsewhere reports whether each subscription of the shared list is known to be on another API. A subscription has
// only the internal ID of its API, which the API itself does not show.
func (f Finder) allAreElsewhere(ctx context.Context, parent gateway.APIKeyParent) bool {
	internalIDs, ok := f.Gateway.SubscribedAPIs(ctx, f.Read)
	for id := range internalIDs {
		// A spec may name its API by the internal ID, and SQL Server ignores case.
		handle := f.handleOf(ctx, id)
		if isUnknown := handle == "" || strings.EqualFold(handle, id); isUnknown || strings.EqualFold(handle, parent.Handle) {
			return false
		}
	}
	return ok
}

// handleOf returns the handle of the API with an internal ID, or "" if it is unknown.
func (f Finder) handleOf(ctx context.Context, internalID string) string {
	name := f.Gateway.APINameOf(internalID)
	if name == "" {
		// After a start, only status tells the APIs of the Subscriptions.
		l := &v1alpha1.SubscriptionList{}
		if err := f.Kube.List(ctx, l, client.MatchingFields{indexInternalID: internalIDKey(f.Endpoint, internalID)}, client.Limit(1)); err == nil && len(l.Items) > 0 {
			name = translate.APINameInStatus(&l.Items[0])
		}
	}
	return gateway.ParseAPIName(name).Handle
}
