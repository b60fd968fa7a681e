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
	"fmt"
	"net/http"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// secretOf waits until the Secret of an access has a key.
func (w *world) secretOf(ask *unstructured.Unstructured, key string) *corev1.Secret {
	w.t.Helper()
	s := &corev1.Secret{}
	w.eventually(fmt.Sprintf("Secret %s has %s", ask.GetName(), key), func() error {
		if err := w.kube.Get(w.t.Context(), client.ObjectKeyFromObject(ask), s); err != nil || len(s.Data[key]) > 0 {
			return err
		}
		return fmt.Errorf("it has %d other keys", len(s.Data))
	})
	return s
}

// answers waits until the router gives a call this status.
func (w *world) answers(call emulator.Call, status int) (got emulator.Answer) {
	w.t.Helper()
	w.eventually(fmt.Sprintf("%s answers %d", call.Path, status), func() error {
		if got = w.call(call); got.Status != status {
			return fmt.Errorf("it answers %d", got.Status)
		}
		return nil
	})
	return got
}

// counts waits until a product has counted its accesses.
func (w *world) counts(product *unstructured.Unstructured, want int) {
	w.t.Helper()
	w.eventually("the product counts its accesses", func() error {
		if n, _, _ := unstructured.NestedInt64(w.get(product).Object, "status", "accessCount"); n != int64(want) {
			return fmt.Errorf("it counts %d, not %d", n, want)
		}
		return nil
	})
}

// refusesEdits checks that the API server refuses each merge patch with a message.
func (w *world) refusesEdits(o *unstructured.Unstructured, messages map[string]string) {
	w.t.Helper()
	for patch, want := range messages {
		err := w.kube.Patch(w.t.Context(), o.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(patch)), client.DryRunAll)
		if err == nil || !strings.Contains(err.Error(), want) {
			w.t.Errorf("%.200s: want %q, got: %v", patch, want, err)
		}
	}
}

func inSeconds(n time.Duration) string {
	return time.Now().Add(n * time.Second).UTC().Format(time.RFC3339)
}

// ownerDecides follows a request from its denial to the API's sunset, on a product of its own.
func ownerDecides(w *world) {
	const api = `{"name":%q,"deprecation":%s,"forProvider":{"displayName":"Films","version":"%[1]s.0","context":"/films/$version","upstream":{"main":{"url":"http://films.example.org"}},` +
		`"operations":[{"method":"GET","path":"/all"}],"policies":[{"name":"subscription-validation","version":"v1"},` +
		`{"name":"set-headers","version":"v1","params":{"response":{"headers":[{"name":"Link","value":"<https://example.org>; rel=author"}]}}}]}}`
	apis := func(deprecation string) string {
		return `{"spec":{"apis":[` + fmt.Sprintf(api, "v1", deprecation) + "," + fmt.Sprintf(api, "v2", "null") + `]}}`
	}
	product := w.example("access/teams/2-product.yaml")[0]
	product.SetName("films")
	product.Object["spec"].(map[string]any)["apis"] = w.object("apiVersion: v1\nkind: Patch\npatch: " + strings.ReplaceAll(apis("null"), `"deprecation":null,`, "")).Object["patch"].(map[string]any)["spec"].(map[string]any)["apis"]
	ask := w.variant(w.example("access/teams/3-access.yaml")[0], "cinema", "productRef: {namespace: platform, name: films}, plan: gold, secretMetadata: {labels: {team: shop}}")
	const entry = `{"namespace":"shop","name":"cinema","plan":"gold"`
	shop := w.as("shop")

	w.apply(product)
	w.edit(product, `{"spec":{"approvals":[{"namespace":"shop","name":"cinnema","plan":"gold"},`+entry+`}],"denials":[`+entry+`,"reason":"Not for you"}]}}`)
	w.refusesEdits(product, map[string]string{
		apis(`{"successor":"v3"}`):                 "must be the name of another API",
		apis(`{"link":"https://a.org/{{ env }}"}`): "percent-encode",
	})
	shop.apply(ask)
	shop.refusesEdits(ask, map[string]string{
		`{"spec":{"secretMetadata":{"labels":{"owner":"Team Shop"}}}}`: "should match",
		`{"spec":{"secretMetadata":{"annotations":{"a b":"c"}}}}`:      "a key must be a name",
	})
	shop.tells(ask, "Accepted", "Denied", `"Not for you"`)
	w.tells(product, "ApprovalsMatched", "Unmatched", "name: cinnema")

	w.edit(product, `{"spec":{"denials":[],"approvals":[`+entry+`}]}}`)
	secret := shop.secretOf(ask, "token")
	if secret.Labels["team"] != "shop" {
		w.t.Errorf("the Secret has the labels %v", secret.Labels)
	}
	call := emulator.Call{Method: http.MethodGet, Path: "/films/v1.0/all", Header: http.Header{"Subscription-Key": {string(secret.Data["token"])}}}
	w.answers(call, http.StatusOK)
	w.edit(product, `{"spec":{"approvals":[`+entry+`,"expiresAt":"`+inSeconds(5)+`"}]}}`)
	w.answers(call, http.StatusForbidden)
	shop.tells(ask, "Accepted", "ApprovalExpired", "later expiresAt")

	w.edit(product, `{"spec":{"approvals":[`+entry+`}]}}`)
	w.edit(product, apis(`{"sunset":"2200-01-01T00:00:00Z","successor":"v2"}`))
	shop.tells(ask, "Deprecated", "ApiDeprecated", `access ends at 2200-01-01T00:00:00Z; create an access to its successor, API "v2"`)
	w.eventually("callers get the headers", func() error {
		h := w.answers(call, http.StatusOK).Header
		if links := strings.Join(h.Values("Link"), ","); !strings.HasPrefix(h.Get("Deprecation"), "@") || h.Get("Sunset") == "" || !strings.Contains(links, "</films/v2.0>") || !strings.Contains(links, "rel=author") {
			return fmt.Errorf("they get %v", h)
		}
		return nil
	})
	late := w.variant(ask, "late", "plan: bronze")
	shop.apply(late)
	shop.shows(late, "reason", "ApiDeprecated")
	w.counts(product, 1)
	w.has("ApprovalsMatched", product)

	w.edit(product, apis(`{"sunset":"`+inSeconds(5)+`"}`))
	w.answers(call, http.StatusForbidden)
	shop.shows(ask, "reason", "Sunset")
}

// deniedRequestLetsProductGo deletes a product that has denied a request, and leaves the request in place.
func deniedRequestLetsProductGo(w *world) {
	example, err := w.example("access/teams/2-product.yaml")[0].MarshalJSON()
	if err != nil {
		w.t.Fatal(err)
	}
	// Argo CD prunes in the foreground, and the other tools in the background.
	for name, propagation := range map[string]metav1.DeletionPropagation{"maps": metav1.DeletePropagationBackground, "news": metav1.DeletePropagationForeground} {
		product := w.object(strings.NewReplacer("music", name, "Music", name).Replace(string(example)))
		ask := w.variant(w.example("access/teams/3-access.yaml")[0], name, "productRef: {namespace: platform, name: "+name+"}, plan: gold")
		w.apply(product, ask)
		w.asOwner().lists(name, "shop/"+name+" gold REQUESTED ApprovalPending")
		w.edit(product, `{"spec":{"denials":[{"namespace":"shop","name":"`+name+`","plan":"gold"}]}}`)
		w.tells(ask, "Accepted", "Denied", "")
		w.asOwner().lists(name, "shop/"+name+" gold REQUESTED Denied")

		w.eventually("the product can be deleted", func() error {
			return w.kube.Delete(w.t.Context(), product.DeepCopy(), client.PropagationPolicy(propagation))
		})
		w.gone(product, w.object("apiVersion: v1\nkind: ConfigMap\nmetadata: {namespace: platform, name: "+grant.RosterName(name)+"}"))
		w.tells(ask, "Accepted", "ProductMissing", "")
		w.delete(ask)
	}
}
