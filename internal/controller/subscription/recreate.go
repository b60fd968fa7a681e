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
	"context"
	"fmt"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/records"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// checkRecreate is the phase for an owned subscription that the gateway lacks. It returns no
// observation and no error if the subscription is to be recreated.
//
// keepToken postpones a requested rotation: this may be another gateway, and the connection Secret
// has the only copy of the token that the original gateway accepts.
func (e *external) checkRecreate(ctx context.Context, cr *v1alpha1.Subscription, in spec.Inputs) (keepToken bool, o *observation, err error) {
	b, at := in.Baseline, e.Target
	if renamed := records.CheckExternalName(b, cr); renamed != nil {
		if o, err := e.recoverNamed(ctx, cr, in); o != nil || err != nil {
			return false, o, err
		}
		if !e.Gateway.Exclusive() || !e.mayHaveSuccessor(cr) {
			// Otherwise the name may choose a successor, which the takeover checks.
			return false, nil, renamed
		}
	}
	if !e.Policies.ShouldCreate() && !e.owners.ConfirmedByStatus(cr, b) {
		return false, nil, owner.Unproven()
	}
	deleted := fmt.Sprintf("subscription %q was deleted on the gateway", b.ID)
	conditions.Set(cr, token.Unsure(deleted))
	if cr.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue {
		// A failed request or a wait on the way to the create leaves Ready as it is.
		conditions.Set(cr, xpv2.Unavailable().WithMessage(deleted))
	}
	if err := at.Identify(ctx, e.Gateway, b.GatewayID); err != nil {
		return false, nil, err
	}
	if at.Changed(b) {
		return false, nil, e.refuseGateway(cr, in, at.GatewayID)
	}
	if e.contests.RecreationPaused(cr.GetUID(), e.Now()) {
		return false, nil, rules.Contested(conditions.RepeatedlyDeleted())
	}
	if !e.Policies.ShouldCreate() {
		// atProvider stays, so that a later recreate grants no more access than there was.
		return false, reportAbsent(cr, v1alpha1.ReasonRefused, fmt.Sprintf("subscription %q was deleted on the gateway, and this Subscription may not create it again; add Create to spec.managementPolicies, or delete this Subscription", b.ID)), nil
	}
	return at.MayHaveChanged(b) && !e.InPlace(), nil, nil
}

// desiredForRecreate has the recorded immutable fields, not an edit that would have been refused.
// It waits while the spec resolves to no API or another: the recorded handle may name another owner's API.
func desiredForRecreate(b *record.Baseline, resolved spec.Desired) spec.Desired {
	d := resolved.WithBaseline(b)
	d.APIProblem = resolved.APIProblem
	if resolved.APIProblem == nil && resolved.APIID != d.APIID {
		d.APIProblem = immutable(spec.FieldAPIID, d.APIID, resolved.APIID)
	}
	return d
}
