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
