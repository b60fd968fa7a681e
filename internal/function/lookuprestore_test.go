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
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// contract: A15
func TestNestedAccessFindsRestoredResource(t *testing.T) {
	const (
		plain       = `metadata: {labels: {crossplane.io/composite: web-shop}}`
		nested      = `metadata: {labels: {crossplane.io/composite: app}}`
		annotated   = `metadata: {name: old, annotations: {access.apiplatform.crossplane.io/access: web-shop}}`
		ofSibling   = `metadata: {annotations: {access.apiplatform.crossplane.io/access: sibling}}`
		unannotated = `metadata: {annotations: {access.apiplatform.crossplane.io/access: ""}}`
		otherSecret = `spec: {writeConnectionSecretToRef: {name: sibling}}`
	)
	claimed := func(claim, composite string) string {
		return fmt.Sprintf(`metadata: {labels: {crossplane.io/composite: %s, crossplane.io/claim-name: %s, crossplane.io/claim-namespace: shop}}`, composite, claim)
	}
	type patches = []string
	cases := map[string]struct {
		reason           string
		access, restored patches
		want             bool
	}{
		"Nested":          {"The label has the name of the outermost composite.", patches{nested}, patches{nested}, true},
		"Claimed":         {"The label of the parent's claim does not make the access a claim.", patches{claimed("app", "app-1")}, patches{claimed("app", "app-1")}, true},
		"ClaimFromGit":    {"The parent's claim gets a composite with a new name.", patches{claimed("app", "app-2")}, patches{claimed("app", "app-1")}, true},
		"NamedAfterClaim": {"The access can have the name of the parent's claim.", patches{claimed("web-shop", "app-1")}, patches{claimed("web-shop", "app-1")}, true},
		"NestedLater":     {"A composite took the access over after the backup.", patches{nested}, patches{plain}, true},
		"OldRelease":      {"Only the Secret has the name of the access.", patches{nested}, patches{nested, unannotated}, true},

		"Sibling":    {"All accesses of a composite have the same label.", patches{nested}, patches{nested, ofSibling}, false},
		"OldSibling": {"A team can choose its labels and its secretName.", patches{nested, `spec: {secretName: sibling}`}, patches{nested, unannotated, otherSecret}, false},
		"OtherKind":  {"The composite also has a claim of this name.", patches{nested}, patches{claimed("web-shop", "app")}, false},
	}
	for name, tc := range cases {
		for role, kind := range map[string]string{nameSubscription: `kind: Subscription`, nameKey: `{kind: ApiKey, spec: {forProvider: {parent: {id: proxy}}}}`} {
			t.Run(name+"/"+role, func(t *testing.T) {
				restored := &unstructured.Unstructured{Object: changes(t, append(patches{kind, annotated}, tc.restored...)...)}
				a := testArgs{XR: "access", Change: changes(t, append(patches{`spec: {suspended: true}`}, tc.access...)...), Required: map[string][]testObject{requireProduct: nil}}
				for requirement, s := range respondTo(t, request(t, a)).GetRequirements().GetResources() {
					if s.GetKind() == restored.GetKind() && labels.SelectorFromSet(s.GetMatchLabels().GetLabels()).Matches(labels.Set(restored.GetLabels())) {
						a.Required[requirement] = []testObject{{Is: "subscription", Change: restored.Object}}
					}
				}
				got := composedIn(respondTo(t, request(t, a)), role)
				if isAdopted := text(got, "metadata", "name") == "old"; isAdopted != tc.want {
					t.Fatalf("%s\nadopted: %t", tc.reason, isAdopted)
				}
				if tc.want && text(got, "spec", "forProvider", "status") != "INACTIVE" && !flag(got, "spec", "suspended") {
					t.Errorf("the suspension does not reach %v", got)
				}
			})
		}
	}
}

// Crossplane would cut the outermost composite's name right after its dot.
func TestNestedNamesAreValid(t *testing.T) {
	root := changes(t, `metadata: {labels: {crossplane.io/composite: `+strings.Repeat("a", keptPrefixLength-1)+`.b}}`)
	for xr, name := range map[string]string{"access": nameSubscription, "product": prefixAPIUsage + "v1"} {
		rsp := respondTo(t, request(t, testArgs{XR: xr, Change: root, Required: map[string][]testObject{requireProduct: {{Is: "product"}}}}))
		if prefix := text(composedIn(rsp, name), "metadata", "generateName"); prefix == "" || strings.Contains(prefix, ".") {
			t.Errorf("%s of the %s has the prefix %q", name, xr, prefix)
		}
	}
}

// contract: R12
func TestRestoredRequestIsListedOnce(t *testing.T) {
	asksGold := teamCase{access: []string{wantsGold}}
	restored := requestOf(t, asksGold, `metadata: {name: old, uid: old}`)
	of := func(kind, name string) testObject {
		return requestOf(t, asksGold, fmt.Sprintf(`metadata: {name: %[1]s, uid: %[1]s, ownerReferences: [{kind: %s, controller: true}]}`, name, kind))
	}
	for name, tc := range map[string]struct {
		requests []testObject
		// claims says of each listing whether it is a claim's.
		claims []bool
	}{
		"Access":            {[]testObject{restored, of("APIAccess", "new")}, []bool{false}},
		"Claim":             {[]testObject{restored, of(grant.KindLegacyAccess, "new")}, []bool{true}},
		"RestoredComposite": {[]testObject{of(grant.KindLegacyAccess, "old"), of(grant.KindLegacyAccess, "new")}, []bool{true}},
		"AccessAndClaim":    {[]testObject{of("APIAccess", "a"), of(grant.KindLegacyAccess, "b")}, []bool{false, true}},
		"AccessDeleted":     {[]testObject{restored}, nil},
	} {
		var got []bool
		for _, l := range rosterIn(t, runArgs(t, testArgs{XR: "openProduct", Required: map[string][]testObject{requireAccesses: nil, requireRequests: tc.requests}})).Accesses {
			got = append(got, l.Claim)
		}
		if !slices.Equal(got, tc.claims) {
			t.Errorf("%s: want listings that are claims: %v, got %v", name, tc.claims, got)
		}
	}
}
