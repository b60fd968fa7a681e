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

package providerconfig

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/capacity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// addLargeAPI adds an API whose policy chains take 43 % of 4 MiB.
func addLargeAPI(t *testing.T, g *emulator.Server, handle string) {
	t.Helper()
	type fields = map[string]any
	operations := make([]fields, 100)
	for i := range operations {
		operations[i] = fields{"method": "GET", "path": fmt.Sprint("/", i)}
	}
	status, answer := g.Do(http.MethodPost, "/rest-apis", fields{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "RestApi", "metadata": fields{"name": handle}, "spec": fields{
		"displayName": handle, "version": "v1.0", "context": "/" + handle, "upstream": fields{"main": fields{"url": "http://backend.example.com"}},
		"operations": operations, "policies": []fields{{"name": "set-headers", "version": "v1", "params": fields{"text": strings.Repeat("x", 17700)}}},
	}})
	if status != http.StatusCreated {
		t.Fatal(status, answer)
	}
}

// pollCapacity returns a function that lets a poll pass, wants the reasons of Ready and HasCapacity, and returns
// the message of HasCapacity.
func pollCapacity(t *testing.T, e *scenario.Env) func(ready, room xpv2.ConditionReason) string {
	r := newReconciler(e, logging.NewNopLogger(), nil)
	name := types.NamespacedName{Name: scenario.ConfigName}
	e.Gateway.AddAPI("managed")
	return func(ready, room xpv2.ConditionReason) string {
		t.Helper()
		e.Advance(2 * time.Minute)
		if _, err := e.Connection().ObserveRestAPI(t.Context(), connection.ReadOptions{Subscriber: name}, "managed"); err != nil {
			t.Fatal(err)
		}
		e.Gateway.ResetJournal()
		for range 2 {
			if _, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: name}); err != nil {
				t.Fatal(err)
			}
		}
		pc := r.new()
		if err := e.Kube.Get(t.Context(), name, pc); err != nil {
			t.Fatal(err)
		}
		got := pc.GetCondition(v1alpha1.TypeHasCapacity)
		if is := pc.GetCondition(xpv2.TypeReady).Reason; is != ready || got.Reason != room {
			t.Errorf("got the reasons %q and %q, want %q and %q", is, got.Reason, ready, room)
		}
		if n := e.Gateway.Count(emulator.Match{Kind: emulator.RestAPIs}); n > 0 {
			t.Errorf("the estimate cost %d requests", n)
		}
		if n := e.Gateway.Count(emulator.Match{}); n > 1 {
			t.Errorf("the limit cost %d requests in one poll", n)
		}
		return got.Message
	}
}

// contract: C3, A10
func TestCapacity(t *testing.T) {
	e := scenario.NewEnv(t, scenario.Options{DriftInterval: time.Minute})
	poll := pollCapacity(t, e)
	addLargeAPI(t, e.Gateway, "first")
	poll(xpv2.ReasonAvailable, "")
	if n := e.Gateway.Count(emulator.Match{}); n > 0 {
		t.Errorf("a small gateway got %d requests", n)
	}
	addLargeAPI(t, e.Gateway, "second")
	before := poll(xpv2.ReasonAvailable, v1alpha1.ReasonGatewayNearlyFull)
	e.Gateway.AddAPI("small")
	if after := poll(xpv2.ReasonAvailable, v1alpha1.ReasonGatewayNearlyFull); after != before {
		t.Errorf("the message changed from %q to %q", before, after)
	}
	addLargeAPI(t, e.Gateway, "third")
	if message := poll(v1alpha1.ReasonGatewayFull, v1alpha1.ReasonGatewayFull); !strings.Contains(message, "revocations no longer reach the router") {
		t.Errorf("got %q", message)
	}
	e.Gateway.Do(http.MethodDelete, "/rest-apis/second", nil)
	e.Gateway.Do(http.MethodDelete, "/rest-apis/third", nil)
	poll(xpv2.ReasonAvailable, v1alpha1.ReasonBelowLimit)
}

// contract: C3, A10
func TestCapacityOfEachVersion(t *testing.T) {
	e := scenario.NewEnv(t, scenario.Options{DriftInterval: time.Minute, Gateway: emulator.Options{Version: emulator.Version20260924}})
	poll, added := pollCapacity(t, e), 0
	growTo := func(apis int) {
		for ; added < apis; added++ {
			addLargeAPI(t, e.Gateway, fmt.Sprint("large", added))
		}
	}
	answerAgents := func(status int) {
		e.Gateway.Inject(emulator.FailOnce(emulator.Match{Kind: emulator.Agents}, emulator.Status(status, "no")))
	}
	growTo(3)
	poll(xpv2.ReasonAvailable, "")

	t.Log("A failure is no sign of an older gateway.")
	answerAgents(http.StatusInternalServerError)
	poll(xpv2.ReasonAvailable, "")

	t.Log("A rollback lowers the limit, and an upgrade raises it.")
	e.Gateway.SetVersion(emulator.Version120)
	poll(v1alpha1.ReasonGatewayFull, v1alpha1.ReasonGatewayFull)
	e.Gateway.SetVersion(emulator.Version2026100)
	poll(xpv2.ReasonAvailable, v1alpha1.ReasonBelowLimit)

	t.Log("A gateway whose Agents are hidden may be an older one.")
	answerAgents(http.StatusForbidden)
	poll(v1alpha1.ReasonGatewayFull, v1alpha1.ReasonGatewayFull)

	growTo(8)
	if message := poll(xpv2.ReasonAvailable, v1alpha1.ReasonGatewayNearlyFull); !strings.Contains(message, "of the 16 MiB") {
		t.Errorf("got %q", message)
	}
	growTo(10)
	poll(v1alpha1.ReasonGatewayFull, v1alpha1.ReasonGatewayFull)

	t.Log("A failure clears no warning.")
	answerAgents(http.StatusInternalServerError)
	poll(v1alpha1.ReasonGatewayFull, v1alpha1.ReasonGatewayFull)
}

// After a restart, the lists arrive one by one.
func TestUnsettledCapacity(t *testing.T) {
	nearlyFull, full := []capacity.Warning{{Remedy: "Delete keys."}}, []capacity.Warning{{Full: true, Remedy: "Delete keys."}}
	for name, tc := range map[string]struct {
		was, is []capacity.Warning
		want    xpv2.ConditionReason
	}{
		"NothingListed": {nearlyFull, nil, v1alpha1.ReasonGatewayNearlyFull},
		"PartlyListed":  {full, nearlyFull, v1alpha1.ReasonGatewayFull},
		"Worse":         {nearlyFull, full, v1alpha1.ReasonGatewayFull},
	} {
		was, _ := decideCapacity(xpv2.Condition{}, tc.was, true)
		if got, _ := decideCapacity(was, tc.is, false); got.Reason != tc.want {
			t.Errorf("%s: got %s, want %s", name, got.Reason, tc.want)
		}
	}
}
