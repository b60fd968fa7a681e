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

package manager

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
)

// contract: A16
func TestReconnectWatches(t *testing.T) {
	refused := &net.OpError{Op: "dial", Err: syscall.ECONNREFUSED}
	cases := map[string]struct {
		reason, url string
		err         error
		want        int
	}{
		"Watch":       {reason: "A watch is repeated until the API server is back.", url: "/api/v1/secrets?watch=true", err: refused, want: 100},
		"Read":        {reason: "A reconcile must report the outage.", url: "/api/v1/secrets", err: refused, want: 1},
		"Credentials": {reason: "The informer must log an error that is no outage.", url: "/api/v1/secrets?watch=true", err: errors.New("cannot get credentials"), want: 1},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				sent := 0
				rsp, err := reconnectWatches(logr.Discard())(roundTripper(func(*http.Request) (*http.Response, error) {
					if sent++; sent < 100 {
						return nil, tc.err
					}
					return httptest.NewRecorder().Result(), nil
				})).RoundTrip(httptest.NewRequestWithContext(t.Context(), http.MethodGet, tc.url, http.NoBody))
				if err == nil {
					_ = rsp.Body.Close()
				}
				if sent != tc.want {
					t.Errorf("%s Sent %d requests, want %d; error: %v", tc.reason, sent, tc.want, err)
				}
			})
		})
	}
}

// contract: A16
func TestReconnectWatchesBehindALoadBalancer(t *testing.T) {
	for name, tc := range map[string]struct {
		url, retryAfter string
		code, wantCode  int
		wantAfter       time.Duration
	}{
		"Unavailable": {"/api/v1/secrets?watch=true", "", http.StatusServiceUnavailable, http.StatusOK, 40 * time.Second},
		"BadGateway":  {"/api/v1/secrets?watch=true", "", http.StatusBadGateway, http.StatusOK, 40 * time.Second},
		"RetryAfter":  {"/api/v1/secrets?watch=true", "7", http.StatusTooManyRequests, http.StatusOK, 42 * time.Second},
		"Forbidden":   {"/api/v1/secrets?watch=true", "", http.StatusForbidden, http.StatusForbidden, 0},
		"Read":        {"/api/v1/secrets", "", http.StatusServiceUnavailable, http.StatusServiceUnavailable, 0},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				began := time.Now()
				rsp, err := reconnectWatches(logr.Discard())(roundTripper(func(*http.Request) (*http.Response, error) {
					w := httptest.NewRecorder()
					if time.Since(began) < 40*time.Second {
						w.Header().Set("Retry-After", tc.retryAfter)
						w.WriteHeader(tc.code)
					}
					return w.Result(), nil
				})).RoundTrip(httptest.NewRequestWithContext(t.Context(), http.MethodGet, tc.url, http.NoBody))
				if err != nil {
					t.Fatal(err)
				}
				if _ = rsp.Body.Close(); rsp.StatusCode != tc.wantCode || time.Since(began) != tc.wantAfter {
					t.Errorf("got %d after %s, want %d after %s", rsp.StatusCode, time.Since(began), tc.wantCode, tc.wantAfter)
				}
			})
		})
	}
}

// contract: A16
func TestRestartIfOutage(t *testing.T) {
	for name, tc := range map[string]struct {
		err  error
		want bool
	}{
		"Refused":     {&url.Error{Op: "Post", Err: syscall.ECONNREFUSED}, true},
		"Unavailable": {kerrors.NewServiceUnavailable("starting"), true},
		"Forbidden":   {kerrors.NewForbidden(schema.GroupResource{Resource: "namespaces"}, "kube-system", errors.New("no role")), false},
		"PortInUse":   {&net.OpError{Op: "listen", Err: syscall.EADDRINUSE}, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				if err := restartIfOutage(fmt.Errorf("cannot start: %w", tc.err)); errors.As(err, &RestartError{}) != tc.want {
					t.Errorf("want a restart to be %t, got %#v", tc.want, err)
				}
			})
		})
	}
}

func TestRefusedCredentialsAreNoOutage(t *testing.T) {
	apiServer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) }))
	defer apiServer.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := awaitAPIServer(ctx, &rest.Config{Host: apiServer.URL}, Options{}); err == nil || !strings.Contains(err.Error(), "credentials") {
		t.Errorf("the wait ended with %v", err)
	}
}

// contract: A16
func TestAliveButNotReadyWithoutAnAPIServer(t *testing.T) {
	apiServer, probes := httptest.NewServer(nil), httptest.NewServer(nil)
	apiServer.Close()
	probes.Close()
	waiting, ended := make(chan struct{}), make(chan error)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		ended <- awaitAPIServer(ctx, &rest.Config{Host: apiServer.URL}, Options{
			HealthProbeBindAddress: probes.Listener.Addr().String(),
			Logger:                 funcr.New(func(string, string) { close(waiting) }, funcr.Options{}),
		})
	}()
	select {
	case err := <-ended:
		t.Fatal("the provider did not wait:", err)
	case <-waiting:
	}

	for path, want := range map[string]int{"/healthz": http.StatusOK, "/readyz": http.StatusServiceUnavailable} {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, probes.URL+path, http.NoBody)
		if err != nil {
			t.Fatal(err)
		}
		rsp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		_ = rsp.Body.Close()
		if rsp.StatusCode != want {
			t.Errorf("%s answered %d, want %d", path, rsp.StatusCode, want)
		}
	}
	cancel()
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("the wait ended with %v", err)
	}
}
