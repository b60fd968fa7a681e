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

package apikey

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// The functions in this file name the ApiKey behind a conflict, if it is in the same namespace. Otherwise
// they return "".

func (e *external) nameHolder(id gateway.APIKeyID, keys []gateway.APIKey) string {
	for _, k := range keys {
		if name := e.Neighbour(recordOf(k).Owner); name != "" && name != e.cr.Name && id.Covers(k.Name) {
			return fmt.Sprintf(" (it is from ApiKey %q in the same namespace)", name)
		}
		if cluster := e.OtherCluster(recordOf(k).Owner); cluster != "" && id.Covers(k.Name) {
			return fmt.Sprintf(" (it is from the cluster %.80q, and only a provider with that --cluster-id can manage it)", cluster)
		}
	}
	return ""
}

func (e *external) valueHolder(ctx context.Context) string {
	ref, readers := e.cr.Spec.ForProvider.APIKeySecretRef, &v1alpha1.ApiKeyList{}
	// The name only improves the message, so a failed list does not matter.
	if ref == nil || e.Kube.List(ctx, readers, client.MatchingFields{scheduling.IndexSecret: e.cr.Namespace + "/" + ref.Name}) != nil {
		return ""
	}
	var holders []string
	for _, o := range readers.Items {
		if at := o.Status.AtProvider; sameSource(e.cr, &o) && o.UID != e.cr.UID && at.CreationStamp != nil && at.Endpoint == e.Target.Endpoint {
			holders = append(holders, o.Name)
		}
	}
	if len(holders) == 0 {
		return ""
	}
	return fmt.Sprintf(". ApiKey %q in the same namespace reads that Secret too, and each key needs its own", slices.Min(holders))
}
