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

package owner

import (
	"cmp"
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// DescribeHolder names the Subscription that has this resource's ID or token, or returns "". It looks only in the
// same namespace, because any other holder may be another tenant. It only improves a message, so failed lists
// do not matter.
func (j *Judge) DescribeHolder(ctx context.Context) string {
	p := j.CR.Spec.ForProvider
	id := cmp.Or(identifyOwned(j.CR).ID, spec.Value(p.ExternalRefID), meta.GetExternalName(j.CR))
	if name := j.neighbour(ctx, IndexID, id, func(o *v1alpha1.Subscription) bool { return o.Status.AtProvider.ID == id }); name != "" {
		return fmt.Sprintf("Subscription %q in the same namespace owns the subscription %q", name, id)
	}

	api := translate.APINameInStatus(j.CR)
	if a, _ := record.ReadAttempt(j.CR); a != nil {
		api = cmp.Or(api, a.APIID)
	}
	secret, key := spec.TokenSource(j.CR)
	sharesToken := func(o *v1alpha1.Subscription) bool {
		theirSecret, theirKey := spec.TokenSource(o)
		return theirSecret == secret && theirKey == key && translate.APINameInStatus(o) == api
	}
	if name := j.neighbour(ctx, scheduling.IndexSecret, j.CR.GetNamespace()+"/"+secret, sharesToken); name != "" {
		return fmt.Sprintf("Subscription %q in the same namespace also uses the token in Secret %q for this API", name, secret)
	}
	return ""
}

// neighbour returns the first name of the matching Subscriptions that own a subscription at this gateway, or "".
func (j *Judge) neighbour(ctx context.Context, index, key string, matches func(*v1alpha1.Subscription) bool) (name string) {
	others, _ := j.others(ctx, index, key)
	for i := range others {
		o := &others[i]
		ownsHere := o.Status.Deployed && o.Status.AtProvider.Endpoint == j.Target.Endpoint
		if o.GetNamespace() == j.CR.GetNamespace() && ownsHere && matches(o) && (name == "" || o.GetName() < name) {
			name = o.GetName()
		}
	}
	return name
}
