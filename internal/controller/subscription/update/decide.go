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

package update

import (
	"cmp"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// updateFacts describe an owned subscription that exists.
type updateFacts struct {
	Desired  spec.Desired
	Observed gateway.Subscription

	// Renamed is set if the external-name was changed, and Immutable if an immutable field was.
	Renamed, Immutable *rules.Problem

	Token           token.State
	TokenProblem    *rules.Problem
	HoldsResumption bool

	// Refusal is set if plan or token needs a replacement, which is refused.
	Refusal *rules.Problem

	// Accepted is the updatedAt that was last accepted, or zero.
	Accepted time.Time

	PlanPendingFor time.Duration
	// Urgent is true if a leak, an expiry or a product ends access. Only a revocation can come in the same commit as a plan.
	Urgent bool

	// ResentRecently is true if a full update followed an external write within flapping.Pause, and no
	// update by the provider explains a new updatedAt.
	ResentRecently bool

	// KeepsBeingUndone is true if the same update was undone several times in a row.
	KeepsBeingUndone bool

	// SentAlready is true if a gateway that updates only the status has ignored this plan and token before.
	UpdatesOnlyStatus, SentAlready bool
	// AllowToken is the advice for a new token on such a gateway, or "" if none is needed.
	AllowToken string
}

// An action is the request that Update sends.
type action int

const (
	actionNone action = iota
	actionFull
	actionStatus
)

// A decision says which request an owned subscription gets.
type decision struct {
	Action action

	// Problem names the part of the spec that this update cannot apply. Waiting is true if the
	// problem passes by itself.
	Problem *rules.Problem
	Waiting bool

	// ExternalWrite is true if updatedAt shows another client's update. Contested is true if updates are paused,
	// because another client keeps writing or keeps undoing them.
	ExternalWrite, Contested bool
}

// planPatience is how long a revocation waits for a pending plan, so that one request has both.
const planPatience = 2 * time.Second

// decideUpdate decides which request to send. A problem that blocks plan and token never blocks
// a withdrawal: access is revoked first, and the problem is reported afterwards.
func decideUpdate(f updateFacts) decision {
	d := f.Desired
	fields := spec.Differs(d, f.Observed)
	statusDiffers := slices.Contains(fields, spec.FieldStatus)
	tokenDiffers := f.Token == token.Changed || f.Token == token.Unknown && !f.UpdatesOnlyStatus
	planDiffers := spec.DiffersBeyondStatus(d, &f.Observed)
	restDiffers := tokenDiffers || planDiffers
	anyDiffers := statusDiffers || restDiffers
	revokes := statusDiffers && d.Revokes()
	externalWrite := verdict.HistoryOf(f.Accepted, &f.Observed, f.UpdatesOnlyStatus).Changed()
	statusOnly := func(p *rules.Problem) decision {
		if statusDiffers && !f.HoldsResumption {
			return decision{Action: actionStatus, Problem: p}
		}
		return decision{Problem: p}
	}

	switch blocker := f.blocker(); {
	case f.Renamed != nil && !d.Revokes():
		// While it is unclear which subscription is meant, access is revoked but not granted.
		return decision{Problem: f.Renamed}
	case blocker != nil:
		return statusOnly(blocker)
	case d.Plan.Pending && d.Revokes() && (f.Urgent || f.PlanPendingFor >= planPatience):
		return statusOnly(d.Plan.Problem)
	case d.Plan.Pending:
		return decision{Problem: d.Plan.Problem, Waiting: true}
	case f.UpdatesOnlyStatus && restDiffers && f.SentAlready:
		return statusOnly(legacyProblem(planDiffers, f.Token, f.AllowToken))
	case f.UpdatesOnlyStatus && restDiffers:
		return decision{Action: actionFull}
	case f.UpdatesOnlyStatus && f.HoldsResumption:
		// The token is not the published one, and the status waits for it. So an update would change nothing.
		return decision{Problem: heldResumptionProblem(f.AllowToken)}
	case anyDiffers && f.KeepsBeingUndone && !revokes:
		return decision{Contested: true, Problem: rules.Problemf(v1alpha1.ReasonRefused,
			"the gateway or another client keeps undoing updates, so they are sent at most every ten minutes: %s; stop that client, or change the spec to match", spec.DescribeDifferences(d, f.Observed, fields))}
	case anyDiffers:
		return decision{Action: actionFull}
	case externalWrite && f.ResentRecently:
		return decision{ExternalWrite: true, Contested: true}
	case externalWrite:
		return decision{Action: actionFull, ExternalWrite: true}
	}
	return decision{}
}

// blocker returns the problem that keeps plan and token from being sent, or nil.
func (f updateFacts) blocker() *rules.Problem {
	switch api := f.Desired.APIProblem; {
	case f.Renamed != nil || f.Immutable != nil:
		return cmp.Or(f.Renamed, f.Immutable)
	case api != nil && api.Reason != v1alpha1.ReasonAPIMissing:
		return api
	case f.Token == token.Missing:
		return f.TokenProblem
	case !f.Desired.Plan.Pending:
		return cmp.Or(f.Desired.Plan.Problem, f.Refusal)
	}
	return nil
}

// retryStatusAlone reports whether to send the status alone after a full update failed. That is so if the gateway
// refused the plan or token. A revocation is also retried after a 500, which gateways return for invalid input too.
func retryStatusAlone(err error, d spec.Desired) bool {
	if remote.Rejected(err) {
		return gateway.SubjectOf(err) != gateway.SubjectStatus
	}
	return d.Revokes() && remote.IsInternalError(err)
}
