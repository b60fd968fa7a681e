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
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

func TestPastedApostrophe(t *testing.T) {
	const pasted = `"it\u0092s"`
	everywhere := strings.ReplaceAll(`{metadata: {annotations: {gateway.apiplatform.crossplane.io/rotate-token: X}}, `+
		`spec: {purpose: X, application: X, billingCustomerId: X, billingSubscriptionId: X, secretMetadata: {annotations: {a: X}}}}`, "X", pasted)
	for name, tc := range map[string]teamCase{
		"Granted":     {access: []string{everywhere}},
		"Waiting":     {access: []string{everywhere, wantsGold}},
		"UnknownPlan": {access: []string{`spec: {plan: ` + pasted + `}`}},
		"FromGateway": {subscription: []string{`status: {conditions: [{type: Applied, status: "False", reason: Refused, message: ` + pasted + `}]}`}},
	} {
		rsp := tc.run(t, "access")
		all := fmt.Sprint(statusIn(rsp), conditionIn(rsp, TypeApplied).GetMessage())
		for composed := range rsp.GetDesired().GetResources() {
			all += fmt.Sprint(composedIn(rsp, composed))
		}
		if strings.ContainsFunc(all, grant.BreaksApply) || !strings.Contains(all, "it’s") {
			t.Errorf("%s: got %q", name, all)
		}
	}

	rsp := runArgs(t, testArgs{XR: "product", Change: patch(t, `spec: {plans: [{name: gold, forProvider: {planName: `+pasted+`}}]}`)})
	if got := rsp.GetResults(); len(got) != 1 || !strings.Contains(got[0].GetMessage(), `spec.forProvider.planName of the composed resource "plan-gold" has the character U+0092`) {
		t.Errorf("a product gets %v", got)
	}
}
