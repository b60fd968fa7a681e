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
	"context"
	"fmt"

	clusterv3 "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
)

const (
	clusterType  = "type.googleapis.com/envoy.config.cluster.v3.Cluster"
	listenerType = "type.googleapis.com/envoy.config.listener.v3.Listener"
	routeType    = "type.googleapis.com/envoy.config.route.v3.RouteConfiguration"
)

type host struct {
	Domains []string `json:"domains"`
	// Routes in the order in which Envoy tries them, without those that it answers itself.
	Routes []route `json:"routes"`
}

type route struct {
	// Name is METHOD|path|vhost, and selects the policy chain.
	Name    string           `json:"name"`
	Path    match            `json:"path"`
	Headers map[string]match `json:"headers"`
	// Upstream is scheme://host:port, or empty if the policy engine chooses it.
	Upstream string `json:"upstream"`
	// The upstream's path is the caller's, with Rewrite replaced by RewriteTo.
	Rewrite   string `json:"rewrite"`
	RewriteTo string `json:"rewriteTo"`

	// Cluster is empty if the policy engine chooses it.
	Cluster string `json:"cluster"`
	// AutoHostRewrite sends the cluster's host name as Host, whatever the caller or a policy has set.
	AutoHostRewrite bool `json:"autoHostRewrite"`
	// A timeout of 0 is no limit.
	TimeoutSeconds     float64 `json:"timeoutSeconds"`
	IdleTimeoutSeconds float64 `json:"idleTimeoutSeconds"`
}

type cluster struct {
	// Upstream is scheme://host:port of the first endpoint. The scheme is https if the cluster has TLS.
	Upstream              string  `json:"upstream"`
	ConnectTimeoutSeconds float64 `json:"connectTimeoutSeconds"`
}

type match struct {
	Exact string `json:"exact,omitempty"`
	Regex string `json:"regex,omitempty"`
}

func readEnvoy(ctx context.Context, address string, out *output) error {
	snapshots, err := fetch(ctx, address, "router-node", clusterType, listenerType, routeType)
	if err != nil {
		return err
	}
	out.Clusters = map[string]cluster{}
	for _, resource := range snapshots[clusterType].resources {
		var c clusterv3.Cluster
		if err := resource.UnmarshalTo(&c); err != nil {
			return err
		}
		out.Refusals = append(out.Refusals, refusalsOf(&c)...)
		out.Clusters[c.GetName()] = cluster{Upstream: firstEndpoint(&c), ConnectTimeoutSeconds: c.GetConnectTimeout().AsDuration().Seconds()}
	}
	for _, resource := range snapshots[listenerType].resources {
		var l listenerv3.Listener
		if err := resource.UnmarshalTo(&l); err != nil {
			return err
		}
		out.Refusals = append(out.Refusals, refusalsOf(&l)...)
	}
	for _, resource := range snapshots[routeType].resources {
		var c routev3.RouteConfiguration
		if err := resource.UnmarshalTo(&c); err != nil {
			return err
		}
		out.Refusals = append(out.Refusals, refusalsOf(&c)...)
		for _, v := range c.GetVirtualHosts() {
			h := host{Domains: v.GetDomains(), Routes: []route{}}
			for _, r := range v.GetRoutes() {
				if r.GetRoute() != nil {
					h.Routes = append(h.Routes, newRoute(r, out.Clusters))
				}
			}
			out.Hosts = append(out.Hosts, h)
		}
	}
	return nil
}

func firstEndpoint(c *clusterv3.Cluster) string {
	scheme := "http"
	if c.GetTransportSocket() != nil || len(c.GetTransportSocketMatches()) > 0 {
		scheme = "https"
	}
	for _, group := range c.GetLoadAssignment().GetEndpoints() {
		for _, e := range group.GetLbEndpoints() {
			a := e.GetEndpoint().GetAddress().GetSocketAddress()
			return fmt.Sprintf("%s://%s:%d", scheme, a.GetAddress(), a.GetPortValue())
		}
	}
	return ""
}

func newRoute(r *routev3.Route, clusters map[string]cluster) route {
	headers := map[string]match{}
	for _, h := range r.GetMatch().GetHeaders() {
		headers[h.GetName()] = match{Exact: h.GetStringMatch().GetExact(), Regex: h.GetSafeRegexMatch().GetRegex()}
	}
	action := r.GetRoute()
	return route{
		Name:      r.GetName(),
		Path:      match{Exact: r.GetMatch().GetPath(), Regex: r.GetMatch().GetSafeRegex().GetRegex()},
		Headers:   headers,
		Upstream:  clusters[action.GetCluster()].Upstream,
		Rewrite:   action.GetRegexRewrite().GetPattern().GetRegex(),
		RewriteTo: action.GetRegexRewrite().GetSubstitution(),

		Cluster:            action.GetCluster(),
		AutoHostRewrite:    action.GetAutoHostRewrite().GetValue(),
		TimeoutSeconds:     action.GetTimeout().AsDuration().Seconds(),
		IdleTimeoutSeconds: action.GetIdleTimeout().AsDuration().Seconds(),
	}
}
