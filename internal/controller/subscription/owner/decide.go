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

// Package owner decides whether a subscription belongs to a Subscription.
//
// The gateway stores no owner. Decide weighs the evidence, and does no I/O. A Judge gathers the facts for it:
// claims.go ranks the resources that want the same subscription, and conflict.go, recover.go and takeover.go
// each serve one kind of evidence. unowned.go reports the subscriptions that no resource owns.
package owner

import (
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Decide answers "is one of these subscriptions ours?" for an import, a 409, a lost create and a
// takeover. listed are subscriptions on the resource's API. taken tells which of them belong to other
// resources, and is nil if the caller checks that itself.
//
// A subscription is ours only if its immutable fields fit, no other resource has it, and the evidence singles
// it out. Candidates are never ranked, because a wrong guess would end another consumer's access.
func Decide(d spec.Desired, listed []gateway.Subscription, taken func(id string) bool, evidence Evidence) Verdict {
	anyID := d
	anyID.ExternalRefID = ""
	all := choices{listed: listed}
	for _, s := range unownedCandidates(anyID, listed, taken) {
		if describes(d, s) {
			all.candidates = append(all.candidates, s)
		}
		if describes(d, s) || spec.MayBeAssigned(s.ID) {
			all.provable = append(all.provable, s)
		}
	}
	return evidence.weigh(d, all)
}

// choices are the subscriptions that evidence is weighed against.
type choices struct {
	// listed are all subscriptions. candidates are those that fit the spec, and that no other resource has.
	listed, candidates []gateway.Subscription

	// provable are the candidates, and the subscriptions that would be candidates but for an assigned ID. This resource
	// may have made such a subscription before the gateway's upgrade, or for an overlap. But a subscription that was
	// made by hand has an assigned ID too, so only evidence that names the ID or shows the token may choose one.
	provable []gateway.Subscription
}

// A Verdict is empty if no subscription can be ours.
type Verdict struct {
	// Ours becomes the resource's subscription, and Second the second subscription of its overlap.
	Ours, Second *gateway.Subscription

	// Candidates are set in place of Ours if the evidence is not enough.
	Candidates []gateway.Subscription
	// NeedsProof is true if the resource's token can show which candidate is ours.
	NeedsProof bool
	// Doubt tells a user why no candidate is taken over.
	Doubt *Doubt

	// NeedsPlan is true if the decision has to wait until the spec's plan resolves.
	NeedsPlan bool
}

// Has reports whether the verdict gives the resource the subscription with an ID.
func (v Verdict) Has(id string) bool {
	return v.Ours != nil && v.Ours.ID == id || v.Second != nil && v.Second.ID == id
}

// A Doubt says why no candidate is taken over, and gives a remedy other than choosing a candidate.
type Doubt struct{ cause, remedy string }

func doubtOfPolicy() *Doubt {
	return &Doubt{"spec.adoptionPolicy is Never", "Or set spec.adoptionPolicy to IfExclusive, which takes over a subscription if that is certain"}
}

// Evidence is a reason to think that a subscription is ours. This file has all four kinds.
type Evidence interface {
	weigh(d spec.Desired, all choices) Verdict
}

// Named is the ID that an external-name or a baseline gives.
type Named string

func (id Named) weigh(_ spec.Desired, all choices) Verdict {
	return Verdict{Ours: withID(all.provable, string(id))}
}

// A collision is a create that got a 409: its ID or its token is at the gateway already.
type collision struct {
	Policy     v1alpha1.SubscriptionAdoptionPolicy
	Exclusive  bool
	Generation connection.Generation

	RequestedID string
	// RequestedExists is true if the requested ID exists, on any API.
	RequestedExists bool
	// EndangersLeftover is true if the spec has chosen that ID, and Judge.endangersLeftover holds.
	EndangersLeftover bool
}

// maxProofs limits the updates that look for the token among an application's subscriptions.
const maxProofs = 5

func (c collision) weigh(d spec.Desired, all choices) Verdict {
	only := len(spec.OfApplication(all.listed, d.ApplicationID)) == 1
	// On a shared gateway, externalRefId asks for that very subscription and no other.
	mayTryToken := only && d.ExternalRefID == "" || c.Exclusive && len(all.provable) <= maxProofs
	switch requested := withID(all.provable, c.RequestedID); {
	case c.Policy == v1alpha1.SubscriptionAdoptNever, len(all.provable) == 0:
	case requested != nil && c.EndangersLeftover && requested.Status != gateway.SubscriptionActive:
	case requested != nil:
		return Verdict{Ours: requested}
	case c.Generation == connection.GenerationLegacy && only && len(all.candidates) == 1 && (c.Policy != v1alpha1.SubscriptionAdoptIfProven || len(all.listed) == 1):
		return Verdict{Ours: &all.candidates[0]}
	case c.Generation == connection.GenerationInPlace && mayTryToken && !c.RequestedExists:
		// The token proves ownership only if the token, and not the ID, collided.
		return Verdict{Candidates: all.provable, NeedsProof: true}
	}
	return Verdict{}
}

// A lostCreate is a create whose response was lost. The subscription that it made did not exist before, and matches
// the request in every readable field. If the gateway may have chosen the ID, several subscriptions can match. If
// the record does not list the subscriptions that existed before, only the requested ID counts.
type lostCreate struct {
	Attempt *record.Attempt
	// Born is when the resource was created.
	Born       time.Time
	AcceptsIDs bool
	// Landed says whether any subscription to the API has the create's token. It matters only if the record has
	// the gateway's time in place of a list.
	Landed verdict.Verdict
}

func (c lostCreate) weigh(_ spec.Desired, all choices) Verdict {
	var results []gateway.Subscription
	needsProof := false
	for _, s := range all.candidates {
		switch a := c.Attempt; {
		case !a.MayHavePlan(s.SubscriptionPlanID), s.BillingCustomerID != a.BillingCustomerID, s.BillingSubscriptionID != a.BillingSubscriptionID:
		case s.ID == a.RequestedID:
			if a.AbsentBefore {
				return Verdict{Ours: &s}
			}
		case c.AcceptsIDs, a.Known == nil, predates(s, c.Born), existedBefore(a, s.ID, s.CreatedAt):
		default:
			// A replica whose clock is ahead makes a stranger's earlier subscription look like the result.
			results, needsProof = append(results, s), needsProof || !cameAfter(a, s.ID, s.CreatedAt)
		}
	}
	switch {
	case needsProof && c.Landed == verdict.Lacks:
		return Verdict{}
	case len(results) == 1 && (!needsProof || c.Landed == verdict.Has):
		return Verdict{Ours: &results[0]}
	}
	return Verdict{Candidates: results}
}

// CreatedBefore stands, in the record of a create, for the subscriptions that surely existed when one of the
// gateway's replicas had the time now.
func CreatedBefore(now time.Time) []string { return CreatedUpTo(now.Add(-connection.ReplicaSkew)) }

// existedBefore reports whether a subscription surely existed before a create, and cameAfter whether it surely did
// not. Neither is so for a subscription that is dated near the create by the gateway's clock.
func existedBefore(a *record.Attempt, id string, createdAt time.Time) bool {
	if a.ByClock {
		// The release v0.5.0 recorded the gateway's time itself, and allowed for a second between replicas.
		createdAt = createdAt.Add(time.Second)
	}
	return isKnown(a, id, createdAt)
}

func cameAfter(a *record.Attempt, id string, createdAt time.Time) bool {
	if a.ByClock {
		createdAt = createdAt.Add(-2 * connection.ReplicaSkew)
	}
	return !isKnown(a, id, createdAt)
}

// isKnown reports whether a create's record covers a subscription. The record lists the existing IDs, or has a
// time in their place: see CreatedUpTo.
func isKnown(a *record.Attempt, id string, createdAt time.Time) bool {
	if len(a.Known) == 1 {
		if newest, err := time.Parse(time.RFC3339Nano, a.Known[0]); err == nil && !createdAt.After(newest) {
			return true
		}
	}
	return slices.Contains(a.Known, id)
}

// predates reports whether a subscription is older than the resource, allowing for clock skew. The resource cannot
// have created such a subscription. If the clocks are further apart, the next create gets a 409.
func predates(s gateway.Subscription, born time.Time) bool {
	const skew = 10 * time.Minute
	return !s.CreatedAt.IsZero() && s.CreatedAt.Before(born.Add(-skew))
}

// A predecessor is this Subscription in a cluster that is lost, or under its former name.
type predecessor struct {
	// Exclusive is true if this cluster alone manages the gateway.
	Exclusive bool
	// Never is true if the adoption policy accepts nothing.
	Never bool
	// Secret is the predecessor's connection Secret. It is empty if there is none.
	Secret kubestore.RestoredSecret
	// Chosen is the external-name, if the resource's recorded subscription is gone. Without a baseline Chosen is
	// empty, because the external-name then asks for an import.
	Chosen string
	// HasRival is true if another Subscription fits the only candidate as well.
	HasRival bool
	// OnlyTakesOver is true if the Subscription may not create, and so may never have had a subscription.
	OnlyTakesOver bool
	// EndangersLeftover is true if the takeover of a suspended subscription would let its token pass, or replace it.
	EndangersLeftover bool
}

// weigh also requires the spec's plan if the Subscription only takes over. The plan can rule a match out,
// but never chooses among candidates.
func (p predecessor) weigh(d spec.Desired, all choices) Verdict {
	v := p.match(d, all)
	switch {
	case !p.OnlyTakesOver, v.Ours == nil && v.Doubt == nil:
		return v
	case d.Plan.Problem != nil:
		return Verdict{NeedsPlan: true}
	case v.Ours != nil && !d.Plan.Has(*v.Ours), v.Ours == nil && !slices.ContainsFunc(all.candidates, d.Plan.Has):
		return Verdict{}
	}
	return v
}

// match picks the candidate that this resource takes over. First it looks for the ID in the connection Secret,
// the external-name and externalRefId. If none of these names a candidate and the provider config's ownership is
// Exclusive, it picks a sole candidate that no other Subscription could claim.
func (p predecessor) match(d spec.Desired, all choices) Verdict {
	candidates := all.candidates
	// A revoked token must not come back to life under a resource that never had it.
	usable := func(s gateway.Subscription) bool { return !spec.Revives(s.Status, d.Status) }
	unsure := func(why *Doubt) Verdict { return Verdict{Candidates: candidates, Doubt: why} }
	const assignOthers = "To get a new subscription, first set that annotation on the Subscriptions that they belong to, and delete at the gateway any that nobody uses"

	inSecret, chosen, requested := withID(all.provable, p.Secret.ID), withID(all.provable, p.Chosen), withID(candidates, d.ExternalRefID)
	switch {
	case inSecret != nil:
		return Verdict{Ours: inSecret, Second: withID(all.provable, p.Secret.SecondID)}
	case p.Exclusive && chosen != nil:
		return Verdict{Ours: chosen}
	case !p.Exclusive || !slices.ContainsFunc(candidates, usable):
		return Verdict{}
	case p.Never:
		return unsure(doubtOfPolicy())
	case p.EndangersLeftover && !slices.ContainsFunc(candidates, func(s gateway.Subscription) bool { return s.Status == gateway.SubscriptionActive }):
		// Only a manifest that names the subscription may touch the only copy of its token.
		return unsure(&Doubt{"a deleted Subscription may have left it suspended, with the only copy of a customer's token", "To get a new subscription, first delete the suspended one at the gateway"})
	case requested != nil && usable(*requested):
		return Verdict{Ours: requested}
	case d.ApplicationID == "":
		return unsure(&Doubt{"a subscription without an application could belong to any caller", "To get a new subscription, use a Subscription with spec.forProvider.applicationId"})
	case len(candidates) > 1:
		return unsure(&Doubt{"there is more than one", assignOthers})
	case p.HasRival:
		return unsure(&Doubt{"another Subscription of this application fits as well", assignOthers + ". If the other Subscription is being deleted, wait until it is gone"})
	}
	return Verdict{Ours: &candidates[0]}
}

// unownedCandidates drops the subscriptions that are taken, or whose immutable fields contradict the spec.
func unownedCandidates(d spec.Desired, listed []gateway.Subscription, taken func(id string) bool) (candidates []gateway.Subscription) {
	for _, s := range listed {
		if describes(d, s) && (taken == nil || !taken(s.ID)) {
			candidates = append(candidates, s)
		}
	}
	return candidates
}

// describes reports whether a subscription has the spec's application, and the spec's other
// immutable fields where both give a value.
func describes(d spec.Desired, s gateway.Subscription) bool {
	fits := func(desired, observed string) bool { return desired == "" || observed == "" || desired == observed }
	return spec.ApplicationOf(&s) == d.ApplicationID &&
		fits(d.ExternalRefID, s.ExternalRefID) &&
		fits(d.BillingCustomerID, s.BillingCustomerID) &&
		fits(d.BillingSubscriptionID, s.BillingSubscriptionID)
}

func withID(candidates []gateway.Subscription, id string) *gateway.Subscription {
	if i := slices.IndexFunc(candidates, spec.HasID(id)); i >= 0 {
		return &candidates[i]
	}
	return nil
}
