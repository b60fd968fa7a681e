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
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// decisions are how often each rule of a decision is tried: it takes no server.
const decisions = 5000

// draw one of a few values, so that equal ones are common.
func draw[T any](t *rapid.T, name string, of ...T) T { return rapid.SampledFrom(of).Draw(t, name) }

func drawSubscription(t *rapid.T, id string) gateway.Subscription {
	return gateway.Subscription{
		ID:                    id,
		ExternalRefID:         draw(t, "ref", "", id, "secret-ref"),
		ApplicationID:         draw(t, "application", "", " ", "app", " app", "secret-app"),
		SubscriptionPlanID:    draw(t, "plan", "", "gold", "silver"),
		BillingCustomerID:     draw(t, "customer", "", "customer", "secret-customer"),
		BillingSubscriptionID: draw(t, "billing", "", "billing", "secret-billing"),
		Status:                draw(t, "status", "ACTIVE", "INACTIVE", "REVOKED", "active", "SUSPENDED", ""),
		CreatedAt:             time.Unix(int64(draw(t, "created", 1, 2, 3)), 0),
		UpdatedAt:             time.Unix(0, int64(draw(t, "updated", 1, 2, 3))*int64(time.Millisecond)),
	}
}

// drawListed draws subscriptions on one API, with an ID each.
func drawListed(t *rapid.T) []gateway.Subscription {
	var listed []gateway.Subscription
	for _, id := range []string{"asked", "a", "b", "c"} {
		if rapid.Bool().Draw(t, "listed "+id) {
			listed = append(listed, drawSubscription(t, id))
		}
	}
	return rapid.Permutation(listed).Draw(t, "order")
}

func drawDesired(t *rapid.T) desiredState {
	w := desiredState{
		ExternalRefID:         draw(t, "desired ref", "", "asked"),
		APIID:                 draw(t, "desired API", "books", "films", ""),
		ApplicationID:         draw(t, "desired application", "", "app"),
		BillingCustomerID:     draw(t, "desired customer", "", "customer"),
		BillingSubscriptionID: draw(t, "desired billing", "", "billing"),
		Status:                draw(t, "desired status", "", "ACTIVE", "INACTIVE", "REVOKED"),
		Plan:                  desiredPlan{ID: draw(t, "desired plan", "", "gold")},
	}
	switch draw(t, "plan problem", "", "", "gone", "pending") {
	case "gone":
		w.Plan = desiredPlan{Problem: rules.Problemf(v1alpha1.ReasonPlanMissing, "gone")}
	case "pending":
		w.Plan = desiredPlan{Problem: rules.Problemf(v1alpha1.ReasonPlanPending, "pending"), Pending: true}
	}
	switch draw(t, "API problem", "", "", "missing", "elsewhere") {
	case "missing":
		w.APIProblem = rules.Problemf(v1alpha1.ReasonAPIMissing, "missing")
	case "elsewhere":
		w.APIProblem = rules.Problemf(v1alpha1.ReasonRefused, "elsewhere")
	}
	return w
}

func drawTaken(t *rapid.T) func(string) bool {
	return takenAre(rapid.SliceOf(rapid.SampledFrom([]string{"asked", "a", "b", "c"})).Draw(t, "held")...)
}

func drawUpdateFacts(t *rapid.T) updateFacts {
	c := updateFacts{
		Desired:          drawDesired(t),
		Observed:         drawSubscription(t, "id"),
		Token:            draw(t, "token", tokenUnmanaged, tokenApplied, tokenChanged, tokenUnknown, tokenMissing),
		PlanPendingFor:   draw(t, "pending for", 0, planPatience-1, planPatience, time.Hour),
		ResentRecently:   rapid.Bool().Draw(t, "rewritten"),
		KeepsBeingUndone: rapid.Bool().Draw(t, "lost"),
		Legacy:           rapid.Bool().Draw(t, "legacy"),
		SentAlready:      rapid.Bool().Draw(t, "sent already"),
	}
	if c.Token == tokenMissing {
		c.TokenProblem = rules.Problemf(v1alpha1.ReasonTokenSecretMissing, "missing")
	}
	if draw(t, "moved", false, false, true) {
		c.Renamed = rules.Problemf(v1alpha1.ReasonImmutableField, "moved")
	}
	if rapid.Bool().Draw(t, "illegal") {
		c.Immutable = rules.Problemf(v1alpha1.ReasonImmutableField, "illegal")
	}
	if rapid.Bool().Draw(t, "stamp known") {
		c.Accepted = time.Unix(0, int64(draw(t, "stamp", 1, 2, 3))*int64(time.Millisecond))
	}
	return c
}

// contract: S1, S21, S22, S23, S24, S28, S29
func TestDecideUpdateInvariants(t *testing.T) {
	runs(t, decisions)
	rapid.Check(t, func(t *rapid.T) {
		c := drawUpdateFacts(t)
		u := decideUpdate(c)
		check := func(ok bool, rule string) {
			t.Helper()
			if !ok {
				t.Fatalf("%s:\n%+v gives\n%+v", rule, c, u)
			}
		}
		differs := c.Desired.Status != "" && c.Desired.Status != c.Observed.Status
		less := c.Desired.Status == "INACTIVE" || c.Desired.Status == "REVOKED"
		planDiffers := c.Desired.Plan.ID != c.Observed.SubscriptionPlanID
		stranded := c.Renamed != nil || c.Immutable != nil || c.Token == tokenMissing || c.Desired.APIProblem != nil && c.Desired.APIProblem.Reason != v1alpha1.ReasonAPIMissing
		waits := !stranded && c.Desired.Plan.Pending && !(less && c.PlanPendingFor >= planPatience)

		check(u.Action != actionFull || u.Problem == nil, "while a problem stands not everything is sent")
		check(u.Action != actionStatus || u.Problem != nil && differs, "the status goes out alone only if it differs and the rest cannot")
		check(!differs || !less || u.Action != actionNone || waits, "what takes access away is sent, unless a plan is about to be there")
		check(!differs || u.Action != actionNone || waits || c.KeepsBeingUndone && !less || c.Renamed != nil && !less, "so is what gives access, unless it does not last or it is in doubt what is meant")
		check(c.Renamed == nil || u.Action == actionNone || u.Action == actionStatus && less, "under another name access is taken away, and nothing else is sent")
		check(c.Renamed == nil || u.Problem == c.Renamed, "another name is complained about")
		check(!stranded && c.Desired.Plan.Problem == nil || u.Problem != nil, "what cannot be is complained about")
		check(u.Waiting == waits, "only for a plan that is about to be there is there anything to wait for")
		check(!u.ExternalWrite || !c.Accepted.IsZero() && !sameMillisecond(c.Accepted, c.Observed.UpdatedAt), "somebody else wrote only if updatedAt is another one than the known one")
		check(!c.Legacy || !u.ExternalWrite && (u.Action != actionFull || !c.SentAlready || differs && !planDiffers), "a legacy gateway is sent plan and token once")
		inForce := !stranded && c.Desired.Plan.Problem == nil && !differs && !planDiffers && (c.Token == tokenApplied || c.Token == tokenUnmanaged)
		check(!inForce || !c.Accepted.IsZero() && !sameMillisecond(c.Accepted, c.Observed.UpdatedAt) || reflect.DeepEqual(u, update{}), "nothing is done about what is applied")
		check(!reflect.DeepEqual(u, update{}) || inForce || !stranded && !differs && !planDiffers && c.Legacy && c.Token == tokenUnknown, "nothing is done only about what is applied")
		check(reflect.DeepEqual(u, decideUpdate(c)), "the same is judged the same")

		// Apply the decision, without any external write.
		after := c
		after.Accepted = time.Time{}
		switch u.Action {
		case actionFull:
			if after.Desired.Status != "" {
				after.Observed.Status = after.Desired.Status
			}
			if !c.Legacy {
				after.Observed.SubscriptionPlanID = after.Desired.Plan.ID
				if after.Token != tokenUnmanaged {
					after.Token = tokenApplied
				}
			}
			after.SentAlready = true
		case actionStatus:
			after.Observed.Status = after.Desired.Status
		case actionNone:
		}
		if next := decideUpdate(after); next.Action != actionNone {
			t.Fatalf("one update is not enough:\n%+v gives\n%+v, and then\n%+v gives\n%+v", c, u, after, next)
		}
	})
}

// contract: S7, S8, S9, S10
func TestDecideAdoptionInvariants(t *testing.T) {
	runs(t, decisions)
	rapid.Check(t, func(t *rapid.T) {
		listed := drawListed(t)
		c := adoptionFacts{
			Policy:          draw(t, "policy", v1alpha1.SubscriptionAdoptIfUnique, v1alpha1.SubscriptionAdoptIfProven, v1alpha1.SubscriptionAdoptNever),
			Desired:         drawDesired(t),
			RequestedID:     "asked",
			Generation:      draw(t, "generation", connection.GenerationLegacy, connection.GenerationInPlace, connection.GenerationUnknown),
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
	runs(t, decisions)
	rapid.Check(t, func(t *rapid.T) {
		a := &record.Attempt{
			RequestedID:           "asked",
			AbsentBefore:          rapid.Bool().Draw(t, "absent before"),
			ApplicationID:         draw(t, "attempted application", "", "app"),
			PlanID:                draw(t, "attempted plan", "", "gold"),
			BillingCustomerID:     draw(t, "attempted customer", "", "customer"),
			BillingSubscriptionID: draw(t, "attempted billing", "", "billing"),
			Known: draw(t, "known", nil, []string{}, []string{"a"}, []string{"a", "b"},
				[]string{time.Unix(2, 0).UTC().Format(time.RFC3339Nano)}),
		}
		listed, inPlace, held := drawListed(t), rapid.Bool().Draw(t, "in place"), drawTaken(t)
		asked := time.Unix(rapid.Int64Range(0, 1000).Draw(t, "asked"), 0)
		s, p := decideRecovery(a, asked, listed, inPlace, held)
		check := func(ok bool, rule string) {
			t.Helper()
			if !ok {
				t.Fatalf("%s:\n%+v among\n%+v, in place %t, gives\n%+v, %v", rule, a, listed, inPlace, s, p)
			}
		}
		other, otherP := decideRecovery(a, asked, rapid.Permutation(listed).Draw(t, "other order"), inPlace, held)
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
	runs(t, decisions)
	rapid.Check(t, func(t *rapid.T) {
		w, listed, id := drawDesired(t), drawListed(t), draw(t, "id", "asked", "a", "nowhere")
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
	runs(t, decisions)
	rapid.Check(t, func(t *rapid.T) {
		w, s := drawDesired(t), drawSubscription(t, "id")
		mirroredSpec := desiredState{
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

// contract: S15, S16, S17
func TestCheckImmutableInvariants(t *testing.T) {
	runs(t, decisions)
	rapid.Check(t, func(t *rapid.T) {
		w, got := drawDesired(t), drawSubscription(t, "id")
		b := &record.Baseline{
			Fields:          drawDesired(t).fields(),
			LateInitialized: rapid.SliceOfDistinct(rapid.SampledFrom(immutableFields()), func(s string) string { return s }).Draw(t, "late"),
		}
		p := checkImmutable(b, w, &got)
		if p != nil && strings.Contains(p.Message, "secret") {
			t.Fatalf("the message tells what only the gateway knows: %s", p.Message)
		}
		if again := checkImmutable(b, w, &got); !reflect.DeepEqual(p, again) {
			t.Fatalf("%v, and then %v", p, again)
		}
		if same := checkImmutable(b, desiredState{}.withBaseline(b), &got); same != nil {
			t.Fatalf("what is held is not what it is: %v", same)
		}
		legal := true
		reported := map[string]string{
			fieldExternalRefID: got.ExternalRefID, fieldApplicationID: strings.TrimSpace(got.ApplicationID),
			fieldBillingCustomerID: got.BillingCustomerID, fieldBillingSubscriptionID: got.BillingSubscriptionID,
		}
		for _, f := range immutableFields() {
			is := w.fields()[f]
			was := b.Fields[f]
			legal = legal && (is == was || is == "" && (f == fieldAPIID || slices.Contains(b.LateInitialized, f)) || was == "" && is == reported[f])
		}
		if legal != (p == nil) {
			t.Fatalf("%+v after %+v, reported %+v: %v", w, b, got, p)
		}
	})
}

// The possible results of later creates are dropped, and nothing else is.
//
// contract: S11, S12
func TestWithoutResultsOfInvariants(t *testing.T) {
	runs(t, decisions)
	rapid.Check(t, func(t *rapid.T) {
		listed := drawListed(t)
		a := &record.Attempt{RequestedID: "asked"}
		var later []*record.Attempt
		for range rapid.IntRange(0, 2).Draw(t, "later attempts") {
			later = append(later, &record.Attempt{Known: draw(t, "known", nil, []string{}, []string{"a"}, []string{"a", "b", "c"})})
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

// contract: S26, S27
func TestDecideTokenInvariants(t *testing.T) {
	runs(t, decisions)
	rapid.Check(t, func(t *rapid.T) {
		flag := func(name string) bool { return rapid.Bool().Draw(t, name) }
		c := tokenFacts{Deployed: flag("deployed"), Generated: flag("generated"), Missing: flag("missing"), Known: flag("known"), Comparable: flag("comparable"), Ignored: flag("ignored")}
		// An unreadable Secret says nothing about the token.
		c.Unreadable = !c.Missing && draw(t, "unreadable", false, false, true)
		c.RotationRequested, c.Equal = c.Generated && flag("rotation"), c.Comparable && !c.Missing && !c.Unreadable && flag("equal")
		s, rotate := decideToken(c)
		check := func(ok bool, rule string) {
			t.Helper()
			if !ok {
				t.Fatalf("%s: %+v gives %d, %t", rule, c, s, rotate)
			}
		}
		check(!rotate || c.Generated, "a token that is the user's is never made here")
		check(!rotate || c.RotationRequested || c.Missing, "nor is one replaced for no reason")
		check(!rotate || c.RotationRequested || c.Known || !c.Deployed, "nor that of an import")
		check(rotate || !c.RotationRequested || c.Unreadable, "a rotation that is requested is done")
		check((s == tokenMissing) == (c.Unreadable || c.Missing && !c.Generated), "a token is missing only if it cannot be read, or the user has to bring it")
		check(!c.Unreadable || !rotate, "what cannot be read is not replaced")
		check(s != tokenChanged || c.RotationRequested || c.Missing || c.Comparable || c.Ignored, "nothing is known to have changed that cannot be compared")
		check(s != tokenApplied || c.Comparable && c.Equal, "it is applied only if it is the one that was applied")
		check(s != tokenUnmanaged || c.Deployed && c.Generated && c.Missing && !c.Known, "none is managed only for an import")
	})
}
