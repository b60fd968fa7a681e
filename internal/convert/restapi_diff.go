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

package convert

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// DiffRestAPI returns the first few paths in which an API differs from the desired one. It
// returns no values, because those can be secret. Listed says that the API was read from a
// list, which resolves $version in the context.
//
// The gateway's own changes are no difference: it fills in virtual hosts on a create, rewrites
// numbers in params and sorts keys. Nor is a default that is written out. The order of
// operations and policies matters, and the order of plans does not.
func DiffRestAPI(desired gateway.RestAPIWrite, observed *gateway.RestAPI, listed bool) ([]string, error) {
	desired = KeepArtifactID(desired, observed)
	w, err := tree(desired.Spec)
	if err != nil {
		return nil, err
	}
	spec := observed.Spec
	if desired.Spec.Vhosts == nil && neverUpdated(observed) && defaultVhosts(spec.Vhosts) {
		spec.Vhosts = nil
	}
	if listed && spec.Context == desired.Spec.ResolvedContext() {
		spec.Context = desired.Spec.Context
	}
	g, err := tree(spec)
	if err != nil {
		return nil, err
	}

	var paths []string
	diff(&paths, "spec", w, g)
	diff(&paths, "metadata.labels", texts(desired.Labels), texts(observed.Metadata.Labels))
	diff(&paths, "metadata.annotations", texts(desired.Annotations), texts(observed.Metadata.Annotations))
	// A create ignores spec.deploymentState, so the state in status is compared too.
	if s := observed.Status; s != nil && knownState(s.State) && s.State != cmp.Or(desired.Spec.DeploymentState, gateway.StateDeployed) {
		paths = append(paths, "spec.deploymentState")
	}
	return firstDifferences(paths), nil
}

func knownState(s string) bool { return s == gateway.StateDeployed || s == gateway.StateUndeployed }

// neverUpdated relies on every update moving updatedAt, even one that changes nothing.
func neverUpdated(a *gateway.RestAPI) bool {
	return a.Status != nil && a.Status.CreatedAt.Equal(a.Status.UpdatedAt)
}

// defaultVhosts reports whether these are the hosts that a create without hosts is given. If a
// gateway is configured with other defaults, one update removes them, and it still uses them.
func defaultVhosts(v *gateway.Vhosts) bool {
	return v != nil && v.Main == "*" && (v.Sandbox == "" || v.Sandbox == "sandbox-*")
}

// tree returns a spec as JSON, without the values that mean the same as an absent field.
func tree(s gateway.RestAPISpec) (any, error) {
	s.SubscriptionPlans = slices.Compact(slices.Sorted(slices.Values(s.SubscriptionPlans)))
	v, err := decode(s)
	return prune("", v), err
}

// prune removes empty and default values from typed fields.
func prune(key string, v any) any {
	switch v := v.(type) {
	case map[string]any:
		out := map[string]any{}
		for k, e := range v {
			if k == "params" {
				// The top level of params may be left out if it is empty. Below it
				// only the policy knows what an empty list means.
				if e = params(e); !empty(e) {
					out[k] = e
				}
				continue
			}
			if e = prune(k, e); !empty(e) {
				out[k] = e
			}
		}
		return out
	case []any:
		out := make([]any, 0, len(v))
		for _, e := range v {
			out = append(out, prune("", e))
		}
		return out
	case json.Number:
		return number(v)
	case string:
		if isDefault(key, v) {
			return ""
		}
		return v
	default:
		return v
	}
}

// isDefault reports whether a string field has its default value.
func isDefault(key, v string) bool {
	switch key {
	case "hostRewrite":
		return v == "auto"
	case "type":
		return v == "Exact"
	case "deploymentState":
		return v == gateway.StateDeployed
	default:
		return false
	}
}

// params normalises numbers, and drops null, which the gateway may drop too.
func params(v any) any {
	switch v := v.(type) {
	case map[string]any:
		out := map[string]any{}
		for k, e := range v {
			if e != nil {
				out[k] = params(e)
			}
		}
		return out
	case []any:
		out := make([]any, 0, len(v))
		for _, e := range v {
			out = append(out, params(e))
		}
		return out
	case json.Number:
		return number(v)
	default:
		return v
	}
}
