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

package translate

import (
	"encoding/json"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: S27
func TestInvocationAt(t *testing.T) {
	type call = v1alpha1.Invocation
	old, edited := call{Path: "/books/v1", Header: "Old"}, call{Path: "/shelf/v1", Header: "New"}
	for name, tc := range map[string]struct {
		context       string
		served, asked call
		want          ServedInvocation
	}{
		"Applied":        {"/shelf/$version", edited, edited, ServedInvocation{Invocation: edited}},
		"Unapplied":      {"/shelf/$version", old, edited, ServedInvocation{Invocation: old}},
		"OnlyAPIEdited":  {"/shelf/$version", old, old, ServedInvocation{Invocation: old}},
		"Operation":      {"/shelf/v1", old, call{Path: "shelf/v1/search"}, ServedInvocation{Invocation: call{Path: "/books/v1/search"}}},
		"LongerContext":  {"/books/v1/eu", old, call{Path: "/books/v1/eu"}, ServedInvocation{Invocation: call{Path: old.Path}, PathUnproven: true}},
		"ShorterContext": {"/books", old, call{Path: old.Path}, ServedInvocation{Invocation: call{Path: old.Path}}},
		"BehindAProxy":   {"/shelf", old, call{Path: "/shelfs", Header: "Proxy"}, ServedInvocation{Invocation: call{Path: "/shelfs", Header: "Proxy"}}},
		"OtherCase":      {"/", edited, call{Header: "new"}, ServedInvocation{Invocation: call{Header: "new"}}},
		"NoStatus":       {"/shelf/v1", call{}, edited, ServedInvocation{Invocation: edited, PathUnproven: true, HeaderUnproven: true}},
		"ReleasedStatus": {"/shelf/v1", call{Path: old.Path}, edited, ServedInvocation{Invocation: call{Path: old.Path, Header: "New"}, HeaderUnproven: true}},
	} {
		api := &v1alpha1.RestApi{}
		api.Spec.ForProvider = v1alpha1.RestApiParameters{Context: tc.context, Version: "v1", Policies: []v1alpha1.Policy{
			{Name: subscriptionPolicy, Params: &runtime.RawExtension{Raw: []byte(`{"subscriptionKeyHeader":"New"}`)}},
		}}
		api.Status.AtProvider.Context, api.Status.AtProvider.SubscriptionKeyHeader = tc.served.Path, &tc.served.Header
		if got := InvocationAt(api, tc.asked); got != tc.want {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}
}

func TestSubscriptionHeader(t *testing.T) {
	for text, want := range map[string]string{
		`{"policies":[{"name":"other","params":{"subscriptionKeyHeader":"A"}},{"name":"subscription-validation"}]}`:    "Subscription-Key",
		`{"operations":[{},{"policies":[{"name":"subscription-validation","params":{"subscriptionKeyHeader":"B"}}]}]}`: "B",
		`{"policies":[{"name":"subscription-validation","params":{"subscriptionKeyHeader":"{{ env \"H\" }}"}}]}`:       "",
	} {
		var s gateway.RestAPISpec
		if err := json.Unmarshal([]byte(text), &s); err != nil {
			t.Fatal(err)
		}
		if got := SubscriptionHeader(s); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
