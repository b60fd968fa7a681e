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

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
)

// A gateway that starts with an image that lacks a policy's major version serves the routes without that
// policy, and refuses every update that names it. See collectAPIPolicies in
// https://github.com/wso2/api-platform/blob/main/gateway/gateway-controller/pkg/transform/restapi.go.

// A policyHolder is an observed artifact.
type policyHolder interface {
	Routed() gateway.Routed
	SkippedPolicies(refusal error) []string
}

// An undeployer is the desired state of an artifact.
type undeployer[D any] interface {
	UndeployWithoutPolicies() (D, bool)
}

// handleLostPolicy follows an update that was refused for a policy. It undeploys the artifact if the spec
// asks for that. It always returns an error, because the gateway still lacks the spec's policies.
func (e *external[M, O, D]) handleLostPolicy(ctx context.Context, mg M, s step[M, O, D], refusal error) error {
	artifact, ok := any(s.object).(policyHolder)
	if !ok || !artifact.Routed().Deployed {
		return refusal
	}
	switch undeployed, err := e.undeployWithoutPolicies(ctx, mg, s); {
	case undeployed:
		return refusal
	case err != nil && gateway.ReasonOf(err) != gateway.ReasonInvalid:
		// Reporting the refusal would delay the next try by the long back-off of an invalid spec.
		return err
	}
	skipped := artifact.SkippedPolicies(refusal)
	if len(skipped) == 0 {
		// The edit has added the policy, so the stored policies still run.
		return refusal
	}
	p := e.rejection(refusal)
	p.Message = fmt.Sprintf("the gateway serves the %s without %s, which its image lacks, so callers may pass unchecked; "+
		"name a policy version that the image has, or run an image that has this version; %s", e.def.Noun, strings.Join(skipped, " and "), p.Message)
	// The reason Unavailable would suggest that no call passes.
	p.ReadyReason = v1alpha1.ReasonPolicySkipped
	// The image can change without the provider noticing.
	p.RetryWithin = e.Options.PollInterval
	return p
}

// undeployWithoutPolicies opens nothing: an undeployed artifact has no routes, and deploying it sends the
// whole spec again.
func (e *external[M, O, D]) undeployWithoutPolicies(ctx context.Context, mg M, s step[M, O, D]) (undeployed bool, _ error) {
	desired, ok := any(s.desired.State).(undeployer[D])
	// A failed adoption must leave the object as its owner wrote it.
	if !ok || s.action != manage {
		return false, nil
	}
	body, ok := desired.UndeployWithoutPolicies()
	if !ok {
		return false, nil
	}
	updated, err := e.adapter.Update(ctx, mg, body, s.object)
	if err != nil {
		return false, err
	}
	e.Recorder.Event(mg, event.Normal(events.ReasonUpdated, fmt.Sprintf("Undeployed the %s without its policies, because the gateway refuses one of them", e.def.Noun)))
	e.adapter.SetAtProvider(mg, updated, e.provenance(s.observation, s.origin))
	return true, nil
}
