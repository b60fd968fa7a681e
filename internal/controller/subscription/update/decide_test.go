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
	"reflect"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// contract: S1, S21, S22, S23, S24, S28, S29
func TestDecideUpdate(t *testing.T) {
	stamp := time.Date(2026, time.August, 1, 12, 0, 0, 5_000_000, time.UTC)
	moved, identity, missing, gone, pending := rules.Problemf(v1alpha1.ReasonImmutableField, "moved"), rules.Problemf(v1alpha1.ReasonImmutableField, "identity"), rules.Problemf(v1alpha1.ReasonTokenSecretMissing, "missing"),
		rules.Problemf(v1alpha1.ReasonPlanMissing, "gone"), rules.Problemf(v1alpha1.ReasonPlanPending, "pending")
	const held = "this legacy gateway cannot change the token of a subscription, and the provider does not know whether it has the token in the Secret; " +
		"restore the connection Secret's token there, or put a new token there"
	// inForce are the facts of an idle subscription.
	inForce := updateFacts{
		Desired:  spec.Desired{Status: "ACTIVE", Plan: spec.Plan{ID: "gold"}},
		Observed: gateway.Subscription{ID: "id", Status: "ACTIVE", SubscriptionPlanID: "gold", UpdatedAt: stamp},
		Token:    token.Applied, Accepted: stamp,
	}
	cases := map[string]struct {
		reason string
		change func(*updateFacts)
		want   decision
	}{
		"InForce":        {reason: "All is applied.", change: func(*updateFacts) {}, want: decision{}},
		"Status":         {reason: "Drift in the status is corrected.", change: func(c *updateFacts) { c.Observed.Status = "REVOKED" }, want: decision{Action: actionFull}},
		"StatusUnset":    {reason: "An absent status leaves it alone.", change: func(c *updateFacts) { c.Desired.Status, c.Observed.Status = "", "REVOKED" }, want: decision{}},
		"Plan":           {reason: "So is another plan.", change: func(c *updateFacts) { c.Observed.SubscriptionPlanID = "silver" }, want: decision{Action: actionFull}},
		"NoPlan":         {reason: "No plan means none.", change: func(c *updateFacts) { c.Desired.Plan.ID = "" }, want: decision{Action: actionFull}},
		"Token":          {reason: "A changed token is sent.", change: func(c *updateFacts) { c.Token = token.Changed }, want: decision{Action: actionFull}},
		"TokenUnknown":   {reason: "So is one of which nothing is known.", change: func(c *updateFacts) { c.Token = token.Unknown }, want: decision{Action: actionFull}},
		"TokenUnmanaged": {reason: "Where none is managed none is sent.", change: func(c *updateFacts) { c.Token = token.Unmanaged }, want: decision{}},

		"Moved": {reason: "Under another name nothing is sent.", change: func(c *updateFacts) {
			c.Renamed, c.Token, c.Desired.Plan.ID, c.Accepted = moved, token.Changed, "silver", stamp.Add(time.Second)
		}, want: decision{Problem: moved}},
		"MovedMore":   {reason: "Nor what gives access.", change: func(c *updateFacts) { c.Renamed, c.Observed.Status = moved, "REVOKED" }, want: decision{Problem: moved}},
		"MovedUnset":  {reason: "Nor without a status.", change: func(c *updateFacts) { c.Renamed, c.Desired.Status, c.Observed.Status = moved, "", "REVOKED" }, want: decision{Problem: moved}},
		"MovedLess":   {reason: "But what takes it away.", change: func(c *updateFacts) { c.Renamed, c.Desired.Status, c.Desired.Plan.ID = moved, "REVOKED", "silver" }, want: decision{Action: actionStatus, Problem: moved}},
		"MovedDone":   {reason: "Once.", change: func(c *updateFacts) { c.Renamed, c.Desired.Status, c.Observed.Status = moved, "REVOKED", "REVOKED" }, want: decision{Problem: moved}},
		"MovedLegacy": {reason: "On every gateway.", change: func(c *updateFacts) { c.Renamed, c.UpdatesOnlyStatus, c.Desired.Status = moved, true, "INACTIVE" }, want: decision{Action: actionStatus, Problem: moved}},
		"MovedPending": {reason: "Whatever else it would wait for.", change: func(c *updateFacts) {
			waitsFor(pending, "REVOKED", 0)(c)
			c.Renamed = moved
		}, want: decision{Action: actionStatus, Problem: moved}},
		"MovedIdentity": {reason: "It is complained about first.", change: func(c *updateFacts) { c.Renamed, c.Immutable = moved, identity }, want: decision{Problem: moved}},

		"Identity":           {reason: "An illegal edit is complained about.", change: func(c *updateFacts) { c.Immutable, c.Token = identity, token.Changed }, want: decision{Problem: identity}},
		"IdentityStatus":     {reason: "And the status goes out.", change: func(c *updateFacts) { c.Immutable, c.Desired.Status = identity, "REVOKED" }, want: decision{Action: actionStatus, Problem: identity}},
		"TokenMissing":       {reason: "A missing token is complained about.", change: func(c *updateFacts) { c.Token, c.TokenProblem, c.Desired.Plan.ID = token.Missing, missing, "silver" }, want: decision{Problem: missing}},
		"TokenMissingStatus": {reason: "And the status goes out.", change: func(c *updateFacts) { c.Token, c.TokenProblem, c.Desired.Status = token.Missing, missing, "INACTIVE" }, want: decision{Action: actionStatus, Problem: missing}},
		"TokenMissingActive": {reason: "Also if it gives access.", change: func(c *updateFacts) { c.Token, c.TokenProblem, c.Observed.Status = token.Missing, missing, "INACTIVE" }, want: decision{Action: actionStatus, Problem: missing}},
		"PlanGone":           {reason: "A plan that is gone is complained about.", change: func(c *updateFacts) { c.Desired.Plan = spec.Plan{Problem: gone} }, want: decision{Problem: gone}},
		"PlanGoneStatus":     {reason: "And the status goes out at once.", change: func(c *updateFacts) { c.Desired.Plan, c.Desired.Status = spec.Plan{Problem: gone}, "REVOKED" }, want: decision{Action: actionStatus, Problem: gone}},
		"PlanGoneToken":      {reason: "The token waits, since it cannot go out alone.", change: func(c *updateFacts) { c.Desired.Plan, c.Token = spec.Plan{Problem: gone}, token.Changed }, want: decision{Problem: gone}},
		"APIElsewhere": {
			reason: "An API on another gateway is complained about, and the status goes out.",
			change: func(c *updateFacts) {
				c.Desired.APIProblem, c.Desired.Status = rules.Problemf(v1alpha1.ReasonRefused, "elsewhere"), "REVOKED"
			},
			want: decision{Action: actionStatus, Problem: rules.Problemf(v1alpha1.ReasonRefused, "elsewhere")},
		},
		"APIMissing": {
			reason: "An API whose object is gone does not matter.",
			change: func(c *updateFacts) {
				c.Desired.APIProblem, c.Token = rules.Problemf(v1alpha1.ReasonAPIMissing, "gone"), token.Changed
			},
			want: decision{Action: actionFull},
		},

		"Pending":         {reason: "A plan that will be there is waited for.", change: func(c *updateFacts) { c.Desired.Plan = spec.Plan{Problem: pending, Pending: true} }, want: decision{Problem: pending, Waiting: true}},
		"PendingLess":     {reason: "Also if access is taken away.", change: waitsFor(pending, "REVOKED", planPatience-time.Nanosecond), want: decision{Problem: pending, Waiting: true}},
		"PendingLessLong": {reason: "But for two seconds at most.", change: waitsFor(pending, "REVOKED", planPatience), want: decision{Action: actionStatus, Problem: pending}},
		"PendingInactive": {reason: "That is so for both ways to take it away.", change: waitsFor(pending, "INACTIVE", time.Hour), want: decision{Action: actionStatus, Problem: pending}},
		"PendingLessDone": {reason: "What was taken away already is not sent again.", change: func(c *updateFacts) {
			waitsFor(pending, "REVOKED", time.Hour)(c)
			c.Observed.Status = "REVOKED"
		}, want: decision{Problem: pending}},
		"PendingMore": {reason: "To give access there is no hurry.", change: func(c *updateFacts) {
			waitsFor(pending, "ACTIVE", time.Hour)(c)
			c.Observed.Status = "REVOKED"
		}, want: decision{Problem: pending, Waiting: true}},
		"PendingUnset": {reason: "Nor without a status.", change: waitsFor(pending, "", time.Hour), want: decision{Problem: pending, Waiting: true}},

		"Foreign":        {reason: "A write that left only its stamp is answered.", change: func(c *updateFacts) { c.Observed.UpdatedAt = stamp.Add(time.Second) }, want: decision{Action: actionFull, ExternalWrite: true}},
		"ForeignEarlier": {reason: "Whatever clock it came from.", change: func(c *updateFacts) { c.Observed.UpdatedAt = stamp.Add(-time.Second) }, want: decision{Action: actionFull, ExternalWrite: true}},
		"ForeignMicros":  {reason: "Stamps are compared in milliseconds.", change: func(c *updateFacts) { c.Observed.UpdatedAt = stamp.Add(900 * time.Microsecond) }, want: decision{}},
		"StampUnknown":   {reason: "Without a known stamp none is foreign.", change: func(c *updateFacts) { c.Accepted = time.Time{} }, want: decision{}},
		"Rewritten":      {reason: "Not twice within ten minutes.", change: func(c *updateFacts) { c.Observed.UpdatedAt, c.ResentRecently = stamp.Add(time.Second), true }, want: decision{ExternalWrite: true, Contested: true}},
		"RewrittenStatus": {reason: "That delays no status.", change: func(c *updateFacts) {
			c.Accepted, c.ResentRecently, c.Desired.Status = stamp.Add(time.Second), true, "REVOKED"
		}, want: decision{Action: actionFull}},
		"RewrittenToken": {reason: "And no token.", change: func(c *updateFacts) {
			c.Accepted, c.ResentRecently, c.Token = stamp.Add(time.Second), true, token.Changed
		}, want: decision{Action: actionFull}},
		"LegacyForeign":   {reason: "On a legacy gateway no drift is left to correct.", change: func(c *updateFacts) { c.UpdatesOnlyStatus, c.Accepted = true, stamp.Add(time.Second) }, want: decision{}},
		"LostPlan":        {reason: "What does not last is not written again and again.", change: func(c *updateFacts) { c.KeepsBeingUndone, c.Observed.SubscriptionPlanID = true, "silver" }, want: decision{Contested: true, Problem: &rules.Problem{Reason: v1alpha1.ReasonRefused}}},
		"LostAccess":      {reason: "Not to give access either.", change: func(c *updateFacts) { c.KeepsBeingUndone, c.Observed.Status = true, "SUSPENDED" }, want: decision{Contested: true, Problem: &rules.Problem{Reason: v1alpha1.ReasonRefused}}},
		"LostRevocation":  {reason: "But always to take it away.", change: func(c *updateFacts) { c.KeepsBeingUndone, c.Desired.Status = true, "REVOKED" }, want: decision{Action: actionFull}},
		"LegacyToken":     {reason: "A legacy gateway is sent a token once.", change: func(c *updateFacts) { c.UpdatesOnlyStatus, c.Token = true, token.Changed }, want: decision{Action: actionFull}},
		"LegacyTokenSent": {reason: "And then told of.", change: func(c *updateFacts) { c.UpdatesOnlyStatus, c.SentAlready, c.Token = true, true, token.Changed }, want: decision{Problem: legacyProblem(false, token.Changed, "")}},
		"LegacyPlan":      {reason: "So is a plan.", change: func(c *updateFacts) { c.UpdatesOnlyStatus, c.Desired.Plan.ID = true, "silver" }, want: decision{Action: actionFull}},
		"LegacyPlanSent":  {reason: "And then told of.", change: func(c *updateFacts) { c.UpdatesOnlyStatus, c.SentAlready, c.Desired.Plan.ID = true, true, "silver" }, want: decision{Problem: legacyProblem(true, token.Applied, "")}},
		"LegacyBothStatus": {reason: "Which delays no status.", change: func(c *updateFacts) {
			c.UpdatesOnlyStatus, c.SentAlready, c.Desired.Plan.ID, c.Token, c.Desired.Status = true, true, "silver", token.Changed, "REVOKED"
		}, want: decision{Action: actionStatus, Problem: legacyProblem(true, token.Changed, "")}},
		"LegacyHeld": {reason: "A resumption waits for an unknown token, and needs no policy if a replacement is allowed.", change: holdsResumption(""),
			want: decision{Problem: rules.Problemf(v1alpha1.ReasonLegacyGateway, held)}},
		"LegacyHeldForbidden": {reason: "Otherwise the message says how to allow one.", change: holdsResumption("allow it"),
			want: decision{Problem: rules.Problemf(v1alpha1.ReasonLegacyGateway, held+" and allow it")}},
		"LegacyUnknown":    {reason: "A token of which nothing is known is not sent there.", change: func(c *updateFacts) { c.UpdatesOnlyStatus, c.Token = true, token.Unknown }, want: decision{}},
		"LegacyStatus":     {reason: "A status is.", change: func(c *updateFacts) { c.UpdatesOnlyStatus, c.Desired.Status = true, "REVOKED" }, want: decision{Action: actionFull}},
		"LegacySentBefore": {reason: "What is as it should be is not complained about.", change: func(c *updateFacts) { c.UpdatesOnlyStatus, c.SentAlready = true, true }, want: decision{}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			c := inForce
			tc.change(&c)
			got := decideUpdate(c)
			opts := cmp.Options{cmp.AllowUnexported(rules.Problem{})}
			if tc.want.Problem != nil && tc.want.Problem.Message == "" {
				opts = append(opts, cmpopts.IgnoreFields(rules.Problem{}, "Message"))
			}
			if diff := cmp.Diff(tc.want, got, opts); diff != "" {
				t.Errorf("%s decideUpdate(...): -want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// waitsFor a plan while a status is requested.
func waitsFor(p *rules.Problem, status string, since time.Duration) func(*updateFacts) {
	return func(c *updateFacts) {
		c.Desired.Plan, c.Desired.Status, c.PlanPendingFor = spec.Plan{Problem: p, Pending: true}, status, since
	}
}

// holdsResumption resumes a legacy gateway's subscription together with a token that the gateway may lack.
func holdsResumption(allowToken string) func(*updateFacts) {
	return func(c *updateFacts) {
		c.UpdatesOnlyStatus, c.Observed.Status, c.Token, c.HoldsResumption, c.AllowToken = true, "REVOKED", token.Unknown, true, allowToken
	}
}

func drawUpdateFacts(t *rapid.T) updateFacts {
	c := updateFacts{
		Desired:           spectest.Desired(t),
		Observed:          spectest.Subscription(t, "id"),
		Token:             spectest.OneOf(t, "token", token.Unmanaged, token.Applied, token.Changed, token.Unknown, token.Missing),
		PlanPendingFor:    spectest.OneOf(t, "pending for", 0, planPatience-1, planPatience, time.Hour),
		ResentRecently:    rapid.Bool().Draw(t, "rewritten"),
		KeepsBeingUndone:  rapid.Bool().Draw(t, "lost"),
		UpdatesOnlyStatus: rapid.Bool().Draw(t, "legacy"),
		SentAlready:       rapid.Bool().Draw(t, "sent already"),
	}
	if c.Token == token.Missing {
		c.TokenProblem = rules.Problemf(v1alpha1.ReasonTokenSecretMissing, "missing")
	}
	if spectest.OneOf(t, "moved", false, false, true) {
		c.Renamed = rules.Problemf(v1alpha1.ReasonImmutableField, "moved")
	}
	if rapid.Bool().Draw(t, "illegal") {
		c.Immutable = rules.Problemf(v1alpha1.ReasonImmutableField, "illegal")
	}
	if rapid.Bool().Draw(t, "stamp known") {
		c.Accepted = time.Unix(0, int64(spectest.OneOf(t, "stamp", 1, 2, 3))*int64(time.Millisecond))
	}
	return c
}

// contract: S1, S21, S22, S23, S24, S28, S29
func TestDecideUpdateInvariants(t *testing.T) {
	spectest.Runs(t, spectest.Decisions)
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
		stranded := c.Renamed != nil || c.Immutable != nil || c.Token == token.Missing || c.Desired.APIProblem != nil && c.Desired.APIProblem.Reason != v1alpha1.ReasonAPIMissing
		waits := !stranded && c.Desired.Plan.Pending && !(less && c.PlanPendingFor >= planPatience)

		check(u.Action != actionFull || u.Problem == nil, "while a problem stands not everything is sent")
		check(u.Action != actionStatus || u.Problem != nil && differs, "the status goes out alone only if it differs and the rest cannot")
		check(!differs || !less || u.Action != actionNone || waits, "what takes access away is sent, unless a plan is about to be there")
		check(!differs || u.Action != actionNone || waits || c.KeepsBeingUndone && !less || c.Renamed != nil && !less, "so is what gives access, unless it does not last or it is in doubt what is meant")
		check(c.Renamed == nil || u.Action == actionNone || u.Action == actionStatus && less, "under another name access is taken away, and nothing else is sent")
		check(c.Renamed == nil || u.Problem == c.Renamed, "another name is complained about")
		check(!stranded && c.Desired.Plan.Problem == nil || u.Problem != nil, "what cannot be is complained about")
		check(u.Waiting == waits, "only for a plan that is about to be there is there anything to wait for")
		check(!u.ExternalWrite || !c.Accepted.IsZero() && !spec.SameMillisecond(c.Accepted, c.Observed.UpdatedAt), "somebody else wrote only if updatedAt is another one than the known one")
		check(!c.UpdatesOnlyStatus || !u.ExternalWrite && (u.Action != actionFull || !c.SentAlready || differs && !planDiffers), "a legacy gateway is sent plan and token once")
		inForce := !stranded && c.Desired.Plan.Problem == nil && !differs && !planDiffers && (c.Token == token.Applied || c.Token == token.Unmanaged)
		check(!inForce || !c.Accepted.IsZero() && !spec.SameMillisecond(c.Accepted, c.Observed.UpdatedAt) || reflect.DeepEqual(u, decision{}), "nothing is done about what is applied")
		check(!reflect.DeepEqual(u, decision{}) || inForce || !stranded && !differs && !planDiffers && c.UpdatesOnlyStatus && c.Token == token.Unknown, "nothing is done only about what is applied")
		check(reflect.DeepEqual(u, decideUpdate(c)), "the same is judged the same")

		// Apply the decision, without any external write.
		after := c
		after.Accepted = time.Time{}
		switch u.Action {
		case actionFull:
			if after.Desired.Status != "" {
				after.Observed.Status = after.Desired.Status
			}
			if !c.UpdatesOnlyStatus {
				after.Observed.SubscriptionPlanID = after.Desired.Plan.ID
				if after.Token != token.Unmanaged {
					after.Token = token.Applied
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

func TestDrifted(t *testing.T) {
	revoked := v1alpha1.SubscriptionObservation{Status: "REVOKED", SubscriptionPlanID: "gold"}
	cases := map[string]struct {
		reason string
		last   v1alpha1.SubscriptionObservation
		got    gateway.Subscription
		action action
		want   []string
	}{
		"Status":    {reason: "It was as requested, and no longer is.", last: revoked, got: gateway.Subscription{Status: "ACTIVE", SubscriptionPlanID: "gold"}, action: actionFull, want: []string{`status to "ACTIVE"`}},
		"Both":      {reason: "So can both.", last: revoked, got: gateway.Subscription{Status: "ACTIVE"}, action: actionFull, want: []string{`status to "ACTIVE"`, `subscriptionPlanId to ""`}},
		"Alone":     {reason: "What is not sent is not set back.", last: revoked, got: gateway.Subscription{Status: "ACTIVE"}, action: actionStatus, want: []string{`status to "ACTIVE"`}},
		"NotNow":    {reason: "Nor is anything while nothing is sent.", last: revoked, got: gateway.Subscription{Status: "ACTIVE"}, action: actionNone},
		"Edited":    {reason: "What the gateway had before is not what anybody changed there.", last: v1alpha1.SubscriptionObservation{Status: "ACTIVE", SubscriptionPlanID: "silver"}, got: gateway.Subscription{Status: "ACTIVE", SubscriptionPlanID: "silver"}, action: actionFull},
		"Helped":    {reason: "What is requested by now needs no setting back.", last: v1alpha1.SubscriptionObservation{Status: "ACTIVE", SubscriptionPlanID: "gold"}, got: gateway.Subscription{Status: "REVOKED", SubscriptionPlanID: "gold"}, action: actionFull},
		"FirstLook": {reason: "It is not known what was there before.", last: v1alpha1.SubscriptionObservation{ID: "another", Status: "REVOKED"}, got: gateway.Subscription{Status: "ACTIVE", SubscriptionPlanID: "gold"}, action: actionFull},
		"Adopted":   {reason: "Nor of what is held and was not looked at.", got: gateway.Subscription{Status: "ACTIVE", SubscriptionPlanID: "silver"}, action: actionFull},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := spec.Desired{Status: "REVOKED", Plan: spec.Plan{ID: "gold"}}
			if diff := cmp.Diff(tc.want, drifted(w, tc.last, tc.got, tc.action)); diff != "" {
				t.Errorf("%s\n%s", tc.reason, diff)
			}
		})
	}
}

// contract: S28, A1
func TestCheckIgnored(t *testing.T) {
	cases := map[string]struct {
		reason     string
		generation connection.Generation
		planKept   bool
		sent       token.State
		want       xpv2.ConditionReason
	}{
		"Done":        {reason: "What was accepted was done.", generation: connection.GenerationInPlace, sent: token.Changed},
		"Kept":        {reason: "Unless the answer says otherwise.", generation: connection.GenerationInPlace, planKept: true, want: v1alpha1.ReasonRefused},
		"Unknown":     {reason: "Whatever gateway it is.", planKept: true, want: v1alpha1.ReasonRefused},
		"LegacyPlan":  {reason: "A legacy one keeps the plan.", generation: connection.GenerationLegacy, planKept: true, want: v1alpha1.ReasonLegacyGateway},
		"LegacyToken": {reason: "And the token.", generation: connection.GenerationLegacy, sent: token.Changed, want: v1alpha1.ReasonLegacyGateway},
		"Legacy":      {reason: "But not the status.", generation: connection.GenerationLegacy},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := spectest.ReasonOf(CheckIgnored(tc.generation == connection.GenerationLegacy, tc.planKept, tc.sent, "")); got != tc.want {
				t.Errorf("%s checkIgnored(...): want %q, got %q", tc.reason, tc.want, got)
			}
		})
	}
}

// contract: S23
func TestRevocationPending(t *testing.T) {
	cases := map[string]struct {
		reason string
		args   revocationFacts
		want   bool
	}{
		"Open":      {reason: "It was last seen with access.", args: revocationFacts{Desired: "REVOKED", Observed: "ACTIVE", ObservedSinceEdit: true}, want: true},
		"Suspended": {reason: "A suspension takes access away too.", args: revocationFacts{Desired: "INACTIVE", Observed: "ACTIVE", ObservedSinceEdit: true}, want: true},
		"Done":      {reason: "It was seen without.", args: revocationFacts{Desired: "REVOKED", Observed: "REVOKED", ObservedSinceEdit: true}},
		"Stale":     {reason: "That was before the spec said so.", args: revocationFacts{Desired: "REVOKED", Observed: "REVOKED"}, want: true},
		"Overtaken": {reason: "It may not stay so.", args: revocationFacts{Desired: "REVOKED", Observed: "REVOKED", ObservedSinceEdit: true, MayBeUndone: true}, want: true},
		"Active":    {reason: "To give access is not urgent.", args: revocationFacts{Desired: "ACTIVE", Observed: "REVOKED", MayBeUndone: true}},
		"Unsaid":    {reason: "Nor is what the spec does not say.", args: revocationFacts{Observed: "ACTIVE", MayBeUndone: true}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := revocationPending(tc.args); got != tc.want {
				t.Errorf("%s\njudgeRevocation(...): want %t, got %t", tc.reason, tc.want, got)
			}
		})
	}
}

// contract: S17
func TestDecideAssume(t *testing.T) {
	cases := map[string]struct {
		reason string
		args   assumeFacts
		want   bool
	}{
		"GatewayChoseID": {"A gateway never chooses an ID twice.", assumeFacts{Current: true, Healthy: true, GatewayChoseID: true, RecreateSent: true}, true},
		"UID":            {"No other resource may request a UID.", assumeFacts{Current: true, Healthy: true, IDIsUID: true}, true},
		"UIDRecreated":   {"Another gateway may have a copy.", assumeFacts{Current: true, Healthy: true, IDIsUID: true, RecreateSent: true}, false},
		"UserChoseID":    {"Anybody may reuse such an ID.", assumeFacts{Current: true, Healthy: true}, false},
		"Unconfirmed":    {"An annotation alone proves nothing.", assumeFacts{Healthy: true, GatewayChoseID: true}, false},
		"Failed":         {"The last assumption may have been wrong.", assumeFacts{Current: true, GatewayChoseID: true}, false},
		"Busy":           {"There may be a second subscription.", assumeFacts{Current: true, Healthy: true, Busy: true, GatewayChoseID: true}, false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := decideAssume(tc.args); got != tc.want {
				t.Errorf("%s decideAssume(%+v) = %t", tc.reason, tc.args, got)
			}
		})
	}
}
