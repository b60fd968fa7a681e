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
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// realGateway is the variable that points the teams' story at a real gateway with the user
// admin:admin. Run it with -run 'TestSelfService$/(Install|Teams)', as other steps need the emulator.
const realGateway = "TEAMS_GATEWAY_URL"

// promptly returns how soon an approval or a withdrawal must reach the gateway. Before 2.4,
// Crossplane does not watch an access's product, and polls it every 54 to 66 seconds.
func (w *world) promptly() time.Duration {
	w.t.Helper()
	core, err := w.core.Version(w.t.Context())
	if err != nil {
		w.t.Fatal(err)
	}
	if version.MustParseGeneric(core).LessThan(version.MajorMinor(2, 4)) {
		return 80 * time.Second
	}
	return 15 * time.Second
}

// management returns a client of the gateway that the teams' story uses.
func (w *world) management() *gateway.Client {
	w.t.Helper()
	endpoint, err := gateway.ParseEndpoint(cmp.Or(os.Getenv(realGateway), w.gatewayURL()))
	if err != nil {
		w.t.Fatal(err)
	}
	return gateway.New(gateway.Options{Endpoint: endpoint, Authorizer: gateway.AuthorizerFunc(func(r *http.Request) error {
		r.SetBasicAuth("admin", "admin")
		return nil
	})})
}

// create an object, which needs no permission to patch it.
func (w *world) create(o *unstructured.Unstructured) {
	w.t.Helper()
	framework.Create(w.t, w.kube, o.DeepCopy())
}

// granted waits until the gateway has the subscription in an access's Secret with this plan and
// status, and returns the Secret.
func (w *world) granted(ask *unstructured.Unstructured, plan, status string) map[string][]byte {
	w.t.Helper()
	gw, s := w.management(), &corev1.Secret{}
	w.eventually(fmt.Sprintf("%s is %s under plan %s", ask.GetName(), status, plan), func() error {
		if err := w.kube.Get(w.t.Context(), client.ObjectKeyFromObject(ask), s); err != nil {
			return err
		}
		sub, err := gw.GetSubscription(w.t.Context(), string(s.Data["subscriptionId"]))
		if err != nil {
			return err
		}
		p, err := gw.GetSubscriptionPlan(w.t.Context(), sub.SubscriptionPlanID)
		if err == nil && (p.PlanName != "music."+plan || sub.Status != status) {
			return fmt.Errorf("it is %s under %s", sub.Status, p.PlanName)
		}
		return err
	})
	return s.Data
}

// within logs how long a step takes, and fails if that is over the limit.
func (w *world) within(limit time.Duration, what string, do func()) {
	w.t.Helper()
	started := time.Now()
	do()
	took := time.Since(started)
	if w.t.Logf("%s: %.1f s", what, took.Seconds()); took > limit {
		w.t.Errorf("%s took longer than %s", what, limit)
	}
}

// variant returns a copy of an access with another name and a JSON merge patch for its spec's fields.
func (w *world) variant(ask *unstructured.Unstructured, name, spec string) *unstructured.Unstructured {
	w.t.Helper()
	o := ask.DeepCopy()
	o.SetName(name)
	for field, value := range w.object("apiVersion: v1\nkind: Spec\nspec: {application: " + name + ", " + spec + "}").Object["spec"].(map[string]any) {
		o.Object["spec"].(map[string]any)[field] = value
	}
	return o
}

// teamsInTheirNamespaces plays the manual's story, in which each team has only the shipped roles
// and is bound by the shipped policy.
func teamsInTheirNamespaces(w *world) {
	product := w.example("access/teams/2-product.yaml")[0]
	jukebox, player := w.example("access/teams/3-access.yaml")[0], w.example("access/teams/4-claim.yaml")[0]
	config := w.example("quickstart/1-gateway.yaml")[1]
	namespace := func(name string) *unstructured.Unstructured {
		return w.object("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + name + "}")
	}
	if url := os.Getenv(realGateway); url != "" {
		w.edit(config, fmt.Sprintf(`{"spec":{"endpoint":%q}}`, url))
	}
	promptly := w.promptly()
	var token string
	keepsToken := func(w *world, secret map[string][]byte) {
		w.t.Helper()
		if string(secret["token"]) != token {
			w.t.Error("the token has changed")
		}
	}

	w.then("Offer", func(w *world) {
		w.play("docs/self-service.md#offer-a-product")
		w.has(ready, product)
	})

	w.then("Request", func(w *world) {
		shop := w.as("shop")
		w.within(soon, "from the request to the Secret", func() {
			shop.apply(jukebox)
			token = string(shop.granted(jukebox, "bronze", "ACTIVE")["token"])
		})
		shop.play("docs/teams.md#request-access")
	})

	w.then("Approve", func(w *world) {
		mobile := w.as("mobile")
		mobile.play("docs/teams.md#use-a-claim")
		mobile.play("docs/teams.md#wait-for-approval")
		if err := w.kube.Get(w.t.Context(), client.ObjectKeyFromObject(player), &corev1.Secret{}); !kerrors.IsNotFound(err) {
			w.t.Errorf("want no Secret before the approval, got: %v", err)
		}
		owner := w.asOwner()
		owner.play("docs/product-owners.md#see-who-has-access")
		// The page approves twice, and each command waits until the gateway has its result.
		w.within(2*promptly, "from the approvals to the gateway", func() { owner.play("docs/product-owners.md#approve-a-request") })
		mobile.granted(player, "gold", "ACTIVE")
		mobile.has(ready, player)
	})

	w.then("Forbidden", func(w *world) {
		shop, ctx := w.as("shop").kube, w.t.Context()
		patch := client.RawPatch(types.MergePatchType, []byte(`{}`))
		for what, err := range map[string]error{
			"approve":                    shop.Patch(ctx, product.DeepCopy(), patch),
			"label its namespace":        shop.Patch(ctx, namespace("shop"), patch),
			"write status":               shop.Status().Patch(ctx, jukebox.DeepCopy(), patch),
			"read another team's Secret": shop.Get(ctx, client.ObjectKeyFromObject(player), &corev1.Secret{}),
			"edit another team's access": shop.Patch(ctx, player.DeepCopy(), patch),
		} {
			if !kerrors.IsForbidden(err) {
				w.t.Errorf("a team may %s: %v", what, err)
			}
		}
	})

	w.then("LeavesNoToken", func(w *world) {
		w.policyAdmits(jukebox)
		w.policyAdmits(player)
		w.heldSecretKeepsNoToken(w.variant(jukebox, "held", ""))
	})

	approve := func(w *world, names ...string) {
		entries := []string{`{"namespace":"mobile","name":"player","plan":"gold"}`}
		for _, name := range names {
			entries = append(entries, fmt.Sprintf(`{"namespace":"shop","name":%q,"plan":"gold"}`, name))
		}
		w.edit(product, `{"spec":{"approvals":[`+strings.Join(entries, ",")+`]}}`)
	}
	// Steps have their own accesses, because Crossplane throttles an access after about fifty events.
	leaver := w.variant(jukebox, "leaver", "plan: gold")

	w.then("Move", func(w *world) {
		shop := w.as("shop")
		shop.edit(jukebox, `{"spec":{"plan":"gold"}}`)
		shop.tells(jukebox, "Accepted", "ApprovalPending", `keeps API "v1" and plan "bronze"`)
		shop.granted(jukebox, "bronze", "ACTIVE")
		w.within(promptly, "from the approval of a move to the gateway", func() {
			approve(w, jukebox.GetName(), leaver.GetName())
			keepsToken(w, shop.granted(jukebox, "gold", "ACTIVE"))
		})
	})

	var leaversToken string
	w.then("WithdrawApproval", func(w *world) {
		shop := w.as("shop")
		shop.apply(leaver)
		leaversToken = string(shop.granted(leaver, "gold", "ACTIVE")["token"])
		w.within(promptly, "from the withdrawal to the gateway", func() {
			approve(w, jukebox.GetName())
			shop.granted(leaver, "gold", "INACTIVE")
		})
		shop.tells(leaver, "Accepted", "ApprovalWithdrawn", "spec.approvals")
		// The provider started before the XRD and its permission were there.
		w.tells(w.subscriptionOf(leaver), "Applied", "Withdrawn", "spec.approvals")
		shop.edit(leaver, `{"spec":{"plan":"bronze"}}`)
	})

	w.then("NoLongerAllowed", func(w *world) {
		mobile := w.as("mobile")
		token = string(mobile.granted(player, "gold", "ACTIVE")["token"])
		w.within(promptly, "from the namespace's label to the gateway", func() {
			w.edit(namespace("mobile"), `{"metadata":{"labels":{"api-consumer":null}}}`)
			mobile.granted(player, "gold", "INACTIVE")
		})
		mobile.shows(player, "reason", "NamespaceNotAllowed")

		late := w.variant(jukebox, "late", "")
		late.SetNamespace("mobile")
		mobile.apply(late)
		mobile.tells(late, "Accepted", "ProductMissing", `there is no APIProduct "music" in namespace "platform" that namespace "mobile" may use`)

		w.edit(namespace("mobile"), `{"metadata":{"labels":{"api-consumer":"true"}}}`)
		keepsToken(w, mobile.granted(player, "gold", "ACTIVE"))
		mobile.has(ready, late)
	})

	w.then("Manage", func(w *world) {
		mobile, late := w.as("mobile"), w.variant(jukebox, "late", "")
		late.SetNamespace("mobile")
		token = string(mobile.granted(late, "bronze", "ACTIVE")["token"])
		mobile.edit(late, `{"metadata":{"annotations":{"gateway.apiplatform.crossplane.io/rotate-token":"once"}}}`)
		w.eventually("the token is rotated", func() error {
			if string(mobile.granted(late, "bronze", "ACTIVE")["token"]) == token {
				return errors.New("it is the same")
			}
			return nil
		})
		leaked := string(mobile.granted(late, "bronze", "ACTIVE")["token"])
		mobile.edit(late, `{"metadata":{"annotations":{"gateway.apiplatform.crossplane.io/leaked":"`+leak.Fingerprint(leaked)+`"}}}`)
		w.eventually("the access says that the leaked token is removed", func() error {
			if leaks, _, _ := unstructured.NestedSlice(mobile.get(late).Object, "status", "leaks"); !strings.Contains(fmt.Sprint(leaks), "Removed") {
				return fmt.Errorf("it says %v", leaks)
			}
			return nil
		})
		if now := string(mobile.granted(late, "bronze", "ACTIVE")["token"]); now == leaked || w.gw.LetThrough("music.v1", leaked) {
			w.t.Error("the leaked token is published, or passes")
		}
		mobile.edit(late, `{"spec":{"suspended":true}}`)
		mobile.granted(late, "bronze", "INACTIVE")
		mobile.delete(late)
		mobile.gone(late)
	})

	w.then("BadInput", func(w *world) {
		shop := w.as("shop")
		refused := func(ask *unstructured.Unstructured, reason, message string) {
			w.t.Helper()
			shop.shows(ask, "reason", reason)
			shop.says(ask, xpv2.TypeReady, "Unready resources: "+reason)
			if got, _, _ := unstructured.NestedString(w.get(ask).Object, "status", "message"); !strings.Contains(got, message) {
				w.t.Errorf("%s: want %q in %q", ask.GetName(), message, got)
			}
		}
		asks := []*unstructured.Unstructured{
			w.variant(jukebox, "product", "productRef: {namespace: platform, name: films}"),
			w.variant(jukebox, "api", "api: v9"),
			w.variant(jukebox, "plan", "plan: platinum"),
		}
		shop.apply(asks...)
		refused(asks[0], "ProductMissing", `there is no APIProduct "films" in namespace "platform" that namespace "shop" may use`)
		refused(asks[1], "ApiUnknown", "name one of these in spec.api: v1")
		refused(asks[2], "PlanUnknown", "choose one of these in spec.plan: bronze, gold")
		if trace := shop.runTool("crossplane-cli", "resource", "trace", "--namespace=shop", "apiaccess.access.apiplatform.crossplane.io/plan"); !strings.Contains(trace, "PlanUnknown") {
			w.t.Errorf("the trace does not show the cause:\n%s", trace)
		}

		if os.Getenv(realGateway) == "" {
			// Only an in-place gateway takes a requested ID.
			theirs := w.granted(player, "gold", "ACTIVE")
			shop.edit(asks[1], fmt.Sprintf(`{"spec":{"api":"v1","externalRefId":%q}}`, theirs["subscriptionId"]))
			refused(asks[1], "AdoptionRefused", "choose another spec.externalRefId")
			if !w.gw.HoldsToken(string(theirs["subscriptionId"]), string(theirs["token"])) {
				w.t.Error("a team has changed another team's subscription")
			}

			back := w.gw.Inject(emulator.Always(emulator.Match{}, emulator.Cut()))
			defer back()
			shop.edit(asks[0], `{"spec":{"productRef":{"name":"music"}}}`)
			refused(asks[0], "GatewayUnavailable", "the platform team has to look at")
			back()
		}

		w.edit(config, `{"spec":{"allowedNamespaces":{"matchLabels":{"kubernetes.io/metadata.name":"platform"}}}}`)
		shop.edit(asks[2], `{"spec":{"plan":"bronze"}}`)
		shop.says(asks[2], "Applied", `namespace "shop" may not use it`)
		w.edit(config, `{"spec":{"allowedNamespaces":null}}`)
		shop.granted(asks[2], "bronze", "ACTIVE")
	})

	w.then("LeaveUnapprovedPlan", func(w *world) {
		token = leaversToken
		keepsToken(w, w.as("shop").granted(leaver, "bronze", "ACTIVE"))
	})

	w.then("Protected", func(w *world) {
		w.edit(product, `{"spec":{"plans":[{"name":"bronze","forProvider":{"throttleLimitCount":100,"throttleLimitUnit":"Hour"}}]}}`)
		w.tells(product, "Withdrawn", "InUse", `plan "gold" is kept: 2 accesses use it`)
		w.granted(player, "gold", "ACTIVE")
		w.play("docs/self-service.md#change-a-product")
	})

	w.then("LaggingWatch", func(w *world) {
		manifest, err := product.MarshalJSON()
		if err != nil {
			w.t.Fatal(err)
		}
		second := w.object(strings.NewReplacer("music", "radio", "Music", "Radio").Replace(string(manifest)))
		asks := []*unstructured.Unstructured{second, w.variant(jukebox, "lagging", ""), w.variant(player, "lagging", "plan: bronze")}
		w.withLaggingWatches(func() {
			w.apply(asks...)
			w.settle(asks...)
		})
		w.eventually("the second product is deleted", func() error { return w.kube.Delete(w.t.Context(), second.DeepCopy()) })
	})

	w.then("DeleteNamespaces", func(w *world) {
		unready := w.variant(jukebox, "unready", "plan: platinum")
		w.as("shop").apply(unready)
		w.says(unready, ready, "PlanUnknown")
		w.delete(namespace("shop"), namespace("mobile"))
		gw := w.management()
		w.eventually("their subscriptions are deleted", func() error {
			left, err := gw.ListSubscriptions(w.t.Context(), gateway.SubscriptionFilter{APIID: "music.v1"})
			if len(left) > 0 {
				return fmt.Errorf("%d are left", len(left))
			}
			return err
		})
	})
}

// teamsAreGone ends the story. It comes later, because Crossplane takes 30 seconds to notice that
// a request's Usage is no longer needed.
func teamsAreGone(w *world) {
	product, setup := w.example("access/teams/2-product.yaml")[0], w.example("access/teams/1-namespaces.yaml")
	w.eventually("the product may be deleted", func() error { return client.IgnoreNotFound(w.kube.Delete(w.t.Context(), product.DeepCopy())) })
	w.gone(product)
	gw := w.management()
	w.eventually("the gateway has deleted its API and plans", func() error {
		plans, err := gw.ListSubscriptionPlans(w.t.Context())
		if slices.ContainsFunc(plans, func(p gateway.SubscriptionPlan) bool { return strings.HasPrefix(p.PlanName, "music.") }) {
			return errors.New("a plan is left")
		}
		if _, listed := gw.ListSubscriptions(w.t.Context(), gateway.SubscriptionFilter{APIID: "music.v1"}); !gateway.IsAPIMissing(listed) {
			return errors.Join(errors.New("the API is left"), listed)
		}
		return err
	})
	w.gone(setup[1], setup[2])
	w.delete(setup...)
}
