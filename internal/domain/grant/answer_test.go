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

package grant

import (
	"strings"
	"testing"
	"time"
)

// A team is not told to move to a plan whose approval a denial overrides.
func TestAdviceSkipsDeniedPlan(t *testing.T) {
	small, large := Request{Namespace: "shop", Name: "app", Plan: "small"}, Request{Namespace: "shop", Name: "app", Plan: "large"}
	rules := Rules{LLM: &struct{}{}, Plans: []Plan{{"small", ApprovalManual}, {"large", ApprovalManual}}, Approvals: []Approval{{Request: small}}}
	for advised, denials := range map[bool][]Denial{true: nil, false: {{Request: small}}} {
		rules.Denials = denials
		if got := rules.Answer(large, time.Now()).Explain(Ref{Name: "chat"}, rules); strings.Contains(got, "set spec.plan to small") != advised {
			t.Errorf("with the denials %v: %s", denials, got)
		}
	}
}
