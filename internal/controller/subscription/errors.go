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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	obs "github.com/crossplane-contrib/provider-apiplatform/internal/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

func isProblem(err error) bool {
	var p *rules.Problem
	return errors.As(err, &p)
}

// retryWithin limits the blocked back-off of a new problem.
func retryWithin(d time.Duration, p *rules.Problem) *rules.Problem {
	p.RetryWithin = d
	return p
}

// reportError sets the conditions Applied and Ready from the error of Observe, Create or Update,
// and returns the error for the runtime.
func (e *external) reportError(cr *v1alpha1.Subscription, err error, creating bool) error {
	var p *rules.Problem
	switch {
	case err == nil:
		return nil
	case errors.As(err, &p):
	case gateway.ReasonOf(err) != "":
		p = problemOf(err)
	case scheduling.IsRetryAfter(err):
		return err
	default:
		// Applied may describe an earlier problem, which is not this error's cause.
		conditions.Drop(&cr.Status.ConditionedStatus, v1alpha1.TypeApplied)
		return err
	}
	reported := *p
	reported.Creating, reported.Message = creating, e.withUnowned(cr, p.Message)
	switch {
	case p.Reason == v1alpha1.ReasonGatewayUnavailable, obs.IsShared(err):
		// Nothing was read of this subscription, so Ready keeps its value.
		conditions.Set(cr, conditions.Unknown(err))
		return err
	case meta.WasDeleted(cr):
		conditions.Set(cr, conditions.NotApplied(p.Reason, p.Message), xpv2.Deleting())
		return scheduling.Blocked(p)
	case scheduling.IsRetryAfter(err):
		// A revocation that waits for its plan has its own retry, in place of the blocked back-off.
		reported.SetConditions(cr)
		return err
	}
	return rules.Report(cr, &reported)
}

// problemOf translates a failed request into the reason and message of the condition Applied.
func problemOf(err error) *rules.Problem {
	switch reason, subject := gateway.ReasonOf(err), gateway.SubjectOf(err); {
	case reason == gateway.ReasonConflict:
		// The gateway's own message wrongly blames another subscription of the application.
		return rules.Problemf(v1alpha1.ReasonConflict, "the gateway refuses the token, because another subscription to the API has it; choose another token")
	case gateway.IsAPIMissing(err):
		return rules.Problemf(v1alpha1.ReasonAPIMissing, "%v; deploy the API, or correct spec.forProvider.apiId", err)
	case reason == gateway.ReasonMissingDependency && subject == gateway.SubjectPlan:
		return rules.Problemf(v1alpha1.ReasonPlanMissing, "%v; the plan must exist at the gateway, be ACTIVE, and be among the API's plans if the API lists any", err)
	case rejected(err), reason == gateway.ReasonInUse:
		return rules.Problemf(v1alpha1.ReasonRefused, "%v", err)
	}
	return rules.Problemf(v1alpha1.ReasonGatewayUnavailable, "%v", err)
}

// rejected reports whether the gateway definitely refused the content of a request.
func rejected(err error) bool {
	r := gateway.ReasonOf(err)
	return r == gateway.ReasonConflict || r == gateway.ReasonInvalid || r == gateway.ReasonMissingDependency || r == gateway.ReasonUnsafeID
}
