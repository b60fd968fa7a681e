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
)

func TestAProductWarnsOfAnEmptySelector(t *testing.T) {
	for selector, want := range map[string]bool{
		`{matchLabels: {}}`: true, `{matchExpressions: []}`: true,
		`{}`: false, `null`: false, `{matchLabels: {team: "true"}}`: false,
	} {
		rsp := runArgs(t, testArgs{
			XR: "product", Change: patch(t, `spec: {allowedNamespaces: `+selector+`}`),
			Observed: map[string]testObserved{"api-v1": {testObject: testObject{Is: "apiV1"}}, "api-v2": {testObject: testObject{Is: "apiV2"}}},
		})
		if got := conditionIn(rsp, TypeAPIsReady).GetMessage(); strings.Contains(got, "every namespace") != want {
			t.Errorf("%s: want a warning: %t, got %q", selector, want, got)
		}
	}
}

// The tests of SubscriptionPlan follow this advice.
func TestAProductSaysHowToKeepADeletedPlan(t *testing.T) {
	const inUse = `delete failed: the plan is in use by 1 subscription and is deleted once they are gone or have another plan, even if its manifest is applied again; ` +
		`to keep the plan, set spec.adoptionPolicy to IfUnique in its manifest or Composition, then patch spec.managementPolicies of SubscriptionPlan "books.gold" to [Observe], ` +
		`and apply the manifest again once that resource is gone. Or create a SubscriptionPlan with another metadata.name and the same planName in this namespace`
	deleted := patch(t, `{metadata: {deletionTimestamp: "2020-01-01T00:00:00Z"}, status: {conditions: [{type: Synced, status: "False", message: '`+inUse+`'}]}}`)
	got := conditionIn(runArgs(t, testArgs{XR: "product", Observed: map[string]testObserved{
		"plan-bronze": {testObject: testObject{Is: "planBronze"}},
		"plan-gold":   {testObject: testObject{Is: "planGold", Change: deleted}},
	}}), TypePlansReady).GetMessage()
	const want = `to keep the plan, set its adoptionPolicy to IfUnique in the product, then patch spec.managementPolicies of SubscriptionPlan "books.gold" to [Observe], and wait for Crossplane to create that resource again`
	if !strings.HasSuffix(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestNestedAccessIsToldToCopyItsComposite(t *testing.T) {
	rsp := teamCase{access: []string{`{metadata: {labels: {crossplane.io/composite: karaoke}}, spec: {api: v2}}`}, subscription: []string{asIs}}.run(t, "access")
	if got := rsp.GetConditions()[0].GetMessage(); !strings.Contains(got, `composite resource "karaoke", and request the other API with a copy`) {
		t.Errorf("Accepted says: %s", got)
	}
}

func TestAppliedNamesTheApplicationThatHasAccess(t *testing.T) {
	args := settledAccess()
	args.Change = patch(t, `spec: {application: other}`)
	if got := conditionIn(runArgs(t, args), TypeApplied).GetMessage(); !strings.HasPrefix(got, `application "web-shop" has access`) {
		t.Errorf("after a refused change, Applied says: %s", got)
	}
}

// An annotation on the composed RestApi would work, but is not in Git.
func TestAProductAdvisesExternalName(t *testing.T) {
	for _, remedy := range []string{
		"set the annotation crossplane.io/external-name to that handle to manage it again",
		"change the displayName or the version, or set the annotation crossplane.io/external-name to that object's handle if this resource is to replace or import it",
		"choose another one with the annotation crossplane.io/external-name, give this object another name, or delete the RestApi that this object replaces",
	} {
		conflict := fmt.Sprintf(`status: {conditions: [{type: Applied, status: "False", reason: Conflict, message: %[1]q}, {type: Stalled, status: "True", reason: Conflict, message: %[1]q}]}`, remedy)
		rsp := runArgs(t, testArgs{XR: "product", Observed: map[string]testObserved{"api-v1": {testObject: patched(t, "apiV1", conflict)}}})
		for _, conditionType := range []string{TypeAPIsReady, typeStalled} {
			if got := conditionIn(rsp, conditionType).GetMessage(); strings.Contains(got, "annotation") || !strings.Contains(got, "externalName") {
				t.Errorf("%s says: %s", conditionType, got)
			}
		}
	}
}
