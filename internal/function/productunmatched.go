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

package function

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// maxUnmatched bounds status.unmatchedApprovals and status.unmatchedDenials.
const maxUnmatched = 20

// unmatchedEntries are the approvals and denials for which there is neither an access nor a request.
type unmatchedEntries struct {
	// approvals and denials are the first entries that may be mistyped: they are in force, and are not in former.
	approvals, denials []grant.Request
	former             grant.Former
}

func (c productFacts) findUnmatched(listings []grant.Listing) (u unmatchedEntries) {
	listed, requested := make(map[grant.Request]bool, len(listings)), map[grant.Request]bool{}
	for _, l := range listings {
		listed[l.Request] = true
	}
	for _, usage := range c.Requests {
		// A Usage that is being deleted counts too, because the Subscription that follows it may not be here yet.
		requested[requestIn(usage)] = true
	}
	var wasListed, wasDenied map[grant.Request]bool
	if slices.ContainsFunc(c.Spec.Approvals, func(a grant.Approval) bool { return !listed[a.Request] }) ||
		slices.ContainsFunc(c.Spec.Denials, func(d grant.Denial) bool { return !listed[d.Request] }) {
		wasListed, wasDenied = c.earlierMatches()
	}
	suspect := func(in *[]grant.Request, r grant.Request, expiresAt string) {
		if len(*in) < maxUnmatched && !grant.ParseInstant(expiresAt).HasPassed(c.Now) {
			*in = append(*in, r)
		}
	}
	rules := c.Spec.rules()
	for _, a := range c.Spec.Approvals {
		switch _, offered := c.Spec.plan(a.Plan); {
		case c.Spec.LLM != nil && (!offered || rules.IsSuperseded(a.Request)):
			// An access to a model takes its plan from the approval, even a mistyped one.
			suspect(&u.approvals, a.Request, a.ExpiresAt)
		case listed[a.Request]:
		case wasListed[a.Request]:
			u.former.Approvals = append(u.former.Approvals, a.Request)
		case !requested[a.Request]:
			suspect(&u.approvals, a.Request, a.ExpiresAt)
		}
	}
	for _, d := range c.Spec.Denials {
		switch {
		case listed[d.Request]:
		case wasDenied[d.Request]:
			u.former.Denials = append(u.former.Denials, d.Request)
		case !requested[d.Request]:
			suspect(&u.denials, d.Request, d.ExpiresAt)
		}
	}
	return u
}

// earlierMatches returns the requests that the stored roster knows, and those of them that were kept out.
func (c productFacts) earlierMatches() (listed, denied map[grant.Request]bool) {
	var earlier grant.Roster
	if stored := c.Observed[nameRoster]; stored != nil {
		// Without a readable roster, the product only warns of more entries.
		_ = json.Unmarshal([]byte(text(stored.Object.Object, "data", grant.RosterKey)), &earlier)
	}
	listed, denied = map[grant.Request]bool{}, map[grant.Request]bool{}
	for _, l := range earlier.Accesses {
		listed[l.Request] = true
		// A denial that arrives after its team has changed the plan has ended nothing, and must be reported.
		if l.Reason == grant.ReasonDenied || l.State == grant.Inactive {
			denied[l.Request] = true
		}
	}
	for _, r := range earlier.Former.Approvals {
		listed[r] = true
	}
	for _, r := range earlier.Former.Denials {
		denied[r] = true
	}
	return listed, denied
}

// showUnmatched names the denials and approvals that match no access. The denials come first, because a
// mistyped one leaves a token working.
func (c productFacts) showUnmatched(v *decision, n accessCounts) {
	var problems []string
	for _, of := range []struct {
		field, format string
		requests      []grant.Request
	}{
		{"unmatchedDenials", "no access has or asks for the plan in these denials: %s; compare them with kubectl apiplatform access list, and correct a mistyped entry; " +
			"keep a correct one for as long as a later access of that name must stay out", n.unmatchedDenials},
		{"unmatchedApprovals", "these approvals match no access, or no plan: %s; compare them with kubectl apiplatform access list and spec.plans, and correct a mistyped entry; " +
			"remove one only if that list lacks its access and plan, and the team no longer needs them", n.unmatchedApprovals},
	} {
		var entries []any
		var names []string
		for _, r := range of.requests {
			entries, names = append(entries, requestFields(r)), append(names, r.String())
		}
		if len(entries) > 0 {
			v.Status[of.field], problems = entries, append(problems, fmt.Sprintf(of.format, list(names)))
		}
	}
	switch {
	case len(problems) > 0:
		v.Conditions = append(v.Conditions, condition{Type: TypeApprovalsMatched, Status: isFalse, Reason: reasonUnmatched, Message: strings.Join(problems, "; also, ")})
	case len(c.Spec.Approvals)+len(c.Spec.Denials) > 0 || c.Status.Conditions.has(TypeApprovalsMatched):
		v.Conditions = append(v.Conditions, condition{Type: TypeApprovalsMatched, Status: isTrue, Reason: reasonMatched})
	}
}
