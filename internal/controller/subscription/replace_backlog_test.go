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
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// After a burst of writes the published token passes the router at all times, also across a restart.
//
// contract: S37
func TestReplacementWaitsForBacklog(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			o := scenario.Options{Gateway: emulator.Options{Generation: g, RouterPoll: routerWait / 2}, Unrecorded: true}
			w := newWorldWith(t, o, tokenSecret("tok", secretToken), subscription("s", writesTo("conn"), application("app"), zeroDowntime, overlap(time.Hour)))
			w.settle("s")
			w.wait(routerWait)

			gw, err := w.h.Pool.ForConfig(t.Context(), connection.Ref{Kind: "ClusterProviderConfig", Name: scenario.ConfigName})
			if err != nil {
				t.Fatal(err)
			}
			// Events of plans or subscriptions would bring the new token to the router early.
			parent := gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: "books"}
			for range 200 {
				if err := gw.PostAPIKey(t.Context(), parent, gateway.APIKeyWrite{Name: "burst", Value: "the-value-of-a-key-that-comes-and-goes"}); err != nil {
					t.Fatal(err)
				}
				if err := gw.DeleteAPIKey(t.Context(), parent, "burst"); err != nil {
					t.Fatal(err)
				}
			}

			w.setToken("tok", otherToken)
			w.reconcileThrice("s")
			w.restart()
			for range 25 {
				w.reconcileThrice("s")
				w.wantWorking(true, w.published())
				w.wait(time.Second)
			}
			if w.published() != otherToken {
				t.Error("the new token is not published after the backlog has drained")
			}
		})
	}
}
