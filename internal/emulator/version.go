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

// Version is the release of the gateway that is emulated.
type Version string

// The versions. The zero value is 1.2.0, or a later one if the generation is InPlace.
const (
	// Version100 has its routes at the root only. That is enough to be recognised and refused;
	// the other shapes of its answers about REST APIs are not emulated.
	Version100 Version = "1.0.0"

	// Version110 has another base path, takes only the apiVersion v1alpha1, drops the fields
	// that came later, and has other answers and roles in authentication.
	Version110 Version = "1.1.0"

	Version120 Version = "1.2.0"

	// Version20260924 adds agents, price fields and the policy of an auth. See newer.go.
	Version20260924 Version = "2026.09.24"

	// Version2026100 has all of Version20260924, and adds mutual TLS, GraphQL APIs and fault policies.
	Version2026100 Version = "2026.10.0"

	// Version200Alpha is a pre-release. It has all of Version2026100, and adds a plan's conditions, subscriptions to
	// MCP proxies, and models.
	Version200Alpha Version = "2.0.0-alpha"
)

const (
	basePath110     = "/api/management/v0.9"
	apiVersion      = "gateway.api-platform.wso2.com/v1"
	apiVersionAlpha = "gateway.api-platform.wso2.com/v1alpha1"
)

func (v Version) before120() bool { return v == Version100 || v == Version110 }

func (v Version) since2026100() bool { return v == Version2026100 || v.since200() }

func (v Version) since200() bool { return v == Version200Alpha }

// generation returns the generation of the release.
func (v Version) generation() Generation {
	if v.since2026100() {
		return InPlace
	}
	return Legacy
}

func (v Version) basePath() string {
	if v == Version100 {
		return ""
	}
	if v == Version110 {
		return basePath110
	}
	return BasePath
}

func (v Version) apiVersion() string {
	if v.before120() {
		return apiVersionAlpha
	}
	return apiVersion
}

// SetVersion up- or downgrades the gateway under the same address. Its content stays, and so does
// its generation: see SetGeneration.
func (g *Gateway) SetVersion(v Version) {
	g.store.lock()
	defer g.store.mu.Unlock()
	g.store.version = v
	g.store.provisionEndpoint()
	g.mux.Store(g.routes(v))
}

func (g *Gateway) version() Version {
	g.store.lock()
	defer g.store.mu.Unlock()
	return g.store.version
}

// dropUnknown removes the fields that the version does not know.
func (v Version) dropUnknown(spec *apiSpec) {
	if !v.since2026100() {
		spec.dropSince2026100()
	}
	if !v.before120() {
		return
	}
	spec.Resilience = nil
	for i := range spec.Operations {
		spec.Operations[i].Match, spec.Operations[i].Resilience = nil, nil
	}
}

// dropSince2026100 removes tls blocks and fault policies.
func (s *apiSpec) dropSince2026100() {
	dropTLS(value(s.UpstreamDefinitions))
	s.FaultPolicies, s.Upstream.Main.TLS = nil, nil
	if s.Upstream.Sandbox != nil {
		s.Upstream.Sandbox.TLS = nil
	}
	for i := range s.Operations {
		s.Operations[i].FaultPolicies = nil
	}
}

// dropSince2026100 removes tls blocks and fault policies.
func (s *artifactSpec) dropSince2026100() {
	dropTLS(value(s.UpstreamDefinitions))
	s.FaultPolicies, s.GlobalFaultPolicies, s.OperationFaultPolicies = nil, nil, nil
	if s.Upstream != nil {
		s.Upstream.TLS = nil
	}
	if s.A2A != nil {
		s.A2A.dropFaultPolicies()
	}
}

func dropTLS(definitions []upstreamDefinition) {
	for i := range definitions {
		definitions[i].TLS = nil
	}
}
