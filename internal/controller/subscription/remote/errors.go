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

package remote

import (
	"net/http"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// ProblemOf translates a failed request into the reason and message of the condition Applied.
func ProblemOf(err error) *rules.Problem {
	switch reason, subject := gateway.ReasonOf(err), gateway.SubjectOf(err); {
	case reason == gateway.ReasonConflict:
		// The gateway's own message wrongly blames another subscription of the application.
		return rules.Problemf(v1alpha1.ReasonConflict, "the gateway refuses the token, because another subscription to the API has it; choose another token")
	case gateway.IsAPIMissing(err):
		return rules.Problemf(v1alpha1.ReasonAPIMissing, "%v; deploy the API, or correct the API in spec.forProvider", err)
	case reason == gateway.ReasonMissingDependency && subject == gateway.SubjectPlan:
		return rules.Problemf(v1alpha1.ReasonPlanMissing, "%v; the plan must exist at the gateway, be ACTIVE, and be among the API's plans if the API lists any", err)
	case Rejected(err), reason == gateway.ReasonInUse:
		return rules.Problemf(v1alpha1.ReasonRefused, "%v", err)
	}
	return rules.Problemf(v1alpha1.ReasonGatewayUnavailable, "%v", err)
}

// Rejected reports whether the gateway definitely refused the content of a request.
func Rejected(err error) bool {
	r := gateway.ReasonOf(err)
	return r == gateway.ReasonConflict || r == gateway.ReasonInvalid || r == gateway.ReasonMissingDependency || r == gateway.ReasonUnsafeID
}

// IsInternalError reports whether the gateway answered 500.
func IsInternalError(err error) bool {
	failure := gateway.AsError(err)
	return failure != nil && failure.HTTPStatus == http.StatusInternalServerError
}

// IsProblem reports whether an error has a reason for the condition Applied.
func IsProblem(err error) bool {
	var p *rules.Problem
	return errors.As(err, &p)
}
