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
	"net/http"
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

// contract: G4, R18
func TestDiffPredictsTheWaitForCredentials(t *testing.T) {
	type want = map[string]Action
	for name, tc := range map[string]struct {
		// parent gets a key that no resource manages.
		parent        string
		remove, after []string
		want          want
		// waiting are undeployed, and their deletion waits.
		waiting map[string]emulator.Kind
	}{
		"API": {
			parent: "/rest-apis/books", remove: []string{"books", "shop", "partner"}, waiting: map[string]emulator.Kind{"RestApi/books": emulator.RestAPIs},
			want: want{"RestApi/books": Delete, "Subscription/shop": Delete, "ApiKey/partner": Delete},
		},
		"SecretOfAToken": {
			remove: []string{"books", "partner", "values", "shared", "tools"}, waiting: map[string]emulator.Kind{"RestApi/books": emulator.RestAPIs},
			want: want{"RestApi/books": Delete, "ApiKey/partner": Delete, "Secret/values": Delete, "ManagedSecret/shared": Delete, "Mcp/tools": Delete, "Subscription/shop": Refused},
		},
		"AnotherAPIGetsTheRoutes": {
			parent: "/rest-apis/books", remove: []string{"shop", "partner"}, after: []string{"name: books", "name: novels", "displayName: books", "displayName: novels"},
			want: want{"RestApi/books": Delete, "RestApi/novels": Create, "Subscription/shop": Delete, "ApiKey/partner": Delete},
		},
		"ProviderOfAWaitingProxy": {
			parent: "/llm-proxies/chat", remove: []string{"chat", "vendor"}, want: want{"LlmProxy/chat": Delete, "LlmProvider/vendor": Delete},
			waiting: map[string]emulator.Kind{"LlmProxy/chat": emulator.LLMProxies, "LlmProvider/vendor": emulator.LLMProviders},
		},
		"ProviderWhoseProxyGoes": {
			parent: "/llm-providers/vendor", remove: []string{"chat", "vendor"}, want: want{"LlmProxy/chat": Delete, "LlmProvider/vendor": Delete},
			waiting: map[string]emulator.Kind{"LlmProvider/vendor": emulator.LLMProviders},
		},
		"ProviderOfAProxyThatStays": {parent: "/llm-providers/vendor", remove: []string{"vendor"}, want: want{"LlmProvider/vendor": Refused}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, base := startPrunable(t)
			key := strings.Repeat("k", 40)
			if tc.parent != "" && !w.Gateway.AddAPIKey(tc.parent, "by-hand", key) {
				t.Fatal("cannot add the key")
			}
			files := strings.NewReplacer(tc.after...).Replace(documents(withoutNames(prunable, tc.remove...)))
			results := w.wantPrediction(base, files, tc.want)
			writes := w.sync(base, files)
			for name, collection := range tc.waiting {
				kind, handle, _ := strings.Cut(name, "/")
				if notes := strings.Join(results[name].Notes, "\n"); !strings.Contains(notes, "its calls end, but its deletion waits") || results[name].Dependents != nil {
					t.Errorf("diff says of %s: %q", name, notes)
				}
				if status := w.Gateway.CallWith(collection, handle, "").Status; w.get(kind, handle) == nil || status != http.StatusNotFound {
					t.Errorf("want %s to wait, and its calls to get 404, got %d", name, status)
				}
			}
			for name, action := range tc.want {
				if action == Create && writes[name] != Create || action == Refused && writes[name] != "" {
					t.Errorf("diff predicts %s for %s, and the provider does %q", action, name, writes[name])
				}
			}
			if _, exists := w.Gateway.APIKeyWithValue(key); tc.parent != "" && !exists {
				t.Error("the key is gone")
			}
		})
	}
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

// contract: G5, R18
func TestAProductReturnsToItsUndeployedAPI(t *testing.T) {
	w, entry := newWorld(t, emulator.InPlace), strings.Replace(atlasEntry, "externalName: atlas, ", "", 1)
	both, removed := productOffering("maps", entry, otherEntry), productOffering("maps", otherEntry)
	w.offer(both)
	w.Gateway.AddSubscription(emulator.Subscription{APIHandle: "maps.v1"}, oldToken)
	w.wantPrediction(both, removed, map[string]Action{"APIProduct/maps": Update, "RestApi/maps.v1": Delete})
	if w.offer(removed); len(w.Gateway.Subscriptions()) != 1 || w.Gateway.LetThrough("maps.v1", oldToken) {
		t.Fatal("want the calls to end, and the subscription to stay")
	}
	w.wantPrediction(removed, both, map[string]Action{"APIProduct/maps": Update, "RestApi/maps.v1": Update})
	if w.offer(both); !w.Gateway.LetThrough("maps.v1", oldToken) || w.productCondition("maps", "ApisReady").status != "True" {
		t.Errorf("the API is not back: %v", w.productCondition("maps", "ApisReady"))
	}
}
