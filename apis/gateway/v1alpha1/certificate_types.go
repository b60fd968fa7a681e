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
	"cmp"
	"reflect"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Reasons of the condition Applied that only a Certificate has.
const (
	ReasonCertificateMissing       xpv2.ConditionReason = "CertificateMissing"
	ReasonCertificateSourceMissing xpv2.ConditionReason = "CertificateSourceMissing"
	ReasonCertificateExpired       xpv2.ConditionReason = "CertificateExpired"
	ReasonCertificateNotYetValid   xpv2.ConditionReason = "CertificateNotYetValid"
	ReasonCertificateInUse         xpv2.ConditionReason = "CertificateInUse"
)

// ReasonCertificatePending is a reason of the condition Applied of an API that waits for a Certificate.
const ReasonCertificatePending xpv2.ConditionReason = "CertificatePending"

// A CertificateUsage says what the gateway uses a Certificate for.
type CertificateUsage string

// The usages, named as the gateway names them.
const (
	// CertificateUsageUpstream is a bundle of CAs with which the gateway verifies backends.
	CertificateUsageUpstream CertificateUsage = "upstream"
	// CertificateUsageDownstream is a bundle of CAs with which the gateway verifies callers.
	CertificateUsageDownstream CertificateUsage = "downstream"
	// CertificateUsageIdentity is a certificate that the gateway presents to backends.
	CertificateUsageIdentity CertificateUsage = "identity"
)

// OrDefault returns upstream if the usage is unset.
func (u CertificateUsage) OrDefault() CertificateUsage { return cmp.Or(u, CertificateUsageUpstream) }

// A CertificateRole refines the usage of a Certificate.
type CertificateRole string

// The roles, named as the gateway names them.
const (
	// CertificateRoleClient is a downstream CA that issues the certificates of callers.
	CertificateRoleClient CertificateRole = "client"
	// CertificateRoleRelay is a downstream CA that issues the certificates of load balancers.
	CertificateRoleRelay CertificateRole = "relay"
	// CertificateRoleDefault is the identity for the backends for which an API names none.
	CertificateRoleDefault CertificateRole = "default"
)

// A CertificateMatch selects certificates by their subject alternative names (SANs).
// +kubebuilder:validation:MinProperties=1
type CertificateMatch struct {
	// Accepted DNS names, such as lb.example.org.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`\S`
	DNSSANs []string `json:"dnsSANs,omitempty"`

	// Accepted URIs, such as spiffe://example.org/lb.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=2048
	// +kubebuilder:validation:items:Pattern=`\S`
	URISANs []string `json:"uriSANs,omitempty"`
}

// DefaultCertificateKey is the key under which cert-manager stores a CA.
const DefaultCertificateKey = "ca.crt"

// A CertificateKeyReference names a key of a Secret or ConfigMap in the same namespace.
type CertificateKeyReference struct {
	// Name of the Secret or ConfigMap, in the same namespace.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`

	// Key that contains the certificates in PEM format.
	// +optional
	// +kubebuilder:default="ca.crt"
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key,omitempty"`
}

// A TLSSecretReference names a Secret of type kubernetes.io/tls in the same namespace.
type TLSSecretReference struct {
	// Name of the Secret, in the same namespace.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
}

// CertificateParameters name the certificates that the gateway is to trust or present.
// +kubebuilder:validation:XValidation:rule="(has(self.usage) ? self.usage : 'upstream') == (has(oldSelf.usage) ? oldSelf.usage : 'upstream')",fieldPath=".usage",reason=FieldValueForbidden,message="usage cannot be changed; create another Certificate, and delete this Certificate"
// +kubebuilder:validation:XValidation:rule="(has(self.role) ? self.role : 'client') == (has(oldSelf.role) ? oldSelf.role : 'client')",fieldPath=".role",reason=FieldValueForbidden,message="role cannot be changed; create another Certificate, and delete this Certificate"
// +kubebuilder:validation:XValidation:rule="!has(self.role) || has(self.usage) && self.usage == (self.role == 'default' ? 'identity' : 'downstream')",message="the roles client and relay need usage: downstream, and the role default needs usage: identity"
// +kubebuilder:validation:XValidation:rule="!has(self.match) || has(self.role) && self.role == 'relay'",message="match needs role: relay; to admit only some callers of a client CA, put match into the API's policy mtls-auth"
// +kubebuilder:validation:XValidation:rule="!has(self.tlsSecretRef) || has(self.usage) && self.usage == 'identity'",message="tlsSecretRef needs usage: identity; to trust the CA in a Secret, use certificateSecretRef"
// +kubebuilder:validation:XValidation:rule="!has(self.usage) || self.usage != 'identity' || !(has(self.certificate) || has(self.certificateSecretRef) || has(self.certificateConfigMapRef))",message="an identity takes its certificate and private key from tlsSecretRef; remove certificate, certificateSecretRef and certificateConfigMapRef"
// +kubebuilder:validation:XValidation:rule="[has(self.certificate), has(self.certificateSecretRef), has(self.certificateConfigMapRef)].filter(x, x).size() <= 1",message="at most one of certificate, certificateSecretRef and certificateConfigMapRef may be given"
type CertificateParameters struct {
	// What the gateway uses the certificates for. With upstream, the default, it verifies
	// backends. With downstream, it verifies callers of APIs that have the policy mtls-auth.
	// With identity, it presents the certificate to backends. The last two need gateway
	// 2026.10.0. The usage cannot be changed.
	// +optional
	// +kubebuilder:validation:Enum=upstream;downstream;identity
	Usage CertificateUsage `json:"usage,omitempty"`

	// With the usage downstream, client is the default, and relay trusts load balancers that end
	// TLS: the gateway believes the caller's certificate that they pass on in a header, for every
	// API. With the usage identity, default presents the certificate to each HTTPS backend for
	// which an API names no identity. A gateway has at most one default identity. The role cannot
	// be changed.
	// +optional
	// +kubebuilder:validation:Enum=client;relay;default
	Role CertificateRole `json:"role,omitempty"`

	// Load balancers that may pass a caller's certificate on, for the role relay. If unset, each
	// holder of a certificate from these CAs may do so.
	// +optional
	Match *CertificateMatch `json:"match,omitempty"`

	// One or more certificates in PEM format.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1048576
	Certificate *string `json:"certificate,omitempty"`

	// Secret key that contains one or more certificates in PEM format, such as ca.crt
	// or tls.crt of a Secret from cert-manager. The provider follows changes of the
	// Secret.
	// +optional
	CertificateSecretRef *CertificateKeyReference `json:"certificateSecretRef,omitempty"`

	// ConfigMap key that contains one or more certificates in PEM format, such as the
	// target of a Bundle from trust-manager. The provider follows changes of the
	// ConfigMap.
	// +optional
	CertificateConfigMapRef *CertificateKeyReference `json:"certificateConfigMapRef,omitempty"`

	// Secret of type kubernetes.io/tls, for the usage identity. Its key tls.crt contains the
	// chain, leaf first, and tls.key contains the private key. The provider follows changes
	// of the Secret.
	// +optional
	TLSSecretRef *TLSSecretReference `json:"tlsSecretRef,omitempty"`
}

// A CertificateEntry is one entry of the gateway's list of certificates.
type CertificateEntry struct {
	// ID that the gateway assigned to the entry.
	ID string `json:"id"`
	// Name of the entry on the gateway.
	Name string `json:"name"`
}

// A CertificateAuthority is a CA that a Certificate makes the gateway trust. Certificates
// with the same subject and public key are renewals of one CA.
type CertificateAuthority struct {
	// Subject of the CA.
	Subject string `json:"subject"`
	// Issuer of the CA. It is absent for a root CA.
	// +optional
	Issuer string `json:"issuer,omitempty"`
	// The first 16 hex digits of the SHA-256 of the CA's public key.
	KeyFingerprint string `json:"keyFingerprint"`
	// Time when the last certificate of the CA expires.
	NotAfter metav1.Time `json:"notAfter"`
}

// A RemovedCertificateAuthority is a CA that left a Certificate's source before it expired.
type RemovedCertificateAuthority struct {
	CertificateAuthority `json:",inline"`

	// Time when the provider noticed the removal.
	RemovedAt metav1.Time `json:"removedAt"`

	// True until the gateway has deleted the bundle with this CA. Until then, calls can still
	// pass with the CA.
	// +optional
	Pending bool `json:"pending,omitempty"`
}

// CertificateObservation is the state of a bundle of certificates on the gateway.
type CertificateObservation struct {
	// ID that the gateway assigned to the bundle. Each renewal of a CA changes the ID.
	// +optional
	ID string `json:"id,omitempty"`
	// Name of the bundle on the gateway: the base name, a hash that identifies this
	// resource, and a hash of the certificates. An identity keeps its name when it is renewed.
	// +optional
	Name string `json:"name,omitempty"`
	// All entries on the gateway, if the source of a client CA has several chains. The fields
	// id, name, subject and issuer then describe the first entry.
	// +optional
	// +listType=atomic
	Entries []CertificateEntry `json:"entries,omitempty"`
	// The CAs in the source that the gateway has. The gateway trusts each CA, and all CAs
	// that it has issued. The list is empty for an identity, and for a bundle that another client uploaded.
	// +optional
	// +listType=atomic
	Authorities []CertificateAuthority `json:"authorities,omitempty"`
	// The CAs that have left the source in the last seven days.
	// +optional
	// +listType=atomic
	RemovedAuthorities []RemovedCertificateAuthority `json:"removedAuthorities,omitempty"`
	// What the gateway uses the bundle for: upstream, downstream or identity.
	// +optional
	Usage CertificateUsage `json:"usage,omitempty"`
	// Role of the bundle, if it is relay or default.
	// +optional
	Role CertificateRole `json:"role,omitempty"`
	// SHA-256 of an identity's leaf certificate, in hex. It is set only if this resource
	// uploaded the private key that the gateway has. APIs can use the identity only then.
	// +optional
	Fingerprint string `json:"fingerprint,omitempty"`
	// Subject of the bundle's first certificate.
	// +optional
	Subject string `json:"subject,omitempty"`
	// Issuer of the bundle's first certificate.
	// +optional
	Issuer string `json:"issuer,omitempty"`
	// Number of certificates in the bundle.
	// +optional
	Count int64 `json:"count,omitempty"`
	// Time of the next expiry that makes calls fail, and at the latest validUntil. For a
	// bundle that another client uploaded, the gateway reports the expiry of only one certificate.
	// +optional
	NotAfter *metav1.Time `json:"notAfter,omitempty"`
	// Time from which the Certificate counts as expired: when the last CA of backends, the last
	// issuing CA of callers, or any certificate in an identity's chain but the root expires.
	// It is absent for a bundle that another client uploaded.
	// +optional
	ValidUntil *metav1.Time `json:"validUntil,omitempty"`
	// Management API endpoint of the gateway that has the bundle.
	// +optional
	Endpoint string `json:"endpoint,omitempty"`
	// How this resource came to own a bundle: Created, or Imported (by the
	// crossplane.io/external-name annotation).
	// +optional
	Origin Origin `json:"origin,omitempty"`
}

// AllEntries returns the entries that the status shows, whether there is one or several.
func (at CertificateObservation) AllEntries() []CertificateEntry {
	if len(at.Entries) > 0 || at.Name == "" {
		return at.Entries
	}
	return []CertificateEntry{{ID: at.ID, Name: at.Name}}
}

// A CertificateSpec is the desired state of a Certificate.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
// +kubebuilder:validation:XValidation:rule="has(self.forProvider) && (has(self.forProvider.certificate) || has(self.forProvider.certificateSecretRef) || has(self.forProvider.certificateConfigMapRef) || has(self.forProvider.tlsSecretRef)) || has(self.managementPolicies) && !('*' in self.managementPolicies || 'Create' in self.managementPolicies || 'Update' in self.managementPolicies)",message="forProvider must give certificate, certificateSecretRef or certificateConfigMapRef, or tlsSecretRef for an identity, unless managementPolicies allow neither Create nor Update"
type CertificateSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// What to do before replacing an imported bundle that has fields which this provider does
	// not know. Refuse, which applies if unset, names the fields and uploads nothing. Erase
	// allows the upload, which lacks them. A source with other certificates never waits.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Usage and source of the certificates. Set exactly one source; a resource that only
	// observes needs none. A private key is sent to the gateway only from tlsSecretRef.
	// A source that is unreadable, or whose certificates have all expired, changes
	// nothing on the gateway.
	ForProvider CertificateParameters `json:"forProvider"`
}

// A CertificateStatus is the observed state of a Certificate.
type CertificateStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`
	WithdrawalStatus           `json:",inline"`

	// True once this resource has owned a bundle on the gateway.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// State of the bundle as observed on the gateway.
	// +optional
	AtProvider CertificateObservation `json:"atProvider,omitempty"`
}

// A Certificate gives a gateway the CAs of backends, the CAs of callers, or an identity to
// present to backends. A CA can affect every API on the gateway, so the provider
// config must set certificates to Allow. The bundle's name on the gateway starts with
// the base name: the crossplane.io/external-name annotation or, if that is unset,
// metadata.name. A changed CA is uploaded before the former CA is deleted.
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,apiplatform},shortName=gwcert
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXTERNAL-NAME",type="string",JSONPath=".metadata.annotations.crossplane\\.io/external-name"
// +kubebuilder:printcolumn:name="EXPIRES",type="string",JSONPath=".status.atProvider.notAfter"
// +kubebuilder:printcolumn:name="USAGE",type="string",JSONPath=".status.atProvider.usage",priority=1
// +kubebuilder:printcolumn:name="SUBJECT",type="string",JSONPath=".status.atProvider.subject",priority=1
// +kubebuilder:printcolumn:name="COUNT",type="integer",JSONPath=".status.atProvider.count",priority=1
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".spec.providerConfigRef.name",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message",priority=1
// +kubebuilder:printcolumn:name="POLICIES",type="string",JSONPath=".spec.managementPolicies",priority=1
type Certificate struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the bundle.
	Spec CertificateSpec `json:"spec"`
	// Observed state of the bundle.
	// +kubebuilder:default={"observedGeneration":-1}
	Status CertificateStatus `json:"status,omitempty"`
}

// CertificateList is a list of Certificates.
// +kubebuilder:object:root=true
type CertificateList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []Certificate `json:"items"`
}

// Kind, and group, version and kind, of a Certificate.
var (
	CertificateKind             = reflect.TypeFor[Certificate]().Name()
	CertificateGroupVersionKind = SchemeGroupVersion.WithKind(CertificateKind)
)

func init() {
	SchemeBuilder.Register(&Certificate{}, &CertificateList{})
}

// CommonStatus of this Certificate.
func (mg *Certificate) CommonStatus() CommonStatus {
	s, at := &mg.Status, &mg.Status.AtProvider
	return CommonStatus{
		Conditions: &s.ConditionedStatus, ObservedGeneration: &s.ObservedGeneration, Withdrawal: &s.WithdrawalStatus,
		Deployed: &s.Deployed,
		ID:       at.ID, Endpoint: at.Endpoint,
		Origin: at.Origin,
	}
}

// GetLastHandledReconcileAt of this Certificate.
func (mg *Certificate) GetLastHandledReconcileAt() string {
	return mg.Status.GetLastHandledReconcileAt()
}

// SetLastHandledReconcileAt of this Certificate.
func (mg *Certificate) SetLastHandledReconcileAt(token string) {
	mg.Status.SetLastHandledReconcileAt(token)
}
