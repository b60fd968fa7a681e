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

package restapi_test

import (
	"context"
	"crypto/rand"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func keptWhileUsed(mg restAPI) {
	meta.AddAnnotations(mg, map[string]string{grant.AnnotationKeepWhileUsed: "true"})
}

// This runs against the gateway at GATEWAY_URL, or else the emulator. The tests of cli/diff add the product.
//
// contract: R16
func TestKeptAPIPassesOn(t *testing.T) {
	url := os.Getenv("GATEWAY_URL")
	if url == "" {
		url = scenario.NewEnv(t, scenario.Options{}).Gateway.URL()
	}
	handle := "test-kept-" + strings.ToLower(rand.Text()[:6])
	named := func(name string) restAPI {
		mg := fixture.Resource(withContext("/" + handle))
		mg.Name, mg.Spec.ForProvider.DisplayName, mg.Spec.ForProvider.Policies = name, handle, nil
		meta.SetExternalName(mg, handle)
		return mg
	}
	old, successor := named("old"), named("successor")
	keptWhileUsed(old)
	s := fixture.StartAt(t, url, old)
	gw := s.Connection()
	t.Cleanup(func() { _ = gw.DeleteRestAPI(context.Background(), handle) })
	s.WantReady(s.Settle(old))
	parent := gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: handle}
	_, err := gw.CreateSubscription(t.Context(), gateway.SubscriptionCreate{APIID: handle, ApplicationID: "by-hand", SubscriptionToken: gateway.Secret(rand.Text())})
	framework.Must(t, err)
	framework.Must(t, gw.PostAPIKey(t.Context(), parent, gateway.APIKeyWrite{Name: "by-hand", Value: gateway.Secret(rand.Text() + rand.Text())}))

	s.Delete(old)
	if old, _ = s.Reconcile(old); old == nil || !strings.Contains(old.GetCondition(xpv2.TypeSynced).Message, "1 subscription and 1 key") {
		t.Fatalf("the deletion does not wait for the API's callers: %v", old)
	}
	s.Add(successor)
	s.ReconcileUntilGone(old)
	s.WantReady(s.Settle(successor))

	api, err := gw.GetRestAPI(t.Context(), handle)
	framework.Must(t, err)
	subscriptions, err := gw.ListSubscriptions(t.Context(), gateway.SubscriptionFilter{APIID: handle})
	framework.Must(t, err)
	keys, err := gw.ListAPIKeys(t.Context(), parent)
	framework.Must(t, err)
	if owner := api.Metadata.Annotations[v1alpha1.AnnotationOwner]; !strings.HasSuffix(owner, "/successor") || len(subscriptions) != 1 || len(keys) != 1 {
		t.Errorf("the API has the owner %q, %d subscriptions and %d keys", owner, len(subscriptions), len(keys))
	}
}

// contract: R16
func TestKeptAPIStaysWhileItsCallersAreUnknown(t *testing.T) {
	for _, kind := range []emulator.Kind{emulator.Subscriptions, emulator.APIKeys} {
		api := libraryAt("shop", "library", "/library")
		keptWhileUsed(api)
		h := scenario.New(t, restapi.Kind, scenario.Options{Unrecorded: true}, api)
		api = h.Settle(api)
		h.Gateway.Inject(emulator.Always(emulator.Match{Kind: kind, Lists: true}, emulator.Denied(http.StatusForbidden)))
		h.Delete(api)
		api, _ = h.Reconcile(api)
		if _, exists := h.Gateway.API("library"); !exists || !strings.Contains(api.GetCondition(xpv2.TypeSynced).Message, "kubectl annotate gwapi library") {
			t.Errorf("without the list of %s, the API is deleted, or there is no way out: %v", kind, api)
		}
	}
}

// doctor and kstatus read Applied, so the wait must come first there, whatever else is wrong.
//
// contract: R16, A17
func TestKeptAPIReportsItsWait(t *testing.T) {
	for name, tc := range map[string]struct {
		edit func(mg restAPI)
		// problem is a part of what the message says after the wait, or "" if it ends with the wait's advice.
		problem string
	}{
		"NoOtherProblem": {edit: func(restAPI) {}},
		"PlanIsGone":     {edit: func(mg restAPI) { mg.Spec.ForProvider.SubscriptionPlanRefs = []v1alpha1.Reference{{Name: "gone"}} }},
		"OpensAccess":    {edit: func(mg restAPI) { mg.Spec.ForProvider.Policies = nil }, problem: "would let more calls pass"},
	} {
		t.Run(name, func(t *testing.T) {
			api := libraryAt("shop", "library", "/library")
			api.Spec.ForProvider.Policies = []v1alpha1.Policy{{Name: "subscription-validation", Version: new("v1")}}
			keptWhileUsed(api)
			h := scenario.New(t, restapi.Kind, scenario.Options{Unrecorded: true}, api)
			api = h.Settle(api)
			h.Gateway.AddSubscription(emulator.Subscription{APIHandle: "library"}, "token-1")
			h.Delete(api)
			h.Edit(api, tc.edit)
			if api, _ = h.Reconcile(api); api == nil {
				t.Fatal("the deletion does not wait")
			}
			applied := api.GetCondition(v1alpha1.TypeApplied)
			wait, problem, _ := strings.Cut(applied.Message, "; meanwhile ")
			if applied.Reason != xpv2.ReasonDeleting || !strings.HasPrefix(wait, "the API's deletion waits") || !strings.Contains(problem, tc.problem) || (problem == "") != (tc.problem == "") {
				t.Errorf("want the wait, and then %q, got %+v", tc.problem, applied)
			}
		})
	}
}

// contract: R16, A17
func TestKeptAPIFollowsItsSpec(t *testing.T) {
	api := libraryAt("shop", "library", "/library")
	keptWhileUsed(api)
	h := scenario.New(t, restapi.Kind, scenario.Options{Unrecorded: true}, api)
	api = h.Settle(api)
	h.Gateway.AddSubscription(emulator.Subscription{APIHandle: "library"}, "token-1")
	h.Delete(api)
	h.Edit(api, func(mg restAPI) { mg.Spec.ForProvider.DisplayName = "Old library" })
	if api, _ = h.Reconcile(api); api == nil || api.Status.AtProvider.DisplayName != "Old library" || !h.Gateway.LetThrough("library", "token-1") {
		t.Fatalf("want the API to get the edit, and to keep its caller: %+v", api)
	}
	h.Edit(api, func(mg restAPI) { mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed) })
	api, _ = h.Reconcile(api)
	if api == nil || api.Status.AtProvider.State != "undeployed" || h.Gateway.LetThrough("library", "token-1") {
		t.Errorf("want the API to stay, and to refuse calls: %+v", api)
	}
}
