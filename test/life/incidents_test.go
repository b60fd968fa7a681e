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

package life

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// TestIncidents has a user report, revoke and replace a customer's imported value, and act on the plugin's answers.
// The import may name the wrong subscription, and the API may check nothing.
//
// contract: I1, I2, S50, Y13
func TestIncidents(t *testing.T) {
	spectest.Runs(t, nightly.Else(100, 12))
	rapid.Check(t, func(t *rapid.T) {
		flip := func(name string) bool { return rapid.Bool().Draw(t, name) }
		s := setup{Keys: rapid.IntRange(0, 3).Draw(t, "kind") == 3, Legacy: flip("legacy"), Own: true, Exclusive: flip("exclusive"), Customers: true}
		a := newAdoption(t, s, byHand)
		if !s.Keys && flip("wrong import") {
			other := a.kind.byHand(a.Gateway, a.c.api, a.newValue())
			a.commit(a.c, func(o object) { meta.SetExternalName(o, other) })
		}
		a.catchUp()
		if flip("open API") {
			a.applyAPI(a.c, func(api *v1alpha1.RestApi) { api.Spec.ForProvider.Policies = nil })
		}
		t.Repeat(map[string]func(*rapid.T){
			"": func(*rapid.T) {
				a.catchUp()
				for _, value := range a.values {
					a.wantEndedToBeRefused(value)
				}
			},
			"report":            func(*rapid.T) { a.askLeaked(a.own()) },
			"replace the value": func(*rapid.T) { a.rotate() },
			"suspend or resume": func(*rapid.T) { a.suspend() },
			"restart":           func(*rapid.T) { a.restart() },
		})
	})
}

// askLeaked reports a value, and returns whether the command calls it ended.
func (w *world) askLeaked(value string) (ended bool) {
	code, _ := RunPlugin(w.t.Context(), w.Kube, value, "leaked", "--timeout=1ms")
	return code == 0
}

// wantEndedToBeRefused checks that the router refuses a value if leaked, whose or a leak's state calls it ended.
func (a *adoption) wantEndedToBeRefused(value string) {
	if !a.passes(a.c, value) {
		return
	}
	leaks := a.kind.view(a.get(a.c)).leaks
	if state := stateOf(leaks, value); state != "" {
		if a.askLeaked(value) {
			a.fail(a.c, "leaked exits with 0, and the value passes", value)
		}
		if state != v1alpha1.LeakReported && !slices.ContainsFunc(leaks, func(l v1alpha1.Leak) bool { return l.APIOpen }) {
			a.fail(a.c, "a value passes although its leak is "+string(state), value)
		}
	}
	var found credential.Result
	_, out := RunPlugin(a.t.Context(), a.Kube, value, "whose", "-o", "json")
	framework.Must(a.t, json.NewDecoder(strings.NewReader(out)).Decode(&found))
	for _, m := range found.Matches {
		if m.State != "ACTIVE" && m.State != "UNKNOWN" {
			a.fail(a.c, "a value passes although whose says "+m.State, value)
		}
	}
}
