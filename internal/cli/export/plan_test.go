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

package export

import (
	"regexp"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/futurefield"
)

// contract: P6
func TestConditionsOfAPlan(t *testing.T) {
	gw := must(emulator.Start(t.Context(), emulator.Options{Version: emulator.Version200Alpha, Generation: emulator.InPlace}))
	t.Cleanup(gw.Close)
	clitest.Fill(t, gw.Do, `
- {path: /subscription-plans, body: {planName: Plain, throttleLimitCount: 5, throttleLimitUnit: Min}}
- {path: /subscription-plans, body: {planName: Weekly, conditions: [
   {type: request-count, params: {limits: [{count: 1000, timeAmount: 7, timeUnit: DAY}], onExceed: allow}}, {id: region, type: custom, params: {zone: eu}}]}}`)
	r := run(t, gw, clitest.Options{}, 0, "--manage")
	plain, weekly, _ := strings.Cut(r.Stdout, "name: weekly")
	contains(t, plain, "throttleLimitCount: 5")
	contains(t, weekly, "count: 1000", "timeAmount: 7", "onExceed: allow", "id: region", "zone: eu")
	if strings.Contains(plain, "conditions") || strings.Contains(weekly, "throttleLimit") || strings.Contains(r.Stderr, "Weekly") {
		t.Errorf("got\n%s%s", r.Stdout, r.Stderr)
	}
}

// contract: U4
func TestUnknownFieldsOfOtherKinds(t *testing.T) {
	gw := must(emulator.Start(t.Context(), emulator.Options{}))
	t.Cleanup(gw.Close)
	futurefield.AddOneOfEach(t, gw)
	r := run(t, gw, clitest.Options{}, 0)
	for _, kind := range []string{"Certificate", "ManagedSecret", "SubscriptionPlan", "Subscription", "ApiKey"} {
		if !regexp.MustCompile(`(?m) ` + kind + ` ".*does not know.*future$`).MatchString(r.Stderr) {
			t.Errorf("no warning names the field of the %s:\n%s", kind, r.Stderr)
		}
	}
}
