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

package grant

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestAccessOf(t *testing.T) {
	cases := map[string]struct {
		reason                                   string
		annotation, ownerKind, claim, plan, want string
	}{
		"Annotated": {reason: "The annotation outlasts the owner, and no team can set it.", annotation: "named", claim: "claim", plan: "gold", want: "named"},
		"Released":  {reason: "A team can label its APIAccess, but not rename it.", ownerKind: KindAccess, claim: "claim", plan: "gold", want: "owner"},
		"Claim":     {reason: "Approvals name the claim, and not its composite.", ownerKind: "XAPIAccess", claim: "claim", plan: "gold", want: "claim"},
		"Orphaned":  {reason: "Only the label is left.", plan: "gold", want: "composite"},
		"Products":  {reason: "A product's own ApiKey is no access.", ownerKind: KindProduct},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			o := &metav1.ObjectMeta{
				Labels:      map[string]string{LabelProduct: "books", labelClaim: tc.claim, labelComposite: "composite"},
				Annotations: map[string]string{AnnotationAccess: tc.annotation, AnnotationPlan: tc.plan},
			}
			if tc.ownerKind != "" {
				o.OwnerReferences = []metav1.OwnerReference{{Kind: tc.ownerKind, Name: "owner", Controller: new(true)}}
			}
			if a, _, ok := AccessOf(o); ok != (tc.want != "") || ok && a.Name != tc.want {
				t.Errorf("%s\nwant %q, got %q, %t", tc.reason, tc.want, a.Name, ok)
			}
		})
	}
}

func TestIsOfClaim(t *testing.T) {
	for name, tc := range map[string]struct {
		ownerKind, claim string
		want             bool
	}{
		"Claim":                   {"XAPIAccess", "named", true},
		"InClaimedParent":         {KindAccess, "named", false},
		"RestoredAccess":          {"", "", false},
		"RestoredClaim":           {"", "named", true},
		"RestoredInClaimedParent": {"", "parent", false},
	} {
		o := &metav1.ObjectMeta{Labels: map[string]string{labelClaim: tc.claim}, Annotations: map[string]string{AnnotationAccess: "named"}}
		if tc.ownerKind != "" {
			o.OwnerReferences = []metav1.OwnerReference{{Kind: tc.ownerKind, Controller: new(true)}}
		}
		if got := IsOfClaim(o); got != tc.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
