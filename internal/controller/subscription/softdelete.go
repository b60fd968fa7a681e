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

package subscription

import (
	"context"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The gateway never returns a token, so nobody can create a subscription again whose token the provider has never had.
// A deleted Subscription suspends such a subscription and leaves it. An import keeps the status that it finds, so the
// same manifest takes the subscription back, and needs no record of the soft delete.

// statusToLeave returns the status with which the owned subscription stays at the gateway, or "" if it is to be deleted.
func (e *external) statusToLeave(ctx context.Context, in spec.Inputs, live *gateway.Subscription) string {
	if !withdrawal.LeavesSubscription(e.CR) || e.apiDeletesCredentials(ctx, remote.APIParent(in.Baseline.Fields[spec.FieldAPIID])) {
		return ""
	}
	if spec.Withdrawn(e.CR) == gateway.SubscriptionRevoked {
		return gateway.SubscriptionRevoked
	}
	return spec.Suspended(live.Status)
}

// apiDeletesCredentials reports whether the resource that owns an API has the annotation delete-credentials.
func (e *external) apiDeletesCredentials(ctx context.Context, api gateway.APIKeyParent) bool {
	var list resource.ManagedList = &v1alpha1.McpList{}
	options := []client.ListOption{client.UnsafeDisableDeepCopy}
	if api.Kind == gateway.KindRestAPI {
		list, options = &v1alpha1.RestApiList{}, append(options, kubestore.WithHandle(api.Handle))
	}
	// The cache fails only while the provider stops, and a subscription that stays can still be deleted.
	return e.Kube.List(ctx, list, options...) == nil && slices.ContainsFunc(list.GetItems(), func(o resource.Managed) bool {
		mg, ok := o.(v1alpha1.Managed)
		if !ok || !withdrawal.DeletesCredentials(mg) {
			return false
		}
		status := mg.CommonStatus()
		return *status.Deployed && status.ID == api.Handle && e.DeployedHere(status.Endpoint)
	})
}

// softDelete sends the status even if a read shows it, because only the response proves that access has ended.
func (e *external) softDelete(ctx context.Context, d deletion) error {
	if _, err := e.updater.Put(ctx, d.id, gateway.SubscriptionUpdate{Status: d.leavesAs}); err != nil {
		return err
	}
	e.Recorder.Event(e.CR, event.Warning("SoftDeleted", fmt.Errorf("subscription %q is %s and stays at the gateway, because the provider has never had its token; %s",
		d.id, d.leavesAs, remedy.LeftSubscription(d.id))))
	return nil
}
