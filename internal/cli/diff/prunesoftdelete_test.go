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
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const handMadeKey = "the-key-that-a-customer-has-had-for-years"

// checkSoftDeletes compares the predicted soft deletes with those of the last sync.
func (w *world) checkSoftDeletes(results map[string]Result) {
	w.t.Helper()
	predicted := slices.DeleteFunc(slices.Sorted(maps.Keys(results)), func(name string) bool { return !results[name].SoftDeleted })
	if made := slices.Sorted(maps.Keys(w.softDeleted)); !slices.Equal(predicted, made) {
		w.t.Errorf("diff predicted the soft delete of %v, and the provider has soft-deleted %v", predicted, made)
	}
}

// A gatedCommit is a change, and all that diff must say of it.
type gatedCommit struct {
	files string
	// want has the outcome of each resource that is not unchanged, as verdictOf spells it.
	want map[string]string
	// says has a part of the notes of some resources.
	says map[string]string
}

func verdictOf(r Result) string {
	words := []string{string(r.Action), r.Reason}
	for word, applies := range map[string]bool{"soft": r.SoftDeleted, "resume": r.Resumes, "open": r.Opens} {
		if applies {
			words = append(words, word)
		}
	}
	slices.Sort(words[2:])
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

// checkCommits has diff predict each commit, and then the provider carry it out.
func (w *world) checkCommits(base string, commits ...gatedCommit) {
	w.t.Helper()
	for i, c := range commits {
		results, got := w.predictPruning(base, c.files), map[string]string{}
		writes := w.sync(base, c.files)
		w.checkSoftDeletes(results)
		for name, r := range results {
			if r.Action != Unchanged {
				got[name] = verdictOf(r)
			}
			if outcome := outcomeOf(w.get(r.Kind, r.Name), writes[name]); r.Kind != kindSecret && outcome != claimOf(r) {
				w.t.Errorf("commit %d, %s: diff predicted %q, but the outcome is %q: %q", i, name, claimOf(r), outcome, r.Notes)
			}
			if r.SoftDeleted && (r.Dependents != nil || w.get(r.Kind, r.Name) != nil) {
				w.t.Errorf("commit %d: %s stays in the cluster, or is said to delete %v", i, name, r.Dependents)
			}
		}
		if d := cmp.Diff(c.want, got); d != "" {
			w.t.Errorf("commit %d: -want +got:\n%s\n%v", i, d, results)
		}
		for name, text := range c.says {
			if notes := strings.Join(results[name].Notes, "\n"); !strings.Contains(notes, text) {
				w.t.Errorf("commit %d: the notes of %s lack %q: %q", i, name, text, notes)
			}
		}
		base = c.files
	}
}

// contract: G1, G4, R18
func TestDiffPredictsASoftDelete(t *testing.T) {
	type want = map[string]string
	const (
		books, vendor, chat = "/rest-apis/books", "/llm-providers/vendor", "/llm-proxies/chat"
		soft, returns       = "delete soft", "update resume"
	)
	base := documents(prunable)
	without := func(names ...string) string { return documents(withoutNames(prunable, names...)) }
	edited := func(files string, oldNew ...string) string { return strings.NewReplacer(oldNew...).Replace(files) }
	var (
		sameName  = []string{"name: books", "name: novels"}
		otherName = []string{"name: books", "name: novels", "displayName: books", "displayName: novels"}
		byHandle  = append([]string{"metadata: {name: books", "metadata: {name: novels, annotations: {crossplane.io/external-name: books}"}, otherName...)
		pruneAPI  = gatedCommit{
			files: without("books"), want: want{"RestApi/books": soft, "Subscription/shop": "refused ApiMissing", "ApiKey/partner": "refused ParentMissing"},
			says: want{"RestApi/books": `the key "by-hand" without a resource`, "Subscription/shop": "soft-deleted", "ApiKey/partner": "soft-deleted"},
		}
		pruneProxy = gatedCommit{files: without("chat"), want: want{"LlmProxy/chat": soft}}
		alone      = without("shop", "partner")
	)
	for name, tc := range map[string]struct {
		// parent gets a key that no resource manages.
		parent  string
		commits []gatedCommit
	}{
		"PrunedAndReverted": {books, []gatedCommit{pruneAPI, {files: base, want: want{"RestApi/books": returns}}}},
		"ReturnByHandle":    {books, []gatedCommit{pruneAPI, {files: edited(base, byHandle...), want: want{"RestApi/novels": returns}}}},
		"ReturnByName":      {books, []gatedCommit{pruneAPI, {files: edited(base, sameName...), want: want{"RestApi/novels": returns}}}},
		"CredentialsFollowLater": {books, []gatedCommit{pruneAPI, {
			files: edited(base, otherName...), want: want{"RestApi/novels": "create", "Subscription/shop": "replace resume", "ApiKey/partner": "replace resume"},
		}}},
		"RenamedWithTheSameDisplayName": {books, []gatedCommit{
			{files: edited(base, sameName...), want: want{"RestApi/novels": "update"}, says: want{"RestApi/books": "passes to RestApi default/novels"}},
			{files: base, want: want{"RestApi/books": "update"}},
		}},
		"RenamedWithAnotherDisplayName": {books, []gatedCommit{
			{
				files: edited(base, otherName...), says: want{"Subscription/shop": "follows the spec", "ApiKey/partner": "follows the spec"},
				want: want{"RestApi/books": soft, "RestApi/novels": "create", "Subscription/shop": "replace", "ApiKey/partner": "replace"},
			},
			{files: base, want: want{"RestApi/books": returns, "RestApi/novels": "delete", "Subscription/shop": "create", "ApiKey/partner": "create"}},
		}},
		"RenamedWithANewPlan": {books, []gatedCommit{{
			files: edited(base, append([]string{"name: gold", "name: best", "Gold", "Best"}, otherName...)...),
			want: want{
				"RestApi/books": soft, "RestApi/novels": "create", "Subscription/shop": "replace", "ApiKey/partner": "replace",
				"SubscriptionPlan/gold": "delete", "SubscriptionPlan/best": "create",
			},
		}}},
		"NameStaysTaken": {books, []gatedCommit{{
			files: edited(alone, "metadata: {name: books", "metadata: {name: novels, annotations: {crossplane.io/external-name: novels}"),
			want:  want{"RestApi/books": soft, "RestApi/novels": "conflict Conflict", "Subscription/shop": "delete", "ApiKey/partner": "delete"},
		}}},
		"NewCredentialByHandle": {books, []gatedCommit{{
			files: edited(without("books", "partner"), "name: shop", "name: store", "apiIdRef: {name: books}, applicationId: shop", "apiId: books, applicationId: store"),
			want:  want{"RestApi/books": soft, "Subscription/shop": "delete", "Subscription/store": "create ApiMissing", "ApiKey/partner": "delete"},
		}}},
		"RenamedCredentialByHandle": {books, []gatedCommit{{
			files: edited(without("books", "partner"), "name: shop", "name: store", "apiIdRef: {name: books}", "apiId: books"),
			want:  want{"RestApi/books": soft, "Subscription/store": "refused ApiMissing", "ApiKey/partner": "delete"},
		}}},
		"SecretOfAToken": {"", []gatedCommit{{
			files: without("books", "partner", "values", "shared", "tools"), says: want{"RestApi/books": "Subscription default/shop"},
			want: want{
				"RestApi/books": soft, "ApiKey/partner": "delete", "Secret/values": "delete", "ManagedSecret/shared": "delete", "Mcp/tools": "delete",
				"Subscription/shop": "refused TokenSecretMissing",
			},
		}}},
		"ProviderOfASoftDeletedProxy": {chat, []gatedCommit{
			{
				files: without("chat", "vendor"), want: want{"LlmProxy/chat": soft, "LlmProvider/vendor": soft},
				says: want{"LlmProvider/vendor": `a soft-deleted LLM proxy uses it: "chat"`},
			},
			{files: base, want: want{"LlmProxy/chat": returns, "LlmProvider/vendor": returns}},
		}},
		"ProviderAndTemplateLater": {chat, []gatedCommit{pruneProxy, {
			files: without("chat", "vendor", "acme"), want: want{"LlmProvider/vendor": soft, "LlmProviderTemplate/acme": soft},
			says: want{"LlmProviderTemplate/acme": "it stays at the gateway"},
		}}},
		"ProviderWhoseProxyGoes":    {vendor, []gatedCommit{{files: without("chat", "vendor"), want: want{"LlmProxy/chat": "delete", "LlmProvider/vendor": soft}}}},
		"ProviderOfAProxyThatStays": {vendor, []gatedCommit{{files: without("vendor"), want: want{"LlmProvider/vendor": "refused"}}}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, _ := startPrunable(t)
			if tc.parent != "" && !w.Gateway.AddAPIKey(tc.parent, "by-hand", handMadeKey) {
				t.Fatal("cannot add the key")
			}
			w.checkCommits(base, tc.commits...)
			if _, exists := w.Gateway.APIKeyWithValue(handMadeKey); tc.parent != "" && !exists {
				t.Error("the key is gone")
			}
		})
	}
}

// contract: G1, G4, R18
func TestDiffPredictsAnImportOnASoftDeletedAPI(t *testing.T) {
	type want = map[string]string
	for name, next := range map[string]func(base string) []gatedCommit{
		"Renamed": func(base string) []gatedCommit {
			return []gatedCommit{{
				files: strings.NewReplacer("name: books", "name: novels", "displayName: books", "displayName: novels").Replace(base),
				want:  want{"RestApi/books": "delete soft", "RestApi/novels": "create", "Subscription/customer": "refused ImmutableField"},
				says:  want{"Subscription/customer": "no Secret is known to have its token"},
			}}
		},
		"PlanWaits": func(string) []gatedCommit {
			// The Subscription is not in these files, and neither in their base.
			return []gatedCommit{{
				want: want{"RestApi/books": "delete soft", "SubscriptionPlan/gold": "refused", "Subscription/customer": "refused ApiMissing"},
				says: want{"SubscriptionPlan/gold": "used by Subscription default/customer"},
			}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, base := newWorld(t, emulator.InPlace), documents([]string{planLine("gold", "Gold"), apiLine("books", "/books", "")})
			w.sync("", base)
			s, _ := w.Gateway.AddSubscription(emulator.Subscription{APIHandle: "books", SubscriptionPlanID: w.get(v1alpha1.SubscriptionPlanKind, "gold").CommonStatus().ID}, oldToken)
			reference := map[string]string{"Renamed": "apiIdRef: {name: books}", "PlanWaits": "apiId: books"}[name]
			imported := documents([]string{"{kind: Subscription, metadata: {name: customer, annotations: {crossplane.io/external-name: " + s.ID + "}}, spec: {writeConnectionSecretToRef: {name: customer}, forProvider: {" + reference + "}}}"})
			if w.sync(base, base+imported); name == "Renamed" {
				base += imported
			}
			w.checkCommits(base, next(base)...)
		})
	}
}

func (w *world) gate(base, files, failOn string) clitest.Result {
	w.t.Helper()
	folder := func(manifests string) string { return writeFolder(w.t, map[string]string{"a.yaml": manifests}) }
	return clitest.Run[Command](w.t, clitest.Options{Cluster: w.Kube}, "--fail-on", failOn, "--base", folder(base), "-f", folder(files))
}

// contract: G4, G7, R18
func TestTheGateAtASoftDeleteAndItsRevert(t *testing.T) {
	const check = "policies: [{name: subscription-validation, version: v1}]"
	w, pruned := newWorld(t, emulator.InPlace), documents([]string{apiLine("news", "/news", "")})
	base := pruned + documents([]string{strings.Replace(apiLine("books", "/books", ""), "path: /mcp}", "path: /mcp, "+check+"}, {method: GET, path: /health}", 1)})
	w.sync("", base)
	// The provider cannot tell whether the API has a key, as with the role developer.
	w.Gateway.Inject(emulator.Always(emulator.Match{Kind: emulator.APIKeys, Lists: true}, emulator.Denied(http.StatusForbidden)))
	want := func(base, files, failOn string, code int, text string) {
		t.Helper()
		if got := w.gate(base, files, failOn); got.Code != code || !strings.Contains(got.Stdout, text) {
			t.Errorf("--fail-on %s: want exit code %d and %q, got %+v", failOn, code, text, got)
		}
	}
	want(base, pruned, "refused,conflict,unknown", 0, "cannot tell what a deletion would destroy")
	want(base, pruned, "delete", 1, "it is soft-deleted")
	w.checkCommits(base, gatedCommit{files: pruned, want: map[string]string{"RestApi/books": "delete soft"}})

	want(pruned, base, "refused,conflict,delete,suspend,open", 0, "it was soft-deleted, and comes back with the subscriptions and keys that it still has")
	want(pruned, base, "resume", 1, "ACCESS RESUMES")
	want(pruned, strings.Replace(base, ", "+check, "", 1), "open", 1, "OPEN TO EVERYBODY")
}

// contract: G4, R18
func TestAProviderThatIsToLoseItsKeysWaitsForItsProxy(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	base := strings.Replace(documents(prunable[9:]), "metadata: {name: vendor}", "metadata: {name: vendor, annotations: {"+v1alpha1.AnnotationDeleteCredentials+": 'true'}}", 1)
	w.sync("", base)
	w.Gateway.AddAPIKey("/llm-proxies/chat", "by-hand", handMadeKey)
	files := documents(prunable[9:10])
	got := w.gate(base, files, "refused")
	if got.Code != 1 || !strings.Contains(got.Stdout, "LlmProvider default/vendor: delete") || !strings.Contains(got.Stdout, `The soft-deleted LlmProxy "chat" uses it`) {
		t.Errorf("got %+v", got)
	}
	if w.sync(base, files); w.get(v1alpha1.LlmProviderKind, "vendor") == nil || w.Gateway.CallWith(emulator.LLMProviders, "vendor", "").Status != http.StatusNotFound {
		t.Error("want the LlmProvider to wait, and its calls to get 404")
	}
}

// contract: G1, R18
func TestDiffRefusesAnInvalidConsent(t *testing.T) {
	type want = map[string]string
	api := func(name, context, consent string) string {
		return strings.Replace(documents([]string{apiLine(name, context, "")}), "{name: "+name, "{name: "+name+", annotations: {"+v1alpha1.AnnotationDeleteCredentials+": '"+consent+"'}", 1)
	}
	w, base := newWorld(t, emulator.InPlace), api("books", "/books", "false")
	w.sync("", base)
	w.checkCommits(base,
		gatedCommit{files: api("books", "/books", "yes"), want: want{"RestApi/books": "refused Refused"}, says: want{"RestApi/books": `set it to "true" or "false"`}},
		gatedCommit{files: api("books", "/novels", "yes") + api("news", "/news", "True"), want: want{"RestApi/books": "update Refused", "RestApi/news": "refused Refused"}},
		gatedCommit{files: api("books", "/novels", "true") + api("news", "/news", "false"), want: want{"RestApi/news": "create"}},
	)
}

// contract: G5, R18
func TestAProductReturnsToItsSoftDeletedAPI(t *testing.T) {
	w, entry := newWorld(t, emulator.InPlace), strings.Replace(atlasEntry, "externalName: atlas, ", "", 1)
	both, removed := productOffering("maps", entry, otherEntry), productOffering("maps", otherEntry)
	w.offer(both)
	w.Gateway.AddSubscription(emulator.Subscription{APIHandle: "maps.v1"}, oldToken)
	want := map[string]Action{"APIProduct/maps": Update, "RestApi/maps.v1": Delete}
	if !w.wantPrediction(both, removed, want)["RestApi/maps.v1"].SoftDeleted {
		t.Error("diff predicts no soft delete")
	}
	if w.offer(removed); len(w.Gateway.Subscriptions()) != 1 || w.Gateway.LetThrough("maps.v1", oldToken) {
		t.Fatal("want the calls to end, and the subscription to stay")
	}
	if want["RestApi/maps.v1"] = Update; !w.wantPrediction(removed, both, want)["RestApi/maps.v1"].Resumes {
		t.Error("the return does not count as resume")
	}
	if w.offer(both); !w.Gateway.LetThrough("maps.v1", oldToken) || w.productCondition("maps", "ApisReady").status != "True" {
		t.Errorf("the API is not back: %v", w.productCondition("maps", "ApisReady"))
	}
}
