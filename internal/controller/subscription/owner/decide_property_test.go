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

package owner

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// drawListed draws subscriptions on one API, with an ID each.
func drawListed(t *rapid.T) []gateway.Subscription {
	var listed []gateway.Subscription
	for _, id := range []string{"asked", "a", "b", "c"} {
		if rapid.Bool().Draw(t, "listed "+id) {
			listed = append(listed, spectest.Subscription(t, id))
		}
	}
	return rapid.Permutation(listed).Draw(t, "order")
}

func drawTaken(t *rapid.T) func(string) bool {
	return takenAre(rapid.SliceOf(rapid.SampledFrom([]string{"asked", "a", "b", "c"})).Draw(t, "held")...)
}

// contract: S7, S8, S9, S10
func TestDecideAdoptionInvariants(t *testing.T) {
	spectest.Runs(t, spectest.Decisions)
	rapid.Check(t, func(t *rapid.T) {
		listed := drawListed(t)
		c := adoptionFacts{
			Policy:          spectest.OneOf(t, "policy", v1alpha1.SubscriptionAdoptIfUnique, v1alpha1.SubscriptionAdoptIfProven, v1alpha1.SubscriptionAdoptNever),
			Desired:         spectest.Desired(t),
			RequestedID:     "asked",
			Generation:      spectest.OneOf(t, "generation", connection.GenerationLegacy, connection.GenerationInPlace, connection.GenerationUnknown),
			RequestedExists: rapid.Bool().Draw(t, "exists"),
			Listed:          listed, Taken: drawTaken(t),
		}
		// Without Exclusive there is one candidate at most.
		decide := func(f adoptionFacts) (*gateway.Subscription, bool) {
			all, proof := decideAdoption(f)
			if len(all) > 1 {
				t.Fatalf("%+v gives %+v", f, all)
			}
			if len(all) == 0 {
				return nil, proof
			}
			return &all[0], proof
		}
		s, proof := decide(c)
		check := func(ok bool, rule string) {
			t.Helper()
			if !ok {
				t.Fatalf("%s:\n%+v gives\n%+v, %t", rule, c, s, proof)
			}
		}
		check(s != nil || !proof, "there is nothing to prove without a candidate")
		again := c
		again.Listed = rapid.Permutation(listed).Draw(t, "other order")
		other, otherProof := decide(again)
		check((s == nil) == (other == nil) && (s == nil || s.ID == other.ID) && proof == otherProof, "the order of a list means nothing")
		if s == nil {
			return
		}
		check(c.Policy != v1alpha1.SubscriptionAdoptNever, "Never adopts nothing")
		check(!c.Taken(s.ID), "what is held is not adopted")
		check(describes(c.Desired, *s), "what does not fit is not adopted")
		check(strings.TrimSpace(s.ApplicationID) == c.Desired.ApplicationID, "a stranger's is not adopted")
		check(slices.ContainsFunc(listed, func(l gateway.Subscription) bool { return reflect.DeepEqual(l, *s) }), "it is one of those on the API")
		check(!proof || c.Generation == connection.GenerationInPlace && c.Desired.ExternalRefID == "" && !c.RequestedExists, "a token proves something only where it must have been what collided")
		check(s.ID == c.RequestedID || proof || c.Generation == connection.GenerationLegacy, "another ID needs proof, or a gateway that chooses IDs")
		check(s.ID == c.RequestedID || c.Generation != connection.GenerationUnknown, "of a gateway of which nothing is known nothing is concluded")
		check(s.ID == c.RequestedID || proof || c.Policy != v1alpha1.SubscriptionAdoptIfProven || len(listed) == 1, "IfProven leaves no doubt")
		same := 0
		for _, l := range listed {
			if strings.TrimSpace(l.ApplicationID) == c.Desired.ApplicationID {
				same++
			}
		}
		check(s.ID == c.RequestedID || same == 1, "one of several is not adopted")
	})
}

// contract: S11
func TestDecideRecoveryInvariants(t *testing.T) {
	spectest.Runs(t, spectest.Decisions)
	rapid.Check(t, func(t *rapid.T) {
		a := &record.Attempt{
			RequestedID:           "asked",
			AbsentBefore:          rapid.Bool().Draw(t, "absent before"),
			ApplicationID:         spectest.OneOf(t, "attempted application", "", "app"),
			PlanID:                spectest.OneOf(t, "attempted plan", "", "gold"),
			BillingCustomerID:     spectest.OneOf(t, "attempted customer", "", "customer"),
			BillingSubscriptionID: spectest.OneOf(t, "attempted billing", "", "billing"),
			Known: spectest.OneOf(t, "known", nil, []string{}, []string{"a"}, []string{"a", "b"},
				[]string{time.Unix(2, 0).UTC().Format(time.RFC3339Nano)}),
		}
		listed, inPlace, held := drawListed(t), rapid.Bool().Draw(t, "in place"), drawTaken(t)
		asked := time.Unix(rapid.Int64Range(0, 1000).Draw(t, "asked"), 0)
		s, p := decideRecovery(lostCreate{Attempt: a, Born: asked, AcceptsIDs: inPlace}, listed, held)
		check := func(ok bool, rule string) {
			t.Helper()
			if !ok {
				t.Fatalf("%s:\n%+v among\n%+v, in place %t, gives\n%+v, %v", rule, a, listed, inPlace, s, p)
			}
		}
		other, otherP := decideRecovery(lostCreate{Attempt: a, Born: asked, AcceptsIDs: inPlace}, rapid.Permutation(listed).Draw(t, "other order"), held)
		check((s == nil) == (other == nil) && (s == nil || s.ID == other.ID) && reflect.DeepEqual(p, otherP), "the order of a list means nothing")
		check(s == nil || p == nil, "what is found is no problem")
		check(p == nil || !inPlace && a.Known != nil, "only where the gateway chooses IDs is there doubt")
		check(p == nil || !strings.Contains(p.Message, "secret"), "of what others have nothing is told but IDs that may be ours")
		if s == nil {
			return
		}
		check(!held(s.ID), "what is held is not ours")
		check(!slices.Contains(a.Known, s.ID), "what was there before is not ours")
		check(s.ID != a.RequestedID || a.AbsentBefore, "nor if it has the requested ID")
		check(s.ID == a.RequestedID || !inPlace && a.Known != nil, "with another ID it is ours only where the gateway chooses them, and what was there is known")
		check(strings.TrimSpace(s.ApplicationID) == a.ApplicationID && s.SubscriptionPlanID == a.PlanID &&
			s.BillingCustomerID == a.BillingCustomerID && s.BillingSubscriptionID == a.BillingSubscriptionID, "it is what was requested, in all that can be read")
	})
}

// contract: S7, S18, A5
func TestDecideImportInvariants(t *testing.T) {
	spectest.Runs(t, spectest.Decisions)
	rapid.Check(t, func(t *rapid.T) {
		w, listed, id := spectest.Desired(t), drawListed(t), spectest.OneOf(t, "id", "asked", "a", "nowhere")
		s, p := decideImport(w, id, listed)
		i := slices.IndexFunc(listed, func(s gateway.Subscription) bool { return s.ID == id })
		if fits := i >= 0 && describes(w, listed[i]); fits != (s != nil) || fits != (p == nil) {
			t.Fatalf("%+v, %q among %+v: %+v, %v", w, id, listed, s, p)
		}
		if s != nil && s.ID != id {
			t.Fatalf("%q was asked about, and %q is the answer", id, s.ID)
		}
		if p == nil {
			return
		}
		if _, missing := decideImport(w, id, nil); !reflect.DeepEqual(missing, p) {
			t.Fatalf("missing reads %v, and mismatching %v", missing, p)
		}
		if strings.Contains(p.Message, "secret") {
			t.Fatalf("the message tells what others have: %s", p.Message)
		}
	})
}

// Whether a spec describes a subscription does not depend on which of the two has a value.
//
// contract: S7, S18
func TestDescribesIsSymmetric(t *testing.T) {
	spectest.Runs(t, spectest.Decisions)
	rapid.Check(t, func(t *rapid.T) {
		w, s := spectest.Desired(t), spectest.Subscription(t, "id")
		mirroredSpec := spec.Desired{
			ExternalRefID: s.ExternalRefID, ApplicationID: strings.TrimSpace(s.ApplicationID),
			BillingCustomerID: s.BillingCustomerID, BillingSubscriptionID: s.BillingSubscriptionID,
		}
		mirrored := gateway.Subscription{
			ExternalRefID: w.ExternalRefID, ApplicationID: w.ApplicationID,
			BillingCustomerID: w.BillingCustomerID, BillingSubscriptionID: w.BillingSubscriptionID,
		}
		if describes(w, s) != describes(mirroredSpec, mirrored) {
			t.Fatalf("%+v and %+v", w, s)
		}
		if !describes(mirroredSpec, s) {
			t.Fatalf("%+v is not described by what it is", s)
		}
	})
}

// The possible results of later creates are dropped, and nothing else is.
//
// contract: S11, S12
func TestWithoutResultsOfInvariants(t *testing.T) {
	spectest.Runs(t, spectest.Decisions)
	rapid.Check(t, func(t *rapid.T) {
		listed := drawListed(t)
		a := &record.Attempt{RequestedID: "asked"}
		var later []*record.Attempt
		for range rapid.IntRange(0, 2).Draw(t, "later attempts") {
			later = append(later, &record.Attempt{Known: spectest.OneOf(t, "known", nil, []string{}, []string{"a"}, []string{"a", "b", "c"})})
		}
		kept := withoutResultsOf(later, a, listed)
		for _, s := range listed {
			isNew := false
			for _, o := range later {
				isNew = isNew || o.Known != nil && !slices.Contains(o.Known, s.ID)
			}
			is := slices.ContainsFunc(kept, func(k gateway.Subscription) bool { return reflect.DeepEqual(k, s) })
			if want := s.ID == "asked" || !isNew; is != want {
				t.Fatalf("%+v is kept: %t, want %t", s, is, want)
			}
		}
		if len(later) == 0 && !reflect.DeepEqual(kept, listed) && len(listed) > 0 {
			t.Fatalf("%+v, and then %+v", listed, kept)
		}
	})
}
