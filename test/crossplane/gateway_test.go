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

package crossplane

import (
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/xds"
)

// gatewayFromEnvironment starts an emulated legacy gateway. It returns nil if GATEWAY_URL names a real one,
// which needs the user admin:admin, as in the manual.
func gatewayFromEnvironment(t *testing.T) *emulator.Server {
	t.Helper()
	if os.Getenv("GATEWAY_URL") != "" {
		if _, err := xds.ReadUnchecked(t.Context(), os.Getenv("GATEWAY_XDS")); err != nil {
			t.Fatalf("set GATEWAY_XDS to the controller's two xDS addresses, such as localhost:18000,localhost:18001: %v", err)
		}
		return nil
	}
	gw, err := emulator.Start(t.Context(), emulator.Options{Generation: emulator.Legacy, Users: []emulator.User{{Name: "admin", Password: "admin", Roles: []emulator.Role{emulator.RoleAdmin}}}})
	if err != nil {
		t.Fatal(err)
	}
	return gw
}

func (w *world) gatewayURL() string {
	if w.gw == nil {
		return strings.TrimSuffix(os.Getenv("GATEWAY_URL"), emulator.BasePath)
	}
	return w.gw.URL()
}

// routerNow returns the emulator's router, or what a real controller has sent to its router so far.
func (w *world) routerNow() func(emulator.Call) emulator.Answer {
	if w.gw != nil {
		return w.gw.Call
	}
	snapshots, err := xds.Read(w.t.Context(), os.Getenv("GATEWAY_XDS"))
	if err != nil {
		w.t.Errorf("cannot read the router's snapshots: %v", err)
		snapshots = &xds.Snapshots{}
	}
	return snapshots.Call
}

func (w *world) call(c emulator.Call) emulator.Answer { return w.routerNow()(c) }

// router serves the calls of curl. For a real gateway, an answer has only a status.
func (w *world) router() http.Handler {
	if w.gw != nil {
		return w.gw.Router()
	}
	return http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		out.WriteHeader(w.call(emulator.Call{Method: r.Method, Path: r.URL.Path, Header: r.Header}).Status)
	})
}
