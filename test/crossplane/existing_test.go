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
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An adopter has the quickstart's API with two subscribers, and makes it a product's as the manual says.
type adopter struct {
	tenant

	// plain are the resources that stay in Git beside the product.
	plain         []*unstructured.Unstructured
	subscriptions []string
}

func (n *adopter) deploy(w *world) {
	n.name, n.handle, n.secrets = "default", "books-v1", true
	n.product, n.asks = w.example("access/existing/1-product.yaml")[0], w.example("access/existing/2-access.yaml")
	n.plain = slices.Concat(w.example("quickstart/2-plans.yaml"), w.example("quickstart/4-subscription.yaml"))
	reports := w.example("subscription/generated-token.yaml")[0]
	w.apply(slices.Concat(w.example("quickstart/3-api.yaml"), n.plain)...)
	w.apply(reports)
	w.has(ready, n.webShop(), reports)
	n.tokens, n.subscriptions = n.currentTokens(w), n.subscriptionIDs(w)
	w.eventually("the router has the tokens", func() error { return w.admits(&n.tenant) })
}

func (n *adopter) webShop() *unstructured.Unstructured { return n.plain[len(n.plain)-1] }

func (n *adopter) currentTokens(w *world) []string {
	return []string{w.token("web-shop-connection"), w.token("reports-connection")}
}

func (n *adopter) subscriptionIDs(w *world) (ids []string) {
	all, err := w.management().ListSubscriptions(w.t.Context(), gateway.SubscriptionFilter{APIID: n.handle})
	if err != nil {
		w.t.Fatal(err)
	}
	for _, s := range all {
		ids = append(ids, s.ID)
	}
	slices.Sort(ids)
	return ids
}

func (n *adopter) adopt(w *world) {
	stopCalling := w.keepCalling([]*tenant{&n.tenant})
	defer stopCalling()
	w.play("docs/self-service.md#offer-an-existing-api")
	n.keepsSubscribers(w)
	other := n.product.DeepCopy()
	other.Object["spec"].(map[string]any)["apis"].([]any)[0].(map[string]any)["externalName"] = "other"
	patch, err := other.MarshalJSON()
	if err != nil {
		w.t.Fatal(err)
	}
	w.refusesEdits(n.product, map[string]string{string(patch): "externalName cannot be changed"})
	n.backup = slices.DeleteFunc(w.backUp(&n.tenant), func(o *unstructured.Unstructured) bool { return o.GetName() != "reports-connection" })
}

func (n *adopter) rebuild(w *world) {
	w.restore(&n.tenant)
	n.webShop().Object["spec"].(map[string]any)["forProvider"].(map[string]any)["apiIdRef"] = map[string]any{"name": "library.v1"}
	w.apply(slices.Concat(n.plain, n.asks, []*unstructured.Unstructured{n.product})...)
}

func (n *adopter) keepsSubscribers(w *world) {
	w.has(ready, n.product, n.asks[0], n.webShop())
	w.tells(n.webShop(), "Applied", "Applied", "")
	if ids := n.subscriptionIDs(w); !slices.Equal(ids, n.subscriptions) || !slices.Equal(n.currentTokens(w), n.tokens) {
		w.t.Errorf("a token has changed, or the subscriptions %v have become %v", n.subscriptions, ids)
	}
}

// subscribeByHand returns a customer who has no resource in the cluster.
func (w *world) subscribeByHand(handle string) *tenant {
	const token = "the-token-of-a-customer-from-before"
	if _, err := w.management().CreateSubscription(w.t.Context(), gateway.SubscriptionCreate{APIID: handle, ApplicationID: "by-hand", SubscriptionToken: token}); err != nil {
		w.t.Fatal(err)
	}
	n := &tenant{name: "by-hand", handle: handle, tokens: []string{token}}
	w.eventually("the router has the token", func() error { return w.admits(n) })
	return n
}

// takeBack returns the API to the quickstart's RestApi.
func (n *adopter) takeBack(w *world) {
	callers := w.subscribeByHand(n.handle)
	callers.tokens = append(callers.tokens, w.token("web-shop-connection"))
	stopCalling := w.keepCalling([]*tenant{callers})
	defer stopCalling()
	w.play("docs/self-service.md#take-the-api-back")
	w.tells(n.webShop(), "Applied", "Applied", "")
	w.gone(w.object("apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nkind: RestApi\nmetadata: {namespace: default, name: library.v1}"))
	w.eventually("only the access's subscription is gone", func() error {
		if ids := n.subscriptionIDs(w); len(ids) != len(callers.tokens) {
			return fmt.Errorf("the API has the subscriptions %v", ids)
		}
		return nil
	})
}

// productKeepsItsCustomer renames an entry with externalName, removes it and puts it back, while a customer calls
// whom only the gateway knows.
func productKeepsItsCustomer(w *world) {
	n := &tenant{name: "kept"}
	w.describe(n)
	spec := n.product.Object["spec"].(map[string]any)
	entry := spec["apis"].([]any)[0].(map[string]any)
	entry["externalName"] = "kept"
	w.apply(w.namespace(n.name), n.product)
	w.has(ready, n.product)
	stopCalling := w.keepCalling([]*tenant{w.subscribeByHand("kept")})
	defer stopCalling()
	restAPI := func(entry string) *unstructured.Unstructured {
		return w.object("apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nkind: RestApi\nmetadata: {namespace: kept, name: kept." + entry + "}")
	}
	manages := func(entry string) {
		w.tells(restAPI(entry), "Ready", "Available", "")
		w.tells(n.product, "Withdrawn", "Nothing", "")
		w.tells(n.product, "ApisReady", "Ready", "")
	}

	entry["name"] = "v2"
	w.apply(n.product)
	w.gone(restAPI("v1"))
	manages("v2")

	other := &tenant{name: "other"}
	w.describe(other)
	spec["apis"] = other.product.Object["spec"].(map[string]any)["apis"]
	w.apply(n.product)
	w.tells(n.product, "Withdrawn", "InUse", "the gateway has 1 subscription for it")
	w.has(ready, n.product)

	spec["apis"] = []any{entry}
	w.apply(n.product)
	manages("v2")
	w.eventually("the new RestApi may write", func() error {
		if policies, _, _ := unstructured.NestedStringSlice(w.get(restAPI("v2")).Object, "spec", "managementPolicies"); !slices.Equal(policies, []string{"*"}) {
			return fmt.Errorf("its management policies are %v", policies)
		}
		return nil
	})
}

// productLeavesTakenNames applies and deletes a product whose API and plan have the names of plain resources.
func productLeavesTakenNames(w *world) {
	const in = "apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nmetadata: {namespace: taken, name: %s}\nkind: %s\nspec: {%s}"
	// Crossplane cannot apply the product's upstream to this API, because the API would have both a ref and a url.
	api := w.object(fmt.Sprintf(in, "taken.v1", "RestApi", `forProvider: {displayName: Plain, version: v1.0, context: /plain, upstream: {main: {ref: plain}},
  upstreamDefinitions: [{name: plain, upstreams: [{url: "http://plain.example.org"}]}], operations: [{method: GET, path: /}], policies: [{name: subscription-validation, version: v1}]}`))
	plan := w.object(fmt.Sprintf(in, "taken.bronze", "SubscriptionPlan", `forProvider: {planName: Plain}`))
	subscription := w.object(fmt.Sprintf(in, "plain", "Subscription",
		`forProvider: {apiIdRef: {name: taken.v1}, subscriptionPlanIdRef: {name: taken.bronze}, applicationId: plain}, writeConnectionSecretToRef: {name: plain}`))
	w.apply(w.namespace("taken"), api, plan, subscription)
	w.has(ready, api, plan, subscription)
	n := &tenant{name: "taken", tokens: []string{string(w.secretOf(subscription, "token").Data["token"])}}
	w.eventually("the router has the token", func() error { return w.admits(n) })
	stopCalling := w.keepCalling([]*tenant{n})
	defer stopCalling()
	generations := []int64{w.get(api).GetGeneration(), w.get(plan).GetGeneration()}

	w.describe(n)
	ask := n.asks[0]
	w.apply(ask, n.product)
	w.tells(n.product, "ApisReady", "Conflict", `RestApi "taken.v1" already exists`)
	w.tells(n.product, "PlansReady", "Conflict", `SubscriptionPlan "taken.bronze" already exists`)
	w.tells(ask, "Accepted", "ProductNotReady", "")
	w.delete(ask)

	spec := n.product.Object["spec"].(map[string]any)
	spec["apis"].([]any)[0].(map[string]any)["name"], spec["plans"].([]any)[0].(map[string]any)["name"] = "v2", "silver"
	w.apply(n.product)
	w.has(ready, n.product)
	w.eventually("the product can be deleted", func() error {
		return w.kube.Delete(w.t.Context(), n.product.DeepCopy(), client.PropagationPolicy("Foreground"))
	})
	w.gone(n.product)
	for i, o := range []*unstructured.Unstructured{w.get(api), w.get(plan)} {
		if o.GetGeneration() != generations[i] || len(o.GetOwnerReferences()) > 0 {
			w.t.Errorf("the product has changed %s %s", o.GetKind(), o.GetName())
		}
	}
}
