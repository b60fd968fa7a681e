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
	"fmt"
	"net/http"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// routed returns an API with the operation GET /a under a context.
func routed(name, context string, changes ...func(restAPI)) restAPI {
	return fixture.Resource(append([]func(restAPI){withContext(context), func(mg restAPI) {
		mg.Name, mg.UID, mg.Spec.ForProvider.DisplayName, mg.Spec.ForProvider.Policies = name, types.UID("uid-"+name), name, nil
	}}, changes...)...)
}

func undeployed(mg restAPI) {
	mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed)
}
func deployed(mg restAPI) { mg.Spec.ForProvider.DeploymentState = nil }

func startRouted(t *testing.T, apis ...restAPI) harness {
	t.Helper()
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true})
	for _, mg := range apis {
		s.Add(mg)
		s.SettleReady(mg)
	}
	return s
}

// wantRoute checks that a path has one API's backend and policies, also after unrelated writes.
func wantRoute(t *testing.T, s harness, path, handle string) {
	t.Helper()
	for i := range 3 {
		if a := s.Gateway.Call(emulator.Call{Path: path}); a.Handle != handle || a.ChainHandle != handle {
			t.Fatalf("GET %s reaches %q with the policies of %q, want %q", path, a.Handle, a.ChainHandle, handle)
		}
		s.Gateway.AddAPI(fmt.Sprint("unrelated-", i))
		s.Gateway.Do(http.MethodDelete, fmt.Sprint("/rest-apis/unrelated-", i), nil)
	}
}

func addMCP(t *testing.T, s harness, context string, annotations map[string]string) {
	t.Helper()
	if code, answer := s.Gateway.Do(http.MethodPost, "/mcp-proxies", map[string]any{
		"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "Mcp", "metadata": map[string]any{"name": "tools", "annotations": annotations},
		"spec": map[string]any{"displayName": "Tools", "version": "v1.0", "context": context, "upstream": map[string]any{"url": "http://tools.example.org"}},
	}); code != http.StatusCreated {
		t.Fatal(code, answer)
	}
}

func withMCPPath(mg restAPI) { mg.Spec.ForProvider.Operations[0].Path = new("/mcp") }

// contract: O1
func TestUndeployedTwinKeepsNoRoute(t *testing.T) {
	live, twin := routed("live", "/pay"), routed("twin", "/pay", undeployed)
	s := startRouted(t, live)
	s.Add(twin)
	s.WantSuccess(twin)
	wantRoute(t, s, "/pay/a", "live")
	s.SettleReady(twin)
	wantRoute(t, s, "/pay/a", "live")

	s.Restart()
	writes := s.GatewayWrites()
	if s.SettleReady(twin); s.GatewayWrites() != writes {
		t.Error("the private host changed after a restart")
	}
}

// contract: O2
func TestSharedRouteIsNotSent(t *testing.T) {
	first, second := routed("first", "/pay"), routed("second", "/pay")
	s := startRouted(t, first)
	s.Add(second)
	s.Gateway.ResetJournal()
	s.WantRefused(second, v1alpha1.ReasonRouteConflict, `RestApi "first" has the route GET /pay/a`)
	s.WantWrites(0)

	// A parameter's name does not make another route.
	s.Edit(second, func(mg restAPI) {
		mg.Spec.ForProvider.Operations = []v1alpha1.Operation{{Method: new(v1alpha1.HTTPMethod("GET")), Path: new("/b/{isbn}")}}
	})
	s.WantRefused(second, v1alpha1.ReasonRouteConflict, "GET /pay/b/{param}")

	s.Edit(second, func(mg restAPI) { mg.Spec.ForProvider.Operations[0].Path = new("/c") })
	s.SettleReady(second)
	wantRoute(t, s, "/pay/a", "first")
	wantRoute(t, s, "/pay/c", "second")

	s.Edit(second, func(mg restAPI) { mg.Spec.ForProvider.Operations[0].Path = new("/a") })
	s.WantRefused(second, v1alpha1.ReasonRouteConflict)
	wantRoute(t, s, "/pay/c", "second")
}

// contract: O2, A5
func TestRouteOfAnotherKindAndOwner(t *testing.T) {
	mg := routed("api", "/pay", withMCPPath)
	s := startRouted(t)
	addMCP(t, s, "/pay", map[string]string{v1alpha1.AnnotationOwner: scenario.ClusterID + "/team-b/tools"})
	s.Add(mg)
	s.WantRefused(mg, v1alpha1.ReasonRouteConflict, "another namespace")
	if message := s.Get(mg).GetCondition(v1alpha1.TypeApplied).Message; strings.Contains(message, "tools") {
		t.Errorf("the message names another namespace's object: %s", message)
	}

	s.Gateway.Do(http.MethodDelete, "/mcp-proxies/tools", nil)
	heal := s.Gateway.Inject(emulator.Always(emulator.Match{Kind: emulator.MCPProxies}, emulator.Status(http.StatusInternalServerError, "down")))
	s.WantTransientError(mg)
	s.WantObjects()
	heal()
	s.SettleReady(mg)
}

// contract: O3
func TestBlueGreen(t *testing.T) {
	blue, green := routed("blue", "/pay"), routed("green", "/pay", undeployed)
	s := startRouted(t, blue, green)
	s.Edit(blue, undeployed)
	s.Edit(green, deployed)
	s.WantRefused(green, v1alpha1.ReasonRouteConflict)
	wantRoute(t, s, "/pay/a", "blue")
	s.SettleReady(blue)
	s.SettleReady(green)
	wantRoute(t, s, "/pay/a", "green")
}

// contract: O3
func TestSwapContexts(t *testing.T) {
	for _, n := range []int{2, 3} {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			var apis []restAPI
			for i := range n {
				apis = append(apis, routed(fmt.Sprint("api-", i), fmt.Sprint("/", i)))
			}
			s := startRouted(t, apis...)
			for i, mg := range apis {
				s.Edit(mg, withContext(fmt.Sprint("/", (i+1)%n)))
				s.WantRefused(mg, v1alpha1.ReasonRouteConflict)
			}
			s.WantCondition(s.Get(apis[n-1]), v1alpha1.TypeApplied, corev1.ConditionFalse, "serves no calls")
			for i := range n {
				mg := apis[(2*n-2-i)%n]
				s.SettleReady(mg)
			}
			for i, mg := range apis {
				wantRoute(t, s, fmt.Sprintf("/%d/a", (i+1)%n), mg.Name)
			}
		})
	}
}

// contract: O3
func TestNoSwapWithAnAPIThatKeepsItsRoute(t *testing.T) {
	one, two := routed("one", "/pay"), routed("two", "/pay", func(mg restAPI) { mg.Spec.ForProvider.Operations = mg.Spec.ForProvider.Operations[:1] }, withMCPPath)
	s := startRouted(t, one, two)
	s.Gateway.ResetJournal()
	s.Edit(one, withMCPPath)
	s.Edit(two, func(mg restAPI) { mg.Spec.ForProvider.Operations[0].Path = new("/a") })
	for _, mg := range []restAPI{one, two, one} {
		s.WantRefused(mg, v1alpha1.ReasonRouteConflict)
	}
	s.WantWrites(0)
}

// contract: O4
func TestExistingOverlap(t *testing.T) {
	mg := routed("api", "/pay", withMCPPath)
	s := startRouted(t, mg)
	addMCP(t, s, "/pay", nil)
	s.Gateway.ResetJournal()
	got := s.WantSuccess(mg)
	s.WantCondition(got, v1alpha1.TypeApplied, corev1.ConditionFalse, `Mcp "tools" has the route GET /pay/mcp too`)
	s.WantCondition(got, xpv2.TypeReady, corev1.ConditionFalse)
	s.WantWrites(0)

	s.Edit(mg, func(mg restAPI) { mg.Spec.ForProvider.Upstream.Main.URL = new("http://new.example.org") })
	s.WantSuccess(mg)
	if a := s.Gateway.Call(emulator.Call{Path: "/pay/a"}); !strings.HasPrefix(a.UpstreamURL, "http://new.example.org") {
		t.Errorf("the edit was not applied: %+v", a)
	}

	s.Gateway.Do(http.MethodDelete, "/mcp-proxies/tools", nil)
	s.SettleReady(mg)
}

// contract: A13
func TestWokenByWhatAnotherClientFrees(t *testing.T) {
	for name, clash := range map[string]func(restAPI){
		"Route": withContext("/pay"),
		"DisplayName": func(mg restAPI) {
			mg.Spec.ForProvider.DisplayName = routed("first", "/pay").Spec.ForProvider.DisplayName
		},
	} {
		t.Run(name, func(t *testing.T) {
			first, second := routed("first", "/pay"), routed("second", "/other", clash)
			s, m := fixture.StartScheduled(t, first)
			m.RunOnePoll()
			s.Edit(first, fixture.Policies(xpv2.ManagementActionObserve))
			s.Delete(first)
			s.Add(second)
			m.WantLongBackoff(second)
			s.Gateway.DeleteAPI("first")
			m.RunOnePoll()
			s.WantReady(s.Get(second))
		})
	}
}

// Each refused write reserves the route and releases it, which is no news for the other API.
//
// contract: A3
func TestRefusedAPIsOfOneRouteDoNotWakeEachOther(t *testing.T) {
	first := routed("first", "/pay")
	s, m := fixture.StartScheduled(t, first, routed("second", "/pay"))
	s.Gateway.Inject(emulator.Always(emulator.Match{Writes: true}, emulator.Status(http.StatusBadRequest, "refused")))
	m.WantLongBackoff(first)
}

// contract: O10
func TestSecondSpellingIsNotSent(t *testing.T) {
	onHost := func(host string) func(restAPI) {
		return func(mg restAPI) { mg.Spec.ForProvider.Vhosts = &v1alpha1.VirtualHosts{Main: host} }
	}
	first, second := routed("first", "/a", onHost("Shop.test")), routed("second", "/b", onHost("shop.test"))
	s := startRouted(t, first)
	s.Add(second)
	s.Gateway.ResetJournal()
	s.WantRefused(second, v1alpha1.ReasonRouteConflict, `RestApi "first" has the host shop.test in the spelling Shop.test`)
	s.WantWrites(0)
	s.Edit(second, onHost("Shop.test"))
	s.SettleReady(second)

	// Both ways out work: the other's spelling, and a change in all APIs.
	s.Edit(first, onHost("shop.test"))
	s.WantRefused(first, v1alpha1.ReasonRouteConflict, "change it in all APIs at once")
	s.Edit(second, onHost("shop.test"))
	s.SettleReady(second)
	s.SettleReady(first)

	s.Edit(second, func(mg restAPI) { onHost("SHOP.test")(mg); undeployed(mg) })
	s.SettleReady(second)
	s.Edit(second, deployed)
	s.WantRefused(second, v1alpha1.ReasonRouteConflict, "in the spelling shop.test")
	s.Edit(first, undeployed)
	s.SettleReady(first)
	s.SettleReady(second)
}
