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

package diff

import (
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// newKeptAtlas deletes a product that has a plan of its own, and whose API has a customer from before.
func newKeptAtlas(t *testing.T) (w *accessWorld, product string) {
	t.Helper()
	atlas, _ := newAtlas(t)
	w, product = &accessWorld{world: atlas, grantor: grantor{kind: v1alpha1.RestApiKind, name: "maps.v1"}}, productOffering("maps", atlasEntry)
	w.offer(product)
	w.commit(product, "")
	// A new product has no reference to the former product's resources.
	w.dropped[managedName(w.kind, w.resource())] = true
	return w, product
}

// contract: A17, G9, R16
func TestAKeptAPIReportsItsWaitFirst(t *testing.T) {
	t.Parallel()
	const wait = "the API's deletion waits"
	for name, tc := range map[string]struct {
		patch      string
		listFails  bool
		alsoReport string
	}{
		"PlanIsGone":   {patch: `{}`},
		"NoPlan":       {patch: `{spec: {forProvider: {subscriptionPlanRefs: null}}}`},
		"OpensAccess":  {patch: `{spec: {forProvider: {policies: null}}}`, alsoReport: "would let more calls pass"},
		"UnknownUsers": {patch: `{}`, listFails: true, alsoReport: "until the provider can list"},
	} {
		t.Run(name, func(t *testing.T) {
			w, _ := newKeptAtlas(t)
			if w.patch(tc.patch); tc.listFails {
				w.Gateway.Inject(emulator.Always(emulator.Match{Kind: emulator.APIKeys, Lists: true}, emulator.Status(http.StatusInternalServerError, "oops")))
			}
			provider := w.Schedule(scenario.Scheduled(restapi.Kind))
			provider.Run(3 * time.Minute)
			w.wantCondition(v1alpha1.TypeApplied, xpv2.ReasonDeleting, tc.alsoReport)
			finding := w.diagnose()
			if !strings.HasPrefix(finding, "access has not ended: Deleting: "+wait) || strings.Count(finding, wait) != 1 || !strings.Contains(finding, "[Observe]") || strings.Contains(finding, "SubscriptionPlan") {
				t.Errorf("doctor says %q", finding)
			}
			version := w.resource().GetResourceVersion()
			if provider.Run(3 * time.Minute); w.resource().GetResourceVersion() != version {
				t.Errorf("the status changes from poll to poll: %s", w.conditions())
			}
			if w.wantOwner("maps.v1"); provider.PendingWithdrawals() != 1 {
				t.Error("the kept API is no pending withdrawal")
			}
		})
	}
}

// contract: G5, R16
func TestAProductReturnsToItsKeptAPI(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		without, ready string
		want           map[string]Action
	}{
		"Same": {ready: "True", want: map[string]Action{"APIProduct/maps": Create, "SubscriptionPlan/maps.free": Create}},
		"WithoutTheHandle": {
			without: "externalName: atlas, ", ready: "False",
			want: map[string]Action{"APIProduct/maps": Conflict, "RestApi/maps.v1": Conflict, "SubscriptionPlan/maps.free": Create},
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, product := newKeptAtlas(t)
			product = strings.Replace(product, tc.without, "", 1)
			w.wantPrediction("", product, tc.want)
			w.offer(product)
			w.wantOwner("maps.v1")
			if ready := w.productCondition("maps", "ApisReady"); ready.status != tc.ready {
				t.Errorf("the product says %v", ready)
			}
		})
	}
}
