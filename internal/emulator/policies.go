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

// The policies that the router runs. All others let every call pass, and execution conditions
// count as true.
const (
	policySubscription = "subscription-validation"
	policyAPIKey       = "api-key-auth" //nolint:gosec // A name, not a key.
	policySetHeaders   = "set-headers"
	policyRespond      = "respond"
)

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

// hasPolicy reports whether the gateway's image has a policy in a major version.
func (o Options) hasPolicy(name, version string) bool {
	if o.Policies != nil {
		return slices.Contains(o.Policies[name], version)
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
	router *router
	now    time.Time
	// artifact is the internal ID of the chain's owner, whose tokens and keys count.
	artifact string
	header   http.Header
	query    url.Values
}

// run returns the status with which a policy ends the call, or 0.
func (p passage) run(s step) int {
	switch s.name {
	case policySubscription:
		if !p.router.tokens[apiToken{p.artifact, hashOf(strings.TrimSpace(p.header.Get(s.tokenHeader())))}] {
			return http.StatusForbidden
		}
	case policyAPIKey:
		if !p.hasKey(s) {
			return http.StatusUnauthorized
		}
	case policySetHeaders:
		for _, h := range recast[struct{ Headers []headerMatch }](s.params["request"]).Headers {
			p.header.Set(h.Name, h.Value)
		}
	case policyRespond:
		if status, ok := s.params["statusCode"].(float64); ok && status >= 200 && status < 600 {
			return int(status)
		}
		return http.StatusOK
	}
	return 0
}

func (p passage) hasKey(s step) bool {
	sent := p.header.Get(s.keyName())
	if s.text("in") == "query" {
		sent = p.query.Get(s.keyName())
	}
	prefix := strings.TrimSpace(s.text("valuePrefix"))
	if len(sent) < len(prefix) || !strings.EqualFold(sent[:len(prefix)], prefix) {
		return false
	}
	hash, issuer := hashOf(strings.TrimSpace(sent[len(prefix):])), s.text("issuer")
	for _, k := range p.router.keys[p.artifact] {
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
