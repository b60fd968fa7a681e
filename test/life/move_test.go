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

package life

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// moveTo confirms another gateway, and deploys the plans there. The API is deployed later.
func (w *world) moveTo(g *emulator.Server) {
	for _, c := range w.consumers {
		w.applyAPI(c, obstacles["a pause"])
	}
	if w.Gateway = g; len(g.Plans()) == 0 {
		g.AddPlan(plans[0])
	}
	w.Use(g)
	w.catchUp()
	w.AcceptGateway()
	w.catchUp()
}

func (w *world) anotherGateway() *emulator.Server {
	o := emulator.Options{Generation: emulator.InPlace, GatewayID: "second", Now: w.gatewayClock(w.Clock)}
	if w.Legacy {
		o.Generation = emulator.Legacy
	}
	return w.NewGateway(o)
}

// reportAndReplace reports the published value, and returns it.
func (w *world) reportAndReplace(c *consumer) string {
	value := w.published(c)
	w.giveCause()
	w.commit(c, Report(value))
	if w.catchUp(); w.Own {
		w.rotate()
		w.catchUp()
	}
	return value
}

func (w *world) wantLeak(c *consumer, value string, want v1alpha1.LeakState) {
	w.t.Helper()
	w.catchUp()
	if got := stateOf(w.kind.view(w.get(c)).leaks, value); got != want || w.passes(c, value) {
		w.fail(c, fmt.Sprintf("the leak is %s, want %s; the value passes: %t", got, want, w.passes(c, value)), value)
	}
}

// contract: S36
func TestMoves(t *testing.T) {
	moves := map[string]func(w *world, c *consumer){
		"LeakAfterMove": func(w *world, c *consumer) {
			first, earlier := w.Gateway, w.reportAndReplace(c)
			seen := len(w.Events.All())
			w.moveTo(w.anotherGateway())
			shown := w.describe(w.get(c))
			w.deployAPIs()
			w.wantLeak(c, earlier, v1alpha1.LeakRemoved)
			if shown += fmt.Sprint(w.Events.All()[seen:]); strings.Contains(shown, "was deleted") {
				w.fail(c, "the move is called a deletion: "+shown)
			}
			value := w.reportAndReplace(c)
			w.wantLeak(c, value, v1alpha1.LeakReported)
			if first.CallWith(emulator.RestAPIs, c.api, value).Status != http.StatusOK || !strings.Contains(w.get(c).GetCondition(v1alpha1.TypeApplied).Message, first.URL()) {
				w.fail(c, "Applied does not name a gateway at which the value passes")
			}
			if !isReady(w.get(c)) || !w.secretWorks(c) {
				w.fail(c, "the open leak keeps the new value from working")
			}
			w.patch(c, func(o object) { meta.RemoveAnnotations(o, v1alpha1.AnnotationFormerGateways) })
			w.wantLeak(c, value, v1alpha1.LeakRemoved)
		},
		"LeakOfALaterValue": func(w *world, c *consumer) {
			w.moveTo(w.anotherGateway())
			w.deployAPIs()
			w.catchUp()
			moved, want := w.reportAndReplace(c), v1alpha1.LeakRemoved
			if w.Own {
				want = v1alpha1.LeakReported // The user may have used the value before.
			}
			w.wantLeak(c, w.reportAndReplace(c), want)
			w.wantLeak(c, moved, v1alpha1.LeakReported)
		},
		"LaterValueMovesToo": func(w *world, c *consumer) {
			first := w.Gateway
			w.moveTo(w.anotherGateway())
			w.deployAPIs()
			w.catchUp()
			w.reportAndReplace(c)
			w.moveTo(first)
			w.wantLeak(c, w.reportAndReplace(c), v1alpha1.LeakReported)
		},
		"EndedBeforeTheMove": func(w *world, c *consumer) {
			steps["suspend or resume"](w)
			w.catchUp()
			w.moveTo(w.anotherGateway())
			w.deployAPIs()
			if w.catchUp(); w.get(c).GetAnnotations()[v1alpha1.AnnotationFormerGateways] != "" {
				w.fail(c, "a gateway that refuses the value is a former gateway")
			}
		},
		"EndedDuringTheMove": func(w *world, c *consumer) {
			w.applyAPI(c, obstacles["a pause"])
			second := w.anotherGateway()
			w.Use(second)
			steps["suspend or resume"](w)
			w.moveTo(second)
			w.deployAPIs()
			if w.catchUp(); w.get(c).GetAnnotations()[v1alpha1.AnnotationFormerGateways] == "" {
				w.fail(c, "a gateway that accepts the value is no former gateway")
			}
		},
		"LeakBeforeTheAPIArrives": func(w *world, c *consumer) {
			first := w.Gateway
			w.moveTo(w.anotherGateway())
			value := w.reportAndReplace(c)
			w.wantLeak(c, value, v1alpha1.LeakReported)
			w.moveTo(first)
			w.wantLeak(c, value, v1alpha1.LeakRemoved)
		},
		"MoveBack": func(w *world, c *consumer) {
			first, second := w.Gateway, w.anotherGateway()
			for _, g := range []*emulator.Server{second, first} {
				w.moveTo(g)
				w.deployAPIs()
				w.catchUp()
			}
			w.wantLeak(c, w.reportAndReplace(c), v1alpha1.LeakReported)
			if got := w.get(c).GetAnnotations()[v1alpha1.AnnotationFormerGateways]; got != second.Endpoint() {
				w.fail(c, "the former gateways are "+got)
			}
		},
		"SameGatewayUnderAnotherEndpoint": func(w *world, c *consumer) {
			w.moveTo(w.NewAlias())
			w.wantLeak(c, w.reportAndReplace(c), v1alpha1.LeakRemoved)
		},
		"URLWaitsForTheCredential": func(w *world, c *consumer) {
			const router = "https://second.example.org"
			w.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Gateway.InvocationURL = router })
			w.moveTo(w.anotherGateway())
			if strings.Contains(fmt.Sprintf("%s", w.secret(c.secret).Data), router) {
				w.fail(c, "the Secret names a gateway that lacks the API")
			}
			w.deployAPIs()
			if w.catchUp(); string(w.secret(c.secret).Data["apiUrl"]) != router+c.invocation.Path {
				w.fail(c, "the Secret does not name the new gateway")
			}
		},
	}
	for kind, s := range map[string]setup{"Token": {}, "OwnToken": {Own: true}, "LegacyToken": {Legacy: true}, "Key": {Keys: true}, "OwnKey": {Keys: true, Own: true}} {
		for name, move := range moves {
			t.Run(kind+name, func(t *testing.T) {
				spectest.Runs(t, 1)
				rapid.Check(t, func(t *rapid.T) {
					w := newWorld(t, s)
					move(w, w.consumers[0])
				})
			})
		}
	}
}
