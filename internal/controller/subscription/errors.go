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
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	obs "github.com/crossplane-contrib/provider-apiplatform/internal/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// reportError sets the conditions Applied and Ready from the error of Observe, Create or Update,
// and returns the error for the runtime.
func (e *external) reportError(cr *v1alpha1.Subscription, err error, creating bool) error {
	var p *rules.Problem
	switch {
	case err == nil:
		return nil
	case errors.As(err, &p):
	case gateway.ReasonOf(err) != "":
		p = remote.ProblemOf(err)
	case scheduling.IsRetryAfter(err):
		return err
	default:
		// Applied may describe an earlier problem, which is not this error's cause.
		conditions.Drop(&cr.Status.ConditionedStatus, v1alpha1.TypeApplied)
		return err
	}
	reported := *p
	reported.Creating, reported.Message = creating, e.owners.WithUnowned(cr, p.Message)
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

// reportAbsent reports a subscription that does not exist and may not be created.
func reportAbsent(cr *v1alpha1.Subscription, reason xpv2.ConditionReason, message string) *observation {
	conditions.Drop(&cr.Status.ConditionedStatus, v1alpha1.TypeDrifted, v1alpha1.TypeContested, v1alpha1.TypeTokenInForce)
	conditions.Set(cr, conditions.NotApplied(reason, message), xpv2.Unavailable().WithMessage(message))
	return &observation{}
}
