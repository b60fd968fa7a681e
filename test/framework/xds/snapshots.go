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

// Package xds reads the snapshots that a real gateway's controller sends to its router, and decides from them
// whether a call would pass. It runs no Envoy and no policy.
package xds

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// Snapshots is the output of hack/tools/xds.
type Snapshots struct {
	Hosts []struct {
		Domains []string
		Routes  []envoyRoute
	}
	Clusters      map[string]struct{ Upstream string }
	Chains        map[string]policyChain
	Subscriptions []subscription
	Keys          []Key
	Bytes         map[string]int
	// Refusals say why Envoy would refuse all clusters, all listeners or all routes.
	Refusals []string

	// Backend is the URL of a backend. Call takes any other upstream on 127.0.0.1 for the router's own listener.
	Backend string `json:"-"`

	// raw is the whole output, also the parts that no call depends on.
	raw []byte
}

type subscription struct {
	APIID, SubscriptionToken, Status string
	ThrottleLimitCount               int64
	Conditions                       json.RawMessage
}

// ConditionsOf returns the conditions of a token's plan, or nil.
func (s *Snapshots) ConditionsOf(token string) json.RawMessage {
	for _, sub := range s.Subscriptions {
		if sub.SubscriptionToken == HashOf(token) {
			return sub.Conditions
		}
	}
	return nil
}

// LimitOf returns the number of calls that a token's plan allows, or 0.
func (s *Snapshots) LimitOf(token string) int64 {
	for _, sub := range s.Subscriptions {
		if sub.SubscriptionToken == HashOf(token) {
			return sub.ThrottleLimitCount
		}
	}
	return 0
}

// A Key is an API key in the snapshots. APIKey is the hash of its value.
type Key struct{ APIID, Name, APIKey, Status, ExpiresAt string }

type envoyRoute struct {
	Name, Cluster, Upstream, Rewrite, RewriteTo string
	AutoHostRewrite                             bool
	TimeoutSeconds, IdleTimeoutSeconds          float64
	Path                                        matcher
	Headers                                     map[string]matcher
}

type matcher struct{ Exact, Regex string }

type policyChain struct {
	Handle, UUID, Cluster, Upstream string
	BasePaths                       map[string]string
	Policies                        []chainedPolicy
}

type chainedPolicy struct {
	Name, Version, ExecutionCondition string
	Parameters                        struct {
		Key, ValuePrefix, Host string
		SubscriptionKeyHeader  string
		ClientID, ClientSecret string
		BearerToken            string
		StatusCode             int
		Request                struct {
			Headers []struct{ Name, Value string }
		}
	}
}

var buildReader = sync.OnceValues(func() ([]byte, error) {
	module, err := exec.CommandContext(context.Background(), "go", "env", "GOMOD").Output()
	if err != nil {
		return nil, err
	}
	root := filepath.Dir(string(module))
	return exec.CommandContext(context.Background(), filepath.Join(root, "hack", "tools", "build.sh"), "xds").Output() //nolint:gosec // The project's own script.
})

// Replicas splits GATEWAY_XDS into the pair of addresses of each replica. The result is never empty.
func Replicas(addresses string) (pairs []string) {
	for pair := range slices.Chunk(strings.Split(addresses, ","), 2) {
		pairs = append(pairs, strings.Join(pair, ","))
	}
	return pairs
}

// Read returns the snapshots at the first pair of addresses, or an error if Envoy would refuse them. The working
// directory must be a folder in test.
func Read(ctx context.Context, addresses string) (*Snapshots, error) {
	s, err := ReadUnchecked(ctx, addresses)
	if err == nil && len(s.Refusals) > 0 {
		return nil, fmt.Errorf("the router would refuse the update of all APIs: %s", strings.Join(s.Refusals, "; "))
	}
	return s, err
}

// ReadUnchecked is Read for a test that expects Refusals, or only tries the addresses.
func ReadUnchecked(ctx context.Context, addresses string) (*Snapshots, error) {
	reader, err := buildReader()
	if err != nil {
		return nil, fmt.Errorf("hack/tools/build.sh xds: %w", err)
	}
	var problem bytes.Buffer
	read := exec.CommandContext(ctx, strings.TrimSpace(string(reader)), Replicas(addresses)[0]) //nolint:gosec // The project's own tool.
	read.Stderr = &problem
	out, err := read.Output()
	if err != nil {
		return nil, fmt.Errorf("%w: %s", err, &problem)
	}
	s := &Snapshots{raw: out}
	if err := json.Unmarshal(out, s); err != nil {
		return nil, err
	}
	s.Refusals = append(s.Refusals, s.refusedExpressions()...)
	return s, nil
}

// refusedExpressions applies the limits of RE2 that Go's own parser lacks.
func (s *Snapshots) refusedExpressions() (found []string) {
	for _, h := range s.Hosts {
		for _, r := range h.Routes {
			expressions := []string{r.Path.Regex, r.Rewrite}
			for _, m := range r.Headers {
				expressions = append(expressions, m.Regex)
			}
			if slices.ContainsFunc(expressions, func(e string) bool {
				return routing.ProgramSize(e) > routing.MaxProgramSize || routing.HasForeignClass(e)
			}) {
				found = append(found, fmt.Sprintf("route %s: an expression is too large for RE2, or has a class that RE2 lacks", r.Name))
			}
		}
	}
	return found
}

// RouterCredentials returns the keys and active tokens of the artifact with a handle.
func (s *Snapshots) RouterCredentials(handle string) (all []emulator.RouterCredential) {
	var id string
	for _, c := range s.Chains {
		if c.Handle == handle {
			id = c.UUID
		}
	}
	for _, k := range s.Keys {
		if k.APIID == id {
			all = append(all, emulator.RouterCredential{KeyName: k.Name, Hash: k.APIKey})
		}
	}
	for _, sub := range s.Subscriptions {
		if sub.APIID == id && sub.Status == "ACTIVE" {
			all = append(all, emulator.RouterCredential{Hash: sub.SubscriptionToken})
		}
	}
	return all
}
