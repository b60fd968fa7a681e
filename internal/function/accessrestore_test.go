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
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/encoding/protojson"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
)

// changes merges patches that are written in YAML.
func changes(t *testing.T, patches ...string) map[string]any {
	t.Helper()
	all := map[string]any{}
	for _, text := range patches {
		var patch map[string]any
		if err := yaml.Unmarshal([]byte(text), &patch); err != nil {
			t.Fatal(err)
		}
		all = merge(all, patch).(map[string]any)
	}
	return all
}

func respondTo(t *testing.T, req *fnv1.RunFunctionRequest) *fnv1.RunFunctionResponse {
	t.Helper()
	rsp, err := (&Function{}).RunFunction(t.Context(), req)
	if err != nil {
		t.Fatal(err)
	}
	return rsp
}

// contract: A15
func TestRestoredSubscription(t *testing.T) {
	const (
		controlled = `metadata: {ownerReferences: [{uid: access, controller: true}]}`
		foreign    = `metadata: {ownerReferences: [{uid: other, controller: true}]}`
		ofClaim    = `metadata: {labels: {crossplane.io/claim-name: web-shop}}`
		recorded   = `metadata: {annotations: {crossplane.io/external-name: kept}}`
		released   = `spec: {managementPolicies: [Observe, Update]}`
		blocked    = `status: {deployed: false, conditions: [{type: Applied, status: "False", reason: Conflict}]}`
		alias      = prefixRestored + "old"
	)
	sub := func(name string, patches ...string) testObject {
		named := fmt.Sprintf(`metadata: {name: %[1]s, uid: %[1]s, labels: {crossplane.io/composite: web-shop}, annotations: {access.apiplatform.crossplane.io/access: web-shop}}`, name)
		return testObject{Is: "subscription", Change: changes(t, append([]string{named}, patches...)...)}
	}
	old, adopted, second := sub("old", recorded), sub("old", recorded, controlled), sub("new", controlled)
	type observed = map[string]testObject
	cases := map[string]struct {
		reason   string
		claim    bool
		observed observed
		labelled []testObject
		// holder controls the Secret, and inSecret is the subscription that the Secret names.
		holder, inSecret string
		// want has the name of each desired Subscription by its composition name, or "generated".
		want map[string]string
	}{
		"Alone":      {reason: "No second Subscription is composed.", labelled: []testObject{old}, want: map[string]string{nameSubscription: "old"}},
		"Claim":      {claim: true, labelled: []testObject{sub("old", ofClaim)}, want: map[string]string{nameSubscription: "old"}},
		"OldRelease": {reason: "The first releases named the access only in Crossplane's labels.", labelled: []testObject{sub("old", `metadata: {annotations: {access.apiplatform.crossplane.io/access: ""}}`)}, want: map[string]string{nameSubscription: "old"}},

		"OtherAccess":     {reason: "A team can label its access with another's name.", labelled: []testObject{sub("old", `metadata: {annotations: {access.apiplatform.crossplane.io/access: other}}`)}, want: map[string]string{nameSubscription: "generated"}},
		"OtherKind":       {reason: "A claim can have the name of an APIAccess.", labelled: []testObject{sub("old", ofClaim)}, want: map[string]string{nameSubscription: "generated"}},
		"OtherController": {labelled: []testObject{sub("old", foreign)}, want: map[string]string{nameSubscription: "generated"}},
		"OtherSecret":     {labelled: []testObject{sub("old", `spec: {writeConnectionSecretToRef: {name: other}}`)}, want: map[string]string{nameSubscription: "generated"}},
		"HandWritten":     {labelled: []testObject{sub("old", `metadata: {labels: {access.apiplatform.crossplane.io/product: ""}}`)}, want: map[string]string{nameSubscription: "generated"}},

		"Arrives": {
			reason:   "A duplicate is adopted before it is deleted.",
			observed: observed{nameSubscription: second}, labelled: []testObject{second, old}, holder: "new", inSecret: "another",
			want: map[string]string{nameSubscription: "new", alias: "old"},
		},
		"Hidden": {
			reason:   "Crossplane observes one of two resources with the same composition name.",
			observed: observed{nameSubscription: old}, labelled: []testObject{second, old},
			want: map[string]string{nameSubscription: "old", prefixRestored + "new": "new"},
		},
		"Undecided": {
			reason:   "Either may still get the Secret, whatever a restored status says.",
			observed: observed{nameSubscription: second, alias: adopted},
			want:     map[string]string{nameSubscription: "new", alias: "old"},
		},
		"Unpublished": {
			reason:   "A Secret that names no subscription has no working token.",
			observed: observed{nameSubscription: second, alias: adopted}, holder: "new",
			want: map[string]string{nameSubscription: "new", alias: "old"},
		},
		"Rivals": {
			reason:   "Neither takes over a replaced subscription while the other fits too.",
			observed: observed{nameSubscription: sub("new", controlled, blocked), alias: adopted},
			want:     map[string]string{alias: "old"},
		},
		"RestoredHasSecret": {
			observed: observed{nameSubscription: second, alias: adopted}, holder: "old", inSecret: "kept",
			want: map[string]string{nameSubscription: "new released", alias: "old"},
		},
		"SecondHasSecret": {
			reason:   "The restored Subscription must not delete the subscription that both have recorded.",
			observed: observed{nameSubscription: sub("new", controlled, recorded), alias: adopted}, holder: "new", inSecret: "kept",
			want: map[string]string{nameSubscription: "new", alias: "old released"},
		},
		"Overlap": {
			reason:   "The second subscription of an overlap has an owner too.",
			observed: observed{nameSubscription: sub("new", controlled, `status: {replacement: {secondId: kept}}`), alias: adopted}, holder: "new", inSecret: "another",
			want: map[string]string{nameSubscription: "new", alias: "old released"},
		},
		"OnlyInSecret": {
			reason:   "A team can write any ID into its Secret, and that token must not lose its owner.",
			observed: observed{nameSubscription: second, alias: adopted}, holder: "new", inSecret: "kept",
			want: map[string]string{nameSubscription: "new", alias: "old"},
		},
		"Released": {
			observed: observed{nameSubscription: sub("new", controlled, released), alias: adopted}, holder: "old", inSecret: "kept",
			want: map[string]string{alias: "old"},
		},
		"AnotherToken": {
			reason:   "A token that is not in the Secret ends.",
			observed: observed{nameSubscription: second, alias: adopted}, holder: "new", inSecret: "another",
			want: map[string]string{nameSubscription: "new"},
		},
		"Healed": {
			reason:   "A change of the composition name would delete the Subscription.",
			observed: observed{alias: adopted}, labelled: []testObject{adopted},
			want: map[string]string{alias: "old"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			fingerprint := leak.Fingerprint("leaked")
			a := testArgs{
				XR:       "access",
				Change:   changes(t, `{metadata: {uid: access}, spec: {suspended: true}}`, fmt.Sprintf(`metadata: {annotations: {%s: "%s"}}`, v1alpha1.AnnotationLeaked, fingerprint)),
				Observed: map[string]testObserved{},
				Required: map[string][]testObject{requireProduct: {{Is: "product"}}, requireOwnSubscriptions: tc.labelled},
			}
			if tc.claim {
				a.XR = "legacyAccess"
			}
			for name, o := range tc.observed {
				a.Observed[name] = testObserved{testObject: o}
			}
			req, encode := request(t, a), base64.StdEncoding.EncodeToString
			secret := changes(t, fmt.Sprintf(`data: {token: %q, subscriptionId: %q}`, encode([]byte(theToken)), encode([]byte(tc.inSecret))))
			if tc.holder != "" {
				maps.Copy(secret, changes(t, `metadata: {ownerReferences: [{controller: true, uid: `+tc.holder+`}]}`))
			}
			req.RequiredResources[requireSecret] = &fnv1.Resources{Items: []*fnv1.Resource{{Resource: asStruct(t, secret)}}}

			rsp, got := respondTo(t, req), map[string]string{}
			for name, r := range rsp.GetDesired().GetResources() {
				o := &unstructured.Unstructured{Object: r.GetResource().AsMap()}
				if o.GetKind() != v1alpha1.SubscriptionKind {
					continue
				}
				// Crossplane gives a desired resource the name of the observed one.
				names := []string{text(tc.observed[name].Change, "metadata", "name"), o.GetName(), "generated"}
				got[name] = names[slices.IndexFunc(names, func(n string) bool { return n != "" })]
				if !mayDelete(member{resource: &resource{Object: o}}) {
					got[name] += " released"
				}
				if text(o.Object, "spec", "forProvider", "status") != "INACTIVE" || o.GetAnnotations()[v1alpha1.AnnotationLeaked] != fingerprint {
					t.Errorf("%s lacks the suspension or the leak: %v", name, o)
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
			if all := protojson.Format(rsp); strings.Contains(all, theToken) || strings.Contains(all, encode([]byte(theToken))) {
				t.Error("the response holds the token")
			}
		})
	}
}

// A leak that only the restored Subscription knows of outlasts that Subscription.
func TestLeakOfDuplicateIsKept(t *testing.T) {
	fingerprint := leak.Fingerprint("leaked")
	restored := changes(t, fmt.Sprintf(`metadata: {name: old, annotations: {%s: "%s"}}`, v1alpha1.AnnotationLeaked, fingerprint))
	rsp := respondTo(t, request(t, testArgs{XR: "access", Observed: map[string]testObserved{
		nameSubscription:       {testObject: testObject{Is: "subscription"}},
		prefixRestored + "old": {testObject: testObject{Is: "subscription", Change: restored}},
	}}))
	if got := text(rsp.GetDesired().GetResources()[nameSubscription].GetResource().AsMap(), "metadata", "annotations", v1alpha1.AnnotationLeaked); got != fingerprint {
		t.Errorf("the kept Subscription has the leaks %q", got)
	}
}

// contract: A15
func TestRestoredKeyIsSuspendedWithoutItsProduct(t *testing.T) {
	key := testObject{Is: "subscription", Change: changes(t, `{kind: ApiKey, metadata: {name: old, labels: {crossplane.io/composite: web-shop}}, spec: {forProvider: {parent: {id: proxy}}}}`)}
	rsp := respondTo(t, request(t, testArgs{
		XR: "access", Change: changes(t, `spec: {suspended: true}`),
		Required: map[string][]testObject{requireProduct: nil, requireOwnKeys: {key}},
	}))
	if got := rsp.GetDesired().GetResources()[nameKey].GetResource().AsMap(); text(got, "metadata", "name") != "old" || !flag(got, "spec", "suspended") {
		t.Errorf("the desired ApiKey is %v", got)
	}
}

func TestMembersAreLookedUp(t *testing.T) {
	const subscriptions, keys = "Subscription shop map[crossplane.io/composite:web-shop]", "ApiKey shop map[crossplane.io/composite:web-shop]"
	product := func(patches ...string) map[string][]testObject {
		return map[string][]testObject{requireProduct: {{Is: "product", Change: changes(t, patches...)}}}
	}
	for name, tc := range map[string]struct {
		args testArgs
		want []string
	}{
		"ProductNotLookedUp": {args: testArgs{XR: "access"}},
		"ProductMissing":     {testArgs{XR: "access", Required: map[string][]testObject{requireProduct: nil}}, []string{subscriptions, keys}},
		"API":                {testArgs{XR: "access", Required: product()}, []string{subscriptions}},
		"Model":              {testArgs{XR: "access", Required: product(`spec: {llm: {context: /llm}}`)}, []string{keys}},
		"Existing":           {testArgs{XR: "access", Observed: map[string]testObserved{nameSubscription: {testObject: testObject{Is: "subscription"}}}}, []string{subscriptions}},
		"OwnLabels":          {testArgs{XR: "access", Change: changes(t, `metadata: {labels: {crossplane.io/composite: other, crossplane.io/claim-name: other}}`), Required: product()}, []string{subscriptions}},
		"Claim":              {testArgs{XR: "legacyAccess", Required: product()}, []string{"Subscription shop map[crossplane.io/claim-name:web-shop]"}},
	} {
		var got []string
		required := respondTo(t, request(t, tc.args)).GetRequirements().GetResources()
		for _, requirement := range []string{requireOwnSubscriptions, requireOwnKeys, requireSecret} {
			if s := required[requirement]; s != nil {
				got = append(got, fmt.Sprintf("%s %s %v", s.GetKind(), s.GetNamespace(), s.GetMatchLabels().GetLabels()))
			}
		}
		if diff := cmp.Diff(tc.want, got); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", name, diff)
		}
	}
}

// A restore gives the Secret another UID than the restored status has.
func TestRestoredTokenIsNotCalledReplaced(t *testing.T) {
	for issuedAt, warns := range map[string]bool{"2026-11-01T00:00:00Z": false, "2026-12-01T00:00:05Z": true} {
		rsp := respondTo(t, request(t, testArgs{
			XR: "access", Change: changes(t, `{metadata: {creationTimestamp: "2026-12-01T00:00:00Z"}, status: {secret: {uid: secret-0}}}`),
			Observed: map[string]testObserved{nameSubscription: {testObject: testObject{Is: "subscription", Change: changes(t, `status: {atProvider: {tokenIssuedAt: "`+issuedAt+`"}}`)}}},
		}))
		if got := slices.ContainsFunc(rsp.GetResults(), func(r *fnv1.Result) bool { return r.GetReason() == "TokenReplaced" }); got != warns {
			t.Errorf("a token from %s gets the warning: %t", issuedAt, got)
		}
	}
}
