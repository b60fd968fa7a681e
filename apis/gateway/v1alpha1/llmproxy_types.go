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

// An LlmProxyProvider is the LLM provider that a proxy forwards requests to by default.
// +kubebuilder:validation:XValidation:rule="[has(self.id), has(self.idRef), has(self.idSelector)].exists_one(given, given)",message="exactly one of id, idRef and idSelector must be given"
type LlmProxyProvider struct {
	// Handle of the LLM provider on the gateway. Set one of id, idRef and idSelector.
	// +optional
	ID LlmHandle `json:"id,omitempty"`

	// LlmProvider to use, in the same namespace and on the same gateway.
	// +optional
	IDRef *Reference `json:"idRef,omitempty"`

	// Selects the LlmProvider to use.
	// +optional
	IDSelector *Selector `json:"idSelector,omitempty"`

	// API key of the LLM provider, which the proxy sends to it. This is not the vendor's key.
	// The gateway itself adds the valuePrefix of the LLM provider's global api-key-auth policy.
	// If unset, the proxy sends no key.
	// +optional
	Auth *ProviderAuth `json:"auth,omitempty"`

	// Name by which policies select this LLM provider, unique within the proxy. If unset, the
	// handle is used. Needs gateway 2026.09.24.
	// +optional
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9\-_]+$`
	As string `json:"as,omitempty"`

	// Policy that translates the requests to this LLM provider, and its responses. Needs
	// gateway 2026.09.24.
	// +optional
	Transformer *LlmTransformer `json:"transformer,omitempty"`
}

// An LlmTransformer is a policy that translates requests and responses for another vendor.
type LlmTransformer struct {
	// Name of the policy, for example openai-to-anthropic-transformer.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	Type string `json:"type"`

	// Major version of the policy, for example v1.
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^v\d+$`
	Version string `json:"version"`

	// Parameters of the policy, for example model. In place of any string,
	// {valueFrom: {secretKeyRef: {name, key}}} takes the value from a Secret.
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Params *runtime.RawExtension `json:"params,omitempty"`
}

// An AdditionalProvider is an LLM provider that a proxy's policies can route requests to.
// +kubebuilder:validation:XValidation:rule="has(self.id) != has(self.idRef)",message="exactly one of id and idRef must be given"
type AdditionalProvider struct {
	// Handle of the LLM provider on the gateway. Set either id or idRef.
	// +optional
	ID LlmHandle `json:"id,omitempty"`

	// LlmProvider to use, in the same namespace and on the same gateway.
	// +optional
	IDRef *Reference `json:"idRef,omitempty"`

	// Name by which policies select this LLM provider, unique within the proxy. If unset, the
	// handle is used.
	// +optional
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9\-_]+$`
	As string `json:"as,omitempty"`

	// API key of the LLM provider, which the proxy sends to it. This is not the vendor's key.
	// The gateway itself adds the valuePrefix of the LLM provider's global api-key-auth policy.
	// If unset, the proxy sends no key.
	// +optional
	Auth *ProviderAuth `json:"auth,omitempty"`

	// Policy that translates the requests to this LLM provider, and its responses.
	// +optional
	Transformer *LlmTransformer `json:"transformer,omitempty"`
}

// LlmProxyParameters are the complete definition of an LLM proxy on the gateway.
type LlmProxyParameters struct {
	ArtifactParameters `json:",inline"`

	// LLM provider that receives the requests, unless a policy selects another.
	Provider LlmProxyProvider `json:"provider"`

	// Further LLM providers, which policies such as llm-header-router can select. Needs
	// gateway 1.2.0.
	// +optional
	// +kubebuilder:validation:MaxItems=32
	// +listType=atomic
	AdditionalProviders []AdditionalProvider `json:"additionalProviders,omitempty"`

	// Handle of the template for the format in which callers send requests, for example openai.
	// Policies find the model and the tokens of a call by it. If unset, the template of the
	// default LLM provider is used. Needs gateway 2026.09.24.
	// +optional
	InboundTemplate LlmHandle `json:"inboundTemplate,omitempty"`

	LlmPolicies `json:",inline"`
}

// LlmProxyObservation is the state of an LLM proxy as observed on the gateway.
type LlmProxyObservation struct {
	ArtifactObservation `json:",inline"`

	// Handle of the LLM provider that the proxy has on the gateway.
	// +optional
	Provider string `json:"provider,omitempty"`
}

// An LlmProxySpec is the desired state of an LlmProxy.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
type LlmProxySpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// What to do if the gateway already has an LLM proxy with this handle. Never, the default,
	// reports a conflict and leaves the LLM proxy unchanged. Never still imports an LLM proxy
	// that has no owner if you set crossplane.io/external-name to its handle. Takeover adopts
	// the LLM proxy, even from another cluster, and replaces it. No policy adopts an LLM proxy
	// that another LlmProxy in this cluster owns.
	// +optional
	// +kubebuilder:default=Never
	AdoptionPolicy HandleAdoptionPolicy `json:"adoptionPolicy,omitempty"`

	// What to do before the first update of an LLM proxy that has fields which this provider
	// does not know. Refuse, which applies if unset, names the fields and writes nothing. Erase
	// allows the update, which removes them. Later updates remove such fields in either case.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Complete definition of the LLM proxy on the gateway. An update replaces the whole
	// LLM proxy, so settings that are missing here are removed, also after an adoption. Strings
	// may contain template expressions such as {{ env "NAME" }}, which the gateway evaluates,
	// unless the provider config sets templateExpressions to Deny.
	ForProvider LlmProxyParameters `json:"forProvider"`
}

// An LlmProxyStatus is the observed state of an LlmProxy.
type LlmProxyStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`
	WithdrawalStatus           `json:",inline"`

	// True once the LLM proxy exists on the gateway and this resource owns it.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// State of the LLM proxy as observed on the gateway.
	// +optional
	AtProvider LlmProxyObservation `json:"atProvider,omitempty"`

	// Record of a pending create request, for the provider's own use. Present until
	// the outcome of the request is known. It confirms the create-attempt annotation,
	// which users can edit.
	// +optional
	CreateAttempt *CreateAttempt `json:"createAttempt,omitempty"`
}

// An LlmProxy gives an application its own path, policies and API keys in front of LLM
// providers. Its handle, its unique name on the gateway, is the crossplane.io/external-name
// annotation or, if that is unset, metadata.name. The handle is a lower-case DNS name and
// cannot be changed. The proxy's API keys are deleted with it. If nobody could create one of
// them again, it is only undeployed and stays at the gateway.
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,path=llmproxies,categories={crossplane,managed,apiplatform},shortName=gwllmproxy
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXTERNAL-NAME",type="string",JSONPath=".metadata.annotations.crossplane\\.io/external-name"
// +kubebuilder:printcolumn:name="PROVIDER",type="string",JSONPath=".status.atProvider.provider"
// +kubebuilder:printcolumn:name="CONTEXT",type="string",JSONPath=".spec.forProvider.context"
// +kubebuilder:printcolumn:name="STATE",type="string",JSONPath=".status.atProvider.state",priority=1
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".spec.providerConfigRef.name",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message",priority=1
// +kubebuilder:printcolumn:name="POLICIES",type="string",JSONPath=".spec.managementPolicies",priority=1
type LlmProxy struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the LLM proxy.
	Spec LlmProxySpec `json:"spec"`
	// Observed state of the LLM proxy.
	// +kubebuilder:default={"observedGeneration":-1}
	Status LlmProxyStatus `json:"status,omitempty"`
}

// LlmProxyList is a list of LlmProxies.
// +kubebuilder:object:root=true
type LlmProxyList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []LlmProxy `json:"items"`
}

// Kind, and group, version and kind, of an LlmProxy.
var (
	LlmProxyKind             = reflect.TypeFor[LlmProxy]().Name()
	LlmProxyGroupVersionKind = SchemeGroupVersion.WithKind(LlmProxyKind)
)

func init() {
	SchemeBuilder.Register(&LlmProxy{}, &LlmProxyList{})
}

// CommonStatus of this LlmProxy.
func (mg *LlmProxy) CommonStatus() CommonStatus {
	s := &mg.Status
	return s.AtProvider.commonStatus(&s.ManagedResourceStatus, &s.WithdrawalStatus, &s.Deployed, &s.CreateAttempt, mg.Spec.ForProvider.DeploymentState)
}

// GetLastHandledReconcileAt of this LlmProxy.
func (mg *LlmProxy) GetLastHandledReconcileAt() string { return mg.Status.GetLastHandledReconcileAt() }

// SetLastHandledReconcileAt of this LlmProxy.
func (mg *LlmProxy) SetLastHandledReconcileAt(token string) {
	mg.Status.SetLastHandledReconcileAt(token)
}

// KeyParentSpec makes this LlmProxy a KeyParent.
func (mg *LlmProxy) KeyParentSpec() ([]byte, error) { return json.Marshal(mg.Spec.ForProvider) }
