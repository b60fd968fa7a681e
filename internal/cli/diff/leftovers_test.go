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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: G4, S56
func TestDiffPredictsTheRevertOfAnAdoption(t *testing.T) {
	type want = map[string]string
	const soft = "delete soft"
	for name, tc := range map[string]struct {
		pruned []string
		want   want
	}{
		"Subscription": {[]string{"customer"}, want{"Subscription/customer": soft}},
		"WithItsPlan":  {[]string{"customer", "gold"}, want{"Subscription/customer": soft, "SubscriptionPlan/gold": soft}},
		"All":          {[]string{"customer", "gold", "books"}, want{"Subscription/customer": soft, "SubscriptionPlan/gold": soft, "RestApi/books": soft}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, lines := newWorld(t, emulator.InPlace), []string{planLine("gold", "Gold"), apiLine("books", "/books", "")}
			w.sync("", documents(lines))
			s, _ := w.Gateway.AddSubscription(emulator.Subscription{APIHandle: "books", SubscriptionPlanID: w.get(v1alpha1.SubscriptionPlanKind, "gold").CommonStatus().ID}, oldToken)
			base := documents(lines) + documents([]string{"{kind: Subscription, metadata: {name: customer, annotations: {crossplane.io/external-name: " + s.ID +
				"}}, spec: {writeConnectionSecretToRef: {name: customer}, forProvider: {apiIdRef: {name: books}}}}"})
			w.sync(documents(lines), base)

			files := documents(withoutNames(lines, tc.pruned...))
			if got := w.predictPruning(base, files)["Subscription/customer"]; got.Credential != Suspended {
				t.Errorf("diff predicts %+v", got)
			}
			w.checkCommits(base, gatedCommit{files: files, want: tc.want, says: want{"Subscription/customer": "set spec.forProvider.status to ACTIVE"}})
			if !w.holds(oldToken) {
				t.Error("the token is gone")
			}
		})
	}
}

// contract: G4, R18
func TestDiffPredictsWhatASoftDeletedAPIKeeps(t *testing.T) {
	type want = map[string]string
	w, base := startPrunable(t)
	w.Gateway.AddAPIKey("/rest-apis/books", "by-hand", handMadeKey)
	w.Gateway.AddSubscription(emulator.Subscription{APIHandle: "books", SubscriptionPlanID: w.get(v1alpha1.SubscriptionPlanKind, "silver").CommonStatus().ID}, oldToken)
	pruned := withoutNames(prunable, "books", "shop", "partner", "silver")
	w.checkCommits(base,
		gatedCommit{files: documents(pruned), want: want{"RestApi/books": "delete soft", "SubscriptionPlan/silver": "delete soft", "Subscription/shop": "delete", "ApiKey/partner": "delete"}},
		gatedCommit{files: documents(append(pruned, apiLine("books", "/months-later", ""))), want: want{"RestApi/books": "conflict Conflict"}, says: want{"RestApi/books": "Takeover"}},
	)
}

// contract: G4, A14
func TestDiffPredictsThatArgoCDPrunesFirst(t *testing.T) {
	w, base := startPrunable(t)
	named := func(name string) string {
		return documents([]string{"{kind: Subscription, metadata: {name: " + name + ", annotations: {argocd.argoproj.io/tracking-id: 'app:" + name +
			"'}}, spec: {writeConnectionSecretToRef: {name: conn}, forProvider: {apiIdRef: {name: books}, applicationId: home}}}"})
	}
	old, both, next := base+named("old"), base+named("old")+named("next"), base+named("next")
	w.sync(base, old)
	if got := w.predictPruning(old, next)["Subscription/old"]; got.Action != Delete || got.Credential != Replaced || !strings.Contains(strings.Join(got.Notes, " "), "in one commit") {
		t.Errorf("in one commit, diff predicts %+v", got)
	}
	w.sync(old, both)
	if got := w.predictPruning(both, next)["Subscription/old"]; got.Action != Unchanged || got.Credential != Kept {
		t.Errorf("in two commits, diff predicts %+v", got)
	}
}

// contract: G4, G7
func TestARenamedAPIResumesNothing(t *testing.T) {
	w, base := startPrunable(t)
	files := strings.ReplaceAll(base, "name: books", "name: novels")
	got := w.gate(base, files, "resume")
	if got.Code != 0 || !strings.Contains(got.Stdout, "calls fail for some seconds") || !strings.Contains(got.Stdout, "crossplane.io/external-name: books") {
		t.Errorf("got %+v", got)
	}
}

// contract: G4, A14
func TestDiffSaysWhyAResourceIsNoSuccessor(t *testing.T) {
	w, base := startPrunable(t)
	keyFor := func(name, api string) string {
		return base + documents([]string{"{kind: ApiKey, metadata: {name: " + name + "}, spec: {writeConnectionSecretToRef: {name: conn}, forProvider: {parent: {kind: RestApi, idRef: {name: " + api + "}}}}}"})
	}
	old, next := keyFor("old", "books"), keyFor("next", "watched")
	w.sync(base, old)
	const why = `the new ApiKey "next" does not get this key, because it is for another API`
	if got := w.predictPruning(old, next)["ApiKey/old"]; !strings.Contains(strings.Join(got.Notes, " "), why) {
		t.Errorf("diff predicts %+v", got)
	}
	if w.sync(old, next); !strings.Contains(strings.Join(w.Events.Messages("NoSuccessor"), " "), why) {
		t.Errorf("the events are %v", w.Events.All())
	}
}
