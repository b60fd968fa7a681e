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
	"fmt"
	"strings"
	"testing"
	"time"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

const past, future, farFuture = "2020-01-01T00:00:00Z", "2200-01-01T00:00:00Z", "2300-01-01T00:00:00Z"

func approvedUntil(at string) string {
	return fmt.Sprintf(`spec: {approvals: [{namespace: shop, name: web-shop, plan: gold, expiresAt: %q}]}`, at)
}

func denied(plan string) string {
	return `spec: {denials: [{namespace: shop, name: web-shop, plan: ` + plan + `, reason: 'ask {{ env "X" }}; spec.rotation'}]}`
}

func deniedUntil(at string) string {
	return fmt.Sprintf(`spec: {denials: [{namespace: shop, name: web-shop, plan: bronze, expiresAt: %q}]}`, at)
}

func deprecatedV1(deprecation string) string {
	return `spec: {apis: [{name: v1, forProvider: {}, deprecation: ` + deprecation + `}, {name: v2, forProvider: {}}]}`
}

func recorded(annotation, at string) string {
	return fmt.Sprintf(`metadata: {annotations: {%s: %q}}`, annotation, at)
}

func composedIn(rsp *fnv1.RunFunctionResponse, name string) map[string]any {
	return rsp.GetDesired().GetResources()[name].GetResource().AsMap()
}

// waitsIn reports whether an access tells a product that it waits for approval.
func waitsIn(rsp *fnv1.RunFunctionResponse, product string) bool {
	return strings.Contains(text(composedIn(rsp, prefixRequest+product), "spec", "reason"), "waits for approval")
}

// The owner's denials, expiries and sunsets reach the Subscription, whatever the team edits.
//
// contract: R7
func TestOwnerEndsAccess(t *testing.T) {
	type outcome struct {
		// Accepted and Deprecated are the reasons of these conditions. Gets is the Subscription's plan, status and expiry.
		Accepted, Deprecated, Gets string
		Waits                      bool
	}
	const onlyV2 = `spec: {apis: [{name: v2, forProvider: {}}]}`
	gold, existing, onGold := []string{wantsGold}, []string{asIs}, []string{specGold, hasGold}
	sunset := func(at string) []string { return []string{deprecatedV1(`{sunset: "` + at + `", successor: v2}`)} }
	cases := map[string]struct {
		reason string
		args   teamCase
		want   outcome
	}{
		"Denied":     {"A denied request gets nothing, and waits no longer.", teamCase{access: gold, product: []string{denied("gold")}}, outcome{Accepted: grant.ReasonDenied}},
		"DeniedMove": {"The old plan stays.", teamCase{access: gold, product: []string{denied("gold")}, subscription: existing}, outcome{Accepted: grant.ReasonDenied, Gets: "plan-id-1 ACTIVE"}},
		"DeniedAutomaticPlan": {"A denial also suspends a plan that needs no approval.",
			teamCase{product: []string{denied("bronze")}, subscription: existing}, outcome{Accepted: grant.ReasonDenied, Gets: "plan-id-1 INACTIVE"}},
		"DeniedForNow": {"A denial holds until its expiry.",
			teamCase{product: []string{deniedUntil(future)}, subscription: existing}, outcome{Accepted: grant.ReasonDenied, Gets: "plan-id-1 INACTIVE"}},
		"DenialExpired": {"Then the access works again.",
			teamCase{product: []string{deniedUntil(past)}, subscription: []string{withheld}}, outcome{Accepted: reasonAccepted, Gets: "plan-id-1 ACTIVE"}},
		"DeniedAndApproved": {"A denial wins over an approval.", teamCase{access: gold, product: []string{approved, denied("gold")}}, outcome{Accepted: grant.ReasonDenied}},
		"DeniedAfterApproval": {"Also for an access that has the plan.",
			teamCase{access: gold, product: []string{approved, denied("gold")}, subscription: onGold}, outcome{Accepted: grant.ReasonDenied, Gets: "plan-id-2 INACTIVE"}},
		"DeniedAndFleeing": {"Asking for another plan does not end the suspension before the move.",
			teamCase{access: []string{`spec: {plan: platinum}`}, product: []string{denied("gold")}, subscription: onGold}, outcome{Accepted: grant.ReasonDenied, Gets: "plan-id-2 INACTIVE"}},
		"Expires": {"The provider gets the time, and so needs no reconcile of the access.",
			teamCase{access: gold, product: []string{approvedUntil("2200-01-01T02:00:00+02:00")}}, outcome{Accepted: reasonAccepted, Gets: "plan-id-2 ACTIVE " + future}},
		"TeamCannotExtend": {"The earlier time counts.",
			teamCase{access: []string{wantsGold, `spec: {expiresAt: "` + farFuture + `"}`}, product: []string{approvedUntil(future)}}, outcome{Accepted: reasonAccepted, Gets: "plan-id-2 ACTIVE " + future}},
		"TeamCanShorten": {"Also if it is the team's.",
			teamCase{access: []string{wantsGold, `spec: {expiresAt: "` + future + `"}`}, product: []string{approvedUntil(farFuture)}}, outcome{Accepted: reasonAccepted, Gets: "plan-id-2 ACTIVE " + future}},
		"Expired": {"The request waits again.",
			teamCase{access: gold, product: []string{approvedUntil(past)}, subscription: onGold}, outcome{Accepted: grant.ReasonApprovalExpired, Gets: "plan-id-2 INACTIVE " + past, Waits: true}},
		"ExpiredInYearOne": {"No time is too early for the Subscription's CRD.",
			teamCase{access: gold, product: []string{approvedUntil("0001-01-01T00:00:00Z")}, subscription: onGold}, outcome{Accepted: grant.ReasonApprovalExpired, Gets: "plan-id-2 INACTIVE 1970-01-01T00:00:00Z", Waits: true}},
		"ExpiredMove": {"An expired approval does not end the plan that the access has.",
			teamCase{access: gold, product: []string{approvedUntil(past)}, subscription: existing}, outcome{Accepted: grant.ReasonApprovalExpired, Gets: "plan-id-1 ACTIVE", Waits: true}},
		"ExpiryOutlastsProduct": {"Losing the product lifts no expiry.",
			teamCase{access: gold, productMissing: true, subscription: append(onGold, recorded(grant.AnnotationApprovedUntil, future))}, outcome{Accepted: reasonProductMissing, Gets: "plan-id-2 ACTIVE " + future}},
		"NewToDeprecated":       {"A deprecated API takes no new access.", teamCase{product: sunset(future)}, outcome{Accepted: reasonAPIDeprecated}},
		"ApprovedForDeprecated": {"Nor an approved one.", teamCase{access: gold, product: append(sunset(future), approved)}, outcome{Accepted: reasonAPIDeprecated}},
		"SubscriptionLost": {"An access that lost its Subscription is not new.",
			teamCase{access: []string{`status: {api: v1}`}, product: sunset(future)}, outcome{Accepted: reasonAccepted, Deprecated: reasonAPIDeprecated, Gets: "plan-id-1 ACTIVE " + future}},
		"Deprecated": {"An access lasts until the sunset.",
			teamCase{product: sunset(future), subscription: existing}, outcome{Accepted: reasonAccepted, Deprecated: reasonAPIDeprecated, Gets: "plan-id-1 ACTIVE " + future}},
		"WithoutSunset": {"Without a sunset it goes on.",
			teamCase{product: []string{deprecatedV1(`{}`)}, subscription: existing}, outcome{Accepted: reasonAccepted, Deprecated: reasonAPIDeprecated, Gets: "plan-id-1 ACTIVE"}},
		"Sunset": {"Then it ends.", teamCase{product: sunset(past), subscription: existing}, outcome{Accepted: grant.ReasonSunset, Deprecated: grant.ReasonSunset, Gets: "plan-id-1 INACTIVE " + past}},
		"RemovedAfterSunset": {"Cleaning up the product revives no access.",
			teamCase{product: []string{onlyV2}, subscription: []string{recorded(grant.AnnotationSunset, past)}}, outcome{Accepted: grant.ReasonSunset, Deprecated: grant.ReasonSunset, Gets: "plan-id-1 INACTIVE " + past}},
		"TakenBack": {"Removing the deprecation does.",
			teamCase{access: []string{`status: {conditions: [{type: Deprecated}]}`}, subscription: []string{recorded(grant.AnnotationSunset, past)}},
			outcome{Accepted: reasonAccepted, Deprecated: reasonCurrent, Gets: "plan-id-1 ACTIVE"}},
	}
	for name, tc := range cases {
		for _, xr := range []string{"access", "legacyAccess"} {
			t.Run(name+"/"+xr, func(t *testing.T) {
				rsp := tc.args.run(t, xr)
				spec := fields(composedIn(rsp, nameSubscription), "spec")
				got := outcome{
					Accepted: conditionIn(rsp, TypeAccepted).GetReason(), Deprecated: conditionIn(rsp, TypeDeprecated).GetReason(),
					Gets:  strings.TrimSpace(text(spec, "forProvider", "subscriptionPlanId") + " " + text(spec, "forProvider", "status") + " " + text(spec, "expiresAt")),
					Waits: waitsIn(rsp, "platform/books"),
				}
				if diff := cmp.Diff(tc.want, got); diff != "" {
					t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
				}
			})
		}
	}
}

// A team's purpose and an owner's reason arrive as they were written.
func TestTextStaysText(t *testing.T) {
	const purpose = "100% {{ secret \"x\" }}\n- \x1b[31m"
	usage := composedIn(teamCase{access: []string{wantsGold, fmt.Sprintf(`spec: {purpose: %q}`, purpose)}}.run(t, "access"), prefixRequest+"platform/books")
	product := runArgs(t, testArgs{XR: "openProduct", Required: map[string][]testObject{requireRequests: {{Is: "usage", Change: usage}}}})
	if got := objects(statusIn(product), "waiting"); len(got) != 1 || got[0]["purpose"] != purpose {
		t.Errorf("the product lists %q", got)
	}
	refused := conditionIn(teamCase{access: []string{wantsGold}, product: []string{denied("gold")}}.run(t, "access"), TypeAccepted)
	if want := `"ask {{ env \"X\" }}; spec.rotation"`; !strings.Contains(refused.GetMessage(), want) {
		t.Errorf("want %s in %s", want, refused.GetMessage())
	}
}

// Nothing else would wake a suspended access for an hour.
func TestAccessWakesWhenItsDenialExpires(t *testing.T) {
	rsp := teamCase{product: []string{deniedUntil(inDays(0.01))}, subscription: []string{
		`{metadata: {annotations: {` + grant.AnnotationWithheld + `: Denied}}, spec: {forProvider: {status: INACTIVE}}}`,
	}}.run(t, "access")
	if ttl := rsp.GetMeta().GetTtl().AsDuration(); ttl > 15*time.Minute {
		t.Errorf("the response is valid for %s", ttl)
	}
}

func TestShorten(t *testing.T) {
	now := time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)
	for at, want := range map[grant.Instant]time.Duration{"": time.Minute, past: time.Minute, "9999-01-01T00:00:00Z": time.Minute, "2027-01-01T12:00:20Z": 21 * time.Second} {
		if got := shorten(time.Minute, at, now); got != want {
			t.Errorf("until %q: want %s, got %s", at, want, got)
		}
	}
}
