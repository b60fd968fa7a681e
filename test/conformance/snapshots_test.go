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

package conformance

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"net/url"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// snapshots is the output of hack/tools/xds. Its methods stand in for Envoy and the policies.
type snapshots struct {
	Hosts []struct {
		Domains []string
		Routes  []envoyRoute
	}
	Chains        map[string]policyChain
	Subscriptions []struct{ APIID, SubscriptionToken, Status string }
	Keys          []snapshotKey
	Bytes         map[string]int
}

type snapshotKey struct{ APIID, APIKey, Status, ExpiresAt string }

type envoyRoute struct {
	Name, Upstream, Rewrite, RewriteTo string
	Path                               matcher
	Headers                            map[string]matcher
}

type matcher struct{ Exact, Regex string }

type policyChain struct {
	Handle, UUID, Upstream string
	BasePaths              map[string]string
	Policies               []chainedPolicy
}

type chainedPolicy struct {
	Name, ExecutionCondition string
	Parameters               struct {
		Key, Host  string
		StatusCode int
		Request    struct {
			Headers []struct{ Name, Value string }
		}
	}
}

var buildReader = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("../../hack/tools/build.sh", "xds").Output()
})

func (g *gatewayUnderTest) readSnapshots(t *testing.T) *snapshots {
	t.Helper()
	reader, err := buildReader()
	if err != nil {
		t.Fatalf("hack/tools/build.sh xds: %v", err)
	}
	var problem bytes.Buffer
	read := exec.CommandContext(t.Context(), strings.TrimSpace(string(reader)), g.xds)
	read.Stderr = &problem
	out, err := read.Output()
	if err != nil {
		t.Fatalf("%v: %s", err, &problem)
	}
	s := &snapshots{}
	succeeded(t, json.Unmarshal(out, s))
	return s
}

// settledSnapshots returns the snapshots after all writes so far. Events are delivered in order,
// so it creates one more API and waits for that.
func (g *gatewayUnderTest) settledSnapshots(t *testing.T) *snapshots {
	t.Helper()
	if s := g.snapshots.Load(); s != nil {
		return s
	}
	marker := emulator.Call{Path: "/" + g.api(t)}
	tick, deadline := time.Tick(50*time.Millisecond), time.After(time.Minute)
	for {
		if s := g.readSnapshots(t); s.call(marker).Status == http.StatusOK {
			g.snapshots.Store(s)
			return s
		}
		select {
		case <-tick:
		case <-deadline:
			t.Fatalf("the snapshots at %s never got the API %s; are they those of this gateway?", g.xds, marker.Path)
		}
	}
}

var slashes = regexp.MustCompile(`//+`)

// call sets the Status, ChainHandle, UpstreamURL and UpstreamHeader of the answer.
func (s *snapshots) call(c emulator.Call) emulator.Answer {
	header := http.Header{}
	for name := range c.Header {
		header.Set(name, c.Header.Get(name))
	}
	// The router's listener merges slashes.
	c.Path = slashes.ReplaceAllString(c.Path, "/")
	route, ok := s.route(c)
	if !ok {
		return emulator.Answer{Status: http.StatusNotFound}
	}
	chain, ok := s.Chains[route.Name]
	if !ok {
		return emulator.Answer{Status: http.StatusInternalServerError}
	}
	a, host := emulator.Answer{ChainHandle: chain.Handle}, ""
	for _, p := range chain.Policies {
		if !p.appliesTo(c.Provider) {
			continue
		}
		if a.Status = s.run(p, chain.UUID, header); a.Status != 0 {
			return a
		}
		host = cmp.Or(p.Parameters.Host, host)
	}
	upstream, _ := url.Parse(cmp.Or(route.Upstream, chain.Upstream))
	rewrite := regexp.MustCompile(route.Rewrite)
	path := rewrite.ReplaceAllString(c.Path, strings.ReplaceAll(route.RewriteTo, `\1`, "${1}"))
	if base, ok := chain.BasePaths[c.Provider]; ok {
		path = rewrite.ReplaceAllString(c.Path, base+"${1}")
	}
	// An LLM proxy reaches its provider through the router's own listener.
	if upstream.Hostname() == "127.0.0.1" {
		next := s.call(emulator.Call{Method: c.Method, Host: cmp.Or(host, upstream.Host), Path: path, Header: header})
		next.ChainHandle = a.ChainHandle
		return next
	}
	a.Status, a.UpstreamURL, a.UpstreamHeader = http.StatusOK, upstream.Scheme+"://"+strings.TrimSuffix(upstream.Host, ":80")+path, header
	return a
}

// route chooses the virtual host with the longest domain that matches, and then its first route
// that matches. Envoy ignores the case of a host, and tries no second one.
func (s *snapshots) route(c emulator.Call) (envoyRoute, bool) {
	var routes []envoyRoute
	longest := 0
	for _, h := range s.Hosts {
		for _, domain := range h.Domains {
			pattern := matcher{Regex: "(?i)" + strings.ReplaceAll(regexp.QuoteMeta(domain), `\*`, ".+")}
			if len(domain) > longest && pattern.matches(cmp.Or(c.Host, "localhost")) {
				routes, longest = h.Routes, len(domain)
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

func (m matcher) matches(text string) bool {
	if m.Regex == "" {
		return text == m.Exact
	}
	return regexp.MustCompile("^(?:" + m.Regex + ")$").MatchString(text)
}

// appliesTo knows only the conditions by which an LLM proxy selects a provider's credential. That
// of the default provider begins with the case that none is selected.
func (p chainedPolicy) appliesTo(provider string) bool {
	if provider == "" {
		return p.ExecutionCondition == "" || strings.HasPrefix(p.ExecutionCondition, "!")
	}
	return p.ExecutionCondition == "" || strings.Contains(p.ExecutionCondition, "'"+provider+"'")
}

// run returns the status with which a policy ends a call, or 0.
func (s *snapshots) run(p chainedPolicy, api string, header http.Header) int {
	switch p.Name {
	case "subscription-validation":
		if !slices.Contains(s.Subscriptions, struct{ APIID, SubscriptionToken, Status string }{api, hashOf(header.Get(tokenHeader)), "ACTIVE"}) {
			return http.StatusForbidden
		}
	case "api-key-auth":
		if !slices.ContainsFunc(s.Keys, func(k snapshotKey) bool {
			return k.APIID == api && k.APIKey == hashOf(header.Get(p.Parameters.Key)) && k.Status == "active"
		}) {
			return http.StatusUnauthorized
		}
	case "set-headers":
		for _, h := range p.Parameters.Request.Headers {
			header.Set(h.Name, h.Value)
		}
	case "respond":
		return p.Parameters.StatusCode
	}
	return 0
}

func hashOf(credential string) string {
	sum := sha256.Sum256([]byte(credential))
	return hex.EncodeToString(sum[:])
}
