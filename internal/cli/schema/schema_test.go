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

package schema

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

func TestExamplesAreAdmitted(t *testing.T) {
	seen := map[string]bool{}
	for doc, err := range input.Read([]string{"../../../examples"}, nil) {
		if err != nil {
			t.Fatal(err)
		}
		if doc.Text("apiVersion") != v1alpha1.SchemeGroupVersion.String() || doc.Text("metadata", "name") == "" {
			continue
		}
		seen[doc.Text("kind")] = true
		for _, p := range Check(t.Context(), doc.Object()) {
			t.Error(doc.Errorf(p.Field, "%s", p))
		}
	}
	if !seen[v1alpha1.SubscriptionKind] {
		t.Errorf("no Subscription was checked, only %v", seen)
	}
}

func TestAdmit(t *testing.T) {
	const plan = "apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nkind: SubscriptionPlan\nmetadata: {name: gold}\nspec: {forProvider: {planName: Gold}}"
	for name, tc := range map[string]struct{ old, new, want string }{
		"Valid":    {"Gold", "Gold, status: null", ""},
		"Unknown":  {"Gold", "Gold, colour: red", "spec.forProvider.colour: is not a field of SubscriptionPlan"},
		"Required": {"planName: Gold", "", "spec.forProvider.planName: is required"},
		"Enum":     {"Gold", "Gold, status: hunter2", `spec.forProvider.status: supported values: "ACTIVE", "INACTIVE"`},
		"Type":     {"Gold", "1", `spec.forProvider.planName: must be of type string: "integer"`},
		"Rule":     {"Gold", "Gold, throttleLimitCount: 1", "spec.forProvider: throttleLimitCount and throttleLimitUnit must be given together or not at all"},
		"Name":     {"name: gold", "", "metadata.name: is required"},
		"Kind":     {"SubscriptionPlan", "Plan", "kind: is not a kind of gateway.apiplatform.crossplane.io"},
	} {
		for doc, err := range input.Parse(name, strings.Replace(plan, tc.old, tc.new, 1)) {
			if err != nil {
				t.Fatal(err)
			}
			object := doc.Object()
			var got []string
			for _, p := range Admit(t.Context(), object) {
				got = append(got, p.String())
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, "\n")); diff != "" {
				t.Errorf("%s: -want, +got:\n%s", name, diff)
			}
			if tc.want == "" && object["spec"].(map[string]any)["adoptionPolicy"] != "Never" {
				t.Errorf("%s: the defaults are not set: %v", name, object)
			}
		}
	}
}

func TestPatternsAreExplained(t *testing.T) {
	const api = `{apiVersion: gateway.apiplatform.crossplane.io/v1alpha1, kind: RestApi, metadata: {name: a}, spec: {forProvider: {
  upstreamDefinitions: [{name: b, upstreams: [{url: "http://b/hunter2"}], tls: {trustedCAs: [A]}}]}}}`
	for doc, err := range input.Parse("api", api) {
		if err != nil {
			t.Fatal(err)
		}
		got := fmt.Sprint(Check(t.Context(), doc.Object()))
		for _, want := range []string{"url: has the wrong form. URL of the backend", "1.1.0 ignores basePath", "trustedCAs[0]: has the wrong form. Names of Certificates"} {
			if !strings.Contains(got, want) || strings.Contains(got, "hunter2") {
				t.Errorf("want %q and no value, got %s", want, got)
			}
		}
	}
}
