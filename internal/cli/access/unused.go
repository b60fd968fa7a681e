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

package access

import (
	"fmt"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/fieldmanager"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// The limits of the APIProduct's schema.
const (
	maxEntries        = 1000
	maxModelApprovals = 250
)

// unmatchedDenials returns the denials in force that may be mistyped, because no access has matched them.
func (p product) unmatchedDenials(now time.Time) []entry {
	return slices.DeleteFunc(slices.Clone(p.entries[denials]), func(e entry) bool {
		return !p.isInForce(denials, e.Request, now) || slices.Contains(p.listedPlans(e.Request), e.Plan) || slices.Contains(p.roster.Former.Denials, e.Request)
	})
}

// isUnused reports whether the removal of an entry neither ends a token or key, nor lets anybody in.
func (p product) isUnused(in list, e entry, now time.Time) bool {
	hasExpired := grant.ParseInstant(e.ExpiresAt).HasPassed(now)
	if in == denials {
		// A denial in force keeps its team out, also after the team has deleted its access.
		return hasExpired
	}
	if p.gap() != "" || p.roster.Generation < p.Generation || slices.Contains(p.listedPlans(e.Request), e.Plan) {
		return false
	}
	// Without the last approval of an access to a model, an earlier one would count again.
	hidesAnother := p.rules.LLM != nil && slices.ContainsFunc(p.entries[approvals], func(other entry) bool { return nameOf(other.Request) == nameOf(e.Request) && other.Plan != e.Plan })
	// On a plan that needs no approval, only the entry's expiry keeps the team out.
	limitsOpenPlan := e.ExpiresAt != "" && !slices.Contains(p.rules.Plans, grant.Plan{Name: e.Plan, Approval: grant.ApprovalManual})
	return !hidesAnother && !limitsOpenPlan && (hasExpired || slices.Contains(p.roster.Former.Approvals, e.Request))
}

// checkRoom refuses an edit that does not fit into its list. The API server would say only "Too many".
func (e edit) checkRoom(p product, now time.Time) error {
	limit, entries := maxEntries, p.entries[e.in]
	if e.in == approvals && p.rules.LLM != nil {
		limit = maxModelApprovals
	}
	replacesOne := p.find(e.in, e.entry.Request) >= 0 || slices.ContainsFunc(e.remove, func(at place) bool { return at.in == e.in })
	if len(entries) < limit || replacesOne {
		return nil
	}
	full := fmt.Sprintf("nothing has changed, because %s has %d %s, which is the limit", p, limit, e.in)
	if i := slices.IndexFunc(entries, func(other entry) bool { return p.isUnused(e.in, other, now) }); i >= 0 {
		return fmt.Errorf("%s; access list -o wide names the unused entries. Remove one, also from the product's manifest, and try again: %s",
			full, fieldmanager.Removal(&p, string(e.in), i, entries[i].Request))
	}
	if e.in == denials {
		return fmt.Errorf("%s; if the plan has approval: Manual, end the access by removing its approval, and otherwise ask the administrator to close the product to namespace %q", full, e.entry.Namespace)
	}
	if p.roster != nil && p.roster.Generation < p.Generation {
		return fmt.Errorf("%s; its list of accesses is older than its last edit, so try again in a minute to learn which approvals are unused", full)
	}
	return fmt.Errorf("%s; ask the administrator for a second product", full)
}
