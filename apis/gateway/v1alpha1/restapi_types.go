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

package v1alpha1

import (
	"encoding/json"
	"reflect"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// A RestApiAdoptionPolicy decides what happens when the gateway already has an API
// with the requested handle.
// +kubebuilder:validation:Enum=Never;Takeover
type RestApiAdoptionPolicy string //nolint:revive // Named as the gateway names it.

// Adoption policies of a RestApi.
const (
	// RestApiAdoptionNever reports a conflict and leaves the existing API unchanged.
	RestApiAdoptionNever RestApiAdoptionPolicy = "Never" //nolint:revive // Named as the gateway names it.
	// RestApiAdoptionTakeover adopts an existing API, regardless of its owner, and
	// replaces its specification.
	RestApiAdoptionTakeover RestApiAdoptionPolicy = "Takeover" //nolint:revive // Named as the gateway names it.
)

// A DeploymentState says whether the router serves an API.
// +kubebuilder:validation:Enum=deployed;undeployed
type DeploymentState string

// Deployment states.
const (
	DeploymentStateDeployed   DeploymentState = "deployed"
	DeploymentStateUndeployed DeploymentState = "undeployed"
)

// A HostRewrite says what happens to the Host header on the way to a backend.
// +kubebuilder:validation:Enum=auto;manual
type HostRewrite string

// An HTTPMethod of an operation.
// +kubebuilder:validation:Enum=GET;POST;PUT;DELETE;PATCH;HEAD;OPTIONS
type HTTPMethod string

// A PathMatchType says how a path is matched.
// +kubebuilder:validation:Enum=Exact;PathPrefix
type PathMatchType string

// A HeaderMatchType says how a header is matched.
// +kubebuilder:validation:Enum=Exact;RegularExpression
type HeaderMatchType string

// A TimeoutDuration is a number followed by one unit (ms, s, m or h), for example
// 500ms or 1.5m, or a template expression.
// +kubebuilder:validation:MaxLength=256
// +kubebuilder:validation:Pattern=`^(\d+(\.\d+)?(ms|s|m|h)|.*\{\{.+\}\}.*)$`
type TimeoutDuration string

// A PlanName is the name of a subscription plan on the gateway.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=255
type PlanName string

// An Upstream is a backend, given as a URL or as the name of an upstream
// definition.
// +kubebuilder:validation:XValidation:rule="has(self.url) != has(self.ref)",message="exactly one of url and ref must be given"
type Upstream struct {
	// URL of the backend, http or https, with an optional base path, for example
	// http://books.default.svc:8080/v2. May contain template expressions, which the
	// gateway evaluates. Set either url or ref.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([hH][tT][tT][pP][sS]?://[^\s/?#]+\S*|.*\{\{.+\}\}.*)$')`,message="url must begin with http:// or https:// and name a host, for example http://books.example.org:8080"
	URL *string `json:"url,omitempty"`

	// Name of an entry in upstreamDefinitions. All requests go to the first URL of
	// that entry. Set either url or ref.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9\-_]+$`
	Ref *string `json:"ref,omitempty"`

	// How the gateway treats the Host header: auto replaces the header with the
	// backend's host name, and manual leaves it unchanged. If unset, the gateway uses
	// auto.
	// +optional
	HostRewrite *HostRewrite `json:"hostRewrite,omitempty"`
}

// RestApiUpstreams are the backends of an API.
type RestApiUpstreams struct { //nolint:revive // Named as the gateway names it.
	// Backend for production traffic.
	Main Upstream `json:"main"`

	// Backend for sandbox traffic. If unset, the API has no sandbox backend.
	// +optional
	Sandbox *Upstream `json:"sandbox,omitempty"`
}

// An UpstreamTarget is one address of a backend.
type UpstreamTarget struct {
	// URL of the backend, http or https, with host and port but no path. Put the path in the definition's basePath.
	// Gateway 1.1.0 ignores basePath, so use upstream.main.url for a URL with a path there. May contain template expressions.
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^([hH][tT][tT][pP][sS]?://[^\s/?#]+/?|.*\{\{.+\}\}.*)$`
	URL string `json:"url"`

	// Share of requests for this URL relative to the other URLs, from 0 to 100.
	// Weights apply only when a policy selects the upstream definition, and a URL with
	// weight 0 still receives requests. upstream.main.ref and upstream.sandbox.ref
	// ignore weights and send all requests to the first URL.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	Weight *int64 `json:"weight,omitempty"`
}

// An UpstreamTimeout limits how long a backend may take.
type UpstreamTimeout struct {
	// Maximum time to open a connection to the backend, as a number with the unit ms,
	// s, m or h, for example 5s. Must be greater than zero. If unset, the gateway's
	// default applies.
	// +optional
	Connect *TimeoutDuration `json:"connect,omitempty"`
}

// An UpstreamDefinition is a named backend that upstreams and policies can refer
// to.
type UpstreamDefinition struct {
	// Name by which upstreams and policies refer to this backend. May contain letters,
	// digits, hyphens and underscores.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9\-_]+$`
	Name string `json:"name"`

	// Prefix that the gateway adds to the path of every request to this backend, for
	// example /api/v2. Must start with a slash and must not end with one. If unset, no
	// prefix is added. Gateway 1.1.0 ignores this field.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:Pattern=`^(/[a-zA-Z0-9\-._~!$&'()*+,;=:@%/]*[^/]|.*\{\{.+\}\}.*)$`
	BasePath *string `json:"basePath,omitempty"`

	// Timeouts for this backend. If unset, the gateway's defaults apply.
	// +optional
	Timeout *UpstreamTimeout `json:"timeout,omitempty"`

	// Addresses of this backend. The URLs must be all http or all https.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	Upstreams []UpstreamTarget `json:"upstreams"`

	// TLS settings for connections to this backend, whose URLs must be https. Only a RestApi
	// or an Agent can have them. Needs gateway 2026.10.0.
	// +optional
	TLS *UpstreamTLS `json:"tls,omitempty"`
}

// UpstreamTLS says how the gateway and a backend authenticate each other.
// +kubebuilder:validation:XValidation:rule="has(self.identity) || has(self.trustedCAs) || has(self.verifyHostName)",message="tls needs at least one of identity, trustedCAs and verifyHostName"
type UpstreamTLS struct {
	// Name of a Certificate in the same namespace, with the usage identity. The gateway
	// presents this certificate to the backend. If unset, the gateway presents its default
	// identity.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	Identity string `json:"identity,omitempty"`

	// Names of Certificates in the same namespace, with the usage upstream. For this backend,
	// the gateway trusts only these certificates. If unset, the gateway's whole trust store
	// applies.
	// +optional
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	// +listType=set
	TrustedCAs []string `json:"trustedCAs,omitempty"`

	// Whether the backend's certificate must match the host name in the URL. If unset, the
	// gateway checks the host name.
	// +optional
	VerifyHostName *bool `json:"verifyHostName,omitempty"`
}

// VirtualHosts are the host names under which an API is served.
type VirtualHosts struct {
	// Host names for production traffic, separated by semicolons, for example
	// api.example.com;*.example.org. The first name is the primary host, and * is a
	// wildcard. The value _gateway_default_, used alone, means the gateway's default
	// host. Gateway 1.1.0 supports only one host name.
	// A name that starts with *. matches no call with a port, unless it has that port too.
	// Use lower case: the router refuses the routes of all APIs if two spell one host differently.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^(_gateway_default_|[a-zA-Z0-9*][a-zA-Z0-9*._:\-]*(\s*;\s*[a-zA-Z0-9*][a-zA-Z0-9*._:\-]*)*|.*\{\{.+\}\}.*)$`
	Main string `json:"main"`

	// Host name for traffic to upstream.sandbox. Must differ from every host name in
	// main. If unset or _gateway_default_, the gateway uses its default sandbox host,
	// usually sandbox-*.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^(_gateway_default_|[a-zA-Z0-9*][a-zA-Z0-9*._:\-]*|.*\{\{.+\}\}.*)$`
	Sandbox *string `json:"sandbox,omitempty"`
}

// A Resilience limits how long a request may take.
type Resilience struct {
	// Maximum duration of a whole request, as a number with the unit ms, s, m or h,
	// for example 15s. 0s means no limit. If unset, the gateway's default applies.
	// +optional
	Timeout *TimeoutDuration `json:"timeout,omitempty"`

	// Maximum time that a request may go without traffic, as a number with the unit
	// ms, s, m or h, for example 30s. 0s means no limit. If unset, the gateway's
	// default applies.
	// +optional
	IdleTimeout *TimeoutDuration `json:"idleTimeout,omitempty"`
}

// A Policy is a processing step that the gateway applies to requests or responses.
type Policy struct {
	// Name of the policy, for example set-headers. The gateway's image must include
	// the policy.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	Name string `json:"name"`

	// Major version of the policy, for example v1. If unset, the gateway uses the
	// latest version in its image. For subscription-validation, the provider then sends v1,
	// or v2 if a limiter follows it.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^v\d+$`
	Version *string `json:"version,omitempty"`

	// CEL expression that selects the requests the policy applies to, for example
	// request.Method == "POST". If unset, the policy applies to all
	// requests.
	// Header names are in lower case there, and reading a header that the request lacks gives
	// 500, so test "x-env" in request.Headers first.
	// +optional
	// +kubebuilder:validation:MaxLength=4096
	ExecutionCondition *string `json:"executionCondition,omitempty"`

	// Parameters of the policy. Each policy defines its own. The gateway validates
	// them, and its errors appear in the Applied condition. In place of any string, write
	// {valueFrom: {secretKeyRef: {name, key}}} to take the value from a Secret in the
	// same namespace. The gateway then stores the value encrypted.
	// The gateway evaluates {{ … }} in any parameter; write {{ "{{" }} for the braces themselves.
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Params *runtime.RawExtension `json:"params,omitempty"`
}

// A PathMatch says which paths an operation matches.
type PathMatch struct {
	// Path to match, with optional parameters, for example /books/{id}. The rules of an
	// operation's path apply.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^(/([^{}]|\{[^{}]+\})*|.*\{\{.+\}\}.*)$`
	Value string `json:"value"`

	// Exact matches only the path itself. PathPrefix is meant to match every path
	// below it too, but the gateway treats it like Exact; end the path with /* instead.
	// If unset, the gateway uses Exact.
	// +optional
	Type *PathMatchType `json:"type,omitempty"`
}

// A HeaderMatch is a header that a request must have to match an operation.
type HeaderMatch struct {
	// Name of the header. Case-insensitive.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:Pattern="^[a-zA-Z0-9!#$%&'*+\\-.^_`|~]+$"
	Name string `json:"name"`

	// Value that the header must have, or a regular expression if type is
	// RegularExpression. The provider refuses an expression that RE2 cannot compile.
	// One whose RE2 program is larger than 400 makes the router refuse the routes of all APIs.
	// +kubebuilder:validation:MaxLength=4096
	Value string `json:"value"`

	// Whether value is an exact string or a regular expression. If unset, the gateway
	// uses Exact.
	// +optional
	Type *HeaderMatchType `json:"type,omitempty"`
}

// An OperationMatch says which requests an operation is about, headers included.
type OperationMatch struct {
	// HTTP method to match.
	Method HTTPMethod `json:"method"`

	// Request path to match.
	Path PathMatch `json:"path"`

	// Headers to match. A request must match all of them. If unset, headers are not
	// checked.
	// +optional
	// +kubebuilder:validation:MaxItems=32
	// +listType=atomic
	Headers []HeaderMatch `json:"headers,omitempty"`
}

// An Operation is one route of an API.
// +kubebuilder:validation:XValidation:rule="has(self.match) ? !has(self.method) && !has(self.path) : has(self.method) && has(self.path)",message="an operation is given either by method and path, or by match"
type Operation struct {
	// HTTP method of the operation. Set either method and path, or match.
	// +optional
	Method *HTTPMethod `json:"method,omitempty"`

	// Path of the operation relative to the API's context, with optional parameters,
	// for example /books/{id}. Set either method and path, or match.
	// Only a final /* after plain text is a wildcard, capitals matter, and a path with a
	// parameter does not match with a final slash.
	// On gateway 1.1.0, about seven parameters in one path make the router refuse the routes of all APIs.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^(/([^{}]|\{[^{}]+\})*|.*\{\{.+\}\}.*)$`
	Path *string `json:"path,omitempty"`

	// Alternative to method and path that can also match a path prefix and headers.
	// Gateway 1.1.0 does not support this field.
	// +optional
	Match *OperationMatch `json:"match,omitempty"`

	// Policies for this operation, applied in list order, in addition to the API's
	// policies.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	Policies []Policy `json:"policies,omitempty"`

	// Timeouts for this operation. If unset, the API's resilience applies. Gateway
	// 1.1.0 does not support this field.
	// +optional
	Resilience *Resilience `json:"resilience,omitempty"`

	// Policies that run in list order when a request to this operation fails, before the API's
	// faultPolicies. Needs gateway 2026.10.0.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	FaultPolicies []Policy `json:"faultPolicies,omitempty"`
}

// RestApiParameters are the complete definition of an API on the gateway.
// +kubebuilder:validation:XValidation:rule="!has(self.upstream.main.ref) || (has(self.upstreamDefinitions) && self.upstreamDefinitions.exists(d, d.name == self.upstream.main.ref))",message="upstream.main.ref must be the name of one of upstreamDefinitions"
// +kubebuilder:validation:XValidation:rule="!has(self.upstream.sandbox) || !has(self.upstream.sandbox.ref) || (has(self.upstreamDefinitions) && self.upstreamDefinitions.exists(d, d.name == self.upstream.sandbox.ref))",message="upstream.sandbox.ref must be the name of one of upstreamDefinitions"
type RestApiParameters struct { //nolint:revive // Named as the gateway names it.
	// Display name of the API: at most 100 letters, digits, spaces, hyphens,
	// underscores and dots. The combination of displayName and version must be unique
	// on the gateway.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([a-zA-Z0-9\-_. ]{1,100}|.*\{\{.+\}\}.*)$')`,message="displayName must be 1 to 100 ASCII letters, digits, spaces, hyphens, underscores and dots"
	DisplayName string `json:"displayName"`

	// Version of the API, for example v1.0.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(v?\d+(\.\d+)?(\.\d+)?|.*\{\{.+\}\}.*)$')`,message="version must look like v1, v1.0 or 1.0.1"
	Version string `json:"version"`

	// Base path of all operations, for example /books or /books/$version. The gateway
	// replaces $version with the API's version, and removes the context before it calls the backend.
	// If the backend needs that path, put it into the upstream's URL too. The context has at most
	// 200 characters, starts with a slash and, unless it is the root, does not end with one. Objects
	// may share a context, but no route: a method, path and host.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(/([^\r\n]{0,198}[^/\r\n])?|.*\{\{.+\}\}.*)$')`,message="context must begin with a slash, not end with one unless it is the root, and have at most 200 characters, for example /books"
	Context string `json:"context"`

	// Named backends that upstream and policies can refer to.
	// +optional
	// +kubebuilder:validation:MaxItems=100
	// +listType=map
	// +listMapKey=name
	UpstreamDefinitions []UpstreamDefinition `json:"upstreamDefinitions,omitempty"`

	// Backends that the gateway forwards requests to.
	Upstream RestApiUpstreams `json:"upstream"`

	// Host names that the API is served on. If unset, the gateway uses its default
	// host names.
	// +optional
	Vhosts *VirtualHosts `json:"vhosts,omitempty"`

	// Plans that subscriptions to this API may use, by their names on the gateway. The
	// provider merges this list with subscriptionPlanRefs. If both lists are empty,
	// every plan is allowed. The gateway does not check that the named plans exist.
	// +optional
	// +kubebuilder:validation:MaxItems=100
	// +listType=set
	SubscriptionPlans []PlanName `json:"subscriptionPlans,omitempty"`

	// SubscriptionPlans in the same namespace that subscriptions to this API may use.
	// The provider creates the API only after all of these plans exist on the gateway,
	// because an API with an empty plan list would allow every plan.
	// +optional
	// +kubebuilder:validation:MaxItems=100
	// +listType=atomic
	SubscriptionPlanRefs []Reference `json:"subscriptionPlanRefs,omitempty"`

	// Policies for all operations, applied in list order. The gateway checks
	// subscription tokens and rate limits only if the API or the operation has the
	// policy subscription-validation.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	Policies []Policy `json:"policies,omitempty"`

	// Timeouts for operations that do not set their own. If unset, the gateway's
	// defaults apply. Gateway 1.1.0 does not support this field.
	// +optional
	Resilience *Resilience `json:"resilience,omitempty"`

	// Routes of the API. The provider preserves their order.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=2000
	// +listType=atomic
	Operations []Operation `json:"operations"`

	// Whether the gateway serves the API. With undeployed, the gateway stops routing
	// requests but keeps the API, its subscriptions and its API keys, under a private
	// host, so that another object can have its routes. If unset, the API is deployed.
	// +optional
	DeploymentState *DeploymentState `json:"deploymentState,omitempty"`

	// Labels to set on the API on the gateway. The provider does not send
	// metadata.labels.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule="self.all(k, k != '' && !k.matches('[ \\t\\n\\f\\r]'))",message="a label's key must not be empty or contain white space"
	Labels map[string]string `json:"labels,omitempty"`

	// Annotations to set on the API on the gateway. The provider does not send
	// metadata.annotations. Two keys are rejected: apiplatform.crossplane.io/owner, in
	// which the provider records the API's owner, and
	// gateway.api-platform.wso2.com/artifact-id, which could make a create overwrite
	// another API.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule="!('apiplatform.crossplane.io/owner' in self)",message="the annotation apiplatform.crossplane.io/owner is set by the provider"
	// +kubebuilder:validation:XValidation:rule="!('gateway.api-platform.wso2.com/artifact-id' in self)",message="the annotation gateway.api-platform.wso2.com/artifact-id is refused, since creating an API with it can overwrite another API"
	Annotations map[string]string `json:"annotations,omitempty"`

	// Policies that run in list order when a request to any operation fails, for example
	// log-message. The gateway skips a policy that cannot handle faults. Needs gateway
	// 2026.10.0.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	FaultPolicies []Policy `json:"faultPolicies,omitempty"`
}

// RestApiObservation is the state of an API as observed on the gateway.
type RestApiObservation struct { //nolint:revive // Named as the gateway names it.
	// Handle of the API, which is its unique name on the gateway.
	// +optional
	ID string `json:"id,omitempty"`
	// Display name of the API on the gateway.
	// +optional
	DisplayName string `json:"displayName,omitempty"`
	// Version of the API on the gateway.
	// +optional
	Version string `json:"version,omitempty"`
	// Base path of the API on the gateway, with $version replaced by the version.
	// +optional
	Context string `json:"context,omitempty"`
	// Host names on the gateway, separated by semicolons. A star stands for the
	// gateway's default host.
	// +optional
	Hosts string `json:"hosts,omitempty"`
	// Deployment state that the gateway has stored: deployed or undeployed. The
	// gateway's routers apply a change a few seconds later.
	// +optional
	State string `json:"state,omitempty"`
	// Names of the plans that the API offers on the gateway.
	// +optional
	// +listType=atomic
	SubscriptionPlans []string `json:"subscriptionPlans,omitempty"`
	// Client CAs that the spec lists or has listed in the policy mtls-auth, and whose callers
	// the API admits at the gateway. A name that has left the spec is a pending withdrawal.
	// +optional
	// +listType=atomic
	AcceptedCAs []string `json:"acceptedCAs,omitempty"`
	// ID that the gateway reports for itself. Unset until the provider has read a plan
	// or a subscription from the gateway.
	// +optional
	GatewayID string `json:"gatewayId,omitempty"`
	// Management API endpoint of the gateway that has the API.
	// +optional
	Endpoint string `json:"endpoint,omitempty"`
	// Time when the API was created on the gateway.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// Creation time with microsecond precision. The provider uses it to distinguish
	// this API from an earlier or later API with the same handle, and from an API on
	// another gateway.
	// +optional
	CreationStamp *metav1.MicroTime `json:"creationStamp,omitempty"`
	// Time when any client last updated the API on the gateway.
	// +optional
	UpdatedAt *metav1.Time `json:"updatedAt,omitempty"`
	// Time when the gateway last deployed the API.
	// +optional
	DeployedAt *metav1.Time `json:"deployedAt,omitempty"`
	// How this resource came to own the API: Created, Adopted (under
	// spec.adoptionPolicy) or Imported (by the crossplane.io/external-name
	// annotation).
	// +optional
	Origin Origin `json:"origin,omitempty"`
	// Paths of the fields on the gateway that this provider does not know. An update removes them.
	// +optional
	// +listType=atomic
	UnknownFields []string `json:"unknownFields,omitempty"`
	// Number of ACTIVE subscriptions to this API that no Subscription in this cluster
	// owns, and that no revocation therefore reaches. Absent if there are none, or if
	// the credentials may not list subscriptions. It follows a change within about a poll.
	// +optional
	UnownedSubscriptions int64 `json:"unownedSubscriptions,omitempty"`

	// Which calls the policy subscription-validation checks at the gateway. Enforced means
	// all calls. Conditional means only those that meet an executionCondition. Missing
	// means that some or all operations lack the policy. Unless the value is Enforced,
	// revoking a subscription does not keep its application out of every operation. Absent
	// while the API is undeployed.
	// +optional
	SubscriptionValidation SubscriptionValidation `json:"subscriptionValidation,omitempty"`

	// Operations that need no subscription, such as GET /health, if all other operations need
	// one for every call. Absent if there are more than ten, or one has the path /*.
	// +optional
	// +listType=atomic
	PublicOperations []string `json:"publicOperations,omitempty"`

	// Header in which the API at the gateway takes a subscription's token. Empty if only the
	// gateway can tell, as for a template expression.
	// +optional
	SubscriptionKeyHeader *string `json:"subscriptionKeyHeader,omitempty"`
}

// A SubscriptionValidation says which calls of an API need a subscription.
type SubscriptionValidation string

// The values of status.atProvider.subscriptionValidation.
const (
	SubscriptionValidationEnforced    SubscriptionValidation = "Enforced"
	SubscriptionValidationConditional SubscriptionValidation = "Conditional"
	SubscriptionValidationMissing     SubscriptionValidation = "Missing"
)

// A RestApiSpec is the desired state of a RestApi.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
type RestApiSpec struct { //nolint:revive // Named as the gateway names it.
	xpv2.ManagedResourceSpec `json:",inline"`

	// What to do if the gateway already has an API with this handle. Never, the
	// default, reports a conflict and leaves the API unchanged. Never still imports an
	// API that has no owner annotation if you set crossplane.io/external-name to its
	// handle. Takeover adopts the API, even from another cluster, and replaces its
	// definition. No policy adopts an API that another RestApi in this cluster owns.
	// Under every policy, a RestApi recovers an API that it created itself.
	// +optional
	// +kubebuilder:default=Never
	AdoptionPolicy RestApiAdoptionPolicy `json:"adoptionPolicy,omitempty"`

	// What to do before the first update of an API that has fields which this provider
	// does not know. Refuse, which applies if unset, names the fields and writes nothing. Erase
	// allows the update, which removes them. Later updates remove such fields in either case.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Complete definition of the API on the gateway. Every field can be changed. An
	// update replaces the whole API, so settings that are missing here are removed,
	// also from an adopted API. Strings may contain template expressions such as
	// {{ secret "name" }} or {{ env "NAME" }}, which the gateway evaluates, unless the
	// provider config sets templateExpressions to Deny.
	ForProvider RestApiParameters `json:"forProvider"`
}

// A RestApiStatus is the observed state of a RestApi.
type RestApiStatus struct { //nolint:revive // Named as the gateway names it.
	xpv2.ManagedResourceStatus `json:",inline"`
	WithdrawalStatus           `json:",inline"`

	// True once the API exists on the gateway and this resource owns it.
	// atProvider.state shows whether the gateway serves the API.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// State of the API as observed on the gateway.
	// +optional
	AtProvider RestApiObservation `json:"atProvider,omitempty"`

	// Record of a pending create request, for the provider's own use. Present until
	// the outcome of the request is known. It confirms the create-attempt annotation,
	// which users can edit.
	// +optional
	CreateAttempt *CreateAttempt `json:"createAttempt,omitempty"`
}

// A RestApi is an HTTP API that a gateway serves. The API's handle, its unique
// name on the gateway, is the crossplane.io/external-name annotation or, if that
// is unset, metadata.name. The handle cannot be changed. Deleting a RestApi also
// deletes the API's subscriptions and API keys on the gateway. If nobody could create
// one of them again, the API is only undeployed and stays at the gateway, unless the
// annotation gateway.apiplatform.crossplane.io/delete-credentials is "true".
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,apiplatform},shortName=gwapi
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXTERNAL-NAME",type="string",JSONPath=".metadata.annotations.crossplane\\.io/external-name"
// +kubebuilder:printcolumn:name="DISPLAYNAME",type="string",JSONPath=".spec.forProvider.displayName"
// +kubebuilder:printcolumn:name="VERSION",type="string",JSONPath=".spec.forProvider.version"
// +kubebuilder:printcolumn:name="CONTEXT",type="string",JSONPath=".spec.forProvider.context"
// +kubebuilder:printcolumn:name="STATE",type="string",JSONPath=".status.atProvider.state",priority=1
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".spec.providerConfigRef.name",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message",priority=1
// +kubebuilder:printcolumn:name="POLICIES",type="string",JSONPath=".spec.managementPolicies",priority=1
type RestApi struct { //nolint:revive // The kind's name is the type's name.
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the API.
	Spec RestApiSpec `json:"spec"`
	// Observed state of the API.
	// +kubebuilder:default={"observedGeneration":-1}
	Status RestApiStatus `json:"status,omitempty"`
}

// RestApiList is a list of RestApis.
// +kubebuilder:object:root=true
type RestApiList struct { //nolint:revive // The kind's name is the type's name.
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []RestApi `json:"items"`
}

// Kind, and group, version and kind, of a RestApi.
var (
	RestApiKind             = reflect.TypeFor[RestApi]().Name()        //nolint:revive // Named as the gateway names it.
	RestApiGroupVersionKind = SchemeGroupVersion.WithKind(RestApiKind) //nolint:revive // Named as the gateway names it.
)

func init() {
	SchemeBuilder.Register(&RestApi{}, &RestApiList{})
}

// CommonStatus of this RestApi.
func (mg *RestApi) CommonStatus() CommonStatus {
	s, at := &mg.Status, &mg.Status.AtProvider
	return CommonStatus{
		Conditions: &s.ConditionedStatus, ObservedGeneration: &s.ObservedGeneration, Withdrawal: &s.WithdrawalStatus,
		Deployed: &s.Deployed, CreateAttempt: &s.CreateAttempt,
		ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID, Name: at.DisplayName + "/" + at.Version,
		Origin: at.Origin, CreationStamp: at.CreationStamp, UpdatedAt: at.UpdatedAt, Context: at.Context, Hosts: at.Hosts,
		UndeployPending: undeployPending(mg.Spec.ForProvider.DeploymentState, at.ID, at.State), Undeployed: at.State == string(DeploymentStateUndeployed),
	}
}

// GetLastHandledReconcileAt of this RestApi.
func (mg *RestApi) GetLastHandledReconcileAt() string { return mg.Status.GetLastHandledReconcileAt() }

// SetLastHandledReconcileAt of this RestApi.
func (mg *RestApi) SetLastHandledReconcileAt(token string) {
	mg.Status.SetLastHandledReconcileAt(token)
}

// KeyParentSpec makes this RestApi a KeyParent.
func (mg *RestApi) KeyParentSpec() ([]byte, error) { return json.Marshal(mg.Spec.ForProvider) }

// SubscriptionTerms makes this RestApi a SubscribedAPI.
func (mg *RestApi) SubscriptionTerms() SubscriptionTerms {
	at := &mg.Status.AtProvider
	return SubscriptionTerms{Kind: RestApiKind, Plans: at.SubscriptionPlans, Validation: at.SubscriptionValidation, PublicOperations: at.PublicOperations}
}
