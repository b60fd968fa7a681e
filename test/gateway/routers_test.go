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
	"context"
	"fmt"
	"net/http"
	"os"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/xds"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// A configuration is the emulator's memory, or the xDS snapshots of a real controller.
type configuration interface {
	Call(c emulator.Call) emulator.Answer
	RouterCredentials(handle string) []emulator.RouterCredential
	RouterConfig() []string
}

// A router is judged by its configuration, by real calls, or by both.
type router struct {
	config configuration
	caller caller
}

// call has the backend's request in its answer only with a configuration, and the response's headers only with a caller.
func (r router) call(ctx context.Context, c emulator.Call) (emulator.Answer, error) {
	if r.caller == "" {
		return r.config.Call(c), nil
	}
	got, err := r.caller.call(ctx, c)
	if err != nil || r.config == nil {
		return got, err
	}
	configured := r.config.Call(c)
	if got.Status != configured.Status {
		return emulator.Answer{}, fmt.Errorf("the judges disagree: a call to %s%s gets %d, but the router's configuration gives %d; "+
			"if GATEWAY_ROUTER and GATEWAY_XDS belong to one gateway, look for a rejected snapshot in the router's log", r.caller, c.Path, got.Status, configured.Status)
	}
	got.UpstreamHeader, got.CountedForPlan = configured.UpstreamHeader, configured.CountedForPlan
	return got, nil
}

// lines returns the configuration, or nil if only calls judge the router.
func (r router) lines() []string {
	if r.config == nil {
		return nil
	}
	return r.config.RouterConfig()
}

// call ends the test if the answer proves nothing.
func (w *world) call(r router, c emulator.Call) emulator.Answer {
	w.t.Helper()
	a, err := r.call(w.ctx, c)
	framework.Must(w.t, err)
	return a
}

// settledRouters returns the router of each replica after all writes so far. Events are delivered in order, so it
// creates one more API and waits for that.
func (w *world) settledRouters() []router {
	marker := w.newParent(gateway.KindRestAPI, life.Keys, 1)
	w.createByHand(marker)
	// The marker stays until the test ends. Deleting an API makes the controller reload all subscriptions, which
	// would hide a token that the router has kept.
	return w.awaitAnswer("a new API", marker.call(0, ""), http.StatusUnauthorized)
}

// awaitAnswer also waits through errors, because Envoy and the policy engine learn of a change one after the other.
func (w *world) awaitAnswer(what string, c emulator.Call, want int) (routers []router) {
	w.await(func() error {
		routers = w.routers()
		for i, r := range routers {
			a, err := r.call(w.ctx, c)
			if err != nil {
				return err
			}
			if a.Status != want {
				return fmt.Errorf("the router of replica %d answers %d for %s, not %d; does GATEWAY_XDS or GATEWAY_ROUTER belong to another gateway?", i+1, a.Status, what, want)
			}
		}
		return nil
	})
	return routers
}

func (w *world) routers() []router {
	all, err := w.readRouters()
	framework.Must(w.t, err)
	return all
}

func (w *world) readRouters() ([]router, error) {
	if w.Emulator != nil {
		return []router{{w.Emulator, caller(w.Router)}}, nil
	}
	if os.Getenv("GATEWAY_XDS") == "" {
		return []router{{caller: realCaller()}}, nil
	}
	return w.readSnapshots()
}

// lastRead lets the stories that run side by side share a read, which starts a process and decodes all routes.
var lastRead struct {
	sync.Mutex

	began   time.Time
	routers []router
}

// readSnapshots returns the result of a read that began after the call.
func (w *world) readSnapshots() (all []router, _ error) {
	called := time.Now()
	lastRead.Lock()
	defer lastRead.Unlock()
	if lastRead.began.After(called) {
		return lastRead.routers, nil
	}
	<-time.After(time.Until(lastRead.began.Add(w.poll / 6)))
	began := time.Now()
	for _, replica := range xds.Replicas(os.Getenv("GATEWAY_XDS")) {
		snapshots, err := xds.Read(w.ctx, replica)
		if err != nil {
			return nil, err
		}
		snapshots.Backend = backend()
		all = append(all, router{snapshots, realCaller()})
	}
	lastRead.began, lastRead.routers = began, all
	return all, nil
}
