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

// MaxInvocationPath is the longest path of an Invocation.
const MaxInvocationPath = 2048

// An Invocation says how consumers call a subscription's API.
type Invocation struct {
	// Base path of the API, for example /books/v1. If the provider config sets
	// gateway.invocationURL, the connection Secret's key apiUrl has that URL with this path.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Path string `json:"path,omitempty"`

	// Header in which consumers send the token, for example Subscription-Key. The
	// connection Secret has it in the key header.
	// +optional
	// +kubebuilder:validation:Pattern=`^[-A-Za-z0-9_.]{1,255}$`
	Header string `json:"header,omitempty"`
}
