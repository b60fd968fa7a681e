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
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const (
	oldToken  = "the-token-of-a-customer-from-before"
	atlasSpec = `{displayName: Atlas, version: v1.0, context: /atlas, upstream: {main: {url: "http://atlas.example.org"}}, operations: [{method: GET, path: /}], policies: [{name: subscription-validation, version: v1}]}`
	// atlasEntry offers an API that the gateway had before the product.
	atlasEntry = "  - {name: v1, externalName: atlas, forProvider: " + atlasSpec + "}\n"
	otherEntry = `  - {name: other, forProvider: {displayName: Other, version: v1.0, context: /other, upstream: {main: {url: "http://other.example.org"}}, operations: [{method: GET, path: /}], policies: [{name: subscription-validation, version: v1}]}}` + "\n"
	plainAtlas = "---\n{apiVersion: gateway.apiplatform.crossplane.io/v1alpha1, kind: RestApi, metadata: {name: atlas}, spec: {forProvider: " + atlasSpec + "}}\n"
)

func productOffering(name string, entries ...string) string {
	return fmt.Sprintf("---\napiVersion: access.apiplatform.crossplane.io/v1alpha1\nkind: APIProduct\nmetadata: {name: %s}\nspec:\n  plans: [{name: free, forProvider: {}}]\n  apis:\n%s",
		name, strings.Join(entries, ""))
}

func subscriptionTo(api string) string {
	return withAPIVersion("---\nkind: Subscription\nmetadata: {name: shop}\nspec: {forProvider: {" + api + ", applicationId: shop}, writeConnectionSecretToRef: {name: shop}}\n")
}

// newAtlas returns a world whose gateway has an API with a customer, both made by hand.
func newAtlas(t *testing.T) (w *world, subscriptionID string) {
	t.Helper()
	w = newWorld(t, emulator.InPlace)
	w.Gateway.AddAPI("atlas")
	s, ok := w.Gateway.AddSubscription(emulator.Subscription{APIHandle: "atlas", ApplicationID: "home"}, oldToken)
	if !ok {
		t.Fatal("cannot subscribe")
	}
	return w, s.ID
}

// commit applies files, and prunes the rest of their base. A product's resources go with it.
func (w *world) commit(base, files string) {
	w.t.Helper()
	kept := w.objects(files)
	for name, o := range w.objects(base) {
		if kept[name] != nil {
			continue
		}
		framework.Must(w.t, w.Kube.Delete(w.t.Context(), o))
		for _, k := range controllers(nil) {
			for _, part := range w.list(v1alpha1.SchemeGroupVersion.String(), k.Kind) {
				if composer, _ := composerOf(&part); composer.kind == o.GetKind() && composer.key.Name == o.GetName() {
					framework.Must(w.t, w.Kube.Delete(w.t.Context(), &part))
				}
			}
		}
	}
	// The provider sees the deletions first, which is the worst order for a successor.
	w.offer("")
	w.offer(files)
}

func (w *world) productCondition(name, kind string) condition {
	for _, o := range w.list(groupAccess+"/v1alpha1", kindProduct) {
		if o.GetName() == name {
			return storedCondition(o.Object, kind)
		}
	}
	return condition{}
}

func (w *world) wantOwner(name string) {
	w.t.Helper()
	api, _ := w.Gateway.API("atlas")
	if owner := api.Annotations[v1alpha1.AnnotationOwner]; !strings.HasSuffix(owner, "/"+name) {
		w.t.Errorf("the API's owner is %q, want %s", owner, name)
	}
	if !w.Gateway.LetThrough("atlas", oldToken) {
		w.t.Error("the customer's token is refused")
	}
}

func (w *world) wantPrediction(base, files string, want map[string]Action) map[string]Result {
	w.t.Helper()
	results := w.predictPruning(base, files)
	if d := cmp.Diff(want, outcomes(results)); d != "" {
		w.t.Errorf("-want +got:\n%s\n%v", d, results)
	}
	return results
}

// contract: G5, R16
func TestAProductPassesAnAPIOn(t *testing.T) {
	type want = map[string]Action
	var (
		both, removed = productOffering("maps", atlasEntry, otherEntry), productOffering("maps", otherEntry)
		alone         = productOffering("maps", atlasEntry)
		renamed       = productOffering("maps", strings.Replace(atlasEntry, "name: v1", "name: v2", 1))
		byHandle      = subscriptionTo("apiId: atlas")
		byReference   = subscriptionTo("apiIdRef: {name: maps.v1}")
	)
	for name, tc := range map[string]struct {
		// The last commit is predicted. outside is applied before it, from other files.
		commits []string
		outside string
		want    want
		owner   string
	}{
		"EntryRenamed": {
			commits: []string{alone, renamed}, owner: "maps.v2",
			want: want{"APIProduct/maps": Update, "RestApi/maps.v1": Unchanged, "RestApi/maps.v2": Update},
		},
		"SubscriberKnowsTheHandle": {
			commits: []string{alone + byHandle, renamed + byHandle}, owner: "maps.v2",
			want: want{"APIProduct/maps": Update, "RestApi/maps.v1": Unchanged, "RestApi/maps.v2": Update},
		},
		"ToARestApi": {
			commits: []string{both + byReference, removed + plainAtlas + subscriptionTo("apiIdRef: {name: atlas}")}, owner: "atlas",
			want: want{"APIProduct/maps": Update, "RestApi/maps.v1": Unchanged, "RestApi/atlas": Update},
		},
		"RestApiFirst": {
			commits: []string{both, removed}, outside: plainAtlas, owner: "atlas",
			want: want{"APIProduct/maps": Update, "RestApi/maps.v1": Unchanged, "RestApi/atlas": Update},
		},
		"RestApiLast": {commits: []string{both, removed, removed + plainAtlas}, owner: "atlas", want: want{"RestApi/atlas": Update}},
		"RestApiLastWithoutTheProductsFile": {
			commits: []string{both + byHandle, removed + byHandle, ""}, owner: "atlas",
			want: want{"RestApi/maps.v1": Unchanged, "RestApi/atlas": Update},
		},
		"ProductRenamed": {
			commits: []string{alone, productOffering("charts", atlasEntry)}, owner: "charts.v1",
			want: want{
				"APIProduct/maps": Delete, "RestApi/maps.v1": Unchanged, "SubscriptionPlan/maps.free": Delete,
				"APIProduct/charts": Create, "RestApi/charts.v1": Update, "SubscriptionPlan/charts.free": Create,
			},
		},
		"EntryPutBack": {commits: []string{both, removed, both}, owner: "maps.v1", want: want{"APIProduct/maps": Update}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, _ := newAtlas(t)
			base, files := "", tc.commits[len(tc.commits)-1]
			for _, next := range tc.commits[:len(tc.commits)-1] {
				w.commit(base, next)
				base = next
			}
			if w.offer(tc.outside); files == "" {
				base, files = "", plainAtlas
			}
			w.wantPrediction(base, files, tc.want)
			w.commit(base, files)
			w.wantOwner(tc.owner)
			for _, kind := range []string{v1alpha1.RestApiKind, v1alpha1.SubscriptionKind} {
				for _, o := range w.list(v1alpha1.SchemeGroupVersion.String(), kind) {
					if ready := storedCondition(o.Object, "Ready"); ready.status != "True" || o.GetDeletionTimestamp() != nil {
						t.Errorf("%s %s is left with %v", kind, o.GetName(), ready)
					}
				}
			}
			if kept := w.productCondition("maps", "Withdrawn"); kept.status == "True" {
				t.Errorf("the product still says %v", kept)
			}
			if after := outcomes(w.predict(files)); len(after) > 0 {
				t.Errorf("applied files give %v", after)
			}
		})
	}
}

// contract: G5, R16
func TestAnAPIWithoutExternalNamePassesOn(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	base := productOffering("maps", strings.Replace(atlasEntry, "externalName: atlas, ", "", 1))
	files := productOffering("maps", strings.Replace(atlasEntry, "name: v1, externalName: atlas", "name: v2, externalName: maps.v1", 1))
	w.offer(base)
	w.Gateway.AddSubscription(emulator.Subscription{APIHandle: "maps.v1"}, oldToken)
	w.wantPrediction(base, files, map[string]Action{"APIProduct/maps": Update, "RestApi/maps.v1": Unchanged, "RestApi/maps.v2": Update})
	if w.offer(files); !w.Gateway.LetThrough("maps.v1", oldToken) || w.get(v1alpha1.RestApiKind, "maps.v1") != nil {
		t.Errorf("the token has ended, or the API has not passed on: %v", w.productCondition("maps", "Withdrawn"))
	}
}

// contract: G5, R16
func TestAnAccessKeepsAnAPIFromPassingOn(t *testing.T) {
	w, _ := newAtlas(t)
	access := strings.Replace(homeYAML, "application: home", "application: new", 1)
	base, files := productOffering("maps", atlasEntry)+access, productOffering("maps", strings.Replace(atlasEntry, "name: v1", "name: v2", 1))
	w.offer(base)
	if got := w.predictPruning(base, files+access); got["RestApi/maps.v2"].Action != Conflict || got["RestApi/maps.v1"].Pruned {
		t.Errorf("diff predicts %v", got)
	}
	w.offer(files)
	w.wantOwner("maps.v1")
	if kept := w.productCondition("maps", "Withdrawn"); !strings.Contains(kept.message, `1 access uses it, so it cannot pass to RestApi "maps.v2" yet`) {
		t.Errorf("the product says %v", kept)
	}
	w.commit(files+access, files)
	w.wantOwner("maps.v2")
}

// contract: G5, R16
func TestAProductKeepsAnAPIForItsCallers(t *testing.T) {
	const force = "kubectl annotate gwapi maps.v1 -n default --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true"
	base, files := productOffering("maps", atlasEntry, otherEntry), productOffering("maps", otherEntry)
	keeps := func(t *testing.T, w *world, callers string) {
		t.Helper()
		if _, exists := w.Gateway.API("atlas"); !exists {
			t.Fatal("the API is deleted")
		}
		if kept := w.productCondition("maps", "Withdrawn"); kept.reason != "InUse" || !strings.Contains(kept.message, "has "+callers+" for it") || !strings.HasSuffix(kept.message, force) {
			t.Errorf("want %s, but the product says %v", callers, kept)
		}
		if ready := w.productCondition("maps", "ApisReady"); ready.status != "True" {
			t.Errorf("the product says %v", ready)
		}
	}
	deletes := func(t *testing.T, w *world) {
		t.Helper()
		w.offer("")
		if _, exists := w.Gateway.API("atlas"); exists || w.productCondition("maps", "Withdrawn").status != "False" {
			t.Errorf("the API exists: %t, and the product says %v", exists, w.productCondition("maps", "Withdrawn"))
		}
	}
	for name, story := range map[string]func(*testing.T, *world, string){
		"UntilTheyLeave": func(t *testing.T, w *world, subscription string) {
			w.Gateway.AddAPIKey("/rest-apis/atlas", "partner", strings.Repeat("k", 40))
			got := w.wantPrediction(base, files, map[string]Action{"APIProduct/maps": Refused, "RestApi/maps.v1": Refused})
			if notes := strings.Join(got["RestApi/maps.v1"].Notes, "\n"); !strings.Contains(notes, subscription) || !strings.Contains(notes, "partner") || !strings.Contains(notes, force) {
				t.Errorf("diff says %q", notes)
			}
			w.offer(files)
			keeps(t, w, "1 subscription and 1 key")
			w.wantOwner("maps.v1")
			w.Gateway.DeleteSubscription(subscription)
			w.offer("")
			keeps(t, w, "1 key")
			w.Gateway.Do(http.MethodDelete, "/rest-apis/atlas/api-keys/partner", nil)
			deletes(t, w)
		},
		"NotForALeftover": func(t *testing.T, w *world, subscription string) {
			w.Gateway.SetSubscriptionStatus(subscription, "INACTIVE")
			if got := w.wantPrediction(base, files, map[string]Action{"APIProduct/maps": Update, "RestApi/maps.v1": Delete}); !got["RestApi/maps.v1"].SoftDeleted {
				t.Errorf("diff predicts %+v", got)
			}
			w.offer(files)
			if api, exists := w.Gateway.API("atlas"); !exists || api.Deployed || w.get(v1alpha1.RestApiKind, "maps.v1") != nil {
				t.Errorf("the gateway has %+v, or the RestApi stays", api)
			}
		},
		"UntilSomebodyInsists": func(t *testing.T, w *world, _ string) {
			w.offer(files)
			keeps(t, w, "1 subscription")
			api := w.get(v1alpha1.RestApiKind, "maps.v1")
			api.GetAnnotations()[v1alpha1.AnnotationDeleteCredentials] = "true"
			framework.Must(t, w.Kube.Update(t.Context(), api))
			deletes(t, w)
		},
		"NotIfTheyLeaveInTheSameCommit": func(t *testing.T, w *world, subscription string) {
			w.Gateway.DeleteSubscription(subscription)
			callers := subscriptionTo("apiIdRef: {name: maps.v1}") +
				withAPIVersion("---\nkind: ApiKey\nmetadata: {name: partner}\nspec: {forProvider: {parent: {kind: RestApi, id: atlas}}, writeConnectionSecretToRef: {name: partner}}\n")
			w.offer(callers)
			w.wantPrediction(base+callers, files, map[string]Action{"APIProduct/maps": Update, "RestApi/maps.v1": Delete, "Subscription/shop": Delete, "ApiKey/partner": Delete})
			w.commit(base+callers, files)
			deletes(t, w)
		},
		"NotForAnotherNamespace": func(t *testing.T, w *world, _ string) {
			w.offer(files + strings.Replace(plainAtlas, "{name: atlas}", "{name: atlas, namespace: team}", 1))
			keeps(t, w, "1 subscription")
			w.wantOwner("maps.v1")
		},
		"IfItsNameReturnsWithoutTheHandle": func(t *testing.T, w *world, _ string) {
			w.offer(files)
			reused := strings.Replace(base, "externalName: atlas, ", "", 1)
			w.wantPrediction(files, reused, map[string]Action{"APIProduct/maps": Conflict, "RestApi/maps.v1": Conflict})
			w.offer(reused)
			w.wantOwner("maps.v1")
			if ready := w.productCondition("maps", "ApisReady"); ready.status != "False" || !strings.Contains(ready.message, force) {
				t.Errorf("the product says %v", ready)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, subscription := newAtlas(t)
			w.offer(base)
			story(t, w, subscription)
		})
	}
}

// The manual has the old customers observed, before ownership: Exclusive lets an access take a subscription over.
//
// contract: R16
func TestAnAccessLeavesAnObservedCustomer(t *testing.T) {
	w, id := newAtlas(t)
	w.offer(productOffering("maps", atlasEntry) + withAPIVersion(`---
kind: Subscription
metadata: {name: old, annotations: {crossplane.io/external-name: `+id+`}}
spec: {managementPolicies: [Observe], forProvider: {apiId: atlas, applicationId: home}}
`))
	w.EditConfig(func(c *configs.ClusterProviderConfig) { c.Spec.Ownership = configs.OwnershipExclusive })
	w.offer(homeYAML)
	if got := w.lockedOut("rest-apis", "token", "apiId", "default/home"); len(got) > 0 {
		t.Errorf("%v has no token of its own", got)
	}
	w.commit(homeYAML, "")
	w.wantOwner("maps.v1")
}
