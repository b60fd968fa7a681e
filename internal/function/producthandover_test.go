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

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// The tests of cli/diff play whole removals with the provider. These are the states that they pass over.
//
// contract: R16
func TestKeptAPI(t *testing.T) {
	const annotated = `metadata: {annotations: {` + grant.AnnotationKeepWhileUsed + `: "true"}}`
	subscriber := patched(t, "subscription", `{metadata: {labels: null, annotations: null}, spec: {forProvider: {apiIdRef: null, apiId: old}}}`)
	other := func(change string) []testObject {
		return []testObject{patched(t, "apiV1", `metadata: {name: old, labels: null}`, change)}
	}
	for name, tc := range map[string]struct {
		observed              []string
		subscriptions, apis   []testObject
		composed, notInStatus bool
	}{
		"Annotated":            {observed: []string{owns("old"), annotated}},
		"NotInStatusYet":       {observed: []string{owns("old"), annotated}, notInStatus: true, composed: true},
		"FromAnEarlierRelease": {observed: []string{owns("old")}, composed: true},
		"Successor":            {observed: []string{owns("old"), annotated}, subscriptions: []testObject{subscriber}, apis: other(asIs)},
		"Observer":             {observed: []string{owns("old"), annotated}, subscriptions: []testObject{subscriber}, apis: other(`spec: {managementPolicies: [Observe]}`), composed: true},
	} {
		status := `{apis: [{name: v1, restApi: books.v1, withdrawn: true}]}`
		if tc.notInStatus {
			status = `{}`
		}
		rsp := runArgs(t, testArgs{
			XR: "product", Change: patch(t, `{spec: {apis: [{name: v2, forProvider: {}}]}, status: `+status+`}`),
			Observed: map[string]testObserved{"api-v1": {testObject: patched(t, "apiV1", tc.observed...)}},
			Required: map[string][]testObject{requireAccesses: tc.subscriptions, requireOtherAccesses: nil, requireAPIs: tc.apis},
		})
		if got := text(composedIn(rsp, "api-v1"), "metadata", "annotations", grant.AnnotationKeepWhileUsed); (got == "true") != tc.composed {
			t.Errorf("%s: the product composes %v", name, composedIn(rsp, "api-v1"))
		}
		if s := rsp.GetRequirements().GetResources()[requireAPIs]; s.GetKind() != "RestApi" || s.GetNamespace() != "shop" {
			t.Errorf("%s: the product looks up %v", name, s)
		}
	}
	if s := runArgs(t, testArgs{XR: "product"}).GetRequirements().GetResources()[requireAPIs]; s != nil {
		t.Errorf("a product without a removed API looks up %v", s)
	}
}

// The deletion of a namespace reaches the RestApi, its Usage and the product in any order.
//
// contract: R16
func TestOnlyAReturnedEntryReleasesItsRestApi(t *testing.T) {
	const before, deleted, after = "2020-01-01T00:00:00Z", "2020-01-02T00:00:00Z", "2020-01-03T00:00:00Z"
	api := patched(t, "apiV1", owns("old"),
		`metadata: {deletionTimestamp: "`+deleted+`", annotations: {`+grant.AnnotationKeepWhileUsed+`: "true", `+annotationCompositionName+`: api-v1}}`)
	for name, tc := range map[string]struct {
		externalName, usageCreated string
		forgotten, releases        bool
	}{
		"NamespaceDeleted":         {externalName: "old", usageCreated: before},
		"NamespaceTookTheUsage":    {externalName: "old"},
		"EntryBack":                {externalName: "old", usageCreated: after, releases: true},
		"EntryBackAtOnce":          {externalName: "old", usageCreated: deleted, releases: true},
		"ProductBack":              {externalName: "old", forgotten: true, releases: true},
		"ProductBackWithoutHandle": {forgotten: true},
	} {
		args := testArgs{XR: "product", Change: patch(t, `spec: {apis: [{name: v1, externalName: "`+tc.externalName+`", forProvider: {}}]}`)}
		if tc.forgotten {
			args.Required = map[string][]testObject{requireNamePrefix + "api-v1": {api}}
		} else {
			args.Observed = map[string]testObserved{"api-v1": {testObject: api}}
		}
		if tc.usageCreated != "" {
			args.Observed[prefixAPIUsage+"v1"] = testObserved{testObject: patched(t, "usage", `metadata: {creationTimestamp: "`+tc.usageCreated+`"}`)}
		}
		got := composedIn(runArgs(t, args), "api-v1")
		if _, releases := fields(got, "spec")["managementPolicies"]; releases != tc.releases || text(got, "metadata", "annotations", grant.AnnotationKeepWhileUsed) != "true" {
			t.Errorf("%s: the product composes %v", name, got)
		}
	}
}
