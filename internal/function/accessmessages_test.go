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

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

func TestAnAccessPassesOnUnownedSubscriptions(t *testing.T) {
	const id = "the-unowned-one"
	for name, tc := range map[string]struct {
		reason  xpv2.ConditionReason
		status  string
		message string
		want    bool
	}{
		"Active":    {reason: v1alpha1.ReasonApplied, status: "ACTIVE"},
		"Suspended": {reason: v1alpha1.ReasonApplied, status: "INACTIVE", want: true},
		"Expired":   {reason: v1alpha1.ReasonExpired, status: "INACTIVE", want: true},
		"Undecided": {reason: v1alpha1.ReasonConflict, message: "choose " + id, want: true},
	} {
		t.Run(name, func(t *testing.T) {
			sub := &resource{Object: &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{
				"unownedIds": []any{id}, "atProvider": map[string]any{"status": tc.status},
			}}}}
			got := accessFacts{}.explainApplied(condition{Reason: string(tc.reason), Message: tc.message}, target{}, grant.Permission{}, sub)
			if strings.Contains(got.Message, id) != tc.want {
				t.Errorf("names the subscription: want %t, got %q", tc.want, got.Message)
			}
		})
	}
}

func TestADeployedSubscriptionKeepsNeverUntilThatStopsIt(t *testing.T) {
	for reason, want := range map[string]string{"Applied": "Never", "AdoptionRefused": "IfExclusive"} {
		sub := &resource{Object: &unstructured.Unstructured{Object: map[string]any{
			"spec":   map[string]any{"adoptionPolicy": "Never"},
			"status": map[string]any{"deployed": true, "conditions": []any{map[string]any{"type": "Applied", "reason": reason}}},
		}}}
		if got := adoptionPolicy(sub); string(got) != want {
			t.Errorf("with the reason %s: got %s, want %s", reason, got, want)
		}
	}
}
