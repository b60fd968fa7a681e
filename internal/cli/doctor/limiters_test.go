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

package doctor

import (
	"net/http"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: U6
func TestPlanLimitsWithoutLimiter(t *testing.T) {
	f := newFixture(t, emulator.Options{Version: emulator.Version200Alpha})
	f.do(http.MethodPost, "/subscription-plans", fields{"planName": "Simple", "throttleLimitCount": 100, "throttleLimitUnit": "Min"})
	f.do(http.MethodPost, "/subscription-plans", fields{"planName": "Metered", "conditions": []fields{{"type": "request-count", "params": fields{
		"limits": []fields{{"count": 100, "timeUnit": "MINUTE"}, {"count": 1000, "timeUnit": "DAY"}},
	}}}})
	planID := map[string]string{}
	for _, p := range f.gw.Plans() {
		planID[p.PlanName] = p.ID
	}
	limitedBy := func(limiter string) fields {
		return fields{"policies": []fields{{"name": "subscription-validation", "version": "v2"}, {"name": limiter, "version": "v1"}}}
	}
	add := func(handle string, policies fields, plan string) {
		f.addAPI(handle, "/"+handle, policies)
		f.do(http.MethodPost, "/subscriptions", fields{"apiId": handle, "subscriptionPlanId": planID[plan], "subscriptionToken": "SECRET"})
	}
	add("simple", validated, "Simple")
	add("metered", limitedBy("subscription-request-ratelimit"), "Metered")
	add("one-window", validated, "Metered")
	add("other-limiter", limitedBy("subscription-tool-ratelimit"), "Metered")
	_, lines := f.check(1)
	f.want(lines, "policies warning one-window other-limiter", "expiry not checked", "owners not checked")
}
