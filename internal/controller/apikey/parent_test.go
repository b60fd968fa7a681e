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

package apikey_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// contract: Y7
func TestParentReference(t *testing.T) {
	for name, p := range map[string]v1alpha1.APIKeyParent{
		"Name":     {Kind: v1alpha1.RestApiKind, IDRef: &v1alpha1.Reference{Name: "api"}},
		"Selector": {Kind: v1alpha1.RestApiKind, IDSelector: &v1alpha1.Selector{MatchLabels: map[string]string{"a": "b"}}},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(func(k key) { k.Spec.ForProvider.Parent = p })
			w := start(t, k)
			w.refused(k, 0, v1alpha1.ReasonParentMissing, "spec.forProvider.parent.id")
			api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "api", Labels: map[string]string{"a": "b"}}}
			w.Add(api)
			w.refused(k, 0, v1alpha1.ReasonParentMissing, "to be deployed")
			deploy := func(endpoint string) {
				api.Status.AtProvider = v1alpha1.RestApiObservation{ID: "books", Endpoint: endpoint}
				framework.Must(w.t, w.Kube.Status().Update(t.Context(), api))
			}
			deploy("https://elsewhere.example.org")
			w.refused(k, 0, v1alpha1.ReasonParentMissing, "the same endpoint")
			deploy(w.Gateway.Endpoint())

			note := func(writes int) string {
				w.ready(k, writes)
				return w.Get(k).GetCondition(v1alpha1.TypeApplied).Message
			}
			if got := note(1); !strings.Contains(got, "api-key-auth") {
				t.Errorf("the note is %q", got)
			}
			api.Spec.ForProvider.Operations = []v1alpha1.Operation{{Policies: []v1alpha1.Policy{{Name: "api-key-auth"}}}}
			framework.Must(w.t, w.Kube.Update(t.Context(), api))
			if got := note(0); got != "" {
				t.Errorf("the note is %q", got)
			}

			// Without its parent's resource, a key can still be rotated and deleted.
			framework.Must(w.t, w.Kube.Delete(t.Context(), api))
			w.Edit(k, rotate("1"))
			w.refused(k, 1, v1alpha1.ReasonParentMissing, "spec.forProvider.parent.id")
			w.holder(w.published())
			value := w.published()
			w.DeleteAndWait(k)
			w.wantCalls(false, value)
		})
	}
}

// contract: Y8
func TestOneListForEachParent(t *testing.T) {
	w := startWith(t, scenario.Options{DriftInterval: time.Minute, Unrecorded: true})
	addAPI(t, w.Gateway.Gateway, "films")
	var keys []key
	for i := range 6 {
		k := newKey(called(fmt.Sprint("key", i)), parent(v1alpha1.RestApiKind, []string{"books", "films"}[i%2]))
		w.Add(k)
		w.ready(k, 1)
		keys = append(keys, k)
	}
	w.Advance(2 * time.Minute)
	w.Gateway.ResetJournal()
	for _, k := range keys {
		w.ReconcileTimes(2, k)
	}
	if all, lists := w.Gateway.Count(emulator.Match{}), w.Gateway.Count(emulator.Match{Kind: emulator.APIKeys, Lists: true}); all != 2 || lists != 2 {
		t.Errorf("%d requests, of which %d list keys; want two lists", all, lists)
	}
}

// contract: Y7
func TestSecretIsEnoughForCall(t *testing.T) {
	const router = "https://api.example.org"
	k := newKey()
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) {
		c.Spec.Gateway = &configv1alpha1.GatewaySettings{InvocationURL: router}
	})
	w.ready(k, 1)
	data := w.secret("shop").Data
	path, ok := strings.CutPrefix(string(data["apiUrl"]), router)
	call := emulator.Call{Path: path + "/", Header: http.Header{string(data["header"]): {string(data["apiKey"])}}}
	if got := w.Gateway.Call(call).Status; !ok || got != http.StatusOK {
		t.Errorf("a call to %s with the header %s gets %d", data["apiUrl"], data["header"], got)
	}
}

// With cached reads, the keys of a parent follow each applied edit at once, for one read between them.
//
// contract: Y7
func TestSecretFollowsTheGateway(t *testing.T) {
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "films"}}
	api.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
	api.Spec.ForProvider = v1alpha1.RestApiParameters{DisplayName: "Films", Version: "v1.0", Operations: []v1alpha1.Operation{{Method: new(v1alpha1.HTTPMethod(http.MethodGet)), Path: new("/")}}}
	api.Spec.ForProvider.Upstream.Main.URL = new("http://backend.example.com")
	byID := newKey(called("by-id"), own, parent(v1alpha1.RestApiKind, api.Name))
	byRef := newKey(func(k key) {
		k.Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: v1alpha1.RestApiKind, IDRef: &v1alpha1.Reference{Name: api.Name}}
	})
	w := startWith(t, scenario.Options{DriftInterval: time.Minute, Unrecorded: true, Beside: []scenario.Controller{scenario.ControllerOf(restapi.Kind)}}, api, byID, byRef)
	w.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) {
		c.Spec.Gateway = &configv1alpha1.GatewaySettings{InvocationURL: life.Router}
	})
	commit := func(name string, more ...v1alpha1.Policy) {
		w.Advance(time.Second)
		framework.Must(w.t, w.Kube.Get(t.Context(), client.ObjectKeyFromObject(api), api))
		api.Generation++
		api.Spec.ForProvider.Context, api.Spec.ForProvider.Policies = "/"+name+"/$version", append(more, life.Keys.Policy(name))
		framework.Must(w.t, w.Kube.Update(t.Context(), api))
		w.Beside[v1alpha1.RestApiKind](client.ObjectKeyFromObject(api))
	}
	readsOfAPI := emulator.Match{Method: http.MethodGet, Kind: emulator.RestAPIs}
	want := func(header string) (reads int) {
		t.Helper()
		w.Gateway.ResetJournal()
		for _, k := range []key{byID, byRef} {
			w.Advance(time.Second)
			w.ReconcileTimes(2, k)
			s := w.secret(k.Name)
			if got := w.Gateway.Call(life.CallWith(life.Keys, s, "/")).Status; got != http.StatusOK || string(s.Data["header"]) != header {
				t.Fatalf("%s: a call to %s with the header %s gets %d; want the header %s", k.Name, s.Data["apiUrl"], s.Data["header"], got, header)
			}
		}
		return w.Gateway.Count(readsOfAPI)
	}
	commit("old")
	want("old")
	commit("new", life.AwaitSecret("backend"))
	if reads := want("old"); reads != 0 {
		t.Errorf("an unapplied edit costs the keys %d reads", reads)
	}
	// The published value still works, so its consumers need the new URL too.
	w.setOwn("too short")
	commit("new")
	if reads := want("new"); reads != 1 {
		t.Errorf("an applied edit costs the keys %d reads", reads)
	}

	commit("newer", life.AwaitSecret("backend"))
	w.Restart()
	w.Gateway.Inject(emulator.While(func() bool { return true }, readsOfAPI, emulator.Status(http.StatusInternalServerError, "internal server error")))
	want("new")
}

// contract: Y7
func TestNotReadyWithoutURL(t *testing.T) {
	k := newKey()
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) {
		c.Spec.Gateway = &configv1alpha1.GatewaySettings{InvocationURL: life.Router}
	})
	mend := w.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodGet, Kind: emulator.RestAPIs}, emulator.Status(http.StatusInternalServerError, "oops")))
	w.ReconcileTimes(2, k)
	if ready := w.Get(k).GetCondition(xpv2.TypeReady); ready.Reason == xpv2.ReasonAvailable {
		t.Fatalf("the key is Ready without its URL: %+v", ready)
	}
	mend()
	w.Advance(time.Minute)
	w.ReconcileTimes(2, k)
	data := w.secret(k.Name).Data
	if w.wantCalls(true, string(data["apiKey"])); len(data["apiUrl"]) == 0 {
		t.Error("the Secret has no URL")
	}
	w.wantKeys(1)
}
