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
	"cmp"
	"context"
	"errors"
	"time"
)

// Deployment states of an API.
const (
	StateDeployed   = "deployed"
	StateUndeployed = "undeployed"
)

// RestAPI is an API as the gateway reports it. A list resolves $version in Spec.Context, a get
// does not.
type RestAPI = Artifact[RestAPISpec]

// Metadata of an object that has a handle.
type Metadata struct {
	// Name is the handle.
	Name        string            `json:"name"`
	Labels      map[string]string `json:"labels,omitempty"`
	Annotations map[string]string `json:"annotations,omitempty"`
}

// ResourceStatus is the status that the gateway reports for an object.
type ResourceStatus struct {
	// ID is equal to the handle.
	ID string `json:"id,omitempty"`
	// State is the desired deployment state, not proof of deployment.
	State      string    `json:"state,omitempty"`
	CreatedAt  time.Time `json:"createdAt,omitzero"`
	UpdatedAt  time.Time `json:"updatedAt,omitzero"`
	DeployedAt time.Time `json:"deployedAt,omitzero"`
}

// RestAPISpec is everything a gateway accepts in the spec of an API. Nil and
// empty lists and maps are not sent.
type RestAPISpec struct {
	DisplayName         string               `json:"displayName"`
	Version             string               `json:"version"`
	Context             string               `json:"context"`
	UpstreamDefinitions []UpstreamDefinition `json:"upstreamDefinitions,omitempty"`
	Upstream            Upstreams            `json:"upstream"`
	Vhosts              *Vhosts              `json:"vhosts,omitempty"`
	// SubscriptionPlans are names of plans; the gateway does not check them.
	SubscriptionPlans []string    `json:"subscriptionPlans,omitempty"`
	Policies          []Policy    `json:"policies,omitempty"`
	Resilience        *Resilience `json:"resilience,omitempty"`
	Operations        []Operation `json:"operations"`
	DeploymentState   string      `json:"deploymentState,omitempty"`

	FaultPolicies []Policy `json:"faultPolicies,omitempty" since:"2026.10.0"`
}

// ResolvedContext is the context with $version resolved, as a list has it.
func (s RestAPISpec) ResolvedContext() string { return s.Summary().ResolvedContext() }

// Summary implements ArtifactSpec.
func (s RestAPISpec) Summary() Summary {
	return Summary{
		DisplayName: s.DisplayName, Version: s.Version, Context: s.Context, DeploymentState: s.DeploymentState,
		Vhost: cmp.Or(s.Vhosts, &Vhosts{}).Main, Upstream: AuthenticatedUpstream{Upstream: s.Upstream.Main}, UpstreamDefinitions: s.UpstreamDefinitions,
		Sandbox: s.Upstream.Sandbox, Resilience: s.Resilience,
	}
}

// WithVhost implements ArtifactSpec.
func (s RestAPISpec) WithVhost(host string) RestAPISpec {
	s.Vhosts = &Vhosts{Main: host, Sandbox: "sandbox." + host}
	return s
}

// Undeployed implements ArtifactSpec.
func (s RestAPISpec) Undeployed() RestAPISpec {
	s.DeploymentState = StateUndeployed
	return s
}

// WithAuth implements ArtifactSpec. An API has no auth.
func (s RestAPISpec) WithAuth(func(path string, a *Auth) *Auth) RestAPISpec { return s }

func (RestAPISpec) route() artifactRoute { return artifactRoute{KindRestAPI, "rest-apis", "apis"} }

func (s RestAPISpec) droppedBy110() []FieldError { return droppedBy110(s) }

// UpstreamDefinition is a backend that upstreams can refer to by name.
type UpstreamDefinition struct {
	Name      string           `json:"name"`
	BasePath  string           `json:"basePath,omitempty"`
	Timeout   *UpstreamTimeout `json:"timeout,omitempty"`
	Upstreams []UpstreamTarget `json:"upstreams"`

	TLS *UpstreamTLS `json:"tls,omitempty" since:"2026.10.0"`
}

// UpstreamTLS names the gateway's certificates for the connections to one backend.
type UpstreamTLS struct {
	Identity string `json:"identity,omitempty"`
	// TrustedCAs replace the gateway's trust store for this backend.
	TrustedCAs     []string `json:"trustedCAs,omitempty"`
	VerifyHostName *bool    `json:"verifyHostName,omitempty"`
}

// UpstreamTimeout contains durations such as 5s or 500ms.
type UpstreamTimeout struct {
	Connect string `json:"connect,omitempty"`
}

// UpstreamTarget is one address of a backend.
type UpstreamTarget struct {
	URL    string `json:"url,omitempty"`
	Weight *int64 `json:"weight,omitempty"`
}

// Upstreams are the backends of an API.
type Upstreams struct {
	Main    Upstream  `json:"main"`
	Sandbox *Upstream `json:"sandbox,omitempty"`
}

// Upstream is a URL or the name of an UpstreamDefinition.
type Upstream struct {
	URL         string `json:"url,omitempty"`
	Ref         string `json:"ref,omitempty"`
	HostRewrite string `json:"hostRewrite,omitempty"`
}

// Vhosts are host names under which an API is served.
type Vhosts struct {
	// Main is one or more host names, separated by semicolons.
	Main    string `json:"main"`
	Sandbox string `json:"sandbox,omitempty"`
}

// Resilience contains durations such as 15s; 0s disables the timeout.
type Resilience struct {
	Timeout     string `json:"timeout,omitempty"`
	IdleTimeout string `json:"idleTimeout,omitempty"`
}

// Policy applies a policy of the gateway's image.
type Policy struct {
	Name               string `json:"name"`
	Version            string `json:"version"`
	ExecutionCondition string `json:"executionCondition,omitempty"`
	Params             Params `json:"params,omitempty"`
}

// Params is free-form JSON, empty if there is none. Read back from a gateway,
// keys are sorted and numbers keep the spelling the gateway gave them.
type Params []byte

// MarshalJSON returns the JSON itself.
func (p Params) MarshalJSON() ([]byte, error) {
	if len(p) == 0 {
		return []byte("null"), nil
	}
	return p, nil
}

// UnmarshalJSON keeps the JSON as it is; null is none.
func (p *Params) UnmarshalJSON(data []byte) error {
	if p == nil {
		return errors.New("cannot unmarshal into nil params")
	}
	*p = nil
	if string(data) != "null" {
		*p = append(Params{}, data...)
	}
	return nil
}

// Operation is a route, matched by Method and Path or, where it is given, by Match.
type Operation struct {
	Method     string          `json:"method,omitempty"`
	Path       string          `json:"path,omitempty"`
	Match      *OperationMatch `json:"match,omitempty"`
	Policies   []Policy        `json:"policies,omitempty"`
	Resilience *Resilience     `json:"resilience,omitempty"`

	FaultPolicies []Policy `json:"faultPolicies,omitempty" since:"2026.10.0"`
}

// OperationMatch is the full form of a route.
type OperationMatch struct {
	Method  string        `json:"method"`
	Path    PathMatch     `json:"path"`
	Headers []HeaderMatch `json:"headers,omitempty"`
}

// PathMatch matches a request's path.
type PathMatch struct {
	Value string `json:"value"`
	// Type is Exact or PathPrefix.
	Type string `json:"type,omitempty"`
}

// HeaderMatch matches one header of a request.
type HeaderMatch struct {
	Name  string `json:"name"`
	Value string `json:"value"`
	// Type is Exact or RegularExpression.
	Type string `json:"type,omitempty"`
}

// RestAPIWrite creates an API or replaces it.
type RestAPIWrite = ArtifactWrite[RestAPISpec]

func restAPIs() resource[RestAPI] { return artifacts[RestAPISpec]() }

// ListRestAPIs returns all APIs.
func (c *Client) ListRestAPIs(ctx context.Context) ([]RestAPI, error) {
	return ArtifactsOf[RestAPISpec](c).List(ctx)
}

// GetRestAPI returns the API with a handle.
func (c *Client) GetRestAPI(ctx context.Context, handle string) (*RestAPI, error) {
	return ArtifactsOf[RestAPISpec](c).Get(ctx, handle)
}

// CreateRestAPI creates an API under the handle w.Name.
func (c *Client) CreateRestAPI(ctx context.Context, w RestAPIWrite) (*RestAPI, error) {
	return ArtifactsOf[RestAPISpec](c).Create(ctx, w)
}

// UpdateRestAPI replaces the API with a handle, whatever w.Name is.
func (c *Client) UpdateRestAPI(ctx context.Context, handle string, w RestAPIWrite) (*RestAPI, error) {
	return ArtifactsOf[RestAPISpec](c).Update(ctx, handle, w)
}

// DeleteRestAPI deletes an API, and with it its subscriptions and keys.
func (c *Client) DeleteRestAPI(ctx context.Context, handle string) error {
	return ArtifactsOf[RestAPISpec](c).Delete(ctx, handle)
}

// Probe makes a cheap authenticated read: a list of APIs with a filter that matches none. Both
// gateway roles that the provider supports are allowed to make it.
func (c *Client) Probe(ctx context.Context) error {
	r := restAPIs()
	resp, err := c.do(ctx, request{call: Call{Kind: r.kind, Verb: VerbProbe}, collection: r.path, query: probeQuery()})
	if err != nil {
		return err
	}
	_, _, err = findList(resp.body, r.list)
	return resp.finish(err, Outcome{})
}
