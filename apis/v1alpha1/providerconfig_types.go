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

// Kinds of configuration a managed resource may refer to.
const (
	ProviderConfigKind        = "ProviderConfig"
	ClusterProviderConfigKind = "ClusterProviderConfig"
	ProviderConfigUsageKind   = "ProviderConfigUsage"
)

// AnnotationAcceptGateway on a ProviderConfig or ClusterProviderConfig confirms
// that it was pointed at another gateway on purpose. Its value is the new
// endpoint. Without it a managed resource that is absent at the new gateway is
// not created there, so that a mistyped endpoint cannot fill a wrong gateway.
const AnnotationAcceptGateway = "apiplatform.crossplane.io/accept-gateway"

// Condition types of a ProviderConfig and a ClusterProviderConfig, beside Ready.
const (
	// TypeReachable says whether the gateway responds.
	TypeReachable xpv2.ConditionType = "Reachable"
	// TypeAuthenticated says whether the gateway accepts the credentials.
	TypeAuthenticated xpv2.ConditionType = "Authenticated"
	// TypeAuthorized says whether the credentials may manage subscriptions.
	TypeAuthorized xpv2.ConditionType = "Authorized"
	// TypeWritable tells whether the gateway accepts changes. It is False for a
	// gateway that runs in immutable mode and is configured from files.
	TypeWritable xpv2.ConditionType = "Writable"
	// TypeHasCapacity is False if the gateway has, or soon will have, more than
	// its policy engine accepts. It is absent until that first happens.
	TypeHasCapacity xpv2.ConditionType = "HasCapacity"
)

// Reasons of the condition HasCapacity.
const (
	// ReasonGatewayNearlyFull means 80 % of the limit or more.
	ReasonGatewayNearlyFull xpv2.ConditionReason = "GatewayNearlyFull"
	// ReasonGatewayFull means that changes and revocations no longer reach the router,
	// or only by chance.
	ReasonGatewayFull xpv2.ConditionReason = "GatewayFull"
	// ReasonBelowLimit means that an earlier warning is over.
	ReasonBelowLimit xpv2.ConditionReason = "BelowLimit"
)

// A GatewayGeneration says what a gateway can do with a subscription.
// +kubebuilder:validation:Enum=Auto;Legacy;InPlace
type GatewayGeneration string

// Generations of gateways.
const (
	// GatewayGenerationAuto lets the provider detect the generation.
	GatewayGenerationAuto GatewayGeneration = "Auto"
	// GatewayGenerationLegacy gateways choose the ID of a subscription
	// themselves and can change nothing but its status.
	GatewayGenerationLegacy GatewayGeneration = "Legacy"
	// GatewayGenerationInPlace gateways let the caller choose the ID of a
	// subscription and can change its plan and token in place.
	GatewayGenerationInPlace GatewayGeneration = "InPlace"
)

// GatewaySettings describe the gateway behind the endpoint.
type GatewaySettings struct {
	// Which subscription features the gateway has. Legacy gateways (before 2026.10.0)
	// assign subscription IDs themselves and can change only a subscription's status.
	// InPlace gateways (2026.10.0 or later) accept a requested ID and can also change
	// the plan and the token. With Auto, the provider detects the generation from
	// every response that contains a subscription, so it notices an upgrade. Legacy
	// and InPlace override the detection, but a gateway that answers like a legacy one
	// is treated as one.
	// +optional
	// +kubebuilder:default=Auto
	Generation GatewayGeneration `json:"generation,omitempty"`

	// Base URL at which consumers call APIs on this gateway, for example
	// https://api.example.org. The provider uses it only for the keys `url` and
	// `apiUrl` of connection Secrets, which they lack if it is unset.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="self.matches('^[hH][tT][tT][pP][sS]?://[^@?#\\\\s]+$')",reason=FieldValueForbidden,message="invocationURL must be a URL such as https://api.example.org, without user, password, query, fragment and white space"
	InvocationURL string `json:"invocationURL,omitempty"`

	// The gateway's setting event_hub.poll_interval: how often its router learns of
	// changes. The provider waits for two intervals, and longer after a burst of its own
	// writes, before it publishes the token of a new subscription that replaces another.
	// A duration from 100ms to 1m. Defaults to 3s, like the gateway's setting.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('100ms') && duration(self) <= duration('1m')",message="eventPollInterval must be a duration between 100ms and 1m, for example 3s"
	EventPollInterval *metav1.Duration `json:"eventPollInterval,omitempty"`
}

// A TemplateExpressionsPolicy decides whether RestApis may contain template
// expressions.
// +kubebuilder:validation:Enum=Allow;Deny
type TemplateExpressionsPolicy string

// Policies for template expressions.
const (
	// TemplateExpressionsAllow passes them to the gateway, which evaluates them.
	TemplateExpressionsAllow TemplateExpressionsPolicy = "Allow"
	// TemplateExpressionsDeny refuses to write a RestApi that contains template
	// expressions.
	TemplateExpressionsDeny TemplateExpressionsPolicy = "Deny"
)

// A CertificatesPolicy decides whether Certificates may use a provider config.
// +kubebuilder:validation:Enum=Allow;Deny
type CertificatesPolicy string

// Policies for Certificates.
const (
	CertificatesAllow CertificatesPolicy = "Allow"
	CertificatesDeny  CertificatesPolicy = "Deny"
)

// An OwnershipPolicy says whether other clients manage plans and subscriptions on a gateway.
// +kubebuilder:validation:Enum=Shared;Exclusive
type OwnershipPolicy string

// Policies for ownership.
const (
	OwnershipShared    OwnershipPolicy = "Shared"
	OwnershipExclusive OwnershipPolicy = "Exclusive"
)

// A CredentialsSource is a way to authenticate with a gateway.
// +kubebuilder:validation:Enum=Basic;BearerToken;OAuth2ClientCredentials;None
type CredentialsSource string

// Ways to authenticate.
const (
	CredentialsBasic                   CredentialsSource = "Basic"
	CredentialsBearerToken             CredentialsSource = "BearerToken"
	CredentialsOAuth2ClientCredentials CredentialsSource = "OAuth2ClientCredentials" //nolint:gosec // The name of a method, not a credential.
	CredentialsNone                    CredentialsSource = "None"
)

// A SecretKeyReference names a key of a Secret in the namespace of the object
// that refers to it.
type SecretKeyReference struct {
	// Name of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`

	// Key of the Secret that contains the value.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key"`
}

// A NamespacedSecretKeyReference names a key of a Secret in any namespace.
type NamespacedSecretKeyReference struct {
	SecretKeyReference `json:",inline"`

	// Namespace of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace"`
}

// A ConfigMapKeyReference names a key of a ConfigMap in the namespace of the
// object that refers to it.
type ConfigMapKeyReference struct {
	// Name of the ConfigMap.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`

	// Key of the ConfigMap that contains the value.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key"`
}

// A NamespacedConfigMapKeyReference names a key of a ConfigMap in any namespace.
type NamespacedConfigMapKeyReference struct {
	ConfigMapKeyReference `json:",inline"`

	// Namespace of the ConfigMap.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace"`
}

// A SecretReference names a Secret in the namespace of the object that refers
// to it.
type SecretReference struct {
	// Name of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// A NamespacedSecretReference names a Secret in any namespace.
type NamespacedSecretReference struct {
	SecretReference `json:",inline"`

	// Namespace of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace"`
}

// ConnectionSettings are the fields that ProviderConfig and ClusterProviderConfig
// share.
type ConnectionSettings struct {
	// URL of the gateway's management API, for example
	// https://gateway.example.org:9090. No path is needed: the provider detects the
	// path on gateway 1.1.0 and later. If a proxy adds a path prefix, give the prefix
	// followed by /api/management/v1. The URL must not contain a user, password, query
	// or fragment. If you change the endpoint to another gateway, the provider
	// recreates existing resources there only after you set the annotation
	// apiplatform.crossplane.io/accept-gateway to the new endpoint.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="self.matches('^[hH][tT][tT][pP][sS]?://')",reason=FieldValueForbidden,message="endpoint must begin with http:// or https://, for example https://gateway.example.org:9090"
	// +kubebuilder:validation:XValidation:rule="!self.matches('[?#\\\\s]')",reason=FieldValueForbidden,message="endpoint must not contain a query, a fragment or white space"
	Endpoint string `json:"endpoint"`

	// Optional facts about the gateway: its generation and the URL that consumers
	// call.
	// +optional
	Gateway *GatewaySettings `json:"gateway,omitempty"`

	// Timeout for one request to the gateway, as a duration from 1s to 1m. Defaults to
	// 30s.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1s') && duration(self) <= duration('1m')",message="timeout must be a duration between 1s and 1m, for example 30s"
	Timeout *metav1.Duration `json:"timeout,omitempty"`

	// Limit on the requests that the provider has in flight through this provider
	// config, from 1 to 64. Defaults to 4. From 2 on, one of them is reserved for
	// revocations. A gateway hashes the password of each request, which with argon2id
	// takes 64 MiB of its memory. Raise the limit for a gateway with many cores.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=64
	MaxConcurrentRequests *int32 `json:"maxConcurrentRequests,omitempty"`

	// Whether RestApis may contain template expressions such as {{ env "NAME" }} and
	// {{ secret "name" }}. Defaults to Allow. Expressions let the author of any
	// RestApi read the gateway's environment variables and all of its secrets. With
	// Deny, the provider does not create or update a RestApi that contains an
	// expression, and reports the reason in its conditions. APIs that are already on
	// the gateway stay unchanged. The same applies to LlmProviderTemplates.
	// +optional
	TemplateExpressions TemplateExpressionsPolicy `json:"templateExpressions,omitempty"`

	// Whether Certificates may use this provider config. Defaults to Deny, because
	// every API on the gateway trusts every uploaded certificate. With Deny,
	// certificates that are already on the gateway stay there until you delete their
	// Certificates.
	// +optional
	Certificates CertificatesPolicy `json:"certificates,omitempty"`

	// Whether this cluster alone manages the gateway's plans and subscriptions.
	// Defaults to Shared. Exclusive lets a cluster be rebuilt from Git. Whatever its
	// adoptionPolicy, a SubscriptionPlan takes over the unowned plan of its name. Unless
	// its adoptionPolicy is Never, a Subscription takes over the unowned subscription of
	// its application and API, if there is exactly one of each.
	// +optional
	Ownership OwnershipPolicy `json:"ownership,omitempty"`

	// Text to put before each subscription token and API key that the provider
	// generates, such as acme_gw_, so that secret scanners can find them. Up to 32
	// letters, digits, underscores and hyphens, starting with a letter or digit.
	// Defaults to no prefix. Existing values get the prefix at their next rotation.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:Pattern=`^([A-Za-z0-9][A-Za-z0-9_-]*)?$`
	GeneratedCredentialPrefix string `json:"generatedCredentialPrefix,omitempty"`
}

// OAuth2Settings are the non-secret settings of an OAuth2 client.
type OAuth2Settings struct {
	// URL of the authorization server's token endpoint, for example
	// https://login.example.org/oauth2/token.
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="self.matches('^[hH][tT][tT][pP][sS]?://[^@?#\\\\s]+$')",reason=FieldValueForbidden,message="tokenURL must be a URL such as https://login.example.org/oauth2/token, without user, password, query, fragment and white space"
	TokenURL string `json:"tokenURL"`

	// Client ID registered with the authorization server.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	ClientID string `json:"clientID"`

	// Scopes to request. If unset, the token request names no scope.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=255
	Scopes []string `json:"scopes,omitempty"`

	// Sent as the token request's parameter audience, which Auth0 requires: the
	// identifier of the API that the token is for. The gateway's auth.idp.audience
	// must list it, if that is set.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Audience string `json:"audience,omitempty"`

	// Sent as the token request's parameter resource (RFC 8707): the URI by which the
	// authorization server knows the gateway, for example https://gateway.example.org.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Resource string `json:"resource,omitempty"`
}

// BasicCredentials are a user and a password.
type BasicCredentials struct {
	// Name of a gateway user. Must not contain a colon.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[^:\x00-\x1f\x7f]+$')`,message="username must not contain a colon or control characters"
	Username string `json:"username"`

	// Secret key that contains the password. The provider removes a byte order mark
	// and surrounding white space.
	PasswordSecretRef SecretKeyReference `json:"passwordSecretRef"`
}

// BearerTokenCredentials are a token sent as it is.
type BearerTokenCredentials struct {
	// Secret key that contains the bearer token. The provider removes a byte order
	// mark and surrounding white space.
	SecretRef SecretKeyReference `json:"secretRef"`
}

// OAuth2Credentials obtain tokens by the client credentials grant.
type OAuth2Credentials struct {
	OAuth2Settings `json:",inline"`

	// Secret key that contains the client secret. The provider removes a byte order
	// mark and surrounding white space.
	ClientSecretRef SecretKeyReference `json:"clientSecretRef"`
}

// Credentials configure authentication with a gateway. Only the block that matches
// the source may be set.
// +kubebuilder:validation:XValidation:rule="(self.source == 'Basic') == has(self.basic)",message="basic must be given with source Basic, and with no other source"
// +kubebuilder:validation:XValidation:rule="(self.source == 'BearerToken') == has(self.bearerToken)",message="bearerToken must be given with source BearerToken, and with no other source"
// +kubebuilder:validation:XValidation:rule="(self.source == 'OAuth2ClientCredentials') == has(self.oauth2)",message="oauth2 must be given with source OAuth2ClientCredentials, and with no other source"
type Credentials struct {
	// Authentication method. Basic requires basic, BearerToken requires bearerToken,
	// and OAuth2ClientCredentials requires oauth2. None sends no credentials.
	Source CredentialsSource `json:"source"`

	// User name and password for HTTP basic authentication. Set only with source
	// Basic.
	// +optional
	Basic *BasicCredentials `json:"basic,omitempty"`

	// Bearer token that you obtain and renew yourself. Set only with source
	// BearerToken.
	// +optional
	BearerToken *BearerTokenCredentials `json:"bearerToken,omitempty"`

	// OAuth2 client with which the provider obtains and renews tokens, using the
	// client credentials grant. Set only with source OAuth2ClientCredentials.
	// +optional
	OAuth2 *OAuth2Credentials `json:"oauth2,omitempty"`
}

// TLSSettings configure the trusted CAs and the client certificate.
// +kubebuilder:validation:XValidation:rule="[has(self.caBundle), has(self.caSecretRef), has(self.caConfigMapRef)].filter(x, x).size() <= 1",message="at most one of caBundle, caSecretRef and caConfigMapRef may be given"
type TLSSettings struct {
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
	CASecretRef *SecretKeyReference `json:"caSecretRef,omitempty"`

	// ConfigMap key that contains the CA certificates to trust, in PEM format. An
	// alternative to caBundle, with the same effect.
	// +optional
	CAConfigMapRef *ConfigMapKeyReference `json:"caConfigMapRef,omitempty"`

	// Secret of type kubernetes.io/tls that contains the client certificate (tls.crt)
	// and private key (tls.key) for mutual TLS. If unset, the provider presents no
	// certificate.
	// +optional
	ClientCertSecretRef *SecretReference `json:"clientCertSecretRef,omitempty"`

	// If true, the provider accepts any certificate from the gateway's host and port.
	// Anyone on the network path can then read the credentials, so use this only for
	// experiments. An OAuth2 token URL on another host or port is still verified.
	// Defaults to false.
	// +optional
	InsecureSkipVerify bool `json:"insecureSkipVerify,omitempty"`
}

// A ProviderConfigSpec configures the connection to a gateway.
// +kubebuilder:validation:XValidation:rule="!self.endpoint.contains('@')",fieldPath=".endpoint",reason=FieldValueForbidden,message="endpoint must not contain a user or password; give them in spec.credentials"
type ProviderConfigSpec struct {
	ConnectionSettings `json:",inline"`

	// Credentials for the gateway's management API. The provider picks up changes to
	// the referenced Secrets without a restart.
	Credentials Credentials `json:"credentials"`

	// TLS settings for an https endpoint. If unset, the provider trusts the system's
	// CAs.
	// +optional
	TLS *TLSSettings `json:"tls,omitempty"`
}

// GatewayStatus is the observed state of a gateway.
type GatewayStatus struct {
	// ID that the gateway reports for itself. Unset until the provider has read a plan
	// or a subscription from the gateway.
	// +optional
	ID string `json:"id,omitempty"`

	// Generation of the gateway, Legacy or InPlace, as set in spec.gateway.generation
	// or as detected. Unset while the generation is unknown.
	// +optional
	Generation GatewayGeneration `json:"generation,omitempty"`

	// Time of the gateway's last response. While the gateway is reachable, the value
	// can be up to an hour old. If the running provider loses contact with the
	// gateway, it records the exact time of the last response.
	// +optional
	LastSeen *metav1.Time `json:"lastSeen,omitempty"`
}

// A ProviderConfigStatus shows whether the gateway can be used.
type ProviderConfigStatus struct {
	xpv2.ProviderConfigStatus `json:",inline"`

	// Value of metadata.generation that the conditions describe. It is -1 until the provider
	// has seen the provider config.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Facts that the provider has observed about the gateway.
	// +optional
	Gateway *GatewayStatus `json:"gateway,omitempty"`

	// Number of ACTIVE subscriptions at the gateway that no resource in this cluster
	// owns, and that no revocation therefore reaches. Absent until a Subscription
	// or a RestApi uses this provider config.
	// +optional
	UnownedSubscriptions *int64 `json:"unownedSubscriptions,omitempty"`
}

// A ProviderConfig connects the managed resources in its own namespace to a
// gateway. It can refer only to Secrets and ConfigMaps in that namespace.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,provider,apiplatform},shortName=gwpc
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="ENDPOINT",type="string",JSONPath=".spec.endpoint"
// +kubebuilder:printcolumn:name="GENERATION",type="string",JSONPath=".status.gateway.generation"
// +kubebuilder:printcolumn:name="USERS",type="integer",JSONPath=".status.users",priority=1
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].message",priority=1
type ProviderConfig struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Settings for the connection to the gateway.
	Spec ProviderConfigSpec `json:"spec"`
	// Observed state of the connection to the gateway.
	// +kubebuilder:default={"observedGeneration":-1}
	Status ProviderConfigStatus `json:"status,omitempty"`
}

// +kubebuilder:object:root=true

// ProviderConfigList contains a list of ProviderConfig.
type ProviderConfigList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ProviderConfig `json:"items"`
}

// +kubebuilder:object:root=true

// A ProviderConfigUsage records that a managed resource uses a ProviderConfig or a
// ClusterProviderConfig. The provider creates these objects for information only.
// They do not affect its behavior.
//
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,provider,apiplatform}
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG-KIND",type="string",JSONPath=".providerConfigRef.kind"
// +kubebuilder:printcolumn:name="CONFIG-NAME",type="string",JSONPath=".providerConfigRef.name"
// +kubebuilder:printcolumn:name="RESOURCE-KIND",type="string",JSONPath=".resourceRef.kind"
// +kubebuilder:printcolumn:name="RESOURCE-NAME",type="string",JSONPath=".resourceRef.name"
type ProviderConfigUsage struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	xpv2.TypedProviderConfigUsage `json:",inline"`
}

// +kubebuilder:object:root=true

// ProviderConfigUsageList contains a list of ProviderConfigUsage.
type ProviderConfigUsageList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ProviderConfigUsage `json:"items"`
}

// Group, version and kind of the kinds in this file.
var (
	ProviderConfigGroupVersionKind      = SchemeGroupVersion.WithKind(reflect.TypeFor[ProviderConfig]().Name())
	ProviderConfigUsageGroupVersionKind = SchemeGroupVersion.WithKind(reflect.TypeFor[ProviderConfigUsage]().Name())
)

func init() {
	SchemeBuilder.Register(&ProviderConfig{}, &ProviderConfigList{})
	SchemeBuilder.Register(&ProviderConfigUsage{}, &ProviderConfigUsageList{})
}

// GetGatewayStatus of this ProviderConfig.
func (p *ProviderConfig) GetGatewayStatus() *GatewayStatus { return p.Status.Gateway }

// SetGatewayStatus of this ProviderConfig.
func (p *ProviderConfig) SetGatewayStatus(s *GatewayStatus) { p.Status.Gateway = s }

// SetObservedGeneration of this ProviderConfig.
func (p *ProviderConfig) SetObservedGeneration(generation int64) {
	p.Status.ObservedGeneration = generation
}

// GetUnownedSubscriptions of this ProviderConfig.
func (p *ProviderConfig) GetUnownedSubscriptions() *int64 { return p.Status.UnownedSubscriptions }

// SetUnownedSubscriptions of this ProviderConfig.
func (p *ProviderConfig) SetUnownedSubscriptions(n *int64) { p.Status.UnownedSubscriptions = n }
