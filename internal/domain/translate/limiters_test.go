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

package translate_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// chainOf reads a list such as "v2 limiter", in which ? is subscription-validation without a version.
func chainOf(text string) (policies []gateway.Policy) {
	for _, word := range strings.Fields(text) {
		p := gateway.Policy{Name: "subscription-validation", Version: strings.Trim(word, "?")}
		if name, ok := map[string]string{"limiter": translate.PolicyRequestLimiter, "tools": translate.PolicyToolLimiter, "cors": "cors"}[word]; ok {
			p = gateway.Policy{Name: name}
		}
		policies = append(policies, p)
	}
	return policies
}

// apiWith reads the policies of an API and then those of each operation, between bars.
func apiWith(text string) gateway.RestAPISpec {
	lists := strings.Split(text, "|")
	spec := gateway.RestAPISpec{Policies: chainOf(lists[0])}
	for _, list := range lists[1:] {
		spec.Operations = append(spec.Operations, gateway.Operation{Policies: chainOf(list)})
	}
	return spec
}

// contract: U6
func TestPinValidation(t *testing.T) {
	for _, c := range []struct{ spec, sent, note string }{
		{"cors ?|", "cors v1|", ""},
		{"|?|? limiter", "|v1|v2 limiter", ""},
		{"? limiter|", "v2 limiter|", ""},
		{"? tools|", "v2 tools|", ""},
		{"?|limiter|limiter", "v2|limiter|limiter", ""},
		{"?|limiter|", "v1|limiter|", "counts calls only after subscription-validation v2"},
		{"limiter ?|", "limiter v1|", "counts calls only after subscription-validation v2"},
		{"v2|", "v2|", "no limiter after it"},
		{"v2|limiter|", "v2|limiter|", "no limiter after it"},
		{"limiter v2|", "limiter v2|", "no limiter after it"},
		{"v3 limiter|", "v3 limiter|", "is not known to enforce"},
	} {
		given := apiWith(c.spec)
		got := translate.PinValidation(gateway.RestAPIWrite{Spec: given}, nil, true).Spec
		same := func(a, b gateway.RestAPISpec) bool {
			differences, err := translate.DiffRestAPI(gateway.RestAPIWrite{Spec: a}, &gateway.RestAPI{Spec: b}, false)
			return err == nil && len(differences) == 0
		}
		if !same(got, apiWith(c.sent)) || !same(given, apiWith(c.spec)) {
			t.Errorf("%s: sends %+v, and leaves %+v", c.spec, got, given)
		}
		if notes := strings.Join(specnote.Texts(specnote.OfLimits(got)), "; "); !strings.Contains(notes, c.note) || c.note == "" && notes != "" {
			t.Errorf("%s: got the notes %q, want %q", c.spec, notes, c.note)
		}
	}
	proxy := translate.PinValidation(gateway.MCPWrite{Spec: gateway.MCPSpec{Policies: chainOf("? cors")}}, nil, true).Spec
	if !slices.EqualFunc(proxy.Policies, []string{"v1", ""}, func(p gateway.Policy, version string) bool { return p.Version == version }) {
		t.Errorf("an MCP proxy gets %+v", proxy.Policies)
	}
}
