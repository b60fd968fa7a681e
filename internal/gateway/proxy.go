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
	"net/url"
	"strings"
)

// proxyAdvice is the remedy for a request that a proxy does not let through.
const proxyAdvice = "allow the request at the proxy, or add the host to NO_PROXY if HTTP_PROXY or HTTPS_PROXY names that proxy"

// A tunnelError is a proxy's refusal, or its failure, to connect to an https endpoint.
type tunnelError struct{ status int }

func (e tunnelError) Error() string {
	if e.status == http.StatusForbidden || e.status == http.StatusProxyAuthRequired {
		return "the proxy refused to connect with " + statusLine(e.status) + "; " + proxyAdvice
	}
	return "the proxy failed to connect with " + statusLine(e.status)
}

// CheckTunnel is for http.Transport.OnProxyConnectResponse. Without it, a proxy's refusal is an error of no
// particular type, which cannot be told from any other failure to connect.
func CheckTunnel(_ context.Context, _ *url.URL, _ *http.Request, resp *http.Response) error {
	if resp.StatusCode != http.StatusOK {
		return tunnelError{resp.StatusCode}
	}
	return nil
}

// ExplainProxy names the forward proxy through which a transport sends a URL's requests, and the way around it. It
// returns "" if there is none. Clusters often set the proxy for all pods, so the reader may not know of it.
func ExplainProxy(transport http.RoundTripper, to *url.URL) string {
	t, ok := transport.(*http.Transport)
	if !ok || t.Proxy == nil {
		return ""
	}
	proxy, err := t.Proxy(&http.Request{URL: to})
	if err != nil || proxy == nil {
		return ""
	}
	// Only the host, because a proxy's URL can hold a password.
	return fmt.Sprintf("%s_PROXY sends the request through the proxy %s; add %s to NO_PROXY, or check that the proxy runs and can reach that host",
		strings.ToUpper(to.Scheme), proxy.Hostname(), to.Hostname())
}

// blameProxy adds the forward proxy, if there is one, to a failure that the proxy may have caused.
func (c *Client) blameProxy(fail *Error, to *url.URL) {
	proxy := ExplainProxy(c.o.Transport, to)
	switch {
	case proxy == "", fail.Envelope, strings.HasSuffix(fail.Message, proxyAdvice):
	case fail.HTTPStatus == 0 && strings.HasPrefix(fail.Message, "TLS: "):
		// A message with advice gets no Remedy, and a missing CA is the likelier cause.
		fail.Message = join("; ", fail.Message, fail.Remedy(), proxy)
	case fail.HTTPStatus == 0, fail.Reason == ReasonBadAnswer:
		// In the message, which the calls that are skipped during the back-off repeat.
		fail.Message = join("; ", fail.Message, proxy)
	case fail.Reason == ReasonUnavailable, fail.Reason == ReasonUnanswered:
		fail.Advice = proxy
	}
}
