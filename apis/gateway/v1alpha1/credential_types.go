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

import "k8s.io/apimachinery/pkg/runtime"

// A SecretKeyReference names one key of a Secret in the same namespace.
type SecretKeyReference struct {
	// Name of the Secret, in the same namespace.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Name string `json:"name"`

	// Key of the Secret that contains the value.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-._a-zA-Z0-9]+$`
	Key string `json:"key"`
}

// An AuthType says how the gateway authenticates to a backend.
// +kubebuilder:validation:Enum=api-key;oauth2;other;none
type AuthType string

// Types of authentication.
const (
	// AuthTypeAPIKey sends a credential in a header.
	AuthTypeAPIKey AuthType = "api-key"
	// AuthTypeOAuth2 sends a token that the gateway gets from an OAuth2 server.
	AuthTypeOAuth2 AuthType = "oauth2"
	// AuthTypeOther leaves authentication to a policy.
	AuthTypeOther AuthType = "other"
	// AuthTypeNone sends no credential.
	AuthTypeNone AuthType = "none"
)

// Auth is the credential that the gateway sends to a backend. Its value is never part of a
// manifest. The fields that use this type carry the validation rules that differ between kinds.
// +kubebuilder:validation:XValidation:rule="self.type != 'oauth2' || has(self.policyParams)",message="the type oauth2 needs policyParams"
// +kubebuilder:validation:XValidation:rule="self.type != 'other' || has(self.policyName) == has(self.policyParams) && (has(self.policyName) || !has(self.policyVersion))",message="the type other needs both policyName and policyParams, or no policy at all"
// +kubebuilder:validation:XValidation:rule="self.type != 'none' || !has(self.policyName) && !has(self.policyVersion) && !has(self.policyParams)",message="the type none takes no policy"
type Auth struct {
	// With api-key, the gateway sends a credential in a header. With oauth2, it gets a token
	// as policyParams say. With other, the policy in policyName authenticates; without
	// policyName, other means none. With none, the gateway sends no credential, but a policy
	// such as aws-authentication may.
	// +optional
	// +kubebuilder:default=api-key
	Type AuthType `json:"type,omitempty"`

	// Name of the header that carries the credential, for example Authorization. Required
	// for the type api-key without policyParams.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:Pattern="^[a-zA-Z0-9!#$%&'*+\\-.^_`|~]+$"
	Header string `json:"header,omitempty"`

	// Text that precedes the credential in the header, for example "Bearer " with its
	// trailing space. Printable ASCII without braces.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:Pattern=`^[ -z|~]*$`
	ValuePrefix string `json:"valuePrefix,omitempty"`

	// Secret that contains the credential. The provider stores the value as an encrypted
	// secret on the gateway, and applies every edit of the Secret.
	// +optional
	ValueSecretRef *SecretKeyReference `json:"valueSecretRef,omitempty"`

	// ManagedSecret that contains the credential, in the same namespace and on the same
	// gateway.
	// +optional
	ValueManagedSecretRef *Reference `json:"valueManagedSecretRef,omitempty"`

	// Policy that authenticates. If unset, the gateway uses set-headers for api-key, and
	// oauth2-generator for oauth2. Needs gateway 2026.09.24.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	PolicyName string `json:"policyName,omitempty"`

	// Major version of that policy, for example v1. If unset, the gateway uses the latest
	// version in its image. Needs gateway 2026.09.24.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^v\d+$`
	PolicyVersion string `json:"policyVersion,omitempty"`

	// Parameters of that policy, for example tokenEndpoint, clientId and clientSecret. In place
	// of any string, {valueFrom: {secretKeyRef: {name, key}}} takes the value from a Secret.
	// A secret in clear text is refused. Needs gateway 2026.09.24.
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	PolicyParams *runtime.RawExtension `json:"policyParams,omitempty"`
}

// ProviderAuth is the credential that an LLM proxy sends to an LLM provider.
// +kubebuilder:validation:XValidation:rule="self.type != 'api-key' || has(self.policyParams) || has(self.header) && [has(self.valueSecretRef), has(self.valueManagedSecretRef), has(self.apiKeyRef)].exists_one(given, given)",message="the type api-key needs header and exactly one of apiKeyRef, valueSecretRef and valueManagedSecretRef"
// +kubebuilder:validation:XValidation:rule="self.type == 'api-key' && !has(self.policyParams) || !has(self.header) && !has(self.valuePrefix) && !has(self.valueSecretRef) && !has(self.valueManagedSecretRef) && !has(self.apiKeyRef)",message="only the type api-key takes a header and a value, and only without policyParams"
type ProviderAuth struct {
	Auth `json:",inline"`

	// ApiKey of the LLM provider, in the same namespace. The provider reads the key from the
	// ApiKey's connection Secret, or else from the Secret of its apiKeySecretRef.
	// +optional
	APIKeyRef *Reference `json:"apiKeyRef,omitempty"`
}

// An AuthenticatedUpstream is a backend together with the credential that the gateway sends to it.
type AuthenticatedUpstream struct {
	Upstream `json:",inline"`

	// Credential that the gateway sends to the backend. If unset, the gateway sends none.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.type != 'api-key' || has(self.policyParams) || has(self.header) && has(self.valueSecretRef) != has(self.valueManagedSecretRef)",message="the type api-key needs header and exactly one of valueSecretRef and valueManagedSecretRef"
	// +kubebuilder:validation:XValidation:rule="self.type == 'api-key' && !has(self.policyParams) || !has(self.header) && !has(self.valuePrefix) && !has(self.valueSecretRef) && !has(self.valueManagedSecretRef)",message="only the type api-key takes a header and a value, and only without policyParams"
	Auth *Auth `json:"auth,omitempty"`
}
