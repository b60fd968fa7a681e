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

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

func fingerprint(letter string) string { return strings.Repeat(letter, 64) }

func reportsLeak(annotation string) string {
	return `metadata: {annotations: {` + v1alpha1.AnnotationLeaked + `: "` + annotation + `"}}`
}

// contract: I4
func TestLeaksArePassedOn(t *testing.T) {
	type outcome struct{ Annotation, Status string }
	a, b, c, d := fingerprint("a"), fingerprint("b"), fingerprint("c"), fingerprint("d")
	records := func(sum, state string) string {
		return `status: {leaks: [{sha256: ` + sum + `, state: ` + state + `}]}`
	}
	cases := map[string]struct {
		reason string
		args   teamCase
		want   outcome
	}{
		"None":     {"An access without leaks is as it was.", teamCase{subscription: []string{asIs}}, outcome{}},
		"Reported": {"The provider has yet to answer.", teamCase{access: []string{reportsLeak(a)}, subscription: []string{asIs}}, outcome{a, "a Reported"}},
		"Ended": {"The state is the Subscription's.",
			teamCase{access: []string{reportsLeak(a), records(a, "Reported")}, subscription: []string{records(a, "Removed")}}, outcome{a, "a Removed"}},
		"Union": {"No source forgets another's leak.",
			teamCase{access: []string{records(a, "Removed"), reportsLeak(d)}, subscription: []string{records(b, "Suspended"), reportsLeak(c)}},
			outcome{a + "," + b + "," + c + "," + d, "a Removed b Suspended c Reported d Reported"}},
		"SubscriptionLost": {"Its successor learns of the leak.", teamCase{access: []string{records(a, "Suspended")}}, outcome{a, "a Suspended"}},
		"Refused":          {"The record outlasts a time without a Subscription.", teamCase{access: []string{records(a, "Removed")}, productMissing: true}, outcome{"", "a Removed"}},
		"NoFingerprint":    {"A pasted token is not copied.", teamCase{access: []string{reportsLeak(theToken)}, subscription: []string{asIs}}, outcome{}},
	}
	for name, tc := range cases {
		for _, xr := range []string{"access", "legacyAccess"} {
			t.Run(name+"/"+xr, func(t *testing.T) {
				rsp := tc.args.run(t, xr)
				var states []string
				leaks, _ := fields(rsp.GetDesired().GetComposite().GetResource().AsMap(), "status")["leaks"].([]any)
				for _, l := range leaks {
					states = append(states, text(l.(map[string]any), "sha256")[:1], text(l.(map[string]any), "state"))
				}
				got := outcome{text(composedIn(rsp, nameSubscription), "metadata", "annotations", v1alpha1.AnnotationLeaked), strings.Join(states, " ")}
				if diff := cmp.Diff(tc.want, got); diff != "" {
					t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
				}
				if strings.Contains(rsp.String(), theToken) || strings.Contains(rsp.String(), "LeakIgnored") != (name == "NoFingerprint") {
					t.Errorf("the response has the token, or the wrong events: %v", rsp.GetResults())
				}
			})
		}
	}
}

// contract: I4
func TestLeakReachesAKey(t *testing.T) {
	change := merge(patch(t, `spec: {productRef: {namespace: platform, name: chat}, api: null, plan: small}`), patch(t, reportsLeak(fingerprint("a")))).(map[string]any)
	change["spec"].(map[string]any)["api"] = nil
	proxy := settled(t, settledProduct(t)[theProxy].Change, `status: {atProvider: {id: proxy}}`)
	rsp := runArgs(t, testArgs{XR: "access", Change: change, Required: map[string][]testObject{requireProduct: {{Is: "modelProduct"}}, requireProxy: {proxy}}})
	if got := text(composedIn(rsp, nameKey), "metadata", "annotations", v1alpha1.AnnotationLeaked); got != fingerprint("a") {
		t.Errorf("the ApiKey has the annotation %q", got)
	}
}

func TestLeakedOwnTokenInTheTeamsTerms(t *testing.T) {
	rsp := teamCase{
		access: []string{`spec: {tokenSecretRef: {name: mine}}`}, product: []string{`spec: {ownTokens: Allow}`},
		subscription: []string{`spec: {forProvider: {subscriptionTokenSecretRef: {name: mine}}}`, `status: {conditions: [{type: Applied, status: "False", reason: CredentialLeaked}]}`},
	}.run(t, "access")
	if got := conditionIn(rsp, TypeApplied); got.GetReason() != "CredentialLeaked" || !strings.Contains(got.GetMessage(), `Secret "mine" (spec.tokenSecretRef)`) {
		t.Errorf("got %v", got)
	}
}
