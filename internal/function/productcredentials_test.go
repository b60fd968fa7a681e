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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

func deleteCredentials(value string) string {
	return fmt.Sprintf(`metadata: {annotations: {%s: %q}}`, v1alpha1.AnnotationDeleteCredentials, value)
}

func deleteCredentialsOf(rsp *fnv1.RunFunctionResponse, name string) string {
	return text(composedIn(rsp, name), "metadata", "annotations", v1alpha1.AnnotationDeleteCredentials)
}

// contract: R16, R18
func TestDeleteCredentialsReachesTheAPIs(t *testing.T) {
	for name, tc := range map[string]struct{ product, api, want string }{
		"NotSet":       {product: asIs, api: asIs},
		"True":         {product: deleteCredentials("true"), api: asIs, want: "true"},
		"Stays":        {product: deleteCredentials("true"), api: deleteCredentials("true"), want: "true"},
		"Mistyped":     {product: deleteCredentials("yes"), api: asIs},
		"APIsOwnTrue":  {product: deleteCredentials("false"), api: deleteCredentials("true")},
		"APIsOwnFalse": {product: deleteCredentials("true"), api: deleteCredentials("false")},
	} {
		rsp := runArgs(t, testArgs{XR: "product", Change: patch(t, tc.product), Observed: map[string]testObserved{"api-v1": {testObject: patched(t, "apiV1", tc.api)}}})
		if got := deleteCredentialsOf(rsp, "api-v1"); got != tc.want || len(composedIn(rsp, "api-v1")) == 0 {
			t.Errorf("%s: want %q, got %v", name, tc.want, composedIn(rsp, "api-v1"))
		}
	}
	rsp := modelProduct(t, settledProduct(t), []string{deleteCredentials("true")})
	for name := range rsp.GetDesired().GetResources() {
		if got := deleteCredentialsOf(rsp, name); (got == "true") != (name == theProxy) {
			t.Errorf("%s of a model has %q", name, got)
		}
	}
	if note := conditionIn(rsp, TypeProtected).GetMessage(); !strings.Contains(note, "for good") {
		t.Errorf("the condition Protected says %q", note)
	}
}

// contract: R16, R18
func TestDeleteCredentialsReachesARemovedAPI(t *testing.T) {
	const (
		keeps   = `metadata: {annotations: {` + grant.AnnotationKeepWhileUsed + `: "true"}}`
		deleted = `metadata: {deletionTimestamp: "2020-01-01T00:00:00Z"}`
	)
	for name, tc := range map[string]struct {
		api                 []string
		forgotten, composed bool
		policies            []any
	}{
		"NotReachedYet":         {composed: true},
		"Reached":               {api: []string{deleteCredentials("true")}},
		"ItsOwnValue":           {api: []string{deleteCredentials("false")}},
		"TooLate":               {api: []string{deleted}},
		"AboutToBeKept":         {api: []string{owns("old"), keeps}, composed: true},
		"Kept":                  {api: []string{owns("old"), keeps, deleted}, forgotten: true, composed: true, policies: []any{"Observe", "Delete"}},
		"KeptAndReached":        {api: []string{owns("old"), keeps, deleted, deleteCredentials("true")}},
		"KeptWithItsOwnRefusal": {api: []string{owns("old"), keeps, deleted, deleteCredentials("false")}, forgotten: true},
	} {
		api := patched(t, "apiV1", tc.api...)
		args := testArgs{
			XR:       "product",
			Change:   patched(t, "", deleteCredentials("true"), `{spec: {apis: [{name: v2, forProvider: {}}]}, status: {apis: [{name: v1, restApi: books.v1, withdrawn: true}]}}`).Change,
			Required: map[string][]testObject{requireAccesses: nil, requireOtherAccesses: nil, requireAPIs: {api}},
		}
		if !tc.forgotten {
			args.Observed = map[string]testObserved{"api-v1": {testObject: api}}
		}
		rsp := runArgs(t, args)
		got := composedIn(rsp, "api-v1")
		policies, _ := fields(got, "spec")["managementPolicies"].([]any)
		if (len(got) > 0) != tc.composed || tc.composed && deleteCredentialsOf(rsp, "api-v1") != "true" || !cmp.Equal(policies, tc.policies) {
			t.Errorf("%s: the product composes %v", name, got)
		}
	}
}

// contract: R18
func TestOtherValueOfDeleteCredentialsIsRefused(t *testing.T) {
	for conditionType, rsp := range map[string]*fnv1.RunFunctionResponse{
		TypeAPIsReady:  runArgs(t, testArgs{XR: "product", Change: patch(t, deleteCredentials("True"))}),
		TypeModelReady: modelProduct(t, settledProduct(t), []string{deleteCredentials("True")}),
	} {
		c := conditionIn(rsp, conditionType)
		if c.GetStatus() != fnv1.Status_STATUS_CONDITION_FALSE || c.GetReason() != string(v1alpha1.ReasonRefused) || readyIn(rsp) ||
			!strings.Contains(text(statusIn(rsp), "message"), `delete-credentials is "True"; set it to`) {
			t.Errorf("%s is %v, and the status %v", conditionType, c, statusIn(rsp))
		}
	}
}
