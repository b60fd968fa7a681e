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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// An outcome says what the gateway has made of a decision so far.
type outcome struct {
	// missing says what the gateway does not have yet. It is empty once there is nothing to wait for.
	missing string
	// isBlocked is true if no wait brings what is missing.
	isBlocked bool
	// result says what the gateway has, and doubts why that may not be what the owner expects.
	result string
	doubts []string
}

// routersFollow ends a result. Nothing shows when the routers have read the gateway's change.
const routersFollow = ", and its routers follow within seconds."

// lastingReasons keep an approved access from working until somebody acts.
var lastingReasons = []string{
	string(v1alpha1.ReasonSuspended), string(v1alpha1.ReasonExpired), grant.ReasonSunset, grant.ReasonRemoved, grant.ReasonNamespaceNotAllowed,
}

// isInForce reports whether the product grants a request, for an approval, or denies it, for a denial.
func (p product) isInForce(in list, r grant.Request, now time.Time) bool {
	refusal := p.rules.Answer(r, now).Refusal
	if in == denials {
		return refusal == grant.ReasonDenied
	}
	return refusal == ""
}

// decideOutcome judges a decision by the product's roster. generation is the product's with the decision.
func decideOutcome(p product, in list, r grant.Request, generation int64, now time.Time) outcome {
	if !p.isInForce(in, r, now) {
		return outcome{doubts: []string{fmt.Sprintf("the %s is no longer in force: it has expired, or somebody has edited %s since; see access list", in.noun(), p)}}
	}
	// An older roster is no proof: the access may have got a token since.
	if p.roster == nil || p.roster.Generation < generation {
		return outcome{missing: "Crossplane has not reconciled the product; ask the administrator whether Crossplane runs, and whether the product is paused"}
	}
	listings := slices.DeleteFunc(p.listings(r), func(l grant.Listing) bool { return l.Plan != r.Plan })
	if len(listings) == 0 && p.gap() != "" {
		return outcome{missing: p.gap()}
	}
	credential := "token"
	if p.rules.LLM != nil {
		credential = "key"
	}
	if in == denials {
		return outcomeOfDenial(listings, credential)
	}
	// With AllowDowntime, the reason may be left from before the administrator set that policy.
	needsReplacement := func(l grant.Listing) bool { return l.Reason == string(v1alpha1.ReasonLegacyGateway) }
	if slices.ContainsFunc(listings, needsReplacement) && p.replacementPolicy != v1alpha1.ReplaceAllowDowntime {
		return outcome{isBlocked: true, missing: fmt.Sprintf("this legacy gateway can change a plan or token only by replacing the subscription, so the access keeps its old ones; "+
			"ask the administrator to set spec.replacementPolicy of %s to %s", p, v1alpha1.ReplaceAllowDowntime)}
	}
	return outcomeOfApproval(listings, credential)
}

// otherPlans returns the listings of an access that a decision on this request does not cover.
func (p product) otherPlans(r grant.Request) []grant.Listing {
	return slices.DeleteFunc(p.listings(r), func(l grant.Listing) bool { return l.Plan == r.Plan })
}

func outcomeOfApproval(listings []grant.Listing, credential string) outcome {
	const advice = "the team's APIAccess says why"
	if len(listings) == 0 {
		return outcome{missing: fmt.Sprintf("the access has no %s; %s", credential, advice)}
	}
	for _, l := range listings {
		switch {
		case slices.Contains(lastingReasons, l.Reason):
			return outcome{doubts: []string{fmt.Sprintf("the %s does not work, for the reason %s; %s", credential, l.Reason, advice)}}
		case l.Reason != "":
			return outcome{missing: fmt.Sprintf("the access is %s, with the reason %s; %s", l.State, l.Reason, advice)}
		case l.State != grant.Active:
			return outcome{missing: fmt.Sprintf("the access is %s; %s", l.State, advice)}
		}
	}
	return outcome{result: "The gateway accepts its " + credential + routersFollow}
}

func outcomeOfDenial(listings []grant.Listing, credential string) outcome {
	o := outcome{result: "It has no " + credential + " with this plan."}
	for _, l := range listings {
		switch l.State {
		case grant.Active, grant.Unknown:
			return outcome{missing: fmt.Sprintf("the gateway may still accept the %s; ask the administrator to run kubectl apiplatform doctor", credential)}
		case grant.Inactive:
			o.result = "The gateway refuses its " + credential + routersFollow
		case grant.Requested:
		}
		if l.Warning != "" {
			o.doubts = append(o.doubts, l.Warning)
		}
	}
	return o
}
