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
	"reflect"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// An McpTool describes a tool of an MCP server.
type McpTool struct {
	// Name of the tool.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Name string `json:"name"`

	// Title of the tool for people to read.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Title string `json:"title,omitempty"`

	// Description of the tool.
	// +optional
	// +kubebuilder:validation:MaxLength=16384
	Description string `json:"description,omitempty"`

	// JSON Schema of the tool's arguments, as a string.
	// +optional
	// +kubebuilder:validation:MaxLength=65536
	InputSchema string `json:"inputSchema,omitempty"`

	// JSON Schema of the tool's result, as a string.
	// +optional
	// +kubebuilder:validation:MaxLength=65536
	OutputSchema string `json:"outputSchema,omitempty"`
}

// An McpResource describes a resource of an MCP server.
type McpResource struct {
	// URI that identifies the resource.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	URI string `json:"uri"`

	// Name of the resource.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Name string `json:"name"`

	// Title of the resource for people to read.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Title string `json:"title,omitempty"`

	// Description of the resource.
	// +optional
	// +kubebuilder:validation:MaxLength=16384
	Description string `json:"description,omitempty"`

	// Media type of the resource.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	MimeType string `json:"mimeType,omitempty"`

	// Size of the resource in bytes.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=9007199254740991
	Size *int64 `json:"size,omitempty"`
}

// An McpPromptArgument describes an argument of a prompt.
type McpPromptArgument struct {
	// Name of the argument.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Name string `json:"name"`

	// Title of the argument for people to read.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Title string `json:"title,omitempty"`

	// Description of the argument.
	// +optional
	// +kubebuilder:validation:MaxLength=16384
	Description string `json:"description,omitempty"`

	// Whether a client must give the argument.
	// +optional
	Required *bool `json:"required,omitempty"`
}

// An McpPrompt describes a prompt of an MCP server.
type McpPrompt struct {
	// Name of the prompt.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Name string `json:"name"`

	// Title of the prompt for people to read.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Title string `json:"title,omitempty"`

	// Description of the prompt.
	// +optional
	// +kubebuilder:validation:MaxLength=16384
	Description string `json:"description,omitempty"`

	// Arguments of the prompt.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	Arguments []McpPromptArgument `json:"arguments,omitempty"`
}

// McpParameters are the complete definition of an MCP proxy on the gateway.
// +kubebuilder:validation:XValidation:rule="!has(self.upstream.ref) || (has(self.upstreamDefinitions) && self.upstreamDefinitions.exists(d, d.name == self.upstream.ref))",message="upstream.ref must be the name of one of upstreamDefinitions"
// +kubebuilder:validation:XValidation:rule="has(self.context) || has(self.vhost)",message="context or vhost must be given"
// +kubebuilder:validation:XValidation:rule=`self.displayName.matches(r'^([a-zA-Z0-9\-_. ]{1,100}|.*\{\{.+\}\}.*)$')`,fieldPath=".displayName",message="displayName must be 1 to 100 ASCII letters, digits, spaces, hyphens, underscores and dots"
// +kubebuilder:validation:XValidation:rule="!has(self.specVersion) || !has(self.specVersions)",message="specVersion and specVersions cannot be combined"
// +kubebuilder:validation:XValidation:rule="!has(self.upstreamDefinitions) || self.upstreamDefinitions.all(d, !has(d.tls))",fieldPath=".upstreamDefinitions",message="this kind cannot have tls in upstreamDefinitions; remove tls"
type McpParameters struct {
	ArtifactParameters `json:",inline"`

	// Version of the Model Context Protocol. Gateway 1.2.0 supports 2025-06-18 and 2025-11-25.
	// If unset, the gateway uses 2025-06-18.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:Pattern=`^(\d{4}-\d{2}-\d{2}|.*\{\{.+\}\}.*)$`
	SpecVersion *string `json:"specVersion,omitempty"`

	// Versions of the Model Context Protocol that the server speaks, in place of specVersion.
	// Needs gateway 2026.09.24.
	// +optional
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=256
	// +kubebuilder:validation:items:Pattern=`^(\d{4}-\d{2}-\d{2}|.*\{\{.+\}\}.*)$`
	// +listType=atomic
	SpecVersions []string `json:"specVersions,omitempty"`

	// Named backends that upstream can refer to. Needs gateway 1.2.0.
	// +optional
	// +kubebuilder:validation:MaxItems=100
	// +listType=map
	// +listMapKey=name
	UpstreamDefinitions []UpstreamDefinition `json:"upstreamDefinitions,omitempty"`

	// MCP server that the gateway forwards requests to. Give the server's whole endpoint, for
	// example http://tickets:3001/mcp. Only gateway 1.1.0, or a gateway with the setting
	// mcp.append_resource_path_to_backend, appends /mcp. The gateway ignores hostRewrite. The
	// auth's header and valuePrefix cannot contain % or '.
	Upstream AuthenticatedUpstream `json:"upstream"`

	// Policies for all requests, applied in list order, for example mcp-auth.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	Policies []Policy `json:"policies,omitempty"`

	// Plans that subscriptions to this MCP proxy may use, by their names on the gateway. If
	// unset, every plan is allowed. The gateway does not check that the named plans exist.
	// Needs gateway 2.0.0-alpha.
	// +optional
	// +kubebuilder:validation:MaxItems=100
	// +listType=set
	SubscriptionPlans []PlanName `json:"subscriptionPlans,omitempty"`

	// Tools of the server, for information. The list does not limit which tools clients can call.
	// +optional
	// +kubebuilder:validation:MaxItems=1000
	// +listType=atomic
	Tools []McpTool `json:"tools,omitempty"`

	// Resources of the server, for information.
	// +optional
	// +kubebuilder:validation:MaxItems=1000
	// +listType=atomic
	Resources []McpResource `json:"resources,omitempty"`

	// Prompts of the server, for information.
	// +optional
	// +kubebuilder:validation:MaxItems=1000
	// +listType=atomic
	Prompts []McpPrompt `json:"prompts,omitempty"`

	// Policies that run in list order when a request fails, for example log-message. The
	// gateway skips a policy that cannot handle faults. Needs gateway 2026.10.0.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	FaultPolicies []Policy `json:"faultPolicies,omitempty"`
}

// An McpSpec is the desired state of an Mcp.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
type McpSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// What to do if the gateway already has an MCP proxy with this handle. Never, the default,
	// reports a conflict and leaves the MCP proxy unchanged. Never still imports an MCP proxy
	// that has no owner if you set crossplane.io/external-name to its handle. Takeover adopts
	// the MCP proxy, even from another cluster, and replaces it. No policy adopts an MCP proxy
	// that another Mcp in this cluster owns.
	// +optional
	// +kubebuilder:default=Never
	AdoptionPolicy HandleAdoptionPolicy `json:"adoptionPolicy,omitempty"`

	// What to do before the first update of an MCP proxy that has fields which this provider
	// does not know. Refuse, which applies if unset, names the fields and writes nothing. Erase
	// allows the update, which removes them. Later updates remove such fields in either case.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Complete definition of the MCP proxy on the gateway. An update replaces the whole
	// MCP proxy, so settings that are missing here are removed, also after an adoption. Strings
	// may contain template expressions such as {{ env "NAME" }}, which the gateway evaluates,
	// unless the provider config sets templateExpressions to Deny.
	ForProvider McpParameters `json:"forProvider"`
}

// An McpStatus is the observed state of an Mcp.
type McpStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`
	WithdrawalStatus           `json:",inline"`

	// True once the MCP proxy exists on the gateway and this resource owns it.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// State of the MCP proxy as observed on the gateway.
	// +optional
	AtProvider ArtifactObservation `json:"atProvider,omitempty"`

	// Record of a pending create request, for the provider's own use. Present until
	// the outcome of the request is known. It confirms the create-attempt annotation,
	// which users can edit.
	// +optional
	CreateAttempt *CreateAttempt `json:"createAttempt,omitempty"`
}

// An Mcp is a proxy for a Model Context Protocol server, which the gateway serves at
// <context>/mcp. The proxy's handle, its unique name on the gateway, is the
// crossplane.io/external-name annotation or, if that is unset, metadata.name. The handle
// cannot be changed. Deleting an Mcp also deletes its subscriptions on the gateway. If nobody
// could create one of them again, the proxy is only undeployed and stays at the gateway, unless
// the annotation gateway.apiplatform.crossplane.io/delete-credentials is "true".
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,path=mcps,categories={crossplane,managed,apiplatform},shortName=gwmcp
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXTERNAL-NAME",type="string",JSONPath=".metadata.annotations.crossplane\\.io/external-name"
// +kubebuilder:printcolumn:name="VERSION",type="string",JSONPath=".spec.forProvider.version"
// +kubebuilder:printcolumn:name="CONTEXT",type="string",JSONPath=".spec.forProvider.context"
// +kubebuilder:printcolumn:name="STATE",type="string",JSONPath=".status.atProvider.state",priority=1
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".spec.providerConfigRef.name",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message",priority=1
// +kubebuilder:printcolumn:name="POLICIES",type="string",JSONPath=".spec.managementPolicies",priority=1
type Mcp struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the MCP proxy.
	Spec McpSpec `json:"spec"`
	// Observed state of the MCP proxy.
	// +kubebuilder:default={"observedGeneration":-1}
	Status McpStatus `json:"status,omitempty"`
}

// McpList is a list of Mcps.
// +kubebuilder:object:root=true
type McpList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []Mcp `json:"items"`
}

// Kind, and group, version and kind, of an Mcp.
var (
	McpKind             = reflect.TypeFor[Mcp]().Name()
	McpGroupVersionKind = SchemeGroupVersion.WithKind(McpKind)
)

func init() {
	SchemeBuilder.Register(&Mcp{}, &McpList{})
}

// CommonStatus of this Mcp.
func (mg *Mcp) CommonStatus() CommonStatus {
	s := &mg.Status
	return s.AtProvider.commonStatus(&s.ManagedResourceStatus, &s.WithdrawalStatus, &s.Deployed, &s.CreateAttempt, mg.Spec.ForProvider.DeploymentState)
}

// GetLastHandledReconcileAt of this Mcp.
func (mg *Mcp) GetLastHandledReconcileAt() string { return mg.Status.GetLastHandledReconcileAt() }

// SetLastHandledReconcileAt of this Mcp.
func (mg *Mcp) SetLastHandledReconcileAt(token string) { mg.Status.SetLastHandledReconcileAt(token) }

// SecretBackends makes this Mcp a SecretUser.
func (mg *Mcp) SecretBackends() (Upstream, []UpstreamDefinition) {
	return mg.Spec.ForProvider.Upstream.Upstream, mg.Spec.ForProvider.UpstreamDefinitions
}

// SubscriptionTerms makes this Mcp a SubscribedAPI.
func (mg *Mcp) SubscriptionTerms() SubscriptionTerms {
	at := &mg.Status.AtProvider
	return SubscriptionTerms{Kind: McpKind, Plans: at.SubscriptionPlans, Validation: at.SubscriptionValidation}
}
