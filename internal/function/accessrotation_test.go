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

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
)

// An accessCase has merge patches for an access, its Subscription and its product.
type accessCase struct {
	access, subscription, product string
	productMissing                bool
	// secretID replaces the subscription ID in the Secret.
	secretID  string
	tokenLost bool
}

func (tc accessCase) run(t *testing.T) *fnv1.RunFunctionResponse {
	t.Helper()
	sub := testObserved{testObject: testObject{Is: "subscription", Change: patch(t, tc.subscription)}, Keys: []string{keySubscriptionID, keyAPIID, keyURL}}
	if !tc.tokenLost {
		sub.Keys = append(sub.Keys, keyToken)
	}
	if tc.secretID != "" {
		sub.Details = map[string]string{keySubscriptionID: tc.secretID}
	}
	required := map[string][]testObject{requireProduct: nil, requirePlans: {{Is: "goldAtGateway"}, {Is: "bronzeAtGateway"}}}
	if !tc.productMissing {
		required[requireProduct] = []testObject{{Is: "product", Change: patch(t, tc.product)}}
	}
	return runArgs(t, testArgs{
		XR: "access", Change: patch(t, tc.access), Required: required,
		Observed: map[string]testObserved{nameSubscription: sub},
	})
}

func conditionIn(rsp *fnv1.RunFunctionResponse, conditionType string) *fnv1.Condition {
	for _, c := range rsp.GetConditions() {
		if c.GetType() == conditionType {
			return c
		}
	}
	return nil
}

func statusIn(rsp *fnv1.RunFunctionResponse) map[string]any {
	return fields(rsp.GetDesired().GetComposite().GetResource().AsMap(), "status")
}

// readyIn derives a composite's readiness as Crossplane does.
func readyIn(rsp *fnv1.RunFunctionResponse) bool {
	for _, r := range rsp.GetDesired().GetResources() {
		if r.GetReady() != fnv1.Ready_READY_TRUE {
			return false
		}
	}
	return rsp.GetDesired().GetComposite().GetReady() != fnv1.Ready_READY_FALSE
}

func TestRotationSpec(t *testing.T) {
	const (
		asked  = `spec: {replacementPolicy: ZeroDowntime, rotation: {every: 720h, overlap: 90m}}`
		stored = `spec: {replacementPolicy: ZeroDowntime, rotation: {every: 720h0m0s, overlap: 1h30m0s}}`
		own    = `spec: {tokenSecretRef: {name: mine}}`
	)
	cases := map[string]struct {
		reason string
		args   accessCase
		want   string
	}{
		"PassedOn": {reason: "Durations have the form that the provider writes.", args: accessCase{product: asked}, want: stored},
		"Removed":  {reason: "The Subscription follows its product.", args: accessCase{subscription: stored}, want: `spec: {}`},
		"OwnToken": {
			reason: "The API server refuses a schedule for an own token.",
			args:   accessCase{product: asked, access: own}, want: `spec: {replacementPolicy: ZeroDowntime, rotation: {overlap: 1h30m0s}}`,
		},
		"OwnTokenDenied": {
			reason: "The token stays a generated token, and keeps its schedule.",
			args:   accessCase{product: `spec: {ownTokens: Deny, rotation: {every: 1h}}`, access: own}, want: `spec: {rotation: {every: 1h0m0s}}`,
		},
		"OwnTokenKept": {
			reason: "The reference that the Subscription gets decides, not the reference that the access asks for.",
			args: accessCase{
				product: `spec: {ownTokens: Deny, rotation: {every: 1h}}`, access: own,
				subscription: `spec: {forProvider: {subscriptionTokenSecretRef: {name: earlier}}}`,
			},
			want: `spec: {}`,
		},
		"ProductMissing": {reason: "The settings outlast their product.", args: accessCase{subscription: stored, productMissing: true}, want: stored},
		"OtherProduct": {
			reason: "A refused move brings no settings of the other product.",
			args:   accessCase{subscription: stored, access: `spec: {productRef: {name: films}}`, product: `spec: {replacementPolicy: AllowDowntime}`}, want: stored,
		},
		"Microseconds": {reason: "The CRD refuses the unit µs.", args: accessCase{product: `spec: {rotation: {overlap: 0.5ms}}`}, want: `spec: {rotation: {overlap: 0s}}`},
		"Expiry": {
			reason: "A time has the form that the provider writes, and needs no product.",
			args:   accessCase{access: `spec: {expiresAt: "2099-06-30T02:00:00.5+02:00"}`, productMissing: true}, want: `spec: {expiresAt: "2099-06-30T00:00:00Z"}`,
		},
		"Year10000": {reason: "The CRD refuses a year with five digits.", args: accessCase{access: `spec: {expiresAt: "9999-12-31T23:59:59-01:00"}`}, want: `spec: {}`},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			spec := fields(tc.args.run(t).GetDesired().GetResources()[nameSubscription].GetResource().AsMap(), "spec")
			got := map[string]any{}
			for _, field := range []string{"replacementPolicy", "rotation", "expiresAt"} {
				if value, ok := spec[field]; ok {
					got[field] = value
				}
			}
			if diff := cmp.Diff(fields(patch(t, tc.want), "spec"), got); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// reports is the conditions of a ready Subscription with this Applied condition.
func reports(status, reason, inForce string) string {
	return `conditions: [{type: Ready, status: "True"}, {type: Applied, status: "` + status + `", reason: ` + reason + `}, {type: TokenInForce, reason: ` + inForce + `}]`
}

// An access stays ready and published while its subscription is replaced, and shows the times.
func TestRotationStatus(t *testing.T) {
	replacing := reports(isFalse, reasonReplacing, "NotApplied")
	type shown struct {
		Ready                    bool
		State, Applied, Next, To string
	}
	cases := map[string]struct {
		reason string
		args   accessCase
		want   shown
	}{
		"Replacing": {
			reason: "The old token works while the router learns the new token.",
			args:   accessCase{subscription: `status: {` + replacing + `}`}, want: shown{Ready: true, State: "ACTIVE", Applied: reasonReplacing},
		},
		"SecretAhead": {
			reason: "The Secret has the second subscription's ID before the status has.",
			args:   accessCase{secretID: "new", subscription: `status: {replacement: {secondId: new}, ` + replacing + `}`}, want: shown{Ready: true, State: "ACTIVE", Applied: reasonReplacing},
		},
		"SecretBehind": {
			reason: "Crossplane's cache of Secrets lags behind the status.",
			args:   accessCase{secretID: "old", subscription: `status: {formerIds: [old]}`}, want: shown{Ready: true, State: "ACTIVE", Applied: "Applied"},
		},
		"Recreated": {
			reason: "A delete and create announces no ID.",
			args:   accessCase{secretID: "new", subscription: `status: {connectionSecretName: web-shop, ` + replacing + `}`}, want: shown{Ready: true, State: "ACTIVE", Applied: reasonReplacing},
		},
		"SecretOfAnotherOwner": {
			reason: "A replacement is no reason to accept a Secret that the provider has not written.",
			args:   accessCase{secretID: "other", subscription: `status: {` + replacing + `}`}, want: shown{State: "ACTIVE", Applied: reasonReplacing},
		},
		"SecretSwapped": {
			reason: "At rest, only the ID counts.",
			args:   accessCase{secretID: "other", subscription: `status: {connectionSecretName: web-shop}`}, want: shown{State: "ACTIVE", Applied: "Applied"},
		},
		"Times": {
			reason: "A team sees when its token changes, and how long the old token works.",
			args:   accessCase{subscription: `status: {atProvider: {nextRotationAt: "2027-02-01T00:00:00Z", retiring: {id: old, until: "2027-01-02T00:00:00Z"}}}`},
			want:   shown{Ready: true, State: "ACTIVE", Applied: "Applied", Next: "2027-02-01T00:00:00Z", To: "2027-01-02T00:00:00Z"},
		},
		"Expired": {
			reason: "An expiry is what the spec asks for.",
			args:   accessCase{subscription: `status: {atProvider: {status: INACTIVE}, ` + reports(isTrue, reasonExpired, "InForce") + `}`},
			want:   shown{Ready: true, State: stateExpired, Applied: reasonExpired},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			rsp := tc.args.run(t)
			status := statusIn(rsp)
			got := shown{readyIn(rsp), text(status, "state"), conditionIn(rsp, TypeApplied).GetReason(), text(status, "nextRotationAt"), text(status, "overlapEndsAt")}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
			if hasURL := text(status, "url") != ""; hasURL != tc.want.Ready {
				t.Errorf("%s\nstatus.url is %q", tc.reason, text(status, "url"))
			}
		})
	}
}

func TestExplainLegacy(t *testing.T) {
	const (
		asksGold = `spec: {plan: gold}`
		metadata = "metadata: {annotations: {access.apiplatform.crossplane.io/plan: gold}}\n"
		gold     = metadata + "spec: {forProvider: {subscriptionPlanIdRef: {name: books.gold}}}\n"
	)
	sameToken, newToken := `status: {`+reports(isFalse, "LegacyGateway", "InForce")+`}`, `status: {`+reports(isFalse, "LegacyGateway", "LegacyGateway")+`}`
	const allow = `the administrator of APIProduct "books" has to set spec.replacementPolicy to `
	const never = "spec: {replacementPolicy: Never}\n"
	created := func(status string) string {
		return strings.Replace(status, "status: {", "status: {atProvider: {origin: Created}, ", 1)
	}
	cases := map[string]struct {
		args accessCase
		want string
	}{
		"NeverInProduct":     {args: accessCase{product: never, subscription: never + created(newToken)}, want: "has to remove its replacementPolicy: Never; until then, the earlier token stays valid"},
		"NeverStored":        {args: accessCase{subscription: never + created(newToken)}, want: `--type merge -p '{"spec":{"replacementPolicy":null}}'); until then, the earlier token stays valid`},
		"CreatedSecretLost":  {args: accessCase{subscription: created(newToken), tokenLost: true}, want: "restores the Secret, or gives the annotation rotate-token a new value"},
		"CreatedOverwritten": {args: accessCase{subscription: created(newToken)}, want: "restores the Secret, or gives the annotation rotate-token a new value"},
		"CreatedPlan":        {args: accessCase{access: asksGold, subscription: gold + created(sameToken)}, want: `rotates the token, which ends the current one, or sets spec.plan back to "bronze"`},
		"Token":              {args: accessCase{subscription: newToken}, want: allow + "ZeroDowntime; until then, the earlier token stays valid"},
		"PlanAndToken":       {args: accessCase{access: asksGold, subscription: gold + newToken}, want: allow + `ZeroDowntime; until then, plan "bronze" and the earlier token stay in use`},
		"Plan":               {args: accessCase{access: asksGold, subscription: gold + sameToken}, want: allow + `AllowDowntime, or the owner of this access sets spec.plan back to "bronze"`},
		"PlanWithNextRotation": {
			args: accessCase{
				access: asksGold, product: `spec: {replacementPolicy: ZeroDowntime}`,
				subscription: metadata + "spec: {replacementPolicy: ZeroDowntime, forProvider: {subscriptionPlanIdRef: {name: books.gold}}}\n" + sameToken,
			},
			want: allow + `AllowDowntime, or the owner of this access rotates the token, which ends the current one, or sets spec.plan back to "bronze"`,
		},
		"TokenUnknown": {
			args: accessCase{
				access: asksGold, product: `spec: {replacementPolicy: AllowDowntime}`,
				subscription: metadata + "spec: {replacementPolicy: AllowDowntime, forProvider: {subscriptionPlanIdRef: {name: books.gold}}}\n" + sameToken,
			},
			want: `the owner of this access has to set spec.plan back to "bronze", or rotate the token, which ends the current one`,
		},
		"SecretLost": {args: accessCase{subscription: newToken, tokenLost: true}, want: allow + "ZeroDowntime, or the owner of this access restores the Secret"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := conditionIn(tc.args.run(t), TypeApplied).GetMessage(); !strings.HasSuffix(got, tc.want) {
				t.Errorf("want a message that ends with %q, got %q", tc.want, got)
			}
		})
	}
}

func TestNoteOnNeverNamesTheProduct(t *testing.T) {
	cr := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "sub"}}
	cr.Spec.ReplacementPolicy, cr.Status.AtProvider.Origin = v1alpha1.ReplaceNever, v1alpha1.OriginCreated
	const never = "spec: {replacementPolicy: Never}\n"
	sub := never + fmt.Sprintf(`metadata: {namespace: shop, name: sub}
status: {atProvider: {origin: Created}, conditions: [{type: Applied, status: "True", reason: Applied, observedGeneration: 3, message: %q}]}`, replaceable.Advice(cr))
	for product, want := range map[string]string{never: "has to remove its replacementPolicy: Never", "": replaceable.Advice(cr)} {
		if got := conditionIn(accessCase{product: product, subscription: sub}.run(t), TypeApplied).GetMessage(); !strings.HasSuffix(got, want) {
			t.Errorf("want a message that ends with %q, got %q", want, got)
		}
	}
}

// A long request for a rotation still counts, and does not make the Subscription large.
func TestLongRotateToken(t *testing.T) {
	short, long := strings.Repeat("x", maxRotateToken), strings.Repeat("x", 200_000)
	if got := boundedRotateToken(long); boundedRotateToken(short) != short || len(got) > maxRotateToken || got == boundedRotateToken(long+"y") {
		t.Errorf("the long value becomes %.100q", got)
	}
}
