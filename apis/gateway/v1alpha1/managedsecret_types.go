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

// Reasons of the condition Applied for gateway secrets.
const (
	// ReasonSecretMissing means that a secret is not at the gateway.
	ReasonSecretMissing xpv2.ConditionReason = "SecretMissing"
	// ReasonValueSecretMissing means that a Kubernetes Secret, or its key, does not exist.
	ReasonValueSecretMissing xpv2.ConditionReason = "ValueSecretMissing"
)

// ManagedSecretParameters are the definition of a secret on the gateway.
type ManagedSecretParameters struct {
	// Name of the secret for people to read: letters, digits, spaces, hyphens, underscores and
	// dots. It need not be unique. If unset, the handle is used.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9\-_. ]+$`
	DisplayName string `json:"displayName,omitempty"`

	// Description of the secret. The gateway keeps no annotations on a secret, so the provider
	// appends the secret's owner to this text.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Description string `json:"description,omitempty"`

	// Secret that contains the value, of at most 10 KiB. The provider applies every edit of the
	// Secret. Required unless the management policies allow neither Create nor Update.
	// +optional
	ValueSecretRef *SecretKeyReference `json:"valueSecretRef,omitempty"`
}

// ManagedSecretObservation is the state of a secret as observed on the gateway.
type ManagedSecretObservation struct {
	// Handle of the secret, by which {{ secret "handle" }} names it.
	// +optional
	ID string `json:"id,omitempty"`
	// Display name of the secret on the gateway.
	// +optional
	DisplayName string `json:"displayName,omitempty"`
	// ID that the gateway reports for itself. Unset until the provider has read a plan or a
	// subscription from the gateway.
	// +optional
	GatewayID string `json:"gatewayId,omitempty"`
	// Management API endpoint of the gateway that has the secret.
	// +optional
	Endpoint string `json:"endpoint,omitempty"`
	// Time when the secret was created on the gateway.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// Creation time with microsecond precision. The provider uses it to distinguish this
	// secret from other secrets that have or had the same handle.
	// +optional
	CreationStamp *metav1.MicroTime `json:"creationStamp,omitempty"`
	// Time when any client last updated the secret on the gateway.
	// +optional
	UpdatedAt *metav1.Time `json:"updatedAt,omitempty"`
	// Update time with microsecond precision, which identifies the version of the value.
	// +optional
	UpdateStamp *metav1.MicroTime `json:"updateStamp,omitempty"`
	// How this resource came to own the secret: Created, Adopted (under spec.adoptionPolicy)
	// or Imported (by the crossplane.io/external-name annotation).
	// +optional
	Origin Origin `json:"origin,omitempty"`
}

// A ManagedSecretSpec is the desired state of a ManagedSecret.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
// +kubebuilder:validation:XValidation:rule="has(self.forProvider.valueSecretRef) || has(self.managementPolicies) && !('*' in self.managementPolicies) && !('Create' in self.managementPolicies) && !('Update' in self.managementPolicies)",message="forProvider.valueSecretRef must name the Secret with the value, unless managementPolicies allow neither Create nor Update"
type ManagedSecretSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// What to do if the gateway already has a secret with this handle. Never, the default,
	// reports a conflict and leaves the secret unchanged. Never still imports a secret
	// that has no owner if you set crossplane.io/external-name to its handle. Takeover adopts
	// the secret, even from another cluster, and replaces it. No policy adopts a secret
	// that another ManagedSecret in this cluster owns.
	// +optional
	// +kubebuilder:default=Never
	AdoptionPolicy HandleAdoptionPolicy `json:"adoptionPolicy,omitempty"`

	// What to do before the first update of a secret that has fields which this provider
	// does not know. Refuse, which applies if unset, names the fields and writes nothing. Erase
	// allows the update, which removes them. Later updates remove such fields in either case.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Definition of the secret on the gateway.
	ForProvider ManagedSecretParameters `json:"forProvider"`
}

// A ManagedSecretStatus is the observed state of a ManagedSecret.
type ManagedSecretStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// True once the secret exists on the gateway and this resource owns it.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// State of the secret as observed on the gateway.
	// +optional
	AtProvider ManagedSecretObservation `json:"atProvider,omitempty"`

	// Record of a pending create request, for the provider's own use. Present until
	// the outcome of the request is known. It confirms the create-attempt annotation,
	// which users can edit.
	// +optional
	CreateAttempt *CreateAttempt `json:"createAttempt,omitempty"`
}

// A ManagedSecret stores a value from a Kubernetes Secret as an encrypted secret on a
// gateway. The secret's handle, its unique name on the gateway, is the
// crossplane.io/external-name annotation or, if that is unset, metadata.name. The handle
// cannot be changed.
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,path=managedsecrets,categories={crossplane,managed,apiplatform},shortName=gwsecret
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXTERNAL-NAME",type="string",JSONPath=".metadata.annotations.crossplane\\.io/external-name"
// +kubebuilder:printcolumn:name="SECRET",type="string",JSONPath=".spec.forProvider.valueSecretRef.name"
// +kubebuilder:printcolumn:name="DISPLAYNAME",type="string",JSONPath=".status.atProvider.displayName",priority=1
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".spec.providerConfigRef.name",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message",priority=1
// +kubebuilder:printcolumn:name="POLICIES",type="string",JSONPath=".spec.managementPolicies",priority=1
type ManagedSecret struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the secret.
	Spec ManagedSecretSpec `json:"spec"`
	// Observed state of the secret.
	// +kubebuilder:default={"observedGeneration":-1}
	Status ManagedSecretStatus `json:"status,omitempty"`
}

// ManagedSecretList is a list of ManagedSecrets.
// +kubebuilder:object:root=true
type ManagedSecretList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []ManagedSecret `json:"items"`
}

// Kind, and group, version and kind, of a ManagedSecret.
var (
	ManagedSecretKind             = reflect.TypeFor[ManagedSecret]().Name()
	ManagedSecretGroupVersionKind = SchemeGroupVersion.WithKind(ManagedSecretKind)
)

func init() {
	SchemeBuilder.Register(&ManagedSecret{}, &ManagedSecretList{})
}

// CommonStatus of this ManagedSecret.
func (mg *ManagedSecret) CommonStatus() CommonStatus {
	s, at := &mg.Status, &mg.Status.AtProvider
	return CommonStatus{
		Conditions: &s.ConditionedStatus, ObservedGeneration: &s.ObservedGeneration,
		Deployed: &s.Deployed, CreateAttempt: &s.CreateAttempt,
		ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID,
		Origin: at.Origin, CreationStamp: at.CreationStamp, UpdatedAt: at.UpdatedAt,
	}
}

// GetLastHandledReconcileAt of this ManagedSecret.
func (mg *ManagedSecret) GetLastHandledReconcileAt() string {
	return mg.Status.GetLastHandledReconcileAt()
}

// SetLastHandledReconcileAt of this ManagedSecret.
func (mg *ManagedSecret) SetLastHandledReconcileAt(token string) {
	mg.Status.SetLastHandledReconcileAt(token)
}
