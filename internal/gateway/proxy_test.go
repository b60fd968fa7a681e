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
	"net/url"
	"strings"
	"testing"
)

func TestProxyRefusesTheTunnel(t *testing.T) {
	gw := httptest.NewTLSServer(answering(http.StatusOK, "application/json", `{"subscriptionPlans":[],"count":0}`))
	t.Cleanup(gw.Close)
	proxy := httptest.NewServer(answering(http.StatusForbidden, "text/html", "<h1>Access denied</h1>"))
	t.Cleanup(proxy.Close)
	address, err := url.Parse(proxy.URL)
	if err != nil {
		t.Fatal(err)
	}

	refusing := &http.Transport{Proxy: http.ProxyURL(address), OnProxyConnectResponse: CheckTunnel}
	_, err = New(Options{Endpoint: endpointOf(t, gw), Transport: refusing}).ListSubscriptionPlans(t.Context())
	if e := AsError(err); e == nil || e.Sent || LacksRole(err) || !strings.Contains(e.Why(), "403 Forbidden; "+proxyAdvice) {
		t.Errorf("got %v", err)
	}

	// With NO_PROXY, a transport connects directly.
	if _, err := New(Options{Endpoint: endpointOf(t, gw), Transport: gw.Client().Transport}).ListSubscriptionPlans(t.Context()); err != nil {
		t.Error(err)
	}
}

func TestProxyCannotReachTheGateway(t *testing.T) {
	for name, tc := range map[string]struct {
		scheme string
		// status is the proxy's answer. With zero, the proxy is down.
		status int
		sent   bool
	}{
		"BadGateway": {"http", http.StatusBadGateway, true},
		"NotFound":   {"http", http.StatusNotFound, true},
		"Tunnel":     {"https", http.StatusServiceUnavailable, false},
		"ProxyDown":  {"http", 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			proxy := httptest.NewServer(answering(tc.status, "text/html", "<h1>Unable to determine IP address</h1>"))
			t.Cleanup(proxy.Close)
			if tc.status == 0 {
				proxy.Close()
			}
			address := &url.URL{Scheme: "http", Host: proxy.Listener.Addr().String(), User: url.UserPassword("user", "proxy-password")}
			endpoint, err := ParseEndpoint(tc.scheme + "://controller.gateway.invalid:9090")
			if err != nil {
				t.Fatal(err)
			}
			transport := &http.Transport{Proxy: http.ProxyURL(address), OnProxyConnectResponse: CheckTunnel}
			e := AsError(New(Options{Endpoint: endpoint, Transport: transport}).Probe(t.Context()))
			for _, part := range []string{"the proxy 127.0.0.1", strings.ToUpper(tc.scheme) + "_PROXY", "add controller.gateway.invalid to NO_PROXY"} {
				if !strings.Contains(e.Why(), part) {
					t.Errorf("%q lacks %q", e.Why(), part)
				}
			}
			if e.Sent != tc.sent || strings.Contains(e.Error(), "proxy-password") {
				t.Errorf("sent: %t, error: %v", e.Sent, e)
			}
		})
	}
	if e := refusalOfPlan(t, http.StatusBadGateway, "<html>"); strings.Contains(e.Why(), "NO_PROXY") {
		t.Errorf("no proxy was used, but the error is %v", e)
	}
}

func TestLacksRole(t *testing.T) {
	for body, want := range map[string]bool{`{"code":"forbidden","message":"forbidden"}`: true, `{"message":"Forbidden"}`: false, "<html>": false, "": false} {
		e := refusalOfPlan(t, http.StatusForbidden, body)
		if LacksRole(e) != want || strings.Contains(e.Why(), proxyAdvice) == want {
			t.Errorf("%q: want a missing role: %t, got %v", body, want, e)
		}
	}
}
