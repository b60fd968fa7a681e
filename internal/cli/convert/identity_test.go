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

package convert

import (
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// Importing another customer's subscription lets a revocation end the wrong token.
//
// contract: F3
func TestCandidatesOfASubscription(t *testing.T) {
	for name, tc := range map[string]struct {
		application string
		atGateway   int
		certain     bool
	}{
		"OnlyOneOfItsApplication": {application: "web", atGateway: 1, certain: true},
		"SeveralOfItsApplication": {application: "web", atGateway: 2},
		"OneWithoutApplication":   {atGateway: 1},
		"ThreeWithoutApplication": {atGateway: 3},
	} {
		gw := startGateway(t)
		var ids []string
		for i := range tc.atGateway {
			s, _ := gw.AddSubscription(emulator.Subscription{APIID: "orders", ApplicationID: tc.application}, fmt.Sprint("token-", i))
			ids = append(ids, s.ID)
		}
		spec := "apiId: orders, subscriptionToken: {value: hunter2}"
		if tc.application != "" {
			spec += ", applicationId: " + tc.application
		}
		for way, input := range map[string]struct{ mode, more string }{
			"Lookup":         {mode: "--manage"},
			"New":            {mode: "--new"},
			"PlanNotInInput": {mode: "--new", more: ", subscriptionPlanId: silver"},
		} {
			r := run(t, source("Subscription", "s", "{"+spec+input.more+"}"), input.mode, "--endpoint", gw.Endpoint())
			for _, id := range ids {
				if !strings.Contains(r.Stdout+r.Stderr, id) || strings.Contains(r.Stderr, "does not show which") == tc.certain {
					t.Errorf("%s, %s: want the candidate %s, and a doubt: %t, got %+v", name, way, id, !tc.certain, r)
				}
			}
		}
	}
}
