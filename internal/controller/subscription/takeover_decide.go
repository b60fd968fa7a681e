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
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// takeoverFacts are known of a Subscription that has no subscription, while its application
// has unowned subscriptions on the API.
type takeoverFacts struct {
	Desired desiredState
	// Unowned are those subscriptions.
	Unowned []gateway.Subscription
	// Exclusive is true if this cluster alone manages the gateway.
	Exclusive bool
	// Never is true if the adoption policy accepts nothing.
	Never bool
	// Secret is the predecessor's connection Secret. It is empty if there is none.
	Secret restoredSecret
	// Chosen is the external-name of a resource whose recorded subscription is gone. Any other resource
	// imports its external-name.
	Chosen string
	// HasRival is true if another Subscription fits the only candidate as well.
	HasRival bool
	// OnlyTakesOver is true if the Subscription may not create, and so may never have had a subscription.
	OnlyTakesOver bool
}

// A takeover is the decision. It is empty if there is no candidate.
type takeover struct {
	// owned becomes the resource's subscription, and second the second subscription of its overlap.
	owned, second *gateway.Subscription
	// doubt is set if there are candidates, and none is taken over.
	doubt *doubt
	// needsPlan is true if the decision has to wait until the spec's plan resolves.
	needsPlan bool
}

// A doubt says why no candidate is taken over, and what a user can do apart from choosing one.
type doubt struct{ cause, remedy string }

func doubtOfPolicy() *doubt {
	return &doubt{"spec.adoptionPolicy is Never", "Or set spec.adoptionPolicy to IfExclusive, which takes over a subscription if that is certain"}
}

func (t takeover) has(id string) bool {
	return t.owned != nil && t.owned.ID == id || t.second != nil && t.second.ID == id
}

// decideTakeover asks for one more proof of a Subscription that only takes over: the plan. The plan
// can rule a match out, but never chooses among candidates.
func decideTakeover(f takeoverFacts) takeover {
	t, plan := decideMatch(f), f.Desired.Plan
	switch {
	case !f.OnlyTakesOver, t.owned == nil && t.doubt == nil:
		return t
	case plan.Problem != nil:
		return takeover{needsPlan: true}
	case t.owned != nil && !plan.has(*t.owned), !slices.ContainsFunc(candidatesFor(f.Desired, f.Unowned), plan.has):
		return takeover{}
	}
	return t
}

// decideMatch takes a subscription whose ID is recorded, or the only candidate of the only resource.
// It never ranks candidates, because a wrong guess would end another consumer's access.
func decideMatch(f takeoverFacts) takeover {
	candidates := candidatesFor(f.Desired, f.Unowned)
	withID := func(id string) *gateway.Subscription {
		if i := slices.IndexFunc(candidates, hasID(id)); i >= 0 {
			return &candidates[i]
		}
		return nil
	}
	// A revoked token must not come back to life under a resource that never had it.
	usable := func(s gateway.Subscription) bool { return !revives(s.Status, f.Desired.Status) }
	const assignOthers = "To get a new subscription, first set that annotation on the Subscriptions that they belong to, and delete at the gateway any that nobody uses"

	switch requested := withID(f.Desired.ExternalRefID); {
	case withID(f.Secret.ID) != nil:
		return takeover{owned: withID(f.Secret.ID), second: withID(f.Secret.SecondID)}
	case f.Exclusive && withID(f.Chosen) != nil:
		return takeover{owned: withID(f.Chosen)}
	case !f.Exclusive || !slices.ContainsFunc(candidates, usable):
		return takeover{}
	case f.Never:
		return takeover{doubt: doubtOfPolicy()}
	case requested != nil && usable(*requested):
		return takeover{owned: requested}
	case f.Desired.ApplicationID == "":
		return takeover{doubt: &doubt{"they could be any caller's", "To get a new subscription, use a Subscription with spec.forProvider.applicationId"}}
	case len(candidates) > 1:
		return takeover{doubt: &doubt{"there is more than one", assignOthers}}
	case f.HasRival:
		return takeover{doubt: &doubt{"another Subscription of this application fits as well", assignOthers}}
	}
	return takeover{owned: &candidates[0]}
}

// candidatesFor drops the subscriptions whose immutable fields contradict the spec.
func candidatesFor(d desiredState, unowned []gateway.Subscription) []gateway.Subscription {
	return slices.DeleteFunc(slices.Clone(unowned), func(s gateway.Subscription) bool { return !describes(d, s) })
}

// revives reports whether a desired status could let a revoked token pass again.
func revives(observed, desired string) bool {
	return observed == gateway.SubscriptionRevoked && desired != gateway.SubscriptionRevoked
}
