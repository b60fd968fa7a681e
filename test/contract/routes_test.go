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

package contract

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// routes waits until a path has an API's backend and policies.
func (w *world) routes(path string, api *gatewayv1alpha1.RestApi) {
	w.t.Helper()
	framework.Eventually(w.t, patience, path+" leads to "+api.Name, func() error {
		if a := w.gw.Call(emulator.Call{Path: path}); a.Handle != api.Name || a.ChainHandle != api.Name {
			return fmt.Errorf("got %+v", a)
		}
		return nil
	})
	w.ready(api)
}

// Edits that depend on each other need no poll, in whichever order they arrive.
//
// contract: O2, O3
func TestRoutesChangeHands(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		w.reconfigure(func(o *manager.Options) { o.Poll = time.Hour })
		at := func(context string) func(*gatewayv1alpha1.RestApi) {
			return func(api *gatewayv1alpha1.RestApi) { api.Spec.ForProvider.Context = context }
		}
		a, b := w.api("a"), w.api("b")
		framework.Create(w.t, w.kube, a, b)
		w.ready(a, b)

		framework.Edit(w.t, w.kube, a, at("/b"))
		framework.Edit(w.t, w.kube, b, at("/a"))
		w.routes("/b/", a)
		w.routes("/a/", b)

		// Of several new APIs with one route, one is created.
		rivals := []*gatewayv1alpha1.RestApi{w.api("r0"), w.api("r1"), w.api("r2")}
		for _, api := range rivals {
			at("/a")(api)
			framework.Create(w.t, w.kube, api)
		}
		for _, api := range rivals {
			w.refused(api, gatewayv1alpha1.ReasonRouteConflict)
		}
		framework.Edit(w.t, w.kube, b, func(api *gatewayv1alpha1.RestApi) {
			api.Spec.ForProvider.DeploymentState = ptr(gatewayv1alpha1.DeploymentStateUndeployed)
		})
		for len(rivals) > 0 {
			winner := -1
			framework.Eventually(w.t, patience, "a waiting API has the route", func() error {
				handle := w.gw.Call(emulator.Call{Path: "/a/"}).Handle
				if winner = slices.IndexFunc(rivals, func(api *gatewayv1alpha1.RestApi) bool { return api.Name == handle }); winner < 0 {
					return fmt.Errorf("%q has it", handle)
				}
				return nil
			})
			w.routes("/a/", rivals[winner])
			if n := len(w.gw.APIs()); n != 3 {
				t.Fatalf("the gateway has %d APIs, want a, b and one more", n)
			}
			framework.Delete(w.t, w.kube, rivals[winner])
			framework.Gone(w.t, w.kube, patience, rivals[winner])
			rivals = slices.Delete(rivals, winner, winner+1)
		}
	})
}

// contract: O4
func TestOverlapByAnotherClient(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		api := w.api("pay")
		api.Spec.ForProvider.Operations[0].Path = ptr("/mcp")
		framework.Create(w.t, w.kube, api)
		w.ready(api)
		if code, answer := w.gw.Do(http.MethodPost, "/mcp-proxies", map[string]any{
			"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "Mcp", "metadata": map[string]any{"name": "tools"},
			"spec": map[string]any{"displayName": "Tools", "version": "v1.0", "context": "/pay", "upstream": map[string]any{"url": "http://tools.example.org"}},
		}); code != http.StatusCreated {
			t.Fatal(code, answer)
		}
		w.refused(api, gatewayv1alpha1.ReasonRouteConflict)
		w.gw.Do(http.MethodDelete, "/mcp-proxies/tools", nil)
		w.routes("/pay/mcp", api)
	})
}
