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
	"strings"
	"testing"
	"time"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// contract: R13
func TestRequestKeepsItsAPI(t *testing.T) {
	const (
		namesNoAPI = `spec: {api: null}`
		onlyV1     = `spec: {apis: [{name: v1, forProvider: {}}]}`
		madeForV1  = `status: {requestedProduct: platform/books, requestedApi: v1}`
	)
	type outcome struct{ Accepted, RequestedAPI, RequestedPlan, Gets string }
	cases := map[string]struct {
		reason          string
		access, product []string
		want            outcome
	}{
		"New":      {"A waiting request shows what it asks for.", nil, []string{onlyV1}, outcome{grant.ReasonApprovalPending, "v1", "gold", ""}},
		"AddedAPI": {"It goes on waiting for that API.", []string{madeForV1}, nil, outcome{grant.ReasonApprovalPending, "v1", "gold", ""}},
		"Denied":   {"A denial does not make it forget.", []string{madeForV1}, []string{denied("gold")}, outcome{grant.ReasonDenied, "v1", "gold", ""}},
		"Approved": {"It gets that API.", []string{madeForV1}, []string{approved}, outcome{reasonAccepted, "", "", "books.v1"}},
		"Lost":     {"So does an access whose Subscription was deleted.", []string{`status: {api: v1}`}, []string{approved}, outcome{reasonAccepted, "", "", "books.v1"}},
		"Named":    {"The spec outranks the status.", []string{madeForV1, `spec: {api: v2}`}, nil, outcome{grant.ReasonApprovalPending, "v2", "gold", ""}},
		"Mistyped": {"An unknown API is not remembered.", []string{`spec: {api: v9}`}, nil, outcome{reasonAPIUnknown, "", "gold", ""}},
		"OtherProduct": {"The API of one product says nothing about another.",
			[]string{`status: {requestedProduct: platform/films, requestedApi: v1}`}, nil, outcome{reasonAPINotNamed, "", "gold", ""}},
	}
	for name, tc := range cases {
		for _, xr := range []string{"access", "legacyAccess"} {
			t.Run(name+"/"+xr, func(t *testing.T) {
				args := teamCase{product: tc.product}.args(t, xr)
				args.Change = joined(args.Change, patched(t, "", append([]string{wantsGold, namesNoAPI}, tc.access...)...).Change)
				rsp := runArgs(t, args)
				got := outcome{
					conditionIn(rsp, TypeAccepted).GetReason(), text(statusIn(rsp), "requestedApi"), text(statusIn(rsp), "requestedPlan"),
					text(composedIn(rsp, nameSubscription), "spec", "forProvider", "apiId"),
				}
				if diff := cmp.Diff(tc.want, got); diff != "" {
					t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
				}
			})
		}
	}
}

// The Usage of a denied request would otherwise name the deleted ConfigMap of the waiting request for ever.
func TestRequestFollowsItsCause(t *testing.T) {
	args := teamCase{access: []string{wantsGold}, product: []string{denied("gold")}}.args(t, "access")
	args.Observed = map[string]testObserved{grant.ReasonDenied: {testObject: patched(t, "settled", `{kind: ConfigMap, metadata: {name: cause}}`)}}
	if usage := composedIn(runArgs(t, args), prefixRequest+"platform/books"); text(usage, "spec", "by", "resourceRef", "name") != "cause" {
		t.Errorf("the Usage is %v", usage)
	}
}

func TestDeniedRequestLetsItsProductGo(t *testing.T) {
	cases := map[string]struct {
		reason  string
		product []string
		// want is the object that the request's Usage protects.
		want string
	}{
		"Waiting":  {"A waiting request protects its product.", nil, "APIProduct books"},
		"Denied":   {"A denied request does not.", []string{denied("gold")}, "ConfigMap " + grant.RosterName("books")},
		"Deleting": {"A foreground deletion waits for the owner's list.", []string{denied("gold"), `metadata: {deletionTimestamp: "` + past + `"}`}, ""},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			rsp := teamCase{access: []string{wantsGold}, product: tc.product}.run(t, "access")
			of := fields(composedIn(rsp, prefixRequest+"platform/books"), "spec", "of")
			if got := strings.TrimSpace(text(of, "kind") + " " + text(of, "resourceRef", "name")); got != tc.want {
				t.Errorf("%s\nwant %q, got %q", tc.reason, tc.want, got)
			}
		})
	}
}

func inDays(n float64) string {
	return string(grant.InstantOf(time.Now().Add(time.Duration(n * 24 * float64(time.Hour)))))
}

func eventsIn(rsp *fnv1.RunFunctionResponse) map[string]string {
	events := map[string]string{}
	for _, r := range rsp.GetResults() {
		events[r.GetReason()] = r.GetMessage()
	}
	return events
}

// contract: R13
func TestTeamLearnsOfItsEnd(t *testing.T) {
	soon := inDays(3)
	sunset := func(at string) []string { return []string{deprecatedV1(`{sunset: "` + at + `", successor: v2}`)} }
	retirement := func(at string) string {
		return `API "v1" is deprecated, and access ends at ` + at + `; create an access to its successor, API "v2"`
	}
	told := func(at string) []string {
		return []string{`status: {conditions: [{type: Deprecated, message: '` + retirement(at) + `'}]}`}
	}
	applied := func(at string) []string {
		return []string{recorded(grant.AnnotationSunset, at), `spec: {expiresAt: "` + at + `"}`}
	}
	type events = map[string]string
	cases := map[string]struct {
		reason string
		args   teamCase
		// column is status.reason.
		column string
		want   events
	}{
		"Announced": {"The announcement is an event.", teamCase{product: sunset(future), subscription: applied(future)}, reasonAPIDeprecated, events{reasonAPIDeprecated: retirement(future)}},
		"Known":     {"It is not repeated.", teamCase{access: told(future), product: sunset(future), subscription: applied(future)}, reasonAPIDeprecated, events{}},
		"LastWeek":  {"The last week's warning is.", teamCase{access: told(soon), product: sunset(soon), subscription: applied(soon)}, reasonAPIDeprecated, events{eventExpiresSoon: retirement(soon)}},
		"Approval": {"Only the owner can extend an approval.", teamCase{access: []string{wantsGold}, product: []string{approvedUntil(soon)}}, reasonPending,
			events{eventExpiresSoon: `the approval for plan "gold" expires at ` + soon + `; to keep this access, ask the product's owner to extend the approval`}},
		"OwnExpiry": {"The team can extend its own expiry.", teamCase{access: []string{`spec: {expiresAt: "` + soon + `"}`}}, reasonPending,
			events{eventExpiresSoon: "this access expires at " + soon + "; to keep it, set a later spec.expiresAt, or remove the field"}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			rsp := tc.args.run(t, "access")
			if diff := cmp.Diff(tc.want, eventsIn(rsp)); diff != "" || text(statusIn(rsp), "reason") != tc.column {
				t.Errorf("%s\nthe column shows %q; -want, +got:\n%s", tc.reason, text(statusIn(rsp), "reason"), diff)
			}
		})
	}
}

// contract: R13
func TestMessagesQuoteTheContact(t *testing.T) {
	const (
		contact = `spec: {contact: "#books \"100%\"", documentationURL: "https://example.org/books"}`
		quoted  = `; the owner's contact is "#books \"100%\""; the product's documentation is at https://example.org/books`
	)
	cases := map[string]struct {
		args   teamCase
		quotes bool
	}{
		"Waiting":          {teamCase{access: []string{wantsGold}}, true},
		"Denied":           {teamCase{product: []string{denied("bronze")}, subscription: []string{asIs}}, true},
		"NoSuccessor":      {teamCase{product: []string{deprecatedV1(`{}`)}, subscription: []string{asIs}}, true},
		"ForAdministrator": {teamCase{namespace: []string{unlabelled}, subscription: []string{asIs}}, false},
		"NeverAllowed":     {teamCase{namespace: []string{unlabelled}}, false},
		"TeamsOwnFault":    {teamCase{access: []string{`spec: {plan: platinum}`}}, false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			tc.args.product = append(tc.args.product, contact)
			if got := text(statusIn(tc.args.run(t, "access")), "message"); got == "" || strings.HasSuffix(got, quoted) != tc.quotes {
				t.Errorf("the access says %q", got)
			}
		})
	}
}
