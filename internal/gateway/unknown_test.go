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

package gateway

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func decoded[T any](t *testing.T, body string) (o T) {
	t.Helper()
	m, err := decodeObject([]byte(body))
	if err != nil {
		t.Fatal(err)
	}
	fill(&o, m)
	return o
}

// contract: U1
func TestUnknownFields(t *testing.T) {
	for name, tc := range map[string]struct {
		reason, body string
		want         []string
	}{
		"Known": {
			reason: "Labels, params and status can have any key.",
			body:   `{"metadata": {"labels": {"a": "b"}}, "spec": {"policies": [{"name": "p", "params": {"x": {"y": 1}}}]}, "status": {"warnings": ["w"]}}`,
		},
		"Empty": {
			reason: "An empty field holds nothing to lose.",
			body:   `{"spec": {"a": null, "b": "", "c": [], "d": {"e": {}}, "vhosts": null}}`,
		},
		"FalseAndZero": {
			reason: "False and 0 can switch a default off.",
			body:   `{"spec": {"verify": false, "retries": 0}}`,
			want:   []string{"spec.retries", "spec.verify"},
		},
		"Deep": {
			reason: "A field is named once, however many items have it.",
			body:   `{"metadata": {"project": "p"}, "spec": {"upstream": {"main": {"sni": "s"}}, "upstreamDefinitions": [{"proxy": {"ca": "x"}}, {}, {"proxy": {"ca": "y"}}]}}`,
			want:   []string{"metadata.project", "spec.upstream.main.sni", "spec.upstreamDefinitions[*].proxy"},
		},
		"OtherShape": {
			reason: "A known field that cannot be read would be lost too.",
			body:   `{"spec": {"context": ["/a"], "vhosts": "a", "subscriptionPlans": [{"name": "gold"}]}}`,
			want:   []string{"spec.context", "spec.subscriptionPlans[*]", "spec.vhosts"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, decoded[RestAPI](t, tc.body).Unknown); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
	template := decoded[LLMProviderTemplate](t, `{"spec": {"promptTokens": {"location": "payload", "fallback": "$.n"}, "imageTokens": {"location": "header"}}}`)
	if diff := cmp.Diff([]string{"spec.imageTokens", "spec.promptTokens.fallback"}, template.Unknown); diff != "" {
		t.Errorf("template: -want, +got:\n%s", diff)
	}
}
