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

// A HandleAdoptionPolicy decides what happens when the gateway already has an object
// with the requested handle.
// +kubebuilder:validation:Enum=Never;Takeover
type HandleAdoptionPolicy string

// Adoption policies of kinds that the gateway identifies by handle.
const (
	// HandleAdoptionNever leaves the existing object unchanged and reports the conflict.
	HandleAdoptionNever HandleAdoptionPolicy = "Never"
	// HandleAdoptionTakeover adopts the existing object and replaces its definition.
	HandleAdoptionTakeover HandleAdoptionPolicy = "Takeover"
)

// An ExtractionLocation is a part of a request or response.
// +kubebuilder:validation:Enum=payload;header;queryParam;pathParam
type ExtractionLocation string

// An ExtractionIdentifier says where the gateway finds a value in a request or response.
type ExtractionIdentifier struct {
	// Part of the request or response that contains the value.
	Location ExtractionLocation `json:"location"`

	// How to find the value in that part: a JSONPath such as $.usage.total_tokens for
	// payload, a name for header and queryParam, or a regular expression for pathParam.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Identifier string `json:"identifier"`

	// The next two fields are pointers, so that Go programs can compare this type with ==.

	// Further identifiers, which the gateway tries in list order if identifier finds no value.
	// Needs gateway 2026.10.0.
	// +optional
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=1024
	// +listType=atomic
	FallbackIdentifiers *[]string `json:"fallbackIdentifiers,omitempty"`

	// Translates the vendor's values into the gateway's, for example the names of service
	// tiers. The gateway refuses an empty key. Needs gateway 2026.10.0.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	ValueMap *map[string]string `json:"valueMap,omitempty"`
}

// LlmExtractions say where the gateway finds token counts and model names.
type LlmExtractions struct {
	// Where to find the number of tokens in the prompt.
	// +optional
	PromptTokens *ExtractionIdentifier `json:"promptTokens,omitempty"`

	// Where to find the number of tokens in the completion.
	// +optional
	CompletionTokens *ExtractionIdentifier `json:"completionTokens,omitempty"`

	// Where to find the total number of tokens that a call used.
	// +optional
	TotalTokens *ExtractionIdentifier `json:"totalTokens,omitempty"`

	// Where to find the number of tokens left in the vendor's rate limit.
	// +optional
	RemainingTokens *ExtractionIdentifier `json:"remainingTokens,omitempty"`

	// Where to find the name of the model in a request.
	// +optional
	RequestModel *ExtractionIdentifier `json:"requestModel,omitempty"`

	// Where to find the name of the model in a response.
	// +optional
	ResponseModel *ExtractionIdentifier `json:"responseModel,omitempty"`

	// Where to find the number of prompt tokens that were read from the vendor's cache. Needs
	// gateway 2026.10.0.
	// +optional
	CachedTokens *ExtractionIdentifier `json:"cachedTokens,omitempty"`

	// Where to find the number of tokens that were written to the vendor's cache. Needs
	// gateway 2026.10.0.
	// +optional
	CacheWriteTokens *ExtractionIdentifier `json:"cacheWriteTokens,omitempty"`

	// Where to find the number of tokens that were written to the vendor's cache for one hour.
	// Needs gateway 2026.10.0.
	// +optional
	CacheWrite1hTokens *ExtractionIdentifier `json:"cacheWrite1hTokens,omitempty"`

	// Where to find the number of reasoning tokens. Needs gateway 2026.10.0.
	// +optional
	ReasoningTokens *ExtractionIdentifier `json:"reasoningTokens,omitempty"`

	// Where to find the number of audio tokens in the prompt. Needs gateway 2026.10.0.
	// +optional
	AudioInputTokens *ExtractionIdentifier `json:"audioInputTokens,omitempty"`

	// Where to find the number of audio tokens in the completion. Needs gateway 2026.10.0.
	// +optional
	AudioOutputTokens *ExtractionIdentifier `json:"audioOutputTokens,omitempty"`

	// Where to find the service tier that sets the price of a call. Needs gateway 2026.10.0.
	// +optional
	ServiceTier *ExtractionIdentifier `json:"serviceTier,omitempty"`

	// How the vendor counts cached tokens. With inclusive, promptTokens includes them. With
	// additive, they come on top of promptTokens. If unset, a template uses inclusive, and a
	// resource mapping uses its template's value. Needs gateway 2026.10.0.
	// +optional
	// +kubebuilder:validation:Enum=inclusive;additive
	CacheAccounting string `json:"cacheAccounting,omitempty"`
}

// An LlmResourceMapping overrides a template's settings for one path.
type LlmResourceMapping struct {
	// Path in the vendor's API, for example /responses. A segment may be a
	// parameter such as {model}. The router takes only a final /* after plain text for a wildcard.
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(/|(/([A-Za-z0-9._~-]+|\*|\{[A-Za-z0-9._~-]+\}))+|.*\{\{.+\}\}.*)$')`,message="resource must be a path such as /responses or /models/{model}/*, without spaces or a trailing slash"
	Resource string `json:"resource"`

	LlmExtractions `json:",inline"`
}

// LlmResourceMappings are a template's settings for single paths.
type LlmResourceMappings struct {
	// Paths whose requests or responses differ from the rest of the vendor's API.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=64
	Resources []LlmResourceMapping `json:"resources"`
}

// LlmProviderTemplateParameters are the definition of a template on the gateway.
type LlmProviderTemplateParameters struct {
	// Name of the template for people to read. It need not be unique.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	DisplayName string `json:"displayName"`

	// ID that all versions of a template share. The gateway cannot change it later. If
	// unset, a new template gets its handle, and an existing template keeps its value.
	// Needs gateway 1.2.0.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^\S(.*\S)?$`
	GroupID *string `json:"groupId,omitempty"`

	// Version of the template within its group. The gateway cannot change it later. If
	// unset, a new template gets v1.0, and an existing template keeps its value. Needs
	// gateway 1.2.0.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^\S(.*\S)?$`
	Version *string `json:"version,omitempty"`

	// Who maintains the template, for information. If unset, the gateway uses
	// organization. Needs gateway 1.2.0.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^\S(.*\S)?$`
	ManagedBy *string `json:"managedBy,omitempty"`

	LlmExtractions `json:",inline"`

	// Settings for single paths, which override the settings above.
	// +optional
	ResourceMappings *LlmResourceMappings `json:"resourceMappings,omitempty"`

	// Labels to set on the template on the gateway. The provider does not send
	// metadata.labels.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule="self.all(k, k != '' && !k.matches('[ \\t\\n\\f\\r]'))",message="a label's key must not be empty or contain white space"
	Labels map[string]string `json:"labels,omitempty"`

	// Annotations to set on the template on the gateway. The provider does not send
	// metadata.annotations. The key apiplatform.crossplane.io/owner is rejected, because
	// the provider records the template's owner in it.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule="!('apiplatform.crossplane.io/owner' in self)",message="the annotation apiplatform.crossplane.io/owner is set by the provider"
	Annotations map[string]string `json:"annotations,omitempty"`

	// Where to find further values that the policy llm-cost needs for this vendor's prices, by
	// the names that the policy gives them. Needs gateway 2026.10.0.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	ProviderFields map[string]ExtractionIdentifier `json:"providerFields,omitempty"`
}

// LlmProviderTemplateObservation is the state of a template as observed on the gateway.
type LlmProviderTemplateObservation struct {
	// Handle of the template, by which LLM providers name it.
	// +optional
	ID string `json:"id,omitempty"`
	// Display name of the template on the gateway.
	// +optional
	DisplayName string `json:"displayName,omitempty"`
	// Group of the template on the gateway. Unset on gateway 1.1.0.
	// +optional
	GroupID string `json:"groupId,omitempty"`
	// Version of the template on the gateway. Unset on gateway 1.1.0.
	// +optional
	Version string `json:"version,omitempty"`
	// Who maintains the template, according to the gateway. Unset on gateway 1.1.0.
	// +optional
	ManagedBy string `json:"managedBy,omitempty"`
	// Digest of the settings that the gateway copies into LLM providers and proxies. When it
	// changes, the provider updates the LlmProviders that use this template.
	// +optional
	Revision string `json:"revision,omitempty"`
	// True if the template comes with the gateway, so that it can only be observed.
	// +optional
	BuiltIn bool `json:"builtIn,omitempty"`
	// ID that the gateway reports for itself. Unset until the provider has read a plan
	// or a subscription from the gateway.
	// +optional
	GatewayID string `json:"gatewayId,omitempty"`
	// Management API endpoint of the gateway that has the template.
	// +optional
	Endpoint string `json:"endpoint,omitempty"`
	// Time when the template was created on the gateway.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// Creation time with microsecond precision. The provider uses it to distinguish
	// this template from an earlier or later template with the same handle, and from a
	// template on another gateway.
	// +optional
	CreationStamp *metav1.MicroTime `json:"creationStamp,omitempty"`
	// Time when any client last updated the template on the gateway.
	// +optional
	UpdatedAt *metav1.Time `json:"updatedAt,omitempty"`
	// How this resource came to own the template: Created, Adopted (under
	// spec.adoptionPolicy) or Imported (by the crossplane.io/external-name
	// annotation).
	// +optional
	Origin Origin `json:"origin,omitempty"`
	// Paths of the fields on the gateway that this provider does not know. An update removes them.
	// +optional
	// +listType=atomic
	UnknownFields []string `json:"unknownFields,omitempty"`
}

// An LlmProviderTemplateSpec is the desired state of an LlmProviderTemplate.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
type LlmProviderTemplateSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// What to do if the gateway already has a template with this handle. Never, the
	// default, reports a conflict and leaves the template unchanged. Never still imports
	// a template that has no owner annotation if you set crossplane.io/external-name to
	// its handle. Takeover adopts the template, even from another cluster, and replaces
	// its definition. No policy adopts a built-in template, or a template that another
	// LlmProviderTemplate in this cluster owns.
	// +optional
	// +kubebuilder:default=Never
	AdoptionPolicy HandleAdoptionPolicy `json:"adoptionPolicy,omitempty"`

	// What to do before the first update of a template that has fields which this provider
	// does not know. Refuse, which applies if unset, names the fields and writes nothing. Erase
	// allows the update, which removes them. Later updates remove such fields in either case.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Complete definition of the template on the gateway. An update replaces the whole
	// template, so settings that are missing here are removed, also from an adopted
	// template. After a change, the provider updates the LlmProviders and LlmProxies that
	// use the template. LLM providers that it does not manage keep the former settings
	// until their next update. Strings may contain template expressions such as
	// {{ env "NAME" }}, which the gateway evaluates, unless the provider config sets
	// templateExpressions to Deny.
	ForProvider LlmProviderTemplateParameters `json:"forProvider"`
}

// An LlmProviderTemplateStatus is the observed state of an LlmProviderTemplate.
type LlmProviderTemplateStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// True once the template exists on the gateway and this resource owns it.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// State of the template as observed on the gateway.
	// +optional
	AtProvider LlmProviderTemplateObservation `json:"atProvider,omitempty"`

	// Record of a pending create request, for the provider's own use. Present until
	// the outcome of the request is known. It confirms the create-attempt annotation,
	// which users can edit.
	// +optional
	CreateAttempt *CreateAttempt `json:"createAttempt,omitempty"`
}

// An LlmProviderTemplate tells a gateway where an LLM vendor's API reports token
// counts and model names. The template's handle, its unique name on the gateway, is
// the crossplane.io/external-name annotation or, if that is unset, metadata.name. The
// handle cannot be changed. A template is not deleted while an LLM provider on the
// gateway names it. The gateway's built-in templates can only be observed.
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,apiplatform},shortName=gwllmtemplate
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXTERNAL-NAME",type="string",JSONPath=".metadata.annotations.crossplane\\.io/external-name"
// +kubebuilder:printcolumn:name="DISPLAYNAME",type="string",JSONPath=".spec.forProvider.displayName"
// +kubebuilder:printcolumn:name="VERSION",type="string",JSONPath=".status.atProvider.version",priority=1
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".spec.providerConfigRef.name",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message",priority=1
// +kubebuilder:printcolumn:name="POLICIES",type="string",JSONPath=".spec.managementPolicies",priority=1
type LlmProviderTemplate struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the template.
	Spec LlmProviderTemplateSpec `json:"spec"`
	// Observed state of the template.
	// +kubebuilder:default={"observedGeneration":-1}
	Status LlmProviderTemplateStatus `json:"status,omitempty"`
}

// LlmProviderTemplateList is a list of LlmProviderTemplates.
// +kubebuilder:object:root=true
type LlmProviderTemplateList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []LlmProviderTemplate `json:"items"`
}

// Kind, and group, version and kind, of an LlmProviderTemplate.
var (
	LlmProviderTemplateKind             = reflect.TypeFor[LlmProviderTemplate]().Name()
	LlmProviderTemplateGroupVersionKind = SchemeGroupVersion.WithKind(LlmProviderTemplateKind)
)

func init() {
	SchemeBuilder.Register(&LlmProviderTemplate{}, &LlmProviderTemplateList{})
}

// CommonStatus of this LlmProviderTemplate.
func (mg *LlmProviderTemplate) CommonStatus() CommonStatus {
	s, at := &mg.Status, &mg.Status.AtProvider
	return CommonStatus{
		Conditions: &s.ConditionedStatus, ObservedGeneration: &s.ObservedGeneration,
		Deployed: &s.Deployed, CreateAttempt: &s.CreateAttempt,
		ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID,
		Origin: at.Origin, CreationStamp: at.CreationStamp, UpdatedAt: at.UpdatedAt,
	}
}

// GetLastHandledReconcileAt of this LlmProviderTemplate.
func (mg *LlmProviderTemplate) GetLastHandledReconcileAt() string {
	return mg.Status.GetLastHandledReconcileAt()
}

// SetLastHandledReconcileAt of this LlmProviderTemplate.
func (mg *LlmProviderTemplate) SetLastHandledReconcileAt(token string) {
	mg.Status.SetLastHandledReconcileAt(token)
}
