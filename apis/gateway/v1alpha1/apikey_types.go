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

// DefaultAPIKeyKey is the default key of an API key's Secret, and the key of the value in
// an ApiKey's connection Secret.
const DefaultAPIKeyKey = "apiKey"

// Reasons of the condition Applied of an ApiKey.
const (
	ReasonKeyMissing    xpv2.ConditionReason = "KeyMissing"
	ReasonParentMissing xpv2.ConditionReason = "ParentMissing"
	ReasonQuotaExceeded xpv2.ConditionReason = "QuotaExceeded"
	// ReasonSuspended, like ReasonExpired, comes with Applied False, although the spec asks for that state.
	ReasonSuspended xpv2.ConditionReason = "Suspended"
)

// TypeStaleAtRouter is True on an ApiKey while the gateway's router may accept earlier values of
// the key, which the gateway no longer lists.
const TypeStaleAtRouter xpv2.ConditionType = "StaleAtRouter"

// Reasons of the condition StaleAtRouter.
const (
	ReasonRepairing     xpv2.ConditionReason = "Repairing"
	ReasonRestartNeeded xpv2.ConditionReason = "RestartNeeded"
)

// AnnotationGatewayRestartedAt is the time, as in RFC 3339, of a restart of the gateway's
// controller. A user sets it on an ApiKey to end the condition StaleAtRouter.
const AnnotationGatewayRestartedAt = Group + "/gateway-restarted-at"

// An APIKeyParent names the API, LLM provider, LLM proxy or agent that a key gives access to.
// +kubebuilder:validation:XValidation:rule="[has(self.id), has(self.idRef), has(self.idSelector)].filter(x, x).size() == 1",message="exactly one of id, idRef and idSelector must be given"
type APIKeyParent struct {
	// Kind of the parent.
	// +kubebuilder:validation:Enum=RestApi;LlmProvider;LlmProxy;Agent;GraphQLApi
	Kind string `json:"kind"`

	// Handle of the parent on the gateway. The parent need not be a managed resource.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule="!self.matches('[\\\\s\\\\v\\\\p{Z}\\\\x{85}/]')",message="id must be a handle, without white space and slashes"
	ID *string `json:"id,omitempty"`

	// Managed resource of that kind whose handle to use.
	// +optional
	IDRef *Reference `json:"idRef,omitempty"`

	// Selects a managed resource of that kind whose handle to use. If that parent is
	// removed, the key moves only to a matching resource with the same context and hosts.
	// +optional
	IDSelector *Selector `json:"idSelector,omitempty"`
}

// An APIKeySecretReference names the key of a Secret that contains an API key. The Secret
// is in the namespace of the ApiKey.
type APIKeySecretReference struct {
	// Name of the Secret, in the same namespace.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')",message="name must be the name of a Secret: lower-case letters, digits, hyphens and dots"
	Name string `json:"name"`

	// Key of the Secret that contains the value. Defaults to `apiKey`.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.matches('^[-._a-zA-Z0-9]+$')",message="key must be a key of a Secret: letters, digits, hyphens, underscores and dots"
	Key string `json:"key,omitempty"`
}

// An APIKeyLifetime says for how long a value of an API key is valid.
type APIKeyLifetime struct {
	// Number of units.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1000000000
	Duration int64 `json:"duration"`

	// Unit of the duration. A month has 30 days.
	// +kubebuilder:validation:Enum=seconds;minutes;hours;days;weeks;months
	Unit string `json:"unit"`
}

// ApiKeyParameters are the definition of an API key on the gateway.
// +kubebuilder:validation:XValidation:rule="!has(self.expiresAt) || !has(self.expiresIn)",message="at most one of expiresAt and expiresIn may be given"
type ApiKeyParameters struct { //nolint:revive // Named as the gateway names it.
	// API, LLM provider or LLM proxy that the key gives access to. The parent needs the
	// policy api-key-auth, or it admits calls without a key. It cannot be changed while
	// the key exists.
	Parent APIKeyParent `json:"parent"`

	// Secret that contains the key's value, in printable ASCII. A new value has 36 to 128
	// characters, and an imported one any number. White space around the value is ignored.
	// Editing the Secret rotates the key. If unset, the
	// provider generates a value and writes it to the Secret named in
	// spec.writeConnectionSecretToRef.
	// +optional
	APIKeySecretRef *APIKeySecretReference `json:"apiKeySecretRef,omitempty"`

	// Time from which the gateway refuses the key. If you set a time in the past, the
	// provider deletes the key on the gateway. A later time restores access with the same
	// value. Without expiresAt and expiresIn, the key never expires.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Pattern=`^[0-9]{4}-[0-9]{2}-[0-9]{2}T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$`
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970",message="expiresAt must be a point in time as in RFC 3339, for example 2027-06-30T00:00:00Z"
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`

	// Lifetime of each value, counted from status.atProvider.issuedAt. A rotation starts
	// the lifetime again.
	// +optional
	ExpiresIn *APIKeyLifetime `json:"expiresIn,omitempty"`

	// Portal that issued the key, which the policy api-key-auth can require. It cannot be
	// changed while the key exists, and an imported key keeps the issuer that it has.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:Pattern=`^\S(.*\S)?$`
	Issuer string `json:"issuer,omitempty"`
}

// An APIKeyRotation configures how and when the value of an API key is rotated.
// +kubebuilder:validation:XValidation:rule="!has(self.overlap) || !has(self.every) || !self.overlap.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$') || !self.every.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$') || duration(self.overlap) <= duration(self.every)",fieldPath=".overlap",message="overlap must not be longer than every, because the next rotation ends the overlap"
type APIKeyRotation struct {
	// How long the old value keeps working after a rotation, as a duration from 0s to
	// 8760h. An edit also applies to an overlap in progress. Another rotation ends it too,
	// but neither ends a value that an LlmProxy still sends. If unset, the old value stops
	// working within seconds.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$') && duration(self) <= duration('8760h')",message="overlap must be a duration between 0s and 8760h, in hours, minutes or seconds, for example 10m or 24h"
	Overlap *metav1.Duration `json:"overlap,omitempty"`

	// Age at which a generated value is rotated, as a duration from 1m to 87600h, for
	// example 720h for 30 days. A value that is suspended, or that expires before that age,
	// is not rotated. If unset, a value is rotated only on request.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('87600h')",message="every must be a duration between 1m and 87600h, in hours, minutes or seconds, for example 720h for 30 days"
	Every *metav1.Duration `json:"every,omitempty"`
}

// A SecondAPIKey is a key that an ApiKey has on the gateway during a rotation, beside the
// key with the published value.
type SecondAPIKey struct {
	// Name of the key on the gateway.
	ID string `json:"id"`

	// Creation time of the key, with microsecond precision.
	// +optional
	CreationStamp *metav1.MicroTime `json:"creationStamp,omitempty"`

	// Time when a pending key is published, or a retiring key is deleted.
	Until metav1.Time `json:"until"`
}

// A StaleAPIKey is a name under which the gateway's router may ignore changes, because another
// client may have overwritten the key, or its deletion got no response. That lasts until the
// gateway's controller restarts.
type StaleAPIKey struct {
	// Name of the key on the gateway.
	ID string `json:"id"`

	// Time when the provider found out.
	Since metav1.Time `json:"since"`

	// A 16-bit checksum of your own value under this name, which must not move to another name.
	// +optional
	ValueChecksum string `json:"valueChecksum,omitempty"`

	// Creation time of the key that the provider has sent to the router, by an update of the
	// parent API.
	// +optional
	RepairedStamp *metav1.MicroTime `json:"repairedStamp,omitempty"`

	// Time when the router has that key.
	// +optional
	RepairedAt *metav1.Time `json:"repairedAt,omitempty"`

	// True if the router has no usable value under this name.
	// +optional
	Ended bool `json:"ended,omitempty"`

	// True if the provider has no way to repair the router.
	// +optional
	RestartNeeded bool `json:"restartNeeded,omitempty"`
}

// A DeletedAPIKey is a key that the gateway no longer lists.
type DeletedAPIKey struct {
	// Name of the key on the gateway.
	ID string `json:"id"`

	// Time when the key was created.
	CreatedAt metav1.Time `json:"createdAt"`
}

// An UnansweredDelete is the deletion of a key that got no response.
type UnansweredDelete struct {
	// Name of the key on the gateway.
	ID string `json:"id"`

	// Creation time of the key.
	// +optional
	CreationStamp *metav1.MicroTime `json:"creationStamp,omitempty"`

	// Time when the request failed.
	Time metav1.Time `json:"time"`

	// A 16-bit checksum of your own value, if the key had it.
	// +optional
	ValueChecksum string `json:"valueChecksum,omitempty"`
}

// ApiKeyObservation is the state of an API key as observed on the gateway.
type ApiKeyObservation struct { //nolint:revive // Named as the gateway names it.
	// Name of the key, which is unique within its parent.
	// +optional
	ID string `json:"id,omitempty"`

	// Name under which the gateway has the published value, if that is not id. A new
	// value gets a new name under spec.rotation, or if the former name is stale.
	// +optional
	CurrentID string `json:"currentId,omitempty"`
	// True if the key is suspended or expired, but its parent does not ask callers for a
	// key. Known only for a parent that idRef or idSelector names.
	// +optional
	UnprotectedAPI bool `json:"unprotectedApi,omitempty"`
	// Kind of the parent.
	// +optional
	ParentKind string `json:"parentKind,omitempty"`
	// Handle of the parent.
	// +optional
	ParentID string `json:"parentId,omitempty"`
	// ID that the gateway reports for itself. Unset until the provider has read a plan
	// or a subscription from the gateway.
	// +optional
	GatewayID string `json:"gatewayId,omitempty"`
	// Management API endpoint of the gateway that has the key.
	// +optional
	Endpoint string `json:"endpoint,omitempty"`
	// Gateway user who created the key, and whose quota the key counts against.
	// +optional
	CreatedBy string `json:"createdBy,omitempty"`
	// Creation time with microsecond precision. The provider uses it to distinguish this
	// key from an earlier or later key with the same name.
	// +optional
	CreationStamp *metav1.MicroTime `json:"creationStamp,omitempty"`
	// Time when the key got its current value. For a value that the provider did not
	// send, the time when the key was created.
	// +optional
	IssuedAt *metav1.Time `json:"issuedAt,omitempty"`
	// Time from which the gateway refuses the key. Unset if the key never expires.
	// +optional
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`
	// True if the provider has sent a new expiry that expiresAt may not show yet.
	// +optional
	ExpiryChanging bool `json:"expiryChanging,omitempty"`
	// Last value of the annotation gateway.apiplatform.crossplane.io/rotate-token that the
	// provider has finished handling.
	// +optional
	HandledRotation string `json:"handledRotation,omitempty"`

	// Time when the value is due to be rotated under spec.rotation.every.
	// +optional
	NextRotationAt *metav1.Time `json:"nextRotationAt,omitempty"`

	// Set while a new value waits until the gateway's router has it.
	// +optional
	Pending *SecondAPIKey `json:"pending,omitempty"`

	// Set while the old value still works after a rotation.
	// +optional
	Retiring *SecondAPIKey `json:"retiring,omitempty"`

	// Names of the key that were imported, overwritten by another client, or deleted
	// without a response.
	// +optional
	// +listType=atomic
	Stale []StaleAPIKey `json:"stale,omitempty"`

	// Keys that were deleted so soon after their creation that the gateway's router may
	// keep them. A key is listed until a new key or a placeholder has its name.
	// +optional
	// +listType=atomic
	DeletedEarly []DeletedAPIKey `json:"deletedEarly,omitempty"`

	// Deletions that got no response. If such a key turns out to be gone, its name
	// moves to stale.
	// +optional
	// +listType=atomic
	UnansweredDeletes []UnansweredDelete `json:"unansweredDeletes,omitempty"`

	// A 16-bit checksum of your own value, too short to help in guessing it. Under expiresIn,
	// it tells a new value from an expired one while the gateway has no key.
	// +optional
	ValueChecksum string `json:"valueChecksum,omitempty"`

	// ApiKeys, as namespace/name, whose keys this ApiKey has got in a rename or an import.
	// Each stays listed while the record of one of those keys names it.
	// +optional
	// +listType=atomic
	FormerOwners []string `json:"formerOwners,omitempty"`
}

// An ApiKeySpec is the desired state of an ApiKey.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
// +kubebuilder:validation:XValidation:rule="has(self.forProvider.apiKeySecretRef) || has(self.writeConnectionSecretToRef) || (has(self.managementPolicies) && !('*' in self.managementPolicies) && !('Create' in self.managementPolicies) && !('Update' in self.managementPolicies))",message="forProvider.apiKeySecretRef must name a Secret with the key's value, or writeConnectionSecretToRef the Secret that a generated value shall be written to"
// +kubebuilder:validation:XValidation:rule="!has(self.rotation) || has(self.writeConnectionSecretToRef)",fieldPath=".rotation",message="rotation needs writeConnectionSecretToRef: consumers must read that Secret, which gets a new value only once the router accepts it"
// +kubebuilder:validation:XValidation:rule="!has(self.rotation) || !has(self.rotation.every) || !has(self.forProvider.apiKeySecretRef)",fieldPath=".rotation.every",message="rotation.every rotates only generated values: remove forProvider.apiKeySecretRef, or remove rotation.every and rotate your own value by editing its Secret"
type ApiKeySpec struct { //nolint:revive // Named as the gateway names it.
	xpv2.ManagedResourceSpec `json:",inline"`

	// Rotates without a refused call, through a second key under another name, which
	// counts against the gateway's quota. If unset, a rotation deletes the key and creates
	// it again, and calls are refused until the router and the consumers have the new value.
	// +optional
	Rotation *APIKeyRotation `json:"rotation,omitempty"`

	// If true, the provider deletes the key on the gateway, and the condition Applied has
	// the reason Suspended. Removing the field restores access with the same value. The
	// lifetime goes on meanwhile.
	// +optional
	Suspended bool `json:"suspended,omitempty"`

	// Labels and annotations for the connection Secret.
	// +optional
	ConnectionSecretMetadata *ConnectionSecretMetadata `json:"connectionSecretMetadata,omitempty"`

	// What to do before the first write of an imported key that has fields which this provider
	// does not know. Refuse, which applies if unset, names the fields and writes nothing. Erase
	// allows the write, which removes them. A suspension, an expiry or a leak never waits.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Definition of the key on the gateway. The provider records the key's owner in the
	// gateway's field externalRefId, so that field cannot be set.
	ForProvider ApiKeyParameters `json:"forProvider"`
}

// An ApiKeyStatus is the observed state of an ApiKey.
type ApiKeyStatus struct { //nolint:revive // Named as the gateway names it.
	xpv2.ManagedResourceStatus `json:",inline"`
	WithdrawalStatus           `json:",inline"`

	// True once the key exists on the gateway and this resource owns it.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// Leaked values, which the provider never sends to the gateway again. They stay
	// here when the annotation that reported them is removed. The latest 100 are kept.
	// +optional
	// +listType=atomic
	Leaks []Leak `json:"leaks,omitempty"`

	CredentialStatus `json:",inline"`

	// Last five values of the annotation rotate-token that caused a rotation. They
	// cause none when they come back, as after a revert in Git.
	// +optional
	// +listType=atomic
	PastRotations []string `json:"pastRotations,omitempty"`

	// True if spec.suspended came with a rename. The next rename does not keep that
	// suspension, so a revert undoes both.
	// +optional
	SuspendedByRename bool `json:"suspendedByRename,omitempty"`

	// Last answer of the APIProduct, if an APIAccess composed this resource.
	// +optional
	Grant *ProductGrant `json:"grant,omitempty"`

	// State of the key as last observed on the gateway.
	// +optional
	AtProvider ApiKeyObservation `json:"atProvider,omitempty"`
}

// An ApiKey gives access to an API, an LLM provider or an LLM proxy. The key's name on
// the gateway is the crossplane.io/external-name annotation or, if that is unset,
// metadata.name: 3 to 63 lower-case letters and digits, with single hyphens or
// underscores between them. The connection Secret has the keys apiKey, name and
// parentId; header, valuePrefix and apiUrl where they are known; and previousApiKey
// during an overlap. A new value of the annotation gateway.apiplatform.crossplane.io/rotate-token
// rotates a generated key.
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,apiplatform},shortName=gwkey
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXTERNAL-NAME",type="string",JSONPath=".metadata.annotations.crossplane\\.io/external-name"
// +kubebuilder:printcolumn:name="PARENT-KIND",type="string",JSONPath=".spec.forProvider.parent.kind"
// +kubebuilder:printcolumn:name="PARENT",type="string",JSONPath=".status.atProvider.parentId"
// +kubebuilder:printcolumn:name="APPLICATION",type="string",JSONPath=".metadata.labels.app\\.kubernetes\\.io/name"
// +kubebuilder:printcolumn:name="EXPIRES",type="string",JSONPath=".status.atProvider.expiresAt"
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".spec.providerConfigRef.name",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message",priority=1
// +kubebuilder:printcolumn:name="POLICIES",type="string",JSONPath=".spec.managementPolicies",priority=1
type ApiKey struct { //nolint:revive // Named as the gateway names it.
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the key.
	Spec ApiKeySpec `json:"spec"`
	// Observed state of the key.
	// +kubebuilder:default={"observedGeneration":-1}
	Status ApiKeyStatus `json:"status,omitempty"`
}

// ApiKeyList is a list of ApiKeys.
// +kubebuilder:object:root=true
type ApiKeyList struct { //nolint:revive // Named as the gateway names it.
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []ApiKey `json:"items"`
}

// Kind, and group, version and kind, of an ApiKey.
var (
	ApiKeyKind             = reflect.TypeFor[ApiKey]().Name()        //nolint:revive // Named as the gateway names it.
	ApiKeyGroupVersionKind = SchemeGroupVersion.WithKind(ApiKeyKind) //nolint:revive // Named as the gateway names it.
)

func init() {
	SchemeBuilder.Register(&ApiKey{}, &ApiKeyList{})
}

// CommonStatus of this ApiKey.
func (mg *ApiKey) CommonStatus() CommonStatus {
	s, at := &mg.Status, &mg.Status.AtProvider
	return CommonStatus{
		Conditions: &s.ConditionedStatus, ObservedGeneration: &s.ObservedGeneration, Withdrawal: &s.WithdrawalStatus,
		Deployed: &s.Deployed,
		ID:       at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID,
		CreationStamp: at.CreationStamp,
	}
}

// GetLastHandledReconcileAt of this ApiKey.
func (mg *ApiKey) GetLastHandledReconcileAt() string { return mg.Status.GetLastHandledReconcileAt() }

// SetLastHandledReconcileAt of this ApiKey.
func (mg *ApiKey) SetLastHandledReconcileAt(token string) { mg.Status.SetLastHandledReconcileAt(token) }
