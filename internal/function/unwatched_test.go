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
	"time"

	"google.golang.org/protobuf/types/known/structpb"
)

// settledAccess is an access that has nothing left to do, as Crossplane sends it with its product.
func settledAccess() testArgs {
	return testArgs{
		XR: "access",
		Observed: map[string]testObserved{
			nameSubscription: {testObject: testObject{Is: "subscription"}, Keys: []string{keyToken, keySubscriptionID, keyAPIID}},
		},
		Required: map[string][]testObject{requireProduct: {{Is: "product"}}},
	}
}

func TestUnwatchedProductIsPolled(t *testing.T) {
	cases := map[string]struct {
		reason  string
		watches bool
		want    time.Duration
	}{
		"Watched":   {"Crossplane 2.4 sends the product with the first call, and calls again when it changes.", true, ttlSettled},
		"Unwatched": {"An older Crossplane sends the product once it is asked to, and then only polls.", false, ttlWaiting},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			req := request(t, settledAccess())
			if !tc.watches {
				first := request(t, settledAccess())
				first.RequiredResources = nil
				rsp, err := (&Function{}).RunFunction(t.Context(), first)
				if err != nil {
					t.Fatal(err)
				}
				req.Context = rsp.GetContext()
			}
			rsp, err := (&Function{}).RunFunction(t.Context(), req)
			if got := rsp.GetMeta().GetTtl().AsDuration(); err != nil || got != tc.want {
				t.Errorf("%s\nwant a TTL of %s, got %s, %v", tc.reason, tc.want, got, err)
			}
		})
	}
}

func TestStatusIsForTheObservedVersion(t *testing.T) {
	cases := map[string]struct {
		status map[string]any
		want   string
	}{
		"Later": {status: map[string]any{"summary": "earlier"}, want: "41"},
		// With a resourceVersion, this status would be refused, and cost each new composite resource a reconcile.
		"First": {},
	}
	for name, tc := range cases {
		for _, xr := range []string{"access", "legacyAccess", "product"} {
			req := request(t, testArgs{XR: xr, Change: map[string]any{"metadata": map[string]any{"resourceVersion": "41"}}})
			req.Observed.Resources = nil
			status, err := structpb.NewValue(tc.status)
			if err != nil {
				t.Fatal(err)
			}
			req.Observed.Composite.Resource.Fields["status"] = status
			rsp, err := (&Function{}).RunFunction(t.Context(), req)
			if got := text(rsp.GetDesired().GetComposite().GetResource().AsMap(), "metadata", "resourceVersion"); err != nil || got != tc.want {
				t.Errorf("%s: the desired %s has the resourceVersion %q, want %q: %v", name, xr, got, tc.want, err)
			}
		}
	}
}
