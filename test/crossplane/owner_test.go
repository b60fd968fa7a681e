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

package crossplane

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	accesscmd "github.com/crossplane-contrib/provider-apiplatform/internal/cli/access"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

func (w *world) runAccess(args ...string) clitest.Result {
	return clitest.Run[accesscmd.Command](w.t, clitest.Options{Env: map[string]string{"KUBECONFIG": w.kubeconfig}}, append(args, "-n", "platform")...)
}

// decides runs access approve or deny, which has to end with this exit code.
func (w *world) decides(code int, args ...string) clitest.Result {
	w.t.Helper()
	got := w.runAccess(args...)
	if got.Code != code {
		w.t.Fatalf("%q: want exit code %d, got %+v", args, code, got)
	}
	return got
}

// lists waits until access list shows these accesses of a product, each with its plan, state and reason.
func (w *world) lists(product string, want ...string) {
	w.t.Helper()
	w.eventually("the owner sees the accesses", func() error {
		var report accesscmd.Report
		run := w.runAccess("list", "--product", product, "-o", "json")
		if err := json.Unmarshal([]byte(run.Stdout), &report); err != nil {
			return fmt.Errorf("%w: %+v", err, run)
		}
		var got []string
		for _, r := range report.Accesses {
			got = append(got, strings.TrimSpace(fmt.Sprintf("%s/%s %s %s %s", r.Namespace, r.Name, r.Plan, r.State, r.Reason)))
		}
		if diff := cmp.Diff(want, got); diff != "" {
			return fmt.Errorf("-want, +got:\n%s", diff)
		}
		return nil
	})
}

// confirmed checks that a command has not reported success before the gateway had the result. It then waits for
// the router.
func (w *world) confirmed(ask *unstructured.Unstructured, call emulator.Call, status int) {
	w.t.Helper()
	sub, err := w.management().GetSubscription(w.t.Context(), string(w.secretOf(ask, "token").Data["subscriptionId"]))
	if err != nil {
		w.t.Fatal(err)
	}
	if (sub.Status == "ACTIVE") != (status == http.StatusOK) {
		w.t.Errorf("the subscription of %s is still %q", ask.GetName(), sub.Status)
	}
	w.answers(call, status)
}

// callOf returns a call to a version of the product music, with the token that an access has now.
func (w *world) callOf(ask *unstructured.Unstructured, api string) emulator.Call {
	w.t.Helper()
	return emulator.Call{Method: http.MethodGet, Path: "/music/" + api + ".0/albums", Header: http.Header{"Subscription-Key": {string(w.secretOf(ask, "token").Data["token"])}}}
}

func (w *world) patch(o *unstructured.Unstructured, operations string, options ...client.PatchOption) error {
	return w.kube.Patch(w.t.Context(), o.DeepCopy(), client.RawPatch(types.JSONPatchType, []byte("["+operations+"]")), options...)
}

// hasEvent waits until an access has an event with a reason and a text.
func (w *world) hasEvent(ask *unstructured.Unstructured, reason, text string) {
	w.t.Helper()
	w.eventually(fmt.Sprintf("%s has the event %s", ask.GetName(), reason), func() error {
		events := &corev1.EventList{}
		if err := w.kube.List(w.t.Context(), events, client.InNamespace(ask.GetNamespace()), client.MatchingFields{"involvedObject.name": ask.GetName(), "reason": reason}); err != nil {
			return err
		}
		for _, e := range events.Items {
			if strings.Contains(e.Message, text) {
				return nil
			}
		}
		return fmt.Errorf("none of %d such events says %q", len(events.Items), text)
	})
}

// ownerRunsProduct follows the pages of the owner and the team to the sunset of v1. The tutorial has made the first
// requests for the product music, and the owner has approved one. Owner and teams have only the shipped roles.
func ownerRunsProduct(w *world) {
	product := w.example("access/teams/2-product.yaml")[0]
	jukebox, player := w.example("access/teams/3-access.yaml")[0], w.example("access/teams/4-claim.yaml")[0]
	radio, kiosk := w.variant(player, "radio", "purpose: News"), w.variant(jukebox, "kiosk", "plan: gold")
	patch := func(by *world, operations string) {
		by.t.Helper()
		if err := by.patch(product, operations); err != nil {
			by.t.Fatal(err)
		}
	}
	sunsetAt := func(at string) string {
		return `{"op":"add","path":"/spec/apis/0/deprecation","value":{"sunset":"` + at + `","successor":"v2"}}`
	}

	w.then("Role", func(w *world) { ownerIsConfined(w.asOwner(), product, jukebox) })

	w.then("Deny", func(w *world) {
		owner, call := w.asOwner(), w.callOf(jukebox, "v1")
		w.answers(w.callOf(player, "v1"), http.StatusOK)
		w.as("shop").edit(jukebox, `{"spec":{"suspended":false}}`)
		w.answers(call, http.StatusOK)
		if typo := owner.decides(2, "deny", "shop/jukebx"); !strings.Contains(typo.Stderr, "the nearest are shop/jukebox") {
			w.t.Errorf("a mistyped name gives %+v", typo)
		}
		owner.lists("music", "mobile/player gold ACTIVE", "shop/jukebox bronze ACTIVE")
		owner.play("docs/product-owners.md#end-an-access")
		w.confirmed(jukebox, call, http.StatusForbidden)
		w.as("shop").tells(jukebox, "Accepted", "Denied", `"Too many calls"; choose another plan, or ask the owner to remove the entry in spec.denials; the owner's contact is "music@example.org"`)
		owner.play("docs/product-owners.md#take-a-denial-back")
		w.confirmed(jukebox, call, http.StatusOK)
	})

	w.then("SecondVersion", func(w *world) {
		owner := w.asOwner()
		w.as("mobile").apply(radio)
		w.as("shop").apply(kiosk)
		owner.lists("music", "mobile/radio gold REQUESTED ApprovalPending", "shop/kiosk gold REQUESTED ApprovalPending", "mobile/player gold ACTIVE", "shop/jukebox bronze ACTIVE")
		patch(w, `{"op":"copy","from":"/spec/apis/0","path":"/spec/apis/-"},{"op":"replace","path":"/spec/apis/1/name","value":"v2"},`+
			`{"op":"replace","path":"/spec/apis/1/forProvider/version","value":"v2.0"}`)

		// Two owners decide at once.
		var deciding sync.WaitGroup
		for decision, name := range map[string]string{"approve": "mobile/radio", "deny": "shop/kiosk"} {
			deciding.Go(func() {
				if got := owner.runAccess(decision, name); got.Code != 0 {
					w.t.Errorf("%s gives %+v", decision, got)
				}
			})
		}
		deciding.Wait()
		// The claim names no API, and gets the one that it was made for.
		w.confirmed(radio, w.callOf(radio, "v1"), http.StatusOK)
		w.tells(kiosk, "Accepted", "Denied", "")
		patch(owner, `{"op":"add","path":"/spec/denials/-","value":{"namespace":"shop","name":"jukbox","plan":"bronze"}}`)
	})

	var app *pod
	w.then("Rotate", func(w *world) {
		shop := w.as("shop")
		app = shop.podOfManual()
		app.mount(shop, jukebox)
		app.call(shop)
		shop.edit(jukebox, `{"metadata":{"annotations":{"gateway.apiplatform.crossplane.io/rotate-token":"once"}}}`)
		shop.secretOf(jukebox, "previousToken")
		app.call(shop)
		app.mount(shop, jukebox)
		app.call(shop)
	})

	w.then("Retire", func(w *world) {
		owner := w.asOwner()
		// The denial of the request matches it, and the mistyped one matches nothing.
		owner.tells(product, "ApprovalsMatched", "Unmatched", "in these denials: {namespace: shop, name: jukbox, plan: bronze};")
		owner.lists("music", "mobile/player gold ACTIVE", "mobile/radio gold ACTIVE", "shop/jukebox bronze ACTIVE", "shop/kiosk gold REQUESTED Denied")
		w.as("mobile").delete(radio)
		w.as("shop").delete(kiosk)
		w.eventually("access list warns of the mistyped denial", func() error {
			if got := owner.runAccess("list", "--product", "music"); !strings.Contains(got.Stderr, "shop/jukbox") {
				return fmt.Errorf("got %+v", got)
			}
			return nil
		})
		patch(owner, `{"op":"remove","path":"/spec/denials"}`)

		sunset := time.Now().Add(72 * time.Hour).UTC().Format(time.RFC3339)
		patch(owner, sunsetAt(sunset))
		owner.play("docs/product-owners.md#retire-an-api")
		for _, ask := range []*unstructured.Unstructured{jukebox, player} {
			team := w.as(ask.GetNamespace())
			team.shows(ask, "reason", "ApiDeprecated")
			team.shows(ask, "expiresAt", sunset)
			team.shell(fmt.Sprintf(`kubectl -n %s get apiaccess,apiaccess.legacy | grep '%s .* ApiDeprecated  *%s'`, ask.GetNamespace(), ask.GetName(), sunset))
			team.hasEvent(ask, "ExpiresSoon", `create an access to its successor, API "v2"`)
		}
	})

	w.then("Sunset", func(w *world) {
		shop, second := w.as("shop"), w.variant(jukebox, "jukebox-v2", "")
		old, late := w.callOf(jukebox, "v1"), w.callOf(player, "v1")
		shop.play("docs/teams.md#move-to-a-new-version")
		w.answers(w.callOf(second, "v2"), http.StatusOK)
		app.call(shop)
		app.mount(shop, second)
		app.call(shop)
		shop.delete(jukebox)
		w.answers(old, http.StatusForbidden)

		w.answers(late, http.StatusOK)
		patch(w.asOwner(), sunsetAt(inSeconds(2)))
		w.answers(late, http.StatusForbidden)
		app.call(shop)
		w.asOwner().lists("music", "mobile/player gold INACTIVE Sunset", "shop/jukebox-v2 bronze ACTIVE")
	})

	// If Crossplane ever admits this edit, give claims a short name and a category: see hack/configuration/legacy.yaml.
	w.refusesEdits(w.object("apiVersion: apiextensions.crossplane.io/v1\nkind: CompositeResourceDefinition\nmetadata: {name: xapiaccesses.legacy.apiplatform.crossplane.io}"),
		map[string]string{`{"spec":{"claimNames":{"shortNames":["apiclaim"]}}}`: "Value is immutable"})
}

// ownerIsConfined checks the shipped role and its admission policy.
func ownerIsConfined(owner *world, product, ask *unstructured.Unstructured) {
	set := func(path, value string) string { return fmt.Sprintf(`{"op":"add","path":%q,"value":%s}`, path, value) }
	remove := func(path string) string { return fmt.Sprintf(`{"op":"remove","path":%q}`, path) }
	for _, operation := range []string{
		set("/spec/contact", `"#music"`), remove("/spec/description"), set("/spec/plans/0/approval", `"Manual"`), remove("/spec/plans/1/approval"), set("/spec/apis/0/deprecation", `{}`),
	} {
		if err := owner.patch(product, operation, client.DryRunAll); err != nil {
			owner.t.Errorf("%s: %v", operation, err)
		}
	}
	for operation, want := range map[string]string{
		set("/spec/apis/0/forProvider/upstream/main/url", `"http://other.example.org"`):                   "only an API's deprecation",
		set("/spec/apis/0/adoptionPolicy", `"Never"`):                                                     "only an API's deprecation",
		set("/spec/apis/0/externalName", `"other"`):                                                       "only an API's deprecation",
		set("/spec/apis/0/name", `"v9"`):                                                                  "only an API's deprecation",
		set("/spec/plans/0/forProvider/throttleLimitCount", `101`):                                        "only a plan's approval",
		set("/spec/plans/-", `{"name":"free"}`):                                                           "only a plan's approval",
		remove("/spec/plans/0/forProvider"):                                                               "only a plan's approval",
		remove("/spec/plans/0"):                                                                           "only a plan's approval",
		set("/spec/providerConfigRef/name", `"other"`):                                                    "spec.providerConfigRef is not",
		set("/spec/allowedNamespaces", `{}`):                                                              "spec.allowedNamespaces is not",
		set("/spec/ownTokens", `"Allow"`):                                                                 "spec.ownTokens is not",
		set("/spec/crossplane/compositionRef/name", `"other"`):                                            "spec.crossplane is not",
		remove("/spec/rotation"):                                                                          "spec.rotation is not",
		set("/metadata/annotations", `{"crossplane.io/paused":"true"}`):                                   "metadata is not",
		set("/metadata/annotations", `{"gateway.apiplatform.crossplane.io/delete-credentials":"true"}`):   "metadata is not",
		set("/metadata/ownerReferences", `[{"apiVersion":"v1","kind":"ConfigMap","name":"a","uid":"b"}]`): "metadata is not",
	} {
		if err := owner.patch(product, operation, client.DryRunAll); !kerrors.IsForbidden(err) || !strings.Contains(err.Error(), want) {
			owner.t.Errorf("%s: want %q, got: %v", operation, want, err)
		}
	}

	ctx, elsewhere, second := owner.t.Context(), product.DeepCopy(), product.DeepCopy()
	elsewhere.SetNamespace("default")
	second.SetName("second")
	secret := func(namespace, name string) error {
		return owner.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, &corev1.Secret{})
	}
	for what, err := range map[string]error{
		"read the vendor's key":    secret("platform", "vendor"),
		"read a team's Secret":     secret(ask.GetNamespace(), ask.GetName()),
		"read the gateway's login": secret(owner.example("quickstart/1-gateway.yaml")[0].GetNamespace(), owner.example("quickstart/1-gateway.yaml")[0].GetName()),
		"read a team's access":     owner.kube.Get(ctx, client.ObjectKeyFromObject(ask), ask.DeepCopy()),
		"read another product":     owner.kube.Get(ctx, client.ObjectKeyFromObject(elsewhere), elsewhere),
		"create a product":         owner.kube.Apply(ctx, client.ApplyConfigurationFromUnstructured(second), client.FieldOwner("owner"), client.DryRunAll),
		"delete the product":       owner.kube.Delete(ctx, product.DeepCopy(), client.DryRunAll),
	} {
		if !kerrors.IsForbidden(err) {
			owner.t.Errorf("an owner may %s: %v", what, err)
		}
	}
}

// A pod makes the call of the Deployment on the team's page. The test is its kubelet, and decides when its
// files get the content of a Secret.
type pod struct {
	script, mountPath string
	files             map[string][]byte
}

func (w *world) podOfManual() *pod {
	w.t.Helper()
	pages, err := page.All(shared.root)
	if err != nil {
		w.t.Fatal(err)
	}
	blocks, deployment := pages["docs/teams.md"].Blocks, &appsv1.Deployment{}
	if err := yaml.UnmarshalStrict([]byte(strings.Join(blocks[len(blocks)-1].Lines, "\n")), deployment); err != nil {
		w.t.Fatal(err)
	}
	container := deployment.Spec.Template.Spec.Containers[0]
	// The loop ends after its first call.
	return &pod{script: strings.Replace(container.Command[2], "sleep 60", "break", 1), mountPath: container.VolumeMounts[0].MountPath}
}

func (p *pod) mount(w *world, ask *unstructured.Unstructured) {
	w.t.Helper()
	p.files = w.secretOf(ask, "apiUrl").Data
}

// call fails the test if the router refuses the call.
func (p *pod) call(w *world) {
	w.t.Helper()
	router, dir := httptest.NewServer(w.router()), w.t.TempDir()
	defer router.Close()
	for name, content := range p.files {
		var err error
		if name == "apiUrl" {
			// Each play of a page has a router of its own.
			var published *url.URL
			if published, err = url.Parse(string(content)); err == nil {
				content = []byte(router.URL + published.Path)
			}
		}
		if err := errors.Join(err, os.WriteFile(filepath.Join(dir, name), content, 0o600)); err != nil {
			w.t.Fatal(err)
		}
	}
	w.shell(strings.ReplaceAll(p.script, p.mountPath+"/", dir+"/"))
}
