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
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/xds"
)

// bundle runs examples/composition/bundle with the real function-patch-and-transform. It is a
// step of TestProvider, which has installed the provider.
func bundle(w *world) {
	w.play("docs/compositions.md#an-api-with-its-plans-and-subscriptions")

	// The second bundle's plans have the same labels, and its names sort after the first
	// bundle's, so only matchControllerRef leads its subscriptions to the right resources.
	orders := w.example("composition/bundle/orders.yaml")[0]
	returns := orders.DeepCopy()
	returns.SetName("returns")
	// A bundle of the same name in another namespace asks for the same API and plans.
	clash := orders.DeepCopy()
	clash.SetNamespace("crossplane-system")
	w.apply(returns, clash)
	w.has(ready, returns)
	w.bundleGives("orders", map[string]string{"web": "orders-gold 10000/Hour", "mobile": "orders-bronze 100/Hour"})
	w.bundleGives("returns", map[string]string{"web": "returns-gold 10000/Hour", "mobile": "returns-bronze 100/Hour"})

	token := w.token("returns-mobile")
	w.edit(returns, `{"spec":{"requestsPerHour":{"gold":2000000},"subscriptions":{"mobile":"gold"}}}`)
	w.bundleGives("returns", map[string]string{"web": "returns-gold 2000000/Hour", "mobile": "returns-gold 2000000/Hour"})
	if w.token("returns-mobile") != token {
		w.t.Error("the plan change replaced the token")
	}

	w.showsConflict(clash)
	w.delete(returns)
	// The gate sees what the removal of a bundle takes along.
	if r := w.predict(w.manifests(w.example("composition/bundle/orders.yaml")...), ""); !strings.Contains(r.Stdout, "RestApi "+orders.GetNamespace()+"/orders: delete") || strings.Count(r.Stdout, "the token ends") != 2 {
		w.t.Errorf("diff on the removal of the bundle: %+v", r)
	}
	w.shell(`kubectl -n crossplane-system delete apibundle orders --cascade=foreground --timeout=2m`)
	w.bundleRemoved("returns")
	w.bundleGives("orders", map[string]string{"web": "orders-gold 10000/Hour", "mobile": "orders-bronze 100/Hour"})

	// A restore leaves the bundle's own RestApi without an owner, and the admission policy must let the bundle take it back.
	w.shell(`kubectl patch gwapi orders --type merge -p '{"metadata":{"ownerReferences":null}}'
		kubectl annotate apibundle orders example.org/restored=true
		kubectl wait gwapi/orders --for=jsonpath='{.metadata.ownerReferences[0].kind}'=APIBundle --timeout=2m`)

	w.then("RenameEntry", renamedEntryKeepsToken)
	w.delete(orders)
	w.bundleRemoved("orders")
	w.apply(w.example("composition/bundle/composition.yaml")...)
}

// renamedEntryKeepsToken renames a Subscription's entry by the steps in docs/compositions.md#pitfalls.
func renamedEntryKeepsToken(w *world) {
	orders := w.example("composition/bundle/orders.yaml")[0]
	token := w.token("orders-web")
	w.edit(orders, `{"metadata":{"annotations":{"crossplane.io/paused":"true"}}}`)
	w.tells(orders, synced, "ReconcilePaused", "")
	w.shell(`subscription=$(kubectl get secret orders-web -o jsonpath='{.metadata.ownerReferences[0].name}')
		kubectl annotate gwsub $subscription --overwrite crossplane.io/composition-resource-name=renamed-web`)
	// The new status field shows when Crossplane has composed the bundle from the new revision.
	w.apply(w.renamed(w.example("composition/bundle/composition.yaml")[0], "subscription-web", "renamed-web", "status.resources.web", "status.resources.renamed"))
	w.shell(`timeout 60 sh -c 'until kubectl get compositionrevisions -o yaml | grep renamed-web; do sleep 0.2; done'`)
	w.edit(orders, `{"metadata":{"annotations":{"crossplane.io/paused":null}}}`)

	w.shell(`kubectl wait apibundle/orders --for=jsonpath='{.status.resources.renamed[?(@.type=="Applied")].reason}'=Applied --timeout=2m`)
	w.bundleGives("orders", map[string]string{"web": "orders-gold 10000/Hour", "mobile": "orders-bronze 100/Hour"})
	if w.token("orders-web") != token {
		w.t.Error("the rename has replaced the token")
	}
}

// bundleSparesAPI creates and deletes a bundle that has the name of the quickstart's RestApi.
func bundleSparesAPI(w *world) {
	api, namesake := w.example("quickstart/3-api.yaml")[0], w.example("composition/bundle/orders.yaml")[0]
	namesake.SetName(api.GetName())
	w.has(ready, api)
	before := w.get(api)
	w.apply(namesake)
	w.shell(`kubectl wait apibundle/books-v1 --for=condition=Synced=False --timeout=1m
		timeout 60 sh -c 'until kubectl describe apibundle/books-v1 | grep "give it another name"; do sleep 0.2; done'
		kubectl delete apibundle/books-v1 --cascade=foreground --timeout=2m`)
	if after := w.get(api); after.GetGeneration() != before.GetGeneration() || len(after.GetOwnerReferences()) > 0 {
		w.t.Errorf("the bundle has changed the RestApi: %s", cmp.Diff(before, after))
	}
	w.answers(emulator.Call{Method: http.MethodGet, Path: "/books/books", Header: http.Header{"Subscription-Key": {w.token("web-shop-token")}}}, http.StatusOK)
}

// bundleOnLegacyGateway follows the manual from connecting a gateway to uninstalling the provider. It needs the
// Composition that bundle has installed. With GATEWAY_URL and GATEWAY_XDS, it uses an empty real gateway.
func bundleOnLegacyGateway(w *world) {
	w.gw = gatewayFromEnvironment(w.t)
	w.connectGateway()
	quickstart := w.example("quickstart")
	config, uncomposed := quickstart[1], quickstart[2:]
	w.edit(config, `{"spec":{"gateway":{"invocationURL":"`+calledAt+`"}}}`)
	if w.gw != nil {
		w.edit(config, `{"spec":{"gateway":{"eventPollInterval":"100ms"}}}`)
	}
	orders := w.example("composition/bundle/orders.yaml")[0]
	w.apply(uncomposed...)
	w.apply(orders)
	w.has(ready, orders)
	w.play("docs/compositions.md#hand-the-token-to-an-application")
	w.bundleGives("orders", map[string]string{"web": "orders-gold 10000/Hour", "mobile": "orders-bronze 100/Hour"})
	w.answers(bundleCall("orders", "unknown"), http.StatusForbidden)
	tokens := map[string]string{"orders-web": w.token("orders-web"), "orders-mobile": w.token("orders-mobile")}

	w.then("NameOfAnAPI", bundleSparesAPI)

	w.then("SwitchPlan", func(w *world) {
		w.routerLimits(tokens["orders-mobile"], 100)
		w.play("docs/compositions.md#switch-a-plan")
		w.routerLimits(tokens["orders-mobile"], 10000)
		w.bundleGives("orders", map[string]string{"web": "orders-gold 10000/Hour", "mobile": "orders-gold 10000/Hour"})
		w.play("docs/compositions.md#show-errors")
		for name, token := range tokens {
			if w.token(name) != token {
				w.t.Errorf("the plan switch replaced the token in Secret %s", name)
			}
			w.answers(bundleCall("orders", token), http.StatusOK)
		}
	})

	w.then("Rotate", func(w *world) {
		w.shell(`kubectl annotate gwsub -l crossplane.io/composite=orders gateway.apiplatform.crossplane.io/rotate-token=once`)
		for name, old := range tokens {
			secret := w.secretOf(w.object("apiVersion: v1\nkind: Secret\nmetadata: {namespace: default, name: "+name+"}"), "previousToken").Data
			if url, header := string(secret["apiUrl"]), string(secret["header"]); url != calledAt+"/orders" || header != "Subscription-Key" {
				w.t.Errorf("Secret %s has apiUrl %q and header %q", name, url, header)
			}
			w.answers(bundleCall("orders", string(secret["token"])), http.StatusOK)
			w.answers(bundleCall("orders", old), http.StatusOK)
		}
	})

	w.then("Uninstall", func(w *world) {
		w.play("docs/compositions.md#delete-the-bundle")
		w.shell(`kubectl wait gwsub/web-shop --for=condition=Ready --timeout=2m`)
		w.play("docs/uninstall.md#delete-your-resources")
		w.play("docs/uninstall.md#check-the-gateway")
		w.nothingForbidden(providerName)
		w.play("docs/uninstall.md#uninstall-with-crossplane")
		apis, apisErr := w.management().ListRestAPIs(w.t.Context())
		plans, plansErr := w.management().ListSubscriptionPlans(w.t.Context())
		subscriptions, err := w.management().ListSubscriptions(w.t.Context(), gateway.SubscriptionFilter{})
		if err := errors.Join(apisErr, plansErr, err); err != nil || len(apis)+len(plans)+len(subscriptions) != 0 {
			w.t.Errorf("the gateway has %d APIs, %d plans and %d subscriptions left: %v", len(apis), len(plans), len(subscriptions), err)
		}
		w.answers(bundleCall("orders", tokens["orders-web"]), http.StatusNotFound)
	})

	w.shell(`kubectl delete secret web-shop-token; kubectl -n crossplane-system delete secret gateway-admin`)
	w.uninstalled()
}

func bundleCall(name, token string) emulator.Call {
	return emulator.Call{Method: http.MethodGet, Path: "/" + name + "/42", Header: http.Header{"Subscription-Key": {token}}}
}

// routerLimits waits until a real gateway has sent its router a rate limit for a token.
func (w *world) routerLimits(token string, requests int) {
	w.t.Helper()
	if w.gw != nil {
		// The emulator's router does not know the limits of plans.
		return
	}
	w.eventually(fmt.Sprintf("the router limits the token to %d requests", requests), func() error {
		snapshots, err := xds.Read(w.t.Context(), os.Getenv("GATEWAY_XDS"))
		if err != nil {
			return err
		}
		entries := slices.DeleteFunc(snapshots.RouterConfig(), func(line string) bool { return !strings.Contains(line, xds.HashOf(token)) })
		if len(entries) != 1 || !strings.Contains(strings.ReplaceAll(entries[0], " ", ""), fmt.Sprintf(`"throttleLimitCount":%d,`, requests)) {
			return fmt.Errorf("it has %v", entries)
		}
		return nil
	})
}

// showsConflict waits until kubectl shows on a bundle that the names of its API and plans are taken.
func (w *world) showsConflict(o *unstructured.Unstructured) {
	w.t.Helper()
	w.shell(fmt.Sprintf(`bundle="-n %s apibundle/%s"
		for part in api bronze gold; do
			kubectl wait $bundle --timeout=%s --for=jsonpath='{.status.resources.'$part'[?(@.type=="Applied")].reason}'=Conflict
		done
		kubectl get $bundle | grep 'Conflict  *Conflict  *Conflict'
		kubectl describe $bundle | grep 'Message:.*"%[2]s"'`, o.GetNamespace(), o.GetName(), patience))
}

// bundleGives waits until the gateway has one subscription to a bundle's API for each application,
// with the wanted plan, and until the router accepts the token from the application's Secret.
func (w *world) bundleGives(name string, want map[string]string) {
	w.t.Helper()
	gw := w.management()
	w.eventually("the gateway has the subscriptions of bundle "+name, func() error {
		plans, plansErr := gw.ListSubscriptionPlans(w.t.Context())
		subscriptions, err := gw.ListSubscriptions(w.t.Context(), gateway.SubscriptionFilter{APIID: name})
		if err := errors.Join(plansErr, err); err != nil {
			return err
		}
		limits, got := map[string]string{"": "no plan"}, map[string]string{}
		for _, p := range plans {
			limits[p.ID] = fmt.Sprintf("%s %d/%s", p.PlanName, ptr.Deref(p.ThrottleLimitCount, 0), p.ThrottleLimitUnit)
		}
		for _, s := range subscriptions {
			got[s.ApplicationID] += limits[s.SubscriptionPlanID]
		}
		if diff := cmp.Diff(want, got); diff != "" {
			return fmt.Errorf("plans by application: -want, +got:\n%s", diff)
		}
		return nil
	})
	for application := range want {
		w.answers(bundleCall(name, w.token(name+"-"+application)), http.StatusOK)
	}
}

// bundleRemoved waits until the gateway has neither the API of a bundle nor its plans.
func (w *world) bundleRemoved(name string) {
	w.t.Helper()
	w.eventually("the gateway has nothing of bundle "+name, func() error {
		for _, a := range w.gw.APIs() {
			if a.Handle == name {
				return errors.New("it has the API")
			}
		}
		for _, p := range w.gw.Plans() {
			if strings.HasPrefix(p.PlanName, name+"-") {
				return fmt.Errorf("it has plan %s", p.PlanName)
			}
		}
		return nil
	})
}
