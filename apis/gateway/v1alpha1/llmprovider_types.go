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
)

// An AccessMode says whether an LLM provider forwards the paths that are no exception.
// +kubebuilder:validation:Enum=allow_all;deny_all
type AccessMode string

// Access modes.
const (
	AccessModeAllowAll AccessMode = "allow_all"
	AccessModeDenyAll  AccessMode = "deny_all"
)

// LlmAccessControl says which paths of a vendor's API the gateway forwards.
type LlmAccessControl struct {
	// With allow_all, the gateway forwards all paths but the exceptions. With deny_all, it
	// forwards only the exceptions.
	Mode AccessMode `json:"mode"`

	// Requests to which the opposite of mode applies.
	// +optional
	// +kubebuilder:validation:MaxItems=256
	// +listType=atomic
	Exceptions []LlmRoute `json:"exceptions,omitempty"`
}

// LlmProviderParameters are the complete definition of an LLM provider on the gateway.
// +kubebuilder:validation:XValidation:rule="[has(self.template), has(self.templateRef), has(self.templateSelector)].exists_one(given, given)",message="exactly one of template, templateRef and templateSelector must be given"
// +kubebuilder:validation:XValidation:rule="!has(self.upstream.ref) || (has(self.upstreamDefinitions) && self.upstreamDefinitions.exists(d, d.name == self.upstream.ref))",message="upstream.ref must be the name of one of upstreamDefinitions"
// +kubebuilder:validation:XValidation:rule="!has(self.upstreamDefinitions) || self.upstreamDefinitions.all(d, !has(d.tls))",fieldPath=".upstreamDefinitions",message="this kind cannot have tls in upstreamDefinitions; remove tls"
type LlmProviderParameters struct {
	ArtifactParameters `json:",inline"`

	// Handle of the vendor's template on the gateway, for example the built-in openai. Set one
	// of template, templateRef and templateSelector.
	// +optional
	Template LlmHandle `json:"template,omitempty"`

	// LlmProviderTemplate to use, in the same namespace and on the same gateway.
	// +optional
	TemplateRef *Reference `json:"templateRef,omitempty"`

	// Selects the LlmProviderTemplate to use.
	// +optional
	TemplateSelector *Selector `json:"templateSelector,omitempty"`

	// Named backends that upstream can refer to. Needs gateway 1.2.0.
	// +optional
	// +kubebuilder:validation:MaxItems=100
	// +listType=map
	// +listMapKey=name
	UpstreamDefinitions []UpstreamDefinition `json:"upstreamDefinitions,omitempty"`

	// Vendor's API that the gateway forwards requests to, with the vendor's key. The gateway
	// ignores hostRewrite.
	Upstream AuthenticatedUpstream `json:"upstream"`

	// Paths of the vendor's API that the gateway forwards. This does not authenticate callers:
	// add a policy such as api-key-auth for that.
	AccessControl LlmAccessControl `json:"accessControl"`

	LlmPolicies `json:",inline"`
}

// LlmProviderObservation is the state of an LLM provider as observed on the gateway.
type LlmProviderObservation struct {
	ArtifactObservation `json:",inline"`

	// Handle of the template that the LLM provider has on the gateway.
	// +optional
	Template string `json:"template,omitempty"`
	// Digest of the settings that the gateway copies into LLM proxies. When it changes, the
	// provider updates the LlmProxies that use this LLM provider.
	// +optional
	Revision string `json:"revision,omitempty"`
}

// An LlmProviderSpec is the desired state of an LlmProvider.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
type LlmProviderSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// What to do if the gateway already has an LLM provider with this handle. Never, the default,
	// reports a conflict and leaves the LLM provider unchanged. Never still imports an LLM provider
	// that has no owner if you set crossplane.io/external-name to its handle. Takeover adopts
	// the LLM provider, even from another cluster, and replaces it. No policy adopts an LLM provider
	// that another LlmProvider in this cluster owns.
	// +optional
	// +kubebuilder:default=Never
	AdoptionPolicy HandleAdoptionPolicy `json:"adoptionPolicy,omitempty"`

	// What to do before the first update of an LLM provider that has fields which this provider
	// does not know. Refuse, which applies if unset, names the fields and writes nothing. Erase
	// allows the update, which removes them. Later updates remove such fields in either case.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Complete definition of the LLM provider on the gateway. An update replaces the whole
	// LLM provider, so settings that are missing here are removed, also after an adoption. Strings
	// may contain template expressions such as {{ env "NAME" }}, which the gateway evaluates,
	// unless the provider config sets templateExpressions to Deny.
	ForProvider LlmProviderParameters `json:"forProvider"`
}

// An LlmProviderStatus is the observed state of an LlmProvider.
type LlmProviderStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`
	WithdrawalStatus           `json:",inline"`

	// True once the LLM provider exists on the gateway and this resource owns it.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// State of the LLM provider as observed on the gateway.
	// +optional
	AtProvider LlmProviderObservation `json:"atProvider,omitempty"`

	// Record of a pending create request, for the provider's own use. Present until
	// the outcome of the request is known. It confirms the create-attempt annotation,
	// which users can edit.
	// +optional
	CreateAttempt *CreateAttempt `json:"createAttempt,omitempty"`
}

// An LlmProvider connects a gateway to an LLM vendor's API. Its handle, its unique name on
// the gateway, is the crossplane.io/external-name annotation or, if that is unset,
// metadata.name. The handle is a lower-case DNS name and cannot be changed. An LLM provider
// is not deleted while an LLM proxy on the gateway names it. Its API keys are deleted with it.
// If nobody could create one of them again, it is only undeployed and stays at the gateway.
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,path=llmproviders,categories={crossplane,managed,apiplatform},shortName=gwllm
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXTERNAL-NAME",type="string",JSONPath=".metadata.annotations.crossplane\\.io/external-name"
// +kubebuilder:printcolumn:name="TEMPLATE",type="string",JSONPath=".status.atProvider.template"
// +kubebuilder:printcolumn:name="CONTEXT",type="string",JSONPath=".spec.forProvider.context"
// +kubebuilder:printcolumn:name="STATE",type="string",JSONPath=".status.atProvider.state",priority=1
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".spec.providerConfigRef.name",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message",priority=1
// +kubebuilder:printcolumn:name="POLICIES",type="string",JSONPath=".spec.managementPolicies",priority=1
type LlmProvider struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the LLM provider.
	Spec LlmProviderSpec `json:"spec"`
	// Observed state of the LLM provider.
	// +kubebuilder:default={"observedGeneration":-1}
	Status LlmProviderStatus `json:"status,omitempty"`
}

// LlmProviderList is a list of LlmProviders.
// +kubebuilder:object:root=true
type LlmProviderList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []LlmProvider `json:"items"`
}

// Kind, and group, version and kind, of an LlmProvider.
var (
	LlmProviderKind             = reflect.TypeFor[LlmProvider]().Name()
	LlmProviderGroupVersionKind = SchemeGroupVersion.WithKind(LlmProviderKind)
)

func init() {
	SchemeBuilder.Register(&LlmProvider{}, &LlmProviderList{})
}

// CommonStatus of this LlmProvider.
func (mg *LlmProvider) CommonStatus() CommonStatus {
	s := &mg.Status
	return s.AtProvider.commonStatus(&s.ManagedResourceStatus, &s.WithdrawalStatus, &s.Deployed, &s.CreateAttempt, mg.Spec.ForProvider.DeploymentState)
}

// GetLastHandledReconcileAt of this LlmProvider.
func (mg *LlmProvider) GetLastHandledReconcileAt() string {
	return mg.Status.GetLastHandledReconcileAt()
}

// SetLastHandledReconcileAt of this LlmProvider.
func (mg *LlmProvider) SetLastHandledReconcileAt(token string) {
	mg.Status.SetLastHandledReconcileAt(token)
}

// KeyParentSpec makes this LlmProvider a KeyParent.
func (mg *LlmProvider) KeyParentSpec() ([]byte, error) { return json.Marshal(mg.Spec.ForProvider) }

// SecretBackends makes this LlmProvider a SecretUser.
func (mg *LlmProvider) SecretBackends() (Upstream, []UpstreamDefinition) {
	return mg.Spec.ForProvider.Upstream.Upstream, mg.Spec.ForProvider.UpstreamDefinitions
}
