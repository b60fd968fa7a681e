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

package selfservice

import (
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

// teamFacts say what a team has done to the access that controls a Subscription or ApiKey.
type teamFacts struct {
	grant.TeamWithdrawal

	// Known is true if the cache has the APIAccess or the claim, and Paused if that is paused.
	Known, Paused bool
	// EndedBySpec is true if the resource's own spec ends its token or key.
	EndedBySpec bool
	// Orphans is true if the resource's management policies keep its token or key after a deletion.
	Orphans bool
}

// add merges a claim with its composite resource.
func (t *teamFacts) add(a access) {
	t.Deleted = t.Deleted || a.Deleted && !t.Orphans
	t.Suspended = t.Suspended || a.Suspended
	t.ExpiresAt = grant.Earliest(t.ExpiresAt, a.ExpiresAt)
	t.Leaked = leak.Join(t.Leaked, a.Leaked)
}

// decideTeamVeto returns the team's withdrawal that the provider enforces, and the withdrawal that a pause of
// the access holds back.
func decideTeamVeto(f facts, last v1alpha1.ProductGrant) (enforced, paused withdrawal.Veto) {
	t := f.Team
	enforced = withdrawal.Veto{Reason: t.Reason(f.Now), Cause: t.Cause(f.Access.Name, f.Now), Leaked: t.Leaked}
	if t.Paused {
		enforced, paused = withdrawal.Veto{}, enforced
	}
	switch mayResume := t.Known && !t.Paused; {
	case t.EndedBySpec:
		// Crossplane has caught up, and the conditions are to show the spec's own reason.
		return withdrawal.Veto{Leaked: enforced.Leaked}, withdrawal.Veto{Leaked: paused.Leaked}
	case enforced.Cause == "" && !mayResume && grant.IsTeamReason(last.Reason):
		enforced.Reason, enforced.Cause = last.Reason, last.Withdrawn
	}
	return enforced, paused
}
