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

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/testing/protocmp"
)

// In a burst, the provider takes minutes to reach the last Subscription. Every reconcile of a waiting access
// meanwhile competes with the provider for the API server. TestManyAccesses measures the sum.
func TestNewAccessRestsUntilTheProviderReports(t *testing.T) {
	run := func(a testArgs) *fnv1.RunFunctionResponse {
		t.Helper()
		rsp, err := (&Function{}).RunFunction(t.Context(), request(t, a))
		if err != nil {
			t.Fatal(err)
		}
		return rsp
	}
	args := testArgs{XR: "access", Required: map[string][]testObject{requireProduct: {{Is: "product"}}}}
	first := run(args)

	var stored []any
	for _, c := range first.GetConditions() {
		status := map[fnv1.Status]string{fnv1.Status_STATUS_CONDITION_TRUE: isTrue, fnv1.Status_STATUS_CONDITION_FALSE: isFalse, fnv1.Status_STATUS_CONDITION_UNKNOWN: isUnknown}
		stored = append(stored, map[string]any{"type": c.GetType(), "status": status[c.GetStatus()], "reason": c.GetReason()})
	}
	args.Change = map[string]any{"status": map[string]any{"conditions": stored}}
	second := func(subscription map[string]any) *fnv1.RunFunctionResponse {
		args.Observed = nil
		if subscription != nil {
			args.Observed = map[string]testObserved{nameSubscription: {testObject: testObject{Is: "subscription", Change: subscription}}}
		}
		return run(args)
	}
	unreported := map[string]any{"status": nil}
	if diff := cmp.Diff(first.GetConditions(), second(unreported).GetConditions(), protocmp.Transform()); diff != "" {
		t.Errorf("the conditions change before the provider reports (-first +second):\n%s", diff)
	}

	for name, tc := range map[string]struct {
		reason       string
		subscription map[string]any
		want         time.Duration
	}{
		"Unreported": {"The provider's report will trigger a reconcile.", unreported, ttlSettled},
		"Refused":    {"Nothing triggers a reconcile after the API server has refused the Subscription as invalid.", nil, ttlWaiting},
	} {
		if got := second(tc.subscription).GetMeta().GetTtl().AsDuration(); got != tc.want {
			t.Errorf("%s: %s\nwant a TTL of %s, got %s", name, tc.reason, tc.want, got)
		}
	}
}
