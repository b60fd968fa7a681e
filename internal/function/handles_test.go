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

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// owns is a RestApi that has created or taken over the API with a handle.
func owns(handle string) string {
	return fmt.Sprintf(`metadata: {annotations: {%s: %s, %s: "{}"}}`, meta.AnnotationKeyExternalName, handle, v1alpha1.AnnotationBaseline)
}

// contract: R16
func TestExternalName(t *testing.T) {
	for name, tc := range map[string]struct {
		externalName, observed string
		handle, reason, says   string
	}{
		"New":          {externalName: "old", handle: "old", reason: reasonNotReady},
		"TakenOver":    {externalName: "old", observed: owns("old"), handle: "old", reason: reasonReady},
		"Default":      {observed: owns("books.v1"), reason: reasonReady},
		"AddedInTime":  {externalName: "old", observed: asIs, handle: "old", reason: reasonNotReady},
		"AddedTooLate": {externalName: "old", observed: owns("books.v1"), handle: "books.v1", reason: reasonImmutable, says: `from "books.v1" to "old"`},
		"NotInGit":     {observed: owns("old"), handle: "old", reason: reasonReady, says: `set its externalName to "old"`},
	} {
		args := testArgs{XR: "product", Change: patch(t, fmt.Sprintf(`spec: {apis: [{name: v1, externalName: %q, forProvider: {}}]}`, tc.externalName))}
		if tc.observed != "" {
			args.Observed = map[string]testObserved{"api-v1": {testObject: patched(t, "apiV1", tc.observed)}}
		}
		rsp := runArgs(t, args)
		api, ready := composedIn(rsp, "api-v1"), conditionIn(rsp, TypeAPIsReady)
		if got := text(api, "metadata", "annotations", meta.AnnotationKeyExternalName); got != tc.handle || text(api, "metadata", "name") != "books.v1" {
			t.Errorf("%s: want the handle %q, got %v", name, tc.handle, api["metadata"])
		}
		if ready.GetReason() != tc.reason || !strings.Contains(ready.GetMessage(), tc.says) {
			t.Errorf("%s: want %s and %q, got %v", name, tc.reason, tc.says, ready)
		}
	}
}

// The Subscriptions from before the product know the API only by its handle.
//
// contract: R16
func TestFormerSubscribersKeepARemovedAPI(t *testing.T) {
	subscriber := patched(t, "subscription", `{metadata: {labels: null, annotations: null}, spec: {forProvider: {apiIdRef: null, apiId: old}}}`)
	for observed, want := range map[string]string{
		owns("old"): "old",
		// A mistyped externalName has led to a conflict, so the subscribers are somebody else's.
		`metadata: {annotations: {crossplane.io/external-name: old}}`: "",
	} {
		rsp := runArgs(t, testArgs{
			XR: "product", Change: patch(t, `spec: {apis: [{name: v2, forProvider: {}}]}`),
			Observed: map[string]testObserved{"api-v1": {testObject: patched(t, "apiV1", observed)}},
			Required: map[string][]testObject{requireAccesses: {subscriber}, requireOtherAccesses: nil},
		})
		if kept := composedIn(rsp, "api-v1"); text(kept, "metadata", "annotations", meta.AnnotationKeyExternalName) != want || (len(kept) > 0) != (want != "") {
			t.Errorf("%s: the product composes %v", observed, kept)
		}
	}
}

// contract: R16
func TestAccessToAnAPIWithAnotherHandle(t *testing.T) {
	const (
		hasOld   = `status: {atProvider: {apiId: old}}`
		knowsOld = `status: {apis: [{name: v1, ready: true, restApi: books.v1, id: old}]}`
		refersV2 = `{metadata: {annotations: {access.apiplatform.crossplane.io/api: v2}}, spec: {forProvider: {apiIdRef: {name: books.v2}}}}`
	)
	observer := patched(t, "apiV1", `metadata: {name: old, labels: null}`)
	for name, tc := range map[string]struct {
		subscription []string
		product      string
		found        testObject
		looksUp      string
	}{
		"Settled":       {[]string{hasOld}, asIs, observer, ""},
		"Edited":        {[]string{hasOld, unapplied}, knowsOld, observer, ""},
		"StatusMissing": {[]string{hasOld, unapplied}, asIs, observer, "old"},
		// The team has changed spec.api while the create was pending, and has now reverted that.
		"Reverted": {[]string{hasOld, unapplied, refersV2}, knowsOld, testObject{Is: "apiV1"}, "books.v1"},
	} {
		rsp := runArgs(t, testArgs{
			XR:       "access",
			Observed: map[string]testObserved{nameSubscription: {testObject: patched(t, "subscription", tc.subscription...)}},
			Required: map[string][]testObject{requireProduct: {patched(t, "product", tc.product)}, requireDeployedAPI: {tc.found}},
		})
		api, accepted := text(composedIn(rsp, nameSubscription), "spec", "forProvider", "apiIdRef", "name"), conditionIn(rsp, TypeAccepted)
		if api != "books.v1" || accepted.GetReason() != reasonAccepted {
			t.Errorf("%s: the Subscription refers to %q, and the access says %v", name, api, accepted)
		}
		if got := rsp.GetRequirements().GetResources()[requireDeployedAPI].GetMatchName(); got != tc.looksUp {
			t.Errorf("%s: the access looks up the RestApi %q, want %q", name, got, tc.looksUp)
		}
	}
}
