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

package diff

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func planLine(name, fields string) string {
	return fmt.Sprintf("{kind: SubscriptionPlan, metadata: {name: %s}, spec: {forProvider: {planName: %s}}}", name, fields)
}

func apiLine(name, context, more string) string {
	return fmt.Sprintf("{kind: RestApi, metadata: {name: %s}, spec: {%s}}", name,
		strings.NewReplacer("context: /"+name, "context: "+context, "GET, path: /", "POST, path: /mcp").Replace(apiSpec(name, more)))
}

func mcpLine(name, context, more string) string {
	return fmt.Sprintf(`{kind: Mcp, metadata: {name: %s}, spec: {forProvider: {displayName: %[1]s, version: v1, context: %s, upstream: {url: "https://t.example.org"%s}}}}`, name, context, more)
}

func subscriptionLine(name, api, more string) string {
	return fmt.Sprintf("{kind: Subscription, metadata: {name: %s}, spec: {forProvider: {apiIdRef: {name: %s}, applicationId: %[1]s, subscriptionTokenSecretRef: {name: values, key: %[1]s}%[3]s}}}", name, api, more)
}

func keyLine(name, secretKey string) string {
	return fmt.Sprintf("{kind: ApiKey, metadata: {name: %s}, spec: {forProvider: {parent: {kind: RestApi, id: books}, apiKeySecretRef: {name: values, key: %s}}}}", name, secretKey)
}

// TestOneWriteAfterAnother has changes in which a write or a deletion decides the outcome of another resource.
//
// contract: G1, G4
func TestOneWriteAfterAnother(t *testing.T) {
	type (
		files = []string
		want  = map[string]string
	)
	const (
		values  = "{kind: Secret, apiVersion: v1, metadata: {name: values}, stringData: {shop: SECRET-1, kiosk: SECRET-2, key: SECRET-4567890123456789012345678901234567890, spare: SECRET-4567890123456789012345678901234567891}}"
		limit   = ", throttleLimitCount: 9, throttleLimitUnit: Hour"
		offers  = ", subscriptionPlanRefs: [{name: gold}, {name: silver}]"
		noValue = ", auth: {header: A, valueSecretRef: {name: values, key: none}}"
	)
	spareLeaked := fmt.Sprintf("annotations: {%s: %q}", v1alpha1.AnnotationLeaked, leak.Fingerprint("SECRET-4567890123456789012345678901234567891"))
	on := func(plan string) string { return ", subscriptionPlanIdRef: {name: " + plan + "}" }
	until := func(year, key string) string {
		return strings.Replace(key, "parent:", "expiresAt: '"+year+"-01-01T00:00:00Z', parent:", 1)
	}
	gold, silver, books := planLine("gold", "Gold"), planLine("silver", "Silver"), apiLine("books", "/books", "")
	shop := subscriptionLine("shop", "books", on("gold"))
	twin := strings.Replace(subscriptionLine("kiosk", "books", ""), "key: kiosk", "key: shop", 1) // It has the token of shop.
	for name, tc := range map[string]struct {
		// history is applied in turn, and its last files are the base of the change.
		history []files
		change  files
		// elsewhere is in the cluster, but not in the files.
		elsewhere files
		legacy    bool
		// want has the action and the reason of each resource that is not unchanged.
		want want
	}{
		"NewPlanTakesAFreedName": {
			history: []files{{gold, books}},
			change:  files{planLine("gold", "Platinum"), planLine("best", "Gold"), books, subscriptionLine("shop", "books", on("best"))},
			want:    want{"SubscriptionPlan/gold": "update", "SubscriptionPlan/best": "create", "Subscription/shop": "create"},
		},
		"PlanTakesTheNameOfAPrunedPlan": {
			history: []files{{gold, silver, books, shop}},
			change:  files{planLine("silver", "Gold"), books, subscriptionLine("shop", "books", on("silver"))},
			want:    want{"SubscriptionPlan/gold": "delete", "SubscriptionPlan/silver": "update", "Subscription/shop": "update"},
		},
		"ReferenceToARenamedResource": {
			history: []files{{gold, books, shop}},
			change:  files{planLine("best", "Gold"), books, shop},
			want:    want{"Subscription/shop": "refused PlanMissing"},
		},
		"FormerPlanNameOutsideTheFiles": {
			history:   []files{{gold, books}},
			elsewhere: files{subscriptionLine("shop", "books", ", subscriptionPlanName: Gold")},
			change:    files{planLine("gold", "Platinum"), books},
			want:      want{"SubscriptionPlan/gold": "update", "Subscription/shop": "refused PlanMissing"},
		},
		"APIOffersAPrunedPlan": {
			history: []files{{gold, silver, apiLine("books", "/books", offers), shop}},
			change:  files{silver, apiLine("books", "/books", offers), subscriptionLine("shop", "books", on("silver"))},
			want:    want{"SubscriptionPlan/gold": "delete", "RestApi/books": "refused PlanMissing", "Subscription/shop": "update"},
		},
		"EditedAPIOffersAPrunedPlan": {
			history: []files{{gold, silver, apiLine("books", "/books", offers), shop}},
			change:  files{silver, apiLine("books", "/novels", offers), subscriptionLine("shop", "books", on("silver"))},
			want:    want{"SubscriptionPlan/gold": "delete", "RestApi/books": "update PlanMissing", "Subscription/shop": "update"},
		},
		"PrunedPlanGetsANewUser": {
			history: []files{{gold, silver, books, shop}},
			change:  files{silver, books, subscriptionLine("shop", "books", on("silver")), subscriptionLine("kiosk", "books", on("gold"))},
			want:    want{"SubscriptionPlan/gold": "refused", "Subscription/shop": "update", "Subscription/kiosk": "create"},
		},
		"EditedAPILacksAPlan": {
			history: []files{{books}},
			change:  files{apiLine("books", "/novels", offers)},
			want:    want{"RestApi/books": "update PlanMissing"},
		},
		"EditedPlanKeepsItsLimit": {
			legacy: true, history: []files{{planLine("gold", "Gold"+limit), books, shop}},
			change: files{planLine("gold", "Platinum"), books, shop},
			want:   want{"SubscriptionPlan/gold": "update LegacyGateway"},
		},
		"RenamedResourceKeepsItsLimit": {
			legacy: true, history: []files{{planLine("gold", "Gold"+limit), books, shop}},
			change: files{planLine("best", "Gold"), books, subscriptionLine("shop", "books", on("best"))},
			want:   want{"SubscriptionPlan/best": "refused LegacyGateway"},
		},
		"RecreatedWithItsFormerApplication": {
			history: []files{{gold, books, shop}, {gold, shop}},
			change:  files{gold, books, strings.Replace(shop, "applicationId: shop", "applicationId: store", 1)},
			want:    want{"RestApi/books": "create", "Subscription/shop": "create ImmutableField"},
		},
		"LaterKindKeepsItsRoute": {
			history: []files{{mcpLine("tools", "/tools", "")}},
			change:  files{mcpLine("tools", "/moved", noValue), apiLine("books", "/tools", ""), subscriptionLine("shop", "books", "")},
			want:    want{"Mcp/tools": "refused ValueSecretMissing", "RestApi/books": "conflict RouteConflict", "Subscription/shop": "refused ApiMissing"},
		},
		"WaitingWriteFreesARoute": {
			history: []files{{books, mcpLine("tools", "/tools", "")}, {books, mcpLine("tools", "/books", "")}},
			change:  files{mcpLine("tools", "/books", ""), apiLine("news", "/tools", ""), subscriptionLine("shop", "news", "")},
			want:    want{"RestApi/books": "delete", "Mcp/tools": "update", "RestApi/news": "create", "Subscription/shop": "create"},
		},
		"TwoKindsSwapRoutes": {
			history: []files{{books, mcpLine("tools", "/tools", "")}},
			change:  files{apiLine("books", "/tools", ""), mcpLine("tools", "/books", "")},
			want:    want{"RestApi/books": "update", "Mcp/tools": "update"},
		},
		"SwapWithATakenName": {
			history: []files{{books, apiLine("news", "/news", ""), mcpLine("tools", "/tools", "")}},
			change:  files{books, strings.Replace(apiLine("news", "/tools", ""), "displayName: news", "displayName: books", 1), mcpLine("tools", "/news", "")},
			want:    want{"RestApi/news": "conflict Conflict", "Mcp/tools": "conflict RouteConflict"},
		},
		"RecreatedAfterItsTokenWasTaken": {
			history: []files{{gold, books, shop}, {gold, shop}, {gold, books, shop, twin}},
			change:  files{gold, books, shop, twin},
			want:    want{"Subscription/shop": "conflict Conflict"},
		},
		"RouteIsCheckedBeforeASecret": {
			history: []files{{books}},
			change:  files{books, apiLine("news", "/books", `, policies: [{name: cors, version: v1, params: {a: '{{ secret "none" }}'}}]`)},
			want:    want{"RestApi/news": "conflict RouteConflict"},
		},
		"TokenOfARefusedSubscription": {
			history: []files{{gold, books, shop}, {gold, books, subscriptionLine("shop", "books", on("none"))}},
			change:  files{gold, books, subscriptionLine("shop", "books", on("none")), twin},
			want:    want{"Subscription/shop": "refused PlanMissing", "Subscription/kiosk": "conflict Conflict"},
		},
		"TokenIsStillTaken": {
			history: []files{{gold, books, shop, subscriptionLine("kiosk", "books", "")}, {gold, books, shop, twin}},
			change:  files{gold, books, shop, twin},
			want:    want{"Subscription/kiosk": "conflict Conflict"},
		},
		"KeysSwapValues": {
			history: []files{{books, keyLine("partner", "key"), keyLine("guest", "spare")}},
			change:  files{books, keyLine("partner", "spare"), keyLine("guest", "key")},
			want:    want{"ApiKey/partner": "update", "ApiKey/guest": "update"},
		},
		"KeysSwapValuesWhileAnExpiryMovesEarlier": {
			history: []files{{books, until("2101", keyLine("partner", "key")), keyLine("guest", "spare")}},
			change:  files{books, until("2100", keyLine("partner", "spare")), keyLine("guest", "key")},
			want:    want{"ApiKey/partner": "update", "ApiKey/guest": "update"},
		},
		"KeysSwapValuesWhileTheOtherExpiryMovesEarlier": {
			history: []files{{books, keyLine("partner", "key"), until("2101", keyLine("guest", "spare"))}},
			change:  files{books, keyLine("partner", "spare"), until("2100", keyLine("guest", "key"))},
			want:    want{"ApiKey/partner": "update", "ApiKey/guest": "update"},
		},
		// The provider's only write deletes the key that has held the record since the first change of expiry.
		"LeakOfATakenValue": {
			history: []files{
				{books, until("2100", keyLine("partner", "key")), keyLine("guest", "spare")},
				{books, until("2101", keyLine("partner", "key")), keyLine("guest", "spare")},
				{books, until("2100", keyLine("partner", "spare")), keyLine("guest", "spare")},
			},
			change: files{books, strings.Replace(until("2100", keyLine("partner", "spare")), "name: partner", "name: partner, "+spareLeaked, 1), keyLine("guest", "spare")},
			want:   want{"ApiKey/partner": "refused CredentialLeaked"},
		},
		"ValueOfARefusedKey": {
			history: []files{{books, keyLine("partner", "key")}, {books, keyLine("partner", "none")}},
			change:  files{books, keyLine("partner", "none"), keyLine("guest", "key")},
			want:    want{"ApiKey/partner": "refused TokenSecretMissing", "ApiKey/guest": "conflict Conflict"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, map[bool]emulator.Generation{true: emulator.Legacy, false: emulator.InPlace}[tc.legacy])
			manifests := func(lines files) string { return documents(append(files{values}, lines...)) }
			base := ""
			for _, lines := range tc.history {
				w.apply(documents(tc.elsewhere))
				w.sync(base, manifests(lines))
				base = manifests(lines)
			}
			results, got := w.predictPruning(base, manifests(tc.change)), want{}
			writes := w.sync(base, manifests(tc.change))
			for name, r := range results {
				if r.Action != Unchanged {
					got[name] = strings.TrimSpace(string(r.Action) + " " + r.Reason)
				}
				if outcome := outcomeOf(w.get(r.Kind, r.Name), writes[name]); outcome != claimOf(r) {
					t.Errorf("%s: diff predicted %q, but the outcome is %q", name, claimOf(r), outcome)
				}
			}
			if d := cmp.Diff(tc.want, got); d != "" {
				t.Errorf("-want +got:\n%s\n%v", d, results)
			}
		})
	}
}

// contract: G1
func TestFailOnAPartlyRefusedWrite(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	w.sync("", documents([]string{apiLine("books", "/books", "")}))
	files := documents([]string{apiLine("books", "/novels", ", subscriptionPlanRefs: [{name: none}]")})
	for outcome, code := range map[string]int{"update": 1, "refused": 1, "conflict": 0} {
		got := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: files}, "-f", "-", "--fail-on", outcome)
		if got.Code != code || !strings.Contains(got.Stdout, "not Ready afterwards") {
			t.Errorf("--fail-on %s: want exit code %d and a note, got %+v", outcome, code, got)
		}
	}
}

// The gateway checks an API's plans by name, and only when a subscription is written.
//
// contract: G1
func TestRenamedPlanIsNoLongerOffered(t *testing.T) {
	for name, tc := range map[string]struct {
		before, after string
		noted         bool
	}{
		"ByFormerName": {before: ", subscriptionPlans: [gold]", after: ", subscriptionPlans: [gold]", noted: true},
		"ByNewName":    {before: ", subscriptionPlans: [Gold]", after: ", subscriptionPlans: [Platinum]"},
		"ByReference":  {before: ", subscriptionPlanRefs: [{name: gold}]", after: ", subscriptionPlanRefs: [{name: gold}]"},
		"AnyPlan":      {},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.InPlace)
			base := documents([]string{planLine("gold", "Gold"), apiLine("books", "/books", tc.before)})
			w.sync("", base)
			got := w.predictPruning(base, documents([]string{planLine("gold", "Platinum"), apiLine("books", "/books", tc.after)}))
			if notes := got["SubscriptionPlan/gold"].Notes; strings.Contains(fmt.Sprint(notes), "former name: books") != tc.noted {
				t.Errorf("notes %q, want one about the API books: %t", notes, tc.noted)
			}
		})
	}
}
