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

// ReasonAgentMissing is the reason of the condition Applied for an agent that the gateway lacks.
const ReasonAgentMissing xpv2.ConditionReason = "AgentMissing"

// An A2ATransport serves the operations in one protocol binding.
type A2ATransport struct {
	// JSONRPC has one path for all operations, and HTTP+JSON one for each.
	// +kubebuilder:validation:Enum=JSONRPC;"HTTP+JSON"
	ProtocolBinding string `json:"protocolBinding"`

	// Path of the binding, relative to the context. The backend gets it too, so it must be
	// the path at which the backend serves the binding. If unset, the gateway uses /.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:Pattern=`^(/|(/[A-Za-z0-9._~!$&()*+,;=:@%-]+)+)$`
	PathPrefix string `json:"pathPrefix,omitempty"`
}

// An A2AOperation has the settings of one operation, in all transports.
type A2AOperation struct {
	// Name of the operation in the A2A protocol.
	// +kubebuilder:validation:Enum=SendMessage;SendStreamingMessage;GetTask;ListTasks;CancelTask;SubscribeToTask;CreateTaskPushNotificationConfig;GetTaskPushNotificationConfig;ListTaskPushNotificationConfigs;DeleteTaskPushNotificationConfig;GetExtendedAgentCard
	Name string `json:"name"`

	// Policies for this operation, applied in list order after those for all operations.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	Policies []Policy `json:"policies,omitempty"`

	// Timeouts for this operation, in place of the agent's.
	// +optional
	Resilience *Resilience `json:"resilience,omitempty"`

	// Policies that run in list order when a request to this operation fails, before the
	// faultPolicies for all operations. Needs gateway 2026.10.0.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	FaultPolicies []Policy `json:"faultPolicies,omitempty"`
}

// A2AOperationConfigs say where the operations are served, and under which policies.
type A2AOperationConfigs struct {
	// Protocol bindings to serve.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=2
	// +listType=map
	// +listMapKey=protocolBinding
	Transports []A2ATransport `json:"transports"`

	// Policies for all operations, applied in list order, for example api-key-auth. They do
	// not apply to the public card.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	Policies []Policy `json:"policies,omitempty"`

	// Settings of single operations. The gateway also serves the operations that are not listed.
	// +optional
	// +kubebuilder:validation:MaxItems=11
	// +listType=map
	// +listMapKey=name
	Operations []A2AOperation `json:"operations,omitempty"`

	// Policies that run in list order when a request to any operation fails, for example
	// log-message. The gateway skips a policy that cannot handle faults. Needs gateway
	// 2026.10.0.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	FaultPolicies []Policy `json:"faultPolicies,omitempty"`
}

// AgentCardSigning says whether the gateway signs a card.
type AgentCardSigning struct {
	// Whether the gateway signs the card. Gateway 2026.09.24 refuses true.
	Enabled bool `json:"enabled"`
}

// An AgentCard is a document that describes an agent to its clients.
// +kubebuilder:validation:XValidation:rule="has(self.mode) && self.mode == 'managed' ? has(self.content) && !has(self.rewriteUrls) : !has(self.content) && !has(self.signing)",message="the mode managed needs content and takes no rewriteUrls; the mode passthrough takes neither content nor signing, not even signing.enabled"
type AgentCard struct {
	// With passthrough, the gateway forwards the backend's card. With managed, it serves
	// content. If unset, the public card is passed through.
	// +optional
	// +kubebuilder:validation:Enum=managed;passthrough
	Mode string `json:"mode,omitempty"`

	// The whole card, for the mode managed. Its supportedInterfaces must have an https URL for
	// each transport, whose path is the context and the pathPrefix.
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Content *runtime.RawExtension `json:"content,omitempty"`

	// Whether the gateway replaces the URLs in the backend's card with its own, for the mode
	// passthrough. If unset, it does.
	// +optional
	RewriteURLs *bool `json:"rewriteUrls,omitempty"`

	// Signing of the card, for the mode managed.
	// +optional
	Signing *AgentCardSigning `json:"signing,omitempty"`
}

// A PublicAgentCard is the card that clients read first.
type PublicAgentCard struct {
	AgentCard `json:",inline"`

	// Path of the card, relative to the context. If unset, the gateway uses
	// /.well-known/agent-card.json.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:Pattern=`^(/[A-Za-z0-9._~!$&()*+,;=:@%-]+)+$`
	Path string `json:"path,omitempty"`

	// Policies for requests for this card, applied in list order.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	Policies []Policy `json:"policies,omitempty"`

	// Policies that run in list order when a request for this card fails. Needs gateway
	// 2026.10.0.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	FaultPolicies []Policy `json:"faultPolicies,omitempty"`
}

// AgentCards are the two cards of an agent.
type AgentCards struct {
	// Card for everybody. If unset, the gateway forwards the backend's card.
	// +optional
	Public *PublicAgentCard `json:"public,omitempty"`

	// Card that the operation GetExtendedAgentCard returns, to callers whom a policy has
	// authenticated.
	// +optional
	// +kubebuilder:validation:XValidation:rule="has(self.mode)",message="the protected card needs a mode"
	Protected *AgentCard `json:"protected,omitempty"`
}

// A2A has an agent's settings for the Agent2Agent protocol.
type A2A struct {
	// Version of the protocol. Gateway 2026.09.24 supports "1.0", which needs quotes in YAML.
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:Pattern=`^\d+\.\d+$`
	ProtocolVersion string `json:"protocolVersion"`

	// Transports and policies of the operations.
	OperationConfigs A2AOperationConfigs `json:"operationConfigs"`

	// Cards that describe the agent to its clients.
	// +optional
	AgentCard *AgentCards `json:"agentCard,omitempty"`
}

// AgentParameters are the complete definition of an agent on the gateway.
// +kubebuilder:validation:XValidation:rule="!has(self.upstream.ref) || (has(self.upstreamDefinitions) && self.upstreamDefinitions.exists(d, d.name == self.upstream.ref))",message="upstream.ref must be the name of one of upstreamDefinitions"
// +kubebuilder:validation:XValidation:rule=`self.displayName.matches(r'^([a-zA-Z0-9\-_. ]{1,100}|.*\{\{.+\}\}.*)$')`,fieldPath=".displayName",message="displayName must be 1 to 100 ASCII letters, digits, spaces, hyphens, underscores and dots"
// +kubebuilder:validation:XValidation:rule=`self.version.matches(r'^(v\d+\.\d+|.*\{\{.+\}\}.*)$')`,fieldPath=".version",message="the version of an agent must look like v1.0"
// +kubebuilder:validation:XValidation:rule="!has(self.upstream.auth) || !has(self.upstream.auth.policyName) && !has(self.upstream.auth.policyVersion) && !has(self.upstream.auth.policyParams)",fieldPath=".upstream.auth",message="the gateway ignores policyName, policyVersion and policyParams in an agent's auth; use header and a Secret, or add the policy to a2a.operationConfigs.policies"
type AgentParameters struct {
	ArtifactParameters `json:",inline"`

	// Named backends that upstream can refer to.
	// +optional
	// +kubebuilder:validation:MaxItems=100
	// +listType=map
	// +listMapKey=name
	UpstreamDefinitions []UpstreamDefinition `json:"upstreamDefinitions,omitempty"`

	// Agent that the gateway forwards requests to. The gateway appends a transport's pathPrefix
	// to its URL. Its auth takes a header and a value, both without % or ', and no policy.
	Upstream AuthenticatedUpstream `json:"upstream"`

	// Settings for the Agent2Agent protocol.
	A2A A2A `json:"a2a"`
}

// An AgentSpec is the desired state of an Agent.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
type AgentSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// What to do if the gateway already has an agent with this handle. Never, the default,
	// reports a conflict and leaves the agent unchanged. Never still imports an agent
	// that has no owner if you set crossplane.io/external-name to its handle. Takeover adopts
	// the agent, even from another cluster, and replaces it. No policy adopts an agent
	// that another Agent in this cluster owns.
	// +optional
	// +kubebuilder:default=Never
	AdoptionPolicy HandleAdoptionPolicy `json:"adoptionPolicy,omitempty"`

	// What to do before the first update of an agent that has fields which this provider
	// does not know. Refuse, which applies if unset, names the fields and writes nothing. Erase
	// allows the update, which removes them. Later updates remove such fields in either case.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Complete definition of the agent on the gateway. An update replaces the whole
	// agent, so settings that are missing here are removed, also after an adoption. Strings
	// may contain template expressions such as {{ env "NAME" }}, which the gateway evaluates,
	// unless the provider config sets templateExpressions to Deny.
	ForProvider AgentParameters `json:"forProvider"`
}

// An AgentStatus is the observed state of an Agent.
type AgentStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`
	WithdrawalStatus           `json:",inline"`

	// True once the agent exists on the gateway and this resource owns it.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// State of the agent as observed on the gateway.
	// +optional
	AtProvider ArtifactObservation `json:"atProvider,omitempty"`

	// Record of a pending create request, for the provider's own use. Present until
	// the outcome of the request is known. It confirms the create-attempt annotation,
	// which users can edit.
	// +optional
	CreateAttempt *CreateAttempt `json:"createAttempt,omitempty"`
}

// An Agent is a proxy for an agent that speaks the Agent2Agent (A2A) protocol. It needs gateway
// 2026.09.24. The agent's handle, its unique name on the gateway, is the
// crossplane.io/external-name annotation or, if that is unset, metadata.name. The handle
// cannot be changed.
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,path=agents,categories={crossplane,managed,apiplatform},shortName=gwagent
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
type Agent struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the agent.
	Spec AgentSpec `json:"spec"`
	// Observed state of the agent.
	// +kubebuilder:default={"observedGeneration":-1}
	Status AgentStatus `json:"status,omitempty"`
}

// AgentList is a list of Agents.
// +kubebuilder:object:root=true
type AgentList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []Agent `json:"items"`
}

// Kind, and group, version and kind, of an Agent.
var (
	AgentKind             = reflect.TypeFor[Agent]().Name()
	AgentGroupVersionKind = SchemeGroupVersion.WithKind(AgentKind)
)

func init() {
	SchemeBuilder.Register(&Agent{}, &AgentList{})
}

// CommonStatus of this Agent.
func (mg *Agent) CommonStatus() CommonStatus {
	s := &mg.Status
	return s.AtProvider.commonStatus(&s.ManagedResourceStatus, &s.WithdrawalStatus, &s.Deployed, &s.CreateAttempt, mg.Spec.ForProvider.DeploymentState)
}

// GetLastHandledReconcileAt of this Agent.
func (mg *Agent) GetLastHandledReconcileAt() string { return mg.Status.GetLastHandledReconcileAt() }

// SetLastHandledReconcileAt of this Agent.
func (mg *Agent) SetLastHandledReconcileAt(token string) { mg.Status.SetLastHandledReconcileAt(token) }

// KeyParentSpec makes this Agent a KeyParent.
func (mg *Agent) KeyParentSpec() ([]byte, error) { return json.Marshal(mg.Spec.ForProvider) }

// SecretBackends makes this Agent a SecretUser.
func (mg *Agent) SecretBackends() (Upstream, []UpstreamDefinition) {
	return mg.Spec.ForProvider.Upstream.Upstream, mg.Spec.ForProvider.UpstreamDefinitions
}
