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

package emulator

import (
	"cmp"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// maxHops ends a call that an LLM proxy sends to itself.
const maxHops = 8

// A Call is a consumer's request to the router.
type Call struct {
	// Method defaults to GET, and Host to localhost. Path may have a query.
	Method, Host, Path string
	Header             http.Header
	// Body is read only by the emulated vendor.
	Body []byte
	// Certificate is the caller's chain as PEM, leaf first. The caller counts as having its key.
	// The router sees the chain only if it asks the connection for one.
	Certificate string
	// ServerName is the SNI of the caller's connection.
	ServerName string

	// Provider is the name of the additional provider that a policy of an LLM proxy selects for
	// the call. Empty selects the default provider.
	Provider string
}

// An Answer is what the router does with a Call.
type Answer struct {
	// Status is 200 if the call passes, 401 without a valid API key or client certificate, 403
	// without a valid subscription token, 404 without a route or if an LLM provider's access control
	// denies it, 429 if a rate limit is spent, and 503 if the TLS handshake with the upstream fails.
	Status int

	// Kind and Handle name the artifact whose route took the call.
	Kind   Kind
	Handle string
	// ChainHandle names the artifact whose policies ran. It differs from Handle if a twin won.
	ChainHandle string
	// ProviderHandle names the artifact whose route took the call from an LLM proxy.
	ProviderHandle string

	// UpstreamURL and UpstreamHeader are the request that the upstream would get. They are empty
	// if the router answers itself.
	UpstreamURL    string
	UpstreamHeader http.Header
	// UpstreamHost is the Host header of that request, and Timeouts are the shortest on its way.
	UpstreamHost string
	Timeouts     Timeouts
	// Identity is the chain that the router presented to the upstream, as PEM. TLSError says why the
	// handshake failed. See SetBackend.
	Identity, TLSError string
	// AskedForCertificate is true if the router asked the caller's connection for a client certificate.
	AskedForCertificate bool
	// CountedForPlan is true if a policy counts the call against the limits of its subscription's plan. The emulator
	// keeps no such count.
	CountedForPlan bool
	// JWKS is true if the router answered with its own public keys.
	JWKS bool
	// Header has what policies add to the response, and the vendor's Content-Encoding.
	Header http.Header
	// Corrupt is true if a policy has read a response in gzip. The router then compresses each chunk
	// on its own, and a client that expects one gzip stream gets only the first chunk.
	Corrupt bool

	// completion is the emulated vendor's response, if the call is for a chat completion.
	completion *completion
}

// Call routes a call and runs its policies. It dials no upstream. See Options.RouterPoll for the
// router's delay.
func (g *Gateway) Call(c Call) Answer {
	g.store.lock()
	defer g.store.mu.Unlock()
	return g.store.call(c, maxHops)
}

func (s *store) call(c Call, hops int) Answer {
	path, _, _ := strings.Cut(c.Path, "?")
	rawQuery := c.Path[len(path):]
	path = slashes.ReplaceAllString(path, "/") // The router's listener merges slashes.
	if path == jwksPath && s.version.since2026100() {
		return Answer{Status: http.StatusOK, JWKS: true}
	}
	header := http.Header{}
	for name, values := range c.Header {
		header[http.CanonicalHeaderKey(name)] = slices.Clone(values)
	}
	matched, ok := s.router.match(cmp.Or(c.Method, http.MethodGet), cmp.Or(c.Host, "localhost"), path, header)
	if !ok {
		return Answer{Status: http.StatusNotFound}
	}
	twin := s.router.chainOf(matched)
	a := Answer{Kind: matched.owner.kind, Handle: matched.owner.handle, ChainHandle: twin.owner.handle, Header: http.Header{}}

	// A malformed query only lacks the key that a policy looks for.
	query, _ := url.ParseQuery(strings.TrimPrefix(rawQuery, "?"))
	p := passage{router: s.router, version: s.version, now: s.now(), route: twin, sent: header.Clone(), header: header, query: query, answer: &a, pool: s.trust.loaded}
	if a.AskedForCertificate = s.asksForCertificate(c.ServerName); a.AskedForCertificate {
		p.certificate = c.Certificate
	}
	chain := slices.DeleteFunc(slices.Clone(twin.chain), func(s step) bool { return differs(s.provider, twin.provider(c.Provider).name) })
	for _, step := range chain {
		if a.Status = p.run(step); a.Status != 0 {
			return a
		}
	}

	rest := cmp.Or(strings.TrimPrefix(path, matched.context), "/")
	switch {
	case matched.providers == nil:
		a.Status, a.UpstreamURL, a.UpstreamHeader = http.StatusOK, s.router.upstreamURL(matched, strings.TrimPrefix(path, matched.context))+rawQuery, header
		a.UpstreamHost, a.Timeouts = matched.upstream.host(cmp.Or(c.Host, "localhost"), chain), matched.timeouts
	case hops == 0:
		a.Status = http.StatusLoopDetected
	default:
		to := matched.provider(c.Provider)
		next := s.call(Call{Method: c.Method, Host: to.host, Path: strings.TrimSuffix(to.context, "/") + rest + rawQuery, Header: header, Body: c.Body}, hops-1)
		a.Status, a.ProviderHandle, a.UpstreamURL, a.UpstreamHeader = next.Status, next.Handle, next.UpstreamURL, next.UpstreamHeader
		a.completion, a.Corrupt, a.Identity, a.TLSError = next.completion, next.Corrupt, next.Identity, next.TLSError
		a.UpstreamHost, a.Timeouts = next.UpstreamHost, next.Timeouts.Within(matched.timeouts)
		maps.Copy(a.Header, next.Header)
	}
	if matched.providers == nil && !s.connect(&a, matched.tls) {
		return a
	}
	if a.Kind == LLMProviders && c.Method == http.MethodPost && strings.HasSuffix(rest, chatPath) {
		if a.completion = complete(header, c.Body, p.now); a.completion.encoding != "" {
			a.Header.Set("Content-Encoding", a.completion.encoding)
		}
	}
	for _, step := range slices.Backward(chain) {
		p.respond(step)
	}
	return a
}

// provider returns the provider with a name, or else the default one.
func (r *route) provider(name string) providerRoute {
	if len(r.providers) == 0 {
		return providerRoute{}
	}
	return r.providers[max(slices.IndexFunc(r.providers, func(p providerRoute) bool { return p.name == name }), 0)]
}

// A CallOption changes the call that CallWith makes.
type CallOption func(*Call)

// WithCertificate makes the caller present a client certificate. See Call.Certificate.
func WithCertificate(chain string) CallOption {
	return func(c *Call) { c.Certificate = chain }
}

// CallWith calls the first route of an artifact, with a token or key wherever the route's own
// policies look for one. It is for tests that care who gets in, and not by which path.
func (g *Gateway) CallWith(kind Kind, handle, credential string, options ...CallOption) Answer {
	g.store.lock()
	defer g.store.mu.Unlock()
	first, ok := g.store.router.firstRoute(kind, handle)
	if !ok {
		return Answer{Status: http.StatusNotFound}
	}
	c := first.callWith(credential)
	for _, change := range options {
		change(&c)
	}
	return g.store.call(c, maxHops)
}

// LetThrough reports whether a call with the token reaches the upstream of a deployed REST API, or else of the
// MCP proxy with the handle. If the API has no subscription-validation, the token is checked as if it had.
func (g *Gateway) LetThrough(apiHandle, token string) bool {
	g.store.lock()
	defer g.store.mu.Unlock()
	first, ok := g.store.router.firstRoute(RestAPIs, apiHandle)
	if !ok {
		first, ok = g.store.router.firstRoute(MCPProxies, apiHandle)
	}
	return ok && first.owner.deployed && g.store.call(first.callWith(token), maxHops).UpstreamURL != "" &&
		(first.runs(policySubscription) || g.store.router.tokens[apiToken{first.owner.id, hashOf(token)}])
}

// firstRoute returns the first of an artifact's routes that leads to its upstream.
func (r *router) firstRoute(kind Kind, handle string) (ownedRoute, bool) {
	routes := r.routesWhere(func(o ownedRoute) bool {
		return o.owner.kind == kind && o.owner.handle == handle && !o.runs(policyRespond)
	})
	if len(routes) == 0 {
		return ownedRoute{}, false
	}
	return routes[0], true
}

func (r *route) runs(policy string) bool {
	return slices.ContainsFunc(r.chain, func(s step) bool { return s.name == policy })
}

func (r *route) callWith(credential string) Call {
	c := Call{
		Method: r.method, Host: strings.ReplaceAll(r.vhost, "*", "any"), Header: http.Header{},
		Path: r.context + pathParameter.ReplaceAllString(strings.ReplaceAll(r.path, "*", "any"), "any"),
	}
	c.ServerName = withoutPort(c.Host)
	for _, h := range r.headers {
		c.Header.Set(h.Name, h.Value)
	}
	for _, s := range r.chain {
		key := strings.TrimSpace(s.text("valuePrefix") + " " + credential)
		switch {
		case s.name == policySubscription:
			c.Header.Set(s.tokenHeader(), credential)
		case s.name == policyAPIKey && s.text("in") == "query":
			c.Path += "?" + url.Values{s.keyName(): {key}}.Encode()
		case s.name == policyAPIKey:
			c.Header.Set(s.keyName(), key)
		}
	}
	return c
}

// Router returns the router as an HTTP handler. In place of the upstream's response it answers
// with the artifact and the request's method and path. The upstream's URL and headers may hold
// secrets, so it leaves them out. Behind every LLM provider is a vendor that answers chat
// completions as OpenAI does.
func (g *Gateway) Router() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// The vendor takes an incomplete body for an empty one.
		body, _ := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
		a := g.Call(Call{
			Method: r.Method, Host: r.Host, Path: r.URL.RequestURI(), Header: r.Header, Body: body,
			Certificate: encodeCertificates(value(r.TLS).PeerCertificates), ServerName: value(r.TLS).ServerName,
		})
		if a.JWKS {
			writeJWKS(w)
			return
		}
		maps.Copy(w.Header(), a.Header)
		if a.completion != nil {
			a.completion.write(w, a.Corrupt)
			return
		}
		if a.Status >= http.StatusBadRequest {
			writeJSON(w, a.Status, map[string]string{"error": http.StatusText(a.Status)})
			return
		}
		writeJSON(w, a.Status, map[string]string{"api": a.Handle, "method": r.Method, "path": r.URL.Path})
	})
}
