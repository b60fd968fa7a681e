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
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// importedCustomer has a subscription that was made by hand. diff cannot tell whether another token is new to it.
const importedCustomer = `---
apiVersion: v1
kind: Secret
metadata: {name: customer}
stringData: {token: «SECRET-by-hand¦SECRET-mistyped¦SECRET-third»}
---
kind: Subscription
metadata: {name: customer, annotations: {crossplane.io/external-name: %s}}
spec:
  forProvider: {apiId: by-hand, applicationId: customer, subscriptionTokenSecretRef: {name: customer}, status: «ACTIVE¦INACTIVE»}
`

func (w *world) addCustomer() drafts {
	w.Gateway.AddAPI("by-hand")
	s, _ := w.Gateway.AddSubscription(emulator.Subscription{APIID: "by-hand", ApplicationID: "customer"}, "SECRET-by-hand")
	return draftsOf(w.t, fmt.Sprintf(importedCustomer, s.ID))
}

// checkReverts applies random commits, whatever the gate says of them, and reverts each. The gate must pass a revert
// after which every resource is Applied.
func checkReverts(t *testing.T, seed uint64) {
	// Three in four gateways cannot change a token.
	w := newWorld(t, []emulator.Generation{emulator.Legacy, emulator.Legacy, emulator.Legacy, emulator.InPlace}[seed%4])
	w.Gateway.SetVersion(emulator.Version2026100)
	customer := w.addCustomer()
	random, all := rand.New(rand.NewPCG(seed, 0)), append(newDrafts(t), customer...)
	inFiles := func(d *draft) bool { return d.inFiles }
	good := all.manifests(inFiles)
	w.sync("", good)
	if failing := w.notApplied(all); len(failing) > 0 {
		t.Fatalf("the estate is not healthy: %v", failing)
	}
	const steps = 3
	for step := range steps {
		revert := all.remember()
		edits := all.editChoices(random)
		if step == steps-1 {
			// Only the last commit adds and removes manifests, because no revert undoes a deletion that waits.
			edits = append(edits, all.edit(random, w.has)...)
		}
		if step == 0 {
			customer[0].choices[0].chosen, edits = 1, append(edits, "mistype the imported token")
		}
		t.Logf("edit %d: %s", step, strings.Join(edits, "; "))
		commit := all.manifests(inFiles)
		if w.sync(good, commit); random.IntN(2) == 0 {
			w.Restart()
		}
		if slices.ContainsFunc(all, func(d *draft) bool { return !d.inFiles && w.has(d) }) {
			t.Log("a deletion waits")
			return
		}
		revert()
		predicted := w.predictPruning(commit, good)
		w.sync(commit, good)
		if failing := w.notApplied(all); len(failing) > 0 {
			t.Logf("the revert does not work for %v", failing)
			return
		}
		for name, r := range predicted {
			if isRefusal(r) || r.Action == Conflict {
				t.Errorf("%s: the revert works, but diff predicted %s %s: %q", name, r.Action, r.Reason, r.Notes)
			}
		}
	}
}

// remember returns a function that undoes all later edits.
func (all drafts) remember() (revert func()) {
	var undo []func()
	for _, d := range all {
		inFiles := d.inFiles
		undo = append(undo, func() { d.inFiles = inFiles })
		for _, c := range d.choices {
			chosen := c.chosen
			undo = append(undo, func() { c.chosen = chosen })
		}
	}
	return func() {
		for _, f := range undo {
			f()
		}
	}
}

// notApplied returns the resources that the cluster does not have as the files ask.
func (w *world) notApplied(all drafts) (names []string) {
	for _, d := range all {
		mg := w.get(d.kind, d.name)
		applied := mg != nil && mg.GetDeletionTimestamp() == nil && mg.GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionTrue
		if d.kind != kindSecret && (d.inFiles && !applied || !d.inFiles && mg != nil) {
			names = append(names, d.String())
		}
	}
	return names
}

// A legacy gateway has ignored a new token, and the Subscription advises to restore the earlier one.
//
// contract: G1, S28
func TestTokenAfterAnIgnoredToken(t *testing.T) {
	const published = "  writeConnectionSecretToRef: {name: published}\n"
	for name, tc := range map[string]struct {
		created bool
		more    string
		// want has the outcomes of the first new token, of a second one, and of the revert.
		want []Action
	}{
		"Imported":            {want: []Action{Unknown, Unknown, Unknown}},
		"Created":             {created: true, want: []Action{Refused, Unknown, Unknown}},
		"CreatedAndPublished": {created: true, more: published, want: []Action{Refused, Refused, Unchanged}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.Legacy)
			all := w.addCustomer()
			if tc.created {
				all = draftsOf(t, strings.NewReplacer(", annotations: {crossplane.io/external-name: %s}", "", "SECRET-by-hand", "SECRET-first").Replace(importedCustomer)+"  replacementPolicy: Never\n"+tc.more)
			}
			files := func() string { return all.manifests(func(*draft) bool { return true }) }
			w.sync("", files())
			var got []Action
			for _, token := range []int{1, 2, 0} {
				all[0].choices[0].chosen = token
				got = append(got, w.predict(files())["Subscription/customer"].Action)
				w.sync("", files())
				if works := len(w.notApplied(all)) == 0; works != (token == 0) {
					t.Fatalf("with token %d, the Subscription is Applied: %t", token, works)
				}
				// A commit that leaves the ignored token in its Secret stays refused.
				if again := w.predict(files())["Subscription/customer"]; isRefusal(again) != (token != 0) {
					t.Errorf("with token %d applied, diff gives %+v", token, again)
				}
			}
			if !slices.Equal(got, tc.want) {
				t.Errorf("diff predicted %v, want %v", got, tc.want)
			}
		})
	}
}

// The provider writes an API's secrets before the API. If the gateway then refuses the API, they are left over.
//
// contract: G1, G4
func TestRevertOfARefusedCredential(t *testing.T) {
	const sendsValue = ", policies: [{name: cors, version: v1, params: {key: {valueFrom: {secretKeyRef: {name: values, key: value}}}}}]"
	music, refused := apiLine("music", "/music", ""), strings.Replace(apiLine("books", "/books", sendsValue), "displayName: books", "displayName: music", 1)
	for name, good := range map[string][]string{"Edited": {valuesLine, music, apiLine("books", "/books", "")}, "Added": {valuesLine, music}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, commit := newWorld(t, emulator.InPlace), documents([]string{valuesLine, music, refused})
			w.offer(documents(good))
			w.offer(commit)
			if w.get(v1alpha1.RestApiKind, "books").GetAnnotations()[v1alpha1.AnnotationSecrets] == "" {
				t.Fatal("the commit has left no secret")
			}
			w.Gateway.ResetJournal()
			if got := w.predictPruning(commit, documents(good))["RestApi/books"]; got.Action != Unchanged || w.Gateway.Writes() > 0 {
				t.Errorf("after %d writes, the revert gives %+v", w.Gateway.Writes(), got)
			}
		})
	}
}

// exportedCustomer imports a subscription whose token no Secret has, and returns the manifest.
func (w *world) exportedCustomer(more string) string {
	w.Gateway.AddAPI("by-hand")
	s, _ := w.Gateway.AddSubscription(emulator.Subscription{APIID: "by-hand", ApplicationID: "customer"}, "SECRET-by-hand")
	manifest := fmt.Sprintf(`---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata: {name: customer, annotations: {crossplane.io/external-name: %s}}
spec:
  writeConnectionSecretToRef: {name: customer}
  forProvider: {apiId: by-hand, applicationId: customer%s}
`, s.ID, more)
	w.sync("", manifest)
	return manifest
}

// contract: G1, S19
func TestRevertOfASuspendedImport(t *testing.T) {
	const line = ", status: INACTIVE"
	w := newWorld(t, emulator.Legacy)
	good := strings.Replace(w.exportedCustomer(line), line, "", 1)
	// Helm's client-side apply leaves no record of its manifest.
	stored := w.get(v1alpha1.SubscriptionKind, "customer")
	meta.RemoveAnnotations(stored, corev1.LastAppliedConfigAnnotation)
	if err := w.Kube.Update(t.Context(), stored); err != nil {
		t.Fatal(err)
	}
	got := w.predict(good)["Subscription/customer"]
	if len(got.Changes) != 1 || got.Changes[0].Path != pathStatus || got.Changes[0].To != string(v1alpha1.SubscriptionActive) {
		t.Errorf("the revert gives %+v", got)
	}
}

// contract: G1, S27
func TestRevertOfAPrunedImport(t *testing.T) {
	for _, generation := range []emulator.Generation{emulator.Legacy, emulator.InPlace} {
		t.Run(string(generation), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, generation)
			good := w.exportedCustomer("")
			w.sync(good, "")
			got := w.predict(good)["Subscription/customer"]
			if got.Action != Unchanged || !strings.Contains(strings.Join(got.Notes, "\n"), "status to ACTIVE") {
				t.Errorf("the revert gives %+v", got)
			}

			ending := strings.Replace(good, "annotations: {", "annotations: {"+v1alpha1.AnnotationDeleteCredentials+": 'true', ", 1)
			w.sync("", ending)
			w.sync(ending, "")
			if got := w.predict(good)["Subscription/customer"]; got.Action != Create || !strings.Contains(strings.Join(got.Notes, "\n"), "TokenLost") {
				t.Errorf("after delete-credentials, the revert gives %+v", got)
			}
		})
	}
}
