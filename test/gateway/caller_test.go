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
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// Envoy adds this header to each response that it got from a backend, and to none of its own or of a policy.
const fromBackendHeader = "X-Envoy-Upstream-Service-Time"

const (
	routerAdvice  = "set GATEWAY_ROUTER to the URL at which this gateway's router serves calls, such as http://localhost:8080"
	backendAdvice = "set GATEWAY_BACKEND to a server that the router can reach, and that answers every GET and POST with 200"
)

// A bare transport follows no redirect and uses no proxy, so every answer is the router's.
var direct = &http.Transport{}

// A caller sends real HTTP calls to the router at its base URL.
type caller string

// call returns the status and the response's headers, or an error if they prove nothing.
func (base caller) call(ctx context.Context, c emulator.Call) (emulator.Answer, error) {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	var body io.Reader
	if c.Method == http.MethodPost {
		body = strings.NewReader("{}")
	}
	request, err := http.NewRequestWithContext(ctx, cmp.Or(c.Method, http.MethodGet), string(base)+c.Path, body)
	if err != nil {
		return emulator.Answer{}, err
	}
	if request.Host = c.Host; body != nil {
		request.Header.Set("Content-Type", "application/json")
	}
	for name := range c.Header {
		request.Header.Set(name, c.Header.Get(name))
	}
	response, err := direct.RoundTrip(request)
	if err != nil {
		return emulator.Answer{}, fmt.Errorf("%s %s got no answer: %w; start the router, or %s", request.Method, request.URL, err, routerAdvice)
	}
	defer response.Body.Close()
	_, _ = io.Copy(io.Discard, response.Body) // Only to reuse the connection.
	if err := decideProof(response.StatusCode, response.Header.Get(fromBackendHeader) != ""); err != nil {
		return emulator.Answer{}, fmt.Errorf("%s %s got %d, which is neither a pass nor a refusal: %w", request.Method, request.URL, response.StatusCode, err)
	}
	return emulator.Answer{Status: response.StatusCode, Header: response.Header}, nil
}

// decideProof returns an error unless a call has passed, a policy has refused it, or the router has no route for it.
func decideProof(status int, fromBackend bool) error {
	switch {
	case status == http.StatusOK:
		return nil
	case fromBackend:
		// A backend's own 403 would hide that the router has let a revoked token through.
		return errors.New("the router got that answer from a backend; " + backendAdvice + ", and put no other Envoy before GATEWAY_ROUTER")
	case isRefusal(status), status == http.StatusNotFound:
		return nil
	case status == http.StatusBadGateway, status == http.StatusServiceUnavailable, status == http.StatusGatewayTimeout:
		return errors.New("the router got no answer from the backend; " + backendAdvice)
	case status == http.StatusInternalServerError:
		return errors.New("the policy engine is down, or cannot run the route's policies; its log has the cause")
	}
	return errors.New("the test's policies give no such answer; " + routerAdvice)
}

func isRefusal(status int) bool {
	return status == http.StatusUnauthorized || status == http.StatusForbidden
}

// check calls an open API before and after it exists. That proves that the router belongs to the gateway and reaches
// the backend, so that a wrong variable is not reported as a fault of the provider.
func (base caller) check(ctx context.Context, gw *gateway.Client, handle string, patience time.Duration) (err error) {
	p := &parent{APIKeyParent: gateway.APIKeyParent{Handle: handle}, asksFor: life.Keys, routes: 1}
	want := func(status int, api string) error {
		a, err := base.call(ctx, p.call(0, ""))
		if err == nil && a.Status != status {
			return fmt.Errorf("%s answers %d for %s, not %d; %s", base, a.Status, api, status, routerAdvice)
		}
		return err
	}
	if err := want(http.StatusNotFound, "an API that does not exist"); err != nil {
		return err
	}
	spec := p.restAPI()
	spec.Policies = nil
	body, err := translate.RestAPI(handle, spec, nil, "")
	if err != nil {
		return err
	}
	lasting := context.WithoutCancel(ctx) // Ctrl-C must not leave the API behind.
	if _, err := gw.CreateRestAPI(lasting, body); err != nil {
		return fmt.Errorf("cannot create an API with the backend %s: %w", backend(), err)
	}
	err = framework.Wait{Timeout: patience}.Until(ctx, func() error { return want(http.StatusOK, "a new API without policies") })
	return errors.Join(err, gw.DeleteRestAPI(lasting, handle))
}
