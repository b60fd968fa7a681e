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
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// One Usage protects a product for as long as it has an access.
//
// contract: R8
func TestProductInUse(t *testing.T) {
	const otherProduct, deleting = `metadata: {labels: {` + grant.LabelProductNamespace + `: other}}`, `metadata: {deletionTimestamp: "` + past + `"}`
	cases := map[string]struct {
		reason string
		// subscription is nil if there is none.
		subscription   []string
		lookedUp, want bool
	}{
		"Access":       {"An access needs its API.", []string{asIs}, true, true},
		"Suspended":    {"So does a suspended access, whose token may return.", []string{withheld}, true, true},
		"Deleting":     {"The subscription is deleted before its API.", []string{deleting}, true, true},
		"None":         {"The Usage goes with the last access.", nil, true, false},
		"LookingUp":    {"It stays while that is not known.", nil, false, true},
		"OtherProduct": {"A product of the same name in another namespace does not count.", []string{otherProduct}, true, false},
		"TakesOver":    {"Nor does a refused access.", []string{takesOver}, true, false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			args := testArgs{XR: "openProduct", Observed: map[string]testObserved{nameInUse: {testObject: testObject{Is: "usage"}}}, Required: map[string][]testObject{}}
			if tc.lookedUp {
				args.Required[requireAccesses] = nil
			}
			if tc.subscription != nil {
				args.Required[requireOtherAccesses] = []testObject{composedBy(t, teamCase{}, tc.subscription...)}
			}
			if got := text(composedIn(runArgs(t, args), nameInUse), "spec", "of", "resourceRef", "name") == "books"; got != tc.want {
				t.Errorf("%s\nprotected: want %t, got %t", tc.reason, tc.want, got)
			}
		})
	}
}

// The Usage of an earlier release's access stops naming its Subscription, and then goes.
func TestReleasedUsageGoes(t *testing.T) {
	const name = prefixUsage + "books"
	args := teamCase{subscription: []string{asIs}}.args(t, "access")
	args.Observed[name] = testObserved{testObject: patched(t, "usage", `spec: {of: {kind: APIProduct}, by: {kind: Subscription, resourceRef: {name: web-shop-1a2b3c}}}`)}
	rsp := runArgs(t, args)
	usage := composedIn(rsp, name)
	want := patch(t, `{of: {kind: APIProduct}, by: {kind: Subscription, resourceRef: {name: apiaccess-web-shop-6e317bcd}}}`)
	if diff := cmp.Diff(want, fields(usage, "spec")); diff != "" || !readyIn(rsp) {
		t.Errorf("ready: %t; -want, +got:\n%s", readyIn(rsp), diff)
	}
	args.Observed[name] = testObserved{testObject: testObject{Is: "usage", Change: usage}}
	if left := composedIn(runArgs(t, args), name); len(left) > 0 {
		t.Errorf("the Usage stays: %v", left)
	}
}
