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
	"net/http"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// RestAPI returns the body for a spec. Plans are the names of all its plans, with references
// resolved, and owner is the value of the owner annotation, if any.
func RestAPI(handle string, p v1alpha1.RestApiParameters, plans []string, owner string) (gateway.RestAPIWrite, error) {
	out, err := artifact[gateway.RestAPISpec](handle, p, p.Labels, p.Annotations, owner)
	out.Spec.SubscriptionPlans = slices.Clone(plans)
	out.Spec.Vhosts = withoutDefaults(out.Spec.Vhosts)
	return out, err
}

const subscriptionPolicy = routing.PolicySubscription

// ChecksSubscriptions reports whether every operation of an API has the policy
// subscription-validation, without which the gateway checks neither tokens nor limits, and whether
// every operation has it without an execution condition.
func ChecksSubscriptions(s gateway.AnySpec) (everyOperation, everyCall bool) {
	everyCall = true
	for _, o := range s.Served() {
		g := subscriptionGuardOf(o)
		if len(g) == 0 {
			return false, false
		}
		everyCall = everyCall && g.ChecksAll()
	}
	return true, everyCall
}

// maxPublicOperations is how many a message can name. More look like a forgotten policy.
const maxPublicOperations = 10

// PublicOperations names the operations that need no subscription, if that looks intended: they are few, and
// each of the API's other operations needs a subscription for every call.
func PublicOperations(spec gateway.AnySpec) (names []string) {
	s, _ := spec.(gateway.RestAPISpec) // The operations of an MCP proxy all have the same policies.
	for _, o := range s.Served() {
		switch g := subscriptionGuardOf(o); {
		case g.ChecksAll():
		case len(g) > 0, o.Path == "/*" && o.Method != http.MethodOptions:
			// A condition or a catch-all route can let in any call.
			return nil
		default:
			names = append(names, o.Method+" "+o.Path)
		}
	}
	if len(names) == 0 || len(names) == len(s.Operations) || len(names) > maxPublicOperations || slices.ContainsFunc(routing.Within(s).Bypassed(), routing.Detour.AlwaysCounts) {
		return nil
	}
	return names
}

func subscriptionGuardOf(o gateway.ServedOperation) routing.Guard {
	o.Policies = slices.DeleteFunc(slices.Clone(o.Policies), func(p gateway.Policy) bool { return p.Name != subscriptionPolicy })
	return routing.GuardOf(o)
}

// gatewayDefault stands for the gateway's default host.
const gatewayDefault = "_gateway_default_"

// withoutDefaults leaves out the virtual hosts that ask for the default, which means the same.
// The gateway resolves the placeholder on create only: an update would store it as a host name.
func withoutDefaults(v *gateway.Vhosts) *gateway.Vhosts {
	if v == nil {
		return nil
	}
	out := *v
	if out.Main == gatewayDefault {
		out.Main = ""
	}
	if out.Sandbox == gatewayDefault {
		out.Sandbox = ""
	}
	if out == (gateway.Vhosts{}) {
		return nil
	}
	return &out
}
