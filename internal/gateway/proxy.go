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
	"net/http"
	"net/url"
)

// proxyAdvice is the remedy for a request that a proxy does not let through.
const proxyAdvice = "allow the request at the proxy, or add the host to NO_PROXY if HTTP_PROXY or HTTPS_PROXY names that proxy"

// A tunnelError is a proxy's refusal to connect to an https endpoint.
type tunnelError struct{ status int }

func (e tunnelError) Error() string {
	return "the proxy refused to connect with " + statusLine(e.status) + "; " + proxyAdvice
}

// CheckTunnel is for http.Transport.OnProxyConnectResponse. Without it, a proxy's refusal is an error of no
// particular type, which cannot be told from any other failure to connect.
func CheckTunnel(_ context.Context, _ *url.URL, _ *http.Request, resp *http.Response) error {
	if resp.StatusCode == http.StatusForbidden || resp.StatusCode == http.StatusProxyAuthRequired {
		return tunnelError{resp.StatusCode}
	}
	return nil
}
