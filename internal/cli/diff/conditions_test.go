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

package diff

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: P6, P7, P8
func TestConditionsOfAPlan(t *testing.T) {
	const (
		windows = "conditions: [{type: request-count, params: {limits: [{count: 100, timeUnit: MINUTE}, {count: 1000, timeUnit: DAY}]}}]"
		refused = "would not be admitted"
	)
	alpha, older := startGateway(t, emulator.Options{Version: emulator.Version200Alpha, Generation: emulator.InPlace}), startGateway(t, emulator.Options{})
	clitest.Fill(t, alpha.Do, "- {path: /subscription-plans, body: {planName: Gold, "+windows+"}}")
	for _, tc := range []struct {
		gw           *emulator.Server
		limits, want string
	}{
		{alpha, strings.Replace(windows, "1000", "2000", 1), "spec.forProvider.conditions"},
		{alpha, "throttleLimitCount: 200, throttleLimitUnit: Min", "100 calls per minute, 1000 calls per day"},
		{older, windows, "needs gateway 2.0.0-alpha"},
		{alpha, windows + ", throttleLimitCount: 1, throttleLimitUnit: Min", refused},
		{alpha, windows + ", stopOnQuotaReach: true", refused},
		{alpha, strings.Replace(windows, "DAY", "Day", 1), refused},
		{alpha, "conditions: [{type: request-count, params: {}}]", refused},
		{alpha, "conditions: [{type: custom, params: {}}]", refused},
	} {
		manifest := resourceYAML("SubscriptionPlan", "a", "", "adoptionPolicy: IfUnique, forProvider: {planName: Gold, "+tc.limits+"}")
		r := clitest.Run[Command](t, clitest.Options{Stdin: manifest}, "-f", "-", "--endpoint", tc.gw.URL())
		if !strings.Contains(r.Stdout+r.Stderr, tc.want) || strings.Contains(r.Stderr, refused) != (tc.want == refused) {
			t.Errorf("%s: want %q, got %+v", tc.limits, tc.want, r)
		}
	}
}
