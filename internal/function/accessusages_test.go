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

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
)

// An access is not ready before its product's deletion is blocked, and waits no longer than that.
func TestUsageReadiness(t *testing.T) {
	const inUse, unready = `metadata: {labels: {crossplane.io/in-use: "true"}}`, `status: {conditions: []}`
	cases := map[string]struct {
		reason                       string
		product, subscription, usage string
		want                         bool
	}{
		"Ready":    {"A ready Usage protects the product.", asIs, asIs, asIs, true},
		"First":    {"Crossplane's webhook sees only products with the label.", asIs, asIs, unready, false},
		"Further":  {"With the label, the webhook honours every Usage that exists.", inUse, asIs, unready, true},
		"Creating": {"The Subscription keeps the access unready, with one message.", asIs, unready, unready, true},
		"Missing":  {"The other Usages may go.", inUse, asIs, "", false},
		"Deleting": {"So does this one.", inUse, asIs, `metadata: {deletionTimestamp: "` + past + `"}`, false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			const usage = prefixUsage + "books"
			args := teamCase{product: []string{tc.product}, subscription: []string{tc.subscription}}.args(t, "access")
			delete(args.Observed, usage)
			if tc.usage != "" {
				args.Observed[usage] = testObserved{testObject: patched(t, "usage", tc.usage)}
			}
			if got := runArgs(t, args).GetDesired().GetResources()[usage].GetReady() == fnv1.Ready_READY_TRUE; got != tc.want {
				t.Errorf("%s\nready: want %t, got %t", tc.reason, tc.want, got)
			}
		})
	}
}
