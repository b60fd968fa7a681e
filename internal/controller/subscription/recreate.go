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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// checkRecreate is the phase for an owned subscription that the gateway lacks. It returns no
// observation and no error if the subscription is to be recreated.
//
// keepToken postpones a requested rotation: this may be another gateway, and the connection Secret
// has the only copy of the token that the original gateway accepts.
func (e *external) checkRecreate(ctx context.Context, in spec.Inputs) (keepToken bool, o *observation, err error) {
	b, at := in.Baseline, e.Target
	if renamed := kubestore.CheckExternalName(b, e.CR); renamed != nil {
		if o, err := e.recoverNamed(ctx, in); o != nil || err != nil {
			return false, o, err
		}
		if !e.Gateway.Exclusive() || !e.mayHaveReplacement() {
			// Under Exclusive the edited name may choose a replacement, so observeTakeover checks it instead.
			return false, nil, renamed
		}
	}
	if !e.Policies.ShouldCreate() && !e.owners.ConfirmedByStatus(b) {
		return false, nil, owner.Unproven()
	}
	err = at.Identify(ctx, e.Gateway, b.GatewayID)
	if e.Found.Gone = describeGone(b, at); err != nil {
		return false, nil, err
	}
	if at.Changed(b) {
		return false, nil, e.refuseGateway(in, at.GatewayID)
	}
	kubestore.ReportMissing(e.CR, true)
	if e.Contests.RecreationPaused(e.Now()) {
		return false, nil, rules.Contested(conditions.RepeatedlyDeleted())
	}
	if !e.Policies.ShouldCreate() {
		if e.CR.Status.UnansweredWrite {
			e.Found.Gone += " after a write that got no response, so a router may still have its token"
		}
		// atProvider stays, so that a later recreate grants no more access than there was.
		return false, e.reportAbsent(v1alpha1.ReasonRefused, e.Found.Gone+", and this Subscription may not create it again; add Create to spec.managementPolicies, or delete this Subscription"), nil
	}
	return at.MayHaveChanged(b) && !e.Gateway.UpdatesToken(), nil, nil
}

func describeGone(b *record.Baseline, at gatewayidentity.Target) string {
	if former := at.Former(b); former != "" {
		return fmt.Sprintf("subscription %q may still work at the former gateway %s, but the provider config's gateway lacks it", b.ID, former)
	}
	return fmt.Sprintf("subscription %q was deleted on the gateway", b.ID)
}

// desiredForRecreate takes the immutable fields from the baseline, so that a recreate applies no refused edit. If the
// spec resolves to no API or another API, the recreate waits: the recorded handle may be another owner's by now.
func desiredForRecreate(cr *v1alpha1.Subscription, b *record.Baseline, resolved spec.Desired) spec.Desired {
	d := resolved.WithBaseline(b)
	d.APIProblem = resolved.APIProblem
	if resolved.APIProblem == nil && resolved.APIID != d.APIID {
		d.APIProblem = immutable(cr, spec.FieldAPIID, d.APIID, resolved.APIID)
	}
	return d
}
