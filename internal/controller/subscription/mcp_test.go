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

package subscription

import (
	"net/http"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func toMCP(handle string) change {
	return func(cr *v1alpha1.Subscription) {
		cr.Spec.ForProvider.APIKind, cr.Spec.ForProvider.APIID = "Mcp", &handle
	}
}

// newMCPWorld has the MCP proxy tools.
func newMCPWorld(t *testing.T, v emulator.Version, objects ...client.Object) *world {
	t.Helper()
	w := newWorldWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Version: v}}, append(objects, tokenSecret("tok", secretToken))...)
	w.AddMCP("tools")
	return w
}

func (w *world) wantNoToken(name string, reason, advice string) {
	w.t.Helper()
	cr, _ := w.reconcile(name)
	if c := cr.GetCondition(v1alpha1.TypeApplied); string(c.Reason) != reason || !strings.Contains(c.Message, advice) {
		w.t.Errorf("Applied is %s: %s; want %s with %q", c.Reason, c.Message, reason, advice)
	}
	if all := w.Subscriptions(); len(all) > 0 {
		w.t.Fatalf("the gateway has %+v", all)
	}
}

// contract: S55
func TestTokenIsOnlyForTheKindInTheSpec(t *testing.T) {
	t.Run("BeforeItsRestApi", func(t *testing.T) {
		w := newMCPWorld(t, emulator.Version200Alpha, subscription("s", api("tools")))
		w.wantNoToken("s", "ApiMissing", "spec.forProvider.apiKind")
		w.addAPI("tools")
		if w.settle("s"); w.only().OnMCP {
			t.Error("the subscription is on the MCP proxy")
		}

		w.DeleteAPI("tools")
		w.wait(2 * time.Minute)
		w.wantNoToken("s", "ApiMissing", "deploy the API")
	})
	t.Run("AfterAnUpgrade", func(t *testing.T) {
		w := newMCPWorld(t, emulator.Version2026100, subscription("s", api("tools")))
		w.wantNoToken("s", "ApiMissing", "deploy the API")
		w.SetVersion(emulator.Version200Alpha)
		w.wait(2 * time.Minute)
		w.wantNoToken("s", "ApiMissing", "deploy the API")
		w.wantNoToken("s", "ApiMissing", "deploy the API")
	})
	for _, v := range []emulator.Version{emulator.Version120, emulator.Version2026100, emulator.Version200Alpha} {
		t.Run("BeforeItsMcp/"+string(v), func(t *testing.T) {
			newMCPWorld(t, v, subscription("s", toMCP("books"))).wantNoToken("s", "ApiMissing", "2.0.0-alpha")
		})
	}
	t.Run("BothKindsHaveTheHandle", func(t *testing.T) {
		w := newMCPWorld(t, emulator.Version200Alpha, subscription("s", toMCP("tools")))
		w.addAPI("tools")
		w.wantNoToken("s", "Refused", "give the Mcp another name")
	})
	t.Run("ReferenceWithoutKind", func(t *testing.T) {
		s := subscription("s", func(cr *v1alpha1.Subscription) {
			cr.Spec.ForProvider.APIID, cr.Spec.ForProvider.APIIDRef = nil, &v1alpha1.Reference{Name: "tools"}
		})
		w := newMCPWorld(t, emulator.Version200Alpha, s, &v1alpha1.Mcp{ObjectMeta: metav1.ObjectMeta{Namespace: s.Namespace, Name: "tools"}})
		w.wantNoToken("s", "ApiMissing", "set spec.forProvider.apiKind to Mcp")
	})
}

// contract: S55
func TestSubscriptionToMCP(t *testing.T) {
	w := newMCPWorld(t, emulator.Version200Alpha, subscription("s", toMCP("tools"), writesTo("conn")))
	w.settle("s")
	at, secret := w.stored("s").Status.AtProvider, w.secret("conn").Data
	if !w.only().OnMCP || !w.LetThrough("tools", secretToken) {
		t.Errorf("the gateway has %+v", w.only())
	}
	if got := []string{string(at.APIKind), at.APIID, string(secret["apiKind"]), string(secret["apiId"])}; strings.Join(got, " ") != "Mcp tools Mcp tools" {
		t.Errorf("status and the Secret name the API %q", got)
	}

	// A REST API that gets the handle later must not take the next subscription, also after a restart.
	w.addAPI("tools")
	w.byHand(map[string]any{"apiId": "tools", "subscriptionToken": "of-the-rest-api"})
	w.restart()
	w.add(tokenSecret("other", otherToken), subscription("next", toMCP("tools"), tokenIn("other"), application("next")))
	w.settle("next")
	if s, _ := w.Subscription(w.stored("next").Status.AtProvider.ID); !s.OnMCP {
		t.Errorf("the second subscription is %+v", s)
	}
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	w.settle("s")
	if s, _ := w.Subscription(at.ID); s.Status != "REVOKED" {
		t.Errorf("the first subscription is %+v", s)
	}
}

// The check of the kind must not double the requests of a burst.
func TestKindIsCheckedOnceForEachAPI(t *testing.T) {
	w := newMCPWorld(t, emulator.Version200Alpha, subscription("first"), subscription("second", tokenIn("other"), application("second")), tokenSecret("other", otherToken))
	w.settle("first")
	w.ResetJournal()
	w.settle("second")
	if checks := w.Requests(emulator.Match{Method: http.MethodGet, Where: func(r emulator.Request) bool { return r.Kind != emulator.Subscriptions }}); len(checks) > 0 {
		t.Errorf("the second subscription costs %+v", checks)
	}
}
