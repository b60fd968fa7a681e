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
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// AnnotationLeaked reports leaked tokens or keys, on a Subscription, an ApiKey or an APIAccess. It has
// the SHA-256 of each value, in hex, separated by commas.
const AnnotationLeaked = Group + "/leaked"

// ReasonCredentialLeaked comes with Applied False while a resource is closed because its token or key
// has leaked.
const ReasonCredentialLeaked xpv2.ConditionReason = "CredentialLeaked" //nolint:gosec // A reason, and no credential.

// A LeakState says whether the gateway still has a leaked value.
// +kubebuilder:validation:Enum=Reported;Suspended;Removed
type LeakState string

// The states of a leak.
const (
	LeakReported  LeakState = "Reported"
	LeakSuspended LeakState = "Suspended"
	LeakRemoved   LeakState = "Removed"
)

// A Leak is a token or key that the annotation gateway.apiplatform.crossplane.io/leaked has reported.
type Leak struct {
	// SHA-256 of the value, in hex.
	SHA256 string `json:"sha256"`

	// Reported while the gateway may still accept the value. Suspended while the
	// gateway has the value, and refuses it. Removed once the gateway has shown that
	// it no longer has the value.
	State LeakState `json:"state"`

	// True if the gateway has shown that none of this resource's own subscriptions or keys
	// has the value. Without this field, the next reconcile checks the state Removed again.
	// +optional
	Confirmed bool `json:"confirmed,omitempty"`

	// True if the value was in one of this resource's Secrets when it was reported, or later.
	// Otherwise the value may never have been this resource's.
	// +optional
	Matched bool `json:"matched,omitempty"`

	// True if the resource's own subscription had the token. A token is unique on its API,
	// so no other subscription had it.
	// +optional
	Located bool `json:"located,omitempty"`

	// True while a token that the user supplied may be that of another subscription to the API.
	// The leak then stays Reported, also after the Secret has got a new token.
	// +optional
	Untraced bool `json:"untraced,omitempty"`

	// True if the value has ended, but the API checks no credential, so that its callers still get in.
	// +optional
	APIOpen bool `json:"apiOpen,omitempty"`

	// True if the leak was Removed once, and had to be checked again. A gateway that the resource
	// has left since then does not have the value.
	// +optional
	RemovedBefore bool `json:"removedBefore,omitempty"`

	// When the provider generated the value. Set only after a move to another gateway, because a
	// former gateway cannot have a value that is newer than the move.
	// +optional
	IssuedAt *metav1.Time `json:"issuedAt,omitempty"`
}
