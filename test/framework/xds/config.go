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
	"encoding/json"
	"fmt"
	"slices"
)

// RouterConfig returns a sorted line for each route, cluster, chain, token and key. Snapshots that serve alike have the same lines.
func (s *Snapshots) RouterConfig() (lines []string) {
	var all struct {
		Hosts []struct {
			Domains []string
			Routes  []json.RawMessage
		}
		Clusters, Chains map[string]json.RawMessage
		Subscriptions    []json.RawMessage
	}
	_ = json.Unmarshal(s.raw, &all) // Read has decoded the same text.
	for _, h := range all.Hosts {
		for _, r := range h.Routes {
			lines = append(lines, fmt.Sprintf("route %s %s", h.Domains, r))
		}
	}
	for name, c := range all.Clusters {
		lines = append(lines, fmt.Sprintf("cluster %s %s", name, c))
	}
	for name, c := range all.Chains {
		lines = append(lines, fmt.Sprintf("chain %s %s", name, c))
	}
	for _, sub := range all.Subscriptions {
		lines = append(lines, fmt.Sprintf("token %s", sub))
	}
	for _, k := range s.Keys {
		lines = append(lines, fmt.Sprint("key ", k))
	}
	slices.Sort(lines)
	return lines
}
