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

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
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
	if in.Desired.APIRefusal != nil {
		in.Desired.APIProblem = in.Desired.APIRefusal
		return in, nil //nolint:nilerr // The create reports the refusal.
	}
	moved := *in.Baseline
	moved.Fields = map[string]string{}
	maps.Copy(moved.Fields, in.Baseline.Fields)
	moved.Fields[spec.FieldAPIID] = is
	in.Baseline = &moved
	return in, nil
}
