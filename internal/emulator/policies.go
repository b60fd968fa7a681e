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
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
)

// The policies that the router runs, beside those of limits.go and mtlsauth.go. All others let
// every call pass, and execution conditions count as true.
const (
	policySubscription = "subscription-validation"
	policyAPIKey       = "api-key-auth" //nolint:gosec // A name, not a key.
	policySetHeaders   = "set-headers"
	policyRespond      = "respond"
)

// limiters count a call against its plan, after subscription-validation v2. All came with gateway 2.0.0-alpha.
var limiters = []string{"subscription-request-ratelimit", "subscription-tool-ratelimit", "subscription-token-ratelimit"}

// The policies in the image of gateway 1.2.0, by major version.
var shippedPolicies = map[string][]string{
	"v0": strings.Fields(`aws-authentication granite-guardian-prompt-injection llm-header-router
		nvidia-nemoguard-content-safety openai-to-anthropic-transformer openai-to-azure-openai-transformer
		openai-to-bedrock-transformer openai-to-gemini-transformer openai-to-mistral-transformer
		prompt-compressor redirect`),
	"v1": strings.Fields(`advanced-ratelimit analytics-header-filter api-key-auth aws-bedrock-guardrail
		azure-content-safety-content-moderation backend-jwt basic-auth basic-ratelimit content-length-guardrail
		cors dynamic-endpoint host-rewrite interceptor-service json-schema-guardrail json-xml-mediator jwt-auth
		llm-cost llm-cost-based-ratelimit log-message mcp-acl-list mcp-auth mcp-authz mcp-ratelimit mcp-rewrite
		model-round-robin model-weighted-round-robin opaque-token-auth pii-masking-regex prompt-decorator
		prompt-template regex-guardrail remove-headers request-rewrite respond semantic-cache
		semantic-prompt-guard semantic-tool-filtering sentence-count-guardrail set-headers
		subscription-validation token-based-ratelimit url-guardrail word-count-guardrail`),
}

// lacksPolicy reports whether the gateway's image has a policy in no version.
func (g *Gateway) lacksPolicy(name string) bool {
	return slices.Contains(g.store.missingPolicies, name) || name == policyMTLS && !g.store.version.since2026100() ||
		slices.Contains(limiters, name) && !g.store.version.since200()
}

// RestartWithout restarts the gateway with an image that lacks the named policies, in place of
// Options.MissingPolicies.
func (g *Gateway) RestartWithout(policies ...string) {
	g.store.lock()
	g.store.missingPolicies = policies
	g.store.mu.Unlock()
	g.Restart()
}

// skipMissingPolicies leaves the policies that the image lacks out of the chains. A gateway logs
// an error for each, and serves the route.
func (s *store) skipMissingPolicies(kind Kind, routes []route) []route {
	if len(s.missingPolicies) == 0 {
		return routes
	}
	for i, r := range routes {
		routes[i].chain = slices.DeleteFunc(slices.Clone(r.chain), func(p step) bool { return slices.Contains(s.missingPolicies, p.name) })
		if kind == GraphQLAPIs && len(routes[i].chain) < len(r.chain) {
			// A controller starts only with skip_invalid_deployments_on_startup then, and leaves the API out.
			return nil
		}
	}
	return routes
}

// hasPolicy reports whether the gateway's image has a policy in a major version.
func (g *Gateway) hasPolicy(name, version string) bool {
	if name == policySubscription && version == "v2" && g.store.version.since200() {
		return true
	}
	if g.options.Policies != nil {
		return slices.Contains(g.options.Policies[name], version)
	}
	for major, names := range shippedPolicies {
		if slices.Contains(names, name) {
			return major == version
		}
	}
	return true
}

// A passage is a call on its way through a chain.
type passage struct {
	router  *router
	version Version
	now     time.Time
	// hasPlan is true once subscription-validation v2 has looked up the caller's plan for the limiters.
	hasPlan bool
	// route has the chain. Its owner's tokens and keys count.
	route ownedRoute
	// sent are the caller's headers, and header those for the upstream.
	sent, header http.Header
	query        url.Values
	answer       *Answer
	// certificate is the caller's, and pool has the CAs to verify it with.
	certificate string
	pool        pool
	// nanoDollars is the price of the response, once the policy llm-cost has seen it.
	nanoDollars int64
}

// run returns the status with which a policy ends the call, or 0.
func (p *passage) run(s step) int {
	switch s.name {
	case policySubscription:
		if !p.router.tokens[apiToken{p.route.owner.id, hashOf(strings.TrimSpace(p.header.Get(s.tokenHeader())))}] {
			return http.StatusForbidden
		}
		p.hasPlan = s.version == "v2" || s.version == "" && p.version.since200()
		p.answer.CountedForPlan = p.answer.CountedForPlan || !p.hasPlan
	case policyMTLS:
		return p.authenticate(s)
	case policyAPIKey:
		if !p.hasKey(s) {
			return http.StatusUnauthorized
		}
		if s.text("in") != "query" {
			p.header.Del(s.keyName())
		}
	case policySetHeaders:
		s.setHeaders("request", p.header)
	case policyRespond:
		if status, ok := s.params["statusCode"].(float64); ok && status >= 200 && status < 600 {
			return int(status)
		}
		return http.StatusOK
	default:
		p.answer.CountedForPlan = p.answer.CountedForPlan || p.hasPlan && slices.Contains(limiters, s.name)
		return p.admit(s)
	}
	return 0
}

// respond runs a policy on the upstream's response.
func (p *passage) respond(s step) {
	if (s.name == policyTokenLimit || s.name == policyLLMCost) && value(p.answer.completion).encoding == encodingGzip {
		p.answer.Corrupt = true
	}
	switch s.name {
	case policySetHeaders:
		s.setHeaders("response", p.answer.Header)
	case policyLLMCost:
		if !p.route.unpriced {
			p.nanoDollars = p.answer.completion.nanoDollars()
		}
	default:
		p.charge(s)
	}
}

func (s step) setHeaders(phase string, header http.Header) {
	for _, h := range recast[struct{ Headers []headerMatch }](s.params[phase]).Headers {
		if s.text("mode") == "append" {
			header.Add(h.Name, h.Value)
		} else {
			header.Set(h.Name, h.Value)
		}
	}
}

// lastOfEachName is what gateway 1.1.0 makes of an API's own policies: it looks them up by name,
// so the last entry of a name runs in place of the others.
func lastOfEachName(policies *[]policy) *[]policy {
	last := map[string]policy{}
	for _, p := range value(policies) {
		last[p.Name] = p
	}
	var run []policy
	for _, p := range value(policies) {
		run = append(run, last[p.Name])
	}
	return &run
}

func (p *passage) hasKey(s step) bool {
	sent := p.sent.Get(s.keyName())
	if s.text("in") == "query" {
		sent = p.query.Get(s.keyName())
	}
	prefix := strings.TrimSpace(s.text("valuePrefix"))
	if len(sent) < len(prefix) || !strings.EqualFold(sent[:len(prefix)], prefix) {
		return false
	}
	hash, issuer := hashOf(strings.TrimSpace(sent[len(prefix):])), s.text("issuer")
	for _, k := range p.router.keys[p.route.owner.id] {
		if k.hash == hash && !differs(issuer, k.issuer) && (k.expiresAt == nil || !p.now.After(*k.expiresAt)) {
			return true
		}
	}
	return false
}

func (s step) text(param string) string {
	text, _ := s.params[param].(string)
	return text
}

func (s step) tokenHeader() string {
	return cmp.Or(s.text("subscriptionKeyHeader"), "Subscription-Key")
}

func (s step) keyName() string { return cmp.Or(s.text("key"), "API-Key") }
