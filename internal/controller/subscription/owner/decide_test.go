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
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

func noneTaken(string) bool { return false }

func takenAre(ids ...string) func(string) bool {
	return func(id string) bool {
		for _, h := range ids {
			if h == id {
				return true
			}
		}
		return false
	}
}

// adoptionFacts are the arguments of Decide for a create that got a 409.
type adoptionFacts struct {
	Policy          v1alpha1.SubscriptionAdoptionPolicy
	Exclusive       bool
	Desired         spec.Desired
	RequestedID     string
	Generation      connection.Generation
	RequestedExists bool
	Listed          []gateway.Subscription
	Taken           func(id string) bool
}

func decideAdoption(f adoptionFacts) (candidates []gateway.Subscription, needsProof bool) {
	v := Decide(f.Desired, f.Listed, f.Taken, collision{
		Policy: f.Policy, Exclusive: f.Exclusive, Generation: f.Generation, RequestedID: f.RequestedID, RequestedExists: f.RequestedExists,
	})
	if v.Ours != nil {
		return []gateway.Subscription{*v.Ours}, v.NeedsProof
	}
	return v.Candidates, v.NeedsProof
}

func decideImport(d spec.Desired, id string, listed []gateway.Subscription) (*gateway.Subscription, *rules.Problem) {
	if s := Decide(d, listed, nil, Named(id)).Ours; s != nil {
		return s, nil
	}
	return nil, ImportRefused(d.APIID, id)
}

// contract: S7, S18, A5
func TestDecideImport(t *testing.T) {
	there := gateway.Subscription{ID: "id", ExternalRefID: "id", ApplicationID: "app", BillingCustomerID: "customer", BillingSubscriptionID: "billing"}
	cases := map[string]struct {
		reason string
		w      spec.Desired
		listed []gateway.Subscription
		want   bool
	}{
		"Fits":             {reason: "It is what the spec describes.", w: spec.Desired{ApplicationID: "app"}, listed: []gateway.Subscription{there}, want: true},
		"FitsInAll":        {reason: "In all that the spec gives.", w: spec.Desired{ApplicationID: "app", ExternalRefID: "id", BillingCustomerID: "customer", BillingSubscriptionID: "billing"}, listed: []gateway.Subscription{{ID: "x"}, there}, want: true},
		"Trimmed":          {reason: "Blanks around an application do not count.", w: spec.Desired{ApplicationID: "app"}, listed: []gateway.Subscription{{ID: "id", ApplicationID: " app\n"}}, want: true},
		"NoApplication":    {reason: "Blank, empty and absent mean none.", w: spec.Desired{}, listed: []gateway.Subscription{{ID: "id", ApplicationID: " "}}, want: true},
		"NotReported":      {reason: "What a gateway does not report cannot differ.", w: spec.Desired{ApplicationID: "app", ExternalRefID: "ref", BillingCustomerID: "c"}, listed: []gateway.Subscription{{ID: "id", ApplicationID: "app"}}, want: true},
		"Missing":          {reason: "It is not listed.", w: spec.Desired{ApplicationID: "app"}, listed: []gateway.Subscription{{ID: "ID"}, {ID: "id "}}},
		"OtherApplication": {reason: "It is a stranger's.", w: spec.Desired{ApplicationID: "other"}, listed: []gateway.Subscription{there}},
		"ApplicationUnset": {reason: "An import must state the application.", w: spec.Desired{}, listed: []gateway.Subscription{there}},
		"LetterCase":       {reason: "Letter case counts.", w: spec.Desired{ApplicationID: "APP"}, listed: []gateway.Subscription{there}},
		"OtherRef":         {reason: "It has another externalRefId.", w: spec.Desired{ApplicationID: "app", ExternalRefID: "other"}, listed: []gateway.Subscription{there}},
		"OtherCustomer":    {reason: "It is another customer's.", w: spec.Desired{ApplicationID: "app", BillingCustomerID: "other"}, listed: []gateway.Subscription{there}},
		"OtherBilling":     {reason: "It is billed elsewhere.", w: spec.Desired{ApplicationID: "app", BillingSubscriptionID: "other"}, listed: []gateway.Subscription{there}},
	}
	texts := map[string]bool{}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			tc.w.APIID = "books"
			got, p := decideImport(tc.w, "id", tc.listed)
			if (got != nil) != tc.want || (p == nil) != tc.want {
				t.Fatalf("%s decideImport(...): %+v, %v", tc.reason, got, p)
			}
			if got != nil && got.ID != "id" {
				t.Errorf("%s It is %q", tc.reason, got.ID)
			}
			if p != nil {
				texts[string(p.Reason)+p.Message] = true
			}
		})
	}
	if len(texts) != 1 {
		t.Errorf("missing and mismatching can be told apart: %v", texts)
	}
}

// contract: S11
func TestDecideRecovery(t *testing.T) {
	day := func(d int) time.Time { return time.Date(2026, time.August, d, 0, 0, 0, 0, time.UTC) }
	asked := record.Attempt{RequestedID: "asked", AbsentBefore: true, APIID: "books", ApplicationID: "app", PlanID: "plan", BillingCustomerID: "customer", BillingSubscriptionID: "billing", Known: []string{"known"}}
	like := func(id string, change ...func(*gateway.Subscription)) gateway.Subscription {
		s := gateway.Subscription{ID: id, APIID: "internal", ApplicationID: "app", SubscriptionPlanID: "plan", BillingCustomerID: "customer", BillingSubscriptionID: "billing", CreatedAt: day(5)}
		for _, c := range change {
			c(&s)
		}
		return s
	}
	attempt := func(change func(*record.Attempt)) record.Attempt {
		a := asked
		change(&a)
		return a
	}
	cases := map[string]struct {
		reason  string
		a       record.Attempt
		listed  []gateway.Subscription
		inPlace bool
		held    func(string) bool
		want    string
		problem xpv2.ConditionReason
	}{
		"Nothing":     {reason: "Nothing was created.", a: asked},
		"ByID":        {reason: "An in-place gateway gave it the requested ID.", a: asked, listed: []gateway.Subscription{like("other"), like("asked")}, inPlace: true, want: "asked"},
		"ByIDUnknown": {reason: "So may one of which nothing is known.", a: asked, listed: []gateway.Subscription{like("asked")}, want: "asked"},
		"ByFields":    {reason: "A legacy gateway chose the ID.", a: asked, listed: []gateway.Subscription{like("known"), like("new")}, want: "new"},
		"ByIDFirst":   {reason: "The requested ID leaves no doubt.", a: asked, listed: []gateway.Subscription{like("new"), like("asked")}, want: "asked"},
		"InPlaceNotByFields": {
			reason: "An in-place gateway does not choose IDs.", a: asked, listed: []gateway.Subscription{like("new")}, inPlace: true,
		},
		"NotAbsentBefore": {
			reason: "What was there before is not ours.", a: attempt(func(a *record.Attempt) { a.AbsentBefore = false }), listed: []gateway.Subscription{like("asked")}, inPlace: true,
		},
		"NotAbsentBeforeLegacy": {
			reason: "Not on any gateway.", a: attempt(func(a *record.Attempt) { a.AbsentBefore = false }), listed: []gateway.Subscription{like("asked")},
		},
		"NotRecorded": {
			reason: "Where it was not recorded what was there before, anything may have been.",
			a:      attempt(func(a *record.Attempt) { a.Known = nil }), listed: []gateway.Subscription{like("new")},
		},
		"NoneBefore": {
			reason: "Where nothing was, it is what came.",
			a:      attempt(func(a *record.Attempt) { a.Known = []string{} }), listed: []gateway.Subscription{like("new")}, want: "new",
		},
		"HeldByID":     {reason: "What others hold is not ours.", a: asked, listed: []gateway.Subscription{like("asked")}, inPlace: true, held: takenAre("asked")},
		"HeldByFields": {reason: "Not on a legacy gateway either.", a: asked, listed: []gateway.Subscription{like("theirs"), like("new")}, held: takenAre("theirs"), want: "new"},
		"Application":  {reason: "Another application's is not ours.", a: asked, listed: []gateway.Subscription{like("asked", func(s *gateway.Subscription) { s.ApplicationID = "other" })}},
		"Trimmed":      {reason: "Blanks around an application do not count.", a: asked, listed: []gateway.Subscription{like("asked", func(s *gateway.Subscription) { s.ApplicationID = " app " })}, want: "asked"},
		"Plan":         {reason: "One with another plan is not what was requested.", a: asked, listed: []gateway.Subscription{like("asked", func(s *gateway.Subscription) { s.SubscriptionPlanID = "other" })}},
		"Customer":     {reason: "Nor one of another customer.", a: asked, listed: []gateway.Subscription{like("asked", func(s *gateway.Subscription) { s.BillingCustomerID = "other" })}},
		"Billing":      {reason: "Nor one that is billed elsewhere.", a: asked, listed: []gateway.Subscription{like("new", func(s *gateway.Subscription) { s.BillingSubscriptionID = "" })}},
		"Ambiguous":    {reason: "One of several is not guessed at.", a: asked, listed: []gateway.Subscription{like("b"), like("a")}, problem: v1alpha1.ReasonAmbiguousAttempt},
		"AmbiguousButHeld": {
			reason: "Of those others hold none counts.", a: asked, listed: []gateway.Subscription{like("b"), like("a")}, held: takenAre("a"), want: "b",
		},
		"Older": {
			reason: "What is older than the object that asked is not its result, whatever its record says.",
			a:      attempt(func(a *record.Attempt) { a.Known = []string{} }), listed: []gateway.Subscription{like("older", func(s *gateway.Subscription) { s.CreatedAt = day(4) })},
		},
		"ClocksDiffer": {
			reason: "But the clocks of gateway and API server may differ.",
			a:      attempt(func(a *record.Attempt) { a.Known = []string{} }), listed: []gateway.Subscription{like("new", func(s *gateway.Subscription) { s.CreatedAt = day(5).Add(-4 * time.Minute) })}, want: "new",
		},
		"ByDate": {
			reason: "A date stands for too many IDs.",
			a:      attempt(func(a *record.Attempt) { a.Known = []string{day(4).Format(time.RFC3339Nano)} }),
			listed: []gateway.Subscription{like("old", func(s *gateway.Subscription) { s.CreatedAt = day(3) }), like("last", func(s *gateway.Subscription) { s.CreatedAt = day(4) }), like("new")}, want: "new",
		},
		"DateAmongIDs": {
			reason: "But not for one of several IDs.",
			a:      attempt(func(a *record.Attempt) { a.Known = []string{day(9).Format(time.RFC3339Nano), "known"} }), listed: []gateway.Subscription{like("new")}, want: "new",
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if tc.held == nil {
				tc.held = noneTaken
			}
			got, p := decideRecovery(lostCreate{Attempt: &tc.a, Born: day(5), AcceptsIDs: tc.inPlace}, tc.listed, tc.held)
			id := ""
			if got != nil {
				id = got.ID
			}
			if id != tc.want || spectest.ReasonOf(p) != tc.problem {
				t.Errorf("%s decideRecovery(...): %q, %v", tc.reason, id, p)
			}
			if p != nil && !strings.Contains(p.Message, "a, b") {
				t.Errorf("%s The message names no candidates: %s", tc.reason, p.Message)
			}
		})
	}
}

// contract: S7, S8, S9, S10
func TestDecideAdoption(t *testing.T) {
	const (
		legacy, inPlace, unknown = connection.GenerationLegacy, connection.GenerationInPlace, connection.GenerationUnknown
		unique, proven, never    = v1alpha1.SubscriptionAdoptIfUnique, v1alpha1.SubscriptionAdoptIfProven, v1alpha1.SubscriptionAdoptNever
	)
	ours := func(id string) gateway.Subscription { return gateway.Subscription{ID: id, ApplicationID: "app"} }
	theirs := gateway.Subscription{ID: "theirs", ApplicationID: "stranger"}
	type want struct {
		ID    string
		Proof bool
	}
	cases := map[string]struct {
		reason string
		listed []gateway.Subscription
		ref    string
		exists bool
		held   func(string) bool
		// want by generation and policy; absent means nothing is adopted.
		want map[connection.Generation]map[v1alpha1.SubscriptionAdoptionPolicy]want
	}{
		"Nothing":  {reason: "There is nothing to adopt."},
		"Stranger": {reason: "A stranger's is not ours.", listed: []gateway.Subscription{theirs}},
		"AskedID": {
			reason: "The requested ID of our application is ours everywhere.", listed: []gateway.Subscription{theirs, ours("asked"), ours("other")}, exists: true,
			want: map[connection.Generation]map[v1alpha1.SubscriptionAdoptionPolicy]want{
				legacy: {unique: {ID: "asked"}, proven: {ID: "asked"}}, inPlace: {unique: {ID: "asked"}, proven: {ID: "asked"}}, unknown: {unique: {ID: "asked"}, proven: {ID: "asked"}},
			},
		},
		"AskedIDOfStranger": {
			reason: "But not a stranger's.", listed: []gateway.Subscription{{ID: "asked", ApplicationID: "stranger"}}, exists: true,
		},
		"AskedIDHeld": {reason: "Nor one that is held.", listed: []gateway.Subscription{ours("asked")}, exists: true, held: takenAre("asked")},
		"AskedIDBilling": {
			reason: "Nor one that is billed to another customer.", listed: []gateway.Subscription{{ID: "asked", ApplicationID: "app", BillingCustomerID: "other"}}, exists: true,
		},
		"AskedIDOtherRef": {
			reason: "Nor one that says it is another.", listed: []gateway.Subscription{{ID: "asked", ExternalRefID: "other", ApplicationID: "app"}}, exists: true, ref: "asked",
		},
		"Only": {
			reason: "The only one of our application is, if the token proves it or a legacy gateway cannot tell.", listed: []gateway.Subscription{ours("only")},
			want: map[connection.Generation]map[v1alpha1.SubscriptionAdoptionPolicy]want{
				legacy: {unique: {ID: "only"}, proven: {ID: "only"}}, inPlace: {unique: {ID: "only", Proof: true}, proven: {ID: "only", Proof: true}},
			},
		},
		"OnlyBesideStranger": {
			reason: "Beside a stranger's a legacy gateway leaves doubt.", listed: []gateway.Subscription{theirs, ours("only")},
			want: map[connection.Generation]map[v1alpha1.SubscriptionAdoptionPolicy]want{
				legacy: {unique: {ID: "only"}}, inPlace: {unique: {ID: "only", Proof: true}, proven: {ID: "only", Proof: true}},
			},
		},
		"OnlyWithRef": {
			reason: "With externalRefId only a gateway that ignores it gives another ID.", listed: []gateway.Subscription{ours("only")}, ref: "asked",
			want: map[connection.Generation]map[v1alpha1.SubscriptionAdoptionPolicy]want{legacy: {unique: {ID: "only"}, proven: {ID: "only"}}},
		},
		"OnlyButIDExists": {
			reason: "If it was the ID that collided, the token proves nothing.", listed: []gateway.Subscription{ours("only")}, exists: true,
			want: map[connection.Generation]map[v1alpha1.SubscriptionAdoptionPolicy]want{legacy: {unique: {ID: "only"}, proven: {ID: "only"}}},
		},
		"OnlyHeld": {reason: "What is held is not adopted.", listed: []gateway.Subscription{ours("only")}, held: takenAre("only")},
		"Two":      {reason: "One of two is not guessed at.", listed: []gateway.Subscription{ours("a"), ours("b")}},
		"TwoOneHeld": {
			reason: "Not even if the other one is held.", listed: []gateway.Subscription{ours("a"), ours("b")}, held: takenAre("a"),
		},
		"Billing": {reason: "One that is billed to another customer does not fit.", listed: []gateway.Subscription{{ID: "only", ApplicationID: "app", BillingCustomerID: "other"}}},
		"Trimmed": {
			reason: "Blanks around an application do not count.", listed: []gateway.Subscription{{ID: "only", ApplicationID: " app"}},
			want: map[connection.Generation]map[v1alpha1.SubscriptionAdoptionPolicy]want{
				legacy: {unique: {ID: "only"}, proven: {ID: "only"}}, inPlace: {unique: {ID: "only", Proof: true}, proven: {ID: "only", Proof: true}},
			},
		},
	}
	for name, tc := range cases {
		for _, g := range []connection.Generation{legacy, inPlace, unknown} {
			for _, p := range []v1alpha1.SubscriptionAdoptionPolicy{unique, proven, never} {
				t.Run(strings.Join([]string{name, string(g), string(p)}, "/"), func(t *testing.T) {
					held := tc.held
					if held == nil {
						held = noneTaken
					}
					c, proof := decideAdoption(adoptionFacts{
						Policy: p, Generation: g, RequestedID: "asked", RequestedExists: tc.exists, Listed: tc.listed, Taken: held,
						Desired: spec.Desired{ApplicationID: "app", ExternalRefID: tc.ref, BillingCustomerID: "customer"},
					})
					got := want{Proof: proof}
					for _, s := range c {
						got.ID += s.ID
					}
					if diff := cmp.Diff(tc.want[g][p], got); diff != "" {
						t.Errorf("%s decideAdoption(...): -want, +got:\n%s", tc.reason, diff)
					}
				})
			}
		}
	}
}
