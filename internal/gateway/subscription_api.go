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
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"
)

// A request for subscriptions names its API by a handle, without a kind. From 2.0.0-alpha on, that means the REST API
// with the handle, or else the MCP proxy. This file keeps a request from reaching the other kind. See
// resolveAPIIDByHandle in https://github.com/wso2/api-platform/tree/release/ai-gateway/v2.0.0-alpha/gateway/gateway-controller/pkg/api/handlers.

// APIName returns the one text by which records and requests name a subscription's API: the handle of a REST API, or
// the Path of another kind. No handle has a slash, so two kinds never share a name.
func (p APIKeyParent) APIName() string {
	if p.Kind == KindRestAPI || p.Kind == "" || p.Handle == "" {
		return p.Handle
	}
	return p.Path()
}

// ParseAPIName is the reverse of APIName.
func ParseAPIName(name string) APIKeyParent {
	if handle, ok := strings.CutPrefix(name, string(KindMCP)+"/"); ok {
		return APIKeyParent{Kind: KindMCP, Handle: handle}
	}
	return APIKeyParent{Kind: KindRestAPI, Handle: name}
}

// OfferedPlans returns the names of the plans that an artifact offers to subscriptions.
func OfferedPlans(spec AnySpec) []string {
	switch s := spec.(type) {
	case RestAPISpec:
		return s.SubscriptionPlans
	case MCPSpec:
		return s.SubscriptionPlans
	}
	return nil
}

// apiIDs are the last known internal IDs of APIs, by APIName. Only an API's subscriptions show its internal ID.
type apiIDs struct {
	mu sync.Mutex
	m  map[string]string
	// names is the reverse of m.
	names map[string]string
}

func (a *apiIDs) set(name, internalID string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.m == nil {
		a.m, a.names = map[string]string{}, map[string]string{}
	}
	delete(a.names, a.m[name])
	a.m[name], a.names[internalID] = internalID, name
}

// APINameOf returns the APIName whose last create or list has shown an internal ID, or "".
func (c *Client) APINameOf(internalID string) string {
	c.apiIDs.mu.Lock()
	defer c.apiIDs.mu.Unlock()
	return c.apiIDs.names[internalID]
}

// InternalID returns the internal ID that the last create or list for an APIName has shown, or "".
func (c *Client) InternalID(name string) string {
	c.apiIDs.mu.Lock()
	defer c.apiIDs.mu.Unlock()
	return c.apiIDs.m[name]
}

const (
	// supportTrust is how long an answer of lacksMCPSubscriptions holds. A gateway can be upgraded under one address.
	supportTrust = time.Minute
	// supportPatience limits the wait for that answer, behind which a revocation may be queued.
	supportPatience = time.Second
)

type mcpSupport struct {
	mu    sync.Mutex
	until time.Time
	lacks bool
}

// lacksMCPSubscriptions reports whether the gateway is known to be older than 2.0.0-alpha. Any other answer than an
// unknown route counts as no, which only costs the checks of withAPIID.
func (c *Client) lacksMCPSubscriptions(ctx context.Context) bool {
	s := &c.mcpSupport
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := c.o.Now(); !now.Before(s.until) {
		_, e := c.askHealth(ctx, KindSubscription, supportPatience)
		s.until, s.lacks = now.Add(supportTrust), isUnknownRoute(e)
	}
	return s.lacks
}

// withAPIID calls send with the apiId that leads to the named API, and to no API of another kind.
func (c *Client) withAPIID(ctx context.Context, verb Verb, name string, send func(ctx context.Context, apiID string) error) error {
	api := ParseAPIName(name)
	if c.lacksMCPSubscriptions(ctx) {
		if api.Kind == KindMCP {
			return c.apiMissing(verb, "this gateway takes no subscriptions to an Mcp, which need gateway 2.0.0-alpha or later")
		}
		return send(ctx, name)
	}
	// One deadline for the reads and the write: callers rely on when a write can last take effect.
	ctx, cancel := context.WithTimeout(ctx, c.o.Timeout)
	defer cancel()

	// An internal ID needs no check, so a burst still costs one request for each subscription.
	if id := c.InternalID(name); id != "" {
		if err := send(ctx, id); !IsAPIMissing(err) {
			return err
		}
		c.apiIDs.set(name, "") // The API may have been created again.
	}
	id, err := c.findAPIID(ctx, verb, api)
	if err != nil {
		return err
	}
	return send(ctx, id)
}

func (c *Client) findAPIID(ctx context.Context, verb Verb, api APIKeyParent) (string, error) {
	hasRestAPI, err := c.hasArtifact(ctx, KindRestAPI, api.Handle)
	if err != nil || hasRestAPI && api.Kind == KindRestAPI {
		return api.Handle, err
	}
	hasMCP, err := c.hasArtifact(ctx, KindMCP, api.Handle)
	switch wantsMCP := api.Kind == KindMCP; {
	case err != nil:
		return "", err
	case hasMCP != wantsMCP:
		return "", c.apiMissing(verb, fmt.Sprintf("the gateway has no %s", api))
	case hasRestAPI:
		return c.findShadowedMCP(ctx, verb, api)
	}
	// If neither kind has the handle, it may be an internal ID.
	return api.Handle, nil
}

func (c *Client) hasArtifact(ctx context.Context, kind Kind, handle string) (bool, error) {
	_, err := c.GetArtifact(ctx, kind, handle)
	// A proxy that hides the MCP proxies from the provider must not stop the subscriptions to REST APIs.
	if IsAbsent(err) || kind == KindMCP && IsHidden(err) {
		return false, nil
	}
	return err == nil, err
}

func (c *Client) apiMissing(verb Verb, message string) *Error {
	e := c.newError(Call{Kind: KindSubscription, Verb: verb})
	e.Reason, e.Subject, e.Message = ReasonMissingDependency, SubjectAPI, message
	return e
}

// errNoSubscriptions is the cause of a refusal for an MCP proxy that is known to have no subscriptions.
var errNoSubscriptions = errors.New("the MCP proxy has no subscriptions")

// findShadowedMCP returns the internal ID of an MCP proxy whose handle a REST API has too. No request reaches that proxy
// by its handle, so its ID is the one that subscriptions have and that belongs to no other API.
func (c *Client) findShadowedMCP(ctx context.Context, verb Verb, proxy APIKeyParent) (string, error) {
	all, err := c.listSubscriptions(ctx, SubscriptionFilter{})
	if err != nil {
		return "", err
	}
	ids := map[string]bool{}
	for _, s := range all {
		ids[s.APIID] = true
	}
	reachable, shadowed, err := c.subscribedAPIs(ctx)
	if err != nil {
		return "", err
	}
	unidentified := func(apis []APIKeyParent) (rest []APIKeyParent) {
		for _, api := range apis {
			if id := c.InternalID(api.APIName()); ids[id] {
				delete(ids, id)
			} else {
				rest = append(rest, api)
			}
		}
		return rest
	}
	reachable, shadowed = unidentified(reachable), unidentified(shadowed)
	for i := 0; i < len(reachable) && len(ids) > 0; i++ {
		listed, err := c.listSubscriptions(ctx, SubscriptionFilter{APIID: reachable[i].Handle})
		if err != nil && !IsAPIMissing(err) {
			return "", err
		}
		if len(listed) > 0 {
			c.apiIDs.set(reachable[i].APIName(), listed[0].APIID)
			delete(ids, listed[0].APIID)
		}
	}
	for id := range ids {
		if len(ids) == 1 && len(shadowed) == 1 {
			return id, nil
		}
	}
	refusal := c.newError(Call{Kind: KindSubscription, Verb: verb})
	refusal.Reason, refusal.Message = ReasonInvalid, ShadowedMCP(proxy.Handle)
	if len(ids) == 0 {
		refusal.Cause = errNoSubscriptions
	}
	return "", refusal
}

// ShadowedMCP says why an MCP proxy that shares its handle with a REST API takes no first subscription.
func ShadowedMCP(handle string) string {
	return fmt.Sprintf("a RestApi has the handle %q too, and the gateway takes that handle for the RestApi; give the Mcp another name and displayName", handle)
}

// subscribedAPIs returns the APIs that a handle leads to, and the MCP proxies whose handle leads to a REST API.
func (c *Client) subscribedAPIs(ctx context.Context) (reachable, shadowed []APIKeyParent, _ error) {
	taken := map[string]bool{}
	for _, kind := range SubscribedKinds() {
		listed, err := c.ListArtifacts(ctx, kind)
		if err != nil {
			return nil, nil, err
		}
		for _, a := range listed {
			if api := (APIKeyParent{Kind: kind, Handle: a.Metadata.Name}); taken[api.Handle] {
				shadowed = append(shadowed, api)
			} else {
				taken[api.Handle], reachable = true, append(reachable, api)
			}
		}
	}
	return reachable, shadowed, nil
}
