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
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// Every set of management policies that the API server admits takes effect, and none blocks a
// deletion.
//
// contract: S34
func TestUnusualManagementPolicies(t *testing.T) {
	t.Parallel()
	const observe, update, remove = xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete
	for name, policies := range map[string]xpv2.ManagementPolicies{
		"ObserveUpdateDelete": {observe, update, remove},
		"WithLateInitialize":  {observe, update, remove, xpv2.ManagementActionLateInitialize},
		"WithoutObserve":      {update, remove},
		"AllAndMore":          {xpv2.ManagementActionAll, observe},
	} {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.InPlace, func(t *testing.T, w *world) {
				a, p := w.api("books"), w.plan("gold", "Gold")
				w.createReady(a, p)
				s := w.subscribed("one")
				framework.Edit(w.t, w.kube, a, func(a *gatewayv1alpha1.RestApi) {
					a.Spec.ManagementPolicies, a.Spec.ForProvider.Version = policies, "v2.0"
				})
				framework.Edit(w.t, w.kube, p, func(p *gatewayv1alpha1.SubscriptionPlan) {
					p.Spec.ManagementPolicies, p.Spec.ForProvider.BillingPlan = policies, ptr("FREE")
				})
				framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
					s.Spec.ManagementPolicies, s.Spec.ForProvider.Status = policies, ptr(gatewayv1alpha1.SubscriptionRevoked)
				})
				w.ready(a, p, s)
				if api, _ := w.gw.API("books"); api.Version != "v2.0" || w.gw.Plans()[0].BillingPlan != "FREE" || w.only().Status != "REVOKED" {
					t.Errorf("at the gateway: %s, %+v, %+v", api.Version, w.gw.Plans(), w.only())
				}

				framework.Delete(w.t, w.kube, a, p, s)
				framework.Gone(w.t, w.kube, patience, a, p, s)
				if _, there := w.gw.API("books"); there || len(w.gw.Plans())+len(w.gw.Subscriptions()) > 0 {
					t.Errorf("left behind: %+v, %+v, %+v", w.gw.APIs(), w.gw.Plans(), w.gw.Subscriptions())
				}
			})
		})
	}
}

// _gateway_default_ means the default hosts after a create and after an update, although the
// gateway would store it as a host name.
//
// contract: R4
func TestDefaultVirtualHosts(t *testing.T) {
	t.Parallel()
	const fallback = "_gateway_default_"
	for name, vhosts := range map[string]gatewayv1alpha1.VirtualHosts{
		"Both":          {Main: fallback, Sandbox: ptr(fallback)},
		"MainAlone":     {Main: fallback},
		"MainBeside":    {Main: fallback, Sandbox: ptr("test.example.org")},
		"SandboxBeside": {Main: "api.example.org", Sandbox: ptr(fallback)},
	} {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.Legacy, func(t *testing.T, w *world) {
				a := w.api("shop")
				a.Spec.ForProvider.Vhosts = &vhosts
				w.createReady(a)
				w.polled("shop", 3)
				framework.Edit(w.t, w.kube, a, func(a *gatewayv1alpha1.RestApi) { a.Spec.ForProvider.Context = "/store" })
				w.ready(a)
				w.polled("shop", 3)
				api, _ := w.gw.API("shop")
				if n := w.writes(); n != 2 || strings.Contains(fmt.Sprint(api.Document), fallback) {
					t.Errorf("%d writes; at the gateway: %v", n, api.Document)
				}
			})
		})
	}
}

// An API that the gateway would store but not serve is not sent, and its conditions say why.
//
// contract: R5
func TestAcceptedAndNotServed(t *testing.T) {
	t.Parallel()
	mixSchemes := func(p *gatewayv1alpha1.RestApiParameters) {
		p.UpstreamDefinitions = []gatewayv1alpha1.UpstreamDefinition{{
			Name: "pool", Upstreams: []gatewayv1alpha1.UpstreamTarget{{URL: "http://a.example.org"}, {URL: "HTTPS://b.example.org"}},
		}}
	}
	t.Run("Gateway110", func(t *testing.T) {
		t.Parallel()
		w := newWorld(t, emulator.Options{Version: emulator.Version110})
		a := w.api("shop")
		mixSchemes(&a.Spec.ForProvider)
		w.createReady(a)

		// It would take a list of hosts for one host name.
		framework.Edit(w.t, w.kube, a, func(a *gatewayv1alpha1.RestApi) {
			a.Spec.ForProvider.Vhosts = &gatewayv1alpha1.VirtualHosts{Main: "a.example.org;b.example.org"}
		})
		w.says(a, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse, "spec.forProvider.vhosts.main", "name one host")
	})
	for name, tc := range map[string]struct {
		change func(*gatewayv1alpha1.RestApiParameters)
		says   []string
	}{
		"MixedSchemes": {change: mixSchemes, says: []string{`"pool"`, "http and https"}},
		"SandboxHostIsTheDefaultMainHost": {
			change: func(p *gatewayv1alpha1.RestApiParameters) {
				p.Upstream.Sandbox = &gatewayv1alpha1.Upstream{URL: ptr("http://test.example.org")}
				p.Vhosts = &gatewayv1alpha1.VirtualHosts{Main: "_gateway_default_", Sandbox: ptr("*")}
			},
			says: []string{"vhosts.sandbox", `"*"`},
		},
		"SandboxHostIsAMainHost": {
			change: func(p *gatewayv1alpha1.RestApiParameters) {
				p.Upstream.Sandbox = &gatewayv1alpha1.Upstream{URL: ptr("http://test.example.org")}
				p.Vhosts = &gatewayv1alpha1.VirtualHosts{Main: "a.example.org; b.example.org", Sandbox: ptr("b.example.org")}
			},
			says: []string{"vhosts.sandbox", `"b.example.org"`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.Legacy, func(t *testing.T, w *world) {
				fresh, edited := w.api("fresh"), w.api("edited")
				w.createReady(edited)
				tc.change(&fresh.Spec.ForProvider)
				framework.Create(w.t, w.kube, fresh)
				framework.Edit(w.t, w.kube, edited, func(a *gatewayv1alpha1.RestApi) { tc.change(&a.Spec.ForProvider) })
				for _, a := range []*gatewayv1alpha1.RestApi{fresh, edited} {
					w.refused(a, gatewayv1alpha1.ReasonRefused)
					w.says(a, xpv2.TypeReady, corev1.ConditionFalse, tc.says...)
				}
				if n := w.writes(); n != 1 {
					t.Errorf("%d writes", n)
				}

				// Taking an API off the router always gets through.
				framework.Edit(w.t, w.kube, edited, func(a *gatewayv1alpha1.RestApi) {
					a.Spec.ForProvider.DeploymentState = ptr(gatewayv1alpha1.DeploymentStateUndeployed)
				})
				w.ready(edited)
				if api, _ := w.gw.API("edited"); api.Deployed {
					t.Error("it is still deployed")
				}
			})
		})
	}
}
