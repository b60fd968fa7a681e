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

package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/structpb"
)

const (
	typePrefix       = "api-platform.wso2.org/v1."
	chainType        = typePrefix + "PolicyChainConfig"
	routeConfigType  = typePrefix + "RouteConfig"
	subscriptionType = typePrefix + "SubscriptionState"
	keyType          = typePrefix + "APIKeyState"
)

// A chain is what the policy engine does with the calls of one route.
type chain struct {
	owner
	// Upstream is the URL that the engine chooses where Envoy's route names none.
	Upstream string `json:"upstream"`
	// Cluster is the cluster that the engine then names to Envoy.
	Cluster string `json:"cluster,omitempty"`
	// BasePaths has the path of each upstream that a policy can select, by name.
	BasePaths map[string]string `json:"basePaths,omitempty"`
	Policies  json.RawMessage   `json:"policies"`

	// policiesKey names the chain that has the policies, if that is not the route's own.
	policiesKey string
}

type owner struct {
	Kind   string `json:"kind"`
	Handle string `json:"handle"`
	// UUID is the apiId of the owner's subscriptions and keys.
	UUID  string `json:"uuid"`
	Vhost string `json:"vhost"`
}

// resource has the fields of all four types.
type resource struct {
	Configuration struct {
		Routes []struct {
			Key      string          `json:"route_key"`
			Policies json.RawMessage `json:"policies"`
		} `json:"routes"`
	} `json:"configuration"`

	Key      string `json:"route_key"`
	Owner    owner  `json:"metadata"`
	Upstream struct {
		URL string `json:"url"`
	} `json:"default_upstream"`
	Cluster   string            `json:"default_upstream_cluster"`
	BasePaths map[string]string `json:"upstream_definition_paths"`

	Resolver       string `json:"resolver_name"`
	ResolverConfig struct {
		Operation string `json:"operation"`
	} `json:"resolver_config"`

	Subscriptions []json.RawMessage `json:"subscriptions"`
	Keys          []json.RawMessage `json:"apiKeys"`
}

func readPolicyEngine(ctx context.Context, address string, out *output) error {
	snapshots, err := fetch(ctx, address, "policy-engine", chainType, routeConfigType, subscriptionType, keyType)
	if err != nil {
		return err
	}
	out.Chains, out.Bytes = map[string]chain{}, map[string]int{}
	out.Subscriptions, out.Keys = []json.RawMessage{}, []json.RawMessage{}
	for typeURL, s := range snapshots {
		out.Bytes[strings.TrimPrefix(typeURL, typePrefix)] = s.bytes
		for _, wrapped := range s.resources {
			r, err := unwrap(wrapped)
			if err != nil {
				return fmt.Errorf("%s: %w", typeURL, err)
			}
			out.add(r)
		}
	}
	for key, c := range out.Chains {
		if c.policiesKey != "" {
			c.Policies = out.Chains[c.policiesKey].Policies
			out.Chains[key] = c
		}
	}
	return nil
}

// policiesKey returns the chain that the policy engine selects for a route of an MCP proxy or an agent, or "".
// A call to an agent's JSON-RPC endpoint names its operation in the body, and counts as a SendMessage.
func (r resource) policiesKey() string {
	operation := map[string]string{"mcp": "mcp", "a2a": cmp.Or(r.ResolverConfig.Operation, "SendMessage")}[r.Resolver]
	if operation == "" {
		return ""
	}
	return strings.Join([]string{r.Owner.UUID, r.Owner.Vhost, operation}, "\x1f")
}

func (out *output) add(r resource) {
	for _, route := range r.Configuration.Routes {
		c := out.Chains[route.Key]
		c.Policies = route.Policies
		out.Chains[route.Key] = c
	}
	if r.Key != "" {
		c := out.Chains[r.Key]
		c.owner, c.Upstream, c.Cluster, c.BasePaths = r.Owner, r.Upstream.URL, r.Cluster, r.BasePaths
		c.policiesKey = r.policiesKey()
		out.Chains[r.Key] = c
	}
	out.Subscriptions = append(out.Subscriptions, r.Subscriptions...)
	out.Keys = append(out.Keys, r.Keys...)
}

// unwrap decodes a Struct inside an Any, which xDS has put inside another Any.
func unwrap(outer *anypb.Any) (resource, error) {
	var (
		inner  anypb.Any
		fields structpb.Struct
		r      resource
	)
	if err := proto.Unmarshal(outer.GetValue(), &inner); err != nil {
		return r, err
	}
	if err := proto.Unmarshal(inner.GetValue(), &fields); err != nil {
		return r, err
	}
	text, err := json.Marshal(fields.AsMap())
	if err != nil {
		return r, err
	}
	err = json.Unmarshal(text, &r)
	return r, err
}
