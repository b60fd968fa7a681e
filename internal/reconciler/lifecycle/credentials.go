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

package lifecycle

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/irreplaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// checkCredentials returns an error while the deletion of an artifact would destroy a subscription or key that
// nobody can create again. Otherwise it may return a warning to record before the deletion.
func (e *external[M, O, D]) checkCredentials(ctx context.Context, mg M, handle string) (*event.Event, error) {
	parent := gateway.APIKeyParent{Kind: gateway.Kind(e.def.GroupVersionKind.Kind), Handle: handle}
	switch consents := withdrawal.DeletesCredentials(mg); {
	case !parent.Kind.HasKeys(), consents && parent.Kind != gateway.KindRestAPI:
		return nil, nil
	case consents:
		// The list only serves the warning, so its failure must not block the deletion.
		listed, _ := e.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: handle})
		return warnOfSubscriptions(listed), nil
	}
	all, lost, err := irreplaceable.Finder{Kube: e.Kube, Cache: e.Cache, Gateway: e.Gateway, Endpoint: e.Target.Endpoint}.Find(ctx, parent)
	wayOut := remedy.IrreplaceableCredentials(parent.Kind, mg, handle)
	switch {
	case err != nil:
		return nil, Offline(fmt.Errorf("the %s's deletion waits until the provider knows whether it would destroy tokens or keys that nobody can create again: %w; %s", e.def.Noun, err, wayOut))
	case lost.IsEmpty():
		return warnOfSubscriptions(all.Subscriptions), nil
	}
	// Poll, because no watch event reports the deletion of a subscription or key that has no managed resource.
	return nil, scheduling.RetryAfter(Offline(fmt.Errorf("the %s's deletion waits, because it would destroy %s that nobody can create again; %s", e.def.Noun, lost, wayOut)), e.Options.PollInterval)
}

func warnOfSubscriptions(listed []gateway.Subscription) *event.Event {
	if len(listed) == 0 {
		return nil
	}
	return new(event.Warning("DeletesSubscriptions",
		fmt.Errorf("the gateway deletes %s, and the API's keys, together with the API", conditions.Count(len(listed), "subscription"))))
}

// takeOffline undeploys the artifact of a resource whose deletion waits. The deletion would have ended the calls and
// erased all fields, so this needs neither the management policy Update nor spec.unknownFields.
func (e *external[M, O, D]) takeOffline(ctx context.Context, mg M) error {
	w, ok := e.adapter.(Withdrawer[M, O])
	ours, isOurs := any(mg).(v1alpha1.Managed)
	// A read does not prove an undeploy: see UndeployIsUnanswered.
	if !ok || !isOurs || ours.CommonStatus().Undeployed && !isDeployed(e.seen.object) {
		return nil
	}
	// The update replaces the whole object, and a successor may have taken it since the last read.
	o, err := e.observeOwn(ctx, mg, e.seen, e.Read.Live())
	if err != nil || o.action != manage || o.object == nil {
		return err
	}
	if *e.def.Status(mg).Deployed = true; isDeployed(o.object) {
		e.adapter.SetAtProvider(mg, o.object, e.provenance(o, e.scheme.origin(mg, o.attempt)))
	}
	return e.sendWithdrawal(ctx, mg, o, w.Undeploy(o.object))
}

func isDeployed[O any](object *O) bool {
	artifact, ok := any(object).(interface{ Routed() gateway.Routed })
	return ok && object != nil && artifact.Routed().Deployed
}
