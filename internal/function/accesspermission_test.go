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
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/testing/protocmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// A teamCase has merge patches for an access to a product in another namespace. Several patches
// for one object are applied in order.
type teamCase struct {
	access, product, namespace []string
	// subscription is nil if there is no Subscription.
	subscription   []string
	productMissing bool
}

// Patches of a teamCase.
const (
	asIs            = `{}`
	wantsGold       = `spec: {plan: gold}`
	approved        = `spec: {approvals: [{namespace: shop, name: web-shop, plan: gold}]}`
	unlabelled      = `metadata: {labels: {team: other}}`
	specGold        = `{metadata: {annotations: {` + grant.AnnotationPlan + `: gold, ` + AnnotationPlanObject + `: books.gold, ` + grant.AnnotationManualPlans + `: gold}}, spec: {forProvider: {subscriptionPlanId: plan-id-2}}}`
	hasGold         = `status: {atProvider: {subscriptionPlanId: plan-id-2}}`
	unapplied       = `status: {conditions: [{type: Applied, status: "False", reason: LegacyGateway}]}`
	withheld        = `{metadata: {annotations: {` + grant.AnnotationWithheld + `: ApprovalWithdrawn}}, spec: {forProvider: {status: INACTIVE}}}`
	suspendsRemoved = `spec: {removalPolicy: Suspend}`
	onlyBronze      = `spec: {plans: [{name: bronze}]}`
	alsoVIP         = `spec: {plans: [{name: vip, approval: Manual, subscriptionPlanRef: {name: books.bronze}}, {name: bronze}, {name: gold, approval: Manual}]}`
)

func (tc teamCase) run(t *testing.T, xr string) *fnv1.RunFunctionResponse {
	t.Helper()
	return runArgs(t, tc.args(t, xr))
}

// args answers the function's requirements as Crossplane does, until they are stable.
func (tc teamCase) args(t *testing.T, xr string) testArgs {
	t.Helper()
	object := func(is string, patches ...string) testObject {
		var change any = map[string]any{}
		for _, p := range patches {
			change = merge(change, patch(t, p))
		}
		return testObject{Is: is, Change: change.(map[string]any)}
	}
	args := testArgs{XR: xr, Change: object(xr, append([]string{`spec: {productRef: {namespace: platform}}`}, tc.access...)...).Change}
	if tc.subscription != nil {
		args.Observed = map[string]testObserved{
			nameSubscription: {testObject: object("teamSubscription", tc.subscription...), Keys: []string{keyToken, keySubscriptionID, keyAPIID}},
		}
	}
	cluster := map[string][]testObject{
		"Namespace//shop":            {object("namespace", tc.namespace...)},
		"SubscriptionPlan/platform/": {object("bronzeAtGateway"), object("goldAtGateway")},
		"APIProduct/platform/films":  {object("openProduct", `{metadata: {name: films}, spec: {allowedNamespaces: {matchLabels: {team: other}}}}`)},
	}
	if !tc.productMissing {
		cluster["APIProduct/platform/books"] = []testObject{object("openProduct", tc.product...)}
	}
	const maxIterations = 5
	for range maxIterations {
		rsp, required := runArgs(t, args), map[string][]testObject{}
		for name, s := range rsp.GetRequirements().GetResources() {
			required[name] = cluster[s.GetKind()+"/"+s.GetNamespace()+"/"+s.GetMatchName()]
		}
		if len(required) == len(args.Required) {
			return args
		}
		args.Required = required
	}
	t.Fatal("the requirements are not stable")
	return args
}

func TestAcrossNamespaces(t *testing.T) {
	type outcome struct {
		// Accepted is the reason of that condition. Gets is the Subscription's API, plan and status.
		Accepted, Gets string
		Ready, Waits   bool
	}
	const bronze, gold, suspendedBronze, suspendedGold = "books.v1 plan-id-1 ACTIVE", "books.v1 plan-id-2 ACTIVE", "books.v1 plan-id-1 INACTIVE", "books.v1 plan-id-2 INACTIVE"
	existing, onGold := []string{asIs}, []string{specGold, hasGold}
	cases := map[string]struct {
		reason string
		args   teamCase
		want   outcome
	}{
		"New":     {"A Subscription has IDs in place of references.", teamCase{}, outcome{Accepted: reasonAccepted, Gets: bronze}},
		"InForce": {"Nothing changes at rest.", teamCase{subscription: existing}, outcome{Accepted: reasonAccepted, Gets: bronze, Ready: true}},
		"PlanRecreatedWhileWaiting": {"The gateway has lost its data, and the plan that the access keeps has a new ID.",
			teamCase{subscription: existing, access: []string{wantsGold}, product: []string{`status: {plans: [{name: bronze, subscriptionPlan: books.bronze, id: new-id}]}`}},
			outcome{Accepted: grant.ReasonApprovalPending, Gets: "books.v1 new-id ACTIVE", Waits: true}},
		"NotAllowed": {"A product that is closed to a namespace does not exist for it.",
			teamCase{namespace: []string{unlabelled}, access: []string{wantsGold}}, outcome{Accepted: reasonProductMissing}},
		"NoLongerAllowed": {"The subscription is suspended, not deleted.",
			teamCase{namespace: []string{unlabelled}, subscription: existing}, outcome{Accepted: grant.ReasonNamespaceNotAllowed, Gets: suspendedBronze}},
		"AllowedAgain": {"The suspension ends.", teamCase{subscription: []string{withheld}}, outcome{Accepted: reasonAccepted, Gets: bronze}},
		"OwnSuspensionStays": {"The team's own suspension does not end with the product's.",
			teamCase{subscription: []string{withheld}, access: []string{`spec: {suspended: true}`}}, outcome{Accepted: reasonAccepted, Gets: suspendedBronze, Ready: true}},
		"NamesAnotherProduct": {"The Subscription's product decides, whichever product the spec names.",
			teamCase{namespace: []string{unlabelled}, subscription: existing, access: []string{`spec: {productRef: {name: films}}`}},
			outcome{Accepted: grant.ReasonNamespaceNotAllowed, Gets: suspendedBronze}},
		"NamesMissingProduct": {"The same goes for a product that does not exist.",
			teamCase{subscription: onGold, access: []string{`spec: {productRef: {name: nothing}}`}}, outcome{Accepted: grant.ReasonApprovalWithdrawn, Gets: suspendedGold}},
		"ProductMissing": {"A working access outlasts its product.",
			teamCase{subscription: existing, productMissing: true}, outcome{Accepted: reasonProductMissing, Gets: bronze, Ready: true}},
		"ProductMissingWhileWithheld": {"So does a suspension.",
			teamCase{subscription: []string{withheld}, productMissing: true}, outcome{Accepted: reasonProductMissing, Gets: suspendedBronze}},

		"ApprovalPending": {"A plan that needs approval gives nothing without it.", teamCase{access: []string{wantsGold}}, outcome{Accepted: grant.ReasonApprovalPending, Waits: true}},
		"Approved":        {"An approval gives the plan.", teamCase{access: []string{wantsGold}, product: []string{approved}}, outcome{Accepted: reasonAccepted, Gets: gold}},
		"OthersApproved": {"An approval is for one namespace, name and plan.",
			teamCase{access: []string{wantsGold}, product: []string{
				`spec: {approvals: [{namespace: mobile, name: web-shop, plan: gold}, {namespace: shop, name: other, plan: gold}, {namespace: shop, name: web-shop, plan: bronze}]}`}},
			outcome{Accepted: grant.ReasonApprovalPending, Waits: true}},
		"MovePending": {"An access keeps its plan while it waits.",
			teamCase{access: []string{wantsGold}, subscription: existing}, outcome{Accepted: grant.ReasonApprovalPending, Gets: bronze, Waits: true}},
		"MoveApproved": {"Then it moves.", teamCase{access: []string{wantsGold}, product: []string{approved}, subscription: existing}, outcome{Accepted: reasonAccepted, Gets: gold}},
		"ApprovalWithdrawn": {"Without its approval an access is suspended, and waits again.",
			teamCase{access: []string{wantsGold}, subscription: onGold}, outcome{Accepted: grant.ReasonApprovalWithdrawn, Gets: suspendedGold, Waits: true}},
		"LeavingUnapprovedPlan": {"The suspension lasts as long as the gateway has the plan.",
			teamCase{subscription: []string{hasGold, unapplied}}, outcome{Accepted: grant.ReasonApprovalWithdrawn, Gets: suspendedBronze}},
		"LeavingPlanWithTwoNames": {"The plan at the gateway counts under the name that the product grants.",
			teamCase{access: []string{wantsGold}, product: []string{alsoVIP, approved}, subscription: []string{specGold, unapplied}}, outcome{Accepted: reasonAccepted, Gets: gold}},
		"LeavingPlanRefusedTwice": {"Unless the product grants it under neither.",
			teamCase{access: []string{wantsGold}, product: []string{alsoVIP, approved, denied("bronze")}, subscription: []string{specGold, unapplied}},
			outcome{Accepted: grant.ReasonApprovalWithdrawn, Gets: suspendedGold}},
		"UnappliedMoveDenied": {"A plan that the gateway never got does not suspend the old plan.",
			teamCase{access: []string{wantsGold}, product: []string{denied("gold")}, subscription: []string{specGold, unapplied}}, outcome{Accepted: grant.ReasonDenied, Gets: bronze}},
		"UnappliedMoveUnapproved": {"Nor does the loss of its approval.",
			teamCase{access: []string{wantsGold}, subscription: []string{specGold, unapplied}}, outcome{Accepted: grant.ReasonApprovalWithdrawn, Gets: bronze}},
		"RemovedPlanSuspends": {"The product can end the accesses of a removed plan.",
			teamCase{access: []string{wantsGold}, product: []string{onlyBronze, approved, suspendsRemoved}, subscription: onGold}, outcome{Accepted: grant.ReasonRemoved, Gets: suspendedGold}},
		"RemovedAPISuspends": {"And those of a removed API.",
			teamCase{product: []string{`spec: {apis: [{name: v2, forProvider: {}}]}`, suspendsRemoved}, subscription: existing}, outcome{Accepted: grant.ReasonRemoved, Gets: suspendedBronze}},
		"Vetoed": {"An access is not ready while the provider keeps it closed.",
			teamCase{subscription: []string{`status: {grant: {withdrawn: closed}}`}}, outcome{Accepted: reasonAccepted, Gets: bronze}},
		"RemovedPlanUnapproved": {"Removing a plan does not lift its need for approval.",
			teamCase{access: []string{wantsGold}, product: []string{onlyBronze}, subscription: onGold}, outcome{Accepted: grant.ReasonApprovalWithdrawn, Gets: suspendedGold}},
		"RemovedPlanApproved": {"An approved access keeps a removed plan.",
			teamCase{access: []string{wantsGold}, product: []string{onlyBronze, approved}, subscription: onGold}, outcome{Accepted: reasonWithdrawn, Gets: gold, Ready: true}},
		"PlanNowAutomatic": {"The product's spec outranks the Subscription's record.",
			teamCase{access: []string{wantsGold}, product: []string{`spec: {plans: [{name: gold}]}`}, subscription: onGold}, outcome{Accepted: reasonAccepted, Gets: gold, Ready: true}},

		"ProviderConfig": {"The name would mean the team's own ProviderConfig.",
			teamCase{product: []string{`spec: {providerConfigRef: {kind: ProviderConfig}}`}}, outcome{Accepted: reasonConfigNotShared}},
		"ProviderConfigLater": {"An existing subscription stays at its gateway.",
			teamCase{product: []string{`spec: {providerConfigRef: {kind: ProviderConfig}}`}, subscription: existing}, outcome{Accepted: reasonGatewayKept, Gets: bronze, Ready: true}},
		"APINotDeployed": {"The handle may be another product's.", teamCase{product: []string{`status: {apis: []}`}}, outcome{Accepted: reasonProductNotReady}},
		"StatusLost": {"A product that was restored without status takes nothing away.",
			teamCase{product: []string{`status: {apis: [], plans: []}`}, subscription: existing}, outcome{Accepted: reasonAccepted, Gets: bronze, Ready: true}},
		"PlanRecreated": {"The Subscription follows the plan's ID.",
			teamCase{product: []string{`status: {plans: [{name: bronze, subscriptionPlan: books.bronze, id: new}]}`}, subscription: existing},
			outcome{Accepted: reasonAccepted, Gets: "books.v1 new ACTIVE"}},
		"OtherAPI": {"The API is fixed before the create is confirmed.",
			teamCase{access: []string{`spec: {api: v2}`}, subscription: []string{`status: {deployed: false}`}}, outcome{Accepted: reasonImmutable, Gets: bronze}},
		"UnknownAPI":  {"The API must be the product's.", teamCase{access: []string{`spec: {api: v3}`}}, outcome{Accepted: reasonAPIUnknown}},
		"UnknownPlan": {"So must the plan.", teamCase{access: []string{`spec: {plan: platinum}`}}, outcome{Accepted: reasonPlanUnknown}},
	}
	for name, tc := range cases {
		for _, xr := range []string{"access", "legacyAccess"} {
			t.Run(name+"/"+xr, func(t *testing.T) {
				rsp := tc.args.run(t, xr)
				composed := rsp.GetDesired().GetResources()
				got := outcome{Accepted: conditionIn(rsp, TypeAccepted).GetReason(), Ready: readyIn(rsp), Waits: waitsIn(rsp, "platform/books")}
				if sub := composed[nameSubscription]; sub != nil {
					spec := fields(sub.GetResource().AsMap(), "spec")
					got.Gets = text(spec, "forProvider", "apiId") + " " + text(spec, "forProvider", "subscriptionPlanId") + " " + text(spec, "forProvider", "status")
					if path := text(spec, "invocation", "path"); path != "/books/v1" {
						t.Errorf("the API's path is %q", path)
					}
				}
				if diff := cmp.Diff(tc.want, got); diff != "" {
					t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
				}
				if refused := conditionIn(rsp, TypeAccepted).GetStatus() == fnv1.Status_STATUS_CONDITION_FALSE; refused && !got.Ready {
					// Crossplane prints the names of unready resources only if it decides readiness itself.
					if composed[got.Accepted] == nil || rsp.GetDesired().GetComposite().GetReady() != fnv1.Ready_READY_UNSPECIFIED || text(statusIn(rsp), "reason") != got.Accepted {
						t.Errorf("the cause is not shown: %v, %v", slices.Collect(maps.Keys(composed)), statusIn(rsp))
					}
				}
			})
		}
	}
}

// A provider config that does not admit the namespace is no outage, although its reason is the same.
func TestConfigDoesNotAdmitNamespace(t *testing.T) {
	rsp := teamCase{subscription: []string{
		`status: {conditions: [{type: Applied, status: Unknown, reason: GatewayUnavailable, message: 'ClusterProviderConfig "default": namespace "shop" may not use it'}]}`,
	}}.run(t, "access")
	if got := text(statusIn(rsp), "message"); strings.Contains(got, "unavailable") || !strings.Contains(got, "the platform team has to look at") || !strings.HasSuffix(got, `namespace "shop" may not use it`) {
		t.Errorf("the access says %q", got)
	}
}

// A namespace that is not allowed cannot tell the product from one that does not exist.
func TestClosedProductLooksMissing(t *testing.T) {
	for _, access := range []string{asIs, wantsGold, `spec: {api: v3}`, `spec: {tokenSecretRef: {name: mine}}`} {
		missing := teamCase{access: []string{access}, productMissing: true}.run(t, "access")
		closed := teamCase{access: []string{access}, namespace: []string{unlabelled}}.run(t, "access")
		if diff := cmp.Diff(missing, closed, protocmp.Transform(), protocmp.IgnoreFields(missing, "requirements")); diff != "" {
			t.Errorf("%s: -missing, +closed:\n%s", access, diff)
		}
	}
}

// Crossplane may read Namespaces only if it was allowed to, so the function asks only if it must.
func TestNamespaceIsRequiredOnlyForLabels(t *testing.T) {
	for selector, want := range map[string]struct{ required, accepted bool }{
		`null`:                  {},
		`{matchLabels: null}`:   {accepted: true},
		`{matchLabels: {a: b}}`: {required: true},
		`{matchLabels: null, matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [shop]}]}`: {accepted: true},
		`{matchLabels: null, matchExpressions: [{key: team, operator: Exists}]}`:                                    {required: true, accepted: true},
	} {
		args := testArgs{XR: "access", Change: patch(t, `spec: {productRef: {namespace: platform}}`), Required: map[string][]testObject{
			requireProduct:   {{Is: "openProduct", Change: patch(t, `spec: {allowedNamespaces: `+selector+`}`)}},
			requireNamespace: {{Is: "namespace"}},
		}}
		rsp := runArgs(t, args)
		required, accepted := rsp.GetRequirements().GetResources()[requireNamespace] != nil, conditionIn(rsp, TypeAccepted).GetReason() == reasonAccepted
		if required != want.required || accepted != want.accepted {
			t.Errorf("%s: want %+v, got required %t, accepted %t", selector, want, required, accepted)
		}
	}
}

func TestDecideTTL(t *testing.T) {
	now := time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)
	for since, want := range map[string]time.Duration{"2027-01-01T11:56:00Z": ttlUnresponsive, "": ttlUnresponsive, "2027-01-01T11:50:00Z": ttlWaiting} {
		if got := decideTTL(decision{}, condition{Status: isFalse, Since: since}, now); got != want {
			t.Errorf("unresponsive since %q: want %s, got %s", since, want, got)
		}
	}
}

// A suspended team that moves to another plan learns why the move fails.
func TestSuspensionShowsRefusedMove(t *testing.T) {
	rsp := teamCase{access: []string{`spec: {plan: platinum}`}, subscription: []string{specGold, hasGold}}.run(t, "access")
	if c := conditionIn(rsp, TypeAccepted); c.GetReason() != grant.ReasonApprovalWithdrawn || !strings.Contains(c.GetMessage(), `"platinum"`) {
		t.Errorf("the access says %s: %s", c.GetReason(), c.GetMessage())
	}
}
