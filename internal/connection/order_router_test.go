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

package connection

import (
	"fmt"
	"net/http"
	"runtime"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Keys are created through two provider configs while the gateway is busy with the DELETE of another
// key. The router refuses the deleted key, and accepts the new keys.
//
// contract: A4
func TestConcurrentKeyWritesReachRouter(t *testing.T) {
	s, err := emulator.Start(t.Context(), emulator.Options{LoseOvertakenEvents: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	w := newFixture(t, config(s.URL(), without), config(s.URL(), without, named("twin")))
	own := w.must(t)
	twin, err := w.For(t.Context(), Ref{Kind: v1alpha1.ProviderConfigKind, Name: "twin"}, "team")
	if err != nil {
		t.Fatal(err)
	}
	api := gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: "books"}
	if _, err := own.CreateRestAPI(t.Context(), gateway.RestAPIWrite{Name: api.Handle, Spec: gateway.RestAPISpec{
		DisplayName: "Books", Version: "v1.0", Context: "/books",
		Upstream:   gateway.Upstreams{Main: gateway.Upstream{URL: "http://backend"}},
		Operations: []gateway.Operation{{Method: http.MethodGet, Path: "/"}},
		Policies:   []gateway.Policy{{Name: "api-key-auth", Version: "v1", Params: gateway.Params(`{"key":"X-API-Key","in":"header"}`)}},
	}}); err != nil {
		t.Fatal(err)
	}
	valueOf := func(name string) string { return "a-value-that-is-long-enough-for-the-key-" + name }
	call := func(name string) int { return s.CallWith(emulator.RestAPIs, api.Handle, valueOf(name)).Status }
	post := func(g *Gateway, name string) {
		if err := g.PostAPIKey(t.Context(), api, gateway.APIKeyWrite{Name: name, Value: gateway.Secret(valueOf(name))}); err != nil {
			t.Error(err)
		}
	}
	if post(own, "deleted"); call("deleted") != http.StatusOK {
		t.Fatal("the router refuses the key before its DELETE")
	}

	deletes, release := emulator.Match{Method: http.MethodDelete}, make(chan struct{})
	s.Inject(emulator.FailOnce(deletes, emulator.Delay(release)))
	var wg sync.WaitGroup
	wg.Go(func() {
		if err := own.DeleteAPIKey(t.Context(), api, "deleted"); err != nil {
			t.Error(err)
		}
	})
	for s.Count(deletes) == 0 && !t.Failed() {
		runtime.Gosched()
	}
	want, writers := map[string]int{"deleted": http.StatusUnauthorized}, []*Gateway{own, own, twin, twin}
	for i, g := range writers {
		name := fmt.Sprint("key-", i)
		want[name] = http.StatusOK
		wg.Go(func() { post(g, name) })
	}
	// Each POST either waits for the DELETE, or has overtaken it.
	for waitingRequests(own)+len(s.APIKeys())-1 < len(writers) && !t.Failed() {
		runtime.Gosched()
	}
	close(release)
	wg.Wait()

	got := map[string]int{}
	for name := range want {
		got[name] = call(name)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the router's status for each key: -want, +got:\n%s", diff)
	}
	if n := s.LostEvents(); n != 0 {
		t.Errorf("the gateway lost %d events", n)
	}
}

func waitingRequests(g *Gateway) int {
	d := &g.gate.endpoint.requests
	d.mu.Lock()
	defer d.mu.Unlock()
	return len(d.waiting)
}
