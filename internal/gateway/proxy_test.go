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

func TestLacksRole(t *testing.T) {
	for body, want := range map[string]bool{`{"code":"forbidden","message":"forbidden"}`: true, `{"message":"Forbidden"}`: false, "<html>": false, "": false} {
		e := refusalOfPlan(t, http.StatusForbidden, body)
		if LacksRole(e) != want || strings.Contains(e.Why(), proxyAdvice) == want {
			t.Errorf("%q: want a missing role: %t, got %v", body, want, e)
		}
	}
}
