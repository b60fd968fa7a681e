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

// addLargeAPI adds an API whose policy chains take 43 % of the limit.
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

// contract: C3, A10
func TestCapacity(t *testing.T) {
	e := scenario.NewEnv(t, scenario.Options{DriftInterval: time.Minute})
	r := newReconciler(e, logging.NewNopLogger(), nil)
	name := types.NamespacedName{Name: scenario.ConfigName}
	e.Gateway.AddAPI("managed")
	poll := func(ready, room xpv2.ConditionReason) (message string) {
		t.Helper()
		e.Advance(2 * time.Minute)
		if _, err := e.Connection().ObserveRestAPI(t.Context(), connection.ReadOptions{Subscriber: name}, "managed"); err != nil {
			t.Fatal(err)
		}
		e.Gateway.ResetJournal()
		pc := r.new()
		if _, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: name}); err != nil {
			t.Fatal(err)
		}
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
		return got.Message
	}
	addLargeAPI(t, e.Gateway, "first")
	poll(xpv2.ReasonAvailable, "")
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

// After a restart, the lists arrive one by one.
func TestUnsettledCapacity(t *testing.T) {
	nearlyFull, full := capacity.Size{Keys: capacity.Limit}, capacity.Size{Keys: capacity.Limit + 1}
	for name, tc := range map[string]struct {
		was, is capacity.Size
		want    xpv2.ConditionReason
	}{
		"NothingListed": {nearlyFull, capacity.Size{}, v1alpha1.ReasonGatewayNearlyFull},
		"PartlyListed":  {full, nearlyFull, v1alpha1.ReasonGatewayFull},
		"Worse":         {nearlyFull, full, v1alpha1.ReasonGatewayFull},
	} {
		was, _ := decideCapacity(xpv2.Condition{}, tc.was, true)
		if got, _ := decideCapacity(was, tc.is, false); got.Reason != tc.want {
			t.Errorf("%s: got %s, want %s", name, got.Reason, tc.want)
		}
	}
}
