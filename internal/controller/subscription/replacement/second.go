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

package replacement

import (
	"cmp"
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// ReadSecond reads the second subscription. It returns nil if there is none.
func (r *Replacer) ReadSecond(ctx context.Context, b *record.Baseline, urgent bool) (*gateway.Subscription, error) {
	state, opts := r.CR.Status.Replacement, r.Read
	if state == nil {
		return nil, nil
	}
	if opts.Second = true; urgent {
		ctx, opts = connection.ForRevocation(ctx), opts.Live()
	}
	s, err := r.Gateway.ObserveSubscription(ctx, opts, state.SecondID)
	switch {
	case gateway.IsAbsent(err) && state.SecondCreationStamp == nil && !r.APIWentSince(state.Since.Time):
		// No read has shown the subscription yet, so the 404 may be read lag.
		return nil, rules.AwaitFirstRead(state.Since.Time, r.Now())
	case gateway.IsAbsent(err):
		state.SecondStatus = gateway.SubscriptionInactive
		return nil, nil
	case err != nil:
		return nil, err
	}
	if fits, err := r.owners.FitsBaseline(ctx, b, s); err != nil || !fits {
		return nil, err
	}
	state.SecondCreationStamp, state.SecondStatus = conditions.Microseconds(s.CreatedAt), s.Status
	return s, nil
}

// statusForBoth returns the spec's status. If the spec sets none, or would grant access while the external-name
// is edited, it returns the owned subscription's status.
func statusForBoth(cr *v1alpha1.Subscription, in spec.Inputs, live *gateway.Subscription) string {
	if in.Desired.Status == "" || kubestore.CheckExternalName(in.Baseline, cr) != nil && !in.Desired.Revokes() {
		return live.Status
	}
	return in.Desired.Status
}

// statusForSecond returns the second subscription's desired status, usually that of the owned subscription. The two
// differ if only one token has leaked, or if the product refuses the old plan, which the second subscription
// keeps on a legacy gateway.
func (r *Replacer) statusForSecond(status string, second *gateway.Subscription, owned gateway.Subscription) string {
	if r.leaks.State().ClosesSecond {
		return spec.Suspended(status)
	}
	if r.leaks.State().ClosesOwned && second != nil {
		status = cmp.Or(r.leaks.State().Status, second.Status)
	}
	if r.leaks.State().Undecided && second != nil && status == gateway.SubscriptionActive {
		// Do not activate the second subscription yet: it may have been suspended for this leak.
		return second.Status
	}
	if status != gateway.SubscriptionActive || second == nil || second.SubscriptionPlanID == owned.SubscriptionPlanID {
		return status
	}
	switch refused, known := r.Veto.RefusesPlan(second.SubscriptionPlanID); {
	case !known:
		return second.Status
	case refused:
		return gateway.SubscriptionInactive
	}
	return status
}
