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
	"maps"

	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// followRenamedAPI returns the inputs to recreate a subscription with.
// A renamed RestApi has another handle, and the gateway has deleted the subscription with the old API. The
// Subscription then follows its reference, or its consumers could never use their token again.
func (e *external) followRenamedAPI(ctx context.Context, in spec.Inputs) (spec.Inputs, error) {
	p, was, is := e.CR.Spec.ForProvider, in.Baseline.Fields[spec.FieldAPIID], in.Desired.APIID
	// The result of a pending create can only be found on the recorded API.
	if p.APIID != nil || in.Desired.APIProblem != nil || is == was || e.records.PendingHere(in) {
		return in, nil //nolint:nilerr // The create reports an API that does not resolve.
	}
	if _, err := e.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: was}); !gateway.IsAPIMissing(err) {
		return in, err
	}
	if p.APIIDRef == nil && !ptr.Deref(p.APIIDSelector.MatchControllerRef, false) {
		in.Desired.APIProblem = rules.Problemf(v1alpha1.ReasonImmutableField, "the gateway no longer has API %q or its subscription, so calls with the token fail; "+
			"spec.forProvider.apiIdSelector now leads to API %q, which may be somebody else's; "+
			"if the API was renamed, replace the selector by apiIdRef with the new RestApi's name, which keeps the token; otherwise bring the former API back, or delete this Subscription", was, is).Final()
		return in, nil
	}
	moved := *in.Baseline
	moved.Fields = map[string]string{}
	maps.Copy(moved.Fields, in.Baseline.Fields)
	moved.Fields[spec.FieldAPIID] = is
	in.Baseline = &moved
	return in, nil
}
