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

package xds

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const tokenHeader = "Subscription-Key"

var slashes = regexp.MustCompile(`//+`)

// Call stands in for Envoy and the policies. It sets the answer's Status, ChainHandle, CountedForPlan and Timeouts,
// and the request that the upstream gets.
func (s *Snapshots) Call(c emulator.Call) emulator.Answer {
	header := http.Header{}
	for name := range c.Header {
		header.Set(name, c.Header.Get(name))
	}
	// A route is compared with the path before the query. The router's listener merges slashes.
	c.Path, _, _ = strings.Cut(c.Path, "?")
	c.Path = slashes.ReplaceAllString(c.Path, "/")
	route, ok := s.route(c)
	if !ok {
		return emulator.Answer{Status: http.StatusNotFound}
	}
	chain, ok := s.Chains[route.Name]
	if !ok {
		return emulator.Answer{Status: http.StatusInternalServerError}
	}
	a, host := emulator.Answer{ChainHandle: chain.Handle}, cmp.Or(c.Host, "localhost")
	for i, p := range chain.Policies {
		if !p.appliesTo(c.Provider) {
			continue
		}
		if a.Status = s.run(p, chain.UUID, header); a.Status != 0 {
			return a
		}
		host, a.CountedForPlan = cmp.Or(p.Parameters.Host, host), a.CountedForPlan || p.countsForPlan(chain.Policies[:i])
	}
	cluster, ok := s.Clusters[cmp.Or(route.Cluster, chain.Cluster)]
	if !ok {
		a.Status = http.StatusServiceUnavailable
		return a
	}
	upstream, _ := url.Parse(cluster.Upstream)
	if route.AutoHostRewrite {
		host = upstream.Hostname()
	}
	a.Timeouts = emulator.Timeouts{Call: seconds(route.TimeoutSeconds), Idle: seconds(route.IdleTimeoutSeconds)}
	rewrite := regexp.MustCompile(route.Rewrite)
	path := rewrite.ReplaceAllString(c.Path, strings.ReplaceAll(route.RewriteTo, `\1`, "${1}"))
	if base, ok := chain.BasePaths[c.Provider]; ok {
		path = rewrite.ReplaceAllString(c.Path, base+"${1}")
	}
	// An LLM proxy reaches its provider through the router's own listener.
	if upstream.Hostname() == "127.0.0.1" && !s.isBackend(upstream) {
		next := s.Call(emulator.Call{Method: c.Method, Host: host, Path: path, Header: header})
		next.ChainHandle, next.Timeouts = a.ChainHandle, next.Timeouts.Within(a.Timeouts)
		return next
	}
	a.Status, a.UpstreamURL, a.UpstreamHeader = http.StatusOK, upstream.Scheme+"://"+strings.TrimSuffix(upstream.Host, ":80")+path, header
	a.UpstreamHost = host
	return a
}

func (s *Snapshots) isBackend(upstream *url.URL) bool {
	b, err := url.Parse(s.Backend)
	return err == nil && b.Hostname() == upstream.Hostname() && cmp.Or(b.Port(), map[string]string{"http": "80", "https": "443"}[b.Scheme]) == upstream.Port()
}

func seconds(n float64) time.Duration { return time.Duration(n * float64(time.Second)) }

// route chooses the virtual host with the domain that matches best, and then its first route
// that matches. Envoy ignores the case of a host, and tries no second one.
func (s *Snapshots) route(c emulator.Call) (envoyRoute, bool) {
	var routes []envoyRoute
	var best []int
	for _, h := range s.Hosts {
		for _, domain := range h.Domains {
			if rank := domainRank(strings.ToLower(domain), strings.ToLower(cmp.Or(c.Host, "localhost"))); slices.Compare(rank, best) > 0 {
				routes, best = h.Routes, rank
			}
		}
	}
	for _, r := range routes {
		ok := r.Path.matches(c.Path)
		for name, m := range r.Headers {
			value := c.Header.Get(name)
			if name == ":method" {
				value = cmp.Or(c.Method, http.MethodGet)
			}
			ok = ok && m.matches(value)
		}
		if ok {
			return r, true
		}
	}
	return envoyRoute{}, false
}

// domainRank is nil if a domain does not match. Envoy takes only one star for a wildcard, and tries the host
// itself, then the longest *.suffix, and then the longest prefix-*.
func domainRank(domain, host string) []int {
	kind, pattern := 2, regexp.QuoteMeta(domain)
	if rest, ok := strings.CutPrefix(pattern, `\*`); ok && rest != "" {
		kind, pattern = 1, ".+"+rest
	} else if rest, ok := strings.CutSuffix(pattern, `\*`); ok {
		kind, pattern = 0, rest+".+"
	}
	if !(matcher{Regex: pattern}).matches(host) {
		return nil
	}
	return []int{kind, len(domain)}
}

// patterns keeps the compiled expressions, because each call tries hundreds of routes.
var patterns sync.Map

func (m matcher) matches(text string) bool {
	if m.Regex == "" {
		return text == m.Exact
	}
	known, _ := patterns.Load(m.Regex)
	pattern, ok := known.(*regexp.Regexp)
	if !ok {
		pattern = regexp.MustCompile("^(?:" + m.Regex + ")$")
		patterns.Store(m.Regex, pattern)
	}
	return pattern.MatchString(text)
}

// appliesTo knows only the conditions by which an LLM proxy selects a provider's credential. That
// of the default provider begins with the case that none is selected.
func (p chainedPolicy) appliesTo(provider string) bool {
	if provider == "" {
		return p.ExecutionCondition == "" || strings.HasPrefix(p.ExecutionCondition, "!")
	}
	return p.ExecutionCondition == "" || strings.Contains(p.ExecutionCondition, "'"+provider+"'")
}

// countsForPlan reports whether a policy counts a call against its plan. Version 2 of subscription-validation leaves
// that to the limiters after it.
func (p chainedPolicy) countsForPlan(earlier []chainedPolicy) bool {
	validates := func(version string) func(chainedPolicy) bool {
		return func(p chainedPolicy) bool {
			return p.Name == "subscription-validation" && strings.HasPrefix(p.Version, version)
		}
	}
	isLimiter := strings.HasPrefix(p.Name, "subscription-") && strings.HasSuffix(p.Name, "-ratelimit")
	return validates("v1")(p) || isLimiter && slices.ContainsFunc(earlier, validates("v2"))
}

// run returns the status with which a policy ends a call, or 0.
func (s *Snapshots) run(p chainedPolicy, api string, header http.Header) int {
	switch p.Name {
	case "subscription-validation":
		hash := HashOf(header.Get(cmp.Or(p.Parameters.SubscriptionKeyHeader, tokenHeader)))
		if !slices.ContainsFunc(s.Subscriptions, func(sub subscription) bool {
			return sub.APIID == api && sub.SubscriptionToken == hash && sub.Status == "ACTIVE"
		}) {
			return http.StatusForbidden
		}
	case "api-key-auth":
		key, hasPrefix := strings.CutPrefix(header.Get(p.Parameters.Key), p.Parameters.ValuePrefix)
		if !hasPrefix || !slices.ContainsFunc(s.Keys, func(k Key) bool {
			return k.APIID == api && k.APIKey == HashOf(strings.TrimSpace(key)) && k.Status == "active"
		}) {
			return http.StatusUnauthorized
		}
	case "set-headers":
		for _, h := range p.Parameters.Request.Headers {
			header.Set(h.Name, h.Value)
		}
	case "oauth2-generator":
		header.Set("Authorization", "Bearer "+cmp.Or(p.Parameters.BearerToken, emulator.OAuth2Token(p.Parameters.ClientID, p.Parameters.ClientSecret)))
	case "respond":
		return p.Parameters.StatusCode
	}
	return 0
}

// HashOf returns the form in which the snapshots have a token or key.
func HashOf(credential string) string {
	sum := sha256.Sum256([]byte(credential))
	return hex.EncodeToString(sum[:])
}
