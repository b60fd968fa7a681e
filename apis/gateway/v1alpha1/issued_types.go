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

// CredentialStatus is the part of status that Subscriptions and ApiKeys share.
type CredentialStatus struct {
	// Hosts and context of the API that a selector has chosen. If that API is removed, the
	// token or key moves only to an API with the same hosts and context.
	// +optional
	APIAddress string `json:"apiAddress,omitempty"`

	// The last deleted APIs of the token or key. If it has followed its reference from one of them,
	// and the reference names that API again, as after a revert, the token or key goes back.
	// +optional
	// +listType=atomic
	FormerAPIs []FormerAPI `json:"formerApis,omitempty"`

	// Name of the connection Secret that this resource wrote. If spec.writeConnectionSecretToRef
	// gets another name, the provider moves the token or key from this Secret. If a Subscription's
	// Secret is deleted, the name stays reserved as long as the Subscription is deployed
	// and its spec names the Secret.
	// +optional
	ConnectionSecretName string `json:"connectionSecretName,omitempty"`

	// Earlier connection Secrets that may still have the token or key. The provider removes a
	// value from them once it has replaced that value.
	// +optional
	// +listType=atomic
	FormerConnectionSecrets []string `json:"formerConnectionSecrets,omitempty"`

	// Earlier connection Secrets that are deleted, or do not have the token or key. Only a
	// resource with one of the formerNames gets the token or key by naming such a Secret.
	// +optional
	// +listType=atomic
	EmptyConnectionSecrets []string `json:"emptyConnectionSecrets,omitempty"`

	// Names that the resource had before it was renamed.
	// +optional
	// +listType=atomic
	FormerNames []string `json:"formerNames,omitempty"`
}

// FormerAPI is an API that a token or key has lost.
type FormerAPI struct {
	// Handle of the API.
	ID string `json:"id"`

	// Name in the reference, while that named no resource.
	// +optional
	Reference string `json:"reference,omitempty"`
}

// A Credential is a managed resource that gives a caller a token or key.
// +kubebuilder:object:generate=false
type Credential interface {
	Managed

	// CredentialStatus points into the resource's status.
	CredentialStatus() *CredentialStatus
	// SelectsAPI reports whether a selector chooses the API that the token or key opens.
	SelectsAPI() bool
}

// CredentialStatus implements Credential.
func (mg *Subscription) CredentialStatus() *CredentialStatus { return &mg.Status.CredentialStatus }

// SelectsAPI implements Credential.
func (mg *Subscription) SelectsAPI() bool {
	p := &mg.Spec.ForProvider
	return p.APIID == nil && p.APIIDRef == nil && p.APIIDSelector != nil
}

// CredentialStatus implements Credential.
func (mg *ApiKey) CredentialStatus() *CredentialStatus { return &mg.Status.CredentialStatus }

// SelectsAPI implements Credential.
func (mg *ApiKey) SelectsAPI() bool {
	p := &mg.Spec.ForProvider.Parent
	return p.ID == nil && p.IDRef == nil && p.IDSelector != nil
}
