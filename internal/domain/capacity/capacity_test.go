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

package capacity

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func TestWarnings(t *testing.T) {
	for limit, text := range map[Limit]string{LimitOf(false): "the 4 MiB", LimitOf(true): "the 16 MiB"} {
		n := int(limit)
		for name, tc := range map[string]struct {
			size Size
			// want has, for each warning, whether it is Full.
			want []bool
		}{
			"SnapshotsDoNotAddUp": {Size{n * 79 / 100, n * 79 / 100, n * 79 / 100, n * 79 / 100, 0, 0, 0}, nil},
			"Routes":              {Size{Routes: n * 80 / 100}, []bool{false}},
			"AtTheLimit":          {Size{Policies: n}, []bool{false}},
			"AboveTheLimit":       {Size{Routes: n + 1, Policies: n + 1}, []bool{true}},
			"Two":                 {Size{Subscriptions: n, Keys: n + 1}, []bool{false, true}},
		} {
			var got []bool
			for _, w := range tc.size.Warnings(limit) {
				if got = append(got, w.Full); !strings.Contains(w.Problem, text) {
					t.Errorf("%s: want %q in %q", name, text, w.Problem)
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s of %s: -want, +got:\n%s", name, limit, diff)
			}
		}
	}
}

// The wanted sizes are those of gateways 1.2.0 and 2026.10.0, from samples of test/conformance.
func TestMeasuredSizes(t *testing.T) {
	const handle = "conformance-01234567-0001"
	api := func(policies ...gateway.Policy) *gateway.RestAPI {
		a := &gateway.RestAPI{Metadata: gateway.Metadata{Name: handle}, Spec: gateway.RestAPISpec{
			DisplayName: handle, Version: "v1.0", Context: "/" + handle, Policies: policies,
			Upstream: gateway.Upstreams{Main: gateway.Upstream{URL: "http://backend.example.com"}},
		}}
		for i := range 50 {
			a.Spec.Operations = append(a.Spec.Operations, gateway.Operation{Method: "GET", Path: fmt.Sprintf("/books/%d/{id}", i)})
		}
		return a
	}
	large := gateway.Policy{Name: "set-headers", Params: gateway.Params(`{"request":{"headers":[{"name":"X-Large","value":"` + strings.Repeat("x", 2000) + `"}]}}`)}
	for name, tc := range map[string]struct{ got, want int }{
		"Route":        {OfRestAPI(api()).Routes / 50, 662},
		"NewerRoute":   {OfRestAPI(api()).RoutesUnder(LargeLimit) / 50, 735},
		"Chain":        {OfRestAPI(api()).Policies / 50, 309},
		"LargeParams":  {OfRestAPI(api(large)).Policies / 50, 2497},
		"Subscription": {OfSubscription(&gateway.Subscription{Status: gateway.SubscriptionActive}).Subscriptions, 164},
		"Revoked":      {OfSubscription(&gateway.Subscription{Status: "REVOKED"}).Subscriptions, 0},
		"Key":          {OfAPIKey(&gateway.APIKey{Name: "key0", CreatedBy: "admin"}).Keys, 389},
	} {
		if max(tc.got-tc.want, tc.want-tc.got) > tc.want/50 {
			t.Errorf("%s: got %d bytes, want %d within 2 %%", name, tc.got, tc.want)
		}
	}
}

func TestSubscriptionsAreLargerBesideModels(t *testing.T) {
	listed := slices.Repeat([]gateway.Subscription{{Status: gateway.SubscriptionActive, SubscriptionPlanID: "gold"}}, 30000)
	size := Sum(listed, OfSubscription)
	if before, after := size.At(false).Warnings(LargeLimit), size.At(true).Warnings(LargeLimit); len(before) != 0 || len(after) != 1 || !after[0].Full {
		t.Errorf("got %v without Models and %v with them", before, after)
	}
}
