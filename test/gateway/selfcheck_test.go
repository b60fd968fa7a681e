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
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// The tests in this file check the judges themselves.

func startEmulator(t *testing.T) *emulator.Server {
	t.Helper()
	if os.Getenv("GATEWAY_URL") != "" {
		t.Skip("the test needs the emulator's faults")
	}
	g, err := emulator.Start(t.Context(), emulator.Options{})
	framework.Must(t, err)
	return g
}

func serve(t *testing.T, h http.Handler) caller {
	s := httptest.NewServer(h)
	t.Cleanup(s.Close)
	return caller(s.URL)
}

func wantError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("got the error %v, want one with %q", err, text)
	}
}

// The world knows this gateway only by the variables, as it knows a real one.
func TestCallsFindKeptToken(t *testing.T) {
	g := startEmulator(t)
	for name, value := range map[string]string{
		// The emulator's own listener closes before the world tidies the gateway.
		"GATEWAY_URL": string(serve(t, g)), "GATEWAY_USER": "admin", "GATEWAY_PASSWORD": "admin", "GATEWAY_EVENT_POLL": "300ms",
		"GATEWAY_ROUTER": string(serve(t, g.Router())) + "/", "GATEWAY_BACKEND": "http://echo.invalid/anything", "GATEWAY_XDS": "",
	} {
		t.Setenv(name, value)
	}
	o := optionsFromEnvironment(t)
	o.NoControllers = true
	w := emptyWorld(t, o)
	w.configure(w.Gateway.URL)
	w.large = w.newParent(gateway.KindRestAPI, life.Subscriptions, 1)
	w.createByHand(w.large)
	w.addConsumer(w.large, "bystander", false, nil)
	former := w.addConsumer(w.large, "former", false, nil)
	w.judge()
	if got, want := g.Call(w.large.call(0, w.published(former))).UpstreamURL, "http://echo.invalid/anything/route-0"; got != want {
		t.Errorf("a call goes to %q, want %q", got, want)
	}

	g.Inject(emulator.Always(emulator.Match{Kind: emulator.Subscriptions, Writes: true}, emulator.LoseEvent()))
	w.revoke(former)
	wantError(t, w.findFaults(), "former: a call with a withdrawn or replaced value gets 200")

	g.Restart()
	w.judge()

	w.large.revision++
	wantError(t, w.findFaults(), `the revision "0", not 1`)
}

func TestJudgesMustAgree(t *testing.T) {
	configured, stale := startEmulator(t), startEmulator(t)
	stale.AddLLMProvider("deleted", "openai")
	_, err := router{configured, serve(t, stale.Router())}.call(t.Context(), emulator.Call{Path: "/deleted/models"})
	wantError(t, err, "gets 200, but the router's configuration gives 404")
}

func answerWith(status int, fromBackend bool) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		if fromBackend {
			w.Header().Set(fromBackendHeader, "0")
		}
		w.WriteHeader(status)
	}
}

func TestOnlyProofCounts(t *testing.T) {
	for fromBackend, want := range map[bool][]int{false: {200, 401, 403, 404}, true: {200}} {
		var got []int
		for status := range 1000 {
			if decideProof(status, fromBackend) == nil {
				got = append(got, status)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("from a backend: %t; the statuses %v count, want %v", fromBackend, got, want)
		}
	}
}

func TestWrongSetupGetsAdvice(t *testing.T) {
	g := startEmulator(t)
	withBackend := func(backend http.Handler) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			if g.Call(emulator.Call{Path: r.URL.Path}).Status == http.StatusOK {
				backend.ServeHTTP(w, r)
			} else {
				g.Router().ServeHTTP(w, r)
			}
		}
	}
	for name, tc := range map[string]struct {
		router http.Handler
		want   string
	}{
		"DeadRouter":       {http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }), "start the router"},
		"OtherGateway":     {startEmulator(t).Router(), routerAdvice},
		"BackendAsRouter":  {answerWith(http.StatusOK, false), routerAdvice},
		"Redirect":         {http.RedirectHandler("/login", http.StatusFound), "got 302"},
		"DeadBackend":      {withBackend(answerWith(http.StatusServiceUnavailable, false)), backendAdvice},
		"RefusingBackend":  {withBackend(answerWith(http.StatusForbidden, true)), backendAdvice},
		"DeadPolicyEngine": {withBackend(answerWith(http.StatusInternalServerError, false)), "policy engine"},
	} {
		t.Run(name, func(t *testing.T) {
			wantError(t, serve(t, tc.router).check(t.Context(), connect(t, sandbox.Gateway{URL: g.URL()}), "open", 0), tc.want)
			if left := g.APIs(); len(left) > 0 {
				t.Errorf("the check has left %v", left)
			}
		})
	}
}
