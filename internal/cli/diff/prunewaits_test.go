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

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func startPrunable(t *testing.T) (w *world, base string) {
	t.Helper()
	w, base = newWorld(t, emulator.Legacy), documents(prunable)
	w.apply(base)
	w.settle()
	return w, base
}

// contract: G4, A14
func TestDiffPredictsARenameWithTheSameExternalName(t *testing.T) {
	for old, kind := range map[string]string{
		"books": v1alpha1.RestApiKind, "silver": v1alpha1.SubscriptionPlanKind, "gold": v1alpha1.SubscriptionPlanKind, "tools": v1alpha1.McpKind,
		"shared": v1alpha1.ManagedSecretKind, "acme": v1alpha1.LlmProviderTemplateKind, "vendor": v1alpha1.LlmProviderKind, "chat": v1alpha1.LlmProxyKind,
		"shop": v1alpha1.SubscriptionKind,
	} {
		for _, appliedEarlier := range []bool{false, true} {
			t.Run(old+map[bool]string{true: "/AppliedEarlier"}[appliedEarlier], func(t *testing.T) {
				t.Parallel()
				w, base := startPrunable(t)
				renamed := "metadata: {name: next, annotations: {crossplane.io/external-name: " + meta.GetExternalName(w.get(kind, old)) + "}"
				files := strings.NewReplacer("metadata: {name: "+old, renamed, "Ref: {name: "+old, "Ref: {name: next").Replace(base)
				if appliedEarlier {
					w.apply(files)
					w.settle()
				}
				predicted := outcomes(w.predictPruning(base, files))
				for name, action := range predicted {
					if action != Unchanged && (action != Update || name == kind+"/"+old) {
						t.Errorf("diff predicts %s for %s", action, name)
					}
				}
				if d := cmp.Diff(deletesIn(w.sync(base, files)), deletesIn(predicted), cmpopts.EquateEmpty()); d != "" || w.get(kind, old) != nil {
					t.Errorf("the old resource stays, or -deleted +predicted:\n%s", d)
				}
				if after := outcomes(w.predict(files)); len(after) > 0 {
					t.Errorf("applied files give %v", after)
				}
			})
		}
	}
}

func TestARenameWithoutClusterDeletesNothing(t *testing.T) {
	gw := startGateway(t, emulator.Options{})
	gw.AddAPI("books")
	folder := func(name string) string {
		return writeFolder(t, map[string]string{"a.yaml": resourceYAML("RestApi", name, "books", apiSpec("books", ""))})
	}
	got := clitest.Run[Command](t, clitest.Options{}, "--fail-on", "delete", "--base", folder("books"), "-f", folder("novels"), "--endpoint", gw.URL())
	if got.Code != 0 || !strings.Contains(got.Stdout, "passes to RestApi default/novels") {
		t.Errorf("got %+v", got)
	}
}
