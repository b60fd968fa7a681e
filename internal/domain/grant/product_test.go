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

package grant

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"pgregory.net/rapid"
)

// Allows agrees with Kubernetes on every valid selector.
func TestAllows(t *testing.T) {
	word := rapid.SampledFrom([]string{"a", "b", "c"})
	rapid.Check(t, func(t *rapid.T) {
		s := &metav1.LabelSelector{MatchLabels: rapid.MapOfN(word, word, 0, 1).Draw(t, "matchLabels")}
		for range rapid.IntRange(0, 2).Draw(t, "expressions") {
			r := metav1.LabelSelectorRequirement{Key: word.Draw(t, "key"), Operator: rapid.SampledFrom([]metav1.LabelSelectorOperator{"In", "NotIn", "Exists", "DoesNotExist"}).Draw(t, "operator")}
			if strings.HasSuffix(string(r.Operator), "In") {
				r.Values = rapid.SliceOfN(word, 1, 2).Draw(t, "values")
			}
			s.MatchExpressions = append(s.MatchExpressions, r)
		}
		selector, err := metav1.LabelSelectorAsSelector(s)
		if err != nil {
			t.Fatal(err)
		}
		has := rapid.MapOf(word, word).Draw(t, "labels")
		if want := selector.Matches(labels.Set(has)); (Rules{AllowedNamespaces: s}).Allows(has) != want {
			t.Errorf("want %t", want)
		}
	})
}

func TestNextEnd(t *testing.T) {
	rules := Rules{
		APIs:      []API{{Name: "v1", Deprecation: &Deprecation{Sunset: "2030-01-01T00:00:00Z"}}, {Name: "v2"}},
		Approvals: []Approval{{ExpiresAt: "2028-01-01T02:00:00+02:00"}, {}},
		Denials:   []Denial{{ExpiresAt: "2029-01-01T00:00:00Z"}, {}},
	}
	for year, want := range map[int]Instant{2027: "2028-01-01T00:00:00Z", 2028: "2029-01-01T00:00:00Z", 2029: "2030-01-01T00:00:00Z", 2031: ""} {
		if got := rules.NextEnd(time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC)); got != want {
			t.Errorf("in %d: want %q, got %q", year, want, got)
		}
	}
}
