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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ClusterBasicCredentials are a user and a password.
type ClusterBasicCredentials struct {
	// Name of a gateway user. Must not contain a colon.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[^:\x00-\x1f\x7f]+$')`,message="username must not contain a colon or control characters"
	Username string `json:"username"`

	// Secret key that contains the password. The provider removes a byte order mark
	// and surrounding white space.
	PasswordSecretRef NamespacedSecretKeyReference `json:"passwordSecretRef"`
}

// ClusterBearerTokenCredentials are a token sent as it is.
type ClusterBearerTokenCredentials struct {
	// Secret key that contains the bearer token. The provider removes a byte order
	// mark and surrounding white space.
	SecretRef NamespacedSecretKeyReference `json:"secretRef"`
}

// ClusterOAuth2Credentials obtain tokens by the client credentials grant.
type ClusterOAuth2Credentials struct {
	OAuth2Settings `json:",inline"`

	// Secret key that contains the client secret. The provider removes a byte order
	// mark and surrounding white space.
	ClientSecretRef NamespacedSecretKeyReference `json:"clientSecretRef"`
}

// ClusterCredentials configure authentication with a gateway. Only the block that
// matches the source may be set.
// +kubebuilder:validation:XValidation:rule="(self.source == 'Basic') == has(self.basic)",message="basic must be given with source Basic, and with no other source"
// +kubebuilder:validation:XValidation:rule="(self.source == 'BearerToken') == has(self.bearerToken)",message="bearerToken must be given with source BearerToken, and with no other source"
// +kubebuilder:validation:XValidation:rule="(self.source == 'OAuth2ClientCredentials') == has(self.oauth2)",message="oauth2 must be given with source OAuth2ClientCredentials, and with no other source"
type ClusterCredentials struct {
	// Authentication method. Basic requires basic, BearerToken requires bearerToken,
	// and OAuth2ClientCredentials requires oauth2. None sends no credentials.
	Source CredentialsSource `json:"source"`

	// User name and password for HTTP basic authentication. Set only with source
	// Basic.
	// +optional
	Basic *ClusterBasicCredentials `json:"basic,omitempty"`

	// Bearer token that you obtain and renew yourself. Set only with source
	// BearerToken.
	// +optional
	BearerToken *ClusterBearerTokenCredentials `json:"bearerToken,omitempty"`

	// OAuth2 client with which the provider obtains and renews tokens, using the
	// client credentials grant. Set only with source OAuth2ClientCredentials.
	// +optional
	OAuth2 *ClusterOAuth2Credentials `json:"oauth2,omitempty"`
}

// ClusterTLSSettings configure the trusted CAs and the client certificate.
// +kubebuilder:validation:XValidation:rule="[has(self.caBundle), has(self.caSecretRef), has(self.caConfigMapRef)].filter(x, x).size() <= 1",message="at most one of caBundle, caSecretRef and caConfigMapRef may be given"
type ClusterTLSSettings struct {
	// CA certificates to trust, in PEM format. For connections to the gateway, they
	// replace the system's CAs. For an OAuth2 token URL on another host or port, they
	// are added to the system's CAs.
	// +optional
	// +kubebuilder:validation:MaxLength=1048576
	// +kubebuilder:validation:MinLength=1
	CABundle *string `json:"caBundle,omitempty"`

	// Secret key that contains the CA certificates to trust, in PEM format. An
	// alternative to caBundle, with the same effect.
	// +optional
	CASecretRef *NamespacedSecretKeyReference `json:"caSecretRef,omitempty"`

	// ConfigMap key that contains the CA certificates to trust, in PEM format. An
	// alternative to caBundle, with the same effect.
	// +optional
	CAConfigMapRef *NamespacedConfigMapKeyReference `json:"caConfigMapRef,omitempty"`

	// Secret of type kubernetes.io/tls that contains the client certificate (tls.crt)
	// and private key (tls.key) for mutual TLS. If unset, the provider presents no
	// certificate.
	// +optional
	ClientCertSecretRef *NamespacedSecretReference `json:"clientCertSecretRef,omitempty"`

	// If true, the provider accepts any certificate from the gateway's host and port.
	// Anyone on the network path can then read the credentials, so use this only for
	// experiments. An OAuth2 token URL on another host or port is still verified.
	// Defaults to false.
	// +optional
	InsecureSkipVerify bool `json:"insecureSkipVerify,omitempty"`
}

// A ClusterProviderConfigSpec configures the connection to a gateway and the
// namespaces that may use it.
// +kubebuilder:validation:XValidation:rule="!self.endpoint.contains('@')",fieldPath=".endpoint",reason=FieldValueForbidden,message="endpoint must not contain a user or password; give them in spec.credentials"
type ClusterProviderConfigSpec struct {
	ConnectionSettings `json:",inline"`

	// Credentials for the gateway's management API. The provider picks up changes to
	// the referenced Secrets without a restart.
	Credentials ClusterCredentials `json:"credentials"`

	// TLS settings for an https endpoint. If unset, the provider trusts the system's
	// CAs.
	// +optional
	TLS *ClusterTLSSettings `json:"tls,omitempty"`

	// Label selector for the namespaces whose managed resources may use this
	// ClusterProviderConfig. If unset or empty, all namespaces may use it, and the
	// condition Ready warns of an empty selector. A selector requires that the
	// provider has permission to read namespaces.
	// +optional
	AllowedNamespaces *metav1.LabelSelector `json:"allowedNamespaces,omitempty"`
}

// A ClusterProviderConfig connects managed resources in any namespace to a
// gateway. Managed resources that do not set spec.providerConfigRef use the
// ClusterProviderConfig named default.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,categories={crossplane,provider,apiplatform},shortName=gwcpc
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="ENDPOINT",type="string",JSONPath=".spec.endpoint"
// +kubebuilder:printcolumn:name="GENERATION",type="string",JSONPath=".status.gateway.generation"
// +kubebuilder:printcolumn:name="USERS",type="integer",JSONPath=".status.users",priority=1
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].message",priority=1
type ClusterProviderConfig struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Settings for the connection to the gateway, and the namespaces that may use it.
	Spec ClusterProviderConfigSpec `json:"spec"`
	// Observed state of the connection to the gateway.
	// +kubebuilder:default={"observedGeneration":-1}
	Status ProviderConfigStatus `json:"status,omitempty"`
}

// +kubebuilder:object:root=true

// ClusterProviderConfigList contains a list of ClusterProviderConfig.
type ClusterProviderConfigList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ClusterProviderConfig `json:"items"`
}

// ClusterProviderConfigGroupVersionKind is the group, version and kind of a
// ClusterProviderConfig.
var ClusterProviderConfigGroupVersionKind = SchemeGroupVersion.WithKind(reflect.TypeFor[ClusterProviderConfig]().Name())

func init() {
	SchemeBuilder.Register(&ClusterProviderConfig{}, &ClusterProviderConfigList{})
}

// GetGatewayStatus of this ClusterProviderConfig.
func (p *ClusterProviderConfig) GetGatewayStatus() *GatewayStatus { return p.Status.Gateway }

// SetGatewayStatus of this ClusterProviderConfig.
func (p *ClusterProviderConfig) SetGatewayStatus(s *GatewayStatus) { p.Status.Gateway = s }

// SetObservedGeneration of this ClusterProviderConfig.
func (p *ClusterProviderConfig) SetObservedGeneration(generation int64) {
	p.Status.ObservedGeneration = generation
}

// GetUnownedSubscriptions of this ClusterProviderConfig.
func (p *ClusterProviderConfig) GetUnownedSubscriptions() *int64 {
	return p.Status.UnownedSubscriptions
}

// SetUnownedSubscriptions of this ClusterProviderConfig.
func (p *ClusterProviderConfig) SetUnownedSubscriptions(n *int64) { p.Status.UnownedSubscriptions = n }
