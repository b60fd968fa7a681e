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
	"slices"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// functionName is what Crossplane names the function that the configuration depends on.
const functionName = "crossplane-contrib-function-apiplatform"

// calledAt is where teams call APIs, as the platform team tells it.
const calledAt = "https://api.example.org"

// soon is within what time a team that asked for access must have its Secret.
const soon = 10 * time.Second

// What a team gets: a Secret, and what it leads to at the gateway.
type access struct {
	token string
	sub   emulator.Subscription
}

// access that a Secret gives, once it does.
func (w *world) access(secret string) (*access, error) {
	s := &corev1.Secret{}
	if err := w.kube.Get(w.t.Context(), client.ObjectKey{Namespace: "default", Name: secret}, s); err != nil {
		return nil, err
	}
	token, id := string(s.Data["token"]), string(s.Data["subscriptionId"])
	if token == "" || id == "" || string(s.Data["url"]) != calledAt {
		return nil, errors.New("the Secret lacks token, ID or URL")
	}
	sub, ok := w.gw.Subscription(id)
	if !ok {
		return nil, fmt.Errorf("the gateway has no subscription %q", id)
	}
	return &access{token: token, sub: sub}, nil
}

// gives waits until a Secret gives access as it should.
func (w *world) gives(secret, what string, holds func(*access) error) *access {
	w.t.Helper()
	var got *access
	w.eventually(fmt.Sprintf("Secret %s %s", secret, what), func() (err error) {
		if got, err = w.access(secret); err != nil {
			return err
		}
		return holds(got)
	})
	return got
}

// subscriptionOf an APIAccess is the Subscription behind it.
func (w *world) subscriptionOf(ask *unstructured.Unstructured) *unstructured.Unstructured {
	w.t.Helper()
	s := w.object("apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nkind: Subscription\nmetadata: {namespace: " + ask.GetNamespace() + "}")
	names := w.names(s.GroupVersionKind(), client.InNamespace(ask.GetNamespace()), client.MatchingLabels{"crossplane.io/composite": ask.GetName()})
	if len(names) != 1 {
		w.t.Fatalf("%s has Subscriptions %v", ask.GetName(), names)
	}
	s.SetName(names[0])
	return s
}

// edit an object as a person does.
func (w *world) edit(o *unstructured.Unstructured, patch string) {
	w.t.Helper()
	if err := w.kube.Patch(w.t.Context(), o.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(patch)), testEditor); err != nil {
		w.t.Fatalf("cannot edit %s %s: %v", o.GetKind(), o.GetName(), err)
	}
}

// planOf a subscription, by the name that it has at the gateway.
func (w *world) planOf(s emulator.Subscription) string {
	p, _ := w.gw.Plan(s.SubscriptionPlanID)
	return p.PlanName
}

// let through tells whether the token opens the API.
func (w *world) letThrough(a *access) error {
	if !w.gw.LetThrough(a.sub.APIHandle, a.token) {
		return errors.New("the gateway lets nobody through with its token")
	}
	return nil
}

// Self-service on the real core: one Configuration brings the function and the definitions,
// a platform team offers a product, and teams ask for access, by a composite resource
// or by a claim.
//
// contract: R6
func TestSelfService(t *testing.T) {
	sharedCluster.join(t)
	w := in(t)
	w.apply(w.activation("*"))
	configuration := w.example("cluster/crossplane/configuration.yaml")[0]
	product, xr, claim := w.example("access/product.yaml")[0], w.example("access/access.yaml")[0], w.example("access/claim.yaml")[0]
	asks := map[string]*unstructured.Unstructured{"CompositeResource": xr, "Claim": claim}
	// A team has the rights of the example, and no other ones.
	rights := func(ask *unstructured.Unstructured) []*unstructured.Unstructured {
		objects := w.example("access/role.yaml")
		for _, o := range objects {
			text, err := o.MarshalJSON()
			if err == nil {
				err = o.UnmarshalJSON([]byte(strings.ReplaceAll(string(text), xr.GetName(), ask.GetName())))
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		return objects
	}

	w.then("Install", func(w *world) {
		w.play("docs/install.md#set-the-cluster-id")
		w.play("docs/install.md#install-with-crossplane")
		w.play("docs/self-service.md#install")
		w.connectGateway()
		w.play("docs/self-service.md#prepare-for-teams")
	})

	w.then("Teams", teamsInTheirNamespaces)

	// From here on, product and teams share a namespace.
	w.then("Offer", func(w *world) {
		w.apply(product)
		w.has(ready, product)
		w.shows(product, "summary", "2 of 2 APIs, 2 of 2 plans ready")
		w.marked()
	})

	for name, ask := range asks {
		secret := ask.GetName()
		w.then("Ask/"+name, func(w *world) {
			w.apply(rights(ask)...)
			started := time.Now()
			w.as(secret).create(ask)
			got := w.gives(secret, "gives access", w.letThrough)
			took := time.Since(started)
			w.t.Logf("Secret %s gives access %.1f s after it was asked for", secret, took.Seconds())
			if took > soon {
				w.t.Errorf("it took longer than %s", soon)
			}
			plan, _, _ := unstructured.NestedString(ask.Object, "spec", "plan")
			if want := product.GetName() + "." + plan; w.planOf(got.sub) != want {
				w.t.Errorf("the plan at the gateway: want %s, got %s", want, w.planOf(got.sub))
			}
			w.has(ready, ask)
			w.shows(ask, "plan", plan)
			w.shows(ask, "state", "ACTIVE")
			if url, _, _ := unstructured.NestedString(w.get(ask).Object, "status", "url"); url != calledAt {
				w.t.Errorf("status.url is %q", url)
			}
		})
	}

	w.then("OwnSecretOnly", func(w *world) {
		read := func(team, secret string) error {
			return w.as(team).kube.Get(w.t.Context(), client.ObjectKey{Namespace: "default", Name: secret}, &corev1.Secret{})
		}
		for _, team := range []string{xr.GetName(), claim.GetName()} {
			for _, ask := range asks {
				switch err := read(team, ask.GetName()); {
				case team == ask.GetName() && err != nil:
					w.t.Errorf("%s cannot read its Secret: %v", team, err)
				case team != ask.GetName() && !kerrors.IsForbidden(err):
					w.t.Errorf("%s reads the Secret of %s: %v", team, ask.GetName(), err)
				}
			}
		}
	})

	// Crossplane's circuit breaker drops the events of a busy access for minutes. A suspension
	// must not wait that long, which SuspendedAllTheSame checks.
	busy := xr.DeepCopy()
	busy.SetName("busy")
	w.then("TooMuchAtOnce", func(w *world) {
		w.apply(busy)
		w.has(ready, busy)
		// The breaker opens after about 50 edits. An edit makes the running reconcile fail with a
		// conflict, so Crossplane reports the breaker only up to 30 seconds after the last edit.
		// The next steps use that time.
		for i := range 75 {
			w.edit(busy, fmt.Sprintf(`{"metadata":{"annotations":{"example.org/edit":"%d"}}}`, i))
		}
	})

	for name, ask := range asks {
		secret := ask.GetName()
		var before *access

		w.then("ChangePlan/"+name, func(w *world) {
			before = w.gives(secret, "gives access", w.letThrough)
			was := w.planOf(before.sub)
			to := map[string]string{"books.bronze": "gold", "books.gold": "bronze"}[was]
			w.as(secret).edit(ask, fmt.Sprintf(`{"spec":{"plan":%q}}`, to))
			after := w.gives(secret, "has another plan", func(a *access) error {
				if got := w.planOf(a.sub); got != "books."+to {
					return fmt.Errorf("it has %s", got)
				}
				return w.letThrough(a)
			})
			if after.token != before.token || after.sub.ID != before.sub.ID {
				w.t.Errorf("token or ID are not what they were")
			}
		})

		w.then("Rotate/"+name, func(w *world) {
			w.as(secret).edit(ask, `{"metadata":{"annotations":{"gateway.apiplatform.crossplane.io/rotate-token":"once"}}}`)
			after := w.gives(secret, "has another token", func(a *access) error {
				if a.token == before.token {
					return errors.New("it has the same")
				}
				return w.letThrough(a)
			})
			if after.sub.ID != before.sub.ID || w.gw.LetThrough(after.sub.APIHandle, before.token) {
				w.t.Errorf("the ID is not what it was, or the old token is still let through")
			}
		})

		w.then("Suspend/"+name, func(w *world) {
			w.as(secret).edit(ask, `{"spec":{"suspended":true}}`)
			w.gives(secret, "gives no access", func(a *access) error {
				if w.letThrough(a) == nil {
					return errors.New("its token is let through")
				}
				return nil
			})
			w.edit(ask, `{"spec":{"suspended":false}}`)
			w.gives(secret, "gives access again", w.letThrough)
		})

		// A generated token exists nowhere else, so another one is.
		w.then("DeleteSecret/"+name, func(w *world) {
			before := w.gives(secret, "gives access", w.letThrough)
			s := &corev1.Secret{}
			s.Namespace, s.Name = "default", secret
			if err := w.kube.Delete(w.t.Context(), s); err != nil {
				w.t.Fatal(err)
			}
			after := w.gives(secret, "is written again, with another token", func(a *access) error {
				if a.token == before.token {
					return errors.New("it has the same")
				}
				return w.letThrough(a)
			})
			if after.sub.ID != before.sub.ID || w.gw.LetThrough(after.sub.APIHandle, before.token) {
				w.t.Errorf("the ID is not what it was, or the old token is still let through")
			}
		})
	}

	w.then("SuspendedAllTheSame", func(w *world) {
		w.tells(busy, "Responsive", "WatchCircuitOpen", "")
		// The open breaker admits one event in 30 seconds, which must not be the suspension.
		w.edit(busy, `{"metadata":{"annotations":{"example.org/edit":"last"}}}`)
		version, since := "", time.Now()
		w.eventually("Crossplane no longer writes the access", func() error {
			if is := w.get(busy).GetResourceVersion(); is != version {
				version, since = is, time.Now()
			}
			if time.Since(since) < 2*time.Second {
				return errors.New("it was written just now")
			}
			return nil
		})
		w.edit(busy, `{"spec":{"suspended":true}}`)
		w.gives(busy.GetName(), "gives no access", func(a *access) error {
			if w.letThrough(a) == nil {
				return errors.New("its token is let through")
			}
			return nil
		})
		w.delete(busy)
		w.gone(busy)
	})

	w.then("OwnToken", func(w *world) {
		own := w.example("access/access-own-token.yaml")
		w.apply(own...)
		w.tells(own[1], "Accepted", "OwnTokenDenied", "")
		w.edit(product, `{"spec":{"ownTokens":"Allow"}}`)
		w.has(ready, own[1])
		token, _, _ := unstructured.NestedString(own[0].Object, "stringData", "token")
		given := w.gives("mobile-app-access", "has the token that was brought", func(a *access) error {
			if a.token != token {
				return errors.New("it has another one")
			}
			return w.letThrough(a)
		})
		w.delete(own...)
		w.gone(own...)
		w.eventually("its subscription has followed", func() error {
			if _, there := w.gw.Subscription(given.sub.ID); there {
				return errors.New("the gateway has it")
			}
			return nil
		})
		w.edit(product, `{"spec":{"ownTokens":null}}`)
	})

	w.then("UnknownPlan", func(w *world) {
		wrong := xr.DeepCopy()
		wrong.SetName("wrong")
		if err := unstructured.SetNestedField(wrong.Object, "platinum", "spec", "plan"); err != nil {
			w.t.Fatal(err)
		}
		w.apply(wrong)
		w.says(wrong, "Accepted", "platinum")
		w.delete(wrong)
		w.gone(wrong)
	})

	// Who asks for what another has is told what to do, and takes nothing from that one.
	w.then("SameName", func(w *world) {
		before, held := w.gives(xr.GetName(), "gives access", w.letThrough), len(w.gw.Subscriptions())
		for field, tc := range map[string]struct {
			value   string
			reason  xpv2.ConditionReason
			message string
		}{
			"externalRefId": {value: before.sub.ID, reason: "AdoptionRefused", message: "choose another spec.externalRefId"},
			"secretName":    {value: xr.GetName(), reason: "Refused", message: "secretName"},
		} {
			second := xr.DeepCopy()
			second.SetName("second-" + strings.ToLower(field))
			for f, v := range map[string]string{"application": "second", field: tc.value} {
				if err := unstructured.SetNestedField(second.Object, v, "spec", f); err != nil {
					w.t.Fatal(err)
				}
			}
			w.apply(second)
			w.tells(second, "Applied", tc.reason, tc.message)
			w.delete(second)
			w.gone(second)
		}
		w.eventually("nothing is left of the second ones", func() error {
			if n := len(w.gw.Subscriptions()); n != held {
				return fmt.Errorf("there are %d subscriptions, and were %d", n, held)
			}
			return nil
		})
		after := w.gives(xr.GetName(), "gives access", w.letThrough)
		if diff := cmp.Diff(before, after, cmp.AllowUnexported(access{})); diff != "" {
			w.t.Errorf("the first one has lost something: -before, +after:\n%s", diff)
		}
	})

	// What somebody uses is kept, and both sides are told.
	w.then("WithdrawInUse", func(w *world) {
		// One of its own, to which Crossplane still listens.
		kept := xr.DeepCopy()
		kept.SetName("kept")
		w.apply(kept)
		w.has(ready, kept)
		before := w.gives(kept.GetName(), "gives access", w.letThrough)
		plan := strings.TrimPrefix(w.planOf(before.sub), product.GetName()+".")
		offered, _, err := unstructured.NestedSlice(product.Object, "spec", "plans")
		if err != nil {
			w.t.Fatal(err)
		}
		left, err := json.Marshal(slices.DeleteFunc(offered, func(p any) bool { return p.(map[string]any)["name"] == plan }))
		if err != nil {
			w.t.Fatal(err)
		}
		w.edit(product, fmt.Sprintf(`{"spec":{"plans":%s}}`, left))
		w.tells(kept, "Accepted", "Withdrawn", plan)
		w.says(product, "Withdrawn", plan)
		after := w.gives(kept.GetName(), "gives access", w.letThrough)
		if w.planOf(after.sub) != w.planOf(before.sub) || after.token != before.token {
			w.t.Errorf("plan or token are not what they were")
		}
		w.apply(product)
		w.tells(kept, "Accepted", "Accepted", "")
		w.delete(kept)
		w.gone(kept)
	})

	w.then("RemoveLimit", func(w *world) {
		w.edit(product, `{"spec":{"plans":[{"name":"bronze"},{"name":"gold"}]}}`)
		w.eventually("the gateway has cleared the limits", func() error {
			for _, p := range w.gw.Plans() {
				if strings.HasPrefix(p.PlanName, product.GetName()+".") && p.ThrottleLimitUnit != "" {
					return fmt.Errorf("plan %s has one", p.PlanName)
				}
			}
			return nil
		})
		w.tells(product, "PlansReady", "Ready", "")
	})

	// What is in force stays so while the gateway is down, and what is asked for meanwhile
	// comes once it is back.
	w.then("GatewayDown", func(w *world) {
		// An access of its own: Crossplane no longer listens to what happened a hundred times
		// within seconds, as it did to the others here.
		steady := xr.DeepCopy()
		steady.SetName("steady")
		w.apply(steady)
		w.has(ready, steady)
		before, held := w.gives(steady.GetName(), "gives access", w.letThrough), w.subscriptionOf(steady)
		back := w.gw.Inject(emulator.Always(emulator.Match{}, emulator.Cut()))
		defer back()
		late, ask := w.object(`
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata:
  namespace: default
  name: late
spec:
  apis:
  - name: v1
    forProvider:
      displayName: Late
      version: v1.0
      context: /late
      upstream: {main: {url: "http://late.example.org"}}
      operations: [{method: GET, path: /}]
  plans:
  - name: bronze
    forProvider: {throttleLimitCount: 1, throttleLimitUnit: Hour}
`), xr.DeepCopy()
		ask.SetName("late")
		w.apply(late, ask)
		w.says(late, "ApisReady", "GatewayUnavailable")
		w.says(late, "PlansReady", "GatewayUnavailable")
		w.tells(ask, "Applied", "GatewayUnavailable", "the platform team has to look at")
		w.tells(held, "Applied", "GatewayUnavailable", "")
		w.tells(steady, "Applied", "GatewayUnavailable", "it keeps its last applied state")
		if conditions, err := w.conditions(steady); err != nil || conditions.GetCondition(ready).Status != corev1.ConditionTrue {
			w.t.Errorf("not ready while the gateway is down: %v, %s", err, said(conditions))
		}
		if err := w.letThrough(before); err != nil {
			w.t.Errorf("while the management API is down %v", err)
		}
		back()
		w.has(ready, late, ask)
		w.gives(ask.GetName(), "gives access", w.letThrough)
		w.tells(steady, "Applied", "Applied", "")
		if diff := cmp.Diff(before, w.gives(steady.GetName(), "gives access", w.letThrough), cmp.AllowUnexported(access{})); diff != "" {
			w.t.Errorf("what was in force is not what it was: -before, +after:\n%s", diff)
		}
		for _, o := range []*unstructured.Unstructured{steady, ask, late} {
			w.eventually(o.GetKind()+" "+o.GetName()+" may be deleted", func() error { return client.IgnoreNotFound(w.kube.Delete(w.t.Context(), o.DeepCopy())) })
			w.gone(o)
		}
	})

	w.then("ConfigurationIsProtected", func(w *world) {
		protection := w.example("cluster/crossplane/protect-configuration.yaml")
		w.apply(protection...)
		w.has(ready, protection...)
		err := w.kube.Delete(w.t.Context(), configuration.DeepCopy())
		if err == nil || !strings.Contains(err.Error(), "delete those first") {
			w.t.Fatalf("deleting the Configuration: want it refused, got: %v", err)
		}
		w.delete(protection...)
		w.gone(protection...)
	})

	w.then("Upgrade", func(w *world) {
		w.nothingForbidden(providerName)
		w.upgradeSelfService(product, xr)
	})

	w.then("ProductIsProtected", func(w *world) {
		if err := w.kube.Delete(w.t.Context(), product.DeepCopy()); err == nil || !strings.Contains(err.Error(), "It has APIAccesses") {
			w.t.Fatalf("deleting a product in use: want it refused, got: %v", err)
		}
	})

	w.then("GiveUp", func(w *world) {
		for name, ask := range asks {
			got, err := w.access(ask.GetName())
			if err != nil {
				w.t.Fatalf("%s: %v", name, err)
			}
			w.as(ask.GetName()).delete(ask)
			w.gone(ask)
			w.delete(rights(ask)...)
			w.eventually(name+" leaves no Secret and no subscription", func() error {
				s := &corev1.Secret{}
				if err := w.kube.Get(w.t.Context(), client.ObjectKey{Namespace: "default", Name: ask.GetName()}, s); !kerrors.IsNotFound(err) {
					return fmt.Errorf("the Secret is there, or: %w", err)
				}
				if _, ok := w.gw.Subscription(got.sub.ID); ok {
					return errors.New("the subscription is there")
				}
				return nil
			})
		}
	})

	// Who uses an API from another namespace is not known to its product, but protected all the
	// same.
	elsewhere := w.example("access/crossplane/elsewhere.yaml")
	w.then("Elsewhere", func(w *world) {
		w.apply(w.object("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + elsewhere[0].GetNamespace() + "}"))
		w.apply(elsewhere...)
		w.has(ready, elsewhere...)
		api := w.object("apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nkind: RestApi\nmetadata: {namespace: default, name: books.v1}")
		if err := w.kube.Delete(w.t.Context(), api); err == nil || !strings.Contains(err.Error(), "in-use") {
			w.t.Fatalf("deleting an API that is used elsewhere: want it refused, got: %v", err)
		}
		w.delete(elsewhere...)
		w.gone(elsewhere...)
	})

	w.then("Withdraw", func(w *world) {
		w.eventually("the product may be deleted", func() error { return client.IgnoreNotFound(w.kube.Delete(w.t.Context(), product.DeepCopy())) })
		w.gone(product)
		w.eventually("the gateway has nothing of it", func() error {
			for _, a := range w.gw.APIs() {
				if strings.HasPrefix(a.Handle, product.GetName()+".") {
					return fmt.Errorf("it has API %s", a.Handle)
				}
			}
			for _, p := range w.gw.Plans() {
				if strings.HasPrefix(p.PlanName, product.GetName()+".") {
					return fmt.Errorf("it has plan %s", p.PlanName)
				}
			}
			return nil
		})
	})

	w.then("TeamsAreGone", teamsAreGone)

	w.then("NothingForbidden", func(w *world) {
		w.nothingForbidden(providerName)
		for name, pod := range w.core.Pods() {
			if pod.Restarts != 0 {
				w.t.Errorf("%s was started anew %d times", name, pod.Restarts)
			}
		}
	})

	// What a Configuration depends on, Crossplane installs again as long as that is there.
	// The function shows it: a provider would come back while its CRDs are being deleted.
	w.then("Uninstall", func(w *world) {
		// The page must remove a product that is still in use.
		w.apply(product, xr, claim)
		held := []*access{w.gives(xr.GetName(), "gives access", w.letThrough), w.gives(claim.GetName(), "gives access", w.letThrough)}
		function := w.object("apiVersion: pkg.crossplane.io/v1\nkind: Function\nmetadata: {name: " + functionName + "}")
		was := w.get(function).GetUID()
		w.delete(function)
		w.eventually("it is there again", func() error {
			got := function.DeepCopy()
			if err := w.kube.Get(w.t.Context(), client.ObjectKeyFromObject(got), got); err != nil || got.GetUID() == was {
				return fmt.Errorf("it is the same, or: %w", err)
			}
			return nil
		})
		w.play("docs/self-service.md#uninstall")
		for _, a := range held {
			if w.letThrough(a) == nil {
				w.t.Errorf("the token of application %s still works", a.sub.ApplicationID)
			}
		}
		w.play("docs/uninstall.md#delete-your-resources")
		w.play("docs/uninstall.md#check-the-gateway")
		w.play("docs/uninstall.md#uninstall-with-crossplane")
		w.shell(`kubectl get pkg 2>&1 | grep 'No resources found'; kubectl -n crossplane-system delete secret gateway-admin`)
		w.uninstalled()
	})
}

// testEditor names the tests' edits. Only a named field manager may take its own decisions back.
const testEditor = client.FieldOwner("test-edit")
