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

// Command xds prints what a gateway controller tells its router, as JSON: Envoy's routes and clusters,
// the reasons for which Envoy would refuse them, and the policy engine's chains, subscriptions and API keys.
// The output holds the upstreams' credentials. It is a module of its own so that the provider does not
// depend on Envoy's API.
//
//	xds ENVOY_ADDRESS,POLICY_ADDRESS
//
// The controller's default ports are 18000 and 18001.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/anypb"
)

const (
	timeout = 30 * time.Second
	// More than the policy engine takes, so that a gateway that is too full can be read.
	maxBytes = 1 << 30
)

type output struct {
	Hosts []host `json:"hosts"`
	// Clusters by name.
	Clusters map[string]cluster `json:"clusters"`
	// Refusals say why Envoy would refuse all clusters, all listeners or all routes. They leave out the
	// size of an expression, which test/framework/xds estimates.
	Refusals []string `json:"refusals"`
	// Chains by the name of their route.
	Chains        map[string]chain  `json:"chains"`
	Subscriptions []json.RawMessage `json:"subscriptions"`
	Keys          []json.RawMessage `json:"keys"`
	// Bytes is the size of each of the policy engine's snapshots, by type.
	Bytes map[string]int `json:"bytes"`
}

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "xds:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	envoy, policy, ok := strings.Cut(strings.Join(args, ","), ",")
	if !ok {
		return errors.New("usage: xds ENVOY_ADDRESS,POLICY_ADDRESS, such as localhost:18000,localhost:18001")
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	var out output
	if err := readEnvoy(ctx, envoy, &out); err != nil {
		return fmt.Errorf("cannot read Envoy's snapshots at %s: %w", envoy, err)
	}
	if err := readPolicyEngine(ctx, policy, &out); err != nil {
		return fmt.Errorf("cannot read the policy engine's snapshots at %s: %w", policy, err)
	}
	return json.NewEncoder(os.Stdout).Encode(out)
}

type snapshot struct {
	resources []*anypb.Any
	bytes     int
}

// fetch returns the current snapshot of each type, as the given node gets it.
func fetch(ctx context.Context, address, node string, typeURLs ...string) (map[string]snapshot, error) {
	conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxBytes)))
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	stream, err := discoveryv3.NewAggregatedDiscoveryServiceClient(conn).StreamAggregatedResources(ctx)
	if err != nil {
		return nil, err
	}
	// No answer is acknowledged, so each type is sent once.
	snapshots := map[string]snapshot{}
	for _, typeURL := range typeURLs {
		if err := stream.Send(&discoveryv3.DiscoveryRequest{Node: &corev3.Node{Id: node}, TypeUrl: typeURL}); err != nil {
			return nil, fmt.Errorf("%s: %w", typeURL, err)
		}
		answer, err := stream.Recv()
		if err != nil {
			return nil, fmt.Errorf("%s: %w", typeURL, err)
		}
		snapshots[typeURL] = snapshot{resources: answer.GetResources(), bytes: proto.Size(answer)}
	}
	return snapshots, nil
}
