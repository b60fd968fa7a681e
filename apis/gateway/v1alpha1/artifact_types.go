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
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// Reasons of the condition Applied for MCP proxies, LLM providers and LLM proxies.
const (
	ReasonMcpMissing      xpv2.ConditionReason = "McpMissing"
	ReasonProviderMissing xpv2.ConditionReason = "ProviderMissing"
	ReasonProxyMissing    xpv2.ConditionReason = "ProxyMissing"
)

// Reasons of the condition Applied for an LLM proxy whose LLM provider refuses all of its calls.
const (
	ReasonKeyExpired         xpv2.ConditionReason = "KeyExpired"
	ReasonAuthMissing        xpv2.ConditionReason = "AuthMissing"
	ReasonAuthHeaderMismatch xpv2.ConditionReason = "AuthHeaderMismatch"
)

// ReasonCostNotCounted is the reason of a true condition Applied for an LLM provider or proxy that has
// a budget in dollars, and whose template does not say where to find tokens and models.
const ReasonCostNotCounted xpv2.ConditionReason = "CostNotCounted"

// An LlmHandle is the handle of a template or an LLM provider. It cannot be a template
// expression, because the gateway looks it up unevaluated when it starts.
// +kubebuilder:validation:MaxLength=253
// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
type LlmHandle string

// ArtifactParameters are the settings that MCP proxies, LLM providers and LLM proxies share. The
// gateway calls these objects, and APIs, artifacts.
type ArtifactParameters struct {
	// Name for people to read. The combination of displayName and version must be unique
	// among the gateway's objects of this kind.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	DisplayName string `json:"displayName"`

	// Version, for example v1.0.
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(v?\d+(\.\d+)?(\.\d+)?|.*\{\{.+\}\}.*)$')`,message="version must look like v1, v1.0 or 1.0.1"
	Version string `json:"version"`

	// Base path under which the gateway serves the object, for example /chat. The gateway removes
	// the context before it calls the backend. If unset, the object is served at the root.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(/([^\r\n]{0,198}[^/\r\n])?|.*\{\{.+\}\}.*)$')`,message="context must begin with a slash, not end with one unless it is the root, and have at most 200 characters, for example /chat"
	Context *string `json:"context,omitempty"`

	// Host name under which the gateway serves the object, for example ai.example.com or
	// *.example.com. If unset, the gateway uses its default host.
	// A name that starts with *. matches no call with a port, unless it has that port too.
	// Use lower case: the router refuses the routes of all APIs if two spell one host differently.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^([a-zA-Z0-9*][a-zA-Z0-9*._:\-]*|.*\{\{.+\}\}.*)$`
	Vhost *string `json:"vhost,omitempty"`

	// Timeouts for all requests. If unset, the gateway's defaults apply. Needs gateway 1.2.0.
	// +optional
	Resilience *Resilience `json:"resilience,omitempty"`

	// Whether the gateway serves the object. With undeployed, the gateway keeps the object and
	// its API keys under a private host, and routes no requests to it. If unset, the object is deployed.
	// +optional
	DeploymentState *DeploymentState `json:"deploymentState,omitempty"`

	// Labels to set on the object on the gateway. The provider does not send metadata.labels.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule="self.all(k, k != '' && !k.matches('[ \\t\\n\\f\\r]'))",message="a label's key must not be empty or contain white space"
	Labels map[string]string `json:"labels,omitempty"`

	// Annotations to set on the object on the gateway. The provider does not send
	// metadata.annotations. Keys that begin with apiplatform.crossplane.io/ are the provider's,
	// and gateway.api-platform.wso2.com/artifact-id is the gateway's.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule="self.all(k, !k.startsWith('apiplatform.crossplane.io/'))",message="annotations that begin with apiplatform.crossplane.io/ are set by the provider"
	// +kubebuilder:validation:XValidation:rule="!('gateway.api-platform.wso2.com/artifact-id' in self)",message="the annotation gateway.api-platform.wso2.com/artifact-id is set by the gateway"
	Annotations map[string]string `json:"annotations,omitempty"`
}

// A RouteMethod is an HTTP method, or * for all methods.
// +kubebuilder:validation:Enum=GET;POST;PUT;DELETE;PATCH;HEAD;OPTIONS;"*"
type RouteMethod string

// An LlmRoute selects requests to an LLM provider or proxy.
// +kubebuilder:validation:XValidation:rule="size(self.methods) == 1 || !('*' in self.methods)",message="the method * must be the only one in methods"
type LlmRoute struct {
	// Path relative to the context, for example /chat/completions or /models/{id}.
	// The path /* matches all paths.
	// Only a final /* after plain text is a wildcard, capitals matter, and a path with a
	// parameter does not match with a final slash.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Path string `json:"path"`

	// HTTP methods, or * alone for all methods.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=8
	// +listType=atomic
	Methods []RouteMethod `json:"methods"`
}

// A PolicyPath applies a policy to some requests.
type PolicyPath struct {
	LlmRoute `json:",inline"`

	// Parameters of the policy for these requests. In place of any string,
	// {valueFrom: {secretKeyRef: {name, key}}} takes the value from a Secret.
	// The gateway does not validate them, and calls get 500 if the policy cannot use them.
	// The gateway evaluates {{ … }} in any parameter; write {{ "{{" }} for the braces themselves.
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Params *runtime.RawExtension `json:"params,omitempty"`
}

// A PathPolicy is a policy for some paths of an LLM provider or proxy.
type PathPolicy struct {
	// Name of the policy, for example token-based-ratelimit. The gateway's image must include
	// the policy.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	Name string `json:"name"`

	// Major version of the policy, for example v1. If unset, the gateway uses the latest
	// version in its image.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^v\d+$`
	Version *string `json:"version,omitempty"`

	// Requests that the policy applies to. If several entries match, the most specific applies.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	Paths []PolicyPath `json:"paths"`
}

// An OperationPolicy is a PathPolicy that may have a condition.
type OperationPolicy struct {
	PathPolicy `json:",inline"`

	// Expression that selects the requests the policy applies to. If unset, the policy applies
	// to all requests on its paths.
	// Header names are in lower case there, and reading a header that the request lacks gives
	// 500, so test "x-env" in request.Headers first.
	// +optional
	// +kubebuilder:validation:MaxLength=4096
	ExecutionCondition *string `json:"executionCondition,omitempty"`
}

// LlmPolicies are the policies of an LLM provider or proxy.
// +kubebuilder:validation:XValidation:rule="!has(self.policies) || size(self.policies) == 0 || (!has(self.globalPolicies) || size(self.globalPolicies) == 0) && (!has(self.operationPolicies) || size(self.operationPolicies) == 0)",message="policies cannot be combined with globalPolicies or operationPolicies; move its entries to operationPolicies"
type LlmPolicies struct {
	// Policies for all requests, applied in list order before operationPolicies. A rate limit
	// here counts all paths together, except for advanced-ratelimit. That policy counts each route
	// separately, unless you give it a keyExtraction such as [{type: apiname}]. Needs gateway 1.2.0.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	GlobalPolicies []Policy `json:"globalPolicies,omitempty"`

	// Policies for some paths and methods. Needs gateway 1.2.0.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	OperationPolicies []OperationPolicy `json:"operationPolicies,omitempty"`

	// Older form of operationPolicies, and the only policies that gateway 1.1.0 supports.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	Policies []PathPolicy `json:"policies,omitempty"`

	// Policies that run in list order when any request fails, for example log-message. The
	// gateway skips a policy that cannot handle faults. Needs gateway 2026.10.0.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	GlobalFaultPolicies []Policy `json:"globalFaultPolicies,omitempty"`

	// Policies that run when a request to some paths and methods fails, before
	// globalFaultPolicies. Needs gateway 2026.10.0.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	OperationFaultPolicies []OperationPolicy `json:"operationFaultPolicies,omitempty"`
}

// ArtifactObservation is the state of an MCP proxy, LLM provider or LLM proxy as observed on the
// gateway.
type ArtifactObservation struct {
	// Handle of the object, which is its unique name on the gateway.
	// +optional
	ID string `json:"id,omitempty"`
	// Display name on the gateway.
	// +optional
	DisplayName string `json:"displayName,omitempty"`
	// Version on the gateway.
	// +optional
	Version string `json:"version,omitempty"`
	// Base path on the gateway, with $version replaced by the version.
	// +optional
	Context string `json:"context,omitempty"`
	// Host names on the gateway, separated by semicolons. A star stands for the
	// gateway's default host.
	// +optional
	Hosts string `json:"hosts,omitempty"`
	// Deployment state that the gateway has stored: deployed or undeployed. The gateway's
	// routers apply a change a few seconds later.
	// +optional
	State string `json:"state,omitempty"`
	// ID that the gateway reports for itself. Unset until the provider has read a plan or a
	// subscription from the gateway.
	// +optional
	GatewayID string `json:"gatewayId,omitempty"`
	// Management API endpoint of the gateway that has the object.
	// +optional
	Endpoint string `json:"endpoint,omitempty"`
	// Time when the object was created on the gateway.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// Creation time with microsecond precision. The provider uses it to distinguish this
	// object from other objects that have or had the same handle.
	// +optional
	CreationStamp *metav1.MicroTime `json:"creationStamp,omitempty"`
	// Time when any client last updated the object on the gateway.
	// +optional
	UpdatedAt *metav1.Time `json:"updatedAt,omitempty"`
	// Time when the gateway last deployed or undeployed the object.
	// +optional
	DeployedAt *metav1.Time `json:"deployedAt,omitempty"`
	// How this resource came to own the object: Created, Adopted (under spec.adoptionPolicy)
	// or Imported (by the crossplane.io/external-name annotation).
	// +optional
	Origin Origin `json:"origin,omitempty"`
	// Paths of the fields on the gateway that this provider does not know. An update removes them.
	// +optional
	// +listType=atomic
	UnknownFields []string `json:"unknownFields,omitempty"`
	// Only for an Mcp: names of the plans that it offers on the gateway.
	// +optional
	// +listType=atomic
	SubscriptionPlans []string `json:"subscriptionPlans,omitempty"`
	// Only for a deployed Mcp: which calls the policy subscription-validation checks. Enforced
	// means all calls, Conditional those that meet an executionCondition, and Missing none.
	// +optional
	SubscriptionValidation SubscriptionValidation `json:"subscriptionValidation,omitempty"`
}
