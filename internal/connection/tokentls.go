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
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"net/url"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// tokenTransport returns the transport for the OAuth2 token URL. spec.tls describes the gateway,
// so it applies in full only on the gateway's host and port. Any other server is always verified,
// against the system's CAs and the configured ones, and gets the client certificate if it asks.
func tokenTransport(m clientConfig, gatewayTLS *tls.Config) *http.Transport {
	config := gatewayTLS.Clone()
	if !onGateway(m.tokenURL, m.endpoint) {
		roots, err := x509.SystemCertPool()
		if err != nil {
			// The configured CAs may be enough.
			roots = x509.NewCertPool()
		}
		roots.AppendCertsFromPEM([]byte(m.ca))
		config.RootCAs, config.InsecureSkipVerify = roots, false
	}
	t := transportFor(config)
	// Tokens are fetched rarely, and without keep-alives no idle connection outlives the provider
	// config.
	t.DisableKeepAlives = true
	return t
}

// onGateway is true if a URL has the scheme, host and port of the gateway's endpoint.
func onGateway(tokenURL string, endpoint gateway.Endpoint) bool {
	u, err := url.Parse(tokenURL)
	if err != nil {
		return false
	}
	origin, err := gateway.ParseEndpoint(u.Scheme + "://" + u.Host)
	return err == nil && origin.Secure() == endpoint.Secure() && origin.Host() == endpoint.Host()
}

// tokenTLSAdvice says how to get the token URL's certificate accepted, if that is what failed.
func tokenTLSAdvice(err error) string {
	var (
		authority x509.UnknownAuthorityError
		host      x509.HostnameError
	)
	switch {
	case errors.As(err, &authority):
		return "; add the authorization server's CA, beside the gateway's, to spec.tls.caBundle, caSecretRef or caConfigMapRef (insecureSkipVerify covers only the gateway's host and port)"
	case errors.As(err, &host):
		return "; use a host name in spec.credentials.oauth2.tokenURL that the certificate lists as a subject alternative name"
	default:
		return ""
	}
}
