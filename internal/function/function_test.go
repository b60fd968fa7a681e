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
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/testing/protocmp"
	"google.golang.org/protobuf/types/known/structpb"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// theToken is in every connection Secret that a test hands to the function.
const theToken = "9f86d081884c7d659a2feaa0c55ad015"

// A testCase is a file in testdata. What it says of an object is a JSON merge patch for
// the object of that name in testdata/objects.yaml.
type testCase struct {
	Reason string   `json:"reason"`
	Args   testArgs `json:"args"`
	// Want is a RunFunctionResponse.
	Want json.RawMessage `json:"want"`
}

type testArgs struct {
	// XR is access, legacyAccess or product, and Change what is different in it.
	XR     string         `json:"xr"`
	Change map[string]any `json:"change,omitempty"`
	// Observed composed resources, by their composition names.
	Observed map[string]testObserved `json:"observed,omitempty"`
	// Required resources, by the names of the requirements. A requirement that is not
	// there was not looked up yet; one with no objects found nothing.
	Required map[string][]testObject `json:"required,omitempty"`
	// Desired by an earlier step of the pipeline.
	Desired json.RawMessage `json:"desired,omitempty"`
}

type testObject struct {
	Is     string         `json:"is"`
	Change map[string]any `json:"change,omitempty"`
}

type testObserved struct {
	testObject `json:",inline"`
	// Keys of the connection Secret, and Details that are not what the object itself
	// would have written there.
	Keys    []string          `json:"keys,omitempty"`
	Details map[string]string `json:"details,omitempty"`
}

func TestRunFunction(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("testdata", "*", "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no cases in testdata: %v", err)
	}
	for _, f := range files {
		name := strings.TrimSuffix(strings.TrimPrefix(f, "testdata/"), ".yaml")
		t.Run(name, func(t *testing.T) {
			b, err := os.ReadFile(f)
			if err != nil {
				t.Fatal(err)
			}
			tc := testCase{}
			if err := yaml.UnmarshalStrict(b, &tc); err != nil {
				t.Fatal(err)
			}
			want := &fnv1.RunFunctionResponse{}
			if err := protojson.Unmarshal(tc.Want, want); err != nil {
				t.Fatalf("want: %v", err)
			}
			got, err := (&Function{}).RunFunction(t.Context(), request(t, tc.Args))
			if err != nil {
				t.Fatal(err)
			}
			// Nearly every access has these two. TestMembersAreLookedUp checks them.
			delete(got.GetRequirements().GetResources(), requireOwnSubscriptions)
			delete(got.GetRequirements().GetResources(), requireOwnKeys)
			// TestKeptAPI checks this one.
			delete(got.GetRequirements().GetResources(), requireAPIs)
			// TestTakenNames checks the lookups of names.
			maps.DeleteFunc(got.GetRequirements().GetResources(), func(name string, _ *fnv1.ResourceSelector) bool { return looksUpName(name) })
			// Every product has this one. TestTermsDigest checks it.
			delete(got.GetDesired().GetResources(), nameTerms)
			if diff := cmp.Diff(want, got, protocmp.Transform()); diff != "" {
				t.Errorf("%s\nRunFunction(…) (-want +got):\n%s", tc.Reason, diff)
			}
			if strings.Contains(protojson.Format(got), theToken) {
				t.Error("the response holds the token")
			}
		})
	}
}

// A product that takes no tokens of others' own leaves those that are in use.
func TestOwnTokens(t *testing.T) {
	mine := map[string]any{"name": "mine", "key": "token"}
	cases := map[string]struct {
		reason string
		asks   *tokenSecretRef
		has    map[string]any
		want   map[string]any
		denied bool
	}{
		"Kept":      {reason: "The API server filled in the key.", asks: &tokenSecretRef{Name: "mine"}, has: mine, want: map[string]any{"name": "mine"}},
		"Another":   {reason: "Another Secret is another one to read.", asks: &tokenSecretRef{Name: "other"}, has: mine, want: mine, denied: true},
		"Key":       {reason: "So is another key.", asks: &tokenSecretRef{Name: "mine", Key: "password"}, has: mine, want: mine, denied: true},
		"Generated": {reason: "The generated one stays.", asks: &tokenSecretRef{Name: "mine"}, denied: true},
		"None":      {reason: "Who gives up a token of their own gets a generated one.", has: mine},
	}
	for name, tc := range cases {
		// Nor does one that is missing allow anything.
		for missing, of := range map[bool]*product{false: {}, true: nil} {
			t.Run(fmt.Sprintf("%s/%t", name, missing), func(t *testing.T) {
				forProvider := map[string]any{}
				if tc.has != nil {
					forProvider["subscriptionTokenSecretRef"] = tc.has
				}
				sub := &resource{Object: &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"forProvider": forProvider}}}}
				_, got, refused := accessFacts{Name: "web-shop", Product: of, Spec: accessSpec{TokenSecretRef: tc.asks}}.secrets(sub, nil)
				if diff := cmp.Diff(tc.want, got); diff != "" || (refused != nil) != tc.denied {
					t.Errorf("%s\nrefused: %v, want %t; -want, +got:\n%s", tc.reason, refused, tc.denied, diff)
				}
			})
		}
	}
}

// An access that is not at the gateway yet takes no token of its own along to a product that
// allows none.
func TestOwnTokenStaysWithItsProduct(t *testing.T) {
	mine := map[string]any{"name": "mine"}
	got, err := (&Function{}).RunFunction(t.Context(), request(t, testArgs{
		XR:     "access",
		Change: map[string]any{"spec": map[string]any{"productRef": map[string]any{"name": "strict"}, "tokenSecretRef": mine}},
		Observed: map[string]testObserved{nameSubscription: {testObject: testObject{Is: "subscription", Change: map[string]any{
			"spec": map[string]any{"forProvider": map[string]any{"subscriptionTokenSecretRef": mine}}, "status": nil,
		}}}},
		Required: map[string][]testObject{"product": {{Is: "product", Change: map[string]any{
			"metadata": map[string]any{"name": "strict"}, "spec": map[string]any{"ownTokens": nil},
		}}}},
	}))
	if err != nil {
		t.Fatal(err)
	}
	api := text(got.GetDesired().GetResources()[nameSubscription].GetResource().AsMap(), "spec", "forProvider", "apiIdRef", "name")
	if reason := got.GetConditions()[0].GetReason(); reason != reasonOwnTokenDenied || api != "books.v1" {
		t.Errorf("Accepted says %s, and the Subscription is to %s", reason, api)
	}
}

// That everybody can call an API is told by its product, and by an access whose suspension
// keeps nobody out.
func TestOpenToAll(t *testing.T) {
	const warning = "the gateway lets everybody call the API"
	tells := func(condition string, args testArgs) map[string]any {
		t.Helper()
		got, err := (&Function{}).RunFunction(t.Context(), request(t, args))
		if err != nil {
			t.Fatal(err)
		}
		if !slices.ContainsFunc(got.GetConditions(), func(c *fnv1.Condition) bool {
			return c.GetType() == condition && c.GetStatus() == fnv1.Status_STATUS_CONDITION_TRUE && strings.Contains(c.GetMessage(), warning)
		}) {
			t.Errorf("%s of the %s does not warn: %v", condition, args.XR, got.GetConditions())
		}
		return got.GetDesired().GetComposite().GetResource().AsMap()
	}
	observed := map[string]testObserved{"api-v1": {testObject: testObject{Is: "apiV1", Change: map[string]any{"status": map[string]any{"conditions": []any{
		map[string]any{"type": typeReady, "status": isTrue, "observedGeneration": 1},
		map[string]any{"type": TypeApplied, "status": isTrue, "observedGeneration": 1, "message": warning},
	}}}}}}
	for name, is := range map[string]string{"api-v2": "apiV2", "plan-bronze": "planBronze", "plan-gold": "planGold"} {
		observed[name] = testObserved{testObject: testObject{Is: is}}
	}
	product := tells(TypeAPIsReady, testArgs{XR: "product", Observed: observed})
	tells(TypeApplied, testArgs{
		XR:     "access",
		Change: map[string]any{"spec": map[string]any{"suspended": true}},
		Observed: map[string]testObserved{nameSubscription: {testObject: testObject{Is: "subscription", Change: map[string]any{
			"spec": map[string]any{"forProvider": map[string]any{"status": "INACTIVE"}},
		}}}},
		Required: map[string][]testObject{"product": {{Is: "product", Change: product}}},
	})
}

// An access that stays with its product is not told what another one says of an API of the
// same name.
func TestOtherProductSaysNothing(t *testing.T) {
	c := accessFacts{Product: &product{}}
	c.Spec.ProductRef.Name = "asked"
	c.Product.Status.APIs = []partStatus{{Name: "v1", Ready: true, Message: "open to all"}}
	c.Product.Status.Plans = []partStatus{{Name: "gold", Message: "refused"}}
	for name, told := range map[string]bool{"asked": true, "kept": false} {
		at := target{Product: grant.Ref{Name: name}, API: "v1", Plan: "gold"}
		if says, warns := c.productProblems(at), c.productWarning(at); says != "" != told || warns != "" != told {
			t.Errorf("an access to %q is told %q and %q", name, says, warns)
		}
	}
}

// An outage makes nothing of a product unready, and a suspension that waits for its end says so.
func TestOutage(t *testing.T) {
	down := part{name: "v1", ready: true, reason: "GatewayUnavailable", message: "no answer"}
	if got := summary(TypeAPIsReady, "API", []part{down, down, {ready: true}}); got.Status != isUnknown || strings.Count(got.Message, down.message) != 1 {
		t.Errorf("of what was ready: %v", got)
	}
	if got := summary(TypeAPIsReady, "API", []part{down, {reason: down.reason}}); got.Status != isFalse {
		t.Errorf("of what never was: %v", got)
	}

	for state, warns := range map[string]bool{"ACTIVE": true, "INACTIVE": false} {
		sub := &resource{Object: &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"atProvider": map[string]any{"status": state}}}}}
		got := accessFacts{Spec: accessSpec{Suspended: true}}.explainApplied(condition{Status: isUnknown, Reason: down.reason}, target{}, grant.Permission{}, sub)
		if strings.HasPrefix(got.Message, "not suspended yet") != warns {
			t.Errorf("last seen %s: %s", state, got.Message)
		}
	}
}

// fataler is a test, or a check of a property.
type fataler interface {
	Helper()
	Fatal(args ...any)
	Fatalf(format string, args ...any)
}

// readObjects that the cases are made from, once: properties are checked of many.
var readObjects = sync.OnceValues(func() (map[string]map[string]any, error) {
	b, err := os.ReadFile(filepath.Join("testdata", "objects.yaml"))
	if err != nil {
		return nil, err
	}
	objects := map[string]map[string]any{}
	return objects, yaml.Unmarshal(b, &objects)
})

func request(t fataler, a testArgs) *fnv1.RunFunctionRequest {
	t.Helper()
	objects, err := readObjects()
	if err != nil {
		t.Fatal(err)
	}
	object := func(o testObject) *structpb.Struct {
		base, ok := objects[o.Is]
		if !ok {
			t.Fatalf("testdata/objects.yaml has no %q", o.Is)
		}
		return asStruct(t, merge(base, o.Change).(map[string]any))
	}
	req := &fnv1.RunFunctionRequest{
		Meta: &fnv1.RequestMeta{Tag: "a-tag"},
		Observed: &fnv1.State{
			Composite: &fnv1.Resource{Resource: object(testObject{Is: a.XR, Change: a.Change})},
			Resources: map[string]*fnv1.Resource{},
		},
		RequiredResources: map[string]*fnv1.Resources{},
	}
	for name, o := range a.Observed {
		r := &fnv1.Resource{Resource: object(o.testObject), ConnectionDetails: map[string][]byte{}}
		for _, k := range o.Keys {
			r.ConnectionDetails[k] = []byte(theToken)
			switch k {
			case keyURL:
				r.ConnectionDetails[k] = []byte("https://gateway.example.org/books/v1")
			case keySubscriptionID:
				r.ConnectionDetails[k] = []byte(text(r.GetResource().AsMap(), "status", "atProvider", "id"))
			}
		}
		for k, v := range o.Details {
			r.ConnectionDetails[k] = []byte(v)
		}
		req.Observed.Resources[name] = r
	}
	for name, found := range a.Required {
		req.RequiredResources[name] = &fnv1.Resources{}
		for _, o := range found {
			req.RequiredResources[name].Items = append(req.RequiredResources[name].Items, &fnv1.Resource{Resource: object(o)})
		}
	}
	if a.Desired != nil {
		req.Desired = &fnv1.State{}
		if err := protojson.Unmarshal(a.Desired, req.Desired); err != nil {
			t.Fatalf("desired: %v", err)
		}
	}
	return req
}

func asStruct(t fataler, o map[string]any) *structpb.Struct {
	t.Helper()
	s, err := structpb.NewStruct(o)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// merge a JSON merge patch into a value.
func merge(base, patch any) any {
	p, ok := patch.(map[string]any)
	if !ok {
		return patch
	}
	merged := map[string]any{}
	if b, ok := base.(map[string]any); ok {
		for k, v := range b {
			merged[k] = v
		}
	}
	for k, v := range p {
		if v == nil {
			delete(merged, k)
			continue
		}
		merged[k] = merge(merged[k], v)
	}
	return merged
}
