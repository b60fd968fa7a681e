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

package events

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
)

func TestUpdated(t *testing.T) {
	update := func(changes ...writeplan.Change) []writeplan.Step {
		return []writeplan.Step{{Action: writeplan.Update, Reason: writeplan.Differs, Changes: changes}}
	}
	cases := map[string]struct {
		reason string
		steps  []writeplan.Step
		want   string
	}{
		"Values": {
			reason: "A public field shows both values.", want: "Changed throttleLimitCount 100 to 500, planName none to Gold",
			steps: update(writeplan.Field("throttleLimitCount", 100, 500), writeplan.Field("planName", "", "Gold")),
		},
		"MayBeSecret": {
			reason: "A URL or a parameter can hold a credential.", want: "Changed upstream.main.url, policies[0].params.version, token",
			steps: update(writeplan.Field("upstream.main.url", "http://a", "http://user:SECRET@b"), writeplan.Field("policies[0].params.version", "", "SECRET"), writeplan.Secret("token")),
		},
		"Replacement": {
			reason: "One step of a replacement has not changed the plan yet.", want: "Took the next step of a rotation, replacement or repair",
			steps: []writeplan.Step{{Action: writeplan.Replace, Reason: writeplan.Differs, Changes: []writeplan.Change{writeplan.Field("plan", "Bronze", "Gold")}}},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := Updated(tc.steps).Message; got != tc.want {
				t.Errorf("%s\nwant %q, got %q", tc.reason, tc.want, got)
			}
		})
	}
}
