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
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
)

// shows waits until a field of an object's status has a value.
func (w *world) shows(o *unstructured.Unstructured, field, want string) {
	w.t.Helper()
	w.eventually(fmt.Sprintf("status.%s of %s is %q", field, o.GetName(), want), func() error {
		if got, _, _ := unstructured.NestedString(w.get(o).Object, "status", field); got != want {
			return fmt.Errorf("it is %q", got)
		}
		return nil
	})
}

// On a legacy gateway, accesses change plan and token if their product allows replacement. What the
// gateway cannot change, products and accesses report and do not show as done.
//
// contract: R6
func TestSelfServiceOnLegacyGateway(t *testing.T) {
	ownCluster.join(t)
	box, err := sandbox.Start(t.Context(), sandbox.Options{
		Generation: emulator.Legacy, Packages: shared.packages, LogDir: t.TempDir(),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(box.Stop)
	kube, err := client.New(box.ControlPlane.RESTConfig(), client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	w := &world{t: t, core: box.Crossplane, kube: kube, gw: box.Emulator, kubeconfig: box.ControlPlane.Kubeconfig()}

	// The longest names, with a dot where Crossplane cuts them for the names that it generates.
	long := func(c string) string { return strings.Repeat(c, 49) + "." + strings.Repeat(c, 13) }
	product := w.example("access/product.yaml")[0]
	product.SetName(long("p"))
	accessTo := func(example, name string) *unstructured.Unstructured {
		o := w.example(example)[0]
		o.SetName(name)
		if err := errors.Join(
			unstructured.SetNestedField(o.Object, product.GetName(), "spec", "productRef", "name"),
			unstructured.SetNestedField(o.Object, "bronze", "spec", "plan"),
		); err != nil {
			t.Fatal(err)
		}
		return o
	}
	asks := []*unstructured.Unstructured{accessTo("access/access.yaml", long("a")), accessTo("access/claim.yaml", long("c"))}

	w.then("LongNames", func(w *world) {
		w.apply(slices.Concat(w.example("quickstart/1-gateway.yaml"), []*unstructured.Unstructured{product})...)
		w.edit(w.example("quickstart/1-gateway.yaml")[1], `{"spec":{"gateway":{"eventPollInterval":"100ms","invocationURL":"`+calledAt+`"}}}`)
		w.has(ready, product)
		w.apply(asks...)
		w.has(ready, asks...)
	})

	w.then("PlanInForce", func(w *world) {
		for _, ask := range asks {
			w.edit(ask, `{"spec":{"plan":"gold"}}`)
		}
		for _, ask := range asks {
			w.tells(ask, "Applied", "LegacyGateway", "has to set spec.replacementPolicy to AllowDowntime")
			w.shows(ask, "plan", "bronze")
		}
	})

	// New accesses, because Crossplane throttles an access after about fifty events.
	rotating, expired := accessTo("access/access.yaml", "rotating"), accessTo("access/claim.yaml", "expired")
	expired.Object["spec"].(map[string]any)["expiresAt"] = "2020-01-01T02:00:00+02:00"

	w.then("PlanReplaced", func(w *world) {
		before := w.gives(asks[0].GetName(), "gives access", w.letThrough)
		w.edit(product, `{"spec":{"replacementPolicy":"AllowDowntime","rotation":{"every":"720h","overlap":"1h"}}}`)
		w.apply(rotating, expired)
		for _, ask := range asks {
			w.shows(ask, "plan", "gold")
		}
		w.has(ready, asks...)
		after := w.gives(asks[0].GetName(), "gives access", w.letThrough)
		if after.token != before.token || w.planOf(after.sub) != product.GetName()+".gold" {
			w.t.Errorf("want the same token under plan gold, got plan %s", w.planOf(after.sub))
		}
	})

	w.then("Overlap", func(w *world) {
		ask := rotating
		w.has(ready, ask)
		before := w.gives(ask.GetName(), "gives access", w.letThrough)
		w.edit(ask, `{"metadata":{"annotations":{"gateway.apiplatform.crossplane.io/rotate-token":"once"}}}`)
		w.gives(ask.GetName(), "has another token, and both work", func(a *access) error {
			if a.token == before.token {
				return errors.New("it has the same")
			}
			return errors.Join(w.letThrough(a), w.letThrough(before))
		})
		w.eventually("the status has the times", func() error {
			if status, _, _ := unstructured.NestedMap(w.get(ask).Object, "status"); status["overlapEndsAt"] == nil || status["nextRotationAt"] == nil {
				return fmt.Errorf("it is %v", status)
			}
			return nil
		})
		w.has(ready, ask)
		w.edit(product, `{"spec":{"rotation":{"overlap":"0s"}}}`)
		w.eventually("the old token is refused", func() error {
			if w.letThrough(before) == nil {
				return errors.New("it is let through")
			}
			return nil
		})
	})

	w.then("Expiry", func(w *world) {
		w.shows(expired, "state", "EXPIRED")
		w.tells(expired, "Applied", "Expired", "spec.expiresAt")
		w.edit(expired, `{"spec":{"expiresAt":null}}`)
		w.gives(expired.GetName(), "gives access", w.letThrough)
	})

	w.then("LimitRemoved", func(w *world) {
		w.edit(product, `{"spec":{"plans":[{"name":"bronze"},{"name":"gold"}]}}`)
		w.says(product, "PlansReady", `plan "bronze": LegacyGateway`)
		late := accessTo("access/access.yaml", "late")
		w.apply(late)
		w.has(ready, late)
		w.edit(late, `{"spec":{"suspended":true}}`)
		w.shows(late, "state", "INACTIVE")
		w.delete(late)
		w.eventually("its subscription is deleted", func() error {
			if n := len(w.gw.Subscriptions()); n != len(asks)+2 {
				return fmt.Errorf("there are %d", n)
			}
			return nil
		})
	})
}
