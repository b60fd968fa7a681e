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
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A gateway that starts with an image that lacks a policy's major version serves the routes without that
// policy, and refuses every update that names it. See collectAPIPolicies in
// https://github.com/wso2/api-platform/blob/main/gateway/gateway-controller/pkg/transform/restapi.go.

// A policyHolder is an observed artifact.
type policyHolder interface {
	SkippedPolicies(refusal error) []string
}

// explainLostPolicy adds a warning to the refusal of an update, if that shows that the gateway skips a policy.
func (e *external[M, O, D]) explainLostPolicy(ctx context.Context, mg M, s step[M, O, D], refusal error) error {
	artifact, ok := any(s.object).(policyHolder)
	if !ok || gateway.ReasonOf(refusal) != gateway.ReasonInvalid {
		return refusal
	}
	if s.action == manage && isUndeployPending(mg) {
		// Withdraw follows, and either ends all calls or reports that they may still pass.
		return refusal
	}
	skipped := artifact.SkippedPolicies(refusal)
	if len(skipped) == 0 {
		// The refusal is about the edit, so the stored policies still run.
		return refusal
	}
	p := e.rejection(refusal)
	p.Message = fmt.Sprintf("the gateway serves the %s without %s, which its image lacks, so callers may pass unchecked; %s",
		e.def.Noun, strings.Join(skipped, " and "), p.Message)
	// The reason Unavailable would suggest that no call passes.
	p.ReadyReason = v1alpha1.ReasonPolicySkipped
	// The image can change without the provider noticing.
	scheduling.RetryAtEachPoll(ctx)
	return p
}
