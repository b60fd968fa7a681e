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
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// The examples have no rivals, no faults and one variable at a time, so these commits get the same oracle.
//
// contract: G1
func TestVariablesInCommits(t *testing.T) {
	values := strings.NewReplacer("${URL}", "http://b", "${PLAN}", "Gold", "${GREEN:=undeployed}", "undeployed", "${A}", "a", "${B}", "b",
		"${METHOD}", "GET", "${AUTH}", "jwt-auth", "${SCHEME}", "http")
	api := func(name, context, more string, edits ...string) string {
		return strings.NewReplacer(edits...).Replace(resourceYAML("RestApi", name, "", "forProvider: {displayName: "+name+", version: v1.0, context: '"+context+
			"', upstream: {main: {url: 'http://b'}}, operations: [{method: 'GET', path: /}]"+more+"}"))
	}
	plan := func(name, planName string) string {
		return resourceYAML("SubscriptionPlan", name, "", "forProvider: {planName: '"+planName+"'}")
	}
	const green, jwt = ", deploymentState: '${GREEN:=undeployed}'", "{name: jwt-auth, version: v1}"
	gold, blue, withURL := plan("gold", "Gold"), api("blue", "/shop", ""), api("shop", "/shop", "", "http://b", "${URL}")
	onPlan := func(name string) string {
		return subscriptionYAML("apiId: blue, subscriptionPlanIdRef: {name: '" + name + "'}")
	}
	for name, tc := range map[string]struct {
		before, after string
		// fails is true if the commit has a fault, whatever the values.
		fails bool
	}{
		"OfferedPlan":      {after: gold + api("blue", "/shop", ", subscriptionPlans: ['${PLAN}']", "http://b", "${URL}") + onPlan("gold")},
		"Twin":             {before: blue, after: blue + api("green", "/shop", green)},
		"TwinIsFirst":      {after: blue + api("azure", "/shop", green)},
		"TwoContexts":      {after: api("one", "/${A}", "") + api("two", "/${B}", "")},
		"Scheme":           {after: blue + api("two", "/two", "", "http://b", "${SCHEME}://b:80")},
		"RivalMoves":       {before: blue, after: api("blue", "/old", "", "path: /}", "path: /}, {method: '${METHOD}', path: /a}") + api("green", "/shop", "")},
		"InsertedItem":     {before: api("shop", "/shop", ", policies: ["+jwt+"]"), after: api("shop", "/shop", ", policies: [{name: log-message, version: v1}, {name: '${AUTH}', version: v1}]")},
		"Selector":         {after: strings.Replace(blue, "{name: blue", "{name: blue, labels: {env: '${A}'}", 1) + subscriptionYAML("apiIdSelector: {matchLabels: {env: a}}")},
		"LeavesPrunedPlan": {before: gold + blue + onPlan("gold"), after: plan("new-a", "New") + blue + onPlan("new-${A}")},

		"OneContext":       {after: api("one", "/${A}", "") + api("two", "/${A}", ""), fails: true},
		"TwinOfOneName":    {before: blue, after: blue + api("azure", "/shop", green, "displayName: azure", "displayName: blue"), fails: true},
		"OwnTypo":          {after: api("shop", "/shop", ", subscriptionPlanRefs: [{name: none}]", "http://b", "${URL}"), fails: true},
		"TypoOfDependent":  {after: withURL + subscriptionYAML("apiId: shop, subscriptionPlanName: None"), fails: true},
		"TypoBesideOffer":  {after: gold + api("blue", "/shop", ", subscriptionPlans: ['${PLAN}']") + onPlan("typo"), fails: true},
		"TypoBesideOwn":    {after: subscriptionYAML("apiIdRef: {name: typo}, billingCustomerId: 'c-${A}'"), fails: true},
		"TypoOfNeighbour":  {after: api("other", "/other", "", "GET", "${METHOD}") + subscriptionYAML("apiIdRef: {name: none}"), fails: true},
		"ThirdBesideTwins": {before: blue, after: blue + api("azure", "/shop", green) + api("third", "/shop", ""), fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, base := newWorld(t, emulator.InPlace), t.TempDir()
			if tc.before != "" {
				w.sync("", tc.before)
				framework.Must(w.t, os.WriteFile(filepath.Join(base, "base.yaml"), []byte(tc.before), 0o600))
			}
			truth, got := w.outputOf(values.Replace(tc.after), "--base", base), w.outputOf(tc.after, "--base", base)
			if faults := got.beyond(truth, tc.after, values); len(faults) > 0 || truth.Code != got.Code || (got.Code == 1) != tc.fails {
				t.Errorf("exit code %d, and in truth %d: %q\n%+v", got.Code, truth.Code, faults, truth.Report)
			}
		})
	}
}

// A commit that may open checked calls is not called harmless because of a variable.
//
// contract: G1
func TestVariableMayOpenCalls(t *testing.T) {
	api := func(name, context, more string) string {
		return resourceYAML("RestApi", name, "", "forProvider: {displayName: "+name+", version: v1.0, context: "+context+
			", upstream: {main: {url: 'http://b'}}, operations: [{method: GET, path: '/*'}], "+more+"}")
	}
	w, checked := newWorld(t, emulator.InPlace), api("wide", "/w", "policies: [{name: subscription-validation, version: v1}]")
	w.sync("", checked)
	for _, field := range []string{"deploymentState: '${S:=deployed}'", "policies: [{name: '${POLICY}', version: v1}]"} {
		for context, want := range map[string]int{"/w/admin": 1, "/elsewhere": 0} {
			got := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: checked + api("admin", context, field)}, "-f", "-", "--fail-on", "unknown")
			if got.Code != want {
				t.Errorf("%s at %s: exit code %d, want %d:\n%s", field, context, got.Code, want, got.Stdout)
			}
		}
	}
}
