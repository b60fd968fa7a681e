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

package gateway

import (
	"net/http"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// TestMCP plays the stories of tokens with an MCP proxy in place of the REST API.
//
// contract: S55
func TestMCP(t *testing.T) {
	o := optionsFromEnvironment(t)
	o.Version, o.Generation = emulator.Version200Alpha, emulator.InPlace
	w := emptyWorld(t, o)
	if status, _ := w.send(http.MethodGet, "/ready", nil); status != http.StatusOK {
		t.Skip("the gateway takes no subscriptions to MCP proxies")
	}
	w.sellsMCP = true
	w.configure(w.Gateway.URL)
	// The provider finds a proxy whose handle a REST API has only if there is no other, so this story comes first.
	w.playSideBySide(map[string]func(*world){"RestApiTakesTheHandle": (*world).addRestAPIWithHandleOfMCP})
	stories := map[string]func(*world){
		"BeforeItsRestApi":         (*world).subscribeBeforeRestAPI,
		"SoldByPlan":               (*world).sellMCPByPlan,
		"DeletedAPIIsKept":         func(w *world) { w.keepDeletedAPI(gateway.KindMCP, life.Subscriptions) },
		"DeletedAPIKeepsImport":    (*world).deleteAPIOfImport,
		"ImportWithOtherToken":     (*world).replaceImportWithOtherToken,
		"RevokedBesideOtherAPI":    (*world).replaceRevokedByOtherAPI,
		"RevokedAndRenamed":        (*world).renameRevoked,
		"RotatedOnRequest":         (*world).rotateOnRequest,
		"RotatedOwnToken":          (*world).rotateOwnToken,
		"RevokedBesideUnowned":     (*world).revokeBesideUnowned,
		"RevokedBesidePendingPlan": func(w *world) { w.withdrawBesidePendingPlan(false) },
		"LeakBesidePendingPlan":    func(w *world) { w.withdrawBesidePendingPlan(true) },
	}
	for name, story := range map[string]func(*world, life.Kind){
		"SelectorAfterRemoval":        (*world).removeSelectedAPI,
		"SelectorAfterSwap":           (*world).swapSelectedAPI,
		"SelectorAfterRename":         (*world).renameSelectedAPI,
		"DeletedAPIEndsOnRequest":     (*world).deleteCredentials,
		"DeletedAPIGoesAtOnce":        (*world).deleteAPIWithoutLoss,
		"RenamedWithSameDisplayName":  (*world).renameWithSameDisplayName,
		"RenamedWithOtherDisplayName": (*world).renameWithOtherDisplayName,
		"MergedAPIIsReverted":         (*world).revertMerge,
		"RenamedImport":               (*world).renameImport,
		"RenamedGenerated":            (*world).renameGenerated,
		"RenamedSecret":               (*world).renameSecret,
		"RenamedWithAPI":              (*world).renameWithAPI,
		"RenamedWithTypo":             (*world).correctMistypedAPI,
		"MovedToOtherNamespace":       (*world).moveToOtherNamespace,
		"RevertedInOverlap":           (*world).revertInOverlap,
		"RotatedTwice":                (*world).requestTwice,
		"LostSecretKeepsTheOverlap":   (*world).emptyConnectionSecret,
	} {
		stories[name] = func(w *world) { story(w, life.Subscriptions) }
	}
	w.playSideBySide(stories)
}

func (p *parent) mcp() v1alpha1.McpParameters {
	spec := v1alpha1.McpParameters{Policies: p.policies()}
	spec.DisplayName, spec.Version, spec.Context, spec.Upstream.URL = p.Handle, "v1.0", new(p.invocation().Path), new(backend())
	return spec
}

func (w *world) createMCPByHand(p *parent) {
	body, err := translate.MCP(p.Handle, p.mcp(), "")
	framework.Must(w.t, err)
	_, err = w.client.MCPs().Create(w.ctx, body)
	framework.Must(w.t, err)
}

// namesakeOf returns a REST API with the handle of an MCP proxy, at another context.
func (w *world) namesakeOf(proxy *parent) *parent {
	api := &parent{APIKeyParent: gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: proxy.Handle}, asksFor: life.Subscriptions, routes: 1, former: proxy.Handle + "-rest"}
	w.created = append(w.created, api.APIKeyParent)
	return api
}

func (w *world) awaitAPIMissing(c *consumer) {
	o := c.manifest()
	w.awaitResource(o, "waiting for its API", func() bool { return o.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonAPIMissing })
}

func (w *world) subscribeBeforeRestAPI() {
	proxy := w.addAPIByHand(life.Subscriptions)
	api := w.namesakeOf(proxy)
	c := w.newOwn(api)
	framework.Create(w.t, w.kube, c.manifest())
	w.awaitAPIMissing(c)
	w.wantStatus("the token for the REST API", proxy, c.own, http.StatusForbidden)

	w.apply(api.manifest())
	w.awaitStatus(api, c.own, http.StatusOK)

	// The subscription goes with its API, and must not be created again on the proxy.
	framework.Delete(w.t, w.kube, api.manifest())
	w.awaitGone(api.manifest())
	w.awaitAPIMissing(c)
	w.wantStatus("the token for the deleted REST API", proxy, c.own, http.StatusForbidden)
}

func (w *world) addRestAPIWithHandleOfMCP() {
	proxy := w.addAPI(gateway.KindMCP, life.Subscriptions)
	byHand, _ := w.addByHand(proxy, "by-hand", "")
	api := w.namesakeOf(proxy)
	w.apply(api.manifest())
	ofAPI, ofProxy := w.admit(w.newPlain(api)), w.admit(w.newPlain(proxy))
	w.wantStatus("the token for the REST API", proxy, ofAPI, http.StatusForbidden)
	w.wantStatus("the token for the proxy", api, ofProxy, http.StatusForbidden)

	w.softDelete(proxy, byHand)
	w.apply(proxy.manifest())
	w.wantStatus("the token that was made by hand", proxy, byHand, http.StatusOK)
}

func (w *world) sellMCPByPlan() {
	offered := w.addPlan(w.newName(w.prefix), "").Spec.ForProvider.PlanName
	other := w.addPlan(w.newName(w.prefix), "").Spec.ForProvider.PlanName
	p := w.newParent(gateway.KindMCP, life.Subscriptions, 1)
	proxy, _ := p.manifest().(*v1alpha1.Mcp)
	proxy.Spec.ForProvider.SubscriptionPlans, w.created = []v1alpha1.PlanName{v1alpha1.PlanName(offered)}, append(w.created, p.APIKeyParent)
	w.apply(proxy)

	paying, refused := w.newPlain(p), w.newOwn(p)
	paying.spec.Plan, paying.adjust, refused.spec.Plan = &offered, byReference, &other
	w.admit(paying)
	o := refused.manifest()
	framework.Create(w.t, w.kube, o)
	w.awaitResource(o, "refused for its plan", func() bool { return o.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonPlanMissing })
	w.wantStatus("the token on a plan that the proxy does not offer", p, refused.own, http.StatusForbidden)
}
