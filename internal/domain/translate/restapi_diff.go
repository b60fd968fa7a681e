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

package translate

import (
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// DiffRestAPI is DiffArtifact for an API. Listed says that the API was read from a list, which
// resolves $version in the context. The virtual hosts that a create fills in are no difference, nor
// is the order of plans.
func DiffRestAPI(desired gateway.RestAPIWrite, observed *gateway.RestAPI, listed bool) ([]string, error) {
	return FirstDifferences(RestAPIChanges(desired, observed, listed))
}

// RestAPIChanges returns all differences of DiffRestAPI, with their values.
func RestAPIChanges(desired gateway.RestAPIWrite, observed *gateway.RestAPI, listed bool) ([]Change, error) {
	api := *observed
	if desired.Spec.Vhosts == nil && neverUpdated(observed) && defaultVhosts(api.Spec.Vhosts) {
		api.Spec.Vhosts = nil
	}
	if listed && api.Spec.Context == desired.Spec.ResolvedContext() {
		api.Spec.Context = desired.Spec.Context
	}
	for _, s := range []*gateway.RestAPISpec{&desired.Spec, &api.Spec} {
		s.SubscriptionPlans = slices.Compact(slices.Sorted(slices.Values(s.SubscriptionPlans)))
	}
	return ArtifactChanges(desired, &api)
}

// neverUpdated relies on every update moving updatedAt, even one that changes nothing.
func neverUpdated(a *gateway.RestAPI) bool {
	return a.Status != nil && a.Status.CreatedAt.Equal(a.Status.UpdatedAt)
}

// defaultVhosts reports whether these are the hosts that a create without hosts is given. If a
// gateway is configured with other defaults, one update removes them, and it still uses them.
func defaultVhosts(v *gateway.Vhosts) bool {
	return v != nil && v.Main == "*" && (v.Sandbox == "" || v.Sandbox == "sandbox-*")
}
