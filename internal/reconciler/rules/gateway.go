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

package rules

import (
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// GatewayChanged is the problem of a resource whose object is absent from a gateway that
// gatewayidentity.Target.Changed reports.
func GatewayChanged(noun string) *Problem {
	return Problemf(v1alpha1.ReasonGatewayChanged, "the provider config now leads to another gateway, which does not have this %[1]s; "+
		"restore the endpoint, or set the provider config's annotation apiplatform.crossplane.io/accept-gateway to the new endpoint to have the %[1]s created there; "+
		"the old gateway then keeps its %[1]s, even if this object is deleted", noun)
}

// Refused is the problem of a write whose content the gateway has rejected. The noun is one such as "API" or "plan".
func Refused(failure *gateway.Error, noun string) *Problem {
	return &Problem{Reason: v1alpha1.ReasonRefused, Message: remedy.Or(failure.Refusal(noun), failure.Remedy())}
}

// ReadFailed is Unavailable, except for a gateway that lacks the kind. Nothing announces an upgrade,
// so that problem is checked at every poll.
func ReadFailed(ctx context.Context, err error) error {
	if !gateway.LacksKind(err) {
		return Unavailable(err)
	}
	scheduling.KeepPolling(ctx)
	return &Problem{Reason: v1alpha1.ReasonKindUnsupported, Message: gateway.AsError(err).Why()}
}
