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
	"fmt"
	"net/http"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// ProblemOf translates a failed request into the reason and message of the condition Applied.
func (e *Env) ProblemOf(err error) *rules.Problem {
	reader := remedy.ReaderOf(e.CR)
	switch failure := gateway.AsError(err); {
	case failure == nil:
	case failure.Reason == gateway.ReasonConflict:
		// The gateway's own message wrongly blames another subscription of the application.
		return rules.Problemf(v1alpha1.ReasonConflict, "the gateway refuses the token, because another subscription to the API has it; choose another token")
	case gateway.IsAPIMissing(err):
		return rules.Problemf(v1alpha1.ReasonAPIMissing, "%v; %s", err, reader.APIMissing())
	case gateway.IsPlanNotOffered(err):
		return rules.Problemf(v1alpha1.ReasonPlanMissing, "%s; %s", failure.Refusal("plan"), reader.PlanNotOffered(e.describeAPI()))
	case failure.Reason == gateway.ReasonMissingDependency && failure.Subject == gateway.SubjectPlan:
		return rules.Problemf(v1alpha1.ReasonPlanMissing, "%s; %s", failure.Refusal("plan"), reader.PlanClosed())
	case Rejected(err), failure.Reason == gateway.ReasonInUse:
		return rules.Problemf(v1alpha1.ReasonRefused, "%v", remedy.Complete(err))
	}
	return rules.Problemf(v1alpha1.ReasonGatewayUnavailable, "%v", remedy.Complete(err))
}

// describeAPI names the API's resource as the spec does. One of another namespace is known only by its handle.
func (e *Env) describeAPI() string {
	switch p, kind := e.CR.Spec.ForProvider, translate.APIKindOf(e.CR); {
	case p.APIID != nil:
		return fmt.Sprintf("the %s that manages the API %q", kind, *p.APIID)
	case p.APIIDRef != nil:
		return fmt.Sprintf("%s %q", kind, p.APIIDRef.Name)
	default:
		return fmt.Sprintf("the %s that spec.forProvider.apiIdSelector selects", kind)
	}
}

// retryAfterLegacyAnswer is short, because the end of an overlap may have left the published token without a subscription.
const retryAfterLegacyAnswer = 100 * time.Millisecond

// CheckInPlace takes the result of an update that only an in-place gateway carries out. It turns the 200 of a legacy
// gateway into an error. That answer has shown the generation, so the retry replaces the subscription, if its policy allows that.
func CheckInPlace(answer *gateway.Subscription, err error) error {
	if err != nil || answer.FromInPlace() {
		return err
	}
	return scheduling.RetryAfter(rules.Problemf(v1alpha1.ReasonLegacyGateway, "a gateway before 2026.10.0 has answered an update of subscription %q, and cannot change its token or plan; "+
		"the provider retries; if this lasts, check that all replicas of the gateway have the same version", answer.ID), retryAfterLegacyAnswer)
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
