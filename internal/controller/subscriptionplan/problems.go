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

package subscriptionplan

import (
	"context"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Assess reports a removed limit that the gateway cannot clear, and notes limits that the spec
// does not set or the gateway does not enforce.
func (a adapter) Assess(ctx context.Context, mg *v1alpha1.SubscriptionPlan, d desired, observed *gateway.SubscriptionPlan) (string, *rules.Problem) {
	var notes []string
	if fields := translate.UnspecifiedLimits(d.spec, observed); len(fields) > 0 {
		notes = append(notes, fmt.Sprintf("the gateway has %s, which the spec does not set", translate.DescribeLimits(fields, observed)))
	}
	switch t := observed.ExpiryTime; {
	case t == nil:
	case a.Options.Clock.Now().Before(*t):
		scheduling.ReconcileAt(ctx, *t)
	default:
		notes = append(notes, fmt.Sprintf("the expiryTime %s has passed and is not enforced: the gateway only stores it; set status to INACTIVE to keep new subscriptions out, and suspend or revoke the existing ones", t.UTC().Format(time.RFC3339)))
	}
	if note := d.diff(observed).Note; note != "" {
		notes = append(notes, note)
	}
	if note := rules.NoteUnknown(observed.Unknown); note != "" {
		notes = append(notes, note)
	}
	return strings.Join(notes, "; "), limitsKept(mg, observed)
}

// limitsKept returns a problem if a plan still has a limit or an expiry time that was removed from the spec.
func limitsKept(mg *v1alpha1.SubscriptionPlan, at *gateway.SubscriptionPlan) *rules.Problem {
	fields := translate.RemovedLimits(mg.Status.ClearOnRemoval, mg.Spec.ForProvider, at)
	if len(fields) == 0 {
		return nil
	}
	return rules.Problemf(v1alpha1.ReasonLegacyGateway,
		"spec.forProvider has no %s any more, but this gateway cannot clear a plan's limit or expiry time and still has %s; set a value again, or create another plan",
		strings.Join(fields, " and "), translate.DescribeLimits(fields, at))
}

// Diagnose recognises two errors that the gateway reports like any database failure: a rename to a name
// that is taken, and a throttleLimitCount that does not fit into a 32-bit column.
func (a adapter) Diagnose(ctx context.Context, mg *v1alpha1.SubscriptionPlan, observed *gateway.SubscriptionPlan, err error) *rules.Problem {
	spec := mg.Spec.ForProvider
	if gateway.IsConflict(err) && observed != nil && observed.PlanName != spec.PlanName {
		if taken, err := a.anyPlan(ctx, func(p gateway.SubscriptionPlan) bool { return p.PlanName == spec.PlanName && p.ID != observed.ID }); err == nil && taken {
			return a.nameTaken(ctx, mg)
		}
	}
	if f := gateway.AsError(err); overflows(spec.ThrottleLimitCount) && f != nil && f.Envelope && f.HTTPStatus == http.StatusInternalServerError {
		// Blame the limit only if the list succeeds, so the database is up, and no plan has such a large
		// limit, so the column may be too narrow.
		if fits, err := a.anyPlan(ctx, func(p gateway.SubscriptionPlan) bool { return overflows(p.ThrottleLimitCount) }); err == nil && !fits {
			return rules.Problemf(v1alpha1.ReasonRefused,
				"spec.forProvider.throttleLimitCount is %d, and the gateway fails to store it; on Postgres and SQL Server it can be at most %d, so lower it or choose a shorter throttleLimitUnit",
				*spec.ThrottleLimitCount, math.MaxInt32)
		}
	}
	return nil
}

func overflows(limit *int64) bool { return limit != nil && *limit > math.MaxInt32 }

// nameTaken is the problem of a rename to the name of another plan.
func (a adapter) nameTaken(ctx context.Context, mg *v1alpha1.SubscriptionPlan) *rules.Problem {
	name, holder := mg.Spec.ForProvider.PlanName, ""
	scheduling.Await(ctx, a.Gateway.Taken("plan "+name, func(ctx context.Context) (bool, error) {
		return a.anyPlan(ctx, func(p gateway.SubscriptionPlan) bool { return p.PlanName == name })
	}))
	// A holder in another namespace may be another tenant. The name only improves the message, so a failed list does not matter.
	neighbours := &v1alpha1.SubscriptionPlanList{}
	_ = a.Kube.List(ctx, neighbours, client.InNamespace(mg.GetNamespace()))
	for _, p := range neighbours.Items {
		if at := p.Status.AtProvider; p.Status.Deployed && at.PlanName == name && at.Endpoint == a.Target.Endpoint {
			holder = fmt.Sprintf(", owned by SubscriptionPlan %q in the same namespace", p.GetName())
		}
	}
	return rules.Problemf(v1alpha1.ReasonConflict, "the gateway has another plan with the name %q%s; choose another spec.forProvider.planName", name, holder)
}

func (a adapter) anyPlan(ctx context.Context, matches func(gateway.SubscriptionPlan) bool) (bool, error) {
	listed, err := a.Gateway.ListSubscriptionPlans(ctx)
	return slices.ContainsFunc(listed, matches), err
}
